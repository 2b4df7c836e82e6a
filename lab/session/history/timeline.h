/*
 * Inside of a history: what its files share and nobody else includes.
 */
#ifndef LAB_SESSION_HISTORY_TIMELINE_H
#define LAB_SESSION_HISTORY_TIMELINE_H

#include "lab/session/history/history.h"
#include "lab/session/history/pool.h"
#include "lab/session/history/external_input_log.h"

#define MARKS_MAX 256

struct action {
    struct history_action shown; /* first: what shared runs read */
    history_again *again;        /* NULL: world_command */
    uint64_t inputs;             /* of apps outside, before it */
};

/* A place of a run: after so many actions, inputs and events. */
struct place {
    uint64_t time_ns;
    uint64_t events; /* UINT64_MAX: all at or before time_ns */
    uint32_t actions;
    uint64_t inputs;
};

struct mark {
    char name[40];
    struct place place;
};

struct history {
    struct history_pool *pool;
    uint64_t every_events; /* 0: by the size of the world */
    uint64_t tried_events; /* at the last checkpoint, or try for one; less the inputs since */
    struct checkpoint **checkpoints;
    uint32_t checkpoint_count, checkpoint_limit;
    struct action *actions;
    uint32_t action_count, action_limit;
    uint32_t done;                  /* of the actions: before the place at which the world stands */
    struct input_log tape;          /* what apps outside said */
    uint64_t heard;                 /* of it: before that place */
    struct input_log_reader reader; /* there, while what is ahead is followed; tape NULL: unknown */
    bool keeps;                     /* going back forgets nothing */
    bool behind;                    /* the world stands before the tip */
    bool away;                      /* the world stands in another history */
    struct place tip, left;
    struct mark marks[MARKS_MAX];
    uint32_t mark_count;
    history_due
        *due_again; /* carries out a due command that is no verb of the world, in a replay */
    void *due_user;
};

static inline struct place place_here(const struct history *history, const struct world *world)
{
    return (struct place){world->now_ns, world->events, history->done, history->heard};
}

/* A larger array for one item more; NULL when memory is short. */
void *timeline_grow(void *array, uint32_t count, uint32_t *limit, size_t item_bytes);

/* The world becomes what it was at the place, starting from its present state if that is nearer. */
void history_go_to(struct history *history, struct world *world, struct place to);

#endif
