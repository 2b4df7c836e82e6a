/*
 * Collects the marks of a run's chart, which are the commands that were run and the faults that
 * occurred by themselves.
 */
#include "lab/output/export/run_chart_state.h"
#include "lab/base/words/words.h"

#include <string.h>

/* Returns true if the command gets a mark. Commands that inject or repair a fault always do, and
 * those that change the world do after time 0. */
static bool is_marked_command(const char *name, uint64_t time_ns)
{
    static const char *const faults[] = {
#define VERB(name, usage, en, ko, function, ...) name,
#include "sim/fault/verbs.def"
#undef VERB
        NULL};
    for (const char *const *fault_name = faults; *fault_name; fault_name++)
        if (strcmp(*fault_name, name) == 0)
            return true;
    return time_ns && word_listed(name, "set add remove link network ramp");
}

static struct chart_mark *mark_add(struct run_chart *chart, uint64_t time_ns)
{
    if (chart->mark_count == CHART_MARKS) {
        chart->omitted_mark_count++;
        return NULL;
    }
    struct chart_mark *mark = &chart->marks[chart->mark_count++];
    *mark = (struct chart_mark){.time_ns = time_ns};
    return mark;
}

static uint32_t variant_bit(int variant)
{
    return variant < 0 ? 0 : 1u << variant;
}

void run_chart_record(struct run_chart *chart, int variant, const struct world *world,
                      const struct record *record)
{
    if (chart->last_record_ns != record->time_ns)
        chart->last_record_variants = 0;
    chart->last_record_ns = record->time_ns;
    chart->last_record_variants |= variant_bit(variant);
    chart->last_record_count = world->records;
    if (!(trace_roles(record->what) & TRACE_IS_FAULT))
        return;
    struct chart_mark *mark = mark_add(chart, record->time_ns);
    if (!mark)
        return;
    struct text label = TEXT(mark->label);
    text_printf(&label, "%s ", component_at(world, record->who)->name);
    trace_event_add(&label, record->what, trace_whom(world, record), chart->language);
    mark->is_fault = true;
    mark->variants = variant_bit(variant);
    mark->record_count = world->records;
}

/* Removes the fault marks that a command has just caused, because the command's own mark
 * replaces them. */
static void drop_marks_caused_by_command(struct run_chart *chart, uint64_t time_ns)
{
    while (chart->mark_count && chart->marks[chart->mark_count - 1].time_ns == time_ns &&
           !chart->marks[chart->mark_count - 1].is_command)
        chart->mark_count--;
}

void run_chart_on_command(struct run_chart *chart, uint64_t time_ns, const struct command *command)
{
    bool had_effect = chart->last_record_ns == time_ns && chart->last_record_count;
    uint32_t previous_count = chart->mark_count;
    drop_marks_caused_by_command(chart, time_ns);
    bool is_fault = previous_count != chart->mark_count;
    if (!is_fault && !is_marked_command(command_word(command, 0), time_ns))
        return;
    struct command displayed = *command;
    bool if_needed = strcmp(command_word(command, command->count - 1u), "if-needed") == 0;
    /* "if-needed" ends a fault that may already have been ended, and is not shown. */
    displayed.count -= if_needed;
    if (if_needed && !had_effect)
        return;
    struct chart_mark *last = chart->mark_count ? &chart->marks[chart->mark_count - 1] : NULL;
    char line[sizeof last->label];
    language_join(&TEXT_CLEARED(line), &displayed);
    uint32_t variants = had_effect ? chart->last_record_variants : 0;
    chart->last_record_variants = 0;
    if (last && last->time_ns == time_ns && strcmp(last->label, line) == 0) {
        /* Each variant runs the same command at this time, so they share one mark. */
        last->variants |= variants;
        return;
    }
    struct chart_mark *mark = mark_add(chart, time_ns);
    if (!mark)
        return;
    mark->is_command = true;
    mark->is_fault = is_fault;
    mark->variants = variants;
    mark->record_count = had_effect ? chart->last_record_count : 0;
    memcpy(mark->label, line, sizeof line);
}

void chart_marks_rewind(struct run_chart *chart, const struct world *world)
{
    while (chart->mark_count) {
        const struct chart_mark *last = &chart->marks[chart->mark_count - 1];
        if (last->time_ns < world->now_ns ||
            (last->time_ns == world->now_ns && last->record_count <= world->records))
            break;
        chart->mark_count--;
    }
    chart->last_record_variants = 0;
    chart->last_record_count = 0;
}

void chart_marks_remove_variant(struct run_chart *chart, int variant)
{
    uint32_t kept_count = 0, lower_bits = variant_bit(variant) - 1;
    for (uint32_t i = 0; i < chart->mark_count; i++) {
        struct chart_mark mark = chart->marks[i];
        bool is_exclusive = mark.variants == variant_bit(variant);
        mark.variants = (mark.variants & lower_bits) | (mark.variants >> 1 & ~lower_bits);
        if (!is_exclusive)
            chart->marks[kept_count++] = mark;
    }
    chart->mark_count = kept_count;
}
