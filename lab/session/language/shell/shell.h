/*
 * Lines as engineers type them in a shell (ssh, redis-cli -h, systemctl restart, | grep) become
 * lines of the language.  Only for what a person types: a file has the language's own words.
 */
#ifndef LAB_SESSION_LANGUAGE_SHELL_SHELL_H
#define LAB_SESSION_LANGUAGE_SHELL_SHELL_H

#include "lab/session/language/language.h"

#define FILTERS_MAX   8
#define FIELDS_MAX    8
#define PATTERN_BYTES 200

/* A program behind a `|`. */
struct shell_filter {
    enum {
        FILTER_GREP,
        FILTER_HEAD,
        FILTER_TAIL,
        FILTER_COUNT,
        FILTER_SORT,
        FILTER_UNIQ,
        FILTER_CUT,
        FILTER_AWK,
        FILTER_SED
    } program;
    bool any_case, inverts, counts, extended;
    bool from_start;               /* tail -n +2 */
    uint32_t lines, before, after; /* of head and tail; grep -B, -A */
    bool quiet;                    /* sed -n */
    bool numeric, unique;          /* sort */
    char between;                  /* fields; 0: blanks */
    uint32_t fields[FIELDS_MAX], field_count;
    char pattern[PATTERN_BYTES];
};

enum shell_end {
    SHELL_RUNS,   /* `line` is to be carried out */
    SHELL_SAYS,   /* `said` is all that the program prints, after waits_ns */
    SHELL_REFUSES /* `said` tells what to type instead */
};

struct shell {
    char host[NAME_BYTES]; /* where the person is logged in; "": at the desk */
    char directory[64];    /* there; "": /root */
    bool chains;           /* its owner calls shell_next; else ; && || are refused */
    bool waits;            /* its owner lets waits_ns pass; else sleep is refused */
    /* For history, or NULL: the next typed line from *place on, which it moves; NULL ends. */
    const char *(*typed)(const void *owner, uint32_t *place);
    const void *owner;

    /* The line that was read last. */
    enum shell_end end;
    char line[COMMAND_BYTES];
    char said[2048]; /* of SHELL_RUNS: a remark before the answer, or "" */
    uint64_t waits_ns;
    char login[NAME_BYTES]; /* `ssh HOST`: shell_enter, once the machine has answered */
    struct shell_filter filters[FILTERS_MAX];
    uint32_t filter_count;
    char reader[8];           /* the filter that was given a file, which cat reads for it; or "" */
    char rest[COMMAND_BYTES]; /* from the first ; && || on */
    bool failed;              /* its exit status is not 0 */
};

/* A line of the language stays as it is.  Changes nothing in the world. */
void shell_read(struct shell *shell, const struct world *world, const char *line,
                enum language language);
/* After `ssh HOST` was answered: adds a greeting.  Else it does nothing. */
void shell_enter(struct shell *shell, struct text *text, enum language language);
/* Is it `exit` on a machine?  Then it does not leave the program. */
bool shell_leaves(const struct shell *shell, const char *line);
/* Sends an answer through the pipes of the last line. */
void shell_filter(const struct shell *shell, struct text *text);
/* By the answer that came through the pipes. */
bool shell_has_failed(const struct shell *shell, const struct text *answer);
/* Takes what is left of the last line, from the command on that runs next.  False: none does. */
bool shell_next(struct shell *shell, struct text *line);
/* Does a machine have this program? */
bool shell_has_program(const char *name);

/* Offers the programs, and their words.  False: the line is none of a shell. */
bool shell_complete(const struct shell *shell, const struct language_names *names, const char *line,
                    language_candidate *candidate, void *user);

#endif
