/*
 * Lists the processes of a machine: Debian's daemons, the simulated components and the user's login
 * session.
 */
#include "sim/shell_tools/internal.h"

#include "sim/machine/cpu_use.h"

/* The daemons use no CPU time and have fixed sizes. */
static const struct process daemons[] = {
    {1, 0, "root", "Ss", "systemd", "/sbin/init", .virtual_kib = 102036, .kib = 11904},
    {2, 0, "root", "S", "kthreadd", "[kthreadd]", .kib = 0},
    {14, 2, "root", "S", "ksoftirqd/0", "[ksoftirqd/0]", .kib = 0},
    {15, 2, "root", "I", "rcu_preempt", "[rcu_preempt]", .kib = 0},
    {46, 2, "root", "S", "kswapd0", "[kswapd0]", .kib = 0},
    {188, 2, "root", "S", "jbd2/vda1-8", "[jbd2/vda1-8]", .kib = 0},
    {231, 1, "root", "Ss", "systemd-journal", "/lib/systemd/systemd-journald", .virtual_kib = 32956,
     .kib = 9216},
    {258, 1, "root", "Ss", "systemd-udevd", "/lib/systemd/systemd-udevd", .virtual_kib = 25516,
     .kib = 5760},
    {412, 1, "root", "Ss", "cron", "/usr/sbin/cron -f", .virtual_kib = 6608, .kib = 2560},
    {EXPORTER_PID, 1, "root", "Ssl", "node_exporter", "/usr/bin/node_exporter",
     .virtual_kib = 726904, .kib = 14080},
    {SSHD_PID, 1, "root", "Ss", "sshd", "sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups",
     .virtual_kib = 15432, .kib = 8704}};
#define DAEMONS ((uint32_t)(sizeof daemons / sizeof *daemons))
enum { LOGIN_SSHD, LOGIN_BASH, LOGIN_TOOL, LOGINS };

/* A component whose memory is not simulated shows a fixed size. */
uint64_t shell_resident(const struct world *world, uint32_t id)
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
    for (uint32_t i = 0; i < DAEMONS; i++)
        bytes += daemons[i].kib << 10;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, machine) && component_at(world, id)->up)
            bytes += shell_resident(world, id) - memory_of(world, id);
    return bytes;
}

void shell_component_process(const struct world *world, uint32_t id, struct process *process)
{
    const struct component *service = component_at(world, id);
    uint64_t ran_ms = (world->now_ns - service->began_ns - service->out_ns) / MS_NS;
    uint64_t tenths = process_cpu(world, id) / (PERCENT_ONE / 10);
    *process = (struct process){
        .pid = component_pid(world, id),
        .parent = 1,
        .user = service->kind == KIND_STORE || service->kind == KIND_SENTINEL ? "redis"
                : service->kind == KIND_POSTGRES                              ? "postgres"
                : service->kind == KIND_BALANCER                              ? "haproxy"
                                                                              : "root",
        .state = service->paused ? "Tl"
                 : tenths >= 500 ? "Rl"
                                 : "Sl",
        .name = component_program(world, id),
        .virtual_kib = shell_resident(world, id) >> 10,
        .kib = shell_resident(world, id) >> 10,
        .started_ns = service->restart.started_ns,
        .cpu_ns = service->cpu_ns,
        .tenths = tenths,
        .life_tenths = ran_ms == 0 ? 0 : service->cpu_ns / US_NS / ran_ms};
    SAY(&TEXT(process->line),
        service->kind == KIND_STORE || service->kind == KIND_SENTINEL ? "{} *:{}" : "{}",
        W(process->name), N(component_port(world, id)));
}

/* The login's pids lie between those of the last component and of the next one to be added. */
uint32_t shell_login_pid(const struct world *world, uint32_t machine)
{
    uint32_t first = FIRST_PID;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_process_on_machine(world, id, machine) && component_pid(world, id) > first)
            first = component_pid(world, id);
    return first + PIDS_OF_ONE / 2;
}

static void login_process(const struct shell_run *run, uint32_t which, struct process *process)
{
    static const struct process login[] = {
        {0, 0, "root", "Ss", "sshd", "sshd: root@pts/0", .virtual_kib = 17724, .kib = 10752},
        {0, 0, "root", "Ss", "bash", "-bash", .virtual_kib = 7196, .kib = 3840, .terminal = true},
        {0, 0, "root", "R+", "", "", .virtual_kib = 11084, .kib = 4352, .terminal = true}};
    *process = login[which];
    process->pid = shell_login_pid(run->world, run->machine) + which;
    process->parent = which == LOGIN_SSHD ? SSHD_PID : process->pid - 1;
    process->started_ns = run->world->now_ns;
    if (which != LOGIN_TOOL)
        return;
    struct text line = TEXT(process->line);
    process->name = command_word(run->words, 0);
    for (unsigned i = 0; i < run->words->count; i++)
        SAY(&line, i == 0 ? "{}" : " {}", W(command_word(run->words, i)));
}

bool shell_process_next(const struct shell_run *run, uint32_t *cursor, struct process *process)
{
    if (*cursor < DAEMONS) {
        *process = daemons[(*cursor)++];
        process->started_ns = booted_ns(run->world, run->machine);
        return true;
    }
    if (*cursor < DAEMONS + LOGINS) {
        login_process(run, (*cursor)++ - DAEMONS, process);
        return true;
    }
    uint32_t id = *cursor - DAEMONS - LOGINS;
    while ((id = component_next(run->world, id, KIND_NONE)) != 0)
        if (is_process_on_machine(run->world, id, run->machine) &&
            component_at(run->world, id)->up) {
            shell_component_process(run->world, id, process);
            *cursor = id + DAEMONS + LOGINS;
            return true;
        }
    return false;
}

static bool is_before(const struct process *a, const struct process *b, struct process_order order)
{
    const uint64_t keys[][2] = {[BY_PID] = {a->pid, b->pid},
                                [BY_CPU] = {a->tenths, b->tenths},
                                [BY_LIFE_CPU] = {a->life_tenths, b->life_tenths},
                                [BY_MEMORY] = {a->kib, b->kib},
                                [BY_TIME] = {a->cpu_ns, b->cpu_ns},
                                [BY_START] = {a->started_ns, b->started_ns}};
    const uint64_t *key = keys[order.by];
    return key[0] != key[1] ? (key[0] < key[1]) != order.falling : a->pid < b->pid;
}

bool shell_process_after(const struct shell_run *run, struct process_order order,
                         struct process *last)
{
    struct process best = {0}, candidate;
    for (uint32_t cursor = 0; !run->text->cut && shell_process_next(run, &cursor, &candidate);)
        if ((last->pid == 0 || is_before(last, &candidate, order)) &&
            (best.pid == 0 || is_before(&candidate, &best, order)))
            best = candidate;
    *last = best;
    return best.pid != 0;
}
