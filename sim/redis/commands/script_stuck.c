/*
 * Simulates a script that never ends. The engine has stopped it at its limit, but the server
 * behaves as if it were still running: its core is busy, cron does not run, and the script's writes
 * reach no file and no replica. After busy-reply-threshold, clients receive -BUSY (scriptInterrupt
 * of Redis 7.0).
 */
#include <string.h>

#include "sim/redis/commands/scripts.h"

#define SPIN_NS (5 * MS_NS) /* The interval between checks of the clock and the connections. */

const char script_busy[] =
    "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.";

static struct stuck_script *stuck_of(struct world *world, uint32_t id)
{
    return &scripts_of(world, id)->stuck;
}

void stuck_save_queue(struct query *exec, uint32_t next)
{
    struct stuck_script *stuck = stuck_of(exec->world, exec->id);
    stuck->visitor.queue = exec->visitor->queue;
    stuck->next = next;
    exec->visitor->queue = (struct vector){0};
}

static void save_stuck_script_state(struct query *query)
{
    struct store *store = store_at(query->world, query->id);
    struct stuck_script *stuck = stuck_of(query->world, query->id);
    const struct vector queue = stuck->visitor.queue;
    store->tools.stuck = STUCK_SILENT;
    stuck->began_ns = query->world->now_ns;
    stuck->asked = store->asked;
    store->asked = (struct asked){0};
    stuck->visitor = *query->visitor;
    stuck->visitor.queue = queue;
    stuck->no_room = query->no_room;
    stuck->reply = query->reply->at;
    stuck->reply_used = query->reply->used;
    stuck->reply_limit = query->reply->limit;
    query->reply->at = query->reply->used = query->reply->limit = 0;
}

void stuck_begins(struct query *query)
{
    save_stuck_script_state(query);
    query_wait_script(query);
}

/* --- While the script runs -------------------------------------------------------------------- */

bool stuck_allows(const struct query *query)
{
    static const char *const names[] = {"AUTH",  "DISCARD",     "HELLO",   "MULTI",    "QUIT",
                                        "RESET", "SCRIPT|KILL", "UNWATCH", "REPLCONF", "WATCH"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(query->row->name, names[i]) == 0)
            return true;
    for (uint32_t i = 1; query->row->run == redis_shutdown && i < query->count; i++)
        if (query_is(query, i, "NOSAVE"))
            return true;
    return false;
}

bool stuck_spins(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint64_t ms = (world->now_ns - stuck_of(world, id)->began_ns) / MS_NS;
    uint64_t threshold_ms = scripts_busy_ms(world, id);
    if ((store->wants & WANT_EXIT) != 0) {
        store->wants &= ~(uint32_t)WANT_EXIT;
        life_shutdown(world, id, store->exit_how | SHUTDOWN_NOW);
        return false;
    }
    if (store->tools.stuck == STUCK_SILENT && (threshold_ms == 0 || ms < threshold_ms)) {
        store->busy = BUSY_STALL;
        cpu_run(world, id, cpu_cost_ns(world, id, SPIN_NS), EVENT_STALL, NULL);
        return false;
    }
    if (store->tools.stuck == STUCK_SILENT) {
        log_printf(world, id,
                   "Slow script detected: still in execution after %" PRIu64
                   " milliseconds. You can try killing the script using the SCRIPT KILL command.",
                   ms);
        store->tools.stuck = STUCK_BUSY;
        store->busy = BUSY_TURN;          /* The loop iteration sends the replies. */
        waiting_resume_paused(world, id); /* Resume the waiting `tell` commands. */
    }
    store->extra_ns += store->tools.stuck == STUCK_BUSY ? cpu_cost_ns(world, id, SPIN_NS) : 0;
    return true;
}

/* --- Killing the script ----------------------------------------------------------------------- */

void redis_script_kill(struct query *query)
{
    struct tools *tools = &store_at(query->world, query->id)->tools;
    if (tools->stuck == STUCK_NO) {
        reply_error(query->reply, "NOTBUSY No scripts in execution right now.");
    } else if (stuck_of(query->world, query->id)->wrote != 0) {
        reply_error(query->reply,
                    "UNKILLABLE Sorry the script already executed write commands against the "
                    "dataset. You can either wait the script termination or kill the server in a "
                    "hard way using the SHUTDOWN NOSAVE command.");
    } else {
        tools->stuck = STUCK_KILLED;
        reply_status(query->reply, "OK");
    }
}

static struct reply saved_partial_reply(struct world *world, const struct stuck_script *stuck)
{
    return (struct reply){world, stuck->reply, stuck->reply_used, stuck->reply_limit,
                          stuck->visitor.protocol};
}

/* An enclosing transaction runs to its end, even if its client has disconnected. */
void stuck_ends(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct stuck_script stuck = *stuck_of(world, id);
    struct reply reply = saved_partial_reply(world, &stuck);
    struct redis_client_state *caller = redis_client_state_of(world, id, stuck.visitor.connection);
    char line[24];
    *stuck_of(world, id) = (struct stuck_script){0};
    store->tools.stuck = STUCK_NO;
    store->asked = stuck.asked;
    component_log(world, id, "Lua script killed by user with SCRIPT KILL.");
    text_add_u64(&TEXT(line), stuck.line);
    reply_error_of(
        &reply, "ERR Script killed by user with SCRIPT KILL... script: {0}, on @user_script:{1}.",
        string_of(stuck.sha), string_of(line));
    struct query exec = {.world = world,
                         .id = id,
                         .visitor = caller,
                         .reply = &reply,
                         .no_room = stuck.no_room != 0};
    if (caller == NULL) {
        exec.visitor = &stuck.visitor;
        stuck.visitor.connection = stuck.visitor.name_bytes = 0;
        stuck.visitor.listening = stuck.visitor.shards = (struct listening){0};
        stuck.visitor.tracking = 0;
    }
    if (stuck.next != 0) {
        exec.visitor->queue = stuck.visitor.queue;
        transaction_run(&exec, stuck.next);
    } else {
        change_exec(world, id);
    }
    if (store->tools.stuck == STUCK_NEW)
        save_stuck_script_state(&exec);
    else if (store_is_up(world, id))
        waiting_script_over(world, id, &reply);
    store->asked = (struct asked){0};
    reply_release(&reply);
    waiting_serve(world, id);
}

void stuck_forget(struct world *world, uint32_t id)
{
    struct stuck_script *stuck = stuck_of(world, id);
    struct reply reply = saved_partial_reply(world, stuck);
    reply_release(&reply);
    transaction_forget(world, id, &stuck->visitor);
}
