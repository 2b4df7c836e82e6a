/* A real server behind the plug: the line, its connections, and how long each one waits. */
#ifndef LAB_SCREENS_FAULT_PROXY_SCREEN_H
#define LAB_SCREENS_FAULT_PROXY_SCREEN_H

#include "lab/app/model/screens.h"
#include "lab/serve/proxy/fault_proxy.h"

#define PLUG_LOG 8

struct plug_event {
    uint64_t time_ns;
    uint32_t line;
    bool found; /* `what` is an enum line_news, else the enum line_state that a key chose */
    unsigned what;
};

struct plug_state {
    struct through *through;
    uint32_t chosen, count; /* lines */
    struct line_look looks[TARGETS_MAX];
    uint64_t time_ns, looked_ns; /* since the screen opened */
    uint64_t began_ns;
    struct plug_event log[PLUG_LOG]; /* the newest first */
    uint32_t logged;
};

/* It has no world, and no other screen leads to it: it is the only one in this table. */
extern const struct screen *const through_screens[];

struct plug_state *plug_of(const struct model *model);
/* The caller keeps `through`; model->wall_ns is its clock. */
void plug_show(struct model *model, struct through *through);
void plug_news(void *model, uint32_t line, enum line_news news);
void view_through(const struct model *model, struct canvas *canvas);

#endif
