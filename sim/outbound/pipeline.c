/*
 * Sends the commands of a pipeline, matches their replies, and records their writes in the ledger.
 */
#include "sim/outbound/pipeline.h"

#include "sim/outbound/state.h"
#include "sim/net/payload.h"
#include "sim/net/resp.h"

struct pipeline_command {
    struct message message;
    struct origin source;
    uint64_t write; /* Its number in the ledger since it was last sent, or 0. */
};

struct pipeline {
    uint32_t count;
    uint32_t sent, received; /* These and the error belong to the current attempt. */
    uint16_t is_write;       /* The commands are writes, as with CALL_WRITES. */
    uint16_t refusal;        /* The enum refusal of the first error, or 0. */
    struct message error;
    uint64_t last_acked_write; /* The last acknowledged write of any attempt, or 0. */
    struct pipeline_command commands[];
};

static uint64_t pipeline_bytes(uint32_t count)
{
    return sizeof(struct pipeline) + (uint64_t)count * sizeof(struct pipeline_command);
}

static struct pipeline *pipeline_of(const struct world *world, const struct outgoing_call *call)
{
    return arena_at(&world->region, (ref)call->request.pipeline);
}

ref call_pipeline_create(struct world *world, uint32_t count)
{
    return arena_take(&world->region, pipeline_bytes(count));
}

void call_pipeline_add(struct world *world, ref pipeline, const struct call_request *command)
{
    struct pipeline *batch = arena_at(&world->region, pipeline);
    payload_keep(world, &command->message);
    batch->is_write = (command->flags & CALL_WRITES) != 0;
    batch->commands[batch->count++] =
        (struct pipeline_command){.message = command->message, .source = command->source};
}

void call_pipeline_start(struct world *world, uint32_t id, ref pipeline,
                         struct call_request request)
{
    request.flags = (uint16_t)((request.flags & ~CALL_WRITES) | CALL_PIPELINED);
    request.pipeline = pipeline;
    request.message = (struct message){0};
    call_start(world, id, &request);
}

void pipeline_send(struct world *world, uint32_t id, const struct outgoing_call *call,
                   uint32_t socket)
{
    struct pipeline *batch = pipeline_of(world, call);
    while (batch->sent < batch->count && tcp_writable(world, socket, id)) {
        struct pipeline_command *command = &batch->commands[batch->sent++];
        struct message message = command->message;
        if (batch->is_write) {
            message.command.write = command->write = ledger_write(world, id);
            request_register_write(world, command->write, command->source, call->request.effect);
            trace(world, id, TRACE_WRITE_SENT, command->write, message.command.key);
        }
        if (batch->sent < batch->count)
            tcp_send_more(world, socket, id, &message);
        else
            tcp_send(world, socket, id, &message);
    }
}

bool pipeline_receive(struct world *world, uint32_t id, const struct outgoing_call *call,
                      uint32_t peer, struct call_result *result)
{
    struct pipeline *batch = pipeline_of(world, call);
    if (message_protocol(&result->response) != PROTOCOL_RESP)
        return true; /* The peer is not a Redis server, so no further reply will come. */
    const uint64_t write = batch->commands[batch->received++].write;
    const unsigned refusal = resp_refusal((enum resp_type)result->response.type);
    result->peer = peer;
    if (refusal != 0 && batch->refusal == 0) {
        batch->refusal = (uint16_t)refusal;
        batch->error = result->response;
        batch->error.payload = batch->error.payload_bytes = 0;
    }
    if (write != 0 && refusal != 0) {
        ledger_end(world, write, LEDGER_REFUSED);
    } else if (write != 0 && call_record_write_reply(world, id, call, write, result) != 0) {
        ledger_follows(world, write, batch->last_acked_write);
        batch->last_acked_write = write;
    }
    if (batch->received < batch->count)
        return false;
    if (batch->refusal != 0)
        result->response = batch->error;
    return true;
}

void pipeline_rewind(struct world *world, const struct outgoing_call *call,
                     enum ledger_outcome outcome)
{
    struct pipeline *batch = pipeline_of(world, call);
    for (uint32_t i = batch->received; batch->is_write && i < batch->sent; i++)
        ledger_end(world, batch->commands[i].write, outcome);
    batch->sent = batch->received;
}

void pipeline_reset(struct world *world, const struct outgoing_call *call,
                    enum ledger_outcome outcome)
{
    struct pipeline *batch = pipeline_of(world, call);
    pipeline_rewind(world, call, outcome);
    batch->sent = batch->received = batch->refusal = 0;
}

uint64_t pipeline_free(struct world *world, const struct outgoing_call *call)
{
    const struct pipeline *batch = pipeline_of(world, call);
    const uint64_t last_acked_write = batch->last_acked_write;
    pipeline_rewind(world, call, LEDGER_TIMED_OUT);
    for (uint32_t i = 0; i < batch->count; i++)
        payload_drop(world, &batch->commands[i].message);
    arena_give(&world->region, (ref)call->request.pipeline, pipeline_bytes(batch->count));
    return last_acked_write;
}

uint32_t pipeline_count_payloads(const struct world *world, const struct outgoing_call *call)
{
    return pipeline_of(world, call)->count;
}
