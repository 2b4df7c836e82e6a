/*
 * Finds the process and thread counts of an app server other than Spring: gunicorn, uWSGI, Puma or
 * Node.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_APP_SERVER_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_APP_SERVER_H

#include "lab/tools/import/project/compose/world.h"

void app_server_import_settings(struct compose *compose, const struct compose_service *service,
                                struct component_settings *settings);

#endif
