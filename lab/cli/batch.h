/*
 * The headless subcommands: what main's table calls.
 */
#ifndef LAB_CLI_BATCH_H
#define LAB_CLI_BATCH_H

#include <stdio.h>

#include "sim/sim.h"

/* What the program's status says. */
enum status {
    STATUS_HELD,   /* every expect held */
    STATUS_FAILED, /* one failed, or a run until went past its max */
    STATUS_WRONG,  /* usage, a wrong script, an output that could not be written */
    STATUS_DEFECT  /* the program is wrong */
};

/* Each gets its own words (argv[0] is the subcommand's name) and returns the exit status. */
int batch_run(int argc, char **argv, enum language language);
int batch_kinds(int argc, char **argv, enum language language);
int batch_rules(int argc, char **argv, enum language language);

/* From here on a crash is a sentence and STATUS_DEFECT. */
void batch_guard(void);

#define SEALED "outage sealed " /* how a sealed file begins: lab/modes/on_call/rules/seal.h */

/* The text of a world (lab/session/language/text_file.h): of a file, of a lesson's folder, or by
 * name (01-plug, one-redis).  NULL with the reason on standard error. */
char *batch_read(const char *word, size_t *bytes, enum language language);
/* The same of any other file: it has no name but its path. */
char *batch_read_file(const char *path, size_t *bytes, enum language language);

/* One file, quietly, with what fails on standard error: for `check`. */
int batch_run_file(const char *path, enum language language);

/* Errors as one line on standard error.  One without a place is of the file as a whole, or of an
 * option: then `file` is that. */
void batch_error(const char *file, const struct command *command, const struct error *error,
                 enum language language);

/* Prints one warning as a line on standard error. */
struct warning;
struct session_options;
void batch_warning(const char *file, const struct warning *warning, enum language language);
/* Builds a world with these options, without side effects.  The caller closes the session. */
struct session *batch_build(const char *script, struct session_options options);
/* Builds a world only to print its warnings, for a command that runs it many times.  `script` and
 * `sets` may be NULL.  Errors are left to the caller. */
void batch_warn(const char *file, const char *script, const char *const *sets,
                enum language language);

/* These print a line about expects after --until, before the first run, or an older shared run. */
struct session;
void batch_say_skipped(const char *file, const struct session *session, enum language language);
void batch_say_early(const char *file, const struct session *session, enum language language);
void batch_say_older(const char *file, const struct session *session, enum language language);

/* Reports a wrong word behind a subcommand, or a missing one (`word` ""), with the way to its help.
 * Returns STATUS_WRONG. */
int batch_usage(const char *word, const char *command, enum language language);
/* The same for another error.  `command` "": it is of no subcommand. */
int batch_misuse(const struct error_code *id, const char *a, const char *b, const char *command,
                 enum language language);

/* Flushes standard output: the status, or STATUS_WRONG with a word when it could not be written. */
int batch_flush(int status, enum language language);

/* Explains how to add traffic to a world that has none. */
void batch_no_traffic(struct text *text, enum language language);

#endif
