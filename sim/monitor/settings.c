/*
 * Loads and validates the configuration files of Prometheus and Alertmanager.
 *
 * A program that starts with an invalid file exits immediately, while a running one keeps its
 * previous settings. Sources: Prometheus 2.42 (config/config.go, cmd/prometheus/main.go),
 * Alertmanager 0.25 (config/config.go, config/coordinator.go).
 */
#include <string.h>

#include "sim/monitor/monitor_state.h"

#define WHY_BYTES 100

static uint64_t file_value(const struct world *world, uint32_t id, unsigned parameter)
{
    const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    return file[parameter];
}

/* --- Validation ------------------------------------------------------------------------------- */

/* A default timeout is not an error, because it is capped at the interval. */
static bool prometheus_refuses(const struct world *world, uint32_t id, struct text *why)
{
    if (!parameter_is_written(world, id, MONITOR_SCRAPE_TIMEOUT) ||
        file_value(world, id, MONITOR_SCRAPE_TIMEOUT) <=
            file_value(world, id, MONITOR_SCRAPE_INTERVAL))
        return false;
    text_add(why, "global scrape timeout greater than scrape interval");
    return true;
}

static bool is_listed(const char *labels, const char *end, const char *wanted)
{
    char label[NAME_BYTES];
    while (text_list_next(&labels, label, sizeof label) && labels < end)
        if (strcmp(label, wanted) == 0)
            return true;
    return false;
}

static bool labels_are_refused(const struct world *world, uint32_t id, struct text *why)
{
    const char *labels = string_at(world, (ref)file_value(world, id, MONITOR_GROUP_BY));
    const char *next = labels;
    char label[NAME_BYTES];
    unsigned all = 0, named = 0;
    while (text_list_next(&next, label, sizeof label)) {
        bool is_all = strcmp(label, "...") == 0;
        all += is_all;
        named += !is_all;
        if (!is_all && is_listed(labels, next, label)) {
            text_printf(why, "duplicated label \\\"%s\\\" in group_by", label);
            return true;
        }
    }
    if (all != 0 && named != 0)
        text_add(why, "cannot have wildcard group_by (`...`) and other other labels at the same "
                      "time");
    return why->used != 0;
}

bool monitor_labels_are_valid(const struct world *world, uint32_t id)
{
    return !labels_are_refused(world, id, &TEXT((char[WHY_BYTES]){0}));
}

static bool manager_refuses(const struct world *world, uint32_t id, struct text *why)
{
    if (!labels_are_refused(world, id, why) && file_value(world, id, MONITOR_REPEAT_INTERVAL) == 0)
        text_add(why, "repeat_interval cannot be zero");
    return why->used != 0;
}

static bool is_refused(const struct world *world, uint32_t id, enum monitor_program program,
                       char why[WHY_BYTES])
{
    struct text text = {.at = why, .bytes = WHY_BYTES};
    text_clear(&text);
    return program == MONITOR_PROMETHEUS ? prometheus_refuses(world, id, &text)
                                         : manager_refuses(world, id, &text);
}

static void log_monitor_config_error(struct world *world, uint32_t id, enum monitor_program program,
                                     bool at_startup, const char *why)
{
    char words[WHY_BYTES + 160];
    struct text line = TEXT_CLEARED(words);
    if (program == MONITOR_MANAGER)
        text_add(&line, "msg=\"Loading configuration file failed\" file=alertmanager.yml err=\"");
    else if (at_startup)
        text_add(&line, "msg=\"Error loading config (--config.file=prometheus.yml)\" err=\"parsing "
                        "YAML file prometheus.yml: ");
    else
        text_add(&line, "msg=\"Error reloading config\" err=\"couldn't load configuration "
                        "(--config.file=prometheus.yml): parsing YAML file prometheus.yml: ");
    text_printf(&line, "%s\"", why);
    component_log(world, id, words);
    trace(world, id, TRACE_SETTINGS_REFUSED, 0, 0);
}

/* --- Applying settings ------------------------------------------------------------------------ */

static unsigned first_of(enum monitor_program program)
{
    return program == MONITOR_PROMETHEUS ? 0 : MONITOR_GROUP_WAIT;
}

static unsigned end_of(enum monitor_program program)
{
    return program == MONITOR_PROMETHEUS ? MONITOR_GROUP_WAIT : MONITOR_PARAMETERS;
}

static uint64_t copy_monitor_setting(struct world *world, unsigned parameter, uint64_t value)
{
    return monitor_parameters[parameter].unit == UNIT_TEXT
               ? string_take(world, string_at(world, (ref)value))
               : value;
}

/* Makes the file's settings the running ones, and saves them as the last valid settings. */
static void apply_monitor_config(struct world *world, uint32_t id, enum monitor_program program)
{
    for (unsigned i = first_of(program); i < end_of(program); i++) {
        uint64_t running = copy_monitor_setting(world, i, file_value(world, id, i));
        uint64_t saved = copy_monitor_setting(world, i, running);
        parameter_put(world, id, i, running);
        if (monitor_parameters[i].unit == UNIT_TEXT)
            string_give(world, (ref)monitor_of(world, id)->taken[i]);
        monitor_of(world, id)->taken[i] = saved;
    }
}

/* Restores the last valid settings. */
static void restore_monitor_config(struct world *world, uint32_t id, enum monitor_program program)
{
    for (unsigned i = first_of(program); i < end_of(program); i++)
        parameter_put(world, id, i,
                      copy_monitor_setting(world, i, monitor_of(world, id)->taken[i]));
}

/* --- Startup and reload ----------------------------------------------------------------------- */

bool monitor_file_start(struct world *world, uint32_t id, enum monitor_program program)
{
    char why[WHY_BYTES];
    bool good = !is_refused(world, id, program, why);
    if (good)
        apply_monitor_config(world, id, program);
    else
        log_monitor_config_error(world, id, program, true, why);
    return good;
}

bool monitor_file_reload(struct world *world, uint32_t id, enum monitor_program program)
{
    char why[WHY_BYTES];
    bool good = !is_refused(world, id, program, why);
    if (good) {
        apply_monitor_config(world, id, program);
    } else {
        restore_monitor_config(world, id, program);
        log_monitor_config_error(world, id, program, false, why);
    }
    return good;
}

void monitor_file_end(struct world *world, uint32_t id)
{
    for (unsigned i = 0; i < MONITOR_PARAMETERS; i++)
        if (monitor_parameters[i].unit == UNIT_TEXT)
            string_give(world, (ref)monitor_of(world, id)->taken[i]);
}
