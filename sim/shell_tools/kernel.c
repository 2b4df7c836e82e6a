/* Implements the tools for the kernel log: dmesg of util-linux 2.38, and journalctl -k. */
#include "sim/shell_tools/internal.h"

#include "sim/engine/component_log.h"

enum level { ERR = 3, WARN, NOTICE, INFO, LEVELS = 8 };
static const char *const level_names[LEVELS] = {"emerg", "alert",  "crit", "err",
                                                "warn",  "notice", "info", "debug"};

/* Gets line `i` of the boot log. Returns false if there are no more lines. */
static bool get_boot_line(const struct shell_run *run, unsigned i, uint64_t *after_us,
                          enum level *level, struct text *message)
{
    const struct world *world = run->world;
    uint64_t kib = parameter_get(world, run->machine, MACHINE_RAM) >> 10;
    uint64_t cores = parameter_get(world, run->machine, MACHINE_CORES);
    const struct {
        uint64_t after_us;
        enum level level;
        const char *format;
        struct shell_cell cells[2];
    } lines[] = {
        {0,
         NOTICE,
         "Linux version 6.1.0 (debian-kernel@lists.debian.org) #1 SMP PREEMPT_DYNAMIC",
         {N(0)}},
        {0, INFO, "Command line: BOOT_IMAGE=/boot/vmlinuz-6.1.0 root=/dev/vda1 ro", {N(0)}},
        {0, INFO, "Hypervisor detected: KVM", {N(0)}},
        {21408, INFO, "Memory: {}K/{}K available", {N(kib), N(kib)}},
        {104377,
         INFO,
         cores == 1 ? "smp: Brought up 1 node, {} CPU" : "smp: Brought up 1 node, {} CPUs",
         {N(cores)}},
        {188051, INFO, "NET: Registered PF_INET protocol family", {N(0)}},
        {402963,
         NOTICE,
         "virtio_blk virtio1: [vda] {} 512-byte logical blocks",
         {N(parameter_get(world, run->machine, MACHINE_DISK_SIZE) / 512)}},
        {611240,
         INFO,
         "EXT4-fs (vda1): mounted filesystem with ordered data mode. Quota mode: none.",
         {N(0)}},
        {655812, INFO, "Run /sbin/init as init process", {N(0)}},
        {730119,
         INFO,
         "systemd[1]: Hostname set to <{}>.",
         {W(component_at(world, run->machine)->name)}},
        {948526, INFO, "IPv6: ADDRCONF(NETDEV_CHANGE): eth0: link becomes ready", {N(0)}}};
    if (i >= sizeof lines / sizeof *lines)
        return false;
    *after_us = lines[i].after_us;
    *level = lines[i].level;
    shell_format(message, lines[i].format, lines[i].cells);
    return true;
}

void shell_append_boot_journal(const struct shell_run *run)
{
    uint64_t boot_ns = booted_ns(run->world, run->machine), after_us;
    enum level level;
    char message[160];
    for (unsigned i = 0; get_boot_line(run, i, &after_us, &level, &TEXT(message)); i++) {
        shell_append_date(run->text, "%b %d %H:%M:%S ", boot_ns + after_us * US_NS);
        SAY(run->text, "{} {}{}\n", W(component_at(run->world, run->machine)->name),
            W(strstr(message, "systemd[") ? "" : "kernel: "), W(message));
    }
}

/* Parses a list such as "err,warn" into bits. Returns 0 if a name is unknown. */
static unsigned parse_levels(const char *list)
{
    unsigned bits = 0;
    while (*list != 0) {
        size_t bytes = strcspn(list, ",");
        unsigned i = 0;
        while (i < LEVELS &&
               (strlen(level_names[i]) != bytes || strncmp(list, level_names[i], bytes) != 0))
            i++;
        if (i == LEVELS)
            return 0;
        bits |= 1u << i;
        list += bytes + (list[bytes] == ',');
    }
    return bits;
}

static void append_dmesg_line(const struct shell_run *run, const struct shell_options *options,
                              uint64_t at_ns, enum level level, const char *message)
{
    if (at_ns > run->world->now_ns ||
        (options->values['l'] && !(parse_levels(options->values['l']) >> level & 1)))
        return;
    if (options->values['x'])
        SAY(run->text, "kern  :{-6}: ", W(level_names[level]));
    if (options->values['T'])
        shell_append_date(run->text, "[%a %b %e %H:%M:%S %Y] ", at_ns);
    else if (!options->values['t'])
        SAY(run->text, "[{12.6}] ", N((at_ns - booted_ns(run->world, run->machine)) / US_NS));
    SAY(run->text, "{}\n", W(message));
}

/* The kernel's ring buffer only has messages since the last boot. */
bool shell_dmesg(const struct shell_run *run)
{
    uint64_t boot_ns = booted_ns(run->world, run->machine), after_us;
    struct shell_options options;
    struct log_line line;
    enum level level;
    char message[160];
    if (!shell_parse_options(
            run->words, "TtwxkPl:", "ctime=T notime=t follow=w decode=x kernel=k nopager=P level=l",
            &options) ||
        options.operand_count != 0)
        return false;
    if (options.values['l'] && parse_levels(options.values['l']) == 0) {
        SAY(run->text, "dmesg: unknown level '{}'\n", W(options.values['l']));
        return true;
    }
    for (unsigned i = 0; get_boot_line(run, i, &after_us, &level, &TEXT(message)); i++)
        append_dmesg_line(run, &options, boot_ns + after_us * US_NS, level, message);
    for (uint32_t i = 0; component_log_line(run->world, run->machine, i, &line); i++) {
        if (line.time_ns < boot_ns)
            continue;
        level = (enum level)(INFO - (int)component_log_facts(run->world, run->machine, i).severity);
        append_dmesg_line(run, &options, line.time_ns, level, line.words);
        SAY(&TEXT(message), "{} callbacks suppressed", N(line.again));
        if (line.again != 0)
            append_dmesg_line(run, &options, line.last_ns, WARN, message);
    }
    return true;
}
