/*
 * Implements the SLOWLOG and LATENCY commands, which report slow commands and stalls of the main
 * thread (slowlog.c, latency.c of Redis 7.0).
 */
#include "sim/redis/commands/query.h"

/* --- SLOWLOG -----------------------------------------------------------------------------------
 */

static void reply_slowlog_entry(struct query *query, const struct slowlog_entry *entry)
{
    struct world *world = query->world;
    const char *cursor = arena_at(&world->region, entry->packed_args), *end = cursor + entry->bytes;
    struct string arg;
    char address[40] = "";
    struct text text = TEXT(address);
    if (entry->peer == 0 || component_at(world, entry->peer)->machine == 0)
        text_add(&text, "127.0.0.1");
    else
        text_add_ip(&text, tcp_address(world, component_at(world, entry->peer)->machine));
    text_printf(&text, ":%u", entry->port);
    reply_array(query->reply, 6);
    reply_integer(query->reply, entry->id);
    reply_integer(query->reply, (int64_t)(entry->time_s + query_date_ms(query) / 1000));
    reply_integer(query->reply, (int64_t)entry->duration_us);
    reply_array(query->reply, entry->argc);
    for (uint32_t i = 0; i < entry->argc && string_next(&cursor, end, &arg); i++)
        reply_word(query->reply, arg);
    reply_words(query->reply, address);
    string_next(&cursor, end, &arg);
    reply_word(query->reply, arg);
}

void redis_slowlog_get(struct query *query)
{
    const struct vector *entries = &store_at(query->world, query->id)->tools.slowlog;
    int64_t wanted = 10;
    if (query->count > 3) {
        reply_subcommand_syntax_error(query);
        return;
    }
    if (query->count == 3 && (!string_number(query->words[2], &wanted) || wanted < -1)) {
        reply_error(query->reply, "ERR count should be greater than or equal to -1");
        return;
    }
    uint32_t count = wanted < 0 || wanted > entries->count ? entries->count : (uint32_t)wanted;
    reply_array(query->reply, count);
    for (uint32_t i = 1; i <= count; i++)
        reply_slowlog_entry(query, vector_at(&query->world->region, entries, entries->count - i));
}

void redis_slowlog_len(struct query *query)
{
    reply_integer(query->reply, store_at(query->world, query->id)->tools.slowlog.count);
}

void redis_slowlog_reset(struct query *query)
{
    slowlog_trim(query->world, query->id, 0);
    reply_status(query->reply, "OK");
}

void redis_slowlog_help(struct query *query)
{
    static const char *const help[] = {
        "SLOWLOG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
        "GET [<count>]",
        "    Return top <count> entries from the slowlog (default: 10, -1 mean all).",
        "    Entries are made of:",
        "    id, timestamp, time in microseconds, arguments array, client IP and port,",
        "    client name",
        "LEN",
        "    Return the length of the slowlog.",
        "RESET",
        "    Reset the slowlog.",
        "HELP",
        "    Prints this help.",
        NULL};
    reply_help(query->reply, help);
}

/* --- LATENCY -----------------------------------------------------------------------------------
 */

enum advice {
    ADVICE_SLOWLOG = 1,
    ADVICE_OBJECTS = 2,
    ADVICE_FSYNC_POLICY = 4,
    ADVICE_DISK = 8,
    ADVICE_CONTENTION = 16,
    ADVICE_REWRITE = 32,
    ADVICE_EVICTION = 64
};

static const struct {
    const char *name;
    unsigned advice;
} events[] = {
    [LATENCY_COMMAND] = {"command", ADVICE_SLOWLOG | ADVICE_OBJECTS},
    [LATENCY_FORK] = {"fork", 0},
    [LATENCY_AOF_WRITE] = {"aof-write", 0},
    [LATENCY_AOF_WRITE_ALONE] = {"aof-write-alone", ADVICE_DISK},
    [LATENCY_AOF_WRITE_CHILD] = {"aof-write-active-child", ADVICE_DISK | ADVICE_REWRITE},
    [LATENCY_AOF_WRITE_FSYNC] = {"aof-write-pending-fsync", ADVICE_DISK | ADVICE_CONTENTION},
    [LATENCY_AOF_FSYNC] = {"aof-fsync-always", ADVICE_FSYNC_POLICY},
    [LATENCY_EXPIRE] = {"expire-cycle", ADVICE_OBJECTS},
    [LATENCY_EVICTION] = {"eviction-cycle", ADVICE_OBJECTS | ADVICE_EVICTION}};

static const struct latency *series_of(const struct query *query, unsigned event)
{
    return latency_of(query->world, query->id, (enum latency_event)event);
}

/* Returns the sample's time, based on the date at which an app connected. */
static int64_t sample_time_s(const struct query *query, const struct latency *series, unsigned i)
{
    return (int64_t)(series->samples[i].time_s + query_date_ms(query) / 1000);
}

void redis_latency_latest(struct query *query)
{
    uint32_t count = 0;
    for (unsigned event = 0; event < LATENCY_EVENTS; event++)
        count += series_of(query, event) != NULL;
    reply_array(query->reply, count);
    for (unsigned event = 0; event < LATENCY_EVENTS; event++) {
        const struct latency *series = series_of(query, event);
        if (series == NULL)
            continue;
        unsigned last = (series->next + LATENCY_SAMPLES - 1) % LATENCY_SAMPLES;
        reply_array(query->reply, 4);
        reply_words(query->reply, events[event].name);
        reply_integer(query->reply, sample_time_s(query, series, last));
        reply_integer(query->reply, series->samples[last].ms);
        reply_integer(query->reply, series->max_ms);
    }
}

static uint32_t count_samples(const struct latency *series)
{
    uint32_t count = 0;
    for (unsigned i = 0; i < LATENCY_SAMPLES; i++)
        count += series->samples[i].ms != 0;
    return count;
}

void redis_latency_history(struct query *query)
{
    const struct latency *series = NULL;
    for (unsigned event = 0; event < LATENCY_EVENTS; event++)
        if (query_is(query, 2, events[event].name))
            series = series_of(query, event);
    reply_array(query->reply, series == NULL ? 0 : count_samples(series));
    for (unsigned i = 0; series != NULL && i < LATENCY_SAMPLES; i++) {
        unsigned index = (series->next + i) % LATENCY_SAMPLES;
        if (series->samples[index].ms == 0)
            continue;
        reply_array(query->reply, 2);
        reply_integer(query->reply, sample_time_s(query, series, index));
        reply_integer(query->reply, series->samples[index].ms);
    }
}

void redis_latency_reset(struct query *query)
{
    int64_t count = 0;
    for (unsigned event = 0; event < LATENCY_EVENTS; event++) {
        bool is_selected = query->count == 2;
        for (uint32_t i = 2; i < query->count; i++)
            is_selected = is_selected || query_is(query, i, events[event].name);
        if (!is_selected || series_of(query, event) == NULL)
            continue;
        latency_reset(query->world, query->id, (enum latency_event)event);
        count++;
    }
    reply_integer(query->reply, count);
}

/* --- LATENCY DOCTOR ----------------------------------------------------------------------------
 */

static void append_latency_spikes(const struct world *world, const struct latency *series,
                                  struct text *report)
{
    uint64_t count = count_samples(series), sum = 0, deviation_sum = 0, first_s = UINT64_MAX;
    for (unsigned i = 0; i < LATENCY_SAMPLES; i++) {
        sum += series->samples[i].ms;
        if (series->samples[i].ms != 0 && series->samples[i].time_s < first_s)
            first_s = series->samples[i].time_s;
    }
    uint64_t average = sum / count, period_s = clock_s(world) - first_s;
    for (unsigned i = 0; i < LATENCY_SAMPLES; i++) {
        uint64_t ms = series->samples[i].ms;
        deviation_sum += ms == 0 ? 0 : ms > average ? ms - average : average - ms;
    }
    text_printf(report, "%" PRIu64 " latency spikes (average %" PRIu64 "ms, ", count, average);
    text_printf(report, "mean deviation %" PRIu64 "ms, period ", deviation_sum / count);
    text_add_fixed(report, (int64_t)((period_s == 0 ? 1 : period_s) * 100 / count), 2);
    text_printf(report, " sec). Worst all time event %ums.\n", series->max_ms);
}

static void append_latency_advice(const struct world *world, uint32_t id, unsigned advice,
                                  struct text *report)
{
    static const struct {
        unsigned advice;
        const char *text;
    } messages[] = {
        {ADVICE_SLOWLOG,
         "- Check your Slow Log to understand what are the commands you are running which are too "
         "slow to execute. Please check https://redis.io/commands/slowlog for more information."},
        {ADVICE_DISK,
         "- SSD disks are able to reduce fsync latency, and total time needed for snapshotting and "
         "AOF log rewriting (resulting in smaller memory usage). With extremely high write load "
         "SSD "
         "disks can be a good option. However Redis should perform reasonably with high load using "
         "normal disks. Use this advice as a last resort."},
        {ADVICE_CONTENTION, "- Try to lower the disk contention. This is often caused by other "
                            "disk intensive processes "
                            "running in the same computer (including other Redis instances)."},
        {ADVICE_REWRITE,
         "- Assuming from the point of view of data safety this is viable in your environment, you "
         "could try to enable the 'no-appendfsync-on-rewrite' option, so that fsync will not be "
         "performed while there is a child rewriting the AOF file or producing an RDB file (the "
         "moment where there is high disk contention)."},
        {ADVICE_FSYNC_POLICY, "- Your fsync policy is set to 'always'. It is very hard to get good "
                              "performances with such "
                              "a setup, if possible try to relax the fsync policy to 'onesec'."},
        {ADVICE_OBJECTS, "- Deleting, expiring or evicting (because of maxmemory policy) large "
                         "objects is a blocking "
                         "operation. If you have very large objects that are often deleted, "
                         "expired, or evicted, try "
                         "to fragment those objects into multiple smaller objects."},
        {ADVICE_EVICTION,
         "- Sudden changes to the 'maxmemory' setting via 'CONFIG SET', or allocation of large "
         "objects via sets or sorted sets intersections, STORE option of SORT, Redis Cluster large "
         "keys migrations (RESTORE command), may create sudden memory pressure forcing the server "
         "to "
         "block trying to evict keys. "}};
    uint64_t threshold_us = parameter_get(world, id, STORE_LATENCY_THRESHOLD) * 1000;
    if ((advice & ADVICE_SLOWLOG) != 0 &&
        parameter_get(world, id, STORE_SLOWLOG_SLOWER_THAN) > threshold_us)
        text_printf(report,
                    "\n- Your current Slow Log configuration only logs events that are slower than "
                    "your configured latency monitor threshold. Please use 'CONFIG SET "
                    "slowlog-log-slower-than %" PRIu64 "'.",
                    threshold_us);
    for (unsigned i = 0; i < sizeof messages / sizeof messages[0]; i++) {
        if ((advice & messages[i].advice) == 0)
            continue;
        text_printf(report, "\n%s", messages[i].text);
    }
}

void redis_latency_doctor(struct query *query)
{
    char buffer[4096];
    struct text text = TEXT(buffer), *report = &text;
    unsigned count = 0, advice = 0;
    text_clear(report);
    for (unsigned event = 0; event < LATENCY_EVENTS; event++) {
        const struct latency *series = series_of(query, event);
        if (series == NULL)
            continue;
        if (count++ == 0)
            text_add(report, "Dave, I have observed latency spikes in this Redis instance. You "
                             "don't mind talking about it, do you Dave?\n\n");
        text_printf(report, "%u. %s: ", count, events[event].name);
        append_latency_spikes(query->world, series, report);
        advice |= events[event].advice;
    }
    if (count == 0 && parameter_get(query->world, query->id, STORE_LATENCY_THRESHOLD) == 0) {
        text_add(
            report,
            "I'm sorry, Dave, I can't do that. Latency monitoring is disabled in this Redis "
            "instance. You may use \"CONFIG SET latency-monitor-threshold <milliseconds>.\" in "
            "order to enable it. If we weren't in a deep space mission I'd suggest to take a "
            "look at https://redis.io/topics/latency-monitor.");
    } else if (count == 0) {
        text_add(report, "Dave, no latency spike was observed during the lifetime of this Redis "
                         "instance, not in the slightest bit. I honestly think you ought to sit "
                         "down calmly, take a stress pill, and think things over.");
    } else if (advice == 0) {
        text_add(report,
                 "\nWhile there are latency events logged, I'm not able to suggest any easy "
                 "fix. Please use the Redis community to get some help, providing this "
                 "report in your help request.");
    } else {
        text_add(report, "\nI have a few advices for you:\n");
        append_latency_advice(query->world, query->id, advice, report);
    }
    text_add_char(report, '\n');
    reply_verbatim(query->reply, (struct string){buffer, (uint32_t)text.used});
}
