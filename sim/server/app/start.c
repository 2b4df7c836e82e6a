/* Applies an application's files to its new process, and logs why a start fails. */
#include <string.h>

#include "sim/engine/component_log.h"
#include "sim/engine/minmax.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/pool/pool_state.h"
#include "sim/server/app/app.h"
#include "sim/server/app/config.h"
#include "sim/server/server_state.h"

#define JVM_FAILURE_NS (50 * MS_NS)
#define SSH_PORT       22u

/* What a process has read.  It stays until the next start. */
struct app_process {
    struct app_settings settings;
    enum app_problem problem;
    ref message, java_options;
    uint32_t unused;
};

static struct app_process *app_process_of(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind != KIND_SERVER || server_of(world, id)->app == 0)
        return NULL;
    return arena_at(&world->region, server_of(world, id)->app);
}

const struct app_settings *app_running_settings(const struct world *world, uint32_t id)
{
    const struct app_process *process = app_process_of(world, id);
    if (process == NULL || process->problem != APP_PROBLEM_NONE)
        return NULL;
    return &process->settings;
}

void app_append_java_options(struct text *text, const struct world *world, uint32_t id)
{
    const struct app_process *process = app_process_of(world, id);
    if (process != NULL)
        text_add(text, string_at(world, process->java_options));
}

bool app_append_command_line(struct text *text, const struct world *world, uint32_t id)
{
    if (!app_has_files(world, id))
        return false;
    text_add(text, "/usr/bin/java");
    app_append_java_options(text, world, id);
    text_add(text, " -jar ");
    return app_append_jar_path(text, world, id);
}

uint16_t app_moved_port(const struct world *world, uint32_t id)
{
    const struct app_settings *settings = app_running_settings(world, id);
    if (settings == NULL || settings->port == component_port(world, id))
        return 0;
    return (uint16_t)settings->port;
}

uint16_t app_listening_port(const struct world *world, uint32_t id)
{
    const uint16_t moved = app_moved_port(world, id);
    if (moved != 0)
        return moved;
    return component_port(world, id);
}

void app_removed(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    const struct app_process *process = app_process_of(world, id);
    if (process == NULL)
        return;

    string_give(world, process->message);
    string_give(world, process->java_options);
    arena_give(&world->region, server->app, sizeof *process);
    string_give(world, server->pools.url);
    string_give(world, server->calls.redis_host);
    server->app = server->pools.url = server->calls.redis_host = 0;
}

/* --- Starting --------------------------------------------------------------------------------- */

static void app_put(struct world *world, uint32_t id, unsigned parameter, uint64_t value)
{
    parameter_put(world, id, parameter, min_u64(value, server_parameters[parameter].maximum));
}

static void app_apply(struct world *world, uint32_t id, const struct app_settings *settings)
{
    struct server *server = server_of(world, id);
    app_put(world, id, SERVER_HEAP, settings->heap_bytes);
    app_put(world, id, SERVER_INITIAL_HEAP, settings->initial_heap_bytes);
    app_put(world, id, SERVER_INBOUND_THREADS, settings->inbound_threads);
    app_put(world, id, SERVER_POOL + POOL_MAXIMUM_SIZE, settings->pool_size);
    parameter_put(world, id, SERVER_GC, settings->collector);
    if (!settings->archives)
        parameter_put(world, id, SERVER_SCHEDULED, string_take(world, ""));

    server->pools.url = string_take(world, settings->url);
    server->calls.redis_host = string_take(world, settings->redis_host);
    server->calls.redis_port = settings->redis_port;
}

/* The rest of the world was set up for the first port, and does not follow a later change. */
static void app_publish_port(struct world *world, uint32_t id, uint32_t port)
{
    if (port == 0 || parameter_is_written(world, id, SERVER_PORT))
        return;
    uint64_t *configured = arena_at(&world->region, component_at(world, id)->file);
    configured[SERVER_PORT] = port;
    parameter_put(world, id, SERVER_PORT, port);
    parameter_mark_written(world, id, SERVER_PORT);
}

static bool app_bind_socket(const struct world *world, uint32_t id, struct app_config *config)
{
    const uint32_t port = config->settings.port;
    bool is_taken = port == SSH_PORT || port == TCP_EXPORTER_PORT;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_NONE)) != 0;)
        if (other != id && component_at(world, other)->machine == component_at(world, id)->machine)
            is_taken = is_taken || tcp_listens_at(world, other, port);
    return !is_taken ||
           app_config_fail(config, APP_PROBLEM_ANALYZED,
                           "Web server failed to start. Port %u was already in use.", port);
}

bool app_start(struct world *world, uint32_t id)
{
    struct app_config config;
    app_removed(world, id);
    if (!app_has_files(world, id))
        return true;

    const bool is_valid = app_read_files(world, id, &config) && app_bind_socket(world, id, &config);
    if (config.problem == APP_PROBLEM_UNSUPPORTED)
        error_add(&TEXT_CLEARED(config.message), &config.unsupported, LANGUAGE_EN);
    app_publish_port(world, id, config.settings.port);

    server_of(world, id)->app = arena_take(&world->region, sizeof(struct app_process));
    struct app_process *process = app_process_of(world, id);
    if (process == NULL)
        return true; /* The region is full, so the simulation stops. */
    *process = (struct app_process){.settings = config.settings, .problem = config.problem};
    process->message = string_take(world, config.message);
    process->java_options = string_take(world, config.java_options);

    if (is_valid)
        app_apply(world, id, &config.settings);
    return is_valid;
}

/* --- Failing ---------------------------------------------------------------------------------- */

bool app_is_failing(const struct world *world, uint32_t id)
{
    return app_process_of(world, id) != NULL && app_running_settings(world, id) == NULL;
}

/* Spring reads application.yml before anything else, and creates the beans last. */
uint64_t app_failure_delay_ns(const struct world *world, uint32_t id)
{
    const uint64_t startup_ns = parameter_get(world, id, SERVER_STARTUP);
    switch ((enum app_problem)app_process_of(world, id)->problem) {
    case APP_PROBLEM_ENVIRONMENT:
        return 0;
    case APP_PROBLEM_JVM:
        return JVM_FAILURE_NS;
    case APP_PROBLEM_YAML:
        return max_u64(startup_ns / 10, JVM_FAILURE_NS);
    default:
        return max_u64(startup_ns, JVM_FAILURE_NS);
    }
}

static void app_log_lines(struct world *world, uint32_t id, enum log_source source,
                          const char *lines)
{
    struct log_facts facts = {.severity = SEVERITY_ERROR, .source = source, .is_rare = true};
    facts.pid = source == LOG_SOURCE_SYSTEMD;
    while (*lines != '\0') {
        char line[APP_MESSAGE_BYTES];
        const size_t bytes = strcspn(lines, "\n");
        text_add_bytes(&TEXT_CLEARED(line), lines, bytes);
        facts.console_text = line;
        component_log_with(world, id, facts, line);
        lines += bytes + (lines[bytes] != '\0');
    }
}

/* Only the first line of a message has the time, the level and the logger. */
static void app_log(struct world *world, uint32_t id, enum log_severity severity,
                    const char *logger, const char *message)
{
    char line[APP_MESSAGE_BYTES], console_line[APP_MESSAGE_BYTES];
    const size_t bytes = strcspn(message, "\n");
    text_add_bytes(&TEXT_CLEARED(line), message, bytes);
    text_printf(&TEXT(console_line), "%s : %s", logger, line);
    const struct log_facts facts = {
        .severity = severity, .is_rare = true, .console_text = console_line};
    component_log_with(world, id, facts, line);
    app_log_lines(world, id, LOG_SOURCE_BARE, message + bytes + (message[bytes] != '\0'));
}

static void app_log_run_failed(struct world *world, uint32_t id)
{
    app_log(world, id, SEVERITY_ERROR, "o.s.boot.SpringApplication", "Application run failed");
}

void app_log_failure(struct world *world, uint32_t id)
{
    const struct app_process *process = app_process_of(world, id);
    enum log_source source = LOG_SOURCE_BARE;
    if (process->problem == APP_PROBLEM_ENVIRONMENT)
        source = LOG_SOURCE_SYSTEMD;
    else if (process->problem == APP_PROBLEM_ANALYZED)
        app_log(world, id, SEVERITY_ERROR, "o.s.b.d.LoggingFailureAnalysisReporter",
                "APPLICATION FAILED TO START");
    else if (process->problem != APP_PROBLEM_JVM)
        app_log_run_failed(world, id);
    app_log_lines(world, id, source, string_at(world, process->message));
}

/* Hibernate connects at startup only to learn the dialect, so it continues if it was given one. */
bool app_survives_failed_calls(struct world *world, uint32_t id)
{
    const struct app_settings *settings = app_running_settings(world, id);
    if (settings == NULL || pools_of(world, id)->list.count == 0 ||
        sql_pool_at(world, id, 1)->failure.kind == POOL_FAILURE_NONE) {
        component_log_at(world, id, SEVERITY_ERROR, "Application run failed");
        return false;
    }

    char cause[APP_MESSAGE_BYTES];
    const struct sql_pool *pool = sql_pool_at(world, id, 1);
    const struct exception exception = {.failure = pool->failure,
                                        .connection_number = 1,
                                        .database = component_find(world, pool->name)};
    exception_add_java(&TEXT_CLEARED(cause), world, &exception);
    app_log(world, id, SEVERITY_ERROR, "o.h.engine.jdbc.spi.SqlExceptionHelper", cause);
    app_log(world, id, SEVERITY_WARN, "o.h.e.j.e.i.JdbcEnvironmentInitiator",
            "HHH000342: Could not obtain connection to query metadata");
    if (settings->has_dialect)
        return true;

    app_log(world, id, SEVERITY_ERROR, "j.LocalContainerEntityManagerFactoryBean",
            "Failed to initialize JPA EntityManagerFactory: Unable to create requested service "
            "[org.hibernate.engine.jdbc.env.spi.JdbcEnvironment] due to: Unable to determine "
            "Dialect without JDBC metadata (please set 'jakarta.persistence.jdbc.url' for common "
            "cases or 'hibernate.dialect' when a custom Dialect implementation must be provided)");
    app_log_run_failed(world, id);
    return false;
}
