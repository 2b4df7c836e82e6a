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

static uint32_t call_begin(struct world *world, uint32_t id, const struct pool_call *initial)
{
    uint32_t call = rows_take(&world->region, &pools_of(world, id)->calls, sizeof *initial);
    if (call == 0)
        return 0;
    struct pool_call *c = pool_call_at(world, id, call);
    *c = *initial;
    c->requested_ns = world->now_ns;
    c->requested_pool = c->pool;
    if (c->pool != 0 && c->op == POOL_SELECT)
        c->pool = pool_for_reading(world, id, c->pool);
    if (c->pool != 0)
        checkout_enqueue(world, id, call);
    else
        transaction_end(world, id, call, REFUSED_CONNECT);
    return call;
}

uint32_t pools_submit(struct world *world, uint32_t id, const struct pool_request *request)
{
    const struct pools *pools = pools_of(world, id);
    bool is_validation = request->op == POOL_VALIDATE,
         is_write = request->op != POOL_SELECT && !is_validation;
    bool has_pause = pool_setting(world, id, POOL_IN_TRANSACTION) != 0;

    /* A health check also uses the pool of a database that only routes name. */
    uint32_t pool = pools->named != 0;
    if (request->database != NULL && is_validation)
        pool = pool_require(world, id, request->database);
    else if (request->database != NULL)
        pool = pool_for_name(world, id, request->database);

    const struct pool_call call = {
        .caller = request->caller,
        .pool = pool,
        .op = (uint8_t)request->op,
        .tracks_write = is_write && request->write == 0,
        .has_key = request->has_key || is_validation,
        .reads_back = is_write && !request->reads_later && pools->standby_count != 0,
        .needs_commit = !is_validation && (has_pause || request->op == POOL_TRANSFER ||
                                           pool_setting(world, id, POOL_AUTOCOMMIT) == 0),
        .value_bytes = request->value_bytes != 0 ? request->value_bytes : VALUE_BYTES,
        .view = request->view,
        .key_count = request->key_count,
        .key = request->key,
        .write = request->write,
        .origin = request->origin};
    return call_begin(world, id, &call);
}

void pools_abandon(struct world *world, uint32_t id, uint32_t call, bool keep_running)
{
    struct pools *pools = pools_of(world, id);
    struct pool_call *c = pool_call_at(world, id, call);
    if (c->state == CALL_HAS_CONNECTION && c->tracks_write != 0 && c->write != 0) {
        ledger_end(world, c->write, LEDGER_TIMED_OUT);
        trace(world, id, TRACE_WRITE_TIMED_OUT, c->write, 0);
    }
    c->caller = 0;
    c->tracks_write = 0;
    if (c->state == CALL_IS_WAITING) {
        checkout_dequeue(world, id, call);
    } else if (c->state == CALL_IS_FINISHED) {
        row_list_take_out(pool_call_links(world, id), &pools->finished_calls, call);
    } else if (pool_connection_at(world, id, c->connection)->state == POOL_CONN_VALIDATING) {
        pool_connection_at(world, id, c->connection)->call = 0;
    } else if (keep_running &&
               pool_connection_at(world, id, c->connection)->state != POOL_CONN_CONNECTING) {
        return;
    } else {
        driver_close(world, id, c->connection);
    }
    rows_give(&world->region, &pools->calls, sizeof *c, call);
}

/* --- Completion ------------------------------------------------------------------------------- */

static void report_write_result(struct world *world, uint32_t id, const struct pool_call *c)
{
    if (c->refusal == 0) {
        ledger_ack(world, c->write, c->database, c->log_position);
        trace(world, id, TRACE_WRITE_ACKED, c->write, world->now_ns - c->requested_ns);
    } else if (c->refusal == REFUSED_TIMED_OUT) {
        ledger_end(world, c->write, LEDGER_TIMED_OUT);
        trace(world, id, TRACE_WRITE_TIMED_OUT, c->write, 0);
    } else {
        ledger_end(world, c->write, LEDGER_REFUSED);
        trace(world, id, TRACE_WRITE_REFUSED, c->write, c->refusal);
    }
}

/* Combines the key with the pool, because the same key in another database is a different row. */
static uint64_t pool_row_key(const struct pool_call *c)
{
    return c->key ^ (uint64_t)c->requested_pool << 48;
}

/* From now on the application knows about the write, so a select that misses it is stale. */
static void record_acked_write(struct world *world, uint32_t id, const struct pool_call *c)
{
    const struct pool_call read = {.pool = c->pool,
                                   .op = POOL_SELECT,
                                   .has_key = 1,
                                   .key = c->key,
                                   .expected_write = c->write};
    if (c->op != POOL_INSERT || c->key_count == 0)
        last_writes_put(world, pools_of(world, id), pool_row_key(c), c->write);
    if (c->reads_back != 0)
        call_begin(world, id, &read);
}

void transaction_end(struct world *world, uint32_t id, uint32_t call, unsigned refusal)
{
    struct pools *pools = pools_of(world, id);
    struct pool_call *c = pool_call_at(world, id, call);
    c->refusal = refusal;
    c->connection = 0;
    c->state = CALL_IS_FINISHED;
    pools->has_work = 1;
    if (c->op == POOL_LEASE) {
        lease_notify(world, id, call, NULL);
        return;
    }
    if (c->caller == 0) {
        rows_give(&world->region, &pools->calls, sizeof *c, call);
        return;
    }
    row_list_put_last(pool_call_links(world, id), &pools->finished_calls, call);
    if (c->tracks_write != 0 && c->write != 0)
        report_write_result(world, id, c);
    if (c->write != 0 && refusal == 0)
        record_acked_write(world, id, c);
}

/* --- Statements ------------------------------------------------------------------------------- */

/* Chooses the call's keys. With unique keys, a select reads one of the rows written so far. */
static void choose_transaction_keys(struct world *world, uint32_t id, struct pool_call *c)
{
    struct stream *key_random = &pools_of(world, id)->key_random;
    if (c->has_key == 0)
        c->key = c->key_count != 0 ? stream_below(key_random, c->key_count)
                 : c->write != 0   ? c->write
                                   : 1 + stream_below(key_random, world->writes);
    if (c->op != POOL_TRANSFER)
        return;
    c->second_key = c->key_count == 0
                        ? c->key | SECOND_ROW_BIT
                        : (c->key + 1 + stream_below(key_random, c->key_count - 1)) % c->key_count;
}

void transaction_begin(struct world *world, uint32_t id, uint32_t connection)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    struct pool_call *c = pool_call_at(world, id, conn->call);
    c->database = conn->database;
    if (c->op == POOL_LEASE) {
        lease_notify(world, id, conn->call, NULL);
        return;
    }
    if (c->tracks_write != 0)
        c->write = ledger_write(world, id);
    if (c->tracks_write != 0 && c->origin.request != 0)
        request_register_write(world, c->write, c->origin, conn->database);
    choose_transaction_keys(world, id, c);
    if (c->tracks_write != 0)
        trace(world, id, TRACE_WRITE_SENT, c->write, c->key);
    if (c->op == POOL_SELECT && c->expected_write == 0)
        c->expected_write = last_writes_get(world, pools_of(world, id), pool_row_key(c));
    transaction_send_next(world, id, connection);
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
    if (c->rolling_back != 0 || c->step == call_statement_count(c))
        return sql_message(dialect, c->rolling_back != 0 ? SQL_ROLLBACK : SQL_COMMIT);
    struct message message = sql_message(dialect, types[c->op]);
    message.sql.key = c->step == 0 ? c->key : c->second_key;
    message.sql.time_ns = pool_setting(world, id, POOL_QUERY_TIME);
    message.sql.table = pools_of(world, id)->table;
    if (c->step == 0)
        message.sql.write = (uint32_t)(c->op == POOL_SELECT ? c->expected_write : c->write);
    if (c->step == 0 && c->needs_commit != 0)
        message.flags |= SQL_WITH_BEGIN;
    if (c->op != POOL_SELECT) {
        message.sql.value_bytes = c->value_bytes;
        message.bytes += c->value_bytes;
    }
    return message;
}

void transaction_send_next(struct world *world, uint32_t id, uint32_t connection)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    struct message message = build_next_statement(world, id, pool_call_at(world, id, conn->call),
                                                  (enum sql_dialect)conn->dialect);
    if (conn->dialect == SQL_POSTGRES)
        message.flags |= (uint16_t)pool_setting(world, id, POOL_SYNCHRONOUS_COMMIT);
    driver_set_state(world, id, connection, POOL_CONN_QUERYING);
    driver_send(world, id, connection, &message,
                pool_setting(world, id, POOL_SOCKET_TIMEOUT) * MS_NS);
}

void transaction_handle_response(struct world *world, uint32_t id, uint32_t connection,
                                 const struct message *response)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    uint32_t call = conn->call;
    struct pool_call *c = pool_call_at(world, id, call);
    if (c->op == POOL_LEASE) {
        lease_notify(world, id, call, response);
        return;
    }
    uint64_t pause_ns = pool_setting(world, id, POOL_IN_TRANSACTION);
    bool is_finished =
        c->rolling_back != 0 || c->needs_commit == 0 || c->step == call_statement_count(c);
    if (response->type == SQL_ERROR && c->rolling_back == 0) {
        c->refusal =
            pool_throw_exception(world, id, call, connection, pool_failure_from_response(response));
        c->rolling_back = 1;
    } else if (c->rolling_back == 0) {
        if (c->step++ == 0 && c->expected_write != 0 && (response->flags & SQL_WRITE_VISIBLE) == 0)
            pools_of(world, id)->stale++;
        c->log_position = response->sql.index;
        if (c->step == 1)
            c->observed_write = response->sql.key;
    }
    if (is_finished) {
        unsigned refusal = c->refusal;
        checkout_release(world, id, connection);
        transaction_end(world, id, call, refusal);
    } else if (c->rolling_back == 0 && c->step == 1 && pause_ns != 0) {
        driver_set_state(world, id, connection, POOL_CONN_HELD);
        pool_timer_set(world, id, &conn->timer, TIMER_CONNECTION, connection, pause_ns);
    } else {
        transaction_send_next(world, id, connection);
    }
}
