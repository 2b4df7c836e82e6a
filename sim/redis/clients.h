/* A Redis server's client connections, their pending output, and client-output-buffer-limit. */
#ifndef SIM_REDIS_CLIENTS_H
#define SIM_REDIS_CLIENTS_H

#include "sim/engine/world.h"

struct store_client {
    uint32_t connection;
    uint32_t client_id; /* The id= of CLIENT LIST, which numbers the connections of a process. */
    uint32_t connected_s, heard_s;
    uint32_t last_command; /* The last command, as an enum resp_type. */
    /* struct redis_client_state (sim/redis/commands/client_state.h), or 0 for a simulated
     * client. */
    ref state;
    uint64_t output; /* The number of bytes not yet written to the socket. */
    uint64_t
        soft_limit_reached_s; /* The second at which the output exceeded the soft limit, plus 1. */
};
/* Returns NULL if the connection is closed. */
struct store_client *client_find(const struct world *world, uint32_t id, uint32_t connection);
/* Returns whether `id` is a running Redis master to which this process has a connection. */
bool store_is_master_of_client(const struct world *world, uint32_t id, uint32_t process);
void client_accept(struct world *world, uint32_t id, uint32_t connection);
void client_remove(struct world *world, uint32_t id, uint32_t connection);
void clients_clear(struct world *world, uint32_t id);
void client_record_command(struct world *world, uint32_t id, uint32_t connection, uint32_t type);
/* Adjusts the client's pending output by `delta` bytes, which may be negative. Returns true if
 * the output exceeds the client's fixed buffer, so that a limit may apply. */
bool client_output(struct world *world, uint32_t id, uint32_t connection, int64_t delta);
/* May close the connection. */
void client_limit_check(struct world *world, uint32_t id, uint32_t connection);
/* Logs that the client is being closed because it has too much pending output. */
void client_limit_log(struct world *world, uint32_t id, uint32_t connection, uint64_t output_bytes);
void clients_cron(struct world *world, uint32_t id);
bool clients_sums_agree(const struct world *world, uint32_t id);

/* --- output_limit.c -------------------------------------------------------------------------- */
enum output_class { OUTPUT_NORMAL, OUTPUT_REPLICA, OUTPUT_PUBSUB, OUTPUT_CLASSES };
struct output_limit { /* 0 means no limit. */
    uint64_t hard, soft, soft_seconds;
};
/* Parses "CLASS HARD SOFT SECONDS ...". Classes that are not listed get Redis's default limits. */
bool output_limits_read(const char *text, struct output_limit limits[OUTPUT_CLASSES]);
/* Returns true if `bytes` violates the limit. *soft_limit_reached_s tracks the second at which
 * the soft limit was exceeded, plus 1. */
bool output_limit_exceeded(const struct world *world, const struct output_limit *limit,
                           uint64_t bytes, uint64_t *soft_limit_reached_s);
void repl_limit_check(struct world *world, uint32_t id);

#endif
