/* A world on the form of the live screen: its parts, why users suffer, its main number, what it
 * watches. */
#include <string.h>

#include "lab/app/twins.h"
#include "lab/screens/world/limits.h"
#include "lab/screens/world/screen.h"
#include "lab/screens/world/why.h"
#include "lab/app/view/compare.h"
#include "lab/app/view/cost.h"
#include "lab/app/view/curves.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/measure.h"
#include "lab/app/view/rows.h"
#include "lab/app/view/view.h"

#define EMPTY_MOST   8   /* machines that are shown without a part */
#define BESIDE_LEAST 44  /* columns of the number and its bar, beside the curves */
#define NARROW       100 /* columns */
#define STACKED_FROM 17  /* rows: the curves stand below the number */

struct world_seen {
    struct stage *stage;
    struct measure measure;
    struct limits limits;
    struct phrase why[WHY_MOST];
    int why_count;
    const struct part *empty[EMPTY_MOST];
    int empty_count;
};

/* --- the picture ------------------------------------------------------------------------------ */

static bool is_empty(const struct look *look, const struct part *machine)
{
    for (uint32_t i = 0; i < look->part_count; i++)
        if (look->parts[i].machine == machine->id && &look->parts[i] != machine)
            return false;
    return machine->kind == KIND_MACHINE;
}

/* The newest, where there are too many. */
static void empty_take(struct world_seen *seen, const struct look *look)
{
    for (uint32_t i = look->part_count; i-- > 0 && seen->empty_count < EMPTY_MOST;)
        if (is_empty(look, &look->parts[i]))
            seen->empty[seen->empty_count++] = &look->parts[i];
}

static void empty_draw(struct canvas *canvas, const void *what)
{
    const struct world_seen *seen = what;
    struct stage *stage = seen->stage;
    struct phrase names[EMPTY_MOST + 1] = {
        {tr(stage->model->language, "nothing runs on  ", "빈 서버  "), STYLE_DIM}};
    struct tank tanks[EMPTY_MOST];
    struct box boxes[1 + EMPTY_MOST] = {{.across = true, .gap = 2}};
    for (int i = 0; i < seen->empty_count; i++) {
        const struct part *machine = seen->empty[seen->empty_count - 1 - i];
        bool chosen = strcmp(machine->name, stage->model->selected) == 0;
        enum style style = !machine->up ? STYLE_GONE : chosen ? STYLE_ACTION : STYLE_DIM;
        const char *name = stage_print(stage, "%s%s", chosen ? ">" : "", machine->name);
        const char *state = machine->up ? tr(stage->model->language, "empty machine", "빈 서버")
                                        : tr(stage->model->language, "NO POWER", "전원 없음");
        const char *price = cost_machine_words(stage, 0, machine);
        if (price && machine->up)
            state =
                stage_print(stage, tr(stage->model->language, "empty, %s", "빈 서버 %s"), price);
        int width = canvas_width(name) + 6;
        width = width > canvas_width(state) + 4 ? width : canvas_width(state) + 4;
        names[i + 1] = (struct phrase){stage_print(stage, "%s  ", name), style};
        tanks[i] = (struct tank){.title = name, .frame = style, .lines = {{state, STYLE_DIM}}};
        boxes[i + 1] = (struct box){.rank = 1,
                                    .columns = {width > 17 ? width : 17, 0, 0},
                                    .draw = tank_draw,
                                    .what = &tanks[i]};
    }
    if (canvas->rows >= 3 && seen->empty_count * 23 <= canvas->columns)
        boxes_draw(boxes, 1 + seen->empty_count, canvas);
    else
        strip_draw(canvas, &(struct strip){.phrases = names, .count = 1 + seen->empty_count});
}

static void parts_box_draw(struct canvas *canvas, const void *what)
{
    const struct world_seen *seen = what;
    const struct phrase invitation = {
        tr(seen->stage->model->language,
           "Press a to add a part. Or type : and a command; `help add` lists the parts.",
           "a를 눌러 부품을 추가하세요. : 뒤에 명령을 입력해도 됩니다. 부품 목록은 `help "
           "add`에 있습니다."),
        STYLE_ACTION};
    if (look_has_process(seen->stage->looks[0]))
        parts_draw(seen->stage, 0, canvas, true);
    else
        text_draw(canvas, &invitation);
}

static int why_rows(const struct world_seen *seen, int at, int columns)
{
    return at < seen->why_count ? canvas_wrap(seen->why[at].words, columns, NULL, NULL) : 0;
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    const struct world_seen *seen = what;
    int parts = parts_rows(seen->stage), empty = seen->empty_count > 0;
    enum { ALL, PARTS, EMPTY, WHY, BOXES = WHY + WHY_MOST };
    struct box boxes[BOXES] = {
        [PARTS] = {.rows = {parts < 5 ? parts : 5, parts, 0}, .draw = parts_box_draw, .what = seen},
        [EMPTY] = {.rank = 2,
                   .rows = {empty, parts + 3 <= canvas->rows ? 3 * empty : 0, 0},
                   .draw = empty_draw,
                   .what = seen}};
    for (int i = 0; i < seen->why_count; i++)
        boxes[WHY + i] = (struct box){.rank = 1 + 2 * i,
                                      .rows = {why_rows(seen, i, canvas->columns), 0, 0},
                                      .draw = text_draw,
                                      .what = &seen->why[i]};
    boxes_draw(boxes, WHY + seen->why_count, canvas);
}

/* --- the answer ------------------------------------------------------------------------------- */

static void curves_box_draw(struct canvas *canvas, const void *what)
{
    curves_draw(((const struct world_seen *)what)->stage, 0, canvas);
}

/* The number above its bar; of a chosen server that all is well with, above its limits. */
static void number_draw(struct canvas *canvas, const void *what)
{
    const struct world_seen *seen = what;
    int limits = seen->limits.table.count, digits = canvas_digits_rows(canvas);
    enum { ALL, NUMBER, BAR, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = canvas->rows > digits + (limits ? limits : 3)},
        [NUMBER] = {.rows = {digits, 0, 0}, .draw = answer_draw, .what = &seen->measure.answer},
        [BAR] =
            limits
                ? (struct box){.rows = {1, limits, 0},
                               .draw = table_draw,
                               .what = &seen->limits.table}
                : (struct box){.rows = {1, 3, 0}, .draw = measure_bar_draw, .what = &seen->measure},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void answer_box_draw(struct canvas *canvas, const void *what)
{
    const struct world_seen *seen = what;
    bool curves = curves_count(seen->stage) > 0, stacked = canvas->rows >= STACKED_FROM;
    int half = canvas->columns / 2 > BESIDE_LEAST ? canvas->columns / 2 : BESIDE_LEAST;
    enum { ALL, NUMBER, CURVES, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = !stacked, .gap = stacked ? 1 : 3},
        [NUMBER] = {.rows = {0, canvas_digits_rows(canvas) + (seen->limits.table.count ? 5 : 4), 0},
                    .columns = {half, 0, !curves},
                    .draw = number_draw,
                    .what = seen},
        [CURVES] = {.rows = {CURVES_LEAST_ROWS, 0, 1},
                    .columns = {0, 0, curves},
                    .draw = curves_box_draw,
                    .what = seen},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- the log ---------------------------------------------------------------------------------- */

/* Below it the keys for which neither the actions nor the key line have room on a narrow screen. */
static void log_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = ((const struct world_seen *)what)->stage;
    const struct pair keys[] = {
        {{"x", STYLE_ACTION}, {tr(stage->model->language, "remove", "지우기"), STYLE_PLAIN}},
        {{"0", STYLE_ACTION}, {tr(stage->model->language, "undo", "취소"), STYLE_PLAIN}},
        {{"9", STYLE_ACTION}, {stage_say(stage, WORD_BEGIN), STYLE_PLAIN}}};
    struct pair rows[ROWS_MOST];
    struct pairs news, each[sizeof keys / sizeof *keys];
    rows_news(stage, rows, &news);
    enum { ALL, NEWS, KEYS, FIRST, BOXES = FIRST + sizeof keys / sizeof *keys };
    struct box boxes[BOXES] = {[NEWS] = {.rows = {1, 0, 1}, .draw = pairs_draw, .what = &news},
                               [KEYS] = {.across = true, .gap = 2, .rows = {1, 0, 0}}};
    for (int i = 0; i < BOXES - FIRST; i++) {
        each[i] = (struct pairs){&keys[i], 1, false};
        boxes[FIRST + i] =
            (struct box){KEYS, .rank = 1 + i, .columns = {pairs_width(&each[i]), 0, 0},
                         .draw = pairs_draw, .what = &each[i]};
    }
    boxes_draw(boxes, BOXES, canvas);
}

/* --- the whole -------------------------------------------------------------------------------- */

static void seen_take(struct world_seen *seen, struct stage *stage)
{
    const struct look *look = stage->looks[0];
    enum measure_kind kind = measure_choose(stage);
    *seen = (struct world_seen){.stage = stage};
    measure_take(stage, 0, kind, &seen->measure);
    limits_take(stage,
                kind < MEASURE_QUEUED || kind == MEASURE_OUTSIDE
                    ? look_part(look, stage->model->selected)
                    : NULL,
                &seen->limits);
    seen->why_count = why_take(stage, stage->model->columns - 2 * MARGIN, seen->why);
    empty_take(seen, look);
}

void view_world(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    static struct world_seen seen;
    struct pair rows[ROWS_MOST + 3]; /* with b, m and h */
    struct pairs actions;
    stage_take(&stage, model);
    if (!model->guide)
        cost_show(&stage);
    seen_take(&seen, &stage);
    rows_actions_all(&stage, rows, &actions);
    if (look_part(&model->look, model->selected))
        rows[actions.count++] =
            (struct pair){{"b", STYLE_ACTION},
                          {tr(stage.model->language, "more faults", "다른 장애"), STYLE_PLAIN}};
    if (look_user(&model->look) && !model->guide && !model->ports_open)
        rows[actions.count++] =
            (struct pair){{"m", STYLE_ACTION},
                          {tr(stage.model->language, "how much?", "한계 찾기"), STYLE_PLAIN}};
    if (look_user(&model->look) && !model->guide && look_part(&model->look, model->selected))
        rows[actions.count++] = (struct pair){
            {"h", STYLE_ACTION}, {tr(stage.model->language, "cures", "대책"), STYLE_PLAIN}};
    int digits = canvas_digits_rows(canvas), large = canvas->large;
    int rows_wanted = parts_rows(&stage) + (seen.empty_count ? 3 : 0) + 2;
    struct form form = {.title = compare_alone(&stage),
                        .question = seen.measure.question,
                        .picture = {picture_draw, &seen, {5, rows_wanted, 0}},
                        .answer = {answer_box_draw,
                                   &seen,
                                   {digits + 2,
                                    seen.limits.table.count && rows_wanted < 9
                                        ? digits + 4
                                        : (large ? canvas->rows / 4 - 1 : digits + 2),
                                    1}},
                        .actions = &actions};
    if (canvas->columns < NARROW && !model->guide && look_part(&model->look, model->selected))
        form.log = (struct form_box){.draw = log_draw, .what = &seen};
    if (!look_has_process(&model->look)) { /* there is nothing to measure */
        actions.count--;                   /* nor to compare */
        form.question = tr(stage.model->language, "Nothing is in this world yet.",
                           "이 세계에는 아직 아무것도 없습니다.");
        form.answer.draw = NULL;
    }
    form_draw(&stage, &form, canvas);
}
