/* The processes of a machine: top, ps and uptime of procps 4.0. */
#include "sim/tools/inside.h"

#include "sim/machine/cpu_use.h"

/* Of one core, over the last whole second, in tenths of a percent. */
static uint64_t cpu_tenths(const struct world *world, uint32_t id)
{
    return process_cpu(world, id) / (PERCENT_ONE / 10);
}

static uint64_t memory_tenths(const struct world *world, uint32_t id)
{
    uint64_t ram = parameter_get(world, component_at(world, id)->machine, MACHINE_RAM);
    return memory_of(world, id) / 1024 * 1000 / (ram / 1024);
}

static bool runs_on(const struct world *world, uint32_t id, uint32_t machine)
{
    return lives_on(world, id, machine) && component_at(world, id)->up;
}

static const char *process_state(const struct world *world, uint32_t id)
{
    return component_at(world, id)->paused ? "T" : cpu_tenths(world, id) >= 500 ? "R" : "S";
}

static void uptime_add(const struct world *world, uint32_t machine, struct text *text)
{
    const struct load_average load = machine_load(world, machine);
    uint64_t up_min = (world->now_ns - booted_ns(world, machine)) / (60 * SECOND_NS);
    shell_date(text, "%H:%M:%S up ", world->now_ns);
    if (up_min >= 1440)
        SAY(text, up_min < 2880 ? "{} day, " : "{} days, ", N(up_min / 1440));
    if (up_min % 1440 >= 60)
        SAY(text, "{2}:{02}", N(up_min / 60 % 24), N(up_min % 60));
    else
        SAY(text, "{} min", N(up_min % 60));
    text_add(text, ",  0 user,  load average: ");
    for (unsigned i = 0; i < 3; i++)
        SAY(text, i < 2 ? "{.2}, " : "{.2}\n", N((load.average[i] * 100 + 1024) / 2048));
}

bool shell_uptime(const struct shell_run *run)
{
    if (run->words->count != 1)
        return false;
    text_add_char(run->text, ' ');
    uptime_add(run->world, run->machine, run->text);
    return true;
}

bool shell_w(const struct shell_run *run)
{
    if (!shell_uptime(run))
        return false;
    text_add(run->text, "USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n");
    return true;
}

void shell_loadavg(const struct shell_run *run)
{
    const struct load_average load = machine_load(run->world, run->machine);
    uint64_t all = 1, running = 1, pid = 0; /* with who reads it */
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;)
        if (runs_on(run->world, id, run->machine)) {
            all++;
            running += *process_state(run->world, id) == 'R';
            pid = component_pid(run->world, id) > pid ? component_pid(run->world, id) : pid;
        }
    for (unsigned i = 0; i < 3; i++)
        SAY(run->text, "{.2} ", N((load.average[i] * 100 + 1024) / 2048));
    SAY(run->text, "{}/{} {}\n", N(running), N(all), N(pid + 1));
}

bool shell_pgrep(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_options_read(run->words, "alf", "", &options) || options.count != 1)
        return false;
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        if (!runs_on(run->world, id, run->machine) ||
            !strstr(component_program(run->world, id), options.rest[0]))
            continue;
        unsigned kind = component_at(run->world, id)->kind;
        SAY(run->text,
            options.of['a'] && (kind == KIND_STORE || kind == KIND_SENTINEL) ? "{} {} *:{}\n"
            : options.of['a'] || options.of['l']                             ? "{} {}\n"
                                                                             : "{}\n",
            N(component_pid(run->world, id)), W(component_program(run->world, id)),
            N(component_port(run->world, id)));
    }
    return true;
}

/* In KiB; what is too long for its column in g. */
static void top_size(struct text *text, bool wide, uint64_t bytes)
{
    if (bytes >> 10 < (wide ? 10000000 : 1000000))
        SAY(text, wide ? "{7} " : "{6} ", N(bytes >> 10));
    else
        SAY(text, wide ? "{6.1}g " : "{5.1}g ", N(bytes / 1024 * 10 / MIB));
}

static void top_row(const struct world *world, uint32_t id, struct text *text)
{
    uint64_t hundredths = component_at(world, id)->cpu_ns / (10 * MS_NS);
    SAY(text, "{5} root      20   0 ", N(component_pid(world, id)));
    top_size(text, true, memory_of(world, id));
    top_size(text, false, memory_of(world, id));
    SAY(text, "     0 {} {5.1} {5.1} {3}:{02}.{02} {}\n", W(process_state(world, id)),
        N(cpu_tenths(world, id)), N(memory_tenths(world, id)), N(hundredths / 6000),
        N(hundredths / 100 % 60), N(hundredths % 100), W(component_program(world, id)));
}

/* The one behind `last` in the order of top: who uses most CPU first; 0 ends. */
static uint32_t next_process(const struct world *world, uint32_t machine, uint32_t last)
{
    uint64_t last_cpu = last == 0 ? UINT64_MAX : cpu_tenths(world, last);
    uint32_t best = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        uint64_t cpu = cpu_tenths(world, id);
        bool behind = cpu < last_cpu || (cpu == last_cpu && id > last);
        if (runs_on(world, id, machine) && behind && (best == 0 || cpu > cpu_tenths(world, best)))
            best = id;
    }
    return best;
}

bool shell_top(const struct shell_run *run)
{
    const struct world *world = run->world;
    const struct ram ram = shell_ram(world, run->machine);
    const struct cpu_shares cpu = shell_cpu(world, run->machine);
    struct shell_options options;
    uint64_t all = 0, running = 0, stopped = 0;
    if (!shell_options_read(run->words, "bcn:", "", &options) || options.count != 0)
        return false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (runs_on(world, id, run->machine)) {
            all++;
            stopped += *process_state(world, id) == 'T';
            running += *process_state(world, id) == 'R';
        }
    text_add(run->text, "top - ");
    uptime_add(world, run->machine, run->text);
    SAY(run->text,
        "Tasks:{4} total,{4} running,{4} sleeping,{4} stopped,   0 zombie\n"
        "%Cpu(s):{5.1} us,  0.0 sy,  0.0 ni,{5.1} id,  0.0 wa,  0.0 hi,  0.0 si,{5.1} st \n"
        "MiB Mem :{9.1} total,{9.1} free,{9.1} used,{9.1} buff/cache     \n"
        "MiB Swap:      0.0 total,      0.0 free,      0.0 used.{9.1} avail Mem \n\n"
        "  PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n",
        N(all), N(running), N(all - running - stopped), N(stopped), N(cpu.user), N(cpu.idle),
        N(cpu.stolen), N(ram.total * 10 / MIB), N(ram.free * 10 / MIB), N(ram.used * 10 / MIB),
        N(ram.cache * 10 / MIB), N((ram.total - ram.used) * 10 / MIB));
    for (uint32_t id = 0; (id = next_process(world, run->machine, id)) != 0;)
        top_row(world, id, run->text);
    return true;
}

/* Its %CPU is not that of top: it is over all the time that the process has run. */
static uint64_t life_tenths(const struct world *world, uint32_t id)
{
    const struct component *process = component_at(world, id);
    uint64_t ran_ms = (world->now_ns - process->began_ns - process->out_ns) / MS_NS;
    return ran_ms == 0 ? 0 : process->cpu_ns / US_NS / ran_ms;
}

static void ps_row(const struct world *world, uint32_t id, bool full, struct text *text)
{
    const struct component *process = component_at(world, id);
    uint64_t seconds = process->cpu_ns / SECOND_NS, kib = memory_of(world, id) >> 10;
    uint64_t tenths = life_tenths(world, id);
    if (full)
        SAY(text, "root     {7}       1 {2} ", N(component_pid(world, id)), N(tenths / 10));
    else
        SAY(text, "root     {7} {4.1} {4.1} {6} {5} ?        {}l   ", N(component_pid(world, id)),
            N(tenths), N(memory_tenths(world, id)), N(kib), N(kib), W(process_state(world, id)));
    shell_date(text, "%H:%M ", process->restart.started_ns);
    if (full)
        SAY(text, "?        {02}:{02}:{02} ", N(seconds / 3600), N(seconds / 60 % 60),
            N(seconds % 60));
    else
        SAY(text, "{3}:{02} ", N(seconds / 60), N(seconds % 60));
    SAY(text, process->kind == KIND_STORE || process->kind == KIND_SENTINEL ? "{} *:{}\n" : "{}\n",
        W(component_program(world, id)), N(component_port(world, id)));
}

/* One column of ps -o; of the head with id 0.  False: it is not known. */
static bool ps_cell(const struct world *world, uint32_t id, const char *name, struct text *text)
{
    if (shell_among(name, "pid ppid")) {
        bool own = name[1] == 'i';
        SAY(text, "{7}",
            {id    ? NULL
             : own ? "PID"
                   : "PPID",
             id && own ? component_pid(world, id) : 1});
    } else if (shell_among(name, "rss vsz")) {
        SAY(text, "{6}",
            {id               ? NULL
             : name[0] == 'r' ? "RSS"
                              : "VSZ",
             id ? memory_of(world, id) >> 10 : 0});
    } else if (shell_among(name, "%cpu pcpu")) {
        SAY(text, "{4.1}", {id ? NULL : "%CPU", id ? life_tenths(world, id) : 0});
    } else if (shell_among(name, "%mem pmem")) {
        SAY(text, "{4.1}", {id ? NULL : "%MEM", id ? memory_tenths(world, id) : 0});
    } else if (is_word(name, "stat")) {
        SAY(text, id ? "{}l  " : "{}", W(id ? process_state(world, id) : "STAT"));
    } else if (is_word(name, "user")) {
        text_add(text, id ? "root    " : "USER    ");
    } else if (shell_among(name, "cmd comm args command")) {
        SAY(text, "{-15}",
            W(id                     ? component_program(world, id)
              : is_word(name, "cmd") ? "CMD"
                                     : "COMMAND"));
    } else {
        return false;
    }
    return true;
}

static bool ps_chosen(const struct shell_run *run, const char *list)
{
    uint32_t id = 0;
    do {
        for (const char *at = list; *at != 0; at += *at == ',') {
            char name[16];
            text_add_bytes(&TEXT(name), at, strcspn(at, ","));
            text_add(run->text, at == list ? "" : " ");
            if (!ps_cell(run->world, id, name, run->text))
                return false;
            at += strcspn(at, ",");
        }
        text_add_char(run->text, '\n');
    } while ((id = next_process(run->world, run->machine, id)) != 0);
    return true;
}

/* Who uses most CPU stands first, whatever --sort says. */
bool shell_ps(const struct shell_run *run)
{
    const char *how = command_word(run->words, 1);
    if (shell_among(how, "-eo axo -axo"))
        return ps_chosen(run, command_word(run->words, 2));
    bool full = how[0] == '-' && strchr(how, 'u') == NULL;
    if (how[strspn(how, "-auxwefA")] != 0 ||
        (run->words->count > 2 && strncmp(command_word(run->words, 2), "--sort", 6) != 0))
        return false;
    text_add(run->text,
             full ? "UID          PID    PPID  C STIME TTY          TIME CMD\n"
                  : "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n");
    for (uint32_t id = 0; (id = next_process(run->world, run->machine, id)) != 0;)
        ps_row(run->world, id, full, run->text);
    return true;
}
