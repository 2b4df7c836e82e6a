/* Renders a component's log file, with the prefix that the real program writes before each line. */
#include "sim/shell_tools/internal.h"

#include "sim/server/server.h"
#include "sim/redis/store_state.h"

/* A line of the log file. */
struct written {
    uint64_t time_ns;
    uint64_t repeats; /* If nonzero, the number of repeats, the last of which was at time_ns. */
    const char *message;
};

/* State that carries over from earlier lines of a Redis log. */
struct redis_writer {
    char role;
    uint64_t child; /* The pid of the forked child, or 0. */
};

bool shell_contains_any(const char *words, const char *list)
{
    while (*list != 0) {
        char alternative[48];
        text_add_bytes(&TEXT(alternative), list, strcspn(list, "|"));
        if (strstr(words, alternative) != NULL)
            return true;
        list += strcspn(list, "|");
        list += *list == '|';
    }
    return false;
}

/* Returns the pid that a component had at a given time. Redis logs its pid at startup. For other
 * programs only the current pid is known, so all earlier processes show that pid minus 1. */
uint32_t shell_pid_at(const struct world *world, uint32_t id, uint64_t time_ns)
{
    uint32_t pid = component_pid(world, id);
    struct log_line line;
    if (time_ns >= component_at(world, id)->restart.started_ns)
        return pid;
    pid--;
    for (uint32_t i = 0; component_log_line(world, id, i, &line) && line.time_ns <= time_ns; i++) {
        const char *at = strstr(line.words, ", pid=");
        if (at == NULL)
            continue;
        for (pid = 0, at += 6; *at >= '0' && *at <= '9'; at++)
            pid = pid * 10 + (uint32_t)(*at - '0');
    }
    return pid;
}

static const char replica_log_patterns[] =
    "Connecting to MASTER|MASTER <-> REPLICA|with master lost|"
    "Before turning into a replica|Reconnecting to MASTER";

static void append_redis_log_prefix(struct text *text, struct redis_writer *writer, uint32_t pid,
                                    struct written line)
{
    const char *forked = strstr(line.message, " by pid ");
    bool is_child =
        writer->child != 0 && shell_contains_any(line.message, "DB saved on disk|Fork CoW");
    bool is_startup = strstr(line.message, "just started") != NULL;
    bool is_warning =
        writer->role == 'X'
            ? !shell_contains_any(line.message,
                                  "+slave|+sentinel|+failover-state-|+convert|+fix|+reboot")
            : shell_contains_any(line.message, "rror|Can't|WARNING|ailed|lost|imeout|hutdown|bye|"
                                               "scheduled to be closed|closed for|Killing|oO0Oo|"
                                               "Server initialized|Unable|===|by signal");
    if (writer->role != 'X' && shell_contains_any(line.message, replica_log_patterns))
        writer->role = 'S';
    if (strstr(line.message, "MASTER MODE enabled"))
        writer->role = 'M';
    if (forked != NULL || strstr(line.message, "terminated"))
        writer->child = 0;
    for (const char *c = forked ? forked + 8 : ""; *c >= '0' && *c <= '9'; c++)
        writer->child = writer->child * 10 + (uint64_t)(*c - '0');
    SAY(text, "{}:", N(is_child ? writer->child : pid));
    text_add_char(text,
                  (char)(is_child || (is_startup && writer->role != 'X') ? 'C' : writer->role));
    shell_append_date(text, " %d %b %Y %H:%M:%S", line.time_ns);
    SAY(text, ".{03} {} ", N(line.time_ns / MS_NS % 1000), W(is_warning || is_startup ? "#" : "*"));
}

/* The prefix for a server, a worker or a client: Spring Boot 3's on a JVM, and otherwise a time
 * and a level. */
static void append_app_log_prefix(const struct world *world, uint32_t id, struct text *text,
                                  struct written line)
{
    uint64_t stack = component_at(world, id)->kind == KIND_SERVER
                         ? parameter_get(world, id, SERVER_STACK)
                         : STACK_CUSTOM;
    bool is_error =
        shell_contains_any(line.message, "Exception|rror|ERROR|ailed|imeout|efused|OOM|READONLY");
    shell_append_date(text, "%Y-%m-%dT%H:%M:%S", line.time_ns);
    SAY(text, ".{03}Z {5} ", N(line.time_ns / MS_NS % 1000), W(is_error ? "ERROR" : "INFO"));
    if (server_stack_is_tomcat(stack) || stack == STACK_NETTY || stack == STACK_WEBFLUX)
        SAY(text, "{} --- [{}] ", N(shell_pid_at(world, id, line.time_ns)),
            W(component_at(world, id)->name));
}

/* A balancer writes some lines as nginx does, and the others as HAProxy does through rsyslog. */
static void append_balancer_log_prefix(const struct world *world, uint32_t id, struct text *text,
                                       struct written line)
{
    uint32_t pid = shell_pid_at(world, id, line.time_ns);
    if (shell_contains_any(line.message, "upstream|limiting |delaying |worker_connections")) {
        shell_append_date(text, "%Y/%m/%d %H:%M:%S", line.time_ns);
        SAY(text, " [{}] {}#{}: ",
            W(strstr(line.message, "worker_connections")                           ? "alert"
              : shell_contains_any(line.message, "delaying |temporarily disabled") ? "warn"
                                                                                   : "error"),
            N(pid), N(pid));
        return;
    }
    shell_append_date(text, "%Y-%m-%dT%H:%M:%S", line.time_ns);
    SAY(text, ".{06}+00:00 {} haproxy[{}]: ", N(line.time_ns / US_NS % 1000000),
        W(component_at(world, component_at(world, id)->machine)->name), N(pid));
}

static void append_log_prefix(const struct world *world, uint32_t id, struct text *text,
                              struct redis_writer *writer, struct written line)
{
    static const struct {
        const char *date, *rest; /* `rest` formats the fraction of a second and the pid. */
        uint64_t unit_ns;
    } prefixes[KIND_COUNT] = {[KIND_POSTGRES] = {"%Y-%m-%d %H:%M:%S", ".{03} UTC [{}] ", MS_NS},
                              [KIND_PGBOUNCER] = {"%Y-%m-%d %H:%M:%S", ".{03} UTC [{}] ", MS_NS},
                              [KIND_MYSQL] = {"%Y-%m-%dT%H:%M:%S", ".{06}Z 0 ", US_NS},
                              [KIND_MARIADB] = {"%Y-%m-%d %H:%M:%S", " 0 ", US_NS},
                              [KIND_RABBITMQ] = {"%Y-%m-%d %H:%M:%S", ".{06}+00:00 ", US_NS},
                              [KIND_KAFKA] = {"[%Y-%m-%d %H:%M:%S", ",{03}] ", MS_NS},
                              [KIND_MONITOR] = {"ts=%Y-%m-%dT%H:%M:%S", ".{03}Z ", MS_NS}};
    unsigned kind = component_at(world, id)->kind;
    uint32_t pid = shell_pid_at(world, id, line.time_ns);
    if (kind == KIND_STORE || kind == KIND_SENTINEL) {
        append_redis_log_prefix(text, writer, pid, line);
    } else if (kind == KIND_BALANCER) {
        append_balancer_log_prefix(world, id, text, line);
    } else if (prefixes[kind].date != NULL) {
        shell_append_date(text, prefixes[kind].date, line.time_ns);
        SAY(text, prefixes[kind].rest, N(line.time_ns % SECOND_NS / prefixes[kind].unit_ns),
            N(pid));
    } else {
        append_app_log_prefix(world, id, text, line);
    }
}

/* Collects the lines in time order. Messages from systemd are left out, because they appear only
 * in the journal. */
static size_t collect_log_lines(const struct world *world, uint32_t id, struct written *lines)
{
    struct log_line line;
    size_t count = 0;
    for (uint32_t i = 0; component_log_line(world, id, i, &line); i++) {
        if (strncmp(line.words, "systemd[1]: ", 12) == 0)
            continue;
        const struct written occurrences[] = {
            {line.time_ns, 0, line.words},
            {line.last_ns, line.again > 1 ? line.again : 0, line.words}};
        for (unsigned k = 0; k <= (line.again != 0); k++) {
            size_t at = count++;
            for (; at > 0 && lines[at - 1].time_ns > occurrences[k].time_ns; at--)
                lines[at] = lines[at - 1];
            lines[at] = occurrences[k];
        }
    }
    return count;
}

/* Infers the role at the start of a Redis log from the first line that reveals a role. */
static char first_role(const struct world *world, uint32_t id, const struct written *lines,
                       size_t count)
{
    if (component_at(world, id)->kind != KIND_STORE)
        return 'X';
    for (size_t i = 0; i < count; i++) {
        if (shell_contains_any(lines[i].message,
                               "Before turning into a replica|asks for synchronization"))
            return 'M';
        if (shell_contains_any(lines[i].message, replica_log_patterns) ||
            strstr(lines[i].message, "MASTER MODE"))
            return 'S';
    }
    return store_at(world, id)->repl.master != 0 ? 'S' : 'M';
}

static void copy_field(struct text *value, const char *line, const char *key,
                       const char *delimiters)
{
    const char *at = strstr(line, key);
    at = at != NULL ? at + strlen(key) : "";
    text_add_bytes(value, at, strcspn(at, delimiters));
}

/* Redis prints the whole CLIENT LIST line for a client that it closes, but the simulator's log
 * keeps only four fields. A replica's age and last command are derived from earlier lines. The
 * simulator has no file descriptors. */
static void append_closed_client(const struct world *world, uint32_t id, struct text *text,
                                 const struct written *lines, size_t at)
{
    const char *message = lines[at].message, *flags = strstr(message, " flags=");
    char address[24], peer[40], bytes[24];
    uint64_t output = 0, since_ns = lines[0].time_ns;
    bool replica = flags[7] == 'S', subscriber = flags[7] == 'P', is_syncing = false;
    copy_field(&TEXT(address), message, " addr=", ": ");
    copy_field(&TEXT(bytes), message, " omem=", " ");
    shell_parse_number(bytes, INT64_MAX, &output);
    SAY(&TEXT(peer), " {}:", W(address));
    for (size_t i = 0; i < at; i++) {
        bool names_replica = replica && strstr(lines[i].message, peer) != NULL;
        bool requests_sync =
            names_replica && shell_contains_any(lines[i].message, "asks for synchronization");
        if (requests_sync || strstr(lines[i].message, "just started") != NULL)
            since_ns = lines[i].time_ns;
        is_syncing = requests_sync ||
                     (is_syncing && !(names_replica &&
                                      shell_contains_any(lines[i].message, "succeeded|accepted.")));
    }
    uint64_t age_s = (lines[at].time_ns - since_ns) / SECOND_NS;
    text_add_bytes(text, message, (size_t)(flags - message));
    SAY(text, " laddr={a}:{} fd=8 name= age={} idle={}",
        N(tcp_address(world, component_at(world, id)->machine)), N(component_port(world, id)),
        N(age_s), N(is_syncing ? age_s : 0));
    text_add_bytes(text, flags, 8);
    SAY(text,
        " db=0 sub=0 psub={} ssub=0 multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 "
        "rbp=0 obl=0 oll={} omem={} tot-mem={} events={} cmd={} user=default redir=-1 resp=2{}",
        N(subscriber), N((output + 20503) / 20504), N(output), N(output + 1800),
        W(is_syncing ? "r" : "rw"),
        W(is_syncing   ? "psync"
          : replica    ? "replconf"
          : subscriber ? "psubscribe"
                       : "get"),
        W(strstr(message, " scheduled to be closed")));
}

static bool is_client_close_line(const char *message)
{
    const char *flags = strstr(message, " flags=");
    return strncmp(message, "Client id=", 10) == 0 && flags != NULL &&
           strstr(flags, " scheduled to be closed") != NULL;
}

uint64_t shell_append_log(const struct world *world, uint32_t id, struct text *text,
                          uint64_t *modified_ns)
{
    struct written lines[2 * COMPONENT_LOG_LINES];
    size_t count = collect_log_lines(world, id, lines);
    struct redis_writer writer = {.role = first_role(world, id, lines, count)};
    uint64_t bytes = 0;
    for (size_t i = 0; i < count; i++) {
        char buffer[800];
        struct text line = TEXT(buffer);
        append_log_prefix(world, id, &line, &writer, lines[i]);
        if (lines[i].repeats != 0) /* Repeats are folded as rsyslog does. */
            SAY(&line, "message repeated {} times: [ {}]", N(lines[i].repeats),
                W(lines[i].message));
        else if (is_client_close_line(lines[i].message))
            append_closed_client(world, id, &line, lines, i);
        else
            text_add(&line, lines[i].message);
        text_add_char(&line, '\n');
        bytes += line.used;
        if (text != NULL)
            text_add(text, buffer);
    }
    *modified_ns = count != 0 ? lines[count - 1].time_ns : component_at(world, id)->began_ns;
    return bytes;
}
