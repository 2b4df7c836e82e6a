/*
 * Who waits for what, where no metric says it: a balancer's checks of each server, each worker's
 * share of a log, an alert on its way to the phone, and the line in front of a table.  A part of
 * the snapshot (look.h).
 */
#ifndef LAB_SESSION_SNAPSHOT_WAITS_H
#define LAB_SESSION_SNAPSHOT_WAITS_H

#include "sim/balancer/backend_view.h"
#include "sim/monitor/monitor.h"
#include "sim/server/http/queue_view.h"
#include "sim/sql/lock_view.h"

#define WAITS_ROWS    16 /* further ones are left out */
#define WAITS_RULES   5
#define WAITS_SCRAPES 64

/* The partitions that a group of readers has given to one worker. */
struct look_share {
    uint32_t worker;
    uint32_t group; /* 0: it has not read yet */
    uint32_t partitions;
    uint64_t lag;
    uint32_t unread; /* partitions of its group that no worker has now */
    uint64_t unread_lag;
    uint64_t since_ns; /* of the oldest record that waits; TIME_NEVER: none does */
};

/* The alert that is nearest to calling somebody. */
struct look_alert {
    char name[NAME_BYTES]; /* "": there is none */
    char expression[120];
    struct alert_view view;
    uint64_t for_ns;
    uint64_t down_ns; /* when the first scrape failed of a part that is down; TIME_NEVER: none */
    bool hidden;      /* a guess about its state is open */
};

struct look_rule {
    char name[NAME_BYTES];
    enum alert_state state;
};

struct look_waits {
    struct backend_view backends[WAITS_ROWS];
    struct look_share shares[WAITS_ROWS];
    uint32_t backend_count, share_count;
    struct look_alert alert;
    struct scraped scrapes[WAITS_SCRAPES]; /* The first server's latest `up`, oldest first. */
    struct look_rule rules[WAITS_RULES];   /* The first alerts that were defined. */
    uint32_t scrape_count, rule_count;
    struct lock_line table;  /* of the first database in which somebody has a lock */
    struct queue_view queue; /* of the first server */
};

/* `hidden` says whether a metric is; it may be NULL. */
void look_waits_take(struct look_waits *waits, struct world *world,
                     bool (*hidden)(void *user, const char *metric), void *user);

#endif
