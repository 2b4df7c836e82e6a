/*
 * Runs a Lua script, checks which of its commands are allowed, and charges its CPU time (script.c
 * of Redis 7.0).
 */
#include <string.h>

#include "sim/redis/commands/unsupported.h"
#include "sim/redis/commands/scripts.h"
#include "sim/redis/server_log.h"

#define START_NS       2000u
#define INSTRUCTION_NS 7u
/* A script is considered endless when it exceeds either limit: its Lua instructions, or the work
 * of its commands. Work is nanoseconds of CPU time, plus WORK_PER_BYTE for each byte of the
 * commands' arguments and replies. */
#define SCRIPT_INSTRUCTIONS_MAX 100000000u
#define SCRIPT_WORK_MAX         (2 * SECOND_NS)
#define WORK_PER_BYTE           8u
#define LOG_NOTICE              2 /* The default loglevel. */

struct run {
    struct query *query;
    /* The script's own client, so that its SELECT does not affect the caller. */
    struct redis_client_state client;
    struct reply reply; /* The reply to the script's last command. */
    unsigned flags;     /* enum script_flag */
    unsigned repl;      /* enum script_repl */
    uint32_t slot;
    bool wrote;
    uint64_t ns, work;
};

/* --- Reasons to reject a command -------------------------------------------------------------- */

/* Returns true if the list contains the command or, for a subcommand, its parent. */
static bool command_is_listed(const struct redis_command *command, const char *list)
{
    char name[32] = " ";
    size_t bytes = strcspn(command->name, "|");
    memcpy(name + 1, command->name, bytes);
    name[bytes + 1] = ' ';
    return strstr(list, name) != NULL;
}

static bool is_forbidden(const struct redis_command *command)
{
    return strstr(command->name, "|HELP") == NULL &&
           (strcmp(command->name, "CLUSTER|RESET") == 0 ||
            command_is_listed(
                command, " ACL AUTH BGREWRITEAOF BGSAVE BLMOVE BLPOP BRPOP BRPOPLPUSH BZPOPMAX"
                         " BZPOPMIN CLIENT CONFIG DEBUG DISCARD EVAL EVALSHA EVALSHA_RO EVAL_RO"
                         " EXEC FAILOVER FUNCTION HELLO LATENCY MODULE MONITOR MULTI PSUBSCRIBE"
                         " PUNSUBSCRIBE QUIT REPLCONF REPLICAOF RESET ROLE SAVE SCRIPT SHUTDOWN"
                         " SLAVEOF SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE UNSUBSCRIBE UNWATCH WAIT"
                         " WATCH "));
}

/* Once a script has written, its further writes are allowed, because it must not be left half
 * done. */
static const char *write_error(const struct run *run, unsigned flags, struct text *buffer)
{
    struct world *world = run->query->world;
    uint32_t id = run->query->id;
    enum resp_type reason = RESP_OK;
    if (run->repl != (SCRIPT_REPL_AOF | SCRIPT_REPL_REPLICA))
        return "ERR The lab logs and replicates every write: use redis.set_repl(redis.REPL_ALL)";
    if (run->wrote)
        return NULL;
    bool writes_refused = repl_refuses_write(world, id, &reason);
    if (writes_refused && reason != RESP_NOREPLICAS)
        return "READONLY You can't write against a read only replica.";
    if (store_denies(world, id) != RESP_OK) {
        if (store_at(world, id)->bgsave_failed != 0 && save_rules_on(world, id))
            return misconf_rdb;
        misconf_aof_add(buffer, world, id);
        return buffer->at;
    }
    if (writes_refused)
        return "NOREPLICAS Not enough good replicas to write.";
    if (run->query->out_of_memory && (flags & COMMAND_DENY_OOM) != 0 &&
        (run->flags & SCRIPT_ALLOW_OOM) == 0)
        return "OOM command not allowed when used memory > 'maxmemory'.";
    return NULL;
}

static const char *cluster_error(struct run *run, struct query *call)
{
    if (cluster_redirect_query(call)) {
        const char *error_reply = reply_bytes(call->reply);
        bool is_cluster_down =
            call->reply->used > 16 && memcmp(error_reply, "-CLUSTERDOWN The", 16) == 0;
        reply_release(call->reply);
        if (!is_cluster_down)
            return "ERR Script attempted to access a non local key in a cluster node";
        return parameter_get(call->world, call->id, STORE_CLUSTER_ALLOW_READS_WHEN_DOWN) != 0
                   ? "ERR Script attempted to execute a write command while the cluster is down "
                     "and readonly"
                   : "ERR Script attempted to execute a command while the cluster is down";
    }
    uint32_t slot = cluster_query_slot(call);
    if (slot == SLOT_OF_NO_KEY ||
        (run->flags & (SCRIPT_HAS_SHEBANG | SCRIPT_CROSS_SLOT)) != SCRIPT_HAS_SHEBANG)
        return NULL;
    run->slot = run->slot == SLOT_OF_NO_KEY ? slot : run->slot;
    return run->slot == slot
               ? NULL
               : "ERR Script attempted to access keys that do not hash to the same slot";
}

static const char *call_error(struct run *run, struct query *call, struct text *buffer)
{
    const struct redis_command *command = call->command;
    int count = (int)call->count;
    if (command == NULL || ((command->flags & COMMAND_HAS_SUBCOMMANDS) != 0 && count > 1)) {
        unsupported_command_record(call->world, call->id, call->words, command == NULL ? 1 : 2);
        call->command = NULL;
        return "ERR Unknown Redis command called from script";
    }
    if (command->arity < 0 ? count < -command->arity : count != command->arity)
        return "ERR Wrong number of args calling Redis command from script";
    if (is_forbidden(command))
        return "ERR This Redis command is not allowed from script";
    if (repl_refuses_read(call->world, call->id) && (command->flags & COMMAND_LOADING) == 0 &&
        !command_is_listed(command, " CLUSTER ECHO READONLY READWRITE "))
        return "ERR Can not execute the command on a stale replica";
    if ((run->flags & SCRIPT_NO_WRITES) != 0 &&
        ((command->flags & (COMMAND_WRITES | COMMAND_MAY_REPLICATE)) != 0 ||
         command_is_listed(command, " PFCOUNT ")))
        return "ERR Write commands are not allowed from read-only scripts.";
    if ((command->flags & COMMAND_WRITES) != 0) {
        const char *error = write_error(run, command->flags, buffer);
        if (error != NULL)
            return error;
        run->wrote = true;
    }
    return store_at(call->world, call->id)->cluster != 0 ? cluster_error(run, call) : NULL;
}

/* --- Callbacks for the engine ----------------------------------------------------------------- */

static void run_script_command(struct run *run, const struct string *argv, uint32_t argc)
{
    char buffer[100] = "";
    struct text text = TEXT(buffer);
    struct query call = {.world = run->query->world,
                         .id = run->query->id,
                         .count = argc,
                         .words = argv,
                         .visitor = &run->client,
                         .reply = &run->reply,
                         .command = command_resolve(argv, argc),
                         .from_script = true};
    const char *error = call_error(run, &call, &text);
    if (error == NULL) {
        query_call(&call);
    } else {
        reply_error(call.reply, error);
        command_stats_record(&call, 0, false, 0);
    }
    run->ns += TURN_COMMAND_NS + call.cost_ns;
}

static struct script_bytes host_call(void *user, const struct script_bytes *input, uint32_t count,
                                     int protocol)
{
    struct run *run = user;
    struct region *region = &run->query->world->region;
    uint64_t bytes = count * sizeof(struct string);
    for (uint32_t i = 0; i < count; i++)
        bytes += (uint64_t)input[i].bytes + 1;
    run->work += (bytes - count * sizeof(struct string) + run->reply.used) * WORK_PER_BYTE;
    reply_release(&run->reply);
    bool within_limits =
        run->ns + run->work <= SCRIPT_WORK_MAX && store_is_up(run->query->world, run->query->id);
    ref block = within_limits ? arena_take(region, bytes) : 0;
    if (block == 0)
        return (struct script_bytes){NULL, 0};
    struct string *argv = arena_at(region, block);
    char *out = (char *)(argv + count);
    for (uint32_t i = 0; i < count; i++) { /* Copy each argument with a terminating NUL. */
        if (input[i].bytes != 0)
            memcpy(out, input[i].at, input[i].bytes);
        out[input[i].bytes] = '\0';
        argv[i] = (struct string){out, input[i].bytes};
        out += input[i].bytes + 1;
    }
    run->reply.protocol = run->client.protocol = (uint32_t)protocol;
    run_script_command(run, argv, count);
    arena_give(region, block, bytes);
    return (struct script_bytes){run->reply.used == 0 ? NULL : reply_bytes(&run->reply),
                                 run->reply.used};
}

static void host_log(void *user, int level, struct script_bytes line)
{
    const struct run *run = user;
    char message[160] = "";
    for (uint32_t i = 0; i < line.bytes && i + 1 < sizeof message; i++)
        message[i] = (char)((unsigned char)line.at[i] < ' ' ? ' ' : line.at[i]);
    if (level == LOG_NOTICE)
        redis_log_notice(run->query->world, run->query->id, "%s", message);
    else if (level > LOG_NOTICE)
        redis_log_warning(run->query->world, run->query->id, "%s", message);
}

static void host_set_repl(void *user, unsigned repl)
{
    ((struct run *)user)->repl = repl;
}

static void host_reply(void *user, const char *data, uint32_t bytes)
{
    reply_raw(((struct run *)user)->query->reply, data, bytes);
}

static struct script_host make_script_host(struct run *run)
{
    return (struct script_host){run, host_call, host_log, host_set_repl, sha1_hex, host_reply};
}

static struct script_job make_script_job(const struct query *query, const struct script *script)
{
    struct script_job job = {.text = {script->text.at, script->text.bytes},
                             .protocol = (int)query->reply->protocol,
                             .instruction_limit = SCRIPT_INSTRUCTIONS_MAX};
    memcpy(job.sha, script->sha, sizeof job.sha);
    return job;
}

/* --- Running a script ------------------------------------------------------------------------- */

bool script_compiles(struct query *query, const struct script *script)
{
    struct run run = {.query = query};
    const struct script_host host = make_script_host(&run);
    struct script_job job = make_script_job(query, script);
    if (script_engine() != NULL)
        return script_engine()->check(&job, &host);
    return query_refuse(query, "ERR This build of the lab has no Lua, so it cannot run scripts");
}

/* The other checks for a #! line result from script_command_flags. */
static const char *start_error(const struct query *query, unsigned flags, bool read_only)
{
    if ((flags & SCRIPT_NO_CLUSTER) != 0 && store_at(query->world, query->id)->cluster != 0)
        return "ERR Can not run script on cluster, 'no-cluster' flag is set.";
    if (read_only && (flags & (SCRIPT_HAS_SHEBANG | SCRIPT_NO_WRITES)) == SCRIPT_HAS_SHEBANG)
        return "ERR Can not execute a script with write flag using *_ro command.";
    return NULL;
}

/* Returns true if the script raised or returned the error of its last command. */
static bool propagates_command_error(const struct run *run, uint32_t reply_start)
{
    const struct reply *reply = run->query->reply;
    uint32_t bytes = run->reply.used;
    return bytes > 2 && reply_bytes(&run->reply)[0] == '-' && reply->used - reply_start >= bytes &&
           memcmp(reply_bytes(reply) + reply_start, reply_bytes(&run->reply), bytes - 2) == 0;
}

static void run_script_job(struct run *run, struct script_job *job)
{
    struct query *query = run->query;
    struct store *redis = store_at(query->world, query->id);
    struct scripts *scripts = scripts_of(query->world, query->id);
    const struct script_host host = make_script_host(run);
    uint64_t extra_ns = redis->extra_ns;
    uint32_t reply_start = query->reply->used;
    bool is_outermost = redis->asked.open == 0;
    job->random = scripts->random;
    change_multi(query->world, query->id);
    enum script_outcome outcome = script_engine()->run(job, &host);
    if (!store_is_up(query->world, query->id))
        return;
    scripts->random = job->random;
    /* The time of its commands is charged as part of the script's own. */
    redis->extra_ns = extra_ns;
    if (outcome == SCRIPT_ENDLESS) {
        redis->tools.stuck = SCRIPT_STUCK_NEW;
        scripts->stuck = (struct stuck_script){.wrote = run->wrote, .line = job->line};
        memcpy(scripts->stuck.sha, job->sha, sizeof job->sha);
        return;
    }
    if (is_outermost)
        change_exec(query->world, query->id);
    query->error_counted = propagates_command_error(run, reply_start);
    query_charge(query, START_NS + run->ns + job->instructions * INSTRUCTION_NS);
}

void script_run(struct query *query, const struct script *script, uint32_t key_count,
                bool read_only)
{
    const char *error = start_error(query, script->flags, read_only);
    if (error != NULL) {
        reply_error(query->reply, error);
        return;
    }
    uint32_t count = query->count - 3;
    uint64_t bytes = ((uint64_t)count + 1) * sizeof(struct script_bytes);
    ref block = arena_take(&query->world->region, bytes);
    if (block == 0)
        return;
    struct script_bytes *argv = arena_at(&query->world->region, block);
    for (uint32_t i = 0; i < count; i++)
        argv[i] = (struct script_bytes){query->words[i + 3].at, query->words[i + 3].bytes};
    struct run run = {.query = query,
                      .client = *query->visitor,
                      .reply = {.world = query->world},
                      .flags = script->flags | (read_only ? SCRIPT_NO_WRITES : 0u),
                      .repl = SCRIPT_REPL_AOF | SCRIPT_REPL_REPLICA,
                      .slot = cluster_query_slot(query)};
    run.client.multi = MULTI_EXECUTING; /* A script's commands never block. */
    struct script_job job = make_script_job(query, script);
    job.args = argv;
    job.key_count = key_count;
    job.arg_count = count - key_count;
    run_script_job(&run, &job);
    reply_release(&run.reply);
    arena_give(&query->world->region, block, bytes);
}
