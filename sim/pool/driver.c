/*
 * The database driver, which manages individual connections.
 *
 * The driver reads its socket only while it waits for a response. If the database closes an idle
 * connection, the next user of that connection is the first to notice.
 */
#include "sim/engine/minmax.h"
#include "sim/engine/names.h"
#include "sim/net/connector.h"
#include "sim/pool/jdbc_url.h"
#include "sim/pool/pool_state.h"

#define PGJDBC_CONNECT_TIMEOUT_NS  (10 * SECOND_NS)
#define MARIADB_CONNECT_TIMEOUT_NS (30 * SECOND_NS)

bool pools_accepts_sql(const struct world *world, uint32_t component)
{
    return component != 0 && sql_is_spoken(component_at(world, component)->kind);
}

/* --- Connection states ------------------------------------------------------------------------ */

static bool is_in_use(const struct pool_connection *conn)
{
    return conn->state > POOL_CONN_IDLE ||
           (conn->state == POOL_CONN_CONNECTING && conn->rules != POOL_HIKARI);
}

/* The list is in the order of lending. A plain pool is a stack, but HikariCP scans its connections
 * from the oldest (ConcurrentBag.borrow), so a caller meets every dead one before a replacement. */
static void add_to_idle_list(struct world *world, uint32_t id, struct sql_pool *p,
                             uint32_t connection)
{
    const struct row_links links = pool_connection_links(world, id);
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    if (p->rules != POOL_HIKARI || p->idle.first == 0 ||
        conn->connection_number < pool_connection_at(world, id, p->idle.first)->connection_number) {
        row_list_put_first(links, &p->idle, connection);
        return;
    }
    if (conn->connection_number > pool_connection_at(world, id, p->idle.last)->connection_number) {
        row_list_put_last(links, &p->idle, connection);
        return;
    }
    struct pool_connection *older = pool_connection_at(world, id, p->idle.first);
    struct pool_connection *newer = pool_connection_at(world, id, older->next);
    while (newer->connection_number < conn->connection_number) {
        older = newer;
        newer = pool_connection_at(world, id, older->next);
    }
    conn->prev = newer->prev;
    conn->next = older->next;
    older->next = newer->prev = connection;
}

static void set_connection_state(struct world *world, uint32_t id, uint32_t connection,
                                 unsigned state)
{
    struct pools *pools = pools_of(world, id);
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    if (conn->state == POOL_CONN_IDLE) {
        struct sql_pool *p = sql_pool_at(world, id, conn->pool);
        row_list_take_out(pool_connection_links(world, id), &p->idle, connection);
        p->idle_count--;
        pools->idle--;
    }
    bool was_in_use = is_in_use(conn);
    conn->state = (uint8_t)state;
    conn->state_since_ns = world->now_ns;
    if (is_in_use(conn) != was_in_use) {
        pools->active = was_in_use ? pools->active - 1 : pools->active + 1;
        meter_set(&pools->active_meter, world->now_ns / POOL_MEAN_SECONDS,
                  pools->active * FACTOR_ONE);
        if (conn->pool != 0)
            busy_time_add(&sql_pool_at(world, id, conn->pool)->busy, world->now_ns,
                          was_in_use ? -1 : 1);
    }
    if (state == POOL_CONN_IDLE) {
        struct sql_pool *p = sql_pool_at(world, id, conn->pool);
        add_to_idle_list(world, id, p, connection);
        p->idle_count++;
        pools->idle++;
        pools->has_work = 1;
    }
}

void driver_set_state(struct world *world, uint32_t id, uint32_t connection,
                      enum pool_connection_state state)
{
    set_connection_state(world, id, connection, state);
}

/* --- Opening and closing ---------------------------------------------------------------------- */

static bool driver_follows_url(const struct world *world, uint32_t id, uint32_t pool)
{
    const struct pools *pools = pools_of(world, id);
    return pools->url != 0 && (pool <= pools->named || pool > pools->named + pools->standby_count);
}

static struct pool_failure driver_name_failure(struct world *world, enum pool_failure_kind kind,
                                               const char *name)
{
    return (struct pool_failure){.kind = (uint16_t)kind, .error = name_intern(world, name)};
}

/* Connects to whatever the URL names.  A failure that is certain waits in `close_error`. */
static void driver_connect_to_url(struct world *world, uint32_t id, struct pool_connection *conn,
                                  struct tcp_options options)
{
    struct jdbc_url url;
    const char *text = string_at(world, pools_of(world, id)->url);
    jdbc_url_parse(text, &url);
    conn->dialect = (uint16_t)url.dialect;
    if (url.status != JDBC_URL_OK) {
        conn->close_error = driver_name_failure(world, POOL_FAILURE_BAD_URL, text);
        return;
    }

    const struct resolution address = jdbc_url_resolve(world, id, &url);
    options.port = (uint16_t)url.port;
    if (address.kind == RESOLVED_UNKNOWN_HOST) {
        conn->close_error = driver_name_failure(world, POOL_FAILURE_UNKNOWN_HOST, url.host);
    } else if (address.kind == RESOLVED_CLOSED_PORT) {
        conn->socket = tcp_connect(world, id, address.component, &options);
    } else if (address.kind == RESOLVED_PROCESS) {
        conn->database = dns_resolve(world, id, address.component);
        conn->socket = connector_connect_with(world, id, conn->database, &options);
        dns_record_connection(world, id, address.component, conn->socket);
        if (!jdbc_url_database_exists(world, id, &url))
            conn->close_error =
                driver_name_failure(world, POOL_FAILURE_UNKNOWN_DATABASE, url.database);
    }
}

/* HikariCP rounds connectionTimeout to seconds for the JDBC login timeout (PoolBase.java). Returns
 * 0 if there is none. */
static uint64_t login_timeout_ns(const struct world *world, uint32_t id,
                                 const struct pool_connection *conn)
{
    const uint64_t timeout_ms = pool_setting(world, id, POOL_CONNECTION_TIMEOUT);
    if (conn->rules != POOL_HIKARI || timeout_ms == 0)
        return 0;
    return max_u64(1, (timeout_ms + 500) / 1000) * SECOND_NS;
}

/* PgJDBC ignores the login timeout, MariaDB's driver takes it as the default of connectTimeout, and
 * Connector/J applies the shorter of the two. Returns 0 if there is no limit. */
static uint64_t connect_timeout_ns(const struct world *world, uint32_t id,
                                   const struct pool_connection *conn)
{
    const uint64_t configured_ns = parameter_get(world, id, pools_of(world, id)->connect_parameter);
    const uint64_t login_ns = login_timeout_ns(world, id, conn);
    if (conn->dialect == SQL_MYSQL && login_ns != 0 &&
        (configured_ns == 0 || configured_ns > login_ns))
        return login_ns;
    if (configured_ns != POOL_CONNECT_TIMEOUT_AUTO)
        return configured_ns;
    if (conn->dialect == SQL_POSTGRES)
        return PGJDBC_CONNECT_TIMEOUT_NS;
    if (conn->dialect == SQL_MARIADB && login_ns == 0)
        return MARIADB_CONNECT_TIMEOUT_NS;
    return login_ns;
}

uint32_t driver_open(struct world *world, uint32_t id, uint32_t pool)
{
    struct pools *pools = pools_of(world, id);
    const struct tcp_options options = {.nodelay = true,
                                        .keepalive = pools->keepalive != 0,
                                        .keepcnt = pools->keepcnt,
                                        .keepidle_ns = pools->keepidle_ns,
                                        .keepintvl_ns = pools->keepintvl_ns,
                                        .user_timeout_ns = pools->user_timeout_ns};
    uint32_t connection =
        rows_take(&world->region, &pools->connections, sizeof(struct pool_connection));
    if (connection == 0)
        return 0;
    struct sql_pool *p = sql_pool_at(world, id, pool);
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    p->total++;
    conn->pool = pool;
    conn->rules = (uint16_t)p->rules;
    conn->connection_number = ++pools->opened_count;
    const uint32_t configured = component_find(world, p->name);
    conn->database = dns_resolve(world, id, configured);
    conn->dialect =
        (uint16_t)(conn->database != 0 ? sql_dialect_of(world, conn->database) : p->dialect);
    p->dialect = conn->dialect;
    if (driver_follows_url(world, id, pool)) {
        driver_connect_to_url(world, id, conn, options);
    } else {
        conn->socket = connector_connect_with(world, id, conn->database, &options);
        dns_record_connection(world, id, configured, conn->socket);
    }
    uint64_t timeout_ns = connect_timeout_ns(world, id, conn);
    if (conn->socket == 0 && conn->close_error.kind != POOL_FAILURE_NONE)
        timeout_ns = MS_NS;
    if (conn->socket != 0)
        tcp_set_cookie(world, conn->socket, id, POOL_COOKIE | connection);
    set_connection_state(world, id, connection, POOL_CONN_CONNECTING);
    if (timeout_ns != 0)
        pool_timer_set(world, id, &conn->timer, TIMER_CONNECTION, connection, timeout_ns);
    return connection;
}

void driver_stop_timers(struct world *world, struct pool_connection *conn)
{
    pool_timer_stop(world, &conn->timer);
    pool_timer_stop(world, &conn->lifetime_timer);
    pool_timer_stop(world, &conn->keepalive_timer);
    pool_timer_stop(world, &conn->leak_timer);
}

static void clear_connection_socket(struct world *world, uint32_t id, struct pool_connection *conn)
{
    pools_of(world, id)->connected -= conn->open;
    conn->open = 0;
    conn->socket = 0;
}

void driver_close(struct world *world, uint32_t id, uint32_t connection)
{
    struct pools *pools = pools_of(world, id);
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    const struct message quit = sql_message((enum sql_dialect)conn->dialect, SQL_QUIT);
    bool should_refill = conn->rules == POOL_HIKARI && conn->state != POOL_CONN_CONNECTING;
    uint32_t pool = conn->pool;
    if (conn->socket != 0 && conn->open != 0 && conn->awaiting_response == 0)
        tcp_send(world, conn->socket, id, &quit);
    if (conn->socket != 0)
        tcp_close(world, conn->socket, id);
    clear_connection_socket(world, id, conn);
    driver_stop_timers(world, conn);
    set_connection_state(world, id, connection, 0);
    rows_give(&world->region, &pools->connections, sizeof *conn, connection);
    pools->has_work = 1;
    if (pool == 0)
        return;
    sql_pool_at(world, id, pool)->total--;
    if (should_refill)
        hikari_fill(world, id, pool);
}

static void fail_pool_connection(struct world *world, uint32_t id, uint32_t connection,
                                 struct pool_failure failure)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    failure.dialect = conn->dialect;
    if (conn->state == POOL_CONN_CONNECTING) {
        pools_of(world, id)->connect_failures++;
        trace(world, id, TRACE_CONNECT_FAILED, conn->database, 0);
    }
    checkout_on_failure(world, id, connection, failure);
}

/* --- Sending statements ----------------------------------------------------------------------- */

/* Connector/J reads wait_timeout when it connects, and blames that setting if the connection has
 * been idle for longer. */
static bool exceeded_wait_timeout(const struct world *world, const struct pool_connection *conn)
{
    const struct kind *kind = component_kind(world, conn->database);
    int parameter =
        kind != NULL && conn->dialect == SQL_MYSQL ? parameter_find(kind, "wait_timeout") : -1;
    return parameter >= 0 && world->now_ns - conn->received_ns >
                                 parameter_get(world, conn->database, (unsigned)parameter);
}

void driver_send(struct world *world, uint32_t id, uint32_t connection,
                 const struct message *message, uint64_t timeout_ns)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    if (conn->socket == 0) {
        struct pool_failure closed = {.kind = conn->dialect == SQL_MARIADB
                                                  ? POOL_FAILURE_ALREADY_CLOSED
                                                  : POOL_FAILURE_BROKEN};
        if (exceeded_wait_timeout(world, conn))
            closed.kind = POOL_FAILURE_WAIT_TIMEOUT;
        fail_pool_connection(world, id, connection,
                             conn->close_error.kind != POOL_FAILURE_NONE ? conn->close_error
                                                                         : closed);
        return;
    }
    conn->awaiting_response = 1;
    conn->sent_ns = world->now_ns;
    tcp_send(world, conn->socket, id, message);
    if (timeout_ns != 0)
        pool_timer_set(world, id, &conn->timer, TIMER_CONNECTION, connection, timeout_ns);
}

/* Connection.isValid takes whole seconds, and HikariCP passes at least one. HikariCP also sets the
 * exact value as the network timeout, but only PgJDBC keeps that if it is shorter. */
static uint64_t validation_timeout_ns(const struct world *world, uint32_t id,
                                      const struct pool_connection *conn)
{
    const uint64_t configured_ms = pool_setting(world, id, POOL_VALIDATION_TIMEOUT);
    const uint64_t rounded_ns = max_u64(1, configured_ms / 1000) * SECOND_NS;
    if (conn->dialect == SQL_POSTGRES)
        return min_u64(configured_ms * MS_NS, rounded_ns);
    return rounded_ns;
}

void driver_validate(struct world *world, uint32_t id, uint32_t connection)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    const struct message ping = sql_message((enum sql_dialect)conn->dialect, SQL_PING);
    set_connection_state(world, id, connection, POOL_CONN_VALIDATING);
    driver_send(world, id, connection, &ping, validation_timeout_ns(world, id, conn));
}

void driver_handle_timer(struct world *world, uint32_t id, uint32_t connection)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    if (conn->state == POOL_CONN_HELD)
        transaction_send_next(world, id, connection);
    else if (conn->state == POOL_CONN_CONNECTING && conn->socket == 0 &&
             conn->close_error.kind != POOL_FAILURE_NONE)
        fail_pool_connection(world, id, connection, conn->close_error);
    else
        fail_pool_connection(world, id, connection,
                             (struct pool_failure){.kind = conn->awaiting_response != 0
                                                               ? POOL_FAILURE_SOCKET_TIMEOUT
                                                               : POOL_FAILURE_NO_CONNECTION});
}

/* --- Socket events ---------------------------------------------------------------------------- */

static void handle_connection_ready(struct world *world, uint32_t id, uint32_t connection)
{
    struct pools *pools = pools_of(world, id);
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    conn->open = 1;
    conn->sent_ns = world->now_ns;
    pools->connected++;
    pools->connects++;
    trace(world, id, TRACE_CONNECTED, conn->database, 0);
    checkout_on_connected(world, id, connection);
}

/* PgJDBC sends SET before it returns a new connection.  PgBouncer needs a server connection for
 * that statement, and keeps it in session mode.  On a direct connection it has no such effect. */
static void handle_login_response(struct world *world, uint32_t id, uint32_t connection,
                                  const struct message *response)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    const struct message setup = sql_message(SQL_POSTGRES, SQL_SET);
    enum sql_login login = sql_login_step(world, conn->socket, id, response);
    conn->dialect = (uint16_t)sql_message_dialect(response);
    if (login == SQL_LOGIN_REFUSED)
        fail_pool_connection(world, id, connection, pool_failure_from_response(response));
    if (login != SQL_LOGIN_DONE)
        return;
    pool_timer_stop(world, &conn->timer);
    if (conn->close_error.kind == POOL_FAILURE_UNKNOWN_DATABASE)
        fail_pool_connection(world, id, connection, conn->close_error);
    else if (conn->rules != POOL_CLIENT_MANAGED &&
             component_at(world, conn->database)->kind == KIND_PGBOUNCER)
        driver_send(world, id, connection, &setup,
                    pool_setting(world, id, POOL_SOCKET_TIMEOUT) * MS_NS);
    else
        handle_connection_ready(world, id, connection);
}

static void handle_database_message(struct world *world, uint32_t id, uint32_t connection,
                                    const struct message *response)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    bool is_error = response->type == SQL_ERROR;
    if (message_protocol(response) != PROTOCOL_OF(KIND_POSTGRES))
        return; /* The name now refers to a component of another kind. */
    if (conn->state == POOL_CONN_CONNECTING && conn->awaiting_response == 0) {
        conn->received_ns = world->now_ns;
        handle_login_response(world, id, connection, response);
        return;
    }
    if (conn->awaiting_response == 0) {
        if (is_error && (conn->dialect == SQL_POSTGRES || response->sql.error == SQL_INACTIVE))
            conn->close_error = pool_failure_from_response(response);
        return;
    }
    conn->received_ns = world->now_ns;
    pool_timer_stop(world, &conn->timer);
    if (is_error && ((response->flags & SQL_FATAL) != 0 || conn->state != POOL_CONN_QUERYING)) {
        fail_pool_connection(world, id, connection, pool_failure_from_response(response));
        return;
    }
    conn->awaiting_response = 0;
    if (conn->state == POOL_CONN_VALIDATING)
        checkout_on_validated(world, id, connection);
    else if (conn->state == POOL_CONN_CONNECTING)
        handle_connection_ready(world, id, connection);
    else
        transaction_handle_response(world, id, connection, response);
}

static void handle_database_disconnect(struct world *world, uint32_t id, uint32_t connection,
                                       enum socket_event event)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    struct pool_failure failure = {.kind = POOL_FAILURE_BROKEN};
    if (event == SOCKET_FAILED)
        failure.kind = tcp_failure(world, conn->socket) == TCP_REFUSED ? POOL_FAILURE_REFUSED
                                                                       : POOL_FAILURE_NO_CONNECTION;
    if (event == SOCKET_CLOSED)
        tcp_close(world, conn->socket, id);
    if (conn->open != 0)
        trace(world, id, TRACE_CONNECTION_LOST, conn->database, 0);
    clear_connection_socket(world, id, conn);
    if (conn->awaiting_response != 0 || conn->state == POOL_CONN_CONNECTING)
        fail_pool_connection(world, id, connection, failure);
}

bool pools_handle_socket_event(struct world *world, uint32_t id, uint32_t socket,
                               enum socket_event event)
{
    uint64_t cookie = socket != 0 && !quic_is(socket) ? tcp_cookie(world, socket, id) : 0;
    uint32_t connection = (uint32_t)cookie;
    struct message response;
    if ((cookie & POOL_COOKIE) == 0)
        return false;
    if (connection > pools_of(world, id)->connections.used ||
        pool_connection_at(world, id, connection)->socket != socket)
        return true;
    if (event == SOCKET_CONNECTED)
        sql_login_begin(world, socket, id);
    while ((event == SOCKET_READABLE || event == SOCKET_CLOSED) &&
           pool_connection_at(world, id, connection)->socket == socket &&
           tcp_receive(world, socket, id, &response))
        handle_database_message(world, id, connection, &response);
    bool is_disconnect = event == SOCKET_CLOSED || event == SOCKET_RESET || event == SOCKET_FAILED;
    if (is_disconnect && pool_connection_at(world, id, connection)->socket == socket)
        handle_database_disconnect(world, id, connection, event);
    return true;
}
