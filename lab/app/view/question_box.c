/* Lays out a question, and writes its result line. See question_box.h. */
#include "lab/app/view/question_box.h"

#include <assert.h>

#include "lab/app/view/button_row.h"
#include "lab/app/view/choice_list_draw.h"
#include "lab/app/view/live.h"
#include "lab/app/view/live_layout.h"

enum { QUESTION_FIELD_COLUMNS = 42, QUESTION_CAPTION_BYTES = 4096 };

/* --- The question ----------------------------------------------------------------------------- */

static const char *question_box_get_heading(enum language language)
{
    return tr(language, "Your guess", "내 예측");
}

static struct choice_list question_box_get_choices(const struct model *model,
                                                   const struct question_box *box)
{
    struct choice_list list = *box->choices;
    if (!list.heading)
        list.heading = question_box_get_heading(model->language);
    return list;
}

static int question_box_measure_answer(const struct model *model, const struct canvas *canvas,
                                       int columns, const struct question_box *box, bool is_spaced)
{
    if (box->choices) {
        const struct choice_list list = question_box_get_choices(model, box);
        return choice_list_measure(model, canvas, columns, &list, is_spaced);
    }
    if (box->field)
        return 1 + TAP_ROWS;
    return 0;
}

/* Returns the number of rows. */
static int question_box_draw_answer(const struct model *model, struct canvas *canvas,
                                    struct rect area, const struct question_box *box)
{
    if (box->choices) {
        const struct choice_list list = question_box_get_choices(model, box);
        return choice_list_draw(model, canvas, area, &list);
    }
    if (!box->field)
        return 0;

    struct ui_field field = *box->field;
    struct rect line = {area.row + 2, area.column, 1, area.columns};
    field.padded = true;
    if (!canvas->phone)
        line.columns = ui_min(line.columns, QUESTION_FIELD_COLUMNS);

    ui_text(canvas, area.row, area.column + 1, 0, STYLE_YOU | STYLE_BOLD,
            question_box_get_heading(model->language));
    ui_field(canvas, line, &field);
    return 1 + TAP_ROWS;
}

static void question_box_append_caption(struct text *to, const struct question_box *box)
{
    if (box->facts && box->facts[0])
        text_printf(to, "%s\n", box->facts);
    text_printf(to, UI_STRONG("%s"), box->question);
}

int question_box_measure_text(const struct model *model, const struct canvas *canvas, int columns,
                              const struct question_box *box)
{
    char caption[QUESTION_CAPTION_BYTES] = "";
    question_box_append_caption(&TEXT(caption), box);
    return ui_paragraph_rows(columns, caption) +
           question_box_measure_answer(model, canvas, columns, box, false) + box->extra_rows +
           ui_paragraph_rows(columns - 1, box->note);
}

struct question_areas question_box_draw(const struct model *model, struct canvas *canvas,
                                        struct rect body, const struct question_box *box)
{
    assert(box->question && !(box->choices && box->field));
    char caption[QUESTION_CAPTION_BYTES] = "";
    question_box_append_caption(&TEXT(caption), box);

    const int note_rows = ui_paragraph_rows(body.columns - 1, box->note);
    const int below = box->extra_rows + note_rows;
    struct live_content content = {
        .caption_rows = ui_paragraph_rows(body.columns, caption),
        .full_picture_rows = box->full_picture_rows,
        .table_rows = below + question_box_measure_answer(model, canvas, body.columns, box, false),
        .spaced_table_rows =
            below + question_box_measure_answer(model, canvas, body.columns, box, true),
        .has_buttons = true};

    /* The layout would rather scroll the choices than cut the picture, but all must be seen. */
    const int gaps = (LIVE_SECTIONS - 2) * (canvas->rows >= LIVE_GAP_ROWS && !canvas->phone);
    const int room = button_row_get_area(canvas).row - body.row - content.caption_rows -
                     content.table_rows - gaps;
    content.compact_picture_rows = ui_max(0, ui_min(box->compact_picture_rows, room));
    if (content.compact_picture_rows < box->compact_picture_rows)
        content.full_picture_rows = content.compact_picture_rows;

    const struct live_layout layout = live_layout_divide(canvas, body, &content);
    struct question_areas areas = {.picture = layout.areas[LIVE_PICTURE]};
    struct rect rest = layout.areas[LIVE_TABLE], answer = rest;
    answer.rows -= below;
    ui_paragraph(canvas, layout.areas[LIVE_CAPTION], 0, STYLE_TEXT, caption);
    live_take_rows(&rest, question_box_draw_answer(model, canvas, answer, box));

    areas.extra = live_take_rows(&rest, box->extra_rows);
    ui_paragraph(canvas, (struct rect){rest.row, rest.column + 1, rest.rows, rest.columns - 1}, 0,
                 STYLE_TEXT, box->note);
    return areas;
}

const char *question_box_get_button_label(bool has_guess, enum language language)
{
    if (has_guess)
        return tr(language, "Submit and watch", "제출하고 확인");
    return tr(language, "Choose an answer", "답 선택");
}

/* --- The result line -------------------------------------------------------------------------- */

static void guess_result_append_guess(struct text *to, const struct guess_result *result,
                                      enum language language)
{
    const char *own = tr(language, "Your guess:", "내 예측:");
    if (result->verdict == GUESS_PENDING)
        text_printf(to, UI_YOU("%s"), own);
    else if (result->verdict == GUESS_RIGHT)
        text_printf(to, UI_GOOD("✓ %s"), tr(language, "You guessed right:", "정답입니다:"));
    else if (result->answer)
        text_printf(to, UI_WARN("× %s"), own);
    else
        text_printf(to, UI_WARN("× %s"), tr(language, "Not the answer:", "오답입니다:"));
    text_printf(to, " %s", result->guess);
}

void guess_result_append(struct text *to, const struct model *model,
                         const struct guess_result *result)
{
    const bool has_guess = result->verdict != GUESS_SKIPPED;
    const bool has_answer = result->verdict != GUESS_PENDING && result->answer;
    assert(!has_guess || result->guess);
    if (has_guess)
        guess_result_append_guess(to, result, model->language);

    if (has_guess && has_answer)
        text_add(to, model->columns < CANVAS_PHONE_COLUMNS ? "\n" : "   ");
    if (has_answer)
        text_printf(to, UI_GOOD("✓ %s") " %s", tr(model->language, "Answer:", "정답:"),
                    result->answer);

    if (result->feedback && result->feedback[0])
        text_printf(to, "\n%s", result->feedback);
}
