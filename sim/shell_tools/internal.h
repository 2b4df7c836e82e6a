/* What the tools share: a run and its words, columns, and the network as one machine sees it. */
#ifndef SIM_SHELL_TOOLS_INTERNAL_H
#define SIM_SHELL_TOOLS_INTERNAL_H

#include <string.h>

#include "sim/engine/names.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

#define MIB (1ull << 20)

struct shell_run {
    struct world *world;
    uint32_t machine;
    const struct command *words; /* from the tool's name on */
    struct text *text;
    struct error *error;
};

/* False: not with these words.  Who sets no error gets the one with its usage. */
#define TOOL(name, function, ...) bool shell_##function(const struct shell_run *run);
#include "sim/machine/tools.def"
#undef TOOL

static inline bool is_word(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static inline const struct machine_state *state_of(const struct world *world, uint32_t machine)
{
    return component_state(world, machine);
}

static inline uint64_t booted_ns(const struct world *world, uint32_t machine)
{
    return state_of(world, machine)->cpu.meter.start_ns;
}

/* A part of this machine with a process, be it up or not. */
static inline bool lives_on(const struct world *world, uint32_t id, uint32_t machine)
{
    return component_at(world, id)->machine == machine && id != machine &&
           component_kind(world, id)->process;
}

/* --- options.c -------------------------------------------------------------------------------- */

struct shell_options {
    const char *of[128]; /* by its letter: the value, or ""; NULL: not given */
    const char *rest[COMMAND_WORDS];
    unsigned count;
};

/* As getopt_long(3).  `letters`: "vm:"; `longs`: "verbose=v max-time=m".  False: one is unknown. */
bool shell_options_read(const struct command *words, const char *letters, const char *longs,
                        struct shell_options *options);
/* Digits only, at most `most`.  NULL is no error, and leaves the number as it is. */
bool shell_number(const char *word, uint64_t most, uint64_t *number);
bool shell_seconds(const char *word, uint64_t *time_ns); /* the same of 2 or 0.5; 0 is no limit */
/* The word is in a list with blanks, whatever its capitals. */
bool shell_among(const char *word, const char *list);

/* --- columns.c -------------------------------------------------------------------------------- */

struct shell_cell {
    const char *words;
    uint64_t number;
};
/* clang-format off */
#define W(string) {.words = (string)}
#define N(value)  {.number = (uint64_t)(value)}
/* clang-format on */

/* Each {} takes the next cell: {8} right in 8 columns, {-8} left, {02} with zeros, {8.2} a number
 * of hundredths, {a} an address. */
void shell_say(struct text *text, const char *format, const struct shell_cell *cells);
#define SAY(text, format, ...) shell_say(text, format, (const struct shell_cell[]){__VA_ARGS__})

/* A size in the largest unit of 1024 that it fills; below 10 with one digit more.  df rounds up,
 * free down. */
void shell_size(struct text *text, unsigned width, uint64_t bytes, bool up, const char *end);
/* Of strftime(3) %a %b %d %e %m %H %M %S %Y.  The world begins at midnight of January 1. */
void shell_date(struct text *text, const char *format, uint64_t time_ns);

/* --- resource_usage.c
 * ---------------------------------------------------------------------------------- */

struct ram {
    uint64_t total, used, cache, free;
};
struct ram shell_ram(const struct world *world, uint32_t machine);

/* Of all cores over the last second, in tenths of a percent. */
struct cpu_shares {
    uint64_t user, stolen, idle;
};
struct cpu_shares shell_cpu(const struct world *world, uint32_t machine);

/* --- process_table.c -------------------------------------------------------------------------- */

#define SSHD_PID     437u
#define EXPORTER_PID 421u

struct process {
    uint32_t pid, parent;
    const char *user, *state, *name;
    char line[96]; /* of its command */
    uint64_t virtual_kib, kib;
    uint64_t started_ns, cpu_ns;
    uint64_t tenths;      /* of a percent of one core, over the last second, as top has it */
    uint64_t life_tenths; /* the same over all the time that it has run, as ps has it */
    bool terminal;
};
struct process_order {
    enum { BY_PID, BY_CPU, BY_LIFE_CPU, BY_MEMORY, BY_TIME, BY_START } by;
    bool falling;
};

/* Each process of the machine in no order; *place begins at 0. */
bool shell_process_next(const struct shell_run *run, uint32_t *place, struct process *process);
/* Replaces `last` by the one behind it in this order; pid 0 begins. */
bool shell_process_after(const struct shell_run *run, struct process_order order,
                         struct process *last);
void shell_part_process(const struct world *world, uint32_t id, struct process *process);
uint32_t shell_login_pid(const struct world *world, uint32_t machine); /* of the user's sshd */
uint64_t shell_resident(const struct world *world, uint32_t id);
/* What the processes show beyond the memory that is simulated. */
uint64_t shell_fixed_memory(const struct world *world, uint32_t machine);

static inline uint64_t shell_memory_tenths(const struct shell_run *run,
                                           const struct process *process)
{
    return process->kib * 1000 / (parameter_get(run->world, run->machine, MACHINE_RAM) / 1024);
}

/* --- logs.c, kernel.c ------------------------------------------------------------------------- */

/* All of a part's log file; `text` may be NULL.  Returns its bytes. */
uint64_t shell_log_add(const struct world *world, uint32_t id, struct text *text,
                       uint64_t *modified_ns);
uint32_t shell_pid_at(const struct world *world, uint32_t id, uint64_t time_ns);
bool shell_has_any(const char *words, const char *list); /* one of "a|b c" is in the words */
void shell_boot_journal(const struct shell_run *run, uint64_t since_ns);

/* --- system_files.c --------------------------------------------------------------------------- */

enum found { FILE_ADDED, FILE_MISSING, FILE_NOT_SIMULATED /* a real machine may have it */ };
enum found shell_system_file(const struct shell_run *run, const char *path);

/* --- processes.c ------------------------------------------------------------------------------ */

void shell_loadavg(const struct shell_run *run); /* /proc/loadavg */

/* --- files.c ---------------------------------------------------------------------------------- */

/* The part of this machine that `api-1`, `redis` or `haproxy.service` means; 0 none. */
uint32_t shell_service(const struct world *world, uint32_t machine, const char *name);

/* --- probe.c ---------------------------------------------------------------------------------- */

struct shell_host {
    uint32_t machine; /* 0: nobody has the address */
    uint32_t part;    /* that the name meant; may be 0 */
    uint32_t address;
};
/* A machine's name, a part's, localhost or an address.  False: the name is not known. */
bool probe_resolve(const struct world *world, uint32_t from, const char *name,
                   struct shell_host *host);

#define MONITOR_PORT 9090
bool probe_listens(const struct world *world, uint32_t id, uint64_t port);

enum probe_end { PROBE_OPEN, PROBE_REFUSED, PROBE_NO_ROUTE, PROBE_TIMED_OUT };

/* A packet that is not sent: what would become of it now.  Its draws are no part's. */
struct probe {
    struct world *world;
    struct stream draws;
    uint64_t took_ns; /* all that it did so far */
};
struct probe probe_begin(const struct shell_run *run);
/* There and back: PROBE_OPEN and its time, or why nothing comes. */
enum probe_end probe_echo(struct probe *probe, uint32_t from, uint32_t to, uint64_t *round_ns);
/* connect(2), given up after `patience_ns`.  `listener` is 0 for sshd and an exporter. */
enum probe_end probe_connect(struct probe *probe, uint32_t from, const struct shell_host *host,
                             uint64_t port, uint64_t patience_ns, uint32_t *listener);
const char *probe_reason(enum probe_end end); /* strerror(3) */

/* --- request.c -------------------------------------------------------------------------------- */

enum { STATUS_SILENT, STATUS_CLOSED }; /* no answer ever; the connection is closed without one */
struct shell_answer {
    uint32_t status;
    uint32_t by;     /* the part that wrote it */
    name_id outcome; /* How the route ended, or NAME_NONE. */
};
struct probe_request {
    struct probe *probe;
    uint16_t flags; /* From http_path_flags. */
    uint32_t route; /* 0 for the server's own. */
    unsigned hops;
    bool is_unknown_path;
};
/* Returns what the request gets on a connection from a machine to a component. */
struct shell_answer probe_ask(struct probe_request *request, uint32_t from, uint32_t id);
/* Connects to a component by its name, and replaces `to` with the one that answers there. */
enum probe_end probe_reach(struct probe *probe, uint32_t from, uint32_t *to, uint64_t patience_ns);
/* Returns true if a wait since `began_ns` times out, and then sets the probe's time to that. */
bool probe_is_late(struct probe *probe, bool silent, uint64_t began_ns, uint64_t patience_ns);
uint64_t probe_limit_ns(uint64_t setting_ns); /* A timeout of 0 never expires. */
/* Returns what the request gets from a route on this server (route.c). */
struct shell_answer probe_route(struct probe_request *request, uint32_t server, uint32_t route);

#endif
