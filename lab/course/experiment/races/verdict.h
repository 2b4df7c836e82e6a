/*
 * Declares the verdict of a search over all orders, and the reasons why a search can be
 * inconclusive.
 */
#ifndef LAB_COURSE_EXPERIMENT_RACES_VERDICT_H
#define LAB_COURSE_EXPERIMENT_RACES_VERDICT_H

#include "lab/course/experiment/races/race.h"

#define RACE_LISTED_ROWS   4
#define RACE_LISTED_ROUTES 4

enum race_verdict { RACE_INCONCLUSIVE, RACE_UNSAFE, RACE_SAFE };

/* What a search left untested. A cause comes before its effects, because a screen shows only one.
 */
enum race_gap_kind {
    RACE_GAP_INCOMPLETE,
    RACE_GAP_NOT_STARTED,
    RACE_GAP_ALWAYS_FAILS,
    RACE_GAP_CALLED_ROUTE,
    RACE_GAP_CALL_TIMEOUT,
    RACE_GAP_REPLICA_LAG,
    RACE_GAP_RANDOM,
    RACE_GAP_ONE_SERVER,
    RACE_GAP_WRITE_NOT_RUN,
    RACE_GAP_DIFFERENT_ROWS,
    RACE_GAP_KINDS
};

struct race_gap {
    bool is_found;
    int side;
    unsigned line; /* The line of the route, counted from 0. */
    char route[NAME_BYTES], error[NAME_BYTES];
};

/* What one request worked on. */
struct race_subject {
    uint64_t user; /* 0 if the request never started, or if no client sent it. */
    struct race_row {
        char table[NAME_BYTES];
        int64_t key;
    } rows[RACE_LISTED_ROWS];
    int row_count;
    bool has_more_rows;
};

/* What a search tested and what it did not. It has names instead of ids, to outlive the world. */
struct race_scope {
    struct race_subject subjects[RACE_SIDES];
    struct race_gap gaps[RACE_GAP_KINDS]; /* The first of each kind. */
    struct error warning;                 /* It does not change the verdict. `id` may be NULL. */
    char warned_route[NAME_BYTES];
    struct unreached_lines {
        char route[NAME_BYTES];
        uint32_t lines; /* A bit for each line that neither request ran in any order. */
        uint32_t ineffective_writes; /* The conditional writes that ran, but never matched a row. */
    } unreached[RACE_LISTED_ROUTES];
    int unreached_count;
    bool has_unreached_write, has_excused_order;
    bool has_violating_deadlock; /* An invariant is violated after a deadlock. */
    bool has_failed_victim;      /* A request has not recovered from a deadlock. */
    bool has_untested_deadline;  /* No stall can reach the end of a `wait=` or a `lease=`. */
    bool has_untested_ttl;       /* No stall lets one of the keys expire. */
};

/* The English label is also the value in JSON. */
const char *verdict_get_label(enum race_verdict verdict, enum language language);
/* Returns RACE_GAP_KINDS if nothing was left untested. */
enum race_gap_kind verdict_find_first_gap(const struct race_scope *scope);
const char *verdict_get_gap_name(enum race_gap_kind kind);
/* Appends complete sentences that say what was left out, and what to do about it. */
void verdict_append_gap(struct text *to, const struct race_scope *scope, enum race_gap_kind kind,
                        enum language language);
/* Appends a sentence for each route that has lines which never ran. */
void verdict_append_unreached_lines(struct text *to, const struct race_scope *scope,
                                    enum language language);

#endif
