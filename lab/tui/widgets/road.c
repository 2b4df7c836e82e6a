/* A taxi on its road, and a mark for each move behind it. */
#include "lab/tui/widgets/crowd.h"

#define ROAD_MARKS 64 /* as many as `passed` has bits */

struct taxi {
    int rows, columns, body; /* body: the row that is on the road, and has the word */
    int step, mark_rows, mark_columns;
    const char *lines[5];
};

static const struct taxi taxis[] = {
    {5,
     12,
     2,
     10,
     3,
     4,
     {"   ▄▄▄▄▄▄", " ▄████████▄", "██        ██", "████████████", " ▀█▀    ▀█▀"}},
    {3, 8, 1, 6, 1, 2, {" ▄████▄", "█      █", "▀█▀▀▀▀█▀"}},
    {1, 6, 0, 5, 1, 1, {"█    █"}},
};

static void taxi_draw(struct canvas *canvas, const struct road *road, const struct taxi *taxi,
                      int row, int middle)
{
    enum style style = fill_style(road->fill);
    int left = middle - taxi->columns / 2;
    for (int i = 0; i < taxi->rows; i++)
        canvas_write(canvas, row - taxi->body + i, left, 0, style, taxi->lines[i]);
    canvas_write(canvas, row, middle - canvas_width(road->word) / 2, 0, style, road->word);
}

static void mark_draw(struct canvas *canvas, const struct taxi *taxi, int row, int middle,
                      enum fill fill)
{
    for (int r = 0; r < taxi->mark_rows; r++)
        for (int c = 0; c < taxi->mark_columns; c++)
            canvas_write(canvas, row - taxi->mark_rows / 2 + r, middle - taxi->mark_columns / 2 + c,
                         0, fill_style(fill), fill_sign(fill));
}

static enum fill fill_at(const struct road *road, uint64_t move)
{
    if (road->fill == FILL_HIDDEN)
        return FILL_HIDDEN;
    if (move > road->at)
        return FILL_WAITS;
    return (road->passed >> (road->at - move) & 1) != 0 ? FILL_MOVES : FILL_GONE;
}

void road_draw(struct canvas *canvas, const void *what)
{
    const struct road *road = what;
    const struct taxi *taxi = &taxis[canvas->rows >= 5 ? 0 : canvas->rows >= 3 ? 1 : 2];
    int row = (canvas->rows - taxi->rows) / 2 + taxi->body, first = taxi->columns / 2;
    int places = (canvas->columns - taxi->columns) / taxi->step + 1;
    for (int i = 0; i < canvas->columns; i++)
        canvas_write(canvas, row, i, 0, STYLE_DIM, "─");
    if (places < 2 || road->fill == FILL_OVER)
        return;
    /* At the end of the road the picture moves on by a third of it. */
    uint64_t count = (uint64_t)(places < ROAD_MARKS ? places : ROAD_MARKS), by = (count + 2) / 3;
    uint64_t from = road->lead < count ? 0 : ((road->lead - count) / by + 1) * by;
    for (uint64_t move = from > road->first ? from : road->first; move <= road->lead; move++)
        mark_draw(canvas, taxi, row, first + (int)(move - from) * taxi->step, fill_at(road, move));
    if (road->fill == FILL_HIDDEN)
        return;
    if (road->at >= from)
        taxi_draw(canvas, road, taxi, row, first + (int)(road->at - from) * taxi->step);
    else
        canvas_print(canvas, row, 0, 0, fill_style(road->fill), "< %s ", road->word);
}
