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

static struct sequence *sequence_of(struct world *world, struct replica *r, uint32_t producer)
{
    for (uint32_t i = r->sequences.count; i-- > 0;) {
        struct sequence *s = vector_at(&world->region, &r->sequences, i);
        if (s->producer == producer)
            return s;
    }
    struct sequence *s = vector_push(&world->region, &r->sequences, sizeof *s);
    if (s != NULL)
        s->producer = producer;
    return s;
}

/* --- Appending -------------------------------------------------------------------------------- */

COLD static bool segment_new(struct world *world, uint32_t id, uint32_t place)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    struct kafka_broker_segment *s = vector_push(&world->region, &r->segments, sizeof *s);
    char path[48];
    struct text name = TEXT(path);
    if (s == NULL)
        return false;
    text_add(&name, component_at(world, id)->name);
    text_add(&name, place == 0 ? "/__consumer_offsets-0/" : "/topic-");
    if (place != 0) {
        text_add_u64(&name, place - 1);
        text_add_char(&name, '/');
    }
    text_add_u64(&name, ++r->number);
    text_add(&name, ".log");
    bool may_exist =
        kafka_broker_of(world, id)->inherits != 0 || name.used >= sizeof((struct file *)0)->name;
    *s = (struct kafka_broker_segment){
        .base = replica_end(r), .file = (may_exist ? file_create : file_add)(world, id, path)};
    return s->file != 0;
}

bool replica_append(struct world *world, uint32_t id, uint32_t place, uint32_t record,
                    uint32_t epoch)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    const struct log_record *what = log_record(world, record);
    const struct kafka_broker_segment *last =
        r->segments.count == 0 ? NULL : segment_at(world, r, r->segments.count - 1);
    uint64_t written = 0;
    bool full = last == NULL || last->bytes + what->bytes > SEGMENT_BYTES ||
                (last->bytes != 0 && last->first_ns + ROLL_NS <= what->time_ns);
    if (full && !segment_new(world, id, place))
        return false;
    struct kafka_broker_segment *s = segment_at(world, r, r->segments.count - 1);
    if (file_append(world, s->file, what->bytes, &written) != FILE_OK) {
        file_truncate(world, s->file, s->bytes);
        kafka_broker_halt(world, id);
        return false;
    }
    uint32_t *slot = vector_push(&world->region, &r->records, sizeof *slot);
    if (slot == NULL)
        return false;
    *slot = record;
    kafka_broker_of(world, id)->appended += place != 0;
    s->first_ns = s->bytes == 0 ? what->time_ns : s->first_ns;
    s->last_ns = s->last_ns < what->time_ns ? what->time_ns : s->last_ns;
    s->bytes += what->bytes;
    if (r->epochs.count == 0 || replica_last_epoch(world, r) != epoch) {
        struct epoch_start *e = vector_push(&world->region, &r->epochs, sizeof *e);
        if (e != NULL)
            *e = (struct epoch_start){.offset = replica_end(r) - 1, .epoch = epoch};
    }
    struct sequence *next =
        place == 0 || what->producer == 0 ? NULL : sequence_of(world, r, what->producer);
    if (next != NULL)
        *next = (struct sequence){what->producer, what->epoch, what->sequence + 1};
    if (place == 0)
        group_record(world, id, record);
    return true;
}

/* --- Truncation ------------------------------------------------------------------------------- */

static void record_drop(struct world *world, const struct replica *r, uint32_t record,
                        enum ledger_cause cause)
{
    uint32_t write = log_record(world, record)->write;
    uint32_t away;
    if (write == 0)
        return;
    message_tracking_replica(world, write, -1, r->role == REPLICA_LEADS ? 0 : -1, cause);
    for (uint32_t group = 1;
         group <= kafka_group_count(world) && message_tracking_copies(world, write, &away) == 0;
         group++)
        skipped_set(world, group, write, false); /* It counts as lost from now on. */
}

void replica_cut(struct world *world, uint32_t id, uint32_t place, uint64_t end,
                 enum ledger_cause cause)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    uint64_t before = replica_end(r);
    kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id), place);
    while (replica_end(r) > end && r->records.count != 0) {
        uint32_t record = replica_record(world, r, replica_end(r) - 1);
        const struct log_record *what = log_record(world, record);
        while (segment_at(world, r, r->segments.count - 1)->base >= replica_end(r)) {
            file_remove(world, segment_at(world, r, r->segments.count - 1)->file);
            vector_pop(world, &r->segments);
        }
        segment_at(world, r, r->segments.count - 1)->bytes -= what->bytes;
        vector_pop(world, &r->records);
        struct sequence *next =
            place == 0 || what->producer == 0 ? NULL : sequence_of(world, r, what->producer);
        if (next != NULL)
            *next = (struct sequence){what->producer, what->epoch, what->sequence};
        record_drop(world, r, record, cause);
    }
    if (replica_end(r) == before)
        return;
    while (r->epochs.count != 0 &&
           epoch_at(world, r, r->epochs.count - 1)->offset >= replica_end(r))
        vector_pop(world, &r->epochs);
    const struct kafka_broker_segment *last = segment_at(world, r, r->segments.count - 1);
    file_truncate(world, last->file, last->bytes);
    r->high = r->high < replica_end(r) ? r->high : replica_end(r);
    if (place == 0)
        group_reload(world, id);
}

/* Drops the records before `start`, which is a segment boundary. */
static void truncate_log_start(struct world *world, struct replica *r, uint64_t start,
                               enum ledger_cause cause)
{
    uint32_t count = (uint32_t)(start - r->start);
    struct vector kept = {0};
    for (uint32_t i = 0; i < r->records.count; i++) {
        uint32_t record = replica_record(world, r, r->start + i);
        if (i < count) {
            record_drop(world, r, record, cause);
            continue;
        }
        uint32_t *slot = vector_push(&world->region, &kept, sizeof *slot);
        if (slot == NULL)
            return;
        *slot = record;
    }
    vector_clear(&world->region, &r->records);
    r->records = kept;
    r->start = start;
    r->high = r->high < start ? start : r->high;
    r->told = KAFKA_NO_OFFSET;
}

void replica_remove(struct world *world, uint32_t id, uint32_t place, enum ledger_cause cause)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    bool files = cause != LOST_DISK;
    kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id), place);
    for (uint32_t i = 0; i < r->records.count; i++)
        record_drop(world, r, replica_record(world, r, r->start + i), cause);
    for (uint32_t i = 0; files && i < r->segments.count; i++)
        file_remove(world, segment_at(world, r, i)->file);
    vector_clear(&world->region, &r->records);
    vector_clear(&world->region, &r->epochs);
    vector_clear(&world->region, &r->segments);
    vector_clear(&world->region, &r->sequences);
    r->start = r->high = 0;
    r->told = KAFKA_NO_OFFSET;
    if (place == 0)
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
            i + 1 < r->segments.count ? segment_at(world, r, i + 1)->base : replica_end(r);
        while (end > s->base && bytes > durable)
            bytes -= log_record(world, replica_record(world, r, --end))->bytes;
        return end;
    }
    return replica_end(r);
}

uint64_t replica_at_risk(const struct world *world, const struct replica *r)
{
    return replica_end(r) - durable_end(world, r);
}

void replica_handle_power_cut(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t lost = 0;
    for (uint32_t place = 0; place < b->replicas.count; place++) {
        const struct replica *r = replica_at(world, b, place);
        uint64_t end = durable_end(world, r);
        lost += place != 0 ? replica_end(r) - end : 0;
        replica_cut(world, id, place, end, LOST_POWER);
    }
    if (lost != 0)
        trace(world, id, TRACE_LOG_CUT, lost, trace_lost(0, LOST_POWER, 0));
}

void replica_drop_lost_disks(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        struct kafka_broker *b = kafka_broker_of(world, i);
        if (file_gone_ns(world, i) <= b->opened_ns)
            continue;
        b->opened_ns = world->now_ns;
        for (uint32_t place = 0; place < b->replicas.count; place++)
            replica_remove(world, i, place, LOST_DISK);
    }
}

COLD void replica_list_destroyed(const struct world *world, uint32_t id,
                                 struct destroyed_copies *copies)
{
    const struct kafka_broker *broker = kafka_broker_of(world, id);
    if (file_gone_ns(world, id) <= broker->opened_ns)
        return;
    for (uint32_t place = 0; place < broker->replicas.count; place++) {
        const struct replica *r = replica_at(world, broker, place);
        for (uint64_t offset = r->start; offset < replica_end(r); offset++)
            count_destroyed_message_copy(
                copies, log_record(world, replica_record(world, r, offset))->write);
    }
}

void replica_clean(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t retention_ns = parameter_get(world, id, KAFKA_BROKER_RETENTION), deleted = 0;
    for (uint32_t place = 1; place < b->replicas.count; place++) {
        struct replica *r = replica_at(world, b, place);
        uint32_t old = 0;
        uint64_t start = r->start;
        while (old < r->segments.count &&
               segment_at(world, r, old)->last_ns + retention_ns <= world->now_ns) {
            uint64_t end =
                old + 1 < r->segments.count ? segment_at(world, r, old + 1)->base : replica_end(r);
            if (r->high < end)
                break;
            start = end;
            file_remove(world, segment_at(world, r, old++)->file);
        }
        if (old == 0)
            continue;
        struct vector kept = {0};
        for (uint32_t i = old; i < r->segments.count; i++) {
            struct kafka_broker_segment *s = vector_push(&world->region, &kept, sizeof *s);
            if (s != NULL)
                *s = *segment_at(world, r, i);
        }
        deleted += r->role == REPLICA_LEADS ? start - r->start : 0;
        vector_clear(&world->region, &r->segments);
        r->segments = kept;
        kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id), place);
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
            message_tracking_replica(world, write, 0, is_serving ? -1 : 1, LOST_CAUSES);
    }
}

uint32_t replica_sync_all(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t files = 0;
    for (uint32_t place = 0; place < b->replicas.count; place++) {
        const struct replica *r = replica_at(world, b, place);
        for (uint32_t i = 0; i < r->segments.count; i++) {
            uint32_t file = segment_at(world, r, i)->file;
            if (file_at(world, file)->durable == file_at(world, file)->length)
                continue;
            file_fsync(world, id, file, KAFKA_BROKER_EVENT_CLOSED, component_at(world, id)->life);
            files++;
        }
    }
    return files;
}
