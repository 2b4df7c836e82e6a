/* Collects INFO commandstats and errorstats: how often each command ran, was rejected or failed. */
#include <string.h>

#include "sim/redis/commands/query.h"

/* The commands that simulated clients, replicas and Sentinels send. */
static const struct {
    uint16_t type;
    const char *name;
} simulated_commands[] = {{RESP_SET, "set"},
                          {RESP_GET, "get"},
                          {RESP_INCR, "incr"},
                          {RESP_DEL, "del"},
                          {RESP_SESSION_HGETALL, "hgetall"},
                          {RESP_SESSION_EXISTS, "exists"},
                          {RESP_SESSION_HMSET, "hmset"},
                          {RESP_SESSION_PEXPIREAT, "pexpireat"},
                          {RESP_WAIT, "wait"},
                          {RESP_PING, "ping"},
                          {RESP_CLUSTER_SLOTS, "cluster|slots"},
                          {RESP_PSUBSCRIBE, "psubscribe"},
                          {RESP_POST, "publish"},
                          {RESP_REPLCONF, "replconf"},
                          {RESP_PSYNC, "psync"},
                          {RESP_ACK, "replconf"},
                          {RESP_INFO, "info"},
                          {RESP_SUBSCRIBE, "subscribe"},
                          {RESP_PUBLISH, "publish"},
                          {RESP_SLAVEOF, "slaveof"}};
#define SIMULATED_COMMAND_COUNT (sizeof simulated_commands / sizeof *simulated_commands)

/* This plus a calls_type_index identifies a correction entry. Its `ns` is the time that
 * simulated clients' commands took at earlier CPU speeds beyond `simulated_cpu_ns` each (modulo
 * 2^64). */
#define CPU_CORRECTION_BASE 0x10000u

/* The size of calls->command_indexes. Higher command numbers are found by searching. */
#define INDEXED_COMMANDS 512u

#define ERROR_CODES_MAX 128u /* The limit is needed because scripts can invent error codes. */

const char *simulated_command_name(uint32_t type)
{
    for (size_t i = 0; i < SIMULATED_COMMAND_COUNT; i++)
        if (simulated_commands[i].type == type)
            return simulated_commands[i].name;
    return "NULL";
}

struct error_count {
    char code[24];
    uint64_t count;
};

/* There is one entry for each command that has been used. */
static struct call_count *find_call_count(const struct world *world, const struct calls *calls,
                                          uint32_t command)
{
    for (uint32_t i = 0; i < calls->commands.count; i++) {
        struct call_count *entry = vector_at(&world->region, &calls->commands, i);
        if (entry->command == command)
            return entry;
    }
    return NULL;
}

/* Returns NULL if the arena is full. */
static struct call_count *ensure_call_count(struct world *world, uint32_t id, uint32_t command)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    struct call_count *entry = find_call_count(world, calls, command);
    if (entry == NULL &&
        (entry = vector_push(&world->region, &calls->commands, sizeof *entry)) != NULL)
        *entry = (struct call_count){.command = command};
    return entry;
}

/* Like ensure_call_count, but only searches on a command's first call, which appends its entry. */
static struct call_count *lookup_call_count(struct world *world, uint32_t id, uint32_t command)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    if (calls->command_indexes == 0)
        calls->command_indexes = arena_take(&world->region, INDEXED_COMMANDS * sizeof(uint16_t));
    if (calls->command_indexes == 0 || command >= INDEXED_COMMANDS)
        return ensure_call_count(world, id, command);
    uint16_t *index_slot = (uint16_t *)arena_at(&world->region, calls->command_indexes) + command;
    if (*index_slot != 0)
        return vector_at(&world->region, &calls->commands, *index_slot - 1u);
    struct call_count *entry = ensure_call_count(world, id, command);
    if (entry != NULL)
        *index_slot = (uint16_t)calls->commands.count;
    return entry;
}

static void error_count(struct world *world, uint32_t id, const char *code)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    struct error_count *entry;
    calls->error_replies++;
    for (uint32_t i = 0; i < calls->errors.count; i++) {
        entry = vector_at(&world->region, &calls->errors, i);
        if (strcmp(entry->code, code) == 0) {
            entry->count++;
            return;
        }
    }
    if (calls->errors.count == ERROR_CODES_MAX ||
        (entry = vector_push(&world->region, &calls->errors, sizeof *entry)) == NULL)
        return;
    *entry = (struct error_count){.count = 1};
    text_add(&TEXT(entry->code), code);
}

void command_stats_record(struct query *query, uint32_t reply_start, bool executed, uint64_t ns)
{
    const struct reply *reply = query->reply;
    const char *reply_text = reply_bytes(reply) + reply_start;
    bool failed = reply->used > reply_start && *reply_text == '-';
    if (!component_at(query->world, query->id)->up || (!executed && !failed))
        return;
    if (failed && !query->error_counted) {
        char code[24] = "";
        size_t i = 0;
        for (; i + 1 < sizeof code && reply_start + i + 2 < reply->used &&
               reply_text[i + 1] > ' ' && reply_text[i + 1] <= '~';
             i++)
            code[i] =
                (char)(reply_text[i + 1] == ':' || reply_text[i + 1] == '#' ? '_'
                                                                            : reply_text[i + 1]);
        error_count(query->world, query->id, reply_text[i + 1] == ' ' && i > 0 ? code : "ERR");
    }
    struct call_count *entry =
        query->command == NULL
            ? NULL
            : lookup_call_count(query->world, query->id, command_number(query->command));
    if (entry == NULL)
        return;
    entry->calls +=
        executed && query->ready_key_arg == 0; /* A command that has blocked counts only once. */
    entry->ns += ns;
    entry->rejected += !executed;
    entry->failed += executed && failed;
}

void calls_record_simulated_reply(struct world *world, uint32_t id, uint16_t request,
                                  uint16_t response)
{
    static const char *const error_codes[] = {[RESP_MISCONF] = "MISCONF",
                                              [RESP_OOM] = "OOM",
                                              [RESP_READONLY] = "READONLY",
                                              [RESP_LOADING] = "LOADING",
                                              [RESP_NOREPLICAS] = "NOREPLICAS",
                                              [RESP_MASTERDOWN] = "MASTERDOWN",
                                              [RESP_UNBLOCKED] = "UNBLOCKED",
                                              [RESP_MOVED] = "MOVED",
                                              [RESP_CLUSTERDOWN] = "CLUSTERDOWN",
                                              [RESP_UNSERVED] = "CLUSTERDOWN",
                                              [RESP_BUSY] = "BUSY"};
    struct calls *calls = &store_at(world, id)->tools.calls;
    const char *code = response == RESP_NOMASTERLINK                         ? "NOMASTERLINK"
                       : response == RESP_ERROR && request == RESP_GET       ? "WRONGTYPE"
                       : response == RESP_ERROR                              ? "ERR"
                       : response < sizeof error_codes / sizeof *error_codes ? error_codes[response]
                                                                             : NULL;
    unsigned index = calls_type_index(request);
    if (code != NULL)
        error_count(world, id, code);
    if (code == NULL || response == RESP_ERROR || response == RESP_NOMASTERLINK) {
        calls->heard[index]++;
        calls->simulated_failed[index] += code != NULL;
    } else {
        calls->simulated_rejected[index]++;
    }
}

void calls_follow_speed(struct world *world, uint32_t id)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    uint64_t previous_ns = calls->simulated_cpu_ns;
    calls->simulated_cpu_ns = (uint32_t)cpu_time_ns(world, id, TURN_COMMAND_NS);
    if (previous_ns == 0 || previous_ns == calls->simulated_cpu_ns)
        return;
    for (unsigned index = 0; index < COMMAND_STATS_TYPES; index++) {
        struct call_count *entry = calls->heard[index] == 0
                                       ? NULL
                                       : ensure_call_count(world, id, CPU_CORRECTION_BASE + index);
        if (entry != NULL)
            entry->ns += calls->heard[index] * (previous_ns - calls->simulated_cpu_ns);
    }
}

void calls_forget(struct world *world, uint32_t id)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    vector_clear(&world->region, &calls->commands);
    vector_clear(&world->region, &calls->errors);
    arena_give(&world->region, calls->command_indexes, INDEXED_COMMANDS * sizeof(uint16_t));
    *calls = (struct calls){0};
}

static void append_cmdstat_line(struct text *text, const char *name, struct call_count count)
{
    if (count.calls + count.rejected == 0)
        return;
    text_printf(text, "cmdstat_%s:calls=%" PRIu64 ",usec=%" PRIu64 ",usec_per_call=", name,
                count.calls, (uint64_t)(count.ns / US_NS));
    text_add_fixed(text, count.calls == 0 ? 0 : (int64_t)(count.ns / US_NS * 100 / count.calls), 2);
    text_printf(text, ",rejected_calls=%" PRIu64 ",failed_calls=%" PRIu64 "\n", count.rejected,
                count.failed);
}

/* Adds the simulated clients' calls of this command to `count`, unless `included` shows that an
 * earlier line has counted them. */
static struct call_count add_simulated_calls(const struct world *world, const struct calls *calls,
                                             const char *name, struct call_count count,
                                             bool *included)
{
    for (size_t i = 0; i < SIMULATED_COMMAND_COUNT; i++) {
        unsigned index = calls_type_index(simulated_commands[i].type);
        if (included[i] || strcmp(name, simulated_commands[i].name) != 0)
            continue;
        included[i] = true;
        count.calls += calls->heard[index];
        const struct call_count *correction =
            find_call_count(world, calls, CPU_CORRECTION_BASE + index);
        count.ns += calls->heard[index] * calls->simulated_cpu_ns +
                    (correction == NULL ? 0 : correction->ns);
        count.rejected += calls->simulated_rejected[index];
        count.failed += calls->simulated_failed[index];
    }
    return count;
}

void calls_commands_add(struct world *world, uint32_t id, struct text *text)
{
    const struct calls *calls = &store_at(world, id)->tools.calls;
    bool included[SIMULATED_COMMAND_COUNT] = {0};
    calls_follow_speed(world, id);
    text_add(text, "# Commandstats\n");
    for (uint32_t i = 0; i < calls->commands.count; i++) {
        const struct call_count *entry = vector_at(&world->region, &calls->commands, i);
        char name[48];
        if (entry->command >= CPU_CORRECTION_BASE)
            continue;
        text_add_lower(&TEXT(name), command_by_number((uint32_t)entry->command)->name);
        append_cmdstat_line(text, name, add_simulated_calls(world, calls, name, *entry, included));
    }
    for (size_t i = 0; i < SIMULATED_COMMAND_COUNT; i++)
        append_cmdstat_line(text, simulated_commands[i].name,
                            add_simulated_calls(world, calls, simulated_commands[i].name,
                                                (struct call_count){0}, included));
}

/* Lists the errors by name, the order in which Redis walks its radix tree. */
void calls_errors_add(struct world *world, uint32_t id, struct text *text)
{
    const struct vector *errors = &store_at(world, id)->tools.calls.errors;
    const struct error_count *last = NULL;
    text_add(text, "# Errorstats\n");
    for (uint32_t line = 0; line < errors->count; line++) {
        const struct error_count *next = NULL;
        for (uint32_t i = 0; i < errors->count; i++) {
            const struct error_count *entry = vector_at(&world->region, errors, i);
            if ((last == NULL || strcmp(entry->code, last->code) > 0) &&
                (next == NULL || strcmp(entry->code, next->code) < 0))
                next = entry;
        }
        if ((last = next) == NULL)
            return;
        text_printf(text, "errorstat_%s:count=%" PRIu64 "\n", next->code, next->count);
    }
}
