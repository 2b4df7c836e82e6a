/*
 * TLS: bytes of the handshake's messages and of records, what the messages are called.
 */
#include "sim/net/tls.h"

#include "sim/net/protocol.h"

#define RECORD_DATA_BYTES 16384u

/* 1.3: header 5, type 1, tag 16.  1.2: header 5, nonce 8, tag 16. */
static uint32_t record_head_bytes(enum tls_version version)
{
    return version == TLS_1_3 ? 22 : version == TLS_1_2 ? 29 : 0;
}

uint32_t tls_bytes(enum tls_type type, enum tls_version version, bool resumed)
{
    switch (type) {
    case TLS_CLIENT_HELLO:
        return resumed ? 522 : 517;
    case TLS_SERVER_HELLO:
        if (version == TLS_1_3)
            return resumed ? 245 : 777;
        return resumed ? 141 : 649;
    case TLS_CLIENT_FINISHED:
        if (version == TLS_1_3)
            return 80;
        return resumed ? 51 : 93;
    case TLS_SERVER_FINISHED:
        return 51;
    case TLS_TICKET:
        return 295;
    default:
        return record_head_bytes(version) + 2; /* an alert */
    }
}

uint64_t tls_record_bytes(enum tls_version version, uint64_t bytes)
{
    uint64_t records = (bytes + RECORD_DATA_BYTES - 1) / RECORD_DATA_BYTES;
    return bytes + records * record_head_bytes(version);
}

uint64_t tls_data_bytes(enum tls_version version, uint64_t bytes)
{
    uint64_t record = RECORD_DATA_BYTES + record_head_bytes(version);
    return bytes - (bytes + record - 1) / record * record_head_bytes(version);
}

/* --- for people: nobody can read what stands on the wire -------------------------------------- */

static const struct message_row tls_rows[] = {
    [TLS_CLIENT_HELLO & 0xff] = {"ClientHello", MESSAGE_IS_REQUEST, NULL, NULL, NULL},
    [TLS_SERVER_HELLO & 0xff] = {"ServerHello", MESSAGE_IS_RESPONSE, NULL, NULL, NULL},
    [TLS_CLIENT_FINISHED & 0xff] = {"Finished", MESSAGE_IS_REQUEST, NULL, NULL, NULL},
    [TLS_SERVER_FINISHED & 0xff] = {"Finished", MESSAGE_IS_RESPONSE, NULL, NULL, NULL},
    [TLS_TICKET & 0xff] = {"Ticket", MESSAGE_IS_RESPONSE, NULL, NULL, NULL},
    [TLS_CLOSE_NOTIFY & 0xff] = {"close_notify", MESSAGE_EITHER, NULL, NULL, NULL},
};

const struct protocol tls_protocol = {PROTOCOL_TLS, false, sizeof tls_rows / sizeof tls_rows[0],
                                      tls_rows};
