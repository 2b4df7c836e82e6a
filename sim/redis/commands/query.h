/*
 * The Redis command table and the interface for implementing commands. Apps, `tell` and the help
 * all use this one table.
 *
 * A query is one command with its arguments, its client and the reply that is being written. It
 * runs to completion, or calls query_block_on_keys if it has to block and run again later.
 */
#ifndef SIM_REDIS_COMMANDS_QUERY_H
#define SIM_REDIS_COMMANDS_QUERY_H

#include "sim/net/payload.h"
#include "sim/net/reply.h"
#include "sim/redis/key_sizes.h"
#include "sim/redis/store_state.h"

/* Flags that describe a command and determine when it is rejected (server.h of Redis 7.0). */
enum command_flag {
    COMMAND_WRITES = 1,      /* Rejected on a replica, and while the server cannot persist. */
    COMMAND_DENY_OOM = 2,    /* Rejected when maxmemory is reached. */
    COMMAND_READS = 4,       /* Rejected if the data may be stale and stale reads are off. */
    COMMAND_LOADING = 8,     /* Allowed while the server loads its files. */
    COMMAND_PROTECTED = 16,  /* Allowed only if enable-debug-command permits it. */
    COMMAND_NO_MULTI = 32,   /* Not allowed in a transaction. */
    COMMAND_NOT_QUEUED = 64, /* Runs immediately in a transaction, like EXEC, DISCARD and WATCH. */
    COMMAND_SUBSCRIBER_OK = 128,  /* Allowed for a subscribed RESP2 client. */
    COMMAND_RAW_REPLY = 256,      /* redis-cli prints the reply raw. */
    COMMAND_SECRET = 512,         /* Has passwords, so SLOWLOG omits it and MONITOR redacts them. */
    COMMAND_MAY_REPLICATE = 1024, /* Paused together with writes, like PUBLISH. */
    COMMAND_SCRIPT = 1 << 20, /* Runs a script, like EVAL. The script determines the other flags. */
    COMMAND_HAS_SUBCOMMANDS = 2048, /* Has subcommands, like CONFIG. See command_groups.def. */
    COMMAND_SKIP_MONITOR = 4096     /* Not shown by MONITOR. */
};

struct query;

struct redis_command {
    const char *name;
    int arity; /* Includes the name. A negative arity is a minimum. */
    unsigned flags;
    /* The indexes of the key arguments. `first_key` is 0 if there are none, and a `last_key` of
     * -1 means the last argument. */
    int first_key, last_key, key_step;
    void (*run)(struct query *query);
    const char *arguments; /* For example, "key value [EX seconds]". */
    const char *en, *ko;   /* A one-sentence description. */
};
/* Returns NULL for an unknown command. */
const struct redis_command *command_find(struct string name);
/* Iterates in name order, and returns NULL at the end. */
const struct redis_command *command_at(uint32_t i);
bool command_tool(uint32_t i, struct tool_command *command); /* Does the same for the help. */
/* Finds a subcommand, which has a name such as "CONFIG|GET". */
const struct redis_command *command_find_subcommand(const struct redis_command *command,
                                                    struct string name);
const struct redis_command *command_subcommand_at(uint32_t i);
/* Advances *index to the next key argument, starting from 0. Returns false if there are no more.
 * This also handles commands like ZUNION, which have a numkeys argument before their keys. */
bool command_key_next(const struct redis_command *command, const struct string *argv, uint32_t argc,
                      uint32_t *index);
/* Returns the index of the numkeys argument, or 0 if there is none. */
uint32_t command_numkeys(const struct redis_command *command);
/* Commands and subcommands are numbered from 1, so that a world can store a reference to one. */
uint32_t command_number(const struct redis_command *command);
const struct redis_command *command_by_number(uint32_t number); /* Returns NULL for 0. */

struct query {
    struct world *world;
    uint32_t id;                /* The Redis server. */
    uint32_t count;             /* The number of arguments. */
    const struct string *words; /* The arguments, starting with the command name. */
    /* The size of the rewritten command in the AOF, or 0 if this one is logged unchanged. */
    uint32_t log_bytes;
    struct redis_client_state *visitor;
    struct reply *reply;
    const struct redis_command *command;
    uint64_t dirty;         /* The server's change counter before the command. */
    uint64_t cost_ns;       /* CPU time beyond that of a small command. */
    uint64_t stall_ns;      /* How long the command stalls the main thread, as DEBUG SLEEP does. */
    ref blocked_entry;      /* Its struct blocked_command, if the command has been blocked. */
    uint32_t ready_key_arg; /* The index of the key argument that woke the command, or 0. */
    bool waits;             /* The command is blocked, so there is no reply yet. */
    bool raw_reply;         /* `tell` prints the reply raw. */
    bool is_push;           /* The reply is a push message, which CLIENT REPLY does not suppress. */
    bool from_script;       /* A script called the command. */
    bool out_of_memory;     /* maxmemory had been reached when the command arrived. */
    bool error_counted;     /* INFO errorstats has already counted its error. */
};

#define QUERY_STALL_THRESHOLD_NS (100 * US_NS)

/* Charges CPU time to the main thread. Long work also delays the command's own reply. */
static inline void query_charge(struct query *query, uint64_t cost_ns)
{
    if (cost_ns < QUERY_STALL_THRESHOLD_NS)
        query->cost_ns += cost_ns;
    else
        query->stall_ns += cost_ns;
}

/* --- dispatch.c
 * -------------------------------------------------------------------------------------
 */

/* Looks up the command and runs it, or replies with the reason why it cannot run. */
void query_dispatch(struct query *query);
/* Runs a command that has already been checked, such as one from a transaction or one that was
 * blocked. */
void query_call(struct query *query);
/* Runs an app's request and returns the reply, whose type is RESP_NONE if it comes later. */
struct message query_handle_request(struct world *world, uint32_t id, uint32_t connection,
                                    const struct message *request);
/* Sends a deferred reply. */
void query_send(struct world *world, uint32_t id, uint32_t connection, struct reply *reply);
/* Sends an unsolicited push message. If the client reads too slowly, the next cron run
 * disconnects it. */
void query_push(struct world *world, uint32_t id, uint32_t connection, const struct reply *reply);
/* Looks up a command, or its subcommand if it has any. Returns NULL if there is none. */
const struct redis_command *command_resolve(const struct string *argv, uint32_t argc);

/* --- transactions.c ----------------------------------------------------------------------------
 */

/* Returns the command's flags. For EXEC, these cover all the commands that it will run. */
unsigned transaction_flags(const struct query *query);
/* Returns true if the command was queued for EXEC, in which case it has been answered. */
bool transaction_try_queue(struct query *query);
/* Runs the client's queued commands from index `from`, and ends the transaction. */
void transaction_run(struct query *exec, uint32_t from);
/* Rejects EXEC and discards the queued commands. */
void transaction_abort(struct query *query, const char *error);

/* --- step.c: a RESP_STEP that the server has admitted ----------------------------------------- */
struct message step_run(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *request);

/* --- session.c: a command of Spring Session that the server has admitted ---------------------- */
struct message session_command_run(struct world *world, uint32_t id, uint32_t connection,
                                   const struct message *request);

/* --- monitor.c: called after a command has run ------------------------------------------------ */
void monitor_feed(const struct query *query);

/* --- blocking.c ---------------------------------------------------------------------------------
 */

/* Blocks until one of the `count` keys starting at argument `first` has a value of this type.
 * The command then runs again, and finds that key with query_key_is_ready. On timeout, the reply
 * is a nil array. Returns false inside a transaction, where the command cannot block and must
 * reply. */
bool query_block_on_keys(struct query *query, uint32_t first, uint32_t count, enum object_type type,
                         uint64_t deadline_ns);
/* Returns true if the command may use the key at argument `i`. A command that was blocked may
 * only use the key that woke it. */
static inline bool query_key_is_ready(const struct query *query, uint32_t i)
{
    return query->ready_key_arg == 0 || query->ready_key_arg == i;
}
/* Blocks the command until the client pause ends. */
void query_pause(struct query *query);
/* Blocks the command because its script does not end. blocked_reply_to_script delivers the
 * reply. */
void query_block_on_script(struct query *query);
void blocked_reply_to_script(struct world *world, uint32_t id, struct reply *reply);
/* Blocks WAIT, which runs again whenever replicas acknowledge. Returns false if it has timed out
 * or is in a transaction, and so must reply. A timeout_ms of 0 waits indefinitely. */
bool query_wait_replicas(struct query *query, uint64_t timeout_ms);
/* Queues the command behind a blocked one on the same connection. Returns false if there is
 * none. */
bool query_queue_if_blocked(struct query *query);

/* Serves the clients that are blocked on keys that have changed. Called after every command. */
void blocked_serve_ready(struct world *world, uint32_t id);
/* Does the same, and also handles timeouts. */
void waiting_check(struct world *world, uint32_t id);
void waiting_resume_paused(struct world *world, uint32_t id); /* Called when a client pause ends. */
void waiting_replicas(struct world *world, uint32_t id);
/* UINT32_MAX selects all connections. */
void blocked_discard(struct world *world, uint32_t id, uint32_t connection);
/* Implements CLIENT UNBLOCK, as a timeout or with an error. Returns false if the client is not
 * blocked on a key. */
bool blocked_unblock_client(struct world *world, uint32_t id, uint32_t connection, bool with_error);
/* Called when a master becomes a replica. Clients blocked on keys or in WAIT get an error and
 * are disconnected. */
void waiting_disconnect(struct world *world, uint32_t id);

/* --- blocking_keys.c: the wait queues of keys ------------------------------------------------- */

/* Returns the key's blocked commands as refs to struct blocked_command, oldest first, or NULL if
 * there are none. */
struct vector *blocking_keys_find(const struct world *world, uint32_t id, uint32_t key);
void blocking_keys_add(struct world *world, uint32_t id, uint32_t key, ref blocked);
void blocking_keys_remove(struct world *world, uint32_t id, uint32_t key, ref blocked);
/* Called when a journal entry has changed this key. */
void awaited_touched(struct world *world, uint32_t id, uint32_t key);
void awaited_flushed(struct world *world, uint32_t id);

/* --- lookup.c: keys and their values -----------------------------------------------------------
 */

static inline struct string query_arg(const struct query *query, uint32_t i)
{
    return i < query->count ? query->words[i] : (struct string){"", 0};
}
static inline bool query_is(const struct query *query, uint32_t i, const char *name)
{
    return string_is(query_arg(query, i), name);
}
static inline struct keyspace *query_keys(const struct query *query)
{
    return &store_at(query->world, query->id)->keys;
}
/* EXPIREAT and TIME use query_clock_ms, which is Unix time in milliseconds, based on the date at
 * which an app connected. Without an app, it counts from the start of the simulation. The server
 * always counts from that start internally, and query_to_simulated_ms converts to its clock. */
/* The date of the simulation's start, or 0 if no app has connected. */
uint64_t query_date_ms(const struct query *query);
uint64_t query_clock_ms(const struct query *query);
uint64_t query_to_simulated_ms(const struct query *query, int64_t date_ms);

/* Returns the number of a key in the connection's database. See key_of. */
static inline uint32_t query_key(const struct query *query, struct string name, bool create)
{
    return key_in(query->world, query->visitor->database, name, create);
}
/* Parses a database number. On failure, replies with an error and returns false. */
bool query_parse_database(struct query *query, uint32_t i, uint32_t *database);
/* Returns the entry of an existing key, or NULL. Unless `key` is NULL, *key becomes the key's
 * number, or UINT32_MAX if the name is unknown to the world. */
struct key_row *query_lookup_key(struct query *query, struct string name, uint32_t *key);
/* query_lookup_key counts as an access for eviction, and a read also as a hit or a miss. This
 * variant is no access (LOOKUP_NOTOUCH). */
struct key_row *query_inspect_key(struct query *query, struct string name, uint32_t *key);
/* This variant records nothing, so it suits a key that the command has already looked up. */
struct key_row *query_find_key(struct query *query, struct string name, uint32_t *key);
/* Looks up the key at argument `i`, and sets *object to its value, or to NULL if it does not
 * exist. If the key has another type, replies with an error and returns false. */
bool query_object(struct query *query, uint32_t i, enum object_type type, struct object **object);
/* Returns the value that the command has just written at argument `i`, or NULL. This is no access.
 */
struct object *query_written_object(struct query *query, uint32_t i);
/* Does the same for a string, and sets *exists. */
bool query_string(struct query *query, uint32_t i, struct string *value, bool *exists);

/* Replies with an error, and returns false for the caller to pass on. */
static inline bool query_refuse(struct query *query, const char *error)
{
    reply_error(query->reply, error);
    return false;
}

/* Parses an integer. On failure, replies with an error and returns false. */
bool query_number(struct query *query, uint32_t i, int64_t *number);
/* Replies with "ERR invalid expire time in 'set' command". */
void reply_invalid_expire_time(struct query *query);
/* Parses a blocking command's timeout in seconds into a deadline. */
bool query_timeout(struct query *query, uint32_t i, uint64_t *deadline_ns);
/* Resolves LRANGE's start and stop, which count from the end if negative. Returns false if the
 * range is empty. */
bool resolve_index_range(int64_t start, int64_t stop, uint32_t length, uint32_t *first,
                         uint32_t *count);
/* The CPU time to read an element and write it to a reply. */
#define REPLY_ELEMENT_NS 60u
/* Appends 127.0.0.1 and the port at which an external app reaches the component. For `tell`,
 * appends the component's simulated address. */
void query_append_address(struct text *text, const struct query *query, uint32_t component);
/* Does the same, but appends only the IP address and returns the port. */
uint16_t query_ip_add(struct text *text, const struct query *query, uint32_t component);
/* Replies with "wrong number of arguments for 'config|get' command". */
void reply_wrong_arity(struct query *query);
/* Replies that a real Redis feature is not simulated, because neither OK nor "unknown" would be
 * true. */
void reply_not_simulated(struct query *query, const char *feature, const char *available);
/* Replies with "unknown subcommand 'FOO'. Try CONFIG HELP." */
void reply_unknown_subcommand(struct query *query);
/* Replies with "unknown subcommand or wrong number of arguments for 'PAUSE'. Try CLIENT HELP." */
void reply_subcommand_syntax_error(struct query *query);
/* Implements HELP for a command that has no help text of its own, by listing its simulated
 * subcommands. */
void reply_subcommand_help(struct query *query);
/* Writes INFO lines with the protocol's line endings. */
void reply_info_lines(struct reply *reply, const char *lines);
void reply_help(struct reply *reply, const char *const *lines); /* `lines` ends with NULL. */

/* --- Changing keys ---------------------------------------------------------------------------- */

/* Returns the command's size in the AOF. The command is logged as the client sent it, unless
 * query_log_as has rewritten it, for example from SPOP to SREM. */
uint32_t query_logged_bytes(const struct query *query);
void query_log_as(struct query *query, const struct string *argv, uint32_t argc);
uint32_t arguments_resp_bytes(const struct string *argv, uint32_t argc);

/* With ENTRY_SAID, the client's own command is logged instead of a SET. */
void query_set(struct query *query, struct string name, struct string value, uint16_t flags);
/* Edits a key's value, creating the key if necessary. ENTRY_MORE means that another entry of the
 * same command follows, and only the last entry carries the command's size. */
void query_edit(struct query *query, struct string name, enum edit_op op, const struct string *argv,
                uint32_t argc, uint16_t flags);
/* Does the same with a number as the first or only argument. */
void query_edit_number(struct query *query, struct string name, enum edit_op op, int64_t number,
                       const struct string *value, uint16_t flags);
/* Deletes a key on behalf of any command. */
void query_delete(struct query *query, struct string name, uint16_t flags);
/* Sets the number of changes that the command made, as INFO and the save rules count them. */
void query_set_dirty(struct query *query, uint64_t changes);

extern const char wrong_type[], not_an_integer[], syntax_error[], out_of_range[];

/* Declares the function of each command. */
#define COMMAND(name, arity, flags, keys, function, arguments, en, ko)                             \
    void function(struct query *query);
#include "sim/redis/commands/commands.def"
#include "sim/redis/commands/command_groups.def"
#undef COMMAND

#endif
