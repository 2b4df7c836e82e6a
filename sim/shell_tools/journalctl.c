/* Implements the journal and journalctl of systemd 252. */
#include "sim/shell_tools/services.h"

#include "sim/engine/minmax.h"

#define JOURNAL_ENTRIES     256u
#define JOURNAL_ENTRY_BYTES 8192u /* A stack trace is one entry. */

struct journal_entry {
    uint64_t time_ns;
    uint32_t id, index; /* The index counts the component's log lines or its events. */
    uint32_t position;  /* This orders the lines and events of one instant. */
    bool is_event;
    bool is_repeat; /* The entry represents the line's repeats, at the time of the last one. */
};

struct journal {
    const struct shell_run *run;
    uint32_t unit; /* 0 selects all components on the machine. */
    int64_t since_ns, until_ns;
    enum log_severity min_severity;
    bool omits_prefix;                                 /* -o cat */
    bool is_reversed;                                  /* -r */
    struct journal_entry entries[JOURNAL_ENTRIES + 1]; /* The newest comes first. */
    size_t count;
};

static bool journal_is_before(struct journal_entry a, struct journal_entry b)
{
    if (a.time_ns != b.time_ns)
        return a.time_ns < b.time_ns;
    if (a.id != b.id)
        return a.id < b.id;
    if (a.position != b.position)
        return a.position < b.position;
    return a.is_event ? a.index < b.index : b.is_repeat;
}

static void journal_insert(struct journal *journal, struct journal_entry entry,
                           enum log_severity severity)
{
    if ((int64_t)entry.time_ns < journal->since_ns || (int64_t)entry.time_ns > journal->until_ns ||
        severity < journal->min_severity)
        return;

    size_t at = journal->count;
    for (; at > 0 && journal_is_before(journal->entries[at - 1], entry); at--)
        journal->entries[at] = journal->entries[at - 1];
    journal->entries[at] = entry;
    journal->count += journal->count < JOURNAL_ENTRIES;
}

static void journal_collect_lines(struct journal *journal, uint32_t id)
{
    const struct world *world = journal->run->world;
    struct log_line line;
    uint64_t instant_ns = 0;
    for (uint32_t i = 0, first_of_instant = 0; component_log_line(world, id, i, &line); i++) {
        if (line.time_ns != instant_ns)
            first_of_instant = i;
        instant_ns = line.time_ns;

        struct log_facts facts = component_log_facts(world, id, i);
        /* nginx writes to error.log, and only its configuration errors go to standard error. */
        if (facts.source == LOG_SOURCE_UNIT_EVENT ||
            (facts.source == LOG_SOURCE_NGINX && facts.severity != SEVERITY_EMERG))
            continue;

        /* The journal gives all of a service's own output the priority info. */
        if (id != journal->run->machine && facts.source < LOG_SOURCE_SYSTEMD)
            facts.severity = SEVERITY_INFO;
        struct journal_entry entry = {line.time_ns, id,   i, 2 * (i - first_of_instant) + 1,
                                      false,        false};
        journal_insert(journal, entry, facts.severity);
        entry.time_ns = line.last_ns;
        entry.is_repeat = true;
        if (line.again != 0)
            journal_insert(journal, entry, facts.severity);
    }
}

static void journal_collect(struct journal *journal)
{
    const struct shell_run *run = journal->run;
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        if (component_at(run->world, id)->machine != run->machine ||
            (journal->unit != 0 && id != journal->unit))
            continue;
        journal_collect_lines(journal, id);
        if (!is_process_on_machine(run->world, id, run->machine))
            continue;

        struct unit_event events[UNIT_EVENTS_MAX];
        const uint32_t count = unit_events_read(run->world, id, events);
        for (uint32_t i = 0; i < count; i++) {
            const struct journal_entry entry = {
                events[i].time_ns, id, i, 2 * (uint32_t)events[i].lines_before, true, false};
            journal_insert(journal, entry, unit_event_severity(&events[i]));
        }
    }
}

/* Appends the entry's lines to `message`, and the name of their writer to `writer`. */
static void journal_render(const struct shell_run *run, struct journal_entry entry,
                           struct text *writer, struct text *message)
{
    const struct world *world = run->world;
    if (entry.is_event) {
        text_add(writer, "systemd[1]");
        unit_append_messages(message, world, entry.id, entry.index);
        return;
    }

    struct log_line line;
    component_log_line(world, entry.id, entry.index, &line);
    const struct log_facts facts = component_log_facts(world, entry.id, entry.index);
    const uint64_t repeats = entry.is_repeat && line.again > 1 ? line.again : 0;
    if (entry.id == run->machine)
        text_add(writer, "kernel");
    else if (facts.source >= LOG_SOURCE_SYSTEMD)
        text_add(writer, "systemd[1]");
    else
        text_printf(writer, "%s[%u]", component_process_name(world, entry.id), facts.pid);

    const unsigned kind = component_at(world, entry.id)->kind;
    if (facts.source == LOG_SOURCE_SYSTEMD)
        text_printf(message, "%s.service: %s\n", service_unit_name(world, entry.id),
                    facts.console_text);
    else if (facts.source == LOG_SOURCE_NGINX || facts.source == LOG_SOURCE_BARE ||
             (facts.source == LOG_SOURCE_PROCESS &&
              (kind == KIND_SERVER || kind == KIND_WORKER || kind == KIND_CLIENT)))
        shell_append_log_line(world, entry.id, message, entry.time_ns, repeats, &facts);
    else if (repeats != 0)
        SAY(message, "message repeated {} times: [ {}]\n", N(repeats), W(line.words));
    else
        text_printf(message, "%s\n", line.words);
}

static void journal_append_line(const struct journal *journal, size_t index, const char *writer,
                                const char *line)
{
    const struct shell_run *run = journal->run;
    if (!journal->omits_prefix) {
        shell_append_date(run->text, "%b %d %H:%M:%S ", journal->entries[index].time_ns);
        text_printf(run->text, "%s %s: ", component_at(run->world, run->machine)->name, writer);
    }
    text_printf(run->text, "%.*s\n", (int)strcspn(line, "\n"), line);
}

/* Appends at most the entry's last `max_lines` lines, and returns how many it has. The journal
 * drops empty lines, and stores each other line by itself, so -r reverses them too. */
static uint64_t journal_append_entry(const struct journal *journal, size_t index,
                                     uint64_t max_lines)
{
    char writer[NAME_BYTES + 16], message[JOURNAL_ENTRY_BYTES];
    journal_render(journal->run, journal->entries[index], &TEXT_CLEARED(writer),
                   &TEXT_CLEARED(message));

    uint16_t starts[JOURNAL_ENTRY_BYTES / 2];
    uint64_t count = 0;
    for (const char *at = message; *(at += strspn(at, "\n")) != 0; at += strcspn(at, "\n"))
        starts[count++] = (uint16_t)(at - message);

    const uint64_t shown = min_u64(count, max_lines);
    for (uint64_t i = 0; i < shown; i++) {
        const uint64_t line = journal->is_reversed ? count - 1 - i : count - shown + i;
        journal_append_line(journal, index, writer, message + starts[line]);
    }
    return count;
}

/* Appends the last lines of the newest `max_entries` entries. */
static void journal_append_tail(const struct journal *journal, size_t max_entries,
                                uint64_t max_lines)
{
    size_t count = 0;
    uint64_t oldest_lines = 0;
    for (uint64_t left = max_lines; count < max_entries && left != 0; count++) {
        oldest_lines = min_u64(left, journal_append_entry(journal, count, 0));
        left -= oldest_lines;
    }

    for (size_t i = 0; i < count; i++) {
        const size_t index = journal->is_reversed ? i : count - 1 - i;
        journal_append_entry(journal, index, index + 1 == count ? oldest_lines : UINT64_MAX);
    }
}

/* The real command shows only the last lines, in which a new process soon hides why systemd has
 * restarted it. Here the lines of that restart stay, and the newest lines fill the rest. */
void journal_append_status_lines(const struct shell_run *run, uint32_t unit, uint64_t max_lines)
{
    struct journal journal = {.run = run, .unit = unit, .until_ns = INT64_MAX};
    struct unit_event events[UNIT_EVENTS_MAX];
    const uint32_t count = unit_events_read(run->world, unit, events);
    journal_collect(&journal);

    uint32_t start = count;
    while (start > 0 && events[--start].type != UNIT_STARTED)
        continue;
    if (start < 2 || events[start - 1].type != UNIT_RESTART_SCHEDULED) {
        journal_append_tail(&journal, journal.count, max_lines);
        return;
    }

    /* A process that is down again has its own exit in the last lines. */
    uint32_t first = start - 1;
    while (component_at(run->world, unit)->up && first > 0 &&
           events[first - 1].type != UNIT_STARTED)
        first--;
    size_t newer = journal.count;
    for (size_t i = journal.count; i-- > 0;) {
        const struct journal_entry *entry = &journal.entries[i];
        if (!entry->is_event || entry->index < first || entry->index > start)
            continue;
        max_lines -= min_u64(max_lines, journal_append_entry(&journal, i, max_lines));
        newer = i;
    }
    journal_append_tail(&journal, newer, max_lines);
}

static bool journal_parse_priority(const char *word, enum log_severity *severity)
{
    static const char *const names[] = {
        [SEVERITY_INFO] = "info 6 debug 7", [SEVERITY_NOTICE] = "notice 5",
        [SEVERITY_WARN] = "warning warn 4", [SEVERITY_ERROR] = "err error 3",
        [SEVERITY_CRIT] = "crit 2",         [SEVERITY_ALERT] = "alert 1",
        [SEVERITY_EMERG] = "emerg 0"};
    /* Of a range such as emerg..err, only the less severe end matters in practice. */
    if (strstr(word, "..") != NULL)
        word = strstr(word, "..") + 2;
    for (*severity = SEVERITY_INFO; *severity < SEVERITY_EMERG; ++*severity)
        if (key_listed(word, names[*severity]))
            return true;
    return key_listed(word, names[SEVERITY_EMERG]);
}

static bool journal_parse_time(const struct shell_run *run, const char *word, int64_t *time_ns)
{
    if (word == NULL || calendar_parse(word, run->world->now_ns, true, time_ns))
        return true;
    text_printf(run->text, "Failed to parse timestamp: %s\n", word);
    error_exit(run->error, 1);
    return false;
}

bool shell_journalctl(const struct shell_run *run)
{
    struct shell_options options;
    struct journal journal = {.run = run, .until_ns = INT64_MAX};
    const char *const *flags = options.values;
    if (!shell_parse_options(run->words, "u:n:S:U:p:o:fexkblrqaP",
                             "since=S until=U priority=p unit=u lines=n follow=f no-pager=P "
                             "dmesg=k reverse=r output=o boot=b full=l pager-end=e",
                             &options) ||
        options.operand_count != 0)
        return false;

    uint64_t lines = flags['f'] ? 10 : UINT64_MAX;
    if (!shell_parse_number(flags['n'], UINT32_MAX, &lines) ||
        (flags['p'] && !journal_parse_priority(flags['p'], &journal.min_severity)) ||
        (flags['o'] && !key_listed(flags['o'], "short cat")))
        return false;
    if (!journal_parse_time(run, flags['S'], &journal.since_ns) ||
        !journal_parse_time(run, flags['U'], &journal.until_ns))
        return true;
    journal.is_reversed = flags['r'] != NULL;
    journal.omits_prefix = flags['o'] && str_equals(flags['o'], "cat");
    if (flags['u'])
        journal.unit = service_find_unit(run, flags['u']);
    else if (flags['k'])
        journal.unit = run->machine;

    const int64_t boot_ns = (int64_t)booted_ns(run->world, run->machine);
    const bool shows_boot = journal.unit == run->machine && journal.min_severity == SEVERITY_INFO &&
                            !flags['n'] && !flags['r'] && journal.since_ns <= boot_ns;
    if (shows_boot) {
        shell_append_boot_journal(run);
        journal.since_ns = boot_ns;
    }
    if (!flags['u'] || journal.unit != 0)
        journal_collect(&journal);
    journal_append_tail(&journal, journal.count, lines);
    if (journal.count == 0 && !shows_boot)
        text_add(run->text, "-- No entries --\n");
    return true;
}
