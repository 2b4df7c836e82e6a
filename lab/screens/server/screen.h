/* A server's limits and threads. */
#ifndef LAB_SCREENS_SERVER_SCREEN_H
#define LAB_SCREENS_SERVER_SCREEN_H

#include "lab/app/screens.h"

extern const struct screen server_screen;
#define PLACE_SERVER (&server_screen)

void view_server(const struct model *model, struct canvas *canvas);

#endif
