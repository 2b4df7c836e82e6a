/* Implements top, pgrep, w and uptime of procps 4.0, and the JDK's jps. */
#include "sim/shell_tools/internal.h"

#include "sim/shell_tools/programs.h"

static void append_uptime(const struct world *world, uint32_t machine, struct text *text)
{
    const struct load_average load = machine_load(world, machine);
    uint64_t up_min = (world->now_ns - booted_ns(world, machine)) / (60 * SECOND_NS);
    shell_append_date(text, "%H:%M:%S up ", world->now_ns);
    if (up_min >= 1440)
        SAY(text, up_min < 2880 ? "{} day, " : "{} days, ", N(up_min / 1440));
    if (up_min % 1440 >= 60)
        SAY(text, "{2}:{02}", N(up_min / 60 % 24), N(up_min % 60));
    else
        SAY(text, "{} min", N(up_min % 60));
    text_add(text, ",  1 user,  load average: ");
    for (unsigned i = 0; i < 3; i++)
        SAY(text, i < 2 ? "{.2}, " : "{.2}\n", N((load.average[i] * 100 + 1024) / 2048));
}

bool shell_uptime(const struct shell_run *run)
{
    if (run->words->count != 1)
        return false;
    text_add_char(run->text, ' ');
    append_uptime(run->world, run->machine, run->text);
    return true;
}

bool shell_w(const struct shell_run *run)
{
    if (!shell_uptime(run))
        return false;
    text_add(run->text, "USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n");
    shell_append_date(run->text,
                      "root     pts/0    10.0.0.254       %H:%M    0.00s  0.00s  0.00s w\n",
                      run->world->now_ns);
    return true;
}

struct tasks {
    uint64_t total, running, stopped, last_pid;
};

static struct tasks count_tasks(const struct shell_run *run)
{
    struct tasks tasks = {0};
    struct process process;
    for (uint32_t cursor = 0; shell_process_next(run, &cursor, &process);) {
        tasks.total++;
        tasks.running += *process.state == 'R';
        tasks.stopped += *process.state == 'T';
        tasks.last_pid = process.pid > tasks.last_pid ? process.pid : tasks.last_pid;
    }
    return tasks;
}

void shell_append_loadavg(const struct shell_run *run)
{
    const struct load_average load = machine_load(run->world, run->machine);
    const struct tasks tasks = count_tasks(run);
    for (unsigned i = 0; i < 3; i++)
        SAY(run->text, "{.2} ", N((load.average[i] * 100 + 1024) / 2048));
    SAY(run->text, "{}/{} {}\n", N(tasks.running), N(tasks.total), N(tasks.last_pid));
}

bool shell_pgrep(const struct shell_run *run)
{
    struct shell_options options;
    uint64_t count = 0;
    if (!shell_parse_options(run->words, "alfcx", "", &options) || options.operand_count != 1)
        return false;
    for (struct process process = {0};
         shell_process_after(run, (struct process_order){0}, &process);) {
        const char *name = options.values['f'] ? process.command_line : process.name;
        if (process.app_name != NULL && !shell_contains_any(name, options.operands[0]))
            name = process.app_name;
        if (str_equals(process.state, "R+") /* pgrep itself */ ||
            !(options.values['x'] ? str_equals(name, options.operands[0])
                                  : shell_contains_any(name, options.operands[0])))
            continue;
        count++;
        if (!options.values['c'])
            SAY(run->text, options.values['a'] || options.values['l'] ? "{} {}\n" : "{}\n",
                N(process.pid), W(options.values['a'] ? process.command_line : process.name));
    }
    if (options.values['c'])
        SAY(run->text, "{}\n", N(count));
    run->error->exit_status = count == 0;
    return true;
}

/* jps prints a jar's name, and with -v the options that precede it on the command line. */
static void jps_append_row(const struct shell_run *run, uint32_t id,
                           const struct shell_options *options)
{
    text_printf(run->text, "%u ", component_pid(run->world, id));
    shell_append_jar(run->text, run->world, id, options->values['l'] != NULL);
    if (options->values['v'])
        shell_append_java_options(run->text, run->world, id);
    text_add_char(run->text, '\n');
}

bool shell_jps(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "lvm", "", &options) || options.operand_count != 0)
        return false;

    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_SERVER)) != 0;)
        if (is_process_on_machine(run->world, id, run->machine) &&
            component_at(run->world, id)->up && shell_is_java_app(run->world, id))
            jps_append_row(run, id, &options);
    text_printf(run->text, "%u %s\n", shell_login_pid(run->world, run->machine) + 2,
                options.values['l'] ? "jdk.jcmd/sun.tools.jps.Jps" : "Jps");
    return true;
}

/* Appends a size in KiB, or in GiB with the suffix g if it is too long for its column. */
static void append_top_size(struct text *text, bool wide, uint64_t bytes)
{
    if (bytes >> 10 < (wide ? 10000000 : 1000000))
        SAY(text, wide ? "{7} " : "{6} ", N(bytes >> 10));
    else
        SAY(text, wide ? "{6.1}g " : "{5.1}g ", N(bytes / 1024 * 10 / MIB));
}

static void append_top_row(const struct shell_run *run, const struct process *process,
                           bool full_command)
{
    uint64_t hundredths = process->cpu_ns / (10 * MS_NS);
    const char state[] = {*process->state, 0};
    SAY(run->text, "{5} {-8}  20   0 ", N(process->pid), W(process->user));
    append_top_size(run->text, true, process->virtual_kib << 10);
    append_top_size(run->text, false, process->resident_kib << 10);
    SAY(run->text, "     0 {} {5.1} {5.1} {3}:{02}.{02} {}\n", W(state), N(process->cpu_tenths),
        N(shell_memory_tenths(run, process)), N(hundredths / 6000), N(hundredths / 100 % 60),
        N(hundredths % 100), W(full_command ? process->command_line : process->name));
}

bool shell_top(const struct shell_run *run)
{
    const struct world *world = run->world;
    const struct ram ram = shell_ram_usage(world, run->machine);
    const struct cpu_shares cpu = shell_cpu_usage(world, run->machine);
    const struct tasks tasks = count_tasks(run);
    struct shell_options options;
    uint64_t pid_filter = 0;
    if (!shell_parse_options(run->words, "bcn:d:o:p:", "", &options) ||
        options.operand_count != 0 ||
        !shell_parse_number(options.values['p'], UINT32_MAX, &pid_filter))
        return false;
    bool by_memory = options.values['o'] && shell_contains_any(options.values['o'], "MEM|RES|VIRT");
    text_add(run->text, "top - ");
    append_uptime(world, run->machine, run->text);
    SAY(run->text,
        "Tasks:{4} total,{4} running,{4} sleeping,{4} stopped,   0 zombie\n"
        "%Cpu(s):{5.1} us,  0.0 sy,  0.0 ni,{5.1} id,  0.0 wa,  0.0 hi,  0.0 si,{5.1} st \n"
        "MiB Mem :{9.1} total,{9.1} free,{9.1} used,{9.1} buff/cache     \n"
        "MiB Swap:      0.0 total,      0.0 free,      0.0 used.{9.1} avail Mem \n\n"
        "  PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n",
        N(tasks.total), N(tasks.running), N(tasks.total - tasks.running - tasks.stopped),
        N(tasks.stopped), N(cpu.user), N(cpu.idle), N(cpu.stolen), N(ram.total * 10 / MIB),
        N(ram.free * 10 / MIB), N(ram.used * 10 / MIB), N(ram.cache * 10 / MIB),
        N((ram.total - ram.used) * 10 / MIB));
    const struct process_order order = {by_memory ? BY_MEMORY : BY_CPU, true};
    for (struct process process = {0}; shell_process_after(run, order, &process);)
        if (pid_filter == 0 || pid_filter == process.pid)
            append_top_row(run, &process, options.values['c'] != NULL);
    return true;
}
