/* `view: slots`: the masters of a cluster share the keys.  One that is dead takes its part along;
 * by default the others then refuse, too. */
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"

#include <string.h>

#define MASTERS_MOST 5

struct node {
    const struct part *part;   /* that answers for these slots, or did */
    const struct part *before; /* whose place it took; NULL: nobody's */
    bool dead, alone;          /* alone: it has no replica that runs */
    bool refuses, hidden;
};

static bool leads(const struct look *look, const struct part *part)
{
    const struct figure *role = look_figure_of(look, part, "role");
    return role && role->known && strcmp(role->value.words, "master") == 0;
}

/* The first of each family, or who took over from it. */
static int nodes_of(const struct stage *stage, unsigned side, struct node nodes[MASTERS_MOST])
{
    const struct look *look = stage->looks[side];
    int count = 0;
    for (uint32_t i = 0; i < look->part_count && count < MASTERS_MOST; i++) {
        const struct part *first = &look->parts[i];
        struct node node = {.part = first, .alone = true};
        if (!part_keeps(first) || first->family != first->id)
            continue;
        for (uint32_t k = 0; k < look->part_count; k++) {
            const struct part *other = &look->parts[k];
            if (other == first || other->family != first->family || !other->up)
                continue;
            if (leads(look, other) && !first->up) {
                node.part = other;
                node.before = first;
            } else {
                node.alone = false;
            }
        }
        const struct figure *state = look_figure_of(look, node.part, "cluster_state");
        node.dead = stage_is_dead(stage, side, node.part);
        node.hidden = state && state->hidden;
        node.refuses = state && state->known && !state->hidden && state->value.number == 0;
        nodes[count++] = node;
    }
    return count;
}

/* What it does now, and what that is. */
static const char *node_words(struct stage *stage, unsigned side, const struct node *node,
                              enum fill *fill)
{
    const struct look *look = stage->looks[side];
    *fill = node->dead                                      ? FILL_GONE
            : node->refuses                                 ? FILL_OVER
            : node->alone && !node->before && !node->hidden ? FILL_WAITS
                                                            : FILL_SAFE;
    if (node->dead)
        return stage_print(stage, tr(stage->model->language, "dead for %s s", "%s초째 죽음"),
                           stage_seconds(stage, (int64_t)(look->now_ns - node->part->stopped_ns)));
    if (node->refuses)
        return tr(stage->model->language, "alive, refuses too", "살아 있지만 거절");
    if (node->before)
        return stage_print(stage,
                           tr(stage->model->language, "answers, %s is dead", "응답, %s는 죽음"),
                           node->before->name);
    return node->alone && !node->hidden
               ? tr(stage->model->language, "answers, no replica", "응답, 레플리카 없음")
               : tr(stage->model->language, "answers", "응답");
}

struct node_row {
    struct level level;
    struct phrase words;
    struct wire wire;
};

static void node_take(struct stage *stage, unsigned side, const struct node *node,
                      struct node_row *row)
{
    enum fill fill;
    const char *words = node_words(stage, side, node, &fill);
    *row = (struct node_row){
        .wire = stage_user_wire(stage, side),
        .words = {words, node->refuses ? STYLE_GONE : fill_style(fill)},
        .level = {
            .label = node->part->name, .label_columns = 2, .fill = fill, .amount = 1, .most = 1}};
    row->wire.fails = node->dead || node->refuses;
}

/* A bar for each node, and beside it what the node does; of one world also who asks. */
static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct node nodes[MASTERS_MOST];
    struct node_row rows[MASTERS_MOST];
    int count = nodes_of(stage, side, nodes), used = 3, width = 0;
    struct tank user = stage_user_tank(stage, side);
    bool whole = stage->sides == 1;
    for (int i = 0; i < count; i++) {
        node_take(stage, side, &nodes[i], &rows[i]);
        int words = canvas_width(rows[i].words.words);
        width = words > width ? words : width;
    }
    int high = count && canvas->rows >= 3 * count ? canvas->rows * 2 / (3 * count) : 1;
    struct box boxes[3 + 4 * MASTERS_MOST] = {
        {.across = true, .gap = whole},
        {.columns = {whole ? 14 : 0, whole ? 20 : 0, 0},
         .draw = whole ? tank_draw : NULL,
         .what = &user},
        {.gap = count ? (canvas->rows - high * count) / count : 0, .columns = {20, 0, 1}}};
    for (int i = 0; i < count; i++) {
        int row = used++;
        boxes[row] = (struct box){2, .across = true, .gap = 1, .rows = {high, 0, 0}};
        boxes[used++] =
            (struct box){row, .columns = {4, 10, 0}, .draw = wire_draw, .what = &rows[i].wire};
        boxes[used++] =
            (struct box){row, .columns = {5, 0, 1}, .draw = level_draw, .what = &rows[i].level};
        boxes[used++] =
            (struct box){row, .columns = {width, 0, 0}, .draw = text_draw, .what = &rows[i].words};
    }
    boxes_draw(boxes, used, canvas);
}

const struct picture picture_slots = {.name = "slots", .draw = draw};
