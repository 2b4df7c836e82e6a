/* The screen for own settings: the newest count in large digits, then bars for the lesson, the
 * guesses and the tries, then the line to edit. */
#include <string.h>

#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/steps/ours_run.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/screens/lesson/steps/screen.h"
#include "lab/screens/lesson/words.h"

#define BARS_MOST (1 + PEOPLE_MAX + OURS_MAX)

/* Whose it is, the bar, the number, with which values. */
struct bar {
    struct phrase name, number;
    const char *with;
    enum fill fill;
    int64_t amount;
};

struct bars {
    struct bar rows[BARS_MOST];
    int count, name_columns;
    int64_t most;
};

static const char *value_words(struct stage *stage, const struct value *value)
{
    char words[120];
    struct text text = TEXT(words);
    text_clear(&text);
    ours_value_add(&text, stage->model, value);
    return stage_print(stage, "%s", words);
}

static void bar_add(struct stage *stage, struct bars *bars, struct phrase name,
                    const struct value *value, const char *with)
{
    enum fill fill = name.style == STYLE_GUESS ? FILL_HIDDEN : with[0] ? FILL_MOVES : FILL_OVER;
    bars->rows[bars->count++] =
        (struct bar){name, {value_words(stage, value), STYLE_STRONG}, with, fill, value->number};
    bars->most = value->number > bars->most ? value->number : bars->most;
    if (canvas_width(name.words) > bars->name_columns)
        bars->name_columns = canvas_width(name.words);
}

static void bars_take(struct stage *stage, struct bars *bars)
{
    const struct model *model = stage->model;
    const struct ours *ours = &flow_of(model)->ours;
    const struct own own = ours_open(model);
    uint32_t at = own.question ? (uint32_t)(own.question - flow_text(model)->questions) : 0;
    if (ours->known)
        bar_add(stage, bars, (struct phrase){stage_say(stage, WORD_LESSON), STYLE_STRONG},
                &ours->value, "");
    for (uint32_t i = 0; own.question && i < flow_of(model)->people; i++)
        if (flow_of(model)->guesses[at][i].locked)
            bar_add(stage, bars, (struct phrase){person_name(model, i), STYLE_GUESS},
                    &(struct value){.number = flow_of(model)->guesses[at][i].number}, "");
    for (uint32_t i = 0; i < ours->count; i++) {
        char words[LINE_BYTES];
        struct text with = TEXT(words);
        text_clear(&with);
        ours_changed_add(&with, model, ours->tries[i].line);
        const char *name =
            stage_print(stage, stage_say(stage, WORD_OURS_TRY), ours->total - ours->count + i + 1);
        bar_add(stage, bars, (struct phrase){name, STYLE_STRONG}, &ours->tries[i].value,
                stage_print(stage, "%s", words));
    }
}

/* Where rows are short the lesson stays and those after it go. */
static void bars_draw(struct canvas *canvas, const void *what)
{
    const struct bars *bars = what;
    int left_out = bars->count > canvas->rows ? bars->count - canvas->rows : 0;
    int step = canvas->rows >= 2 * bars->count - 1 ? 2 : 1, first = bars->name_columns + 2;
    for (int i = 0; i + left_out < bars->count; i++) {
        const struct bar *bar = &bars->rows[i ? i + left_out : 0];
        int cells = fill_cells(bar->amount, bars->most, canvas->columns / 3);
        canvas_write(canvas, i * step, 0, 0, bar->name.style, bar->name.words);
        fill_row(canvas, i * step, first, cells, cells, bar->fill);
        int column = canvas_write(canvas, i * step, first + cells + (cells > 0), 0,
                                  bar->number.style, bar->number.words);
        canvas_write(canvas, i * step, column + 2, 0, STYLE_PLAIN, bar->with);
    }
}

/* What came out last, to be seen at once. */
static struct answer newest_of(struct stage *stage)
{
    const struct ours *ours = &flow_of(stage->model)->ours;
    if (!ours->count && !ours->known)
        return (struct answer){0};
    const char *words =
        value_words(stage, ours->count ? &ours->tries[ours->count - 1].value : &ours->value);
    size_t digits = strspn(words, "0123456789,.");
    return (struct answer){.number = stage_print(stage, "%.*s", (int)digits, words),
                           .unit = {words + digits + (words[digits] == ' '),
                                    ours->count ? STYLE_MOVES : STYLE_STRONG}};
}

static void body_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    struct prose asked = {.model = model}, how = {.model = model};
    struct bars bars = {0};
    const struct answer newest = newest_of(stage);
    const struct typing typing = {.field = &model->field};
    prose_put(&asked, (struct paragraph){.text.words = ours_words(model)});
    prose_put(&how, (struct paragraph){.text.words = stage_say(stage, WORD_OURS_HOW)});
    bars_take(stage, &bars);
    struct box boxes[] = {{.gap = 1},
                          page_prose(&asked, canvas->columns, 0),
                          {.rows = {newest.number ? canvas_digits_rows(canvas) : 0, 0, 0},
                           .draw = answer_draw,
                           .what = &newest},
                          {.rows = {2, canvas->large ? 2 * bars.count - 1 : bars.count, 0},
                           .draw = bars_draw,
                           .what = &bars},
                          page_prose(&how, canvas->columns, 0),
                          {.rows = {1, 0, 0}, .draw = typing_draw, .what = &typing},
                          {.rows = {1, 0, 0}}}; /* a message of two rows covers nothing */
    page_boxes_draw(boxes, 7, canvas);
}

void view_ours(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    stage_take(&stage, model);
    page_draw(&stage, (struct form){.step = stage_say(&stage, WORD_OUR_NUMBERS), .clock = ""},
              body_draw, canvas);
}
