/*
 * The HTTP client of `curl`. It runs a copy of the world, in which its requests take the same path
 * as those of simulated users. The original keeps its clock and its state, and gets only the log
 * lines that name a request.
 */
#ifndef SIM_SHELL_TOOLS_HTTP_CLIENT_H
#define SIM_SHELL_TOOLS_HTTP_CLIENT_H

#include "sim/net/shell_request.h"
#include "sim/net/tls.h"
#include "sim/shell_tools/internal.h"

enum http_result {
    HTTP_DONE,
    HTTP_FAILED,      /* The connection has ended, and its `failure` says why. */
    HTTP_TIMED_OUT,   /* The caller's deadline has passed. */
    HTTP_INTERRUPTED, /* The wait is longer than a user would accept, or than the lab can run. */
};

struct http_client_connection {
    char host[NAME_BYTES];
    uint64_t port;
    unsigned number;
    uint32_t address;
    uint32_t socket; /* This is 0 once the connection is closed. */
    uint32_t listener;
    enum tls_version tls;
    bool is_ready, has_response;
    enum tcp_failure failure; /* TCP_FINE stands for an orderly close. */
    struct message response;  /* This is the latest piece, or zero before the first. */
};

struct http_client {
    struct world *world; /* The copy. */
    struct outside outside;
    uint32_t machine;
    uint64_t last_event; /* The copy stops when it has fired this many events. */
    /* Later URLs of the command reuse these. */
    struct http_client_connection connections[COMMAND_WORDS];
    unsigned connection_count;
    struct shell_request request;
    uint32_t request_id;
    name_id outcome; /* How the responder's route ended, or NAME_NONE. */
};

/* Returns false and sets the error if there is no memory for the copy. */
bool http_client_open(struct http_client *client, const struct shell_run *run);
void http_client_close(struct http_client *client);

/* Returns an open connection to the host, or else a new one that is not connected yet. */
struct http_client_connection *http_client_find(struct http_client *client, const char *host,
                                                uint64_t port);
/* Connects, and completes the TLS handshake if the connection has `tls`. A deadline is a time of
 * the copy, or TIME_NEVER. */
enum http_result http_client_connect(struct http_client *client,
                                     struct http_client_connection *connection,
                                     const struct shell_host *host, uint64_t port,
                                     uint64_t deadline_ns);
/* Sends a request and waits for the whole response. */
enum http_result http_client_request(struct http_client *client,
                                     struct http_client_connection *connection, const char *method,
                                     const struct request_text *text, uint64_t deadline_ns);
/* Closes the connection unless it can be reused, and writes the request to the original's logs. */
void http_client_finish(struct http_client *client, struct http_client_connection *connection,
                        uint64_t body_bytes);

/* --- http_page.c ------------------------------------------------------------------------------ */

#define HTTP_PAGE_BYTES 320
struct http_page {
    char headers[HTTP_PAGE_BYTES], body[HTTP_PAGE_BYTES];
    bool announces_close;
};
void http_page_render(struct http_page *page, const struct http_client *client,
                      const struct http_client_connection *connection);

#endif
