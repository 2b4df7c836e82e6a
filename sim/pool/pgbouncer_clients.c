/*
 * Handles PgBouncer's clients: their login, their queries, and their wait for a server connection.
 */
#include "sim/net/connector.h"
#include "sim/net/payload.h"
#include "sim/pool/pgbouncer.h"

#define PROOFS 2 /* SCRAM takes two proofs, as with PostgreSQL itself. */

static struct row_links links_of(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pgbouncer_client, links, pgbouncer_client(world, id, 1));
}

static void wait_begin(struct world *world, uint32_t id, uint32_t row)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    pgbouncer_client(world, id, row)->waits = 1;
    pgbouncer_client(world, id, row)->waits_ns = world->now_ns;
    row_list_put_last(links_of(world, id), &pool->waiting, row);
    pool->waiting_count++;
    payload_keep(world, &pgbouncer_client(world, id, row)->question);
}

static void wait_end(struct world *world, uint32_t id, uint32_t row)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    pgbouncer_client(world, id, row)->waits = 0;
    row_list_take_out(links_of(world, id), &pool->waiting, row);
    pool->waiting_count--;
    payload_drop(world, &pgbouncer_client(world, id, row)->question);
}

void pgbouncer_client_close(struct world *world, uint32_t id, uint32_t row, enum sql_error error,
                            const char *reason)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    const struct pgbouncer_client client = *pgbouncer_client(world, id, row);
    const struct message error_response = sql_error_message(SQL_POSTGRES, error, true);
    if (reason != NULL && error != SQL_FINE)
        pgbouncer_log_refusal(world, id, row, reason);
    else if (reason != NULL)
        pgbouncer_log_closing(world, id, 'C', row, reason);
    if (client.waits)
        wait_end(world, id, row);
    if (error != SQL_FINE)
        tcp_send(world, client.socket, id, &error_response);
    tcp_close(world, client.socket, id);
    rows_give(&world->region, &pool->clients, sizeof client, row);
    pool->client_count--;
    if (client.server == 0)
        return;
    struct pgbouncer_server *server = pgbouncer_server(world, id, client.server);
    server->client = 0;
    if (server->asked != 0 || server->in_transaction)
        pgbouncer_server_close(world, id, client.server, SQL_FINE,
                               "client disconnect while server was not ready");
    else
        pgbouncer_server_release(world, id, client.server);
}

void pgbouncer_accept(struct world *world, uint32_t id)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    for (uint32_t socket; (socket = tcp_accept(world, id)) != 0;) {
        uint32_t row = rows_take(&world->region, &pool->clients, sizeof(struct pgbouncer_client));
        if (row == 0) {
            tcp_abort(world, socket, id);
            return;
        }
        *pgbouncer_client(world, id, row) = (struct pgbouncer_client){
            .socket = socket, .serial = ++pool->serial, .connected_ns = world->now_ns};
        pool->client_count++;
        tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
        tcp_set_option(world, socket, id, TCP_OPTION_KEEPALIVE, 1);
        tcp_set_cookie(world, socket, id, (uint64_t)PGBOUNCER_CLIENT << 32 | row);
    }
}

/* --- Login ------------------------------------------------------------------------------------ */

static void welcome(struct world *world, uint32_t id, uint32_t row)
{
    struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    struct message ready = sql_message(SQL_POSTGRES, SQL_READY);
    ready.sql.key = (uint64_t)client->serial << 32 | row;
    client->welcomed = 1;
    tcp_send(world, client->socket, id, &ready);
}

/* PgBouncer handles the login itself, using what the database sent during the first server
 * login. */
static void login_step(struct world *world, uint32_t id, uint32_t row, const struct message *step)
{
    struct pgbouncer *bouncer = pgbouncer_of(world, id);
    struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    const struct message challenge = sql_message(SQL_POSTGRES, SQL_CHALLENGE);
    if (step->type != (client->proofs == 0 ? SQL_HELLO : SQL_PROOF)) {
        pgbouncer_client_close(world, id, row, SQL_FINE, "bad packet");
    } else if (step->type == SQL_HELLO &&
               bouncer->pool.client_count > parameter_get(world, id, PGBOUNCER_MAX_CLIENTS)) {
        bouncer->rejected++;
        pgbouncer_client_close(world, id, row, SQL_NO_MORE_CLIENTS,
                               "no more connections allowed (max_client_conn)");
    } else if (client->proofs++ < PROOFS) {
        tcp_send(world, client->socket, id, &challenge);
    } else if (bouncer->pool.welcome) {
        welcome(world, id, row);
    } else {
        wait_begin(world, id, row);
    }
}

/* --- Queries ---------------------------------------------------------------------------------- */

/* Forwards a cancel request, on a new connection, to the backend that currently serves the key's
 * client. */
static void forward_cancel_request(struct world *world, uint32_t id, uint64_t key)
{
    uint32_t row = (uint32_t)key;
    if (row == 0 || row > pgbouncer_pool(world, id)->clients.used)
        return;
    const struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    if (client->socket == 0 || client->serial != key >> 32 || client->server == 0)
        return;
    const struct pgbouncer_server *server = pgbouncer_server(world, id, client->server);
    uint32_t socket = connector_connect(world, id, server->to);
    if (socket != 0)
        tcp_set_cookie(world, socket, id, (uint64_t)PGBOUNCER_CANCEL << 32 | server->pid);
}

static void forward_client_query(struct world *world, uint32_t id, uint32_t row,
                                 const struct message *question)
{
    struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    if (client->server == 0) {
        client->server = pgbouncer_pool(world, id)->lists[SERVER_IDLE].first;
        pgbouncer_server_move(world, id, client->server, SERVER_ACTIVE);
        pgbouncer_server(world, id, client->server)->client = row;
    }
    struct pgbouncer_server *server = pgbouncer_server(world, id, client->server);
    pgbouncer_of(world, id)->transactions += server->asked == 0 && !server->in_transaction;
    pgbouncer_of(world, id)->queries++;
    server->asked++;
    if (!tcp_send(world, server->socket, id, question))
        pgbouncer_server_close(world, id, client->server, SQL_FINE, "server conn crashed?");
}

static void handle_client_query(struct world *world, uint32_t id, uint32_t row,
                                const struct message *question)
{
    struct pgbouncer *bouncer = pgbouncer_of(world, id);
    const struct pgbouncer_pool *pool = &bouncer->pool;
    struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    if (client->server != 0 ||
        (pool->counts[SERVER_IDLE] != 0 && pool->waiting_count == 0 && !pool->paused)) {
        forward_client_query(world, id, row, question);
    } else if (pool->login_failed && pgbouncer_connected(pool) == 0 && !pool->paused) {
        bouncer->login_failures++;
        pgbouncer_client_close(
            world, id, row, SQL_LOGIN_FAILING,
            "server login has been failing, try again later (server_login_retry)");
        pgbouncer_server_launch(world, id);
    } else {
        client->question = *question;
        wait_begin(world, id, row);
    }
}

/* PgBouncer does not read from a waiting client. */
static void client_read(struct world *world, uint32_t id, uint32_t row)
{
    const struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    struct message message;
    while (client->socket != 0 && !client->waits &&
           tcp_receive(world, client->socket, id, &message)) {
        if (message.type == SQL_CANCEL)
            forward_cancel_request(world, id, message.sql.key);
        else if (message.type == SQL_QUIT)
            pgbouncer_client_close(world, id, row, SQL_FINE, NULL);
        else if (!client->welcomed)
            login_step(world, id, row, &message);
        else
            handle_client_query(world, id, row, &message);
    }
    if (client->socket != 0 && !client->waits && client->ended)
        pgbouncer_client_close(world, id, row, SQL_FINE, "client unexpected eof");
}

void pgbouncer_client_serve(struct world *world, uint32_t id, uint32_t row)
{
    const struct pgbouncer_client *client = pgbouncer_client(world, id, row);
    wait_end(world, id, row);
    if (client->welcomed)
        forward_client_query(world, id, row, &client->question);
    else
        welcome(world, id, row);
    client_read(world, id, row);
}

void pgbouncer_client_socket(struct world *world, uint32_t id, uint32_t row, enum socket_event what)
{
    if (what == SOCKET_RESET) {
        pgbouncer_client_close(world, id, row, SQL_FINE, "client unexpected eof");
        return;
    }
    if (what == SOCKET_CLOSED)
        pgbouncer_client(world, id, row)->ended = 1;
    client_read(world, id, row);
}
