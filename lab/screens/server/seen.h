/* What the screen of a server shows. */
#ifndef LAB_SCREENS_SERVER_SEEN_H
#define LAB_SCREENS_SERVER_SEEN_H

#include "lab/app/view/inside.h"

/* What left it in each step, the newest last. */
struct traffic {
    int64_t out[LOOK_SAMPLES];      /* a second; -1: it stood still for most of the step */
    struct phrase gc[LOOK_SAMPLES]; /* a "g" for a step with any pause */
    int count;
};

struct server_seen {
    struct stage *stage;
    struct strip head;
    struct table walls;
    struct strip lanes_head, lanes; /* a letter for each thread */
    struct table rates;
    struct traffic traffic;
    struct answer felt; /* how long its users wait */
};

/* Of the server that is selected, or the first one; `roomy`: all walls, not only the near ones. */
void server_look(const struct model *model, bool roomy, struct server_seen *seen);
void server_look_walls(const struct part *server, bool roomy, struct server_seen *seen);

#endif
