/* Draws the guess and the replay of the "Find the limit" screen, which show the running system. */
#include "lab/app/view/phone_controls.h"
#include "lab/pictures/map/map.h"
#include "lab/tools/limit/screen/search_status.h"
#include "lab/tools/limit/screen/view.h"
#include "lab/tui/ui/status_layout.h"

static void draw_guess_card(const struct limit_view *view, struct rect area)
{
    const struct model *model = view->frame->model;
    const struct limit_guesses *draft = &view->finder->draft;
    enum language language = view->language;
    bool large = view->canvas->large;
    struct rect inside = limit_view_draw_card(
        view, area, (struct ui_frame){tr(language, "Your guess", "예측"), .border = STYLE_YOU});
    limit_view_draw_paragraph(view, &inside, STYLE_STRONG,
                              tr(language, "What is the highest load that still meets the goal?",
                                 "목표를 충족하는 최대 부하는 얼마일까요?"),
                              NULL);
    live_take_rows(&inside, 1);
    struct rect field = live_take_rows(&inside, large ? 3 : 1);
    field.columns = ui_min(field.columns, large ? 48 : 40);
    ui_field(view->canvas, field,
             &(struct ui_field){
                 model->field.text, tr(language, "such as 500 or 4k", "예: 500, 4천"),
                 findings_unit(view->finder, language),
                 draft->count && draft->count < LIMIT_GUESSES_MAX
                     ? limit_guesses_name(draft, draft->count)
                     : NULL,
                 .focused = model->asking == FIELD_LOAD, .padded = large || view->canvas->phone});
    const struct ui_button button = {"Enter",
                                     model->field.used || draft->count
                                         ? tr(language, "Find the limit", "한계 찾기")
                                         : tr(language, "Search without a guess", "예측 없이 찾기"),
                                     .primary = true, .padded = large};
    if (view->canvas->phone) {
        phone_draw_buttons(view->canvas, &inside, &button, 1);
        return;
    }

    ui_button(view->canvas, field.row + field.rows / 2, field.column + field.columns + 3, &button);
    live_take_rows(&inside, large);
    const char *guesses =
        draft->count
            ? ""
            : tr(language, "In a group, type a name and a guess (Ann 400), then press Tab.",
                 "여러 명이라면 이름과 예측(예: 민수 400)을 입력하고 Tab을 누르세요.");
    for (uint32_t i = 0; i < draft->count; i++)
        guesses = frame_context_print(view->frame, "%s%s" UI_YOU("%s %s"), guesses, i ? "   " : "",
                                      limit_guesses_name(draft, i),
                                      GROUPED((uint64_t)draft->items[i].number));
    limit_view_draw_paragraph(view, &inside, STYLE_MUTED, guesses, guesses);
}

static void draw_system_caption(const struct limit_view *view, struct rect *body)
{
    struct frame_context *frame = view->frame;
    const struct finder *finder = view->finder;
    enum language language = view->language;
    const char *load = findings_format_load(frame, finder, finder_shown_load(finder));
    if (finder->phase == FINDER_REPLAY) {
        const struct limit_trial *run = finder_selected_run(finder);
        live_caption(
            view->canvas, body,
            frame_context_print(
                frame,
                tr(language,
                   "Replaying %s (%.1f s so far). The p99 below covers only the last second.",
                   "%s 테스트를 재생 중입니다(%.1f초). 아래 p99는 최근 1초의 값입니다."),
                findings_format_short_load(frame, finder, finder_shown_load(finder)),
                (double)finder->preview.snapshot.now_ns / (double)SECOND_NS),
            frame_context_print(frame,
                                run->has_passed ? tr(language, "The whole run passed: %s.",
                                                     "전체 구간으로는 통과했습니다(%s).")
                                                : tr(language, "The run missed its goal: %s.",
                                                     "전체 구간으로는 실패했습니다. %s."),
                                findings_format_outcome(frame, finder, run)));
    } else if (finder->phase == FINDER_NEXT_GUESS) {
        live_caption(view->canvas, body,
                     frame_context_print(
                         frame,
                         tr(language, "The limit was %s. This is the same load with the fix.",
                            "기존 한계는 %s입니다. 해결책을 적용하고 같은 부하로 실행 중입니다."),
                         load),
                     findings_format_changes(frame, &finder->fix));
    } else {
        live_caption(
            view->canvas, body,
            frame_context_print(
                frame, tr(language, "The current load is %s.", "현재 부하는 %s입니다."), load),
            tr(language,
               "The search raises the load until the goal is missed, and injects no faults.",
               "장애 없이 부하만 높여 가며 목표를 충족하지 못하는 지점을 찾습니다."));
    }
}

void limit_view_draw_system(const struct limit_view *view, struct rect body)
{
    struct frame_context *frame = view->frame;
    const struct preview_world *preview = &view->finder->preview;
    bool large = view->canvas->large;
    if (preview->ready) {
        frame->looks[0] = &preview->snapshot;
        frame->pre_fault[0] = NULL;
        frame->animation_tick = preview_world_is_running(preview) ? 1 + preview->beat : 0;
    }
    struct status_bar bar = status_bar_of(frame);
    struct rect status = live_take_last_rows(&body, status_bar_case_rows(view->canvas, 1));
    bar.shows_component_names = true;
    bar.latency_goal_ns = (uint64_t)finder_latency_goal_ns(view->finder);
    draw_system_caption(view, &body);
    int card_rows = view->finder->phase == FINDER_REPLAY ? 0 : large ? 11 : 6;
    if (card_rows && view->canvas->phone)
        card_rows = 10;
    struct rect picture =
        live_take_rows(&body, map_height(frame, body.columns, body.rows - card_rows - large,
                                         &(struct map_options){0}));
    live_take_rows(&body, body.rows > card_rows);
    if (card_rows)
        draw_guess_card(view, live_take_rows(&body, card_rows));
    if (!preview->ready) {
        ui_center(view->canvas, picture.row + picture.rows / 2, picture.column, picture.columns,
                  STYLE_MUTED,
                  tr(view->language, "Starting the simulation...", "시뮬레이션을 시작하는 중..."));
        const int columns = ui_min(48, picture.columns);
        if (preview->session && picture.rows > 2)
            search_status_draw_meter(
                frame, view->canvas,
                (struct rect){picture.row + picture.rows / 2 + 1,
                              picture.column + picture.columns / 2 - columns / 2, 1, columns},
                session_now(preview->session), preview->target_ns);
        return;
    }
    map_show(frame, view->canvas, picture, &(struct map_options){0});
    if (!card_rows)
        live_utilization(frame, view->canvas,
                         (struct rect){body.row, body.column, body.rows, ui_min(body.columns, 64)});
    status_bar_draw(view->canvas, status, &bar);
}
