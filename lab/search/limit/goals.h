/*
 * What a system must do to count as well: a file's own `goal`s, or the usual ones.
 *
 *     goals_begin(&count, goals, session);     counting begins
 *     goals_half(&count, session);             half of the time is over
 *     goals_judge(&count, session, &judged);
 */
#ifndef LAB_SEARCH_LIMIT_GOALS_H
#define LAB_SEARCH_LIMIT_GOALS_H

#include "lab/session/language/goal.h"
#include "lab/session/session.h"

#define GOALS_MAX         32
#define GOALS_BROKEN_MAX  6
#define GOALS_P99_NS      (200 * MS_NS)
#define GOALS_FAIL_ONE_IN 1000
#define GOALS_GROWTH_MIN  50 /* A backlog varies by so many messages by chance. */

struct search_goal {
    char condition[200]; /* METRIC OP VALUE */
    struct goal parsed;  /* The parts of the condition. */
    char text[160];      /* its sentence; "" none */
    bool breaks;         /* --until: it is broken when the condition holds */
};

struct goals {
    struct search_goal own[GOALS_MAX];
    uint32_t count; /* 0: the usual ones */
};

enum goal_kind {
    GOAL_PILES_UP,   /* more comes than it can do; found: how many wait */
    GOAL_OWN,        /* goals.own[own]; `value` is what was found */
    GOAL_SLOW,       /* found: p99 in ns */
    GOAL_FAILS,      /* found of `of` failed */
    GOAL_LEFT_OUT,   /* only found of `of` are connected */
    GOAL_UNANSWERED, /* found of `of` have no answer */
    GOAL_LOST,       /* found acked writes are gone */
    /* The remaining kinds are backlogs. */
    GOAL_GROWS,         /* found wait in the part, and more each second */
    GOAL_UNPROCESSED,   /* found: published messages that wait anywhere */
    GOAL_TABLE_GROWS,   /* found: rows that wait for a relay */
    GOAL_LAG_GROWS,     /* found: a database replica's lag in ns */
    GOAL_WRITES_BEHIND, /* found: writes that a Redis replica lacks */
    GOAL_SATURATED      /* found: the utilization of a worker's threads, in percent */
};

struct goal_broken {
    enum goal_kind kind;
    char part[NAME_BYTES];
    const char *metric; /* of that part, which shows it; NULL of GOAL_OWN */
    int64_t found, of;
    uint32_t own;
    bool known; /* of GOAL_OWN: `value` is one */
    struct value value;
};

struct goals_judged {
    struct goal_broken broken[GOALS_BROKEN_MAX]; /* the most telling first */
    uint32_t count;                              /* 0: all hold */
    int64_t p99_ns;                              /* of the slowest client; -1: none had an answer */
    int64_t asked, failed, lost;                 /* of all clients, while it was counted */
};

/* What the metrics of own goals, left and right, had counted before a step. */
struct goals_base {
    int64_t before[GOALS_MAX][2];
};

/* Of one part: what its counters were when counting began, and its queue half way. */
struct goals_part;
struct goals_count {
    const struct goals *goals;
    struct goals_part *parts;
    uint32_t part_count;
    uint64_t began_ns;
    const struct goals_base *base; /* NULL: own goals count from 0 s */
    int64_t unprocessed;           /* This is goals_unprocessed half way. */
};

/* Takes `goal "TEXT" METRIC OP VALUE`, or the words of --until.  False: it is no condition, or
 * there are too many. */
bool goals_take(struct goals *goals, const struct command *goal, struct error *error);
bool goals_take_until(struct goals *goals, const char *words, struct error *error);
/* Does this world have all that they name?  *which: the one that is wrong. */
bool goals_check(const struct goals *goals, struct session *session, uint32_t *which,
                 struct error *error);

/* Sets a mark in the session.  False: no memory.  goals_end gives it back. */
bool goals_begin(struct goals_count *count, const struct goals *goals, struct session *session);
void goals_half(struct goals_count *count, struct session *session);
void goals_judge(const struct goals_count *count, struct session *session,
                 struct goals_judged *judged);
void goals_end(struct goals_count *count);
/* Records that a component has missed a default goal. */
void goals_fail(struct goals_judged *judged, const struct component *part, const char *metric,
                enum goal_kind kind, int64_t found, int64_t of);

/* goals_step.c: own goals see only the step.  Counters and availability count from goals_base_take
 * on, and latencies from goals_begin on.  goals_step_holds is false when a side has no value. */
void goals_base_take(struct goals_base *base, const struct goals *goals, struct session *session);
bool goals_step_holds(const struct goals_count *count, uint32_t own, struct session *session,
                      bool *holds, struct value *found);

/* Both are for a steady load and the usual goals; with own goals they are false.
 * So many answers were slow or have failed that a goal breaks after `planned_ns`, even if all
 * further ones are good. */
bool goals_are_lost(const struct goals_count *count, struct world *world, uint64_t planned_ns);
/* As judged now, nothing has failed, p99 is within half its goal, and no message waits. */
bool goals_hold_easily(const struct goals_count *count, struct world *world,
                       const struct goals_judged *judged);

/* Slow backlog growth looks like chance, so a worker must also show spare capacity in regular
 * samples.  The judgment returns false if the run is too short to tell and `may_continue`. */
void goals_workers_sample(struct goals_count *count, struct world *world);
bool goals_workers_judge(const struct goals_count *count, struct world *world, bool may_continue,
                         struct goals_judged *judged);

/* What the usual goals look at, as it is now.  A metric that a part has not, or not yet, is 0. */
bool goals_is_crowd(const struct world *world, uint32_t client); /* its connections are people */
int64_t goals_asked(struct world *world, uint32_t client);       /* requests, deliveries, moves */
int64_t goals_failed(struct world *world, uint32_t client);
int64_t goals_left_out(struct world *world, uint32_t client); /* people who are not connected */
int64_t goals_waiting(struct world *world, uint32_t id);      /* messages, for a worker */
int64_t goals_slowest_ns(const struct world *world, uint32_t client); /* that its p99 may be */
/* Counts the messages that clients published to RabbitMQ and that are neither started nor lost.
 * Without confirms they can wait in front of the broker, where no queue metric shows them. */
int64_t goals_unprocessed(struct world *world);

/* "p99 is 340 ms (goal: 200 ms)" */
void goals_broken_add(struct text *text, const struct goals *goals,
                      const struct goal_broken *broken, enum language language);
/* "p99 within 200 ms, errors under 0.1%" */
void goals_add(struct text *text, const struct goals *goals, enum language language);

#endif
