/* Builds the commands and the keys of Spring Session.  See resp_session.h. */
#include "sim/net/resp_session.h"

#include <string.h>

#include "sim/net/slot.h"

/* These are the sizes of the arguments after the key. */
#define TIMESTAMP_BYTES   13u
#define ACCESS_TIME_BYTES 36u
#define METADATA_BYTES    150u

const char *resp_session_command_name(uint16_t type)
{
    static const char *const names[] = {"HGETALL", "EXISTS", "HMSET", "PEXPIREAT"};
    assert(resp_is_session_command(type));
    return names[type - RESP_SESSION_HGETALL];
}

/* The UUID looks random. Its 16 first digits are a permutation of the ID, so keys never collide. */
void resp_session_key(uint64_t id, char key[RESP_SESSION_KEY_BYTES])
{
    static const char pattern[] = RESP_SESSION_PREFIX "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx";
    static_assert(sizeof pattern == RESP_SESSION_KEY_BYTES, "a UUID has 36 characters");
    memcpy(key, pattern, sizeof pattern);
    unsigned digit = 0;
    for (char *at = key + strlen(RESP_SESSION_PREFIX); *at != 0; at++) {
        if (*at != 'x')
            continue;
        if (digit % 16 == 0)
            id = (id ^ id >> 32) * 0xbf58476d1ce4e5b9u;
        *at = "0123456789abcdef"[id >> (60 - digit++ % 16 * 4) & 15];
    }
}

uint32_t resp_session_slot(uint64_t id)
{
    char key[RESP_SESSION_KEY_BYTES];
    resp_session_key(id, key);
    return slot_of(key, sizeof key - 1);
}

static uint32_t word_bytes(size_t length)
{
    return resp_answer_bytes(RESP_OK, length);
}

struct message resp_session_message(enum resp_type type, uint64_t id, uint64_t timeout_s,
                                    uint64_t time_ms)
{
    uint32_t bytes = 4 + word_bytes(strlen(resp_session_command_name((uint16_t)type))) +
                     word_bytes(RESP_SESSION_KEY_BYTES - 1);
    if (type == RESP_SESSION_PEXPIREAT)
        bytes += word_bytes(TIMESTAMP_BYTES);
    else if (type == RESP_SESSION_HMSET && timeout_s != 0)
        bytes += word_bytes(METADATA_BYTES + RESP_SESSION_DATA_BYTES);
    else if (type == RESP_SESSION_HMSET)
        bytes += word_bytes(ACCESS_TIME_BYTES);
    return (struct message){.bytes = bytes,
                            .type = (uint16_t)type,
                            .session = {.id = id, .timeout_s = timeout_s, .time_ms = time_ms}};
}
