/*
 * INFO replication, ROLE, REPLICAOF and WAIT as redis-cli shows them (7.0.15).
 */
#include <string.h>

#include "sim/net/external_ports.h"
#include "sim/redis/commands/query.h"

#define WAIT_MS_MOST 1000000000000 /* what the clock can hold */

struct label repl_address_label(const struct world *world, uint32_t component)
{
    struct label label;
    struct text text = TEXT(label.string);
    text_add_ip(&text, tcp_address(world, component_at(world, component)->machine));
    text_printf(&text, ":%u", store_port(world, component));
    return label;
}

static const char *state_words(const struct replica *replica)
{
    static const char *const words[] = {[REPLICA_WAIT_START] = "wait_bgsave",
                                        [REPLICA_WAIT_END] = "wait_bgsave",
                                        [REPLICA_BULK] = "send_bulk",
                                        [REPLICA_ONLINE] = "online"};
    return words[replica->state];
}

static void replicas_add(const struct query *query, struct text *text)
{
    const struct world *world = query->world;
    const struct repl *repl = repl_of(world, query->id);
    for (uint32_t i = 0; i < repl->replicas.count; i++) {
        const struct replica *replica = replica_at(world, repl, i);
        text_printf(text, "slave%u:ip=", i);
        uint16_t port = query_ip_add(text, query, replica->component);
        text_printf(text, ",port=%u,state=%s,offset=%" PRIu64 ",lag=%" PRIu64 "\n", port,
                    state_words(replica), replica->ack_offset,
                    replica->state == REPLICA_ONLINE ? clock_s(world) - replica->ack_s : 0);
    }
}

static void sync_add(const struct repl *repl, struct text *text)
{
    const struct transfer *transfer = &repl->transfer;
    const bool has_header = transfer->bytes != 0, sized = has_header && transfer->mark == 0;
    int64_t total = sized ? (int64_t)transfer->bytes : 0;
    if (!has_header)
        total = -1; /* Redis divides by this size, and so prints -0.00. */
    text_printf(text, "master_sync_total_bytes:%" PRId64 "\n", total);
    info_field(text, "master_sync_read_bytes", transfer->read);
    text_printf(text, "master_sync_left_bytes:%" PRId64 "\n", total - (int64_t)transfer->read);
    text_printf(text, "master_sync_perc:%s", has_header ? "" : "-");
    text_add_fixed(text, sized ? ((int64_t)transfer->read * 10000 + total / 2) / total : 0, 2);
    text_add_char(text, '\n');
}

static void link_add(const struct query *query, struct text *text)
{
    const struct world *world = query->world;
    uint32_t id = query->id;
    const struct repl *repl = repl_of(world, id);
    bool up = repl->state == LINK_CONNECTED;
    bool syncing = repl->state == LINK_TRANSFER || repl->state == LINK_SYNCING;
    uint64_t offset = up || repl->cached != 0 ? repl->offset : 1;
    text_add(text, "master_host:");
    uint16_t port = query_ip_add(text, query, repl->master);
    text_printf(text, "\nmaster_port:%u\n", port);
    info_words_field(text, "master_link_status", up ? "up" : "down");
    text_printf(text, "master_last_io_seconds_ago:%" PRId64 "\n",
                up ? (int64_t)(clock_s(world) - repl->heard_s) : -1);
    info_field(text, "master_sync_in_progress", syncing);
    info_field(text, "slave_read_repl_offset", offset);
    info_field(text, "slave_repl_offset", offset);
    if (syncing) {
        sync_add(repl, text);
        info_field(text, "master_sync_last_io_seconds_ago", clock_s(world) - repl->heard_s);
    }
    if (!up && repl->down_since_s == 0)
        info_words_field(text, "master_link_down_since_seconds", "-1"); /* it never stood */
    else if (!up)
        info_field(text, "master_link_down_since_seconds", clock_s(world) + 1 - repl->down_since_s);
    info_field(text, "slave_priority", parameter_get(world, id, STORE_REPLICA_PRIORITY));
    info_field(text, "slave_read_only", 1);
    info_field(text, "replica_announced", 1);
}

static const char *const takeover_words[] = {[TAKEOVER_NONE] = "no-failover",
                                             [TAKEOVER_WAITING] = "waiting-for-sync",
                                             [TAKEOVER_RUNNING] = "failover-in-progress"};

void repl_info_add(struct query *query, struct text *text)
{
    const struct world *world = query->world;
    uint32_t id = query->id;
    const struct repl *repl = repl_of(world, id);
    text_add(text, "# Replication\n");
    info_words_field(text, "role", repl->master == 0 ? "master" : "slave");
    if (repl->master != 0)
        link_add(query, text);
    info_field(text, "connected_slaves", repl->replicas.count);
    if (parameter_get(world, id, STORE_MIN_REPLICAS_TO_WRITE) != 0 &&
        parameter_get(world, id, STORE_MIN_REPLICAS_MAX_LAG) != 0)
        info_field(text, "min_slaves_good_slaves", repl->good);
    replicas_add(query, text);
    info_words_field(text, "master_failover_state",
                     takeover_words[store_at(world, id)->tools.takeover.state]);
    info_words_field(text, "master_replid", REPL_ID(repl->replid));
    info_words_field(text, "master_replid2", REPL_ID(repl->replid2));
    info_field(text, "master_repl_offset", repl->offset);
    text_printf(text, "second_repl_offset:%" PRId64 "\n",
                repl->second_offset == UINT64_MAX ? -1 : (int64_t)repl->second_offset + 1);
    info_field(text, "repl_backlog_active", repl->backlog.active);
    info_field(text, "repl_backlog_size", parameter_get(world, id, STORE_REPL_BACKLOG_SIZE));
    info_field(text, "repl_backlog_first_byte_offset",
               repl->backlog.active == 0 ? 0 : repl->offset - repl->backlog.bytes + 1);
    info_field(text, "repl_backlog_histlen", repl->backlog.bytes);
}

/* --- commands --------------------------------------------------------------------------------- */

uint32_t repl_named(const struct world *world, const char *name, int64_t port)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        char words[24];
        text_add_ip(&TEXT(words), tcp_address(world, component_at(world, id)->machine));
        uint32_t machine = component_at(world, id)->machine;
        if (port != 0 && port != component_port(world, id))
            continue;
        if (strcmp(name, component_at(world, id)->name) == 0 ||
            strcmp(name, component_at(world, machine)->name) == 0 || strcmp(name, words) == 0)
            return id;
    }
    return 0;
}

uint32_t repl_resolve(const struct world *world, uint32_t from, const char *host, int64_t port)
{
    if (list_has("127.0.0.1 localhost", host))
        host = component_at(world, component_at(world, from)->machine)->name;
    return repl_named(world, host, port);
}

uint32_t repl_called(const struct query *query, const char *host, int64_t port)
{
    uint32_t served = external_ports_component(query->world, (uint16_t)port);
    bool outside = strcmp(host, "127.0.0.1") == 0 || text_same_key(host, "localhost");
    if (query->visitor->connection != 0 && outside && served != 0)
        return component_at(query->world, served)->kind == KIND_STORE ? served : 0;
    return repl_resolve(query->world, query->id, host, port);
}

/* REPLICAOF HOST [PORT], REPLICAOF NO ONE: of the process; its file stays. */
void redis_replicaof(struct query *query)
{
    struct world *world = query->world;
    bool none = query_is(query, 1, "NO") && query_is(query, 2, "ONE");
    int64_t port = 0;
    /* Unlike Redis, the lab accepts a name from its world without a port. */
    if (query->count > 3 || (query->count == 2 && !repl_called(query, query->words[1].at, 0))) {
        reply_wrong_arity(query);
        return;
    }
    if (store_at(world, query->id)->cluster != 0) {
        reply_error(query->reply, "ERR REPLICAOF not allowed in cluster mode.");
        return;
    }
    if (store_at(world, query->id)->tools.takeover.state != TAKEOVER_NONE) {
        reply_error(query->reply, "ERR REPLICAOF not allowed while failing over.");
        return;
    }
    if (!none && query->count == 3 &&
        (!string_number(query->words[2], &port) || port < 0 || port > UINT16_MAX)) {
        reply_error(query->reply, "ERR Invalid master port");
        return;
    }
    uint32_t master = none ? 0 : repl_called(query, query->words[1].at, port);
    if (!none && master == 0) {
        reply_error(
            query->reply,
            "ERR no simulated Redis has this address (real Redis replies OK and keeps retrying)");
        return;
    }
    if (!none && repl_of(world, query->id)->master == master) {
        reply_status(query->reply, "OK Already connected to specified master");
        return;
    }
    repl_order(world, query->id, master, false);
    reply_status(query->reply, "OK");
}

/* --- WAIT --------------------------------------------------------------------------------------
 */

/* What it asks for; false: the answer has the error. */
static bool wait_read(struct query *query, uint32_t *replicas, uint64_t *timeout_ms)
{
    int64_t count, ms;
    if (repl_of(query->world, query->id)->master != 0)
        return query_refuse(
            query, "ERR WAIT cannot be used with replica instances. Please also note that since "
                   "Redis 4.0 if a replica is configured to be writable (which is not the "
                   "default) writes to replicas are just local and are not propagated.");
    if (!query_number(query, 1, &count))
        return false;
    if (!string_number(query->words[2], &ms))
        return query_refuse(query, "ERR timeout is not an integer or out of range");
    if (ms < 0)
        return query_refuse(query, "ERR timeout is negative");
    *replicas = count < 0 ? 0 : count > UINT32_MAX ? UINT32_MAX : (uint32_t)count;
    *timeout_ms = (uint64_t)(ms > WAIT_MS_MOST ? WAIT_MS_MOST : ms);
    return true;
}

/* A client asks for what it wrote last itself (replication.c, waitCommand). */
void redis_wait(struct query *query)
{
    struct repl *repl = &store_at(query->world, query->id)->repl;
    uint32_t replicas;
    uint64_t timeout_ms, count;
    if (!wait_read(query, &replicas, &timeout_ms))
        return;
    if (query->visitor->connection == 0) {
        query->waits = !repl_wait_told(query->world, query->id, replicas, timeout_ms, &count);
        if (!query->waits)
            reply_integer(query->reply, (int64_t)count);
        return;
    }
    count = repl_count_acked(query->world, query->id, query->visitor->wrote_offset);
    if (count < replicas && query_wait_replicas(query, timeout_ms))
        repl->get_ack = 1;
    else
        reply_integer(query->reply, (int64_t)count);
}

/* --- ROLE --------------------------------------------------------------------------------------
 */

static const char *link_words(const struct repl *repl)
{
    switch ((enum link_state)repl->state) {
    case LINK_CONNECT:
        return "connect";
    case LINK_CONNECTING:
        return "connecting";
    case LINK_TRANSFER:
    case LINK_SYNCING:
        return "sync";
    case LINK_CONNECTED:
        return "connected";
    default:
        return "handshake";
    }
}

void redis_role(struct query *query)
{
    const struct repl *repl = repl_of(query->world, query->id);
    char ip[24] = "";
    struct text host = TEXT(ip);
    if (repl->master != 0) {
        uint16_t port = query_ip_add(&host, query, repl->master);
        reply_array(query->reply, 5);
        reply_words(query->reply, "slave");
        reply_words(query->reply, ip);
        reply_integer(query->reply, port);
        reply_words(query->reply, link_words(repl));
        reply_integer(query->reply, repl->state == LINK_CONNECTED ? (int64_t)repl->offset : -1);
        return;
    }
    reply_array(query->reply, 3);
    reply_words(query->reply, "master");
    reply_integer(query->reply, (int64_t)repl->offset);
    reply_array(query->reply, (uint32_t)repl_count_acked(query->world, query->id, 0));
    for (uint32_t i = 0; i < repl->replicas.count; i++) {
        const struct replica *replica = replica_at(query->world, repl, i);
        if (replica->state != REPLICA_ONLINE)
            continue;
        text_clear(&host);
        uint16_t port = query_ip_add(&host, query, replica->component);
        reply_array(query->reply, 3);
        reply_words(query->reply, ip);
        reply_number_word(query->reply, port);
        reply_number_word(query->reply, (int64_t)replica->ack_offset);
    }
}
