/* Starts each section at its least height, and hands out the other rows. See live_layout.h. */
#include "lab/app/view/live_layout.h"

#include "lab/app/view/page.h"

#define LIVE_CAPTION_ROWS       2
#define LIVE_PHONE_CAPTION_ROWS 4
#define LIVE_SCROLLED_ROWS      4 /* A table that scrolls keeps its heading and three rows. */
#define LIVE_MAX_PLOT_ROWS      24

struct live_heights {
    int rows[LIVE_SECTIONS];
    int gaps[LIVE_SECTIONS]; /* The blank rows above each section. */
    int spare;               /* It is negative while the sections do not fit. */
};

int live_layout_get_caption_rows(const struct canvas *canvas)
{
    if (canvas->phone)
        return LIVE_PHONE_CAPTION_ROWS;
    return LIVE_CAPTION_ROWS;
}

/* Raises a height to `rows` if all of them are available, and returns whether it has them. */
static bool grow_live_height(struct live_heights *heights, int *height, int rows)
{
    if (rows > *height && rows - *height <= heights->spare) {
        heights->spare -= rows - *height;
        *height = rows;
    }
    return *height >= rows;
}

static void shrink_live_height(struct live_heights *heights, int *height, int min_rows)
{
    const int rows = ui_max(0, ui_min(*height - min_rows, -heights->spare));
    *height -= rows;
    heights->spare += rows;
}

static void add_live_gap(struct live_heights *heights, enum live_section section)
{
    grow_live_height(heights, &heights->gaps[section], heights->rows[section] > 0);
}

static int count_live_card_rows(const struct canvas *canvas, struct rect body,
                                const struct live_content *content, int plot_rows)
{
    if (!content->panel)
        return 0;
    return panel_count_rows(content->panel, canvas, body.columns, plot_rows);
}

static struct live_heights find_min_live_heights(const struct canvas *canvas, struct rect body,
                                                 const struct live_content *content)
{
    struct live_heights heights = {
        {[LIVE_CAPTION] = ui_max(content->caption_rows, live_layout_get_caption_rows(canvas)),
         [LIVE_PICTURE] = content->compact_picture_rows,
         [LIVE_CARDS] = count_live_card_rows(canvas, body, content, 0),
         [LIVE_TABLE] = content->table_rows,
         [LIVE_BUTTONS] = content->has_buttons},
        .spare = body.rows};
    int *rows = heights.rows;
    if (canvas->phone || canvas->large)
        rows[LIVE_BUTTONS] *= TAP_ROWS;
    for (int i = 0; i < LIVE_SECTIONS; i++) {
        heights.gaps[i] = i > 0 && rows[i] > 0 && canvas->rows >= LIVE_GAP_ROWS && !canvas->phone;
        heights.spare -= rows[i] + heights.gaps[i];
    }

    shrink_live_height(&heights, &rows[LIVE_CAPTION], content->caption_rows);
    shrink_live_height(&heights, &rows[LIVE_TABLE], LIVE_SCROLLED_ROWS);
    for (int i = LIVE_SECTIONS; i-- > 0;)
        shrink_live_height(&heights, &heights.gaps[i], 0);
    shrink_live_height(&heights, &rows[LIVE_CARDS], 1);
    shrink_live_height(&heights, &rows[LIVE_PICTURE], 0);
    shrink_live_height(&heights, &rows[LIVE_CAPTION], 1);
    return heights;
}

/* Without a spare row, the gap replaces the line of events above the cards' titles. */
static void reserve_live_table_gap(struct live_heights *heights)
{
    if (!heights->gaps[LIVE_TABLE] && heights->spare == 0 && heights->rows[LIVE_CARDS] > 1) {
        heights->rows[LIVE_CARDS]--;
        heights->spare++;
    }
    add_live_gap(heights, LIVE_TABLE);
}

static void share_spare_live_rows(struct live_heights *heights, const struct canvas *canvas,
                                  struct rect body, const struct live_content *content)
{
    int *rows = heights->rows, *cards = &rows[LIVE_CARDS];
    const int low_rows = count_live_card_rows(canvas, body, content, PANEL_LOW_PLOT_ROWS);
    const int max_rows = count_live_card_rows(canvas, body, content, LIVE_MAX_PLOT_ROWS);

    if (content->needs_table_gap)
        reserve_live_table_gap(heights);

    /* A long caption borrows a row from the plots, which must not come and go with the captions. */
    const bool is_caption_long = rows[LIVE_CAPTION] > live_layout_get_caption_rows(canvas);
    const bool has_plots = grow_live_height(heights, cards, low_rows - is_caption_long);
    grow_live_height(heights, cards, low_rows);

    /* On a phone, the spacing makes a row large enough for a finger, so it precedes the gaps. */
    if (canvas->phone && !grow_live_height(heights, &rows[LIVE_TABLE], content->spaced_table_rows))
        grow_live_height(heights, &rows[LIVE_TABLE],
                         (content->table_rows + content->spaced_table_rows + 1) / 2);

    add_live_gap(heights, LIVE_TABLE);
    /* One more row becomes the cards' top edge, which separates them from the event line. */
    if (has_plots && canvas->rows < LIVE_GAP_ROWS && !canvas->flat)
        grow_live_height(heights, cards, ui_min(max_rows, low_rows + 1));
    add_live_gap(heights, LIVE_BUTTONS);
    add_live_gap(heights, LIVE_PICTURE);
    add_live_gap(heights, LIVE_CARDS);

    const bool has_full_picture =
        grow_live_height(heights, &rows[LIVE_PICTURE], content->full_picture_rows);
    if (!has_plots)
        return;

    if (grow_live_height(heights, cards,
                         count_live_card_rows(canvas, body, content, PANEL_FULL_PLOT_ROWS)) &&
        has_full_picture)
        grow_live_height(heights, &rows[LIVE_TABLE], content->spaced_table_rows);
    grow_live_height(heights, cards, ui_min(max_rows, *cards + heights->spare));
}

static void take_live_message_rows(struct live_heights *heights, const struct canvas *canvas,
                                   struct rect body, const struct live_content *content)
{
    int *rows = heights->rows;
    heights->spare -= content->message_rows;

    shrink_live_height(heights, &rows[LIVE_CARDS],
                       count_live_card_rows(canvas, body, content, PANEL_LOW_PLOT_ROWS - 1));
    shrink_live_height(heights, &rows[LIVE_TABLE], content->table_rows);
    for (int i = LIVE_BUTTONS; i > LIVE_PICTURE; i--)
        shrink_live_height(heights, &heights->gaps[i], canvas->rows >= LIVE_GAP_ROWS);
    shrink_live_height(heights, &rows[LIVE_CARDS], 1);
    shrink_live_height(heights, &rows[LIVE_TABLE], 1);
    for (int i = LIVE_BUTTONS; i > LIVE_PICTURE; i--)
        shrink_live_height(heights, &heights->gaps[i], 0);
    shrink_live_height(heights, &rows[LIVE_PICTURE], 0);
}

int live_layout_find_picture_room(const struct canvas *canvas, struct rect body,
                                  const struct live_content *content, int plot_rows)
{
    struct live_content smallest = *content;
    smallest.compact_picture_rows = 1;
    const struct live_heights heights = find_min_live_heights(canvas, body, &smallest);

    return ui_max(1, 1 + heights.spare + heights.rows[LIVE_CARDS] -
                         count_live_card_rows(canvas, body, content, plot_rows));
}

struct live_layout live_layout_divide(const struct canvas *canvas, struct rect body,
                                      const struct live_content *content)
{
    struct live_heights heights = find_min_live_heights(canvas, body, content);
    share_spare_live_rows(&heights, canvas, body, content);
    if (content->message_rows)
        take_live_message_rows(&heights, canvas, body, content);
    heights.gaps[LIVE_BUTTONS] += ui_max(0, heights.spare);

    struct live_layout layout;
    for (int i = 0, row = body.row; i < LIVE_SECTIONS; row += heights.rows[i++]) {
        row += heights.gaps[i];
        layout.areas[i] = (struct rect){row, body.column, heights.rows[i], body.columns};
    }
    return layout;
}
