/* Vary on the live screen: the task, the picture, the goals, what came of the run, what to try. */
#include <string.h>

#include "lab/app/panel.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/fix/goals.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/flow/prose_words.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/rows.h"
#include "lab/screens/lesson/steps/screen.h"

#define CHANGES_LISTED  3
#define CHANGES_COLUMNS 68

static struct phrase outcome_of(struct stage *stage)
{
    const struct flow *flow = flow_of(stage->model);
    char words[400];
    struct text text = TEXT(words);
    uint64_t failed_ns;
    text_clear(&text);
    if (flow->tried && flow->passed) {
        price_add(&text, stage->model);
        return (struct phrase){stage_print(stage, "%s", words), STYLE_SAFE};
    }
    if (flow->looking)
        return (struct phrase){stage_say(stage, WORD_HERE_FAILED), STYLE_GONE};
    if (flow->tried)
        return (struct phrase){stage_print(stage, "%s %s", stage_say(stage, WORD_NOT_PASSED),
                                           flow_failure(stage->model, &failed_ns)
                                               ? stage_say(stage, WORD_SEE_MOMENT)
                                               : ""),
                               STYLE_GONE};
    if (stage->model->look.now_ns > 0)
        return (struct phrase){tr(stage->model->language,
                                  "The goals count at the end of the run. Enter goes there.",
                                  "목표는 실행이 끝났을 때 판정합니다. Enter로 끝까지 갑니다."),
                               STYLE_DIM};
    return (struct phrase){stage_say(stage, flow->revealed ? WORD_REVEALED : WORD_RUN_IT),
                           STYLE_STRONG};
}

/* In one row; where they do not fit, a few get a row each. */
static void put_changes(struct stage *stage, struct prose *said)
{
    const struct flow *flow = flow_of(stage->model);
    const char *label = stage_say(stage, WORD_CHANGED);
    char words[CHANGES_MAX * 100];
    struct text text = TEXT(words);
    text_clear(&text);
    for (uint32_t i = 0; i < flow->change_count; i++) {
        text_add(&text, i ? ";  " : "");
        text_add(&text, flow->changes[i]);
    }
    bool each = flow->change_count <= CHANGES_LISTED && canvas_width(words) > CHANGES_COLUMNS;
    for (uint32_t i = 0; each && i < flow->change_count; i++)
        prose_put_note(said, i ? "" : label, flow->changes[i], STYLE_MOVES);
    if (flow->change_count && !each)
        prose_put_note(said, label, stage_print(stage, "%s", words), STYLE_MOVES);
}

/* What came of the run and why, the hints that were asked for, and what was changed. */
static void put_said(struct stage *stage, struct prose *said, bool hints)
{
    const struct model *model = stage->model;
    const struct phrase outcome = outcome_of(stage);
    char words[300];
    struct text cheaper = TEXT(words);
    prose_put_note(said, NULL, outcome.words, outcome.style);
    prose_put(said, (struct paragraph){.text.words = flow_reason(model), .close = true});
    text_clear(&cheaper);
    if (price_add_cheaper(&cheaper, model))
        prose_put_note(said, NULL, stage_print(stage, "%s", words), STYLE_ACTION);
    for (uint32_t i = 0; hints && i < flow_of(model)->hints && i < flow_hints(model); i++)
        prose_put(said, (struct paragraph){{stage_say(stage, WORD_HINT_IS), STYLE_ACTION},
                                           {flow_hint(model, i), STYLE_PLAIN},
                                           .close = true});
    put_changes(stage, said);
}

/* What can be done by digit, and beside it what happened. */
struct below {
    struct prose actions;
    int columns; /* of the actions */
    struct pair news_rows[ROWS_MOST];
    struct pairs news;
};

static void below_draw(struct canvas *canvas, const void *what)
{
    const struct below *below = what;
    const struct box boxes[] = {
        {.across = true, .gap = 4},
        {.columns = {below->columns, 0, 0}, .draw = prose_draw, .what = &below->actions},
        {.rank = 1,
         .columns = {pairs_width(&below->news), 0, 1},
         .draw = pairs_draw,
         .what = &below->news}};
    boxes_draw(boxes, 3, canvas);
}

static void action_put(struct below *below, const char *digit, const char *words)
{
    int width = canvas_width(digit) + 1 + canvas_width(words);
    prose_put(
        &below->actions,
        (struct paragraph){{digit, STYLE_ACTION}, {words, STYLE_PLAIN}, PARAGRAPH_PLAIN, true});
    below->columns = width > below->columns ? width : below->columns;
}

/* People choose between settings: each is shown as its command, whole. */
static void below_take(struct stage *stage, struct below *below, const struct canvas *canvas)
{
    struct panel_row items[PANEL_MAX];
    unsigned count = panel_rows(stage->model, items);
    *below = (struct below){.actions = {.model = stage->model, .wide = true}};
    for (unsigned i = 0; i < count; i++)
        action_put(below, stage_print(stage, "%u", i + 1), stage_print(stage, "%s", items[i].line));
    if (canvas->large) /* else it is in the help */
        action_put(below, "9", stage_say(stage, WORD_BEGIN));
    below->columns = below->columns < canvas->columns ? below->columns : canvas->columns;
    if (lessons_of(stage->model)->present)
        return;
    rows_news(stage, below->news_rows, &below->news);
    below->news.right = true;
    if (below->news.count > below->actions.count)
        below->news.count = below->actions.count;
}

/* Where rows are short, the task has them at first, the picture while the world runs and at the
 * moment of a failure, and what came of it afterwards. */
static void body_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    const struct flow *flow = flow_of(model);
    bool large = canvas->large, watched = flow->looking || (!flow->tried && model->look.now_ns > 0);
    bool fresh = !watched && !flow->tried && !flow->hints && !flow->change_count;
    unsigned before = prose_paragraphs_before(model, STEP_VARY, BLOCK_GOAL);
    struct prose task = {.model = model}, said = {.model = model}, offer = {.model = model};
    struct below below;
    if (!lessons_of(model)->present) {
        prose_put_paragraphs(&task, STEP_VARY, 0, before);
        prose_put_paragraphs(&offer, STEP_VARY, before, ALL_PARAGRAPHS);
    }
    put_said(stage, &said, !lessons_of(model)->present && (large || !watched));
    below_take(stage, &below, canvas);
    int goals = goals_rows(stage, canvas->columns);
    enum { ALL, TASK, PICTURE, GOALS, SAID, VITALS, OFFER, BELOW, BOXES };
    struct box boxes[BOXES] = {
        [ALL] = {.gap = large},
        [TASK] = page_prose(&task, canvas->columns, fresh ? 1 : 3),
        [PICTURE] = {.rank = watched ? 0 : 2,
                     .rows = {4 + (int)stage->sides + (watched || large ? 3 : 0), 10, 1},
                     .draw = page_picture_draw,
                     .what = &stage},
        [GOALS] = {.rows = {goals, large ? goals + (int)flow_text(model)->goal_count - 1 : 0, 0},
                   .draw = goals_draw,
                   .what = &stage},
        [SAID] = page_prose(&said, canvas->columns, 0),
        [VITALS] = {.rank = 1, .rows = {1, 0, 0}, .draw = page_vitals_draw, .what = &stage},
        [OFFER] = page_prose(&offer, canvas->columns, fresh ? 1 : 4),
        [BELOW] = {.rank = watched ? 2 : 0,
                   .rows = {prose_rows(&below.actions, below.columns), 0, 0},
                   .draw = below_draw,
                   .what = &below},
    };
    page_boxes_draw(boxes, BOXES, canvas);
}

void view_vary(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    live_stage_take(&stage, model);
    const char *step = stage_say(&stage, WORDS_OF_STEP + STEP_VARY);
    if (stage.sides == 1 && stage.cases[0][0]) /* one of many */
        step = stage_print(&stage, "%s: %s", step, stage.cases[0]);
    page_draw(&stage, (struct form){.step = step}, body_draw, canvas);
    const struct flow *flow = flow_of(model);
    if (!flow->change_count ||
        strcmp(flow->changes[flow->change_count - 1], model->last_command) != 0)
        draw_last_command(model, canvas);
}
