/*
 * Tracks errant transactions: commits that a writable MySQL replica made itself. Replication
 * continues around them. In circular replication they come back from the source, and the replica
 * skips them, as MySQL skips the events that have its own server_id.
 */
#include "sim/sql/sql_internal.h"

struct errant {
    uint64_t bytes;           /* The size of this errant record and all earlier ones. */
    uint32_t position;        /* Its position in the replica's log. */
    uint32_t source_position; /* The number of replicated records before it. */
};

/* A record of the source's log that has no position in the replica's. */
struct skipped {
    struct sql_record record;
    uint64_t bytes;    /* The size of this skipped record and all earlier ones. */
    uint32_t position; /* The length of the replica's log when the record was skipped. */
    uint32_t source_position;
};

static struct skipped *skipped_at(const struct world *world, const struct sql *db, uint32_t index)
{
    return vector_at(&world->region, &db->replication.skipped, index);
}

static struct errant *errant_at(const struct world *world, const struct sql *db, uint32_t index)
{
    return vector_at(&world->region, &db->log.errant, index);
}

void errant_add(struct world *world, struct sql *db)
{
    const uint32_t position = db->log.records.count, index = db->log.errant.count;
    const uint64_t earlier_bytes = index != 0 ? errant_at(world, db, index - 1)->bytes : 0;
    struct errant *errant = vector_push(&world->region, &db->log.errant, sizeof *errant);
    if (errant != NULL)
        *errant = (struct errant){earlier_bytes + sql_record(world, db, position)->bytes, position,
                                  position - index - 1};
}

bool errant_is_own(const struct world *world, uint32_t id, const struct sql_record *record)
{
    const struct sql *db = sql_of(world, id);
    return record->origin == db->member && db->log.errant.count != 0 &&
           record->time_ns >= sql_record(world, db, errant_at(world, db, 0)->position)->time_ns;
}

bool errant_skip(struct world *world, uint32_t id, const struct sql_record *record)
{
    struct sql *db = sql_of(world, id);
    const uint32_t position = db->log.records.count, index = db->replication.skipped.count;
    const uint64_t earlier_bytes = index != 0 ? skipped_at(world, db, index - 1)->bytes : 0;
    const struct skipped entry = {*record, earlier_bytes + record->bytes, position,
                                  sql_source_position(world, db, position) + 1};
    struct skipped *skipped = vector_push(&world->region, &db->replication.skipped, sizeof entry);
    if (skipped != NULL)
        *skipped = entry;
    return skipped != NULL;
}

void errant_truncate(struct world *world, struct sql *db, uint32_t count)
{
    struct vector *skipped = &db->replication.skipped;
    while (skipped->count != 0 && skipped_at(world, db, skipped->count - 1)->position > count)
        *skipped_at(world, db, --skipped->count) = (struct skipped){0};
    if (skipped->count == 0)
        vector_clear(&world->region, skipped);
    struct vector *list = &db->log.errant;
    while (list->count != 0 && errant_at(world, db, list->count - 1)->position > count)
        *errant_at(world, db, --list->count) = (struct errant){0};
    if (list->count == 0)
        vector_clear(&world->region, list);
}

/* Counts the errant records up to a position of the replica's or of the source's log. */
static uint32_t errant_count_up_to(const struct world *world, const struct sql *db,
                                   uint32_t position, bool in_source_log)
{
    uint32_t low = 0, high = db->log.errant.count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        const struct errant *errant = errant_at(world, db, middle);
        if (in_source_log ? errant->source_position < position : errant->position <= position)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* The same for the skipped records. */
static uint32_t skipped_count_up_to(const struct world *world, const struct sql *db,
                                    uint32_t position, bool in_source_log)
{
    uint32_t low = 0, high = db->replication.skipped.count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        const struct skipped *skipped = skipped_at(world, db, middle);
        if ((in_source_log ? skipped->source_position : skipped->position) <= position)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint32_t sql_source_position(const struct world *world, const struct sql *db, uint32_t position)
{
    return position - errant_count_up_to(world, db, position, false) +
           skipped_count_up_to(world, db, position, false);
}

struct sql_record sql_source_record(const struct world *world, const struct sql *db,
                                    uint32_t source_position)
{
    const uint32_t skips = skipped_count_up_to(world, db, source_position, true);
    const struct skipped *last = skips != 0 ? skipped_at(world, db, skips - 1) : NULL;
    if (last != NULL && last->source_position == source_position)
        return last->record;
    const uint32_t count = errant_count_up_to(world, db, source_position - skips, true);
    struct sql_record record = *sql_record(world, db, source_position - skips + count);
    record.end += last != NULL ? last->bytes : 0;
    record.end -= count != 0 ? errant_at(world, db, count - 1)->bytes : 0;
    return record;
}
