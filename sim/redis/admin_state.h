/*
 * State for Redis's administrative features: long-running operations (CLIENT PAUSE, FAILOVER, and
 * `tell` commands that have to wait), SLOWLOG, LATENCY and command statistics.
 */
#ifndef SIM_REDIS_ADMIN_STATE_H
#define SIM_REDIS_ADMIN_STATE_H

#include "sim/net/message.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp.h"

/* server.failover_state of Redis 7.0 */
enum redis_failover_state : uint32_t { TAKEOVER_NONE, TAKEOVER_WAITING, TAKEOVER_RUNNING };

/* The state of FAILOVER, in which a healthy master hands over its role. The master pauses writes
 * until the replica has caught up, so nothing is lost. */
struct redis_failover {
    enum redis_failover_state state;
    uint32_t target; /* The component, or 0 for any replica that has caught up. */
    uint32_t force;
    uint32_t unused;
    uint64_t until_ns; /* 0 if no TIMEOUT was given. */
};

/* A SLOWLOG entry. */
struct slowlog_entry {
    uint64_t time_s, duration_us;
    uint32_t id;
    uint32_t peer; /* The component, or 0 for `tell`. */
    uint32_t port;
    uint32_t argc;   /* The number of arguments. */
    ref packed_args; /* The packed arguments, followed by the client's name. */
    uint64_t bytes;
};

/* The causes of main thread stalls, as LATENCY names them. */
enum latency_event {
    LATENCY_COMMAND,
    LATENCY_FORK,
    LATENCY_AOF_WRITE,
    LATENCY_AOF_WRITE_ALONE,
    LATENCY_AOF_WRITE_CHILD,
    LATENCY_AOF_WRITE_FSYNC,
    LATENCY_AOF_FSYNC,
    LATENCY_EXPIRE,
    LATENCY_EVICTION,
    LATENCY_EVENTS
};
#define LATENCY_SAMPLES 160u
struct latency {
    uint32_t next, max_ms;
    struct {
        uint32_t time_s, ms; /* A time_s of 0 marks an unused sample. */
    } samples[LATENCY_SAMPLES];
};

/* The CPU time per command in nanoseconds, and per byte of its value in picoseconds. */
#define TURN_COMMAND_NS 1200u
#define TURN_BYTE_PS    150u

/* INFO's instantaneous metrics, which are sampled ten times per second and averaged over sixteen
 * samples. */
enum flow { FLOW_COMMANDS, FLOW_INPUT, FLOW_OUTPUT, FLOWS };
#define FLOW_SAMPLES 16u
struct flow_samples {
    uint64_t before, before_ns;
    uint64_t a_second[FLOW_SAMPLES];
};

/* INFO commandstats and errorstats */
#define COMMAND_STATS_TYPES (RESP_TYPES_END + 8)
struct call_count {
    uint64_t command; /* See command_number. */
    uint64_t calls, ns, rejected, failed;
};
struct calls {
    /* The calls of simulated clients, indexed by calls_type_index. */
    uint64_t heard[COMMAND_STATS_TYPES], simulated_rejected[COMMAND_STATS_TYPES],
        simulated_failed[COMMAND_STATS_TYPES];
    struct vector commands; /* struct call_count, for the commands of apps and `tell`. */
    struct vector errors;
    uint64_t error_replies;
    /* The CPU time per simulated command at the last calls_follow_speed, or 0 before the first. */
    uint32_t simulated_cpu_ns;
    /* A u16 per command_number, with its index in `commands` plus 1. This is 0 until it is
     * allocated. */
    ref command_indexes;
};

/* Maps a message type to an index. A server accepts at most four request types each from the
 * replication and Sentinel protocols. */
static inline unsigned calls_type_index(unsigned type)
{
    if (type < RESP_TYPES_END)
        return type;
    return RESP_TYPES_END + (type >> PROTOCOL_SHIFT == PROTOCOL_SENTINEL ? 4u : 0u) + (type & 3u);
}

/* The state of an endless script that is blocking the main thread (commands/script_stuck.c). */
enum script_busy_state : uint32_t {
    STUCK_NO,
    SCRIPT_STUCK_NEW,  /* The script's command has not returned yet. */
    STUCK_SILENT,      /* busy-reply-threshold has not passed yet, so no client is read. */
    SCRIPT_STUCK_BUSY, /* Clients receive -BUSY. */
    STUCK_KILLED       /* The next loop iteration ends the script. */
};

struct tools {
    uint64_t pause_until_ns; /* The end of CLIENT PAUSE, or 0. */
    uint32_t pause_all;      /* Reads are paused too. */
    enum script_busy_state stuck;
    uint64_t script_bytes; /* The scripts' share of used_memory. */
    ref scripts;           /* struct scripts, or 0 until it is needed. */
    uint32_t unused;
    struct redis_failover takeover;
    struct vector slowlog; /* struct slowlog_entry, oldest first. */
    uint32_t next_slowlog_id;
    uint32_t save_reason;     /* enum save_reason: why the main thread is saving. */
    uint64_t wait_started_ns; /* When the main thread began waiting for the disk. */
    uint64_t flow_next;       /* The index of the next sample. */
    struct flow_samples flows[FLOWS];
    ref latency; /* struct latency[LATENCY_EVENTS], or 0 until it is needed. */
    struct calls calls;
};

/* Frees this state when the process has exited. */
void tools_forget(struct world *world, uint32_t id);

/* --- pause.c ---------------------------------------------------------------------------------- */
/* Returns true if CLIENT PAUSE or FAILOVER has paused writes. */
bool pause_writes(const struct world *world, uint32_t id);
/* Returns true if all commands are paused. */
bool pause_all(const struct world *world, uint32_t id);
void pause_begin(struct world *world, uint32_t id, uint64_t ms, bool all);
void pause_end(struct world *world, uint32_t id);  /* CLIENT UNPAUSE */
void pause_cron(struct world *world, uint32_t id); /* Ends the pause if it has expired. */

/* --- command_stats.c
 * ---------------------------------------------------------------------------------- */
struct query;
/* Records a parsed command that ran for `ns` or was rejected. Its reply starts at offset
 * `reply_start`. */
void command_stats_record(struct query *query, uint32_t reply_start, bool executed, uint64_t ns);
/* Records the reply to a simulated client's request, which may be an error. */
void calls_record_simulated_reply(struct world *world, uint32_t id, uint16_t request,
                                  uint16_t response);
/* Returns "set" for RESP_SET, and "NULL" for a type without a name. */
const char *simulated_command_name(uint32_t type);
/* Runs ten times per second, so that a new cpu-speed does not change the time of earlier
 * commands. */
void calls_follow_speed(struct world *world, uint32_t id);
void calls_forget(struct world *world, uint32_t id);
void calls_commands_add(struct world *world, uint32_t id, struct text *text);
void calls_errors_add(struct world *world, uint32_t id, struct text *text);

/* --- info.c ----------------------------------------------------------------------------------- */
void info_sample(struct world *world, uint32_t id); /* Runs ten times per second. */

/* --- slowlog.c -----------------------------------------------------------------------------------
 */
enum save_reason { SAVE_AUTOMATIC, SAVE_BY_COMMAND, SAVE_BY_FLUSHALL };
/* Logs a simulated client's command if it was slow. */
void slowlog_add_simulated(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request);
/* Logs a parsed command if it was slow, and also records it for LATENCY. Connection 0 is `tell`. */
void slowlog_add(struct world *world, uint32_t id, uint32_t connection, const struct string *argv,
                 uint32_t argc, uint64_t ns);
/* Called when a foreground save has finished. */
void slowlog_saved(struct world *world, uint32_t id);
/* Keeps the newest `max_entries` entries. */
void slowlog_trim(struct world *world, uint32_t id, uint64_t max_entries);
void latency_add(struct world *world, uint32_t id, enum latency_event event, uint64_t ns);
void latency_wait_begins(struct world *world, uint32_t id);
void latency_wait_ends(struct world *world, uint32_t id, enum latency_event event);
const struct latency *latency_of(const struct world *world, uint32_t id, enum latency_event event);
void latency_reset(struct world *world, uint32_t id, enum latency_event event);

/* --- replication/failover_command.c
 * ------------------------------------------------------------------- */
/* Checks whether the replica has caught up or the timeout has expired (beforeSleep,
 * replicationCron). */
void takeover_check(struct world *world, uint32_t id);
/* Handles the replica's reply to PSYNC FAILOVER. */
void takeover_answered(struct world *world, uint32_t id, bool accepted);
/* Handles a request for this replica to become the master. Returns false if the replication ID
 * does not match. */
bool takeover_asked(struct world *world, uint32_t id, uint64_t replid);

#endif
