/*
 * Internal interface for Lua scripts: the script cache, running a script, and handling one that
 * never ends.
 */
#ifndef SIM_REDIS_COMMANDS_SCRIPTS_H
#define SIM_REDIS_COMMANDS_SCRIPTS_H

#include "sim/redis/commands/query.h"
#include "sim/redis/script_engine.h"

/* The flags of the #! line. A script without that line has none of them. */
enum script_flag {
    SCRIPT_NO_WRITES = 1,
    SCRIPT_ALLOW_OOM = 2,
    SCRIPT_ALLOW_STALE = 4,
    SCRIPT_NO_CLUSTER = 8,
    SCRIPT_CROSS_SLOT = 16,
    SCRIPT_HAS_SHEBANG = 32 /* The script has a #! line. */
};

struct script {
    struct string text; /* The source after the #! line. */
    unsigned flags;
    char sha[SHA1_HEX_BYTES + 1];
};

/* The state needed to finish the command when an endless script is killed. */
struct stuck_script {
    uint64_t started_ns;
    struct asked context;
    struct redis_client_state client; /* A copy of the calling client, including its EXEC queue. */
    uint32_t next_queued;             /* The next index in that queue, or 0 outside EXEC. */
    uint32_t wrote, line, out_of_memory;
    ref reply; /* EXEC's reply so far. */
    uint32_t reply_used, reply_capacity;
    char sha[SHA1_HEX_BYTES + 4];
};

struct scripts {
    /* Maps a SHA-1 to the ref of the source, with its length in the upper half. */
    struct dict cache;
    uint64_t text_bytes, random, busy_ms;
    struct stuck_script stuck;
};

/* --- scripts.c: the cache and the commands ---------------------------------------------------- */
/* Returns NULL if the region is full. */
struct scripts *scripts_of(struct world *world, uint32_t id);
void scripts_free(struct world *world, uint32_t id); /* Called at process exit. */
uint32_t scripts_count(const struct world *world, uint32_t id);
uint64_t scripts_busy_ms(const struct world *world, uint32_t id); /* busy-reply-threshold */
/* Returns the effective flags of a command with COMMAND_SCRIPT. */
unsigned script_command_flags(const struct query *query);

/* --- script_run.c ----------------------------------------------------------------------------- */
/* Replies with an error if the script does not compile. */
bool script_compiles(struct query *query, const struct script *script);
void script_run(struct query *query, const struct script *script, uint32_t key_count,
                bool read_only);

/* --- script_stuck.c --------------------------------------------------------------------------- */
extern const char script_busy_error[];
/* In state SCRIPT_STUCK_NEW, EXEC saves the rest of its queue, and stuck_script_begin blocks the
 * command. */
void stuck_script_save_queue(struct query *exec, uint32_t next_queued);
void stuck_script_begin(struct query *query);
bool stuck_script_allows_command(const struct query *query);
/* Keeps the main thread busy with the script. Returns true if a loop iteration may run next. */
bool stuck_spins(struct world *world, uint32_t id);
/* Finishes a script in state STUCK_KILLED. */
void stuck_ends(struct world *world, uint32_t id);
void stuck_script_free(struct world *world, uint32_t id);

#endif
