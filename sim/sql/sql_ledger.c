/*
 * Reports a database's writes to the ledger: the log position of each write, or why it was lost.
 *
 * This information (struct member_ledger) outlives its database. The number of acknowledged writes
 * after a position can be requested at any time, so the records carry the sums of a Fenwick tree,
 * which grows and is truncated with the log.
 */
#include "sim/sql/backup.h"
#include "sim/sql/query.h"
#include "sim/sql/sql_internal.h"

/* An entry is 0, or these bits plus a log position. For a lost write, the number is an index
 * into `losses`. */
#define ENTRY_LOST   (1u << 31)
#define ENTRY_LOCAL  (1u << 30)
#define ENTRY_RELAY  (1u << 29) /* Only the relay log has the write, so it has no position yet. */
#define ENTRY_NUMBER (ENTRY_RELAY - 1)

struct loss {
    uint64_t time_ns, cause;
};

struct member_ledger {
    struct vector entries; /* uint32_t, indexed by write. */
    struct vector losses;
    uint32_t component; /* 0 if it was removed, or if this member is not a database. */
    uint32_t unused;
};

static struct member_ledger *member_ledger_of(const struct world *world, uint32_t member)
{
    return vector_at_sized(&world->region, &world->books, member - 1, sizeof(struct member_ledger));
}

static uint32_t entry_of(const struct world *world, uint32_t member, uint64_t write)
{
    const struct vector *entries = &member_ledger_of(world, member)->entries;
    return write < entries->count
               ? *(uint32_t *)vector_at_sized(&world->region, entries, (uint32_t)write, 4)
               : 0;
}

static const struct loss *loss_of(const struct world *world, uint32_t member, uint32_t entry)
{
    return vector_at(&world->region, &member_ledger_of(world, member)->losses,
                     entry & ENTRY_NUMBER);
}

static uint32_t entry_position(uint32_t entry)
{
    return (entry & ENTRY_LOST) != 0 ? 0 : entry & ENTRY_NUMBER;
}

static struct ledger_fate write_status(const struct world *world, uint32_t member, uint64_t write)
{
    uint32_t entry = entry_of(world, member, write);
    if ((entry & ENTRY_LOST) != 0)
        return (struct ledger_fate){WRITE_GONE, (uint8_t)loss_of(world, member, entry)->cause};
    return (struct ledger_fate){.state = entry == 0 ? WRITE_UNKNOWN : WRITE_THERE};
}

static void set_entry(struct world *world, uint32_t member, uint32_t write, uint32_t entry)
{
    struct vector *entries = &member_ledger_of(world, member)->entries;
    const struct ledger_fate previous = write_status(world, member, write);
    if (!vector_reach(&world->region, entries, write, 4))
        return;
    uint32_t *at = vector_at_sized(&world->region, entries, write, 4);
    *at = (*at & ENTRY_LOCAL) | entry;
    ledger_changed(world, member, write, previous, write_status(world, member, write));
    if (previous.state == WRITE_GONE || (entry & ENTRY_LOST) != 0)
        request_write_recount(world, write);
}

/* --- Acknowledged writes by position ---------------------------------------------------------- */

static uint32_t lowest_bit(uint32_t number)
{
    return number & (0u - number);
}

static void set_acked(struct world *world, struct sql *db, uint32_t position, bool acked)
{
    struct sql_record *record = sql_record(world, db, position);
    if (((record->flags & RECORD_ACKED) != 0) == acked)
        return;
    record->flags ^= RECORD_ACKED;
    for (; position <= db->log.records.count; position += lowest_bit(position))
        sql_record(world, db, position)->acked_sum += acked ? 1 : UINT32_MAX;
}

static uint64_t acked_up_to(const struct world *world, const struct sql *db, uint32_t position)
{
    uint64_t sum = 0;
    for (; position != 0; position -= lowest_bit(position))
        sum += sql_record(world, db, position)->acked_sum;
    return sum;
}

uint64_t sql_ledger_acked_after(const struct world *world, const struct sql *db, uint32_t position)
{
    return acked_up_to(world, db, db->log.records.count) - acked_up_to(world, db, position);
}

/* --- Changes ---------------------------------------------------------------------------------- */

void sql_ledger_open(struct world *world, uint32_t id)
{
    ledger_open(world, id);
    uint32_t member = ledger_member(world, id);
    while (world->books.count < member)
        if (vector_push(&world->region, &world->books, sizeof(struct member_ledger)) == NULL)
            return;
    sql_of(world, id)->member = member;
    if (member != 0)
        member_ledger_of(world, member)->component = id;
}

uint32_t sql_ledger_component(const struct world *world, uint32_t member)
{
    return member <= world->books.count ? member_ledger_of(world, member)->component : 0;
}

void sql_ledger_close(struct world *world, uint32_t id)
{
    if (sql_of(world, id)->member != 0)
        member_ledger_of(world, sql_of(world, id)->member)->component = 0;
}

uint32_t sql_ledger_position(const struct world *world, const struct sql *db, uint32_t write)
{
    return entry_position(entry_of(world, db->member, write));
}

void sql_ledger_mark_restored(struct world *world, struct sql *db, uint32_t position)
{
    uint32_t write = sql_record(world, db, position)->write;
    if (write == 0 || sql_ledger_position(world, db, write) != 0)
        return;
    set_entry(world, db->member, write, position);
    set_acked(world, db, position, ledger_is_acked(world, write));
}

void sql_ledger_add(struct world *world, struct sql *db, uint32_t position, bool is_local)
{
    struct sql_record *record = sql_record(world, db, position);
    const uint32_t write = record->write;
    for (uint32_t step = 1; step < lowest_bit(position); step *= 2)
        record->acked_sum += sql_record(world, db, position - step)->acked_sum;
    if (write == 0)
        return;
    if (is_local)
        ledger_taken(world, db->member, write, write);
    if (sql_ledger_position(world, db, write) != 0) {
        ledger_twice(world, db->member, write);
        return;
    }
    set_entry(world, db->member, write, position | (is_local ? ENTRY_LOCAL : 0));
    set_acked(world, db, position, ledger_is_acked(world, write));
}

static void mark_entry_lost(struct world *world, uint32_t member, uint32_t write,
                            enum ledger_cause cause)
{
    struct vector *losses = &member_ledger_of(world, member)->losses;
    struct loss *last = losses->count ? vector_at(&world->region, losses, losses->count - 1) : NULL;
    if (last == NULL || last->time_ns != world->now_ns || last->cause != cause)
        last = vector_push(&world->region, losses, sizeof *last);
    if (last == NULL)
        return;
    *last = (struct loss){world->now_ns, cause};
    set_entry(world, member, write, ENTRY_LOST | (losses->count - 1));
}

void sql_ledger_mark_lost(struct world *world, struct sql *db, uint32_t position,
                          enum ledger_cause cause)
{
    const uint32_t write = sql_record(world, db, position)->write;
    if (write == 0 || sql_ledger_position(world, db, write) != position)
        return;
    set_acked(world, db, position, false);
    mark_entry_lost(world, db->member, write, cause);
}

void sql_ledger_record_relay(struct world *world, uint32_t id, uint32_t write,
                             enum ledger_cause cause)
{
    const struct sql *db = sql_of(world, id);
    if (write != 0 && cause == LOST_CAUSES && sql_ledger_position(world, db, write) == 0)
        set_entry(world, db->member, write, ENTRY_RELAY);
    else if (cause != LOST_CAUSES && (entry_of(world, db->member, write) & ENTRY_RELAY) != 0)
        mark_entry_lost(world, db->member, write, cause);
}

/* --- The ledger_keeper interface -------------------------------------------------------------- */

static uint32_t place(const struct world *world, uint32_t member, uint64_t write)
{
    return entry_position(entry_of(world, member, write));
}

static struct ledger_fate mark_acked(struct world *world, uint32_t member, uint64_t write)
{
    uint32_t at = place(world, member, write);
    if (at != 0)
        set_acked(world, sql_of(world, member_ledger_of(world, member)->component), at, true);
    return write_status(world, member, write);
}

static bool is_replaced(const struct world *world, uint32_t member, uint64_t write)
{
    const struct sql *db = sql_of(world, member_ledger_of(world, member)->component);
    const uint32_t at = place(world, member, write);
    if (at == 0)
        return false;
    const struct sql_record *record = sql_record(world, db, at);
    if (record->row != 0)
        return row_latest_position(world, db, record->table, (int64_t)record->key,
                                   record_serial(record)) > at;
    return record->change == CHANGE_UPDATE &&
           tables_get(world, db, record->table, record->key) > at;
}

static uint64_t lost_at_ns(const struct world *world, uint32_t member, uint64_t write)
{
    uint32_t entry = entry_of(world, member, write);
    return (entry & ENTRY_LOST) != 0 ? loss_of(world, member, entry)->time_ns : 0;
}

/* Returns the member that committed a write. To the ledger, a write's position is its number,
 * and a response carries the member in the upper 32 bits. */
static uint32_t committing_member(const struct world *world, uint64_t at)
{
    uint32_t member = (uint32_t)(at >> 32);
    for (uint32_t i = 1; member == 0 && i <= world->books.count; i++)
        member = (entry_of(world, i, at) & ENTRY_LOCAL) != 0 ? i : 0;
    return member;
}

static bool accepts_writes(const struct world *world, uint32_t id)
{
    return sql_is_serving(sql_of(world, id)) && sql_of(world, id)->replication.standby == 0;
}

static bool check_consistency(const struct world *world, uint32_t member, struct text *reason)
{
    const struct member_ledger *member_ledger = member_ledger_of(world, member);
    const struct sql *db =
        member_ledger->component != 0 ? sql_of(world, member_ledger->component) : NULL;
    uint64_t recorded = 0, found = 0, acked_count = 0;
    for (uint32_t write = 1; write < member_ledger->entries.count; write++) {
        uint32_t at = place(world, member, write);
        recorded += at != 0;
        acked_count += at != 0 && ledger_is_acked(world, write);
        found += at != 0 && db != NULL && at <= db->log.records.count &&
                 sql_record(world, db, at)->write == write;
    }
    return !ledger_differs(reason, "database: writes in its log", found, recorded) &&
           !ledger_differs(reason, "database: acked", acked_count,
                           db != NULL ? sql_ledger_acked_after(world, db, 0) : 0);
}

const struct ledger_keeper sql_keeper = {.fate = write_status,
                                         .replaced = is_replaced,
                                         .acked = mark_acked,
                                         .gone_ns = lost_at_ns,
                                         .place = place,
                                         .taker = committing_member,
                                         .takes_writes = accepts_writes,
                                         .check = check_consistency,
                                         .count_backed_up = backup_count_restorable_writes,
                                         .count_unshared = sql_count_unshared_commits,
                                         .loses_at_crash = true};
