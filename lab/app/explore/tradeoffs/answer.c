/* Chooses the sentences that a table's cells support. See cells.h. */
#include <string.h>

#include "lab/app/explore/tradeoffs/cells.h"
#include "lab/course/lesson/annotations.h"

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

static enum sentence_state evaluate_sentence(const struct tradeoffs_report *report,
                                             const struct tradeoffs_sentence *sentence)
{
    enum sentence_state state = SENTENCE_TRUE;
    for (int i = 0; i < sentence->condition_count; i++) {
        const struct tradeoffs_claim *claim = &sentence->conditions[i];
        const struct explore_row *left = find_row_with_fact(report, claim->left, claim->left_fact);
        const struct explore_row *right =
            find_row_with_fact(report, claim->right, claim->right_fact);
        if (!left || !right)
            state = SENTENCE_PENDING;
        else if (!tradeoffs_verify_claim(report->table, claim, &left->result, &right->result,
                                         &(struct error){0}))
            return SENTENCE_FALSE;
    }
    return state;
}

struct cell_context {
    const struct tradeoffs_report *report;
    bool has_pending_cell;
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
    if (!row)
        text_add(to, "...");
    else if (fact == TRADEOFFS_CHANGES)
        append_change_labels(to, context->report, row->result.tuning.changes);
    else if (fact != TRADEOFFS_FIGURE)
        text_add_grouped(to, tradeoffs_get_fact(fact, &row->result));
    else
        text_add(to, figure->text);
    return true;
}

bool tradeoffs_fill_text(struct text *to, const struct tradeoffs_report *report, const char *prose)
{
    struct cell_context context = {report, false};
    lesson_prose(to, prose, fill_cell_placeholder, &context);
    return !context.has_pending_cell;
}

/* Appends whole sentences up to the first one that quotes a pending cell, and returns false if
 * there is such a sentence. */
static bool append_known_sentences(struct text *to, const struct tradeoffs_report *report,
                                   const char *prose)
{
    while (*prose) {
        struct cell_context context = {report, false};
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
        if (state == SENTENCE_PENDING)
            return false;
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
    if (!is_complete && !answer.used)
        text_add(&answer, tr(report->language, "Simulating...", "시뮬레이션하고 있습니다..."));
    for (int i = 0; is_complete && i < table->sentence_count; i++) {
        if (evaluate_sentence(report, &table->answers[i]) != SENTENCE_TRUE)
            continue;
        text_add(&answer, answer.used ? " " : "");
        lesson_prose(&answer, table->answers[i].text.in[report->language], fill_cell_placeholder,
                     &(struct cell_context){report, false});
    }
    if (is_complete && has_estimated_limit(report))
        text_printf(&answer, "%s%s", answer.used ? " " : "",
                    tr(report->language, "Limits with ~ are estimated from a sample.",
                       "~ 표시는 표본으로 추정한 한계입니다."));
}

const char *tradeoffs_get_warning_label(enum language language)
{
    return tr(language, "Watch out:", "주의:");
}

const char *tradeoffs_get_option_heading(const struct tradeoffs *table, enum language language)
{
    return table->is_cumulative ? tr(language, "Each row adds to the last", "위 행의 설정에 추가")
                                : tr(language, "Option", "선택지");
}

const char *tradeoffs_get_use_case_heading(const struct tradeoffs *table, enum language language)
{
    return table->is_cumulative ? tr(language, "Note", "참고")
                                : tr(language, "Suits", "적합한 경우");
}
