/*
 * Implements the programs that start and stop processes or read their logs: systemctl, kill, docker
 * and kubectl.
 */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/balancer/balancer.h"
#include "sim/engine/restart_job.h"
#include "sim/kubernetes/fleet.h"
#include "sim/reachability.h"
#include "sim/redis/store_state.h"
#include "sim/shell_tools/programs.h"

#define STUCK_UNIT_WAIT_NS (15 * SECOND_NS)
#define UNIT_TIMEOUT_NS    (90 * SECOND_NS) /* systemd's default for starting and stopping. */

static bool is_local_process(const struct job *job, uint32_t id)
{
    return component_kind(job->world, id)->process &&
           (!job->machine || component_at(job->world, id)->machine == job->machine);
}

/* Returns true if `unit` is the name of the component's service, as Debian names it. */
static bool is_unit_of(const struct job *job, uint32_t id, const char *unit)
{
    static const char *const units[][2] = {
        {"store", "redis"},         {"sentinel", "sentinel"}, {"rabbitmq", "rabbitmq-server"},
        {"postgres", "postgresql"}, {"mariadb", "mysql"},     {"server", "nginx"}};
    const char *kind = component_kind(job->world, id)->name;
    /* A server stands for nginx only where no real one runs, or in a drill that has none. */
    if (strcmp(unit, "nginx") == 0)
        for (uint32_t other = 0; (other = component_next(job->world, other, KIND_BALANCER)) != 0;)
            if ((job->shell->rejects_lab_commands || is_local_process(job, other)) &&
                balancer_is_nginx(job->world, other))
                return balancer_is_nginx(job->world, id);

    if (shell_is_instance_of(component_at(job->world, id), unit))
        return true;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (strcmp(kind, units[i][0]) == 0 && strcmp(unit, units[i][1]) == 0)
            return true;
    return strcmp(unit, shell_program_name(job->world, id)) == 0 ||
           strcmp(unit, component_program(job->world, id)) == 0 || strcmp(unit, kind) == 0;
}

/* Finds a component by name, or the only one that runs this program. Returns 0 if there is none
 * or there are several. */
static uint32_t unit_find(const struct job *job, const char *word, bool *is_ambiguous)
{
    char unit[NAME_BYTES];
    uint32_t found = 0;
    word = strchr(word, '/') ? strchr(word, '/') + 1 : word; /* deployment/NAME */
    const char *suffix = strstr(word, ".service");
    snprintf(unit, sizeof unit, "%.*s", (int)(suffix ? (size_t)(suffix - word) : strlen(word)),
             word);
    uint32_t id = component_find(job->world, unit);
    *is_ambiguous = false;
    if (id && is_local_process(job, id))
        return id;
    id = 0;
    while ((id = component_next(job->world, id, KIND_NONE)) != 0)
        if (is_local_process(job, id) && is_unit_of(job, id, unit)) {
            *is_ambiguous = found != 0;
            found = id;
        }
    return *is_ambiguous ? 0 : found;
}

/* Like unit_find, but ends the job with an error on failure. If nothing matches, the message is
 * `not_found_format`, with {0} replaced by the word and {1} by `argument`. */
static uint32_t require_unit(struct job *job, const char *word, const char *not_found_format,
                             const char *argument)
{
    bool is_ambiguous;
    uint32_t id = unit_find(job, word, &is_ambiguous);
    if (is_ambiguous)
        job_reject(
            job, "Several components run `{0}`. Specify the component by name",
            "`{0}` 프로그램을 실행 중인 구성 요소가 여러 개입니다. 구성 요소 이름을 지정하세요",
            word, NULL);
    else if (!id)
        job_print(job, not_found_format, word, argument);
    return id;
}

/* Returns the next argument from *at that is neither an option nor an option's value, or "" at
 * the end. */
static const char *next_operand(const struct job *job, unsigned *at)
{
    while (job_word(job, *at)[0] == '-')
        *at += word_listed(job_word(job, *at), "-n --namespace --tail --since -s --signal") ? 2 : 1;
    return job_word(job, (*at)++);
}

static bool is_redis_unit(const struct world *world, uint32_t id)
{
    return component_at(world, id)->kind == KIND_STORE ||
           component_at(world, id)->kind == KIND_SENTINEL;
}

static void change_process_state(struct job *job, const char *verb, uint32_t id)
{
    const struct component *component = component_at(job->world, id);
    bool already_in_state =
        (strcmp(verb, "start") == 0 && component->up) ||
        (strcmp(verb, "pause") == 0 && component->up && component->paused) ||
        (strcmp(verb, "resume") == 0 && component->up && !component->paused) ||
        (strcmp(verb, "stop") == 0 && !component->up && !restart_is_waiting(job->world, id));
    if (already_in_state &&
        reachability_check(job->world, component->machine).status == REACHABILITY_OK) {
        job_print(job, "", NULL, NULL); /* Having nothing to do is not an error. */
        return;
    }
    if (strcmp(verb, "restart") != 0) {
        job_run_command(job, verb, id, COMMAND_WORDS);
        return;
    }
    /* Debian's Redis units have TimeoutStopSec=0, so systemd never sends SIGKILL. */
    command_of(&job->words, "clean", is_redis_unit(job->world, id) ? "no-timeout" : NULL,
               (const char *)NULL);
    job_run_command(job, "restart", id, 0);
}

/* A signal bypasses the supervisor, so SIGTERM has no stop timeout and does not end restarts. */
static void reject_signal(struct job *job, const char *signal)
{
    job_reject(job, "Signal {0} is not supported. Use TERM, KILL, STOP or CONT",
               "{0} 시그널은 지원하지 않습니다. TERM, KILL, STOP, CONT를 쓸 수 있습니다", signal,
               NULL);
}

/* Only nginx's master handles SIGHUP. */
static void signal_reload(struct job *job, uint32_t id)
{
    if (!balancer_is_nginx(job->world, id)) {
        reject_signal(job, "HUP");
        return;
    }
    command_of(&job->words, "reload", "SIGHUP", (const char *)NULL);
    job_run_command(job, "tell", id, 0);
}

static void signal_send(struct job *job, const char *verb, uint32_t id)
{
    if (strcmp(verb, "reload") == 0) {
        signal_reload(job, id);
        return;
    }
    if (strcmp(verb, "stop") != 0 || !component_at(job->world, id)->up ||
        (!restart_is_set(job->world, id) && restart_stop_timeout(job->world, id) == TIME_NEVER)) {
        change_process_state(job, verb, id);
        return;
    }
    command_of(&job->words, "allow-restart", (const char *)NULL);
    job_run_command(job, "stop", id, 0);
}

static bool job_names_sighup(const struct job *job)
{
    for (unsigned i = 1; i < job->words.count; i++)
        if (strstr(job_word(job, i), "HUP") != NULL)
            return true;
    return false;
}

static void reject_operand_count(struct job *job)
{
    job_reject(job, "`{0}` takes exactly one name or process ID",
               "`{0}` 명령에는 이름이나 PID를 하나만 지정하세요", job_word(job, 0), NULL);
}

static bool job_has_word(const struct job *job, const char *word)
{
    for (unsigned i = 1; i < job->words.count; i++)
        if (strcmp(job_word(job, i), word) == 0)
            return true;
    return false;
}

/* A lab command has one target, so this queues the command again without the operand at `first`
 * if it has more. Returns false if that is not possible. */
static bool queue_other_operands(struct job *job, unsigned first)
{
    char line[COMMAND_BYTES];
    struct text text = TEXT(line);
    unsigned at = first + 1;
    if (!*next_operand(job, &at))
        return true;
    text_add(&text, "&&");
    for (unsigned i = 0; i < job->words.count; i++) {
        if (strpbrk(job_word(job, i), " ;|&>$\"'{\\"))
            return false;
        if (i != first)
            text_printf(&text, " %s", job_word(job, i));
    }
    return !text.cut &&
           chain_save_rest(job, line, job->machine != component_find(job->world, job->shell->host));
}

/* Runs a query about a unit. From the user's workstation, it runs on the unit's machine. */
static void run_unit_query(struct job *job, const char *unit)
{
    if (!job->machine && *unit) {
        uint32_t id = require_unit(job, unit, "Unit {0}.service could not be found.", NULL);
        if (!id)
            return;
        job->machine = component_at(job->world, id)->machine;
    }
    run_tool(job);
}

static bool unit_has_stopped(const struct world *world, uint32_t id)
{
    return !component_at(world, id)->up || !component_at(world, id)->restart.manual_action;
}

/* Redis has Type=notify, so its start lasts until it has loaded its data or has exited. */
static bool unit_start_has_ended(const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    if (service->restart.manual_action && (service->up || restart_is_waiting(world, id)))
        return false;
    return !service->up || service->kind != KIND_STORE ||
           store_at(world, id)->loading == LOADING_NO;
}

static void interrupt_unit_job(struct job *job)
{
    job_print(
        job,
        tr(job->language, "^C\n(systemctl was still waiting. See `journalctl -u {0}`)",
           "^C\n(systemctl이 끝나지 않아 중단했습니다. `journalctl -u {0}` 명령으로 확인하세요)"),
        service_unit_name(job->world, job->subject), NULL);
    job->shell->rest[0] = 0;
}

/* Debian's Redis units have no stop timeout, so only other services get SIGKILL. */
static void finish_unit_stop(struct job *job)
{
    if (unit_has_stopped(job->world, job->subject))
        job_print(job, "", NULL, NULL);
    else if (is_redis_unit(job->world, job->subject) ||
             restart_stop_timeout(job->world, job->subject) != TIME_NEVER)
        interrupt_unit_job(job);
    else
        job_run_command(job, "kill", job->subject, COMMAND_WORDS);
}

static void finish_unit_start(struct job *job)
{
    const struct component *service = component_at(job->world, job->subject);
    if (!unit_start_has_ended(job->world, job->subject))
        interrupt_unit_job(job);
    else if ((is_redis_unit(job->world, job->subject) ||
              balancer_is_nginx(job->world, job->subject)) &&
             (!service->up || service->restart.consecutive_restarts))
        job_print(
            job,
            "Job for {0}.service failed because the control process exited with error code.\n"
            "See \"systemctl status {0}.service\" and \"journalctl -xeu {0}.service\" for details.",
            shell_program_name(job->world, job->subject), NULL);
    else
        job_print(job, "", NULL, NULL);
}

/* Returns true if Redis has given up its shutdown, and systemd will wait for it forever. */
static bool unit_is_stuck(const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    if (service->kind != KIND_STORE || !service->up || !service->restart.manual_action ||
        restart_stop_timeout(world, id) < UNIT_TIMEOUT_NS)
        return false;

    const struct store *store = store_at(world, id);
    return !store->term && !store->exiting && !(store->wants & WANT_EXIT) &&
           store->repl.shutdown_until_ns == 0;
}

static bool unit_stop_is_decided(const struct world *world, uint32_t id)
{
    return unit_has_stopped(world, id) || unit_is_stuck(world, id);
}

static bool unit_start_is_decided(const struct world *world, uint32_t id)
{
    return unit_start_has_ended(world, id) || unit_is_stuck(world, id);
}

/* The real command would hang until Ctrl-C, so the prompt lets it hang for a while. */
static void unit_linger(struct job *job, shell_condition *is_done, job_step *finish)
{
    if (!unit_is_stuck(job->world, job->subject)) {
        finish(job);
        return;
    }
    job_wait(job, is_done, job->subject, STUCK_UNIT_WAIT_NS, finish);
    job_print(job, "", NULL, NULL);
}

static void unit_after_stop(struct job *job)
{
    unit_linger(job, unit_has_stopped, finish_unit_stop);
}

static void unit_after_start(struct job *job)
{
    unit_linger(job, unit_start_has_ended, finish_unit_start);
}

/* systemctl returns when the job is complete, so the next command sees the final save. */
static void run_unit_job(struct job *job, const char *verb, uint32_t id)
{
    bool is_stop = strcmp(verb, "stop") == 0, blocks = !job_has_word(job, "--no-block");
    change_process_state(job, verb, id);
    if (job->shell->action != SHELL_EXECUTE || !blocks)
        return;
    if (is_stop)
        job_wait(job, unit_stop_is_decided, id, UNIT_TIMEOUT_NS, unit_after_stop);
    else /* A restart may first use up the whole stop timeout. */
        job_wait(job, unit_start_is_decided, id, 2 * UNIT_TIMEOUT_NS, unit_after_start);
    job->shell->step.is_optional = true;
}

static bool is_nginx_unit(const struct job *job, const char *unit)
{
    bool is_ambiguous;
    const uint32_t id = unit_find(job, unit, &is_ambiguous);
    return id != 0 && balancer_is_nginx(job->world, id);
}

static void reject_unit_verb(struct job *job, const char *verb, const char *unit)
{
    char advice[512];
    bool is_ambiguous;
    if (job_append_setting_advice(job, unit_find(job, unit, &is_ambiguous), &TEXT_CLEARED(advice)))
        job_reject(job, "`systemctl {0}` is not supported. To change a setting, use: {1}",
                   "`systemctl {0}` 명령은 지원하지 않습니다. 설정을 바꾸는 명령: {1}", verb,
                   advice);
    else
        job_reject(job, "`systemctl {0}` is not supported. Use: {1}",
                   "`systemctl {0}` 명령은 지원하지 않습니다. 대신 사용할 명령: {1}", verb,
                   "systemctl status|start|stop|restart NAME");
}

void run_systemctl(struct job *job)
{
    unsigned at = 1;
    const char *verb = next_operand(job, &at), *unit = next_operand(job, &at);
    if (strcmp(verb, "enable") == 0 && job_has_word(job, "--now"))
        verb = "start";
    if (strcmp(verb, "reload") == 0 && is_nginx_unit(job, unit)) {
        run_unit_query(job, unit);
        return;
    }
    if (word_listed(verb, "daemon-reload reset-failed")) {
        job_print(job, "", NULL,
                  NULL); /* Unit files never change, and a manual start has no limit. */
    } else if (word_listed(verb, "reload force-reload disable mask unmask edit reboot poweroff")) {
        reject_unit_verb(job, verb, unit);
    } else if (!word_listed(verb, "start stop restart kill enable")) {
        run_unit_query(job, unit);
    } else if (!*unit || !queue_other_operands(job, at - 1)) {
        reject_operand_count(job);
    } else {
        bool is_sigkill = false;
        for (unsigned i = 1; i < job->words.count; i++)
            is_sigkill = is_sigkill || strstr(job_word(job, i), "KILL") ||
                         word_listed(job_word(job, i), "9 -s9");
        uint32_t id = require_unit(job, unit,
                                   strstr(unit, ".service")
                                       ? "Failed to {1} {0}: Unit {0} not found."
                                       : "Failed to {1} {0}.service: Unit {0}.service not found.",
                                   verb);
        if (id && verb[0] == 'k' && job_names_sighup(job))
            signal_reload(job, id);
        else if (id && verb[0] == 'k')
            signal_send(job, is_sigkill ? "kill" : "stop", id);
        else if (id && strcmp(verb, "enable") == 0)
            job_print(job, "", NULL, NULL); /* Every unit is already enabled. */
        else if (id)
            run_unit_job(job, verb, id);
    }
}

void run_service(struct job *job)
{
    const struct command words = job->words;
    if (words.count < 3) {
        job_suggest(job, "service --status-all", "systemctl list-units, service NAME status");
        return;
    }
    command_of(&job->words, "systemctl", command_word(&words, 2), command_word(&words, 1),
               (const char *)NULL);
    run_systemctl(job);
}

void run_journalctl(struct job *job)
{
    const char *unit = NULL;
    for (unsigned i = 1; !unit && i < job->words.count; i++)
        unit = word_listed(job_word(job, i), "-fu -xeu -eu") ? job_word(job, i + 1)
                                                             : job_option(job, &i, "-u", "--unit");
    run_unit_query(job, unit ? unit : "");
}

/* --- Signals ---------------------------------------------------------------------------------- */

uint32_t job_find_process(const struct job *job, const char *pid)
{
    uint32_t number, id = 0;
    if (!job->machine || !word_parse_number(pid, &number))
        return 0;
    while ((id = component_next(job->world, id, KIND_NONE)) != 0)
        if (is_local_process(job, id) && component_at(job->world, id)->up &&
            component_pid(job->world, id) == number)
            break;
    return id;
}

/* Returns the lab command that corresponds to the signal, or NULL if there is none. */
static const char *signal_verb(const char *signal)
{
    static const char *const rows[][2] = {{"9 KILL", "kill"},
                                          {"15 TERM 2 INT", "stop"},
                                          {"19 STOP", "pause"},
                                          {"18 CONT", "resume"},
                                          {"1 HUP", "reload"}};
    signal += strncmp(signal, "SIG", 3) == 0 ? 3 : 0;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (word_listed(signal, rows[i][0]))
            return rows[i][1];
    return NULL;
}

/* pkill signals every match, so `pkill redis` also reaches a Sentinel. This replaces a pattern
 * that matches several processes with their PIDs. */
static void expand_pkill_pattern(struct job *job, unsigned at)
{
    char pids[400], pid[16];
    if (strcmp(job_word(job, 0), "pkill") != 0 || at + 1 != job->words.count)
        return;
    job_append_pids(job, job_word(job, at), job_has_word(job, "-x"), &TEXT_CLEARED(pids));
    if (!strchr(pids, ' '))
        return;
    job->words.count--;
    for (const char *list = pids; text_list_next(&list, pid, sizeof pid);)
        command_append(&job->words, pid, false);
}

void run_kill(struct job *job)
{
    const char *signal = "TERM", *program = job_word(job, 0);
    unsigned at = 1;
    uint32_t id, number;
    for (; job_word(job, at)[0] == '-'; at++) {
        const char *value = job_option(job, &at, "-s", "--signal");
        if (value || !word_listed(job_word(job, at), "-f -x"))
            signal = value ? value : job_word(job, at) + 1;
    }
    expand_pkill_pattern(job, at);
    const char *target = job_word(job, at), *verb = signal_verb(signal);
    if (!*target || !queue_other_operands(job, at)) {
        reject_operand_count(job);
    } else if (!verb) {
        reject_signal(job, signal);
    } else if (!word_parse_number(target, &number)) {
        if ((id = require_unit(job, target, strcmp(program, "pkill") ? "{0}: no process found" : "",
                               NULL)) != 0)
            signal_send(job, verb, id);
    } else if (!job->machine) {
        run_tool(job);
    } else if ((id = job_find_process(job, target)) != 0) {
        signal_send(job, verb, id);
    } else if (shell_is_worker_pid(job->world, job->machine, number)) {
        job_suggest(job, "kill WORKER", "systemctl reload|restart|stop nginx");
    } else {
        job_print(job, "bash: kill: ({0}) - No such process", target, NULL);
    }
}

/* --- Logs and containers ---------------------------------------------------------------------- */

/* Turns --tail N into a `| tail` before the other filters. */
static void apply_tail_option(struct job *job)
{
    struct shell *shell = job->shell;
    struct shell_filter tail = {.program = FILTER_TAIL};
    for (unsigned i = 1; i < job->words.count && shell->filter_count < FILTERS_MAX; i++) {
        const char *value = job_option(job, &i, "-n", "--tail");
        if (!value || !word_parse_number(value, &tail.lines))
            continue;
        memmove(shell->filters + 1, shell->filters, shell->filter_count++ * sizeof tail);
        shell->filters[0] = tail;
    }
}

static void log_show(struct job *job, uint32_t id)
{
    apply_tail_option(job);
    command_of(&job->words, "log", (const char *)NULL);
    job_run_command(job, "show", id, 0);
}

void run_logs(struct job *job)
{
    unsigned at = 1;
    const char *name = next_operand(job, &at);
    uint32_t id = job_find(job, name);
    if (id)
        log_show(job, id);
    else
        job_reject(job, "Specify a component or a host: logs NAME",
                   "구성 요소나 호스트를 지정하세요: logs NAME", NULL, NULL);
}

static bool has_containers(const struct job *job)
{
    for (uint32_t id = 0; (id = component_next(job->world, id, KIND_NONE)) != 0;) {
        int restart_by = parameter_find(component_kind(job->world, id), "restart_by");
        if (is_local_process(job, id) && restart_by >= 0 &&
            parameter_get(job->world, id, (unsigned)restart_by) != 0)
            return true;
    }
    return false;
}

/* Docker counts `docker kill` as a manual stop, so the restart policy does not apply. */
static void container_kill(struct job *job, uint32_t id)
{
    const char *signal = "KILL";
    for (unsigned i = 1; i < job->words.count; i++) {
        const char *value = job_option(job, &i, "-s", "--signal");
        signal = value ? value : signal;
    }
    const char *verb = signal_verb(signal);
    if (!verb) {
        reject_signal(job, signal);
    } else if (strcmp(verb, "reload") == 0) {
        signal_reload(job, id);
    } else if (strcmp(verb, "kill") == 0 && restart_is_set(job->world, id)) {
        command_of(&job->words, "no-restart", (const char *)NULL);
        job_run_command(job, verb, id, 0);
    } else {
        change_process_state(job, verb, id);
    }
}

void run_containers(struct job *job)
{
    bool docker = job_word(job, 0)[0] == 'd';
    unsigned at = 1;
    const char *verb = next_operand(job, &at);
    if (word_listed(verb, "compose container rollout"))
        verb = next_operand(job, &at);
    const char *name = next_operand(job, &at);
    if (word_listed(name, "deployment deploy statefulset pod"))
        name = next_operand(job, &at);
    if (job->shell->rejects_lab_commands && !has_containers(job)) {
        char advice[NAME_BYTES + 40];
        text_printf(&TEXT(advice), "systemctl status|start|stop %s", job_main_unit(job));
        job_suggest(job, job_word(job, 0), advice);
        return;
    }
    if (docker && strcmp(verb, "ps") == 0) {
        run_docker_ps(job);
        return;
    }
    if (!word_listed(verb, docker ? "logs restart start stop kill" : "logs restart")) {
        job_reject(job, "Components run as processes, not containers. Supported commands: {0}",
                   "구성 요소는 컨테이너가 아닌 프로세스로 실행됩니다. 지원하는 명령: {0}",
                   docker ? "docker logs|restart|start|stop|kill NAME, docker ps"
                          : "kubectl logs NAME, kubectl rollout restart NAME, ssh HOST ps aux",
                   NULL);
        return;
    }
    if (!*name || *next_operand(job, &at)) {
        reject_operand_count(job);
        return;
    }
    if (!docker)
        job->machine = 0; /* kubectl reaches every component from anywhere. */
    else
        name = docker_resolve_id(job, name);
    uint32_t id = require_unit(job, name,
                               docker ? "Error response from daemon: No such container: {0}"
                                      : "Error from server (NotFound): pods \"{0}\" not found",
                               NULL);
    if (id && strcmp(verb, "logs") == 0)
        log_show(job, id);
    else if (id && strcmp(verb, "kill") == 0)
        container_kill(job, id);
    else if (id && !docker && fleet_led_by(job->world, id))
        job_run_command(job, "deploy", id, COMMAND_WORDS);
    else if (id)
        change_process_state(job, verb, id);
}
