/* What lies over a screen until a key is pressed: help, the situation, a long answer. */
#include "lab/app/view/view.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/actions.h"
#include "lab/app/guide.h"
#include "lab/app/linked.h"
#include "lab/app/screens.h"
#include "lab/app/view/draw.h"

void draw_overlay_frame(const struct model *model, struct canvas *canvas, const char *title)
{
    canvas_write(canvas, 0, MARGIN, 0, STYLE_TITLE, title);
    canvas_rule(canvas, 1);
    canvas_rule(canvas, canvas->rows - 2);
    canvas_write(canvas, canvas->rows - 1, MARGIN, 0, STYLE_DIM, model_say(model, WORD_ANY_KEY));
}

/* Every row of the table that acts here; two columns. */
static void draw_help(const struct model *model, struct canvas *canvas, uint32_t scroll_most)
{
    int rows = canvas->rows - 5, half = canvas->columns / 2, line = 0;
    const char *mouse = model->language == LANGUAGE_KO
                            ? "클릭: 고르기, 휠: 스크롤, Shift+드래그: 글자 선택"
                            : "Click chooses, the wheel scrolls, Shift+drag selects text";
    draw_overlay_frame(model, canvas, model_say(model, WORD_KEYS_HERE));
    canvas_write(canvas, BODY_TOP, MARGIN, canvas->columns - MARGIN, STYLE_DIM,
                 model->screen->help[model->language]);
    if (model->mouse)
        canvas_write(canvas, canvas->rows - 1, canvas->columns - MARGIN - canvas_width(mouse), 0,
                     STYLE_DIM, mouse);
    struct actions actions;
    actions_listed(&actions, model, scroll_most);
    for (unsigned i = 0; i < actions.count; i++) {
        const struct action *action = &actions.rows[i];
        int row = BODY_TOP + 1 + line % rows, column = MARGIN + line / rows * half;
        char label[40];
        snprintf(label, sizeof label, action->second > ' ' ? "%s  %c" : "%s", action->label,
                 action->second);
        canvas_write(canvas, row, column, 0, STYLE_ACTION, label);
        canvas_write(canvas, row, column + 12, column + half - 1, STYLE_PLAIN,
                     action_words(model, action, scroll_most));
        line++;
    }
}

/* A link stands last in the answer of `share`.  Its rows are whole, so that it is copied without
 * blanks.  Returns how many lines all takes. */
static int draw_link(const struct model *model, struct canvas *canvas, const char *link, int end)
{
    char words[ANSWER_BYTES];
    snprintf(words, sizeof words, "%.*s", (int)(link - model->answer), model->answer);
    int first = BODY_TOP - (int)model->scroll;
    int row = first + draw_lines(canvas, first, BODY_TOP, end, words);
    for (int left = (int)strcspn(link, "\n"); left > 0; left -= canvas->columns, row++) {
        int bytes = left < canvas->columns ? left : canvas->columns;
        snprintf(words, sizeof words, "%.*s", bytes, link);
        if (row >= BODY_TOP && row < end)
            canvas_write(canvas, row, 0, 0, STYLE_ACTION, words);
        link += bytes;
    }
    return row - first;
}

static void draw_answer(const struct model *model, struct canvas *canvas)
{
    bool packet = model->overlay == OVERLAY_PACKET;
    draw_overlay_frame(model, canvas, packet ? model_say(model, WORD_PACKET) : model->last_command);
    int end = canvas->rows - 2;
    const char *link = linked_in_answer(model);
    int lines =
        link ? draw_link(model, canvas, link, end)
             : draw_lines(canvas, BODY_TOP - (int)model->scroll, BODY_TOP, end, model->answer);
    canvas_scrolls(canvas, lines, end - BODY_TOP);
    if (lines <= end - BODY_TOP)
        return;
    int below = lines - (end - BODY_TOP) - (int)model->scroll;
    char words[160];
    snprintf(words, sizeof words,
             tr(model->language, "Up Down PgUp PgDn scroll (lines below: %d)   another key closes",
                "Up Down PgUp PgDn 스크롤 (아래에 %d줄)   다른 키를 누르면 닫힙니다"),
             below > 0 ? below : 0);
    draw_blank(canvas, canvas->rows - 1, 1);
    canvas_write(canvas, canvas->rows - 1, MARGIN, 0, STYLE_DIM, words);
}

void view_overlay(const struct model *model, struct canvas *canvas, uint32_t scroll_most)
{
    if (model->overlay == OVERLAY_HELP)
        draw_help(model, canvas, scroll_most);
    else if (model->overlay == OVERLAY_CHAT)
        view_chat(model, canvas);
    else
        draw_answer(model, canvas);
}
