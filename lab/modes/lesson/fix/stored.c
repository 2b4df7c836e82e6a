/*
 * Saves the tried rows of the Fix table with the current attempt, and the learner's own fix for
 * later attempts.
 *
 * Each stored line is a command, and all of them apply together, as --plain expects.
 * Tried rows are therefore stored as comments, such as "# tried =aof,@2a+@3b" or "# tried 0
 * set shop queue=5". An author may change or reorder the options, so an option is stored by its
 * name. An option without a name is stored as a hash of its commands. Only the changes are
 * stored, because running them again gives the same results.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/app/open/save_warning.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/flow/save.h"

#define RECORD_PREFIX    "# tried "
#define CUSTOM_FIX_TOPIC "fix"
#define MAX_CUSTOM_FIXES 32

bool fix_is_record(const char *line)
{
    return strncmp(line, RECORD_PREFIX, strlen(RECORD_PREFIX)) == 0;
}

static uint64_t first_fault_ns(const struct schedule *schedule)
{
    for (uint32_t i = 0; i < schedule->count; i++)
        if (event_kind(&schedule->events[i]) == EVENT_FAULT)
            return schedule->events[i].time_ns;
    return schedule->count ? schedule->events[0].time_ns : 0;
}

struct fix_table *fix_table_open(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    char fault[2 * LINE_BYTES] = "";
    if (flow->fault[0] && flow->fault_ns != TIME_NEVER)
        text_printf(&TEXT(fault), "at %" PRIu64 "ns %s", flow->fault_ns, flow->fault);
    struct fix_table *table = table_open(flow->lesson, fault);
    table->fault_ns = fault[0] ? flow->fault_ns : first_fault_ns(&flow->schedule);
    table->ends_on_condition = flow->schedule.open_ended;
    table->recording_mask = lesson_records(model);
    return table;
}

/* The table takes its options from the English text. */
static const struct lesson_text *get_options_text(const struct model *model)
{
    return &flow_of(model)->lesson->text[LANGUAGE_EN];
}

/* --- Writing ---------------------------------------------------------------------------------- */

uint32_t fix_hash_source(const struct fix_table *table, unsigned source)
{
    uint64_t hash = fix_hash(HASH_START, table->sources[source] ? table->sources[source] : "");
    return (uint32_t)(hash ^ hash >> 32);
}

static void add_change(struct text *out, const struct model *model, const struct change *change)
{
    struct lesson_option option;
    const char *separator = "";
    for (unsigned i = 0; i < FIX_SOURCES; i++)
        if (change->sources & SOURCE_BIT(i)) {
            if (i < FIX_MAX_OPTIONS && lesson_option(get_options_text(model), i, &option) &&
                option.name)
                text_printf(out, "%s=%s", separator, option.name);
            else
                text_printf(out, "%s@%" PRIx32, separator,
                            fix_hash_source(fix_of(model)->table, i));
            separator = "+";
        }
    text_printf(out, "%s%s%s", change->sources ? "" : "0", change->custom[0] ? " " : "",
                change->custom);
}

void fix_save_rows(struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    struct flow *flow = flow_of(model);
    struct text line = {0};
    uint32_t kept_count = 0;
    for (uint32_t i = 0; i < flow->change_count; i++)
        if (!fix_is_record(flow->changes[i]))
            memmove(flow->changes[kept_count++], flow->changes[i], LINE_BYTES);
    for (uint32_t i = 1; i < table->trial_count; i++) {
        const struct change *change = &table->trials[i].change;
        char spec[LINE_BYTES - sizeof RECORD_PREFIX] = "";
        struct text text = TEXT(spec);
        add_change(&text, model, change);
        if (table->trials[i].state == TRIAL_UNTRIED || text.cut)
            continue;
        if (line.at && line.used + text.used + 2 < LINE_BYTES) {
            text_add(&line, ",");
        } else if (kept_count < CHANGES_MAX) {
            line = (struct text){flow->changes[kept_count++], LINE_BYTES, 0, false};
            text_add(&line, RECORD_PREFIX);
        } else {
            break;
        }
        text_add(&line, spec);
        if (change->custom[0]) /* Typed commands take the rest of the line. */
            line.at = NULL;
    }
    flow->change_count = kept_count;
    save_step(model);
}

/* Only the latest fix that passed and the latest fix that has not passed yet are ever read back. */
static void save_custom_fix(struct model *model, const struct trial *trial)
{
    struct saved_result result = {.started_ms = flow_of(model)->attempt.started_ms,
                                  .number = trial->state == TRIAL_PASSED};
    struct text record = TEXT(result.words);
    text_add(&TEXT(result.topic), CUSTOM_FIX_TOPIC);
    text_add(&TEXT(result.subject), flow_of(model)->lesson->id);
    text_add(&TEXT(result.name), result.number ? "passed" : "tried");
    add_change(&record, model, &trial->change);
    if (!record.cut)
        progress_result(model->progress, &result, model->wall_ms ? model->wall_ms() : 0);
    save_warning_report(model);
}

void fix_save_custom_changes(struct model *model)
{
    struct fix_table *table = fix_of(model)->table;
    for (uint32_t i = 1 + table->option_count; model->progress && i < table->trial_count; i++) {
        struct trial *trial = &table->trials[i];
        enum trial_state state = trial->state == TRIAL_PASSED ? TRIAL_PASSED : TRIAL_QUEUED;
        if (!trial->change.custom[0] || trial->saved_as == state || trial->saved_as == TRIAL_PASSED)
            continue;
        trial->saved_as = state;
        save_custom_fix(model, trial);
    }
}

/* --- Reading ---------------------------------------------------------------------------------- */

static void restore_tried_row(struct fix_table *table, const struct change *change)
{
    int row = fix_table_row(table, change);
    if (row <= 0)
        return;
    table_queue(table, (uint32_t)row, false);
    /* Mark the row as saved, so that it does not overwrite a later fix. */
    table->trials[row].saved_as = TRIAL_PASSED;
}

/* Options apply in the lesson's order, and a later option may override an earlier one. A record
 * lists them in the order in which they originally applied. An option that has since moved up in
 * the lesson therefore becomes typed commands, which apply last. Returns false if the typed
 * commands become too long. */
static bool append_source(const struct fix_table *table, unsigned source, struct change *change)
{
    if (source < FIX_MAX_OPTIONS && (change->custom[0] || change->sources > SOURCE_BIT(source)))
        return fix_append_commands(change, table->sources[source]);
    change->sources |= SOURCE_BIT(source);
    return true;
}

int fix_find_source_by_hash(const struct fix_table *table, const struct lesson_text *text,
                            uint32_t hash)
{
    for (unsigned i = 0; i < FIX_SOURCES; i++)
        if (table->sources[i] && fix_hash_source(table, i) == hash)
            return (int)i;
    int option = lesson_find_option_by_former_hash(text, hash);
    return option < FIX_MAX_OPTIONS ? option : -1;
}

/* Reads one source of a record and advances *record. Returns false if the lesson no longer has
 * that source. The number 0 stands for no option, and any other number is invalid. */
static bool read_source(const struct model *model, const char **record, struct change *change)
{
    const struct fix_table *table = fix_of(model)->table;
    if (**record == '=') {
        size_t length = strspn(++*record, LESSON_OPTION_NAME_CHARS);
        int option = lesson_find_option_by_name(get_options_text(model), *record, length);
        *record += length;
        return option >= 0 && option < FIX_MAX_OPTIONS && table->sources[option] &&
               append_source(table, (unsigned)option, change);
    }
    bool is_hash = **record == '@';
    char *end;
    unsigned long number = strtoul(*record + is_hash, &end, is_hash ? 16 : 10);
    *record = end;
    if (!is_hash)
        return number == 0;
    int source = fix_find_source_by_hash(table, get_options_text(model), (uint32_t)number);
    return source >= 0 && table->sources[source] && append_source(table, (unsigned)source, change);
}

/* A row is dropped if any of its options no longer exists, because the rest would be a different
 * fix. */
static void restore_record(const struct model *model, const char *record)
{
    struct change change = {0};
    for (bool is_valid = true;; record++) {
        is_valid &= read_source(model, &record, &change);
        if (*record == '+')
            continue;
        if (*record == ' ')
            is_valid &= fix_append_commands(&change, record + 1);
        if (is_valid)
            restore_tried_row(fix_of(model)->table, &change);
        if (*record != ',')
            return;
        change = (struct change){0};
        is_valid = true;
    }
}

/* Restores the learner's latest fix that passed, or else the latest one that was tried. */
static void restore_custom_fix(const struct model *model)
{
    struct saved_result *results = xcalloc(MAX_CUSTOM_FIXES, sizeof *results);
    uint32_t count = progress_results(model->progress, CUSTOM_FIX_TOPIC, flow_of(model)->lesson->id,
                                      results, MAX_CUSTOM_FIXES);
    uint32_t best = 0;
    for (uint32_t i = 1; i < count && i < MAX_CUSTOM_FIXES; i++)
        best = results[i].number > results[best].number ? i : best;
    if (count)
        restore_record(model, results[best].words);
    free(results);
}

void fix_add_stored_commands(struct text *out, const struct model *model, const char *separator)
{
    const struct flow *flow = flow_of(model);
    char command[LINE_BYTES];
    for (uint32_t i = 0; i < flow->change_count; i++)
        for (const char *rest = flow->changes[i]; lesson_next_command(&rest, TEXT(command));)
            text_printf(out, "%s%s", out->used ? separator : "", command);
}

static struct change define_stored_change(const struct model *model)
{
    char commands[FIX_STORED_BYTES] = "";
    fix_add_stored_commands(&TEXT(commands), model, " && ");
    return table_define(fix_of(model)->table, SOURCE_STORED, commands);
}

const struct trial *fix_run_stored_commands(struct model *model)
{
    struct fix_table *table = fix_of(model)->table;
    assert(!model->slices);
    table_drop_rows(table, SOURCE_STORED); /* Their results belong to the previous commands. */
    struct change stored = define_stored_change(model);
    fix_run_change(model, &stored);
    return fix_selected(model);
}

void fix_restore_rows(struct model *model)
{
    const struct flow *flow = flow_of(model);
    struct fix_table *table = fix_of(model)->table;
    struct change stored = define_stored_change(model);
    restore_tried_row(table, &stored);
    for (uint32_t i = 0; i < flow->change_count; i++)
        if (fix_is_record(flow->changes[i]))
            restore_record(model, flow->changes[i] + strlen(RECORD_PREFIX));
    if (model->progress)
        restore_custom_fix(model);
}
