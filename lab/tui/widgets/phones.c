/* Phones that light up, or stay dark. */
#include "lab/tui/widgets/crowd.h"

struct size {
    int rows, columns, gap;
};

static struct size size_for(const struct canvas *canvas, int count)
{
    static const struct size sizes[] = {{11, 13, 2}, {9, 11, 1}, {7, 9, 1}, {5, 7, 1}, {5, 7, 0},
                                        {3, 5, 1},   {3, 5, 0},  {1, 3, 1}, {1, 1, 0}};
    size_t i = 0;
    for (; i + 1 < sizeof sizes / sizeof *sizes; i++) {
        int across = (canvas->columns + sizes[i].gap) / (sizes[i].columns + sizes[i].gap);
        if (across * (canvas->rows / sizes[i].rows) >= count)
            break;
    }
    return sizes[i];
}

static void phone_draw(struct canvas *canvas, const struct phone *phone, int row, int column,
                       struct size size)
{
    enum style style = fill_style(phone->fill);
    const char *sign = fill_sign(phone->fill);
    int width = phone->word ? canvas_width(phone->word) : 0;
    canvas_box(canvas, row, column, size.rows, size.columns, style, NULL);
    int frame = size.rows > 1;
    bool silent = frame && phone->fill == FILL_GONE; /* a field of x would be a dead machine */
    for (int r = frame; !silent && r < size.rows - frame; r++)
        for (int c = frame; c < size.columns - frame; c++)
            canvas_write(canvas, row + r, column + c, 0, style, sign);
    for (int r = 1; silent && size.rows > 3 && r < size.rows - 1; r++) { /* crossed out */
        int c = 1 + (r - 1) * (size.columns - 3) / (size.rows - 3);
        canvas_write(canvas, row + r, column + c, 0, style, sign);
        canvas_write(canvas, row + r, column + size.columns - 1 - c, 0, style, sign);
    }
    if (width > 0 && width <= size.columns)
        canvas_write(canvas, row + size.rows / 2, column + (size.columns - width) / 2, 0, style,
                     phone->word);
}

void phones_draw(struct canvas *canvas, const void *what)
{
    const struct phones *phones = what;
    struct size size = size_for(canvas, phones->count);
    int step = size.columns + size.gap, across = (canvas->columns + size.gap) / step;
    if (across < 1 || phones->count < 1)
        return;
    int lines = (phones->count + across - 1) / across;
    across = (phones->count + lines - 1) / lines;
    int top = (canvas->rows - lines * size.rows) / 2;
    int left = (canvas->columns - across * step + size.gap) / 2;
    for (int i = 0; i < phones->count; i++)
        phone_draw(canvas, &phones->all[i], (top > 0 ? top : 0) + i / across * size.rows,
                   left + i % across * step, size);
}
