/* What a write touches of a store, in the order in which one address leads to the next. */
#include "sim/redis/store_ahead.h"

#include "sim/engine/ask.h"
#include "sim/ledger/ledger_ahead.h"
#include "sim/redis/journal/journal_state.h"
#include "sim/redis/store_state.h"

static void ask_state(const struct store *store)
{
    ask_bytes(&store->aof, offsetof(struct store, held) - offsetof(struct store, aof));
    ask_bytes(&store->repl, 2 * REGION_LINE_BYTES);
    ask_bytes(&store->tools, REGION_LINE_BYTES);
    ask_line(&store->repl.shutdown_until_ns);
    ask_line(&store->tools.calls.heard[calls_place(RESP_SET)]);
    ask_bytes(&store->pubsub, sizeof *store - offsetof(struct store, pubsub));
}

static void ask_tables(const struct world *world, const struct store *store)
{
    const struct region *region = &world->region;
    ask_line(arena_at(region, store->ready.at));
    ask_lines(arena_at(region, store->clients.at), 4 * REGION_LINE_BYTES);
    ask_line(arena_at(region, store->inbox.at));
    ask_line(arena_at(region, store->outbox.at));
    ask_line(arena_at(region, store->aof_runs.at));
    ask_end(region, &store->keys.chunks);
    if (store->aof.file != 0)
        ask_bytes(&file_at(world, store->aof.file)->machine,
                  sizeof(struct file) - offsetof(struct file, machine));
}

/* The rows that a new key would get, and the disk's journal. */
static void ask_rows(const struct world *world, uint32_t id, const struct store *store)
{
    const struct machine_state *machine = component_state(world, component_at(world, id)->machine);
    const struct keyspace *keys = &store->keys;
    uint32_t row = keys->blocks * KEY_BLOCK_ROWS;
    if (row / KEY_CHUNK_ROWS < keys->chunks.count) {
        const ref *chunk = vector_at(&world->region, &keys->chunks, row / KEY_CHUNK_ROWS);
        const struct key_row *rows = arena_at(&world->region, *chunk);
        ask_bytes(rows + row % KEY_CHUNK_ROWS, KEY_BLOCK_ROWS * sizeof *rows);
    }
    if (store->aof.file != 0)
        ask_line(arena_at(&world->region, file_at(world, store->aof.file)->content));
    ask_bytes(&machine->disk.fails, REGION_LINE_BYTES);
    ask_line(arena_at(&world->region, machine->tenants.at));
}

static void ask_log(const struct world *world, const struct log *log, unsigned step)
{
    const struct region *region = &world->region;
    if (step == 1) {
        ask_bytes(log, offsetof(struct log, revived));
    } else if (step == 2) {
        ask_end(region, &log->own);
        ask_end(region, &log->lineage);
        ask_line(arena_at(region, log->shelves.at));
    } else if (step == 3 && log->shelves.count != 0) {
        const struct shelf *shelf = arena_at(region, log->shelves.at);
        ask_end(region, &shelf->marks);
        ask_end(region, &shelf->bits);
        ask_end(region, &shelf->blocks);
    }
}

void store_ask_ahead(const struct world *world, uint32_t id, unsigned step)
{
    const struct store *store = component_state(world, id);
    if (step == 0) {
        ask_state(store);
        return;
    }
    const struct log *log = log_of_writer(world, store->keys.member);
    if (log != NULL)
        ask_log(world, log, step);
    if (step == 1) {
        ask_tables(world, store);
        ledger_ask_member(world, store->keys.member);
    } else if (step == 2) {
        ask_rows(world, id, store);
    }
}
