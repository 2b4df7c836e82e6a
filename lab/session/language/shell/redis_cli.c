/* Implements redis-cli's options, its interactive prompt and its cluster redirections. */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/commands.h"
#include "sim/engine/minmax.h"
#include "sim/net/tcp/tcp.h"
#include "sim/redis/cluster_view.h"
#include "sim/redis/commands/query.h"
#include "sim/redis/unsimulated.h"

#define REDIRECTS_MAX   16 /* Nodes that disagree about a slot can redirect in a circle. */
#define REDIS_CLI_USAGE "redis-cli [-h HOST] [-p PORT] [-n DB] [-c] [COMMAND]"

struct redis_cli_options {
    struct redis_connection connection;
    const char *mode, *pattern; /* These point into the job's words. */
    unsigned command_index;
    bool is_raw;
};

bool word_is_redis_command(const char *word)
{
    return command_find(string_of(word)) || text_same_key(word, "sentinel");
}

/* --- Sending a command ------------------------------------------------------------------------ */

/* --latency, --bigkeys and --scan are implemented by the client, so they run as a tool on a
 * machine. */
static void run_redis_cli_mode(struct job *job, uint32_t id, const char *mode, const char *pattern,
                               uint32_t database)
{
    const struct command original = job->words;
    char port[12], number[12];
    snprintf(number, sizeof number, "%u", (unsigned)database);
    snprintf(port, sizeof port, "%u", (unsigned)component_port(job->world, id));
    command_of(&job->words, "redis-cli", job->is_piped ? "--raw" : "-c", "-h", job_name(job, id),
               "-p", port, "-n", number, original.bytes + (mode - job->words.bytes),
               pattern ? "--pattern" : NULL,
               pattern ? original.bytes + (pattern - job->words.bytes) : NULL, (const char *)NULL);
    run_probe(job);
}

/* `tell` has no connection, so Redis lists the caller as a local client. This prepends a filter
 * that rewrites that row with this connection's addresses. */
static void rewrite_client_address(struct job *job, uint32_t id)
{
    struct shell *shell = job->shell;
    struct job sed = *job;
    char script[120];
    struct text text = TEXT(script);
    text_add(&text, "s/addr=127.0.0.1:50788 laddr=127.0.0.1:/addr=");
    if (job->machine)
        text_add_ip(&text, tcp_address(job->world, job->machine));
    else
        text_add(&text, "10.0.0.254"); /* the user's workstation, as in `w` */
    text_add(&text, ":50788 laddr=");
    text_add_ip(&text, tcp_address(job->world, component_at(job->world, id)->machine));
    text_add(&text, ":/");
    command_of(&sed.words, "sed", script, (const char *)NULL);
    if (shell->filter_count == FILTERS_MAX || !filter_parse(&sed))
        return;
    const struct shell_filter first = shell->filters[shell->filter_count - 1];
    memmove(shell->filters + 1, shell->filters, (shell->filter_count - 1) * sizeof first);
    shell->filters[0] = first;
}

static bool redis_cli_reconnect(struct job *job, struct redis_connection *connection)
{
    connection->id =
        redis_cli_connect(job, connection->host[0] ? connection->host : NULL, connection->port);
    return connection->id != 0;
}

/* Moves the connection to the node that serves the command's key. Returns false if a node is
 * unreachable. Only the interactive prompt reports a redirection. */
static bool follow_redirects(struct job *job, struct redis_connection *connection)
{
    char messages[sizeof job->shell->output];
    struct text text = TEXT_CLEARED(messages);
    for (unsigned i = 0; i < REDIRECTS_MAX && connection->id; i++) {
        uint32_t slot,
            node = cluster_redirect_target(job->world, connection->id, &job->words, &slot);
        if (!node)
            break;
        text_add_ip(&TEXT(connection->host),
                    tcp_address(job->world, component_at(job->world, node)->machine));
        connection->port = component_port(job->world, node);
        if (connection->prompt[0])
            text_printf(&text, "-> Redirected to slot [%u] located at %s:%u\n", slot,
                        connection->host, connection->port);
        if (!redis_cli_reconnect(job, connection))
            text_add(&text, job->shell->output);
    }
    memcpy(job->shell->output, messages, text.used + 1);
    return connection->id != 0;
}

/* Commands such as INFO print the same text on a terminal and in a pipe. */
static bool is_always_raw(const struct job *job)
{
    const struct string words[] = {string_of(job_word(job, 0)), string_of(job_word(job, 1))};
    const struct redis_command *command = command_resolve(words, job->words.count > 1 ? 2 : 1);
    return command && (command->flags & COMMAND_RAW_REPLY) != 0;
}

static void finish_debug_sleep(struct job *job)
{
    job->shell->discards_output = false;
    job_print(job, "OK", NULL, NULL);
    job->shell->failed = false;
}

/* `tell` returns at once, but a real client gets the reply only when the server wakes up. */
static void wait_for_debug_sleep(struct job *job, uint32_t id)
{
    struct shell *shell = job->shell;
    char duration[NAME_BYTES];
    uint64_t duration_ns;
    text_printf(&TEXT(duration), "%ss", job_word(job, 2));
    if (!shell->allows_sleep || job->words.count != 3 ||
        !text_same_key(job_word(job, 0), "debug") || !text_same_key(job_word(job, 1), "sleep") ||
        !value_parse(duration, UNIT_DURATION, NULL, &duration_ns, &(struct error){0}))
        return;

    const bool prints = !shell->discards_output && !shell->filter_count;
    job_wait(job, NULL, id, min_u64(duration_ns, 600 * SECOND_NS),
             prints ? finish_debug_sleep : NULL);
    shell->discards_output |= prints;
}

/* Sends the job's words as `tell NAME [--raw] [-n DB] COMMAND`. */
static void redis_cli_send(struct job *job, struct redis_connection *connection, bool is_raw)
{
    struct text line = TEXT(job->shell->line);
    bool is_store = component_at(job->world, connection->id)->kind == KIND_STORE;
    if (scope_refuse_redis_command(job))
        return;
    struct error error;
    if (is_store && !redis_simulates_command(&job->words, &error)) {
        job_reject(job, "", "", NULL, NULL);
        error_add(&TEXT(job->shell->output), &error, job->language);
        return;
    }

    if (is_store)
        wait_for_debug_sleep(job, connection->id);
    if (is_store && connection->follows_redirects && !follow_redirects(job, connection))
        return;
    if (connection->host[0] && !word_listed(connection->host, "localhost 127.0.0.1") &&
        text_same_key(job_word(job, 0), "client") && key_listed(job_word(job, 1), "list info"))
        rewrite_client_address(job, connection->id);
    text_printf(&line, "tell %s %s", job_name(job, connection->id),
                is_raw && !is_always_raw(job) ? "--raw " : "");
    if (connection->database)
        text_printf(&line, "-n %u ", connection->database);
    language_join(&line, &job->words);
    job->shell->action = SHELL_EXECUTE;
    if (line.cut)
        job_reject(job, "The line is too long", "명령이 너무 깁니다", NULL, NULL);
}

/* --- The interactive prompt ------------------------------------------------------------------- */

static void refresh_redis_prompt(const struct job *job)
{
    struct redis_connection *connection = &job->shell->redis;
    struct text text = TEXT(connection->prompt);
    if (!connection->id) {
        text_add(&text, "not connected> ");
        return;
    }
    text_printf(&text, "%s:%u", connection->host[0] ? connection->host : "127.0.0.1",
                (unsigned)component_port(job->world, connection->id));
    if (connection->database)
        text_printf(&text, "[%u]", connection->database);
    text_add(&text, "> ");
}

/* Returns false after an error. */
static bool split_redis_line(struct job *job, const char *line)
{
    if (!shell_split_at(&job->words, line, "")) {
        job_print(job, "Invalid argument(s)", NULL, NULL);
        return false;
    }
    for (unsigned i = 0; i < job->words.count; i++)
        if (!job->words.words[i].quoted && word_listed(job_word(job, i), "| |grep &&")) {
            job_reject(
                job, "redis-cli has no pipes or lists. Type `exit`, and then: {0}",
                "redis-cli 안에서는 파이프와 &&를 쓸 수 없습니다. `exit`로 나간 뒤 입력하세요: {0}",
                "redis-cli COMMAND | grep TEXT", NULL);
            return false;
        }
    return true;
}

static bool needs_lasting_connection(const char *name)
{
    return key_listed(name, "multi watch subscribe psubscribe ssubscribe monitor readonly asking");
}

/* redis-cli answers HELP itself. A group without that subcommand shows its own help. */
static void print_redis_help(struct job *job)
{
    const struct string words[] = {string_of(job_word(job, 1)), string_of(job_word(job, 2))};
    const struct redis_command *group = command_find(words[0]);
    const struct redis_command *command = command_resolve(words, words[1].at[0] ? 2 : 1);
    struct text text = TEXT(job->shell->output);
    if (!group) {
        job_suggest(job, "help TOPIC", "help COMMAND, SENTINEL HELP, Tab");
        return;
    }
    command = command ? command : group;
    job_print(job, "", NULL, NULL);
    text_printf(&text, "  %s %s%s%s\n  summary: %s\n", words[0].at,
                command != group ? words[1].at : "", command != group ? " " : "",
                command->arguments, tr(job->language, command->en, command->ko));
}

static void finish_redis_shutdown(struct job *job)
{
    if (!component_at(job->world, job->subject)->up)
        job->shell->redis.id = 0;
    refresh_redis_prompt(job);
    job_print(job, "", NULL, NULL);
}

static bool redis_has_database(const struct job *job, uint32_t id, uint32_t database)
{
    return component_at(job->world, id)->kind == KIND_STORE &&
           !cluster_known_nodes(job->world, id) && database < DATABASES;
}

static void send_from_redis_prompt(struct job *job)
{
    struct redis_connection *connection = &job->shell->redis;
    uint32_t number;
    if (text_same_key(job_word(job, 0), "connect") &&
        word_parse_number(job_word(job, 2), &number)) {
        snprintf(connection->host, sizeof connection->host, "%s", job_word(job, 1));
        connection->port = number;
        if (redis_cli_reconnect(job, connection))
            job_print(job, "", NULL, NULL);
    } else if (redis_cli_reconnect(job, connection)) {
        if (text_same_key(job_word(job, 0), "shutdown"))
            job_wait(job, NULL, connection->id, SHELL_POLL_NS, finish_redis_shutdown);
        redis_cli_send(job, connection, false);
        if (text_same_key(job_word(job, 0), "select") && job->words.count == 2 && connection->id &&
            word_parse_number(job_word(job, 1), &number) &&
            redis_has_database(job, connection->id, number))
            connection->database = number;
    }
    refresh_redis_prompt(job);
}

/* The lab's commands, such as `run 5s`, remain available unless Redis has one of the same name. */
static bool is_lab_line_at_redis_prompt(const struct job *job)
{
    const char *name = job_word(job, 0);
    if (job->shell->rejects_lab_commands)
        return false;
    if (strcmp(name, "help") == 0)
        return !word_is_redis_command(job_word(job, 1));
    if (strcmp(name, "set") == 0)
        return component_find(job->world, job_word(job, 1)) && strchr(job_word(job, 2), '=');
    return (lab_command_find(name) || verb_find(name)) && !word_is_redis_command(name);
}

bool redis_cli_read_line(struct job *job, const char *line)
{
    struct shell *shell = job->shell;
    uint32_t machine = component_find(job->world, shell->redis.client_host);
    shell_split(&job->words, line);
    const char *name = job_word(job, 0);
    if (is_lab_line_at_redis_prompt(job) || strcmp(name, "sleep") == 0)
        return false;
    job->machine = machine;
    if (job->words.count == 0 || text_same_key(name, "clear")) {
        shell->clears_screen = job->words.count != 0;
        job_print(job, "", NULL, NULL);
    } else if (text_same_key(name, "help")) {
        print_redis_help(job);
    } else if (shell_is_logout(shell, name)) {
        shell_interrupt(shell);
        job_print(job, "", NULL, NULL);
    } else if (shell->redis.client_host[0] &&
               (!machine || component_at(job->world, machine)->kind != KIND_MACHINE ||
                reachability_check(job->world, machine).status != REACHABILITY_OK)) {
        job_lose_connection(job);
    } else if (!word_is_redis_command(name) &&
               (shell_has_program(name) || basic_is_known(name) || program_has_alternative(name))) {
        job_reject(job,
                   "`{0}` is a shell command, but this is the redis-cli prompt. Type `exit` first",
                   "`{0}` 명령은 셸 명령인데 지금은 redis-cli 안입니다. 먼저 `exit`를 입력하세요",
                   name, NULL);
    } else if (needs_lasting_connection(name)) {
        job_reject(job,
                   "This prompt reconnects for each command, so `{0}` is not supported. Send "
                   "single commands such as GET",
                   "이 프롬프트는 명령마다 새로 접속하므로 `{0}` 명령은 지원하지 않습니다. GET "
                   "같은 단일 명령을 사용하세요",
                   name, NULL);
    } else if (split_redis_line(job, line)) {
        send_from_redis_prompt(job);
    }
    return true;
}

/* Like the real redis-cli, this opens the prompt even if the server is down. */
static void open_redis_prompt(struct job *job, struct redis_connection *connection)
{
    struct shell *shell = job->shell;
    if (shell->rest[0] || shell->filter_count || shell->discards_output) {
        job_reject(job, "In a list or a pipeline, pass the command as an argument: {0}",
                   "여러 명령을 이어 쓸 때는 Redis 명령을 인자로 전달하세요: {0}", "redis-cli INFO",
                   NULL);
        return;
    }
    if (redis_cli_reconnect(job, connection))
        job_print(job, "", NULL, NULL);
    if (shell->action == SHELL_REJECT)
        return;
    if (job->machine)
        snprintf(connection->client_host, NAME_BYTES, "%s", job_name(job, job->machine));
    else if (connection->id && !connection->host[0])
        snprintf(connection->host, NAME_BYTES, "%s", job_name(job, connection->id));
    shell->redis = *connection;
    refresh_redis_prompt(job);
}

/* --- The command line ------------------------------------------------------------------------- */

static bool parse_redis_cli_option(const struct job *job, unsigned *at,
                                   struct redis_cli_options *options)
{
    struct redis_connection *connection = &options->connection;
    const char *word = job_word(job, *at), *value = job_option(job, at, "-p", "--port");
    if (value)
        return word_parse_number(value, &connection->port);
    value = job_option(job, at, "-h", "--host");
    if (value)
        return snprintf(connection->host, sizeof connection->host, "%s", value) > 0;
    if (strcmp(word, "-n") == 0)
        return word_parse_number(job_word(job, ++*at), &connection->database);
    if (word_listed(word, "--latency --bigkeys --scan"))
        options->mode = word;
    else if (strcmp(word, "--pattern") == 0 && *at + 1 < job->words.count)
        options->pattern = job_word(job, ++*at);
    else if (strcmp(word, "-c") == 0)
        connection->follows_redirects = true;
    else if (word_listed(word, "--raw --no-raw"))
        options->is_raw = strcmp(word, "--raw") == 0;
    else
        return job_option(job, at, "-a", "--pass") || strcmp(word, "--no-auth-warning") == 0;
    return true;
}

static bool parse_redis_cli_options(struct job *job, struct redis_cli_options *options)
{
    *options = (struct redis_cli_options){.command_index = 1, .is_raw = job->is_piped};
    for (unsigned *at = &options->command_index; job_word(job, *at)[0] == '-'; ++*at) {
        const char *word = job_word(job, *at);
        if (parse_redis_cli_option(job, at, options))
            continue;
        job_reject(
            job, "The simulated redis-cli does not support this use of `{0}`. Usage: {1}",
            "시뮬레이션의 redis-cli는 `{0}` 옵션을 이 형식으로 지원하지 않습니다. 사용법: {1}",
            word, REDIS_CLI_USAGE);
        return false;
    }
    return true;
}

/* Replaces the job's words with the command of `echo COMMAND | redis-cli`. */
static bool read_piped_redis_command(struct job *job)
{
    char line[sizeof job->shell->input];
    size_t bytes = strcspn(job->input, "\n");
    text_add_bytes(&TEXT_CLEARED(line), job->input, bytes);
    if (line[strspn(line, " ")] && strlen(job->input) <= bytes + 1)
        return split_redis_line(job, line);
    job_reject(job, "Send one command at a time: {0}", "명령을 하나씩 보내세요: {0}",
               REDIS_CLI_USAGE, NULL);
    return false;
}

void run_redis_cli(struct job *job)
{
    struct redis_cli_options options;
    struct redis_connection *connection = &options.connection;
    if (word_listed(job_word(job, 1), "-v --version --help")) {
        job_print(job,
                  strcmp(job_word(job, 1), "--help") != 0
                      ? "{0}"
                      : "{0}\n\nUsage: " REDIS_CLI_USAGE
                        "\n       redis-cli [-h HOST] --scan|--bigkeys|--latency|--rdb FILE\n      "
                        " redis-cli --cluster help",
                  "redis-cli 7.0.15", NULL);
        job->shell->failed = false;
        return;
    }
    if (!parse_redis_cli_options(job, &options))
        return;
    if (options.mode) {
        if (redis_cli_reconnect(job, connection))
            run_redis_cli_mode(job, connection->id, options.mode, options.pattern,
                               connection->database);
        return;
    }
    job_skip(job, options.command_index);
    if (!job->words.count && !job->input)
        open_redis_prompt(job, connection);
    else if ((job->words.count || read_piped_redis_command(job)) &&
             redis_cli_reconnect(job, connection))
        redis_cli_send(job, connection, options.is_raw);
}

bool redis_cli_append_node_id(struct text *text, struct job *job)
{
    struct redis_cli_options options;
    if (!parse_redis_cli_options(job, &options) || job->words.count != options.command_index + 2 ||
        !text_same_key(job_word(job, options.command_index), "cluster") ||
        !text_same_key(job_word(job, options.command_index + 1), "myid") ||
        !redis_cli_reconnect(job, &options.connection))
        return false;
    text_add(text, cluster_node_id(job->world, options.connection.id).string);
    return true;
}
