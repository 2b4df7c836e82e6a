/*
 * Declarations shared by the shell tools: an invocation and its arguments, column formatting, and
 * the network as seen from one machine.
 */
#ifndef SIM_SHELL_TOOLS_INTERNAL_H
#define SIM_SHELL_TOOLS_INTERNAL_H

#include <string.h>

#include "sim/engine/names.h"
#include "sim/engine/str.h"
#include "sim/machine/calendar.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/tcp/tcp_tell.h"

#define MIB (1ull << 20)

struct shell_run {
    struct world *world;
    uint32_t machine;
    const struct command *words; /* The arguments, starting with the tool's name. */
    struct text *text;
    struct error *error;
    const char *directory; /* Relative paths start here. */
    enum file_user user;
};

/* A tool returns false if it does not support the arguments. If it sets no error, the caller
 * reports its usage. */
#define TOOL(name, function, ...) bool shell_##function(const struct shell_run *run);
#include "sim/machine/tools.def"
#undef TOOL

static inline bool str_equals(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static inline const struct machine_state *machine_state_of(const struct world *world,
                                                           uint32_t machine)
{
    return component_state(world, machine);
}

static inline uint64_t booted_ns(const struct world *world, uint32_t machine)
{
    return machine_state_of(world, machine)->cpu.meter.start_ns;
}

/* Returns whether the component is a process on this machine, running or not. */
static inline bool is_process_on_machine(const struct world *world, uint32_t id, uint32_t machine)
{
    return component_at(world, id)->machine == machine && id != machine &&
           component_kind(world, id)->process;
}

/* --- options.c -------------------------------------------------------------------------------- */

struct shell_options {
    const char *values[128]; /* Indexed by letter: the value, "" for a flag, or NULL if absent. */
    const char *operands[COMMAND_WORDS];
    unsigned operand_count;
    /* Every option that has a value, in order, because some may be repeated. */
    struct shell_argument {
        char letter;
        const char *value;
    } arguments[COMMAND_WORDS];
    unsigned argument_count;
};

/* Parses options like getopt_long(3). `letters` looks like "vm:", and `long_options` like
 * "verbose=v max-time=m". Returns false for an unknown option or a missing value. */
bool shell_parse_options(const struct command *args, const char *letters, const char *long_options,
                         struct shell_options *options);
/* Parses a decimal number of at most `max_value`. A NULL word succeeds and leaves *number
 * unchanged. */
bool shell_parse_number(const char *word, uint64_t max_value, uint64_t *number);
/* Parses seconds such as 2 or 0.5. NULL and 0, which means no limit, leave *time_ns unchanged. */
bool shell_parse_seconds(const char *word, uint64_t *time_ns);
/* Returns whether `words` contains any of the alternatives in `list`, such as "a|b c". */
bool shell_contains_any(const char *words, const char *list);

/* --- columns.c -------------------------------------------------------------------------------- */

struct shell_cell {
    const char *words;
    uint64_t number;
};
/* clang-format off */
#define W(string) {.words = (string)}
#define N(value)  {.number = (uint64_t)(value)}
/* clang-format on */

/* Appends formatted text. Each {} consumes the next cell: {8} aligns right in 8 columns, {-8}
 * aligns left, {02} pads with zeros, {8.2} prints a number of hundredths, and {a} an IP address. */
void shell_format(struct text *text, const char *format, const struct shell_cell *cells);
#define SAY(text, format, ...) shell_format(text, format, (const struct shell_cell[]){__VA_ARGS__})

/* Appends a size in the largest fitting power of 1024, with one decimal if the number is below
 * 10. df rounds up, and free rounds down. */
void shell_append_size(struct text *text, unsigned width, uint64_t bytes, bool round_up,
                       const char *suffix);
static inline void shell_append_date(struct text *text, const char *format, uint64_t time_ns)
{
    calendar_append(text, format, (int64_t)time_ns);
}

/* --- resource_usage.c ------------------------------------------------------------------------- */

struct ram {
    uint64_t total, used, cache, free;
};
struct ram shell_ram_usage(const struct world *world, uint32_t machine);

/* Usage of all cores over the last second, in tenths of a percent. */
struct cpu_shares {
    uint64_t user, stolen, idle;
};
struct cpu_shares shell_cpu_usage(const struct world *world, uint32_t machine);

/* --- process_table.c -------------------------------------------------------------------------- */

#define SSHD_PID     437u
#define EXPORTER_PID 421u

struct process {
    uint32_t pid, parent;
    const char *user, *state, *name;
    char command_line[256];
    uint64_t virtual_kib, resident_kib;
    uint64_t started_ns, cpu_ns;
    /* CPU usage over the last second, in tenths of a percent of one core, as top shows it. */
    uint64_t cpu_tenths;
    uint64_t lifetime_cpu_tenths; /* The same over the process's lifetime, as ps shows it. */
    bool has_terminal;
    const char *app_name; /* pgrep also finds an app by its component's name. May be NULL. */
    uint32_t component;   /* This is 0 for Debian's own processes. */
};
struct process_order {
    enum { BY_PID, BY_CPU, BY_LIFETIME_CPU, BY_MEMORY, BY_TIME, BY_START } key;
    bool descending;
};

/* Iterates over the machine's processes in no particular order. *cursor starts at 0. */
bool shell_process_next(const struct shell_run *run, uint32_t *cursor, struct process *process);
bool shell_process_is_before(const struct process *a, const struct process *b,
                             struct process_order order);
/* Replaces `last` with the next process in this order. Start with pid 0. */
bool shell_process_after(const struct shell_run *run, struct process_order order,
                         struct process *last);
/* Finds the process of a path such as /proc/1234/fd. Returns the rest of the path, or NULL. */
const char *shell_process_of_path(const struct shell_run *run, const char *path,
                                  struct process *process);
void shell_component_process(const struct world *world, uint32_t id, struct process *process);
/* Describes one of nginx's workers, the current ones first. Returns false after the last. */
bool shell_worker_process(const struct world *world, uint32_t id, uint32_t index,
                          struct process *process);
/* Returns the pid of the user's sshd. */
uint32_t shell_login_pid(const struct world *world, uint32_t machine);
uint64_t shell_resident_bytes(const struct world *world, uint32_t id);
/* Returns the memory that the processes show in addition to their simulated memory. */
uint64_t shell_fixed_memory(const struct world *world, uint32_t machine);

static inline uint64_t shell_memory_tenths(const struct shell_run *run,
                                           const struct process *process)
{
    return process->resident_kib * 1000 /
           (parameter_get(run->world, run->machine, MACHINE_RAM) / 1024);
}

/* --- sockets.c, descriptors.c ----------------------------------------------------------------- */

void shell_each_open_socket(const struct shell_run *run, uint32_t pid, ss_row_callback *visit,
                            void *user);
void shell_append_socket_state(struct text *text, const struct ss_row *row); /* As in netstat. */
/* Prints the output of ls if its operand is /proc/PID/fd, and otherwise returns false. */
bool descriptors_list(const struct shell_run *run, const struct shell_options *options);
void descriptors_append_limits(const struct shell_run *run, const struct process *process);

/* --- logs.c, kernel.c ------------------------------------------------------------------------- */

/* Appends a component's whole log file and returns its size. `text` may be NULL. */
uint64_t shell_append_log(const struct world *world, uint32_t id, struct text *text,
                          uint64_t *modified_ns);
uint64_t shell_append_access_log(const struct world *world, uint32_t id, struct text *text,
                                 uint64_t *modified_ns);
struct log_facts;
/* Appends one line of the log file. If `repeats` is not 0, the line stands for that many. */
void shell_append_log_line(const struct world *world, uint32_t id, struct text *text,
                           uint64_t time_ns, uint64_t repeats, const struct log_facts *facts);
void shell_append_nginx_prefix(struct text *text, uint64_t time_ns, const struct log_facts *facts);
void shell_append_boot_journal(const struct shell_run *run);

/* --- system_files.c --------------------------------------------------------------------------- */

enum file_lookup {
    FILE_FOUND,
    FILE_MISSING,
    FILE_NOT_SIMULATED /* A real machine may have the file. */
};
enum file_lookup shell_append_system_file(const struct shell_run *run, const char *path);

/* --- processes.c ------------------------------------------------------------------------------ */

struct tasks {
    uint64_t total, running, stopped, last_pid;
};
void shell_count_task(struct tasks *tasks, const struct process *process);
void shell_append_uptime(const struct world *world, uint32_t machine, struct text *text);
void shell_append_loadavg(const struct shell_run *run); /* /proc/loadavg */

/* --- files.c ---------------------------------------------------------------------------------- */

/* Returns the component on this machine that a name such as `api-1`, `redis` or
 * `haproxy.service` refers to, or 0. */
uint32_t shell_find_service(const struct world *world, uint32_t machine, const char *name);

/* --- file_change.c, file_copy.c --------------------------------------------------------------- */

/* Sets *user to an enum file_user. Returns false if the machine has no such user or group. */
bool shell_parse_user(const char *name, bool is_group, uint8_t *user);
bool shell_redis_rdb(const struct shell_run *run);

/* --- probe.c ---------------------------------------------------------------------------------- */

struct shell_host {
    uint32_t machine;   /* 0 if no machine has the address. */
    uint32_t component; /* The component that the name referred to, or 0. */
    uint32_t address;
};
/* Resolves a machine name, a component name, localhost or an IP address. Returns false if the
 * name is unknown. */
bool probe_resolve(const struct world *world, uint32_t from, const char *name,
                   struct shell_host *host);

#define MONITOR_PORT 9090
bool probe_listens(const struct world *world, uint32_t id, uint64_t port);
/* Returns the component that accepts connections at this port of the address, or 0. */
uint32_t probe_find_listener(const struct world *world, const struct shell_host *host,
                             uint64_t port);

enum probe_result { PROBE_OPEN, PROBE_REFUSED, PROBE_NO_ROUTE, PROBE_TIMED_OUT };

/* A probe predicts what would happen to a packet now, without sending it. It has its own random
 * stream, so it does not affect any component. */
struct probe {
    struct world *world;
    struct stream random;
    uint64_t elapsed_ns; /* Total time of the probe's operations so far. */
};
struct probe probe_begin(const struct shell_run *run);
/* Simulates a round trip. Returns PROBE_OPEN and sets *rtt_ns, or returns why there is no reply. */
enum probe_result probe_echo(struct probe *probe, uint32_t from, uint32_t to, uint64_t *rtt_ns);
/* Simulates connect(2) with a timeout of `max_wait_ns`. *listener is 0 for sshd and the
 * exporter. */
enum probe_result probe_connect(struct probe *probe, uint32_t from, const struct shell_host *host,
                                uint64_t port, uint64_t max_wait_ns, uint32_t *listener);
const char *probe_strerror(enum probe_result result); /* Returns the text that strerror(3) would. */

#endif
