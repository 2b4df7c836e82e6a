/* Builds the messages of routes' Redis commands.  See resp_step.h. */
#include "sim/net/resp_step.h"

#include <string.h>

struct message resp_step_message(struct world *world, const struct resp_step *step)
{
    /* As in Redis, only commands that can use more memory are refused at maxmemory. */
    static const uint16_t admitted_as[] = {
        [OPERATION_GET] = RESP_GET,      [OPERATION_SET] = RESP_SET,
        [OPERATION_SET_NX] = RESP_SET,   [OPERATION_INCR] = RESP_INCR,
        [OPERATION_DEL] = RESP_DEL,      [OPERATION_LOCK] = RESP_SET,
        [OPERATION_RENEW] = RESP_DEL,    [OPERATION_UNLOCK] = RESP_DEL,
        [OPERATION_INFO] = RESP_GET,     [OPERATION_EXPIRE] = RESP_DEL,
        [OPERATION_EXPIRE_NX] = RESP_DEL};
    /* Each word takes six bytes besides its text, and the array takes four. */
    uint32_t bytes = 4 + 9 + 6 + (uint32_t)strlen(step->key);
    if (step->operation != OPERATION_GET && step->operation != OPERATION_DEL &&
        step->operation != OPERATION_EXPIRE && step->operation != OPERATION_EXPIRE_NX)
        bytes += 6 + resp_digits((uint64_t)step->value);
    if (step->ttl_ms != 0)
        bytes += 8 + 6 + resp_digits(step->ttl_ms);
    struct message message = {
        .bytes = bytes, .type = RESP_STEP, .flags = admitted_as[step->operation]};
    struct resp_step *payload = payload_write(world, &message, sizeof *step);
    if (payload != NULL)
        *payload = *step;
    return message;
}
