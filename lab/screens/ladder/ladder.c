/*
 * The ladder: every packet of a conversation a row, with its number and the time at which it was
 * sent; two variants side by side.
 */
#include "lab/screens/ladder/seen.h"
#include "lab/app/view/draw.h"
#include "lab/screens/ladder/screen.h"

/* As far as it came, but at least as long as its words. */
static void draw_packet(struct canvas *canvas, const struct rung *rung)
{
    int cells = canvas->columns - 2, lead = rung->lost ? 1 : 2;
    int width = canvas_width(rung->words.words), gone = cells * rung->thousandths / 1000;
    gone = gone < lead + width + 1 ? lead + width + 1 : gone;
    gone = gone < cells ? gone : cells;
    int first = rung->right ? 1 : 1 + cells - gone, end = first + gone;
    int name = rung->right ? first + lead : end - lead - width;
    for (int at = first; at < end; at++)
        canvas_write(canvas, 0, at, 0, rung->words.style, "─");
    canvas_write(canvas, 0, name > first ? name : first + 1, end - 1, rung->words.style,
                 rung->words.words);
    canvas_write(canvas, 0, rung->right ? end - 1 : first, 0, rung->words.style,
                 rung->lost    ? "x"
                 : rung->right ? ">"
                               : "<");
    if (rung->again && canvas_width(rung->again) < cells - gone)
        canvas_write(canvas, 0, rung->right ? end + 1 : 1, 0, STYLE_STRONG, rung->again);
}

void rung_draw(struct canvas *canvas, const void *what)
{
    const struct rung *rung = what;
    int last = canvas->columns - 1;
    if (rung->other.words) {
        int after = canvas_write(canvas, 0, 0, 0, rung->words.style, rung->words.words) + 1;
        int column = canvas->columns - canvas_width(rung->other.words);
        canvas_write(canvas, 0, column > after ? column : after, 0, rung->other.style,
                     rung->other.words);
        return;
    }
    canvas_write(canvas, 0, 0, 0, STYLE_PLAIN, "│");
    canvas_write(canvas, 0, last, 0, STYLE_PLAIN, "│");
    if (!rung->packet)
        canvas_write(canvas, 0, 0, last, rung->words.style, rung->words.words);
    else if (last > 2)
        draw_packet(canvas, rung);
}

static void side_draw(struct canvas *canvas, const void *what)
{
    const struct ladder_shown *side = what;
    const struct section sections[] = {
        section_of_table(&side->head, &side->rows, 4),
        section_of_strip(&side->waits, 1),
    };
    sections_draw(sections, 2, canvas);
}

/* Of one side and the packet that is chosen, or of two sides. */
static void across(struct canvas *canvas, struct box one, struct box other)
{
    const struct box boxes[] = {{.across = true, .gap = 2}, one, other};
    boxes_draw(boxes, other.draw ? 3 : 2, canvas);
}

static void sides_draw(struct canvas *canvas, const void *what)
{
    const struct ladder_seen *seen = what;
    const struct box packet = {
        .rank = 1, .columns = {46, 0, 1}, .draw = text_draw, .what = &seen->packet};
    struct box one = {.columns = {1, 0, 1}, .draw = side_draw, .what = &seen->sides[0]},
               other = one;
    other.what = &seen->sides[1];
    if (seen->count == 1)
        one.columns = (struct share){canvas->columns < 80 ? canvas->columns : 80, 0, 0};
    across(canvas, one, seen->count == 1 ? packet : other);
}

static void answers_draw(struct canvas *canvas, const void *what)
{
    const struct ladder_seen *seen = what;
    struct box one = {.columns = {1, 0, 1}, .draw = answer_draw, .what = &seen->sides[0].took},
               other = one;
    other.what = &seen->sides[1].took;
    across(canvas, one, seen->count == 1 ? (struct box){0} : other);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    const struct ladder_seen *seen = what;
    const struct box boxes[] = {{0},
                                {.rows = {13, 0, 1}, .draw = sides_draw, .what = seen},
                                {.rank = 1,
                                 .rows = {seen->closing.count, 0, 0},
                                 .draw = strip_draw,
                                 .what = &seen->closing}};
    boxes_draw(boxes, 3, canvas);
}

/* The packets need the rows: there is no log. */
void view_ladder(const struct model *model, struct canvas *canvas)
{
    struct ladder_seen seen;
    ladder_look(model, &seen);
    inside_draw(seen.stage,
                (struct form){.picture = {picture_draw, &seen, {8, 0, 1}},
                              .answer = {answers_draw, &seen, {canvas_digits_rows(canvas), 0, 0}},
                              .bare = true},
                canvas);
    if (seen.hint)
        draw_status(model, canvas, STYLE_DIM, seen.hint);
}
