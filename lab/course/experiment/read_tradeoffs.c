/* Reads the `tradeoffs` lines that start a question and build its table. */
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/words/words.h"
#include "lab/course/experiment/loader.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/reading.h"
#include "lab/session/snapshot/metric_name.h"

#define ONE_ROW_WIDTH         78 /* The width of the text on a screen of 80 columns. */
#define TWO_ROWS_WIDTH        156
#define DEFAULT_QUESTION_NAME "main"
#define MIN_OPTIONS           2
#define MAX_LINK_WIDTH        150
#define MAX_HIGHLIGHT_WIDTH   76
#define MAX_OPTION_STEPS      240

/* --- The question and the options ------------------------------------------------------------- */

/* All options must be tested with the same faults, so only a column may specify faults. */
static bool read_settings_without_faults(struct experiment_loader *loader,
                                         struct experiment_plan *plan, uint32_t *controls,
                                         int *last_control)
{
    if (!loader_read_changes(loader, plan, controls, last_control))
        return false;
    return !plan->fault_count || loader_fail_with_error(loader, ERROR_TRADEOFFS_FAULT, NULL, NULL);
}

/* Ends the previous question, and adds a new one. Returns NULL on an error. */
static struct experiment_question *add_question(struct experiment_loader *loader, bool has_name)
{
    struct experiment *experiment = loader->experiment;
    const char *name = DEFAULT_QUESTION_NAME;
    if (!loader_finish_tradeoffs(loader) ||
        !loader_check_list_capacity(loader, experiment->question_count, EXPERIMENT_QUESTIONS,
                                    "tradeoffs question") ||
        (has_name && !loader_read_name(loader, &name)))
        return NULL;
    if (questions_parse_name(experiment, name, &(struct error){0}) != EXPERIMENT_NONE) {
        loader_fail_with_error(loader, ERROR_LESSON_TWICE, has_name ? name : "tradeoffs question",
                               NULL);
        return NULL;
    }
    loader->table = NULL;
    experiment->questions[experiment->question_count].name = name;
    return &experiment->questions[experiment->question_count++];
}

static bool read_question_filter(struct experiment_loader *loader,
                                 struct experiment_question *question)
{
    question->is_default = loader_accept_flag(loader, "default");
    const unsigned first = loader->word;
    bool is_valid = loader_read_filter_options(loader, &question->when);
    question->has_filter = loader->word != first;
    return is_valid;
}

static bool read_tradeoffs_question(struct experiment_loader *loader, struct tradeoffs *table)
{
    const struct command *line = &loader->command;
    struct experiment_question *question =
        add_question(loader, loader->word + 1 < line->count && !line->words[loader->word].quoted &&
                                 line->words[loader->word + 1].quoted);
    if (!question)
        return false;
    table = loader->table = question->table = xcalloc(1, sizeof *table);
    if (!loader->experiment->tradeoffs)
        loader->experiment->tradeoffs = table;
    table->base = loader->experiment->defaults;
    table->line = line->line;
    return loader_read_text(loader, ONE_ROW_WIDTH, &table->question) &&
           read_question_filter(loader, question) &&
           read_settings_without_faults(loader, &table->base, &(uint32_t){0}, &(int){0});
}

/* A file may be untrusted, so it can include only files in its own folder or a subfolder. */
static bool open_included_file(struct experiment_loader *loader, const char *name,
                               struct experiment_question *question)
{
    const char *parent = loader->experiment->path, *slash = strrchr(parent, '/');
    char path[CONTENT_PATH_BYTES] = "";
    if (loader->is_included || name[0] == '/' || strstr(name, ".."))
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_INCLUDE, name, NULL);
    text_printf(&TEXT(path), "%.*s%s", slash ? (int)(slash + 1 - parent) : 0, parent, name);
    char *source = reading_file(path, NULL, &loader->error);
    if (!source)
        return loader_fail_at_last_word(loader);
    loader->error.id = NULL;
    question->included = loader_parse_included(loader, path, source);
    free(source);
    return question->included &&
           (question->included->question_count == 1 ||
            loader_fail_with_error(loader, ERROR_TRADEOFFS_INCLUDE, name, NULL));
}

static bool read_tradeoffs_include(struct experiment_loader *loader, struct tradeoffs *)
{
    struct experiment_question *question = add_question(loader, true);
    const char *name;
    if (!question || !loader_read_word(loader, &name) ||
        (!loader->keeps_included && !open_included_file(loader, name, question)))
        return false;
    return read_question_filter(loader, question);
}

static bool read_tradeoffs_title(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (table->title.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs title", NULL);
    return loader_read_label(loader, &table->title);
}

static bool read_tradeoffs_definition(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (table->definition.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs definition", NULL);
    return loader_read_hint(loader, &table->definition);
}

static bool read_tradeoffs_cumulative(struct experiment_loader *, struct tradeoffs *table)
{
    table->is_cumulative = true;
    return true;
}

static bool read_tradeoffs_conditions(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (table->conditions.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs conditions", NULL);
    return loader_read_text(loader, TWO_ROWS_WIDTH, &table->conditions);
}

/* A listed entry moves the unlisted ones, which is possible only until a line refers to a cell. */
static bool can_list_entry(struct experiment_loader *loader, int count, int total, int max_listed,
                           const char *line)
{
    const struct tradeoffs *table = loader->table;
    if (count < total &&
        (table->recommendation_count || table->sentence_count || table->claim_count))
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_UNLISTED, line, NULL);
    return loader_check_list_capacity(loader, count, max_listed, line);
}

/* Makes room for an option or a column at `index`, and records it as the file's latest. */
static void insert_table_entry(void *entries, size_t entry_bytes, int *order, int total, int index)
{
    char *entry = (char *)entries + (size_t)index * entry_bytes;
    memmove(entry + entry_bytes, entry, (size_t)(total - index) * entry_bytes);

    for (int i = 0; i < total; i++)
        if (order[i] >= index)
            order[i]++;
    order[total] = index;
}

static struct tradeoffs_option *get_latest_option(struct tradeoffs *table)
{
    return &table->options[table->option_order[table->option_total - 1]];
}

static bool read_tradeoffs_option(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct tradeoffs_option option = {
        .plan = table->base, .tab = EXPERIMENT_NONE, .line = loader->command.line};
    if (!loader_check_list_capacity(loader, table->option_total, TRADEOFFS_OPTIONS,
                                    "tradeoffs option") ||
        !loader_read_name(loader, &option.name))
        return false;
    if (tradeoffs_find_option(table, option.name) != EXPERIMENT_NONE)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, option.name, NULL);
    if (!loader_read_label(loader, &option.label))
        return false;
    const bool is_unlisted = loader_accept_flag(loader, "unlisted");
    if (!is_unlisted && loader_accept_flag(loader, "selected")) {
        table->selected_option = table->option_count;
        table->has_selected_option = true;
    }
    if (!read_settings_without_faults(loader, &option.plan, &option.controls, &option.tab))
        return false;

    int index = table->option_total;
    if (!is_unlisted) {
        if (!can_list_entry(loader, table->option_count, table->option_total,
                            TRADEOFFS_LISTED_OPTIONS, "tradeoffs option"))
            return false;
        index = table->option_count++;
    }
    insert_table_entry(table->options, sizeof option, table->option_order, table->option_total++,
                       index);
    table->options[index] = option;
    return true;
}

static bool read_tradeoffs_suits(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!table->option_total || get_latest_option(table)->use_case.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs suits",
                                      "tradeoffs option");
    return loader_read_text(loader, TWO_ROWS_WIDTH, &get_latest_option(table)->use_case);
}

static bool read_tradeoffs_settings(struct experiment_loader *loader, struct tradeoffs *table)
{
    char lines[COMMAND_BYTES] = "";
    struct text text = TEXT(lines);
    const char *line;
    if (!table->option_total)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs settings",
                                      "tradeoffs option");
    struct advice *advice = &get_latest_option(table)->advice;
    do {
        if (!loader_read_word(loader, &line))
            return false;
        text_printf(&text, "%s\n", line);
    } while (loader->word < loader->command.count);
    advice_add_inline(advice, lines);
    return (!text.cut &&
            strlen(advice->steps[advice->count - 1].code[LANGUAGE_EN]) < COMMAND_BYTES) ||
           loader_fail_with_error(loader, ERROR_EXPLORE_LONG, GROUPED(COMMAND_BYTES), NULL);
}

static bool read_tradeoffs_block(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct command reference;
    const char *name;
    if (!table->option_total)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs block",
                                      "tradeoffs option");
    struct advice *advice = &get_latest_option(table)->advice;
    const char *setting = loader_accept_option(loader, "for");
    if (setting) {
        int control = plan_parse_control_name(loader->experiment, setting, &loader->error);
        if (control == EXPERIMENT_NONE)
            return loader_fail_at_last_word(loader);
        if (!loader->experiment->controls[control].relieves)
            return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER,
                                          "tradeoffs block for=", "control ... relieves=");
        advice = &get_latest_option(table)->change_advice[control];
    }
    if (!loader_check_list_capacity(loader, advice->count, MAX_OPTION_STEPS, "tradeoffs block") ||
        !loader_read_word(loader, &name))
        return false;
    command_tail(&reference, &loader->command, loader->word - 1);
    if (!advice_add_block(advice, &reference, &loader->error))
        return loader_fail_at_last_word(loader);
    loader->word = loader->command.count;
    return true;
}

static bool read_tradeoffs_see(struct experiment_loader *loader, struct tradeoffs *table)
{
    char plain[LANGUAGES][ADVICE_PROSE_BYTES];
    struct words line;
    const char *names;
    if (!table->option_total)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs see",
                                      "tradeoffs option");

    struct advice *advice = &get_latest_option(table)->advice;
    if (!loader_read_text(loader, MAX_LINK_WIDTH, &line) || !loader_read_word(loader, &names))
        return false;

    for (int i = 0; i < LANGUAGES; i++)
        lesson_plain(&TEXT_CLEARED(plain[i]), line.in[i], line.in[i] + strlen(line.in[i]));
    const char *const texts[] = {plain[LANGUAGE_EN], plain[LANGUAGE_KO]};
    return advice_add_link(advice, texts, names, &loader->error) ||
           loader_fail_at_last_word(loader);
}

static bool advice_has_own_code(const struct advice *advice, const char *code)
{
    for (int i = 0; i < advice->count; i++)
        if (strstr(advice->steps[i].code[LANGUAGE_EN], code) ||
            strstr(advice->steps[i].place[LANGUAGE_EN], code))
            return true;
    return false;
}

/* The blocks to which a `see` line leads count too. */
static bool advice_has_code(const struct advice *advice, const char *code)
{
    bool has_code = advice_has_own_code(advice, code);
    for (int i = 0; !has_code && i < advice->count; i++) {
        struct advice linked = {0};
        if (!advice->steps[i].targets[0])
            continue;
        has_code = advice_add_blocks(&linked, advice->steps[i].targets, &(struct error){0}) &&
                   advice_has_own_code(&linked, code);
        advice_release(&linked);
    }
    return has_code;
}

/* A highlight must quote a block, so that the screen shows only settings that have been tested. */
bool loader_read_highlight(struct experiment_loader *loader, const struct advice *sources,
                           int count, struct tradeoffs_highlight *highlight)
{
    static const struct error_code not_an_excerpt = {
        .message = {{"`{0}` is in no `block` or `settings` line of this option; quote one of those "
                     "above it, in at most {1} columns",
                     "`{0}` 내용이 이 선택지의 `block`이나 `settings` 줄에 없습니다. 위에 있는 "
                     "줄의 일부를 {1}칸 이내로 인용하세요"}}};
    const char *code;
    if (!loader_read_word(loader, &code))
        return false;

    bool is_excerpt = false;
    for (int i = 0; i < count; i++)
        is_excerpt |= advice_has_code(&sources[i], code);
    if (!is_excerpt || !code[0] || strchr(code, '\n') ||
        text_cells(code, strlen(code)) > MAX_HIGHLIGHT_WIDTH)
        return loader_fail_with_error(loader, &not_an_excerpt, code, GROUPED(MAX_HIGHLIGHT_WIDTH));

    highlight->code = loader_copy_string(loader, code, strlen(code));
    return loader_read_text(loader, ONE_ROW_WIDTH, &highlight->meaning);
}

static bool read_tradeoffs_highlight(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!table->option_total)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs highlight",
                                      "tradeoffs option");
    struct tradeoffs_option *option = get_latest_option(table);
    struct advice sources[1 + EXPERIMENT_CONTROLS] = {option->advice};
    memcpy(sources + 1, option->change_advice, sizeof option->change_advice);

    return loader_check_list_capacity(loader, option->highlight_count, TRADEOFFS_HIGHLIGHTS,
                                      "tradeoffs highlight") &&
           loader_read_highlight(loader, sources, 1 + EXPERIMENT_CONTROLS,
                                 &option->highlights[option->highlight_count++]);
}

/* --- The columns ------------------------------------------------------------------------------ */

/* A column may read a metric at another moment than Explore does, and then gets its own probe. */
static bool set_probe_moment(struct experiment_loader *loader, int *probe, bool before_fault)
{
    struct experiment *experiment = loader->experiment;
    if (experiment->probes[*probe].before_fault == before_fault)
        return true;
    if (!loader_check_list_capacity(loader, experiment->probe_count, EXPERIMENT_PROBES, "METRIC"))
        return false;
    experiment->probes[experiment->probe_count] =
        (struct experiment_probe){.metric = experiment->probes[*probe].metric,
                                  .before_fault = before_fault,
                                  .line = loader->command.line};
    *probe = experiment->probe_count++;
    return true;
}

static bool read_column_options(struct experiment_loader *loader, struct tradeoffs_column *column)
{
    bool before_fault = false;
    for (unsigned start = 0; start != loader->word;) {
        start = loader->word;
        before_fault |= loader_accept_flag(loader, "before");
        column->is_unranked |= loader_accept_flag(loader, "unranked");
        if (loader_accept_flag(loader, "verdict"))
            column->kind = TRADEOFFS_VERDICT;
        if (loader_accept_flag(loader, "capacity"))
            column->kind = TRADEOFFS_CAPACITY;
        const char *good = loader_accept_option(loader, "good");
        if (good && !loader_add_condition(loader, good, &column->good_condition))
            return false;
        const char *tight = loader_accept_option(loader, "tight");
        if (tight && !loader_add_condition(loader, tight, &column->tight_condition))
            return false;
        const char *best = loader_accept_option(loader, "best");
        if (best) {
            column->is_higher_better = strcmp(best, "high") == 0;
            if (!column->is_higher_better && strcmp(best, "low") != 0)
                return loader_fail_with_error(loader, ERROR_NOT_A_CHOICE, best, "low|high");
        }
        const char *tab = loader_accept_option(loader, "tab");
        if (tab) {
            column->tab = plan_parse_control_name(loader->experiment, tab, &loader->error);
            if (column->tab == EXPERIMENT_NONE)
                return loader_fail_at_last_word(loader);
        }
        if (!loader_read_measure_options(loader, &column->measure))
            return false;
    }
    return set_probe_moment(loader, &column->measure.probe, before_fault);
}

bool loader_read_tradeoffs_column(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct tradeoffs_column column = {
        .measure = {.red_condition = EXPERIMENT_NONE, .blank_condition = EXPERIMENT_NONE},
        .good_condition = EXPERIMENT_NONE,
        .tight_condition = EXPERIMENT_NONE,
        .plan = table->base,
        .tab = EXPERIMENT_NONE,
        .line = loader->command.line};
    const char *metric;
    if (!loader_check_list_capacity(loader, table->column_total, TRADEOFFS_COLUMNS,
                                    "tradeoffs column") ||
        !loader_read_name(loader, &column.name))
        return false;
    if (tradeoffs_find_column(table, column.name) != EXPERIMENT_NONE)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, column.name, NULL);
    if (!loader_read_word(loader, &metric))
        return false;
    column.measure.probe = loader_add_measured_metric(loader, metric);
    column.is_higher_better = metric_name_of(metric).sense == SENSE_BENEFIT;
    column.metric_flags = metric_name_of(metric).flags;
    if (column.measure.probe == EXPERIMENT_NONE ||
        !loader_read_label(loader, &column.measure.label))
        return false;
    const bool is_unlisted = loader_accept_flag(loader, "unlisted");
    if (!read_column_options(loader, &column) ||
        !loader_read_changes(loader, &column.plan, &column.controls, &(int){0}))
        return false;
    if (column.kind != TRADEOFFS_METRIC && column.plan.fault_count)
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_CAPACITY_FAULT, NULL, NULL);

    int index = table->column_total;
    if (!is_unlisted) {
        if (!can_list_entry(loader, table->column_count, table->column_total,
                            TRADEOFFS_LISTED_COLUMNS, "tradeoffs column"))
            return false;
        index = table->column_count++;
    }
    insert_table_entry(table->columns, sizeof column, table->column_order, table->column_total++,
                       index);
    table->columns[index] = column;
    return true;
}

static bool read_tradeoffs_note(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!table->column_total)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs note",
                                      "tradeoffs column");
    struct tradeoffs_column *column = &table->columns[table->column_order[table->column_total - 1]];
    if (!loader_check_list_capacity(loader, column->note_count, TRADEOFFS_NOTES, "tradeoffs note"))
        return false;
    struct tradeoffs_note *note = &column->notes[column->note_count++];
    note->replaces_value = loader_accept_flag(loader, "instead");
    note->is_exact = loader_accept_flag(loader, "exact");
    return loader_read_guard(loader, &note->guard) && loader_read_label(loader, &note->text);
}

/* --- Validation ------------------------------------------------------------------------------- */

bool loader_read_tradeoffs_line(struct experiment_loader *loader)
{
    static const struct {
        const char *verb, *usage;
        bool (*read)(struct experiment_loader *loader, struct tradeoffs *table);
    } parsers[] = {
        {"question", "tradeoffs question [NAME] \"TEXT\" [SETTING=VALUE...]",
         read_tradeoffs_question},
        {"include", "tradeoffs include NAME FILE [default]", read_tradeoffs_include},
        {"conditions", "tradeoffs conditions \"TEXT\"", read_tradeoffs_conditions},
        {"cumulative", "tradeoffs cumulative", read_tradeoffs_cumulative},
        {"option", "tradeoffs option NAME \"LABEL\" [SETTING=VALUE...]", read_tradeoffs_option},
        {"suits", "tradeoffs suits \"TEXT\"", read_tradeoffs_suits},
        {"settings", "tradeoffs settings \"LINE\"...", read_tradeoffs_settings},
        {"block", "tradeoffs block [for=SETTING] NAME [PARAMETER=VALUE...]", read_tradeoffs_block},
        {"see", "tradeoffs see \"TEXT\" BLOCK[,BLOCK...]", read_tradeoffs_see},
        {"highlight", "tradeoffs highlight \"CODE\" \"MEANING\"", read_tradeoffs_highlight},
        {"column", "tradeoffs column NAME METRIC \"LABEL\" [CHANGE...]",
         loader_read_tradeoffs_column},
        {"note", "tradeoffs note [instead|exact] if=\"CONDITION\" \"TEXT\"", read_tradeoffs_note},
        {"recommend", "tradeoffs recommend [option=NAME] [if=\"CLAIM\"...] \"TEXT\"",
         loader_read_tradeoffs_recommendation},
        {"answer", "tradeoffs answer [if=\"CLAIM\"...] \"SENTENCE\"", loader_read_tradeoffs_answer},
        {"warning", "tradeoffs warning \"TEXT\"", loader_read_tradeoffs_warning},
        {"caution", "tradeoffs caution \"TEXT\"", loader_read_tradeoffs_caution},
        {"expect", "tradeoffs expect OPTION:COLUMN OP OPTION:COLUMN|VALUE",
         loader_read_tradeoffs_claim},
        {"caveat", "tradeoffs caveat \"TEXT\"", loader_read_tradeoffs_caveat},
        {"chart", "tradeoffs chart OPTION [SETTING=VALUE...]", loader_read_tradeoffs_chart},
        {"limit", "tradeoffs limit CAUSE [for=SETTING] \"LABEL\" \"REASON\"",
         loader_read_tradeoffs_limit},
        {"raise", "tradeoffs raise SETTING \"CODE\" \"MEANING\"", loader_read_tradeoffs_raise},
        {"title", "tradeoffs title \"LABEL\"", read_tradeoffs_title},
        {"definition", "tradeoffs definition \"TEXT\"", read_tradeoffs_definition}};
    struct tradeoffs *table = loader->table;
    /* The list is too long for one argument of an error. */
    static const struct error_code unknown = {
        .message = {{"invalid value `{0}`; use one of {1}{2}",
                     "`{0}` 값은 쓸 수 없습니다. {1}{2} 중 하나를 지정하세요"}}};
    char known[2][sizeof loader->error.arguments[0]] = {"", ""};
    struct text halves[] = {TEXT(known[0]), TEXT(known[1])};
    const size_t count = sizeof parsers / sizeof *parsers;
    const char *verb;
    if (!loader_read_word(loader, &verb))
        return false;
    for (size_t i = 0; i < count; i++) {
        text_printf(&halves[2 * i / count], "%s%s", i ? "|" : "", parsers[i].verb);
        if (strcmp(parsers[i].verb, verb) != 0)
            continue;
        if (!table && !word_listed(verb, "question include"))
            return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, verb, "tradeoffs question");
        loader->usage = parsers[i].usage;
        return parsers[i].read(loader, table) && loader_expect_end_of_line(loader);
    }
    error_set(&loader->error, &unknown, 0, verb, known[0], known[1]);
    return loader_fail_at_last_word(loader);
}

static const char *find_missing_tradeoffs_line(const struct tradeoffs *table, bool has_fields)
{
    if (table->option_count < MIN_OPTIONS)
        return "option";
    if (!table->column_count)
        return "column";
    if (!table->sentence_count && !table->recommendation_count)
        return "answer";
    return table->conditions.in[LANGUAGE_EN] || has_fields ? NULL : "conditions";
}

/* A setting that has no effect, or that a column overrides, would make the row's label false. */
static bool validate_cell_settings(struct experiment_loader *loader, struct tradeoffs_cell cell)
{
    const struct experiment *experiment = loader->experiment;
    const struct tradeoffs_option *option = &loader->table->options[cell.option];
    const struct tradeoffs_column *column = &loader->table->columns[cell.column];
    const struct experiment_plan plan = tradeoffs_make_plan(loader->table, cell);
    for (int i = 0; i < experiment->control_count; i++) {
        if (bitset_contains(option->controls & column->controls, i)) {
            error_set(&loader->error, ERROR_TRADEOFFS_OVERRIDE, 0, experiment->controls[i].name,
                      option->name);
            return loader_fail_at_line(loader, column->line);
        }
        if (bitset_contains(option->controls, i) &&
            !plan_require_control(experiment, &plan, i, &loader->error))
            return loader_fail_at_line(loader, option->line);
    }
    return true;
}

bool loader_finish_tradeoffs(struct experiment_loader *loader)
{
    const struct tradeoffs *table = loader->table;
    if (!table)
        return true;
    const char *missing = find_missing_tradeoffs_line(table, loader->experiment->fields.count > 0);
    if (missing) {
        error_set(&loader->error, ERROR_TRADEOFFS_MISSING, 0, missing);
        return loader_fail_at_line(loader, table->line);
    }
    if (table->recommendation_count &&
        table->recommendations[table->recommendation_count - 1].condition_count) {
        error_set(&loader->error, ERROR_TRADEOFFS_FALLBACK, 0, NULL);
        return loader_fail_at_line(
            loader, table->recommendations[table->recommendation_count - 1].conditions[0].line);
    }
    for (int option = 0; option < table->option_total; option++) {
        if (!table->options[option].use_case.in[LANGUAGE_EN]) {
            error_set(&loader->error, ERROR_TRADEOFFS_MISSING, 0, "suits");
            return loader_fail_at_line(loader, table->options[option].line);
        }
        for (int column = 0; column < table->column_total; column++)
            if (!validate_cell_settings(loader, (struct tradeoffs_cell){option, column}))
                return false;
    }
    return true;
}
