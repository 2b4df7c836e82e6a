/* Draws the card of `outage serve`: the guess, the result, or how to connect. */
#include <string.h>

#include "lab/session/language/script.h"
#include "lab/tools/serve/screen/connection_help.h"
#include "lab/tools/serve/screen/view.h"

#define SAY(en, ko) tr(view->language, en, ko)
#define CARD_ROWS   9 /* With a border.  A small screen has none. */

static struct rect reserve_card_area(struct canvas *canvas, struct rect *body, const char *title,
                                     int rows)
{
    if (!canvas->large || body->rows < CARD_ROWS + 3)
        return live_take_last_rows(body, rows);
    struct rect inside = ui_frame(canvas, live_take_last_rows(body, CARD_ROWS), 3,
                                  &(struct ui_frame){.title = title, .border = STYLE_YOU});
    live_take_rows(&inside, 1);
    return inside;
}

static void guess_draw(struct served_view *view, struct canvas *canvas, struct rect *body)
{
    struct rect area = reserve_card_area(canvas, body, SAY("Guess", "예측"), 4);
    bool tall = area.rows > 4;
    uint32_t keys = serving_key_count(view->model);
    const char *question = frame_context_print(
        &view->frame,
        SAY(keys == 1 ? "Redis has acknowledged %u key. How many will be lost or rolled back?"
                      : "Redis has acknowledged %u keys. How many will be lost or rolled back?",
            "Redis에 키 %u개를 쓰는 데 성공했습니다. 이 장애로 몇 개가 유실될까요?"),
        keys);
    if (area.rows < 3)
        return;
    ui_paragraph(canvas, live_take_rows(&area, 2), 0, STYLE_STRONG, question);
    ui_field(canvas, (struct rect){area.row, area.column, tall ? UI_DIGIT_ROWS : 1, 26},
             &(struct ui_field){
                 .text = view->model->field.text, .unit = SAY("keys", "개"), .focused = true});
    const char *line = view->serving->pending_fault;
    struct script_line fault;
    script_parse_line(&fault, line);
    const char *label =
        script_line_is(&fault, "power-cut")
            ? frame_context_print(&view->frame,
                                  SAY("Cut the power to host %s", "호스트 %s 전원 차단"),
                                  command_word(&fault.command, 1))
            : frame_context_print(&view->frame, SAY("Run %s", "%s 실행"), line);
    ui_button(canvas, area.row + tall, area.column + 29,
              &(struct ui_button){
                  "Enter", UI_FIT(area.columns - 42, label, SAY("Inject the fault", "장애 주입")),
                  .primary = true, .padded = tall});
}

/* Only the first fault has a guess. */
static void verdict_draw(struct served_view *view, struct canvas *canvas, struct rect area)
{
    const struct serving *serving = view->serving;
    uint32_t lost = view->keys.counts.lost;
    int column = area.column, end = area.column + area.columns;
    if (serving->fault_count == 1 && !serving->guess_skipped) {
        column =
            2 + ui_badge(canvas, area.row, column, serving->guess == lost ? STYLE_GOOD : STYLE_LINE,
                         serving->guess == lost  ? SAY("Right", "정답")
                         : serving->guess < lost ? SAY("Too low", "실제보다 적음")
                                                 : SAY("Too high", "실제보다 많음"));
        column = ui_printf(canvas, area.row, column, end, STYLE_STRONG,
                           SAY("You guessed %u. ", "예측은 %u개였습니다. "), serving->guess);
    }
    ui_printf(canvas, area.row, column, end, STYLE_TEXT,
              SAY("Keys lost: %u of %u.", "유실된 키: %u개 (전체 %u개)"), lost,
              lost > serving->keys_before_fault ? lost : serving->keys_before_fault);
}

static void result_draw(struct served_view *view, struct canvas *canvas, struct rect *body)
{
    struct rect area = reserve_card_area(canvas, body, SAY("Result", "결과"), 3);
    struct panel_row reruns[PANEL_MAX];
    unsigned count = serving_can_rerun(view->model) ? serving_panel(view->model, reruns) : 0;
    uint32_t lost = view->keys.counts.lost;
    bool tall = area.rows > 3;
    if (area.rows < 2)
        return;
    live_take_rows(&area, area.rows == 3);
    verdict_draw(view, canvas, live_take_rows(&area, 1 + tall));
    int row = area.row + tall, column = area.column;
    if (tall) {
        enum style style = lost ? STYLE_BAD : STYLE_GOOD;
        column =
            2 + ui_digits(canvas, area.row, column, style, frame_context_count(&view->frame, lost));
        column = 4 + ui_text(canvas, row, column, 0, style,
                             SAY(lost == 1 ? "key lost" : "keys lost", "개 유실"));
    }
    for (unsigned i = 0; i < count; i++)
        column = 2 + ui_button(canvas, row, column,
                               &(struct ui_button){i ? "2" : "Enter", reruns[i].words,
                                                   .primary = i == 0, .padded = tall});
    if (count == 0)
        ui_button(
            canvas, row, column,
            &(struct ui_button){"Enter", SAY("Continue", "계속"), .primary = true, .padded = tall});
}

void served_card_draw(struct served_view *view, struct canvas *canvas, struct rect *body,
                      int list_rows)
{
    int spare = body->rows - list_rows;
    if (view->model->asking == FIELD_FAULT_GUESS)
        guess_draw(view, canvas, body);
    else if (view->phase == SERVING_RECOVERED)
        result_draw(view, canvas, body);
    else if (spare >= CONNECT_MIN_ROWS && connect_port(view->model, view->redis))
        connect_draw(
            canvas,
            live_take_last_rows(body, spare >= CONNECT_ROWS ? CONNECT_ROWS : CONNECT_MIN_ROWS),
            view->model, view->redis);
}
