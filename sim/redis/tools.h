/*
 * What people order with an admin tool and what then takes time: CLIENT PAUSE, FAILOVER, commands
 * of `tell` that have to wait; and what SLOWLOG and LATENCY remember.
 */
#ifndef SIM_REDIS_TOOLS_H
#define SIM_REDIS_TOOLS_H

#include "sim/net/message.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp.h"

/* server.failover_state of Redis 7.0 */
enum takeover_state { TAKEOVER_NONE, TAKEOVER_WAITS, TAKEOVER_RUNS };

/* FAILOVER: a master that is well hands its role over.  It holds writes until the replica has what
 * it has, so nothing is lost. */
struct takeover {
    uint32_t state;  /* enum takeover_state */
    uint32_t target; /* component; 0: whoever has caught up */
    uint32_t force;
    uint32_t unused;
    uint64_t until_ns; /* 0: no TIMEOUT */
};

/* An entry of SLOWLOG. */
struct slow {
    uint64_t time_s, us;
    uint32_t id;
    uint32_t peer; /* component; 0: `tell` */
    uint32_t port;
    uint32_t count; /* of its words */
    ref words;      /* packed, and the client's name behind them */
    uint64_t bytes;
};

/* What held the main thread up, as LATENCY names it. */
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
    uint32_t next, most_ms;
    struct {
        uint32_t time_s, ms; /* time_s 0: none */
    } samples[LATENCY_SAMPLES];
};

/* CPU time of a command, and in picoseconds of each byte of its value. */
#define TURN_COMMAND_NS 1000u
#define TURN_BYTE_PS    150u

/* What INFO calls instantaneous: ten times a second a sample, the mean of sixteen. */
enum flow { FLOW_COMMANDS, FLOW_INPUT, FLOW_OUTPUT, FLOWS };
#define FLOW_SAMPLES 16u
struct flow_samples {
    uint64_t before, before_ns;
    uint64_t a_second[FLOW_SAMPLES];
};

/* INFO commandstats and errorstats */
#define CALLS_PLACES (RESP_TYPES_END + 8)
struct call_count {
    uint64_t command; /* command_number */
    uint64_t calls, ns, rejected, failed;
};
struct calls {
    /* Of simulated clients, by calls_place. */
    uint64_t heard[CALLS_PLACES], heard_rejected[CALLS_PLACES], heard_failed[CALLS_PLACES];
    struct vector commands; /* struct call_count: of apps and `tell` */
    struct vector errors;
    uint64_t error_replies;
    uint32_t heard_ns; /* CPU time of one of `heard` at the last calls_follow_speed; 0: none yet */
    ref rows_of;       /* u16 by command_number: its row in `commands` + 1; 0: not made yet */
};

/* A store takes at most four requests each of the protocols of replication and of Sentinel. */
static inline unsigned calls_place(unsigned type)
{
    if (type < RESP_TYPES_END)
        return type;
    return RESP_TYPES_END + (type >> PROTOCOL_SHIFT == PROTOCOL_SENTINEL ? 4u : 0u) + (type & 3u);
}

/* A script that does not end holds the main thread (query/script_stuck.c). */
enum stuck {
    STUCK_NO,
    STUCK_NEW,    /* its command has not returned yet */
    STUCK_SILENT, /* before busy-reply-threshold: no client is read */
    STUCK_BUSY,   /* clients get -BUSY */
    STUCK_KILLED  /* the next turn ends it */
};

struct tools {
    uint64_t pause_until_ns; /* CLIENT PAUSE; 0: none */
    uint32_t pause_all;      /* reads, too */
    uint32_t stuck;          /* enum stuck */
    uint64_t script_bytes;   /* of used_memory */
    ref scripts;             /* struct scripts; 0: none yet */
    uint32_t unused;
    struct takeover takeover;
    struct vector slowlog; /* struct slow, the oldest first */
    uint32_t slow_next;
    uint32_t saves;     /* enum save_order: why the main thread saves */
    uint64_t waits_ns;  /* since when it waits for its disk */
    uint64_t flow_next; /* place of the next sample */
    struct flow_samples flows[FLOWS];
    ref latency; /* struct latency[LATENCY_EVENTS]; 0: none yet */
    struct calls calls;
};

/* The process is gone. */
void tools_forget(struct world *world, uint32_t id);

/* --- pause.c ---------------------------------------------------------------------------------- */
/* Clients' writes wait because somebody said so: CLIENT PAUSE, FAILOVER. */
bool pause_writes(const struct world *world, uint32_t id);
bool pause_all(const struct world *world, uint32_t id); /* and all that clients say */
void pause_begin(struct world *world, uint32_t id, uint64_t ms, bool all);
void pause_end(struct world *world, uint32_t id);  /* CLIENT UNPAUSE */
void pause_cron(struct world *world, uint32_t id); /* its time may be over */

/* --- calls.c ---------------------------------------------------------------------------------- */
struct query;
/* A command in words ran for `ns`, or was refused; its answer begins at `begun`. */
void calls_answered(struct query *query, uint32_t begun, bool ran, uint64_t ns);
/* A simulated client's request got an answer that may be an error. */
void calls_heard_error(struct world *world, uint32_t id, uint16_t request, uint16_t answer);
const char *calls_heard_name(uint32_t type); /* "set" for RESP_SET; "NULL" if it has no name */
/* Ten times a second: a new cpu-speed does not change the time of the commands before it. */
void calls_follow_speed(struct world *world, uint32_t id);
void calls_forget(struct world *world, uint32_t id);
void calls_commands_add(struct world *world, uint32_t id, struct text *text);
void calls_errors_add(struct world *world, uint32_t id, struct text *text);

/* --- info.c ----------------------------------------------------------------------------------- */
void info_sample(struct world *world, uint32_t id); /* ten times a second */

/* --- slowlog.c -----------------------------------------------------------------------------------
 */
enum save_order { SAVE_OF_ITSELF, SAVE_ORDERED, SAVE_OF_FLUSHALL };
/* A simulated client's command was run: it may have been slow. */
void slowlog_heard(struct world *world, uint32_t id, uint32_t connection,
                   const struct message *request);
/* The same of a command in words, for LATENCY, too; connection 0: `tell`. */
void slowlog_add(struct world *world, uint32_t id, uint32_t connection, const struct string *words,
                 uint32_t count, uint64_t ns);
void slowlog_saved(struct world *world, uint32_t id);               /* SAVE is over */
void slowlog_trim(struct world *world, uint32_t id, uint64_t most); /* so many entries stay */
void latency_add(struct world *world, uint32_t id, enum latency_event event, uint64_t ns);
void latency_wait_begins(struct world *world, uint32_t id);
void latency_wait_ends(struct world *world, uint32_t id, enum latency_event event);
const struct latency *latency_of(const struct world *world, uint32_t id, enum latency_event event);
void latency_forget(struct world *world, uint32_t id, enum latency_event event);

/* --- replication/takeover.c ------------------------------------------------------------------- */
/* beforeSleep, replicationCron: has the replica caught up, or is it time? */
void takeover_check(struct world *world, uint32_t id);
/* The other one answered PSYNC FAILOVER. */
void takeover_answered(struct world *world, uint32_t id, bool taken);
/* A replica is asked to be the master from here on; false: it is not this history's. */
bool takeover_asked(struct world *world, uint32_t id, uint64_t replid);

#endif
