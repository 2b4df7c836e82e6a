/* Implements the built-in modes of redis-cli 7.0: --latency, --scan and --bigkeys. */
#include "sim/shell_tools/internal.h"

#include "sim/shell_tools/redis.h"

#define SAMPLES    100u
#define PAGE_BYTES 32768

/* Measures only the network round trip, not the time that a PING would wait inside Redis. */
static void latency_add(const struct shell_run *run, uint32_t id)
{
    struct probe probe = probe_begin(run);
    uint64_t min_ms = UINT64_MAX, largest = 0, sum = 0, count = 0, round_ns;
    uint32_t to = component_at(run->world, id)->machine;
    for (unsigned i = 0; i < SAMPLES; i++) {
        if (probe_echo(&probe, run->machine, to, &round_ns) != PROBE_OPEN)
            continue;
        /* Counts millisecond ticks of the client's clock. */
        uint64_t ms = (round_ns + stream_below(&probe.draws, MS_NS)) / MS_NS;
        min_ms = ms < min_ms ? ms : min_ms;
        largest = ms > largest ? ms : largest;
        sum += ms;
        count++;
    }
    if (count != 0)
        SAY(run->text, "min: {}, max: {}, avg: {.2} ({} samples)", N(min_ms), N(largest),
            N(sum * 100 / count), N(count));
    text_add(run->text, "^C\n");
}

static const struct {
    const char *name, *size, *unit;
} types[] = {{"string", "STRLEN", "bytes"}, {"list", "LLEN", "items"},
             {"hash", "HLEN", "fields"},    {"stream", "XLEN", "entries"},
             {"set", "SCARD", "members"},   {"zset", "ZCARD", "members"}};
#define TYPES (sizeof types / sizeof *types)

struct scan {
    const struct shell_run *run;
    uint32_t id;
    const char *database;
    bool raw; /* Print keys unquoted, as when writing to a pipe. */
    uint64_t all, seen, name_bytes;
    struct {
        uint64_t keys, sum, largest;
        char biggest[256];
    } of[TYPES];
};

static void scan_run_command(const struct scan *scan, const struct command *words,
                             struct text *answer)
{
    struct world *world = scan->run->world;
    struct error error;
    struct command sent; /* A Sentinel has no databases, so -n is dropped. */
    command_tail(&sent, words, component_at(world, scan->id)->kind == KIND_STORE ? 0 : 2);
    text_clear(answer);
    component_kind(world, scan->id)->tell(world, scan->id, &sent, answer, &error);
    if (answer->used != 0 && answer->at[answer->used - 1] == '\n')
        answer->at[--answer->used] = 0;
}

static uint64_t scan_query_integer(const struct scan *scan, const char *verb, const char *key)
{
    char answer[40];
    struct command words;
    uint64_t number = 0;
    command_of(&words, "-n", scan->database, verb, key, NULL);
    scan_run_command(scan, &words, &TEXT(answer));
    if (strncmp(answer, "(integer) ", 10) == 0)
        shell_number(answer + 10, UINT64_MAX, &number);
    return number;
}

static void key_print(struct scan *scan, const char *key)
{
    SAY(scan->run->text, scan->raw ? "{}\n" : "\"{}\"\n", W(key));
}

static void scan_measure_key(struct scan *scan, const char *key)
{
    char type[40];
    struct command words;
    size_t t = 0;
    command_of(&words, "-n", scan->database, "TYPE", key, NULL);
    scan_run_command(scan, &words, &TEXT(type));
    while (t < TYPES && !is_word(type, types[t].name))
        t++;
    if (t == TYPES)
        return;
    uint64_t size = scan_query_integer(scan, types[t].size, key);
    if (size > scan->of[t].largest) {
        scan->of[t].largest = size;
        SAY(&TEXT(scan->of[t].biggest), "{}", W(key));
        SAY(scan->run->text, "[{05.2}%] Biggest {-6} found so far '\"{}\"' with {} {}\n",
            N(scan->all ? scan->seen * 10000 / scan->all : 0), W(type), W(key), N(size),
            W(types[t].unit));
    }
    scan->of[t].keys++;
    scan->of[t].sum += size;
    scan->seen++;
    scan->name_bytes += strlen(key);
}

/* Calls `visit` for each matching key. Returns false, after printing the error, if Redis rejects
 * SCAN. */
static bool scan_for_each_key(struct scan *scan, const char *pattern,
                              void (*visit)(struct scan *scan, const char *key))
{
    char cursor[24] = "0", page[PAGE_BYTES];
    struct command words;
    do {
        command_of(&words, "-n", scan->database, "SCAN", cursor, "MATCH", pattern, "COUNT", "50",
                   NULL);
        scan_run_command(scan, &words, &TEXT(page));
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
    } while (!is_word(cursor, "0") && !scan->run->text->cut);
    return true;
}

static void bigkeys_add(struct scan *scan)
{
    struct text *text = scan->run->text;
    scan->all = scan_query_integer(scan, "DBSIZE", NULL);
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
    for (size_t t = 0; t < TYPES; t++)
        if (scan->of[t].largest != 0)
            SAY(text, "Biggest {6} found '\"{}\"' has {} {}\n", W(types[t].name),
                W(scan->of[t].biggest), N(scan->of[t].largest), W(types[t].unit));
    text_add_char(text, '\n');
    for (size_t t = 0; t < TYPES; t++)
        SAY(text, "{} {}s with {} {} ({05.2}% of keys, avg size {.2})\n", N(scan->of[t].keys),
            W(types[t].name), N(scan->of[t].sum), W(types[t].unit),
            N(scan->of[t].keys * 10000 / seen),
            N(scan->of[t].keys ? scan->of[t].sum * 100 / scan->of[t].keys : 0));
}

void redis_mode_run(const struct shell_run *run, uint32_t id, const char *mode, const char *pattern,
                    bool raw, const char *database)
{
    struct scan scan = {.run = run, .id = id, .raw = raw, .database = database};
    if (component_at(run->world, id)->paused) /* The real redis-cli would wait forever. */
        text_add(run->text, "^C\n");
    else if (is_word(mode, "--latency"))
        latency_add(run, id);
    else if (is_word(mode, "--scan"))
        scan_for_each_key(&scan, pattern, key_print);
    else
        bigkeys_add(&scan);
}
