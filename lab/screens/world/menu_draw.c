/* A menu below the picture: its rows, and the commands of the one at the cursor. */
#include "lab/screens/world/menu.h"

#include <string.h>

#include "lab/tui/widgets/table.h"
#include "lab/app/view/cost.h"
#include "lab/app/view/form.h"
#include "lab/app/view/measure.h"

#define COMMANDS_MOST 40
#define HALVES_FROM   8 /* rows */

struct seen {
    struct pair rows[MENU_ROWS], lines[COMMANDS_MOST];
    struct list list;
    struct pairs commands;
    struct phrase about; /* of the row at the cursor, where the row has no room for it */
    struct stage *stage;
    const struct menu *menu;
};

static void commands_take(struct seen *seen, const struct plan *plan)
{
    char line[COMMAND_BYTES];
    seen->commands = (struct pairs){.rows = seen->lines};
    for (size_t at = 0; seen->commands.count < COMMANDS_MOST && plan_next(plan, &at, line);)
        seen->lines[seen->commands.count++] = (struct pair){
            {":", STYLE_DIM}, {stage_print(seen->stage, "%.300s", line), STYLE_PLAIN}};
}

/* The last row counts the commands that have no room. */
static void commands_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    struct pair lines[COMMANDS_MOST];
    int count = seen->commands.count, rows = canvas->rows;
    memcpy(lines, seen->lines, sizeof lines);
    if (count > rows && rows > 1)
        lines[rows - 1].second = (struct phrase){
            stage_print(seen->stage,
                        tr(seen->stage->model->language, "and %d more", "명령 %d개 더"),
                        count - rows + 1),
            STYLE_DIM};
    pairs_draw(canvas, &(struct pairs){lines, count < rows ? count : rows, false});
}

static void seen_take(struct seen *seen, struct stage *stage, const struct menu *menu, int columns)
{
    enum language language = stage->model->language;
    int width = 0, longest = 0;
    *seen = (struct seen){
        .stage = stage, .menu = menu, .list = {seen->rows, (int)menu->count, (int)menu->cursor}};
    for (uint32_t i = 0; i < menu->count; i++) {
        const struct menu_row *row = &menu->rows[i];
        if (canvas_width(row->words[language]) > width)
            width = canvas_width(row->words[language]);
        if (!row->cannot && canvas_width(row->about[language]) > longest)
            longest = canvas_width(row->about[language]);
    }
    for (uint32_t i = 0; i < menu->count; i++) {
        const struct menu_row *row = &menu->rows[i];
        const char *about =
            row->marked ? tr(stage->model->language, "now", "지금 값") : row->about[language];
        bool fits = width + 7 + (row->cannot ? canvas_width(about) : longest) <= columns;
        seen->rows[i] = (struct pair){{stage_print(stage, "%c  %s", row->key, row->words[language]),
                                       row->cannot ? STYLE_DIM : STYLE_STRONG},
                                      {fits ? about : "", row->cannot ? STYLE_DIM : STYLE_PLAIN}};
        if (!fits && i == menu->cursor)
            seen->about = (struct phrase){about, STYLE_PLAIN};
    }
    commands_take(seen, &menu->plan);
}

/* A list that is longer than its box, in two columns: no row is out of sight. */
static void halves_draw(struct canvas *canvas, const struct seen *seen)
{
    const struct menu *menu = seen->menu;
    struct table_row rows[MENU_ROWS];
    int count = seen->list.count, half = (count + 1) / 2;
    for (int i = 0; i < count; i++) {
        bool chosen = i == seen->list.chosen;
        rows[i] =
            (struct table_row){{{chosen ? ">" : " ", .style = STYLE_ACTION},
                                {seen->rows[i].first.words,
                                 .style = chosen ? STYLE_SELECTED : seen->rows[i].first.style}},
                               spot_row(i - seen->list.chosen)};
    }
    const struct table left = {.rows = rows, .count = half, .tight = true};
    const struct table right = {.rows = rows + half, .count = count - half, .tight = true};
    const struct phrase about = {menu->rows[menu->cursor].about[seen->stage->model->language],
                                 STYLE_PLAIN};
    enum { ALL, LIST, LEFT, RIGHT, ABOUT, COMMANDS, BOXES };
    const struct box boxes[BOXES] = {
        [LIST] = {.across = true, .rows = {half, 0, 0}},
        [LEFT] = {LIST, .columns = {0, 0, 1}, .draw = table_draw, .what = &left},
        [RIGHT] = {LIST, .columns = {0, 0, 1}, .draw = table_draw, .what = &right},
        [ABOUT] = {.rows = {canvas_wrap(about.words, canvas->columns, NULL, NULL), 0, 0},
                   .draw = text_draw,
                   .what = &about},
        [COMMANDS] = {.rows = {0, 0, 1}, .draw = commands_draw, .what = seen},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void list_box_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    if (seen->list.count > HALVES_FROM && seen->list.count + 3 > canvas->rows) {
        halves_draw(canvas, seen);
        return;
    }
    int about = seen->about.words ? canvas_wrap(seen->about.words, canvas->columns, NULL, NULL) : 0;
    enum { ALL, LIST, MORE, ABOUT, COMMANDS, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = canvas->rows > seen->list.count + 3},
        [LIST] = {.rows = {3, seen->list.count, 0}, .draw = list_draw, .what = &seen->list},
        [MORE] = {.rows = {about + (seen->commands.count ? 3 : 0), 0, 1}},
        [ABOUT] = {MORE, .rows = {about, 0, 0}, .draw = text_draw, .what = &seen->about},
        [COMMANDS] = {MORE, .rows = {0, 0, 1}, .draw = commands_draw, .what = seen},
    };
    boxes_draw(boxes, BOXES, canvas);
}

void menu_draw(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    static struct seen seen;
    const struct menu *menu = model->building.menu;
    stage_take(&stage, model);
    if (menu->priced && !model->guide)
        cost_show(&stage);
    measure_choose(&stage); /* LOST counts what it counts on the screen below */
    seen_take(&seen, &stage, menu, canvas->columns - 2);
    int wanted = (int)menu->count + 4, most = canvas->rows / 2; /* the picture keeps the rest */
    struct form form = {
        .title = menu->title[model->language],
        .question = menu->question[model->language],
        .picture = {.rows = {5, parts_rows(&stage), 0}},
        .answer = {list_box_draw, &seen, {wanted < most ? wanted : most, wanted + 3, 1}},
        .bare = true,
        .leads = true};
    static const struct phrase nothing;
    if (model->look.part_count == 0)
        form.picture = (struct form_box){text_draw, &nothing, {0, 1, 0}};
    form_draw(&stage, &form, canvas);
}
