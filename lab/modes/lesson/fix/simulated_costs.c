/*
 * Checks that a typed change repairs the system instead of making the simulation cheaper. A lesson
 * may offer such a change, and the learner may then try other values, but no route may declare a
 * shorter time than the fastest option does.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/course/cheats/cheats.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/fix/table.h"
#include "lab/session/language/script.h"
#include "sim/engine/minmax.h"
#include "sim/route/route.h"

struct cost_search {
    const struct fix_table *table;
    const struct world *original, *ended;
    struct text offered; /* It lists what the lesson's own options ease. */
    struct text *cheat;  /* It is NULL while those options are searched. */
    struct trial *trial;
    struct session *fastest; /* The option with the fastest routes, or NULL if none is faster. */
};

/* `required` is the original value, and `imitated` is the model of a new component. Either may be
 * NULL. */
static void simulated_costs_record(struct cost_search *search, const char *owner, const char *key,
                                   enum parameter_class class, const char *required,
                                   const char *imitated)
{
    /* An option that adds a cheaper component does not offer to make the existing ones cheaper. */
    char entry[FIX_NAME_BYTES];
    text_printf(&TEXT_CLEARED(entry), " %s.%s ",
                component_find(search->original, owner) ? owner : "*", key);
    if (strstr(search->offered.at, entry))
        return;

    if (!search->cheat) {
        text_add(&search->offered, entry);
    } else if (!search->cheat->used) {
        search->trial->cheat_reason = CHEAT_SIMULATED;
        if (class == PARAMETER_WORK || class == PARAMETER_BACKEND || class == PARAMETER_FEATURE)
            search->trial->cheat_reason = CHEAT_WORK;
        if (imitated)
            text_add(&TEXT_CLEARED(search->trial->imitated), imitated);
        text_printf(search->cheat, "%s.%s", owner, key);
        if (required)
            text_printf(search->cheat, "=%s", required);
    }
}

static bool simulated_costs_is_eased(const struct cost_search *search, const struct world *world,
                                     uint32_t id, unsigned parameter,
                                     const struct configured_value *from)
{
    const struct configured_value to = cheats_read_value(world, id, parameter);
    if (!cheats_values_differ(from, &to))
        return false;

    switch (parameter_class_of(component_kind(world, id), parameter)) {
    case PARAMETER_COST:
        return to.number < from->number;
    case PARAMETER_SPEED:
        return to.number > from->number;
    case PARAMETER_MODEL:
        return true;
    case PARAMETER_WORK:
        return from->is_explicit;
    case PARAMETER_DATA:
        return component_find(search->original, component_at(world, id)->name) != 0;
    case PARAMETER_BACKEND:
        return to.is_off && !*parameter_text_by_name(world, id, "via") &&
               !*parameter_text_by_name(world, id, "route");
    case PARAMETER_FEATURE:
        return to.is_off;
    case PARAMETER_SETTING:
    case PARAMETER_CAPACITY:
    case PARAMETER_HARDWARE:
    case PARAMETER_FALLBACK: /* workload.c checks these three. */
    case PARAMETER_RATE:
    case PARAMETER_LOAD:
        break;
    }
    return false;
}

/* Returns the shortest `time=` of any route's statements of this type on the table, or TIME_NEVER.
 */
static uint64_t simulated_costs_read_query_ns(const struct world *world, enum step_type type,
                                              const char *table)
{
    uint64_t shortest_ns = TIME_NEVER;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ROUTE)) != 0;) {
        const struct route_definition *definition =
            route_definition_at(world, route_of(world, id)->definition);
        for (uint32_t i = 0; i < definition->line_count; i++) {
            const struct route_step *step = &definition->lines[i].step;
            if (step->type == type && strcmp(name_text(world, step->name), table) == 0)
                shortest_ns = min_u64(shortest_ns, step_option(step, OPTION_TIME, 0));
        }
    }
    return shortest_ns;
}

/* A slow query stays slow in a new route, and also beside a slow copy that never runs. */
static const char *simulated_costs_find_faster_route(const struct world *before,
                                                     const struct world *after)
{
    for (uint32_t id = 0; (id = component_next(after, id, KIND_ROUTE)) != 0;) {
        const struct route_definition *definition =
            route_definition_at(after, route_of(after, id)->definition);
        for (uint32_t i = 0; i < definition->line_count; i++) {
            const struct route_step *step = &definition->lines[i].step;
            if (!step_is_sql(step))
                continue;
            const uint64_t required_ns =
                simulated_costs_read_query_ns(before, step->type, name_text(after, step->name));
            if (required_ns != TIME_NEVER && step_option(step, OPTION_TIME, 0) < required_ns)
                return component_at(after, id)->name;
        }
    }
    return cheats_find_faster_route(before, after);
}

static void simulated_costs_compare_routes(struct cost_search *search, const struct world *world)
{
    if (!search->cheat || search->cheat->used)
        return;

    const char *route = simulated_costs_find_faster_route(search->original, world);
    if (route && search->fastest)
        route =
            simulated_costs_find_faster_route(session_variant(search->fastest, 0)->world, world);
    if (route) {
        text_add(search->cheat, route);
        search->trial->cheat_reason = CHEAT_ROUTE_TIME;
    }
}

static void simulated_costs_compare(struct cost_search *search, const struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const struct component *component = component_at(world, id);
        const struct kind *kind = component_kind(world, id);
        uint32_t original = cheats_find_original(search->original, component);
        const char *imitated = NULL;
        if (original && !component_find(search->original, component->name))
            imitated = component_at(search->original, original)->name;
        if (!original && component->kind == KIND_LINK)
            original = search->original->network;

        for (unsigned i = 0; original && i < kind->parameter_count; i++) {
            if (parameter_class_of(kind, i) == PARAMETER_SETTING)
                continue;
            int index = parameter_find(component_kind(search->original, original),
                                       kind->parameters[i].name);
            if (index < 0)
                continue;
            const struct configured_value from =
                cheats_read_value(search->original, original, (unsigned)index);
            if (simulated_costs_is_eased(search, world, id, i, &from))
                simulated_costs_record(search, component->name, kind->parameters[i].name,
                                       parameter_class_of(kind, i), from.text, imitated);
        }
    }

    simulated_costs_compare_routes(search, world);
}

/* During the run, even the original value is a cheat, because it can cancel the scenario's fault.
 */
static void simulated_costs_search_later(struct cost_search *search, const struct command *command)
{
    for (unsigned word = 1; word < command->count; word++) {
        uint32_t id;
        int index = cheats_find_assigned(search->ended, command, word, &id);
        if (index < 0)
            continue;
        const struct kind *kind = component_kind(search->ended, id);
        const enum parameter_class class = parameter_class_of(kind, (unsigned)index);
        if (parameter_class_is_simulated(class))
            simulated_costs_record(search, component_at(search->ended, id)->name,
                                   kind->parameters[index].name, class, NULL, NULL);
    }
}

/* Applies the commands to the scenario at 0 s, whatever their time, and compares the result. */
static void simulated_costs_search(struct cost_search *search, const char *commands)
{
    char text[COMMAND_BYTES];
    struct script_line line;
    struct session *session = table_build(search->table, &(struct change){0});
    if (!session)
        return;

    while (lesson_next_command(&commands, TEXT(text))) {
        if (!script_parse_line(&line, text) || script_line_is(&line, "expect"))
            continue;
        bool is_definition = list_has("add remove machine set network link route edit",
                                      command_word(&line.command, 0));
        if (line.timing != TIMING_NOW || !is_definition)
            simulated_costs_search_later(search, &line.command);
        /* A scheduled command could hide a cheat by reverting it just before the end. */
        if (line.timing != TIMING_NOW || line.variant[0])
            simulated_costs_compare(search, session_variant(session, 0)->world);
        if (is_definition)
            session_command(session, &line.command, &(struct error){0});
        if ((line.timing != TIMING_NOW || line.variant[0]) && is_definition)
            simulated_costs_compare(search, session_variant(session, 0)->world);
    }
    simulated_costs_compare(search, session_variant(session, 0)->world);
    session_close(session);
}

static void simulated_costs_allow_source(struct cost_search *search, unsigned source)
{
    simulated_costs_search(search, search->table->sources[source]);

    const struct world *fastest = search->original;
    if (search->fastest)
        fastest = session_variant(search->fastest, 0)->world;
    struct session *session =
        table_build(search->table, &(struct change){.sources = SOURCE_BIT(source)});
    if (session && simulated_costs_find_faster_route(fastest, session_variant(session, 0)->world)) {
        session_close(search->fastest);
        search->fastest = session;
    } else {
        session_close(session);
    }
}

bool simulated_costs_check(struct trial *trial, const struct fix_table *table,
                           const struct world *original, const struct world *ended)
{
    char offered[4096], *commands = table_commands(table, &trial->change);
    struct text cheat = TEXT_CLEARED(trial->cheat);
    struct cost_search search = {table,  original, ended, TEXT_CLEARED(offered),
                                 &cheat, trial,    NULL};
    simulated_costs_search(&search, commands);

    /* Each option needs a world of its own, so the options are searched only after a finding. */
    if (cheat.used) {
        search.cheat = NULL;
        for (unsigned source = 0; source <= SOURCE_SOLUTION; source++)
            if (table->sources[source])
                simulated_costs_allow_source(&search, source);
        text_clear(&cheat);
        trial->imitated[0] = 0;
        search.cheat = &cheat;
        simulated_costs_search(&search, commands);
    }

    free(commands);
    session_close(search.fastest);
    return !cheat.used;
}
