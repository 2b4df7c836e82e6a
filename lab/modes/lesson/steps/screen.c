/* Implements the header and the keys that all steps of a lesson share. */
#include "lab/modes/lesson/steps/screen.h"

#include "lab/app/clock/drive.h"
#include "lab/app/input/dispatch.h"
#include "lab/app/input/keys.h"
#include "lab/app/model/variants.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/lesson/flow/flow.h"

#define STEP_TABS 3

static bool can_go_forward(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    if (flow->step < STEP_PREDICT)
        return true;
    if (flow->mode != FLOW_LESSON || flow->step == STEP_WORK || flow_open_question(model))
        return false;
    return flow->step != STEP_WATCH || flow->counted_known[flow_first_question(model)] ||
           flow->ended;
}

/* Guess asks one question at a time, but Watch and Why cover all questions of the act. */
static void add_question_note(struct text *out, const struct model *model, bool long_form)
{
    const struct flow *flow = flow_of(model);
    uint32_t count = flow_question_count(model), last = flow->question;
    while (flow->step > STEP_PREDICT && last + 1 < count && flow_asks(model, last + 1))
        last++;
    if (long_form)
        text_add(out,
                 tr(model->language, last > flow->question ? "questions " : "question ", "질문 "));
    text_printf(out, "%u", flow->question + 1);
    if (last > flow->question)
        text_printf(out, "-%u", last + 1);
    text_printf(out, "%s%u", long_form ? tr(model->language, " of ", "/") : "/", count);
}

/* The question is drawn in the header's rule, because no step has a row to spare. */
static void draw_asked_question(const struct model *model, struct canvas *canvas, struct rect body)
{
    char asked[SAVED_WORDS_BYTES] = "";
    flow_of(model)->group->append_asked(&TEXT(asked), model);
    if (!asked[0])
        return;

    const int row = 1 + canvas->phone;
    const int end = body.column + body.columns;
    int column = ui_text_ellipsis(canvas, row, body.column, end, STYLE_YOU, asked);
    if (column < end)
        ui_text(canvas, row, column, end, STYLE_TEXT, " ");
}

/* Guess, Watch and Why repeat for each act, so a step's neighbor may belong to another act. */
static enum lesson_step get_adjacent_step(const struct model *model, enum lesson_step step, int by)
{
    if (by < 0 && step == STEP_PREDICT && flow_act_before(model) != NO_ACT)
        return STEP_EXPLAIN;
    if (by > 0 && step == STEP_EXPLAIN && flow_act_after(model) != NO_ACT)
        return STEP_PREDICT;
    return (enum lesson_step)((int)step + by);
}

/* The header names only the present step and the two that a click on it can reach. */
static void add_step_tabs(struct page_header *header, struct page_tab tabs[STEP_TABS],
                          const struct model *model)
{
    enum lesson_step step = flow_of(model)->step;
    if (step < STEP_PREDICT)
        step = STEP_TRY;

    if (flow_has_previous(model))
        tabs[header->tab_count++] = (struct page_tab){
            model_say(model, &WORDS_OF_STEP[get_adjacent_step(model, step, -1)]), "["};

    header->current = header->tab_count;
    tabs[header->tab_count++] = (struct page_tab){model_say(model, &WORDS_OF_STEP[step]), NULL};
    if (step == STEP_WORK && explore_is_shown(model))
        tabs[header->current].label = tr(model->language, "Answer", "답변");

    if (step < STEP_WORK)
        tabs[header->tab_count++] =
            (struct page_tab){model_say(model, &WORDS_OF_STEP[get_adjacent_step(model, step, 1)]),
                              can_go_forward(model) ? "]" : NULL};
}

struct rect lesson_header(const struct model *model, struct canvas *canvas)
{
    const struct flow *flow = flow_of(model);
    enum language language = model->language;
    struct page_tab tabs[STEP_TABS];
    char note[48] = "";
    if (flow_question_count(model) > 1 && flow->step >= STEP_PREDICT && flow->step < STEP_VARY)
        add_question_note(&TEXT(note), model, !canvas->phone);
    if (flow->step < STEP_PREDICT)
        explore_append_tour_progress(&TEXT(note), explore_get_state(model), canvas->phone,
                                     language);

    struct page_header header = {
        .title = flow_text(model)->title, .note = note, .tabs = tabs, .has_steps = true};
    add_step_tabs(&header, tabs, model);
    if (flow->mode == FLOW_REVIEW)
        header =
            (struct page_header){.title = header.title, .right = tr(language, "Review", "복습")};
    if (flow->mode == FLOW_REFERENCE)
        header = (struct page_header){.title = header.title, .right = tabs[header.current].label};
    if (flow->group && flow->group->header)
        flow->group->header(model, &header);

    const struct rect body = page_header(canvas, &header);
    if (flow->group && flow->group->append_asked)
        draw_asked_question(model, canvas, body);
    return page_center_body(body);
}

struct rect lesson_phone_row(const struct canvas *canvas)
{
    struct rect body = page_body(canvas);
    return (struct rect){canvas->rows - 1 - TAP_ROWS / 2, body.column, 1, body.columns};
}

void lesson_phone_buttons(struct canvas *canvas, struct rect row, struct ui_button first,
                          struct ui_button second)
{
    first.columns = second.columns = 0;
    first.padded = second.padded = true;
    second.columns = ui_button_width(canvas, &second) + 2;
    bool has_both =
        second.label && ui_button_width(canvas, &first) + second.columns + 2 <= row.columns;
    first.columns = row.columns - (has_both ? second.columns + 1 : 0);
    int column = ui_button(canvas, row.row, row.column, &first);
    if (has_both)
        ui_button(canvas, row.row, column + 1, &second);
}

const char *lesson_next_label(const struct model *model)
{
    const struct flow_group *group = flow_of(model)->group;
    if (flow_get_group_fix(model))
        return tr(model->language, "Fix it", "해결하기");
    if (group && group->next_label[model->language])
        return group->next_label[model->language];
    return flow_act_after(model) != NO_ACT ? tr(model->language, "Next question", "다음 질문")
                                           : tr(model->language, "Fix it", "해결하기");
}

/* --- Moving between the steps ----------------------------------------------------------------- */

static void go_forward(struct model *model)
{
    flow_of(model)->then_why = flow_of(model)->step == STEP_WATCH;
    flow_next(model);
}

static void toggle_presentation(struct model *model)
{
    lessons_of(model)->is_presenting = !lessons_of(model)->is_presenting;
    model->clear = true;
}

static const char *presentation_label(const struct model *model, uint32_t)
{
    return lessons_of(model)->is_presenting
               ? tr(model->language, "stop presenting", "발표 모드 끄기")
               : NULL;
}

static enum listing presentation_listing(const struct model *model)
{
    return lessons_of(model)->is_presenting ? ON_LINE : IN_HELP;
}

static const char *escape_label(const struct model *model, uint32_t)
{
    return flow_of(model)->group ? tr(model->language, "leave", "나가기") : NULL;
}

const struct action lesson_keys[] = {
    {"[",
     IN_HELP,
     {"previous step", "이전 단계"},
     .call = flow_previous,
     .here = flow_has_previous},
    {"]", IN_HELP, {"next step", "다음 단계"}, .call = go_forward, .here = can_go_forward},
    {"P",
     IN_HELP,
     {"present", "발표 모드"},
     .call = toggle_presentation,
     .says = presentation_label,
     .listed = presentation_listing,
     .group = KEYS_GENERAL},
    {"Esc",
     ON_LINE,
     {"home", "홈"},
     .call = keys_home,
     .says = escape_label,
     .group = KEYS_GENERAL},
    {0}};

/* --- Exploring the system --------------------------------------------------------------------- */

static bool answer_is_shown(const struct model *model)
{
    return flow_of(model)->ended || flow_of(model)->step > STEP_WATCH;
}

static void show_event_log(struct model *model)
{
    struct text log = TEXT_CLEARED(model->answer);
    for (uint32_t i = 0; i < model->news_count; i++) {
        const struct news *entry = &model->news[i];
        char event[160];
        drive_news_add(&TEXT(event), model, entry, entry->whom);
        clock_add(&log, entry->time_ns, 2);
        if (entry->variant >= 0 && twins_exist(model))
            text_printf(
                &log, "  %s:",
                flow_case(model, session_variant(model->session, (uint32_t)entry->variant)->name));
        text_printf(&log, "  %s  %s\n", entry->who, event);
    }
    if (!model->news_count)
        text_add(&log,
                 tr(model->language, "This run has no events.", "이 실행에는 이벤트가 없습니다."));
    text_add(&TEXT(model->last_command), tr(model->language, "Event log", "이벤트 로그"));
    model->overlay = OVERLAY_ANSWER;
    model->scroll = 0;
}

/* The search changes the load, so it runs in the sandbox. */
static bool find_limit(struct model *model, const struct key *key)
{
    flow_to_sandbox(model);
    return flow_active(model) || actions_press(model, key);
}

const struct action explore_keys[] = {{"s",
                                       ON_LINE,
                                       {"sandbox", "샌드박스"},
                                       .call = flow_to_sandbox,
                                       .here = answer_is_shown,
                                       .group = KEYS_ANALYZE},
                                      {"i",
                                       IN_HELP,
                                       {"inspect", "상세 보기"},
                                       .call = keys_open_selected,
                                       .here = answer_is_shown,
                                       .group = KEYS_ANALYZE},
                                      {"l",
                                       IN_HELP,
                                       {"event log", "이벤트 로그"},
                                       .call = show_event_log,
                                       .here = answer_is_shown,
                                       .group = KEYS_ANALYZE},
                                      {"m",
                                       IN_HELP,
                                       {"find the limit", "한계 찾기"},
                                       .act = find_limit,
                                       .here = answer_is_shown,
                                       .group = KEYS_ANALYZE},
                                      {0}};
