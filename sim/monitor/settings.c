/*
 * Loads and validates the configuration files of Prometheus and Alertmanager.
 *
 * A program that starts with an invalid file exits immediately, while a running one keeps its
 * previous settings. Sources: Prometheus 2.42 (config/config.go, cmd/prometheus/main.go),
 * Alertmanager 0.25 (config/config.go, config/coordinator.go).
 */
#include <string.h>

#include "sim/monitor/monitor_state.h"

#define CONFIG_ERROR_BYTES 100

/* --- Validation ------------------------------------------------------------------------------- */

/* A default timeout is not an error, because it is capped at the interval. */
static bool prometheus_config_is_invalid(const struct world *world, uint32_t id,
                                         struct text *reason)
{
    if (!parameter_is_written(world, id, MONITOR_SCRAPE_TIMEOUT) ||
        parameter_get_configured(world, id, MONITOR_SCRAPE_TIMEOUT) <=
            parameter_get_configured(world, id, MONITOR_SCRAPE_INTERVAL))
        return false;
    text_add(reason, "global scrape timeout greater than scrape interval");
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

static bool group_by_is_invalid(const struct world *world, uint32_t id, struct text *reason)
{
    const char *labels =
        string_at(world, (ref)parameter_get_configured(world, id, MONITOR_GROUP_BY));
    const char *next = labels;
    char label[NAME_BYTES];
    unsigned wildcard_count = 0, label_count = 0;
    while (text_list_next(&next, label, sizeof label)) {
        bool is_all = strcmp(label, "...") == 0;
        wildcard_count += is_all;
        label_count += !is_all;
        if (!is_all && is_listed(labels, next, label)) {
            text_printf(reason, "duplicated label \\\"%s\\\" in group_by", label);
            return true;
        }
    }
    if (wildcard_count != 0 && label_count != 0)
        text_add(reason, "cannot have wildcard group_by (`...`) and other other labels at the same "
                         "time");
    return reason->used != 0;
}

bool monitor_labels_are_valid(const struct world *world, uint32_t id)
{
    return !group_by_is_invalid(world, id, &TEXT((char[CONFIG_ERROR_BYTES]){0}));
}

static bool manager_config_is_invalid(const struct world *world, uint32_t id, struct text *reason)
{
    if (!group_by_is_invalid(world, id, reason) &&
        parameter_get_configured(world, id, MONITOR_REPEAT_INTERVAL) == 0)
        text_add(reason, "repeat_interval cannot be zero");
    return reason->used != 0;
}

static bool monitor_config_is_invalid(const struct world *world, uint32_t id,
                                      enum monitor_program program, char reason[CONFIG_ERROR_BYTES])
{
    struct text text = {.at = reason, .bytes = CONFIG_ERROR_BYTES};
    text_clear(&text);
    return program == MONITOR_PROMETHEUS ? prometheus_config_is_invalid(world, id, &text)
                                         : manager_config_is_invalid(world, id, &text);
}

static void log_monitor_config_error(struct world *world, uint32_t id, enum monitor_program program,
                                     bool at_startup, const char *reason)
{
    char buffer[CONFIG_ERROR_BYTES + 160];
    struct text line = TEXT_CLEARED(buffer);
    if (program == MONITOR_ALERTMANAGER)
        text_add(&line, "msg=\"Loading configuration file failed\" file=alertmanager.yml err=\"");
    else if (at_startup)
        text_add(&line, "msg=\"Error loading config (--config.file=prometheus.yml)\" err=\"parsing "
                        "YAML file prometheus.yml: ");
    else
        text_add(&line, "msg=\"Error reloading config\" err=\"couldn't load configuration "
                        "(--config.file=prometheus.yml): parsing YAML file prometheus.yml: ");
    text_printf(&line, "%s\"", reason);
    component_log(world, id, buffer);
    trace(world, id, TRACE_SETTINGS_REFUSED, 0, 0);
}

/* --- Applying settings ------------------------------------------------------------------------ */

static unsigned first_program_parameter(enum monitor_program program)
{
    return program == MONITOR_PROMETHEUS ? 0 : MONITOR_GROUP_WAIT;
}

static unsigned program_parameters_end(enum monitor_program program)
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
    for (unsigned i = first_program_parameter(program); i < program_parameters_end(program); i++) {
        uint64_t running = copy_monitor_setting(world, i, parameter_get_configured(world, id, i));
        uint64_t saved = copy_monitor_setting(world, i, running);
        parameter_put(world, id, i, running);
        if (monitor_parameters[i].unit == UNIT_TEXT)
            string_give(world, (ref)monitor_of(world, id)->accepted_settings[i]);
        monitor_of(world, id)->accepted_settings[i] = saved;
    }
}

/* Restores the last valid settings. */
static void restore_monitor_config(struct world *world, uint32_t id, enum monitor_program program)
{
    for (unsigned i = first_program_parameter(program); i < program_parameters_end(program); i++)
        parameter_put(world, id, i,
                      copy_monitor_setting(world, i, monitor_of(world, id)->accepted_settings[i]));
}

/* --- Startup and reload ----------------------------------------------------------------------- */

bool monitor_config_load(struct world *world, uint32_t id, enum monitor_program program)
{
    char reason[CONFIG_ERROR_BYTES];
    bool is_valid = !monitor_config_is_invalid(world, id, program, reason);
    if (is_valid)
        apply_monitor_config(world, id, program);
    else
        log_monitor_config_error(world, id, program, true, reason);
    return is_valid;
}

bool monitor_config_reload(struct world *world, uint32_t id, enum monitor_program program)
{
    char reason[CONFIG_ERROR_BYTES];
    bool is_valid = !monitor_config_is_invalid(world, id, program, reason);
    if (is_valid) {
        apply_monitor_config(world, id, program);
    } else {
        restore_monitor_config(world, id, program);
        log_monitor_config_error(world, id, program, false, reason);
    }
    return is_valid;
}

void monitor_config_free(struct world *world, uint32_t id)
{
    for (unsigned i = 0; i < MONITOR_PARAMETERS; i++)
        if (monitor_parameters[i].unit == UNIT_TEXT)
            string_give(world, (ref)monitor_of(world, id)->accepted_settings[i]);
}
