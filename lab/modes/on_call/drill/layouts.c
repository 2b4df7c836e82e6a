/* The parts of the screen that differ between a guided drill and the two kinds of incident. */
#include "lab/modes/on_call/drill/screen.h"

#include "lab/modes/on_call/console/incident_picture.h"
#include "lab/modes/on_call/drill/advanced/advanced.h"

enum { DRILL_THREE_BUTTON_COLUMNS = 90 };

static struct console_button drill_view_make_undo_button(const struct model *model,
                                                         const char *label)
{
    return (struct console_button){"undo", label, tr(model->language, "Undo", "되돌리기"),
                                   DRILL_UNDO_ITEM, !drill_undo_count(drill_view_of(model)->drill)};
}

/* --- A guided drill --------------------------------------------------------------------------- */

static struct page_header drill_view_make_guided_header(const struct model *model,
                                                        struct drill_page_texts *texts)
{
    text_printf(&TEXT(texts->title), tr(model->language, "Drill: %s", "실습: %s"),
                drill_about(drill_view_of(model)->drill)->title[model->language]);
    return (struct page_header){.title = texts->title};
}

static uint32_t drill_view_find_step(const struct drill *drill)
{
    uint32_t index = 0;
    while (index + 1 < drill_step_count(drill) && !drill_step(drill, index).is_current)
        index++;
    return index;
}

static void drill_view_append_step_number(struct text *to, const struct drill *drill,
                                          enum language language)
{
    text_printf(to, tr(language, "step %u of %u", "%u/%u단계"), drill_view_find_step(drill) + 1,
                drill_step_count(drill));
}

static void drill_view_read_scene(struct model *model)
{
    struct drill_view *view = drill_view_of(model);
    view->scene.language = model->language;
    scene_read(&view->scene, drill_world(view->drill));
}

static int drill_view_draw_scene(const struct model *model, struct canvas *canvas, struct rect area)
{
    return scene_draw(&drill_view_of(model)->scene, canvas, area);
}

static void drill_view_describe_guided(struct console_page *page, const struct model *model,
                                       struct drill_page_texts *texts)
{
    const struct drill *drill = drill_view_of(model)->drill;
    const enum language language = model->language;
    text_printf(&TEXT(texts->goal), tr(language, "Goal: %s", "목표: %s"),
                drill_about(drill)->goal[language]);
    page->goal = texts->goal;
    page->steps[page->step_count - 1].has_failed =
        drill_verdict(drill) == DRILL_FAILED && !drill_needs_test(drill);

    const char *undo = tr(language, "Take back the last command", "마지막 명령 되돌리기");
    if (drill_undo_count(drill) > 1)
        undo = tr(language, "Go back to before the mistake", "실수 전으로 되돌리기");
    page->buttons[0] = drill_view_make_undo_button(model, undo);
}

/* --- An incident ------------------------------------------------------------------------------ */

static struct page_header drill_view_make_incident_header(const struct model *model,
                                                          struct drill_page_texts *)
{
    return (struct page_header){
        .title = tr(model->language, "On call", "온콜"),
        .note = drill_about(drill_view_of(model)->drill)->title[model->language]};
}

static void drill_view_append_clock_state(struct text *to, const struct drill *drill,
                                          enum language language)
{
    if (drill_is_clock_running(drill))
        text_add(to, tr(language, "the clock is running", "시간이 흐르는 중"));
    else
        text_add(to, tr(language, "the clock waits for you", "시간은 멈춰 있습니다"));
}

static void drill_view_read_findings(struct model *model)
{
    struct drill_view *view = drill_view_of(model);
    diagnosis_describe_picture(view->drill, &view->picture);
}

static int drill_view_draw_findings(const struct model *model, struct canvas *canvas,
                                    struct rect area)
{
    return incident_picture_draw(&drill_view_of(model)->picture, canvas, area);
}

static void drill_view_describe_incident(struct console_page *page, const struct model *model,
                                         struct drill_page_texts *)
{
    const struct drill_view *view = drill_view_of(model);
    const enum language language = model->language;
    page->heading = tr(language, "Where you have looked", "확인한 곳");
    page->short_heading = tr(language, "Checked", "확인한 곳");

    /* Undo comes first, so that it keeps its place while Enter offers the test. */
    const char *test_label = model_say(model, &drill_view_get_layout(view)->test_label);
    page->buttons[0] = drill_view_make_undo_button(model, tr(language, "Take back", "되돌리기"));
    if (page->enter_label != test_label)
        page->buttons[1] = (struct console_button){
            "test", test_label, tr(language, "Test", "검증"), DRILL_TEST_ITEM,
            drill_busy(view->drill) || drill_verdict(view->drill) == DRILL_PASSED};
}

/* --- An advanced incident --------------------------------------------------------------------- */

static void drill_view_describe_advanced(struct console_page *page, const struct model *model,
                                         struct drill_page_texts *)
{
    advanced_complete_page(page, model);
    if (model->screen != &drill_screen)
        return;

    /* A narrow screen has room for two buttons, so undo replaces resolve while an alert fires. */
    const struct console_button undo =
        drill_view_make_undo_button(model, tr(model->language, "Take back", "되돌리기"));
    if (model->columns >= DRILL_THREE_BUTTON_COLUMNS)
        page->buttons[2] = undo;
    else if (!undo.is_disabled && !oncall_alerts_cleared(page->console))
        page->buttons[1] = undo;
}

/* --- The table -------------------------------------------------------------------------------- */

static const struct drill_layout drill_layouts[DRILL_TYPES] = {
    [DRILL_TYPE_GUIDED] =
        {
            .make_header = drill_view_make_guided_header,
            .append_progress = drill_view_append_step_number,
            .update = drill_view_read_scene,
            .draw_picture = drill_view_draw_scene,
            .is_animated = true,
            .complete_page = drill_view_describe_guided,
            .test_label = {{"Test your work", "장애로 검증하기"}},
            .ending_label = {{"See the checklist", "체크리스트 보기"}},
            .field = &drill_console_field,
            .ending_screen = &drill_result_screen,
        },
    [DRILL_TYPE_INCIDENT] =
        {
            .make_header = drill_view_make_incident_header,
            .append_progress = drill_view_append_clock_state,
            .update = drill_view_read_findings,
            .draw_picture = drill_view_draw_findings,
            .is_animated = false,
            .complete_page = drill_view_describe_incident,
            .test_label = {{"Test my repair", "복구 검증하기"}},
            .ending_label = {{"Name the cause", "원인 고르기"}},
            .field = &drill_console_field,
            .ending_screen = &drill_question_screen,
        },
    [DRILL_TYPE_ADVANCED] =
        {
            .make_header = drill_view_make_incident_header,
            .append_progress = advanced_append_clock,
            .update = advanced_update,
            .draw_picture = advanced_draw_picture,
            .complete_page = drill_view_describe_advanced,
            .field = &drill_group_field,
            .ending_screen = &drill_retro_screen,
            .is_large = true,
        },
};

const struct drill_layout *drill_view_get_layout(const struct drill_view *view)
{
    return &drill_layouts[drill_about(view->drill)->type->id];
}
