/* Reads the `tradeoffs` lines. */
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/course/experiment/loader.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/lesson.h"
#include "lab/session/snapshot/metric_name.h"

#define ONE_ROW_CELLS  78 /* The width of the text on a screen of 80 columns. */
#define TWO_ROWS_CELLS 156
#define SENTENCE_CELLS 240
#define CAVEAT_CELLS   600
#define MIN_OPTIONS    2

/* --- The question and the options ------------------------------------------------------------- */

/* All options must meet the same faults, so only a column has any. */
static bool read_settings_without_faults(struct experiment_loader *loader,
                                         struct experiment_plan *plan, uint32_t *controls,
                                         int *last_control)
{
    if (!loader_read_changes(loader, plan, controls, last_control))
        return false;
    return !plan->fault_count || loader_fail_with_error(loader, ERROR_TRADEOFFS_FAULT, NULL, NULL);
}

static bool read_tradeoffs_question(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (table)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs question", NULL);
    table = loader->experiment->tradeoffs = xcalloc(1, sizeof *table);
    table->base = loader->experiment->defaults;
    table->line = loader->command.line;
    return loader_read_text(loader, ONE_ROW_CELLS, &table->question) &&
           read_settings_without_faults(loader, &table->base, &(uint32_t){0}, &(int){0});
}

static bool read_tradeoffs_conditions(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (table->conditions.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs conditions", NULL);
    return loader_read_text(loader, TWO_ROWS_CELLS, &table->conditions);
}

static bool read_tradeoffs_option(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct tradeoffs_option option = {
        .plan = table->base, .tab = EXPERIMENT_NONE, .line = loader->command.line};
    if (!loader_check_list_capacity(loader, table->option_count, TRADEOFFS_OPTIONS,
                                    "tradeoffs option") ||
        !loader_read_name(loader, &option.name))
        return false;
    if (tradeoffs_find_option(table, option.name) != EXPERIMENT_NONE)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, option.name, NULL);
    if (!loader_read_label(loader, &option.label))
        return false;
    if (loader_accept_flag(loader, "selected"))
        table->selected_option = table->option_count;
    if (!read_settings_without_faults(loader, &option.plan, &option.controls, &option.tab))
        return false;
    table->options[table->option_count++] = option;
    return true;
}

static bool read_tradeoffs_suits(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!table->option_count || table->options[table->option_count - 1].suits.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs suits",
                                      "tradeoffs option");
    return loader_read_text(loader, ONE_ROW_CELLS, &table->options[table->option_count - 1].suits);
}

/* --- The columns ------------------------------------------------------------------------------ */

/* A column may read a metric at another moment than Explore does, and then gets its own probe. */
static bool set_probe_moment(struct experiment_loader *loader, int *probe, bool before)
{
    struct experiment *experiment = loader->experiment;
    if (experiment->probes[*probe].before == before)
        return true;
    if (!loader_check_list_capacity(loader, experiment->probe_count, EXPERIMENT_PROBES, "METRIC"))
        return false;
    experiment->probes[experiment->probe_count] =
        (struct experiment_probe){experiment->probes[*probe].metric, before, loader->command.line};
    *probe = experiment->probe_count++;
    return true;
}

static bool read_column_options(struct experiment_loader *loader, struct tradeoffs_column *column)
{
    bool before = false;
    for (unsigned start = 0; start != loader->word;) {
        start = loader->word;
        before |= loader_accept_flag(loader, "before");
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
    return set_probe_moment(loader, &column->measure.probe, before);
}

static bool read_tradeoffs_column(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct tradeoffs_column column = {.measure = {.red = EXPERIMENT_NONE, .blank = EXPERIMENT_NONE},
                                      .plan = table->base,
                                      .tab = EXPERIMENT_NONE,
                                      .line = loader->command.line};
    const char *metric;
    if (!loader_check_list_capacity(loader, table->column_count, TRADEOFFS_COLUMNS,
                                    "tradeoffs column") ||
        !loader_read_name(loader, &column.name))
        return false;
    if (tradeoffs_find_column(table, column.name) != EXPERIMENT_NONE)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, column.name, NULL);
    if (!loader_read_word(loader, &metric))
        return false;
    column.measure.probe = loader_add_measured_metric(loader, metric);
    column.is_higher_better = metric_name_of(metric).sense == SENSE_BENEFIT;
    if (column.measure.probe == EXPERIMENT_NONE ||
        !loader_read_label(loader, &column.measure.label) ||
        !read_column_options(loader, &column) ||
        !loader_read_changes(loader, &column.plan, &column.controls, &(int){0}))
        return false;
    table->columns[table->column_count++] = column;
    return true;
}

static bool read_tradeoffs_note(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!table->column_count)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs note",
                                      "tradeoffs column");
    struct tradeoffs_column *column = &table->columns[table->column_count - 1];
    if (!loader_check_list_capacity(loader, column->note_count, TRADEOFFS_NOTES, "tradeoffs note"))
        return false;
    struct tradeoffs_note *note = &column->notes[column->note_count++];
    return loader_read_guard(loader, &note->guard) && loader_read_label(loader, &note->text);
}

/* --- The answer and its claims ---------------------------------------------------------------- */

static bool parse_cell_or_fail(struct experiment_loader *loader, const char *name,
                               struct tradeoffs_cell *cell)
{
    return tradeoffs_parse_cell(loader->experiment->tradeoffs, name, cell) ||
           loader_fail_with_error(loader, ERROR_TRADEOFFS_CELL, name, NULL);
}

struct answer_check {
    struct experiment_loader *loader;
    bool is_valid;
};

static bool check_answer_placeholder(void *user, const char *placeholder, struct text *to)
{
    struct answer_check *check = user;
    (void)to;
    if (check->is_valid)
        check->is_valid =
            parse_cell_or_fail(check->loader, placeholder, &(struct tradeoffs_cell){0});
    return true;
}

static bool read_tradeoffs_answer(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct answer_check check = {loader, true};
    char ignored[1];
    if (!loader_check_list_capacity(loader, table->sentence_count, TRADEOFFS_SENTENCES,
                                    "tradeoffs answer"))
        return false;
    struct words *sentence = &table->answer[table->sentence_count++];
    if (!loader_read_text(loader, SENTENCE_CELLS, sentence))
        return false;
    for (int language = 0; language < LANGUAGES; language++)
        lesson_prose(&TEXT(ignored), sentence->in[language], check_answer_placeholder, &check);
    return check.is_valid;
}

static bool read_claim_right_side(struct experiment_loader *loader, struct tradeoffs_claim *claim)
{
    const char *word;
    if (!loader_read_word(loader, &word))
        return false;
    if (strchr(word, ':')) {
        claim->compared = TRADEOFFS_WITH_CELL;
        return parse_cell_or_fail(loader, word, &claim->right);
    }
    claim->compared = strcmp(word, "down") == 0 ? TRADEOFFS_WITH_DOWN : TRADEOFFS_WITH_NUMBER;
    claim->number = loader_copy_string(loader, word, strlen(word));
    return true;
}

static bool read_tradeoffs_claim(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct command words;
    char text[COMMAND_BYTES] = "";
    const char *word;
    if (!loader_check_list_capacity(loader, table->claim_count, TRADEOFFS_CLAIMS,
                                    "tradeoffs expect"))
        return false;
    struct tradeoffs_claim *claim = &table->claims[table->claim_count++];
    command_tail(&words, &loader->command, loader->word);
    language_join(&TEXT(text), &words);
    claim->text = loader_copy_string(loader, text, strlen(text));
    claim->line = loader->command.line;
    if (!loader_read_word(loader, &word) || !parse_cell_or_fail(loader, word, &claim->left) ||
        !loader_read_word(loader, &word) ||
        !language_operator(&loader->command, loader->word - 1, &claim->comparison,
                           &loader->error) ||
        !read_claim_right_side(loader, claim))
        return false;
    if (claim->comparison != OP_NEAR || !loader_accept_flag(loader, "within"))
        return true;
    return loader_read_word(loader, &word) &&
           (language_number(word, UNIT_PERCENT, &claim->tolerance, &loader->error) ||
            loader_fail_at_last_word(loader));
}

static bool read_tradeoffs_caveat(struct experiment_loader *loader, struct tradeoffs *table)
{
    return loader_check_list_capacity(loader, table->caveat_count, TRADEOFFS_CAVEATS,
                                      "tradeoffs caveat") &&
           loader_read_text(loader, CAVEAT_CELLS, &table->caveats[table->caveat_count++]);
}

/* --- The whole -------------------------------------------------------------------------------- */

bool loader_read_tradeoffs_line(struct experiment_loader *loader)
{
    static const struct {
        const char *verb, *usage;
        bool (*read)(struct experiment_loader *loader, struct tradeoffs *table);
    } lines[] = {
        {"question", "tradeoffs question \"TEXT\" [SETTING=VALUE...]", read_tradeoffs_question},
        {"conditions", "tradeoffs conditions \"TEXT\"", read_tradeoffs_conditions},
        {"option", "tradeoffs option NAME \"LABEL\" [SETTING=VALUE...]", read_tradeoffs_option},
        {"suits", "tradeoffs suits \"TEXT\"", read_tradeoffs_suits},
        {"column", "tradeoffs column NAME METRIC \"LABEL\" [CHANGE...]", read_tradeoffs_column},
        {"note", "tradeoffs note if=\"CONDITION\" \"TEXT\"", read_tradeoffs_note},
        {"answer", "tradeoffs answer \"SENTENCE\"", read_tradeoffs_answer},
        {"expect", "tradeoffs expect OPTION:COLUMN OP OPTION:COLUMN|VALUE", read_tradeoffs_claim},
        {"caveat", "tradeoffs caveat \"TEXT\"", read_tradeoffs_caveat}};
    struct tradeoffs *table = loader->experiment->tradeoffs;
    char known[sizeof loader->error.arguments[0]] = "";
    struct text list = TEXT(known);
    const char *verb;
    if (!loader_read_word(loader, &verb))
        return false;
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        text_printf(&list, "%s%s", i ? "|" : "", lines[i].verb);
        if (strcmp(lines[i].verb, verb) != 0)
            continue;
        if (!table && lines[i].read != read_tradeoffs_question)
            return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, verb, "tradeoffs question");
        loader->usage = lines[i].usage;
        return lines[i].read(loader, table) && loader_expect_end_of_line(loader);
    }
    return loader_fail_with_error(loader, ERROR_NOT_A_CHOICE, verb, known);
}

static const char *find_missing_tradeoffs_line(const struct tradeoffs *table)
{
    if (table->option_count < MIN_OPTIONS)
        return "option";
    if (!table->column_count)
        return "column";
    if (!table->sentence_count)
        return "answer";
    return table->conditions.in[LANGUAGE_EN] ? NULL : "conditions";
}

/* A setting that has no effect, or that a column overrides, would make the row's label false. */
static bool validate_cell_settings(struct experiment_loader *loader, struct tradeoffs_cell cell)
{
    const struct experiment *experiment = loader->experiment;
    const struct tradeoffs_option *option = &experiment->tradeoffs->options[cell.option];
    const struct tradeoffs_column *column = &experiment->tradeoffs->columns[cell.column];
    const struct experiment_plan plan = tradeoffs_make_plan(experiment->tradeoffs, cell);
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
    const struct tradeoffs *table = loader->experiment->tradeoffs;
    if (!table)
        return true;
    const char *missing = find_missing_tradeoffs_line(table);
    if (missing) {
        error_set(&loader->error, ERROR_TRADEOFFS_MISSING, 0, missing);
        return loader_fail_at_line(loader, table->line);
    }
    for (int option = 0; option < table->option_count; option++) {
        if (!table->options[option].suits.in[LANGUAGE_EN]) {
            error_set(&loader->error, ERROR_TRADEOFFS_MISSING, 0, "suits");
            return loader_fail_at_line(loader, table->options[option].line);
        }
        for (int column = 0; column < table->column_count; column++)
            if (!validate_cell_settings(loader, (struct tradeoffs_cell){option, column}))
                return false;
    }
    return true;
}
