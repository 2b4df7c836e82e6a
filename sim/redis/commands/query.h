/*
 * Commands of Redis: one table for apps, for `tell` and for help.
 *
 * A query is one command with its words, who asks, and the answer that is being written.  It runs
 * in one go, and says by query_wait when it has to run again later.
 */
#ifndef SIM_REDIS_COMMANDS_QUERY_H
#define SIM_REDIS_COMMANDS_QUERY_H

#include "sim/net/payload.h"
#include "sim/net/reply.h"
#include "sim/redis/key_sizes.h"
#include "sim/redis/store_state.h"

/* What a command is, and when it is refused (server.h of Redis 7.0). */
enum command_flag {
    COMMAND_WRITES = 1,       /* not on a replica, and not while its disk fails */
    COMMAND_GROWS = 2,        /* not when maxmemory is reached */
    COMMAND_READS = 4,        /* not from keys that may be stale, when that is not wanted */
    COMMAND_LOADING = 8,      /* is answered while the store reads its files, too */
    COMMAND_DEBUGS = 16,      /* only where enable-debug-command allows it */
    COMMAND_NO_MULTI = 32,    /* not in a transaction */
    COMMAND_AT_ONCE = 64,     /* in a transaction it runs at once: EXEC, DISCARD, WATCH, ... */
    COMMAND_LISTENER = 128,   /* also from who subscribed, in version 2 */
    COMMAND_PLAIN = 256,      /* redis-cli prints its answer as it is */
    COMMAND_SECRET = 512,     /* has passwords: SLOWLOG leaves it out, MONITOR hides them */
    COMMAND_PUSHES = 1024,    /* PUBLISH: waits with the writes when clients are paused */
    COMMAND_SCRIPT = 1 << 20, /* EVAL: its script says what else it is */
    COMMAND_HAS_PARTS = 2048, /* CONFIG GET and CONFIG SET: see command_groups.def */
    COMMAND_UNSEEN = 4096     /* MONITOR does not show it */
};

struct query;

struct redis_command {
    const char *name;
    int arity; /* with the name; negative: at least */
    unsigned flags;
    int first_key, last_key, key_step; /* places of keys among the words; 0: it has none; last -1:
                                        * up to the last word */
    void (*run)(struct query *query);
    const char *arguments; /* "key value [EX seconds]" */
    const char *en, *ko;   /* one sentence */
};
/* NULL: there is none. */
const struct redis_command *command_find(struct string name);
const struct redis_command *command_at(uint32_t i); /* in the order of names; NULL at the end */
bool command_tool(uint32_t i, struct tool_command *command); /* the same, for help */
/* A subcommand, whose name is "CONFIG|GET". */
const struct redis_command *command_part(const struct redis_command *command, struct string name);
const struct redis_command *command_part_at(uint32_t i);
/* The place of the next key among a command's words, or of the first behind *place 0; false: there
 * is none.  ZUNION counts its keys in a word before them. */
bool command_key_next(const struct redis_command *row, const struct string *words, uint32_t count,
                      uint32_t *place);
/* The place of that word; 0: it has none. */
uint32_t command_numkeys(const struct redis_command *row);
/* Commands and subcommands have a number, from 1, that a world may keep. */
uint32_t command_number(const struct redis_command *row);
const struct redis_command *command_numbered(uint32_t number); /* NULL of 0 */

struct query {
    struct world *world;
    uint32_t id;                /* the store */
    uint32_t count;             /* of words */
    const struct string *words; /* the first is the command's name */
    uint32_t log_bytes;         /* of what the log has instead of the command; 0: it has this one */
    struct redis_client_state *visitor;
    struct reply *reply;
    const struct redis_command *row;
    uint64_t dirty;   /* changes of the store before the command */
    uint64_t cost_ns; /* CPU time beyond that of a small command */
    uint64_t held_ns; /* the main thread stands still behind it: DEBUG SLEEP */
    ref waited;       /* struct waiting: it runs again */
    uint32_t came;    /* because of the key that this word names; 0: for another reason */
    bool waits;       /* it has to run again: there is no answer */
    bool plain;       /* `tell` prints the answer as it is */
    bool pushes;      /* its answer is a message, which CLIENT REPLY does not keep back */
    bool scripted;    /* a script calls it */
    bool no_room;     /* maxmemory was reached when it came */
    bool counted;     /* INFO errorstats has its error already */
};

/* --- dispatch.c
 * -------------------------------------------------------------------------------------
 */

/* Finds the command and runs it, or says why not. */
void query_dispatch(struct query *query);
/* The same of a command that was looked at before: one of a transaction, or who waited. */
void query_call(struct query *query);
/* An app's request: RESP_NONE when the answer comes later. */
struct message query_heard(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request);
/* An answer that was not asked for just now. */
void query_send(struct world *world, uint32_t id, uint32_t connection, struct reply *reply);
/* A message that it did not ask for.  Who reads too slowly is cut off for it by the next cron. */
void query_push(struct world *world, uint32_t id, uint32_t connection, const struct reply *reply);
/* NULL: there is none.  The row of a subcommand, where its command has such. */
const struct redis_command *command_meant(const struct string *words, uint32_t count);

/* --- transactions.c ----------------------------------------------------------------------------
 */

/* What the command is; EXEC is all that it will run. */
unsigned transaction_flags(const struct query *query);
/* The command is queued for EXEC: it is answered. */
bool transaction_takes(struct query *query);
/* Runs the visitor's queue from this place on, and ends the transaction. */
void transaction_run(struct query *exec, uint32_t from);
/* EXEC is refused, and the queue with it. */
void transaction_abort(struct query *query, const char *why);

/* --- step.c: a RESP_STEP that the store has admitted -------------------------------------------
 */
struct message step_run(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *request);

/* --- monitor.c: it has run ---------------------------------------------------------------------
 */
void monitor_heard(const struct query *query);

/* --- blocking.c ---------------------------------------------------------------------------------
 */

/* For a value of this type at one of `count` keys, which the words from `first` on name: when one
 * comes, the command runs again, and finds it by query_came.  When the time is over, the answer is
 * the nil of an array.  False: in a transaction nobody waits, and the command has to answer. */
bool query_wait(struct query *query, uint32_t first, uint32_t count, enum object_type type,
                uint64_t until_ns);
/* Whether a command looks at its key `i`: one that waited takes only from the key that came. */
static inline bool query_came(const struct query *query, uint32_t i)
{
    return query->came == 0 || query->came == i;
}
/* Clients are paused. */
void query_pause(struct query *query);
/* Its script does not end; waiting_script_over brings the answer. */
void query_wait_script(struct query *query);
void waiting_script_over(struct world *world, uint32_t id, struct reply *reply);
/* WAIT: it runs again when replicas said what they have.  False: its time is over, or it is in a
 * transaction, and has to answer.  timeout_ms 0: for ever. */
bool query_wait_replicas(struct query *query, uint64_t timeout_ms);
/* Another command of its connection waits: it comes later.  False: none does. */
bool query_lines_up(struct query *query);

/* After each command: who waits for what it brought gets it. */
void waiting_serve(struct world *world, uint32_t id);
void waiting_check(struct world *world, uint32_t id); /* the same, and whose time is over */
void waiting_go_on(struct world *world, uint32_t id); /* the pause is over */
void waiting_replicas(struct world *world, uint32_t id);
void waiting_forget(struct world *world, uint32_t id, uint32_t connection); /* UINT32_MAX: all */
/* CLIENT UNBLOCK: as if its time were over, or with an error.  False: it waits for no key. */
bool waiting_unblock(struct world *world, uint32_t id, uint32_t connection, bool with_error);
/* The master is a replica now: who waits for a key gets an error, and is closed. */
void waiting_disconnect(struct world *world, uint32_t id);

/* --- blocking_keys.c: who waits for which key
 * --------------------------------------------------------
 */

/* In the order in which they came: ref of struct waiting; NULL: nobody. */
struct vector *awaited_by(const struct world *world, uint32_t id, uint32_t key);
void awaited_add(struct world *world, uint32_t id, uint32_t key, ref waiting);
void awaited_remove(struct world *world, uint32_t id, uint32_t key, ref waiting);
/* An entry of the log changed this key. */
void awaited_touched(struct world *world, uint32_t id, uint32_t key);
void awaited_flushed(struct world *world, uint32_t id);

/* --- lookup.c: keys and their values -----------------------------------------------------------
 */

static inline struct string query_word(const struct query *query, uint32_t i)
{
    return i < query->count ? query->words[i] : (struct string){"", 0};
}
static inline bool query_is(const struct query *query, uint32_t i, const char *name)
{
    return string_is(query_word(query, i), name);
}
static inline struct keyspace *query_keys(const struct query *query)
{
    return &store_at(query->world, query->id)->keys;
}
/* What EXPIREAT and TIME count in: milliseconds by the date at which an app came, since 1970;
 * without one since the run began.  The store itself counts from there: query_own_ms. */
uint64_t query_date_ms(const struct query *query); /* when the run began; 0: no app came */
uint64_t query_clock_ms(const struct query *query);
uint64_t query_own_ms(const struct query *query, int64_t date_ms);

/* The number of a name in the connection's database: see key_of. */
static inline uint32_t query_key(const struct query *query, struct string name, bool make)
{
    return key_in(query->world, query->visitor->database, name, make);
}
/* Reads the number of a database; false: the answer says that it is none. */
bool query_database(struct query *query, uint32_t i, uint32_t *database);
/* The row of a key that is there, else NULL.  `key`: its number, UINT32_MAX when the world has no
 * such name; may be NULL. */
struct key_row *query_row(struct query *query, struct string name, uint32_t *key);
/* The value of the key that the word `i` names, when it is of this type.  False: it is of another
 * one, and the answer says so.  *object: NULL when there is no such key. */
bool query_object(struct query *query, uint32_t i, enum object_type type, struct object **object);
/* The same of a string: *there says whether there is one. */
bool query_string(struct query *query, uint32_t i, struct string *value, bool *there);

/* Replies with an error, and returns false for the caller to pass on. */
static inline bool query_refuse(struct query *query, const char *error)
{
    reply_error(query->reply, error);
    return false;
}

/* Reads a number; false: the answer says that it is none. */
bool query_number(struct query *query, uint32_t i, int64_t *number);
/* "ERR invalid expire time in 'set' command" */
void query_bad_expiry(struct query *query);
/* The seconds of a command that waits, as the moment when its time is over. */
bool query_timeout(struct query *query, uint32_t i, uint64_t *until_ns);
/* start and stop of LRANGE, from the end when negative; false: nothing is there. */
bool range_of(int64_t start, int64_t stop, uint32_t length, uint32_t *first, uint32_t *count);
/* CPU time to look at an element and write it into an answer. */
#define REPLY_ELEMENT_NS 60u
/* 127.0.0.1 and the port that an app outside reaches the part at; for `tell` its own address. */
void query_address_add(struct text *text, const struct query *query, uint32_t component);
/* The same in two: adds the address, and returns the port. */
uint16_t query_ip_add(struct text *text, const struct query *query, uint32_t component);
/* "wrong number of arguments for 'config|get' command" */
void reply_wrong_number(struct query *query);
/* Redis has it, the lab does not: neither OK nor "unknown" would be true. */
void reply_not_simulated(struct query *query, const char *what, const char *here);
/* "unknown subcommand 'FOO'. Try CONFIG HELP." */
void reply_unknown_part(struct query *query);
/* "unknown subcommand or wrong number of arguments for 'PAUSE'. Try CLIENT HELP." */
void reply_wrong_words(struct query *query);
/* HELP of a command without words of its own: its subcommands, as far as they are here. */
void reply_parts(struct query *query);
/* Lines of INFO, which end as those of the protocol do. */
void reply_info_lines(struct reply *reply, const char *lines);
void reply_help(struct reply *reply, const char *const *lines); /* ends with NULL */

/* --- and their changes -------------------------------------------------------------------------
 */

/* Bytes of the command in the log, which has it as the client wrote it, or as query_log_as said:
 * SPOP stands there as SREM. */
uint32_t query_said_bytes(const struct query *query);
void query_log_as(struct query *query, const struct string *words, uint32_t count);
uint32_t words_said_bytes(const struct string *words, uint32_t count);

/* ENTRY_SAID: the log has the client's own command, and not a SET. */
void query_set(struct query *query, struct string name, struct string value, uint16_t flags);
/* An edit of a key's value, which may be a new one.  ENTRY_MORE: another entry of the same command
 * follows, and the last one has its bytes. */
void query_edit(struct query *query, struct string name, enum edit_op op,
                const struct string *words, uint32_t count, uint16_t flags);
/* The same with a number as its only, or its first, word. */
void query_edit_number(struct query *query, struct string name, enum edit_op op, int64_t number,
                       const struct string *value, uint16_t flags);
/* The key goes, by whatever command. */
void query_delete(struct query *query, struct string name, uint16_t flags);
/* How many changes the command made, as INFO and the save rules count them. */
void query_changed(struct query *query, uint64_t changes);

extern const char wrong_type[], not_an_integer[], syntax_error[], out_of_range[];

/* One function a command. */
#define COMMAND(name, arity, flags, keys, function, arguments, en, ko)                             \
    void function(struct query *query);
#include "sim/redis/commands/commands.def"
#include "sim/redis/commands/command_groups.def"
#undef COMMAND

#endif
