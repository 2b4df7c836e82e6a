/* Decides whether a Spring app's STOMP broker has heartbeats, and how often. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_HEARTBEATS_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_HEARTBEATS_H

#include "lab/tools/import/common/component_settings.h"
#include "lab/tools/import/project/spring/applications.h"

void heartbeats_read(struct mentions *mentions, const struct source_file *file);
/* Sets heartbeat= of a STOMP server, or says what the model assumes. */
void heartbeats_import(const struct compose_service *service, struct component_settings *settings);

#endif
