/* Decides which thread pool runs each of a Spring app's two STOMP channels. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_STOMP_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_STOMP_H

#include "lab/tools/import/common/component_settings.h"
#include "lab/tools/import/project/spring/applications.h"

/* Sets inbound_threads and outbound_threads, or records that they are unknown. */
void spring_stomp_pools_import(const struct compose_service *service,
                               struct component_settings *settings);

#endif
