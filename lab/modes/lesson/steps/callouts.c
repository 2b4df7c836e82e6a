/* Draws a picture with callouts, which go below its boxes, or between its rows if it is a list. */
#include "lab/modes/lesson/steps/callouts.h"

#include <string.h>

#include "lab/app/view/offscreen_picture.h"

enum {
    MAX_TEXT_COLUMNS = 36,
    MIN_TEXT_COLUMNS = 16,
    MAX_TEXT_ROWS = 3, /* A callout moves sideways rather than take more rows. */
    TEXT_INDENT = 3,   /* From the number to the sentence. */
    CALLOUT_GAP = 3    /* From the end of a sentence to the next number. */
};

struct placement {
    const struct picture_callout *callout;
    unsigned side;
    bool found;
    struct rect target;
    int arrow_column, number_column, text_columns;
};

struct plan {
    struct frame_context *frame;
    const struct canvas *reference;
    struct rect area;
    struct placement placements[PICTURE_MAX_CALLOUTS];
    int count;
    unsigned side; /* The case that is drawn, or OFFSCREEN_ALL_SIDES. */
    int height;    /* The rows of the offscreen picture. In a list, 0 leaves out the minor lines. */
    struct offscreen offscreen;
};

/* --- Finding the targets ---------------------------------------------------------------------- */

static bool names_case(const struct picture_callout *callout)
{
    return callout->variant && callout->variant[0];
}

static const char *variant_name(const struct frame_context *frame, uint32_t variant)
{
    return session_variant(frame->model->session, variant)->name;
}

/* Returns the side that shows a variant.  A third or fourth variant takes the place of `spare`. */
static unsigned side_of_variant(struct frame_context *frame, const char *name, unsigned spare)
{
    for (unsigned side = 0; side < frame->sides; side++)
        if (strcmp(variant_name(frame, frame->variants[side]), name) == 0)
            return side;
    for (uint32_t i = 0; i < session_variants(frame->model->session); i++) {
        if (strcmp(variant_name(frame, i), name) != 0)
            continue;
        frame->variants[spare] = i;
        frame->looks[spare] = &frame->model->twins.looks[i];
        frame->pre_fault[spare] = NULL;
        frame->case_names[spare] = variant_name(frame, i);
    }
    return spare;
}

/* A listing has columns for each case, and keeps only one if the callouts name no other. */
static void choose_listing_case(const struct plan *plan)
{
    struct frame_context *frame = plan->frame;
    const struct picture_callout *first = plan->placements[0].callout;
    for (int i = 0; i < plan->count; i++)
        if (!names_case(plan->placements[i].callout) ||
            strcmp(plan->placements[i].callout->variant, first->variant) != 0)
            return;
    unsigned side = side_of_variant(frame, first->variant, 0);
    frame->sides = 1;
    frame->looks[0] = frame->looks[side];
    frame->pre_fault[0] = frame->pre_fault[side];
    frame->variants[0] = frame->variants[side];
    frame->case_names[0] = "";
}

/* A callout without a case follows the other callout, or else the question. */
static void choose_sides(struct plan *plan)
{
    struct frame_context *frame = plan->frame;
    if (plan->count && frame->sides > 1 && frame->picture->draws_all_cases && frame->picture->rows)
        choose_listing_case(plan);
    unsigned named = 0, fallback = frame->sides > 1 && frame->current.question &&
                                   frame->questions[1].question == frame->current.question;
    for (int i = 0; i < plan->count && frame->sides > 1 && !frame->picture->draws_all_cases; i++) {
        struct placement *placement = &plan->placements[i];
        if (!names_case(placement->callout))
            continue;
        fallback = placement->side =
            side_of_variant(frame, placement->callout->variant, named == 1);
        named |= 1U << placement->side;
    }
    for (int i = 0; i < plan->count && !frame->picture->draws_all_cases; i++)
        if (!names_case(plan->placements[i].callout))
            plan->placements[i].side = fallback;
    plan->side = named == 1 || (frame->sides == 1 && !frame->picture->draws_all_cases) ? 0
                 : named == 2 ? 1
                              : OFFSCREEN_ALL_SIDES;
}

/* A picture of all variants gives each box its variant as the second name. */
static bool points_at(const struct plan *plan, const struct placement *placement,
                      const struct ui_box *box)
{
    const struct picture_callout *callout = placement->callout;
    return ui_box_has_name(box, callout->target) &&
           (!plan->frame->picture->draws_all_cases || !names_case(callout) ||
            ui_box_has_name(box, callout->variant));
}

static bool is_box_targeted(void *user, struct ui_box *box)
{
    const struct plan *plan = user;
    bool named = false;
    for (int i = 0; i < plan->count; i++)
        named = named || (plan->placements[i].side == plan->offscreen.elements.group &&
                          points_at(plan, &plan->placements[i], box));
    return named;
}

static int target_end(const struct placement *placement)
{
    return placement->target.row + placement->target.rows;
}

static void target_find(const struct plan *plan, struct placement *placement)
{
    const struct ui_parts *parts = &plan->offscreen.elements;
    placement->found = false;
    for (const struct ui_region *element = parts->list; element < parts->list + parts->count;
         element++) {
        if (element->group != placement->side || !points_at(plan, placement, &element->box))
            continue;
        if (!placement->found)
            placement->target = element->area;
        else if (!element->is_box && element->area.row == target_end(placement))
            placement->target.rows += element->area.rows; /* A handshake is several packets. */
        placement->found = true;
    }
}

static bool all_found(const struct plan *plan)
{
    for (int i = 0; i < plan->count; i++)
        if (!plan->placements[i].found)
            return false;
    return true;
}

/* --- One callout ------------------------------------------------------------------------------ */

static void number_draw(struct canvas *canvas, int row, int column, int number)
{
    const char digit[] = {(char)('0' + number), 0};
    ui_badge(canvas, row, column - 1, STYLE_STRONG, digit);
}

/* Draws the number and the sentence from `row` on, and returns their rows. */
static int draw_sentence(const struct placement *placement, int number, struct canvas *canvas,
                         int row)
{
    int rows = ui_paragraph_rows(placement->text_columns, placement->callout->text);
    if (!canvas)
        return rows;
    number_draw(canvas, row, placement->number_column, number);
    ui_paragraph(
        canvas,
        (struct rect){row, placement->number_column + TEXT_INDENT, rows, placement->text_columns},
        0, STYLE_TEXT, placement->callout->text);
    return rows;
}

/* Draws a callout in rows of its own, as far right as `column`, and returns those rows. */
static int draw_inline(const struct plan *plan, struct placement *placement, int number,
                       struct canvas *canvas, int row, int column)
{
    int columns = plan->area.columns;
    placement->number_column = ui_max(1, ui_min(column, columns - TEXT_INDENT - MAX_TEXT_COLUMNS));
    placement->text_columns = columns - placement->number_column - TEXT_INDENT;
    if (canvas && placement->found)
        ui_text(canvas, row, placement->number_column, 0, STYLE_STRONG, "▲");
    return placement->found + draw_sentence(placement, number, canvas, row + placement->found);
}

/* --- Callouts below boxes --------------------------------------------------------------------- */

/* The columns that a number and its sentence need.  Two callouts must share the width. */
static int columns_needed(const struct plan *plan, const struct placement *placement)
{
    int max =
        ui_min(MAX_TEXT_COLUMNS, plan->area.columns / plan->count - TEXT_INDENT - CALLOUT_GAP);
    int rows = MAX_TEXT_ROWS - (plan->height <= OFFSCREEN_MIN_ROWS + 1), columns = MIN_TEXT_COLUMNS;
    while (columns < max && ui_paragraph_rows(columns, placement->callout->text) > rows)
        columns++;
    return TEXT_INDENT + columns;
}

/* Each number goes under its arrow, unless that leaves a sentence too few columns. */
static void columns_assign(struct plan *plan)
{
    struct placement *first = plan->placements, *last = &plan->placements[plan->count - 1];
    int columns = plan->area.columns, pitch = columns_needed(plan, first) + CALLOUT_GAP;
    for (struct placement *placement = first; placement <= last; placement++)
        placement->arrow_column = placement->target.column +
                                  ui_min(2 + plan->reference->large, placement->target.columns / 2);
    if (last > first && last->arrow_column < first->arrow_column + 4)
        last->arrow_column = last->target.column + ui_max(last->target.columns - 3, 0);
    last->number_column = ui_min(last->arrow_column, columns - columns_needed(plan, last));
    if (last > first) {
        last->number_column = ui_max(last->number_column, first->arrow_column + 2);
        first->number_column = ui_max(1, ui_min(first->arrow_column, last->number_column - pitch));
        last->number_column = ui_max(last->number_column, first->number_column + pitch);
    }
    for (struct placement *pointer = first; pointer <= last; pointer++) {
        if (ui_rect_contains(pointer->target, pointer->target.row, pointer->number_column - 1) &&
            ui_rect_contains(pointer->target, pointer->target.row, pointer->number_column + 1))
            pointer->arrow_column = pointer->number_column;
        int end = pointer < last ? last->number_column - CALLOUT_GAP : columns;
        pointer->text_columns =
            ui_min(MAX_TEXT_COLUMNS, end - pointer->number_column - TEXT_INDENT);
    }
}

static bool is_covered(const struct offscreen *offscreen, const struct placement *placement)
{
    const struct canvas *canvas = &offscreen->canvas;
    for (int row = target_end(placement); row < offscreen->bottom; row++)
        for (int column = ui_max(0, placement->arrow_column - 1);
             column <= placement->arrow_column + 1 && column < canvas->columns; column++)
            if (strcmp(canvas->cells[row * canvas->columns + column].bytes, " ") != 0)
                return true;
    return false;
}

/* Draws the arrow from the target down to the row above its number. If something else is drawn
 * in between, the number is repeated on the target's border instead. */
static void arrow_draw(const struct plan *plan, const struct placement *placement, int number,
                       struct canvas *canvas)
{
    int from = placement->arrow_column, to = placement->number_column;
    int start = target_end(placement) - plan->offscreen.top,
        end = plan->offscreen.bottom - plan->offscreen.top;
    if (is_covered(&plan->offscreen, placement)) {
        bool is_row = placement->target.rows == 1;
        number_draw(canvas, start - 1, is_row ? ui_max(1, placement->target.column - 2) : from,
                    number);
        return;
    }
    for (int row = start; row <= end; row++)
        ui_text(canvas, row, from, 0, STYLE_TEXT,
                row == start              ? UI_STRONG("▲")
                : row < end || from == to ? "│"
                : to < from               ? "╯"
                                          : "╰");
    if (from == to)
        return;
    ui_repeat(canvas, end, ui_min(from, to) + 1, ui_max(from - to, to - from) - 1, STYLE_TEXT, "─");
    ui_text(canvas, end, to, 0, STYLE_TEXT, to < from ? "╭" : "╮");
}

static int below_draw(struct plan *plan, struct canvas *canvas)
{
    int row = plan->offscreen.bottom - plan->offscreen.top + 1, rows = 0;
    columns_assign(plan);
    if (canvas)
        offscreen_copy(&plan->offscreen, plan->offscreen.top, plan->offscreen.bottom, canvas,
                       ui_whole(canvas));
    for (int i = 0; i < plan->count; i++) {
        if (canvas)
            arrow_draw(plan, &plan->placements[i], i + 1, canvas);
        rows = ui_max(rows, draw_sentence(&plan->placements[i], i + 1, canvas, row));
    }
    return row + rows;
}

/* --- Callouts between rows -------------------------------------------------------------------- */

/* Splits the picture below each target, and inserts that target's callout there. */
static int draw_between(struct plan *plan, struct canvas *canvas)
{
    int row = 0, copied = plan->offscreen.top;
    for (int i = 0; i <= plan->count; i++) {
        struct placement *placement = i < plan->count ? &plan->placements[i] : NULL;
        int end = placement && placement->found
                      ? ui_min(target_end(placement), plan->offscreen.bottom)
                      : plan->offscreen.bottom;
        end = ui_max(end, copied);
        if (canvas)
            offscreen_copy(&plan->offscreen, copied, end, canvas,
                           (struct rect){row, 0, canvas->rows - row, canvas->columns});
        row += end - copied;
        copied = end;
        if (placement)
            row += draw_inline(plan, placement, i + 1, canvas, row,
                               placement->found ? placement->target.column + 2 : 1);
    }
    return row;
}

/* Returns the row after a box and its callouts.  A short list has only the named boxes. */
static int draw_list_item(struct plan *plan, const struct ui_region *element, struct canvas *canvas,
                          int row, int *number)
{
    bool pointed[PICTURE_MAX_CALLOUTS] = {false}, named = false;
    for (int i = 0; i < plan->count; i++) {
        const struct placement *placement = &plan->placements[i];
        pointed[i] =
            placement->found && placement->side == element->group &&
            ui_rect_contains(element->area, placement->target.row, placement->target.column);
        named = named || pointed[i];
    }
    if (!named && plan->count && plan->height == 0)
        return row;
    struct rect area = {row, 0, canvas ? canvas->rows - row : 0, plan->area.columns};
    area.rows =
        offscreen_row_draw(plan->frame, canvas, area, &element->box, named && plan->height > 1);
    if (canvas && !named && plan->count)
        offscreen_dim(canvas, area, NULL, 0);
    row += area.rows;
    for (int i = 0; i < plan->count; i++)
        if (pointed[i])
            row += draw_inline(plan, &plan->placements[i], ++*number, canvas, row, 1);
    return row;
}

/* Each box of the wide picture becomes a row, and each case gets its own list. */
static int list_draw(struct plan *plan, struct canvas *canvas)
{
    struct frame_context *frame = plan->frame;
    bool shows_both =
        plan->side == OFFSCREEN_ALL_SIDES && frame->sides > 1 && !frame->picture->draws_all_cases;
    int row = 0, number = 0;
    for (unsigned i = 0; i <= shows_both; i++) {
        unsigned side = plan->side == OFFSCREEN_ALL_SIDES ? i : plan->side;
        offscreen_draw(&plan->offscreen, frame, side, &(struct canvas){.large = true},
                       PICTURE_MAX_ROWS, OFFSCREEN_WIDE_COLUMNS);
        for (int k = 0; k < plan->count; k++)
            if (plan->placements[k].side == side)
                target_find(plan, &plan->placements[k]);
        row += i > 0 && plan->height > 1;
        if (shows_both && canvas)
            ui_text_ellipsis(canvas, row, 0, 0, STYLE_FLOW | STYLE_BOLD, frame->case_names[side]);
        row += shows_both;
        for (int k = 0; k < plan->offscreen.elements.count; k++)
            if (plan->offscreen.elements.list[k].is_box)
                row = draw_list_item(plan, &plan->offscreen.elements.list[k], canvas, row, &number);
    }
    for (int k = 0; k < plan->count; k++)
        if (!plan->placements[k].found)
            row += draw_inline(plan, &plan->placements[k], ++number, canvas, row, 1);
    return row;
}

/* --- The choice of a layout ------------------------------------------------------------------- */

static bool comes_first(const struct placement *a, const struct placement *b, bool by_row)
{
    if (a->found != b->found)
        return a->found;
    if (by_row || a->target.column == b->target.column)
        return target_end(a) < target_end(b);
    return a->target.column < b->target.column;
}

/* The picture keeps its own form.  Returns the rows. */
static int draw_picture_form(struct plan *plan, struct canvas *canvas)
{
    struct offscreen *offscreen = &plan->offscreen;
    struct placement *placements = plan->placements;
    struct rect highlighted[PICTURE_MAX_CALLOUTS + 1] = {0};
    offscreen_draw(offscreen, plan->frame, plan->side, plan->reference, plan->height,
                   plan->area.columns);
    /* A listing is a box too, although it cannot be shown as one row. */
    bool by_row = !(offscreen_has_boxes(offscreen) || plan->frame->picture->rows) ||
                  plan->reference->phone || !plan->count;
    for (int i = 0; i < plan->count; i++) {
        target_find(plan, &placements[i]);
        /* No arrow could reach a route that has another one below it. */
        by_row = by_row || !placements[i].found ||
                 (plan->frame->picture->rows && target_end(&placements[i]) < offscreen->bottom);
        highlighted[i] = placements[i].found ? placements[i].target : ui_whole(&offscreen->canvas);
        /* A packet's notes are at both ends of its row. */
        if (!offscreen_has_boxes(offscreen) && plan->side != OFFSCREEN_ALL_SIDES &&
            highlighted[i].rows < plan->height)
            highlighted[i] =
                (struct rect){highlighted[i].row, 0, highlighted[i].rows, plan->area.columns};
    }
    if (plan->side == OFFSCREEN_ALL_SIDES && plan->frame->sides > 1 &&
        !plan->frame->picture->draws_all_cases)
        highlighted[plan->count] =
            (struct rect){offscreen->top, 0, 1, plan->area.columns}; /* The cases' headings. */
    if (plan->count)
        offscreen_dim(&offscreen->canvas, ui_whole(&offscreen->canvas), highlighted,
                      plan->count + 1);
    if (plan->count > 1 && comes_first(&placements[1], &placements[0], by_row)) {
        struct placement first = placements[1];
        placements[1] = placements[0];
        placements[0] = first;
    }
    return by_row ? draw_between(plan, canvas) : below_draw(plan, canvas);
}

typedef int layout_function(struct plan *plan, struct canvas *canvas);

/* Lowers the plan's height until the layout fits, and returns its rows. */
static int fit_layout(struct plan *plan, layout_function *layout, int max_height, int min_height)
{
    size_t used = plan->frame->used;
    for (plan->height = ui_max(max_height, min_height);; plan->height--) {
        int rows = layout(plan, NULL);
        frame_context_rewind(plan->frame, used);
        if (rows <= plan->area.rows || plan->height == min_height)
            return rows;
    }
}

static struct callout_layout draw_callouts(struct plan *plan, struct canvas *canvas)
{
    struct frame_context *frame = plan->frame;
    int max_height = offscreen_rows(frame, plan->side, plan->area.columns, plan->area.rows);
    bool headings =
        plan->side == OFFSCREEN_ALL_SIDES && frame->sides > 1 && !frame->picture->draws_all_cases;
    layout_function *layout = draw_picture_form;
    int rows = fit_layout(plan, layout, max_height, OFFSCREEN_MIN_ROWS + headings);
    if (plan->reference->phone || !all_found(plan) || rows > plan->area.rows) {
        offscreen_draw(&plan->offscreen, frame, plan->side % OFFSCREEN_ALL_SIDES,
                       &(struct canvas){.large = true}, PICTURE_MAX_ROWS, OFFSCREEN_WIDE_COLUMNS);
        if (offscreen_has_boxes(&plan->offscreen) && plan->count) {
            layout = list_draw;
            rows = fit_layout(plan, layout, 2, 0);
        }
    }
    /* A list is no help if the target is missing from it, too. */
    if (layout == list_draw && !plan->reference->phone && !all_found(plan)) {
        layout = draw_picture_form;
        rows = fit_layout(plan, layout, max_height, OFFSCREEN_MIN_ROWS + headings);
    }
    struct canvas subcanvas;
    struct rect area = plan->area;
    area.rows = ui_min(area.rows, rows);
    if (canvas && ui_part_begin(&subcanvas, canvas, area)) {
        layout(plan, &subcanvas);
        ui_part_end(&subcanvas, canvas, area);
    }
    return (struct callout_layout){rows, all_found(plan)};
}

static struct callout_layout run_plan(struct frame_context *frame, const struct canvas *reference,
                                      struct canvas *canvas, struct rect area,
                                      const struct picture_callout *callouts, int count)
{
    static struct plan plan; /* It is too large for the web page's stack. */
    char saved[offsetof(struct frame_context, amounts)];
    /* The choice of cases and the frame's new strings are undone below. */
    memcpy(saved, frame, sizeof saved);
    plan = (struct plan){.frame = frame,
                         .reference = reference,
                         .area = area,
                         .count = ui_min(count, PICTURE_MAX_CALLOUTS)};
    for (int i = 0; i < plan.count; i++)
        plan.placements[i].callout = &callouts[i];
    plan.offscreen.elements.edit = is_box_targeted;
    plan.offscreen.elements.user = &plan;
    choose_sides(&plan);
    struct callout_layout layout = draw_callouts(&plan, canvas);
    offscreen_release(&plan.offscreen);
    memcpy(frame, saved, sizeof saved);
    return layout;
}

struct callout_layout picture_draw_callouts(struct frame_context *frame, struct canvas *canvas,
                                            struct rect area,
                                            const struct picture_callout *callouts, int count)
{
    return run_plan(frame, canvas, canvas, area, callouts, count);
}

struct callout_layout picture_callout_rows(struct frame_context *frame, const struct canvas *canvas,
                                           struct rect area, const struct picture_callout *callouts,
                                           int count)
{
    return run_plan(frame, canvas, NULL, area, callouts, count);
}
