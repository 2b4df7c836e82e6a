/* Formats the output of `outage limit`. */
#ifndef LAB_TOOLS_LIMIT_REPORT_H
#define LAB_TOOLS_LIMIT_REPORT_H

#include <stdio.h>

#include "lab/tools/limit/limit.h"

/* Appends the headline. If no load passes, it includes the command that reproduces the failure. */
void limit_append_headline(struct text *text, const struct limit_result *result,
                           const struct limit_options *options);
/* Appends the rows that the screen shares with the command. `previous` is an earlier search, or
 * NULL. Without `include_next`, everything after the first bottleneck is withheld. */
void limit_append_findings(struct text *text, const struct limit_result *result,
                           const struct limit_summary *previous, bool include_next,
                           enum language language);
/* Appends the rows below the headline, as far as they are known. */
void limit_append_rows(struct text *text, const struct limit_result *result,
                       const struct limit_options *options, uint64_t elapsed_ns);
void limit_write_json(FILE *file, const struct limit_result *result, const char *name,
                      const char *script);

/* The entry point of the subcommand (command.c). */
int limit_command(int argc, char **argv, enum language language);

#endif
