/*
 * Implements client programs such as redis-cli, psql and mysql. Finds the component that they
 * connect to, or prints their connection errors.
 */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/net/dns.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/way.h"
#include "sim/reachability.h"
#include "sim/redis/config_file.h"

#define TIMED_OUT_NS (127 * SECOND_NS) /* The timeout of connect(2) with tcp_syn_retries=6. */

struct client {
    const char *kinds; /* The component kinds that speak the client's protocol. */
    uint16_t port;
    /* Error templates. {0} is the address. {1} is the host in the first and the reason in the
     * second. */
    const char *unknown_host_error, *connect_error;
    const char *address; /* printf format for the host and port. */
    const char *example;
};

static const struct client redis = {"store sentinel",
                                    6379,
                                    "Could not connect to Redis at {0}: Name or service not known",
                                    "Could not connect to Redis at {0}: {1}",
                                    "%s:%u",
                                    "redis-cli -h NAME INFO"};
static const struct client psql = {
    "postgres pgbouncer",
    5432,
    "psql: error: could not translate host name \"{1}\" to address: Name or service not known",
    "psql: error: connection to server at {0} failed: {1}\n"
    "\tIs the server running on that host and accepting TCP/IP connections?",
    "\"%s\", port %u",
    "psql -h NAME -c \"SELECT ...\""};
static const struct client mysql = {
    "mysql mariadb",
    3306,
    "ERROR 2005 (HY000): Unknown MySQL server host '{1}' (-2)",
    "ERROR 2003 (HY000): Can't connect to MySQL server on {0} ({1})",
    "'%s:%u'",
    "mysql -h NAME -e \"SHOW ...\""};

/* Returns the next component of one of these kinds on `machine`, or on any machine if that is 0. */
static uint32_t next_component_of_kinds(const struct job *job, uint32_t id, const char *kinds,
                                        uint32_t machine)
{
    while ((id = component_next(job->world, id, KIND_NONE)) != 0)
        if (word_listed(component_kind(job->world, id)->name, kinds) &&
            (!machine || component_at(job->world, id)->machine == machine))
            break;
    return id;
}

/* Returns the only matching component. Otherwise ends the job with an error, which lists the
 * candidates if there are several, and returns 0. */
static uint32_t find_only_component(struct job *job, const char *kinds, const char *example)
{
    char names[600];
    struct text text = TEXT_CLEARED(names);
    uint32_t first = next_component_of_kinds(job, 0, kinds, job->machine);
    if (first && !next_component_of_kinds(job, first, kinds, job->machine))
        return first;
    for (uint32_t id = first; id; id = next_component_of_kinds(job, id, kinds, job->machine))
        text_printf(&text, "%s%s", id == first ? "" : ", ", job_name(job, id));
    if (first)
        job_reject(job, "Specify one of {0}, e.g. {1}", "{0} 중 하나를 지정하세요. 예: {1}", names,
                   example);
    else
        job_print(job, "bash: {0}: command not found", job_word(job, 0), NULL);
    return 0;
}

struct reachability job_reachability(const struct job *job, uint32_t id)
{
    const struct reachability reach = reachability_check(job->world, id);
    uint32_t machine = component_at(job->world, id)->machine;
    if (job->machine && reach.status != REACHABILITY_NO_ROUTE &&
        (way_is_cut(job->world, job->machine, machine) ||
         way_is_cut(job->world, machine, job->machine)))
        return (struct reachability){REACHABILITY_TIMED_OUT, TIMED_OUT_NS};
    return reach;
}

/* Returns the component that listens at the address. A component's name is sufficient, whereas
 * on a machine the port selects the component. */
static uint32_t find_listening_component(const struct job *job, const struct client *client,
                                         uint32_t host_id, uint32_t port)
{
    uint32_t machine = component_at(job->world, host_id)->machine, id = 0;
    if (word_listed(component_kind(job->world, host_id)->name, client->kinds) &&
        (!port || port == component_port(job->world, host_id)))
        return host_id;
    while ((id = next_component_of_kinds(job, id, client->kinds, machine)) != 0)
        if (component_port(job->world, id) == (port ? port : client->port))
            break;
    return id;
}

/* Returns the component that accepts the connection, or ends the job with an error and returns
 * 0. */
static uint32_t client_connect(struct job *job, const struct client *client, const char *host,
                               uint32_t port)
{
    char address[NAME_BYTES + 100];
    if (!host && !job->machine && next_component_of_kinds(job, 0, client->kinds, 0)) {
        uint32_t only = find_only_component(job, client->kinds, client->example);
        if (!only || client != &redis || component_at(job->world, only)->up)
            return only;
        host = job_name(job, only);
    }
    host = host ? host : "127.0.0.1";
    uint32_t host_id = job_find(job, host);
    if (host_id != 0 && component_at(job->world, host_id)->kind == KIND_ENDPOINT)
        host_id = dns_target(job->world, host_id);
    uint32_t id = host_id ? find_listening_component(job, client, host_id, port) : 0;
    uint32_t machine = host_id ? component_at(job->world, host_id)->machine : 0;
    snprintf(address, sizeof address, client->address, host,
             id     ? component_port(job->world, id)
             : port ? port
                    : client->port);
    if (!host_id && !word_listed(host, "localhost 127.0.0.1")) {
        job_print(job, client->unknown_host_error, address, host);
        return 0;
    }
    struct reachability reach =
        host_id ? job_reachability(job, id ? id : machine) : (struct reachability){0};
    if (id && (reach.status == REACHABILITY_OK || reach.status == REACHABILITY_NO_RESPONSE))
        return id;
    static const char *const reasons[][2] = {{"Connection refused", "111"},
                                             {"No route to host", "113"},
                                             {"Connection timed out", "110"}};
    unsigned reason = reach.status == REACHABILITY_NO_ROUTE    ? 1
                      : reach.status == REACHABILITY_TIMED_OUT ? 2
                                                               : 0;
    job_print(job, client->connect_error, address, reasons[reason][client == &mysql]);
    job->shell->delay_ns = reach.delay_ns;
    job->shell->unreached = id ? id : machine;
    job->shell->unreached_status = reach.status;
    return 0;
}

uint32_t redis_cli_connect(struct job *job, const char *host, uint32_t port)
{
    const uint32_t id = client_connect(job, &redis, host, port);
    if (!id || !job->machine || !config_file_denies_machine(job->world, id, job->machine))
        return id;

    job_print(job,
              "(error) DENIED Redis is running in protected mode because protected mode is enabled "
              "and no password is set for the default user. In this mode connections are only "
              "accepted from the loopback interface.",
              NULL, NULL);
    return 0;
}

static void reject_interactive(struct job *job, const char *example)
{
    job_reject(job,
               "Interactive `{0}` sessions are not supported. Pass the command as an argument: {1}",
               "`{0}` 대화형 모드는 지원하지 않습니다. 명령을 인자로 전달하세요: {1}",
               job_word(job, 0), example);
}

void run_sql(struct job *job)
{
    bool is_psql = strcmp(job_word(job, 0), "psql") == 0;
    const struct client *client = is_psql ? &psql : &mysql;
    const char *host = NULL, *value;
    char statement[COMMAND_BYTES] = "";
    struct text text = TEXT(statement);
    uint32_t port = 0;
    for (unsigned i = 1; i < job->words.count; i++) {
        if (is_psql && !job->shell->rejects_lab_commands && job_option(job, &i, "-f", "--file")) {
            job_suggest(job, "psql -f", "restore NAME from=dump on=HOST");
            return;
        }
        if ((value = job_option(job, &i, "-h", "--host")) != NULL) {
            host = value;
        } else if ((value = job_option(job, &i, is_psql ? "-p" : "-P", "--port")) != NULL) {
            port = word_parse_number(value, &port) ? port : UINT16_MAX;
        } else if ((value = job_option(job, &i, is_psql ? "-c" : "-e",
                                       is_psql ? "--command" : "--execute")) != NULL ||
                   (value = word_listed(job_word(job, i), "-tc -Atc -tAc -xc -Ne -Nse -sNe")
                                ? job_word(job, ++i)
                                : NULL) != NULL) {
            text_add(&text, text.used ? "; " : "");
            text_add(&text, value);
        }
    }
    uint32_t id = client_connect(job, client, host, port);
    if (id && !text.used && !is_psql) {
        mysql_prompt_open(job, id);
    } else if (id && !text.used) {
        reject_interactive(job, client->example);
    } else if (id) {
        command_of(&job->words, statement, (const char *)NULL);
        job_run_command(job, "tell", id, 0);
    }
}

uint32_t mysql_connect(struct job *job, const char *host, uint32_t port)
{
    return client_connect(job, &mysql, host, port);
}

void run_jcmd(struct job *job)
{
    const uint32_t id = job_find_process(job, job_word(job, 1));
    if (!job->machine || job->words.count == 1) {
        command_of(&job->words, "jps", "-l", (const char *)NULL);
        run_tool(job);
    } else if (!id || component_at(job->world, id)->kind != KIND_SERVER) {
        job_print(job, "{0}:\njava.io.IOException: No such process", job_word(job, 1), NULL);
    } else if (strcmp(job_word(job, 2), "Thread.print") == 0) {
        command_of(&job->words, "jstack", (const char *)NULL);
        job_run_command(job, "tell", id, 0);
    } else if (strcmp(job_word(job, 2), "GC.heap_info") == 0) {
        command_of(&job->words, "jcmd", "GC.heap_info", (const char *)NULL);
        job_run_command(job, "tell", id, 0);
    } else {
        job_reject(job, "Usage: {0}", "사용법: {0}", "jcmd PID GC.heap_info|Thread.print", NULL);
    }
}

/* Finds the component named by `rabbitmqctl -n rabbit@NAME` or `kafka-topics --bootstrap-server
 * NAME:9092`, and removes that option from the arguments. Returns false if the job has ended
 * with an error. */
static bool parse_node_option(struct job *job, const char *kinds, uint32_t *id)
{
    for (unsigned i = 1; i < job->words.count; i++) {
        char name[NAME_BYTES];
        unsigned from = i;
        const char *value = job_option(
            job, &i, "-n", strcmp(kinds, "kafka") == 0 ? "--bootstrap-server" : "--node");
        if (!value)
            continue;
        value = strchr(value, '@') ? strchr(value, '@') + 1 : value;
        snprintf(name, sizeof name, "%.*s", (int)strcspn(value, ":,"), value);
        *id = job_find(job, name);
        if (*id && !word_listed(component_kind(job->world, *id)->name, kinds))
            *id = next_component_of_kinds(job, 0, kinds, component_at(job->world, *id)->machine);
        if (!*id && !word_listed(name, "localhost rabbit")) {
            job_reject(job, "No {1} is running on `{0}`", "`{0}`에는 {1} 프로세스가 없습니다", name,
                       kinds);
            return false;
        }
        unsigned after = i < job->words.count ? i + 1 : i;
        memmove(&job->words.words[from], &job->words.words[after],
                (job->words.count - after) * sizeof *job->words.words);
        job->words.count = (uint16_t)(job->words.count - (after - from));
        break;
    }
    return true;
}

void run_admin(struct job *job)
{
    const char *program = job_word(job, 0);
    bool rabbit = strcmp(program, "rabbitmqctl") == 0;
    const char *kinds = rabbit ? "rabbitmq" : "kafka";
    uint32_t id = 0;
    if (program[0] == 'j') { /* A JVM tool, which takes a PID or a server's name. */
        id = component_find(job->world, job_word(job, job->words.count - 1u));
        bool is_named =
            id && job->words.count > 1 && component_at(job->world, id)->kind == KIND_SERVER;
        if (!is_named && !job->machine)
            run_tool(job);
        else if (!is_named &&
                 (id = job_find_process(job, job_word(job, job->words.count - 1u))) == 0)
            job_print(job, "{0}: No such process", job_word(job, job->words.count - 1u), NULL);
        else {
            job->words.count--;
            job_run_command(job, "tell", id, 0);
        }
        return;
    }
    if (!parse_node_option(job, kinds, &id))
        return;
    if (!id)
        id = find_only_component(job, kinds,
                                 rabbit ? "rabbitmqctl -n NAME ..." : "--bootstrap-server NAME");
    if (id)
        job_run_command(job, "tell", id, 0);
}

void run_socat(struct job *job)
{
    struct command sent;
    char line[COMMAND_BYTES];
    struct text text = TEXT_CLEARED(line);
    if (job->input)
        text_add_bytes(&text, job->input, strcspn(job->input, "\n"));
    if (!next_component_of_kinds(job, 0, "balancer", job->machine) || !shell_split(&sent, line)) {
        job_print(job, "socat: E connect(): No such file or directory", NULL, NULL);
        return;
    }
    uint32_t id = find_only_component(job, "balancer", "tell NAME show stat");
    job->words = sent;
    if (id)
        job_run_command(job, "tell", id, 0);
}
