/*
 * Connections that a store accepted, the answers that wait for them, and
 * client-output-buffer-limit.
 */
#ifndef SIM_REDIS_CLIENTS_H
#define SIM_REDIS_CLIENTS_H

#include "sim/engine/world.h"

struct store_client {
    uint32_t connection;
    uint32_t number; /* id= of CLIENT LIST: counts the connections of a process */
    uint32_t since_s, heard_s;
    uint32_t last; /* enum resp_type: the last command */
    ref visitor;   /* struct redis_client_state (sim/redis/commands/client_state.h); 0: a simulated
                      client */
    uint64_t output; /* bytes that its socket did not take yet */
    uint64_t soft_s; /* + 1: since when they are over the soft limit */
};
/* NULL: it is closed. */
struct store_client *client_find(const struct world *world, uint32_t id, uint32_t connection);
void client_accept(struct world *world, uint32_t id, uint32_t connection);
void client_remove(struct world *world, uint32_t id, uint32_t connection);
void clients_clear(struct world *world, uint32_t id);
void client_heard(struct world *world, uint32_t id, uint32_t connection, uint32_t type);
/* So many bytes more (or fewer) wait for it.  True: more than its own buffer holds, so a limit may
 * apply. */
bool client_output(struct world *world, uint32_t id, uint32_t connection, int64_t more);
void client_limit_check(struct world *world, uint32_t id, uint32_t connection); /* may close it */
/* Logs that the client is closed for `output` bytes that wait. */
void client_limit_log(struct world *world, uint32_t id, uint32_t connection, uint64_t output);
void clients_cron(struct world *world, uint32_t id);
bool clients_sums_agree(const struct world *world, uint32_t id);

/* --- output_limit.c -------------------------------------------------------------------------- */
enum output_class { OUTPUT_NORMAL, OUTPUT_REPLICA, OUTPUT_PUBSUB, OUTPUT_CLASSES };
struct output_limit { /* 0 is no limit */
    uint64_t hard, soft, soft_s;
};
/* "CLASS HARD SOFT SECONDS ..."; what is not named has Redis's own limit. */
bool output_limits_read(const char *words, struct output_limit limits[OUTPUT_CLASSES]);
/* *soft_s: since when it is over the soft limit, + 1. */
bool output_over(const struct world *world, const struct output_limit *limit, uint64_t bytes,
                 uint64_t *soft_s);
void repl_limit_check(struct world *world, uint32_t id);

#endif
