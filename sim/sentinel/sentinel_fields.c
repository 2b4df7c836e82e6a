/*
 * Builds the replies to SENTINEL MASTERS, MASTER, REPLICAS and SENTINELS, field by field
 * (addReplySentinelRedisInstance of Redis 7.0, sentinel.c).
 *
 * An application gets all fields. `tell` shows only the commonly used ones, one per line.
 */
#include "sim/net/external_ports.h"
#include "sim/sentinel/sentinel_query.h"
#include "sim/redis/replication/repl.h"
#include "sim/redis/store.h"

void sentinel_ip_add(struct text *text, const struct world *world, uint32_t component, bool app)
{
    if (app)
        external_ports_ip_add(text, world, component);
    else
        text_add_ip(text, tcp_address(world, component_at(world, component)->machine));
}

uint32_t sentinel_port(const struct world *world, uint32_t component, bool app)
{
    uint16_t served = app ? external_ports_port(world, component) : 0;
    return served != 0 ? served : store_port(world, component);
}

/* --- Fields ----------------------------------------------------------------------------------- */

/* A first pass only counts the fields, because the reply starts with their number. */
struct fields {
    struct sentinel_query *query;
    uint32_t count;
    bool is_counting;
};

static void field(struct fields *fields, const char *name, const char *words)
{
    struct text *told = fields->query->told;
    fields->count++;
    if (fields->is_counting)
        return;
    if (told == NULL) {
        reply_words(fields->query->reply, name);
        reply_words(fields->query->reply, words);
        return;
    }
    text_printf(told, "    %s %s\n", name, words);
}

static void field_number(struct fields *fields, const char *name, int64_t number)
{
    char words[24];
    text_add_i64(&TEXT(words), number);
    field(fields, name, words);
}

/* Adds a field that applications get but `tell` omits. */
static void app_field(struct fields *fields, const char *name, const char *words)
{
    if (fields->query->told == NULL)
        field(fields, name, words);
}

static void app_field_number(struct fields *fields, const char *name, int64_t number)
{
    if (fields->query->told == NULL)
        field_number(fields, name, number);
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
    for (unsigned i = 0; i < sizeof flags / sizeof flags[0]; i++)
        if ((instance->flags & flags[i].flag) != 0)
            text_add(text, flags[i].words);
    if (instance->disconnected != 0)
        text_add(text, "disconnected,");
    if (text->used > 0)
        text->at[--text->used] = '\0';
}

/* A master keeps the name under which it is monitored, even after a failover. For applications,
 * a replica is named by its address and a Sentinel by its run ID. */
static void format_instance_name(const struct sentinel_query *query,
                                 const struct instance *instance, struct text *text)
{
    bool app = query->told == NULL;
    text_clear(text);
    if ((instance->flags & SRI_MASTER) != 0) {
        text_add(text, parameter_text(query->world, query->id, SENTINEL_WATCH));
    } else if (!app) {
        text_add(text, component_at(query->world, instance->component)->name);
    } else if ((instance->flags & SRI_SENTINEL) != 0) {
        repl_id_add(text, instance->runid);
    } else {
        sentinel_ip_add(text, query->world, instance->component, app);
        text_printf(text, ":%u", sentinel_port(query->world, instance->component, app));
    }
}

static void add_identity_fields(struct fields *fields, const struct instance *instance)
{
    const struct sentinel_query *query = fields->query;
    bool app = query->told == NULL;
    char words[200];
    struct text value = TEXT(words);
    format_instance_name(query, instance, &value);
    field(fields, "name", words);
    text_clear(&value);
    sentinel_ip_add(&value, query->world, instance->component, app);
    field(fields, "ip", words);
    field_number(fields, "port", sentinel_port(query->world, instance->component, app));
    app_field(fields, "runid", instance->runid == 0 ? "" : REPL_ID(instance->runid));
    format_instance_flags(&value, instance);
    field(fields, "flags", words);
}

static void add_replica_fields(struct fields *fields, const struct instance *instance)
{
    const struct world *world = fields->query->world;
    char words[40] = "?";
    if (instance->of != 0)
        sentinel_ip_add(&TEXT(words), world, instance->of, true);
    app_field_number(fields, "master-link-down-time", instance->link_down_time);
    field(fields, "master-link-status", instance->of_up != 0 ? "ok" : "err");
    app_field(fields, "master-host", words);
    app_field_number(fields, "master-port",
                     instance->of == 0 ? 0 : sentinel_port(world, instance->of, true));
    field_number(fields, "slave-priority", (int64_t)instance->priority);
    field_number(fields, "slave-repl-offset", (int64_t)instance->offset);
    app_field(fields, "replica-announced", "1");
}

static int64_t parameter_of(const struct sentinel_query *query, unsigned parameter)
{
    return (int64_t)parameter_get(query->world, query->id, parameter);
}

static void add_instance_fields(struct fields *fields, const struct instance *instance)
{
    int64_t now = (int64_t)mstime(fields->query->world);
    uint32_t flags = instance->flags;
    add_identity_fields(fields, instance);
    app_field_number(fields, "link-pending-commands", instance->pending);
    app_field(fields, "link-refcount", "1");
    app_field_number(fields, "last-ping-sent",
                     instance->act_ping == 0 ? 0 : now - (int64_t)instance->act_ping);
    field_number(fields, "last-ok-ping-reply", now - (int64_t)instance->last_avail);
    field_number(fields, "last-ping-reply", now - (int64_t)instance->last_pong);
    if ((flags & SRI_S_DOWN) != 0)
        field_number(fields, "s-down-time", now - (int64_t)instance->s_down_since);
    if ((flags & SRI_O_DOWN) != 0)
        field_number(fields, "o-down-time", now - (int64_t)instance->o_down_since);
    app_field_number(fields, "down-after-milliseconds",
                     parameter_of(fields->query, SENTINEL_DOWN_AFTER));
    if ((flags & SRI_SENTINEL) == 0) {
        app_field_number(fields, "info-refresh", now - (int64_t)instance->info_refresh);
        app_field(fields, "role-reported", instance->role == SRI_MASTER ? "master" : "slave");
        app_field_number(fields, "role-reported-time", now - (int64_t)instance->role_time);
    } else {
        app_field_number(fields, "last-hello-message", now - (int64_t)instance->last_hello);
        app_field(fields, "voted-leader", "?");
        app_field_number(fields, "voted-leader-epoch", (int64_t)instance->leader_epoch);
    }
    if ((flags & SRI_SLAVE) != 0)
        add_replica_fields(fields, instance);
}

static void add_master_fields(struct fields *fields)
{
    const struct sentinel_query *query = fields->query;
    const struct sentinel *sentinel = sentinel_at(query->world, query->id);
    add_instance_fields(fields, &sentinel->master);
    field_number(fields, "config-epoch", (int64_t)sentinel->config_epoch);
    field_number(fields, "num-slaves", sentinel->slaves.count);
    field_number(fields, "num-other-sentinels", sentinel->sentinels.count);
    field_number(fields, "quorum", parameter_of(query, SENTINEL_QUORUM));
    if (query->told != NULL)
        field_number(fields, "down-after-milliseconds", parameter_of(query, SENTINEL_DOWN_AFTER));
    field_number(fields, "failover-timeout", parameter_of(query, SENTINEL_FAILOVER_TIMEOUT));
    field_number(fields, "parallel-syncs", parameter_of(query, SENTINEL_PARALLEL_SYNCS));
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Adds the fields of one instance, or of the master if `instance` is NULL. */
static void add_instance_reply(struct sentinel_query *query, const struct instance *instance)
{
    struct fields fields = {query, 0, true};
    for (int pass = 0; pass < 2; pass++) {
        if (instance != NULL)
            add_instance_fields(&fields, instance);
        else
            add_master_fields(&fields);
        if (pass == 0 && query->told == NULL)
            reply_map(query->reply, fields.count);
        fields.is_counting = false;
    }
}

static void list_begin(struct sentinel_query *query, uint32_t count)
{
    if (query->told == NULL)
        reply_array(query->reply, count);
    else if (count == 0)
        text_add(query->told, "(empty array)");
}

static void add_list_index(struct sentinel_query *query, uint32_t position)
{
    if (query->told == NULL)
        return;
    text_printf(query->told, "%u)\n", position);
}

static void add_instance_list(struct sentinel_query *query, const struct vector *rows)
{
    list_begin(query, rows->count);
    for (uint32_t i = 0; i < rows->count; i++) {
        add_list_index(query, i + 1);
        add_instance_reply(query, instance_at(query->world, rows, i));
    }
}

void fields_masters(struct sentinel_query *query)
{
    bool watches = sentinel_at(query->world, query->id)->master.component != 0;
    list_begin(query, watches);
    if (!watches)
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
