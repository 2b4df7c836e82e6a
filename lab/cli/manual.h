/*
 * The manual: what is typed behind `outage`, with the pages that explain it.  Its rows stand in
 * manual.def.
 */
#ifndef LAB_CLI_MANUAL_H
#define LAB_CLI_MANUAL_H

#include "sim/sim.h"

enum manual_type {
    MANUAL_LAB,     /* outage alone */
    MANUAL_COMMAND, /* a subcommand */
    MANUAL_PART,    /* its second word, with a help page of its own: `progress export` */
    MANUAL_NOTE,
    MANUAL_EXAMPLE,
    MANUAL_OPTION,
    MANUAL_END
};

struct manual_row {
    enum manual_type type;
    int letter;           /* of an option, as getopt_long gives it */
    const char *name;     /* an option's without its dashes; an example's line */
    const char *argument; /* what stands behind the name; NULL: nothing */
    const char *en, *ko;
};

extern const struct manual_row manual[]; /* ends with MANUAL_END */

/* The subcommand with which these words begin, the longest: `progress export x` has the row of
 * `progress export`.  An `outage` before them is no matter.  NULL: none. */
const struct manual_row *manual_find(const char *words);

/* False for `serve` and its examples where no ports open: no page lists them there, and its own
 * says why, in the sentence of manual_no_serve. */
bool manual_offers(const struct manual_row *row);
bool manual_offers_serve(void);
const char *manual_no_serve(enum language language);

/* The row behind `row` that belongs to the same subcommand; NULL at the end. */
const struct manual_row *manual_next(const struct manual_row *row);

/* The subcommand whose name is nearest; NULL: none is near. */
const char *manual_nearest(const char *word);
/* The same of the options of a subcommand, without their dashes. */
const char *manual_nearest_option(const char *word, const struct manual_row *command);

/* `outage --help`: one screen. */
void manual_front(struct text *text, enum language language);
/* The page of a subcommand. */
void manual_page(struct text *text, const struct manual_row *command, enum language language);
/* Adds lines that may be wider than the page; what goes on stands under its own column. */
void manual_wrap(struct text *text, const char *lines);
/* For programs, a line each, its columns between tabs: `--seed`, `NUMBER`, what it does.  Without a
 * subcommand the subcommands. */
void manual_list(struct text *text, const struct manual_row *command, enum language language);

/* Who gets the options of a subcommand. */
struct option_taker {
    enum language language;
    /* `value` is NULL for an option that takes none.  False: it is wrong, and that was said. */
    bool (*take)(void *user, const struct manual_row *option, const char *value);
    void *user;
};
/* Reads what stands behind a subcommand as its page says: argv[0] is the last word of its name.
 * Returns where in argv its other words begin, as many as the page asks for; 0: something is wrong,
 * and that was said. */
int batch_options(const char *command, int argc, char **argv, const struct option_taker *taker);

#endif
