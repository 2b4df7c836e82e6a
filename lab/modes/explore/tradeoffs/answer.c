/* Chooses the sentences that a table's cells support. See cells.h. */
#include <string.h>

#include "lab/course/lesson/annotations.h"
#include "lab/modes/explore/tradeoffs/cells.h"

enum sentence_state { SENTENCE_TRUE, SENTENCE_PENDING, SENTENCE_FALSE };

/* Returns NULL while the fact is unknown. */
static const struct explore_row *find_row_with_fact(const struct tradeoffs_report *report,
                                                    struct tradeoffs_cell cell,
                                                    enum tradeoffs_fact fact)
{
    const struct tradeoffs_figure *figure = &report->figures[cell.option][cell.column];
    if (fact == TRADEOFFS_SERVERS || fact == TRADEOFFS_CHANGES)
        return figure->sized_row;
    return figure->row;
}

/* A search only raises its limit, so `limit < NUMBER` can be false before the search ends. */
static bool is_claim_refuted_early(const struct tradeoffs_report *report,
                                   const struct tradeoffs_claim *claim)
{
    const struct explore_row *row =
        report->figures[claim->left.option][claim->left.column].sized_row;
    if (!row || claim->kind != TRADEOFFS_WITH_NUMBER || claim->comparison != OP_LESS)
        return false;
    return !tradeoffs_verify_claim(report->table, claim, &row->result, &row->result,
                                   &(struct error){0});
}

static enum sentence_state evaluate_claim(const struct tradeoffs_report *report,
                                          const struct tradeoffs_claim *claim)
{
    if (claim->kind == TRADEOFFS_CONSTANT)
        return claim->is_true ? SENTENCE_TRUE : SENTENCE_FALSE;

    const struct explore_row *left = find_row_with_fact(report, claim->left, claim->left_fact);
    const struct explore_row *right = find_row_with_fact(report, claim->right, claim->right_fact);
    if (!left || !right)
        return is_claim_refuted_early(report, claim) ? SENTENCE_FALSE : SENTENCE_PENDING;
    if (tradeoffs_verify_claim(report->table, claim, &left->result, &right->result,
                               &(struct error){0}))
        return SENTENCE_TRUE;
    return SENTENCE_FALSE;
}

static enum sentence_state evaluate_sentence(const struct tradeoffs_report *report,
                                             const struct tradeoffs_sentence *sentence)
{
    enum sentence_state state = SENTENCE_TRUE;
    for (int i = 0; i < sentence->condition_count && state != SENTENCE_FALSE; i++) {
        const enum sentence_state claim_state = evaluate_claim(report, &sentence->conditions[i]);
        if (claim_state != SENTENCE_TRUE)
            state = claim_state;
    }
    return state;
}

struct cell_context {
    const struct tradeoffs_report *report;
    bool has_pending_cell;
    bool (*awaited)[TRADEOFFS_COLUMNS]; /* It receives the pending cells, unless it is NULL. */
};

static void append_change_labels(struct text *to, const struct tradeoffs_report *report,
                                 uint32_t changes)
{
    const char *separator = "";
    for (int i = 0; i < report->experiment->control_count; i++) {
        if (!bitset_contains(changes, i))
            continue;
        changes &= ~bitset_of(i);
        if (!changes && separator[0])
            separator = tr(report->language, " and ", ", ");
        text_printf(to, "%s%s", separator,
                    report->experiment->controls[i].values[1].label.in[report->language]);
        separator = ", ";
    }
    if (!separator[0])
        text_add(to, tr(report->language, "the default settings", "기본 설정"));
}

static bool fill_cell_placeholder(void *user, const char *placeholder, struct text *to)
{
    struct cell_context *context = user;
    struct tradeoffs_cell cell;
    enum tradeoffs_fact fact;
    if (!tradeoffs_parse_cell(context->report->table, placeholder, &cell, &fact))
        return false;
    const struct tradeoffs_figure *figure = &context->report->figures[cell.option][cell.column];
    const struct explore_row *row = find_row_with_fact(context->report, cell, fact);
    context->has_pending_cell |= !row;
    if (!row && context->awaited)
        context->awaited[cell.option][cell.column] = true;
    if (!row)
        return true;

    if (fact == TRADEOFFS_CHANGES)
        append_change_labels(to, context->report, row->result.tuning.changes);
    else if (fact != TRADEOFFS_FIGURE)
        text_add_grouped(to, tradeoffs_get_fact(fact, &row->result));
    else
        text_add(to, figure->text);
    return true;
}

/* Appends whole sentences up to the first one that quotes a pending cell, and returns false if
 * there is such a sentence. */
static bool fill_known_sentences(struct text *to, struct cell_context context, const char *prose)
{
    while (*prose) {
        char sentence[EXPLORE_TEXT_BYTES] = "", filled[EXPLORE_TEXT_BYTES] = "";
        size_t bytes = lesson_sentence_length(prose);
        text_add_bytes(&TEXT(sentence), prose, bytes);
        lesson_prose(&TEXT(filled), sentence, fill_cell_placeholder, &context);
        if (context.has_pending_cell)
            return false;
        text_printf(to, "%s%s", to->used ? " " : "", filled);
        prose += bytes + strspn(prose + bytes, " \n");
    }
    return true;
}

static void append_simulating(struct text *to, enum language language)
{
    text_printf(to, "%s%s", to->used ? " " : "",
                tr(language, "Simulating...", "시뮬레이션하고 있습니다..."));
}

bool tradeoffs_fill_text(struct text *to, const struct tradeoffs_report *report, const char *prose)
{
    if (fill_known_sentences(to, (struct cell_context){.report = report}, prose))
        return true;
    append_simulating(to, report->language);
    return false;
}

/* This also records the cells that the next sentence waits for. */
static bool append_known_sentences(struct text *to, struct tradeoffs_report *report,
                                   const char *prose)
{
    return fill_known_sentences(
        to, (struct cell_context){.report = report, .awaited = report->is_awaited}, prose);
}

static void await_conditions(struct tradeoffs_report *report,
                             const struct tradeoffs_sentence *sentence)
{
    for (int i = 0; i < sentence->condition_count; i++) {
        const struct tradeoffs_claim *claim = &sentence->conditions[i];
        if (evaluate_claim(report, claim) != SENTENCE_PENDING)
            continue;
        report->is_awaited[claim->left.option][claim->left.column] = true;
        report->is_awaited[claim->right.option][claim->right.column] = true;
    }
}

/* If all recommendations from `first` on open with the same sentence, it need not wait for the
 * choice among them. Returns false if that sentence quotes a pending cell. */
static bool append_shared_opening(struct text *to, struct tradeoffs_report *report, int first)
{
    const struct tradeoffs *table = report->table;
    const char *prose = table->recommendations[first].text.in[report->language];
    const size_t bytes = lesson_sentence_length(prose);
    char opening[EXPLORE_TEXT_BYTES] = "";
    for (int i = first + 1; i < table->recommendation_count; i++)
        if (strncmp(table->recommendations[i].text.in[report->language], prose, bytes) != 0)
            return true;

    text_add_bytes(&TEXT(opening), prose, bytes);
    return append_known_sentences(to, report, opening);
}

/* Returns false while the cells that it needs are pending. */
static bool append_recommendation(struct text *to, struct tradeoffs_report *report)
{
    if (report->table->has_selected_option && !report->table->recommends_by_name)
        report->recommended_option = report->table->selected_option;
    for (int i = 0; i < report->table->recommendation_count; i++) {
        const struct tradeoffs_sentence *sentence = &report->table->recommendations[i];
        enum sentence_state state = evaluate_sentence(report, sentence);
        if (state == SENTENCE_FALSE)
            continue;
        if (state == SENTENCE_PENDING) {
            if (append_shared_opening(to, report, i))
                await_conditions(report, sentence);
            return false;
        }
        if (sentence->option != EXPERIMENT_NONE)
            report->recommended_option = sentence->option;
        return append_known_sentences(to, report, sentence->text.in[report->language]);
    }
    return true;
}

static bool has_estimated_limit(const struct tradeoffs_report *report)
{
    for (int option = 0; option < report->table->option_count; option++)
        for (int column = 0; column < report->table->column_count; column++)
            if (report->figures[option][column].is_estimated)
                return true;
    return false;
}

void tradeoffs_write_answer(struct tradeoffs_report *report)
{
    const struct tradeoffs *table = report->table;
    struct text answer = TEXT_CLEARED(report->answer);
    bool is_complete = append_recommendation(&answer, report);
    report->advice_bytes = lesson_sentence_length(report->answer);
    for (int i = 0; is_complete && i < table->sentence_count; i++)
        if (evaluate_sentence(report, &table->answers[i]) == SENTENCE_TRUE)
            is_complete = append_known_sentences(&answer, report,
                                                 table->answers[i].text.in[report->language]);
    if (!is_complete)
        append_simulating(&answer, report->language);
    report->prose_bytes = answer.used;
    if (is_complete && !table->has_chart && has_estimated_limit(report))
        text_printf(&answer, "%s%s", answer.used ? " " : "",
                    tradeoffs_get_estimate_remark(report->language));
}

/* --- Labels ----------------------------------------------------------------------------------- */

const struct experiment_result *tradeoffs_find_search_result(const struct tradeoffs_report *report,
                                                             int option)
{
    static const struct experiment_result pending;
    for (int i = 0; i < report->table->column_total; i++)
        if (report->table->columns[i].kind != TRADEOFFS_METRIC &&
            report->figures[option][i].sized_row)
            return &report->figures[option][i].sized_row->result;
    return &pending;
}

void tradeoffs_write_labels(struct tradeoffs_report *report)
{
    for (int i = 0; i < report->table->option_count; i++) {
        const struct capacity_tuning *tuning = &tradeoffs_find_search_result(report, i)->tuning;
        struct text label = TEXT_CLEARED(report->labels[i]);
        if (tuning->phase != CAPACITY_TUNED) {
            text_add(&label, report->table->options[i].label.in[report->language]);
        } else if (!tuning->changes) {
            text_add(&label, tr(report->language, "No changes", "변경 없음"));
        } else {
            text_add(&label, "+ ");
            append_change_labels(&label, report, tuning->changes);
        }
    }
}

bool tradeoffs_has_cumulative_rows(const struct tradeoffs_report *report)
{
    for (int i = 0; i < report->table->option_count; i++)
        if (experiment_is_tuned(report->experiment, &report->table->options[i].plan))
            return false;
    return report->table->is_cumulative;
}

const char *tradeoffs_get_estimate_remark(enum language language)
{
    return tr(language, "Limits with ~ are estimated from a sample.",
              "~ 표시는 표본으로 추정한 한계입니다.");
}

const char *tradeoffs_get_warning_label(enum language language)
{
    return tr(language, "Watch out:", "주의:");
}

const char *tradeoffs_get_option_heading(const struct tradeoffs_report *report)
{
    if (tradeoffs_has_cumulative_rows(report))
        return tr(report->language, "Each row adds to the last", "구성(위에서부터 누적)");
    return tr(report->language, "Option", "선택지");
}

const char *tradeoffs_get_use_case_heading(const struct tradeoffs *table, enum language language)
{
    return table->is_cumulative ? tr(language, "Note", "참고")
                                : tr(language, "Suits", "적합한 경우");
}
