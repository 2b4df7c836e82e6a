/*
 * Tracks the visible state of tables: the number of rows in each table and the last change to each
 * row.
 *
 * Unless a table is declared (row_index.h), every requested row exists. All tables share one data
 * file, which grows with each insert.
 */
#include "sim/sql/query.h"
#include "sim/sql/table_events.h"

#define INITIAL_SLOTS 64u

struct version {
    uint64_t key;
    uint32_t table;    /* Table number + 1, or 0 if the slot is free. */
    uint32_t position; /* Index of the row's last log record, or 0 if its change was lost. */
};

static struct version *slot_of(const struct world *world, const struct sql_tables *tables,
                               uint32_t table, uint64_t key)
{
    struct version *slots = arena_at(&world->region, tables->versions);
    uint32_t i = (uint32_t)((key + table * 0x632be59bd9b4e019ull) * 0x9e3779b97f4a7c15ull >> 32);
    for (;; i++) {
        struct version *slot = &slots[i & (tables->slots - 1)];
        if (slot->table == 0 || (slot->table == table + 1 && slot->key == key))
            return slot;
    }
}

static bool grow_slots(struct world *world, struct sql_tables *tables)
{
    const struct sql_tables old = *tables;
    const uint32_t slots = old.slots == 0 ? INITIAL_SLOTS : old.slots * 2;
    const ref at = arena_take(&world->region, (uint64_t)slots * sizeof(struct version));
    if (at == 0)
        return false;
    tables->versions = at;
    tables->slots = slots;
    for (uint32_t i = 0; i < old.slots; i++) {
        const struct version *entry = (struct version *)arena_at(&world->region, old.versions) + i;
        if (entry->table != 0)
            *slot_of(world, tables, entry->table - 1, entry->key) = *entry;
    }
    if (old.slots != 0)
        arena_give(&world->region, old.versions, (uint64_t)old.slots * sizeof(struct version));
    return true;
}

uint32_t tables_get(const struct world *world, const struct sql *db, uint32_t space, uint64_t key)
{
    return db->tables.slots == 0 ? 0 : slot_of(world, &db->tables, space, key)->position;
}

/* Shorthand counts its keys from 0, but a declared table counts them from 1. */
uint32_t tables_version(const struct world *world, const struct sql *db, uint32_t table,
                        uint64_t key)
{
    return table != 0 && sql_table_component(world, table) != 0
               ? row_latest_position(world, db, table, (int64_t)(key + 1), 0)
               : tables_get(world, db, table, key);
}

uint32_t tables_put(struct world *world, struct sql *db, uint32_t space, uint64_t key,
                    uint32_t position)
{
    struct sql_tables *tables = &db->tables;
    if (tables->used >= tables->slots / 2 && !grow_slots(world, tables))
        return 0;
    struct version *slot = slot_of(world, tables, space, key);
    const uint32_t before = slot->position;
    tables->used += slot->table == 0;
    *slot = (struct version){key, space + 1, position};
    return before;
}

struct sql_table *tables_ensure(struct world *world, struct sql *db, uint32_t table)
{
    if (!vector_reach(&world->region, &db->tables.tables, table, sizeof(struct sql_table)))
        return NULL;
    return vector_at_sized(&world->region, &db->tables.tables, table, sizeof(struct sql_table));
}

struct sql_table sql_table_of(const struct world *world, uint32_t id, uint32_t table)
{
    const struct vector *tables = &sql_of(world, id)->tables.tables;
    struct sql_table entry = {0};
    if (table < tables->count)
        entry = *(struct sql_table *)vector_at_sized(&world->region, tables, table, sizeof entry);
    entry.rows = entry.dropped != 0 ? 0 : entry.rows;
    return entry;
}

/* Marks a dropped table's writes as lost, or restores them if the DROP itself is lost. */
static void update_dropped_writes(struct world *world, struct sql *db, uint32_t drop,
                                  bool is_dropped)
{
    const uint16_t table = sql_record(world, db, drop)->table;
    db->tables.losses++;
    for (uint32_t position = 1; position < drop; position++) {
        if (sql_record(world, db, position)->table != table ||
            (sql_record(world, db, position)->flags & RECORD_BINLOG_ONLY) != 0)
            continue;
        if (is_dropped)
            sql_ledger_mark_lost(world, db, position, LOST_DROPPED);
        else
            sql_ledger_mark_restored(world, db, position);
    }
}

/* A replicated log has a CHANGE_NOTHING in place of each record that it lacks. */
static bool has_value(const struct sql_record *record)
{
    return record->row != 0 && record->change != CHANGE_NOTHING;
}

void tables_make_visible(struct world *world, uint32_t id, uint32_t position)
{
    struct sql *db = sql_of(world, id);
    struct sql_record *record = sql_record(world, db, position);
    struct sql_table *table = tables_ensure(world, db, record->table);
    if ((record->flags & (RECORD_VISIBLE | RECORD_BINLOG_ONLY)) != 0 || table == NULL)
        return;
    record->flags |= RECORD_VISIBLE;
    if (has_value(record))
        row_make_visible(world, id, position);
    if (record->change == CHANGE_INSERT) {
        if (world->table_events != 0)
            table_inserted(world, sql_table_component(world, record->table));
        table->rows++;
        db->tables.bytes += record->bytes;
    } else if (record->change == CHANGE_UPDATE && record->row == 0) {
        record->previous_version = tables_put(world, db, record->table, record->key, position);
        table->rows += record->previous_version == 0;
        record->first = record->previous_version != 0
                            ? sql_record(world, db, record->previous_version)->first
                            : position;
        if (record->previous_version != 0)
            sql_record(world, db, record->previous_version)->next_version = position;
    } else if (record->change == CHANGE_DROP && table->dropped == 0) {
        table->dropped = position;
        update_dropped_writes(world, db, position, true);
    }
}

void tables_revert(struct world *world, uint32_t id, uint32_t position)
{
    struct sql *db = sql_of(world, id);
    struct sql_record *record = sql_record(world, db, position);
    struct sql_table *table = tables_ensure(world, db, record->table);
    if ((record->flags & RECORD_VISIBLE) == 0 || table == NULL)
        return;
    record->flags ^= RECORD_VISIBLE;
    if (has_value(record))
        row_revert(world, id, position);
    if (record->change == CHANGE_INSERT) {
        table->rows--;
        db->tables.bytes -= record->bytes;
    } else if (record->change == CHANGE_UPDATE && record->row == 0) {
        tables_put(world, db, record->table, record->key, record->previous_version);
        table->rows -= record->previous_version == 0;
    } else if (table->dropped == position) {
        table->dropped = 0;
        update_dropped_writes(world, db, position, false);
    }
}

/* PostgreSQL grows a file by one page at a time, and MySQL by one extent. In measurements,
 * MariaDB hit a full disk on its table before its binary log (db.disk-full), so its file grows
 * by exactly the bytes needed. */
enum file_error tables_grow(struct world *world, uint32_t id, uint64_t bytes)
{
    static const uint64_t steps[SQL_DIALECTS] = {8192, 1u << 20, 1};
    const struct sql *db = sql_of(world, id);
    const uint64_t step = steps[db->dialect], needed = db->tables.bytes + bytes;
    uint64_t written;
    if (db->data_file == 0)
        return FILE_FAILED;
    const uint64_t length = file_at(world, db->data_file)->length;
    if (needed <= length)
        return FILE_OK;
    enum file_error error =
        file_append(world, db->data_file, (needed - length + step - 1) / step * step, &written);
    if (error != FILE_OK)
        file_truncate(world, db->data_file, length);
    return error;
}

void tables_clear(struct world *world, struct sql *db)
{
    for (uint32_t number = 0; number < db->tables.tables.count; number++) {
        const ref data = tables_ensure(world, db, number)->data;
        if (data == 0)
            continue;
        struct table_data *table = arena_at(&world->region, data);
        vector_clear(&world->region, &table->nodes);
        vector_clear(&world->region, &table->versions);
        arena_give(&world->region, data, sizeof *table);
    }
    vector_clear(&world->region, &db->tables.tables);
    serializable_clear(world, db);
    if (db->tables.slots != 0)
        arena_give(&world->region, db->tables.versions,
                   (uint64_t)db->tables.slots * sizeof(struct version));
    db->tables = (struct sql_tables){.losses = db->tables.losses + 1};
}
