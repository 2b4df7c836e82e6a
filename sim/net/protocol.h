/*
 * Describes protocols for display and packet captures. Each protocol has a table with one row per
 * message type.
 *
 * A kind lists the protocols that it uses (struct kind.protocols). The packet view and the capture
 * read these tables, so a new protocol needs only its messages and one table.
 */
#ifndef SIM_NET_PROTOCOL_H
#define SIM_NET_PROTOCOL_H

#include "sim/engine/text.h"
#include "sim/net/message.h"

/* A message's bytes on the wire: a head, a repeated four-byte filler, and a tail. */
struct spelling {
    struct text head;
    char fill[4];
    const char *tail;
};

/* Which side sends the message: the side that opened the connection, the other side, or either. */
enum message_direction { MESSAGE_IS_REQUEST, MESSAGE_IS_RESPONSE, MESSAGE_EITHER };

struct message_row {
    const char *name; /* "SET", "101 Switching Protocols" */
    enum message_direction direction;
    /* appends details such as " k:17"; may be NULL */
    void (*append_details)(struct text *text, const struct message *message);
    void (*serialize)(struct spelling *to, const struct message *message, const char *wire);
    const char *wire; /* text passed to `serialize` */
};

struct protocol {
    enum protocol_id id;
    bool shows_size;                /* Descriptions of responses include their size. */
    uint16_t count;                 /* number of rows */
    const struct message_row *rows; /* indexed by the type's lower byte */
};

/* Returns NULL if no kind uses the protocol. */
const struct protocol *protocol_find(enum protocol_id id);
const struct message_row *message_row_of(const struct message *message);

/* Appends a short description, such as "SET k:17" or "200 452 B". */
void message_words(struct text *text, const struct message *message);
/* Produces the message's bytes on the wire. `to` must have an empty head. Binary content is
 * filled with dots. */
void message_serialize(struct spelling *to, const struct message *message);
void wire_format_fill(struct spelling *to, char letter);

extern const struct protocol resp_protocol, replication_protocol, sentinel_protocol;
extern const struct protocol http_protocol, tls_protocol, ws_protocol, position_protocol;

/* Spells a message that has no variable parts. */
void spelling_write_wire(struct spelling *to, const struct message *message, const char *wire);

void message_append_size(struct text *text, const struct message *message);

#endif
