/*
 * Lists the processes of a machine: Debian's daemons, the simulated components and the user's login
 * session.
 */
#include "sim/shell_tools/internal.h"

#include "sim/balancer/balancer.h"
#include "sim/balancer/nginx.h"
#include "sim/machine/address_space.h"
#include "sim/machine/cpu_use.h"
#include "sim/shell_tools/programs.h"

/* The daemons use no CPU time and have fixed sizes. */
static const struct process daemons[] = {
    {1, 0, "root", "Ss", "systemd", "/sbin/init", .virtual_kib = 102036, .resident_kib = 11904},
    {2, 0, "root", "S", "kthreadd", "[kthreadd]", .resident_kib = 0},
    {14, 2, "root", "S", "ksoftirqd/0", "[ksoftirqd/0]", .resident_kib = 0},
    {15, 2, "root", "I", "rcu_preempt", "[rcu_preempt]", .resident_kib = 0},
    {46, 2, "root", "S", "kswapd0", "[kswapd0]", .resident_kib = 0},
    {188, 2, "root", "S", "jbd2/vda1-8", "[jbd2/vda1-8]", .resident_kib = 0},
    {231, 1, "root", "Ss", "systemd-journal", "/lib/systemd/systemd-journald", .virtual_kib = 32956,
     .resident_kib = 9216},
    {258, 1, "root", "Ss", "systemd-udevd", "/lib/systemd/systemd-udevd", .virtual_kib = 25516,
     .resident_kib = 5760},
    {412, 1, "root", "Ss", "cron", "/usr/sbin/cron -f", .virtual_kib = 6608, .resident_kib = 2560},
    {EXPORTER_PID, 1, "root", "Ssl", "node_exporter", "/usr/bin/node_exporter",
     .virtual_kib = 726904, .resident_kib = 14080},
    {SSHD_PID, 1, "root", "Ss", "sshd", "sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups",
     .virtual_kib = 15432, .resident_kib = 8704}};
#define DAEMON_COUNT ((uint32_t)(sizeof daemons / sizeof *daemons))
enum { LOGIN_SSHD, LOGIN_BASH, LOGIN_TOOL, LOGIN_PROCESS_COUNT };

/* A component whose memory is not simulated shows a fixed size. */
uint64_t shell_resident_bytes(const struct world *world, uint32_t id)
{
    unsigned kind = component_at(world, id)->kind;
    uint64_t bytes = memory_of(world, id);
    if (bytes != 0)
        return bytes;
    return (kind == KIND_BALANCER || kind == KIND_SENTINEL ? 11928ull : 48212ull) << 10;
}

uint64_t shell_fixed_memory(const struct world *world, uint32_t machine)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < DAEMON_COUNT; i++)
        bytes += daemons[i].resident_kib << 10;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, machine) && component_at(world, id)->up)
            bytes += shell_resident_bytes(world, id) - memory_of(world, id);
    return bytes;
}

/* Describes a component as one process that has all of its CPU time and memory. */
void shell_component_process(const struct world *world, uint32_t id, struct process *process)
{
    const struct component *service = component_at(world, id);
    const uint64_t uptime_ms = (world->now_ns - service->restart.started_ns) / MS_NS;
    const uint64_t cpu_ns = process_cpu_time_ns(world, id);
    uint64_t cpu_tenths = process_cpu(world, id) / (PERCENT_ONE / 10);
    *process = (struct process){
        .pid = component_pid(world, id),
        .parent = 1,
        .component = id,
        .user = service->kind == KIND_STORE || service->kind == KIND_SENTINEL     ? "redis"
                : service->kind == KIND_POSTGRES                                  ? "postgres"
                : service->kind == KIND_MYSQL || service->kind == KIND_MARIADB    ? "mysql"
                : service->kind == KIND_BALANCER && !balancer_is_nginx(world, id) ? "haproxy"
                                                                                  : "root",
        .state = service->paused     ? "Tl"
                 : cpu_tenths >= 500 ? "Rl"
                                     : "Sl",
        .name = shell_program_name(world, id),
        .virtual_kib = address_space_bytes(world, id, shell_resident_bytes(world, id)) >> 10,
        .resident_kib = shell_resident_bytes(world, id) >> 10,
        .started_ns = service->restart.started_ns,
        .cpu_ns = cpu_ns,
        .cpu_tenths = cpu_tenths,
        .lifetime_cpu_tenths = uptime_ms == 0 ? 0 : cpu_ns / US_NS / uptime_ms};
    shell_append_command_line(&TEXT(process->command_line), world, id);
    if (service->kind == KIND_SERVER)
        process->app_name = service->name;
}

#define NGINX_MASTER_KIB 1560u /* This was measured on nginx 1.22.1. */
#define PROCESS_INDEX_BITS                                                                         \
    9u /* A cursor holds a component and the index of one of its processes. */

/* The simulator accounts for nginx as a whole, so the current workers show equal shares. */
bool shell_worker_process(const struct world *world, uint32_t id, uint32_t index,
                          struct process *process)
{
    if (!balancer_is_nginx(world, id) || index >= NGINX_WORKER_PIDS)
        return false;
    const uint32_t current = balancer_worker_count(world, id);
    const uint32_t total = current + balancer_old_workers(world, id);
    if (index >= total)
        return false;

    shell_component_process(world, id, process);
    process->parent = process->pid;
    process->pid = nginx_worker_pid(world, id, index);
    process->user = "www-data";
    process->state = component_at(world, id)->paused ? "T" : "S";
    if (process->resident_kib > NGINX_MASTER_KIB)
        process->resident_kib = (process->resident_kib - NGINX_MASTER_KIB) / total;
    process->cpu_ns /= current;
    process->cpu_tenths /= current;
    process->lifetime_cpu_tenths /= current;

    struct text title = TEXT(process->command_line);
    text_add(&title, "nginx: worker process");
    if (index >= current) {
        text_add(&title, " is shutting down");
        process->cpu_ns = process->cpu_tenths = process->lifetime_cpu_tenths = 0;
    }
    return true;
}

bool shell_is_worker_pid(const struct world *world, uint32_t machine, uint32_t pid)
{
    struct process worker;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_BALANCER)) != 0;) {
        if (!is_process_on_machine(world, id, machine) || !component_at(world, id)->up)
            continue;
        for (uint32_t i = 0; shell_worker_process(world, id, i, &worker); i++)
            if (worker.pid == pid)
                return true;
    }
    return false;
}

static void describe_main_process(const struct world *world, uint32_t id, struct process *process)
{
    shell_component_process(world, id, process);
    if (!balancer_is_nginx(world, id))
        return;

    process->state = component_at(world, id)->paused ? "Ts" : "Ss";
    process->resident_kib = NGINX_MASTER_KIB;
    process->cpu_ns = process->cpu_tenths = process->lifetime_cpu_tenths = 0;
}

/* The login's pids lie between those of the last component and of the next one to be added. */
uint32_t shell_login_pid(const struct world *world, uint32_t machine)
{
    uint32_t max_pid = FIRST_PID;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, machine) && component_pid(world, id) > max_pid)
            max_pid = component_pid(world, id);
    return max_pid + PIDS_OF_ONE / 2;
}

static void login_process(const struct shell_run *run, uint32_t index, struct process *process)
{
    static const struct process login[] = {{0, 0, "root", "Ss", "sshd", "sshd: root@pts/0",
                                            .virtual_kib = 17724, .resident_kib = 10752},
                                           {0, 0, "root", "Ss", "bash", "-bash",
                                            .virtual_kib = 7196, .resident_kib = 3840,
                                            .has_terminal = true},
                                           {0, 0, "root", "R+", "", "", .virtual_kib = 11084,
                                            .resident_kib = 4352, .has_terminal = true}};
    *process = login[index];
    process->pid = shell_login_pid(run->world, run->machine) + index;
    process->parent = index == LOGIN_SSHD ? SSHD_PID : process->pid - 1;
    process->started_ns = run->world->now_ns;
    if (index != LOGIN_TOOL)
        return;
    struct text line = TEXT(process->command_line);
    process->name = command_word(run->words, 0);
    for (unsigned i = 0; i < run->words->count; i++)
        SAY(&line, i == 0 ? "{}" : " {}", W(command_word(run->words, i)));
}

bool shell_process_next(const struct shell_run *run, uint32_t *cursor, struct process *process)
{
    if (*cursor < DAEMON_COUNT) {
        *process = daemons[(*cursor)++];
        process->started_ns = booted_ns(run->world, run->machine);
        return true;
    }
    if (*cursor < DAEMON_COUNT + LOGIN_PROCESS_COUNT) {
        login_process(run, (*cursor)++ - DAEMON_COUNT, process);
        return true;
    }

    uint32_t id = *cursor >> PROCESS_INDEX_BITS;
    if (id != 0 &&
        shell_worker_process(run->world, id, *cursor % (1u << PROCESS_INDEX_BITS), process)) {
        ++*cursor;
        return true;
    }
    while ((id = component_next(run->world, id, KIND_NONE)) != 0)
        if (is_process_on_machine(run->world, id, run->machine) &&
            component_at(run->world, id)->up) {
            describe_main_process(run->world, id, process);
            *cursor = id << PROCESS_INDEX_BITS;
            return true;
        }
    return false;
}

const char *shell_process_of_path(const struct shell_run *run, const char *path,
                                  struct process *process)
{
    for (uint32_t cursor = 0; shell_process_next(run, &cursor, process);) {
        char directory[24];
        struct text text = TEXT(directory);
        text_printf(&text, "/proc/%u/", process->pid);
        if (strncmp(path, directory, text.used) == 0)
            return path + text.used;
    }
    return NULL;
}

bool shell_process_is_before(const struct process *a, const struct process *b,
                             struct process_order order)
{
    const uint64_t keys[][2] = {
        [BY_PID] = {a->pid, b->pid},
        [BY_CPU] = {a->cpu_tenths, b->cpu_tenths},
        [BY_LIFETIME_CPU] = {a->lifetime_cpu_tenths, b->lifetime_cpu_tenths},
        [BY_MEMORY] = {a->resident_kib, b->resident_kib},
        [BY_TIME] = {a->cpu_ns, b->cpu_ns},
        [BY_START] = {a->started_ns, b->started_ns}};
    const uint64_t *key = keys[order.key];
    return key[0] != key[1] ? (key[0] < key[1]) != order.descending : a->pid < b->pid;
}

bool shell_process_after(const struct shell_run *run, struct process_order order,
                         struct process *last)
{
    struct process next = {0}, candidate;
    for (uint32_t cursor = 0; !run->text->cut && shell_process_next(run, &cursor, &candidate);)
        if ((last->pid == 0 || shell_process_is_before(last, &candidate, order)) &&
            (next.pid == 0 || shell_process_is_before(&candidate, &next, order)))
            next = candidate;
    *last = next;
    return next.pid != 0;
}
