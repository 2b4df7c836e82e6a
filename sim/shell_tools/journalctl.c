/* Implements the journal and journalctl of systemd 252. */
#include "sim/shell_tools/services.h"

#include "sim/balancer/nginx_files.h"
#include "sim/engine/component_log.h"
#include "sim/shell_tools/programs.h"

#define JOURNAL_LINES 200u

/* Pseudo line numbers for systemd's messages about a unit's last start and exit. */
enum { LINE_STARTED = COMPONENT_LOG_LINES, LINE_EXITED, LINE_RESULT };

struct entry {
    uint64_t time_ns;
    uint32_t id, line;
    bool is_repeat; /* The entry represents the line's repeats, at the time of the last one. */
};

static bool is_before(struct entry a, struct entry b)
{
    return a.time_ns != b.time_ns ? a.time_ns < b.time_ns
           : a.id != b.id         ? a.id < b.id
           : a.line != b.line     ? a.line < b.line
                                  : b.is_repeat;
}

static bool has_failed(const struct component *service)
{
    return !service->restart.manual_action && service->restart.exited != 1;
}

/* nginx's unit tests the files in ExecStartPre, so an invalid one never starts a main process. */
static void append_failed_start(struct text *text, const struct world *world, uint32_t id,
                                uint32_t line)
{
    const char *unit = service_unit_name(world, id);
    if (line == LINE_STARTED)
        SAY(text, "systemd[1]: {}.service: Control process exited, code=exited, status=1/FAILURE\n",
            W(unit));
    else if (line == LINE_EXITED)
        SAY(text, "systemd[1]: {}.service: Failed with result 'exit-code'.\n", W(unit));
    else
        SAY(text, "systemd[1]: Failed to start {}.service{}.\n", W(unit),
            W(service_description_suffix(world, id)));
}

static void append_systemd_message(struct text *text, const struct world *world, uint32_t id,
                                   uint32_t line)
{
    const struct component *service = component_at(world, id);
    unsigned exited = service->restart.exited;
    if (nginx_files_failed_start(world, id))
        append_failed_start(text, world, id, line);
    else if (line == LINE_STARTED)
        SAY(text, "systemd[1]: Started {}.service{}.\n", W(service_unit_name(world, id)),
            W(service_description_suffix(world, id)));
    else if (!has_failed(service))
        SAY(text, "systemd[1]: {}.service: Deactivated successfully.\n",
            W(service_unit_name(world, id)));
    else if (line == LINE_RESULT)
        SAY(text, "systemd[1]: {}.service: Failed with result '{}'.\n",
            W(service_unit_name(world, id)), W(exited != 0 ? "exit-code" : "signal"));
    else
        SAY(text, "systemd[1]: {}.service: Main process exited, code={}, status={}/{}\n",
            W(service_unit_name(world, id)), W(exited != 0 ? "exited" : "killed"),
            N(exited != 0 ? exited - 1 : 9),
            W(exited == 0   ? "KILL"
              : exited == 2 ? "FAILURE"
                            : "n/a"));
}

static void append_journal_entry(const struct shell_run *run, struct entry entry)
{
    const struct world *world = run->world;
    struct log_line line;
    shell_append_date(run->text, "%b %d %H:%M:%S ", entry.time_ns);
    SAY(run->text, "{} ", W(component_at(world, run->machine)->name));
    if (!component_log_line(world, entry.id, entry.line, &line)) {
        append_systemd_message(run->text, world, entry.id, entry.line);
        return;
    }
    const struct log_facts facts = component_log_facts(world, entry.id, entry.line);
    if (facts.source == LOG_SOURCE_SYSTEMD) {
        SAY(run->text, "systemd[1]: {}.service: {}\n", W(service_unit_name(world, entry.id)),
            W(facts.console_text));
        return;
    }
    if (entry.id == run->machine)
        text_add(run->text, "kernel: ");
    else if (facts.source == LOG_SOURCE_SYSTEMD_JOB)
        text_add(run->text, "systemd[1]: ");
    else
        SAY(run->text, "{}[{}]: ", W(shell_program_name(world, entry.id)), N(facts.pid));
    if (facts.source == LOG_SOURCE_NGINX)
        shell_append_nginx_prefix(run->text, entry.time_ns, &facts);
    if (entry.is_repeat && line.again > 1)
        SAY(run->text, "message repeated {} times: [ {}]\n", N(line.again), W(line.words));
    else
        SAY(run->text, "{}\n", W(line.words));
}

/* Inserts an entry into `newest`, which is sorted newest first and has room for max_lines + 1
 * entries. Returns the new count. */
static size_t insert_journal_entry(struct entry *newest, size_t count, uint64_t max_lines,
                                   struct entry entry)
{
    size_t at = count;
    for (; at > 0 && is_before(newest[at - 1], entry); at--)
        newest[at] = newest[at - 1];
    newest[at] = entry;
    return count + (count < max_lines);
}

static bool is_in_journal(const struct shell_run *run, struct entry entry,
                          struct journal_filter filter)
{
    const struct log_facts facts = component_log_facts(run->world, entry.id, entry.line);
    if (entry.id == run->machine || facts.source >= LOG_SOURCE_SYSTEMD)
        return !filter.warnings_only || facts.severity >= SEVERITY_WARN;

    /* nginx writes to error.log, and only its configuration errors also go to standard error. */
    return !filter.warnings_only &&
           (facts.source != LOG_SOURCE_NGINX || facts.severity == SEVERITY_EMERG);
}

size_t shell_append_journal(const struct shell_run *run, uint32_t unit, uint64_t max_lines,
                            struct journal_filter journal_filter)
{
    struct entry newest[JOURNAL_LINES + 1]; /* Newest first. */
    struct log_line line;
    size_t count = 0;
    max_lines = max_lines < JOURNAL_LINES ? max_lines : JOURNAL_LINES;
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        if (unit != 0 ? id != unit : component_at(run->world, id)->machine != run->machine)
            continue;
        for (uint32_t i = 0; component_log_line(run->world, id, i / 2, &line); i++) {
            const struct entry entry = {i % 2 ? line.last_ns : line.time_ns, id, i / 2, i % 2};
            if ((entry.is_repeat && line.again == 0) || entry.time_ns < journal_filter.since_ns ||
                !is_in_journal(run, entry, journal_filter))
                continue;
            count = insert_journal_entry(newest, count, max_lines, entry);
        }
        const struct component *service = component_at(run->world, id);
        if (journal_filter.warnings_only || service->life == 0 ||
            !is_process_on_machine(run->world, id, run->machine))
            continue;
        uint32_t end = service->up ? LINE_STARTED : has_failed(service) ? LINE_RESULT : LINE_EXITED;
        for (uint32_t i = LINE_STARTED; i <= end; i++) {
            uint64_t at_ns = i == LINE_STARTED ? service->restart.started_ns : service->stopped_ns;
            if (at_ns >= journal_filter.since_ns)
                count = insert_journal_entry(newest, count, max_lines,
                                             (struct entry){at_ns, id, i, false});
        }
    }
    for (size_t i = count; i > 0; i--)
        append_journal_entry(run, newest[i - 1]);
    return count;
}

/* Parses a time as in systemd.time(7): "10 min ago", "-1h", "today", "00:04" or "2026-01-01
 * 00:04:30". */
static bool parse_since(const char *value, uint64_t now_ns, uint64_t *since_ns)
{
    const uint64_t day_ns = 86400 * SECOND_NS;
    const char *clock = strchr(value, ':') && strchr(value, ' ') ? strchr(value, ' ') + 1 : value;
    char word[24];
    uint64_t number;
    *since_ns = str_equals(value, "yesterday") ? 0 : now_ns / day_ns * day_ns;
    if (shell_is_one_of(value, "today yesterday"))
        return true;
    for (uint64_t unit_s = 3600; strchr(value, ':') && unit_s != 0; unit_s /= 60) {
        text_add_bytes(&TEXT(word), clock, strcspn(clock, ":"));
        if (!shell_parse_number(word, 59, &number))
            return false;
        *since_ns += number * unit_s * SECOND_NS;
        if (*(clock += strcspn(clock, ":")) == 0)
            return true;
        clock++;
    }
    const char *at = value + (*value == '-');
    size_t digits = strspn(at, "0123456789");
    text_add_bytes(&TEXT(word), at, digits);
    if (!shell_parse_number(word, 100000, &number))
        return false;
    at += digits + (at[digits] == ' ');
    text_add_bytes(&TEXT(word), at, strcspn(at, " "));
    uint64_t unit_s = shell_is_one_of(word, "s sec second seconds")   ? 1
                      : shell_is_one_of(word, "m min minute minutes") ? 60
                      : shell_is_one_of(word, "h hr hour hours")      ? 3600
                      : shell_is_one_of(word, "d day days")           ? 86400
                                                                      : 0;
    uint64_t age_ns = number * unit_s * SECOND_NS;
    *since_ns = age_ns < now_ns ? now_ns - age_ns : 0;
    return unit_s != 0 && str_equals(at + strcspn(at, " "), *value == '-' ? "" : " ago");
}

bool shell_journalctl(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "u:n:S:p:fexkblP",
                             "since=S priority=p unit=u lines=n follow=f no-pager=P dmesg=k",
                             &options) ||
        options.operand_count != 0)
        return false;
    uint64_t lines = options.values['f'] ? 10 : JOURNAL_LINES;
    uint32_t unit = options.values['u']   ? service_find_unit(run, options.values['u'])
                    : options.values['k'] ? run->machine
                                          : 0;
    if (!shell_parse_number(options.values['n'], UINT32_MAX, &lines))
        return false;
    struct journal_filter journal_filter = {
        0, options.values['p'] && !shell_is_one_of(options.values['p'], "info debug 6 7")};
    if (options.values['S'] &&
        !parse_since(options.values['S'], run->world->now_ns, &journal_filter.since_ns))
        SAY(run->text, "Failed to parse timestamp: {}\n", W(options.values['S']));
    else if (unit == run->machine && !journal_filter.warnings_only && !options.values['n'] &&
             journal_filter.since_ns <= booted_ns(run->world, unit)) {
        shell_append_boot_journal(run, journal_filter.since_ns);
        shell_append_journal(run, unit, lines,
                             (struct journal_filter){booted_ns(run->world, unit), false});
    } else if ((options.values['u'] && unit == 0) ||
               shell_append_journal(run, unit, lines, journal_filter) == 0)
        text_add(run->text, "-- No entries --\n");
    return true;
}
