/*
 * Stores the bytes of a RESP_ANSWER. Most replies are as short as "+OK" or ":17" and are inlined in
 * the message, because a payload would be allocated, copied and freed on every hop.
 */
#ifndef SIM_NET_RESP_ANSWER_H
#define SIM_NET_RESP_ANSWER_H

#include <string.h>

#include "sim/net/payload.h"
#include "sim/net/resp.h"

static inline bool resp_answer_is_short(const struct message *answer)
{
    return answer->type == RESP_ANSWER && answer->bytes != 0 &&
           answer->bytes <= sizeof answer->reply.unused;
}

/* Copies as many bytes from `at` as the reply's size says. If the region is full, the reply has
 * no content. */
static inline void resp_answer_write(struct world *world, struct message *answer, const char *at)
{
    void *to = resp_answer_is_short(answer) ? &answer->reply.unused
                                            : payload_write(world, answer, answer->bytes);
    if (to != NULL)
        memcpy(to, at, answer->bytes);
}

/* Returns the reply's bytes, which are valid as long as the message is, or NULL if it has no
 * content. */
static inline const char *resp_answer_of(const struct world *world, const struct message *answer)
{
    return answer->payload == 0 && resp_answer_is_short(answer)
               ? (const char *)&answer->reply.unused
               : payload_of(world, answer);
}

#endif
