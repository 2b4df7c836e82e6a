/* Parts where boxes have no room: a row each.  With more parts than rows some share one: first
 * those that are well. */
#include "lab/tui/widgets/nodes_draw.h"

#include <stdio.h>
#include <string.h>

#define WORDS_BYTES 600
#define LABEL_MOST  16

struct rows {
    const struct nodes *nodes;
    uint16_t order[MAP_PARTS];
    int first[MAP_PARTS + 1], count; /* each row's first place in the order; the last row's end */
};

static struct some some_of(const struct rows *rows, int row, int count)
{
    return (struct some){rows->nodes, &rows->order[rows->first[row]],
                         rows->first[row + count] - rows->first[row]};
}

/* What is alike stands together, the worst first. */
enum standing { DEAD, LACKS, WELL, STANDINGS };

static enum standing standing_of(const struct nodes *nodes, uint16_t part)
{
    const struct some one = {nodes, &part, 1};
    return some_dead(&one) ? DEAD : some_lack(&one) ? LACKS : WELL;
}

static void rows_sort(struct rows *rows)
{
    uint16_t sorted[MAP_PARTS];
    int count = 0;
    for (int standing = DEAD; standing < STANDINGS; standing++)
        for (int i = 0; i < rows->count; i++)
            if ((int)standing_of(rows->nodes, rows->order[i]) == standing)
                sorted[count++] = rows->order[i];
    memcpy(rows->order, sorted, (size_t)count * sizeof *sorted);
}

/* What is lost when two rows become one. */
static int cost_of(const struct rows *rows, int row, int columns)
{
    static const int costs[] = {[DEAD] = 100000, [LACKS] = 10000, [WELL] = 1};
    struct some both = some_of(rows, row, 2);
    enum standing first = standing_of(rows->nodes, both.parts[0]);
    enum standing last = standing_of(rows->nodes, both.parts[both.count - 1]);
    const char *lack = some_lack(&both);
    char names[WORDS_BYTES];
    int cost = costs[first] + both.count;
    if (first != last)
        return 100 * costs[first];
    if (first == LACKS && strcmp(lack, some_at(&both, both.count - 1)->says[0].words) == 0)
        cost /= 10;
    for (int i = 0; i < both.count && first == WELL; i++)
        cost += some_at(&both, i)->marked ? 1000 : 0;
    return some_names(&both, true, columns - 2, names, sizeof names) ? cost : 100 * cost;
}

static void rows_join(struct rows *rows, int columns)
{
    int best = 0;
    for (int i = 1; i + 1 < rows->count; i++)
        if (cost_of(rows, i, columns) < cost_of(rows, best, columns))
            best = i;
    memmove(&rows->first[best + 1], &rows->first[best + 2],
            (size_t)(rows->count - best - 1) * sizeof *rows->first);
    rows->count--;
}

/* --- drawing ---------------------------------------------------------------------------------- */

static int label_columns(const struct rows *rows)
{
    int widest = 0;
    for (int i = 0; i < rows->count; i++) {
        struct some some = some_of(rows, i, 1);
        int width = some.count == 1 ? canvas_width(some_at(&some, 0)->name) : 0;
        widest = width > widest ? width : widest;
    }
    return widest < LABEL_MOST ? widest : LABEL_MOST;
}

/* Its name and what it says; the column after that. */
static int one_draw(struct canvas *canvas, int row, const struct node *node, int label)
{
    char words[WORDS_BYTES];
    const char *says = node->state ? node->state : node->says[0].words ? node->says[0].words : "";
    int width = canvas_width(node->name), first = 1 + (width > label ? width : label) + 1;
    int room = canvas->columns - first;
    enum style style = node->state ? STYLE_GONE : STYLE_STRONG;
    if (node->marked)
        canvas_write(canvas, row, 0, 0, STYLE_ACTION, ">");
    canvas_write(canvas, row, 1, 0, style, node->name);
    says = words_fit(says, room, words, sizeof words);
    int after =
        canvas_write(canvas, row, first, 0, node->state ? STYLE_GONE : node->says[0].style, says) +
        1;
    int cells = canvas->columns - after;
    if (node->state)
        fill_row(canvas, row, after, cells, cells, FILL_GONE);
    return node->state ? canvas->columns : after;
}

/* "─> web-1, web-2": whom it calls, in the right half of its row. */
static void calls_draw(struct canvas *canvas, int row, int free, const struct some *one)
{
    const struct map_graph *graph = one->nodes->graph;
    uint16_t called[MAP_PARTS];
    struct some some = {one->nodes, called, 0};
    char names[WORDS_BYTES];
    int column = free >= canvas->columns / 2 ? free + 1 : canvas->columns / 2;
    for (uint32_t i = 0; i < graph->call_count && some.count < (int)MAP_PARTS; i++)
        if (graph->calls[i].from == one->parts[0])
            called[some.count++] = graph->calls[i].to;
    if (some.count && some_names(&some, false, canvas->columns - column - 3, names, sizeof names))
        canvas_print(canvas, row, column, 0, STYLE_DIM, "─> %s", names);
}

void nodes_rows(struct canvas *canvas, const struct nodes *nodes)
{
    static struct rows rows; /* large, and drawing is one at a time */
    rows.nodes = nodes;
    rows.count = (int)map_order(nodes->graph, rows.order);
    for (int i = 0; i <= rows.count; i++)
        rows.first[i] = i;
    if (rows.count > canvas->rows)
        rows_sort(&rows);
    while (rows.count > canvas->rows && rows.count > 1)
        rows_join(&rows, canvas->columns);
    int label = label_columns(&rows);
    for (int i = 0; i < rows.count; i++) {
        struct some some = some_of(&rows, i, 1);
        if (some.count == 1)
            calls_draw(canvas, i, one_draw(canvas, i, some_at(&some, 0), label), &some);
        else
            some_draw(canvas, i, &some);
        canvas_spot(canvas, i, 0, 1, canvas->columns, spot_part(some_at(&some, 0)->name));
    }
}
