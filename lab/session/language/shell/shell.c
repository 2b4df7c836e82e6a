/* Decides which program a shell line invokes and on which machine it runs. */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/commands.h"
#include "sim/engine/need.h"
#include "sim/reachability.h"

#define HOPS_MAX 8 /* Maximum nesting of ssh and sudo. */

/* A machine's tools, in addition to those that its kind offers for completion. */
static const char tools[] =
    "top free df ls dmesg ip ss nstat cat grep ps tail netstat iostat uptime "
    "vmstat";

static void job_run(struct job *job, unsigned hops);

static bool is_tool(const char *program)
{
    size_t bytes = strlen(program);
    for (const char *at = catalog[KIND_MACHINE]->tells; at; at = strchr(at, '|')) {
        at += *at == '|';
        if (strcspn(at, " |") == bytes && strncmp(at, program, bytes) == 0)
            return true;
    }
    return word_listed(program, tools);
}

/* --- Running on a machine --------------------------------------------------------------------- */

void run_tool(struct job *job)
{
    char line[200];
    struct text text = TEXT_CLEARED(line);
    if (job->machine) {
        job_run_command(job, "tell", job->machine, 0);
        return;
    }
    language_join(&text, &job->words);
    language_clean(&text, 0);
    job_reject(
        job, "This command runs on a host. Use `ssh HOST {0}`, or log in with `ssh HOST`",
        "호스트에서 실행하는 명령입니다. `ssh HOST {0}` 형식으로 쓰거나 `ssh HOST`로 접속하세요",
        line, NULL);
}

static bool machine_responds(const struct job *job, uint32_t machine)
{
    return reachability_check(job->world, machine).status == REACHABILITY_OK;
}

/* The user's workstation is not part of the simulated network. Its probes are sent from the
 * monitor's machine, as if from a bastion host, or else from a client's machine or any other
 * that responds. */
void run_probe(struct job *job)
{
    static const enum kind_id kinds[] = {KIND_MONITOR, KIND_CLIENT, KIND_MACHINE};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        for (uint32_t id = 0; !job->machine && (id = component_next(job->world, id, kinds[i]));) {
            uint32_t machine = component_at(job->world, id)->machine;
            if (!machine_responds(job, machine))
                continue;
            job->machine = machine;
            job_print_remark(job, "(from {0})", "({0}에서 실행)", job_name(job, machine), NULL);
        }
    run_tool(job);
}

/* Connects to the machine. On failure, sets ssh's error message and returns false. */
static bool ssh_connect(struct job *job, uint32_t machine)
{
    const struct reachability reach = job_reachability(job, machine);
    struct text text = TEXT(job->shell->output);
    job->machine = machine;
    if (reach.status == REACHABILITY_OK)
        return true;
    text_clear(&text);
    reachability_append_error(&text, job->world, machine, reach.status);
    job->shell->action = SHELL_PRINT;
    job->shell->failed = true;
    job->shell->exit_status = 255;
    job->shell->delay_ns = reach.delay_ns;
    job->shell->unreached = machine;
    job->shell->unreached_status = reach.status;
    return false;
}

/* Runs the job's words as a command on its machine. A single quoted word is parsed as a whole
 * line. */
static void remote_run(struct job *job, unsigned hops)
{
    char line[COMMAND_BYTES];
    struct shell *shell = job->shell;
    if (job->words.count == 1 && job->words.words[0].quoted) {
        struct shell_filter outer[FILTERS_MAX];
        uint32_t count = shell->filter_count;
        memcpy(outer, shell->filters, sizeof outer);
        snprintf(line, sizeof line, "%s", job_word(job, 0));
        shell->filter_count = 0;
        if (!pipeline_parse(job, line, job->machine != 0))
            return;
        for (uint32_t i = 0; i < count && shell->filter_count < FILTERS_MAX; i++)
            shell->filters[shell->filter_count++] = outer[i];
    }
    job_run(job, hops + 1);
}

static void run_ssh(struct job *job, unsigned hops)
{
    unsigned at = 1;
    while (job_word(job, at)[0] == '-')
        at += word_listed(job_word(job, at), "-i -l -p -o -J -F") ? 2 : 1;
    const char *host = job_word(job, at);
    host = strchr(host, '@') ? strchr(host, '@') + 1 : host;
    uint32_t id = job_find(job, host);
    if (!*host) {
        job_print(job, "usage: ssh destination [command [argument ...]]", NULL, NULL);
    } else if (!id) {
        job_print(job, "ssh: Could not resolve hostname {0}: Name or service not known", host,
                  NULL);
    } else if (!ssh_connect(job, component_at(job->world, id)->machine)) {
        return;
    } else if (at + 1 < job->words.count) {
        job_skip(job, at + 1);
        remote_run(job, hops);
    } else if (job->shell->home[0]) {
        login_enter(job->shell, job_name(job, job->machine));
        job_print(job, "", NULL, NULL);
    } else {
        snprintf(job->shell->login, NAME_BYTES, "%s", job_name(job, job->machine));
        job_append_own_programs(job, &TEXT_CLEARED(job->shell->login_programs));
        job_run_command(job, "show", job->machine, COMMAND_WORDS);
    }
}

/* --- Programs --------------------------------------------------------------------------------- */

static const struct program programs[] = {
#define PROGRAM(name, function, en, ko) {name, function, en, ko},
#include "lab/session/language/shell/cluster_programs.def"
#include "lab/session/language/shell/edit_programs.def"
#include "lab/session/language/shell/file_programs.def"
#undef PROGRAM
    {"ssh", NULL, "logs in to a host, or runs a command on it",
     "호스트에 접속하거나 원격으로 명령을 실행합니다"},
    {"sudo", NULL, NULL, NULL},
    {"ping", run_probe, "checks whether a host is reachable", "호스트가 응답하는지 확인합니다"},
    {"curl", run_probe, "sends one HTTP request", "HTTP 요청을 하나 보냅니다"},
    {"dig", run_probe, "resolves a host name", "호스트 이름으로 주소를 조회합니다"},
    {"nc", run_probe, "checks whether a port is open", "포트가 열려 있는지 확인합니다"},
    {"telnet", run_probe, NULL, NULL},
    {"redis-cli", run_redis_cli, "redis-cli -h NAME COMMAND", "redis-cli -h NAME COMMAND"},
    {"psql", run_sql, "psql -h NAME -c \"SQL\"", "psql -h NAME -c \"SQL\""},
    {"mysql", run_sql, "mysql -h NAME -e \"SQL\"", "mysql -h NAME -e \"SQL\""},
    {"mariadb", run_sql, NULL, NULL},
    {"rabbitmqctl", run_admin, "RabbitMQ's admin tool", "RabbitMQ 관리 도구입니다"},
    {"kafka-topics", run_admin, NULL, NULL},
    {"kafka-topics.sh", run_admin, NULL, NULL},
    {"kafka-consumer-groups", run_admin, NULL, NULL},
    {"kafka-consumer-groups.sh", run_admin, NULL, NULL},
    {"jstack", run_admin, NULL, NULL},
    {"jcmd", run_jcmd, NULL, NULL},
    {"mysqladmin", run_mysqladmin, NULL, NULL},
    {"socat", run_socat, NULL, NULL},
    {"logs", run_logs, "shows a component's log", "구성 요소의 로그를 출력합니다"},
    {"journalctl", run_journalctl, "journalctl -u NAME", "journalctl -u NAME"},
    {"systemctl", run_systemctl, "status, start, stop, restart", "status, start, stop, restart"},
    {"service", run_service, NULL, NULL},
    {"docker", run_containers, NULL, NULL},
    {"kubectl", run_containers, NULL, NULL},
    {"true", run_true_or_false, NULL, NULL},
    {"false", run_true_or_false, NULL, NULL},
    {"find", run_find, NULL, NULL},
    {"pidof", run_pidof, NULL, NULL},
    {"sleep", run_sleep, NULL, NULL},
    {"kill", run_kill, NULL, NULL},
    {"pkill", run_kill, NULL, NULL},
    {"killall", run_kill, NULL, NULL}};

const struct program *program_find(const char *name)
{
    for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
        if (strcmp(programs[i].name, name) == 0)
            return &programs[i];
    return NULL;
}

/* Prefers a row such as "sed -i" whose option is among the job's arguments. */
static const struct program *program_for_job(const struct job *job)
{
    const char *name = job_word(job, 0);
    size_t bytes = strlen(name);
    for (size_t i = 0; i < sizeof programs / sizeof *programs; i++) {
        if (strncmp(programs[i].name, name, bytes) != 0 || programs[i].name[bytes] != ' ')
            continue;
        const char *option = programs[i].name + bytes + 1;
        for (unsigned k = 1; k < job->words.count; k++)
            if (strncmp(job_word(job, k), option, strlen(option)) == 0)
                return &programs[i];
    }
    return program_find(name);
}

bool shell_has_program(const char *name)
{
    return program_find(name) || is_tool(name);
}

const char *program_nearest(const char *typo)
{
    const char *best = NULL;
    unsigned distance = 99;
    for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
        nearest_try(typo, programs[i].name, &best, &distance);
    return distance <= strlen(typo) / 4 ? best : NULL;
}

void programs_offer(enum language language, bool is_on_host, language_candidate *candidate,
                    void *user)
{
    char word[16];
    for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
        if (programs[i].en && !strchr(programs[i].name, ' '))
            candidate(user, programs[i].name, tr(language, programs[i].en, programs[i].ko));
    for (const char *list = tools; is_on_host && text_list_next(&list, word, sizeof word);)
        candidate(user, word, "");
    for (const char *list = "cd echo sed sudo exit";
         is_on_host && text_list_next(&list, word, sizeof word);)
        candidate(user, word, "");
}

/* Rewrites `/usr/bin/NAME`, `/etc/init.d/NAME` and the common alias `ll`. */
static void resolve_program_name(struct job *job)
{
    struct command words;
    const char *name = job_word(job, 0);
    if (strncmp(name, "/etc/init.d/", 12) == 0)
        command_of(&words, "service", name + 12, (const char *)NULL);
    else if (strncmp(name, "/usr/bin/", 9) == 0 || strncmp(name, "/bin/", 5) == 0)
        command_of(&words, strrchr(name, '/') + 1, (const char *)NULL);
    else if (strcmp(name, "ll") == 0)
        command_of(&words, "ls", "-l", (const char *)NULL);
    else
        return;
    for (unsigned i = 1; i < job->words.count; i++)
        if (!command_append(&words, job_word(job, i), job->words.words[i].quoted))
            return;
    job->words = words;
}

/* The prompt cannot redraw a screen, so the command runs once. */
static void run_watch(struct job *job, unsigned hops)
{
    job_strip_watch(job);
    remote_run(job, hops);
    if (job->shell->action == SHELL_EXECUTE && !job->shell->output[0])
        job_print_remark(job, "(watch runs the command only once; repeat it to refresh)",
                         "(watch는 명령을 한 번만 실행합니다. 갱신하려면 다시 입력하세요)", NULL,
                         NULL);
}

/* The user is already root, so only `sudo -u` has an effect. */
static void run_sudo(struct job *job, unsigned hops)
{
    unsigned at = 1;
    for (; job_word(job, at)[0] == '-'; at++) {
        const char *user = job_option(job, &at, "-u", "--user");
        if (user)
            snprintf(job->user, sizeof job->user, "%s", strcmp(user, "root") != 0 ? user : "");
    }
    job_skip(job, strcmp(job_word(job, 0), "sudo") == 0 ? at : COMMAND_WORDS);
    job_run(job, hops + 1);
}

static void run_timeout(struct job *job, unsigned hops)
{
    struct shell *shell = job->shell;
    char *unit;
    const unsigned long seconds = strtoul(job_word(job, 1), &unit, 10);
    if (job->words.count < 3 || seconds == 0 || seconds > 86400 ||
        (*unit && strcmp(unit, "s") != 0)) {
        job_reject(job, "Usage: timeout SECONDS COMMAND", "사용법: timeout SECONDS COMMAND", NULL,
                   NULL);
        return;
    }

    const uint64_t limit_ns = seconds * SECOND_NS;
    job_skip(job, 2);
    job_run(job, hops + 1);
    shell->kill_at_ns = job->world->now_ns + limit_ns;

    if (shell->action == SHELL_PRINT && shell->delay_ns > limit_ns) {
        shell->elapsed_ns = 0;
        shell->delay_ns = limit_ns;
        shell->output[0] = 0;
        shell->failed = true;
    }
}

static void job_run(struct job *job, unsigned hops)
{
    timer_begin(job);
    if (!word_listed(job_word(job, 0), "ssh sudo timeout watch sh bash for while until if") &&
        !job_expand(job))
        return;
    resolve_program_name(job);
    if (job->words.count && scope_refuse_program(job))
        return;

    job_detect_log(job);
    const char *name = job_word(job, 0);
    const struct program *program = program_for_job(job);
    if (memchr(job->words.bytes, '\n', job->words.used) &&
        !word_listed(name, "echo printf sed sudo")) {
        job_reject(job, "Write the quoted argument of `{0}` on one line",
                   "`{0}` 명령에서는 따옴표 안의 내용을 한 줄로 쓰세요", name, NULL);
    } else if (hops > HOPS_MAX) {
        job_reject(job, "Too many nested ssh and sudo commands",
                   "ssh와 sudo가 너무 많이 중첩되었습니다", NULL, NULL);
    } else if (job->words.count == 0) {
        job_print(job, "", NULL, NULL);
    } else if (strcmp(name, "ssh") == 0) {
        run_ssh(job, hops);
    } else if (strcmp(name, "watch") == 0) {
        run_watch(job, hops);
    } else if (strcmp(name, "timeout") == 0) {
        run_timeout(job, hops);
    } else if (word_listed(name, "sudo su")) {
        run_sudo(job, hops);
    } else if (strcmp(name, "history") == 0 && job->shell->next_history_line) {
        run_history(job);
    } else if (word_listed(name, "sh bash") && strcmp(job_word(job, 1), "-c") == 0) {
        job_skip(job, 2);
        remote_run(job, hops);
    } else if (strcmp(name, "clear") == 0) {
        job_print(job, "", NULL, NULL);
        job->shell->clears_screen = true;
    } else if (word_listed(name, "echo printf") || job_copies_input(job)) {
        run_echo(job);
    } else if (program) {
        program->run(job);
    } else if (job->machine && filter_has_file(job)) {
        run_filter(job);
    } else if (is_tool(name)) {
        job_add_default_path(job);
        run_tool(job);
    } else if (job->machine && basic_is_known(name) && !program_has_alternative(name)) {
        run_basic(job);
    } else {
        run_unknown_program(job);
    }
}

/* --- Parsing a line --------------------------------------------------------------------------- */

/* Returns true if the operator separates two commands. A `;` may also belong to SQL or to a
 * command scheduled with `at` or `every`. */
static bool joins_commands(const struct job *job, const char *separator, const char *next)
{
    const char *name = job_word(job, 0);
    if (word_listed(name, "show start stop restart kill"))
        return true;
    if (!job->shell->allows_lists || (separator[0] != ';' && separator[0] != separator[1]) ||
        separator[strspn(separator, ";&|")] != ' ')
        return false;
    if (strcmp(name, "tell") == 0)
        return strcmp(next, "tell") == 0;
    return word_listed(name, "set print pause resume isolate heal cut power-cut power-on run") &&
           (verb_find(next) || lab_command_find(next) || shell_has_program(next));
}

/* Splits a pipeline or command list off a lab command. Such a command may contain a `|` in SQL
 * or a key, so only a `|` before a known filter counts as a pipe. */
static void split_lab_command(struct job *job, const char *line)
{
    struct command next_command;
    const char *rest = shell_split(&job->words, line);
    while (rest && *rest) {
        const char *next =
            shell_split(&next_command, rest + 1 + (rest[0] == '|' && rest[1] == '|'));
        bool piped = rest[0] == '|' && rest[1] != '|';
        if (piped ? filter_is_known(command_word(&next_command, 0)) ||
                        strcmp(command_word(&next_command, 0), "jq") == 0
                  : joins_commands(job, rest, command_word(&next_command, 0))) {
            snprintf(job->shell->line, COMMAND_BYTES, "%.*s", (int)(rest - line), line);
            pipeline_parse_rest(job, rest, false);
            return;
        }
        rest = next;
    }
}

/* Returns true if the line invokes a shell program instead of a lab command. */
static bool is_shell_command(const struct job *job, const char *line)
{
    const char *name = job_word(job, 0), *next = job_word(job, 1);
    if (job->shell->rejects_lab_commands)
        return true;
    if (strcmp(name, "kill") == 0)
        return next[0] == '-' || next[0] == '$' || (next[0] >= '0' && next[0] <= '9');
    if (strcmp(name, "watch") == 0) /* The lab's `run_watch` takes metrics. */
        return next[0] == '-' || shell_has_program(next) || strchr(next, ' ') ||
               (job->machine && basic_is_known(next));
    if (strcmp(name, "time") == 0 && job->shell->allows_lists && shell_has_program(next))
        return true;
    if (!*name || lab_command_find(name) || verb_find(name) || name[strlen(name) - 1] == ':')
        return false;
    return job->machine || (job->shell->next_history_line && word_listed(name, "history clear")) ||
           program_for_job(job) || is_tool(name) ||
           (program_has_alternative(name) &&
            !word_listed(name,
                         "host redis reboot shutdown poweroff halt if until view make file")) ||
           (word_listed(name, "echo printf yes") &&
            (job->shell->allows_lists || strstr(line, "socat")));
}

/* Returns true if `tell MACHINE WORDS` should act like ssh, which it does except for the
 * machine's own tools. */
static bool is_remote(const struct job *job, uint32_t machine)
{
    return strcmp(job_word(job, 0), "tell") == 0 && job->words.count > 2 && machine &&
           component_at(job->world, machine)->kind == KIND_MACHINE &&
           (program_find(job_word(job, 2)) || !is_tool(job_word(job, 2)));
}

bool shell_is_logout(const struct shell *shell, const char *line)
{
    if (shell_prompt(shell)[0])
        return text_same_key(line, "exit") || text_same_key(line, "quit");
    return shell->host[0] && word_listed(line, "exit logout");
}

static bool is_valid_utf8_line(const char *line)
{
    size_t bytes;
    while ((bytes = *line == '\n' ? 1 : language_character_bytes(line)) != 0)
        line += bytes;
    return !*line;
}

void job_lose_connection(struct job *job)
{
    struct shell *shell = job->shell;
    job_print(job, "client_loop: send disconnect: Broken pipe", NULL, NULL);
    shell_interrupt(shell); /* The rest of the line must not run on another host. */
    if (job->machine == component_find(job->world, shell->host))
        login_leave(job);
}

static void log_out(struct job *job)
{
    struct shell *shell = job->shell;
    if (strcmp(shell->host, shell->home) == 0 && !shell->caller_count) {
        job_reject(job, "This is your login shell on {0}. Use `ssh HOST` to work on another host",
                   "{0}의 로그인 셸입니다. 다른 호스트에서 작업하려면 `ssh HOST`를 입력하세요",
                   shell->host, NULL);
        return;
    }
    job_print(job, "logout\nConnection to {0} closed.", shell->host, NULL);
    login_leave(job);
    shell->failed = false;
}

static void translate_bash_line(struct job *job, const char *line)
{
    char unrolled[COMMAND_BYTES];
    struct shell *shell = job->shell;
    shell_split(&job->words, line);
    if (shell->allows_lists && strcmp(job_word(job, 0), "for") == 0) {
        if (!loop_unroll(job, line, &TEXT(unrolled)))
            return;
        line = unrolled;
        snprintf(shell->line, sizeof shell->line, "%s", line);
        shell_split(&job->words, line);
    }
    uint32_t tell_target = component_find(job->world, job_word(job, 1));
    if (job->words.count == 1 && shell_is_logout(shell, job_word(job, 0))) {
        log_out(job);
    } else if (!shell->rejects_lab_commands && is_remote(job, tell_target)) {
        job->machine = 0; /* `tell` runs from the user's workstation. */
        if (pipeline_parse(job, line, false) && ssh_connect(job, tell_target)) {
            job_skip(job, 2);
            remote_run(job, 0);
        }
    } else if (!is_shell_command(job, line)) {
        split_lab_command(job, line);
    } else if (job->machine && !machine_responds(job, job->machine)) {
        job_lose_connection(job);
    } else if (pipeline_parse(job, line, false)) {
        job_run(job, 0);
    }
}

void shell_translate(struct shell *shell, const struct world *world, const char *line,
                     enum language language)
{
    struct job job = {.shell = shell,
                      .world = world,
                      .language = language,
                      .machine = component_find(world, shell->host)};
    const bool edits = shell_is_editing(shell) && !step_is_pending(shell);
    const bool resumes = shell_is_asking(shell) || (step_is_pending(shell) && !*line);
    if (shell->failed)
        job.previous_status = shell->exit_status ? shell->exit_status : 1;
    if (!job.machine || component_at(world, job.machine)->kind != KIND_MACHINE) {
        job.machine = 0; /* The host was removed, or the run was rewound. */
        shell->host[0] = 0;
        shell->caller_count = 0;
    }
    if (!job.machine && !shell->allows_lists)
        shell_reset_environment(shell);
    shell->action = SHELL_EXECUTE;
    shell->output[0] = shell->login[0] = 0;
    shell->failed = shell->is_stderr = false;
    shell->clears_screen = shell->prints_log = shell->follows = false;
    shell->delay_ns = shell->elapsed_ns = shell->exit_status = 0;
    shell->unreached = 0;
    snprintf(shell->line, sizeof shell->line, "%s", line);
    if (edits) {
        shell_cancel_step(shell);
        shell_editor_read_line(&job, is_valid_utf8_line(line) ? line : "");
    } else if (resumes) {
        step_resume(&job, line);
    } else {
        shell_cancel_step(shell);
        shell_cancel_epilogue(shell);
        shell->rest[0] = shell->file_filter[0] = 0;
        shell->filter_count = 0;
        shell->has_match = shell->discards_output = false;
        if (is_valid_utf8_line(line)) {
            if (shell->mysql.server[0])
                mysql_prompt_read_line(&job, line);
            else if (!shell_in_redis_cli(shell) || !redis_cli_read_line(&job, line))
                translate_bash_line(&job, line);
        } else if (shell->rejects_lab_commands) {
            job_reject(&job, "The line contains an invalid character",
                       "명령에 쓸 수 없는 문자가 있습니다", NULL, NULL);
        }
    }
    if (shell->discards_output && !shell->failed && shell->action != SHELL_REJECT &&
        !shell->redirection.also_prints) {
        if (shell->action == SHELL_PRINT)
            redirection_collect(shell, shell->output);
        shell->output[0] = 0;
    }
}
