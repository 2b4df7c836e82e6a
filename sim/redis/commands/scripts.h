/* Scripts: the cache, a script that runs, and one that does not end. */
#ifndef SIM_REDIS_COMMANDS_SCRIPTS_H
#define SIM_REDIS_COMMANDS_SCRIPTS_H

#include "sim/redis/commands/query.h"
#include "sim/redis/script_engine.h"

/* What the #! line says; without one a script has none of them. */
enum script_flag {
    SCRIPT_NO_WRITES = 1,
    SCRIPT_ALLOW_OOM = 2,
    SCRIPT_ALLOW_STALE = 4,
    SCRIPT_NO_CLUSTER = 8,
    SCRIPT_CROSS_SLOT = 16,
    SCRIPT_DECLARED = 32 /* it has such a line */
};

struct script {
    struct string text; /* behind the #! line */
    unsigned flags;
    char sha[SHA1_HEX_BYTES + 1];
};

/* What is left to do when a script that does not end is killed. */
struct stuck_script {
    uint64_t began_ns;
    struct asked asked;
    struct redis_client_state visitor; /* a copy of its caller, with the queue of EXEC */
    uint32_t next;                     /* place in that queue; 0: it runs in no transaction */
    uint32_t wrote, line, no_room;
    ref reply; /* what EXEC has answered so far */
    uint32_t reply_used, reply_limit;
    char sha[SHA1_HEX_BYTES + 4];
};

struct scripts {
    struct dict cache; /* by SHA-1: the ref of the text, and its bytes in the upper half */
    uint64_t text_bytes, random, busy_ms;
    struct stuck_script stuck;
};

/* --- scripts.c: the cache and the commands ---------------------------------------------------- */
struct scripts *scripts_of(struct world *world, uint32_t id); /* NULL: the region is full */
void scripts_forget(struct world *world, uint32_t id);        /* the process is gone */
uint32_t scripts_count(const struct world *world, uint32_t id);
uint64_t scripts_busy_ms(const struct world *world, uint32_t id); /* busy-reply-threshold */
/* The flags of a command with COMMAND_SCRIPT. */
unsigned script_command_flags(const struct query *query);

/* --- script_run.c ----------------------------------------------------------------------------- */
bool script_compiles(struct query *query, const struct script *script); /* else it is answered */
void script_run(struct query *query, const struct script *script, uint32_t keys, bool read_only);

/* --- script_stuck.c --------------------------------------------------------------------------- */
extern const char script_busy[];
/* STUCK_NEW: EXEC puts the rest of its queue aside, and the command waits. */
void stuck_keeps_queue(struct query *exec, uint32_t next);
void stuck_begins(struct query *query);
bool stuck_allows(const struct query *query);
/* The main thread goes on with the script; true: it then takes a turn. */
bool stuck_spins(struct world *world, uint32_t id);
void stuck_ends(struct world *world, uint32_t id); /* STUCK_KILLED */
void stuck_forget(struct world *world, uint32_t id);

#endif
