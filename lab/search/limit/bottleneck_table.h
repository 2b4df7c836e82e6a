/* The settings that can be walls, and those of one world: what the files wall*.c share. */
#ifndef LAB_SEARCH_LIMIT_BOTTLENECK_TABLE_H
#define LAB_SEARCH_LIMIT_BOTTLENECK_TABLE_H

#include "lab/search/limit/bottleneck.h"

/* How much it says that something is full under too much load. */
enum bottleneck_hint {
    HINT_NONE,
    HINT_SOFT, /* threads and pools also fill when what is behind them is slow */
    HINT_HARD
};

/* A row of the table.  Of two that would help, the earlier one is named: it costs less. */
struct bottleneck_row {
    enum kind_id kind; /* KIND_NONE: every kind that has the setting */
    const char *key;
    uint32_t times, over; /* what it is raised by; times 0: it is no setting */
    const char *sign;     /* struct wall_sight's `setting`; NULL: the key */
    enum bottleneck_hint hint;
    bool (*counts)(const struct world *world, uint32_t id); /* in this part; NULL: always */
    const char *words[LANGUAGES]; /* A noun phrase, in which {0} stands for the components. */
};
extern const struct bottleneck_row bottleneck_rows[];             /* ends with a NULL key */
bool bottleneck_has_pool(const struct world *world, uint32_t id); /* it asks a database */

/* One setting of a part and its twins. */
struct bottleneck_group {
    const struct bottleneck_row *row;
    uint32_t first;    /* part */
    uint64_t likeness; /* the same of twins */
    char was[64], value[64];
    enum bottleneck_hint hint; /* as the step at too much load has shown it */
    bool raised;
    const struct bottleneck_signs
        *only; /* Unless NULL, only the twins that are saturated here count. */
};

#define BOTTLENECK_GROUPS_MAX 1024

struct bottleneck_groups {
    const struct world *world;
    const struct limit_changes *before;
    const struct limit_raised *raised;
    uint64_t *likeness; /* by part; 0: it does not run */
    uint32_t count;
    struct bottleneck_group list[BOTTLENECK_GROUPS_MAX]; /* in the order of the table */
};

/* NULL: no memory. */
struct bottleneck_groups *bottleneck_groups_open(struct limit_trial_pool *bench,
                                                 const struct limit_changes *before);
void bottleneck_groups_close(struct bottleneck_groups *groups);
/* Its parts one after the other, from 0 on; 0 ends. */
uint32_t bottleneck_group_next(const struct bottleneck_groups *groups,
                               const struct bottleneck_group *group, uint32_t id);
/* Adds its changes.  False, and none is added: there is no room. */
bool bottleneck_group_add(const struct bottleneck_groups *groups,
                          const struct bottleneck_group *group, struct limit_changes *to);
bool bottleneck_is_generator(const struct bottleneck_group *group);

/* What was full while a step was counted: its notes. */
struct bottleneck_signs {
    uint32_t count;
    struct bottleneck_sign {
        uint32_t part, row;
    } list[LIMIT_NOTES_BYTES / 8 - 1];
};
void bottleneck_signs_look(struct session *session, uint64_t counted_ns, void *notes);
/* Narrows the group to its saturated twins.  Returns false if that is all or none of them. */
bool bottleneck_group_narrow(const struct bottleneck_groups *groups, struct bottleneck_group *group,
                             const struct bottleneck_signs *signs);
bool bottleneck_signs_show(const struct bottleneck_signs *signs,
                           const struct bottleneck_groups *groups,
                           const struct bottleneck_group *group);

/* --- bottleneck_text.c --- */

/* Of the groups that are raised. */
void bottleneck_words_of_groups(struct limit_wall *wall, const struct bottleneck_groups *groups,
                                const struct bottleneck_signs *signs);
/* No setting helps a relay or a replica to keep up.  Returns false if another goal was missed. */
bool bottleneck_words_of_backlog(struct limit_wall *wall, const struct goals_judged *judged);
/* No setting helps: what is full.  False: nothing is. */
bool bottleneck_words_of_signs(struct limit_wall *wall, const struct bottleneck_groups *groups,
                               const struct bottleneck_signs *signs);

#endif
