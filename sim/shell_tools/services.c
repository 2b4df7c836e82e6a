/* Implements systemctl of systemd 252. */
#include "sim/shell_tools/services.h"

#include "sim/balancer/balancer.h"
#include "sim/balancer/nginx_files.h"
#include "sim/engine/component_log.h"
#include "sim/machine/cpu_use.h"
#include "sim/redis/store_state.h"

enum unit_state {
    SERVICE_RUNNING,
    SERVICE_RESTARTING,
    SERVICE_FAILED,
    SERVICE_DEAD,
    SERVICE_STOPPING
};
static const struct {
    const char *symbol, *active, *detail;
} states[] = {{"●", "active", " (running)"},
              {"●", "activating", " (auto-restart)"},
              {"×", "failed", ""},
              {"○", "inactive", " (dead)"},
              {"●", "deactivating", " (stop-sigterm)"}};

static const char *const sub_states[] = {"running", "auto-restart", "failed", "dead",
                                         "stop-sigterm"};

static enum unit_state unit_state(const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    if (service->up && service->restart.manual_action)
        return SERVICE_STOPPING;
    return service->up                                                      ? SERVICE_RUNNING
           : restart_is_waiting(world, id)                                  ? SERVICE_RESTARTING
           : service->restart.manual_action || service->restart.exited == 1 ? SERVICE_DEAD
           : service->life == 0                                             ? SERVICE_DEAD
                                                                            : SERVICE_FAILED;
}

static void append_since(struct text *text, const char *label, uint64_t since_ns, uint64_t now_ns)
{
    uint64_t ms = (now_ns - since_ns) / MS_NS, seconds = ms / 1000;
    text_add(text, label);
    shell_append_date(text, " %a %Y-%m-%d %H:%M:%S UTC; ", since_ns);
    if (seconds >= 3600)
        SAY(text, seconds >= 6 * 3600ull ? "{}h" : "{}h {}min", N(seconds / 3600),
            N(seconds / 60 % 60));
    else if (seconds >= 60)
        SAY(text, seconds >= 300 ? "{}min" : "{}min {}s", N(seconds / 60), N(seconds % 60));
    else
        SAY(text, seconds != 0 ? "{}s" : "{}ms", N(seconds != 0 ? seconds : ms));
    text_add(text, " ago\n");
}

/* Appends a duration to the millisecond, like format_timespan: 12ms, 1.500s, 2min 3.004s, 1h
 * 2min 3s. */
static void append_timespan(struct text *text, const char *label, uint64_t ns)
{
    uint64_t ms = ns / MS_NS, rest_ms = ms % 60000;
    text_add(text, label);
    if (ms >= 3600000)
        SAY(text, " {}h", N(ms / 3600000));
    if (ms / 60000 % 60 != 0)
        SAY(text, " {}min", N(ms / 60000 % 60));
    if (rest_ms >= 1000)
        SAY(text, rest_ms % 1000 != 0 ? " {}.{03}s" : " {}s", N(rest_ms / 1000), N(rest_ms % 1000));
    else if (rest_ms != 0 || ms == 0)
        SAY(text, ms != 0 ? " {}ms" : " {}", N(rest_ms));
    text_add_char(text, '\n');
}

static void append_exit_status(struct text *text, const struct world *world, uint32_t id)
{
    const enum unit_state state = unit_state(world, id);
    const unsigned exited = shell_exited(world, id);
    if (exited != 0)
        SAY(text, "(code=exited, status={}{})\n", N(exited - 1),
            W(exited == 1   ? "/SUCCESS"
              : exited == 2 ? "/FAILURE"
                            : ""));
    else
        SAY(text, "(code=killed, signal={})\n", W(state == SERVICE_DEAD ? "TERM" : "KILL"));
}

/* Redis 7.0 has five threads; the other units have no TasksAccounting.  The limit is 15% of
 * kernel.threads-max, which allows one thread for each 128 KiB of memory. */
static void append_running_status(const struct shell_run *run, uint32_t id)
{
    struct process process;
    shell_component_process(run->world, id, &process);
    unsigned power = process.resident_kib >= MIB ? 2 : process.resident_kib >= 1024 ? 1 : 0;
    SAY(run->text, "   Main PID: {} ({})\n", N(process.pid), W(process.name));
    if (service_is_packaged_redis(run->world, id))
        SAY(run->text, "     Status: \"{}\"\n      Tasks: 5 (limit: {})\n",
            W(component_at(run->world, id)->kind == KIND_STORE &&
                      store_at(run->world, id)->loading != LOADING_NO
                  ? "Redis is loading..."
                  : "Ready to accept connections"),
            N((parameter_get(run->world, run->machine, MACHINE_RAM) >> 17) * 15 / 100));
    SAY(run->text, "     Memory: {.1}{}\n", N(process.resident_kib * 10 >> 10 * power),
        W(power == 2   ? "G"
          : power == 1 ? "M"
                       : "K"));
    append_timespan(run->text, "        CPU:", process.cpu_ns);

    /* systemd quotes a title that the process has set, because the title is a single argument. */
    const bool has_title = process.app_name == NULL && strchr(process.command_line, ' ') != NULL;
    SAY(run->text, "     CGroup: /system.slice/{}.service\n", W(service_unit_name(run->world, id)));
    bool has_next = true;
    for (uint32_t i = 0; has_next; i++) {
        const struct process listed = process;
        has_next = shell_worker_process(run->world, id, i, &process);
        SAY(run->text, has_title ? "             {}─{} \"{}\"\n" : "             {}─{} {}\n",
            W(has_next ? "├" : "└"), N(listed.pid), W(listed.command_line));
    }
}

/* Appends the result of a failure, and the time of the last change of state. */
static void append_state_details(struct text *text, const struct world *world, uint32_t id)
{
    struct unit_event events[UNIT_EVENTS_MAX];
    const uint32_t last = unit_events_read(world, id, events) - 1;
    const struct component *service = component_at(world, id);
    const enum unit_state state = unit_state(world, id);
    if ((state == SERVICE_RESTARTING || state == SERVICE_FAILED) &&
        events[last].type == UNIT_EXITED && unit_exit_result(events, last) != NULL)
        text_printf(text, " (Result: %s)", unit_exit_result(events, last));

    append_since(text, " since", service->up ? events[last].time_ns : service->stopped_ns,
                 world->now_ns);
}

/* Follows print_status_info of systemctl-show.c. */
static void append_unit_status(const struct shell_run *run, uint32_t id, uint64_t lines)
{
    const struct world *world = run->world;
    const struct component *service = component_at(world, id);
    enum unit_state state = unit_state(world, id);
    char path[UNIT_PATH_BYTES];
    service_append_unit_path(&TEXT(path), world, id);
    SAY(run->text,
        "{} {}.service{}\n"
        "     Loaded: loaded ({}; enabled; preset: enabled)\n"
        "     Active: {}{}",
        W(states[state].symbol), W(service_unit_name(world, id)),
        W(service_description_suffix(world, id)), W(path), W(states[state].active),
        W(states[state].detail));
    if (service->life == 0) { /* The service has never run. */
        text_add_char(run->text, '\n');
        return;
    }
    append_state_details(run->text, world, id);
    if (service_is_packaged_redis(world, id))
        SAY(run->text,
            "       Docs: http://redis.io/documentation,\n"
            "             man:{}(1)\n",
            W(service_unit_name(world, id)));
    if (service_is_packaged_nginx(world, id))
        text_add(run->text, "       Docs: man:nginx(8)\n");
    if (service->up) {
        append_running_status(run, id);
    } else if (nginx_files_failed_start(world, id)) {
        SAY(run->text,
            "    Process: {} ExecStartPre=/usr/sbin/nginx -t -q -g daemon on; master_process on; ",
            N(component_pid(world, id)));
        append_exit_status(run->text, world, id);
    } else {
        if (state != SERVICE_RESTARTING && service->stopped_ns >= service->restart.started_ns)
            append_timespan(run->text,
                            "   Duration:", service->stopped_ns - service->restart.started_ns);
        SAY(run->text, "    Process: {} ", N(component_pid(world, id)));
        service_append_exec_start(run->text, world, id);
        text_add_char(run->text, ' ');
        append_exit_status(run->text, world, id);
        SAY(run->text, "   Main PID: {} ", N(component_pid(world, id)));
        append_exit_status(run->text, world, id);
        append_timespan(run->text, "        CPU:", process_cpu_time_ns(world, id));
    }
    text_add_char(run->text, '\n');
    journal_append_status_lines(run, id, lines);
}

static void append_named_unit_file(const struct shell_run *run, uint32_t id)
{
    text_add(run->text, "# ");
    service_append_unit_path(run->text, run->world, id);
    text_add_char(run->text, '\n');
    service_append_unit_file(run->text, run->world, id);
}

static void append_machine_status(const struct shell_run *run)
{
    const struct world *world = run->world;
    uint64_t total = 0, failed = 0, running = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, run->machine)) {
            total++;
            failed += unit_state(world, id) == SERVICE_FAILED;
            running += component_at(world, id)->up;
        }
    SAY(run->text,
        "● {}\n    State: {}\n    Units: {} loaded (incl. loaded aliases)\n     Jobs: 0 queued\n   "
        "Failed: {} units\n",
        W(component_at(world, run->machine)->name), W(failed ? "degraded" : "running"), N(total),
        N(failed));
    append_since(run->text, "    Since:", booted_ns(world, run->machine), world->now_ns);
    text_add(run->text, "  systemd: 252\n   CGroup: /\n           └─system.slice\n");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, run->machine) && component_at(world, id)->up) {
            running--;
            SAY(run->text, "             {}─{}.service\n             {} └─{} {}\n",
                W(running ? "├" : "└"), W(service_unit_name(world, id)), W(running ? "│" : " "),
                N(component_pid(world, id)), W(shell_program_name(world, id)));
        }
}

/* `state_filter` is the state to list, or NULL for no filter. */
static void append_unit_list(const struct shell_run *run, const char *state_filter, bool all)
{
    uint64_t count = 0;
    SAY(run->text, "  {-24} LOAD   {-10} {-12} DESCRIPTION\n", W("UNIT"), W("ACTIVE"), W("SUB"));
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        char unit[NAME_BYTES + 8];
        if (!is_process_on_machine(run->world, id, run->machine))
            continue;
        enum unit_state state = unit_state(run->world, id);
        if (state_filter ? !str_equals(state_filter, sub_states[state]) &&
                               !str_equals(state_filter, states[state].active)
                         : state == SERVICE_DEAD && !all)
            continue;
        SAY(&TEXT(unit), "{}.service", W(service_unit_name(run->world, id)));
        SAY(run->text, "{} {-24} loaded {-10} {-12} {}\n", W(state == SERVICE_FAILED ? "●" : " "),
            W(unit), W(states[state].active), W(sub_states[state]),
            W(service_is_packaged_redis(run->world, id) ? REDIS_DESCRIPTION : unit));
        count++;
    }
    SAY(run->text, "{}{} loaded units listed.\n", W(count ? "\n" : ""), N(count));
}

/* Returns the exit status that systemctl(1) documents for a query about one unit. */
static uint8_t unit_query_status(const struct world *world, const char *verb, uint32_t id)
{
    enum unit_state state = id ? unit_state(world, id) : SERVICE_DEAD;
    if (str_equals(verb, "is-failed"))
        return state != SERVICE_FAILED;
    if (key_listed(verb, "cat is-enabled"))
        return id == 0;
    if (id == 0 && str_equals(verb, "status"))
        return 4;
    return state == SERVICE_RUNNING ? 0 : 3;
}

/* Runs the unit's ExecReload. Its errors appear only in the journal and in error.log. */
static bool service_reload(const struct shell_run *run, const char *name)
{
    const uint32_t id = service_find_unit(run, name);
    if (id == 0 || !balancer_is_nginx(run->world, id))
        return false;
    const char *unit = service_unit_name(run->world, id);
    if (!component_at(run->world, id)->up) {
        text_printf(run->text, "%s.service is not active, cannot reload.\n", unit);
        return error_exit(run->error, 1);
    }

    char line[400] = "";
    const bool has_reloaded = nginx_files_reload(run->world, id, &TEXT(line));
    struct log_facts facts = {.source = LOG_SOURCE_SYSTEMD_JOB, .pid = 1};
    if (!has_reloaded) {
        facts.severity = SEVERITY_ERROR;
        text_printf(
            run->text,
            "Job for %s.service failed.\n"
            "See \"systemctl status %s.service\" and \"journalctl -xeu %s.service\" for details.\n",
            unit, unit, unit);
        run->error->exit_status = 1;
    }
    text_printf(&TEXT(line), "%s %s.service%s.", has_reloaded ? "Reloaded" : "Reload failed for",
                unit, service_description_suffix(run->world, id));
    component_log_with(run->world, id, facts, line);
    return true;
}

/* Of ExecStart's record, only the command line is printed. */
static bool append_unit_property(struct text *text, const struct world *world, uint32_t id,
                                 const char *name)
{
    const enum unit_state state = id != 0 ? unit_state(world, id) : SERVICE_DEAD;
    const bool is_up = id != 0 && component_at(world, id)->up;
    if (str_equals(name, "ActiveState")) {
        text_printf(text, "ActiveState=%s\n", states[state].active);
    } else if (str_equals(name, "SubState")) {
        text_printf(text, "SubState=%s\n", sub_states[state]);
    } else if (str_equals(name, "MainPID")) {
        text_printf(text, "MainPID=%u\n", is_up ? component_pid(world, id) : 0);
    } else if (str_equals(name, "NRestarts")) {
        text_printf(text, "NRestarts=%u\n",
                    id != 0 ? component_at(world, id)->restart.consecutive_restarts : 0);
    } else if (!str_equals(name, "ExecStart")) {
        return false;
    } else if (id != 0) {
        service_append_exec_start(text, world, id);
        text_add_char(text, '\n');
    }
    return true;
}

static bool append_unit_properties(const struct shell_run *run, const struct shell_options *options)
{
    const uint32_t id = service_find_unit(run, options->operands[1]);
    char name[24];
    for (unsigned i = 0; i < options->argument_count; i++)
        for (const char *list = options->arguments[i].value;
             text_list_next(&list, name, sizeof name);)
            if (!append_unit_property(run->text, run->world, id, name))
                return false;
    return options->values['p'] != NULL;
}

bool shell_systemctl(const struct shell_run *run)
{
    struct shell_options options;
    char line[sizeof run->error->arguments[0]];
    uint64_t lines = 10;
    if (!shell_parse_options(run->words, "lPFat:S:p:n:",
                             "property=p full=l no-pager=P failed=F all=a type=t state=S lines=n",
                             &options) ||
        !shell_parse_number(options.values['n'], UINT32_MAX, &lines))
        return false;
    if (options.operand_count == 0 || str_equals(options.operands[0], "list-units")) {
        append_unit_list(run, options.values['F'] ? "failed" : options.values['S'],
                         options.values['a'] != NULL);
        return true;
    }
    if (options.operand_count == 1) {
        if (str_equals(options.operands[0], "status"))
            append_machine_status(run);
        return str_equals(options.operands[0], "status");
    }
    const char *verb = options.operands[0];
    if (key_listed(verb, "start stop restart kill")) {
        uint32_t id = service_find_unit(run, options.operands[1]);
        SAY(&TEXT(line), "{} {}", W(verb), W(id ? component_at(run->world, id)->name : "NAME"));
        return error_set(run->error, ERROR_TOOL_ONLY_LOOKS, 0, line);
    }
    if (str_equals(verb, "show"))
        return append_unit_properties(run, &options);
    if (str_equals(verb, "reload"))
        return options.operand_count == 2 && service_reload(run, options.operands[1]);
    if (!key_listed(verb, "status cat is-active is-failed is-enabled"))
        return false;
    for (unsigned i = 1; i < options.operand_count; i++) {
        const char *name = options.operands[i];
        uint32_t id = service_find_unit(run, name);
        if (!run->error->exit_status)
            run->error->exit_status = unit_query_status(run->world, verb, id);
        if (str_equals(verb, "is-enabled") && id != 0)
            text_add(run->text, "enabled\n");
        else if (str_equals(verb, "cat") && id != 0)
            append_named_unit_file(run, id);
        else if (str_equals(verb, "cat"))
            SAY(run->text, "No files found for {}{}.\n", W(name),
                W(strstr(name, ".service") ? "" : ".service"));
        else if (key_listed(verb, "is-active is-failed"))
            SAY(run->text, "{}\n",
                W(states[id ? unit_state(run->world, id) : SERVICE_DEAD].active));
        else if (id == 0)
            SAY(run->text, "Unit {}{} could not be found.\n", W(name),
                W(strstr(name, ".service") ? "" : ".service"));
        else
            append_unit_status(run, id, lines);
    }
    return true;
}
