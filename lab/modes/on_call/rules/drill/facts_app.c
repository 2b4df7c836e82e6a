/* The facts about a Spring application's files, and about what its process has read from them. */
#include <string.h>

#include "lab/modes/on_call/rules/drill/facts.h"
#include "sim/net/resp_target.h"
#include "sim/server/app/app.h"
#include "sim/server/app/config.h"
#include "sim/server/server_state.h"

#define APP_SETTING_NAMES                                                                          \
    "inbound_threads|maximumPoolSize|heap|initial_heap|port|gc|archive|dialect|database_host|"     \
    "redis_host"
#define APP_NUMBER_NAMES "inbound_threads|maximumPoolSize|heap|initial_heap|port"

/* --- Settings --------------------------------------------------------------------------------- */

/* Returns the index of the parameter that the setting replaces, or -1. */
static int app_fact_find_number(const struct app_settings *settings, const char *name,
                                uint64_t *number)
{
    const struct {
        int parameter;
        uint64_t number;
    } rows[] = {{SERVER_INBOUND_THREADS, settings->inbound_threads},
                {SERVER_POOL + POOL_MAXIMUM_SIZE, settings->pool_size},
                {SERVER_HEAP, settings->heap_bytes},
                {SERVER_INITIAL_HEAP, settings->initial_heap_bytes},
                {SERVER_PORT, settings->port},
                {SERVER_GC, settings->collector}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        if (strcmp(server_parameters[rows[i].parameter].name, name) == 0) {
            *number = rows[i].number;
            return rows[i].parameter;
        }
    }
    return -1;
}

static bool app_fact_read_text(const struct world *world, const struct app_settings *settings,
                               const char *name, struct value *value)
{
    static const char *const booleans[] = {"no", "yes"};
    struct text text = TEXT_CLEARED(value->words);
    struct jdbc_url url;
    uint64_t number = 0;
    if (settings == NULL)
        return false;

    const int parameter = app_fact_find_number(settings, name, &number);
    jdbc_url_parse(settings->url, &url);
    if (parameter >= 0)
        parameter_add(&text, world, &server_parameters[parameter], number);
    else if (strcmp(name, "archive") == 0)
        text_add(&text, booleans[settings->archives]);
    else if (strcmp(name, "dialect") == 0)
        text_add(&text, booleans[settings->has_dialect]);
    else if (strcmp(name, "database_host") == 0)
        text_add(&text, url.host);
    else if (strcmp(name, "redis_host") == 0)
        text_add(&text, settings->redis_host);
    else
        return false;
    return true;
}

static bool app_fact_read_number(const struct app_settings *settings, const char *name,
                                 struct value *value)
{
    uint64_t number = 0;
    if (settings == NULL)
        return false;

    const int parameter = app_fact_find_number(settings, name, &number);
    if (parameter < 0)
        return false;
    value->unit = server_parameters[parameter].unit;
    return metric_result(value, number);
}

static bool app_fact_running(struct world *world, uint32_t id, const char *argument,
                             struct value *value)
{
    return app_fact_read_text(world, app_running_settings(world, id), argument, value);
}

static bool app_fact_number(struct world *world, uint32_t id, const char *argument,
                            struct value *value)
{
    return app_fact_read_number(app_running_settings(world, id), argument, value);
}

static bool app_fact_file(struct world *world, uint32_t id, const char *argument,
                          struct value *value)
{
    struct app_config config;
    return app_read_files(world, id, &config) &&
           app_fact_read_text(world, &config.settings, argument, value);
}

static bool app_fact_file_number(struct world *world, uint32_t id, const char *argument,
                                 struct value *value)
{
    struct app_config config;
    return app_read_files(world, id, &config) &&
           app_fact_read_number(&config.settings, argument, value);
}

const struct drill_fact drill_app_setting_facts[] = {
    {"running", KIND_SERVER, UNIT_TEXT, .read = app_fact_running, .arguments = APP_SETTING_NAMES},
    {"file", KIND_SERVER, UNIT_TEXT, .read = app_fact_file, .arguments = APP_SETTING_NAMES},
    {"number", KIND_SERVER, UNIT_COUNT, .read = app_fact_number, .arguments = APP_NUMBER_NAMES},
    {"file_number", KIND_SERVER, UNIT_COUNT, .read = app_fact_file_number,
     .arguments = APP_NUMBER_NAMES},
    {0}};

/* --- Problems --------------------------------------------------------------------------------- */

static bool app_url_leads_to_database(const struct world *world, uint32_t id,
                                      const struct app_settings *settings)
{
    struct jdbc_url url;
    jdbc_url_parse(settings->url, &url);
    return url.status == JDBC_URL_OK &&
           jdbc_url_resolve(world, id, &url).kind == RESOLVED_PROCESS &&
           jdbc_url_database_exists(world, id, &url);
}

static bool app_fact_database_ok(struct world *world, uint32_t id, const char *,
                                 struct value *value)
{
    const struct app_settings *settings = app_running_settings(world, id);
    return metric_result(value, settings != NULL && app_url_leads_to_database(world, id, settings));
}

static bool app_fact_redis_ok(struct world *world, uint32_t id, const char *, struct value *value)
{
    const struct app_settings *settings = app_running_settings(world, id);
    if (settings == NULL)
        return metric_result(value, 0);

    const struct resolution address =
        resolver_resolve(world, id, settings->redis_host, settings->redis_port);
    return metric_result(value, address.kind == RESOLVED_PROCESS &&
                                    resp_is_target(world, address.component));
}

static bool app_fact_needs_restart(struct world *world, uint32_t id, const char *,
                                   struct value *value)
{
    struct app_config config;
    const struct app_settings *running = app_running_settings(world, id);
    if (!app_has_files(world, id))
        return metric_result(value, 0);
    if (!app_read_files(world, id, &config))
        return metric_result(value, running != NULL);
    return metric_result(value, running == NULL ||
                                    memcmp(running, &config.settings, sizeof *running) != 0);
}

static bool app_fact_config_problem(struct world *world, uint32_t id, const char *,
                                    struct value *value)
{
    static const char *const names[] = {[APP_PROBLEM_ENVIRONMENT] = "environment",
                                        [APP_PROBLEM_JVM] = "jvm",
                                        [APP_PROBLEM_YAML] = "yaml",
                                        [APP_PROBLEM_VALUE] = "value",
                                        [APP_PROBLEM_ANALYZED] = "value",
                                        [APP_PROBLEM_UNSUPPORTED] = "value"};
    struct app_config config;
    const char *name = "none";
    if (!app_has_files(world, id))
        return false;

    if (!app_read_files(world, id, &config))
        name = names[config.problem];
    else if (!app_url_leads_to_database(world, id, &config.settings))
        name = "address";
    text_add(&TEXT(value->words), name);
    return true;
}

bool drill_app_has_valid_files(struct world *world, uint32_t id)
{
    struct app_config config;
    return !app_has_files(world, id) || app_read_files(world, id, &config);
}

const struct drill_fact drill_app_facts[] = {
    {"database_ok", KIND_SERVER, UNIT_COUNT, .read = app_fact_database_ok},
    {"redis_ok", KIND_SERVER, UNIT_COUNT, .read = app_fact_redis_ok},
    {"needs_restart", KIND_SERVER, UNIT_COUNT, .read = app_fact_needs_restart},
    {"config_problem", KIND_SERVER, UNIT_TEXT, .read = app_fact_config_problem,
     .values = "none|environment|jvm|yaml|value|address"},
    {0}};
