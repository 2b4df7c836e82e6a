/*
 * The command-line manual: the subcommands and options of `outage`, and their help pages. The rows
 * are defined in manual.def.
 */
#ifndef LAB_CLI_MANUAL_H
#define LAB_CLI_MANUAL_H

#include "sim/sim.h"

enum manual_type {
    MANUAL_LAB,            /* `outage` without a subcommand. */
    MANUAL_COMMAND,        /* A subcommand. */
    MANUAL_NESTED_COMMAND, /* A nested subcommand with its own help page, such as `progress export`.
                            */
    MANUAL_NOTE,
    MANUAL_EXAMPLE,
    MANUAL_OPTION,
    MANUAL_END
};

struct manual_row {
    enum manual_type type;
    int letter;           /* The letter that identifies an option. */
    const char *name;     /* An option's name without dashes, or an example's command line. */
    const char *argument; /* The argument syntax that follows the name, or NULL. */
    const char *en, *ko;
};

extern const struct manual_row manual[]; /* Ends with MANUAL_END. */

/* Returns the longest subcommand that `words` starts with, or NULL. For example, `progress
 * export x` gives the row of `progress export`. A leading `outage` is ignored. */
const struct manual_row *manual_find(const char *words);

/* Returns false for `serve` and its examples on platforms that cannot open ports. There, no page
 * lists them, and the page of `serve` shows the explanation from manual_no_serve_message. */
bool manual_offers(const struct manual_row *row);
bool manual_offers_serve(void);
const char *manual_no_serve_message(enum language language);

/* Returns the next row of the same subcommand, or NULL at its end. */
const struct manual_row *manual_next(const struct manual_row *row);

/* Returns the subcommand name that is most similar to the word, or NULL if none is similar. */
const char *manual_nearest(const char *word);
/* Like manual_nearest, but for the options of a subcommand, without their dashes. */
const char *manual_nearest_option(const char *word, const struct manual_row *command);

/* Appends the overview that `outage --help` prints, which has only a learner's commands. */
void manual_append_overview(struct text *text, enum language language);
/* Appends every subcommand under its group's heading, for `outage help commands`. */
void manual_append_commands(struct text *text, enum language language);
/* Appends the help page of a subcommand. */
void manual_page(struct text *text, const struct manual_row *command, enum language language);
/* Appends lines, and wraps those that are wider than the page. Continuation lines are indented
 * to the line's last column. */
void manual_wrap(struct text *text, const char *lines);
/* Appends a machine-readable list with one option per line and tab-separated columns: `--seed`,
 * `NUMBER` and the description. If `command` is NULL, it also lists the subcommands. */
void manual_append_list(struct text *text, const struct manual_row *command,
                        enum language language);

/* The callback that receives the options of a subcommand. */
struct option_taker {
    enum language language;
    /* `value` is NULL for an option without an argument. Returns false after reporting an
     * invalid value. */
    bool (*handle)(void *user, const struct manual_row *option, const char *value);
    void *user;
};
/* Parses a subcommand's arguments according to its manual rows. argv[0] is the last word of the
 * subcommand's name. Checks the number of positional arguments, and returns the argv index of
 * the first one. Returns 0 after reporting an error. */
int batch_options(const char *command, int argc, char **argv, const struct option_taker *handler);

#endif
