/* Finds the roles in a group of Redis servers, where the app writes, and what a fault lost. */
#ifndef LAB_PICTURES_REDIS_FAILOVER_STATE_H
#define LAB_PICTURES_REDIS_FAILOVER_STATE_H

#include "lab/app/view/frame_context.h"

struct failover {
    const struct look *snapshot;
    const struct part *client;
    const struct part *left, *right;  /* A Redis server keeps its position when its role changes. */
    const struct part *master, *peer; /* The peer is a replica, an old master or NULL. */
    const struct part *target;        /* The app writes to this one. */
    const struct part *fault_target; /* The app wrote to this one when the latest fault happened. */
    const struct part *sentinel;     /* A running one represents the group. */
    const struct part *clicked_sentinel; /* The first running one, or else the last. */
    const char *app_state;               /* It is NULL while the app can serve. */
    int sentinels, running;
    int other_nodes, other_nodes_down; /* Further replicas have no box. */
    bool is_flushed;                   /* The first master ran FLUSHALL. */
    bool has_failed_over, in_outage;
    bool lost_in_flight; /* The lost writes had left the master, but never reached the replica. */
    int64_t acked, lost;
    int64_t latest_lost; /* This part of `lost` is due to the latest fault. */
    int64_t diverged;    /* The writes that an old master accepted after it was replaced. */
};

/* Sets the roles only. Returns false unless the system has a client and Redis without Cluster. */
bool failover_read_roles(const struct look *snapshot, struct failover *view);
/* The same for the frame's first case, with all other members. */
bool failover_read_state(struct frame_context *frame, struct failover *view);
bool failover_is_replica(const struct look *snapshot, const struct part *redis);
/* Returns "Redis", "master", "replica", "old master" or "new master". */
const char *failover_name_role(const struct frame_context *frame, const struct failover *view,
                               const struct part *redis);

#endif
