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

/* This plus a command_stats_index identifies a correction entry. Its `ns` is the time that
 * simulated clients' commands took at earlier CPU speeds beyond `simulated_cpu_ns` each (modulo
 * 2^64). */
#define EARLIER_SPEEDS 0x10000u

/* The size of calls->command_indexes. Higher command numbers are found by searching. */
#define INDEXED 512u

#define ERROR_CODES_MAX 128u /* The limit is needed because scripts can invent error codes. */

const char *calls_simulated_name(uint32_t type)
{
    for (size_t i = 0; i < SIMULATED_COMMAND_COUNT; i++)
        if (simulated_commands[i].type == type)
            return simulated_commands[i].name;
    return "NULL";
}

struct error_count {
    char word[24];
    uint64_t count;
};

/* There is one entry for each command that has been used. */
static struct call_count *count_find(const struct world *world, const struct calls *calls,
                                     uint32_t command)
{
    for (uint32_t i = 0; i < calls->commands.count; i++) {
        struct call_count *row = vector_at(&world->region, &calls->commands, i);
        if (row->command == command)
            return row;
    }
    return NULL;
}

/* Returns NULL if the arena is full. */
static struct call_count *count_of(struct world *world, uint32_t id, uint32_t command)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    struct call_count *row = count_find(world, calls, command);
    if (row == NULL && (row = vector_push(&world->region, &calls->commands, sizeof *row)) != NULL)
        *row = (struct call_count){.command = command};
    return row;
}

/* Like ensure_call_count, but only searches on a command's first call, which appends its entry. */
static struct call_count *count_indexed(struct world *world, uint32_t id, uint32_t command)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    if (calls->rows_of == 0)
        calls->rows_of = arena_take(&world->region, INDEXED * sizeof(uint16_t));
    if (calls->rows_of == 0 || command >= INDEXED)
        return count_of(world, id, command);
    uint16_t *known = (uint16_t *)arena_at(&world->region, calls->rows_of) + command;
    if (*known != 0)
        return vector_at(&world->region, &calls->commands, *known - 1u);
    struct call_count *row = count_of(world, id, command);
    if (row != NULL)
        *known = (uint16_t)calls->commands.count;
    return row;
}

static void error_count(struct world *world, uint32_t id, const char *word)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    struct error_count *row;
    calls->error_replies++;
    for (uint32_t i = 0; i < calls->errors.count; i++) {
        row = vector_at(&world->region, &calls->errors, i);
        if (strcmp(row->word, word) == 0) {
            row->count++;
            return;
        }
    }
    if (calls->errors.count == ERROR_CODES_MAX ||
        (row = vector_push(&world->region, &calls->errors, sizeof *row)) == NULL)
        return;
    *row = (struct error_count){.count = 1};
    text_add(&TEXT(row->word), word);
}

void calls_record_reply(struct query *query, uint32_t begun, bool ran, uint64_t ns)
{
    const struct reply *reply = query->reply;
    const char *reply_text = reply_bytes(reply) + begun;
    bool failed = reply->used > begun && *reply_text == '-';
    if (!component_at(query->world, query->id)->up || (!ran && !failed))
        return;
    if (failed && !query->counted) {
        char word[24] = "";
        size_t i = 0;
        for (; i + 1 < sizeof word && begun + i + 2 < reply->used && reply_text[i + 1] > ' ' &&
               reply_text[i + 1] <= '~';
             i++)
            word[i] =
                (char)(reply_text[i + 1] == ':' || reply_text[i + 1] == '#' ? '_'
                                                                            : reply_text[i + 1]);
        error_count(query->world, query->id, reply_text[i + 1] == ' ' && i > 0 ? word : "ERR");
    }
    struct call_count *row =
        query->row == NULL ? NULL
                           : count_indexed(query->world, query->id, command_number(query->row));
    if (row == NULL)
        return;
    row->calls += ran && query->came == 0; /* A command that has blocked counts only once. */
    row->ns += ns;
    row->rejected += !ran;
    row->failed += ran && failed;
}

void calls_record_simulated_reply(struct world *world, uint32_t id, uint16_t request,
                                  uint16_t answer)
{
    static const char *const words[] = {[RESP_MISCONF] = "MISCONF",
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
    const char *word = answer == RESP_NOMASTERLINK                   ? "NOMASTERLINK"
                       : answer == RESP_ERROR && request == RESP_GET ? "WRONGTYPE"
                       : answer == RESP_ERROR                        ? "ERR"
                       : answer < sizeof words / sizeof *words       ? words[answer]
                                                                     : NULL;
    unsigned index = calls_type_index(request);
    if (word != NULL)
        error_count(world, id, word);
    if (word == NULL || answer == RESP_ERROR || answer == RESP_NOMASTERLINK) {
        calls->heard[index]++;
        calls->heard_failed[index] += word != NULL;
    } else {
        calls->heard_rejected[index]++;
    }
}

void calls_follow_speed(struct world *world, uint32_t id)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    uint64_t before_ns = calls->heard_ns;
    calls->heard_ns = (uint32_t)cpu_time_ns(world, id, TURN_COMMAND_NS);
    if (before_ns == 0 || before_ns == calls->heard_ns)
        return;
    for (unsigned index = 0; index < CALLS_TYPE_COUNT; index++) {
        struct call_count *row =
            calls->heard[index] == 0 ? NULL : count_of(world, id, EARLIER_SPEEDS + index);
        if (row != NULL)
            row->ns += calls->heard[index] * (before_ns - calls->heard_ns);
    }
}

void calls_forget(struct world *world, uint32_t id)
{
    struct calls *calls = &store_at(world, id)->tools.calls;
    vector_clear(&world->region, &calls->commands);
    vector_clear(&world->region, &calls->errors);
    arena_give(&world->region, calls->rows_of, INDEXED * sizeof(uint16_t));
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
                                             const char *name, struct call_count count, bool *done)
{
    for (size_t i = 0; i < SIMULATED_COMMAND_COUNT; i++) {
        unsigned index = calls_type_index(simulated_commands[i].type);
        if (done[i] || strcmp(name, simulated_commands[i].name) != 0)
            continue;
        done[i] = true;
        count.calls += calls->heard[index];
        const struct call_count *earlier = count_find(world, calls, EARLIER_SPEEDS + index);
        count.ns += calls->heard[index] * calls->heard_ns + (earlier == NULL ? 0 : earlier->ns);
        count.rejected += calls->heard_rejected[index];
        count.failed += calls->heard_failed[index];
    }
    return count;
}

void calls_commands_add(struct world *world, uint32_t id, struct text *text)
{
    const struct calls *calls = &store_at(world, id)->tools.calls;
    bool done[SIMULATED_COMMAND_COUNT] = {0};
    calls_follow_speed(world, id);
    text_add(text, "# Commandstats\n");
    for (uint32_t i = 0; i < calls->commands.count; i++) {
        const struct call_count *row = vector_at(&world->region, &calls->commands, i);
        char name[48];
        if (row->command >= EARLIER_SPEEDS)
            continue;
        text_add_lower(&TEXT(name), command_numbered((uint32_t)row->command)->name);
        append_cmdstat_line(text, name, add_simulated_calls(world, calls, name, *row, done));
    }
    for (size_t i = 0; i < SIMULATED_COMMAND_COUNT; i++)
        append_cmdstat_line(text, simulated_commands[i].name,
                            add_simulated_calls(world, calls, simulated_commands[i].name,
                                                (struct call_count){0}, done));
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
            const struct error_count *row = vector_at(&world->region, errors, i);
            if ((last == NULL || strcmp(row->word, last->word) > 0) &&
                (next == NULL || strcmp(row->word, next->word) < 0))
                next = row;
        }
        if ((last = next) == NULL)
            return;
        text_printf(text, "errorstat_%s:count=%" PRIu64 "\n", next->word, next->count);
    }
}
