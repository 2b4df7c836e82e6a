/* Implements CLUSTER, READONLY and READWRITE (cluster.c of Redis 7.0.15). */
#include "sim/net/payload.h"
#include "sim/redis/cluster_view.h"
#include "sim/redis/commands/query.h"

static const char cluster_disabled_error[] = "ERR This instance has cluster support disabled";

const struct cluster *cluster_require_enabled(struct query *query)
{
    const struct cluster *cluster = cluster_of(query->world, query->id);
    if (cluster == NULL)
        reply_error(query->reply, cluster_disabled_error);
    return cluster;
}

void redis_cluster_keyslot(struct query *query)
{
    if (cluster_require_enabled(query) != NULL)
        reply_integer(query->reply, slot_of(query->words[2].at, query->words[2].bytes));
}

/* --- NODES ------------------------------------------------------------------------------------ */

static void append_cluster_node_flags(struct text *text, const struct cluster_node *node,
                                      bool is_self)
{
    static const struct {
        unsigned flag;
        const char *name;
    } flag_names[] = {{NODE_MASTER, "master,"},         {NODE_REPLICA, "slave,"},
                      {NODE_PFAIL, "fail?,"},           {NODE_FAIL, "fail,"},
                      {NODE_HANDSHAKE, "handshake,"},   {NODE_NOADDR, "noaddr,"},
                      {NODE_NO_FAILOVER, "nofailover,"}};
    text_add(text, is_self ? "myself," : "");
    for (unsigned i = 0; i < sizeof flag_names / sizeof flag_names[0]; i++)
        text_add(text, node_is(node, flag_names[i].flag) ? flag_names[i].name : "");
    text->at[--text->used] = '\0'; /* Remove the last comma. */
}

/* Appends a time based on the simulation's date, as LASTSAVE does. A time of 0 stays 0. */
static void append_cluster_time(struct text *text, const struct query *query, uint64_t time)
{
    text_add_char(text, ' ');
    text_add_u64(text, time == 0 ? 0 : time - CLUSTER_EPOCH_MS + query_date_ms(query));
}

struct slot_range_writer {
    struct text *text;
    uint32_t node_index;
};

static void append_node_slot_range(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    const struct slot_range_writer *writer = user;
    if (node_index != writer->node_index)
        return;
    text_printf(writer->text, " %u", first);
    if (last == first)
        return;
    text_printf(writer->text, "-%u", last);
}

static void append_cluster_nodes_line(const struct query *query, const struct cluster *cluster,
                                      uint32_t node_index, struct text *text)
{
    const struct cluster_node *node = node_at(query->world, cluster, node_index);
    const struct cluster_node *master =
        node->master_index == 0 ? NULL : node_at(query->world, cluster, node->master_index);
    struct slot_range_writer writer = {text, node_index};
    text_printf(text, "%s ", REPL_ID(node->name));
    if (node_is(node, NODE_HANDSHAKE)) {
        text_add_ip(text, node->handshake_address.ip);
        text_printf(text, ":%u@%u ", node->handshake_address.port,
                    node->handshake_address.bus_port);
    } else if (node_is(node, NODE_NOADDR)) {
        text_add(text, ":0@0 ");
    } else {
        uint16_t port = query_ip_add(text, query, node->component);
        text_printf(text, ":%u@%u ", port, port + BUS_PORT_OFFSET);
    }
    append_cluster_node_flags(text, node, node_index == 1);
    text_printf(text, " %s", master != NULL ? REPL_ID(master->name) : "-");
    append_cluster_time(text, query, node->ping_sent);
    append_cluster_time(text, query, node_index == 1 ? 0 : node->pong_received);
    text_printf(text, " %" PRIu64 "%s", master != NULL ? master->config_epoch : node->config_epoch,
                node_index == 1 || node->link != 0 ? " connected" : " disconnected");
    slots_for_each_range(cluster, append_node_slot_range, &writer);
    text_add_char(text, '\n');
}

void cluster_append_nodes_file(struct text *text, struct world *world, uint32_t id)
{
    const struct cluster *cluster = cluster_of(world, id);
    struct redis_client_state client = {0};
    const struct query query = {.world = world, .id = id, .visitor = &client};
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++)
        if (!node_is(node_at(world, cluster, node_index), NODE_HANDSHAKE))
            append_cluster_nodes_line(&query, cluster, node_index, text);
    text_printf(text, "vars currentEpoch %" PRIu64 " lastVoteEpoch %" PRIu64 "\n", cluster->epoch,
                cluster->vote_epoch);
}

/* Scattered slots make long lines. */
#define NODE_LINE_BYTES_MAX 65536u

void redis_cluster_nodes(struct query *query)
{
    struct message scratch = {0};
    const struct cluster *cluster = cluster_require_enabled(query);
    char *line =
        cluster == NULL ? NULL : payload_write(query->world, &scratch, NODE_LINE_BYTES_MAX);
    struct text text = {.at = line, .bytes = NODE_LINE_BYTES_MAX};
    uint32_t reply_start = query->reply->used;
    if (line == NULL)
        return;
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++) {
        text_clear(&text);
        append_cluster_nodes_line(query, cluster, node_index, &text);
        reply_raw(query->reply, line, (uint32_t)text.used);
    }
    reply_verbatim_end(query->reply, reply_start);
}

/* --- INFO ------------------------------------------------------------------------------------- */

void redis_cluster_info(struct query *query)
{
    const struct cluster *cluster = cluster_require_enabled(query);
    char lines[600];
    struct text text = TEXT(lines);
    if (cluster == NULL)
        return;
    const struct cluster_node *myself = node_self(query->world, cluster);
    const struct slot_counts slots = slots_count(query->world, cluster);
    uint64_t epoch = myself->master_index != 0
                         ? node_at(query->world, cluster, myself->master_index)->config_epoch
                         : myself->config_epoch;
    info_words_field(&text, "cluster_state", cluster->ok != 0 ? "ok" : "fail");
    info_field(&text, "cluster_slots_assigned", slots.ok + slots.pfail + slots.fail);
    info_field(&text, "cluster_slots_ok", slots.ok);
    info_field(&text, "cluster_slots_pfail", slots.pfail);
    info_field(&text, "cluster_slots_fail", slots.fail);
    info_field(&text, "cluster_known_nodes", cluster->nodes.count);
    info_field(&text, "cluster_size", cluster->size);
    info_field(&text, "cluster_current_epoch", cluster->epoch);
    info_field(&text, "cluster_my_epoch", epoch);
    uint32_t reply_start = query->reply->used;
    reply_info_lines(query->reply, lines);
    reply_verbatim_end(query->reply, reply_start);
}

/* --- Commands that change state --------------------------------------------------------------- */

void redis_cluster_failover(struct query *query)
{
    char message[120];
    struct text error = TEXT(message);
    enum manual_failover_mode mode = query_is(query, 2, "FORCE")      ? MANUAL_FORCE
                                     : query_is(query, 2, "TAKEOVER") ? MANUAL_TAKEOVER
                                                                      : MANUAL_DEFAULT;
    text_add(&error, "");
    if (cluster_require_enabled(query) == NULL)
        return;
    if (query->count > 3 || (query->count == 3 && mode == MANUAL_DEFAULT))
        reply_error(query->reply, syntax_error);
    else if (manual_failover_begin(query->world, query->id, mode, &error))
        reply_status(query->reply, "OK");
    else
        reply_error(query->reply, message);
}

void redis_cluster_reset(struct query *query)
{
    const struct cluster *cluster = cluster_require_enabled(query);
    if (cluster == NULL)
        return;
    if (query->count > 3) {
        reply_subcommand_syntax_error(query);
        return;
    }
    if (query->count == 3 && !query_is(query, 2, "HARD") && !query_is(query, 2, "SOFT")) {
        reply_error(query->reply, "ERR syntax error");
        return;
    }
    if (node_is(node_self(query->world, cluster), NODE_MASTER) && query_keys(query)->keys != 0) {
        reply_error(query->reply,
                    "ERR CLUSTER RESET can't be called with master nodes containing keys");
        return;
    }
    cluster_reset(query->world, query->id, query_is(query, 2, "HARD"));
    reply_status(query->reply, "OK");
}

/* Parses an IPv4 address as inet_pton(3) does. Redis 7.0 does not resolve host names here. */
static bool parse_meet_ip(struct string word, uint32_t *ip)
{
    unsigned octets = 0;
    for (uint32_t start = 0, end = 0; end <= word.bytes; end++) {
        int64_t octet;
        if (end < word.bytes && word.at[end] != '.')
            continue;
        if (!string_number((struct string){word.at + start, end - start}, &octet) || octet < 0 ||
            octet > 255)
            return false;
        *ip = *ip << 8 | (uint32_t)octet;
        octets++;
        start = end + 1;
    }
    return octets == 4;
}

/* Returns the server whose cluster bus has this address, or 0. */
static uint32_t find_bus_listener(const struct query *query, struct cluster_address address)
{
    uint32_t id = 0;
    if (address.ip >> 24 == 127)
        address.ip = cluster_address_of(query->world, query->id).ip;
    while ((id = component_next(query->world, id, KIND_STORE)) != 0) {
        const struct cluster_address other = cluster_address_of(query->world, id);
        if (other.ip == address.ip && other.bus_port == address.bus_port)
            break;
    }
    return id;
}

void redis_cluster_meet(struct query *query)
{
    const struct string *words = query->words;
    int64_t port = 0, bus_port = 0;
    uint32_t ip = 0;
    if (cluster_require_enabled(query) == NULL)
        return;
    bool has_port = string_number(words[3], &port);
    if (port <= UINT16_MAX)
        bus_port = port + BUS_PORT_OFFSET;
    if (query->count > 5) {
        reply_subcommand_syntax_error(query);
    } else if (!has_port) {
        reply_error_of(query->reply, "ERR Invalid TCP base port specified: {0}", words[3],
                       words[3]);
    } else if (query->count == 5 && !string_number(words[4], &bus_port)) {
        reply_error_of(query->reply, "ERR Invalid TCP bus port specified: {0}", words[4], words[4]);
    } else if (!parse_meet_ip(words[2], &ip) || port <= 0 || port > UINT16_MAX || bus_port <= 0 ||
               bus_port > UINT16_MAX) {
        reply_error_of(query->reply, "ERR Invalid node address specified: {0}:{1}", words[2],
                       words[3]);
    } else {
        const struct cluster_address address = {ip, (uint16_t)port, (uint16_t)bus_port};
        cluster_handshake_start(query->world, query->id, find_bus_listener(query, address), address,
                                true);
        reply_status(query->reply, "OK");
    }
}

/* Returns the index of the node whose ID is the command's argument. If there is none, replies with
 * an error and returns 0. */
static uint32_t require_known_node(struct query *query)
{
    const struct cluster *cluster = cluster_require_enabled(query);
    const struct string word = query->words[2];
    if (cluster == NULL)
        return 0;
    for (uint32_t i = 1; i <= cluster->nodes.count; i++) {
        const struct label name = repl_id_label(node_at(query->world, cluster, i)->name);
        if (word.bytes == strlen(name.string) && memcmp(word.at, name.string, word.bytes) == 0)
            return i;
    }
    reply_error_of(query->reply, "ERR Unknown node {0}", word, word);
    return 0;
}

static void run_node_command(struct query *query, cluster_node_command *command)
{
    uint32_t node_index = require_known_node(query);
    if (node_index == 0)
        return;
    const char *error = command(query->world, query->id, node_index);
    if (error != NULL)
        reply_error(query->reply, error);
    else
        reply_status(query->reply, "OK");
}

void redis_cluster_forget(struct query *query)
{
    run_node_command(query, cluster_forget);
}

void redis_cluster_replicate(struct query *query)
{
    run_node_command(query, cluster_replicate);
}

void redis_cluster_replicas(struct query *query)
{
    const uint32_t master = require_known_node(query);
    const struct cluster *cluster = cluster_of(query->world, query->id);
    if (master == 0)
        return;
    if (node_at(query->world, cluster, master)->master_index != 0) {
        reply_error(query->reply, "ERR The specified node is not a master");
        return;
    }

    uint32_t count = 0;
    for (uint32_t i = 1; i <= cluster->nodes.count; i++)
        count += node_at(query->world, cluster, i)->master_index == master;
    reply_array(query->reply, count);

    for (uint32_t i = 1; i <= cluster->nodes.count; i++) {
        char line[512]; /* A replica has no slots, so its line is short. */
        if (node_at(query->world, cluster, i)->master_index != master)
            continue;
        append_cluster_nodes_line(query, cluster, i, &TEXT_CLEARED(line));
        line[strcspn(line, "\n")] = 0;
        reply_words(query->reply, line);
    }
}

void redis_cluster_myid(struct query *query)
{
    const struct cluster *cluster = cluster_require_enabled(query);
    char name[48] = "";
    if (cluster == NULL)
        return;
    repl_id_add(&TEXT(name), node_self(query->world, cluster)->name);
    reply_words(query->reply, name);
}

/* READONLY and READWRITE normally apply to the connection. With `tell`, whose connections last
 * for one command, they apply to the node. */
void redis_readonly(struct query *query)
{
    struct cluster *cluster = cluster_of(query->world, query->id);
    bool read_only = string_is(query->words[0], "READONLY");
    if (cluster == NULL) {
        reply_error(query->reply, cluster_disabled_error);
        return;
    }
    if (query->visitor->connection == 0)
        cluster->read_only = read_only;
    else
        query->visitor->reads_only = read_only;
    reply_status(query->reply, "OK");
}
