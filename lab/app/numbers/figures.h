/* Formats numbers, units and metric descriptions, for screens and for text output. */
#ifndef LAB_APP_FIGURES_H
#define LAB_APP_FIGURES_H

#include "lab/app/model/model.h"

void figures_add_count(struct text *to, int64_t number);
void figures_add_value(struct text *to, const struct model *model, const struct value *value);
/* Appends one of two compared values, using the same unit for both. */
void figures_add_beside(struct text *to, const struct model *model, const struct value *value,
                        const struct value *other);
/* Rounds a time to three digits, as the status bar does.  A whole run's percentile comes from a
 * histogram and gets only two, or else a p50 could exceed the status bar's exact p99. */
struct value figures_round_time(unsigned metric_flags, struct value value);
/* Appends a result for a table. A time is cut to three digits, and has no trailing zeros. */
void figures_add_result(struct text *to, const struct value *value, enum language language);
/* Appends a result with the precision and the units that suit its metric. */
void figures_add_metric(struct text *to, unsigned metric_flags, struct value value,
                        enum language language);
void figures_add_rounded_size(struct text *to, int64_t bytes); /* "55.4 MB" */
/* Appends a size in the units in which a JVM's heap is configured: "363 MiB", "1.37 GiB". */
void figures_add_binary_size(struct text *to, int64_t bytes);
void figures_add(struct text *to, const struct model *model, const struct figure *figure);
/* Appends a value of a time series (metric_history.h): "200/s", "69.9 KB/s". */
struct track;
void figures_add_track(struct text *to, const struct model *model, const struct track *track,
                       int64_t number);
/* Returns true if the component's parameter has its default value, or that of its preset. */
bool figures_is_default(const struct model *model, const struct part *part, unsigned parameter);
/* Appends that default as a command spells it. */
void figures_add_default(struct text *to, const struct model *model, const struct part *part,
                         unsigned parameter);

/* Returns the word for what the clients send: "orders" if a lesson's question says so, or else
 * "writes" or "requests". */
const char *figures_unit(const struct model *model);
/* Returns true if a client that represents users writes, or if there is no such client. */
bool figures_users_write(const struct look *look);

/* The first returns a metric's description from its table. The second returns the length of a
 * description without its remark in parentheses. */
const char *metric_words_in(const struct model *model, const struct look *look, const char *name);
int metric_words_short(const char *words);

#endif
