/* A lesson on the form of the live screen: its question, what is told, asked or counted. */
#include "lab/screens/lesson/steps/live.h"

#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/steps/prose.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/form.h"
#include "lab/app/view/rows.h"

#define DIFFER_ROWS 7

/* What the boxes draw from. */
struct live {
    const struct model *model;
    struct stage *stage;
};

/* --- below the picture: what is told, asked or counted ---------------------------------------- */

static void told_draw(struct canvas *canvas, const void *what)
{
    const struct live *live = what;
    struct prose told = {.model = live->model, .scrolls = true};
    prose_put_step(&told, live->model->screen == PLACE_BRIEF ? STEP_BRIEF : STEP_TRY);
    prose_draw(canvas, &told);
}

static void counted_draw(struct canvas *canvas, const void *what)
{
    const struct live *live = what;
    if (lessons_of(live->model)->present && canvas->rows >= guesses_least(live->stage, true))
        canvas->large = true;
    guesses_draw(live->stage, canvas);
}

/* In Watch the lesson's own words: before the fault what to look at, and when it is over what to do
 * next.  Else what happened. */
static void put_task(struct prose *task)
{
    const struct model *model = task->model;
    bool more = prose_paragraphs_before(model, STEP_WATCH, BLOCK_WORLD) > 1;
    if (model->screen != PLACE_WATCH)
        return;
    if (flow_of(model)->script.done && more)
        prose_put_paragraphs(task, STEP_WATCH, 1, ALL_PARAGRAPHS);
    else if (!flow_of(model)->script.done && model->look.now_ns < flow_of(model)->fault_ns)
        prose_put_paragraphs(task, STEP_WATCH, 0, 1);
}

/* In the second round everybody sees the guesses of the first. */
static bool is_second_round(const struct model *model)
{
    return model->asking == FIELD_GUESS && flow_of(model)->second[flow_of(model)->question];
}

static void below_draw(struct canvas *canvas, const void *what)
{
    const struct live *live = what;
    struct pair rows[ROWS_MOST];
    struct pairs news;
    struct prose task = {.model = live->model};
    put_task(&task);
    if (is_second_round(live->model)) {
        rounds_first_draw(live->stage, canvas);
    } else if (lessons_of(live->model)->present) {
        return;
    } else if (task.count) {
        prose_draw(canvas, &task);
    } else {
        rows_news(live->stage, rows, &news);
        pairs_draw(canvas, &news);
    }
}

/* --- the whole -------------------------------------------------------------------------------- */

/* While something is typed digits belong to it: a guess has no actions, a sentence can wait. */
static void digits_take(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *actions)
{
    const struct model *model = stage->model;
    rows_actions(stage, rows, actions);
    if (model->screen == PLACE_PREDICT || model->asking == FIELD_GUESS ||
        model->asking == FIELD_DIFFER)
        actions->count = 0;
    for (int i = 0; model->asking == FIELD_SAW && i < actions->count; i++)
        rows[i].first.words = stage_print(stage, "Esc %s", rows[i].first.words);
}

static const char *step_words(struct stage *stage)
{
    const struct model *model = stage->model;
    if (model->screen == PLACE_BRIEF)
        return stage_say(stage, WORDS_OF_STEP + STEP_BRIEF);
    if (model->screen == PLACE_TRY && model->asking == FIELD_NONE)
        return tr(stage->model->language, "try it", "해 보기");
    return live_question_words(stage);
}

void view_live(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    struct pair action_rows[ROWS_MOST];
    struct pairs actions;
    const struct live live = {model, &stage};
    bool brief = model->screen == PLACE_BRIEF, large = canvas->large;
    bool told = brief || (model->screen == PLACE_TRY && model->asking == FIELD_NONE);
    live_stage_take(&stage, model);
    struct prose asked = {.model = model};
    prose_put_question(&asked, brief ? NULL : stage.now.question);
    digits_take(&stage, action_rows, &actions);
    struct form form = {
        .title =
            stage_print(&stage, "%u %s", flow_of(model)->lesson->number, flow_text(model)->title),
        .step = step_words(&stage),
        .asked = {prose_draw, &asked, {prose_rows(&asked, canvas->columns - 2 * MARGIN), 0, 0}},
        .answer = {told_draw, &live, {3, 8, 1}},
        .log = {below_draw, &live, {0, is_second_round(model) ? 3 : 0, 0}},
        .actions = &actions,
        .bare = brief || (lessons_of(model)->present && !told && !is_second_round(model)),
        .leads = true};
    if (!told)
        form.answer =
            (struct form_box){counted_draw,
                              &live,
                              {guesses_least(&stage, large),
                               guesses_rows(&stage, large || lessons_of(model)->present), 1}};
    if (model->asking == FIELD_DIFFER)
        form.answer.rows.wish = DIFFER_ROWS;
    form_draw(&stage, &form, canvas);
    if (!model->past.scrubbing)
        draw_meeting_clock(model, canvas);
    guesses_field_draw(&stage, canvas);
}
