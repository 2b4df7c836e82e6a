/* Generates the files under /proc and /etc that the simulator can provide. */
#include "sim/shell_tools/internal.h"

#include "sim/net/way.h"

static void hosts_add(const struct shell_run *run)
{
    SAY(run->text,
        "127.0.0.1\tlocalhost\n{a}\t{}\n\n::1\tlocalhost ip6-localhost ip6-loopback\n"
        "ff02::1\tip6-allnodes\nff02::2\tip6-allrouters\n",
        N(tcp_address(run->world, run->machine)), W(component_at(run->world, run->machine)->name));
}

static void hostname_add(const struct shell_run *run)
{
    SAY(run->text, "{}\n", W(component_at(run->world, run->machine)->name));
}

static void release_add(const struct shell_run *run)
{
    text_add(
        run->text,
        "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nNAME=\"Debian GNU/Linux\"\n"
        "VERSION_ID=\"12\"\nVERSION=\"12 (bookworm)\"\nVERSION_CODENAME=bookworm\nID=debian\n");
}

static void meminfo_add(const struct shell_run *run)
{
    const struct ram ram = shell_ram(run->world, run->machine);
    SAY(run->text,
        "MemTotal:       {8} kB\nMemFree:        {8} kB\nMemAvailable:   {8} kB\n"
        "Buffers:               0 kB\nCached:         {8} kB\nSwapCached:            0 kB\n"
        "SwapTotal:             0 kB\nSwapFree:              0 kB\n",
        N(ram.total >> 10), N(ram.free >> 10), N((ram.total - ram.used) >> 10), N(ram.cache >> 10));
}

static void device_add(struct text *text, const char *name, const struct network_card_traffic *in,
                       const struct network_card_traffic *out)
{
    SAY(text, "{6}: {7} {7}    0 {4}    0     0          0         0 ", W(name), N(in->bytes),
        N(in->packets), N(in->dropped));
    SAY(text, "{8} {7}    0 {4}    0     0       0          0\n", N(out->bytes), N(out->packets),
        N(out->dropped));
}

static void devices_add(const struct shell_run *run)
{
    const struct network_card_traffic *both = state_of(run->world, run->machine)->card.traffic;
    uint32_t own = way_find(run->world, run->machine, run->machine);
    struct network_card_traffic loopback = {0};
    if (own != 0)
        loopback = (struct network_card_traffic){way_at(run->world, own)->packets,
                                                 way_at(run->world, own)->bytes, 0};
    text_add(
        run->text,
        "Inter-|   Receive                                                |  Transmit\n"
        " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs "
        "drop fifo colls carrier compressed\n");
    device_add(run->text, "lo", &loopback, &loopback);
    device_add(run->text, "eth0", &both[NETWORK_CARD_IN], &both[NETWORK_CARD_OUT]);
}

static void status_add(struct text *text, const struct process *p)
{
    SAY(text, "Name:\t{}\nState:\t{}\nTgid:\t{}\nPid:\t{}\nPPid:\t{}\n", W(p->name),
        W(*p->state == 'T'   ? "T (stopped)"
          : *p->state == 'R' ? "R (running)"
          : *p->state == 'I' ? "I (idle)"
                             : "S (sleeping)"),
        N(p->pid), N(p->pid), N(p->parent));
    if (p->kib != 0)
        SAY(text, "VmSize:\t{8} kB\nVmRSS:\t{8} kB\nVmSwap:\t       0 kB\n", N(p->virtual_kib),
            N(p->kib));
}

/* `path` is the part after /proc/, and begins with a digit. */
static enum found process_file_add(const struct shell_run *run, const char *path)
{
    size_t digits = strspn(path, "0123456789");
    struct process process;
    uint64_t pid = 0;
    char word[24];
    text_add_bytes(&TEXT(word), path, digits);
    shell_number(word, UINT32_MAX, &pid);
    for (uint32_t cursor = 0; shell_process_next(run, &cursor, &process);) {
        if (process.pid != pid)
            continue;
        if (!is_word(path + digits, "/status"))
            return FILE_NOT_SIMULATED;
        status_add(run->text, &process);
        return FILE_ADDED;
    }
    return FILE_MISSING;
}

enum found shell_system_file(const struct shell_run *run, const char *path)
{
    static const struct {
        const char *path;
        void (*add)(const struct shell_run *run);
    } files[] = {{"/etc/hosts", hosts_add},        {"/etc/hostname", hostname_add},
                 {"/etc/os-release", release_add}, {"/proc/loadavg", shell_loadavg},
                 {"/proc/meminfo", meminfo_add},   {"/proc/net/dev", devices_add}};
    static const char debian[] = /* Prefixes of names that exist in Debian's /etc. */
        "/passwd|/group|/shadow|/resolv.conf|/nsswitch|/fstab|/sysctl|/security/|/systemd/|/ssh/|"
        "/cron|/default/|/network|/apt/|/issue|/debian_version|/timezone|/services|/profile|"
        "/environment|/logrotate|/haproxy/|/nginx/|/prometheus/|/postgresql/|/mysql/|/rabbitmq/";
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        if (is_word(path, files[i].path)) {
            files[i].add(run);
            return FILE_ADDED;
        }
    if (strncmp(path, "/proc/", 6) == 0 && path[6] >= '0' && path[6] <= '9')
        return process_file_add(run, path + 6);
    bool system = strncmp(path, "/proc/", 6) == 0 || strncmp(path, "/sys/", 5) == 0 ||
                  (strncmp(path, "/etc/", 5) == 0 && shell_has_any(path + 4, debian));
    return system ? FILE_NOT_SIMULATED : FILE_MISSING;
}
