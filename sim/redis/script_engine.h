/*
 * What runs the scripts of EVAL: a table of functions that the program fills once, at its start.
 *
 * Only bytes go in and out, and no pointer leads into the world, so the engine may be a module with
 * a memory of its own.  It keeps nothing between two calls: the same job, with the same answers of
 * its commands, gives the same answer and the same count of instructions.
 */
#ifndef SIM_REDIS_SCRIPT_ENGINE_H
#define SIM_REDIS_SCRIPT_ENGINE_H

#include <stdbool.h>
#include <stdint.h>

struct script_bytes {
    const char *at;
    uint32_t bytes;
};

#define SHA1_HEX_BYTES 40
/* SHA-1 in small hexadecimal digits, with a 0 behind them. */
void sha1_hex(const char *at, uint32_t bytes, char hex[SHA1_HEX_BYTES + 1]);

/* redis.REPL_NONE is 0, and redis.REPL_ALL both. */
enum script_repl { SCRIPT_REPL_AOF = 1, SCRIPT_REPL_REPLICA = 2 };

/* What a script asks of the store.  Each function gets `user`; none calls the engine. */
struct script_host {
    void *user;
    /* redis.call and redis.pcall with at least one word: one whole answer in RESP of this version,
     * 2 or 3, valid until the next call.  A refusal (an unknown command, a wrong number of words,
     * a command that scripts may not use) is an error of RESP, like any other.  An answer whose
     * `at` is NULL stops the script as SCRIPT_ENDLESS: its commands have reached their limit. */
    struct script_bytes (*call)(void *user, const struct script_bytes *words, uint32_t count,
                                int protocol);
    /* redis.log: level 0 (LOG_DEBUG) to 3 (LOG_WARNING). */
    void (*log)(void *user, int level, struct script_bytes line);
    void (*set_repl)(void *user, unsigned repl); /* of enum script_repl */
    void (*sha1)(const char *at, uint32_t bytes, char hex[SHA1_HEX_BYTES + 1]);
    /* The next bytes of the answer.  The pieces together are one whole value of RESP; the first
     * comes after the last `call`. */
    void (*answer)(void *user, const char *at, uint32_t bytes);
};

struct script_job {
    struct script_bytes text;         /* without a #! line, but with the end of that line */
    char sha[SHA1_HEX_BYTES + 1];     /* its name, for the words of errors */
    const struct script_bytes *words; /* KEYS, then ARGV */
    uint32_t keys, arguments;         /* how many of each */
    int protocol;                     /* of the answer: 2 or 3 */
    uint64_t instruction_limit;
    uint64_t random;       /* in and out: the 48 bits of math.random; 0: as after a start */
    uint64_t instructions; /* out: how many it took; may be rounded to the engine's step */
    uint32_t line;         /* out, of SCRIPT_ENDLESS: where it was stopped */
};

enum script_end {
    SCRIPT_DONE,   /* the answer is what it returned, which may be an error */
    SCRIPT_FAILED, /* it did not compile, or raised an error: the answer says so as Redis does */
    SCRIPT_ENDLESS /* stopped at the limit, which pcall cannot catch: there is no answer */
};

struct script_engine {
    /* Whether job->text compiles.  Only if not, there is an answer: "-ERR Error compiling ...". */
    bool (*check)(struct script_job *job, const struct script_host *host);
    enum script_end (*run)(struct script_job *job, const struct script_host *host);
};

/* Before the first world runs.  Without an engine, EVAL and SCRIPT LOAD answer with an error. */
void script_engine_set(const struct script_engine *engine);
const struct script_engine *script_engine(void); /* NULL: there is none */

#endif
