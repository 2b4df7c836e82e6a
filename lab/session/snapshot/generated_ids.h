/* The keys that a route has inserted over time, for `view: ids`. A part of the snapshot. */
#ifndef LAB_SESSION_SNAPSHOT_GENERATED_IDS_H
#define LAB_SESSION_SNAPSHOT_GENERATED_IDS_H

#include "sim/engine/world.h"

#define IDS_MAX_SOURCES 3
#define IDS_INTERVALS   120
#define IDS_LATEST      32
/* A Snowflake ID has the time above the worker number, and the worker number above the sequence. */
#define SNOWFLAKE_WORKER_UNIT 4096
#define SNOWFLAKE_TIME_UNIT   4194304

/* An ID is out of order if any of the sources has committed a higher one before it.  It is a
 * duplicate if its table rejected it, or if another source had already committed it. */
enum id_class { ID_IN_ORDER, ID_OUT_OF_ORDER, ID_DUPLICATE, ID_CLASSES };

struct id_sample {
    int64_t key;
    int64_t highest; /* The highest stored key at that time, including this one. */
    uint8_t source, id_class;
    bool present;
    uint64_t time_ns; /* When it was committed or rejected. */
};

struct look_ids {
    uint32_t source_count;               /* It is 0 if no route inserts. */
    uint32_t databases[IDS_MAX_SOURCES]; /* The database of each source's table. */
    uint64_t start_ns, end_ns;           /* The start is 0 unless older inserts were left out. */
    int64_t counts[ID_CLASSES];          /* These count every insert since `start_ns`. */
    /* Each interval keeps its latest ID that was in order, and its latest that was not. */
    struct id_sample samples[IDS_INTERVALS][2];
    struct id_sample latest[IDS_LATEST]; /* The newest ID is the last one. */
    char table[NAME_BYTES];              /* The table of the first source. */
    uint32_t counter;                    /* The Redis server of the route's last `incr`, or 0. */
    bool is_incr_conditional; /* That `incr` has a condition, as when it reserves a block. */
    bool is_snowflake;        /* The route multiplies by SNOWFLAKE_TIME_UNIT. */
};

/* Follows the last `insert` of the first route that has one. The tables of that route's other
 * `if ... insert` lines are further sources if they are on other databases, as shards are. */
void look_ids_take(struct look_ids *ids, const struct world *world);

#endif
