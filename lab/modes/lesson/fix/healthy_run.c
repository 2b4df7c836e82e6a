/*
 * Tries a learner's alerts on the same system without its faults, where nobody may be paged. The
 * run lasts as long as the scenario, and then as long again with half the load, because a stalled
 * system and a quiet one both use little CPU.
 */
#include "lab/judge/cheats/cheats.h"
#include "lab/course/lesson/learner_settings.h"
#include "lab/modes/lesson/fix/table.h"
#include "sim/engine/ascii.h"
#include "sim/engine/schedule.h"
#include "sim/engine/verb.h"

static bool healthy_run_is_needed(const struct fix_table *table)
{
    for (const struct fix_column *column = table->columns;
         column < table->columns + table->column_count; column++)
        if (column->condition && (column->metric.flags & METRIC_PAGES))
            return true;
    return false;
}

/* A scheduled `set` may start the normal load. Without another event, that load is the fault. */
static void healthy_run_remove_faults(const struct fix_table *table, struct world *world)
{
    bool has_other_fault = false;
    for (uint32_t i = 0; i < table->event_count; i++)
        has_other_fault |= table->events[i].variant == 0 && !table->events[i].is_load;

    for (uint32_t i = 0; i < world->schedule.count; i++) {
        struct command command;
        uint64_t time_ns;
        const struct command_packed *packed = world_scheduled_at(world, i, &time_ns);
        if (!packed)
            continue;

        command_unpack(&command, packed);
        const uint32_t id = component_find(world, command_word(&command, 1));
        if (!has_other_fault || !id || component_at(world, id)->kind != KIND_CLIENT ||
            command_effect(&command) != EFFECT_BUILD)
            world_unschedule(world, &command);
    }
}

struct session *healthy_run_open(const struct fix_table *table, const struct trial *trial)
{
    if (!change_is_typed(&trial->change) || trial->error.id || !healthy_run_is_needed(table))
        return NULL;
    struct session *scenario = table_build(table, &trial->change);
    if (!scenario)
        return NULL;

    const struct session_options options = {.later = true, .events_max = LEARNER_RUN_MAX_EVENTS};
    struct session *healthy = session_copy(scenario, 0, &options, &(struct error){0});
    session_close(scenario);
    if (healthy)
        healthy_run_remove_faults(table, session_variant(healthy, 0)->world);
    return healthy;
}

static void healthy_run_halve_load(struct session *healthy)
{
    static const char *const rates[] = {"rate", "send"};
    const struct world *world = session_variant(healthy, 0)->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        for (size_t i = 0; i < sizeof rates / sizeof *rates; i++) {
            const struct kind *kind = component_kind(world, id);
            const unsigned index = (unsigned)parameter_find(kind, rates[i]);
            const struct setting_value rate = setting_read_configured(world, id, index);
            if (!rate.is_explicit || !ascii_is_digit(rate.text[0])) /* `max` has no half. */
                continue;

            char line[COMMAND_BYTES];
            struct text text = TEXT_CLEARED(line);
            text_printf(&text, "set %s %s=", component_at(world, id)->name, rates[i]);
            parameter_add(&text, world, &kind->parameters[index], rate.number / 2);
            session_line(healthy, line, &(struct error){0});
        }
}

bool healthy_run_step(struct session *healthy, struct trial *trial, uint64_t max_events)
{
    const uint64_t phase_ns = (trial->now_ns / SECOND_NS + 1) * SECOND_NS;
    if (!session_advance(healthy, (session_now(healthy) / SECOND_NS + 1) * SECOND_NS, max_events))
        return session_state(healthy) == SESSION_FAILED;

    struct world *world = session_variant(healthy, 0)->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MONITOR)) != 0;)
        if (metric_by_name(world, id, "pages") > 0) {
            trial->false_alarm =
                session_now(healthy) <= phase_ns ? SHORTCUT_FALSE_ALARM : SHORTCUT_QUIET_ALARM;
            return true;
        }

    if (session_now(healthy) == phase_ns)
        healthy_run_halve_load(healthy);
    return session_now(healthy) >= 2 * phase_ns;
}
