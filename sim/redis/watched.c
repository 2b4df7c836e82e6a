/*
 * What Sentinel asks of a store: INFO, hellos over pub/sub, and the order to change its role.
 */
#include "sim/net/payload.h"
#include "sim/net/external_ports.h"
#include "sim/redis/store_state.h"

#define INFO_BYTES    5200u
#define SLAVE_BYTES   70u
#define PUBLISH_BYTES 190u
#define HELLO_BYTES   200u

static struct message answer_of(enum resp_type type, uint32_t bytes)
{
    return (struct message){.bytes = bytes, .type = (uint16_t)type};
}

/* A line for each replica. */
static void replicas_write(struct world *world, uint32_t id, struct message *head)
{
    const struct repl *repl = &store_at(world, id)->repl;
    uint32_t count = repl->replicas.count;
    uint32_t *replicas =
        count == 0 ? NULL : payload_write(world, head, count * (uint32_t)sizeof *replicas);
    if (replicas == NULL)
        return;
    for (uint32_t i = 0; i < count; i++)
        replicas[i] = replica_at(world, repl, i)->component;
    head->bytes += count * SLAVE_BYTES;
}

/* The end is the answer, and takes its turn. */
static struct message run_info(struct world *world, uint32_t id, uint32_t connection)
{
    const struct store *store = store_at(world, id);
    const struct repl *repl = &store->repl;
    bool up = repl->state == LINK_CONNECTED;
    uint64_t down_s = repl->master == 0 || up   ? 0
                      : repl->down_since_s == 0 ? UINT32_MAX /* -1 */
                                                : clock_s(world) + 1 - repl->down_since_s;
    struct message head = answer_of(RESP_INFO_HEAD, INFO_BYTES);
    head.info.state = (repl->master != 0 ? RESP_INFO_IS_SLAVE : 0) | (up ? RESP_INFO_LINK_UP : 0);
    head.info.master = repl->master;
    head.info.runid = store->runid;
    head.info.offset = repl->offset;
    head.info.link_down_s = (uint32_t)down_s;
    head.info.priority = (uint32_t)parameter_get(world, id, STORE_REPLICA_PRIORITY);
    replicas_write(world, id, &head);
    tcp_send_more(world, connection, id, &head);
    return answer_of(RESP_INFO_END, 2);
}

/* "10.0.0.5,26379,<id>,1,cache,10.0.0.2,6379,1" to apps that listen to Sentinels' channel. */
static void apps_hear(struct world *world, uint32_t id, const struct message *request)
{
    static const struct string channel = {"__sentinel__:hello", 18};
    uint32_t sentinel = request->hello.sentinel, master = request->hello.master;
    char words[250];
    struct text text = TEXT_CLEARED(words);
    if (store_at(world, id)->visitors.listeners == 0 || master == 0 ||
        component_at(world, sentinel)->kind != KIND_SENTINEL)
        return;
    const unsigned watch = (unsigned)parameter_find(component_kind(world, sentinel), "watch");
    external_ports_ip_add(&text, world, sentinel);
    text_add_char(&text, ',');
    text_add_u64(&text, external_ports_port(world, sentinel) != 0
                            ? external_ports_port(world, sentinel)
                            : 26379);
    text_add_char(&text, ',');
    repl_id_add(&text, request->hello.id);
    text_add_char(&text, ',');
    text_add_u64(&text, request->hello.epoch);
    text_add_char(&text, ',');
    text_add(&text, parameter_text(world, sentinel, watch));
    text_add_char(&text, ',');
    external_ports_ip_add(&text, world, master);
    text_add_char(&text, ',');
    text_add_u64(&text, external_ports_port(world, master) != 0 ? external_ports_port(world, master)
                                                                : store_port(world, master));
    text_add_char(&text, ',');
    text_add_u64(&text, request->hello.config_epoch);
    pubsub_deliver_to_apps(world, id, channel, (struct string){words, (uint32_t)text.used});
}

static struct message run_publish(struct world *world, uint32_t id, const struct message *request)
{
    struct store *store = store_at(world, id);
    struct message hello = *request;
    hello.type = RESP_HELLO;
    hello.bytes = HELLO_BYTES;
    for (uint32_t i = 0; i < store->subscribers.count; i++)
        tcp_send(world, *(uint32_t *)vector_at(&world->region, &store->subscribers, i), id, &hello);
    apps_hear(world, id, request);
    if (store->repl.master == 0)
        repl_push(world, id, &(struct repl_item){.bytes = PUBLISH_BYTES, .kind = REPL_PUBLISH});
    return answer_of(RESP_COUNT, 4);
}

static struct message run_subscribe(struct world *world, uint32_t id, uint32_t connection)
{
    struct vector *subscribers = &store_at(world, id)->subscribers;
    uint32_t *row = /* 0: it went before its command was run */
        connection == 0 ? NULL : vector_push(&world->region, subscribers, sizeof(uint32_t));
    if (row != NULL)
        *row = connection;
    return answer_of(RESP_COUNT, 52);
}

/* CLIENT KILL TYPE normal, then pubsub: all but who says it, and replicas. */
static void clients_kill(struct world *world, uint32_t id, uint32_t but)
{
    struct store *store = store_at(world, id);
    for (uint32_t i = store->clients.count; i-- > 0;) {
        uint32_t connection =
            ((struct store_client *)vector_at(&world->region, &store->clients, i))->connection;
        if (connection == but || repl_replica_of(world, id, connection) != NULL)
            continue;
        loop_closed(world, id, connection);
        tcp_close(world, connection, id);
    }
}

static struct message run_slaveof(struct world *world, uint32_t id, uint32_t connection,
                                  const struct message *request)
{
    uint32_t master = request->address.master;
    if (store_at(world, id)->loading != LOADING_NO)
        return answer_of(RESP_LOADING, resp_answer_bytes(RESP_LOADING, 0));
    if (master == 0 || component_at(world, master)->kind == KIND_STORE)
        repl_order(world, id, master, true);
    clients_kill(world, id, connection);
    return answer_of(RESP_COUNT, 60);
}

struct message watched_run(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request)
{
    switch ((enum resp_type)request->type) {
    case RESP_INFO:
        return run_info(world, id, connection);
    case RESP_PUBLISH:
        return run_publish(world, id, request);
    case RESP_SUBSCRIBE:
        return run_subscribe(world, id, connection);
    case RESP_SLAVEOF:
        return run_slaveof(world, id, connection, request);
    default:
        return (struct message){0};
    }
}

bool watched_is_subscriber(const struct world *world, uint32_t id, uint32_t connection)
{
    const struct vector *rows = &store_at(world, id)->subscribers;
    for (uint32_t i = 0; i < rows->count; i++)
        if (*(uint32_t *)vector_at(&world->region, rows, i) == connection)
            return true;
    return false;
}

void watched_closed(struct world *world, uint32_t id, uint32_t connection)
{
    struct vector *rows = &store_at(world, id)->subscribers;
    for (uint32_t i = 0; i < rows->count; i++) {
        uint32_t *row = vector_at(&world->region, rows, i);
        if (*row != connection)
            continue;
        uint32_t *last = vector_at(&world->region, rows, rows->count - 1);
        *row = *last;
        *last = 0;
        rows->count--;
        return;
    }
}
