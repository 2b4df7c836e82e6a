/* Services and their logs: systemctl and journalctl of systemd 252, and dmesg. */
#include "sim/tools/inside.h"

#define JOURNAL_LINES 200u

/* The ring of the kernel begins with its boot. */
bool shell_dmesg(const struct shell_run *run)
{
    uint64_t boot_ns = booted_ns(run->world, run->machine);
    struct shell_options options;
    struct log_line line;
    if (!shell_options_read(run->words, "Tw", "ctime=T", &options) || options.count != 0)
        return false;
    for (uint32_t i = 0; component_log_line(run->world, run->machine, i, &line); i++)
        for (unsigned again = 0; line.time_ns >= boot_ns && again <= (line.again != 0); again++) {
            uint64_t at_ns = again ? line.last_ns : line.time_ns;
            if (options.of['T'])
                shell_date(run->text, "[%a %b %e %H:%M:%S %Y] ", at_ns);
            else
                SAY(run->text, "[{12.6}] ", N((at_ns - boot_ns) / US_NS));
            SAY(run->text, again ? "{} callbacks suppressed\n" : "{}\n",
                {again ? NULL : line.words, line.again});
        }
    return true;
}

/* --- the journal ------------------------------------------------------------------------------ */

struct entry {
    uint64_t time_ns;
    uint32_t id, line;
};

static bool is_before(struct entry a, struct entry b)
{
    return a.time_ns != b.time_ns ? a.time_ns < b.time_ns
           : a.id != b.id         ? a.id < b.id
                                  : a.line < b.line;
}

static void entry_add(const struct shell_run *run, struct entry entry)
{
    const struct world *world = run->world;
    struct log_line line;
    component_log_line(world, entry.id, entry.line, &line);
    shell_date(run->text, "%b %d %H:%M:%S ", line.time_ns);
    SAY(run->text, "{} ", W(component_at(world, run->machine)->name));
    if (entry.id == run->machine)
        text_add(run->text, "kernel: ");
    else if (strncmp(line.words, "systemd[1]: ", 12) != 0) /* earlier pids are not kept */
        SAY(run->text,
            line.time_ns < component_at(world, entry.id)->restart.started_ns ? "{}: " : "{}[{}]: ",
            W(component_program(world, entry.id)), N(component_pid(world, entry.id)));
    SAY(run->text, "{}\n", W(line.words));
}

/* The last lines of one part, or with 0 of all on the machine.  Returns how many. */
static size_t journal_add(const struct shell_run *run, uint32_t only, uint64_t most)
{
    struct entry last[JOURNAL_LINES + 1]; /* the newest first */
    struct log_line line;
    size_t count = 0;
    most = most < JOURNAL_LINES ? most : JOURNAL_LINES;
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        if (only != 0 ? id != only : component_at(run->world, id)->machine != run->machine)
            continue;
        for (uint32_t i = 0; component_log_line(run->world, id, i, &line); i++) {
            const struct entry entry = {line.time_ns, id, i};
            size_t at = count;
            for (; at > 0 && is_before(last[at - 1], entry); at--)
                last[at] = last[at - 1];
            last[at] = entry;
            count += count < most;
        }
    }
    for (size_t i = count; i > 0; i--)
        entry_add(run, last[i - 1]);
    return count;
}

bool shell_journalctl(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_options_read(run->words, "u:n:fexkblP", "unit=u lines=n follow=f no-pager=P dmesg=k",
                            &options) ||
        options.count != 0)
        return false;
    uint64_t lines = options.of['f'] ? 10 : JOURNAL_LINES;
    uint32_t only = options.of['u']   ? shell_service(run->world, run->machine, options.of['u'])
                    : options.of['k'] ? run->machine
                                      : 0;
    if (!shell_number(options.of['n'], UINT32_MAX, &lines))
        return false;
    if ((options.of['u'] && only == 0) || journal_add(run, only, lines) == 0)
        text_add(run->text, "-- No entries --\n");
    return true;
}

/* --- systemctl -------------------------------------------------------------------------------- */

enum unit_state { SERVICE_RUNS, SERVICE_WAITS, SERVICE_FAILED, SERVICE_DEAD };
static const struct {
    const char *sign, *active, *detail;
} states[] = {{"●", "active", " (running)"},
              {"●", "activating", " (auto-restart)"},
              {"×", "failed", ""},
              {"○", "inactive", " (dead)"}};

static enum unit_state unit_state(const struct world *world, uint32_t id)
{
    const struct component *part = component_at(world, id);
    return part->up                                             ? SERVICE_RUNS
           : restart_is_waiting(world, id)                      ? SERVICE_WAITS
           : part->restart.by_hand || part->restart.exited == 1 ? SERVICE_DEAD
           : part->life == 0                                    ? SERVICE_DEAD
                                                                : SERVICE_FAILED;
}

static void since_add(struct text *text, uint64_t since_ns, uint64_t now_ns)
{
    uint64_t ms = (now_ns - since_ns) / MS_NS, seconds = ms / 1000;
    shell_date(text, " since %a %Y-%m-%d %H:%M:%S UTC; ", since_ns);
    if (seconds >= 3600)
        SAY(text, seconds >= 6 * 3600ull ? "{}h" : "{}h {}min", N(seconds / 3600),
            N(seconds / 60 % 60));
    else if (seconds >= 60)
        SAY(text, seconds >= 300 ? "{}min" : "{}min {}s", N(seconds / 60), N(seconds % 60));
    else
        SAY(text, seconds != 0 ? "{}s" : "{}ms", N(seconds != 0 ? seconds : ms));
    text_add(text, " ago\n");
}

static void status_add(const struct shell_run *run, uint32_t id)
{
    const struct world *world = run->world;
    const struct component *part = component_at(world, id);
    enum unit_state state = unit_state(world, id);
    unsigned exited = part->restart.exited;
    struct log_line line;
    SAY(run->text,
        "{} {}.service\n     Loaded: loaded (/etc/systemd/system/{}.service; static)\n"
        "     Active: {}{}",
        W(states[state].sign), W(part->name), W(part->name), W(states[state].active),
        W(states[state].detail));
    if ((state == SERVICE_WAITS || state == SERVICE_FAILED) && exited != 1)
        SAY(run->text, " (Result: {})", W(exited != 0 ? "exit-code" : "signal"));
    since_add(run->text, part->up ? part->restart.started_ns : part->stopped_ns, world->now_ns);
    SAY(run->text, "   Main PID: {} ", N(component_pid(world, id)));
    if (part->up)
        SAY(run->text,
            "({})\n     Memory: {.1}M\n     CGroup: /system.slice/{}.service\n"
            "             └─{} {}\n",
            W(component_program(world, id)), N(memory_of(world, id) * 10 / MIB), W(part->name),
            N(component_pid(world, id)), W(component_program(world, id)));
    else if (exited != 0)
        SAY(run->text, "(code=exited, status={}{})\n", N(exited - 1),
            W(exited == 1   ? "/SUCCESS"
              : exited == 2 ? "/FAILURE"
                            : ""));
    else
        SAY(run->text, "(code=killed, signal={})\n", W(state == SERVICE_DEAD ? "TERM" : "KILL"));
    if (component_log_line(world, id, 0, &line))
        text_add_char(run->text, '\n');
    journal_add(run, id, 10);
}

bool shell_systemctl(const struct shell_run *run)
{
    struct shell_options options;
    char line[sizeof run->error->arguments[0]];
    if (!shell_options_read(run->words, "lP", "full=l no-pager=P", &options) || options.count < 2)
        return false;
    const char *verb = options.rest[0];
    if (shell_among(verb, "start stop restart kill")) {
        uint32_t id = shell_service(run->world, run->machine, options.rest[1]);
        SAY(&TEXT(line), "{} {}", W(verb), W(id ? component_at(run->world, id)->name : "NAME"));
        return error_set(run->error, ERROR_TOOL_ONLY_LOOKS, 0, line, NULL, NULL, NULL);
    }
    if (!shell_among(verb, "status is-active is-failed"))
        return false;
    for (unsigned i = 1; i < options.count; i++) {
        const char *name = options.rest[i];
        uint32_t id = shell_service(run->world, run->machine, name);
        if (!is_word(verb, "status"))
            SAY(run->text, "{}\n",
                W(states[id ? unit_state(run->world, id) : SERVICE_DEAD].active));
        else if (id == 0)
            SAY(run->text, "Unit {}{} could not be found.\n", W(name),
                W(strstr(name, ".service") ? "" : ".service"));
        else
            status_add(run, id);
    }
    return true;
}
