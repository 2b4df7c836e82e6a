/*
 * The event loop: one thread that takes turns.  A turn reads what all readable connections sent,
 * runs the commands, writes the log, under `always` waits for the disk, and then answers (server.c,
 * beforeSleep).
 *
 * The CPU times were fitted to Redis 7.0.15 on an AMD EPYC core
 * (tests/sim/worlds/redis-cpu-time.lab), like those of loading and saving.
 */
#include "sim/redis/loop.h"

#include "sim/net/payload.h"
#include "sim/redis/commands/scripts.h"

#define TURN_NS        4500u  /* epoll_wait, beforeSleep */
#define CONNECTION_NS  9500u  /* read(2) and write(2) of a connection */
#define AOF_COMMAND_NS 250u   /* feedAppendOnlyFile */
#define AOF_WRITE_NS   8000u  /* write(2) of the log, once a turn */
#define READ_BYTES     16384u /* PROTO_IOBUF_LEN: a turn takes that much of a connection */

uint64_t loop_output(const struct world *world, uint32_t id, uint32_t connection)
{
    const struct client_buffers *outbox = &store_at(world, id)->outbox;
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < outbox->count; i++) {
        const struct letter *letter = letter_at(world, outbox, i);
        bytes += letter->connection == connection ? letter->message.bytes : 0;
    }
    return bytes + pubsub_waiting(world, id, connection);
}

uint64_t loop_payloads(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return client_buffers_payloads(world, &store->inbox) +
           client_buffers_payloads(world, &store->outbox) +
           client_buffers_payloads(world, &store->held) + store->pubsub.payloads;
}

/* --- turns ------------------------------------------------------------------------------------ */

static void letter_received(struct world *world, uint32_t id, const struct message *message)
{
    if (message_protocol(message) == PROTOCOL_RESP && message->command.write != 0)
        trace(world, id, TRACE_WRITE_RECEIVED, message->command.write, 0);
}

/* Reads one connection; true when there is more for the next turn. */
static bool turn_read(struct world *world, uint32_t id, uint32_t connection, uint64_t *cost_ps)
{
    struct store *store = store_at(world, id);
    struct message message;
    uint32_t bytes = 0;
    bool more = true;
    while (more && bytes < READ_BYTES && tcp_receive(world, connection, id, &message)) {
        more = tcp_waiting(world, connection, id) > 0;
        if (!letter_push(world, &store->inbox, connection, store->repl.link == connection,
                         &message))
            return false;
        bytes += message.bytes;
        letter_received(world, id, &message);
        *cost_ps += TURN_COMMAND_NS * 1000u;
        if (store->aof.state != AOF_OFF)
            *cost_ps += AOF_COMMAND_NS * 1000u;
        if (message.type == RESP_WAIT || (message.type == RESP_BULK && message.piece.last != 0))
            break; /* what follows has to wait for it */
    }
    store->net_in += bytes;
    *cost_ps += CONNECTION_NS * 1000u + (uint64_t)bytes * TURN_BYTE_PS;
    return more && tcp_waiting(world, connection, id) > 0;
}

static void turn_begin(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint64_t cost_ps = TURN_NS * 1000u;
    uint32_t count = store->ready.count, kept = 0;
    const uint32_t earlier_commands = store->inbox.count;
    if (store->aof.state != AOF_OFF)
        cost_ps += AOF_WRITE_NS * 1000u;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t connection = *(uint32_t *)vector_at(&world->region, &store->ready, i);
        if (connection == 0)
            continue;
        if ((store->tools.stuck != STUCK_NO && repl_is_link(world, id, connection)) ||
            turn_read(world, id, connection, &cost_ps)) {
            *(uint32_t *)vector_at(&world->region, &store->ready, kept++) = connection;
            continue;
        }
        uint64_t cookie = tcp_cookie(world, connection, id);
        tcp_set_cookie(world, connection, id, cookie & ~(uint64_t)COOKIE_READY);
        if ((cookie & COOKIE_CLOSING) != 0 && repl_is_link(world, id, connection)) {
            repl_link_socket(world, id, SOCKET_CLOSED);
        } else if ((cookie & COOKIE_CLOSING) != 0) {
            *(uint32_t *)vector_at(&world->region, &store->ready, i) = 0;
            if (earlier_commands == 0)
                loop_closed_after_read(world, id, connection);
            else
                loop_closed(world, id, connection);
            tcp_close(world, connection, id);
        }
    }
    store->ready.count = kept;
    store->busy = BUSY_TURN;
    uint64_t cost_ns = cost_ps / 1000 + store->extra_ns;
    store->extra_ns = 0;
    cpu_run(world, id, cost_ns, EVENT_TURN, NULL);
}

/* QUIT: the store forgets the connection, and the kernel does the rest. */
static COLD bool last_send(struct world *world, uint32_t id, const struct letter *letter)
{
    if (!tcp_writable(world, letter->connection, id))
        return false;
    client_output(world, id, letter->connection, -(int64_t)letter->message.bytes);
    loop_closed(world, id, letter->connection);
    return tcp_send_last(world, letter->connection, id, &letter->message);
}

/* Redis writes a client's output buffer at once, so the answers to a pipeline share segments.  The
 * tag of an answer says that its request came in one (EXTERNAL_APP_PIPELINE). */
static bool is_written_with_next(const struct world *world, const struct client_buffers *outbox,
                                 uint32_t i)
{
    const struct letter *letter = letter_at(world, outbox, i);
    return letter->message.type == RESP_ANSWER && letter->message.reply.tag != 0 &&
           i + 1 < outbox->count &&
           letter_at(world, outbox, i + 1)->connection == letter->connection;
}

/* What a connection's send buffer has no room for stays, in order (the client's output buffer). */
void loop_send_outbox(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint32_t count = store->outbox.count, kept = 0;
    if (store->visitors.held_up != 0)
        return;
    for (uint32_t i = 0; i < count; i++) {
        const struct letter letter = *letter_at(world, &store->outbox, i);
        bool last = letter.link != 0;
        bool sent = letter.connection != 0 &&
                    (last ? last_send(world, id, &letter)
                     : is_written_with_next(world, &store->outbox, i)
                         ? tcp_send_more(world, letter.connection, id, &letter.message)
                         : tcp_send(world, letter.connection, id, &letter.message));
        store->net_out += sent ? letter.message.bytes : 0;
        if (letter.connection != 0 && !sent && tcp_unacked(world, letter.connection, id) > 0) {
            *letter_at(world, &store->outbox, kept++) = letter;
            continue;
        }
        client_output(world, id, letter.connection, -(int64_t)letter.message.bytes);
        if (letter.message.payload != 0)
            payload_drop(world, &letter.message);
    }
    store->outbox.count = kept;
}

HOT void outbox_push(struct world *world, uint32_t id, uint32_t connection,
                     const struct message *answer)
{
    const struct redis_client_state *visitor =
        answer->type == RESP_ANSWER ? redis_client_state_of(world, id, connection) : NULL;
    bool last = visitor != NULL && visitor->closes != 0;
    if (!letter_push(world, &store_at(world, id)->outbox, connection, last, answer))
        return;
    if (!client_output(world, id, connection, answer->bytes))
        return;
    /* The command that pushes a message still uses its receivers, so it cannot close them. */
    if (answer->type == RESP_ANSWER && answer->flags != 0)
        store_at(world, id)->wants |= WANT_LIMIT_CHECK;
    else
        client_limit_check(world, id, connection);
}

/* This must come before the messages are written, because the kernel's buffer does not count. */
static COLD void check_pushed_output(struct world *world, uint32_t id)
{
    store_at(world, id)->wants &= ~(uint32_t)WANT_LIMIT_CHECK;
    clients_cron(world, id);
}

void loop_say(struct world *world, uint32_t id, uint32_t connection, const struct message *message)
{
    outbox_push(world, id, connection, message);
    const struct store *store = store_at(world, id);
    if (store->busy == BUSY_NO && (store->wants & WANT_LIMIT_CHECK) == 0)
        loop_send_outbox(world, id);
}

void loop_turn_reply(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    loop_send_outbox(world, id);
    if (store->pubsub.first != store->pubsub.next)
        pubsub_write(world, id);
    store->busy = BUSY_NO;
    store->overwrites.unacknowledged = 0;
    repl_before_sleep(world, id);
    loop_next(world, id);
}

static void letter_run(struct world *world, uint32_t id, const struct letter *letter)
{
    struct store *store = store_at(world, id);
    if (bus_is_message(&letter->message)) {
        bus_handle_message(world, id, letter->connection, &letter->message);
        return;
    }
    if (letter->link != 0) {
        store->commands++;
        repl_link_message(world, id, &letter->message);
        return;
    }
    if (letter->message.type == RESP_NEWLINE) {
        repl_receive_newline(world, id, letter->connection);
        return;
    }
    client_record_command(world, id, letter->connection, letter->message.type);
    struct message answer = command_run(world, id, letter->connection, &letter->message);
    slowlog_add_simulated(world, id, letter->connection, &letter->message);
    if (store->visitors.monitors != 0)
        monitor_feed_message(world, id, letter->connection, &letter->message);
    if (answer.type != RESP_NONE)
        outbox_push(world, id, letter->connection, &answer);
}

void loop_run_link(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    for (uint32_t i = 0; i < store->inbox.count; i++) {
        const struct letter *letter = letter_at(world, &store->inbox, i);
        if (letter->link == 0 || letter->message.type == RESP_NONE)
            continue;
        const struct letter run = letter_take(world, &store->inbox, i);
        letter_at(world, &store->inbox, i)->message.type = RESP_NONE;
        letter_run(world, id, &run);
    }
}

bool loop_holds_writes(const struct world *world, uint32_t id)
{
    return store_at(world, id)->repl.shutdown_until_ns != 0 || cluster_pauses_writes(world, id) ||
           pause_writes(world, id);
}

void loop_release(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint32_t count = store->held.count;
    for (uint32_t i = 0; i < count; i++) {
        const struct letter letter = letter_take(world, &store->held, i);
        if (letter.connection == 0)
            continue;
        const struct message answer = command_run(world, id, letter.connection, &letter.message);
        if (answer.type == RESP_NONE) /* it waits for another reason now, behind these */
            continue;
        tcp_send(world, letter.connection, id, &answer);
        loop_unblock(world, id, letter.connection);
    }
    pubsub_write(world, id);
    for (uint32_t i = count; i < store->held.count; i++)
        *letter_at(world, &store->held, i - count) = *letter_at(world, &store->held, i);
    store->held.count -= count;
    waiting_resume_paused(world, id);
}

/* Behind an endless script they stay in the inbox: all at first, then those of its master. */
static void inbox_run(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint32_t kept = 0;
    if (store->tools.stuck == STUCK_KILLED)
        stuck_ends(world, id);
    for (uint32_t i = 0; i < store->inbox.count; i++) {
        struct letter *at = letter_at(world, &store->inbox, i);
        if (store->tools.stuck != STUCK_NO &&
            (store->tools.stuck == STUCK_SILENT || at->link != 0)) {
            const struct letter stays = *at;
            *at = (struct letter){0};
            *letter_at(world, &store->inbox, kept++) = stays;
            continue;
        }
        const struct letter letter = letter_take(world, &store->inbox, i);
        at->message.type = RESP_NONE; /* A REPLICAOF in this turn must not run it again. */
        if (letter.message.type != RESP_NONE)
            letter_run(world, id, &letter);
    }
    store->inbox.count = kept;
}

/* Is there anything for waiting_check: blocked apps, CLIENT TRACKING, channels of slots that left?
 */
static bool apps_wait(const struct visitors *apps)
{
    return (apps->waiting.count | apps->released.count | apps->came.count | apps->tracked |
            apps->slots_left) != 0;
}

void loop_turn_done(struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    uint32_t life = component_at(world, id)->life;
    inbox_run(world, id);
    if (store->overwrites.in_turn != 0)
        overwrites_run(world, id);
    if (apps_wait(&store->visitors))
        waiting_check(world, id);
    if (store->cluster != 0)
        cluster_before_sleep(world, id);
    if (store->wants != 0) {
        if (life_panicked(world, id))
            return;
        if ((store->wants & WANT_LIMIT_CHECK) != 0)
            check_pushed_output(world, id);
    }
    if (!footprint_follow(world, id) || component_at(world, id)->life != life)
        return;
    if (store->aof.state == AOF_OFF || (aof_flush(world, id, false) && aof_turn_end(world, id)))
        loop_turn_reply(world, id);
}

static bool is_free(const struct world *world, uint32_t id, const struct store *store)
{
    const struct component *process = component_at(world, id);
    return store->busy == BUSY_NO && !store->loading && process->up && process->paused == 0;
}

/* All that the main thread has to do, the most urgent first. */
static COLD void chores_run(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    while (is_free(world, id, store)) {
        if (life_panicked(world, id))
            return;
        if (store->tools.stuck != STUCK_NO) {
            if (stuck_spins(world, id))
                turn_begin(world, id);
        } else if ((store->wants & WANT_SYNC) != 0) {
            store->wants &= ~(uint32_t)WANT_SYNC;
            repl_sync_run(world, id);
        } else if ((store->wants & WANT_SAVE) != 0) {
            store->wants &= ~(uint32_t)WANT_SAVE;
            rdb_save_run(world, id);
        } else if (store->stall_ns != 0) {
            store->busy = BUSY_STALL;
            uint64_t stall_ns = store->stall_ns;
            store->stall_ns = 0;
            cpu_run(world, id, stall_ns, EVENT_STALL, NULL);
        } else if (store->visitors.held_up != 0) { /* what did so is answered behind it */
            store->visitors.held_up = 0;
            loop_send_outbox(world, id);
        } else if ((store->wants & WANT_LIMIT_CHECK) != 0) {
            check_pushed_output(world, id);
            loop_send_outbox(world, id);
        } else if ((store->wants & WANT_EXIT) != 0) {
            store->wants &= ~(uint32_t)WANT_EXIT;
            life_shutdown(world, id, store->exit_how);
        } else if ((store->wants & WANT_REWRITE) != 0) {
            store->wants &= ~(uint32_t)WANT_REWRITE;
            rewrite_begin(world, id);
        } else if ((store->wants & WANT_CRON) != 0) {
            store->wants &= ~(uint32_t)WANT_CRON;
            cron_run(world, id);
        } else if ((store->wants & WANT_OVERWRITES) != 0) {
            overwrites_begin_turn(world, id);
            turn_begin(world, id);
        } else if (store->ready.count > 0) {
            turn_begin(world, id);
        } else if ((store->wants & WANT_EVICT) != 0) {
            store->wants &= ~(uint32_t)WANT_EVICT;
            cron_evict(world, id);
        } else {
            return;
        }
    }
}

void loop_next(struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    if ((store->wants | store->tools.stuck | store->stall_ns | store->visitors.held_up) != 0)
        chores_run(world, id);
    else if (store->ready.count > 0 && is_free(world, id, store))
        turn_begin(world, id);
}

void loop_clear(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    client_buffers_clear(world, &store->inbox);
    client_buffers_clear(world, &store->outbox);
    client_buffers_clear(world, &store->held);
    vector_clear(&world->region, &store->ready);
    clients_clear(world, id);
    pubsub_clear(world, id);
    vector_clear(&world->region, &store->subscribers);
    store->busy = BUSY_NO;
    store->wants = 0;
    store->stall_ns = store->extra_ns = 0;
}
