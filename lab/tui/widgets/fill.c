/* What an amount is: its sign and its colour, the same in boxes, bars and curves. */
#include "lab/tui/widgets/widgets.h"

static const struct {
    const char *sign;
    enum style style;
} looks[FILL_KINDS] = {[FILL_SAFE] = {"█", STYLE_SAFE},  [FILL_MOVES] = {"█", STYLE_MOVES},
                       [FILL_WAITS] = {"▒", STYLE_RISK}, [FILL_GONE] = {"x", STYLE_GONE},
                       [FILL_OVER] = {"░", STYLE_DIM},   [FILL_HIDDEN] = {"?", STYLE_GUESS}};

enum style fill_style(enum fill fill)
{
    return looks[fill].style;
}

const char *fill_sign(enum fill fill)
{
    return looks[fill].sign;
}

int fill_cells(int64_t amount, int64_t most, int cells)
{
    if (amount <= 0 || most <= 0 || cells <= 0)
        return 0;
    if (amount >= most)
        return cells;
    int64_t filled = (int64_t)((double)amount * cells / (double)most);
    return filled < 1 ? 1 : (int)filled;
}

void fill_row(struct canvas *canvas, int row, int column, int columns, int filled, enum fill fill)
{
    for (int i = 0; i < columns; i++)
        canvas_write(canvas, row, column + i, 0, i < filled ? looks[fill].style : STYLE_DIM,
                     i < filled ? looks[fill].sign : "·");
}
