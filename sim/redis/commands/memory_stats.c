/*
 * Implements MEMORY STATS (object.c of Redis 7.0), with the fields that the simulator tracks, in
 * Redis's order.
 */
#include "sim/redis/commands/query.h"

#define ENTRY_BYTES  24u /* sizeof dictEntry */
#define OBJECT_BYTES 16u

void redis_memory_stats(struct query *query)
{
    const struct store *redis = store_at(query->world, query->id);
    const struct keyspace *keys = &redis->keys;
    uint64_t used = used_memory(query->world, query->id);
    uint64_t backlog = repl_buffer_bytes(query->world, query->id);
    uint64_t used_since_startup = keys->data_bytes + keyspace_table_bytes(keys) +
                                  redis->aof.buffer_bytes + redis->output_bytes + backlog;
    uint64_t entries = keys->keys * (ENTRY_BYTES + OBJECT_BYTES) + keys->expires * ENTRY_BYTES;
    uint64_t dataset = keys->data_bytes > entries ? keys->data_bytes - entries : 0;
    const struct {
        const char *name;
        uint64_t number;
    } fields[] = {{"peak.allocated", redis->peak_memory > used ? redis->peak_memory : used},
                  {"total.allocated", used},
                  {"startup.allocated", used - used_since_startup},
                  {"replication.backlog", backlog},
                  {"clients.normal", redis->output_bytes},
                  {"aof.buffer", redis->aof.buffer_bytes},
                  {"overhead.total", used - dataset},
                  {"keys.count", keys->keys},
                  {"keys.bytes-per-key", keys->keys == 0 ? 0 : used_since_startup / keys->keys},
                  {"dataset.bytes", dataset}};
    const uint32_t count = sizeof fields / sizeof *fields;
    reply_map(query->reply, count);
    for (uint32_t i = 0; i < count; i++) {
        reply_words(query->reply, fields[i].name);
        reply_integer(query->reply, (int64_t)fields[i].number);
    }
}
