/*
 * Follows which SQL databases have each client's data. A simulated query succeeds on any database,
 * so sending customers to another shard, or to an empty database, would look like a repair.
 *
 * Each primary at the page is a shard, and a replica belongs to it even after a promotion.
 */
#ifndef LAB_MODES_ON_CALL_RULES_SHARDS_H
#define LAB_MODES_ON_CALL_RULES_SHARDS_H

#include "sim/engine/world.h"

#define SHARDS_MAX_MEMBERS 64 /* Further clients and databases are not judged. */

struct shard_assignment {
    char name[NAME_BYTES];
    uint64_t mask; /* It has a bit for each shard that a database stores, or that a client uses. */
};

struct shards {
    struct shard_assignment databases[SHARDS_MAX_MEMBERS], clients[SHARDS_MAX_MEMBERS];
    unsigned database_count, client_count;
    uint64_t misrouted_clients, waived_clients; /* These have a bit for each client. */
};

void shards_init(struct shards *shards, const struct world *world);
/* Accepts the script's own changes. Call it before each command of a response. */
void shards_refresh(struct shards *shards, const struct world *world);
/* Returns whether every client's requests still go to its data. */
bool shards_check(struct shards *shards, const struct world *world);
/* Returns whether the last check found this client's requests on the wrong shard. */
bool shards_fails_client(const struct shards *shards, const char *client);
/* A new database may serve any client after a restore, because the ledger counts what it lacks. */
void shards_record_restore(struct shards *shards, const char *database);

#endif
