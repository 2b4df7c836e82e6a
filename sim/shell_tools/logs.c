/* Renders a component's log file, with the prefix that the real program writes before each line. */
#include "sim/shell_tools/internal.h"

#include "sim/balancer/access_log.h"
#include "sim/balancer/balancer.h"
#include "sim/engine/component_log.h"
#include "sim/engine/minmax.h"
#include "sim/shell_tools/programs.h"

/* A line of the log file. */
struct written {
    uint64_t time_ns;
    uint64_t repeats; /* If nonzero, the number of repeats, the last of which was at time_ns. */
    struct log_facts facts;
};

static const struct {
    const char *nginx, *logback, *redis;
} severity_names[] = {
    [SEVERITY_INFO] = {"info", "INFO", "*"},   [SEVERITY_NOTICE] = {"notice", "INFO", "*"},
    [SEVERITY_WARN] = {"warn", "WARN", "#"},   [SEVERITY_ERROR] = {"error", "ERROR", "#"},
    [SEVERITY_CRIT] = {"crit", "ERROR", "#"},  [SEVERITY_ALERT] = {"alert", "ERROR", "#"},
    [SEVERITY_EMERG] = {"emerg", "ERROR", "#"}};

static void append_redis_log_prefix(struct text *text, unsigned kind, struct written line)
{
    char role[2] = {line.facts.role};
    if (kind == KIND_SENTINEL)
        role[0] = 'X';
    else if (role[0] == 0)
        role[0] = 'M'; /* A line from Docker or the kubelet has no role. */

    SAY(text, "{}:{}", N(line.facts.pid), W(role));
    shell_append_date(text, " %d %b %Y %H:%M:%S", line.time_ns);
    SAY(text, ".{03} {} ", N(line.time_ns / MS_NS % 1000),
        W(severity_names[line.facts.severity].redis));
}

/* The prefix for a server, a worker or a client: Spring Boot 3's on a JVM, and otherwise a time
 * and a level. */
static void append_app_log_prefix(const struct world *world, uint32_t id, struct text *text,
                                  struct written line)
{
    shell_append_date(text, "%Y-%m-%dT%H:%M:%S", line.time_ns);
    SAY(text, ".{03}Z {5} ", N(line.time_ns / MS_NS % 1000),
        W(severity_names[line.facts.severity].logback));
    if (shell_is_java_app(world, id))
        SAY(text, "{} --- [{}] ", N(line.facts.pid), W(component_at(world, id)->name));
}

void shell_append_nginx_prefix(struct text *text, uint64_t time_ns, const struct log_facts *facts)
{
    shell_append_date(text, "%Y/%m/%d %H:%M:%S", time_ns);
    SAY(text, " [{}] {}#{}: ", W(severity_names[facts->severity].nginx), N(facts->pid),
        N(facts->pid));
}

/* HAProxy logs through rsyslog, but the features that only nginx has keep their format. */
static void append_balancer_log_prefix(const struct world *world, uint32_t id, struct text *text,
                                       struct written line)
{
    uint32_t pid = line.facts.pid;
    if (line.facts.source == LOG_SOURCE_NGINX || balancer_is_nginx(world, id)) {
        shell_append_nginx_prefix(text, line.time_ns, &line.facts);
        return;
    }
    shell_append_date(text, "%Y-%m-%dT%H:%M:%S", line.time_ns);
    SAY(text, ".{06}+00:00 {} haproxy[{}]: ", N(line.time_ns / US_NS % 1000000),
        W(component_at(world, component_at(world, id)->machine)->name), N(pid));
}

static void append_log_prefix(const struct world *world, uint32_t id, struct text *text,
                              struct written line)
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
    uint32_t pid = line.facts.pid;
    if (kind == KIND_STORE || kind == KIND_SENTINEL) {
        append_redis_log_prefix(text, kind, line);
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

/* nginx and an application write their own files, without rsyslog to fold the repeats. */
static bool log_has_every_line(const struct world *world, uint32_t id)
{
    return balancer_is_nginx(world, id) || component_at(world, id)->kind == KIND_SERVER;
}

void shell_append_log_line(const struct world *world, uint32_t id, struct text *text,
                           uint64_t time_ns, uint64_t repeats, const struct log_facts *facts)
{
    if (facts->source != LOG_SOURCE_BARE)
        append_log_prefix(world, id, text, (struct written){time_ns, repeats, *facts});
    if (repeats != 0 && !log_has_every_line(world, id))
        SAY(text, "message repeated {} times: [ {}]", N(repeats), W(facts->console_text));
    else
        text_add(text, facts->console_text);
    text_add_char(text, '\n');
}

static void insert_log_line(struct written *lines, size_t count, struct written line)
{
    for (; count > 0 && lines[count - 1].time_ns > line.time_ns; count--)
        lines[count] = lines[count - 1];
    lines[count] = line;
}

/* Collects the lines in time order. Messages from systemd are left out, because they appear only
 * in the journal. */
static size_t collect_log_lines(const struct world *world, uint32_t id, struct written *lines)
{
    struct log_line line;
    size_t count = 0;
    for (uint32_t i = 0; component_log_line(world, id, i, &line); i++) {
        const struct log_facts facts = component_log_facts(world, id, i);
        if (facts.source >= LOG_SOURCE_SYSTEMD)
            continue;
        const struct written occurrences[] = {
            {line.time_ns, 0, facts}, {line.last_ns, line.again > 1 ? line.again : 0, facts}};
        for (unsigned k = 0; k <= (line.again != 0); k++)
            insert_log_line(lines, count++, occurrences[k]);
    }
    return count;
}

/* A log stores only the number of repeats and the time of the last. */
#define UNFOLDED_LINES_MAX 400u

/* Returns how many repeats of each line fit in the output, which must have room for the end. */
static uint64_t unfolded_repeats_max(const struct world *world, uint32_t id)
{
    for (uint64_t max = UNFOLDED_LINES_MAX;; max--) {
        struct log_line line;
        uint64_t total = 0;
        for (uint32_t i = 0; component_log_line(world, id, i, &line); i++)
            total += 1 + min_u64(line.again, max);
        if (total <= UNFOLDED_LINES_MAX)
            return max;
    }
}

/* Spreads the repeats evenly over their time. */
static size_t collect_unfolded_lines(const struct world *world, uint32_t id, struct written *lines)
{
    const uint64_t repeats_max = unfolded_repeats_max(world, id);
    struct log_line line;
    size_t count = 0;
    for (uint32_t i = 0; component_log_line(world, id, i, &line); i++) {
        struct written written = {line.time_ns, 0, component_log_facts(world, id, i)};
        const uint64_t repeats = min_u64(line.again, repeats_max);
        if (written.facts.source >= LOG_SOURCE_SYSTEMD)
            continue;

        insert_log_line(lines, count++, written);
        for (uint64_t k = 1; k <= repeats; k++) {
            written.time_ns = line.time_ns + (line.last_ns - line.time_ns) * k / repeats;
            insert_log_line(lines, count++, written);
        }
    }
    return count;
}

uint64_t shell_append_log(const struct world *world, uint32_t id, struct text *text,
                          uint64_t *modified_ns)
{
    static_assert(UNFOLDED_LINES_MAX >= 2 * COMPONENT_LOG_LINES, "both kinds of log fit");
    struct written lines[UNFOLDED_LINES_MAX];
    const size_t count = log_has_every_line(world, id) ? collect_unfolded_lines(world, id, lines)
                                                       : collect_log_lines(world, id, lines);
    uint64_t bytes = 0;
    for (size_t i = 0; i < count; i++) {
        char buffer[800];
        struct text line = TEXT(buffer);
        shell_append_log_line(world, id, &line, lines[i].time_ns, lines[i].repeats,
                              &lines[i].facts);
        bytes += line.used;
        if (text != NULL)
            text_add(text, buffer);
    }
    *modified_ns = count != 0 ? lines[count - 1].time_ns : component_at(world, id)->began_ns;
    return bytes;
}

static void append_access_request(struct text *text, const struct world *world, uint32_t id,
                                  const struct access_entry *entry)
{
    if (entry->curl_request != 0) {
        text_add(text, string_at(world, entry->curl_request));
        return;
    }

    const struct access_log_entry request =
        access_log_describe(world, id, entry->type, entry->flags, entry->route);
    text_printf(text, "%s %s HTTP/%s", request.method, request.path, request.version);
}

/* The lines have nginx's `combined` format. */
uint64_t shell_append_access_log(const struct world *world, uint32_t id, struct text *text,
                                 uint64_t *modified_ns)
{
    const struct access_entry *entry;
    uint64_t bytes = 0;
    *modified_ns = component_at(world, id)->began_ns;
    for (uint32_t i = 0; (entry = access_log_entry(world, id, i)) != NULL; i++) {
        struct text line = TEXT((char[400]){0});
        text_add_ip(&line, entry->address);
        shell_append_date(&line, " - - [%d/%b/%Y:%H:%M:%S +0000] \"", entry->time_ns);
        append_access_request(&line, world, id, entry);
        SAY(&line, "\" {} {} \"-\" \"{}\"\n", N(entry->status), N(entry->body_bytes),
            W(entry->curl_request != 0 ? "curl/7.88.1" : "-"));

        bytes += line.used;
        *modified_ns = entry->time_ns;
        if (text != NULL)
            text_add(text, line.at);
    }
    return bytes;
}
