/*
 * Translates shell commands (ssh, redis-cli -h, systemctl restart, | grep) into lab commands. This
 * applies only to interactive input; files must use the lab's own commands.
 */
#ifndef LAB_SESSION_LANGUAGE_SHELL_SHELL_H
#define LAB_SESSION_LANGUAGE_SHELL_SHELL_H

#include "lab/session/language/language.h"

#define FILTERS_MAX   8
#define FIELDS_MAX    8
#define PATTERN_BYTES 200

/* One filter in a pipeline. */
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
    bool ignore_case, invert, count_only, extended;
    bool from_start;               /* tail -n +2 */
    uint32_t lines, before, after; /* The line count of head and tail, and grep's -B and -A. */
    bool quiet;                    /* sed -n */
    bool numeric, unique;          /* sort */
    char delimiter;                /* The field delimiter, or 0 for whitespace. */
    uint32_t fields[FIELDS_MAX], field_count;
    char pattern[PATTERN_BYTES];
};

enum shell_action {
    SHELL_EXECUTE, /* Execute `line`. */
    SHELL_PRINT,   /* Print `output`, the program's whole output, after delay_ns. */
    SHELL_REJECT   /* `output` explains what to type instead. */
};

struct shell {
    /* The host that the user is logged in to, or "" for the user's workstation. */
    char host[NAME_BYTES];
    char directory[64]; /* The working directory on that host. "" means /root. */
    bool allows_lists;  /* The owner calls shell_next. Otherwise ;, && and || are rejected. */
    bool allows_sleep;  /* The owner lets delay_ns elapse. Otherwise sleep is rejected. */
    /* Callback for `history`, or NULL. Returns the next typed line from *cursor and advances
     * *cursor, or returns NULL at the end. */
    const char *(*next_history_line)(const void *owner, uint32_t *cursor);
    const void *owner;

    /* The result of reading the last line. */
    enum shell_action action;
    char line[COMMAND_BYTES];
    char output[2048]; /* With SHELL_EXECUTE, a remark to print before the output, or "". */
    uint64_t delay_ns;
    /* The host of an `ssh HOST`, which shell_complete_login logs in to once it has responded. */
    char login[NAME_BYTES];
    struct shell_filter filters[FILTERS_MAX];
    uint32_t filter_count;
    char file_filter[8];      /* The filter whose file argument is read by `cat` instead, or "". */
    char rest[COMMAND_BYTES]; /* The rest of the line from the first ;, && or ||. */
    bool failed;              /* The exit status is not 0. */
};

/* Translates one line and leaves a lab command unchanged. Does not modify the world. */
void shell_translate(struct shell *shell, const struct world *world, const char *line,
                     enum language language);
/* Completes the login and adds a greeting after `ssh HOST` has succeeded. Otherwise does
 * nothing. */
void shell_complete_login(struct shell *shell, struct text *text, enum language language);
/* Returns true if the line is `exit` while logged in to a host, which logs out instead of
 * quitting. */
bool shell_is_logout(const struct shell *shell, const char *line);
/* Passes output through the pipeline of the last line. */
void shell_filter(const struct shell *shell, struct text *text);
/* Infers from the filtered output whether the command failed. */
bool shell_has_failed(const struct shell *shell, const struct text *output);
/* Takes the rest of the last line, starting at the command that runs next. Returns false if no
 * command does. */
bool shell_next(struct shell *shell, struct text *line);
/* Returns true if simulated machines have this program. */
bool shell_has_program(const char *name);

/* Offers completions for programs and their arguments. Returns false if the line is not a shell
 * command. */
bool shell_complete(const struct shell *shell, const struct language_names *names, const char *line,
                    language_candidate *candidate, void *user);

#endif
