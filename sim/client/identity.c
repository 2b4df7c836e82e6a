/* Draws the key and the route of a client's request.  See identity.h. */
#include "sim/client/client.h"

#include <string.h>

#include "sim/ledger/anomalies.h"
#include "sim/ledger/ledger.h"

#define DECAY_PER_THOUSANDTH UINT64_C(4291991283) /* 2^-0.001, with 32 fraction bits */
#define LOG_BITS             20u
#define LOG2_E               UINT64_C(1512775) /* with LOG_BITS fraction bits */
#define OCTAVES              40u               /* `keys=` is below 2^40. */

__extension__ typedef unsigned __int128 uint128;

void workload_configure(struct world *world, uint32_t id)
{
    struct workload *workload = &client_of(world, id)->workload;
    workload->mix = route_mix_of(world, id);
    workload->decay = UINT64_C(1) << 32;
    for (uint64_t i = parameter_get(world, id, CLIENT_SKEW); i > 0; i--)
        workload->decay = workload->decay * DECAY_PER_THOUSANDTH >> 32;
}

/* Returns log2(key) - octave with LOG_BITS fraction bits.  Each squaring yields one more bit. */
static uint64_t log2_fraction(uint64_t key, unsigned octave)
{
    uint64_t mantissa = key << (63 - octave) >> 32, log = 0;
    for (unsigned i = 0; i < LOG_BITS; i++) {
        mantissa = mantissa * mantissa >> 31;
        log = log << 1 | mantissa >> 32;
        mantissa >>= mantissa >> 32;
    }
    return log;
}

/* Draws k from 1 to `keys` with the weight 1/k^skew.  Rejection sampling needs no table for 10^12
 * keys: all keys from 2^j to 2^(j+1)-1 are proposed with the weight of 2^j, and k is accepted with
 * the probability (2^j/k)^skew, which is more than a quarter. */
static uint64_t zipf_draw(struct stream *stream, uint64_t keys, uint64_t skew, uint64_t decay)
{
    uint64_t cumulative_weights[OCTAVES], sizes[OCTAVES], total = 0, weight = UINT64_C(1) << 23;
    for (unsigned octave = 0; keys >> octave != 0; octave++) {
        const uint64_t first = UINT64_C(1) << octave;
        sizes[octave] = keys - first < first ? keys - first + 1 : first;
        total += (uint64_t)((uint128)weight * sizes[octave] >> octave);
        cumulative_weights[octave] = total;
        weight = (uint64_t)((uint128)weight * decay >> 31);
    }
    for (;;) {
        unsigned octave = 0;
        for (uint64_t sample = stream_below(stream, total);
             keys >> octave > 1 && sample >= cumulative_weights[octave];)
            octave++;
        const uint64_t key = (UINT64_C(1) << octave) + stream_below(stream, sizes[octave]);
        if (stream_exponential(stream, LOG2_E) * FACTOR_ONE >= skew * log2_fraction(key, octave))
            return key;
    }
}

/* Returns a key from 1 to `keys=`, or 0 with keys=unique or oldest. */
static uint64_t draw_key(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    const uint64_t keys = parameter_get(world, id, CLIENT_KEYS);
    const uint64_t skew = parameter_get(world, id, CLIENT_SKEW);
    if (keys == CLIENT_KEYS_UNIQUE || keys == CLIENT_KEYS_OLDEST)
        return 0;
    return skew == 0 ? 1 + stream_below(&c->keys, keys)
                     : zipf_draw(&c->keys, keys, skew, c->workload.decay);
}

/* Returns whether `writer` sets unique keys where the client `id` deletes them. */
static bool is_producer_for(const struct world *world, uint32_t writer, uint32_t id)
{
    return writer != 0 && component_at(world, writer)->kind == KIND_CLIENT &&
           parameter_get(world, writer, CLIENT_OP) == CLIENT_SET &&
           parameter_get(world, writer, CLIENT_KEYS) == CLIENT_KEYS_UNIQUE &&
           parameter_get(world, writer, CLIENT_KEY_OFFSET) ==
               parameter_get(world, id, CLIENT_KEY_OFFSET) &&
           strcmp(parameter_text(world, writer, CLIENT_TO), parameter_text(world, id, CLIENT_TO)) ==
               0;
}

/* Returns the oldest unique key that is still stored; such a key is the number of its write. If
 * there is none, the result is `own_write`, which names no key, so the DEL finds nothing. */
static COLD uint64_t find_oldest_key(struct world *world, uint32_t id, uint64_t own_write)
{
    struct workload *workload = &client_of(world, id)->workload;
    struct ledger_life record;
    for (; workload->last_dequeued_write + 1 < own_write; workload->last_dequeued_write++) {
        if (!ledger_of(world, workload->last_dequeued_write + 1, &record) ||
            !is_producer_for(world, record.client, id))
            continue;
        if (record.outcome == LEDGER_OPEN || record.state == WRITE_THERE ||
            record.state == WRITE_AWAY)
            return workload->last_dequeued_write + 1;
    }
    return own_write;
}

void request_identify(struct world *world, uint32_t id, struct request *request)
{
    struct client *c = client_of(world, id);
    const uint64_t key = draw_key(world, id);
    if (request->type == HTTP_REQUEST) {
        request->key = c->sent;
        request->id = request_new(world, id, key, request->person);
        if (c->workload.mix.count != 0)
            request->route = route_mix_draw(&c->workload.mix, &c->workload.routes);
        return;
    }
    /* The other protocols number keys from 0. With unique keys, a read picks the number of an
     * earlier write. */
    if (key != 0)
        request->key = key - 1;
    else if (parameter_get(world, id, CLIENT_KEYS) == CLIENT_KEYS_OLDEST)
        request->key = find_oldest_key(world, id, request->write);
    else if (request->write != 0)
        request->key = request->write;
    else if (c->asking.is_disposable)
        request->key = c->sent;
    else
        request->key = 1 + stream_below(&c->keys, world->writes);
    request->key += c->asking.key_offset;
    if ((c->publishes || c->produces) && requests_are_tracked(world)) {
        request->id = request_new(world, id, key, 0);
        request_register_write(world, request->write, (struct origin){.request = request->id}, 0);
    }
}

void request_trace_attempt(const struct world *world, const struct request *request,
                           unsigned refusal)
{
    if (request_is_traced(world, request->id))
        request_trace(world, &(struct request_event){.kind = REQUEST_ATTEMPT_ENDED,
                                                     .origin = {.request = request->id},
                                                     .process = request->client,
                                                     .value = refusal});
}
