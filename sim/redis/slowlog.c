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
    struct vector *entries = &tools_of(world, id)->slowlog;
    uint32_t removed = entries->count > max_entries ? entries->count - (uint32_t)max_entries : 0;
    for (uint32_t i = 0; i < removed; i++) {
        const struct slowlog_entry *entry = vector_at(&world->region, entries, i);
        arena_give(&world->region, entry->packed_args, entry->bytes);
    }
    if (removed > 0 && entries->count > removed)
        memmove(vector_at(&world->region, entries, 0), vector_at(&world->region, entries, removed),
                (entries->count - removed) * sizeof(struct slowlog_entry));
    entries->count -= removed;
}

/* Formats an argument, and truncates a long one as "xxxx... (72 more bytes)". */
static void format_slowlog_argument(struct text *text, struct string arg)
{
    text_clear(text);
    text_add_bytes(text, arg.at,
                   arg.bytes < SLOWLOG_ARGUMENT_BYTES_MAX ? arg.bytes : SLOWLOG_ARGUMENT_BYTES_MAX);
    if (arg.bytes <= SLOWLOG_ARGUMENT_BYTES_MAX)
        return;
    text_add(text, "... (");
    text_add_u64(text, arg.bytes - SLOWLOG_ARGUMENT_BYTES_MAX);
    text_add(text, " more bytes)");
}

/* Packs the arguments, followed by the client's name. With more than 32 arguments, the last one
 * is replaced by a count of the rest. */
static uint32_t pack_slowlog_arguments(char *packed, const struct string *argv, uint32_t argc,
                                       struct string name)
{
    char *out = packed, formatted[SLOWLOG_ARGUMENT_BYTES_MAX + 40];
    struct text text = TEXT(formatted);
    for (uint32_t i = 0; i < argc && i < SLOWLOG_ARGUMENTS_MAX; i++) {
        format_slowlog_argument(&text, argv[i]);
        if (i + 1 == SLOWLOG_ARGUMENTS_MAX && argc > SLOWLOG_ARGUMENTS_MAX) {
            text_clear(&text);
            text_add(&text, "... (");
            text_add_u64(&text, argc - SLOWLOG_ARGUMENTS_MAX + 1);
            text_add(&text, " more arguments)");
        }
        out = string_pack(out, (struct string){formatted, (uint32_t)text.used});
    }
    if (name.bytes > SLOWLOG_ARGUMENT_BYTES_MAX)
        name.bytes = SLOWLOG_ARGUMENT_BYTES_MAX;
    return (uint32_t)(string_pack(out, name) - packed);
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

static void push_slowlog_entry(struct world *world, uint32_t id, uint32_t connection,
                               const struct string *argv, uint32_t argc, uint64_t ns)
{
    struct tools *admin = tools_of(world, id);
    char packed[(SLOWLOG_ARGUMENTS_MAX + 1) * (SLOWLOG_ARGUMENT_BYTES_MAX + 48)];
    uint32_t peer = connection == 0 ? 0 : tcp_peer(world, connection, id);
    uint32_t bytes = pack_slowlog_arguments(packed, argv, argc,
                                            slowlog_client_name(world, id, connection, peer));
    ref packed_args = arena_take(&world->region, bytes);
    struct slowlog_entry *entry =
        packed_args == 0 ? NULL : vector_push(&world->region, &admin->slowlog, sizeof *entry);
    if (entry == NULL)
        return;
    memcpy(arena_at(&world->region, packed_args), packed, bytes);
    *entry =
        (struct slowlog_entry){.time_s = clock_s(world),
                               .duration_us = ns / US_NS,
                               .id = admin->next_slowlog_id++,
                               .peer = peer,
                               .port = peer == 0 ? 0 : tcp_port(world, connection, peer),
                               .argc = argc < SLOWLOG_ARGUMENTS_MAX ? argc : SLOWLOG_ARGUMENTS_MAX,
                               .packed_args = packed_args,
                               .bytes = bytes};
    slowlog_trim(world, id, parameter_get(world, id, STORE_SLOWLOG_MAX_LEN));
}

void slowlog_add(struct world *world, uint32_t id, uint32_t connection, const struct string *argv,
                 uint32_t argc, uint64_t ns)
{
    latency_add(world, id, LATENCY_COMMAND, ns);
    if (is_slow(world, id, ns))
        push_slowlog_entry(world, id, connection, argv, argc, ns);
}

void slowlog_saved(struct world *world, uint32_t id)
{
    struct tools *admin = tools_of(world, id);
    const struct string command_name =
        string_of(admin->save_reason == SAVE_BY_COMMAND ? "SAVE" : "FLUSHALL");
    if (admin->save_reason != SAVE_AUTOMATIC)
        slowlog_add(world, id, 0, &command_name, 1, world->now_ns - admin->wait_started_ns);
    admin->save_reason = SAVE_AUTOMATIC;
}

static COLD void log_slow_message(struct world *world, uint32_t id, uint32_t connection,
                                  const struct message *request, uint64_t value_bytes,
                                  uint64_t cost_ns)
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
    struct string argv[3] = {string_of(names[request->type]), string_of(key), {"", 0}};
    const struct keyspace *keys = &store_at(world, id)->keys;
    const struct key_row *entry = key_row(world, keys, (uint32_t)request->command.key);
    if (value_bytes > 0 && entry != NULL &&
        entry->holds != 0) /* Show the value that was just written. */
        argv[2] = key_string(world, keys, entry);
    push_slowlog_entry(world, id, connection, argv, value_bytes > 0 ? 3 : 2, ns);
}

void slowlog_add_simulated(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request)
{
    uint64_t value_bytes = request->type == RESP_SET ? request->command.value_bytes : 0;
    uint64_t cost_ns = TURN_COMMAND_NS + value_bytes * TURN_BYTE_PS / 1000;
    bool may_be_slow = is_slow(world, id, cost_ns * CPU_SLOWEST_TIMES);
    if (may_be_slow && request->type >= RESP_SET && request->type <= RESP_DEL && connection != 0)
        log_slow_message(world, id, connection, request, value_bytes, cost_ns);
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
    return series->max_ms == 0 ? NULL : series;
}

void latency_reset(struct world *world, uint32_t id, enum latency_event event)
{
    memset(series_at(world, id, event), 0, sizeof(struct latency));
}

/* Only the worst sample of each second is kept. */
void latency_add(struct world *world, uint32_t id, enum latency_event event, uint64_t ns)
{
    uint64_t threshold_ms = parameter_get(world, id, STORE_LATENCY_THRESHOLD), ms = ns / MS_NS;
    struct tools *admin = tools_of(world, id);
    if (threshold_ms == 0 || ms < threshold_ms)
        return;
    if (admin->latency == 0)
        admin->latency = arena_take(&world->region, LATENCY_EVENTS * sizeof(struct latency));
    if (admin->latency == 0)
        return;
    struct latency *series = series_at(world, id, event);
    uint32_t last = (series->next + LATENCY_SAMPLES - 1) % LATENCY_SAMPLES;
    uint32_t now_s = (uint32_t)clock_s(world);
    if (ms > series->max_ms)
        series->max_ms = (uint32_t)ms;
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
    tools_of(world, id)->wait_started_ns = world->now_ns;
}

void latency_wait_ends(struct world *world, uint32_t id, enum latency_event event)
{
    uint64_t ns = world->now_ns - tools_of(world, id)->wait_started_ns;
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
    struct tools *admin = &store_at(world, id)->tools;
    slowlog_trim(world, id, 0);
    vector_clear(&world->region, &admin->slowlog);
    if (admin->latency != 0)
        arena_give(&world->region, admin->latency, LATENCY_EVENTS * sizeof(struct latency));
    calls_forget(world, id);
    scripts_free(world, id);
    *admin = (struct tools){0};
}
