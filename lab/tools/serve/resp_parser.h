/*
 * Parses the bytes that an app writes to a Redis port into complete requests, which are either RESP
 * arrays of strings or inline commands with quoting. The rules and error messages are those of
 * Redis 7.0.
 *
 * Input may arrive in chunks of any size. The parser is incremental and buffers only the current,
 * incomplete request.
 */
#ifndef LAB_TOOLS_SERVE_RESP_PARSER_H
#define LAB_TOOLS_SERVE_RESP_PARSER_H

#include <stddef.h>
#include <stdint.h>

#define REQUEST_BYTES_MAX (1u << 20)

enum resp_parser_result {
    RESP_PARSER_MORE,    /* The chunk has been consumed and more input is needed. */
    RESP_PARSER_REQUEST, /* `packed_args` holds one request. */
    /* `error` holds the message that Redis sends before it closes the connection. */
    RESP_PARSER_ERROR,
    /* An HTTP request, as a web page would send it. The connection is closed without a response. */
    RESP_PARSER_HTTP
};

/* Parser state. Zero it when a connection opens. */
struct resp_parser {
    char *packed_args; /* Packed arguments (see sim/net/redis_string.h). */
    uint32_t bytes, capacity;
    uint32_t wire_bytes; /* Size of the request as the app sent it. */
    const char *error;
    char error_buffer[40]; /* Buffer for an error message that quotes a character of the input. */

    char *line; /* The start of a line whose end has not arrived yet. */
    uint32_t line_bytes, line_capacity;
    uint32_t multibulk_remaining; /* Number of array elements still to be read. */
    /* Remaining bytes of the current argument, including its CRLF, or 0 between arguments. */
    uint32_t bulk_remaining;
    bool is_complete;  /* `packed_args` has been returned to the caller. */
    bool is_oversized; /* The request exceeds REQUEST_BYTES_MAX, so its bytes are skipped. */
    bool no_memory;
};

/* Parses from *at and advances *at past the consumed bytes. The result is valid until the next
 * call. An oversized request is replaced by OVERSIZED_COMMAND, so that its error is returned in the
 * right order, even inside a transaction. */
enum resp_parser_result resp_parser_next(struct resp_parser *parser, const char **at,
                                         const char *end);
void resp_parser_release(struct resp_parser *parser);

#endif
