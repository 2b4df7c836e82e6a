/* Draws a picture with callouts, which go below its boxes, or between its rows if it is a list. */
#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/app/view/offscreen_picture.h"

enum {
    MAX_TEXT_COLUMNS = 36,
    MIN_TEXT_COLUMNS = 16,
    MAX_TEXT_ROWS = 3, /* A callout moves sideways rather than take more rows. */
    TEXT_INDENT = 3,   /* From the number to the sentence. */
    CALLOUT_GAP = 3    /* From the end of a sentence to the next number. */
};

struct pointer {
    const struct picture_callout *callout;
    unsigned side;
    bool found;
    struct rect target;
    int arrow_column, number_column, text_columns;
};

struct plan {
    struct frame_context *frame;
    const struct canvas *like;
    struct rect area;
    struct pointer pointers[PICTURE_MAX_CALLOUTS];
    int count;
    unsigned side; /* The case that is drawn, or OFFSCREEN_ALL_SIDES. */
    int height;    /* The rows of the offscreen picture. In a list, 0 leaves out the minor lines. */
    struct offscreen sketch;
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
        frame->before[spare] = NULL;
        frame->cases[spare] = variant_name(frame, i);
    }
    return spare;
}

/* A listing has columns for each case, and keeps only one if the callouts name no other. */
static void listing_case_choose(const struct plan *plan)
{
    struct frame_context *frame = plan->frame;
    const struct picture_callout *first = plan->pointers[0].callout;
    for (int i = 0; i < plan->count; i++)
        if (!names_case(plan->pointers[i].callout) ||
            strcmp(plan->pointers[i].callout->variant, first->variant) != 0)
            return;
    unsigned side = side_of_variant(frame, first->variant, 0);
    frame->sides = 1;
    frame->looks[0] = frame->looks[side];
    frame->before[0] = frame->before[side];
    frame->variants[0] = frame->variants[side];
    frame->cases[0] = "";
}

/* A callout without a case follows the other callout, or else the question. */
static void sides_choose(struct plan *plan)
{
    struct frame_context *frame = plan->frame;
    if (plan->count && frame->sides > 1 && frame->picture->whole && frame->picture->rows)
        listing_case_choose(plan);
    unsigned named = 0, fallback = frame->sides > 1 && frame->now.question &&
                                   frame->asks[1].question == frame->now.question;
    for (int i = 0; i < plan->count && frame->sides > 1 && !frame->picture->whole; i++) {
        struct pointer *pointer = &plan->pointers[i];
        if (!names_case(pointer->callout))
            continue;
        fallback = pointer->side = side_of_variant(frame, pointer->callout->variant, named == 1);
        named |= 1U << pointer->side;
    }
    for (int i = 0; i < plan->count && !frame->picture->whole; i++)
        if (!names_case(plan->pointers[i].callout))
            plan->pointers[i].side = fallback;
    plan->side = named == 1 || (frame->sides == 1 && !frame->picture->whole) ? 0
                 : named == 2                                                ? 1
                                                                             : OFFSCREEN_ALL_SIDES;
}

/* A picture of all variants gives each box its variant as the second name. */
static bool points_at(const struct plan *plan, const struct pointer *pointer,
                      const struct ui_box *box)
{
    const struct picture_callout *callout = pointer->callout;
    return ui_box_has_name(box, callout->part) &&
           (!plan->frame->picture->whole || !names_case(callout) ||
            ui_box_has_name(box, callout->variant));
}

static bool box_edit(void *user, struct ui_box *box)
{
    const struct plan *plan = user;
    bool named = false;
    for (int i = 0; i < plan->count; i++)
        named = named || (plan->pointers[i].side == plan->sketch.parts.group &&
                          points_at(plan, &plan->pointers[i], box));
    return named;
}

static int target_end(const struct pointer *pointer)
{
    return pointer->target.row + pointer->target.rows;
}

static void target_find(const struct plan *plan, struct pointer *pointer)
{
    const struct ui_parts *parts = &plan->sketch.parts;
    pointer->found = false;
    for (const struct ui_part *part = parts->list; part < parts->list + parts->count; part++) {
        if (part->group != pointer->side || !points_at(plan, pointer, &part->box))
            continue;
        if (!pointer->found)
            pointer->target = part->area;
        else if (!part->is_box && part->area.row == target_end(pointer))
            pointer->target.rows += part->area.rows; /* A handshake is several packets. */
        pointer->found = true;
    }
}

static bool all_found(const struct plan *plan)
{
    for (int i = 0; i < plan->count; i++)
        if (!plan->pointers[i].found)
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
static int sentence_draw(const struct pointer *pointer, int number, struct canvas *canvas, int row)
{
    int rows = ui_paragraph_rows(pointer->text_columns, pointer->callout->text);
    if (!canvas)
        return rows;
    number_draw(canvas, row, pointer->number_column, number);
    ui_paragraph(
        canvas,
        (struct rect){row, pointer->number_column + TEXT_INDENT, rows, pointer->text_columns}, 0,
        STYLE_TEXT, pointer->callout->text);
    return rows;
}

/* Draws a callout in rows of its own, as far right as `column`, and returns those rows. */
static int inline_draw(const struct plan *plan, struct pointer *pointer, int number,
                       struct canvas *canvas, int row, int column)
{
    int columns = plan->area.columns;
    pointer->number_column = ui_max(1, ui_min(column, columns - TEXT_INDENT - MAX_TEXT_COLUMNS));
    pointer->text_columns = columns - pointer->number_column - TEXT_INDENT;
    if (canvas && pointer->found)
        ui_text(canvas, row, pointer->number_column, 0, STYLE_STRONG, "▲");
    return pointer->found + sentence_draw(pointer, number, canvas, row + pointer->found);
}

/* --- Callouts below boxes --------------------------------------------------------------------- */

/* The columns that a number and its sentence need.  Two callouts must share the width. */
static int columns_needed(const struct plan *plan, const struct pointer *pointer)
{
    int max =
        ui_min(MAX_TEXT_COLUMNS, plan->area.columns / plan->count - TEXT_INDENT - CALLOUT_GAP);
    int rows = MAX_TEXT_ROWS - (plan->height <= OFFSCREEN_MIN_ROWS + 1), columns = MIN_TEXT_COLUMNS;
    while (columns < max && ui_paragraph_rows(columns, pointer->callout->text) > rows)
        columns++;
    return TEXT_INDENT + columns;
}

/* Each number goes under its arrow, unless that leaves a sentence too few columns. */
static void columns_assign(struct plan *plan)
{
    struct pointer *first = plan->pointers, *last = &plan->pointers[plan->count - 1];
    int columns = plan->area.columns, pitch = columns_needed(plan, first) + CALLOUT_GAP;
    for (struct pointer *pointer = first; pointer <= last; pointer++)
        pointer->arrow_column =
            pointer->target.column + ui_min(2 + plan->like->large, pointer->target.columns / 2);
    if (last > first && last->arrow_column < first->arrow_column + 4)
        last->arrow_column = last->target.column + ui_max(last->target.columns - 3, 0);
    last->number_column = ui_min(last->arrow_column, columns - columns_needed(plan, last));
    if (last > first) {
        last->number_column = ui_max(last->number_column, first->arrow_column + 2);
        first->number_column = ui_max(1, ui_min(first->arrow_column, last->number_column - pitch));
        last->number_column = ui_max(last->number_column, first->number_column + pitch);
    }
    for (struct pointer *pointer = first; pointer <= last; pointer++) {
        if (ui_rect_contains(pointer->target, pointer->target.row, pointer->number_column - 1) &&
            ui_rect_contains(pointer->target, pointer->target.row, pointer->number_column + 1))
            pointer->arrow_column = pointer->number_column;
        int end = pointer < last ? last->number_column - CALLOUT_GAP : columns;
        pointer->text_columns =
            ui_min(MAX_TEXT_COLUMNS, end - pointer->number_column - TEXT_INDENT);
    }
}

static bool is_covered(const struct offscreen *sketch, const struct pointer *pointer)
{
    const struct canvas *canvas = &sketch->canvas;
    for (int row = target_end(pointer); row < sketch->bottom; row++)
        for (int column = ui_max(0, pointer->arrow_column - 1);
             column <= pointer->arrow_column + 1 && column < canvas->columns; column++)
            if (strcmp(canvas->cells[row * canvas->columns + column].bytes, " ") != 0)
                return true;
    return false;
}

/* Draws the arrow from the target down to the row above its number. If something else is drawn
 * in between, the number is repeated on the target's border instead. */
static void arrow_draw(const struct plan *plan, const struct pointer *pointer, int number,
                       struct canvas *canvas)
{
    int from = pointer->arrow_column, to = pointer->number_column;
    int start = target_end(pointer) - plan->sketch.top,
        end = plan->sketch.bottom - plan->sketch.top;
    if (is_covered(&plan->sketch, pointer)) {
        bool is_row = pointer->target.rows == 1;
        number_draw(canvas, start - 1, is_row ? ui_max(1, pointer->target.column - 2) : from,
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
    int row = plan->sketch.bottom - plan->sketch.top + 1, rows = 0;
    columns_assign(plan);
    if (canvas)
        offscreen_copy(&plan->sketch, plan->sketch.top, plan->sketch.bottom, canvas,
                       ui_whole(canvas));
    for (int i = 0; i < plan->count; i++) {
        if (canvas)
            arrow_draw(plan, &plan->pointers[i], i + 1, canvas);
        rows = ui_max(rows, sentence_draw(&plan->pointers[i], i + 1, canvas, row));
    }
    return row + rows;
}

/* --- Callouts between rows -------------------------------------------------------------------- */

/* Splits the picture below each target, and inserts that target's callout there. */
static int between_draw(struct plan *plan, struct canvas *canvas)
{
    int row = 0, copied = plan->sketch.top;
    for (int i = 0; i <= plan->count; i++) {
        struct pointer *pointer = i < plan->count ? &plan->pointers[i] : NULL;
        int end = pointer && pointer->found ? ui_min(target_end(pointer), plan->sketch.bottom)
                                            : plan->sketch.bottom;
        end = ui_max(end, copied);
        if (canvas)
            offscreen_copy(&plan->sketch, copied, end, canvas,
                           (struct rect){row, 0, canvas->rows - row, canvas->columns});
        row += end - copied;
        copied = end;
        if (pointer)
            row += inline_draw(plan, pointer, i + 1, canvas, row,
                               pointer->found ? pointer->target.column + 2 : 1);
    }
    return row;
}

/* Returns the row after a box and its callouts.  A short list has only the named boxes. */
static int list_item_draw(struct plan *plan, const struct ui_part *part, struct canvas *canvas,
                          int row, int *number)
{
    bool pointed[PICTURE_MAX_CALLOUTS] = {false}, named = false;
    for (int i = 0; i < plan->count; i++) {
        const struct pointer *pointer = &plan->pointers[i];
        pointed[i] = pointer->found && pointer->side == part->group &&
                     ui_rect_contains(part->area, pointer->target.row, pointer->target.column);
        named = named || pointed[i];
    }
    if (!named && plan->count && plan->height == 0)
        return row;
    struct rect area = {row, 0, canvas ? canvas->rows - row : 0, plan->area.columns};
    area.rows =
        offscreen_row_draw(plan->frame, canvas, area, &part->box, named && plan->height > 1);
    if (canvas && !named && plan->count)
        offscreen_dim(canvas, area, NULL, 0);
    row += area.rows;
    for (int i = 0; i < plan->count; i++)
        if (pointed[i])
            row += inline_draw(plan, &plan->pointers[i], ++*number, canvas, row, 1);
    return row;
}

/* Each box of the wide picture becomes a row, and each case gets its own list. */
static int list_draw(struct plan *plan, struct canvas *canvas)
{
    struct frame_context *frame = plan->frame;
    bool both = plan->side == OFFSCREEN_ALL_SIDES && frame->sides > 1 && !frame->picture->whole;
    int row = 0, number = 0;
    for (unsigned i = 0; i <= both; i++) {
        unsigned side = plan->side == OFFSCREEN_ALL_SIDES ? i : plan->side;
        offscreen_draw(&plan->sketch, frame, side, &(struct canvas){.large = true},
                       PICTURE_MAX_ROWS, OFFSCREEN_WIDE_COLUMNS);
        for (int k = 0; k < plan->count; k++)
            if (plan->pointers[k].side == side)
                target_find(plan, &plan->pointers[k]);
        row += i > 0 && plan->height > 1;
        if (both && canvas)
            ui_text_ellipsis(canvas, row, 0, 0, STYLE_FLOW | STYLE_BOLD, frame->cases[side]);
        row += both;
        for (int k = 0; k < plan->sketch.parts.count; k++)
            if (plan->sketch.parts.list[k].is_box)
                row = list_item_draw(plan, &plan->sketch.parts.list[k], canvas, row, &number);
    }
    for (int k = 0; k < plan->count; k++)
        if (!plan->pointers[k].found)
            row += inline_draw(plan, &plan->pointers[k], ++number, canvas, row, 1);
    return row;
}

/* --- The choice of a layout ------------------------------------------------------------------- */

static bool comes_first(const struct pointer *a, const struct pointer *b, bool by_row)
{
    if (a->found != b->found)
        return a->found;
    if (by_row || a->target.column == b->target.column)
        return target_end(a) < target_end(b);
    return a->target.column < b->target.column;
}

/* The picture keeps its own form.  Returns the rows. */
static int picture_form_draw(struct plan *plan, struct canvas *canvas)
{
    struct offscreen *sketch = &plan->sketch;
    struct pointer *pointers = plan->pointers;
    struct rect kept[PICTURE_MAX_CALLOUTS + 1] = {0};
    offscreen_draw(sketch, plan->frame, plan->side, plan->like, plan->height, plan->area.columns);
    /* A listing is a box too, although it cannot be shown as one row. */
    bool by_row = !(offscreen_has_boxes(sketch) || plan->frame->picture->rows) ||
                  plan->like->phone || !plan->count;
    for (int i = 0; i < plan->count; i++) {
        target_find(plan, &pointers[i]);
        /* No arrow could reach a route that has another one below it. */
        by_row = by_row || !pointers[i].found ||
                 (plan->frame->picture->rows && target_end(&pointers[i]) < sketch->bottom);
        kept[i] = pointers[i].found ? pointers[i].target : ui_whole(&sketch->canvas);
        /* A packet's notes are at both ends of its row. */
        if (!offscreen_has_boxes(sketch) && plan->side != OFFSCREEN_ALL_SIDES &&
            kept[i].rows < plan->height)
            kept[i] = (struct rect){kept[i].row, 0, kept[i].rows, plan->area.columns};
    }
    if (plan->side == OFFSCREEN_ALL_SIDES && plan->frame->sides > 1 && !plan->frame->picture->whole)
        kept[plan->count] =
            (struct rect){sketch->top, 0, 1, plan->area.columns}; /* The cases' headings. */
    if (plan->count)
        offscreen_dim(&sketch->canvas, ui_whole(&sketch->canvas), kept, plan->count + 1);
    if (plan->count > 1 && comes_first(&pointers[1], &pointers[0], by_row)) {
        struct pointer first = pointers[1];
        pointers[1] = pointers[0];
        pointers[0] = first;
    }
    return by_row ? between_draw(plan, canvas) : below_draw(plan, canvas);
}

typedef int layout_function(struct plan *plan, struct canvas *canvas);

/* Lowers the plan's height until the layout fits, and returns its rows. */
static int layout_fit(struct plan *plan, layout_function *layout, int max_height, int min_height)
{
    size_t used = plan->frame->used;
    for (plan->height = ui_max(max_height, min_height);; plan->height--) {
        int rows = layout(plan, NULL);
        frame_context_rewind(plan->frame, used);
        if (rows <= plan->area.rows || plan->height == min_height)
            return rows;
    }
}

static struct callout_layout callouts_draw(struct plan *plan, struct canvas *canvas)
{
    struct frame_context *frame = plan->frame;
    int max_height = offscreen_rows(frame, plan->side, plan->area.columns, plan->area.rows);
    bool headings = plan->side == OFFSCREEN_ALL_SIDES && frame->sides > 1 && !frame->picture->whole;
    layout_function *layout = picture_form_draw;
    int rows = layout_fit(plan, layout, max_height, OFFSCREEN_MIN_ROWS + headings);
    if (plan->like->phone || !all_found(plan) || rows > plan->area.rows) {
        offscreen_draw(&plan->sketch, frame, plan->side % OFFSCREEN_ALL_SIDES,
                       &(struct canvas){.large = true}, PICTURE_MAX_ROWS, OFFSCREEN_WIDE_COLUMNS);
        if (offscreen_has_boxes(&plan->sketch) && plan->count) {
            layout = list_draw;
            rows = layout_fit(plan, layout, 2, 0);
        }
    }
    /* A list is no help if the target is missing from it, too. */
    if (layout == list_draw && !plan->like->phone && !all_found(plan)) {
        layout = picture_form_draw;
        rows = layout_fit(plan, layout, max_height, OFFSCREEN_MIN_ROWS + headings);
    }
    struct canvas part;
    struct rect area = plan->area;
    area.rows = ui_min(area.rows, rows);
    if (canvas && ui_part_begin(&part, canvas, area)) {
        layout(plan, &part);
        ui_part_end(&part, canvas, area);
    }
    return (struct callout_layout){rows, all_found(plan)};
}

static struct callout_layout plan_run(struct frame_context *frame, const struct canvas *like,
                                      struct canvas *canvas, struct rect area,
                                      const struct picture_callout *callouts, int count)
{
    static struct plan plan; /* It is too large for the web page's stack. */
    char saved[offsetof(struct frame_context, amounts)];
    /* The choice of cases and the frame's new strings are undone below. */
    memcpy(saved, frame, sizeof saved);
    plan = (struct plan){
        .frame = frame, .like = like, .area = area, .count = ui_min(count, PICTURE_MAX_CALLOUTS)};
    for (int i = 0; i < plan.count; i++)
        plan.pointers[i].callout = &callouts[i];
    plan.sketch.parts.edit = box_edit;
    plan.sketch.parts.user = &plan;
    sides_choose(&plan);
    struct callout_layout layout = callouts_draw(&plan, canvas);
    offscreen_release(&plan.sketch);
    memcpy(frame, saved, sizeof saved);
    return layout;
}

struct callout_layout picture_draw_callouts(struct frame_context *frame, struct canvas *canvas,
                                            struct rect area,
                                            const struct picture_callout *callouts, int count)
{
    return plan_run(frame, canvas, canvas, area, callouts, count);
}

struct callout_layout picture_callout_rows(struct frame_context *frame, const struct canvas *canvas,
                                           struct rect area, const struct picture_callout *callouts,
                                           int count)
{
    return plan_run(frame, canvas, NULL, area, callouts, count);
}
