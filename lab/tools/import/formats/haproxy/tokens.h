/*
 * Splits a haproxy.cfg line into words, and parses time values (configuration.txt of HAProxy 2.6,
 * chapters 2.2, 2.3 and 2.5).
 */
#ifndef LAB_TOOLS_IMPORT_FORMATS_HAPROXY_TOKENS_H
#define LAB_TOOLS_IMPORT_FORMATS_HAPROXY_TOKENS_H

#include "lab/base/errors.h"
#include "sim/sim.h"

/* Splits a line into words. `count` is 0 for an empty line or a comment. Environment variables
 * are expanded inside double quotes. On failure, returns false and sets the error with its
 * column: an unterminated quote, or ERROR_LINE_TOO_LONG, after which the words that fit are
 * still available. */
bool haproxy_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                   struct error *error);

/* Parses a time such as 5000, 5000ms, 5s, 1m, 2h or 1d. The default unit is milliseconds. */
bool haproxy_parse_time(const char *word, uint64_t *time_ns, struct error *error);

#endif
