/* Implements top of procps 4.0. With -H, a JVM has a row for each thread that jstack lists. */
#include "sim/shell_tools/internal.h"

#include "sim/engine/minmax.h"
#include "sim/server/jvm/threads.h"
#include "sim/shell_tools/programs.h"

#define TOP_CORE_TENTHS 1000u /* A thread runs on one core at a time. */
#define TOP_NAME_BYTES  16    /* The kernel keeps 15 characters of a thread's name. */

struct top_row {
    struct process process; /* Its `name` is not used, because a thread's name is temporary. */
    char name[NAME_BYTES];
};

/* A listing has no memory for its rows, so each pass over the tasks finds the next row. */
struct top_listing {
    const struct shell_run *run;
    uint64_t only_pid; /* 0 lists all processes. */
    bool shows_threads;
    struct process_order order;
    struct top_row last, next; /* A pid of 0 means no row. */
    struct process owner;      /* The process whose threads are being visited. */
    struct tasks tasks;
};

static void top_consider(struct top_listing *listing, const struct top_row *row)
{
    const struct process *last = &listing->last.process, *next = &listing->next.process;
    shell_count_task(&listing->tasks, &row->process);
    if (row->process.pid != 0 &&
        (last->pid == 0 || shell_process_is_before(last, &row->process, listing->order)) &&
        (next->pid == 0 || shell_process_is_before(&row->process, next, listing->order)))
        listing->next = *row;
}

static void top_consider_thread(void *user, const struct jvm_thread *thread)
{
    struct top_listing *listing = user;
    struct top_row row = {.process = listing->owner};
    text_printf(&TEXT(row.name), "%.*s", TOP_NAME_BYTES - 1, thread->name);
    row.process.pid = thread->tid;
    row.process.cpu_ns = thread->cpu_ns;
    row.process.cpu_tenths = min_u64(thread->cpu_share / (PERCENT_ONE / 10), TOP_CORE_TENTHS);
    if (*row.process.state != 'T')
        row.process.state = thread->is_runnable ? "R" : "S";
    top_consider(listing, &row);
}

/* The first thread of a JVM only launches the others, and waits for them. */
static void top_consider_process(struct top_listing *listing, const struct process *process)
{
    const struct world *world = listing->run->world;
    if (listing->shows_threads && process->component != 0 &&
        shell_is_java_app(world, process->component)) {
        listing->owner = *process;
        top_consider_thread(listing, &(struct jvm_thread){.name = "java", .tid = process->pid});
        threads_visit(world, process->component, top_consider_thread, listing);
        return;
    }

    struct top_row row = {.process = *process};
    text_add(&TEXT(row.name), process->name);
    top_consider(listing, &row);
}

static void top_advance(struct top_listing *listing)
{
    struct process process;
    listing->last = listing->next;
    listing->next.process.pid = 0;
    listing->tasks = (struct tasks){0};
    for (uint32_t cursor = 0; shell_process_next(listing->run, &cursor, &process);)
        if (listing->only_pid == 0 || listing->only_pid == process.pid)
            top_consider_process(listing, &process);
}

/* Appends a size in KiB, or in GiB with the suffix g if it is too long for its column. */
static void append_top_size(struct text *text, bool wide, uint64_t bytes)
{
    if (bytes >> 10 < (wide ? 10000000 : 1000000))
        SAY(text, wide ? "{7} " : "{6} ", N(bytes >> 10));
    else
        SAY(text, wide ? "{6.1}g " : "{5.1}g ", N(bytes / 1024 * 10 / MIB));
}

static void append_top_row(const struct shell_run *run, const struct top_row *row,
                           bool full_command)
{
    const struct process *process = &row->process;
    uint64_t hundredths = process->cpu_ns / (10 * MS_NS);
    const char state[] = {*process->state, 0};
    SAY(run->text, "{5} {-8}  20   0 ", N(process->pid), W(process->user));
    append_top_size(run->text, true, process->virtual_kib << 10);
    append_top_size(run->text, false, process->resident_kib << 10);
    SAY(run->text, "     0 {} {5.1} {5.1} {3}:{02}.{02} {}\n", W(state), N(process->cpu_tenths),
        N(shell_memory_tenths(run, process)), N(hundredths / 6000), N(hundredths / 100 % 60),
        N(hundredths % 100), W(full_command ? process->command_line : row->name));
}

static void top_append_summary(const struct top_listing *listing)
{
    const struct shell_run *run = listing->run;
    const struct ram ram = shell_ram_usage(run->world, run->machine);
    const struct cpu_shares cpu = shell_cpu_usage(run->world, run->machine);
    const struct tasks tasks = listing->tasks;

    text_add(run->text, "top - ");
    shell_append_uptime(run->world, run->machine, run->text);
    text_add(run->text, listing->shows_threads ? "Threads:" : "Tasks:");
    SAY(run->text,
        "{4} total,{4} running,{4} sleeping,{4} stopped,   0 zombie\n"
        "%Cpu(s):{5.1} us,  0.0 sy,  0.0 ni,{5.1} id,  0.0 wa,  0.0 hi,  0.0 si,{5.1} st \n"
        "MiB Mem :{9.1} total,{9.1} free,{9.1} used,{9.1} buff/cache     \n"
        "MiB Swap:      0.0 total,      0.0 free,      0.0 used.{9.1} avail Mem \n\n"
        "  PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n",
        N(tasks.total), N(tasks.running), N(tasks.total - tasks.running - tasks.stopped),
        N(tasks.stopped), N(cpu.user), N(cpu.idle), N(cpu.stolen), N(ram.total * 10 / MIB),
        N(ram.free * 10 / MIB), N(ram.used * 10 / MIB), N(ram.cache * 10 / MIB),
        N((ram.total - ram.used) * 10 / MIB));
}

bool shell_top(const struct shell_run *run)
{
    struct shell_options options;
    struct top_listing listing = {.run = run, .order = {BY_CPU, true}};
    if (!shell_parse_options(run->words, "bcHn:d:o:p:", "", &options) ||
        options.operand_count != 0 ||
        !shell_parse_number(options.values['p'], UINT32_MAX, &listing.only_pid))
        return false;
    listing.shows_threads = options.values['H'] != NULL;
    if (options.values['o'] && shell_contains_any(options.values['o'], "MEM|RES|VIRT"))
        listing.order.key = BY_MEMORY;

    top_advance(&listing);
    top_append_summary(&listing);
    for (; listing.next.process.pid != 0 && !run->text->cut; top_advance(&listing))
        append_top_row(run, &listing.next, options.values['c'] != NULL);
    return true;
}
