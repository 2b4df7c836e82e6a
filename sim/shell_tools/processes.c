/* Implements pgrep, w and uptime of procps 4.0, and the JDK's jps. */
#include "sim/shell_tools/internal.h"

#include "sim/shell_tools/programs.h"

void shell_append_uptime(const struct world *world, uint32_t machine, struct text *text)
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
    shell_append_uptime(run->world, run->machine, run->text);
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

void shell_count_task(struct tasks *tasks, const struct process *process)
{
    tasks->total++;
    tasks->running += *process->state == 'R';
    tasks->stopped += *process->state == 'T';
    tasks->last_pid = process->pid > tasks->last_pid ? process->pid : tasks->last_pid;
}

void shell_append_loadavg(const struct shell_run *run)
{
    const struct load_average load = machine_load(run->world, run->machine);
    struct tasks tasks = {0};
    struct process process;
    for (uint32_t cursor = 0; shell_process_next(run, &cursor, &process);)
        shell_count_task(&tasks, &process);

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
