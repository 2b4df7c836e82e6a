/*
 * Implements the tools that show a machine's resource usage: free and vmstat of procps 4.0, df, and
 * iostat of sysstat 12.
 */
#include "sim/shell_tools/internal.h"

#include "sim/engine/minmax.h"
#include "sim/machine/cpu_use.h"
#include "sim/shell_tools/file_tree.h"

struct generated_files {
    struct file_tree tree;
    uint64_t bytes;
};

static void generated_files_add(void *user, const struct tree_entry *entry)
{
    struct generated_files *files = user;
    const struct file_size size = file_tree_measure(files->tree, entry);
    if ((entry->source != TREE_DISK && entry->source != TREE_FILLER) ||
        tree_entry_is_directory(entry))
        files->bytes += size.allocated;
    else if (size.allocated > size.bytes)
        files->bytes += size.allocated - size.bytes;
}

/* Returns the space that du counts but the simulated disk does not: jars, logs, directories and the
 * rest of each last block. */
static uint64_t generated_files_bytes(const struct world *world, uint32_t machine)
{
    struct generated_files files = {{world, machine}, 0};
    file_tree_visit(files.tree, NULL, generated_files_add, &files);
    return files.bytes;
}

/* The page cache holds the data that was read or written, up to the memory that processes leave
 * free. */
struct ram shell_ram_usage(const struct world *world, uint32_t machine)
{
    struct ram ram = {.total = parameter_get(world, machine, MACHINE_RAM),
                      .used = memory_used(world, machine)};
    if (ram.used > ram.total)
        ram.used = ram.total;
    /* Fixed sizes never fill the machine, so it is full only when the simulated memory is. */
    uint64_t fixed = shell_fixed_memory(world, machine), half = (ram.total - ram.used) / 2;
    ram.used += fixed < half ? fixed : half;
    ram.cache = generated_files_bytes(world, machine);
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;)
        ram.cache += file_at(world, file)->length - file_cold(world, file);
    if (ram.cache > ram.total - ram.used)
        ram.cache = ram.total - ram.used;
    ram.free = ram.total - ram.used - ram.cache;
    return ram;
}

/* The processes' CPU time is user time. Other load on the host is steal time. */
struct cpu_shares shell_cpu_usage(const struct world *world, uint32_t machine)
{
    uint64_t cores = parameter_get(world, machine, MACHINE_CORES);
    uint64_t total = machine_cpu(world, machine) * 10 / PERCENT_ONE, user = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, machine) && component_at(world, id)->up)
            user += process_cpu(world, id) / (PERCENT_ONE / 10);
    user = machine_state_of(world, machine)->cpu.burnt != 0 && user / cores < total ? user / cores
                                                                                    : total;
    return (struct cpu_shares){user, total - user, 1000 - total};
}

bool shell_free(const struct shell_run *run)
{
    const struct ram ram = shell_ram_usage(run->world, run->machine);
    const uint64_t cells[2][6] = {
        {ram.total, ram.used, ram.free, 0, ram.cache, ram.total - ram.used}, {0, 0, 0}};
    struct shell_options options;
    if (!shell_parse_options(run->words, "kmgh", "human=h", &options) || options.operand_count != 0)
        return false;
    unsigned shift = options.values['g'] ? 30 : options.values['m'] ? 20 : 10;
    text_add(run->text, "               total        used        free      shared  buff/cache   "
                        "available\n");
    for (unsigned row = 0; row < 2; row++) {
        text_add(run->text, row == 0 ? "Mem:    " : "Swap:   ");
        for (unsigned i = 0; i < (row == 0 ? 6u : 3u); i++)
            if (options.values['h'])
                shell_append_size(run->text, 12, cells[row][i], false, "i");
            else
                SAY(run->text, "{12}", N(cells[row][i] >> shift));
        text_add_char(run->text, '\n');
    }
    return true;
}

/* mke2fs makes one inode for each 16 KiB. */
static void df_append_inodes(const struct shell_run *run, const struct shell_options *options)
{
    const uint64_t total = parameter_get(run->world, run->machine, MACHINE_DISK_SIZE) / 16384 + 1;
    uint64_t used = 0;
    for (struct tree_entry entry = {0};
         used < total &&
         file_tree_next((struct file_tree){run->world, run->machine}, NULL, &entry);)
        used++;

    const uint64_t cells[] = {total, used, total - used};
    text_add(run->text, "   Inodes    IUsed    IFree IUse% Mounted on\n/dev/vda1     ");
    text_add(run->text, options->values['T'] ? " ext4" : "");
    for (unsigned i = 0; i < 3; i++)
        if (options->values['h'])
            shell_append_size(run->text, 9, cells[i], true, "");
        else
            SAY(run->text, "{9}", N(cells[i]));
    SAY(run->text, "{5}% /\n", N((used * 100 + total - 1) / total));
}

bool shell_df(const struct shell_run *run)
{
    const uint64_t size = parameter_get(run->world, run->machine, MACHINE_DISK_SIZE);
    const uint64_t simulated = machine_state_of(run->world, run->machine)->disk_used;
    const uint64_t room = size > simulated ? size - simulated : 0;
    const uint64_t generated = min_u64(room, generated_files_bytes(run->world, run->machine));
    const uint64_t used = simulated + generated, available = room - generated;
    struct shell_options options;
    if (!shell_parse_options(run->words, "hkmiTP", "human-readable=h inodes=i", &options))
        return false;
    text_add(run->text, options.values['T'] ? "Filesystem     Type" : "Filesystem    ");
    if (options.values['i']) {
        df_append_inodes(run, &options);
        return true;
    }

    const char *type = options.values['T'] ? " ext4" : "";
    if (options.values['h']) {
        text_printf(run->text, "  Size  Used Avail Use%% Mounted on\n/dev/vda1     %s", type);
        shell_append_size(run->text, 6, size, true, "");
        shell_append_size(run->text, 6, used, true, "");
        shell_append_size(run->text, 6, available, true, "");
    } else {
        const uint64_t unit = options.values['m'] ? MIB : 1024;
        SAY(run->text,
            "  1{}-blocks       Used  Available Use% Mounted on\n/dev/vda1     {} {10} {10} {10}",
            W(options.values['m'] ? "M" : "K"), W(type), N((size + unit - 1) / unit),
            N((used + unit - 1) / unit), N(available / unit));
    }
    SAY(run->text, "{4}% /\n",
        N(used + available == 0 ? 0
                                : (used / 1024 * 100 + (used + available) / 1024 - 1) /
                                      ((used + available) / 1024 + (used + available < 1024))));
    return true;
}

/* Checks [INTERVAL [COUNT]]. The simulator responds at a single instant, so there is only one
 * report, which covers the last second. */
static bool has_valid_interval(const struct shell_options *options)
{
    uint64_t number;
    for (unsigned i = 0; i < options->operand_count; i++)
        if (i > 1 || !shell_parse_number(options->operands[i], UINT32_MAX, &number))
            return false;
    return true;
}

/* Interrupts and context switches are not simulated. */
bool shell_vmstat(const struct shell_run *run)
{
    const struct machine_state *state = machine_state_of(run->world, run->machine);
    const struct ram ram = shell_ram_usage(run->world, run->machine);
    const struct cpu_shares cpu = shell_cpu_usage(run->world, run->machine);
    const struct disk_tally disk = disk_last_second(run->world, run->machine);
    struct shell_options options;
    if (!shell_parse_options(run->words, "w", "", &options) || !has_valid_interval(&options))
        return false;
    SAY(run->text,
        "procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----\n"
        " r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st\n"
        "{2} {2}      0 {6}      0 {6}    0    0 {5} {5}    0    0 {2}  0 {2}  0 {2}\n",
        N(state->cpu.load.active), N(state->disk.requests.count + state->disk.commits.syncs.count),
        N(ram.free >> 10), N(ram.cache >> 10), N(disk.read.bytes >> 10),
        N(disk.written.bytes >> 10), N((cpu.user + 5) / 10), N((cpu.idle + 4) / 10),
        N((cpu.stolen + 5) / 10));
    return true;
}

static void append_iostat_columns(struct text *text, const struct disk_moves *totals)
{
    uint64_t divisor = totals->operations != 0 ? totals->operations : 1;
    SAY(text, " {7.2} {9.2}     0.00   0.00 {7.2} {8.2}", N(totals->operations * 100),
        N(totals->bytes * 100 / 1024), N(totals->time_ns / divisor / (10 * US_NS)),
        N(totals->bytes * 100 / 1024 / divisor));
}

static void append_extended_iostat(const struct world *world, uint32_t machine, struct text *text)
{
    const struct disk_tally last = disk_last_second(world, machine);
    uint64_t busy = meter_last_second(&machine_state_of(world, machine)->disk.meter, world->now_ns);
    uint64_t flush_ns = parameter_get(world, machine, MACHINE_FSYNC) *
                        parameter_get(world, machine, MACHINE_FLUSH) /
                        parameter_get(world, machine, MACHINE_DISK_SPEED);
    text_add(text, "Device            r/s     rkB/s   rrqm/s  %rrqm r_await rareq-sz     w/s     "
                   "wkB/s   wrqm/s  %wrqm w_await wareq-sz     d/s     dkB/s   drqm/s  %drqm "
                   "d_await dareq-sz     f/s f_await  aqu-sz  %util\nvda          ");
    append_iostat_columns(text, &last.read);
    append_iostat_columns(text, &last.written);
    append_iostat_columns(text, &(struct disk_moves){0});
    SAY(text, " {7.2} {7.2} {7.2} {6.2}\n", N(last.flushes * 100),
        N(last.flushes != 0 ? flush_ns / (10 * US_NS) : 0),
        N((last.read.time_ns + last.written.time_ns) / (10 * MS_NS)), N(busy * 100 / PERCENT_ONE));
}

bool shell_iostat(const struct shell_run *run)
{
    const struct world *world = run->world;
    const struct cpu_shares cpu = shell_cpu_usage(world, run->machine);
    const struct disk_tally last = disk_last_second(world, run->machine);
    struct shell_options options;
    if (!shell_parse_options(run->words, "xdkyz", "", &options) || !has_valid_interval(&options))
        return false;
    SAY(run->text, "Linux 6.1.0 ({}) ", W(component_at(world, run->machine)->name));
    shell_append_date(run->text, "\t%m/%d/%Y \t_x86_64_\t", world->now_ns);
    SAY(run->text, "({} CPU)\n\n", N(parameter_get(world, run->machine, MACHINE_CORES)));
    if (!options.values['d'])
        SAY(run->text,
            "avg-cpu:  %user   %nice %system %iowait  %steal   %idle\n"
            "       {8.2}    0.00    0.00    0.00{8.2}{8.2}\n\n",
            N(cpu.user * 10), N(cpu.stolen * 10), N(cpu.idle * 10));
    if (options.values['x'])
        append_extended_iostat(world, run->machine, run->text);
    else
        SAY(run->text,
            "Device             tps    kB_read/s    kB_wrtn/s    kB_dscd/s    kB_read    kB_wrtn "
            "   kB_dscd\nvda           {8.2} {12.2} {12.2}         0.00 {10} {10}          0\n",
            N((last.read.operations + last.written.operations) * 100),
            N(last.read.bytes * 100 / 1024), N(last.written.bytes * 100 / 1024),
            N(last.read.bytes >> 10), N(last.written.bytes >> 10));
    return true;
}
