/*
 * What messages look like on the wire: as their protocols spell them, or the head of a TLS record.
 */
#include <string.h>

#include "lab/output/export/pcap.h"
#include "sim/net/protocol.h"
#include "sim/net/tls.h"

#define HEAD_BYTES 1024

/* A record's head and what nobody can read: RFC 8446 5.1. */
static void secret_fill(uint8_t *to, const struct pcap_piece *piece)
{
    uint32_t type = piece->message.type, length = piece->message.bytes - 5;
    bool shakes = type >= TLS_CLIENT_HELLO && type <= TLS_SERVER_FINISHED;
    const uint8_t head[5] = {shakes ? 22 : 23, 3, 3, (uint8_t)(length >> 8), (uint8_t)length};
    for (uint32_t i = 0; i < piece->bytes; i++) {
        uint32_t at = piece->offset + i;
        to[i] = at < sizeof head ? head[at] : (uint8_t)((at + type) * 0x9E3779B1u >> 24);
    }
}

void pcap_payload(uint8_t *to, const struct pcap_piece *piece)
{
    char head[HEAD_BYTES];
    struct spelling spelling = {.head = TEXT(head)};
    if (piece->secret || message_protocol(&piece->message) == PROTOCOL_TLS) {
        secret_fill(to, piece);
        return;
    }
    text_clear(&spelling.head);
    message_serialize(&spelling, &piece->message);
    uint32_t tail = (uint32_t)strlen(spelling.tail), used = (uint32_t)spelling.head.used;
    for (uint32_t i = 0; i < piece->bytes; i++) {
        uint32_t at = piece->offset + i;
        if (at + tail >= piece->message.bytes)
            to[i] = (uint8_t)spelling.tail[at + tail - piece->message.bytes];
        else
            to[i] = (uint8_t)(at < used ? head[at] : spelling.fill[(at - used) % 4]);
    }
}
