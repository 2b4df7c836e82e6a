/* Creates a counted dataset with its files, and runs its counted overwrites.  See dataset.h. */
#include "sim/engine/minmax.h"
#include "sim/redis/key_use.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/session_keys.h"
#include "sim/redis/store_state.h"

#define BATCH_NS         (10 * MS_NS)
#define BATCH_BYTES_MAX  (1u << 20)
#define TAIL_BATCH_BYTES (64u << 20)
#define SAMPLED_KEYS_MAX 250000u
#define RANGE_KEYS_MAX   1000000000u

static const struct error_code dataset_not_alone = {
    .message = {{"dataset_session_ttl= needs a world in which only one store has a dataset",
                 "dataset_session_ttl=은 dataset이 있는 스토어가 하나뿐일 때만 쓸 수 있습니다"}}};

/* --- Creating the dataset --------------------------------------------------------------------- */

static uint64_t range_memory(uint32_t count, uint32_t value_bytes, bool has_sessions)
{
    struct keyspace keys = {.keys = count};
    struct key_sizes sizes = key_range_sizes(count, value_bytes);
    if (has_sessions) {
        keys.expires = count;
        sizes = session_keys_sizes(count, value_bytes);
    }

    keyspace_settle(&keys);
    return sizes.data_bytes + keyspace_table_bytes(&keys);
}

/* Returns the maximum number of keys that fit into `bytes` together with their hash table, but
 * at least one. */
static uint32_t count_fitting_keys(uint64_t bytes, uint32_t value_bytes, bool has_sessions)
{
    uint32_t max_fitting = 1, too_many = RANGE_KEYS_MAX + 1;
    while (too_many - max_fitting > 1) {
        const uint32_t middle = max_fitting + (too_many - max_fitting) / 2;
        *(range_memory(middle, value_bytes, has_sessions) <= bytes ? &max_fitting : &too_many) =
            middle;
    }
    return max_fitting;
}

bool dataset_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    const struct store *redis = store_at(world, id);
    if (values[STORE_OVERWRITES] != 0 && values[STORE_MAXMEMORY] != 0)
        return error_set(error, ERROR_STORE_COUNTED, STORE_OVERWRITES, "overwrites", "maxmemory");
    if (values[STORE_DATASET] == 0)
        return true;
    if (values[STORE_CLUSTER_ENABLED] != 0)
        return error_set(error, ERROR_STORE_COUNTED, STORE_DATASET, "dataset", "cluster-enabled");
    if (values[STORE_DATASET] >
        range_memory(RANGE_KEYS_MAX, (uint32_t)values[STORE_DATASET_VALUE], false))
        return error_set(error, ERROR_STORE_DATASET_KEYS, STORE_DATASET, "1,000,000,000");
    /* Only a process that has never held anything can pretend that it started with the data. */
    const bool is_new = journal_end_position(world, id) == 0 && !child_active(world, id) &&
                        redis->wants == 0 && component_at(world, id)->life <= 1;
    for (unsigned parameter = STORE_DATASET; parameter <= STORE_DATASET_AOF_GROWTH && !is_new;
         parameter++)
        if (values[parameter] != parameter_get(world, id, parameter))
            return error_set(error, ERROR_NOT_WHILE_RUNNING, (uint16_t)parameter,
                             store_parameters[parameter].name);

    const uint64_t ttl_ns = values[STORE_DATASET_SESSION_TTL];
    if (!is_new && ttl_ns != parameter_get(world, id, STORE_DATASET_SESSION_TTL))
        return error_set(error, ERROR_NOT_WHILE_RUNNING, STORE_DATASET_SESSION_TTL,
                         store_parameters[STORE_DATASET_SESSION_TTL].name);
    /* A key's number has one name in all stores. */
    if (is_new && journal_range_keys(world) != 0 &&
        (ttl_ns != 0 || journal_get_sessions(world)->count != 0))
        return error_set(error, &dataset_not_alone, STORE_DATASET, NULL);
    return true;
}

/* Returns false if the disk is too small, which leaves the file empty. */
static bool write_snapshot(struct world *world, uint32_t id, uint32_t file, uint64_t bytes)
{
    uint64_t written;
    if (file == 0)
        return false;
    const uint64_t old_length = file_at(world, file)->length;
    const bool fits = file_append(world, file, bytes - old_length, &written) == FILE_OK;
    if (!fits)
        file_truncate(world, file, old_length);
    file_settle(world, file);
    if (fits)
        snapshot_describe(world, id, file, journal_end_position(world, id),
                          store_at(world, id)->keys.keys, bytes);
    return fits;
}

static uint32_t command_bytes(const struct key_range *range)
{
    return (uint32_t)(key_range_sizes(range->count, range->value_bytes).aof_bytes / range->count);
}

/* Returns the batch's position in the journal, or 0 if the region is full. */
static uint32_t append_batch(struct world *world, uint32_t id, uint32_t count)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    struct journal_entry batch = {
        .key = count, .value_bytes = command_bytes(&keys->range), .op = OP_OVERWRITES};
    return journal_append(world, keys->member, &batch);
}

/* Logs the overwrites that have happened since the last rewrite. */
static void write_aof_tail(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    const uint64_t bytes = command_bytes(&redis->keys.range);
    const uint64_t growth = parameter_get(world, id, STORE_DATASET_AOF_GROWTH);
    uint64_t remaining = redis->aof.base_size / 100 * growth / PERCENT_ONE / bytes;
    if (remaining == 0)
        return;
    for (uint32_t count, position; remaining != 0; remaining -= count) {
        count = (uint32_t)min_u64(remaining, TAIL_BATCH_BYTES / bytes + 1);
        if ((position = append_batch(world, id, count)) == 0)
            return;
        aof_feed(world, id, position);
    }
    if (!aof_flush(world, id, true))
        return;
    file_settle(world, redis->aof.file);
    redis->aof.fsync_offset = file_at(world, redis->aof.file)->length;
}

static void write_files(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    if (save_rules_on(world, id)) {
        const uint32_t dump = file_create(world, id, "dump.rdb");
        if (!write_snapshot(world, id, dump, rdb_file_bytes(world, id)) && dump != 0)
            file_remove(world, dump);
    }
    if (redis->aof.state != AOF_ON)
        return;
    const uint64_t *manifest = redis->manifest;
    const uint64_t bytes = rewrite_base_bytes(world, id);
    if (!write_snapshot(world, id, file_find(world, id, AOF_BASE_NAME(manifest)), bytes))
        return;
    redis->aof.base_size = redis->aof.current_size = bytes;
    write_aof_tail(world, id);
}

void dataset_create(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    const uint64_t bytes = parameter_get(world, id, STORE_DATASET);
    const uint32_t value_bytes = (uint32_t)parameter_get(world, id, STORE_DATASET_VALUE);
    if (bytes == 0 || !store_is_up(world, id) || journal_end_position(world, id) != 0 ||
        parameter_text(world, id, STORE_REPLICAOF)[0] != '\0')
        return;

    const uint64_t ttl_ms = parameter_get(world, id, STORE_DATASET_SESSION_TTL) / MS_NS;
    const uint64_t now_ms = world->now_ns / MS_NS;
    struct journal_entry range = {.key = count_fitting_keys(bytes, value_bytes, ttl_ms != 0),
                                  .value_bytes = value_bytes,
                                  .op = OP_RANGE,
                                  .flags = ENTRY_UNLOGGED};
    const uint32_t position = journal_append(world, redis->keys.member, &range);
    if (position == 0)
        return;
    if (ttl_ms != 0)
        journal_set_sessions(world, (struct session_range){position, range.key, now_ms + ttl_ms / 2,
                                                           now_ms + ttl_ms});

    aof_break(world, id);
    key_apply(world, &redis->keys, position);
    keys_loaded(world, id);
    write_files(world, id);
    /* The first cron run allocates the memory, so the kernel never kills a process while it is
     * being added. */
}

/* --- Overwrites ------------------------------------------------------------------------------- */

static uint64_t interval_ns(uint64_t rate)
{
    return RATE_ONE * SECOND_NS / rate;
}

static void schedule_batch(struct world *world, uint32_t id, uint64_t rate)
{
    store_at(world, id)->overwrites.timer =
        world_after(world, max_u64(BATCH_NS, interval_ns(rate)), id, EVENT_OVERWRITES, NULL);
}

void overwrites_stop(struct world *world, uint32_t id)
{
    struct overwrites *overwrites = &store_at(world, id)->overwrites;
    world_cancel_timer(world, &overwrites->timer);
    *overwrites = (struct overwrites){.keys = overwrites->keys};
}

void overwrites_start(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    const uint64_t rate = parameter_get(world, id, STORE_OVERWRITES);
    world_cancel_timer(world, &redis->overwrites.timer);
    redis->overwrites.accrued_ns = world->now_ns;
    redis->overwrites.waiting = 0;
    if (rate != 0 && store_is_up(world, id) && redis->down == 0)
        schedule_batch(world, id, rate);
}

void overwrites_due(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    struct overwrites *overwrites = &redis->overwrites;
    const uint64_t rate = parameter_get(world, id, STORE_OVERWRITES);
    const uint64_t due = (world->now_ns - overwrites->accrued_ns) / interval_ns(rate);
    overwrites->waiting += due;
    overwrites->accrued_ns += due * interval_ns(rate);
    schedule_batch(world, id, rate);
    if (overwrites->waiting == 0)
        return;
    redis->wants |= WANT_OVERWRITES;
    loop_next(world, id);
}

static bool accepts_overwrites(struct world *world, uint32_t id)
{
    enum resp_type refusal = RESP_READONLY;
    return store_at(world, id)->keys.range.count != 0 && store_denies(world, id) == RESP_OK &&
           !repl_refuses_write(world, id, &refusal) && !loop_holds_writes(world, id);
}

void overwrites_begin_turn(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    struct overwrites *overwrites = &redis->overwrites;
    if (!accepts_overwrites(world, id))
        overwrites->waiting = 0;
    if (overwrites->waiting != 0) {
        const uint64_t bytes = command_bytes(&redis->keys.range);
        overwrites->in_turn = (uint32_t)min_u64(overwrites->waiting, BATCH_BYTES_MAX / bytes + 1);
        overwrites->waiting -= overwrites->in_turn;
        redis->extra_ns += overwrites->in_turn * (TURN_COMMAND_NS + bytes * TURN_BYTE_PS / 1000);
    }
    if (overwrites->waiting == 0)
        redis->wants &= ~(uint32_t)WANT_OVERWRITES;
}

void overwrites_apply(struct world *world, uint32_t id, uint32_t count)
{
    struct store *redis = store_at(world, id);
    const uint32_t keys = redis->keys.range.count;
    redis->dirty += count;
    if (keys == 0 || redis->cow.bits == 0)
        return;
    /* All slices of a large range behave alike, so only the writes to its last slice are
     * sampled. */
    const uint32_t slices = (keys + SAMPLED_KEYS_MAX - 1) / SAMPLED_KEYS_MAX;
    struct overwrites *overwrites = &redis->overwrites;
    for (overwrites->unsampled += count; overwrites->unsampled >= slices;
         overwrites->unsampled -= slices)
        cow_touch_sample(
            world, id, keys - 1 - (uint32_t)stream_below(&overwrites->keys, keys / slices), slices);
}

void overwrites_run(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    const uint32_t count = redis->overwrites.in_turn;
    redis->overwrites.in_turn = 0;
    if (!accepts_overwrites(world, id))
        return;
    const uint32_t position = append_batch(world, id, count);
    if (position == 0)
        return;
    overwrites_apply(world, id, count);
    redis->overwrites.unacknowledged = count;
    redis->commands += count;
    redis->net_in += (uint64_t)count * command_bytes(&redis->keys.range);
    aof_feed(world, id, position);
    repl_feed(world, id, position);
}

uint64_t overwrites_count_above(const struct world *world, uint32_t id, uint64_t position)
{
    const struct store *redis = store_at(world, id);
    const uint64_t total = journal_overwrites_above(world, id, position);
    const uint64_t unacknowledged =
        redis->down != 0 ? redis->recovery.unacknowledged : redis->overwrites.unacknowledged;
    return total - min_u64(total, unacknowledged);
}
