/* The frame of every screen: title, rules, the line of time. */
#include "lab/app/view/draw.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/past.h"

int draw_width(const struct canvas *canvas)
{
    int width = canvas->columns - 2 * MARGIN;
    return width < 100 ? width : 100;
}

/* On a screen of 23 rows the rule stands where others have the last command: no text loses a row.
 */
bool draw_is_short(const struct canvas *canvas)
{
    return canvas->rows < 24;
}

int draw_body_end(const struct canvas *canvas)
{
    return canvas->rows - (draw_is_short(canvas) ? 2 : 3);
}

void draw_frame(const struct model *model, struct canvas *canvas, const char *title,
                const char *right)
{
    int width = canvas_width(right);
    canvas_write(canvas, 0, MARGIN, canvas->columns - width - 2, STYLE_TITLE, title);
    canvas_write(canvas, 0, canvas->columns - width - 1, 0, STYLE_PLAIN, right);
    canvas_rule(canvas, 1);
    canvas_rule(canvas, draw_body_end(canvas));
    draw_last_command(model, canvas);
}

void draw_speed_add(struct text *to, uint64_t thousandths)
{
    text_add(to, "x");
    if (thousandths >= 10000 || (thousandths >= 1000 && thousandths % 1000 < 100))
        text_add_u64(to, thousandths / 1000);
    else if (thousandths >= 1000)
        text_add_fixed(to, (int64_t)thousandths / 100, 1);
    else
        text_add_fixed(to, (int64_t)thousandths / (thousandths % 100 ? 10 : 100),
                       thousandths % 100 ? 2 : 1);
}

void draw_timeline(const struct model *model, struct canvas *canvas, int row)
{
    static const char *const signs[] = {[PAST_FAULT] = "x", [PAST_MARK] = "m", [PAST_BRANCH] = "b"};
    const struct past *past = &model->past;
    uint64_t end_ns = past->end_ns ? past->end_ns : 1, time_ns;
    uint64_t now_ns = past->scrubbing ? past->cursor_ns : model->look.now_ns;
    int last = canvas->columns - 1;
    enum past_sign sign;
    if (!model->session || (!past->scrubbing && now_ns >= past->end_ns))
        return;
    for (uint32_t i = 0; past_sign(model, i, &sign, &time_ns); i++)
        if (time_ns <= end_ns)
            canvas_write(canvas, row, (int)((uint64_t)last * time_ns / end_ns), 0, STYLE_STRONG,
                         signs[sign]);
    if (now_ns <= end_ns)
        canvas_write(canvas, row, (int)((uint64_t)last * now_ns / end_ns), 0, STYLE_ACTION,
                     canvas->ascii ? "|" : "│");
}

void draw_time_words(const struct model *model, struct canvas *canvas)
{
    char words[120], took[32] = "";
    uint64_t cost_ns = past_cost_ns(model);
    struct value cost = {.unit = UNIT_DURATION, .number = (int64_t)cost_ns};
    struct text text = TEXT(took);
    if (!model->past.scrubbing || draw_is_short(canvas))
        return;
    if (cost_ns)
        value_add_screen(&text, &cost);
    snprintf(words, sizeof words, model_say(model, cost_ns ? WORD_WAY_TAKES : WORD_TIME_SIGNS),
             took);
    canvas_write(canvas, canvas->rows - 2, canvas->columns - canvas_width(words) - MARGIN, 0,
                 STYLE_DIM, words);
}
