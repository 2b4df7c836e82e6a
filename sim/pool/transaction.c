/*
 * Runs a pool call, which sends the statements of one transaction in sequence.
 *
 * A single statement uses autocommit. A transfer, a pause inside the transaction, or autocommit=no
 * makes the call send BEGIN with the first statement and COMMIT after the last. After an error it
 * rolls back, as Spring does.
 */
#include "sim/ledger/ledger.h"
#include "sim/pool/pool_state.h"

#define VALUE_BYTES    100u
#define SECOND_ROW_BIT (1ull << 62) /* Marks the second row of a transfer with keys=unique. */

/* --- Submitting and abandoning calls ---------------------------------------------------------- */

static uint32_t call_begin(struct world *world, uint32_t id, const struct pool_call *what)
{
    uint32_t call = rows_take(&world->region, &pools_of(world, id)->calls, sizeof *what);
    if (call == 0)
        return 0;
    struct pool_call *c = pool_call_at(world, id, call);
    *c = *what;
    c->asked_ns = world->now_ns;
    c->home = c->pool;
    if (c->pool != 0 && c->op == POOL_SELECT)
        c->pool = pool_for_reading(world, id, c->pool);
    if (c->pool != 0)
        lending_wait(world, id, call);
    else
        transaction_end(world, id, call, REFUSED_CONNECT);
    return call;
}

uint32_t pools_submit(struct world *world, uint32_t id, const struct pool_ask *submission)
{
    const struct pools *all = pools_of(world, id);
    bool validates = submission->op == POOL_VALIDATE,
         writes = submission->op != POOL_SELECT && !validates;
    bool has_pause = pool_setting(world, id, POOL_IN_TRANSACTION) != 0;
    const struct pool_call call = {
        .caller = submission->caller,
        .pool = submission->to != NULL ? pool_for_name(world, id, submission->to) : all->named != 0,
        .op = (uint8_t)submission->op,
        .numbers = writes && submission->write == 0,
        .keyed = submission->keyed || validates,
        .reads_back = writes && !submission->reads_later && all->standbys != 0,
        .commits = !validates && (has_pause || submission->op == POOL_TRANSFER ||
                                  pool_setting(world, id, POOL_AUTOCOMMIT) == 0),
        .value_bytes = submission->value_bytes != 0 ? submission->value_bytes : VALUE_BYTES,
        .view = submission->view,
        .keys = submission->keys,
        .key = submission->key,
        .write = submission->write,
        .origin = submission->origin};
    return call_begin(world, id, &call);
}

void pools_abandon(struct world *world, uint32_t id, uint32_t call, bool goes_on)
{
    struct pools *all = pools_of(world, id);
    struct pool_call *c = pool_call_at(world, id, call);
    if (c->state == CALL_HAS_CONNECTION && c->numbers != 0 && c->write != 0) {
        ledger_end(world, c->write, LEDGER_TIMED_OUT);
        trace(world, id, TRACE_WRITE_TIMED_OUT, c->write, 0);
    }
    c->caller = 0;
    c->numbers = 0;
    if (c->state == CALL_IS_WAITING) {
        lending_leave(world, id, call);
    } else if (c->state == CALL_IS_OVER) {
        row_list_take_out(pool_call_links(world, id), &all->ended, call);
    } else if (pool_line_at(world, id, c->line)->state == POOL_LINE_VALIDATING) {
        pool_line_at(world, id, c->line)->call = 0;
    } else if (goes_on && pool_line_at(world, id, c->line)->state != POOL_LINE_CONNECTING) {
        return;
    } else {
        driver_close(world, id, c->line);
    }
    rows_give(&world->region, &all->calls, sizeof *c, call);
}

/* --- Completion ------------------------------------------------------------------------------- */

static void write_ended(struct world *world, uint32_t id, const struct pool_call *c)
{
    if (c->why == 0) {
        ledger_ack(world, c->write, c->to, c->place);
        trace(world, id, TRACE_WRITE_ACKED, c->write, world->now_ns - c->asked_ns);
    } else if (c->why == REFUSED_TIMED_OUT) {
        ledger_end(world, c->write, LEDGER_TIMED_OUT);
        trace(world, id, TRACE_WRITE_TIMED_OUT, c->write, 0);
    } else {
        ledger_end(world, c->write, LEDGER_REFUSED);
        trace(world, id, TRACE_WRITE_REFUSED, c->write, c->why);
    }
}

/* Combines the key with the pool, because the same key in another database is a different row. */
static uint64_t row_of(const struct pool_call *c)
{
    return c->key ^ (uint64_t)c->home << 48;
}

/* From now on the application knows about the write, so a select that misses it is stale. */
static void write_acked(struct world *world, uint32_t id, const struct pool_call *c)
{
    const struct pool_call read = {
        .pool = c->pool, .op = POOL_SELECT, .keyed = 1, .key = c->key, .expected = c->write};
    if (c->op != POOL_INSERT || c->keys == 0)
        written_put(world, pools_of(world, id), row_of(c), c->write);
    if (c->reads_back != 0)
        call_begin(world, id, &read);
}

void transaction_end(struct world *world, uint32_t id, uint32_t call, unsigned why)
{
    struct pools *all = pools_of(world, id);
    struct pool_call *c = pool_call_at(world, id, call);
    c->why = why;
    c->line = 0;
    c->state = CALL_IS_OVER;
    all->to_do = 1;
    if (c->op == POOL_LEASE) {
        lease_notify(world, id, call, NULL);
        return;
    }
    if (c->caller == 0) {
        rows_give(&world->region, &all->calls, sizeof *c, call);
        return;
    }
    row_list_put_last(pool_call_links(world, id), &all->ended, call);
    if (c->numbers != 0 && c->write != 0)
        write_ended(world, id, c);
    if (c->write != 0 && why == 0)
        write_acked(world, id, c);
}

/* --- Statements ------------------------------------------------------------------------------- */

/* Chooses the call's keys. With unique keys, a select reads one of the rows written so far. */
static void choose_transaction_keys(struct world *world, uint32_t id, struct pool_call *c)
{
    struct stream *keys = &pools_of(world, id)->keys;
    if (c->keyed == 0)
        c->key = c->keys != 0    ? stream_below(keys, c->keys)
                 : c->write != 0 ? c->write
                                 : 1 + stream_below(keys, world->writes);
    if (c->op != POOL_TRANSFER)
        return;
    c->second_key = c->keys == 0 ? c->key | SECOND_ROW_BIT
                                 : (c->key + 1 + stream_below(keys, c->keys - 1)) % c->keys;
}

void transaction_begin(struct world *world, uint32_t id, uint32_t line)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    struct pool_call *c = pool_call_at(world, id, l->call);
    c->to = l->to;
    if (c->op == POOL_LEASE) {
        lease_notify(world, id, l->call, NULL);
        return;
    }
    if (c->numbers != 0)
        c->write = ledger_write(world, id);
    if (c->numbers != 0 && c->origin.request != 0)
        request_write(world, c->write, c->origin, l->to);
    choose_transaction_keys(world, id, c);
    if (c->numbers != 0)
        trace(world, id, TRACE_WRITE_SENT, c->write, c->key);
    if (c->op == POOL_SELECT && c->expected == 0)
        c->expected = written_get(world, pools_of(world, id), row_of(c));
    transaction_send_next(world, id, line);
}

static unsigned call_statement_count(const struct pool_call *c)
{
    return c->op == POOL_TRANSFER ? 2 : 1;
}

static struct message build_next_statement(struct world *world, uint32_t id,
                                           const struct pool_call *c, enum sql_dialect dialect)
{
    static const enum sql_type types[] = {SQL_SELECT, SQL_INSERT, SQL_UPDATE, SQL_UPDATE};
    if (c->op == POOL_VALIDATE)
        return sql_message(dialect, SQL_PING);
    if (c->undoes != 0 || c->step == call_statement_count(c))
        return sql_message(dialect, c->undoes != 0 ? SQL_ROLLBACK : SQL_COMMIT);
    struct message message = sql_message(dialect, types[c->op]);
    message.sql.key = c->step == 0 ? c->key : c->second_key;
    message.sql.time_ns = pool_setting(world, id, POOL_QUERY_TIME);
    message.sql.table = pools_of(world, id)->table;
    if (c->step == 0)
        message.sql.write = (uint32_t)(c->op == POOL_SELECT ? c->expected : c->write);
    if (c->step == 0 && c->commits != 0)
        message.flags |= SQL_BEGINS;
    if (c->op != POOL_SELECT) {
        message.sql.value_bytes = c->value_bytes;
        message.bytes += c->value_bytes;
    }
    return message;
}

void transaction_send_next(struct world *world, uint32_t id, uint32_t line)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    struct message message = build_next_statement(world, id, pool_call_at(world, id, l->call),
                                                  (enum sql_dialect)l->dialect);
    if (l->dialect == SQL_POSTGRES)
        message.flags |= (uint16_t)pool_setting(world, id, POOL_SYNCHRONOUS_COMMIT);
    driver_set_state(world, id, line, POOL_LINE_QUERYING);
    driver_send(world, id, line, &message, pool_setting(world, id, POOL_SOCKET_TIMEOUT) * MS_NS);
}

void transaction_handle_response(struct world *world, uint32_t id, uint32_t line,
                                 const struct message *answer)
{
    struct pool_line *l = pool_line_at(world, id, line);
    uint32_t call = l->call;
    struct pool_call *c = pool_call_at(world, id, call);
    if (c->op == POOL_LEASE) {
        lease_notify(world, id, call, answer);
        return;
    }
    uint64_t pause_ns = pool_setting(world, id, POOL_IN_TRANSACTION);
    bool is_finished = c->undoes != 0 || c->commits == 0 || c->step == call_statement_count(c);
    if (answer->type == SQL_ERROR && c->undoes == 0) {
        c->why = trouble_throw(world, id, call, line, trouble_of(answer));
        c->undoes = 1;
    } else if (c->undoes == 0) {
        if (c->step++ == 0 && c->expected != 0 && (answer->flags & SQL_SAW) == 0)
            pools_of(world, id)->stale++;
        c->place = answer->sql.place;
        if (c->step == 1)
            c->seen = answer->sql.key;
    }
    if (is_finished) {
        unsigned why = c->why;
        lending_return(world, id, line);
        transaction_end(world, id, call, why);
    } else if (c->undoes == 0 && c->step == 1 && pause_ns != 0) {
        driver_set_state(world, id, line, POOL_LINE_HELD);
        pool_timer_set(world, id, &l->timer, TIMER_LINE, line, pause_ns);
    } else {
        transaction_send_next(world, id, line);
    }
}
