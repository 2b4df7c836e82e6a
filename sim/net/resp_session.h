/*
 * The commands with which Spring Session's RedisSessionRepository loads and saves a session.
 *
 * A message holds only the session's number, from which the key follows, so it needs no payload.
 * HGETALL and EXISTS get RESP_NIL if the session is missing.
 */
#ifndef SIM_NET_RESP_SESSION_H
#define SIM_NET_RESP_SESSION_H

#include "sim/net/resp.h"

#define RESP_SESSION_PREFIX "spring:session:sessions:"
/* The prefix is followed by a UUID. The size includes the NUL. */
#define RESP_SESSION_KEY_BYTES (sizeof RESP_SESSION_PREFIX + 36)
/* The app's own data in a session, which is about the size of a Spring Security context. */
#define RESP_SESSION_DATA_BYTES 900u

static inline bool resp_is_session_command(uint16_t type)
{
    return type >= RESP_SESSION_HGETALL && type <= RESP_SESSION_PEXPIREAT;
}

/* Returns the simple command whose rules for refusals, pauses and replicas apply to this one. */
static inline enum resp_type resp_session_admitted_as(uint16_t type)
{
    assert(resp_is_session_command(type));
    if (type == RESP_SESSION_HMSET)
        return RESP_SET;
    return type == RESP_SESSION_PEXPIREAT ? RESP_DEL : RESP_GET;
}

/* Returns the command's name, such as "HGETALL". */
const char *resp_session_command_name(uint16_t type);
void resp_session_key(uint64_t id, char key[RESP_SESSION_KEY_BYTES]);
uint32_t resp_session_slot(uint64_t id);
/* The arguments are the fields of message.session. */
struct message resp_session_message(enum resp_type type, uint64_t id, uint64_t timeout_s,
                                    uint64_t time_ms);

#endif
