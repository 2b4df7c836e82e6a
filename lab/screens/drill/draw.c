/* Describes a drill for the shared screen (lab/app/view/console_page.h). */
#include "lab/screens/drill/screen.h"

#include "lab/app/view/console_page.h"
#include "lab/app/view/incident_picture.h"
#include "lab/course/incident/play/program_prompt.h"
#include "lab/session/shell.h"

static uint32_t drill_view_find_step(const struct drill *drill)
{
    uint32_t index = 0;
    while (index + 1 < drill_step_count(drill) && !drill_step(drill, index).is_current)
        index++;
    return index;
}

/* The texts to which a header points. */
struct drill_header_texts {
    char title[LINE_BYTES], progress[64];
};

static void drill_view_append_progress(struct text *to, const struct model *model)
{
    const struct drill *drill = drill_view_of(model)->drill;
    const enum language language = model->language;
    if (drill_verdict(drill) == DRILL_PASSED)
        text_printf(to, UI_GOOD("✓ %s"), tr(language, "passed", "통과"));
    else if (!drill_needs_test(drill))
        text_printf(to, UI_BAD("× %s"), tr(language, "failed", "실패"));
    else if (!drill_about(drill)->is_incident)
        text_printf(to, tr(language, "step %u of %u", "%u/%u단계"), drill_view_find_step(drill) + 1,
                    drill_step_count(drill));
    else if (drill_is_clock_running(drill))
        text_add(to, tr(language, "the system is reacting", "변경이 반영되는 중"));
    else
        text_add(to, tr(language, "the clock waits for you", "시간은 멈춰 있습니다"));
}

static struct page_header drill_view_make_header(const struct model *model,
                                                 const struct canvas *canvas,
                                                 struct drill_header_texts *texts)
{
    const struct drill *drill = drill_view_of(model)->drill;
    const enum language language = model->language;
    const char *title = drill_about(drill)->title[language];
    if (canvas->phone)
        return (struct page_header){.title = title};

    drill_view_append_progress(&TEXT_CLEARED(texts->progress), model);
    if (drill_about(drill)->is_incident)
        return (struct page_header){tr(language, "On call", "온콜"), title,
                                    .right = texts->progress};

    text_printf(&TEXT(texts->title), tr(language, "Drill: %s", "실습: %s"), title);
    return (struct page_header){texts->title, .right = texts->progress};
}

struct rect drill_screen_draw_header(const struct model *model, struct canvas *canvas)
{
    struct drill_header_texts texts;
    const struct page_header header = drill_view_make_header(model, canvas, &texts);
    return page_center_body(page_header(canvas, &header));
}

static struct console_caption drill_view_make_caption(const struct drill_view *view)
{
    struct console_caption caption = {view->caption.headline, view->caption.detail, STYLE_STRONG};
    if (drill_verdict(view->drill) == DRILL_PASSED)
        caption.style = STYLE_GOOD | STYLE_BOLD;
    else if (view->caption.is_mistake)
        caption.style = STYLE_BAD | STYLE_BOLD;
    return caption;
}

int drill_screen_draw_caption(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct console_caption caption = drill_view_make_caption(drill_view_of(model));
    return console_page_draw_caption(&caption, canvas, area);
}

int drill_screen_draw_picture(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct drill_view *view = drill_view_of(model);
    if (drill_about(view->drill)->is_incident)
        return incident_picture_draw(&view->picture, canvas, area);
    return scene_draw(&view->scene, canvas, area);
}

static void drill_view_list_steps(struct console_page *page, const struct drill *drill)
{
    page->step_count = ui_min((int)drill_step_count(drill), CONSOLE_PAGE_STEPS);
    for (int i = 0; i < page->step_count; i++) {
        const struct drill_step step = drill_step(drill, (uint32_t)i);
        page->steps[i] = (struct console_step){step.title, step.is_done, step.is_current, false};
    }

    if (!drill_about(drill)->is_incident)
        page->steps[page->step_count - 1].has_failed =
            drill_verdict(drill) == DRILL_FAILED && !drill_needs_test(drill);
}

static void drill_view_list_completions(const struct model *model, const char *line,
                                        language_candidate *candidate, void *user)
{
    drill_complete(drill_view_of(model)->drill, line, candidate, user);
}

/* After a command that did not advance the drill, the learner wants to read its output. */
static bool drill_view_is_reading(const struct drill_view *view)
{
    const struct oncall *console = drill_console(view->drill);
    return view->previous_caption == view->caption.name && !drill_busy(view->drill) &&
           !shell_is_asking(session_shell(drill_session(view->drill))) &&
           oncall_entry(console, oncall_entry_count(console) - 1).kind == ONCALL_OUTPUT;
}

static const char *drill_view_get_enter_label(const struct model *model)
{
    static const struct words labels[] = {
        [DRILL_ENTER_NOTHING] = {{"See the runbook", "런북 보기"}},
        [DRILL_ENTER_HINT] = {{"Show a hint", "힌트 보기"}},
        [DRILL_ENTER_COMMAND] = {{"Show the command", "명령 보기"}},
        [DRILL_ENTER_WAIT] = {{"Wait", "기다리기"}},
        [DRILL_ENTER_TEST] = {{"Test your work", "장애로 검증하기"}}};
    const struct drill *drill = drill_view_of(model)->drill;
    if (model->field.used)
        return tr(model->language, "Run the command", "명령 실행");
    if (session_shell(drill_session(drill))->reader.is_in_document)
        return tr(model->language, "Add an empty line", "빈 줄 입력");
    if (drill_is_following(drill) || oncall_is_command_incomplete(drill_console(drill)))
        return tr(model->language, "Stop the command", "명령 중단");
    if (drill_busy(drill))
        return tr(model->language, "Skip ahead", "건너뛰기");
    if (drill_view_of(model)->offers_edit)
        return tr(model->language, "Show the edit", "수정 내용 보기");
    if (drill_about(drill)->is_incident && drill_verdict(drill) == DRILL_PASSED)
        return tr(model->language, "Name the cause", "원인 고르기");
    if (drill_about(drill)->is_incident && drill_next_enter(drill) == DRILL_ENTER_TEST)
        return tr(model->language, "Test my repair", "복구 검증하기");
    return model_say(model, &labels[drill_next_enter(drill)]);
}

static struct console_button drill_view_make_undo_button(const struct model *model)
{
    const struct drill *drill = drill_view_of(model)->drill;
    struct console_button undo = {
        "undo", tr(model->language, "Take back the last command", "마지막 명령 되돌리기"),
        tr(model->language, "Undo", "되돌리기"), DRILL_UNDO_ITEM, !drill_undo_count(drill)};
    if (drill_about(drill)->is_incident)
        undo.label = tr(model->language, "Take back", "되돌리기");
    else if (drill_undo_count(drill) > 1)
        undo.label = tr(model->language, "Go back to before the mistake", "실수 전으로 되돌리기");
    return undo;
}

static void drill_view_describe_incident(struct console_page *page, const struct model *model)
{
    const struct drill *drill = drill_view_of(model)->drill;
    page->goal = NULL;
    page->heading = tr(model->language, "Where you have looked", "확인한 곳");
    page->buttons[1] = page->buttons[0];
    page->buttons[0] =
        (struct console_button){"test", tr(model->language, "Test my repair", "복구 검증하기"),
                                tr(model->language, "Test", "검증"), DRILL_TEST_ITEM,
                                drill_busy(drill) || drill_verdict(drill) == DRILL_PASSED};
}

void drill_screen_draw(const struct model *model, struct canvas *canvas)
{
    struct drill_view *view = drill_view_of(model);
    struct drill_header_texts texts;
    char goal[LINE_BYTES];
    text_printf(&TEXT(goal), tr(model->language, "Goal: %s", "목표: %s"),
                drill_about(view->drill)->goal[model->language]);

    struct console_page page = {.header = drill_view_make_header(model, canvas, &texts),
                                .caption = drill_view_make_caption(view),
                                .draw_picture = drill_screen_draw_picture,
                                .goal = goal,
                                .console = drill_console(view->drill),
                                .scroll = &view->scroll,
                                .complete = drill_view_list_completions,
                                .is_busy = drill_busy(view->drill),
                                .is_reading = drill_view_is_reading(view),
                                .enter_label = drill_view_get_enter_label(model),
                                .buttons = {drill_view_make_undo_button(model)}};
    drill_view_list_steps(&page, view->drill);
    if (drill_about(view->drill)->is_incident)
        drill_view_describe_incident(&page, model);
    console_page_draw(&page, model, canvas);
}
