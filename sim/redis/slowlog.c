/*
 * Records slow commands for SLOWLOG, and stalls of the main thread for LATENCY (slowlog.c,
 * latency.c of Redis 7.0).
 */
#include <string.h>

#include "sim/redis/commands/scripts.h"

#define SLOWLOG_ARGUMENTS_MAX      32u  /* SLOWLOG_ENTRY_MAX_ARGC */
#define SLOWLOG_ARGUMENT_BYTES_MAX 128u /* SLOWLOG_ENTRY_MAX_STRING */

static struct tools *tools_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->tools;
}

/* --- SLOWLOG ---------------------------------------------------------------------------------- */

void slowlog_trim(struct world *world, uint32_t id, uint64_t max_entries)
{
    struct vector *rows = &tools_of(world, id)->slowlog;
    uint32_t removed = rows->count > max_entries ? rows->count - (uint32_t)max_entries : 0;
    for (uint32_t i = 0; i < removed; i++) {
        const struct slow *row = vector_at(&world->region, rows, i);
        arena_give(&world->region, row->words, row->bytes);
    }
    if (removed > 0 && rows->count > removed)
        memmove(vector_at(&world->region, rows, 0), vector_at(&world->region, rows, removed),
                (rows->count - removed) * sizeof(struct slow));
    rows->count -= removed;
}

/* Formats an argument, and truncates a long one as "xxxx... (72 more bytes)". */
static void format_slowlog_argument(struct text *text, struct string word)
{
    text_clear(text);
    text_add_bytes(text, word.at,
                   word.bytes < SLOWLOG_ARGUMENT_BYTES_MAX ? word.bytes
                                                           : SLOWLOG_ARGUMENT_BYTES_MAX);
    if (word.bytes <= SLOWLOG_ARGUMENT_BYTES_MAX)
        return;
    text_add(text, "... (");
    text_add_u64(text, word.bytes - SLOWLOG_ARGUMENT_BYTES_MAX);
    text_add(text, " more bytes)");
}

/* Packs the arguments, followed by the client's name. With more than 32 arguments, the last one
 * is replaced by a count of the rest. */
static uint32_t pack_slowlog_arguments(char *packed, const struct string *words, uint32_t count,
                                       struct string name)
{
    char *to = packed, shown[SLOWLOG_ARGUMENT_BYTES_MAX + 40];
    struct text text = TEXT(shown);
    for (uint32_t i = 0; i < count && i < SLOWLOG_ARGUMENTS_MAX; i++) {
        format_slowlog_argument(&text, words[i]);
        if (i + 1 == SLOWLOG_ARGUMENTS_MAX && count > SLOWLOG_ARGUMENTS_MAX) {
            text_clear(&text);
            text_add(&text, "... (");
            text_add_u64(&text, count - SLOWLOG_ARGUMENTS_MAX + 1);
            text_add(&text, " more arguments)");
        }
        to = string_pack(to, (struct string){shown, (uint32_t)text.used});
    }
    if (name.bytes > SLOWLOG_ARGUMENT_BYTES_MAX)
        name.bytes = SLOWLOG_ARGUMENT_BYTES_MAX;
    return (uint32_t)(string_pack(to, name) - packed);
}

static bool is_slow(const struct world *world, uint32_t id, uint64_t ns)
{
    uint64_t threshold_us = parameter_get(world, id, STORE_SLOWLOG_SLOWER_THAN);
    return ns / US_NS >= threshold_us &&
           threshold_us != store_parameters[STORE_SLOWLOG_SLOWER_THAN].maximum;
}

/* Returns the name that an app has set for its connection, or a simulated client's component
 * name. */
static struct string slowlog_client_name(const struct world *world, uint32_t id,
                                         uint32_t connection, uint32_t peer)
{
    const struct redis_client_state *client = redis_client_state_of(world, id, connection);
    return client == NULL && peer != 0 ? string_of(component_at(world, peer)->name)
           : client == NULL || client->name_bytes == 0
               ? string_of("")
               : (struct string){arena_at(&world->region, client->name), client->name_bytes};
}

static void slow_push(struct world *world, uint32_t id, uint32_t connection,
                      const struct string *words, uint32_t count, uint64_t ns)
{
    struct tools *tools = tools_of(world, id);
    char packed[(SLOWLOG_ARGUMENTS_MAX + 1) * (SLOWLOG_ARGUMENT_BYTES_MAX + 48)];
    uint32_t peer = connection == 0 ? 0 : tcp_peer(world, connection, id);
    uint32_t bytes = pack_slowlog_arguments(packed, words, count,
                                            slowlog_client_name(world, id, connection, peer));
    ref at = arena_take(&world->region, bytes);
    struct slow *row = at == 0 ? NULL : vector_push(&world->region, &tools->slowlog, sizeof *row);
    if (row == NULL)
        return;
    memcpy(arena_at(&world->region, at), packed, bytes);
    *row = (struct slow){.time_s = clock_s(world),
                         .us = ns / US_NS,
                         .id = tools->slow_next++,
                         .peer = peer,
                         .port = peer == 0 ? 0 : tcp_port(world, connection, peer),
                         .count = count < SLOWLOG_ARGUMENTS_MAX ? count : SLOWLOG_ARGUMENTS_MAX,
                         .words = at,
                         .bytes = bytes};
    slowlog_trim(world, id, parameter_get(world, id, STORE_SLOWLOG_MAX_LEN));
}

void slowlog_add(struct world *world, uint32_t id, uint32_t connection, const struct string *words,
                 uint32_t count, uint64_t ns)
{
    latency_add(world, id, LATENCY_COMMAND, ns);
    if (is_slow(world, id, ns))
        slow_push(world, id, connection, words, count, ns);
}

void slowlog_saved(struct world *world, uint32_t id)
{
    struct tools *tools = tools_of(world, id);
    const struct string word = string_of(tools->saves == SAVE_ORDERED ? "SAVE" : "FLUSHALL");
    if (tools->saves != SAVE_AUTOMATIC)
        slowlog_add(world, id, 0, &word, 1, world->now_ns - tools->waits_ns);
    tools->saves = SAVE_AUTOMATIC;
}

static COLD void slow_message_push(struct world *world, uint32_t id, uint32_t connection,
                                   const struct message *request, uint64_t value, uint64_t cost_ns)
{
    static const char *const names[] = {
        [RESP_SET] = "set", [RESP_GET] = "get", [RESP_INCR] = "incr", [RESP_DEL] = "del"};
    uint64_t ns = cpu_time_ns(world, id, cost_ns);
    if (!is_slow(world, id, ns))
        return;
    char key[24];
    struct text text = TEXT(key);
    text_add(&text, "k:");
    text_add_u64(&text, request->command.key);
    struct string words[3] = {string_of(names[request->type]), string_of(key), {"", 0}};
    const struct keyspace *keys = &store_at(world, id)->keys;
    const struct key_row *row = key_row(world, keys, (uint32_t)request->command.key);
    if (value > 0 && row != NULL && row->holds != 0) /* Show the value that was just written. */
        words[2] = key_string(world, keys, row);
    slow_push(world, id, connection, words, value > 0 ? 3 : 2, ns);
}

void slowlog_add_simulated(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request)
{
    uint64_t value = request->type == RESP_SET ? request->command.value_bytes : 0;
    uint64_t cost_ns = TURN_COMMAND_NS + value * TURN_BYTE_PS / 1000;
    bool may_be_slow = is_slow(world, id, cost_ns * CPU_SLOWEST_TIMES);
    if (may_be_slow && request->type >= RESP_SET && request->type <= RESP_DEL && connection != 0)
        slow_message_push(world, id, connection, request, value, cost_ns);
}

/* --- LATENCY ---------------------------------------------------------------------------------- */

static struct latency *series_at(const struct world *world, uint32_t id, enum latency_event event)
{
    return (struct latency *)arena_at(&world->region, tools_of(world, id)->latency) + event;
}

const struct latency *latency_of(const struct world *world, uint32_t id, enum latency_event event)
{
    if (tools_of(world, id)->latency == 0)
        return NULL;
    const struct latency *series = series_at(world, id, event);
    return series->most_ms == 0 ? NULL : series;
}

void latency_forget(struct world *world, uint32_t id, enum latency_event event)
{
    memset(series_at(world, id, event), 0, sizeof(struct latency));
}

/* Only the worst sample of each second is kept. */
void latency_add(struct world *world, uint32_t id, enum latency_event event, uint64_t ns)
{
    uint64_t threshold_ms = parameter_get(world, id, STORE_LATENCY_THRESHOLD), ms = ns / MS_NS;
    struct tools *tools = tools_of(world, id);
    if (threshold_ms == 0 || ms < threshold_ms)
        return;
    if (tools->latency == 0)
        tools->latency = arena_take(&world->region, LATENCY_EVENTS * sizeof(struct latency));
    if (tools->latency == 0)
        return;
    struct latency *series = series_at(world, id, event);
    uint32_t last = (series->next + LATENCY_SAMPLES - 1) % LATENCY_SAMPLES;
    uint32_t now_s = (uint32_t)clock_s(world);
    if (ms > series->most_ms)
        series->most_ms = (uint32_t)ms;
    if (series->samples[last].ms != 0 && series->samples[last].time_s == now_s) {
        if (ms > series->samples[last].ms)
            series->samples[last].ms = (uint32_t)ms;
        return;
    }
    series->samples[series->next].time_s = now_s;
    series->samples[series->next].ms = (uint32_t)ms;
    series->next = (series->next + 1) % LATENCY_SAMPLES;
}

void latency_wait_begins(struct world *world, uint32_t id)
{
    tools_of(world, id)->waits_ns = world->now_ns;
}

void latency_wait_ends(struct world *world, uint32_t id, enum latency_event event)
{
    uint64_t ns = world->now_ns - tools_of(world, id)->waits_ns;
    latency_add(world, id, event, ns);
    if (event == LATENCY_AOF_WRITE) /* Also record it under the event for its cause. */
        latency_add(world, id,
                    store_at(world, id)->aof.fsync_runs != 0 ? LATENCY_AOF_WRITE_FSYNC
                    : child_active(world, id)                ? LATENCY_AOF_WRITE_CHILD
                                                             : LATENCY_AOF_WRITE_ALONE,
                    ns);
}

void tools_forget(struct world *world, uint32_t id)
{
    struct tools *tools = &store_at(world, id)->tools;
    slowlog_trim(world, id, 0);
    vector_clear(&world->region, &tools->slowlog);
    if (tools->latency != 0)
        arena_give(&world->region, tools->latency, LATENCY_EVENTS * sizeof(struct latency));
    calls_forget(world, id);
    scripts_forget(world, id);
    *tools = (struct tools){0};
}
