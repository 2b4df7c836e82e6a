/*
 * Lists the lines of a race as SQL, Redis commands and Java, with the results that they have
 * returned so far.
 */
#ifndef LAB_MODES_EXPLORE_STEPPER_LISTING_H
#define LAB_MODES_EXPLORE_STEPPER_LISTING_H

#include "lab/course/experiment/build_race.h"
#include "sim/route/definition.h"

#define LISTING_TEXT_BYTES   400
#define LISTING_RESULT_BYTES 64
#define SHARED_ITEMS_MAX     6

const struct route_definition *listing_get_route_definition(const struct race_run *run, int side);

/* --- Commands (commands.c) -------------------------------------------------------------------- */

void listing_append_code_line(struct text *to, const struct experiment *experiment,
                              const struct race_run *run, int side, unsigned index,
                              bool is_rollback);
/* Appends only the command that a step ran, without `if`, `for` and `catch`. */
void listing_append_command(struct text *to, const struct experiment *experiment,
                            const struct race_run *run, const struct order_step *step);
/* Returns the name of the table's value, which is "value" unless the file gives another. */
const char *listing_get_column_name(const struct experiment *experiment, const char *table);

/* --- Results (listing.c) ---------------------------------------------------------------------- */

enum line_mark { MARK_NONE, MARK_NEXT, MARK_WAITING, MARK_DONE, MARK_SKIPPED, MARK_FAILED };

struct listed_line {
    char text[LISTING_TEXT_BYTES];
    enum line_mark mark;
    unsigned step_number; /* Its position in a finished order, from 1, and otherwise 0. */
    bool can_have_result;
    char result[LISTING_RESULT_BYTES], short_result[LISTING_RESULT_BYTES]; /* "n = 100" and "100" */
};

struct request_listing {
    struct listed_line lines[ROUTE_LINES_MAX];
    int line_count;
    int current; /* The line that must stay visible. */
};

void listing_build_for_request(struct request_listing *listing, const struct experiment *experiment,
                               const struct race_run *run, int side, enum language language);
/* Appends what a step returned, such as "n = 100", or nothing. */
void listing_append_result(struct text *to, const struct race_run *run,
                           const struct order_step *step, bool is_short, enum language language);

/* --- Shared state (shared_items.c) ------------------------------------------------------------ */

/* A committed row, a table's size, a Redis key, a lock, or one of the experiment's measures. */
struct shared_item {
    char name[2 * NAME_BYTES], value[LISTING_RESULT_BYTES];
};

/* Returns the number of items. */
int listing_collect_shared_items(struct shared_item items[SHARED_ITEMS_MAX],
                                 const struct experiment *experiment,
                                 const struct experiment_plan *plan, const struct race_run *run,
                                 enum language language);

#endif
