/*
 * Implements PFADD, PFCOUNT and PFMERGE, which count distinct elements with a HyperLogLog (Redis
 * 7.0).
 */
#include "sim/redis/object/hyperloglog.h"
#include "sim/redis/commands/query.h"

#define REGISTERS_NS HLL_REGISTERS /* The CPU time to read all registers. */

static const char corrupted_error[] = "INVALIDOBJ Corrupted HLL object detected";

/* *value is empty if the key does not exist. Returns false after an error reply. */
static bool lookup_hll(struct query *query, uint32_t i, struct string *value)
{
    bool exists;
    if (!query_string(query, i, value, &exists))
        return false;
    if (!exists || hll_is_valid(*value))
        return true;
    return query_refuse(query, "WRONGTYPE Key is not a valid HyperLogLog string value.");
}

static bool copy_hll(struct query *query, struct string value, struct hll *copy)
{
    struct message scratch = {0};
    void *buffer = payload_write(query->world, &scratch, hll_buffer_bytes(value));
    if (buffer != NULL)
        *copy = hll_copy(buffer, value);
    return buffer != NULL;
}

/* Adds the elements to a copy to find out whether anything changes. The journal records the
 * elements themselves. */
void redis_pfadd(struct query *query)
{
    struct region *region = &query->world->region;
    struct string value;
    ref buffer = lookup_hll(query, 1, &value) ? arena_take(region, hll_buffer_bytes(value)) : 0;
    if (buffer == 0)
        return;
    struct hll copy = hll_copy(arena_at(region, buffer), value);
    enum hll_result result = HLL_UNCHANGED;
    uint32_t changes = value.bytes == 0;
    for (uint32_t i = 2; i < query->count && result != HLL_CORRUPT; i++) {
        result = hll_add(&copy, query->words[i]);
        changes += result == HLL_CHANGED;
    }
    arena_give(region, buffer, hll_buffer_bytes(value));
    if (result == HLL_CORRUPT) {
        reply_error(query->reply, corrupted_error);
        return;
    }
    if (changes != 0) {
        query_edit(query, query->words[1], EDIT_PFADD, query->words + 2, query->count - 2, 0);
        query_set_dirty(query, changes);
    }
    reply_integer(query->reply, changes != 0);
}

/* Merges the registers of all the command's keys. Sets *first to the first key's value, and
 * *dense if any value is dense. */
static bool merge_all_hll_keys(struct query *query, uint8_t registers[HLL_REGISTERS],
                               struct string *first, bool *dense)
{
    *dense = false;
    for (uint32_t i = 1; i < query->count; i++) {
        struct string value;
        if (!lookup_hll(query, i, &value))
            return false;
        *first = i == 1 ? value : *first;
        if (value.bytes == 0)
            continue;
        if (!hll_merge(registers, value))
            return query_refuse(query, corrupted_error);
        *dense |= hll_is_dense(value);
        query->cost_ns += REGISTERS_NS;
    }
    return true;
}

/* The count is cached in the value, so this PFCOUNT is propagated to the AOF and the replicas.
 * It promises the app nothing, so it does not count as one of the app's writes. */
static void cache_hll_count(struct query *query)
{
    struct store *redis = store_at(query->world, query->id);
    uint32_t writer = redis->asked.guest;
    if (redis->repl.master != 0 || loop_holds_writes(query->world, query->id))
        return;
    redis->asked.guest = 0;
    query_edit(query, query->words[1], EDIT_PFCOUNT, NULL, 0, 0);
    redis->asked.guest = writer;
}

void redis_pfcount(struct query *query)
{
    uint8_t registers[HLL_REGISTERS] = {0};
    struct string value = {"", 0};
    uint64_t count = 0;
    bool dense;
    if (query->count > 2) {
        if (merge_all_hll_keys(query, registers, &value, &dense))
            reply_integer(query->reply, (int64_t)hll_count(registers));
        return;
    }
    if (!lookup_hll(query, 1, &value))
        return;
    if (value.bytes != 0 && !hll_get_cached_count(value, &count)) {
        if (!hll_merge(registers, value)) {
            reply_error(query->reply, corrupted_error);
            return;
        }
        count = hll_count(registers);
        query->cost_ns += REGISTERS_NS;
        cache_hll_count(query);
    }
    reply_integer(query->reply, (int64_t)count);
}

void redis_pfmerge(struct query *query)
{
    uint8_t registers[HLL_REGISTERS] = {0};
    struct string value = {"", 0};
    struct hll result;
    bool dense;
    if (!merge_all_hll_keys(query, registers, &value, &dense) || !copy_hll(query, value, &result))
        return;
    if (dense)
        hll_make_dense(&result);
    for (uint32_t i = 0; i < HLL_REGISTERS; i++)
        if (registers[i] != 0)
            hll_raise_register(&result, i, registers[i]);
    hll_invalidate_count(&result);
    query_set(query, query->words[1], hll_value(&result), ENTRY_SAID | ENTRY_KEEPTTL);
    reply_status(query->reply, "OK");
}
