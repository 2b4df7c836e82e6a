/* Boxes and wires of parts; the layout is lab/tui/graph's. */
#include "lab/tui/widgets/nodes_draw.h"

#include <stdio.h>
#include <string.h>

#define WORDS_BYTES 600
#define FRAME_CELLS 4  /* of a box, beside its name */
#define BOX_LEAST   10 /* columns that have room for a few words */
#define DETAIL      4  /* rows inside a box, at most */
#define DOTS_APART  3

struct drawing {
    const struct nodes *nodes;
    const struct map *map;
    struct canvas *canvas;
    bool unnamed; /* something dead has no room for its name */
};

int node_columns(const struct node *node)
{
    return canvas_width(node->name) + FRAME_CELLS;
}

int nodes_rows_wanted(const struct map_graph *graph)
{
    return map_rows_unfolded(graph, DETAIL);
}

static struct some some_of(const struct drawing *drawing, const struct map_item *item)
{
    return (struct some){drawing->nodes, &drawing->map->parts[item->first], item->count};
}

/* --- wires ------------------------------------------------------------------------------------ */

static void wire_cell(const struct drawing *drawing, int row, int column, unsigned cell)
{
    static const char *const joints[16] = {" ", "─", "─", "─", "│", "┘", "└", "┴",
                                           "│", "┐", "┌", "┬", "│", "┤", "├", "┼"};
    unsigned beat = drawing->nodes->beat % DOTS_APART, ways = cell & 15;
    bool flows = (cell & MAP_FLOWS) != 0;
    bool dot = flows && ways == (MAP_LEFT | MAP_RIGHT) &&
               ((unsigned)column + DOTS_APART - beat) % DOTS_APART == 0;
    const char *sign = cell & MAP_BROKEN           ? "x"
                       : cell & MAP_ARROW && flows ? ">"
                       : cell & MAP_ARROW          ? "─"
                       : dot                       ? "●"
                                                   : joints[ways];
    enum style style = cell & MAP_BROKEN                    ? STYLE_GONE
                       : dot || (flows && cell & MAP_ARROW) ? STYLE_MOVES
                                                            : STYLE_DIM;
    canvas_write(drawing->canvas, row, column, 0, style, sign);
}

static void wires_draw(const struct drawing *drawing)
{
    for (int row = 0; row < drawing->map->rows; row++)
        for (int column = 0; column < MAP_COLUMNS; column++)
            if (drawing->map->lines[row][column])
                wire_cell(drawing, row, column, drawing->map->lines[row][column]);
}

/* --- boxes ------------------------------------------------------------------------------------ */

/* Room for the words of a box. */
struct box_text {
    char title[WORDS_BYTES], lines[TANK_LINES][WORDS_BYTES];
};

/* One part: its state stands in the frame where it has room, else inside. */
static void one_take(const struct node *node, const struct map_item *item, struct box_text *words,
                     struct tank *tank)
{
    int inside = item->columns - 3, count = 0;
    bool above =
        node->state && canvas_width(node->name) + canvas_width(node->state) + 8 <= item->columns;
    *tank = (struct tank){.title = node->name,
                          .state = above ? node->state : NULL,
                          .frame = node->state ? STYLE_GONE : STYLE_PLAIN,
                          .fill = node->state ? FILL_GONE : node->fill,
                          .amount = node->state ? 1 : node->amount,
                          .most = node->state ? 1 : node->most};
    if (node->state && !above)
        tank->lines[count++] = (struct phrase){node->state, STYLE_GONE};
    for (int i = 0; i < NODE_SAYS && count < item->rows && !node->state; i++)
        if (node->says[i].words) {
            const char *fit =
                words_fit(node->says[i].words, inside, words->lines[count], WORDS_BYTES);
            tank->lines[count++] = (struct phrase){fit, node->says[i].style};
        }
}

/* Several: who of them is dead, else what one of them lacks, else that they are well. */
static bool many_take(const struct some *some, const struct map_item *item, struct box_text *words,
                      struct tank *tank)
{
    int dead = some_dead(some), inside = item->columns - 3;
    bool all = dead == some->count, named = true;
    const char *lack = some_lack(some);
    char said[WORDS_BYTES];
    if (!some_names(some, false, item->columns - FRAME_CELLS, words->title, WORDS_BYTES))
        snprintf(words->title, WORDS_BYTES, "%s", some_at(some, 0)->name);
    *tank = (struct tank){.title = words->title,
                          .frame = all    ? STYLE_GONE
                                   : dead ? STYLE_RISK
                                          : STYLE_PLAIN,
                          .fill = all    ? FILL_GONE
                                  : lack ? FILL_OVER
                                         : FILL_SAFE,
                          .amount = all ? 1 : some_well(some),
                          .most = some->nodes->unknown ? 0 : some->count};
    const char *well = some_at(some, 0)->several;
    for (int i = 0; i < some->count; i++)
        well = some_at(some, i)->several == well ? well : NULL;
    snprintf(said, sizeof said, well ? well : some->nodes->well, (unsigned)some->count);
    if (dead)
        named = some_dead_names(some, inside, words->lines[0], WORDS_BYTES);
    const char *fit = dead ? words->lines[0]
                           : words_fit(lack ? lack : said, inside, words->lines[0], WORDS_BYTES);
    tank->lines[0] = (struct phrase){fit, dead   ? STYLE_GONE
                                          : lack ? some_lack_style(some)
                                                 : STYLE_DIM};
    return named;
}

/* The frame that a box shares with the one above it: what is dead keeps its colour. */
static void divider_draw(const struct drawing *drawing, const struct map_item *item, bool red)
{
    struct canvas *canvas = drawing->canvas;
    enum style style = red ? STYLE_GONE : STYLE_PLAIN;
    for (int i = item->column; i < item->column + item->columns; i++) {
        struct cell *cell = &canvas->cells[item->row * canvas->columns + i];
        if (red && strcmp(cell->bytes, "─") == 0)
            cell->style = STYLE_GONE;
    }
    canvas_write(canvas, item->row, item->column, 0, style, "├");
    canvas_write(canvas, item->row, item->column + item->columns - 1, 0, style, "┤");
}

static void chosen_draw(const struct drawing *drawing, const struct map_item *item)
{
    const char *word = drawing->nodes->chosen;
    int bottom = item->row + item->rows + 1;
    canvas_write(drawing->canvas, item->row, item->column + 1, 0, STYLE_ACTION, ">");
    if (item->ends && canvas_width(word) + 6 <= item->columns)
        canvas_print(drawing->canvas, bottom, item->column + 2, 0, STYLE_ACTION, " %s ", word);
}

static void machine_draw(struct canvas *box, const struct node *node)
{
    int at = node->machine ? box->columns - canvas_width(node->machine) - 4 : 0;
    int priced_at = node->price ? at - canvas_width(node->price) - 1 : 0;
    if (priced_at > canvas_width(node->name) + FRAME_CELLS)
        canvas_print(box, 0, priced_at, 0, STYLE_DIM, " %s %s ", node->machine, node->price);
    else if (at > canvas_width(node->name) + FRAME_CELLS)
        canvas_print(box, 0, at, 0, STYLE_DIM, " %s ", node->machine);
}

/* Calls that jump over a column, or lead back, have no wire: "> hub" ends the last row of the box.
 */
static void far_calls_draw(const struct drawing *drawing, const struct some *some,
                           struct canvas *box, const struct tank *tank)
{
    const struct map_graph *graph = drawing->nodes->graph;
    uint16_t called[MAP_PARTS];
    bool seen[MAP_PARTS] = {false};
    struct some far = {drawing->nodes, called, 0};
    char names[WORDS_BYTES];
    int row = box->rows - 2;
    for (uint32_t i = 0; i < graph->call_count; i++)
        for (int k = 0; k < some->count && drawing->map->calls[i] == MAP_BY_WORDS; k++)
            if (graph->calls[i].from == some->parts[k] && !seen[graph->calls[i].to])
                seen[called[far.count++] = graph->calls[i].to] = true;
    const char *beside = row <= TANK_LINES ? tank->lines[row - 1].words : NULL;
    int room = box->columns - 6 - (beside ? canvas_width(beside) : 0);
    if (far.count && some_names(&far, false, room, names, sizeof names))
        canvas_print(box, row, box->columns - 4 - canvas_width(names), 0,
                     some_dead(&far) == far.count ? STYLE_GONE : STYLE_MOVES, " %s%s",
                     some_dead(&far) == far.count ? "x " : "> ", names);
}

static void box_draw(struct drawing *drawing, const struct map_item *item, bool red_above)
{
    struct some some = some_of(drawing, item);
    struct box_text words;
    struct tank tank;
    struct canvas box;
    bool marked = false;
    for (int i = 0; i < some.count; i++)
        marked = marked || some_at(&some, i)->marked;
    if (some.count == 1)
        one_take(some_at(&some, 0), item, &words, &tank);
    else if (!many_take(&some, item, &words, &tank))
        drawing->unnamed = true;
    int said = 0;
    while (said < TANK_LINES && tank.lines[said].words)
        said++;
    if (said >= item->rows) /* the words take all the room */
        tank.most = 0;
    if (!canvas_init(&box, item->rows + 2, item->columns))
        return;
    box.ascii = drawing->canvas->ascii;
    tank_draw(&box, &tank);
    if (some.count == 1 && some_at(&some, 0)->state && !tank.state) {
        int after = canvas_width(some_at(&some, 0)->state) + 3; /* the state stands inside */
        fill_row(&box, 1, after, item->columns - 2 - after, item->columns, FILL_GONE);
    }
    far_calls_draw(drawing, &some, &box, &tank);
    if (some.count == 1 && !tank.state)
        machine_draw(&box, some_at(&some, 0));
    canvas_paste(drawing->canvas, item->row, item->column, &box);
    canvas_release(&box);
    if (item->shape == MAP_NEXT)
        divider_draw(drawing, item, red_above || tank.frame == STYLE_GONE);
    if (marked)
        chosen_draw(drawing, item);
    canvas_spot(drawing->canvas, item->row, item->column, item->rows + 2, item->columns,
                spot_part(some_at(&some, 0)->name));
}

/* --- rows of words ---------------------------------------------------------------------------- */

static bool calls(const struct map_graph *graph, uint16_t from, uint16_t to)
{
    for (uint32_t i = 0; i < graph->call_count; i++)
        if (graph->calls[i].from == from && graph->calls[i].to == to)
            return true;
    return false;
}

/* How many stand beside each other from the first on: none of them calls the next. */
static int beside(const struct some *some)
{
    int count = 1;
    while (count < some->count &&
           !calls(some->nodes->graph, some->parts[count - 1], some->parts[count]) &&
           !calls(some->nodes->graph, some->parts[0], some->parts[count]))
        count++;
    return count;
}

/* "buyers ─> pay ─> book-1, book-2   4 all well", as long as they are. */
static void lane_draw(struct drawing *drawing, const struct map_item *item)
{
    struct some some = some_of(drawing, item), left = some;
    int column = 0, end = item->columns;
    char names[WORDS_BYTES], words[WORDS_BYTES];
    if (some_well(&some) < some.count) {
        drawing->unnamed = !some_draw(drawing->canvas, item->row, &some) || drawing->unnamed;
        return;
    }
    snprintf(words, sizeof words, drawing->nodes->well, (unsigned)some.count);
    while (left.count > 0) {
        struct some group = {left.nodes, left.parts, beside(&left)};
        int room = end - column - canvas_width(words) - 3;
        if (!some_names(&group, false, room, names, sizeof names))
            break;
        column = canvas_write(drawing->canvas, item->row, column, end, STYLE_STRONG, names);
        left.parts += group.count;
        left.count -= group.count;
        column = canvas_write(drawing->canvas, item->row, column, end, STYLE_DIM,
                              left.count ? " ─> " : "   ");
    }
    canvas_write(drawing->canvas, item->row, column, end, STYLE_DIM, words);
}

static bool is_alike(const struct node *a, const struct node *b)
{
    const char *one = a->state ? a->state : a->says[0].words;
    const char *other = b->state ? b->state : b->says[0].words;
    return !a->state == !b->state && strcmp(a->kind, b->kind) == 0 && one && other &&
           strcmp(one, other) == 0;
}

/* Those that say the same, with their kind where their names do not tell it; the column after them.
 * -1: they have no room. */
static int alike_draw(struct canvas *canvas, int row, int column, const struct some *some,
                      const char *kind_before)
{
    const struct node *first = some_at(some, 0);
    const char *said = first->state ? first->state : first->says[0].words;
    char names[WORDS_BYTES], words[WORDS_BYTES];
    if (strcmp(first->kind, kind_before) != 0 &&
        strncmp(first->name, first->kind, strlen(first->kind)) != 0)
        column = canvas_write(canvas, row, column, 0, STYLE_DIM, first->kind) + 1;
    for (int i = 0; i < some->count; i++)
        if (some_at(some, i)->marked)
            column = canvas_write(canvas, row, column, 0, STYLE_ACTION, ">");
    if (!some_names(some, first->state != NULL, canvas->columns - column, names, sizeof names))
        return -1;
    column =
        canvas_write(canvas, row, column, 0, first->state ? STYLE_GONE : STYLE_STRONG, names) + 1;
    said = words_fit(said ? said : "", canvas->columns - column, words, sizeof words);
    enum style style = first->says[0].style == STYLE_RISK ? STYLE_RISK : STYLE_DIM;
    return canvas_write(canvas, row, column, 0, first->state ? STYLE_GONE : style, said) + 3;
}

/* "sentinel s1..3 master cache   monitor prom 0 firing" */
static void referees_draw(struct drawing *drawing, const struct map_item *item)
{
    struct some left = some_of(drawing, item);
    const char *kind = "";
    for (int column = 0; left.count > 0 && column >= 0;) {
        struct some alike = {left.nodes, left.parts, 1};
        while (alike.count < left.count && is_alike(some_at(&left, 0), some_at(&left, alike.count)))
            alike.count++;
        column = alike_draw(drawing->canvas, item->row, column, &alike, kind);
        kind = some_at(&alike, 0)->kind;
        if (column < 0)
            break;
        left.parts += alike.count;
        left.count -= alike.count;
    }
    drawing->unnamed = drawing->unnamed || some_dead(&left) > 0;
}

/* --- the whole -------------------------------------------------------------------------------- */

/* What has no place in the layout stands in its last row: who is dead, how many are well. */
static void left_out_draw(struct drawing *drawing)
{
    const struct map *map = drawing->map;
    bool placed[MAP_PARTS] = {false};
    uint16_t left[MAP_PARTS];
    struct some some = {drawing->nodes, left, 0};
    for (uint32_t i = 0; i < map->item_count; i++)
        for (int k = 0; k < map->items[i].count; k++)
            placed[map->parts[map->items[i].first + k]] = true;
    for (uint32_t i = 0; i < drawing->nodes->graph->part_count; i++)
        if (!placed[i])
            left[some.count++] = (uint16_t)i;
    if (some.count)
        drawing->unnamed = !some_draw(drawing->canvas, map->rows - 1, &some) || drawing->unnamed;
}

/* Boxes too narrow for words, while each part could have a row. */
static bool is_cramped(const struct drawing *drawing)
{
    const struct map *map = drawing->map;
    bool narrow = false;
    for (uint32_t i = 0; i < map->item_count; i++)
        narrow = narrow || map->items[i].columns < BOX_LEAST;
    return narrow && (int)drawing->nodes->graph->part_count <= drawing->canvas->rows;
}

static bool boxes_form(struct canvas *canvas, const struct nodes *nodes)
{
    static struct map map; /* large, and drawing is one at a time */
    struct drawing drawing = {nodes, &map, canvas, false};
    const struct map_area area = {
        .rows = canvas->rows, .columns = canvas->columns, .detail = DETAIL};
    map_lay(&map, nodes->graph, &area);
    if (map.narrow || map.rows > canvas->rows || is_cramped(&drawing))
        return false;
    wires_draw(&drawing);
    for (uint32_t i = 0; i < map.item_count; i++) {
        const struct map_item *item = &map.items[i];
        struct some above = i ? some_of(&drawing, item - 1) : (struct some){0};
        if (item->shape == MAP_LANE)
            lane_draw(&drawing, item);
        else if (item->shape == MAP_REFEREES)
            referees_draw(&drawing, item);
        else
            box_draw(&drawing, item, item->shape == MAP_NEXT && some_dead(&above) == above.count);
    }
    left_out_draw(&drawing);
    return !drawing.unnamed;
}

void nodes_draw(struct canvas *canvas, const void *what)
{
    const struct nodes *nodes = what;
    if (boxes_form(canvas, nodes))
        return;
    canvas_clear(canvas);
    nodes_rows(canvas, nodes);
}
