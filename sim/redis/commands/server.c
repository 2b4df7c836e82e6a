/*
 * Implements the server administration commands for persistence, shutdown, flushing and DEBUG
 * (rdb.c, aof.c, db.c, debug.c of Redis 7.0).
 */
#include "sim/machine/calendar.h"
#include "sim/redis/commands/tracking.h"
#include "sim/redis/lazyfree.h"
#include "sim/redis/persistence/data_files.h"

static const char save_in_progress_error[] = "ERR Background save already in progress";
static const char generic_error[] = "ERR";

/* --- Persistence ------------------------------------------------------------------------------ */

/* Saves on the main thread. An app gets its reply when the save has finished. */
static bool save_now(struct query *query, enum save_reason reason)
{
    struct store *redis = store_at(query->world, query->id);
    redis->tools.save_reason = reason;
    redis->rdb_save_attempts += reason == SAVE_BY_COMMAND;
    bool started = rdb_save_begin(query->world, query->id);
    redis->visitors.held_up |= started && query->visitor->connection != 0;
    return started;
}

void redis_save(struct query *query)
{
    if (child_saves(query->world, query->id))
        reply_error(query->reply, save_in_progress_error);
    else if (save_now(query, SAVE_BY_COMMAND))
        reply_status(query->reply, "OK");
    else
        reply_error(query->reply, generic_error);
}

/* Redis forks within BGREWRITEAOF, so a rewrite that is about to fork counts as a child. */
static bool has_rewrite_child(const struct query *query)
{
    return rewrite_runs(query->world, query->id) &&
           store_at(query->world, query->id)->busy != BUSY_SWITCH;
}

void redis_bgsave(struct query *query)
{
    struct store *redis = store_at(query->world, query->id);
    bool schedule = query_is(query, 1, "SCHEDULE");
    if (query->count > 2 || (query->count == 2 && !schedule)) {
        reply_error(query->reply, syntax_error);
    } else if (child_saves(query->world, query->id)) {
        reply_error(query->reply, save_in_progress_error);
        /* A snapshot must not contain half a transaction. */
    } else if ((has_rewrite_child(query) && schedule) || query->visitor->multi == MULTI_EXECUTING) {
        redis->bgsave_scheduled = 1;
        reply_status(query->reply, "Background saving scheduled");
    } else if (has_rewrite_child(query)) {
        reply_error(query->reply,
                    "ERR Another child process is active (AOF?): can't BGSAVE right now. Use "
                    "BGSAVE SCHEDULE in order to schedule a BGSAVE whenever possible.");
    } else if (rdb_background(query->world, query->id)) {
        reply_status(query->reply, "Background saving started");
    } else {
        reply_error(query->reply, generic_error);
    }
}

void redis_bgrewriteaof(struct query *query)
{
    struct store *redis = store_at(query->world, query->id);
    if (has_rewrite_child(query)) {
        reply_error(query->reply, "ERR Background append only file rewriting already in progress");
    } else if (child_active(query->world, query->id) || query->visitor->multi == MULTI_EXECUTING) {
        redis->rewrite_scheduled = 1;
        redis->aof.failures = 0; /* A manual rewrite is exempt from the retry limit. */
        reply_status(query->reply, "Background append only file rewriting scheduled");
    } else if (!rewrite_check_disk(query->world, query->id)) {
        redis->aof.rewrite_status = 1;
        reply_error(query->reply, "ERR Can't execute an AOF background rewriting. Please check the "
                                  "server logs for more information.");
    } else {
        redis->wants |= WANT_REWRITE;
        reply_status(query->reply, "Background append only file rewriting started");
    }
}

void redis_acl_users(struct query *query)
{
    reply_array(query->reply, 1);
    reply_words(query->reply, "default");
}

void redis_lastsave(struct query *query)
{
    uint64_t date_s = calendar_start_s(query->world);
    reply_integer(query->reply, (int64_t)(date_s + store_at(query->world, query->id)->lastsave_s));
}

/* --- Shutdown --------------------------------------------------------------------------------- */

/* Parses the options into bits of enum shutdown, plus ABORT. Returns false for an unknown
 * option. */
static bool parse_shutdown_options(const struct query *query, unsigned *flags)
{
    static const char *const names[] = {"NOSAVE", "SAVE", "NOW", "FORCE", "ABORT"};
    for (uint32_t i = 1; i < query->count; i++) {
        unsigned option = 0;
        while (option < 5 && !query_is(query, i, names[option]))
            option++;
        if (option == 5)
            return false;
        *flags |= 1u << option;
    }
    return true;
}

/* A process that exits sends no reply, so redis-cli only sees the connection close. */
void redis_shutdown(struct query *query)
{
    enum { ABORT = 16, SAVE_AND_NOSAVE = SHUTDOWN_NOSAVE | SHUTDOWN_SAVE };
    struct store *redis = store_at(query->world, query->id);
    unsigned flags = 0;
    if (!parse_shutdown_options(query, &flags) || (flags & SAVE_AND_NOSAVE) == SAVE_AND_NOSAVE ||
        flags > ABORT) {
        reply_error(query->reply, syntax_error);
    } else if (flags != ABORT) {
        if (query->visitor->connection == 0)
            reply_status(query->reply, "Connection closed");
        redis->exit_how = flags;
        redis->wants |= WANT_EXIT;
        redis->visitors.shutdown_connection = query->visitor->connection;
        /* Partly loaded data must not be saved over the full dataset. */
        if (redis->loading != LOADING_NO)
            life_exit(query->world, query->id, 0);
    } else if (life_shutdown_abort(query->world, query->id)) {
        reply_status(query->reply, "OK");
    } else {
        reply_error(query->reply, "ERR No shutdown in progress.");
    }
}

void shutdown_failed(struct world *world, uint32_t id)
{
    struct visitors *registry = &store_at(world, id)->visitors;
    const struct redis_client_state *client =
        redis_client_state_of(world, id, registry->shutdown_connection);
    struct reply reply = {.world = world, .protocol = 2};
    registry->shutdown_connection = 0;
    if (client == NULL)
        return;
    reply_error(&reply, "ERR Errors trying to SHUTDOWN. Check logs.");
    query_send(world, id, client->connection, &reply);
    reply_release(&reply);
}

/* --- Flushing --------------------------------------------------------------------------------- */

/* Flushes one database while others have keys. Each key is deleted individually, but the command
 * is logged as FLUSHDB. */
static void flush_database(struct query *query, uint32_t remaining)
{
    const struct key_row *entry;
    tracking_invalidate_all(query->world, query->id);
    for (uint32_t key = UINT32_MAX;
         remaining != 0 && (entry = key_next(query->world, query_keys(query), &key)) != NULL;) {
        if (entry->holds == 0 || key_database(query->world, key) != query->visitor->database)
            continue;
        if (--remaining != 0)
            change_delete(query->world, query->id, key, 0, OP_DEL, ENTRY_MORE);
        else
            change_delete_said(query->world, query->id, key, query_logged_bytes(query));
    }
}

static enum flush_mode parse_flush_mode(struct query *query)
{
    if (query->count == 1)
        return FLUSH_DEFAULT;
    return query_is(query, 1, "ASYNC") ? FLUSH_ASYNC : FLUSH_SYNC;
}

/* Implements FLUSHALL and FLUSHDB. */
void redis_flushall(struct query *query)
{
    bool is_flushall = string_is(query->words[0], "FLUSHALL");
    if (query->count > 2 ||
        (query->count == 2 && !query_is(query, 1, "ASYNC") && !query_is(query, 1, "SYNC"))) {
        reply_error(query->reply, syntax_error);
        return;
    }
    const enum flush_mode mode = parse_flush_mode(query);
    const uint64_t all_keys_ns = lazyfree_keyspace_ns(query->world, query_keys(query));
    uint32_t database_keys = database_count(query_keys(query), query->visitor->database).keys;
    if (is_flushall || database_keys == query_keys(query)->keys)
        change_flush(query->world, query->id, query->visitor->database, mode);
    else if (query->visitor->database != 0 ||
             key_range_create_rows(query->world, query_keys(query)))
        flush_database(query, database_keys);
    else {
        reply_error(
            query->reply,
            "ERR FLUSHDB would delete over a million counted keys one by one; use FLUSHALL");
        return;
    }
    const uint64_t cost_ns = all_keys_ns - lazyfree_keyspace_ns(query->world, query_keys(query));
    const bool is_lazy = lazyfree_is_lazy_flush(query->world, query->id, mode);
    query_charge(query, lazyfree_schedule(query->world, query->id, cost_ns, is_lazy));
    /* As in flushAllDataAndResetRDB. FLUSHDB lets the child continue. */
    if (is_flushall && child_saves(query->world, query->id))
        child_kill(query->world, query->id);
    if (is_flushall && save_rules_on(query->world, query->id))
        save_now(query, SAVE_BY_FLUSHALL);
    reply_status(query->reply, "OK");
}

/* --- DEBUG ------------------------------------------------------------------------------------ */

/* DEBUG SLEEP seconds, with up to three decimals. */
static void debug_sleep(struct query *query)
{
    const char *c = query->words[2].at;
    uint64_t seconds = 0, thousandths = 0, scale = 100;
    for (; *c >= '0' && *c <= '9' && seconds < 1000000; c++)
        seconds = seconds * 10 + (uint64_t)(*c - '0');
    if (*c == '.') {
        for (c++; *c >= '0' && *c <= '9' && scale > 0; c++, scale /= 10)
            thousandths += (uint64_t)(*c - '0') * scale;
    }
    query->stall_ns =
        cpu_cost_ns(query->world, query->id, seconds * SECOND_NS + thousandths * MS_NS);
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
