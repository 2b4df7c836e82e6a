/* Turns trade-off tables into a meeting's conclusions. See pending_conclusions.h. */
#include "lab/modes/meeting/pending_conclusions.h"

#include <assert.h>

#include "lab/app/input/update.h"
#include "lab/app/open/open.h"
#include "lab/base/files/alloc.h"
#include "lab/base/paths/address.h"
#include "lab/modes/explore/tradeoffs/chart.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/meeting/answers.h"
#include "lab/modes/meeting/storage.h"

static_assert(TOPIC_ANSWERS_MAX >= EXPERIMENT_QUESTIONS, "Every table of a lesson must fit.");

struct pending_tables {
    struct pending_table {
        bool is_queued;
        uint32_t position, answer;
    } tables[MEETING_LESSONS][TOPIC_ANSWERS_MAX];
    struct saved_attempt attempts[MEETING_LESSONS];
    struct model *worker;                    /* It is NULL while no table is being computed. */
    struct pending_table *active;            /* The table that the worker has open. */
    struct conclusion_numbers shown_numbers; /* The fields on the screen, when last compared. */
    bool is_shown_recorded;                  /* The table for those fields has been handled. */
};

static struct pending_tables *get_pending_tables(const struct model *model)
{
    static const struct state_type type = {sizeof(struct pending_tables)};
    return model_state(model, &type);
}

static void append_conclusion_cell(struct text *out, const char *prose)
{
    recap_append_prose(out, prose);
    text_add_char(out, '\n');
}

static void append_conclusion_cells(struct text *out, const struct tradeoffs_report *report)
{
    const struct tradeoffs *table = report->table;
    enum language language = report->language;
    append_conclusion_cell(out, tradeoffs_get_option_heading(report));
    for (int column = 0; column < table->column_count; column++)
        append_conclusion_cell(out, table->columns[column].measure.label.in[language]);
    append_conclusion_cell(out, tradeoffs_get_use_case_heading(table, language));
    for (int row = 0; row < table->option_count; row++) {
        recap_append_prose(out, report->labels[row]);
        if (row == report->recommended_option)
            text_printf(out, " (%s)", tradeoffs_get_tag(language));
        text_add_char(out, '\n');

        for (int column = 0; column < table->column_count; column++) {
            const struct tradeoffs_figure *value = &report->figures[row][column];
            char cell[EXPLORE_TEXT_BYTES];
            struct text text = TEXT_CLEARED(cell);
            tradeoffs_append_marked_figure(&text, value);
            if (value->note)
                text_printf(&text, " (%s)", value->note);
            append_conclusion_cell(out, cell);
        }
        append_conclusion_cell(out, table->options[row].use_case.in[language]);
    }
}

static void append_conclusion_limits(struct text *out, const struct tradeoffs_report *report)
{
    char cell[EXPLORE_TEXT_BYTES];
    for (int row = -1; row < tradeoffs_count_bars(report); row++)
        for (int column = 0; column < TRADEOFFS_CHART_COLUMNS; column++) {
            tradeoffs_append_chart_cell(&TEXT_CLEARED(cell), report, row, column);
            append_conclusion_cell(out, cell);
        }
}

static void describe_settings(struct conclusion *out, const struct tradeoffs_report *report)
{
    char label[EXPLORE_LABEL_BYTES] = "";
    if (report->table->warning.in[report->language])
        recap_append_prose(&TEXT(out->warning), report->table->warning.in[report->language]);
    if (report->recommended_option == EXPERIMENT_NONE)
        return;
    struct advice advice = tradeoffs_make_advice(report, report->recommended_option);
    recap_append_prose(&TEXT(label), report->labels[report->recommended_option]);
    conclusion_set_settings(out, label, &advice, report->language);
    if (advice.count && report->experiment->is_built_in) {
        struct text address = TEXT(out->steps_address);
        text_printf(&address, "#explore=%s", report->experiment->name);
        questions_append_arguments(&address, report->experiment, ',');
        text_add(&address, "&step=" ADDRESS_SETTINGS_STEP "&v=" OUTAGE_VERSION);
    }
    advice_release(&advice);
}

/* A table in which a run has failed gives no conclusion. */
static void describe_conclusion(struct conclusion *out, const struct explore *explore,
                                const struct faq_entry *entry, enum language language)
{
    struct tradeoffs_report report;
    tradeoffs_make_report(&report, explore, language);
    memset(out, 0, sizeof *out);
    if (report.error.id)
        return;
    struct text conditions = TEXT(out->parts[CONCLUSION_CONDITIONS]);
    recap_append_prose(&TEXT(out->parts[CONCLUSION_QUESTION]), report.table->question.in[language]);
    struct text answer = TEXT(out->parts[CONCLUSION_ANSWER]);
    recap_append_prose(&answer, report.answer);
    if (report.table->warning.in[language]) {
        text_printf(&answer, " %s ", tradeoffs_get_warning_label(language));
        recap_append_prose(&answer, report.table->warning.in[language]);
    }
    recap_append_prose(&conditions, report.conditions);
    text_printf(&conditions, " (%s)", tradeoffs_get_legend(&report));
    if (report.table->has_chart) {
        append_conclusion_limits(&TEXT(out->parts[CONCLUSION_CELLS]), &report);
        out->column_count = TRADEOFFS_CHART_COLUMNS;
    } else {
        append_conclusion_cells(&TEXT(out->parts[CONCLUSION_CELLS]), &report);
        out->column_count = report.table->column_count + 2;
    }
    if (report.table->definition.in[language])
        recap_append_prose(&TEXT(out->definition), report.table->definition.in[language]);
    describe_settings(out, &report);
    if (entry)
        meeting_describe_entry(out, entry, &report, language);
}

static bool needs_conclusion(const struct model *model, uint32_t position, uint32_t answer)
{
    const struct lesson_record *record = &meeting_of(model)->records[position];
    if (!planned_answer_has_table(&meeting_of(model)->agenda.answers[position][answer]))
        return false;
    return record->numbers[answer].is_pending ||
           !record->conclusions[answer][model->language].column_count;
}

static void record_conclusion(struct model *model, uint32_t position, uint32_t answer,
                              const struct saved_attempt *attempt, const struct explore *explore)
{
    struct lesson_record *record = &meeting_of(model)->records[position];
    const struct faq_entry *entry =
        agenda_find_entry(model, &meeting_of(model)->agenda, position, answer);
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct conclusion current;
        describe_conclusion(&current, explore, entry, language);
        if (!current.column_count)
            return;
        record->conclusions[answer][language] = current;
    }
    meeting_save_conclusions(model, position, answer, attempt);
    if (record->numbers[answer].is_pending) {
        record->numbers[answer].is_pending = false;
        meeting_save_numbers(model, position, answer, attempt);
    }
}

/* The answers differ if another version recorded the first one, or if the experiment changed. */
static void tell_if_recorded_answer_differs(struct model *model, const struct conclusion *recorded)
{
    struct conclusion shown;
    describe_conclusion(&shown, explore_get_state(model), NULL, model->language);
    bool differs = false;
    for (enum conclusion_part part = 0; part < CONCLUSION_PARTS; part++)
        differs |= strcmp(shown.parts[part], recorded->parts[part]) != 0;
    if (differs && recorded->column_count)
        model_tell(model, "%s",
                   tr(model->language,
                      "The summary keeps your earlier answer, which differs from this table.",
                      "요약에는 이 표 대신 이전에 기록한 결론이 그대로 남습니다."));
}

static void release_worker(struct pending_tables *pending)
{
    if (pending->worker)
        model_release(pending->worker);
    free(pending->worker);
    pending->worker = NULL;
}

static void dequeue_table(struct pending_tables *pending, struct pending_table *table)
{
    table->is_queued = false;
    if (pending->active == table)
        release_worker(pending);
}

static void enqueue_table(struct pending_tables *pending, uint32_t position, uint32_t answer,
                          const struct saved_attempt *attempt)
{
    struct pending_table *table = &pending->tables[position][answer];
    dequeue_table(pending, table);
    *table = (struct pending_table){.is_queued = true, .position = position, .answer = answer};
    pending->attempts[position] = *attempt;
}

/* Returns false and changes nothing if the experiment no longer accepts the numbers. */
static bool apply_stored_numbers(struct model *model, const struct conclusion_numbers *numbers)
{
    struct script_fields fields = explore_get_state(model)->experiment->fields;
    return script_fields_parse_changes(&fields, numbers->changes, ' ') &&
           tradeoffs_apply_fields(model, &fields);
}

static struct conclusion_numbers read_shown_numbers(const struct model *model)
{
    struct conclusion_numbers numbers = {.is_pending = true};
    script_fields_append_changes(&TEXT(numbers.changes),
                                 &explore_get_state(model)->experiment->fields, ' ');
    return numbers;
}

void pending_tables_restore_numbers(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    struct conclusion_numbers *numbers =
        &meeting->records[meeting->at].numbers[meeting->stage_index];
    if (!apply_stored_numbers(model, numbers)) {
        numbers->is_pending = false; /* The defaults must not replace the recorded answer. */
        model_tell(model, "%s",
                   tr(model->language,
                      "This table no longer accepts your numbers, so it shows its defaults.",
                      "입력했던 수치를 이 표에 더는 쓸 수 없어 기본값을 표시합니다."));
    }
    get_pending_tables(model)->shown_numbers = read_shown_numbers(model);
    get_pending_tables(model)->is_shown_recorded = false;
}

void pending_tables_record_numbers(struct model *model)
{
    struct pending_tables *pending = get_pending_tables(model);
    struct meeting *meeting = meeting_of(model);
    const struct conclusion_numbers numbers = read_shown_numbers(model);
    if (strcmp(numbers.changes, pending->shown_numbers.changes) == 0)
        return;
    meeting->records[meeting->at].numbers[meeting->stage_index] = pending->shown_numbers = numbers;
    pending->is_shown_recorded = false;
    meeting_save_numbers(model, meeting->at, meeting->stage_index, &flow_of(model)->attempt);
    pending_tables_add_shown(model);
}

void pending_tables_record_shown(struct model *model)
{
    struct pending_tables *pending = get_pending_tables(model);
    uint32_t position = meeting_of(model)->at, answer = meeting_of(model)->stage_index;
    dequeue_table(pending, &pending->tables[position][answer]);
    if (pending->is_shown_recorded)
        return;
    pending->is_shown_recorded = true;
    if (needs_conclusion(model, position, answer))
        record_conclusion(model, position, answer, &flow_of(model)->attempt,
                          explore_get_state(model));
    tell_if_recorded_answer_differs(
        model, &meeting_of(model)->records[position].conclusions[answer][model->language]);
}

void pending_tables_add_shown(struct model *model)
{
    uint32_t position = meeting_of(model)->at, answer = meeting_of(model)->stage_index;
    if (needs_conclusion(model, position, answer))
        enqueue_table(get_pending_tables(model), position, answer, &flow_of(model)->attempt);
}

void pending_tables_add_missing(struct model *model, uint32_t position,
                                const struct saved_attempt *attempt)
{
    uint32_t due_count = conclusion_load_due_count(model->progress, attempt);
    for (uint32_t i = 0; i < due_count; i++)
        if (needs_conclusion(model, position, i) && !pending_table_is_queued(model, position, i))
            enqueue_table(get_pending_tables(model), position, i, attempt);
}

bool pending_table_is_queued(const struct model *model, uint32_t position, uint32_t answer)
{
    return get_pending_tables(model)->tables[position][answer].is_queued;
}

/* The table on the screen is skipped, because Explore is already computing it. */
static struct pending_table *find_queued_table(const struct model *model)
{
    struct pending_tables *pending = get_pending_tables(model);
    const struct pending_table *shown = NULL;
    if (model->screen == &conclusion_screen)
        shown = &pending->tables[meeting_of(model)->at][meeting_of(model)->stage_index];
    for (uint32_t position = 0; position < MEETING_LESSONS; position++)
        for (uint32_t answer = 0; answer < TOPIC_ANSWERS_MAX; answer++)
            if (pending->tables[position][answer].is_queued &&
                &pending->tables[position][answer] != shown)
                return &pending->tables[position][answer];
    return NULL;
}

bool pending_tables_exist(const struct model *model)
{
    return find_queued_table(model) != NULL;
}

/* Returns false if the lesson's experiment can no longer be read. */
static bool start_worker(struct model *model, struct pending_tables *pending)
{
    static const struct explore_host host = {0};
    const struct pending_table *table = pending->active = find_queued_table(model);
    int question = 0;
    struct experiment *experiment =
        meeting_open_table(model, table->position, table->answer, &question);
    if (!experiment)
        return false;
    struct model *worker = pending->worker = xmalloc(sizeof *worker);
    model_init(worker, model->screens, model->language);
    worker->slices = true;
    explore_open(worker, experiment, &(struct explore_options){.host = &host});
    model_show(worker, screen_named(worker, "experiment"));
    tradeoffs_open_question(worker, question);
    return apply_stored_numbers(
        worker, &meeting_of(model)->records[table->position].numbers[table->answer]);
}

bool pending_tables_work(struct model *model)
{
    struct pending_tables *pending = get_pending_tables(model);
    if (!pending_tables_exist(model))
        return false;
    if (pending->worker || start_worker(model, pending)) {
        const struct explore *explore = explore_get_state(pending->worker);
        const struct pending_table *table = pending->active;
        if (update_work(pending->worker) && explore_is_computing(explore))
            return true;
        record_conclusion(model, table->position, table->answer,
                          &pending->attempts[table->position], explore);
    }
    dequeue_table(pending, pending->active);
    model->redraw = true;
    void (*step)(struct model *) = meeting_of(model)->after_tables;
    if (step && !pending_tables_exist(model)) {
        meeting_of(model)->after_tables = NULL;
        step(model);
    }
    return pending_tables_exist(model);
}

void pending_tables_drop(struct model *model)
{
    release_worker(get_pending_tables(model));
    *get_pending_tables(model) = (struct pending_tables){0};
}
