/* The Kafka workload of a client (op=produce). Each request becomes one record of its producer. */
#include "sim/client/client.h"

bool produce_is_wanted(const struct world *world, uint32_t id)
{
    return parameter_get(world, id, CLIENT_OP) == CLIENT_OP_PRODUCE;
}

/* Counts a failed record for `report errors`, under the first bootstrap broker. */
static void count_error(struct world *world, uint32_t id, unsigned error)
{
    const char *brokers = parameter_text(world, id, CLIENT_TO);
    char name[NAME_BYTES] = "";
    text_list_next(&brokers, name, sizeof name);
    mitigations_count_failure(world, id, name, error, false);
}

static void records_ended(const struct sender *s, struct producer_result *result)
{
    uint32_t freed_users = 0;
    for (struct producer_record record; producer_pop(s, result, &record);) {
        if (result->error == 0) {
            freed_users += request_ack(s->world, s->id, record.tag, result->broker, 0);
            continue;
        }
        count_error(s->world, s->id, result->error);
        if (result->error == PRODUCER_REQUEST_TOO_LARGE) {
            request_throw(s->world, s->id, record.tag);
            return;
        }
        freed_users += request_fail(
            s->world, s->id, record.tag,
            result->error == PRODUCER_MESSAGE_TOO_LARGE ? REQUEST_ERROR : REQUEST_TIMED_OUT);
    }
    arrival_users_done(s->world, s->id, freed_users);
}

static struct sender sender_of(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    enum kafka_acks acks = (enum kafka_acks)parameter_get(world, id, CLIENT_ACKS);
    return (struct sender){.world = world,
                           .id = id,
                           .producer = &c->producer,
                           .acks = acks,
                           .idempotent = parameter_get(world, id, CLIENT_IDEMPOTENCE) != 0 &&
                                         acks == KAFKA_ACKS_ALL,
                           .linger_ns = parameter_get(world, id, CLIENT_LINGER),
                           .max_request_bytes = parameter_get(world, id, CLIENT_MAX_REQUEST),
                           .on_completion = records_ended,
                           .retries = &c->retries};
}

static bool producer_timeouts_are_valid(const struct world *world, uint32_t id)
{
    return producing_config_is_valid(parameter_get(world, id, CLIENT_TIMEOUT),
                                     parameter_get(world, id, CLIENT_LINGER));
}

void produce_begin(struct world *world, uint32_t id)
{
    struct producer *p = &client_of(world, id)->producer;
    if (p->is_constructed != 0 || !producer_timeouts_are_valid(world, id))
        return;
    p->is_constructed = 1;
    view_begin(world, id, &p->view);
}

void produce_take(struct world *world, uint32_t id, uint32_t request)
{
    if (!producer_timeouts_are_valid(world, id)) {
        producing_log_invalid_config(world, id);
        count_error(world, id, PRODUCER_BAD_CONFIG);
        request_throw_for_good(world, id, request);
        return;
    }
    produce_begin(world, id);
    const struct sender sender = sender_of(world, id);
    const struct request *r = request_at(world, request);
    uint32_t record = producer_send(
        &sender, &(struct producer_record){.tag = request,
                                           .write = (uint32_t)r->write,
                                           .value_bytes = r->value_bytes,
                                           .keyed = parameter_get(world, id, CLIENT_KEYS) !=
                                                    CLIENT_KEYS_UNIQUE,
                                           .key = r->key,
                                           .since_ns = r->due_ns});
    if (record != 0)
        request_at(world, request)->place = record;
}

void produce_settle(struct world *world, uint32_t id)
{
    const struct sender sender = sender_of(world, id);
    view_refresh_metadata(world, id, &sender.producer->view, parameter_text(world, id, CLIENT_TO));
    producer_flush(&sender);
}

uint64_t produce_deadline(const struct world *world, uint32_t id)
{
    const struct client *c = client_of(world, id);
    uint32_t oldest = c->open.first;
    return producer_deadline(world, &c->producer, parameter_get(world, id, CLIENT_LINGER),
                             oldest != 0 ? request_at(world, oldest)->attempt_ns : TIME_NEVER);
}

void produce_time_out(struct world *world, uint32_t id)
{
    const struct sender sender = sender_of(world, id);
    producer_time_out(&sender);
}

void produce_give_up(struct world *world, uint32_t id, uint32_t request)
{
    const struct sender sender = sender_of(world, id);
    producer_expire(&sender, request_at(world, request)->place);
}

void produce_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event what)
{
    struct client *c = client_of(world, id);
    const struct sender sender = sender_of(world, id);
    enum view_event change = producer_on_socket(&sender, connection, what);
    c->connect_failures += change == VIEW_DOWN && what == SOCKET_FAILED;
    c->connects += change == VIEW_UP && what == SOCKET_CONNECTED;
    c->connected = view_connections(world, &c->producer.view);
}

void produce_forget(struct world *world, uint32_t id)
{
    producer_reset(world, &client_of(world, id)->producer);
}
