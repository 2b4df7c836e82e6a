/* Home's one offer: orders run into a Redis, and beside it is its plug. */
#include "lab/screens/home/offer.h"

#include "lab/tui/widgets/boxes.h"
#include "lab/screens/home/cursor.h"
#include "lab/screens/home/orders.h"
#include "lab/screens/home/words.h"

#define FRAMED_ROWS 3

struct plug {
    const char *words, *state;
    bool chosen;
};

static int plug_columns(const struct plug *plug)
{
    return canvas_width(plug->words) + 8;
}

/* In a frame where there is room for one. */
static void plug_draw(struct canvas *canvas, const void *what)
{
    const struct plug *plug = what;
    int framed = canvas->rows >= FRAMED_ROWS;
    if (framed)
        canvas_box(canvas, 0, 0, FRAMED_ROWS, plug_columns(plug), STYLE_ACTION, NULL);
    int column =
        canvas_write(canvas, framed, framed, 0, STYLE_ACTION, plug->chosen ? "> 1" : "  1");
    column = canvas_print(canvas, framed, column + 1, 0,
                          plug->chosen ? STYLE_SELECTED : STYLE_STRONG, " %s ", plug->words);
    column += framed;
    canvas_write(canvas, framed, column + framed, 0, STYLE_DIM, plug->state);
    canvas_spot(canvas, 0, 0, canvas->rows, column, spot_key("1"));
}

static void number_draw(struct canvas *canvas, const void *what)
{
    canvas_digits(canvas, 0, 0, STYLE_MOVES, what);
}

/* Blue, and nothing of a disk: amber would say "at risk", and give the answer away. */
static struct tank redis_tank(const struct look *look, const struct part *user)
{
    int64_t due = user ? look_number(look, user, "due") : 0;
    return (struct tank){.title = "Redis",
                         .fill = FILL_MOVES,
                         .amount = user ? look_number(look, user, "acked") : 0,
                         .most = 1 + due * (int64_t)(ORDERS_RUN_NS / SECOND_NS)};
}

void offer_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    const struct model *model = stage->model;
    const struct part *user = stage_user(stage, 0);
    uint32_t at = home_plug(model);
    bool large = canvas->large;
    struct tank customers = stage_user_tank(stage, 0);
    const struct tank redis = redis_tank(stage->looks[0], user);
    const struct wire wire = stage_user_wire(stage, 0);
    const struct phrase unit = {
        tr(stage->model->language, "orders have an OK", "건이 OK를 받았습니다"), STYLE_MOVES};
    const struct plug plug = {tr(stage->model->language, "PULL THE PLUG", "전원 뽑기"),
                              model->home.done[at] ? stage_say(stage, WORD_DONE) : "",
                              model->home.cursor == at};
    customers.title = tr(stage->model->language, "customers", "고객");
    enum { ALL, CUSTOMERS, WIRE, REDIS, APART, OFFER, NUMBER, UNIT, PLUG, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [CUSTOMERS] = {.columns = {15, 15 + 3 * large, 0}, .draw = tank_draw, .what = &customers},
        [WIRE] = {.columns = {7, 7 + 4 * large, 0}, .draw = wire_draw, .what = &wire},
        [REDIS] = {.columns = {20, 0, 1}, .draw = tank_draw, .what = &redis},
        [APART] = {.columns = {3, 0, 0}},
        [OFFER] = {.columns = {large ? 54 : 25, 0, 0}},
        [NUMBER] = {OFFER, .rows = {1, canvas_digits_rows(canvas), 0}, .draw = number_draw,
                    .what = stage_count(stage, user ? redis.amount : NOT_COUNTED)},
        [UNIT] = {OFFER, .rows = {1, 0, 1}, .draw = text_draw, .what = &unit},
        [PLUG] = {OFFER, .rows = {large ? FRAMED_ROWS : 1, 0, 0}, .draw = plug_draw, .what = &plug},
    };
    boxes_draw(boxes, BOXES, canvas);
}
