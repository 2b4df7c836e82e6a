/*
 * Figures as words: numbers, units and people as the lab says them, on a screen or as lines.
 */
#ifndef LAB_APP_FIGURES_H
#define LAB_APP_FIGURES_H

#include "lab/app/model/model.h"

void figures_add_count(struct text *to, int64_t number);
/* Of a value as it is shown: the bytes before its unit; all of them when it is no number. */
size_t figures_digits(const char *shown);
void figures_add_value(struct text *to, const struct model *model, const struct value *value);
/* One of two that are compared: both have the same unit. */
void figures_add_beside(struct text *to, const struct model *model, const struct value *value,
                        const struct value *other);
/* Rounds a time to three digits, as the status bar does.  A whole run's percentile comes from a
 * histogram and gets only two, or else a p50 could exceed the status bar's exact p99. */
struct value figures_round_time(unsigned metric_flags, struct value value);
/* A result in a table. A time is cut to three digits, and has no zeros at its end. */
void figures_add_result(struct text *to, const struct value *value, enum language language);
void figures_add_rounded_size(struct text *to, int64_t bytes); /* "55.4 MB" */
/* A size in the units in which a JVM's heap is configured: "363 MiB", "1.37 GiB". */
void figures_add_binary_size(struct text *to, int64_t bytes);
void figures_add(struct text *to, const struct model *model, const struct figure *figure);
/* A figure over time (metric_history.h): "200/s", "69.9 KB/s". */
struct track;
void figures_add_track(struct text *to, const struct model *model, const struct track *track,
                       int64_t number);
/* A parameter of it stands as it does when nothing is set. */
bool figures_is_default(const struct model *model, const struct part *part, unsigned parameter);
/* It stands as another one sets it (stack=tomcat). */
bool figures_is_implied(const struct world *world, const struct part *part, unsigned parameter);

/* What the clients send: "orders" when a question of the lesson says so, else "writes" or
 * "requests". */
const char *figures_unit(const struct model *model);
/* A client that stands for users writes, or there is no such client. */
bool figures_users_write(const struct look *look);

int64_t acked_by_all(const struct look *look);
/* What a metric of these figures is in the words of its table; of them the bytes before a remark in
 * brackets. */
const char *metric_words_in(const struct model *model, const struct look *look, const char *name);
int metric_words_short(const char *words);

#endif
