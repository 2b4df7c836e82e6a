/*
 * Implements the server administration commands for persistence, shutdown, flushing and DEBUG
 * (rdb.c, aof.c, db.c, debug.c of Redis 7.0).
 */
#include "sim/redis/commands/tracking.h"

static const char busy_saving[] = "ERR Background save already in progress";
static const char failed[] = "ERR";

/* --- Persistence ------------------------------------------------------------------------------ */

/* Saves on the main thread. An app gets its reply when the save has finished. */
static bool save_now(struct query *query, enum save_order order)
{
    struct store *store = store_at(query->world, query->id);
    store->tools.saves = order;
    bool saves = rdb_save_begin(query->world, query->id);
    store->visitors.held_up |= saves && query->visitor->connection != 0;
    return saves;
}

void redis_save(struct query *query)
{
    if (child_saves(query->world, query->id))
        reply_error(query->reply, busy_saving);
    else if (save_now(query, SAVE_ORDERED))
        reply_status(query->reply, "OK");
    else
        reply_error(query->reply, failed);
}

void redis_bgsave(struct query *query)
{
    struct store *store = store_at(query->world, query->id);
    bool schedule = query_is(query, 1, "SCHEDULE");
    if (query->count > 2 || (query->count == 2 && !schedule)) {
        reply_error(query->reply, syntax_error);
    } else if (child_saves(query->world, query->id)) {
        reply_error(query->reply, busy_saving);
        /* A snapshot must not contain half a transaction. */
    } else if ((store->children[0].type == CHILD_AOF && schedule) ||
               query->visitor->multi == MULTI_EXECUTING) {
        store->bgsave_scheduled = 1;
        reply_status(query->reply, "Background saving scheduled");
    } else if (store->children[0].type == CHILD_AOF) {
        reply_error(query->reply,
                    "ERR Another child process is active (AOF?): can't BGSAVE right now. Use "
                    "BGSAVE SCHEDULE in order to schedule a BGSAVE whenever possible.");
    } else if (rdb_background(query->world, query->id)) {
        reply_status(query->reply, "Background saving started");
    } else {
        reply_error(query->reply, failed);
    }
}

void redis_bgrewriteaof(struct query *query)
{
    struct store *store = store_at(query->world, query->id);
    if (store->children[0].type == CHILD_AOF || (store->wants & WANT_REWRITE) != 0) {
        reply_error(query->reply, "ERR Background append only file rewriting already in progress");
    } else if (child_active(query->world, query->id) || query->visitor->multi == MULTI_EXECUTING) {
        store->rewrite_scheduled = 1;
        reply_status(query->reply, "Background append only file rewriting scheduled");
    } else {
        store->wants |= WANT_REWRITE;
        reply_status(query->reply, "Background append only file rewriting started");
    }
}

void redis_lastsave(struct query *query)
{
    uint64_t date_s = query_date_ms(query) / 1000;
    reply_integer(query->reply, (int64_t)(date_s + store_at(query->world, query->id)->lastsave_s));
}

/* --- Shutdown --------------------------------------------------------------------------------- */

/* Parses the options into bits of enum shutdown, plus ABORT. Returns false for an unknown
 * option. */
static bool shutdown_read(const struct query *query, unsigned *how)
{
    static const char *const names[] = {"NOSAVE", "SAVE", "NOW", "FORCE", "ABORT"};
    for (uint32_t i = 1; i < query->count; i++) {
        unsigned option = 0;
        while (option < 5 && !query_is(query, i, names[option]))
            option++;
        if (option == 5)
            return false;
        *how |= 1u << option;
    }
    return true;
}

/* A process that exits sends no reply, so redis-cli only sees the connection close. */
void redis_shutdown(struct query *query)
{
    enum { ABORT = 16, BOTH = SHUTDOWN_NOSAVE | SHUTDOWN_SAVE };
    struct store *store = store_at(query->world, query->id);
    unsigned how = 0;
    if (!shutdown_read(query, &how) || (how & BOTH) == BOTH || how > ABORT) {
        reply_error(query->reply, syntax_error);
    } else if (how != ABORT) {
        if (query->visitor->connection == 0)
            reply_status(query->reply, "Connection closed");
        store->exit_how = how;
        store->wants |= WANT_EXIT;
        store->visitors.ends = query->visitor->connection;
        /* Partly loaded data must not be saved over the full dataset. */
        if (store->loading != LOADING_NO)
            life_exit(query->world, query->id, 0);
    } else if (life_shutdown_abort(query->world, query->id)) {
        reply_status(query->reply, "OK");
    } else {
        reply_error(query->reply, "ERR No shutdown in progress.");
    }
}

void shutdown_failed(struct world *world, uint32_t id)
{
    struct visitors *visitors = &store_at(world, id)->visitors;
    const struct redis_client_state *visitor = redis_client_state_of(world, id, visitors->ends);
    struct reply reply = {.world = world, .protocol = 2};
    visitors->ends = 0;
    if (visitor == NULL)
        return;
    reply_error(&reply, "ERR Errors trying to SHUTDOWN. Check logs.");
    query_send(world, id, visitor->connection, &reply);
    reply_release(&reply);
}

/* --- Flushing --------------------------------------------------------------------------------- */

/* Flushes one database while others have keys. Each key is deleted individually, but the command
 * is logged as FLUSHDB. */
static void database_flush(struct query *query, uint32_t left)
{
    const struct key_row *row;
    tracking_flushed(query->world, query->id);
    for (uint32_t key = UINT32_MAX;
         left != 0 && (row = key_next(query->world, query_keys(query), &key)) != NULL;) {
        if (row->holds == 0 || key_database(query->world, key) != query->visitor->database)
            continue;
        if (--left != 0)
            change_delete(query->world, query->id, key, 0, OP_DEL, ENTRY_MORE);
        else
            change_delete_said(query->world, query->id, key, query_logged_bytes(query));
    }
}

/* Implements FLUSHALL and FLUSHDB. */
void redis_flushall(struct query *query)
{
    bool all = string_is(query->words[0], "FLUSHALL");
    if (query->count > 2 ||
        (query->count == 2 && !query_is(query, 1, "ASYNC") && !query_is(query, 1, "SYNC"))) {
        reply_error(query->reply, syntax_error);
        return;
    }
    uint32_t database_keys = database_count(query_keys(query), query->visitor->database).keys;
    if (all || database_keys == query_keys(query)->keys)
        change_flush(query->world, query->id, query->visitor->database);
    else if (query->visitor->database != 0 ||
             key_range_create_rows(query->world, query_keys(query)))
        database_flush(query, database_keys);
    else {
        reply_error(
            query->reply,
            "ERR FLUSHDB would delete over a million counted keys one by one; use FLUSHALL");
        return;
    }
    /* As in flushAllDataAndResetRDB. FLUSHDB lets the child continue. */
    if (all && child_saves(query->world, query->id))
        child_kill(query->world, query->id);
    if (all && save_rules_on(query->world, query->id))
        save_now(query, SAVE_OF_FLUSHALL);
    reply_status(query->reply, "OK");
}

/* --- DEBUG ------------------------------------------------------------------------------------ */

/* DEBUG SLEEP seconds, with up to three decimals. */
static void debug_sleep(struct query *query)
{
    const char *c = query->words[2].at;
    uint64_t whole = 0, thousandths = 0, scale = 100;
    for (; *c >= '0' && *c <= '9' && whole < 1000000; c++)
        whole = whole * 10 + (uint64_t)(*c - '0');
    if (*c == '.') {
        for (c++; *c >= '0' && *c <= '9' && scale > 0; c++, scale /= 10)
            thousandths += (uint64_t)(*c - '0') * scale;
    }
    query->held_ns = cpu_cost_ns(query->world, query->id, whole * SECOND_NS + thousandths * MS_NS);
    reply_status(query->reply, "OK");
}

/* DEBUG POPULATE count [prefix [size]] creates keys that bypass the AOF and the change counter. */
static void debug_populate(struct query *query)
{
    struct world *world = query->world;
    int64_t count, bytes = 0;
    char name[96], value[64];
    if (!string_number(query->words[2], &count) || count < 0 ||
        (query->count > 4 && (!string_number(query->words[4], &bytes) || bytes < 0))) {
        reply_error(query->reply, out_of_range);
        return;
    }
    aof_break(world, query->id);
    /* The default name, key:N, contains its number and needs no name table entry. */
    if (query->count > 3 && count <= KEY_NUMBER_MASK)
        key_names_expect(world, (uint32_t)count);
    for (int64_t i = 0; i < count && world->region.full == 0; i++) {
        struct text text = TEXT(name), value_text = TEXT(value);
        text_add(&text, query->count > 3 ? query->words[3].at : "key");
        text_add_char(&text, ':');
        text_add_i64(&text, i);
        uint32_t key = query_key(query, string_of(name), true);
        if (key == UINT32_MAX || change_lookup(world, query->id, key) != NULL)
            continue;
        if (bytes != 0) {
            change_set(world, query->id, key, (uint32_t)bytes, 0, ENTRY_UNLOGGED);
            continue;
        }
        text_add(&value_text, "value:");
        text_add_i64(&value_text, i);
        change_set_text(world, query->id, key, string_of(value), ENTRY_UNLOGGED, 0);
    }
    reply_status(query->reply, "OK");
}

void redis_debug(struct query *query)
{
    if (query_is(query, 1, "SLEEP") && query->count == 3)
        debug_sleep(query);
    else if (query_is(query, 1, "POPULATE") && query->count >= 3 && query->count <= 5)
        debug_populate(query);
    else
        reply_subcommand_syntax_error(query);
}

/* Functions cannot be loaded, so there is nothing to flush. */
void redis_function_flush(struct query *query)
{
    if (query->count > 3 ||
        (query->count == 3 && !query_is(query, 2, "ASYNC") && !query_is(query, 2, "SYNC")))
        reply_error(query->reply, "ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
    else
        reply_status(query->reply, "OK");
}

void redis_function_list(struct query *query)
{
    reply_array(query->reply, 0);
}
