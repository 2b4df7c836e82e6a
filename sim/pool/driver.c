/*
 * The database driver, which manages individual connections.
 *
 * The driver reads its socket only while it waits for a response. If the database closes an idle
 * connection, the next user of that connection is the first to notice.
 */
#include "sim/net/connector.h"
#include "sim/pool/pool_state.h"

bool pools_accepts_sql(const struct world *world, uint32_t part)
{
    return part != 0 && sql_is_spoken(component_at(world, part)->kind);
}

/* --- Connection states ------------------------------------------------------------------------ */

static bool is_in_use(const struct pool_line *l)
{
    return l->state > POOL_LINE_IDLE ||
           (l->state == POOL_LINE_CONNECTING && l->rules != POOL_HIKARI);
}

static void set_connection_state(struct world *world, uint32_t id, uint32_t line, unsigned state)
{
    struct pools *all = pools_of(world, id);
    struct pool_line *l = pool_line_at(world, id, line);
    if (l->state == POOL_LINE_IDLE) {
        struct sql_pool *p = sql_pool_at(world, id, l->pool);
        row_list_take_out(pool_line_links(world, id), &p->idle, line);
        p->idle_count--;
        all->idle--;
    }
    bool was_in_use = is_in_use(l);
    l->state = (uint8_t)state;
    l->since_ns = world->now_ns;
    if (is_in_use(l) != was_in_use) {
        all->active = was_in_use ? all->active - 1 : all->active + 1;
        meter_set(&all->active_meter, world->now_ns / POOL_MEAN_SECONDS, all->active * FACTOR_ONE);
        if (l->pool != 0)
            busy_time_add(&sql_pool_at(world, id, l->pool)->busy, world->now_ns,
                          was_in_use ? -1 : 1);
    }
    if (state == POOL_LINE_IDLE) {
        struct sql_pool *p = sql_pool_at(world, id, l->pool);
        row_list_put_first(pool_line_links(world, id), &p->idle, line);
        p->idle_count++;
        all->idle++;
        all->to_do = 1;
    }
}

void driver_set_state(struct world *world, uint32_t id, uint32_t line, enum pool_line_state state)
{
    set_connection_state(world, id, line, state);
}

/* --- Opening and closing ---------------------------------------------------------------------- */

uint32_t driver_open(struct world *world, uint32_t id, uint32_t pool)
{
    struct pools *all = pools_of(world, id);
    const struct tcp_options options = {.nodelay = true,
                                        .keepalive = all->keepalive != 0,
                                        .keepcnt = all->keepcnt,
                                        .keepidle_ns = all->keepidle_ns,
                                        .keepintvl_ns = all->keepintvl_ns,
                                        .user_timeout_ns = all->user_timeout_ns};
    uint32_t line = rows_take(&world->region, &all->lines, sizeof(struct pool_line));
    if (line == 0)
        return 0;
    struct sql_pool *p = sql_pool_at(world, id, pool);
    struct pool_line *l = pool_line_at(world, id, line);
    uint64_t timeout_ns = parameter_get(world, id, all->connect_parameter);
    p->total++;
    l->pool = pool;
    l->rules = (uint16_t)p->rules;
    l->number = ++all->opened;
    const uint32_t named = component_find(world, p->name);
    l->to = dns_resolve(world, id, named);
    l->dialect = (uint16_t)(l->to != 0 ? sql_dialect_of(world, l->to) : p->dialect);
    p->dialect = l->dialect;
    l->socket = connector_connect_with(world, id, l->to, &options);
    dns_connected(world, id, named, l->socket);
    if (l->socket != 0)
        tcp_set_cookie(world, l->socket, id, POOL_COOKIE | line);
    set_connection_state(world, id, line, POOL_LINE_CONNECTING);
    if (timeout_ns != 0)
        pool_timer_set(world, id, &l->timer, TIMER_LINE, line, timeout_ns);
    return line;
}

void driver_stop_timers(struct world *world, struct pool_line *l)
{
    pool_timer_stop(world, &l->timer);
    pool_timer_stop(world, &l->life);
    pool_timer_stop(world, &l->keepalive);
    pool_timer_stop(world, &l->leak);
}

static void clear_connection_socket(struct world *world, uint32_t id, struct pool_line *l)
{
    pools_of(world, id)->connected -= l->open;
    l->open = 0;
    l->socket = 0;
}

void driver_close(struct world *world, uint32_t id, uint32_t line)
{
    struct pools *all = pools_of(world, id);
    struct pool_line *l = pool_line_at(world, id, line);
    const struct message quit = sql_message((enum sql_dialect)l->dialect, SQL_QUIT);
    bool refills = l->rules == POOL_HIKARI && l->state != POOL_LINE_CONNECTING;
    uint32_t pool = l->pool;
    if (l->socket != 0 && l->open != 0 && l->awaits == 0)
        tcp_send(world, l->socket, id, &quit);
    if (l->socket != 0)
        tcp_close(world, l->socket, id);
    clear_connection_socket(world, id, l);
    driver_stop_timers(world, l);
    set_connection_state(world, id, line, 0);
    rows_give(&world->region, &all->lines, sizeof *l, line);
    all->to_do = 1;
    if (pool == 0)
        return;
    sql_pool_at(world, id, pool)->total--;
    if (refills)
        hikari_fill(world, id, pool);
}

static void fail_pool_connection(struct world *world, uint32_t id, uint32_t line,
                                 struct trouble trouble)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    trouble.dialect = l->dialect;
    if (l->state == POOL_LINE_CONNECTING) {
        pools_of(world, id)->connect_failures++;
        trace(world, id, TRACE_CONNECT_FAILED, l->to, 0);
    }
    lending_failed(world, id, line, trouble);
}

/* --- Sending statements ----------------------------------------------------------------------- */

/* Connector/J reads wait_timeout when it connects, and blames that setting if the connection has
 * been idle for longer. */
static bool exceeded_wait_timeout(const struct world *world, const struct pool_line *l)
{
    const struct kind *kind = component_kind(world, l->to);
    int row = kind != NULL && l->dialect == SQL_MYSQL ? parameter_find(kind, "wait_timeout") : -1;
    return row >= 0 && world->now_ns - l->heard_ns > parameter_get(world, l->to, (unsigned)row);
}

void driver_send(struct world *world, uint32_t id, uint32_t line, const struct message *message,
                 uint64_t timeout_ns)
{
    struct pool_line *l = pool_line_at(world, id, line);
    if (l->socket == 0) {
        struct trouble gone = {.kind = l->dialect == SQL_MARIADB ? TROUBLE_GONE : TROUBLE_BROKEN};
        if (exceeded_wait_timeout(world, l))
            gone.kind = TROUBLE_IDLED;
        fail_pool_connection(world, id, line, l->ending.kind != TROUBLE_NONE ? l->ending : gone);
        return;
    }
    l->awaits = 1;
    l->sent_ns = world->now_ns;
    tcp_send(world, l->socket, id, message);
    if (timeout_ns != 0)
        pool_timer_set(world, id, &l->timer, TIMER_LINE, line, timeout_ns);
}

void driver_test(struct world *world, uint32_t id, uint32_t line)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    const struct message ping = sql_message((enum sql_dialect)l->dialect, SQL_PING);
    set_connection_state(world, id, line, POOL_LINE_VALIDATING);
    driver_send(world, id, line, &ping, pool_setting(world, id, POOL_VALIDATION_TIMEOUT) * MS_NS);
}

void driver_timer(struct world *world, uint32_t id, uint32_t line)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    if (l->state == POOL_LINE_HELD)
        transaction_send_next(world, id, line);
    else
        fail_pool_connection(
            world, id, line,
            (struct trouble){.kind = l->awaits != 0 ? TROUBLE_SILENT : TROUBLE_NO_CONNECTION});
}

/* --- Socket events ---------------------------------------------------------------------------- */

static void connected(struct world *world, uint32_t id, uint32_t line)
{
    struct pools *all = pools_of(world, id);
    struct pool_line *l = pool_line_at(world, id, line);
    l->open = 1;
    l->sent_ns = world->now_ns;
    all->connected++;
    all->connects++;
    trace(world, id, TRACE_CONNECTED, l->to, 0);
    lending_connected(world, id, line);
}

/* PgJDBC sends SET before it returns a new connection.  PgBouncer needs a server connection for
 * that statement, and keeps it in session mode.  On a direct connection it has no such effect. */
static void handle_login_response(struct world *world, uint32_t id, uint32_t line,
                                  const struct message *response)
{
    struct pool_line *l = pool_line_at(world, id, line);
    const struct message setup = sql_message(SQL_POSTGRES, SQL_SET);
    enum sql_login login = sql_login_step(world, l->socket, id, response);
    l->dialect = (uint16_t)sql_dialect_in(response);
    if (login == SQL_LOGIN_REFUSED)
        fail_pool_connection(world, id, line, trouble_of(response));
    if (login != SQL_LOGIN_DONE)
        return;
    pool_timer_stop(world, &l->timer);
    if (l->rules != POOL_OWN && component_at(world, l->to)->kind == KIND_PGBOUNCER)
        driver_send(world, id, line, &setup, pool_setting(world, id, POOL_SOCKET_TIMEOUT) * MS_NS);
    else
        connected(world, id, line);
}

static void handle_database_message(struct world *world, uint32_t id, uint32_t line,
                                    const struct message *response)
{
    struct pool_line *l = pool_line_at(world, id, line);
    bool error = response->type == SQL_ERROR;
    if (message_protocol(response) != PROTOCOL_OF(KIND_POSTGRES))
        return; /* The name now refers to a component of another kind. */
    if (l->state == POOL_LINE_CONNECTING && l->awaits == 0) {
        l->heard_ns = world->now_ns;
        handle_login_response(world, id, line, response);
        return;
    }
    if (l->awaits == 0) {
        if (error && (l->dialect == SQL_POSTGRES || response->sql.error == SQL_INACTIVE))
            l->ending = trouble_of(response);
        return;
    }
    l->heard_ns = world->now_ns;
    pool_timer_stop(world, &l->timer);
    if (error && ((response->flags & SQL_FATAL) != 0 || l->state != POOL_LINE_QUERYING)) {
        fail_pool_connection(world, id, line, trouble_of(response));
        return;
    }
    l->awaits = 0;
    if (l->state == POOL_LINE_VALIDATING)
        lending_tested(world, id, line);
    else if (l->state == POOL_LINE_CONNECTING)
        connected(world, id, line);
    else
        transaction_handle_response(world, id, line, response);
}

static void handle_database_disconnect(struct world *world, uint32_t id, uint32_t line,
                                       enum socket_event what)
{
    struct pool_line *l = pool_line_at(world, id, line);
    struct trouble trouble = {.kind = TROUBLE_BROKEN};
    if (what == SOCKET_FAILED)
        trouble.kind =
            tcp_failure(world, l->socket) == TCP_REFUSED ? TROUBLE_REFUSED : TROUBLE_NO_CONNECTION;
    if (what == SOCKET_CLOSED)
        tcp_close(world, l->socket, id);
    if (l->open != 0)
        trace(world, id, TRACE_CONNECTION_LOST, l->to, 0);
    clear_connection_socket(world, id, l);
    if (l->awaits != 0 || l->state == POOL_LINE_CONNECTING)
        fail_pool_connection(world, id, line, trouble);
}

bool pools_handle_socket_event(struct world *world, uint32_t id, uint32_t socket,
                               enum socket_event what)
{
    uint64_t cookie = socket != 0 && !quic_is(socket) ? tcp_cookie(world, socket, id) : 0;
    uint32_t line = (uint32_t)cookie;
    struct message response;
    if ((cookie & POOL_COOKIE) == 0)
        return false;
    if (line > pools_of(world, id)->lines.used || pool_line_at(world, id, line)->socket != socket)
        return true;
    if (what == SOCKET_CONNECTED)
        sql_login_begin(world, socket, id);
    while ((what == SOCKET_READABLE || what == SOCKET_CLOSED) &&
           pool_line_at(world, id, line)->socket == socket &&
           tcp_receive(world, socket, id, &response))
        handle_database_message(world, id, line, &response);
    bool ends = what == SOCKET_CLOSED || what == SOCKET_RESET || what == SOCKET_FAILED;
    if (ends && pool_line_at(world, id, line)->socket == socket)
        handle_database_disconnect(world, id, line, what);
    return true;
}
