/* The facts that every drill can use, and the list of all tables of facts. */
#include "lab/course/incident/drill/facts.h"

#include <string.h>

#include "sim/net/tcp/tcp.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/store_state.h"

static bool drill_fact_host(struct world *world, uint32_t id, const char *argument,
                            struct value *value)
{
    uint32_t machine = component_at(world, id)->machine;
    (void)argument;
    if (machine)
        text_add(&TEXT(value->words), component_at(world, machine)->name);
    return machine != 0;
}

static bool drill_fact_address(struct world *world, uint32_t id, const char *argument,
                               struct value *value)
{
    uint32_t machine = component_at(world, id)->machine;
    (void)argument;
    if (machine)
        text_add_ip(&TEXT(value->words), tcp_address(world, machine));
    return machine != 0;
}

static bool drill_fact_alive(struct world *world, uint32_t id, const char *argument,
                             struct value *value)
{
    (void)argument;
    value->number = component_at(world, id)->up != 0;
    return true;
}

static bool drill_read_parameter(const struct world *world, uint32_t id, ref values,
                                 const char *name, struct value *value)
{
    const struct kind *kind = component_kind(world, id);
    int index = parameter_find(kind, name);
    if (index < 0 || !values)
        return false;
    const uint64_t *numbers = arena_at(&world->region, values);
    parameter_add(&TEXT(value->words), world, &kind->parameters[index], numbers[index]);
    return true;
}

static bool drill_fact_running(struct world *world, uint32_t id, const char *argument,
                               struct value *value)
{
    return drill_read_parameter(world, id, component_at(world, id)->running, argument, value);
}

static bool drill_fact_file(struct world *world, uint32_t id, const char *argument,
                            struct value *value)
{
    return drill_read_parameter(world, id, component_at(world, id)->file, argument, value);
}

static bool drill_fact_aof_ready(struct world *world, uint32_t id, const char *argument,
                                 struct value *value)
{
    (void)argument;
    value->number = store_is_up(world, id) && store_at(world, id)->aof.state == AOF_ON;
    return true;
}

static bool drill_fact_has_aof(struct world *world, uint32_t id, const char *argument,
                               struct value *value)
{
    (void)argument;
    uint32_t manifest = store_file(world, id, "manifest");
    value->number = 0;
    if (!manifest)
        return true;
    const uint64_t *mark = file_at(world, manifest)->mark;
    bool is_complete = mark[MANIFEST_BASE] == 0 || file_find(world, id, AOF_BASE_NAME(mark));
    for (uint64_t i = mark[MANIFEST_FIRST]; i != 0 && i <= mark[MANIFEST_LAST]; i++)
        is_complete = is_complete && file_find(world, id, AOF_INCR_NAME(i));
    value->number = is_complete;
    return true;
}

static bool drill_fact_starts(struct world *world, uint32_t id, const char *argument,
                              struct value *value)
{
    (void)argument;
    value->number = component_at(world, id)->life;
    return true;
}

const struct drill_fact drill_basic_facts[] = {
    {"host", DRILL_FACT_ANY, UNIT_TEXT, drill_fact_host},
    {"address", DRILL_FACT_ANY, UNIT_TEXT, drill_fact_address},
    {"alive", DRILL_FACT_ANY, UNIT_COUNT, drill_fact_alive},
    {"starts", DRILL_FACT_ANY, UNIT_COUNT, drill_fact_starts},
    {"running", DRILL_FACT_ANY, UNIT_TEXT, drill_fact_running},
    {"file", DRILL_FACT_ANY, UNIT_TEXT, drill_fact_file},
    {"has_aof", KIND_STORE, UNIT_COUNT, drill_fact_has_aof},
    {"aof_ready", KIND_STORE, UNIT_COUNT, drill_fact_aof_ready},
    {0}};

bool drill_fact_name(const struct world *world, uint32_t id, struct value *value)
{
    if (id)
        text_add(&TEXT(value->words), component_at(world, id)->name);
    return id != 0;
}

const struct drill_fact *drill_fact_find(const struct world *world, uint32_t id, const char *name)
{
    static const struct drill_fact *const tables[] = {
        drill_backup_facts, drill_basic_facts, drill_replication_facts, drill_cluster_facts, NULL,
    };
    uint32_t subject = component_at(world, id)->kind;
    for (size_t i = 0; tables[i]; i++)
        for (const struct drill_fact *fact = tables[i]; fact->name; fact++)
            if ((fact->subject == subject || fact->subject == DRILL_FACT_ANY) &&
                strcmp(fact->name, name) == 0)
                return fact;
    return NULL;
}

bool drill_redis_is_busy(struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct store *store = store_at(world, id);
        struct store_stream stream;
        if (component_at(world, id)->restart.timer)
            return true;
        if (!store_is_up(world, id))
            continue;
        store_stream_read(world, id, &stream);
        if (child_active(world, id) || store->save_file || store->bgsave_scheduled ||
            store->rewrite_scheduled || store->loading != LOADING_NO || store->term ||
            store->exiting || stream.syncing)
            return true;
    }
    return false;
}
