/*
 * The subcommands that list or open the lab's content. lab/main.c has the table of all subcommands.
 */
#ifndef LAB_SUBCOMMANDS_SUBCOMMANDS_H
#define LAB_SUBCOMMANDS_SUBCOMMANDS_H

#include <stdbool.h>

#include "lab/base/paths/content_paths.h"
#include "sim/engine/error.h"

/* Prints one line for each named item, with its kind, name and title. */
int list_command(int argc, char **argv, enum language language);

struct lab_options;

/* Opens what `options->file` names, or the home screen. Returns the exit status. */
int open_name_command(const struct lab_options *options);

enum list_style {
    LIST_UNIQUE_NAMES, /* The kind, and a name that `outage NAME` opens. */
    LIST_SHORT_NAMES   /* The name that the shelf's own subcommand takes. */
};
void list_shelf(enum shelf shelf, enum list_style style, enum language language);

/* Shows a design brief on the screen or as plain text, or runs a design through its trials. */
int brief_command(int argc, char **argv, enum language language);

enum help_search_extent {
    HELP_SEARCH_ALL,
    HELP_SEARCH_BEST,   /* The first results of each kind, which fit below an error. */
    HELP_SEARCH_LESSONS /* Only the lessons that are about the query, to follow a help page. */
};
/* Appends search results, and returns false if there are none. */
bool help_search(const char *query, enum help_search_extent extent, struct text *to,
                 enum language language);

int help_command(int argc, char **argv, enum language language);
/* Prints the page of the subcommand that `argv` starts with, or the front page if it is NULL. */
int help_print_page(char **argv, enum language language);
/* Reports words that name nothing, with a similar name or search results. Returns the exit status.
 */
int help_report_unknown(char **argv, enum language language);

/* Serves a world on real ports, with a screen or in plain-text mode. */
int lab_serve_command(int argc, char **argv, enum language language);

/* Opens an experiment on the screen, as plain text or as a table. Without a name, lists the
 * experiments. */
int explore_command(int argc, char **argv, enum language language, bool has_explicit_language);

/* Runs the on-call mode. Without a name, lists the incidents. */
int on_call_command(int argc, char **argv, enum language language);

/* Plays a drill. Without a name, lists the drills. */
int drill_command(int argc, char **argv, enum language language);

/* Prints blocks of advice. Without a name, lists the checklists. */
int checklist_command(int argc, char **argv, enum language language);

#endif
