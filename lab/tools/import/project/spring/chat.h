/* Finds how a Spring app accepts WebSockets, and how its instances share chat messages. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_CHAT_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_CHAT_H

#include "lab/tools/import/common/component_settings.h"
#include "lab/tools/import/project/spring/applications.h"

/* The service need not be a Spring app in any of these functions. */
bool spring_chat_is_enabled(const struct compose_service *service);
/* Appends the path of a handshake. Returns false if the sources do not state it. */
bool spring_chat_append_path(const struct compose_service *service, struct text *path);
/* Adds the server's WebSocket settings. Returns the index of the service that is its bus, or -1. */
int spring_chat_import(struct compose *compose, const struct compose_service *service,
                       struct component_settings *settings);
/* Records FACT_NO_CHAT_BUS if it applies. Call it after all components are generated. */
void spring_chat_check_instances(struct compose *compose, const struct compose_service *service);

#endif
