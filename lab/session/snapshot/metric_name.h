/* Parses a metric's name into its parts, so that no caller has to search its text. */
#ifndef LAB_SESSION_SNAPSHOT_METRIC_NAME_H
#define LAB_SESSION_SNAPSHOT_METRIC_NAME_H

#include "sim/sim.h"

#define METRIC_VARIANTS_BYTES 272 /* Eight names of 32 bytes with their commas fit. */

enum metric_scope {
    OWNER_NONE, /* The text is not a metric's name. */
    OWNER_COMPONENT,
    OWNER_WORLD,
    OWNER_SEARCH /* The search for single points of failure, written `spof`. */
};

/* The parts of "rdb,aof:cache.at_risk_power.peak". The component need not exist yet. */
struct metric_name {
    char variants[METRIC_VARIANTS_BYTES]; /* "rdb,aof", or "" if it applies to every variant. */
    char path[2 * NAME_BYTES];            /* "cache.at_risk_power.peak" */
    char owner[NAME_BYTES];               /* "cache" */
    char name[NAME_BYTES];                /* "at_risk_power" */
    enum metric_scope scope;
    enum metric_form form;
    /* These are what all kinds with a metric of this name declare, because the owner's kind is
     * unknown here. Where kinds disagree the sense is neutral, and metric_name_row() decides. */
    enum metric_sense sense;
    unsigned flags;
};

/* Returns false if the text is not [VARIANTS:]OWNER.NAME[.peak|.since]. Even then `variants`,
 * `path` and any `owner` are set, because the text may name a parameter. */
bool metric_name_parse(struct metric_name *to, const char *text);
/* Does the same without `sense` and `flags`, whose lookup in every kind takes most of the time. */
bool metric_name_split(struct metric_name *to, const char *text);
/* Returns the same parts by value, for a caller that only needs `scope` to see a failure. */
struct metric_name metric_name_of(const char *text);
/* Returns whether the name lists this variant or lists none. */
bool metric_name_applies_to(const struct metric_name *name, const char *variant);
/* Returns how many variants the name lists. */
unsigned metric_name_variant_count(const struct metric_name *name);
/* Appends the name as it was written. */
void metric_name_append(struct text *to, const struct metric_name *name);

#endif
