/*
 * Manages PgBouncer's server connections: opens them one at a time, lends them to clients, checks
 * them and closes them.
 */
#include "sim/net/connector.h"
#include "sim/pool/pgbouncer.h"

static struct row_links server_links(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pgbouncer_server, links, pgbouncer_server(world, id, 1));
}

static void state_leave(struct world *world, uint32_t id, uint32_t slot)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    uint8_t state = pgbouncer_server(world, id, slot)->state;
    row_list_take_out(server_links(world, id), &pool->lists[state], slot);
    pool->counts[state]--;
}

static void state_enter(struct world *world, uint32_t id, uint32_t slot, enum pgbouncer_state state)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    pgbouncer_server(world, id, slot)->state = (uint8_t)state;
    row_list_put_first(server_links(world, id), &pool->lists[state], slot);
    pool->counts[state]++;
}

void pgbouncer_server_set_state(struct world *world, uint32_t id, uint32_t slot,
                                enum pgbouncer_state state)
{
    state_leave(world, id, slot);
    state_enter(world, id, slot, state);
}

void pgbouncer_server_close(struct world *world, uint32_t id, uint32_t slot, enum sql_error error,
                            const char *reason)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    const struct pgbouncer_server server = *pgbouncer_server(world, id, slot);
    const struct message quit = sql_message(SQL_POSTGRES, SQL_QUIT);
    pgbouncer_log_closing(world, id, 'S', slot, reason);
    if (server.state == SERVER_LOGIN)
        pool->login_failed = 1;
    else
        tcp_send(world, server.socket, id, &quit);
    if (server.socket != 0)
        tcp_close(world, server.socket, id);
    state_leave(world, id, slot);
    rows_give(&world->region, &pool->servers, sizeof server, slot);
    if (server.client == 0)
        return;
    pgbouncer_client(world, id, server.client)->server = 0;
    pgbouncer_client_close(world, id, server.client, error, reason);
}

/* --- Opening connections ---------------------------------------------------------------------- */

static bool can_open_server_connection(const struct world *world, uint32_t id)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    uint64_t size = parameter_get(world, id, PGBOUNCER_POOL_SIZE);
    uint64_t reserve_timeout_ns = parameter_get(world, id, PGBOUNCER_RESERVE_TIMEOUT);
    if (reserve_timeout_ns != 0 && pgbouncer_longest_wait(world, id) >= reserve_timeout_ns)
        size += parameter_get(world, id, PGBOUNCER_RESERVE_SIZE);
    return pgbouncer_connected_count(pool) < size;
}

void pgbouncer_server_launch(struct world *world, uint32_t id)
{
    static const struct tcp_options options = {.nodelay = true, .keepalive = true};
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    if (pool->counts[SERVER_LOGIN] != 0 || !can_open_server_connection(world, id) ||
        (pool->login_failed &&
         world->now_ns - pool->connect_ns < parameter_get(world, id, PGBOUNCER_LOGIN_RETRY)))
        return;
    const uint32_t configured = component_find(world, parameter_text(world, id, PGBOUNCER_TO));
    const uint32_t address = dns_resolve(world, id, configured), previous_address = pool->resolved;
    pool->resolved = address != configured ? address : 0;
    if (previous_address != 0 &&
        previous_address != address) /* PgBouncer closes its connections to the old address. */
        pgbouncer_servers_retire(world, id);
    if (pool->counts[SERVER_LOGIN] != 0)
        return; /* Retiring the old connections has already opened a new one for min_pool_size. */
    uint32_t slot = rows_take(&world->region, &pool->servers, sizeof(struct pgbouncer_server));
    if (slot == 0)
        return;
    uint32_t socket = connector_connect_with(world, id, address, &options);
    dns_record_connection(world, id, configured, socket);
    *pgbouncer_server(world, id, slot) = (struct pgbouncer_server){
        .socket = socket, .database = address, .connected_ns = world->now_ns};
    state_enter(world, id, slot, SERVER_LOGIN);
    pool->connect_ns = world->now_ns;
    if (socket != 0)
        tcp_set_cookie(world, socket, id, (uint64_t)PGBOUNCER_SERVER << 32 | slot);
}

/* Clients that are waiting for the very first server login receive the database's own error. */
static void handle_login_refused(struct world *world, uint32_t id, uint32_t slot,
                                 enum sql_error error)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    char message[200];
    struct text text = TEXT(message);
    text_add(&text, "server login failed: ");
    sql_append_error(&text, world, SQL_POSTGRES, error, 0);
    pgbouncer_log(world, id, 'S', slot, message);
    while (!pool->login_ready && pool->waiting.first != 0)
        pgbouncer_client_close(world, id, pool->waiting.first, error, NULL);
    pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "login failed");
}

static void login_step(struct world *world, uint32_t id, uint32_t slot,
                       const struct message *response)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    struct pgbouncer_server *server = pgbouncer_server(world, id, slot);
    enum sql_login login = sql_login_step(world, server->socket, id, response);
    if (login == SQL_LOGIN_REFUSED)
        handle_login_refused(world, id, slot,
                             response->type == SQL_ERROR ? (enum sql_error)response->sql.error
                                                         : SQL_CONNECTION_LOST);
    if (login != SQL_LOGIN_DONE)
        return;
    server->pid = (uint32_t)response->sql.key;
    pool->login_failed = 0;
    pool->login_ready = 1;
    pgbouncer_server_set_state(world, id, slot, SERVER_TESTED);
    pgbouncer_server_release(world, id, slot);
}

/* --- Lending connections ---------------------------------------------------------------------- */

/* Returns true if the connection should be closed now for its age. The closes are spread out, so
 * that the whole pool does not reconnect at once. */
static bool claim_lifetime_close(struct world *world, uint32_t id, uint32_t slot)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    uint64_t lifetime_ns = parameter_get(world, id, PGBOUNCER_LIFETIME);
    if (world->now_ns - pgbouncer_server(world, id, slot)->connected_ns < lifetime_ns ||
        world->now_ns - pool->retired_ns <
            lifetime_ns / parameter_get(world, id, PGBOUNCER_POOL_SIZE))
        return false;
    pool->retired_ns = world->now_ns;
    return true;
}

void pgbouncer_server_test(struct world *world, uint32_t id, uint32_t slot,
                           enum sql_type type_to_send)
{
    const struct message message = sql_message(SQL_POSTGRES, type_to_send);
    pgbouncer_server_set_state(world, id, slot, SERVER_TESTED);
    pgbouncer_server(world, id, slot)->pending_queries = 1;
    if (!tcp_send(world, pgbouncer_server(world, id, slot)->socket, id, &message))
        pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "test query failed");
}

/* Only session mode clears the state that a client has left on the connection
 * (server_reset_query). */
void pgbouncer_server_release(struct world *world, uint32_t id, uint32_t slot)
{
    struct pgbouncer_server *server = pgbouncer_server(world, id, slot);
    bool was_active = server->state == SERVER_ACTIVE;
    if (server->client != 0)
        pgbouncer_client(world, id, server->client)->server = 0;
    server->client = 0;
    if (was_active && claim_lifetime_close(world, id, slot))
        pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "server lifetime over");
    else if (server->obsolete)
        pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "close_needed");
    else if (was_active && parameter_get(world, id, PGBOUNCER_POOL_MODE) == PGBOUNCER_SESSION)
        pgbouncer_server_test(world, id, slot, SQL_RESET);
    else
        pgbouncer_server_set_state(world, id, slot, SERVER_IDLE);
}

static void handle_server_response(struct world *world, uint32_t id, uint32_t slot,
                                   const struct message *response)
{
    struct pgbouncer_server *server = pgbouncer_server(world, id, slot);
    uint64_t mode = parameter_get(world, id, PGBOUNCER_POOL_MODE);
    bool fatal = (response->flags & SQL_FATAL) != 0;
    if (!fatal) {
        server->pending_queries -= server->pending_queries != 0;
        server->in_transaction = (response->flags & SQL_IN_TRANSACTION) != 0;
    }
    if (!fatal && server->in_transaction && mode == PGBOUNCER_STATEMENT) {
        pgbouncer_server_close(world, id, slot, SQL_STATEMENT_POOLING,
                               "transaction blocks not allowed in statement pooling mode");
        return;
    }
    if (server->client != 0)
        tcp_send(world, pgbouncer_client(world, id, server->client)->socket, id, response);
    if (fatal)
        pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "server conn crashed?");
    else if (server->pending_queries == 0 && !server->in_transaction &&
             (server->client == 0 || mode != PGBOUNCER_SESSION))
        pgbouncer_server_release(world, id, slot);
}

void pgbouncer_server_on_socket(struct world *world, uint32_t id, uint32_t slot,
                                enum socket_event event)
{
    struct pgbouncer_server *server = pgbouncer_server(world, id, slot);
    struct message response;
    if (event == SOCKET_CONNECTED) {
        pgbouncer_log(world, id, 'S', slot, "new connection to server");
        sql_login_begin(world, server->socket, id);
    } else if (event == SOCKET_FAILED) {
        pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "connect failed");
    } else if (event == SOCKET_CLOSED || event == SOCKET_RESET) {
        pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, "server conn crashed?");
    }
    while (event == SOCKET_READABLE && server->socket != 0 &&
           tcp_receive(world, server->socket, id, &response)) {
        server->last_received_ns = world->now_ns;
        if (server->state == SERVER_LOGIN)
            login_step(world, id, slot, &response);
        else
            handle_server_response(world, id, slot, &response);
    }
}

/* --- Periodic maintenance --------------------------------------------------------------------- */

/* Returns the reason to close an unused connection now, or NULL to keep it. */
static const char *server_close_reason(struct world *world, uint32_t id, uint32_t slot)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    const struct pgbouncer_server *server = pgbouncer_server(world, id, slot);
    uint64_t timeout_ns = parameter_get(world, id, PGBOUNCER_IDLE_TIMEOUT);
    if (server->obsolete)
        return "database configuration changed";
    if (pool->paused)
        return "pause mode";
    if (timeout_ns != 0 && world->now_ns - server->last_received_ns > timeout_ns &&
        pgbouncer_connected_count(pool) > parameter_get(world, id, PGBOUNCER_MIN_POOL_SIZE))
        return "server idle timeout";
    if (claim_lifetime_close(world, id, slot))
        return "server lifetime over";
    return pgbouncer_connected_count(pool) > parameter_get(world, id, PGBOUNCER_POOL_SIZE) +
                                                 parameter_get(world, id, PGBOUNCER_RESERVE_SIZE)
               ? "too many servers in the pool"
               : NULL;
}

static void check_unused_servers(struct world *world, uint32_t id, enum pgbouncer_state state)
{
    for (uint32_t slot = pgbouncer_pool(world, id)->lists[state].last, next; slot != 0;
         slot = next) {
        const struct pgbouncer_server *server = pgbouncer_server(world, id, slot);
        const char *reason = server_close_reason(world, id, slot);
        next = server->links[ROW_BEFORE];
        if (reason != NULL)
            pgbouncer_server_close(world, id, slot, SQL_NO_ERROR, reason);
        else if (state == SERVER_IDLE && world->now_ns - server->last_received_ns >
                                             parameter_get(world, id, PGBOUNCER_CHECK_DELAY))
            pgbouncer_server_set_state(world, id, slot, SERVER_USED);
    }
}

void pgbouncer_servers_maintain(struct world *world, uint32_t id)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    uint64_t timeout_ns = parameter_get(world, id, PGBOUNCER_CONNECT_TIMEOUT);
    uint32_t connecting = pool->lists[SERVER_LOGIN].first;
    check_unused_servers(world, id, SERVER_USED);
    check_unused_servers(world, id, SERVER_IDLE);
    if (connecting != 0 && timeout_ns != 0 && world->now_ns - pool->connect_ns > timeout_ns)
        pgbouncer_server_close(world, id, connecting, SQL_NO_ERROR, "connect timeout");
    if (!pool->paused && pool->client_count != 0 &&
        pgbouncer_connected_count(pool) < parameter_get(world, id, PGBOUNCER_MIN_POOL_SIZE))
        pgbouncer_server_launch(world, id);
}

void pgbouncer_servers_retire(struct world *world, uint32_t id)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    for (unsigned state = 0; state < SERVER_STATES; state++)
        for (uint32_t slot = pool->lists[state].first; slot != 0;
             slot = pgbouncer_server(world, id, slot)->links[ROW_AFTER])
            pgbouncer_server(world, id, slot)->obsolete = 1;
    pgbouncer_servers_maintain(world, id);
}
