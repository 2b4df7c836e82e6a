/*
 * Implements the server's side of the TLS handshake. A session is resumed only if this same process
 * issued it, because each process has its own ticket keys, as nginx does without
 * ssl_session_ticket_key.
 */
#include "sim/net/tls_server.h"

static void send_handshake_message(struct world *world, uint32_t socket, uint32_t component,
                                   const struct tls_side *tls, enum tls_type type, uint64_t session,
                                   uint64_t http)
{
    enum tls_version version = (enum tls_version)tls->version;
    struct message message = {.bytes = tls_bytes(type, version, tls->resumed),
                              .type = (uint16_t)type,
                              .flags = tls->version,
                              .tls = {.session = session, .http = http}};
    tcp_send(world, socket, component, &message);
}

static uint64_t current_session_id(const struct world *world, uint32_t component)
{
    return tls_session(component, component_at(world, component)->life);
}

/* Responds to a ClientHello with the TLS and HTTP (ALPN) versions that both sides support. */
static void handle_client_hello(struct world *world, uint32_t socket, uint32_t component,
                                enum http_version max_http, struct tls_side *tls,
                                const struct message *hello)
{
    enum tls_version offered = (enum tls_version)hello->flags;
    tls->version = (uint16_t)tls_common(offered, (enum tls_version)tls->version);
    tls->resumed = hello->tls.session == current_session_id(world, component);
    enum http_version negotiated = http_common((enum http_version)hello->tls.http, max_http);
    send_handshake_message(world, socket, component, tls, TLS_SERVER_HELLO, tls->resumed,
                           (uint64_t)negotiated);
    /* Early data comes before the client's Finished; RFC 8446 2.3. */
    if (tls->version == TLS_1_3 && tls->resumed)
        tls->secure = true;
}

static void handle_client_finished(struct world *world, uint32_t socket, uint32_t component,
                                   struct tls_side *tls)
{
    if (tls->version == TLS_1_3)
        for (unsigned i = 0; i < TLS_TICKETS; i++)
            send_handshake_message(world, socket, component, tls, TLS_TICKET,
                                   current_session_id(world, component), 0);
    else if (!tls->resumed)
        send_handshake_message(world, socket, component, tls, TLS_SERVER_FINISHED,
                               current_session_id(world, component), 0);
    tls->secure = true;
}

bool tls_side_receive(struct world *world, uint32_t socket, uint32_t component,
                      enum http_version max_http, struct tls_side *tls,
                      const struct message *message)
{
    if (message->type == TLS_CLOSE_NOTIFY)
        return true; /* The FIN follows. */
    if (!tls->secure && tls->version != TLS_NO && message->type == TLS_CLIENT_HELLO)
        handle_client_hello(world, socket, component, max_http, tls, message);
    else if (tls->version != TLS_NO && message->type == TLS_CLIENT_FINISHED)
        handle_client_finished(world, socket, component, tls);
    else
        return false;
    return true;
}

bool tls_side_send(struct world *world, uint32_t socket, uint32_t component,
                   enum tls_version version, const struct message *message, bool is_last)
{
    struct message record = *message;
    struct message notify = {.bytes = tls_bytes(TLS_CLOSE_NOTIFY, version, false),
                             .type = TLS_CLOSE_NOTIFY,
                             .flags = (uint16_t)version};
    record.bytes = (uint32_t)tls_record_bytes(version, message->bytes);
    if (!is_last)
        return tcp_send(world, socket, component, &record);
    if (version == TLS_NO)
        return tcp_send_last(world, socket, component, &record);
    if (!tcp_send_more(world, socket, component, &record))
        return false;
    if (!tcp_send_last(world, socket, component, &notify))
        tcp_close(world, socket, component); /* The message filled the send buffer. */
    return true;
}
