/*
 * The interface to the engine that runs EVAL scripts, a table of functions that the program sets
 * once at startup.
 *
 * Only bytes cross this interface, and no pointer leads into the world, so the engine can be a
 * module with its own memory. It keeps no state between calls. The same job with the same command
 * replies always gives the same result and the same instruction count.
 */
#ifndef SIM_REDIS_SCRIPT_ENGINE_H
#define SIM_REDIS_SCRIPT_ENGINE_H

#include <stdint.h>

struct script_bytes {
    const char *at;
    uint32_t bytes;
};

#define SHA1_HEX_BYTES 40
/* Writes the SHA-1 as a NUL-terminated string of lowercase hex digits. */
void sha1_hex(const char *data, uint32_t bytes, char hex[SHA1_HEX_BYTES + 1]);

/* redis.REPL_NONE is 0, and redis.REPL_ALL is both flags. */
enum script_repl { SCRIPT_REPL_AOF = 1, SCRIPT_REPL_REPLICA = 2 };

/* The callbacks through which a script uses the Redis server. They get `user` as their context,
 * and never call back into the engine. */
struct script_host {
    void *user;
    /* Implements redis.call and redis.pcall, with at least one argument. Returns one complete
     * reply in RESP version `protocol` (2 or 3), which is valid until the next call. An unknown
     * command, a wrong number of arguments or a command that scripts may not use gives an
     * ordinary RESP error. A reply whose `at` is NULL means that the script has reached its
     * command limit, and stops it with SCRIPT_ENDLESS. */
    struct script_bytes (*call)(void *user, const struct script_bytes *argv, uint32_t count,
                                int protocol);
    /* Implements redis.log, with a level from 0 (LOG_DEBUG) to 3 (LOG_WARNING). */
    void (*log)(void *user, int level, struct script_bytes line);
    void (*set_repl)(void *user, unsigned repl); /* `repl` is a mask of enum script_repl. */
    void (*sha1)(const char *at, uint32_t bytes, char hex[SHA1_HEX_BYTES + 1]);
    /* Receives the next bytes of the script's reply. Together the pieces form one complete RESP
     * value, and the first piece comes after the last `call`. */
    void (*reply)(void *user, const char *at, uint32_t bytes);
};

struct script_job {
    struct script_bytes text;        /* Excludes any #! line, but keeps that line's newline. */
    char sha[SHA1_HEX_BYTES + 1];    /* The script's name in error messages. */
    const struct script_bytes *args; /* KEYS, then ARGV */
    uint32_t key_count, arg_count;   /* The lengths of KEYS and ARGV. */
    int protocol;                    /* The RESP version of the reply, 2 or 3. */
    uint64_t instruction_limit;
    /* In and out: the 48-bit state of math.random, or 0 for the state at startup. */
    uint64_t random;
    /* Out: the instructions executed, possibly rounded to the engine's step size. */
    uint64_t instructions;
    uint32_t line; /* Out: the line where the script was stopped, for SCRIPT_ENDLESS. */
};

enum script_outcome {
    SCRIPT_DONE, /* The reply is the script's return value, which may be an error. */
    /* The script did not compile or raised an error, and the reply is Redis's error message. */
    SCRIPT_FAILED,
    /* The script was stopped at the limit, which pcall cannot catch. There is no reply. */
    SCRIPT_ENDLESS
};

struct script_engine {
    /* Returns true if job->text compiles. Otherwise it replies "-ERR Error compiling ...". */
    bool (*check)(struct script_job *job, const struct script_host *host);
    enum script_outcome (*run)(struct script_job *job, const struct script_host *host);
};

/* Call this before the first world runs. Without an engine, EVAL and SCRIPT LOAD reply with an
 * error. */
void script_engine_set(const struct script_engine *engine);
const struct script_engine *script_engine(void); /* Returns NULL if none is set. */

#endif
