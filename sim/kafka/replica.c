/*
 * Stores one partition's log on one broker: its records and their segment files.
 *
 * A record is written to the page cache and reaches the disk when the kernel flushes it. Only a
 * clean shutdown calls fsync (kafka.fsync.1), so a power cut leaves only what the files had on
 * disk. Old segments are deleted whole, whether or not they were consumed (kafka.retention.1).
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/machine/machine.h"

#define SEGMENT_BYTES (1ull << 30)            /* log.segment.bytes */
#define ROLL_NS       (7 * 86400 * SECOND_NS) /* log.roll.hours */

static struct kafka_broker_segment *segment_at(const struct world *world, const struct replica *r,
                                               uint32_t i)
{
    return vector_at_sized(&world->region, &r->segments, i, sizeof(struct kafka_broker_segment));
}

static void vector_pop(const struct world *world, struct vector *vector)
{
    vector->count--;
    memset(vector_at(&world->region, vector, vector->count), 0, vector->item_bytes);
}

uint64_t replica_bytes(const struct world *world, const struct replica *r)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < r->segments.count; i++)
        bytes += segment_at(world, r, i)->bytes;
    return bytes;
}

/* --- Leader epochs ---------------------------------------------------------------------------- */

static struct epoch_start *epoch_at(const struct world *world, const struct replica *r, uint32_t i)
{
    return vector_at_sized(&world->region, &r->epochs, i, sizeof(struct epoch_start));
}

uint32_t replica_last_epoch(const struct world *world, const struct replica *r)
{
    return r->epochs.count == 0 ? 0 : epoch_at(world, r, r->epochs.count - 1)->epoch;
}

struct epoch_start replica_epoch_end(const struct world *world, const struct replica *r,
                                     uint32_t epoch)
{
    uint32_t i = r->epochs.count;
    uint64_t end = replica_end(r);
    while (i > 0 && epoch_at(world, r, i - 1)->epoch > epoch)
        end = epoch_at(world, r, --i)->offset;
    return (struct epoch_start){.offset = i == 0 ? r->start : end,
                                .epoch = i == 0 ? 0 : epoch_at(world, r, i - 1)->epoch};
}

/* Caps the stored epochs at the leader's. This is needed if the controllers lost their disks and
 * restarted the epoch count. */
void replica_limit_epochs(const struct world *world, const struct replica *r)
{
    for (uint32_t i = r->epochs.count; i > 0 && epoch_at(world, r, i - 1)->epoch > r->epoch; i--)
        epoch_at(world, r, i - 1)->epoch = r->epoch;
}

/* --- Idempotent producers --------------------------------------------------------------------- */

static struct producer_sequence *sequence_of(struct world *world, struct replica *r,
                                             uint32_t producer)
{
    for (uint32_t i = r->sequences.count; i-- > 0;) {
        struct producer_sequence *s = vector_at(&world->region, &r->sequences, i);
        if (s->producer == producer)
            return s;
    }
    struct producer_sequence *s = vector_push(&world->region, &r->sequences, sizeof *s);
    if (s != NULL)
        s->producer = producer;
    return s;
}

/* --- Appending -------------------------------------------------------------------------------- */

COLD static bool segment_new(struct world *world, uint32_t id, uint32_t partition)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    struct kafka_broker_segment *s = vector_push(&world->region, &r->segments, sizeof *s);
    char path[48];
    struct text name = TEXT(path);
    if (s == NULL)
        return false;
    text_add(&name, component_at(world, id)->name);
    text_add(&name, partition == 0 ? "/__consumer_offsets-0/" : "/topic-");
    if (partition != 0) {
        text_add_u64(&name, partition - 1);
        text_add_char(&name, '/');
    }
    text_add_u64(&name, ++r->segment_counter);
    text_add(&name, ".log");
    bool may_exist = kafka_broker_of(world, id)->has_leftover_files != 0 ||
                     name.used >= sizeof((struct file *)0)->name;
    *s = (struct kafka_broker_segment){.base_offset = replica_end(r),
                                       .file =
                                           (may_exist ? file_create : file_add)(world, id, path)};
    return s->file != 0;
}

bool replica_append(struct world *world, uint32_t id, uint32_t partition, uint32_t record,
                    uint32_t epoch)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    const struct log_record *entry = log_record(world, record);
    const struct kafka_broker_segment *last =
        r->segments.count == 0 ? NULL : segment_at(world, r, r->segments.count - 1);
    uint64_t written = 0;
    bool needs_roll = last == NULL || last->bytes + entry->bytes > SEGMENT_BYTES ||
                      (last->bytes != 0 && last->first_ns + ROLL_NS <= entry->time_ns);
    if (needs_roll && !segment_new(world, id, partition))
        return false;
    struct kafka_broker_segment *s = segment_at(world, r, r->segments.count - 1);
    if (file_append(world, s->file, entry->bytes, &written) != FILE_OK) {
        file_truncate(world, s->file, s->bytes);
        kafka_broker_halt(world, id);
        return false;
    }
    uint32_t *slot = vector_push(&world->region, &r->records, sizeof *slot);
    if (slot == NULL)
        return false;
    *slot = record;
    kafka_broker_of(world, id)->appended += partition != 0;
    s->first_ns = s->bytes == 0 ? entry->time_ns : s->first_ns;
    s->last_ns = s->last_ns < entry->time_ns ? entry->time_ns : s->last_ns;
    s->bytes += entry->bytes;
    if (r->epochs.count == 0 || replica_last_epoch(world, r) != epoch) {
        struct epoch_start *e = vector_push(&world->region, &r->epochs, sizeof *e);
        if (e != NULL)
            *e = (struct epoch_start){.offset = replica_end(r) - 1, .epoch = epoch};
    }
    struct producer_sequence *next =
        partition == 0 || entry->producer == 0 ? NULL : sequence_of(world, r, entry->producer);
    if (next != NULL)
        *next = (struct producer_sequence){entry->producer, entry->epoch, entry->sequence + 1};
    if (partition == 0)
        group_apply_record(world, id, record);
    return true;
}

/* --- Truncation ------------------------------------------------------------------------------- */

static void record_drop(struct world *world, const struct replica *r, uint32_t record,
                        enum ledger_cause cause)
{
    uint32_t write = log_record(world, record)->write;
    uint32_t offline_copies;
    if (write == 0)
        return;
    message_tracking_adjust_copies(world, write, -1, r->role == REPLICA_LEADER ? 0 : -1, cause);
    for (uint32_t group = 1; group <= kafka_group_count(world) &&
                             message_tracking_copies(world, write, &offline_copies) == 0;
         group++)
        skipped_set(world, group, write, false); /* It counts as lost from now on. */
}

void replica_truncate(struct world *world, uint32_t id, uint32_t partition, uint64_t end,
                      enum ledger_cause cause)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    uint64_t old_end = replica_end(r);
    kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id), partition);
    while (replica_end(r) > end && r->records.count != 0) {
        uint32_t record = replica_record(world, r, replica_end(r) - 1);
        const struct log_record *entry = log_record(world, record);
        while (segment_at(world, r, r->segments.count - 1)->base_offset >= replica_end(r)) {
            file_remove(world, segment_at(world, r, r->segments.count - 1)->file);
            vector_pop(world, &r->segments);
        }
        segment_at(world, r, r->segments.count - 1)->bytes -= entry->bytes;
        vector_pop(world, &r->records);
        struct producer_sequence *next =
            partition == 0 || entry->producer == 0 ? NULL : sequence_of(world, r, entry->producer);
        if (next != NULL)
            *next = (struct producer_sequence){entry->producer, entry->epoch, entry->sequence};
        record_drop(world, r, record, cause);
    }
    if (replica_end(r) == old_end)
        return;
    while (r->epochs.count != 0 &&
           epoch_at(world, r, r->epochs.count - 1)->offset >= replica_end(r))
        vector_pop(world, &r->epochs);
    const struct kafka_broker_segment *last = segment_at(world, r, r->segments.count - 1);
    file_truncate(world, last->file, last->bytes);
    r->high_watermark = r->high_watermark < replica_end(r) ? r->high_watermark : replica_end(r);
    if (partition == 0)
        group_reload(world, id);
}

/* Drops the records before `start`, which is a segment boundary. */
static void truncate_log_start(struct world *world, struct replica *r, uint64_t start,
                               enum ledger_cause cause)
{
    uint32_t count = (uint32_t)(start - r->start);
    struct vector retained = {0};
    for (uint32_t i = 0; i < r->records.count; i++) {
        uint32_t record = replica_record(world, r, r->start + i);
        if (i < count) {
            record_drop(world, r, record, cause);
            continue;
        }
        uint32_t *slot = vector_push(&world->region, &retained, sizeof *slot);
        if (slot == NULL)
            return;
        *slot = record;
    }
    vector_clear(&world->region, &r->records);
    r->records = retained;
    r->start = start;
    r->high_watermark = r->high_watermark < start ? start : r->high_watermark;
    r->fetch_offset = KAFKA_NO_OFFSET;
}

void replica_remove(struct world *world, uint32_t id, uint32_t partition, enum ledger_cause cause)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    bool remove_files = cause != LOST_DISK;
    kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id), partition);
    for (uint32_t i = 0; i < r->records.count; i++)
        record_drop(world, r, replica_record(world, r, r->start + i), cause);
    for (uint32_t i = 0; remove_files && i < r->segments.count; i++)
        file_remove(world, segment_at(world, r, i)->file);
    vector_clear(&world->region, &r->records);
    vector_clear(&world->region, &r->epochs);
    vector_clear(&world->region, &r->segments);
    vector_clear(&world->region, &r->sequences);
    r->start = r->high_watermark = 0;
    r->fetch_offset = KAFKA_NO_OFFSET;
    if (partition == 0)
        group_reload(world, id);
}

/* --- Power cuts, lost disks and retention ----------------------------------------------------- */

/* Returns the offset of the first record that is not on disk. All later records are unusable
 * too. */
static uint64_t durable_end(const struct world *world, const struct replica *r)
{
    for (uint32_t i = 0; i < r->segments.count; i++) {
        const struct kafka_broker_segment *s = segment_at(world, r, i);
        uint64_t durable = file_at(world, s->file)->durable, bytes = s->bytes;
        if (durable >= bytes)
            continue;
        uint64_t end =
            i + 1 < r->segments.count ? segment_at(world, r, i + 1)->base_offset : replica_end(r);
        while (end > s->base_offset && bytes > durable)
            bytes -= log_record(world, replica_record(world, r, --end))->bytes;
        return end;
    }
    return replica_end(r);
}

uint64_t replica_unsynced_records(const struct world *world, const struct replica *r)
{
    return replica_end(r) - durable_end(world, r);
}

void replica_handle_power_cut(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t lost = 0;
    for (uint32_t partition = 0; partition < b->replicas.count; partition++) {
        const struct replica *r = replica_at(world, b, partition);
        uint64_t end = durable_end(world, r);
        lost += partition != 0 ? replica_end(r) - end : 0;
        replica_truncate(world, id, partition, end, LOST_POWER);
    }
    if (lost != 0)
        trace(world, id, TRACE_LOG_CUT, lost, trace_lost(0, LOST_POWER, 0));
}

void replica_drop_lost_disks(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        struct kafka_broker *b = kafka_broker_of(world, i);
        if (file_gone_ns(world, i) <= b->disk_loss_handled_ns)
            continue;
        b->disk_loss_handled_ns = world->now_ns;
        for (uint32_t partition = 0; partition < b->replicas.count; partition++)
            replica_remove(world, i, partition, LOST_DISK);
    }
}

COLD void replica_list_destroyed(const struct world *world, uint32_t id,
                                 struct destroyed_copies *copies)
{
    const struct kafka_broker *broker = kafka_broker_of(world, id);
    if (file_gone_ns(world, id) <= broker->disk_loss_handled_ns)
        return;
    for (uint32_t partition = 0; partition < broker->replicas.count; partition++) {
        const struct replica *r = replica_at(world, broker, partition);
        for (uint64_t offset = r->start; offset < replica_end(r); offset++)
            count_destroyed_message_copy(
                copies, log_record(world, replica_record(world, r, offset))->write);
    }
}

void replica_apply_retention(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t retention_ns = parameter_get(world, id, KAFKA_BROKER_RETENTION), deleted = 0;
    for (uint32_t partition = 1; partition < b->replicas.count; partition++) {
        struct replica *r = replica_at(world, b, partition);
        uint32_t expired_count = 0;
        uint64_t start = r->start;
        while (expired_count < r->segments.count &&
               segment_at(world, r, expired_count)->last_ns + retention_ns <= world->now_ns) {
            uint64_t end = expired_count + 1 < r->segments.count
                               ? segment_at(world, r, expired_count + 1)->base_offset
                               : replica_end(r);
            if (r->high_watermark < end)
                break;
            start = end;
            file_remove(world, segment_at(world, r, expired_count++)->file);
        }
        if (expired_count == 0)
            continue;
        struct vector retained = {0};
        for (uint32_t i = expired_count; i < r->segments.count; i++) {
            struct kafka_broker_segment *s = vector_push(&world->region, &retained, sizeof *s);
            if (s != NULL)
                *s = *segment_at(world, r, i);
        }
        deleted += r->role == REPLICA_LEADER ? start - r->start : 0;
        vector_clear(&world->region, &r->segments);
        r->segments = retained;
        kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id), partition);
        truncate_log_start(world, r, start, LOST_TTL);
    }
    if (deleted != 0)
        trace(world, id, TRACE_LOG_CLEANED, deleted, 0);
}

void replica_set_serving(struct world *world, const struct replica *r, bool is_serving)
{
    for (uint32_t i = 0; i < r->records.count; i++) {
        uint32_t write = log_record(world, replica_record(world, r, r->start + i))->write;
        if (write != 0)
            message_tracking_adjust_copies(world, write, 0, is_serving ? -1 : 1, LOST_CAUSES);
    }
}

uint32_t replica_sync_all(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t file_count = 0;
    for (uint32_t partition = 0; partition < b->replicas.count; partition++) {
        const struct replica *r = replica_at(world, b, partition);
        for (uint32_t i = 0; i < r->segments.count; i++) {
            uint32_t file = segment_at(world, r, i)->file;
            if (file_at(world, file)->durable == file_at(world, file)->length)
                continue;
            file_fsync(world, id, file, KAFKA_BROKER_EVENT_CLOSED, component_at(world, id)->life);
            file_count++;
        }
    }
    return file_count;
}
