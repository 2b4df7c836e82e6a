/* The facts that every drill can use, and the lookup and validation of all facts. */
#include "lab/modes/on_call/rules/drill/facts.h"

#include <string.h>

#include "lab/modes/on_call/rules/drill/kinds.h"
#include "lab/session/language/language.h"
#include "sim/engine/minmax.h"
#include "sim/engine/need.h"
#include "sim/engine/restart.h"
#include "sim/net/tcp/tcp.h"
#include "sim/redis/config_file.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/store_state.h"
#include "sim/server/app/app.h"

static bool drill_fact_host(struct world *world, uint32_t id, const char *, struct value *value)
{
    uint32_t machine = component_at(world, id)->machine;
    if (machine)
        text_add(&TEXT(value->words), component_at(world, machine)->name);
    return machine != 0;
}

static bool drill_fact_address(struct world *world, uint32_t id, const char *, struct value *value)
{
    uint32_t machine = component_at(world, id)->machine;
    if (machine)
        text_add_ip(&TEXT(value->words), tcp_address(world, machine));
    return machine != 0;
}

static bool drill_fact_alive(struct world *world, uint32_t id, const char *, struct value *value)
{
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

static bool drill_fact_number(struct world *world, uint32_t id, const char *argument,
                              struct value *value)
{
    const struct kind *kind = component_kind(world, id);
    const int index = parameter_find(kind, argument);
    if (index < 0 || !component_at(world, id)->running ||
        unit_is_words((enum unit)kind->parameters[index].unit))
        return false;

    value->unit = kind->parameters[index].unit;
    value->number = (int64_t)min_u64(parameter_get(world, id, (unsigned)index), INT64_MAX);
    return true;
}

static bool drill_check_setting(const struct world *world, uint32_t id, const char *name,
                                struct error *error)
{
    const struct kind *kind = component_kind(world, id);
    return parameter_find(kind, name) >= 0 || need_parameter(kind, name, 0, error);
}

static bool drill_fact_invalid_config(struct world *world, uint32_t, const char *,
                                      struct value *value)
{
    return drill_fact_name(world, drill_kinds_find_invalid(world), value);
}

/* A process that systemd will restart does not count. */
static bool drill_fact_stopped(struct world *world, uint32_t id, const char *, struct value *value)
{
    for (id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const struct component *process = component_at(world, id);
        if (component_kind(world, id)->process && process->kind != KIND_CLIENT && !process->up &&
            !process->restart.timer)
            break;
    }
    return drill_fact_name(world, id, value);
}

static bool drill_fact_aof_ready(struct world *world, uint32_t id, const char *,
                                 struct value *value)
{
    value->number = store_is_up(world, id) && store_at(world, id)->aof.state == AOF_ON;
    return true;
}

static bool drill_fact_has_aof(struct world *world, uint32_t id, const char *, struct value *value)
{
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

static bool drill_fact_starts(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = component_at(world, id)->life;
    return true;
}

static bool drill_has_unapplied_setting(const struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    if (!component->up)
        return false;

    const uint64_t *running = arena_at(&world->region, component->running);
    const uint64_t *file = arena_at(&world->region, component->file);
    for (unsigned i = 0; i < restart_first_row(kind); i++) {
        char now[COMMAND_BYTES], next[COMMAND_BYTES];
        if (running[i] == file[i])
            continue;

        /* Two copies of a text have different references. */
        parameter_add(&TEXT_CLEARED(now), world, &kind->parameters[i], running[i]);
        parameter_add(&TEXT_CLEARED(next), world, &kind->parameters[i], file[i]);
        if (strcmp(now, next) != 0)
            return true;
    }
    return false;
}

static bool drill_fact_needs_restart(struct world *world, uint32_t id, const char *,
                                     struct value *value)
{
    value->number = drill_has_unapplied_setting(world, id);
    if (component_at(world, id)->kind == KIND_STORE && store_is_up(world, id))
        value->number |= !config_file_matches_startup(world, id);
    return true;
}

const struct drill_fact drill_basic_facts[] = {
    {"host", DRILL_FACT_ANY, UNIT_TEXT, .read = drill_fact_host},
    {"address", DRILL_FACT_ANY, UNIT_TEXT, .read = drill_fact_address},
    {"alive", DRILL_FACT_ANY, UNIT_COUNT, .read = drill_fact_alive},
    {"starts", DRILL_FACT_ANY, UNIT_COUNT, .read = drill_fact_starts},
    {"running", DRILL_FACT_ANY, UNIT_TEXT, .read = drill_fact_running, drill_check_setting},
    {"file", DRILL_FACT_ANY, UNIT_TEXT, .read = drill_fact_file, drill_check_setting},
    {"number", DRILL_FACT_ANY, UNIT_COUNT, .read = drill_fact_number, drill_check_setting},
    {"invalid_config", DRILL_FACT_WORLD, UNIT_TEXT, .read = drill_fact_invalid_config},
    {"stopped", DRILL_FACT_WORLD, UNIT_TEXT, .read = drill_fact_stopped},
    {"needs_restart", KIND_STORE, UNIT_COUNT, .read = drill_fact_needs_restart},
    {"needs_restart", KIND_MYSQL, UNIT_COUNT, .read = drill_fact_needs_restart},
    {"has_aof", KIND_STORE, UNIT_COUNT, .read = drill_fact_has_aof},
    {"aof_ready", KIND_STORE, UNIT_COUNT, .read = drill_fact_aof_ready},
    {0}};

bool drill_fact_name(const struct world *world, uint32_t id, struct value *value)
{
    if (id)
        text_add(&TEXT(value->words), component_at(world, id)->name);
    return id != 0;
}

static const struct drill_fact *drill_fact_search(const struct drill_fact *table, uint32_t subject,
                                                  const char *name)
{
    for (const struct drill_fact *fact = table; fact && fact->name; fact++)
        if ((fact->subject == subject || fact->subject == DRILL_FACT_ANY) &&
            strcmp(fact->name, name) == 0)
            return fact;
    return NULL;
}

const struct drill_fact *drill_fact_find(const struct world *world, uint32_t id, const char *name)
{
    const uint32_t subject = component_at(world, id)->kind;
    const struct drill_fact *fact = NULL;
    if (app_has_files(world, id))
        fact = drill_fact_search(drill_app_setting_facts, subject, name);
    if (!fact)
        fact = drill_fact_search(drill_basic_facts, subject, name);
    for (const struct drill_kind *row = drill_kinds; row->kind != KIND_NONE; row++)
        for (size_t i = 0; !fact && i < DRILL_KIND_FACT_TABLES; i++)
            fact = drill_fact_search(row->facts[i], subject, name);
    return fact;
}

bool drill_fact_check_choice(const char *word, const char *choices, struct error *error)
{
    for (const char *at = choices; *at; at += *at == '|') {
        const size_t bytes = strcspn(at, "|");
        if (bytes == strlen(word) && strncmp(at, word, bytes) == 0)
            return true;
        at += bytes;
    }
    return error_set(error, ERROR_NOT_A_CHOICE, 0, word, choices);
}

bool drill_fact_check_argument(const struct drill_fact *fact, const struct world *world,
                               uint32_t id, const char *argument, struct error *error)
{
    /* A placeholder may have no value until the drill runs. */
    if (*argument == '?')
        return true;
    if (fact->arguments)
        return drill_fact_check_choice(argument, fact->arguments, error);
    return !fact->check_argument || fact->check_argument(world, id, argument, error);
}

const char *drill_fact_values(const struct drill_fact *fact, const struct world *world, uint32_t id,
                              const char *argument)
{
    if (fact->check_argument != drill_check_setting)
        return fact->values;

    const struct kind *kind = component_kind(world, id);
    const int index = parameter_find(kind, argument);
    if (index >= 0 && kind->parameters[index].unit == UNIT_BOOLEAN)
        return "yes|no";
    if (index >= 0 && kind->parameters[index].unit == UNIT_CHOICE)
        return kind->parameters[index].named;
    return NULL;
}
