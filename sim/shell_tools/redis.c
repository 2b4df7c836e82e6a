/* Implements redis-cli 7.0, run on a simulated machine. */
#include "sim/shell_tools/redis.h"

#include "sim/redis/store_state.h"
#include "sim/shell_tools/internal.h"

static bool is_read_only_redis_command(const struct command *args)
{
    const char *first = command_word(args, 0);
    if (key_listed(first, "config slowlog client cluster sentinel memory latency pubsub"))
        return key_listed(command_word(args, 1),
                          "get len list info nodes slots shards masters master replicas slaves "
                          "sentinels ckquorum get-master-addr-by-name doctor stats usage latest "
                          "channels numsub keyslot myid");
    return key_listed(first, "ping info role dbsize get mget exists ttl pttl type strlen keys "
                             "scan lastsave time echo llen");
}

static bool reject_redis_write(const struct shell_run *run, uint32_t id, const struct command *args)
{
    char line[sizeof run->error->arguments[0]];
    SAY(&TEXT(line), "tell {} {} ...", W(component_at(run->world, id)->name),
        W(command_word(args, 0)));
    return error_set(run->error, ERROR_TOOL_ONLY_LOOKS, 0, line);
}

static bool send_redis_command(const struct shell_run *run, uint32_t id, unsigned at)
{
    const struct component *target = component_at(run->world, id);
    struct command args;
    command_tail(&args, run->words, at);
    if (!is_read_only_redis_command(&args))
        return reject_redis_write(run, id, &args);
    if (target->paused) { /* The real redis-cli would wait forever. */
        text_add(run->text, "^C\n");
        return true;
    }
    if (component_kind(run->world, id)->tell(run->world, id, &args, run->text, run->error))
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
         at += key_listed(word, "-c --raw") || word == mode ? 1 : 2)
        if (key_listed(word, "--latency --scan --bigkeys"))
            mode = word;
        else if (str_equals(word, "--raw"))
            raw = true;
        else if (str_equals(word, "--pattern"))
            pattern = command_word(run->words, at + 1);
        else if (str_equals(word, "-n"))
            database = command_word(run->words, at + 1);
        else if (str_equals(word, "-h"))
            name = command_word(run->words, at + 1);
        else if (!str_equals(word, "-c") &&
                 !(str_equals(word, "-p") &&
                   shell_parse_number(command_word(run->words, at + 1), 65535, &port)))
            return false;
    struct probe probe = probe_begin(run);
    struct shell_host host;
    uint32_t id = 0;
    bool known = probe_resolve(run->world, run->machine, name, &host);
    enum probe_result result =
        known ? probe_connect(&probe, run->machine, &host, port, TIME_NEVER, &id) : PROBE_REFUSED;
    if (result != PROBE_OPEN) {
        SAY(run->text, "Could not connect to Redis at {}:{}: {}\n", W(name), N(port),
            W(known ? probe_strerror(result) : "Name or service not known"));
        return error_exit(run->error, 1);
    }
    const struct component *target = component_at(run->world, id);
    if ((!mode && at >= run->words->count) ||
        (target->kind != KIND_STORE && target->kind != KIND_SENTINEL))
        return false;
    if (!mode) /* A command in another database needs `tell NAME -n`. */
        return !raw && str_equals(database, "0") && send_redis_command(run, id, at);
    redis_cli_run_mode(run, id, mode, pattern, raw, database);
    return true;
}
