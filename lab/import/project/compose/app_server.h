/* The processes and threads of an app server that is not Spring: gunicorn, uWSGI, Puma or Node. */
#ifndef LAB_IMPORT_PROJECT_COMPOSE_APP_SERVER_H
#define LAB_IMPORT_PROJECT_COMPOSE_APP_SERVER_H

#include "lab/import/project/compose/world.h"

void app_server_take(struct compose *compose, const struct compose_service *service,
                     struct given *given);

#endif
