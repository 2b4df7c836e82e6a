/*
 * haproxy.cfg's own grammar: a line becomes words, and a word a time (configuration.txt of HAProxy
 * 2.6, chapters 2.2, 2.3 and 2.5).
 */
#ifndef LAB_IMPORT_FORMATS_HAPROXY_TOKENS_H
#define LAB_IMPORT_FORMATS_HAPROXY_TOKENS_H

#include "lab/base/errors.h"
#include "sim/sim.h"

/* Splits a line; count is 0 for an empty one and a comment.  Environment variables stand for their
 * values between double quotes.  False with the error and its column: an open quote, or
 * ERROR_LINE_TOO_LONG, where the words that found room are there. */
bool haproxy_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                   struct error *error);

/* 5000, 5000ms, 5s, 1m, 2h, 1d: without a unit milliseconds. */
bool haproxy_time(const char *word, uint64_t *time_ns, struct error *error);

#endif
