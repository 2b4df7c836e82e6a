/*
 * Dispatches a command: the checks before it runs and the bookkeeping afterward (processCommand,
 * call and beforeSleep in server.c of Redis 7.0).
 */
#include <string.h>

#include "sim/net/resp_answer.h"
#include "sim/redis/commands/unsupported.h"
#include "sim/redis/real_names.h"
#include "sim/redis/commands/scripts.h"
#include "sim/redis/commands/tracking.h"

#define STACK_ARGUMENTS_MAX                                                                        \
    32u /* Commands with more arguments use the arena instead of the stack. */

enum { DEBUG_LOCAL = 1, DEBUG_NO = 2 }; /* The values of enable-debug-command. */

static const char debug_refused[] =
    "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\", you "
    "can run it from a local connection, otherwise you need to set this option in the "
    "configuration file, and then restart the server.";

/* --- Reasons to reject a command -------------------------------------------------------------- */

static const char *refused_by_disk(struct query *query, unsigned flags, char *words,
                                   size_t capacity)
{
    struct world *world = query->world;
    struct text text = {.at = words, .bytes = capacity};
    bool needs_disk = (flags & COMMAND_WRITES) != 0 || query->row->run == redis_ping;
    if (!needs_disk || store_denies(world, query->id) == RESP_OK)
        return NULL;
    if (store_at(world, query->id)->bgsave_failed != 0 && save_rules_on(world, query->id))
        return misconf_rdb;
    text_clear(&text);
    misconf_aof_add(&text, world, query->id);
    return words;
}

static const char *refused_by_role(struct query *query, unsigned flags)
{
    enum resp_type why;
    if ((flags & COMMAND_READS) != 0 && repl_refuses_read(query->world, query->id))
        return "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";
    if ((flags & COMMAND_WRITES) == 0 || !repl_refuses_write(query->world, query->id, &why))
        return NULL;
    return why == RESP_NOREPLICAS ? "NOREPLICAS Not enough good replicas to write."
                                  : "READONLY You can't write against a read only replica.";
}

static bool may_debug(const struct query *query)
{
    uint64_t debug = parameter_get(query->world, query->id, STORE_ENABLE_DEBUG);
    return debug != DEBUG_NO && (debug != DEBUG_LOCAL || query->visitor->connection == 0);
}

static const char *refusal(struct query *query, char *words, size_t capacity)
{
    unsigned flags = transaction_flags(query);
    bool queued = query->visitor->multi != 0 && (flags & COMMAND_AT_ONCE) == 0;
    struct store *store = store_at(query->world, query->id);
    if ((flags & COMMAND_DEBUGS) != 0 && !may_debug(query))
        return debug_refused;
    if (store->loading != LOADING_NO)
        return (flags & COMMAND_LOADING) != 0 ? NULL
                                              : "LOADING Redis is loading the dataset in memory";
    if (store->tools.stuck != STUCK_NO)
        return stuck_allows(query) ? NULL : script_busy;
    query->no_room = !evict_for_room(query->world, query->id);
    if (query->no_room && ((flags & COMMAND_GROWS) != 0 || queued))
        return "OOM command not allowed when used memory > 'maxmemory'.";
    const char *why = refused_by_disk(query, flags, words, capacity);
    return why != NULL ? why : refused_by_role(query, flags);
}

/* A subscribed RESP2 client could not distinguish a reply from a message, so most commands are
 * rejected. A MONITOR client counts as a replica. */
static const char *refused_for_subscriber(const struct query *query, char *words, size_t capacity)
{
    const struct redis_client_state *visitor = query->visitor;
    struct text text = {.at = words, .bytes = capacity};
    if (visitor->monitors != 0 && (query->row->flags & (COMMAND_WRITES | COMMAND_READS)) != 0)
        return "ERR Replica can't interact with the keyspace";
    if (!redis_client_is_subscribed(visitor) || visitor->protocol != 2 ||
        (query->row->flags & COMMAND_LISTENER) != 0)
        return NULL;
    text_clear(&text);
    text_add(&text, "ERR Can't execute '");
    text_add_lower(&text, query->row->name);
    text_add(&text,
             "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in "
             "this context");
    return words;
}

/* In a cluster, returns true and replies with an error if this node cannot serve the command's
 * keys. */
static bool is_redirected_in_cluster(struct query *query)
{
    return store_at(query->world, query->id)->cluster != 0 && cluster_redirect_query(query);
}

static bool has_to_wait(struct query *query)
{
    bool propagates = (transaction_flags(query) & (COMMAND_WRITES | COMMAND_PUSHES)) != 0;
    return pause_all(query->world, query->id) ||
           (propagates && loop_holds_writes(query->world, query->id));
}

/* Rejects the command. Inside a transaction, this makes the whole transaction fail. */
static void refuse(struct query *query, const char *why)
{
    if (query->row != NULL && query->row->run == redis_exec) {
        transaction_abort(query, why);
        return;
    }
    query->visitor->aborted |= query->visitor->multi;
    reply_error(query->reply, why);
}

/* Rejects the command with "wrong number of arguments for 'get' command". */
static void refuse_wrong_arity(struct query *query)
{
    char words[80];
    struct text text = TEXT(words);
    text_add(&text, "ERR wrong number of arguments for '");
    text_add_lower(&text, query->row->name);
    text_add(&text, "' command");
    refuse(query, words);
}

/* --- Running a command ------------------------------------------------------------------------ */

/* Charges the command's time, and records it for SLOWLOG and LATENCY. For `tell`, only a stall
 * of the main thread is recorded. */
static uint64_t record_command_time(struct query *query)
{
    struct store *store = store_at(query->world, query->id);
    bool app = query->visitor->connection != 0;
    uint64_t bytes = app ? query_logged_bytes(query) : 0;
    uint64_t own_ns = TURN_COMMAND_NS + bytes * TURN_BYTE_PS / 1000 + query->cost_ns;
    uint64_t all_ns = cpu_time_ns(query->world, query->id, query->held_ns + own_ns);
    uint64_t ns = app ? all_ns : cpu_time_ns(query->world, query->id, query->held_ns);
    store->extra_ns += query->cost_ns;
    store->stall_ns += query->held_ns;
    store->visitors.held_up |= app && query->held_ns != 0;
    if (ns != 0 && (query->row->flags & COMMAND_SECRET) == 0)
        slowlog_add(query->world, query->id, query->visitor->connection, query->words, query->count,
                    ns);
    return all_ns;
}

void query_call(struct query *query)
{
    struct store *store = store_at(query->world, query->id);
    struct repl *repl = &store->repl;
    uint64_t offset = repl->offset;
    /* Check this before running, because EXEC clears its queue. */
    bool writes = (transaction_flags(query) & (COMMAND_WRITES | COMMAND_SCRIPT)) != 0;
    uint32_t outer = store->asked.command; /* An enclosing EXEC or EVAL. */
    store->asked.command = command_number(query->row);
    uint32_t begun = query->reply->used;
    query->dirty = store->dirty;
    store->commands++;
    if (store->visitors.tracked != 0)
        tracking_run(query);
    else
        query->row->run(query);
    store->asked.command = outer;
    if (writes && repl->offset != offset)
        *(query->visitor->connection == 0 ? &repl->told_offset : &query->visitor->wrote_offset) =
            repl->offset;
    calls_record_reply(query, begun, true, record_command_time(query));
    if (store->visitors.monitors != 0 && query->came == 0 &&
        (query->row->flags & COMMAND_SCRIPT) == 0)
        monitor_feed(query);
}

static void refuse_unknown(struct query *query)
{
    query->visitor->aborted |= query->visitor->multi;
    unsupported_command_record(query->world, query->id, query->words, 1);
    reply_unknown(query->reply, query->words, query->count);
}

/* Apps tend to repeat commands, so the connection's last command is tried before the table. */
static const struct redis_command *row_named(const struct query *query)
{
    const struct redis_command *last = command_at(query->visitor->last - 1u);
    return last != NULL && string_is(query->words[0], last->name) ? last
                                                                  : command_find(query->words[0]);
}

/* Looks up the command or its subcommand. If there is none, replies with an error and returns
 * NULL. */
static const struct redis_command *row_find(struct query *query)
{
    const struct redis_command *row = query->row = row_named(query);
    if (row == NULL) {
        refuse_unknown(query);
    } else if ((row->flags & COMMAND_HAS_SUBCOMMANDS) != 0 && query->count > 1) {
        const struct redis_command *subcommand = command_find_subcommand(row, query->words[1]);
        if (subcommand == NULL) {
            query->visitor->aborted |= query->visitor->multi;
            unsupported_command_record(query->world, query->id, query->words, 2);
            reply_unknown_part(query);
            query->row = NULL; /* The error is not counted under any command. */
            return NULL;
        }
        query->row = subcommand;
    }
    query->visitor->last = command_number(query->row);
    return query->row;
}

static bool has_valid_arity(const struct query *query)
{
    int count = (int)query->count, arity = query->row->arity;
    return arity < 0 ? count >= -arity : count == arity;
}

/* Returns false if the command was rejected with an error, is blocked, or was queued in a
 * transaction. */
static bool may_run(struct query *query)
{
    char why[200];
    if (store_at(query->world, query->id)->tools.stuck == STUCK_SILENT) {
        query_pause(query);
        return false;
    }
    const struct redis_command *row = row_find(query);
    if (row == NULL)
        return false;
    if (!has_valid_arity(query)) {
        refuse_wrong_arity(query);
        return false;
    }
    if (query->visitor->multi != 0 && (row->flags & COMMAND_NO_MULTI) != 0) {
        refuse(query, "ERR Command not allowed inside a transaction");
        return false;
    }
    if (is_redirected_in_cluster(query)) {
        if (row->run == redis_exec)
            transaction_forget(query->world, query->id, query->visitor);
        query->visitor->aborted |= query->visitor->multi;
        return false;
    }
    const char *refused = refusal(query, why, sizeof why);
    if (refused == NULL)
        refused = refused_for_subscriber(query, why, sizeof why);
    if (refused != NULL) {
        refuse(query, refused);
        return false;
    }
    if (has_to_wait(query)) {
        query_pause(query);
        return false;
    }
    return !transaction_try_queue(query);
}

void query_dispatch(struct query *query)
{
    uint32_t begun = query->reply->used;
    struct redis_client_state *visitor = query->visitor;
    bool runs = may_run(query);
    tracking_send(query->world, query->id, false); /* This includes keys that were just evicted. */
    if (runs)
        query_call(query);
    else
        calls_record_reply(query, begun, false, 0);
    if (store_at(query->world, query->id)->tools.stuck == STUCK_NEW)
        stuck_begins(query);
    if (visitor->caching != 0 && visitor->multi == MULTI_NO && !query_is(query, 0, "CLIENT"))
        visitor->caching = 0;
}

/* --- `tell` --------------------------------------------------------------------------------------
 */

/* Does the work of beforeSleep after a `tell` command. If a loop iteration is in progress, that
 * iteration does the work instead. */
static void flush_after_tell(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    if (!store_is_up(world, id) || store->busy != BUSY_NO)
        return;
    if (!footprint_follow(world, id) || !store_is_up(world, id))
        return;
    if (store->aof.buffer_bytes > 0 && !aof_flush(world, id, false))
        return;
    if (!aof_turn_end(world, id))
        return;
    repl_before_sleep(world, id);
    waiting_check(world, id);
    loop_next(world, id);
}

/* The commands to suggest when Redis has a command that is not simulated. */
#define SIMULATED "GET SET DEL INCR EXPIRE LPUSH INFO CONFIG CLIENT ROLE"

/* Returns true if Redis has the command or subcommand but the simulator does not. *available
 * then lists what is simulated. */
static bool is_real_but_not_simulated(const struct string *words, uint32_t count, struct text *here)
{
    const struct redis_command *row = command_find(words[0]);
    char name[64];
    struct text text = TEXT(name);
    text_clear(here);
    text_add(&text, words[0].at);
    if (row == NULL) {
        text_add(here, SIMULATED);
        return redis_has_command(name);
    }
    if ((row->flags & COMMAND_HAS_SUBCOMMANDS) == 0 || count < 2 ||
        command_find_subcommand(row, words[1]) != NULL)
        return false;
    text_printf(&text, "|%s", words[1].at);
    text_add(here, row->name);
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++) {
        const char *subcommand = strchr(command_subcommand_at(i)->name, '|') + 1;
        if (command_find_subcommand(row, string_of(subcommand)) != command_subcommand_at(i))
            continue;
        text_printf(here, " %s", subcommand);
    }
    return redis_has_command(name);
}

/* redis-cli prints the replies of commands such as INFO and CLIENT LIST raw, including their
 * errors. */
static bool is_plain(const struct query *query)
{
    return query->plain || (query->row != NULL && (query->row->flags & COMMAND_PLAIN) != 0 &&
                            has_valid_arity(query));
}

/* Handles redis-cli's -n option, as in `-n 1 GET k`. Returns false after an error reply if the
 * database is invalid. */
static bool apply_database_option(struct query *query)
{
    if (query->count < 3 || !query_is(query, 0, "-n"))
        return true;
    query->row = command_find(string_of("SELECT"));
    if (!query_database(query, 1, &query->visitor->database))
        return false;
    query->words += 2;
    query->count -= 2;
    return true;
}

/* Runs a command for `tell`, and formats the reply as redis-cli does. */
static void run_tell_command(struct world *world, uint32_t id, const struct command *words,
                             struct text *answer)
{
    struct string list[COMMAND_WORDS];
    char names[300];
    struct text here = TEXT(names);
    struct redis_client_state visitor = {
        .number = (uint32_t)store_at(world, id)->connections_received + 3, .protocol = 2};
    struct reply reply = {.world = world, .protocol = 2};
    struct query query = {.world = world,
                          .id = id,
                          .count = words->count,
                          .words = list,
                          .visitor = &visitor,
                          .reply = &reply};
    for (uint32_t i = 0; i < words->count; i++)
        list[i] = string_of(command_word(words, i));
    bool selected = apply_database_option(&query);
    if (selected && is_real_but_not_simulated(query.words, query.count, &here)) {
        answer_not_simulated(answer, query.words[command_find(query.words[0]) != NULL].at, names);
        return;
    }
    if (selected)
        query_dispatch(&query);
    if (query.waits)
        text_add(answer, "(blocked: the reply will appear in the log)");
    else
        reply_show(answer, reply_bytes(&reply), reply.used, is_plain(&query));
    reply_release(&reply);
    subscriptions_forget(world, id, &visitor); /* The client ends with this command. */
    flush_after_tell(world, id);
}

bool admin_tell(struct world *world, uint32_t id, const struct command *words, struct text *answer,
                struct error *error)
{
    size_t before = answer->used;
    const struct component *component = component_at(world, id);
    if (!component->up)
        return error_set(error, ERROR_NOT_UP, 0, component->name);
    if (component->paused)
        return error_set(error, ERROR_IS_PAUSED, 0, component->name);
    run_tell_command(world, id, words, answer);
    if (answer->used > before)
        text_add_char(answer, '\n');
    return true;
}

/* --- Commands from apps ----------------------------------------------------------------------- */

/* Wraps the reply in a message, together with the writes that it acknowledges. */
static struct message make_reply_message(struct world *world, const struct asked *asked,
                                         const struct reply *reply)
{
    struct message answer = {.bytes = reply->used,
                             .type = RESP_ANSWER,
                             .reply = {.write = asked->first_write, .position = asked->writes}};
    resp_answer_write(world, &answer, reply_bytes(reply));
    return answer;
}

struct message query_handle_request(struct world *world, uint32_t id, uint32_t connection,
                                    const struct message *request)
{
    struct store *store = store_at(world, id);
    struct redis_client_state *visitor = redis_client_ensure(world, id, connection);
    struct string on_stack[STACK_ARGUMENTS_MAX], *words = on_stack;
    struct message answer = {0};
    const char *packed = payload_of(world, request);
    uint32_t count = strings_unpack(packed, request->payload_bytes, on_stack, STACK_ARGUMENTS_MAX);
    ref more = count <= STACK_ARGUMENTS_MAX ? 0 : arena_take(&world->region, count * sizeof *words);
    if (more != 0) {
        words = arena_at(&world->region, more);
        strings_unpack(packed, request->payload_bytes, words, count);
    }
    if (visitor == NULL || visitor->closes != 0 || count == 0 ||
        (count > STACK_ARGUMENTS_MAX && more == 0))
        return answer;
    struct reply reply = {.world = world, .protocol = visitor->protocol};
    struct query query = {.world = world,
                          .id = id,
                          .count = count,
                          .words = words,
                          .visitor = visitor,
                          .reply = &reply};
    store->asked = (struct asked){.guest = visitor->guest};
    visitor->mute = visitor->mute == MUTE_NEXT ? MUTE_THIS : visitor->mute;
    if (!query_queue_if_blocked(&query))
        query_dispatch(&query);
    if (reply.used != 0 &&
        (query.pushes || (visitor->mute != MUTE_THIS && visitor->mute != MUTE_ALL)))
        answer = make_reply_message(world, &store->asked, &reply);
    answer.reply.tag = request->command.tag;
    visitor->mute = visitor->mute == MUTE_THIS ? MUTE_NOTHING : visitor->mute;
    store->asked = (struct asked){0};
    reply_release(&reply);
    if (more != 0)
        arena_give(&world->region, more, count * sizeof *words);
    waiting_serve(world, id);
    return answer;
}

void query_send(struct world *world, uint32_t id, uint32_t connection, struct reply *reply)
{
    const struct message message = make_reply_message(world, &store_at(world, id)->asked, reply);
    loop_say(world, id, connection, &message);
}

void query_push(struct world *world, uint32_t id, uint32_t connection, const struct reply *reply)
{
    struct message message = make_reply_message(world, &(struct asked){0}, reply);
    message.flags = 1;
    loop_say(world, id, connection, &message);
}
