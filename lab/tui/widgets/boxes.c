/* Shares out the cells of a screen: first what each box needs, from the inside out; then what it
 * gets. */
#include "lab/tui/widgets/boxes.h"

enum { ROWS, COLUMNS, WAYS };

struct need {
    int least[WAYS], wish[WAYS];
    bool holds; /* other boxes */
};

static int larger(int a, int b)
{
    return a > b ? a : b;
}

static const struct share *share_of(const struct box *box, int way)
{
    return way == COLUMNS ? &box->columns : &box->rows;
}

/* Adds what a box needs to what the one around it needs. */
static void need_add(struct need *around, const struct box *outer, const struct need *need,
                     bool always)
{
    int gap = around->holds ? outer->gap : 0;
    for (int way = 0; way < WAYS; way++) {
        int least = always ? need->least[way] : 0;
        if (outer->across == (way == COLUMNS)) {
            around->least[way] += least + (always ? gap : 0);
            around->wish[way] += need->wish[way] + gap;
        } else {
            around->least[way] = larger(around->least[way], least);
            around->wish[way] = larger(around->wish[way], need->wish[way]);
        }
    }
    around->holds = true;
}

static void measure(const struct box *boxes, int count, struct need *needs)
{
    for (int i = count - 1; i >= 0; i--) {
        struct need *need = &needs[i];
        for (int way = 0; way < WAYS; way++) {
            const struct share *share = share_of(&boxes[i], way);
            need->least[way] = larger(need->least[way], share->least);
            need->wish[way] = larger(larger(need->wish[way], share->wish), need->least[way]);
        }
        if (i > 0)
            need_add(&needs[boxes[i].in], &boxes[boxes[i].in], need, boxes[i].rank == 0);
    }
}

/* The boxes in one: which have room, what is left for them, and the sum of their weights. */
struct sharing {
    const struct box *boxes;
    const struct need *needs;
    struct area *areas;
    int count, in, way, rest, weights;
    bool there[BOXES_MOST];
};

static bool has_room(const struct sharing *sharing, int i)
{
    const struct need *need = &sharing->needs[i];
    int across = sharing->areas[sharing->in].size[!sharing->way];
    return need->least[sharing->way] + sharing->boxes[sharing->in].gap <= sharing->rest &&
           need->least[!sharing->way] <= across;
}

/* Each gets its least, by rank. */
static void give_least(struct sharing *sharing)
{
    int way = sharing->way, gap = sharing->boxes[sharing->in].gap;
    for (int rank = 0; rank < BOXES_MOST; rank++)
        for (int i = sharing->in + 1; i < sharing->count; i++) {
            if (sharing->boxes[i].in != sharing->in || sharing->boxes[i].rank != rank ||
                (rank > 0 && !has_room(sharing, i)))
                continue;
            int least = sharing->needs[i].least[way], room = larger(sharing->rest - gap, 0);
            struct area *area = &sharing->areas[i];
            area->size[way] = least < room ? least : room;
            area->size[!way] = sharing->areas[sharing->in].size[!way];
            sharing->rest -= area->size[way] + gap;
            sharing->weights += share_of(&sharing->boxes[i], way)->weight;
            sharing->there[i] = true;
        }
}

/* Then what it wishes, a cell to each in turn. */
static void give_wishes(struct sharing *sharing)
{
    int way = sharing->way;
    for (bool grows = true; grows && sharing->rest > 0;) {
        grows = false;
        for (int i = sharing->in + 1; i < sharing->count && sharing->rest > 0; i++) {
            if (!sharing->there[i] || sharing->areas[i].size[way] >= sharing->needs[i].wish[way])
                continue;
            sharing->areas[i].size[way]++;
            sharing->rest--;
            grows = true;
        }
    }
}

/* Then the rest by weight; and each its place. */
static void give_rest(struct sharing *sharing)
{
    int way = sharing->way, at = sharing->areas[sharing->in].at[way];
    for (int i = sharing->in + 1; i < sharing->count; i++) {
        if (!sharing->there[i])
            continue;
        struct area *area = &sharing->areas[i];
        int weight = share_of(&sharing->boxes[i], way)->weight;
        int more = weight && sharing->rest > 0 ? sharing->rest * weight / sharing->weights : 0;
        area->size[way] += more;
        sharing->rest -= more;
        sharing->weights -= weight;
        area->at[way] = at;
        area->at[!way] = sharing->areas[sharing->in].at[!way];
        at += area->size[way] + sharing->boxes[sharing->in].gap;
    }
}

void boxes_lay(const struct box *boxes, int count, int rows, int columns, struct area *areas)
{
    struct need needs[BOXES_MOST] = {0};
    measure(boxes, count, needs);
    for (int i = 0; i < count; i++)
        areas[i] = (struct area){0};
    areas[0].size[ROWS] = rows;
    areas[0].size[COLUMNS] = columns;
    for (int i = 0; i < count; i++) {
        int way = boxes[i].across ? COLUMNS : ROWS;
        if (!needs[i].holds || areas[i].size[ROWS] < 1 || areas[i].size[COLUMNS] < 1)
            continue;
        /* One gap more than there are boxes in it: each takes its own. */
        struct sharing sharing = {
            boxes, needs, areas, count, i, way, areas[i].size[way] + boxes[i].gap, 0, {false}};
        give_least(&sharing);
        give_wishes(&sharing);
        give_rest(&sharing);
    }
}

void boxes_draw(const struct box *boxes, int count, struct canvas *canvas)
{
    struct area areas[BOXES_MOST];
    boxes_lay(boxes, count, canvas->rows, canvas->columns, areas);
    for (int i = 0; i < count; i++) {
        struct canvas part;
        if (!boxes[i].draw || areas[i].size[ROWS] < 1 || areas[i].size[COLUMNS] < 1 ||
            !canvas_init(&part, areas[i].size[ROWS], areas[i].size[COLUMNS]))
            continue;
        part.ascii = canvas->ascii;
        part.large = canvas->large;
        boxes[i].draw(&part, boxes[i].what);
        canvas_paste(canvas, areas[i].at[ROWS], areas[i].at[COLUMNS], &part);
        canvas->scroll_most += part.scroll_most; /* one box of a screen scrolls */
        canvas_release(&part);
    }
}
