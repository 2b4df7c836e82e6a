/* Implements the built-in modes of redis-cli 7.0: --latency, --scan and --bigkeys. */
#include "sim/shell_tools/internal.h"

#include "sim/shell_tools/redis.h"

#define SAMPLES    100u
#define PAGE_BYTES 32768

/* Measures only the network round trip, not the time that a PING would wait inside Redis. */
static void run_latency(const struct shell_run *run, uint32_t id)
{
    struct probe probe = probe_begin(run);
    uint64_t min_ms = UINT64_MAX, max_ms = 0, sum = 0, count = 0, rtt_ns;
    uint32_t to = component_at(run->world, id)->machine;
    for (unsigned i = 0; i < SAMPLES; i++) {
        if (probe_echo(&probe, run->machine, to, &rtt_ns) != PROBE_OPEN)
            continue;
        /* Counts millisecond ticks of the client's clock. */
        uint64_t ms = (rtt_ns + stream_below(&probe.random, MS_NS)) / MS_NS;
        min_ms = ms < min_ms ? ms : min_ms;
        max_ms = ms > max_ms ? ms : max_ms;
        sum += ms;
        count++;
    }
    if (count != 0)
        SAY(run->text, "min: {}, max: {}, avg: {.2} ({} samples)", N(min_ms), N(max_ms),
            N(sum * 100 / count), N(count));
    text_add(run->text, "^C\n");
}

static const struct {
    const char *name, *size_command, *unit;
} types[] = {{"string", "STRLEN", "bytes"}, {"list", "LLEN", "items"},
             {"hash", "HLEN", "fields"},    {"stream", "XLEN", "entries"},
             {"set", "SCARD", "members"},   {"zset", "ZCARD", "members"}};
#define TYPE_COUNT (sizeof types / sizeof *types)

struct scan {
    const struct shell_run *run;
    uint32_t id;
    const char *database;
    bool raw; /* Print keys unquoted, as when writing to a pipe. */
    uint64_t total_keys, seen, name_bytes;
    struct {
        uint64_t keys, sum, largest;
        char largest_key[256];
    } by_type[TYPE_COUNT];
};

static void scan_run_command(const struct scan *scan, const struct command *args,
                             struct text *reply)
{
    struct world *world = scan->run->world;
    struct error error;
    struct command sent; /* A Sentinel has no databases, so -n is dropped. */
    command_tail(&sent, args, component_at(world, scan->id)->kind == KIND_STORE ? 0 : 2);
    text_clear(reply);
    component_kind(world, scan->id)->tell(world, scan->id, &sent, reply, &error);
    if (reply->used != 0 && reply->at[reply->used - 1] == '\n')
        reply->at[--reply->used] = 0;
}

static uint64_t scan_query_integer(const struct scan *scan, const char *verb, const char *key)
{
    char reply[40];
    struct command args;
    uint64_t number = 0;
    command_of(&args, "-n", scan->database, verb, key, NULL);
    scan_run_command(scan, &args, &TEXT(reply));
    if (strncmp(reply, "(integer) ", 10) == 0)
        shell_parse_number(reply + 10, UINT64_MAX, &number);
    return number;
}

static void print_key(struct scan *scan, const char *key)
{
    SAY(scan->run->text, scan->raw ? "{}\n" : "\"{}\"\n", W(key));
}

static void scan_measure_key(struct scan *scan, const char *key)
{
    char type[40];
    struct command args;
    size_t t = 0;
    command_of(&args, "-n", scan->database, "TYPE", key, NULL);
    scan_run_command(scan, &args, &TEXT(type));
    while (t < TYPE_COUNT && !str_equals(type, types[t].name))
        t++;
    if (t == TYPE_COUNT)
        return;
    uint64_t key_size = scan_query_integer(scan, types[t].size_command, key);
    if (key_size > scan->by_type[t].largest) {
        scan->by_type[t].largest = key_size;
        SAY(&TEXT(scan->by_type[t].largest_key), "{}", W(key));
        SAY(scan->run->text, "[{05.2}%] Biggest {-6} found so far '\"{}\"' with {} {}\n",
            N(scan->total_keys ? scan->seen * 10000 / scan->total_keys : 0), W(type), W(key),
            N(key_size), W(types[t].unit));
    }
    scan->by_type[t].keys++;
    scan->by_type[t].sum += key_size;
    scan->seen++;
    scan->name_bytes += strlen(key);
}

/* Calls `visit` for each matching key. Returns false, after printing the error, if Redis rejects
 * SCAN. */
static bool scan_for_each_key(struct scan *scan, const char *pattern,
                              void (*visit)(struct scan *scan, const char *key))
{
    char cursor[24] = "0", page[PAGE_BYTES];
    struct command args;
    do {
        command_of(&args, "-n", scan->database, "SCAN", cursor, "MATCH", pattern, "COUNT", "50",
                   NULL);
        scan_run_command(scan, &args, &TEXT(page));
        if (strncmp(page, "1) \"", 4) != 0) {
            SAY(scan->run->text, "SCAN error: {}\n",
                W(page + (strncmp(page, "(error) ", 8) == 0 ? 8 : 0)));
            return false;
        }
        text_add_bytes(&TEXT(cursor), page + 4, strcspn(page + 4, "\""));
        for (char *at = page + strcspn(page, "\n"); (at = strchr(at, '"')) != NULL;) {
            char *end = at + strcspn(at, "\n");
            end[-1] = 0;
            visit(scan, at + 1);
            at = end;
        }
    } while (!str_equals(cursor, "0") && !scan->run->text->cut);
    return true;
}

static void run_bigkeys(struct scan *scan)
{
    struct text *text = scan->run->text;
    scan->total_keys = scan_query_integer(scan, "DBSIZE", NULL);
    text_add(text, "\n# Scanning the entire keyspace to find biggest keys as well as\n"
                   "# average sizes per key type.  You can use -i 0.1 to sleep 0.1 sec\n"
                   "# per 100 SCAN commands (not usually needed).\n\n");
    if (!scan_for_each_key(scan, "*", scan_measure_key))
        return;
    uint64_t seen = scan->seen != 0 ? scan->seen : 1;
    SAY(text,
        "\n-------- summary -------\n\nSampled {} keys in the keyspace!\n"
        "Total key length in bytes is {} (avg len {.2})\n\n",
        N(scan->seen), N(scan->name_bytes), N(scan->name_bytes * 100 / seen));
    for (size_t t = 0; t < TYPE_COUNT; t++)
        if (scan->by_type[t].largest != 0)
            SAY(text, "Biggest {6} found '\"{}\"' has {} {}\n", W(types[t].name),
                W(scan->by_type[t].largest_key), N(scan->by_type[t].largest), W(types[t].unit));
    text_add_char(text, '\n');
    for (size_t t = 0; t < TYPE_COUNT; t++)
        SAY(text, "{} {}s with {} {} ({05.2}% of keys, avg size {.2})\n", N(scan->by_type[t].keys),
            W(types[t].name), N(scan->by_type[t].sum), W(types[t].unit),
            N(scan->by_type[t].keys * 10000 / seen),
            N(scan->by_type[t].keys ? scan->by_type[t].sum * 100 / scan->by_type[t].keys : 0));
}

void redis_cli_run_mode(const struct shell_run *run, uint32_t id, const char *mode,
                        const char *pattern, bool raw, const char *database)
{
    struct scan scan = {.run = run, .id = id, .raw = raw, .database = database};
    if (component_at(run->world, id)->paused) /* The real redis-cli would wait forever. */
        text_add(run->text, "^C\n");
    else if (str_equals(mode, "--latency"))
        run_latency(run, id);
    else if (str_equals(mode, "--scan"))
        scan_for_each_key(&scan, pattern, print_key);
    else
        run_bigkeys(&scan);
}
