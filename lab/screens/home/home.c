/* Home in the form of every world: a running Redis, and the lessons where the answer would be.
 * Before it, the choice of a language. */
#include <stdio.h>
#include <string.h>

#include "lab/screens/home/cursor.h"
#include "lab/screens/home/offer.h"
#include "lab/screens/home/orders.h"
#include "lab/screens/home/screen.h"
#include "lab/screens/home/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/form.h"

static void take_orders(struct stage *stage, const struct model *model)
{
    const struct orders *orders = model->home.orders;
    stage_take(stage, model);
    stage->unit = "orders";
    stage->unit_told = true;
    if (!orders)
        return;
    stage->looks[0] = &orders->look;
    stage->beat =
        orders_run(model) ? 1 + (unsigned)(orders->since_ns * BEATS_PER_SECOND / SECOND_NS) : 0;
}

/* "00:41 / 01:00": the run begins anew then. */
static const char *clock_words(struct stage *stage)
{
    const struct model *model = stage->model;
    const char *language = stage_say(stage, WORD_LANGUAGE_NOW);
    char words[64];
    struct text clock = TEXT(words);
    if (!stage_user(stage, 0))
        return language;
    text_clear(&clock);
    clock_add(&clock, stage->looks[0]->now_ns, 0);
    text_add(&clock, " / ");
    clock_add(&clock, ORDERS_RUN_NS, 0);
    return stage_print(stage, "%s   %s", model->home.paused ? stage_say(stage, WORD_PAUSED) : words,
                       language);
}

/* A lesson's folder, from its end when it is long. */
static const char *folder_of(struct stage *stage, const struct lesson *lesson, int columns)
{
    const char *path = lesson->world_path;
    const char *from = stage_print(stage, "%.*s", (int)(strlen(path) - strlen("/world.lab")), path);
    while (canvas_width(from) > columns && strchr(from + 1, '/'))
        from = strchr(from + 1, '/');
    return from;
}

/* What the row at the cursor leads to. */
static const char *status_words(struct stage *stage)
{
    const struct model *model = stage->model;
    const struct home *home = &model->home;
    const struct lesson *lesson = home_lesson(model);
    if (home->pulling_ns)
        return tr(stage->model->language,
                  "Pulling the plug... For lesson 10 and up, type the second digit.",
                  "전원을 뽑습니다... 10강부터는 둘째 숫자를 이어서 누르세요.");
    if (home->cursor == HOME_MEETING)
        return stage_print(stage, "%s: %s", stage_say(stage, WORD_THREE_ON_ONE_SCREEN),
                           stage_say(stage, WORD_EIGHT_MINUTES));
    if (home->cursor == home->lesson_count + HOME_BRIEFS)
        return tr(stage->model->language,
                  "Design a system that meets its requirements within a budget.",
                  "예산 안에서 요구 사항을 지키는 시스템을 설계합니다.");
    if (!lesson)
        return stage_say(stage, WORD_LESSON_TAKES);
    const struct lesson_text *text = &lesson->text[model->language];
    if (home->cursor == home_plug(model))
        return stage_print(stage, "%u %s: %s (%s)", lesson->number, text->title, text->asks,
                           stage_print(stage, stage_say(stage, WORD_MINUTES), lesson->minutes));
    if (home->cursor < home->lesson_count && home->own[home->cursor])
        return stage_print(stage, "%s  %s",
                           folder_of(stage, lesson, model->columns - 4 - canvas_width(text->asks)),
                           text->asks);
    return text->asks;
}

static void nothing_draw(struct canvas *canvas, const void *what)
{
    (void)canvas;
    (void)what;
}

void view_home(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    struct stage *const boxed = &stage;
    const struct pairs none = {0};
    bool large = canvas->large;
    take_orders(&stage, model);
    struct form form = {.title = "outage",
                        .step = tr(stage.model->language, "break it here, before it breaks at work",
                                   "회사에서 터지기 전에 여기서 부숴 보세요"),
                        .clock = clock_words(&stage),
                        .picture = {nothing_draw, NULL, {0, 1, 0}},
                        .answer = {lessons_draw, &boxed, {7, 14, 1}},
                        .log = {.draw = due_draw, .what = &boxed},
                        .actions = &none,
                        .spare_rows = !large && due_spares_a_row(&stage),
                        .leads = true};
    if (home_plug(model) < model->home.lesson_count) {
        form.question = tr(stage.model->language,
                           "Redis said OK to all these orders. Pull the plug: how many are left?",
                           "Redis가 OK를 준 주문들입니다. 전원을 뽑으면 몇 건이 남을까요?");
        form.picture =
            (struct form_box){offer_draw, &boxed, {large ? 9 : 5, large ? canvas->rows / 5 : 5, 0}};
    }
    form_draw(&stage, &form, canvas);
    if (model->asking == FIELD_NONE)
        draw_status(model, canvas, STYLE_PLAIN, status_words(&stage));
}

void view_language(const struct model *model, struct canvas *canvas)
{
    static const struct pair languages[] = {{.first = {"한국어", STYLE_PLAIN}},
                                            {.first = {"English", STYLE_PLAIN}}};
    const struct list list = {
        .rows = languages, .count = 2, .chosen = model->language != LANGUAGE_KO};
    char words[120];
    snprintf(words, sizeof words, "%s   %s", word_in(LANGUAGE_KO, WORD_CHOOSE_LANGUAGE),
             word_in(LANGUAGE_EN, WORD_CHOOSE_LANGUAGE));
    const struct phrase question = {words, STYLE_STRONG};
    enum { ALL, BEFORE, CHOICE, ABOVE, QUESTION, LIST, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [BEFORE] = {.columns = {5, 0, 0}},
        [CHOICE] = {.columns = {0, 0, 1}},
        [ABOVE] = {CHOICE, .rows = {5, 0, 0}},
        [QUESTION] = {CHOICE, .rows = {2, 0, 0}, .draw = text_draw, .what = &question},
        [LIST] = {CHOICE, .rows = {2, 0, 0}, .draw = list_draw, .what = &list},
    };
    boxes_draw(boxes, BOXES, canvas);
    draw_frame(model, canvas, "outage", "");
}
