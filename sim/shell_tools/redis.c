/* Implements redis-cli 7.0, run on a simulated machine. */
#include "sim/shell_tools/redis.h"

#include "sim/redis/replication/repl.h"
#include "sim/redis/store_state.h"
#include "sim/shell_tools/internal.h"

bool redis_refuses(const struct world *world, uint32_t id, bool writes)
{
    enum resp_type why;
    if (component_at(world, id)->kind != KIND_STORE)
        return false;
    return store_at(world, id)->loading != LOADING_NO || repl_refuses_read(world, id) ||
           (writes && (store_denies(world, id) != RESP_OK || repl_refuses_write(world, id, &why)));
}

static bool is_read_only_redis_command(const struct command *words)
{
    const char *first = command_word(words, 0);
    if (shell_among(first, "config slowlog client cluster sentinel memory latency pubsub"))
        return shell_among(command_word(words, 1),
                           "get len list info nodes slots shards masters master replicas slaves "
                           "sentinels ckquorum get-master-addr-by-name doctor stats usage latest "
                           "channels numsub keyslot myid");
    return shell_among(first, "ping info role dbsize get mget exists ttl pttl type strlen keys "
                              "scan lastsave time echo llen");
}

static bool reject_redis_write(const struct shell_run *run, uint32_t id,
                               const struct command *words)
{
    char line[sizeof run->error->arguments[0]];
    SAY(&TEXT(line), "tell {} {} ...", W(component_at(run->world, id)->name),
        W(command_word(words, 0)));
    return error_set(run->error, ERROR_TOOL_ONLY_LOOKS, 0, line);
}

static bool command_send(const struct shell_run *run, uint32_t id, unsigned at)
{
    const struct component *target = component_at(run->world, id);
    struct command words;
    command_tail(&words, run->words, at);
    if (!is_read_only_redis_command(&words))
        return reject_redis_write(run, id, &words);
    if (target->paused) { /* The real redis-cli would wait forever. */
        text_add(run->text, "^C\n");
        return true;
    }
    if (component_kind(run->world, id)->tell(run->world, id, &words, run->text, run->error))
        return true;
    run->error->word = (uint16_t)(run->error->word + at);
    return false;
}

bool shell_redis_cli(const struct shell_run *run)
{
    const char *name = "127.0.0.1", *mode = NULL, *pattern = "*", *database = "0", *word;
    uint64_t port = 6379;
    unsigned at = 1;
    bool raw = false;
    for (; *(word = command_word(run->words, at)) == '-';
         at += shell_among(word, "-c --raw") || word == mode ? 1 : 2)
        if (shell_among(word, "--latency --scan --bigkeys"))
            mode = word;
        else if (is_word(word, "--raw"))
            raw = true;
        else if (is_word(word, "--pattern"))
            pattern = command_word(run->words, at + 1);
        else if (is_word(word, "-n"))
            database = command_word(run->words, at + 1);
        else if (is_word(word, "-h"))
            name = command_word(run->words, at + 1);
        else if (!is_word(word, "-c") &&
                 !(is_word(word, "-p") &&
                   shell_number(command_word(run->words, at + 1), 65535, &port)))
            return false;
    struct probe probe = probe_begin(run);
    struct shell_host host;
    uint32_t id = 0;
    bool known = probe_resolve(run->world, run->machine, name, &host);
    enum probe_end end =
        known ? probe_connect(&probe, run->machine, &host, port, TIME_NEVER, &id) : PROBE_REFUSED;
    if (end != PROBE_OPEN) {
        SAY(run->text, "Could not connect to Redis at {}:{}: {}\n", W(name), N(port),
            W(known ? probe_reason(end) : "Name or service not known"));
        return true;
    }
    const struct component *target = component_at(run->world, id);
    if ((!mode && at >= run->words->count) ||
        (target->kind != KIND_STORE && target->kind != KIND_SENTINEL))
        return false;
    if (!mode) /* A command in another database needs `tell NAME -n`. */
        return !raw && is_word(database, "0") && command_send(run, id, at);
    redis_mode_run(run, id, mode, pattern, raw, database);
    return true;
}
