/*
 * Builds and sends the request of an attempt, which is either the caller's message or one generated
 * from the target's settings.
 */
#include "sim/outbound/state.h"
#include "sim/ledger/ledger.h"
#include "sim/net/http.h"
#include "sim/net/bus_message.h"
#include "sim/net/resp.h"

void request_prepare(struct world *world, uint32_t id, struct outgoing_call *c,
                     const struct call_target *target)
{
    const struct call_settings *settings = &target->settings;
    bool generated = call_has_flag(c, CALL_GENERATED);
    if (generated ? call_op_is_write(settings) && !call_has_flag(c, CALL_HEALTH)
                  : call_has_flag(c, CALL_WRITES)) {
        uint32_t effect = c->request.effect;
        if (generated)
            effect = settings->op == CALL_OP_INCR
                         ? call_target_first_component(world,
                                                       call_target_at(world, id, c->request.target))
                         : 0;
        c->write = ledger_write(world, id);
        if (c->request.source.request != 0)
            request_register_write(world, c->write, c->request.source, effect);
    }
    if (!generated || call_has_flag(c, CALL_HAS_KEY))
        return;
    c->request.key = c->write;
    if (settings->key_count != 0 || c->write == 0)
        c->request.key =
            stream_below(&calls_of(world, id)->key_random,
                         settings->key_count != 0 ? settings->key_count : 1 + world->writes);
}

HOT struct message redis_command(const struct outgoing_call *c, enum resp_type type,
                                 uint64_t value_bytes)
{
    return (struct message){.bytes = resp_request_bytes(type, c->request.key, value_bytes),
                            .type = (uint16_t)type,
                            .command = {.key = c->request.key, .value_bytes = value_bytes}};
}

HOT struct message generated_command(const struct outgoing_call *c,
                                     const struct call_settings *settings)
{
    enum resp_type type = !call_op_is_write(settings)    ? RESP_GET
                          : settings->op == CALL_OP_INCR ? RESP_INCR
                                                         : RESP_SET;
    return redis_command(c, type, type == RESP_SET ? settings->value_bytes : 0);
}

/* If a chat message is being forwarded, the caller's message supplies it and its size. */
static struct message http_request(struct world *world, const struct outgoing_call *c)
{
    struct message message = c->request.message;
    message.bytes += http_request_bytes(HTTP_1_1, HTTP_NO_HEADER, true);
    message.type = HTTP_REQUEST;
    message.flags = HTTP_1_1;
    message.http.number = c->request.number;
    message.http.request = request_token_for_call(world, c->request.source);
    return message;
}

/* Sends a health check. Redis only has to reply, and a cluster has to serve a key. RabbitMQ only
 * has to be connected. */
COLD static bool health_send(struct world *world, uint32_t id, uint32_t index,
                             struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    uint32_t call = connection->call;
    if (call_is_exchange(world, connection->connector.to)) {
        call_connection_release(world, id, index, false);
        return call_finish(world, id, call, 0, result);
    }
    const struct message ping = redis_command(outgoing_call_at(world, id, call),
                                              connection->node != 0 ? RESP_GET : RESP_PING, 0);
    tcp_send(world, connection->connector.socket, id, &ping);
    return false;
}

/* A message that is blocked by the broker's resource alarm waits for the call's timeout. */
COLD static void exchange_send(struct world *world, uint32_t id,
                               const struct call_connection *connection, ref chat_message)
{
    if (chat_message == 0)
        return;
    const struct exchange_message outgoing = {bus_message_at(world, chat_message)->number,
                                              bus_message_at(world, chat_message)->body_bytes,
                                              chat_message};
    exchange_publish(world, id, &connection->link, &outgoing);
}

bool request_send(struct world *world, uint32_t id, uint32_t index, struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct outgoing_call *c = outgoing_call_at(world, id, connection->call);
    struct call_target *target = call_target_at(world, id, connection->target);
    const struct call_settings *settings = &target->settings;
    struct message message;
    connection->state = CONNECTION_IS_BUSY;
    trace(world, id, TRACE_CALLED, c->request.number, connection->connector.to);
    if (call_has_flag(c, CALL_HEALTH))
        return health_send(world, id, index, result);
    target->sent++;
    if (call_has_flag(c, CALL_PIPELINED)) {
        pipeline_send(world, id, c, connection->connector.socket);
        return false;
    }
    if (connection->is_redis && connection->node == 0)
        request_prepare(world, id, c, target);
    if (call_has_flag(c, CALL_GENERATED) && connection->is_redis) {
        message = generated_command(c, settings);
    } else if (call_is_exchange(world, connection->connector.to)) {
        exchange_send(world, id, connection, bus_message_of(&c->request.message));
        return false;
    } else {
        message = call_has_flag(c, CALL_GENERATED) ? http_request(world, c) : c->request.message;
    }
    if (c->write != 0) {
        message.command.write = c->write;
        trace(world, id, TRACE_WRITE_SENT, c->write, message.command.key);
    }
    tcp_send(world, connection->connector.socket, id, &message);
    return false;
}

void request_send_redis(struct world *world, uint32_t id, const struct outgoing_call *c,
                        struct call_target *target, const struct connector *connector)
{
    struct message message = c->request.message;
    if (call_has_flag(c, CALL_HEALTH))
        message =
            redis_command(c, target->settings.lookup == LOOKUP_CLUSTER ? RESP_GET : RESP_PING, 0);
    else if (call_has_flag(c, CALL_GENERATED))
        message = generated_command(c, &target->settings);
    target->sent += !call_has_flag(c, CALL_HEALTH);
    trace(world, id, TRACE_CALLED, c->request.number, connector->to);
    if (call_has_flag(c, CALL_PIPELINED)) {
        pipeline_send(world, id, c, connector->socket);
        return;
    }
    if (c->write != 0) {
        message.command.write = c->write;
        trace(world, id, TRACE_WRITE_SENT, c->write, message.command.key);
    }
    tcp_send(world, connector->socket, id, &message);
}

static enum pool_op pool_op_for_settings(const struct call_settings *settings)
{
    if (!call_op_is_write(settings))
        return POOL_SELECT;
    if (settings->op == CALL_OP_TRANSFER)
        return POOL_TRANSFER;
    bool is_new = settings->op == CALL_OP_SET && settings->key_count == 0;
    return settings->op == CALL_OP_INSERT || is_new ? POOL_INSERT : POOL_UPDATE;
}

void request_send_sql(struct world *world, uint32_t id, uint32_t call)
{
    struct outgoing_call *c = outgoing_call_at(world, id, call);
    const struct call_settings *settings = &call_target_at(world, id, c->request.target)->settings;
    const struct pool_request request = {
        .database = settings->name,
        .caller = call | CALL_CALLER_BIT,
        .op = call_has_flag(c, CALL_HEALTH) ? POOL_VALIDATE : pool_op_for_settings(settings),
        .key_count = settings->key_count,
        .has_key = call_has_flag(c, CALL_HAS_KEY),
        .key = c->request.key,
        .value_bytes = (uint32_t)settings->value_bytes,
        .reads_later = settings->reads_later != 0,
        .origin = c->request.source,
        .view = c->request.view};
    c->state = ATTEMPT_IN_POOL;
    c->transport = pools_submit(world, id, &request);
}
