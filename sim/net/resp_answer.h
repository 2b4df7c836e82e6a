/*
 * Stores the bytes of a RESP_ANSWER. Most replies are as short as "+OK" or ":17" and are inlined in
 * the message, because a payload would be allocated, copied and freed on every hop.
 */
#ifndef SIM_NET_RESP_ANSWER_H
#define SIM_NET_RESP_ANSWER_H

#include <string.h>

#include "sim/net/payload.h"
#include "sim/net/resp.h"

static inline bool resp_reply_is_inline(const struct message *reply)
{
    return reply->type == RESP_ANSWER && reply->bytes != 0 &&
           reply->bytes <= sizeof reply->reply.unused;
}

/* Copies as many bytes from `at` as the reply's size says. If the region is full, the reply has
 * no content. */
static inline void resp_reply_write(struct world *world, struct message *reply, const char *at)
{
    void *to = resp_reply_is_inline(reply) ? &reply->reply.unused
                                           : payload_write(world, reply, reply->bytes);
    if (to != NULL)
        memcpy(to, at, reply->bytes);
}

/* Returns the reply's bytes, which are valid as long as the message is, or NULL if it has no
 * content. */
static inline const char *resp_reply_content(const struct world *world, const struct message *reply)
{
    return reply->payload == 0 && resp_reply_is_inline(reply) ? (const char *)&reply->reply.unused
                                                              : payload_of(world, reply);
}

#endif
