/* Twins on the form of the live screen: a half each, on equal scales. */
#include "lab/app/view/compare.h"

#include <string.h>

#include "lab/app/figures.h"
#include "lab/app/twins_words.h"
#include "lab/app/view/curves.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/measure.h"
#include "lab/app/view/rows.h"
#include "lab/app/view/view.h"

#define OTHERS_MOST 3 /* rows for further variants */

struct compared {
    struct stage *stage;
    enum measure_kind kind;
    struct measure measures[STAGE_SIDES];
    struct twins_item items[TWINS_ITEMS]; /* the price first */
    int item_count;
    struct phrase others[VARIANTS_MAX + 1];
    int other_count;
};

static struct compared compared; /* drawing is one at a time */

const char *compare_case(struct stage *stage, unsigned side)
{
    char name[60];
    struct text text = TEXT(name);
    const char *differs = stage->model->twins.differs[side];
    text_clear(&text);
    twins_name_add(&text, stage->model, stage->variants[side]);
    if (!differs[0] && !name[1])
        differs = tr(stage->model->language, "as it was", "그대로");
    return stage_print(stage, "%s%s%s", name, differs[0] ? "  " : "", differs);
}

/* --- the price -------------------------------------------------------------------------------- */

/* What the number says already. */
static bool is_said(const struct twins_item *item, enum measure_kind kind)
{
    return item->failures && (kind == MEASURE_FAILED || kind == MEASURE_MISSED);
}

/* The price is what the twin with the better number pays, else whatever differs most, else what an
 * answer takes.  The others are told only where they differ. */
static void prices_take(struct compared *both)
{
    struct twins_item all[TWINS_ITEMS];
    int count = (int)twins_prices(both->stage->model, all), price = -1, best = 0;
    int64_t a = both->measures[0].number, b = both->measures[1].number;
    bool more_is_better = both->kind < MEASURE_RISK;
    int better = a == b ? -1 : (a < b) == more_is_better;
    for (int i = 0; i < count; i++) {
        bool differs = strcmp(all[i].words[0], all[i].words[1]) != 0;
        bool paid = differs && all[i].worse == better, far = all[i].apart == APART_FAR;
        int worth = all[i].latency + 2 * paid + 2 * far + 2 * (paid && far);
        if (worth > best && !is_said(&all[i], both->kind)) {
            best = worth;
            price = i;
        }
    }
    if (price >= 0)
        both->items[both->item_count++] = all[price];
    for (int i = 0; i < count && price >= 0; i++)
        if (i != price && strcmp(all[i].words[0], all[i].words[1]) != 0)
            both->items[both->item_count++] = all[i];
}

/* "ms for an answer (batch)": what stands behind the digits. */
static const char *item_words(struct stage *stage, const struct twins_item *item, unsigned side)
{
    const char *unit = item->words[side] + figures_digits(item->words[side]);
    return stage_print(stage, "%s%s%s%s%s%s", unit + (*unit == ' '), *unit ? " " : "", item->said,
                       item->who[0] ? " (" : "", item->who, item->who[0] ? ")" : "");
}

static void price_draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct twins_item *item = &compared.items[0];
    bool pays = item->worse == (int)side && strcmp(item->words[0], item->words[1]) != 0;
    bool gains = compared.measures[side].answer.unit.style == STYLE_SAFE ||
                 compared.measures[side].number < compared.measures[!side].number;
    const char *digits =
        stage_print(stage, "%.*s", (int)figures_digits(item->words[side]), item->words[side]);
    struct answer answer = {
        digits, {item_words(stage, item, side), pays ? STYLE_RISK : STYLE_PLAIN}, {0}};
    if (pays && gains && compared.kind >= MEASURE_RISK)
        answer.who =
            (struct phrase){tr(stage->model->language, "the price", "이것이 대가"), STYLE_RISK};
    answer_draw(canvas, &answer);
}

static void items_draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct phrase lines[TWINS_ITEMS];
    int count = 0;
    for (int i = 1; i < compared.item_count && count < canvas->rows; i++) {
        const struct twins_item *item = &compared.items[i];
        lines[count++] = (struct phrase){
            stage_print(stage, "%.*s %s", (int)figures_digits(item->words[side]), item->words[side],
                        item_words(stage, item, side)),
            item->apart == APART_FAR && item->worse == (int)side ? STYLE_RISK : STYLE_DIM};
    }
    lines_draw(canvas, &(struct lines){lines, count});
}

/* --- a half ----------------------------------------------------------------------------------- */

struct of_side {
    void (*draw)(struct stage *stage, unsigned side, struct canvas *canvas);
    unsigned side;
};

static void of_side_draw(struct canvas *canvas, const void *what)
{
    const struct of_side *of = what;
    of->draw(compared.stage, of->side, canvas);
}

static void half_draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct of_side price = {price_draw, side}, items = {items_draw, side},
                         curves = {curves_draw, side};
    const struct measure *measure = &compared.measures[side];
    int digits = canvas_digits_rows(canvas), more = compared.item_count - 1;
    enum { ALL, NUMBER, BAR, PRICE, ITEMS, CURVES, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = canvas->large},
        [NUMBER] = {.rows = {digits, 0, 0}, .draw = answer_draw, .what = &measure->answer},
        [BAR] = {.rank = 2,
                 .rows = {1 + (canvas->rows >= 2 * (digits + 1 + canvas->large)), 0, 0},
                 .draw = measure_bar_draw,
                 .what = measure},
        [PRICE] = {.rank = 1,
                   .rows = {more < 0                                     ? 0
                            : canvas->rows >= 2 * digits + canvas->large ? digits
                                                                         : 1,
                            0, 0},
                   .draw = of_side_draw,
                   .what = &price},
        [ITEMS] = {.rank = 3,
                   .rows = {canvas->large ? 2 : 0, canvas->large ? 3 : more, 0},
                   .draw = of_side_draw,
                   .what = &items},
        [CURVES] = {.rank = 4,
                    .rows = {CURVES_LEAST_ROWS, 0, curves_count(stage) > 0},
                    .draw = of_side_draw,
                    .what = &curves},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void halves_draw(struct canvas *canvas, const void *what)
{
    form_halves(((const struct compared *)what)->stage, canvas, false, half_draw);
}

static void answer_box_draw(struct canvas *canvas, const void *what)
{
    struct compared *both = &compared;
    const struct strip others = {.phrases = both->others, .count = both->other_count};
    int rows = strip_rows(&others, canvas->columns);
    enum { ALL, HALVES, OTHERS, BOXES };
    const struct box boxes[BOXES] = {
        [HALVES] = {.rows = {3, 0, 1}, .draw = halves_draw, .what = what},
        [OTHERS] = {.rows = {rows < OTHERS_MOST ? rows : OTHERS_MOST, 0, 0},
                    .draw = strip_draw,
                    .what = &others},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- the whole -------------------------------------------------------------------------------- */

/* Variants that have no half: the same number of each, in words. */
static void others_take(struct compared *both)
{
    struct stage *stage = both->stage;
    const struct model *model = stage->model;
    const struct look *look = stage->looks[1], *before = stage->before[1];
    uint32_t right = stage->variants[1];
    const char *name = NULL;
    for (uint32_t i = 0; i < session_variants(model->session); i++) {
        struct measure measure;
        if (i == stage->variants[0] || i == right)
            continue;
        stage->looks[1] = &model->twins.looks[i];
        stage->before[1] = NULL;
        stage->variants[1] = i;
        measure_take(stage, 1, both->kind, &measure);
        name = session_variant(model->session, i)->name;
        both->others[both->other_count++] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s: %s %s   ", "%s: %s%s   "), name,
                        measure.answer.number, measure.answer.unit.words),
            measure.answer.unit.style};
    }
    stage->looks[1] = look;
    stage->before[1] = before;
    stage->variants[1] = right;
    if (name)
        both->others[both->other_count++] = (struct phrase){
            stage_print(
                stage,
                tr(stage->model->language, "to compare: twins %s %s", "비교하려면: twins %s %s"),
                session_variant(model->session, stage->variants[0])->name, name),
            STYLE_DIM};
}

void compare_form(struct stage *stage, struct form *form, const struct canvas *canvas)
{
    stage_take_twins(stage);
    compared = (struct compared){.stage = stage, .kind = measure_choose(stage)};
    for (unsigned side = 0; side < STAGE_SIDES; side++) {
        stage->cases[side] = compare_case(stage, side);
        measure_take(stage, side, compared.kind, &compared.measures[side]);
    }
    struct meter *a = &compared.measures[0].meter, *b = &compared.measures[1].meter;
    a->most = b->most = a->most > b->most ? a->most : b->most;
    prices_take(&compared);
    others_take(&compared);
    int digits = canvas_digits_rows(canvas), large = canvas->large;
    form->question = compared.measures[0].question;
    form->picture.rows = (struct share){4, 1 + parts_rows(stage), 0};
    form->answer = (struct form_box){
        answer_box_draw,
        &compared,
        {2 * digits + 2 + 2 * large, 2 * digits + 2 + 2 * large + (compared.other_count > 0), 1}};
}

const char *compare_alone(struct stage *stage)
{
    const struct model *model = stage->model;
    if (!twins_exist(model) || !model->twins.large)
        return NULL;
    const char *differs = model->twins.differs[model->twins.large == 2];
    return stage_print(stage, "%s%s%s",
                       stage_say(stage, model->twins.large == 2 ? WORD_ONLY_B : WORD_ONLY_A),
                       differs[0] && canvas_width(differs) < 24 ? ": " : "",
                       canvas_width(differs) < 24 ? differs : "");
}

void view_twins(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    struct pair rows[ROWS_MOST];
    struct pairs actions;
    struct form form = {.actions = &actions};
    stage_take(&stage, model);
    compare_form(&stage, &form, canvas);
    rows_actions_all(&stage, rows, &actions);
    form_draw(&stage, &form, canvas);
}
