/*
 * `view: stock` shows two servers that issue coupons from one stock, the locks at which their
 * requests wait, and what they have issued against that stock.
 */
#include "lab/app/pictures/box_chain.h"
#include "lab/app/pictures/explore/shapes.h"
#include "sim/route/route.h"

enum {
    STOCK_SERVERS = 2,
    STOCK_MIN_ROWS = 5,
    STOCK_BOXED_ROWS = 6,
    STOCK_MIN_COLUMNS = 38,
    STOCK_BOXED_COLUMNS = 76,
    STOCK_LABEL_COLUMNS = 11,
    STOCK_WIRE_COLUMNS = 11
};

struct stock_rush {
    const struct part *servers[STOCK_SERVERS], *database;
    const struct code_fact *stock, *issued;
    const char *lock; /* What Spring calls the route's `lock` step, or NULL without one. */
    int64_t row_waiters, max_server_waiters;
    bool is_row_locked;
};

static int64_t count_server_waiters(const struct look *look, const struct part *server)
{
    const struct process_view view = look_processes_find(&look->processes, server->id);
    return look_number(look, server, "queued") + view.waiting[RUN_WAIT_LOCK] +
           view.waiting[RUN_WAIT_POOL] + view.waiting[RUN_WAIT_RETRY];
}

static bool read_stock_rush(const struct frame_context *stage, struct stock_rush *rush)
{
    const struct look *look = stage->looks[0];
    const struct code_listing *route = &look->code.listings[0];
    *rush = (struct stock_rush){0};
    if (look->code.listing_count != 1 || route->owner_count != STOCK_SERVERS)
        return false;
    for (int i = 0; i < STOCK_SERVERS; i++) {
        rush->servers[i] = look_part_id(look, route->owners[i]);
        if (!rush->servers[i])
            return false;
        const int64_t waiting = count_server_waiters(look, rush->servers[i]);
        if (waiting > rush->max_server_waiters)
            rush->max_server_waiters = waiting;
    }
    for (const struct code_fact *fact = look->code.facts;
         fact < look->code.facts + look->code.fact_count; fact++) {
        if (fact->kind == FACT_VALUE)
            rush->stock = fact;
        else if (fact->kind == FACT_ROWS)
            rush->issued = fact;
    }
    bool has_updated = false;
    for (const struct code_line *line = route->lines; line < route->lines + route->line_count;
         line++) {
        rush->row_waiters += line->view.waiting[RUN_WAIT_ROW_LOCK];
        rush->is_row_locked |=
            rush->row_waiters || (has_updated && line->view.waiting[RUN_WAIT_NONE]);
        /* A request that finds no stock skips the update. */
        has_updated |= line->step_type == STEP_UPDATE && rush->stock && rush->stock->value > 0;
        if (line->locks)
            rush->lock = line->spring[stage->model->language];
    }
    rush->database = rush->stock ? look_part_id(look, rush->stock->keeper) : NULL;
    return rush->database && rush->issued && rush->stock->initial > 0;
}

/* Draws the waiting requests in front of the lock or pool, which is filled while a request holds
 * it. */
static void draw_pile_at_gate(struct canvas *canvas, struct rect area, int64_t waiting,
                              int64_t scale, const char *gate, bool is_held)
{
    static const struct bar_style open = {STYLE_RAISED, STYLE_TEXT, STYLE_LINE, "░"};
    const int columns = ui_width(gate) + 2;
    area.columns -= columns + 1;
    shape_draw_pile(canvas, area,
                    &(struct shape_pile){waiting, .style = STYLE_WARN, .scale = scale});
    for (int i = 0; i < area.rows; i++)
        shape_fill_bar(canvas, area.row + i, area.column + area.columns + 1, columns,
                       is_held ? &bar_healthy : &open, i == (area.rows - 1) / 2 ? gate : NULL);
}

/* The wire to the right of the area shows the stock that the server's leading request has read. */
static void draw_stock_server(struct frame_context *stage, struct canvas *canvas, struct rect area,
                              const struct stock_rush *rush, const struct part *server)
{
    const struct look *look = stage->looks[0];
    const struct process_view view = look_processes_find(&look->processes, server->id);
    const int64_t waiting = count_server_waiters(look, server);
    const int64_t errors = look_number(look, server, "errors");
    const bool is_active = view.waiting[RUN_WAIT_NONE] > 0;
    const char *read = view.has_read ? PRINT("read %s", "%s 읽음",
                                             styled_count(stage, view.value_read, STYLE_STRONG))
                                     : NULL;
    const char *failed =
        errors ? frame_context_amount(stage, STYLE_BAD, errors, "%s failed", "실패 %s건") : NULL;
    const int end = area.column + area.columns;
    struct ui_box box =
        shape_make_component_box(stage, server, frame_context_print(stage, "JVM %s", server->name));
    struct rect inside = area;
    if (area.rows > 1) {
        struct ui_wire wire = chain_wire(stage, 0, rush->database, is_active);
        wire.above = read;
        box.tag = waiting ? shape_format_waiting(stage, waiting) : NULL;
        box.legend = view.waiting[RUN_WAIT_RETRY]
                         ? frame_context_amount(stage, STYLE_WARN, view.waiting[RUN_WAIT_RETRY],
                                                "%s will retry", "재시도 예정 %s건")
                         : failed;
        inside = ui_box(canvas, area, &box);
        ui_wire(canvas, area.row + area.rows / 2, end, STOCK_WIRE_COLUMNS, &wire);
    } else {
        inside.column =
            ui_max(ui_width("shop-2 "),
                   shape_draw_component_label(stage, canvas, area, server, server->name));
        inside.columns = end - inside.column;
        ui_text(canvas, area.row, end + 1, 0, STYLE_MUTED,
                UI_FIT(STOCK_WIRE_COLUMNS - 1, read ? read : failed));
    }
    const char *gate =
        rush->lock ? UI_FIT(inside.columns / 2, rush->lock, SAY("lock", "락")) : SAY("pool", "풀");
    if (!box.state)
        draw_pile_at_gate(canvas, inside, waiting, rush->max_server_waiters, gate, is_active);
}

/* Both bars have room for twice the stock, so that an excess extends beyond the stock's bar. */
static void draw_stock_bars(struct frame_context *stage, struct canvas *canvas, struct rect area,
                            const struct stock_rush *rush)
{
    const int64_t initial = rush->stock->initial, issued = rush->issued->value;
    const int64_t scale = chain_capacity(2 * initial, issued);
    const int left = area.column + STOCK_LABEL_COLUMNS,
              columns = area.columns - STOCK_LABEL_COLUMNS;
    const int limit = shape_scale_amount(initial, scale, columns);
    const int excess =
        ui_min(columns - limit, shape_scale_amount(issued - initial, scale, columns));
    const int64_t amounts[] = {rush->stock->value, issued};
    const char *labels[] = {
        frame_context_amount(stage, STYLE_STRONG, amounts[0], "stock %s", "재고 %s"),
        frame_context_amount(stage, excess ? STYLE_BAD : STYLE_STRONG, issued, "issued %s",
                             "발급 %s")};
    const int last = area.row + area.rows - 1;
    for (int i = 0; i < 2; i++) {
        const int row = i ? last : area.row;
        ui_text(canvas, row, area.column, 0, STYLE_MUTED,
                UI_FIT(STOCK_LABEL_COLUMNS - 1, labels[i], frame_context_count(stage, amounts[i])));
        ui_repeat(canvas, row, left, limit, STYLE_LINE, "·");
        ui_repeat(canvas, row, left, shape_scale_amount(amounts[i], initial, limit),
                  i ? STYLE_GOOD : STYLE_FLOW, "■");
    }
    shape_fill_bar(canvas, last, left + limit, excess, &bar_failing, SAY("oversold", "초과 발급"));
}

static void draw_stock(struct frame_context *stage, unsigned side, struct canvas *canvas)
{
    struct stock_rush rush;
    if (!stage->exploring || canvas->rows < STOCK_MIN_ROWS || canvas->columns < STOCK_MIN_COLUMNS ||
        !read_stock_rush(stage, &rush)) {
        picture_map.draw(stage, side, canvas);
        return;
    }
    const bool is_boxed =
        canvas->rows >= STOCK_BOXED_ROWS && canvas->columns >= STOCK_BOXED_COLUMNS;
    const int rows = is_boxed ? canvas->rows / STOCK_SERVERS : 1;
    const int right = is_boxed ? canvas->columns * 14 / 25 : canvas->columns;
    for (int i = 0; i < STOCK_SERVERS; i++)
        draw_stock_server(stage, canvas,
                          (struct rect){i * rows, 0, rows, right - STOCK_WIRE_COLUMNS}, &rush,
                          rush.servers[i]);
    const struct ui_box box =
        shape_make_component_box(stage, rush.database, chain_database_name(rush.database));
    struct rect inside = {STOCK_SERVERS, 0, canvas->rows - STOCK_SERVERS, canvas->columns};
    int indent = 0;
    if (is_boxed)
        inside = ui_box(
            canvas, (struct rect){0, right, STOCK_SERVERS * rows, canvas->columns - right}, &box);
    else if (inside.rows >= STOCK_MIN_ROWS)
        inside = ui_box(canvas, inside, &box);
    else
        indent = shape_draw_component_label(stage, canvas, inside, rush.database, box.title);
    if (box.state)
        return;
    draw_pile_at_gate(canvas,
                      (struct rect){inside.row, inside.column + indent, 1, inside.columns - indent},
                      rush.row_waiters, 0, SAY("row lock", "행 락"), rush.is_row_locked);
    draw_stock_bars(stage, canvas,
                    (struct rect){inside.row + 1 + (inside.rows > 3), inside.column,
                                  2 + (inside.rows > 4), inside.columns},
                    &rush);
}

const struct picture picture_stock = {.name = "stock", .draw = draw_stock};
