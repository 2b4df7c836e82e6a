/* `view: code` shows the routes that run, beside the data that they name. */
#include "lab/pictures/database/code.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/view/code.h"
#include "lab/pictures/box_chain.h"
#include "lab/pictures/database/round_trips.h"
#include "lab/pictures/picture.h"
#include "sim/route/definition.h"

enum {
    VISIBLE_LINES = 8,
    MAX_VISIBLE_LINES = 10, /* A line or two more are better than a listing that scrolls. */
    DATA_COLUMNS = 19,
    FIX_DATA_COLUMNS = 27, /* It has room for "200 → 100". */
    WIRE_COLUMNS = 4,
    COUNT_COLUMNS = 5,
    REQUEST_TEXT_COLUMNS = 26
};

/* --- Routes ----------------------------------------------------------------------------------- */

/* Guess and Fix show the code without its requests. */
static bool is_static(const struct frame_context *frame)
{
    return frame->unanswered || frame->recorded;
}

/* Fix keeps the route language, because the learner edits its lines there. */
static bool shows_commands(const struct frame_context *frame)
{
    const struct look_code *code = &frame->looks[0]->code;
    for (uint32_t i = 0; !frame->recorded && i < code->listing_count; i++)
        for (uint32_t k = 0; k < code->listings[i].line_count; k++)
            if (code_column_name(frame->model, frame->label, &code->listings[i].lines[k].command))
                return true;
    return false;
}

static void copy_as_commands(struct code_listing *copy, const struct code_listing *listing,
                             const struct frame_context *frame)
{
    *copy = *listing;
    for (struct code_line *line = copy->lines; line < copy->lines + copy->line_count; line++)
        route_command_append(&TEXT(line->text), &line->command,
                             code_column_name(frame->model, frame->label, &line->command));
}

/* Before a guess, the order of the unlock and the commit would give the answer away.  Two cases
 * keep their lines unless both are such methods, because they could not be compared otherwise. */
static void add_route(const struct frame_context *frame, struct code_box *box, const char *name,
                      uint32_t index)
{
    static struct code_listing methods[CODE_LISTINGS][FRAME_CONTEXT_SIDES];
    static struct code_listing commands[CODE_LISTINGS][FRAME_CONTEXT_SIDES];
    const struct code_listing *listings[FRAME_CONTEXT_SIDES] = {NULL, NULL};
    bool as_method = frame->unanswered;
    for (unsigned side = 0; side < frame->sides; side++) {
        listings[side] = code_listing_named(frame->looks[side], name);
        if (listings[side] && shows_commands(frame)) {
            copy_as_commands(&commands[index][side], listings[side], frame);
            listings[side] = &commands[index][side];
        }
        as_method = as_method && listings[side] && listings[side]->is_synchronized_method;
    }
    for (unsigned side = 0; as_method && side < frame->sides; side++) {
        code_listing_as_method(&methods[index][side], listings[side]);
        listings[side] = &methods[index][side];
    }
    /* In Why, line numbers would clash with those of the callouts. */
    box->unnumbered |= as_method || (frame->undecorated && !is_static(frame));
    /* Commands are longer than steps, and the Why step needs the space for its callouts. */
    box->omits_means = frame->undecorated && shows_commands(frame);
    code_box_add(box, listings[0], listings[1]);
}

/* The routes before `split` go into the first box, and the others into the second. */
static void fill_boxes(const struct frame_context *frame, struct code_box boxes[2], uint32_t split)
{
    uint32_t count = 0;
    boxes[0] = boxes[1] = (struct code_box){.sides = frame->sides};
    for (unsigned side = 0; side < frame->sides; side++)
        for (uint32_t i = 0; i < frame->looks[side]->code.listing_count; i++) {
            const char *name = frame->looks[side]->code.listings[i].name;
            if ((side && code_listing_named(frame->looks[0], name)) || count == CODE_LISTINGS)
                continue;
            add_route(frame, &boxes[count >= split], name, count);
            count++;
        }
}

/* Returns the width at which no line is cut, including `request_columns` if requests are shown. */
static int box_columns(const struct frame_context *frame, const struct code_box *box,
                       int request_columns)
{
    return is_static(frame) ? code_static_columns(frame, box)
                            : code_box_columns(box, request_columns);
}

/* Routes that are too long to stack go side by side, if no line has to be cut for that. */
static void arrange_boxes(const struct frame_context *frame, struct code_box boxes[2], int columns)
{
    fill_boxes(frame, boxes, CODE_LISTINGS);
    for (uint32_t split = 1;
         frame->sides == 1 && boxes[0].count > VISIBLE_LINES && split < CODE_LISTINGS; split++) {
        fill_boxes(frame, boxes, split);
        if (boxes[1].count && ui_max(boxes[0].count, boxes[1].count) <= VISIBLE_LINES &&
            box_columns(frame, &boxes[0], REQUEST_TEXT_COLUMNS / 2) +
                    box_columns(frame, &boxes[1], COUNT_COLUMNS) <
                columns)
            return;
        fill_boxes(frame, boxes, CODE_LISTINGS);
    }
    if (is_static(frame))
        code_static_wrap(frame, boxes, columns);
    else
        code_box_wrap(boxes, columns);
}

/* --- Data ------------------------------------------------------------------------------------- */

/* The value that a question asks for is red while the data is wrong. */
static enum style fact_style(const struct frame_context *frame, unsigned side,
                             const struct code_fact *fact)
{
    bool is_asked = question_asks_for(frame, "rows", METRIC_NOW) &&
                    !frame->current.question->metric.variants[0] &&
                    strcmp(frame->current.question->metric.owner, fact->name) == 0;
    return is_asked && status_is_wrong(&frame->looks[side]->status) ? STYLE_BAD | STYLE_BOLD
                                                                    : STYLE_STRONG;
}

/* Fix compares the table whose rows the goal counts, and draws the other values in grey. */
static const char *compared_value(struct frame_context *frame, const struct code_fact *fact)
{
    const struct look_code *before = frame->baseline ? &frame->baseline->looks[0]->code : NULL;
    const char *count = frame_context_count(frame, fact->value);
    int64_t distance = llabs(fact->value - frame->goal_rows);
    if (!frame->goal_table || fact->kind != FACT_ROWS || strcmp(fact->name, frame->goal_table) != 0)
        return count;
    for (uint32_t i = 0; before && i < before->fact_count; i++) {
        const struct code_fact *old = &before->facts[i];
        if (old->kind != FACT_ROWS || strcmp(old->name, fact->name) != 0 ||
            old->value == fact->value)
            continue;
        enum style style = distance < llabs(old->value - frame->goal_rows) ? STYLE_GOOD : STYLE_BAD;
        return frame_context_print(frame, "%s → " UI_STYLED("%s"),
                                   frame_context_count(frame, old->value),
                                   UI_LETTER(style | STYLE_BOLD), count);
    }
    return distance && frame->ended ? frame_context_print(frame, UI_BAD_BOLD("%s"), count) : count;
}

static const char *fact_text(struct frame_context *frame, unsigned side,
                             const struct code_fact *fact)
{
    const struct part *owner = look_part_id(frame->looks[side], fact->owner);
    const char *state = owner ? frame_context_state(frame, side, owner) : NULL;
    const char *label = frame->label ? frame->label(frame->model, fact->name) : NULL;
    const char *value =
        fact->hidden   ? UI_HIDDEN
        : !fact->known ? (fact->kind == FACT_KEY ? "nil" : "-")
        : frame->recorded
            ? compared_value(frame, fact)
            : frame_context_print(frame, UI_STYLED("%s"), UI_LETTER(fact_style(frame, side, fact)),
                                  frame_context_count(frame, fact->value));
    const char *name = label ? label : fact->name;
    if (state)
        return frame_context_print(frame, "%s " UI_BAD_BOLD("%s"), name, state);
    if (fact->kind == FACT_QUEUE && !fact->known) /* Only Kafka's consumers know their lag. */
        return frame_context_print(frame, chain_tr(frame, "%s up", "%s 정상"), name);
    return frame_context_print(
        frame,
        label ? "%s %s"
        : fact->kind == FACT_ROWS
            ? chain_tr(frame, fact->value == 1 && !fact->hidden ? "%s %s row" : "%s %s rows",
                       "%s %s행")
        : fact->kind == FACT_KEYS
            ? chain_tr(frame, fact->value == 1 && !fact->hidden ? "%s %s key" : "%s %s keys",
                       "%s 키 %s개")
        : fact->kind == FACT_QUEUE ? chain_tr(frame, "%s %s queued", "%s %s건 대기")
                                   : "%s = %s",
        name, value);
}

/* The sum of the pools of the processes that run the first route. */
struct pool_usage {
    int64_t active, size;
    unsigned pools;
    bool hidden;
    enum style style;
};

static struct pool_usage pool_usage_of(const struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    struct pool_usage usage = {0};
    if (frame->recorded) /* Fix shows only the outcome, so it leaves out the pool. */
        return usage;
    /* Every server has a pool, but it means nothing in a system without a database. */
    if (!chain_first(snapshot, KIND_MYSQL) && !chain_first(snapshot, KIND_MARIADB) &&
        !chain_first(snapshot, KIND_POSTGRES))
        return usage;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        const struct figure *figure = look_figure_of(snapshot, component, "pool_active");
        if (!figure || !figure->known || !code_runs_in(snapshot->code.listings, component->id))
            continue;
        usage.hidden |= figure->hidden;
        usage.pools++;
        usage.active += figure->value.number;
        usage.size += (int64_t)look_setting(snapshot, component, "maximumPoolSize");
    }
    usage.style = usage.active >= usage.size ? STYLE_WARN : STYLE_FLOW;
    return usage;
}

/* Returns NULL if there is no pool. */
static const char *pool_text(struct frame_context *frame, const struct pool_usage *usage)
{
    if (!usage->size)
        return NULL;
    const char *name =
        usage->pools > 1 ? chain_tr(frame, "all pools", "풀 합계") : chain_tr(frame, "pool", "풀");
    if (usage->hidden)
        return frame_context_print(
            frame, usage->pools > 1 ? "%s %s" : chain_tr(frame, "%s of %s", "%s 크기 %s"), name,
            frame_context_count(frame, usage->size));
    return frame_context_print(
        frame, chain_tr(frame, "%s " UI_STYLED("%s of %s"), "%s " UI_STYLED("%s/%s")), name,
        UI_LETTER(usage->active >= usage->size ? STYLE_WARN | STYLE_BOLD : STYLE_STRONG),
        frame_context_count(frame, usage->active), frame_context_count(frame, usage->size));
}

/* The longest legend has everything.  The others leave out the pool, and then the first facts. */
static void add_legends(struct frame_context *frame, struct code_box *box)
{
    for (unsigned side = 0; side < frame->sides; side++) {
        const struct look_code *code = &frame->looks[side]->code;
        /* A sum is left out, because a narrow status bar's single pool would contradict it. */
        struct pool_usage usage = pool_usage_of(frame, side);
        const char *text = NULL, *pool = usage.pools == 1 ? pool_text(frame, &usage) : NULL;
        for (uint32_t i = code->fact_count; i > 0; i--) {
            const char *fact = fact_text(frame, side, &code->facts[i - 1]);
            box->legends[side][i] = text =
                text ? frame_context_print(frame, "%s, %s", fact, text) : fact;
        }
        box->legends[side][0] =
            text && pool ? frame_context_print(frame, "%s, %s", text, pool) : text;
    }
}

static int data_columns(struct frame_context *frame)
{
    const struct look_code *code = &frame->looks[0]->code;
    int columns = frame->recorded ? FIX_DATA_COLUMNS : DATA_COLUMNS;
    for (uint32_t i = 0; i < code->fact_count; i++) {
        struct code_fact widest = code->facts[i]; /* The box must not grow with its numbers. */
        widest.value = widest.value > 9999 ? widest.value : 9999;
        widest.known = true, widest.hidden = false;
        const struct code_fact *fact = frame->recorded ? &code->facts[i] : &widest;
        columns = ui_max(columns, ui_width(fact_text(frame, 0, fact)) + 4);
    }
    return columns;
}

static void draw_data(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *owner = look_part_id(snapshot, snapshot->code.facts[0].owner);
    struct pool_usage usage = pool_usage_of(frame, 0);
    struct ui_dots dots = {.groups = {{usage.hidden ? 0 : usage.active, usage.style}},
                           .capacity = usage.size,
                           .is_limit = true};
    const char *pool = pool_text(frame, &usage);
    int count = (int)snapshot->code.fact_count;
    for (int i = 0; i < count; i++)
        owner = owner && snapshot->code.facts[i].owner == owner->id ? owner : NULL;
    struct rect inside = ui_frame(
        canvas, area, 1,
        &(struct ui_frame){.title = owner ? owner->name : chain_tr(frame, "data", "데이터"),
                           .tag = owner && snapshot->code.facts[0].kind <= FACT_ROWS
                                      ? chain_database_name(owner)
                                      : NULL});
    int dot_rows = pool && inside.rows - count > 2 ? 2 : 0;
    int pool_row = inside.row + inside.rows - 1 - dot_rows;
    int row = inside.row + (inside.row + count + 1 < pool_row);
    for (int i = 0; i < count && row < inside.row + inside.rows; i++)
        ui_text(canvas, row++, inside.column, 0, STYLE_MUTED,
                fact_text(frame, 0, &snapshot->code.facts[i]));
    if (pool && row <= pool_row)
        ui_text(canvas, pool_row, inside.column, 0, STYLE_MUTED, UI_FIT(inside.columns, pool));
    if (dot_rows)
        ui_dots(canvas, (struct rect){pool_row + 1, inside.column, dot_rows, 10}, &dots);
    struct ui_wire wire = chain_wire(frame, 0, owner, dots.groups[0].amount > 0);
    ui_wire(canvas, area.row + (area.rows - 1) / 2, area.column - WIRE_COLUMNS, WIRE_COLUMNS,
            &wire);
}

/* --- The picture ------------------------------------------------------------------------------ */

static int code_rows(const struct frame_context *frame, int columns)
{
    struct code_box boxes[2];
    arrange_boxes(frame, boxes, columns);
    int lines = ui_max(boxes[0].count, boxes[1].count);
    if (columns < 78) /* A phone wraps lines, but it has the rows for them. */
        return 2 + ui_max(4, ui_min(lines, 2 * VISIBLE_LINES));
    return 2 + (lines > MAX_VISIBLE_LINES ? VISIBLE_LINES : ui_max(lines, 4));
}

/* Lets a callout point at a component.  The cases share the picture, so each has the same area. */
static void register_area(const struct frame_context *frame, const struct canvas *canvas,
                          struct rect area, const char *name)
{
    for (unsigned side = 0; canvas->parts && !frame->recorded && side < frame->sides; side++)
        ui_regions_add(canvas, area,
                       session_variant(frame->model->session, frame->variants[side])->name, name);
}

static void register_component(const struct frame_context *frame, const struct canvas *canvas,
                               struct rect area, uint32_t id)
{
    const struct part *component = look_part_id(frame->looks[0], id);
    if (component)
        register_area(frame, canvas, area, component->name);
}

static void register_data(const struct frame_context *frame, const struct canvas *canvas,
                          struct rect area)
{
    for (uint32_t i = 0; i < frame->looks[0]->code.fact_count; i++)
        register_component(frame, canvas, area, frame->looks[0]->code.facts[i].owner);
}

/* A process's callout area is the whole box. A route's area is its own rows, and the last
 * route's includes the border. */
static void register_code(const struct frame_context *frame, const struct canvas *canvas,
                          struct rect area, const struct code_box *box)
{
    for (int row = box->first, end = row, top = 0; row < box->count && top < area.rows - 1;
         row = end) {
        const struct code_listing *listing = box->rows[row].listing;
        while (end < box->count && box->rows[end].listing == listing)
            end++;
        const int bottom = end < box->count ? ui_min(1 + end - box->first, area.rows) : area.rows;
        register_area(frame, canvas,
                      (struct rect){area.row + top, area.column, bottom - top, area.columns},
                      listing->name);
        for (uint32_t i = 0; i < listing->owner_count; i++)
            register_component(frame, canvas, area, listing->owners[i]);
        top = bottom;
    }
}

/* Fix has little room for text, so it shows data only if a goal counts it or a cache holds a
 * copy. */
static bool shows_data(const struct frame_context *frame)
{
    const struct look_code *code = &frame->looks[0]->code;
    if (frame->undecorated && !is_static(frame) && code->listing_count > 1)
        return false; /* A callout between two routes would cut through the box. */
    bool is_relevant = !frame->recorded || frame->goal_table;
    for (uint32_t i = 0; i < code->fact_count; i++)
        is_relevant = is_relevant || code->facts[i].kind == FACT_KEY;
    return is_relevant && !frame->unanswered;
}

/* Draws the data beside the code and returns the code's area, or else puts it into a legend. */
static struct rect place_data(struct frame_context *frame, struct canvas *canvas,
                              struct code_box boxes[2])
{
    struct rect area = ui_whole(canvas);
    int data = data_columns(frame) + WIRE_COLUMNS;
    int facts = (int)frame->looks[0]->code.fact_count;
    if (!canvas->large || boxes[1].count || frame->sides > 1 || !facts ||
        box_columns(frame, boxes, REQUEST_TEXT_COLUMNS) + data > area.columns) {
        add_legends(frame,
                    &boxes[boxes[1].count && box_columns(frame, &boxes[1], 0) >
                                                 box_columns(frame, boxes, REQUEST_TEXT_COLUMNS)]);
        register_data(frame, canvas,
                      (struct rect){area.rows - 1, area.columns * 3 / 4, 1, area.columns / 4});
        return area;
    }
    int rows = frame->recorded ? ui_min(area.rows, facts + 2) : area.rows;
    area.columns -= data;
    struct rect box = {(area.rows - rows) / 2, area.columns + WIRE_COLUMNS, rows,
                       data - WIRE_COLUMNS};
    draw_data(frame, canvas, box);
    register_data(frame, canvas, box);
    return area;
}

/* Returns the row after the first route that commits, or 0. What runs just before and after a
 * commit decides a race, whereas the lines at the top rarely do. */
static int committing_route_end(const struct code_box *box)
{
    bool commits = false;
    for (int row = 0; row < box->count; row++) {
        const struct code_line *line = code_row_line(&box->rows[row]);
        if (!line && commits)
            return row;
        commits |= line && line->step_type == STEP_COMMIT;
    }
    return commits ? box->count : 0;
}

/* A listing that has to scroll starts where its first changed line is visible, and in Fix also its
 * commit if both fit.  Scrolling goes on from there, and continues at the top. */
static void scroll_box(const struct frame_context *frame, struct canvas *canvas,
                       struct code_box *box)
{
    int visible = canvas->rows - 2, hidden = ui_max(0, box->count - visible), changed = 0;
    while (changed < box->count && !code_row_is_changed(frame, &box->rows[changed]))
        changed++;
    int start = changed < box->count && changed >= visible ? ui_min(changed - 1, hidden) : 0;
    if (frame->recorded)
        start = ui_max(start, ui_min(changed, committing_route_end(box) - visible));
    box->first = (start + ui_min((int)frame->model->scroll, hidden)) % (hidden + 1);
    canvas_scrolls(canvas, box->count, visible);
}

static void draw_code(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct code_box boxes[2];
    if (frame->exploring && round_trips_draw_request(frame, canvas))
        return;
    arrange_boxes(frame, boxes, canvas->columns);
    if (!boxes[0].count) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    struct rect area = shows_data(frame) ? place_data(frame, canvas, boxes) : ui_whole(canvas);
    int count = boxes[1].count ? 2 : 1;
    scroll_box(frame, canvas, boxes);
    if (count == 2) {
        int left = box_columns(frame, &boxes[0], REQUEST_TEXT_COLUMNS / 2);
        area.columns =
            left + (area.columns - 1 - left - box_columns(frame, &boxes[1], COUNT_COLUMNS)) / 2;
    }
    for (int i = 0; i < count; i++) {
        if (is_static(frame)) {
            code_static_draw(frame, canvas, area, &boxes[i]);
        } else {
            boxes[i].footer = code_footer(frame, &boxes[i]);
            code_box_draw(frame, canvas, area, &boxes[i]);
        }
        register_code(frame, canvas, area, &boxes[i]);
        area.column = area.columns + 1;
        area.columns = canvas->columns - area.column;
    }
}

static void append_listing(struct text *to, const struct code_listing *listing, bool as_method)
{
    static struct code_listing method; /* It is too large for the stack. */
    if (as_method) {
        code_listing_as_method(&method, listing);
        listing = &method;
    } else {
        text_printf(to, "route %s\n", listing->name);
    }
    for (uint32_t i = 0; i < listing->line_count; i++)
        text_printf(to, "%s%s\n", as_method ? "" : "    ", listing->lines[i].text);
}

void code_append_routes(struct text *to, const struct frame_context *frame)
{
    for (unsigned side = 0; frame->picture == &picture_code && side < frame->sides; side++) {
        const struct look_code *code = &frame->looks[side]->code;
        if (frame->sides > 1 && code->listing_count)
            text_printf(to, "# %s\n", frame->case_names[side]);
        for (uint32_t i = 0; i < code->listing_count; i++) {
            static struct code_listing commands;
            const struct code_listing *listing = &code->listings[i];
            if (!listing->name[0])
                continue;
            if (shows_commands(frame)) {
                copy_as_commands(&commands, listing, frame);
                listing = &commands;
            }
            append_listing(to, listing, frame->unanswered && listing->is_synchronized_method);
        }
    }
}

const struct picture picture_code = {"code", draw_code, .draws_all_cases = true, .rows = code_rows};
