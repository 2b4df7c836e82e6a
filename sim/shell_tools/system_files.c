/* Generates the files under /proc and /etc that the simulator can provide. */
#include "sim/shell_tools/internal.h"
#include "sim/shell_tools/services.h"

#include "sim/net/way.h"

static void append_hosts(const struct shell_run *run)
{
    SAY(run->text,
        "127.0.0.1\tlocalhost\n{a}\t{}\n\n::1\tlocalhost ip6-localhost ip6-loopback\n"
        "ff02::1\tip6-allnodes\nff02::2\tip6-allrouters\n",
        N(tcp_address(run->world, run->machine)), W(component_at(run->world, run->machine)->name));
}

static void append_hostname(const struct shell_run *run)
{
    SAY(run->text, "{}\n", W(component_at(run->world, run->machine)->name));
}

static void append_os_release(const struct shell_run *run)
{
    text_add(
        run->text,
        "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nNAME=\"Debian GNU/Linux\"\n"
        "VERSION_ID=\"12\"\nVERSION=\"12 (bookworm)\"\nVERSION_CODENAME=bookworm\nID=debian\n");
}

static void append_meminfo(const struct shell_run *run)
{
    const struct ram ram = shell_ram_usage(run->world, run->machine);
    SAY(run->text,
        "MemTotal:       {8} kB\nMemFree:        {8} kB\nMemAvailable:   {8} kB\n"
        "Buffers:               0 kB\nCached:         {8} kB\nSwapCached:            0 kB\n"
        "SwapTotal:             0 kB\nSwapFree:              0 kB\n",
        N(ram.total >> 10), N(ram.free >> 10), N((ram.total - ram.used) >> 10), N(ram.cache >> 10));
}

static void append_net_device(struct text *text, const char *name,
                              const struct network_card_traffic *in,
                              const struct network_card_traffic *out)
{
    SAY(text, "{6}: {7} {7}    0 {4}    0     0          0         0 ", W(name), N(in->bytes),
        N(in->packets), N(in->dropped));
    SAY(text, "{8} {7}    0 {4}    0     0       0          0\n", N(out->bytes), N(out->packets),
        N(out->dropped));
}

static void append_net_devices(const struct shell_run *run)
{
    const struct network_card_traffic *counters =
        machine_state_of(run->world, run->machine)->card.traffic;
    uint32_t loopback_path = way_find(run->world, run->machine, run->machine);
    struct network_card_traffic loopback = {0};
    if (loopback_path != 0)
        loopback = (struct network_card_traffic){way_at(run->world, loopback_path)->packets,
                                                 way_at(run->world, loopback_path)->bytes, 0};
    text_add(
        run->text,
        "Inter-|   Receive                                                |  Transmit\n"
        " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs "
        "drop fifo colls carrier compressed\n");
    append_net_device(run->text, "lo", &loopback, &loopback);
    append_net_device(run->text, "eth0", &counters[NETWORK_CARD_IN], &counters[NETWORK_CARD_OUT]);
}

static void append_process_status(struct text *text, const struct process *process)
{
    SAY(text, "Name:\t{}\nState:\t{}\nTgid:\t{}\nPid:\t{}\nPPid:\t{}\n", W(process->name),
        W(*process->state == 'T'   ? "T (stopped)"
          : *process->state == 'R' ? "R (running)"
          : *process->state == 'I' ? "I (idle)"
                                   : "S (sleeping)"),
        N(process->pid), N(process->pid), N(process->parent));
    if (process->resident_kib != 0)
        SAY(text, "VmSize:\t{8} kB\nVmRSS:\t{8} kB\nVmSwap:\t       0 kB\n",
            N(process->virtual_kib), N(process->resident_kib));
}

static enum file_lookup append_process_file(const struct shell_run *run, const char *path)
{
    struct process process;
    const char *name = shell_process_of_path(run, path, &process);
    if (name == NULL)
        return FILE_MISSING;

    if (str_equals(name, "status"))
        append_process_status(run->text, &process);
    else if (str_equals(name, "limits"))
        descriptors_append_limits(run, &process);
    else
        return FILE_NOT_SIMULATED;
    return FILE_FOUND;
}

static bool starts_with_any(const char *path, const char *prefixes)
{
    char prefix[32];
    while (text_list_next(&prefixes, prefix, sizeof prefix))
        if (strncmp(path, prefix, strlen(prefix)) == 0)
            return true;
    return false;
}

/* Returns whether Debian, or the package of one of the machine's programs, may have this file. */
static bool is_packaged_etc_file(const struct shell_run *run, const char *name)
{
    static const char *const prefixes[KIND_COUNT] = {
        [KIND_MACHINE] =
            "passwd group shadow resolv.conf nsswitch fstab sysctl security/ ssh/ cron network "
            "apt/ "
            "issue debian_version timezone services profile environment logrotate "
            "systemd/journald systemd/logind systemd/system.conf systemd/user systemd/network "
            "systemd/timesyncd systemd/system/sshd default/cron default/dbus default/grub "
            "default/hwclock default/locale default/networking default/nss default/ssh "
            "default/useradd",
        [KIND_STORE] = "default/redis-server systemd/system/redis.service",
        [KIND_SENTINEL] = "default/redis-sentinel systemd/system/sentinel.service",
        [KIND_BALANCER] = "haproxy/ nginx/ default/haproxy default/nginx",
        [KIND_MONITOR] = "prometheus/ default/prometheus",
        [KIND_POSTGRES] = "postgresql/",
        [KIND_MYSQL] = "mysql/",
        [KIND_MARIADB] = "mysql/",
        [KIND_RABBITMQ] = "rabbitmq/ default/rabbitmq-server"};
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        const struct component *component = component_at(run->world, id);
        if (component->machine == run->machine && prefixes[component->kind] != NULL &&
            starts_with_any(name, prefixes[component->kind]))
            return true;
    }
    return false;
}

enum file_lookup shell_append_system_file(const struct shell_run *run, const char *path)
{
    static const struct {
        const char *path;
        void (*append)(const struct shell_run *run);
    } files[] = {{"/etc/hosts", append_hosts},           {"/etc/hostname", append_hostname},
                 {"/etc/os-release", append_os_release}, {"/proc/loadavg", shell_append_loadavg},
                 {"/proc/meminfo", append_meminfo},      {"/proc/net/dev", append_net_devices}};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        if (str_equals(path, files[i].path)) {
            files[i].append(run);
            return FILE_FOUND;
        }
    const uint32_t unit = service_find_unit_file(run->world, run->machine, path);
    if (unit != 0) {
        service_append_unit_file(run->text, run->world, unit);
        return FILE_FOUND;
    }
    const uint32_t nginx = service_find_nginx(run->world, run->machine);
    if (key_listed(path, "/run/nginx.pid /var/run/nginx.pid") && nginx != 0 &&
        component_at(run->world, nginx)->up) {
        text_printf(run->text, "%u\n", component_pid(run->world, nginx));
        return FILE_FOUND;
    }
    if (strncmp(path, "/proc/", 6) == 0 && path[6] >= '0' && path[6] <= '9')
        return append_process_file(run, path);
    bool is_system_path = strncmp(path, "/proc/", 6) == 0 || strncmp(path, "/sys/", 5) == 0 ||
                          (strncmp(path, "/etc/", 5) == 0 && is_packaged_etc_file(run, path + 5));
    return is_system_path ? FILE_NOT_SIMULATED : FILE_MISSING;
}
