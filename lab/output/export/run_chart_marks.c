/*
 * Collects the marks of a run's chart, which are the commands that were run and the faults that
 * occurred by themselves.
 */
#include "lab/output/export/run_chart_state.h"
#include "lab/base/words/words.h"

#include <string.h>

/* Returns true if the command gets a mark. Commands that inject or repair a fault always do, and
 * those that change the world do after time 0. */
static bool is_shown(const char *name, uint64_t time_ns)
{
    static const char *const faults[] = {
#define VERB(name, usage, en, ko, function, ...) name,
#include "sim/fault/verbs.def"
#undef VERB
        NULL};
    for (const char *const *one = faults; *one; one++)
        if (strcmp(*one, name) == 0)
            return true;
    return time_ns && word_listed(name, "set add remove link network ramp");
}

static struct chart_mark *mark_add(struct run_chart *chart, uint64_t time_ns)
{
    if (chart->mark_count == CHART_MARKS) {
        chart->marks_left_out++;
        return NULL;
    }
    struct chart_mark *mark = &chart->marks[chart->mark_count++];
    *mark = (struct chart_mark){.time_ns = time_ns};
    return mark;
}

static uint32_t bit_of(int variant)
{
    return variant < 0 ? 0 : 1u << variant;
}

void run_chart_record(struct run_chart *chart, int variant, const struct world *world,
                      const struct record *record)
{
    if (chart->heard_ns != record->time_ns)
        chart->heard_variants = 0;
    chart->heard_ns = record->time_ns;
    chart->heard_variants |= bit_of(variant);
    chart->heard_records = world->records;
    if (!(trace_roles(record->what) & TRACE_IS_FAULT))
        return;
    struct chart_mark *mark = mark_add(chart, record->time_ns);
    if (!mark)
        return;
    struct text words = TEXT(mark->words);
    text_printf(&words, "%s ", component_at(world, record->who)->name);
    trace_event_add(&words, record->what, trace_whom(world, record), chart->language);
    mark->fault = true;
    mark->variants = bit_of(variant);
    mark->records = world->records;
}

/* Removes the fault marks that a command has just caused, because the command's own mark
 * replaces them. */
static void drop_marks_caused_by_command(struct run_chart *chart, uint64_t time_ns)
{
    while (chart->mark_count && chart->marks[chart->mark_count - 1].time_ns == time_ns &&
           !chart->marks[chart->mark_count - 1].did)
        chart->mark_count--;
}

void run_chart_acted(struct run_chart *chart, uint64_t time_ns, const struct command *command)
{
    bool had_effect = chart->heard_ns == time_ns && chart->heard_records;
    uint32_t before = chart->mark_count;
    drop_marks_caused_by_command(chart, time_ns);
    bool fault = before != chart->mark_count;
    if (!fault && !is_shown(command_word(command, 0), time_ns))
        return;
    struct command shown = *command;
    bool if_needed = strcmp(command_word(command, command->count - 1u), "if-needed") == 0;
    /* "if-needed" ends a fault that may already have been ended, and is not shown. */
    shown.count -= if_needed;
    if (if_needed && !had_effect)
        return;
    struct chart_mark *last = chart->mark_count ? &chart->marks[chart->mark_count - 1] : NULL;
    char line[sizeof last->words];
    language_join(&TEXT_CLEARED(line), &shown);
    uint32_t variants = had_effect ? chart->heard_variants : 0;
    chart->heard_variants = 0;
    if (last && last->time_ns == time_ns && strcmp(last->words, line) == 0) {
        /* Each variant runs the same command at this time, so they share one mark. */
        last->variants |= variants;
        return;
    }
    struct chart_mark *mark = mark_add(chart, time_ns);
    if (!mark)
        return;
    mark->did = true;
    mark->fault = fault;
    mark->variants = variants;
    mark->records = had_effect ? chart->heard_records : 0;
    memcpy(mark->words, line, sizeof line);
}

void chart_marks_back(struct run_chart *chart, const struct world *world)
{
    while (chart->mark_count) {
        const struct chart_mark *last = &chart->marks[chart->mark_count - 1];
        if (last->time_ns < world->now_ns ||
            (last->time_ns == world->now_ns && last->records <= world->records))
            break;
        chart->mark_count--;
    }
    chart->heard_variants = 0;
    chart->heard_records = 0;
}

void chart_marks_closed(struct run_chart *chart, int variant)
{
    uint32_t kept = 0, below = bit_of(variant) - 1;
    for (uint32_t i = 0; i < chart->mark_count; i++) {
        struct chart_mark mark = chart->marks[i];
        bool alone = mark.variants == bit_of(variant);
        mark.variants = (mark.variants & below) | (mark.variants >> 1 & ~below);
        if (!alone)
            chart->marks[kept++] = mark;
    }
    chart->mark_count = kept;
}
