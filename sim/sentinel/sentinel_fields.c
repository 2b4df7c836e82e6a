/*
 * Builds the replies to SENTINEL MASTERS, MASTER, REPLICAS and SENTINELS, field by field
 * (addReplySentinelRedisInstance of Redis 7.0, sentinel.c).
 *
 * An application and `tell --raw` get all fields. `tell` shows only the commonly used ones, one per
 * line.
 */
#include "sim/net/external_ports.h"
#include "sim/sentinel/sentinel_query.h"
#include "sim/redis/replication/repl.h"
#include "sim/redis/store.h"

void sentinel_ip_add(struct text *text, const struct world *world, uint32_t id, uint32_t component,
                     bool is_app)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    if (is_app)
        external_ports_ip_add(text, world, component);
    else if (sentinel->uses_loopback && component == sentinel->master.component)
        text_add(text, "127.0.0.1");
    else
        text_add_ip(text, tcp_address(world, component_at(world, component)->machine));
}

uint32_t sentinel_port(const struct world *world, uint32_t component, bool is_app)
{
    uint16_t external_port = is_app ? external_ports_port(world, component) : 0;
    return external_port != 0 ? external_port : store_port(world, component);
}

/* --- Fields ----------------------------------------------------------------------------------- */

/* A first pass only counts the fields, because the reply starts with their number. */
struct field_writer {
    struct sentinel_query *query;
    uint32_t count;
    bool is_counting;
};

static void add_field(struct field_writer *field_writer, const char *name, const char *value)
{
    struct text *output = field_writer->query->told;
    field_writer->count++;
    if (field_writer->is_counting)
        return;
    if (!field_writer->query->is_summary) {
        reply_words(field_writer->query->reply, name);
        reply_words(field_writer->query->reply, value);
        return;
    }
    text_printf(output, "    %s %s\n", name, value);
}

static void add_number_field(struct field_writer *field_writer, const char *name, int64_t number)
{
    char digits[24];
    text_add_i64(&TEXT(digits), number);
    add_field(field_writer, name, digits);
}

/* Adds a field that applications get but `tell` omits. */
static void add_app_field(struct field_writer *field_writer, const char *name, const char *value)
{
    if (!field_writer->query->is_summary)
        add_field(field_writer, name, value);
}

static void add_app_number_field(struct field_writer *field_writer, const char *name,
                                 int64_t number)
{
    if (!field_writer->query->is_summary)
        add_number_field(field_writer, name, number);
}

/* --- Instances -------------------------------------------------------------------------------- */

static void format_instance_flags(struct text *text, const struct instance *instance)
{
    static const struct {
        uint32_t flag;
        const char *words;
    } flags[] = {{SRI_S_DOWN, "s_down,"},
                 {SRI_O_DOWN, "o_down,"},
                 {SRI_MASTER, "master,"},
                 {SRI_SLAVE, "slave,"},
                 {SRI_SENTINEL, "sentinel,"},
                 {SRI_MASTER_DOWN, "master_down,"},
                 {SRI_FAILOVER, "failover_in_progress,"},
                 {SRI_PROMOTED, "promoted,"},
                 {SRI_RECONF_SENT, "reconf_sent,"},
                 {SRI_RECONF_INPROG, "reconf_inprog,"},
                 {SRI_RECONF_DONE, "reconf_done,"},
                 {SRI_FORCE_FAILOVER, "force_failover,"},
                 {SRI_SCRIPT_KILL_SENT, "script_kill_sent,"}};
    text_clear(text);
    for (unsigned i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        if ((instance->flags & flags[i].flag) != 0)
            text_add(text, flags[i].words);
        if (flags[i].flag == SRI_SENTINEL && instance->disconnected != 0)
            text_add(text, "disconnected,");
    }
    text->at[--text->used] = '\0';
}

/* A master keeps the name under which it is monitored, even after a failover. For applications,
 * and after `sentinel monitor`, a replica is named by its address and a Sentinel by its run ID. */
static void format_instance_name(const struct sentinel_query *query,
                                 const struct instance *instance, struct text *text)
{
    bool is_app = query->told == NULL;
    text_clear(text);
    if ((instance->flags & SRI_MASTER) != 0) {
        text_add(text, parameter_text(query->world, query->id, SENTINEL_WATCH));
    } else if (query->is_summary && !sentinel_at(query->world, query->id)->is_named) {
        text_add(text, component_at(query->world, instance->component)->name);
    } else if ((instance->flags & SRI_SENTINEL) != 0) {
        repl_id_add(text, instance->runid);
    } else {
        sentinel_ip_add(text, query->world, query->id, instance->component, is_app);
        text_printf(text, ":%u", sentinel_port(query->world, instance->component, is_app));
    }
}

static void add_identity_fields(struct field_writer *field_writer, const struct instance *instance)
{
    const struct sentinel_query *query = field_writer->query;
    bool is_app = query->told == NULL;
    char buffer[200];
    struct text value = TEXT(buffer);
    format_instance_name(query, instance, &value);
    add_field(field_writer, "name", buffer);
    text_clear(&value);
    sentinel_ip_add(&value, query->world, query->id, instance->component, is_app);
    add_field(field_writer, "ip", buffer);
    add_number_field(field_writer, "port",
                     sentinel_port(query->world, instance->component, is_app));
    add_app_field(field_writer, "runid", instance->runid == 0 ? "" : REPL_ID(instance->runid));
    format_instance_flags(&value, instance);
    add_field(field_writer, "flags", buffer);
}

static void add_replica_fields(struct field_writer *field_writer, const struct instance *instance)
{
    const struct world *world = field_writer->query->world;
    bool is_app = field_writer->query->told == NULL;
    char master_host[40] = "?";
    if (instance->of != 0)
        sentinel_ip_add(&TEXT(master_host), world, field_writer->query->id, instance->of, is_app);
    add_app_number_field(field_writer, "master-link-down-time", instance->link_down_time);
    add_field(field_writer, "master-link-status", instance->of_up != 0 ? "ok" : "err");
    add_app_field(field_writer, "master-host", master_host);
    add_app_number_field(field_writer, "master-port",
                         instance->of == 0 ? 0 : sentinel_port(world, instance->of, is_app));
    add_number_field(field_writer, "slave-priority", (int64_t)instance->priority);
    add_number_field(field_writer, "slave-repl-offset", (int64_t)instance->offset);
    add_app_field(field_writer, "replica-announced", "1");
}

static int64_t parameter_of(const struct sentinel_query *query, unsigned parameter)
{
    return (int64_t)parameter_get(query->world, query->id, parameter);
}

static void add_instance_fields(struct field_writer *field_writer, const struct instance *instance)
{
    static const char *const states[] = {
        [FAILOVER_WAIT_START] = "wait_start",          [FAILOVER_SELECT_SLAVE] = "select_slave",
        [FAILOVER_SEND_NO_ONE] = "send_slaveof_noone", [FAILOVER_WAIT_PROMOTION] = "wait_promotion",
        [FAILOVER_RECONF_SLAVES] = "reconf_slaves",    [FAILOVER_UPDATE_CONFIG] = "update_config"};
    const struct world *world = field_writer->query->world;
    int64_t now = (int64_t)mstime(world);
    uint32_t flags = instance->flags;
    add_identity_fields(field_writer, instance);
    add_app_number_field(field_writer, "link-pending-commands", instance->pending);
    add_app_field(field_writer, "link-refcount", "1");
    if ((flags & SRI_FAILOVER) != 0)
        add_app_field(field_writer, "failover-state",
                      states[sentinel_at(world, field_writer->query->id)->state]);
    add_app_number_field(field_writer, "last-ping-sent",
                         instance->act_ping == 0 ? 0 : now - (int64_t)instance->act_ping);
    add_number_field(field_writer, "last-ok-ping-reply", now - (int64_t)instance->last_avail);
    add_number_field(field_writer, "last-ping-reply", now - (int64_t)instance->last_pong);
    if ((flags & SRI_S_DOWN) != 0)
        add_number_field(field_writer, "s-down-time", now - (int64_t)instance->s_down_since);
    if ((flags & SRI_O_DOWN) != 0)
        add_number_field(field_writer, "o-down-time", now - (int64_t)instance->o_down_since);
    add_app_number_field(field_writer, "down-after-milliseconds",
                         parameter_of(field_writer->query, SENTINEL_DOWN_AFTER));
    if ((flags & SRI_SENTINEL) == 0) {
        add_app_number_field(field_writer, "info-refresh",
                             instance->info_refresh == 0 ? 0
                                                         : now - (int64_t)instance->info_refresh);
        add_app_field(field_writer, "role-reported",
                      instance->role == SRI_MASTER ? "master" : "slave");
        add_app_number_field(field_writer, "role-reported-time",
                             now - (int64_t)instance->role_time);
    } else {
        add_app_number_field(field_writer, "last-hello-message",
                             now - (int64_t)instance->last_hello);
        add_app_field(field_writer, "voted-leader",
                      instance->leader == 0 ? "?" : REPL_ID(instance->leader));
        add_app_number_field(field_writer, "voted-leader-epoch", (int64_t)instance->leader_epoch);
    }
    if ((flags & SRI_SLAVE) != 0)
        add_replica_fields(field_writer, instance);
}

static void add_master_fields(struct field_writer *field_writer)
{
    const struct sentinel_query *query = field_writer->query;
    const struct sentinel *sentinel = sentinel_at(query->world, query->id);
    add_instance_fields(field_writer, &sentinel->master);
    add_number_field(field_writer, "config-epoch", (int64_t)sentinel->config_epoch);
    add_number_field(field_writer, "num-slaves", sentinel->slaves.count);
    add_number_field(field_writer, "num-other-sentinels", sentinel->sentinels.count);
    add_number_field(field_writer, "quorum", parameter_of(query, SENTINEL_QUORUM));
    if (query->is_summary)
        add_number_field(field_writer, "down-after-milliseconds",
                         parameter_of(query, SENTINEL_DOWN_AFTER));
    add_number_field(field_writer, "failover-timeout",
                     parameter_of(query, SENTINEL_FAILOVER_TIMEOUT));
    add_number_field(field_writer, "parallel-syncs", parameter_of(query, SENTINEL_PARALLEL_SYNCS));
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Adds the fields of one instance, or of the master if `instance` is NULL. */
static void add_instance_reply(struct sentinel_query *query, const struct instance *instance)
{
    struct field_writer field_writer = {query, 0, true};
    for (int pass = 0; pass < 2; pass++) {
        if (instance != NULL)
            add_instance_fields(&field_writer, instance);
        else
            add_master_fields(&field_writer);
        if (pass == 0 && !query->is_summary)
            reply_map(query->reply, field_writer.count);
        field_writer.is_counting = false;
    }
}

static void list_begin(struct sentinel_query *query, uint32_t count)
{
    if (!query->is_summary)
        reply_array(query->reply, count);
    else if (count == 0)
        text_add(query->told, "(empty array)");
}

static void add_list_index(struct sentinel_query *query, uint32_t position)
{
    if (!query->is_summary)
        return;
    text_printf(query->told, "%u)\n", position);
}

static void add_instance_list(struct sentinel_query *query, const struct vector *instances)
{
    list_begin(query, instances->count);
    for (uint32_t i = 0; i < instances->count; i++) {
        add_list_index(query, i + 1);
        add_instance_reply(query, instance_at(query->world, instances, i));
    }
}

void fields_masters(struct sentinel_query *query)
{
    bool is_monitoring = sentinel_at(query->world, query->id)->master.component != 0;
    list_begin(query, is_monitoring);
    if (!is_monitoring)
        return;
    add_list_index(query, 1);
    add_instance_reply(query, NULL);
}

void fields_master(struct sentinel_query *query)
{
    add_instance_reply(query, NULL);
}

void fields_replicas(struct sentinel_query *query)
{
    add_instance_list(query, &sentinel_at(query->world, query->id)->slaves);
}

void fields_sentinels(struct sentinel_query *query)
{
    add_instance_list(query, &sentinel_at(query->world, query->id)->sentinels);
}
