/*
 * Simulates a script that never ends. The engine has stopped it at its limit, but the server
 * behaves as if it were still running: its core is busy, cron does not run, and the script's writes
 * reach no file and no replica. After busy-reply-threshold, clients receive -BUSY (scriptInterrupt
 * of Redis 7.0).
 */
#include <string.h>

#include "sim/redis/commands/scripts.h"
#include "sim/redis/server_log.h"

#define SPIN_NS (5 * MS_NS) /* The interval between checks of the clock and the connections. */

const char script_busy_error[] =
    "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.";

static struct stuck_script *stuck_script_of(struct world *world, uint32_t id)
{
    return &scripts_of(world, id)->stuck;
}

void stuck_script_save_queue(struct query *exec, uint32_t next_queued)
{
    struct stuck_script *stuck = stuck_script_of(exec->world, exec->id);
    stuck->client.queue = exec->visitor->queue;
    stuck->next_queued = next_queued;
    exec->visitor->queue = (struct vector){0};
}

static void save_stuck_script_state(struct query *query)
{
    struct store *redis = store_at(query->world, query->id);
    struct stuck_script *stuck = stuck_script_of(query->world, query->id);
    const struct vector queue = stuck->client.queue;
    redis->tools.stuck = STUCK_SILENT;
    stuck->started_ns = query->world->now_ns;
    stuck->context = redis->asked;
    redis->asked = (struct asked){0};
    stuck->client = *query->visitor;
    stuck->client.queue = queue;
    stuck->out_of_memory = query->out_of_memory;
    stuck->reply = query->reply->at;
    stuck->reply_used = query->reply->used;
    stuck->reply_capacity = query->reply->capacity;
    query->reply->at = query->reply->used = query->reply->capacity = 0;
}

void stuck_script_begin(struct query *query)
{
    save_stuck_script_state(query);
    query_block_on_script(query);
}

/* --- While the script runs -------------------------------------------------------------------- */

bool stuck_script_allows_command(const struct query *query)
{
    static const char *const names[] = {"AUTH",  "DISCARD",     "HELLO",   "MULTI",    "QUIT",
                                        "RESET", "SCRIPT|KILL", "UNWATCH", "REPLCONF", "WATCH"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(query->command->name, names[i]) == 0)
            return true;
    for (uint32_t i = 1; query->command->run == redis_shutdown && i < query->count; i++)
        if (query_is(query, i, "NOSAVE"))
            return true;
    return false;
}

bool stuck_spins(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    uint64_t ms = (world->now_ns - stuck_script_of(world, id)->started_ns) / MS_NS;
    uint64_t threshold_ms = scripts_busy_ms(world, id);
    if ((redis->wants & WANT_EXIT) != 0) {
        redis->wants &= ~(uint32_t)WANT_EXIT;
        life_shutdown(world, id, redis->exit_how | SHUTDOWN_NOW);
        return false;
    }
    if (redis->tools.stuck == STUCK_SILENT && (threshold_ms == 0 || ms < threshold_ms)) {
        redis->busy = BUSY_STALL;
        cpu_run(world, id, cpu_cost_ns(world, id, SPIN_NS), EVENT_STALL, NULL);
        return false;
    }
    if (redis->tools.stuck == STUCK_SILENT) {
        redis_log_warning(
            world, id,
            "Slow script detected: still in execution after %" PRIu64
            " milliseconds. You can try killing the script using the SCRIPT KILL command.",
            ms);
        redis->tools.stuck = SCRIPT_STUCK_BUSY;
        redis->busy = BUSY_TURN;          /* The loop iteration sends the replies. */
        waiting_resume_paused(world, id); /* Resume the waiting `tell` commands. */
    }
    redis->extra_ns +=
        redis->tools.stuck == SCRIPT_STUCK_BUSY ? cpu_cost_ns(world, id, SPIN_NS) : 0;
    return true;
}

/* --- Killing the script ----------------------------------------------------------------------- */

void redis_script_kill(struct query *query)
{
    struct tools *admin = &store_at(query->world, query->id)->tools;
    if (admin->stuck == STUCK_NO) {
        reply_error(query->reply, "NOTBUSY No scripts in execution right now.");
    } else if (stuck_script_of(query->world, query->id)->wrote != 0) {
        reply_error(query->reply,
                    "UNKILLABLE Sorry the script already executed write commands against the "
                    "dataset. You can either wait the script termination or kill the server in a "
                    "hard way using the SHUTDOWN NOSAVE command.");
    } else {
        admin->stuck = STUCK_KILLED;
        reply_status(query->reply, "OK");
    }
}

static struct reply saved_partial_reply(struct world *world, const struct stuck_script *stuck)
{
    return (struct reply){world, stuck->reply, stuck->reply_used, stuck->reply_capacity,
                          stuck->client.protocol};
}

/* An enclosing transaction runs to its end, even if its client has disconnected. */
void stuck_ends(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    struct stuck_script stuck = *stuck_script_of(world, id);
    struct reply reply = saved_partial_reply(world, &stuck);
    struct redis_client_state *caller = redis_client_state_of(world, id, stuck.client.connection);
    char line[24];
    *stuck_script_of(world, id) = (struct stuck_script){0};
    redis->tools.stuck = STUCK_NO;
    redis->asked = stuck.context;
    redis_log_warning(world, id, "Lua script killed by user with SCRIPT KILL.");
    text_add_u64(&TEXT(line), stuck.line);
    reply_error_of(
        &reply, "ERR Script killed by user with SCRIPT KILL... script: {0}, on @user_script:{1}.",
        string_of(stuck.sha), string_of(line));
    struct query exec = {.world = world,
                         .id = id,
                         .visitor = caller,
                         .reply = &reply,
                         .out_of_memory = stuck.out_of_memory != 0};
    if (caller == NULL) {
        exec.visitor = &stuck.client;
        stuck.client.connection = stuck.client.name_bytes = 0;
        stuck.client.subscriptions = stuck.client.shard_subscriptions =
            (struct subscription_set){0};
        stuck.client.tracking = 0;
    }
    if (stuck.next_queued != 0) {
        exec.visitor->queue = stuck.client.queue;
        transaction_run(&exec, stuck.next_queued);
    } else {
        change_exec(world, id);
    }
    if (redis->tools.stuck == SCRIPT_STUCK_NEW)
        save_stuck_script_state(&exec);
    else if (store_is_up(world, id))
        blocked_reply_to_script(world, id, &reply);
    redis->asked = (struct asked){0};
    reply_release(&reply);
    blocked_serve_ready(world, id);
}

void stuck_script_free(struct world *world, uint32_t id)
{
    struct stuck_script *stuck = stuck_script_of(world, id);
    struct reply reply = saved_partial_reply(world, stuck);
    reply_release(&reply);
    transaction_discard(world, id, &stuck->client);
}
