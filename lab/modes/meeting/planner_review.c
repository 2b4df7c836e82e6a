/* Lists the questions of the draft, and what the meeting will do with each. */
#include "lab/app/view/button_row.h"
#include "lab/app/view/choice_list_draw.h"
#include "lab/app/view/live.h"
#include "lab/modes/meeting/records.h"
#include "lab/course/path/lesson_list.h"
#include "lab/modes/meeting/agenda.h"
#include "lab/modes/meeting/chat.h"
#include "lab/modes/meeting/guess_rounds.h"
#include "lab/modes/meeting/planner_draft.h"

void planner_review_continue(struct model *model)
{
    const int undecided = planner_draft_find_undecided(planner_draft_of(model));
    if (undecided != CHOICE_NONE) {
        planner_choice_open(model, undecided);
        return;
    }

    planner_draft_of(model)->current = 0;
    model->asking = &planner_review;
}

void planner_review_begin(struct model *model)
{
    struct planner_draft *draft = planner_draft_of(model);
    draft->origin = FIELD_NONE;
    if (model->asking == &question_field)
        draft->origin = &question_field;

    if (draft->count == 1 && draft->questions[0].choice != CHOICE_NONE)
        planner_choice_open(model, 0);
    else
        planner_review_continue(model);
}

void planner_review_leave(struct model *model)
{
    model->asking = planner_draft_of(model)->origin;
}

void planner_question_append(struct text *to, const struct planner_question *question)
{
    if (question->asker[0])
        text_printf(to, "%s: ", question->asker);
    text_add(to, question->text);
}

/* --- The list --------------------------------------------------------------------------------- */

static void planner_review_describe(const struct model *model, int index, struct choice_row *row)
{
    static const struct words tags[PLANNER_OUTCOMES] = {
        [PLANNER_ANSWERED] = {{UI_GOOD("✓"), UI_GOOD("✓")}},
        [PLANNER_UNDECIDED] = {{UI_YOU("undecided"), UI_YOU("선택 필요")}},
        [PLANNER_DISCUSSED] = {{"discuss", "토론"}},
        [PLANNER_UNANSWERED] = {{UI_WARN("no answer"), UI_WARN("답변 없음")}},
        [PLANNER_NO_TIME] = {{UI_WARN("no time"), UI_WARN("시간 부족")}},
        [PLANNER_NO_ROOM] = {{UI_BAD("left out"), UI_BAD("넣지 못함")}},
        [PLANNER_REMOVED] = {{"removed", "제외"}}};
    const struct planner_question *question = &planner_draft_of(model)->questions[index];
    planner_question_append(&TEXT(row->label), question);
    text_add(&TEXT(row->tag), tags[question->outcome].in[model->language]);
    if (question->outcome != PLANNER_ANSWERED)
        return;

    struct text note = TEXT(row->note);
    const struct search_candidate *answer = &question->candidates.items[question->choice];
    text_add(&note, "→ ");
    question_add_styled(&note, search_get_candidate_question(model, answer, model->language));
}

static void planner_review_select(struct model *model, int index)
{
    planner_draft_of(model)->current = index;
}

static bool planner_review_is_decided(const struct model *model)
{
    return planner_draft_find_undecided(planner_draft_of(model)) == CHOICE_NONE;
}

static void planner_review_confirm(struct model *model)
{
    if (planner_review_is_decided(model))
        planner_draft_apply(model);
    else
        planner_review_continue(model);
}

static bool planner_review_get_list(const struct model *model, struct choice_list *list)
{
    const struct planner_draft *draft = planner_draft_of(model);
    *list = (struct choice_list){.count = (int)draft->count,
                                 .selected = draft->current,
                                 .describe = planner_review_describe,
                                 .select = planner_review_select,
                                 .confirm = planner_review_confirm,
                                 .confirm_label = tr(model->language, "Continue", "계속")};
    if (planner_review_is_decided(model))
        list->confirm_label = tr(model->language, "Add to the meeting", "모임에 넣기");
    return true;
}

/* --- The keys --------------------------------------------------------------------------------- */

static bool planner_review_can_change(const struct model *model)
{
    const struct planner_draft *draft = planner_draft_of(model);
    return draft->count > 1 || draft->questions[0].candidates.count > 0;
}

static void planner_review_change(struct model *model)
{
    planner_choice_open(model, planner_draft_of(model)->current);
}

static const struct action planner_review_keys[] = {
    {.also = choice_list_keys},
    {"e",
     IN_HELP,
     {"change this question's answer", "이 질문의 답변 바꾸기"},
     .call = planner_review_change,
     .here = planner_review_can_change},
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = planner_review_leave},
    {.also = field_global_keys},
    {0}};

const struct screen planner_review = {.keys = planner_review_keys,
                                      .stands = FIELD_WITHOUT_TEXT,
                                      .choices = planner_review_get_list,
                                      .chat = &planner_reader};

/* --- Drawing ---------------------------------------------------------------------------------- */

static void planner_review_append_summary(struct text *to, const struct model *model)
{
    static const struct {
        enum planner_outcome outcome;
        struct words format;
    } groups[] = {{PLANNER_UNANSWERED, {{"%u that nothing answers", "답변이 없는 %u개"}}},
                  {PLANNER_NO_TIME, {{"%u that did not fit", "시간이 부족한 %u개"}}},
                  {PLANNER_DISCUSSED, {{"%u that you chose", "직접 고른 %u개"}}}};
    const struct planner_draft *draft = planner_draft_of(model);
    const enum language language = model->language;
    text_printf(
        to,
        tr(language, UI_STRONG("The meeting takes %u min."), UI_STRONG("모임은 %u분 걸립니다.")),
        draft->minutes);

    const char *separator = tr(language, "\nTo discuss: ", "\n토론할 질문: ");
    for (size_t i = 0; i < sizeof groups / sizeof *groups; i++) {
        const uint32_t count = planner_draft_count_outcome(draft, groups[i].outcome);
        if (!count)
            continue;
        text_add(to, separator);
        text_printf(to, groups[i].format.in[language], count);
        separator = ", ";
    }

    const uint32_t left_out = planner_draft_count_outcome(draft, PLANNER_NO_ROOM);
    if (left_out)
        text_printf(to,
                    tr(language, "\n" UI_BAD("The agenda has no room for %u more."),
                       "\n" UI_BAD("모임이 가득 차서 %u개는 넣지 못합니다.")),
                    left_out);
}

void planner_review_draw(const struct model *model, struct canvas *canvas)
{
    struct choice_list list;
    char summary[2 * ASKED_BYTES] = "";
    planner_review_get_list(model, &list);
    planner_review_append_summary(&TEXT(summary), model);

    struct rect area = home_body(canvas);
    button_row_reserve(canvas, &area);
    live_take_rows(&area, ui_paragraph(canvas, area, 0, STYLE_TEXT, summary));
    choice_list_draw(model, canvas, area, &list);

    const struct ui_button buttons[] = {{"Enter", list.confirm_label, .primary = true},
                                        {"e", .label = tr(model->language, "Change", "바꾸기")}};
    button_row_draw(canvas, buttons, 1 + planner_review_can_change(model));
}
