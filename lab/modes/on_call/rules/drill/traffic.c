/* Measures what a drill's clients experience, and compares it with the drill's limits. */
#include <string.h>

#include "lab/modes/on_call/rules/drill/kinds.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "sim/redis/store_state.h"

#define DRILL_PROBE_NS (2 * SECOND_NS)

const struct drill_total_type drill_total_types[DRILL_TOTALS] = {
    [DRILL_ACKED] = {"acked", UNIT_COUNT, NULL, {{NULL, NULL}}},
    [DRILL_LOST] = {"lost", UNIT_COUNT, "excess-lost", {{"Lost writes", "유실된 쓰기"}}},
    [DRILL_ERRORS] = {"failed", UNIT_COUNT, "excess-failed", {{"Failed requests", "실패한 요청"}}},
    [DRILL_DOWNTIME] = {"downtime", UNIT_DURATION, "excess-downtime", {{"Downtime", "중단 시간"}}}};

/* A client that the story has not added yet counts as 0. */
static int64_t drill_read_metric(const struct drill *drill, const char *component,
                                 const char *metric)
{
    char name[2 * NAME_BYTES];
    struct value value;
    if (!component_find(drill_world(drill), component))
        return 0;

    text_printf(&TEXT(name), "%s.%s", component, metric);
    if (!session_figure(drill_session(drill), name, &value))
        return 0;
    return value.number;
}

static int64_t drill_sum_clients(const struct drill *drill, const char *metric)
{
    int64_t sum = 0;
    for (unsigned i = 1; drill->traffic && i < drill->traffic->words->count; i++)
        sum += drill_read_metric(drill, drill_word(drill->traffic, i), metric);
    return sum;
}

/* --- Totals and limits ------------------------------------------------------------------------ */

/* The ledger does not count a write as lost when the learner has replaced its value by hand. */
static int64_t drill_count_overwritten(const struct drill *drill)
{
    const struct world *world = drill_world(drill);
    int64_t count = 0;
    if (!component_next(world, 0, KIND_STORE))
        return 0;

    for (uint64_t position = journal_end(world); position > 0; position--) {
        const struct journal_entry *entry = journal_entry(world, position);
        struct ledger_life life;
        if (entry->write != 0 || (entry->op != OP_SET && entry->op != OP_EDIT))
            continue;

        entry = journal_entry(world, entry->previous);
        if (entry && entry->write != 0 &&
            ledger_get_current_write_state(world, entry->write, &life))
            count += life.outcome == LEDGER_ACKED && !life.lost && life.state == WRITE_REPLACED;
    }
    return count;
}

void drill_count_stopped_app(struct drill *drill)
{
    const struct world *world = drill_world(drill);
    bool has_client = false;
    for (unsigned i = 1; drill->traffic && i < drill->traffic->words->count; i++) {
        const uint32_t id = component_find(world, drill_word(drill->traffic, i));
        if (!id)
            continue;
        if (component_at(world, id)->up && !component_at(world, id)->paused)
            return;
        has_client = true;
    }

    if (has_client)
        drill->progress.stopped_ns += (int64_t)DRILL_TICK_NS;
}

int64_t drill_get_total(const struct drill *drill, enum drill_total total)
{
    const struct drill_progress *progress = &drill->progress;
    if (progress->verdict != DRILL_UNTESTED)
        return progress->totals[total];
    if (total == DRILL_LOST)
        return drill_sum_clients(drill, "lost") + drill_count_overwritten(drill);
    if (total == DRILL_DOWNTIME)
        return drill_read_metric(drill, "world", "downtime") + progress->stopped_ns -
               progress->baselines[total];
    return drill_sum_clients(drill, drill_total_types[total].name) - progress->baselines[total];
}

void drill_save_totals(struct drill *drill)
{
    for (enum drill_total total = 0; total < DRILL_TOTALS; total++)
        drill->progress.totals[total] = drill_get_total(drill, total);
}

void drill_restart_totals(struct drill *drill)
{
    drill->progress.is_measured = drill->event != NULL;
    for (enum drill_total total = 0; total < DRILL_TOTALS; total++)
        if (total != DRILL_LOST)
            drill->progress.baselines[total] += drill_get_total(drill, total);
}

enum drill_total drill_find_total(const char *name)
{
    enum drill_total total = 0;
    while (total < DRILL_TOTALS && strcmp(drill_total_types[total].name, name) != 0)
        total++;
    return total;
}

/* Returns false if any amount passes. A placeholder without a value allows nothing. */
static bool drill_get_limit(const struct drill *drill, enum drill_total total, int64_t *limit)
{
    const struct drill_total_type *type = &drill_total_types[total];
    const struct drill_rule *rule = drill_find_rule(drill, DRILL_ALLOW, type->name);
    char word[NAME_BYTES];
    *limit = 0;
    if (!rule)
        return total == DRILL_LOST;

    drill_expand(drill, &TEXT_CLEARED(word), drill_word(rule, 2));
    if (!language_number(word, type->unit, limit, &(struct error){0}))
        *limit = 0;
    return true;
}

const char *drill_find_excess(const struct drill *drill)
{
    for (enum drill_total total = DRILL_LOST; drill->traffic && total < DRILL_TOTALS; total++) {
        int64_t limit;
        if (drill_get_limit(drill, total, &limit) && drill_get_total(drill, total) > limit)
            return drill_total_types[total].excess_caption;
    }
    return NULL;
}

static bool drill_has_measure_action(const struct drill *drill)
{
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++)
        if (rule->kind == DRILL_ACTION && strcmp(drill_word(rule, rule->action), "measure") == 0)
            return true;
    return false;
}

bool drill_was_near_excess(const struct drill *drill, const struct drill_progress *earlier)
{
    /* Before the drill's `measure`, the totals do not count toward any limit. */
    if (!earlier->is_measured && drill_has_measure_action(drill))
        return false;

    for (enum drill_total total = DRILL_ERRORS; total < DRILL_TOTALS; total++) {
        int64_t limit;
        if (drill_get_limit(drill, total, &limit) && drill_get_total(drill, total) > limit &&
            earlier->totals[total] > limit / 3)
            return true;
    }
    return false;
}

/* --- The service after the fault -------------------------------------------------------------- */

bool drill_continue_probe(struct drill *drill)
{
    struct drill_probe *probe = &drill->progress.probe;
    if (!drill->traffic)
        return false;

    if (!probe->end_ns) {
        probe->end_ns = drill_now(drill) + DRILL_PROBE_NS;
        probe->failed = drill_sum_clients(drill, "failed");
        for (unsigned i = 1; i < drill->traffic->words->count; i++)
            probe->acked[i - 1] = drill_read_metric(drill, drill_word(drill->traffic, i), "acked");
    }
    return drill_now(drill) < probe->end_ns;
}

static bool drill_is_client_served(const struct drill *drill, const char *name,
                                   int64_t acked_before)
{
    /* Users with long-lived connections may have nothing to send. */
    const int64_t users = drill_read_metric(drill, name, "arrived");
    if (users > 0)
        return drill_read_metric(drill, name, "connections") >= users;
    return drill_read_metric(drill, name, "acked") > acked_before;
}

bool drill_probe_has_passed(const struct drill *drill)
{
    const struct drill_probe *probe = &drill->progress.probe;
    const struct world *world = drill_world(drill);
    bool has_client = false;
    if (!drill->traffic)
        return true;

    for (unsigned i = 1; i < drill->traffic->words->count; i++) {
        const char *name = drill_word(drill->traffic, i);
        const uint32_t id = component_find(world, name);
        if (!id || !component_at(world, id)->up)
            continue;
        if (!drill_is_client_served(drill, name, probe->acked[i - 1]))
            return false;
        has_client = true;
    }
    return has_client && drill_sum_clients(drill, "failed") == probe->failed;
}

/* --- Text ------------------------------------------------------------------------------------- */

static void drill_append_amount(const struct drill *drill, struct text *to, enum drill_total total,
                                int64_t amount)
{
    if (total != DRILL_DOWNTIME) {
        text_printf(to, DRILL_TR(drill, "%s", "%s건"), GROUPED((uint64_t)amount));
        return;
    }

    const uint64_t tenths = ((uint64_t)amount + SECOND_NS / 20) / (SECOND_NS / 10);
    text_add_u64(to, tenths / 10);
    if (tenths % 10 && tenths < 1000)
        text_printf(to, ".%u", (unsigned)(tenths % 10));
    text_add(to, DRILL_TR(drill, " s", "초"));
}

/* A web tier stores nothing, and its downtime includes the fault that the drill starts with. */
static bool drill_shows_total(const struct drill *drill, enum drill_total total)
{
    int64_t limit;
    if (total == DRILL_ERRORS ||
        drill_kinds_find_main(drill_world(drill))->picture != DRILL_PICTURE_WEB)
        return true;
    return drill_get_limit(drill, total, &limit) && drill_get_total(drill, total) > 0;
}

void drill_append_totals(const struct drill *drill, struct text *to)
{
    const size_t start = to->used;
    for (enum drill_total total = DRILL_LOST; drill->traffic && total < DRILL_TOTALS; total++) {
        int64_t limit;
        if (!drill_shows_total(drill, total))
            continue;

        if (to->used > start)
            text_add(to, " · ");
        text_printf(to, "%s ", drill_total_types[total].label.in[drill->console->options.language]);
        drill_append_amount(drill, to, total, drill_get_total(drill, total));

        if (drill_get_limit(drill, total, &limit) && limit > 0) {
            text_add(to, DRILL_TR(drill, " (limit ", "(허용 "));
            drill_append_amount(drill, to, total, limit);
            text_add_char(to, ')');
        }
    }
}
