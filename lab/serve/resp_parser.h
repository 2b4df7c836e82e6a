/*
 * What an app writes to a Redis port, as whole requests: arrays of strings, or lines with quotes as
 * a person types them.  The rules and the words of errors are those of Redis 7.0.
 *
 * Bytes may come in pieces of any size; each is looked at once, and nothing is kept but the request
 * that is not whole yet.
 */
#ifndef LAB_SERVE_RESP_PARSER_H
#define LAB_SERVE_RESP_PARSER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define REQUEST_BYTES_MAX (1u << 20)

enum resp_parser_found {
    RESP_PARSER_MORE,    /* the piece is used up */
    RESP_PARSER_REQUEST, /* words: one request */
    RESP_PARSER_ERROR,   /* error: what Redis answers before it closes the connection */
    RESP_PARSER_FOREIGN  /* HTTP, as a web page would send it: closed without an answer */
};

/* Zeroed at the beginning of a connection. */
struct resp_parser {
    char *words; /* packed (sim/net/redis_string.h) */
    uint32_t bytes, room;
    uint32_t wire_bytes; /* of the request as the app wrote it */
    const char *error;
    char wrong[40]; /* an error with a letter of the app's in it */

    char *line; /* the beginning of a line whose end is still to come */
    uint32_t line_bytes, line_room;
    uint32_t arguments; /* of an array: still to come */
    uint32_t left;      /* bytes of the argument that comes, with its line end; 0: none does */
    bool whole;         /* `words` was handed out */
    bool long_one;      /* longer than REQUEST_BYTES_MAX: its bytes are passed over */
    bool no_memory;
};

/* Reads on at *at, and goes behind what it took.  What it found is valid until the next call.  A
 * request that is too long becomes one that no server knows, `SET of more than 1 MiB`: so its error
 * comes in its place, also in a transaction. */
enum resp_parser_found resp_parser_next(struct resp_parser *split, const char **at,
                                        const char *end);
void resp_parser_release(struct resp_parser *split);

#endif
