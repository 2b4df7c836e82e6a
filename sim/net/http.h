/*
 * HTTP 1.0, 1.1, 2 and 3 as messages: which there are, how many bytes they take on the wire, and
 * which connections persist.
 *
 * Bytes are those of nginx 1.22 and of a client that writes no more than it must (TRUTH net.*).
 */
#ifndef SIM_NET_HTTP_H
#define SIM_NET_HTTP_H

#include "sim/net/tcp/tcp.h"

/* The choices of `http=`, in the order of the rows: a later one understands the earlier ones. */
enum http_version { HTTP_1_1, HTTP_1_0, HTTP_2, HTTP_3, HTTP_VERSIONS };
#define HTTP_VERSION_WORDS "1.1|1.0|2|3"

/* The choices of `connection-header=`. */
enum http_connection { HTTP_NO_HEADER, HTTP_KEEP_ALIVE, HTTP_CLOSE };

/* Types of messages. */
enum http_type {
    HTTP_REQUEST = PROTOCOL_HTTP << PROTOCOL_SHIFT,
    HTTP_RESPONSE, /* head and first piece */
    HTTP_BODY,     /* a further piece of it */
    HTTP_PREFACE,  /* h2: the client's preface and SETTINGS; the server's SETTINGS */
    HTTP_SETTINGS_ACK,
    HTTP_TYPES_END
};

/* Flags of a message: a version (enum http_version) in the lowest bits, and */
#define HTTP_VERSION_BITS  3u
#define HTTP_FLAG_CLOSE    4u   /* Connection: close */
#define HTTP_FLAG_KEEP     8u   /* Connection: keep-alive */
#define HTTP_FLAG_LAST     16u  /* the response ends with this piece */
#define HTTP_FLAG_HEALTH   32u  /* asks for the page of health checks, not for the usual one */
#define HTTP_FLAG_SESSION  64u  /* Set-Cookie: SESSION=...: the request was a login */
#define HTTP_FLAG_POST     128u /* of a request: to do it twice is not as to do it once */
#define HTTP_FLAG_ACTUATOR 256u /* With HTTP_FLAG_HEALTH: the check includes the dependencies. */
#define HTTP_FLAG_METRICS  512u /* With HTTP_FLAG_HEALTH: it asks for /actuator/prometheus. */

/* The size of every scraped page, about that of 30 metrics with their help texts.  It is fixed
 * because it decides the scrape's packets: a reworded or an added metric must not change results.
 */
#define HTTP_METRICS_BYTES 4096u

/* The flags of a health check for this path.  The path / is a normal request and has none. */
uint16_t http_path_flags(const char *path);

#define HTTP_SESSION_BYTES     66u  /* Cookie: SESSION= and 48 letters */
#define HTTP_SET_SESSION_BYTES 102u /* Set-Cookie: SESSION=...; Path=/; HttpOnly; SameSite=Lax */
/* What stands in the cookie after a request with this number was a login. */
static inline uint32_t http_login(uint64_t number)
{
    return (uint32_t)number + 1;
}

/* Cookie: SRV=...: which of a balancer's servers answered first, 1 to 255; 0 none.  In a request
 * the client's, in a response the Set-Cookie. */
#define HTTP_COOKIE_SHIFT 8u
static inline uint32_t http_cookie(const struct message *message)
{
    return (uint32_t)message->flags >> HTTP_COOKIE_SHIFT;
}
static inline void http_set_cookie(struct message *message, uint32_t cookie)
{
    message->flags = (uint16_t)((message->flags & ((1u << HTTP_COOKIE_SHIFT) - 1)) |
                                cookie << HTTP_COOKIE_SHIFT);
}

/* A request carries its id and the component of the route that it asks for, or 0 for the server's
 * own `route=`.  The receiver must check that the route has not been removed in the meantime. */
static inline void http_set_request(struct message *request, uint32_t id, uint32_t route)
{
    request->http.request = id;
    request->label = route;
}
#define HTTP_ROUTE_NONE UINT32_MAX /* A health check runs no route, even if its path is /. */
static inline uint32_t http_route(const struct message *request)
{
    return request->label;
}

/* An error response carries the number of the name under which the route failed, so that a caller
 * can raise the same error.  It is 0 in other responses, including a balancer's own errors. */
static inline void http_set_failure(struct message *response, uint32_t failure)
{
    response->label = failure;
}
static inline uint32_t http_failure(const struct message *response)
{
    return response->label;
}

static inline enum http_version http_version_of(const struct message *message)
{
    return (enum http_version)(message->flags & HTTP_VERSION_BITS);
}

/* What two that understand these versions speak with each other: the lower one. */
enum http_version http_common(enum http_version client, enum http_version server);

/* Many requests at a time on one connection, each a stream of its own. */
static inline bool http_has_streams(enum http_version version)
{
    return version == HTTP_2 || version == HTTP_3;
}

/* Does the connection stay open after this request, as far as the request says?  RFC 9112 9.3: 1.1
 * persists unless `close` is said, 1.0 closes unless `keep-alive` is said; h2 and h3 always
 * persist. */
bool http_persists(const struct message *request);

/* Bytes of a request; `first` on its connection (h2: the header table is empty). */
uint32_t http_request_bytes(enum http_version version, enum http_connection header, bool first);

/* Bytes of a response's head, and of the whole response (h2: with its frames). */
uint64_t http_response_bytes(enum http_version version, uint32_t status, uint64_t body_bytes,
                             bool persists);

/* A response is handed to the kernel in pieces of this many bytes at most, 45 whole segments;
 * frames of h2 (nginx http2_chunk_size) are smaller, so that streams take turns. */
#define HTTP_PIECE_BYTES 65160u
#define H2_FRAME_BYTES   8192u

#define H2_PREFACE_BYTES      64u
#define H2_SETTINGS_BYTES     49u
#define H2_SETTINGS_ACK_BYTES 9u
#define H2_STREAMS            128u /* nginx http2_max_concurrent_streams */

/* Body of an error's page: nginx's own, with its three digits and words. */
uint64_t http_error_body_bytes(uint32_t status);

#endif
