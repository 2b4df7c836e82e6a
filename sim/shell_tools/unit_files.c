/* Names the systemd unit of each process, and writes its file from the simulated settings. */
#include "sim/shell_tools/services.h"

#include "sim/balancer/balancer.h"
#include "sim/redis/store_state.h"
#include "sim/server/app/app.h"
#include "sim/server/server.h"

/* A machine's first Redis and first Sentinel have the units of Debian's packages. */
bool service_is_packaged_redis(const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    return (service->kind == KIND_STORE || service->kind == KIND_SENTINEL) &&
           shell_find_service(world, service->machine, shell_program_name(world, id)) == id;
}

bool service_is_packaged_nginx(const struct world *world, uint32_t id)
{
    return balancer_is_nginx(world, id) &&
           service_find_nginx(world, component_at(world, id)->machine) == id;
}

uint32_t service_find_nginx(const struct world *world, uint32_t machine)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_BALANCER)) != 0;)
        if (component_at(world, id)->machine == machine && balancer_is_nginx(world, id))
            return id;
    return 0;
}

const char *service_unit_name(const struct world *world, uint32_t id)
{
    if (service_is_packaged_nginx(world, id))
        return "nginx";
    return service_is_packaged_redis(world, id) ? shell_program_name(world, id)
                                                : component_at(world, id)->name;
}

/* Debian's aliases work even if a component on another host has the same name. */
uint32_t service_find_unit(const struct shell_run *run, const char *name)
{
    uint32_t id = shell_find_service(run->world, run->machine, name);
    if (id == 0 && key_listed(name, "nginx nginx.service"))
        return service_find_nginx(run->world, run->machine);
    if (id == 0 && key_listed(name, "redis redis.service"))
        return shell_find_service(run->world, run->machine, "redis-server");
    if (id == 0 && key_listed(name, "sentinel sentinel.service"))
        return shell_find_service(run->world, run->machine, "redis-sentinel");
    return id;
}

#define NGINX_DESCRIPTION "A high performance web server and a reverse proxy server"
#define NGINX_COMMAND     "/usr/sbin/nginx -g 'daemon on; master_process on;'"

const char *service_description_suffix(const struct world *world, uint32_t id)
{
    if (service_is_packaged_nginx(world, id))
        return " - " NGINX_DESCRIPTION;
    return service_is_packaged_redis(world, id) ? " - " REDIS_DESCRIPTION : "";
}

void service_append_exec_start(struct text *text, const struct world *world, uint32_t id)
{
    if (balancer_is_nginx(world, id)) {
        text_add(text, "ExecStart=" NGINX_COMMAND);
        return;
    }
    if (component_at(world, id)->kind == KIND_SERVER) {
        text_add(text, app_has_files(world, id) ? "ExecStart=" : "ExecStart=/usr/bin/");
        shell_append_command_line(text, world, id);
        return;
    }

    const char *file = component_at(world, id)->kind == KIND_STORE
                           ? parameter_text(world, id, STORE_CONFIG_FILE)
                           : "";
    if (component_at(world, id)->kind == KIND_SENTINEL)
        file = "/etc/redis/sentinel.conf";
    const unsigned kind = component_at(world, id)->kind;
    const bool is_in_sbin = kind == KIND_MYSQL || kind == KIND_MARIADB || kind == KIND_BALANCER;
    SAY(text, "ExecStart=/usr/{}/{}{}{}", W(is_in_sbin ? "sbin" : "bin"),
        W(shell_program_name(world, id)), W(*file ? " " : ""), W(file));
    text_add(text,
             service_is_packaged_redis(world, id) ? " --supervised systemd --daemonize no" : "");
}

void service_append_unit_path(struct text *text, const struct world *world, uint32_t id)
{
    const bool is_packaged =
        service_is_packaged_redis(world, id) || service_is_packaged_nginx(world, id);
    text_printf(text, "/%s/systemd/system/%s.service", is_packaged ? "lib" : "etc",
                service_unit_name(world, id));
}

static void unit_append_setting(struct text *text, const struct world *world, uint32_t id,
                                const char *key, unsigned parameter)
{
    text_printf(text, "%s=", key);
    parameter_add(text, world, &component_kind(world, id)->parameters[parameter],
                  parameter_get(world, id, parameter));
    text_add_char(text, '\n');
}

/* Appends a row of restart.h, unless it has systemd's default. Returns whether it did. */
static bool unit_append_if_written(struct text *text, const struct world *world, uint32_t id,
                                   const char *key)
{
    const int parameter = parameter_find(component_kind(world, id), key);
    if (parameter < 0 || !parameter_is_written(world, id, (unsigned)parameter) ||
        parameter_get(world, id, (unsigned)parameter) == UINT64_MAX)
        return false;
    unit_append_setting(text, world, id, key, (unsigned)parameter);
    return true;
}

static void unit_append_unit_section(struct text *text, const struct world *world, uint32_t id)
{
    char lines[320];
    struct text section = TEXT_CLEARED(lines);
    if (service_is_packaged_redis(world, id))
        text_printf(&section,
                    "Description=" REDIS_DESCRIPTION "\nAfter=network.target\n"
                    "Documentation=http://redis.io/documentation, man:%s(1)\n",
                    service_unit_name(world, id));
    if (service_is_packaged_nginx(world, id))
        text_add(&section, "Description=" NGINX_DESCRIPTION "\nDocumentation=man:nginx(8)\n");
    unit_append_if_written(&section, world, id, "StartLimitIntervalSec");
    unit_append_if_written(&section, world, id, "StartLimitBurst");

    if (section.used != 0)
        text_printf(text, "[Unit]\n%s\n", lines);
}

static void unit_append_commands(struct text *text, const struct world *world, uint32_t id)
{
    if (service_is_packaged_redis(world, id))
        text_add(text, "Type=notify\n");
    if (service_is_packaged_nginx(world, id))
        text_add(text, "Type=forking\nPIDFile=/run/nginx.pid\n"
                       "ExecReload=" NGINX_COMMAND " -s reload\nTimeoutStopSec=5\n");
    if (!app_append_unit_lines(text, world, id)) {
        service_append_exec_start(text, world, id);
        text_add_char(text, '\n');
    }
}

/* Any other limit on open files than systemd's default must come from the unit. */
static void unit_append_file_limit(struct text *text, const struct world *world, uint32_t id)
{
    uint64_t limit = SYSTEMD_SOFT_NOFILE;
    if (component_at(world, id)->kind == KIND_SERVER)
        limit = parameter_get(world, id, SERVER_NOFILE);
    if (component_at(world, id)->kind == KIND_BALANCER)
        limit = parameter_get(world, id, BALANCER_NOFILE);

    if (limit == UINT64_MAX)
        text_add(text, "LimitNOFILE=infinity\n");
    else if (limit != 0 && limit != SYSTEMD_SOFT_NOFILE)
        text_printf(text, "LimitNOFILE=%" PRIu64 "\n", limit);
}

void service_append_unit_file(struct text *text, const struct world *world, uint32_t id)
{
    const int restart = parameter_find(component_kind(world, id), "restart");
    const bool is_redis = service_is_packaged_redis(world, id);
    const char *alias = component_at(world, id)->kind == KIND_SENTINEL ? "sentinel" : "redis";

    unit_append_unit_section(text, world, id);
    text_add(text, "[Service]\n");
    unit_append_commands(text, world, id);
    if (restart >= 0) {
        unit_append_setting(text, world, id, "Restart", (unsigned)restart + RESTART_WHEN);
        unit_append_setting(text, world, id, "RestartSec", (unsigned)restart + RESTART_SEC);
    }
    if (shell_is_java_app(world, id))
        text_add(text, "SuccessExitStatus=143\n");

    if (is_redis)
        text_printf(text, "PIDFile=/run/%s/%s.pid\n", alias, service_unit_name(world, id));
    if (!unit_append_if_written(text, world, id, "TimeoutStopSec") && is_redis)
        text_add(text, "TimeoutStopSec=0\n");
    unit_append_file_limit(text, world, id);
    text_add(text,
             is_redis ? "User=redis\nGroup=redis\nLimitNOFILE=65535\n" : "TasksAccounting=no\n");

    text_add(text, "\n[Install]\nWantedBy=multi-user.target\n");
    if (is_redis)
        text_printf(text, "Alias=%s.service\n", alias);
}

uint32_t service_find_unit_file(const struct world *world, uint32_t machine, const char *path)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        char own_path[UNIT_PATH_BYTES];
        if (!is_process_on_machine(world, id, machine))
            continue;
        service_append_unit_path(&TEXT(own_path), world, id);
        if (str_equals(own_path, path))
            return id;
    }
    return 0;
}
