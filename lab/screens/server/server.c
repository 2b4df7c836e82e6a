/* A server: the walls that could be hit, what its threads do now, its heap, what goes through it.
 */
#include "lab/screens/server/seen.h"
#include "lab/screens/server/screen.h"
#include "lab/screens/server/words.h"

#define ROOMY_ROWS 36
#define LANE_CELLS 50 /* so that people can count them */
#define LANE_ROWS  4

/* A column for each step, and below the axis the pauses of the collector. */
static void traffic_draw(struct canvas *canvas, const void *what)
{
    const struct server_seen *seen = what;
    const struct traffic *traffic = &seen->traffic;
    int count = traffic->count < canvas->columns ? traffic->count : canvas->columns;
    int first = traffic->count - count;
    struct curve curve = {traffic->out + first, count, canvas->columns, .fill = FILL_MOVES};
    struct strip head = {0}, pauses = {0};
    for (int i = first; i < traffic->count; i++) {
        curve.top = traffic->out[i] > curve.top ? traffic->out[i] : curve.top;
        inside_add(&pauses, traffic->gc[i].style, traffic->gc[i].words);
    }
    inside_add(&head, STYLE_STRONG, stage_say(seen->stage, WORD_TRAFFIC_HEADING));
    inside_add(&head, STYLE_DIM, inside_print("  <= %s/s", stage_count(seen->stage, curve.top)));
    const struct box boxes[] = {{0},
                                {.rows = {1, 0, 0}, .draw = strip_draw, .what = &head},
                                {.rows = {2, 0, 1}, .draw = curve_draw, .what = &curve},
                                {.rows = {1, 0, 0}, .draw = strip_draw, .what = &pauses}};
    boxes_draw(boxes, count ? 4 : 1, canvas);
}

static void flow_draw(struct canvas *canvas, const void *what)
{
    const struct server_seen *seen = what;
    const struct box boxes[] = {
        {.across = true, .gap = 2},
        {.columns = {canvas->columns < 76 ? 10 : LANE_CELLS, LANE_CELLS, 0},
         .draw = strip_draw,
         .what = &seen->lanes},
        {.columns = {20, 24, 0}, .draw = table_draw, .what = &seen->rates},
        {.rank = 1, .columns = {34, 0, 1}, .draw = traffic_draw, .what = seen}};
    boxes_draw(boxes, 4, canvas);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    const struct server_seen *seen = what;
    int rows = seen->rates.count ? LANE_ROWS : 0;
    const struct section sections[] = {
        section_of_table(&seen->head, &seen->walls, 6),
        {&seen->lanes_head,
         flow_draw,
         seen,
         {rows ? rows - 1 : 0, canvas->large ? 2 * rows : rows, 0},
         1},
    };
    sections_draw(sections, sizeof sections / sizeof *sections, canvas);
}

void view_server(const struct model *model, struct canvas *canvas)
{
    static struct server_seen seen;
    server_look(model, canvas->rows >= ROOMY_ROWS, &seen);
    inside_draw(seen.stage,
                (struct form){.picture = {picture_draw, &seen, {12, 0, 1}},
                              .answer = inside_answer(&seen.felt, canvas)},
                canvas);
}
