/*
 * `view: stock` shows two servers that issue coupons from one stock, the locks at which their
 * requests wait, and what they have issued against that stock.
 */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/shapes.h"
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

struct stock_view {
    const struct part *servers[STOCK_SERVERS], *database;
    const struct code_fact *stock, *issued;
    const char *lock; /* What Spring calls the route's `lock` step, or NULL without one. */
    int64_t row_waiters, max_server_waiters;
    bool is_row_locked;
};

static int64_t count_server_waiters(const struct look *snapshot, const struct part *server)
{
    const struct process_view view = processes_snapshot_find(&snapshot->processes, server->id);
    return look_number(snapshot, server, "queued") + view.waiting[RUN_WAIT_LOCK] +
           view.waiting[RUN_WAIT_POOL] + view.waiting[RUN_WAIT_RETRY];
}

static bool read_stock_view(const struct frame_context *frame, struct stock_view *stock_view)
{
    const struct look *snapshot = frame->looks[0];
    const struct code_listing *route = &snapshot->code.listings[0];
    *stock_view = (struct stock_view){0};
    if (snapshot->code.listing_count != 1 || route->owner_count != STOCK_SERVERS)
        return false;
    for (int i = 0; i < STOCK_SERVERS; i++) {
        stock_view->servers[i] = look_part_id(snapshot, route->owners[i]);
        if (!stock_view->servers[i])
            return false;
        const int64_t waiting = count_server_waiters(snapshot, stock_view->servers[i]);
        if (waiting > stock_view->max_server_waiters)
            stock_view->max_server_waiters = waiting;
    }
    for (const struct code_fact *fact = snapshot->code.facts;
         fact < snapshot->code.facts + snapshot->code.fact_count; fact++) {
        if (fact->kind == FACT_VALUE)
            stock_view->stock = fact;
        else if (fact->kind == FACT_ROWS)
            stock_view->issued = fact;
    }
    bool has_updated = false;
    for (const struct code_line *line = route->lines; line < route->lines + route->line_count;
         line++) {
        stock_view->row_waiters += line->view.waiting[RUN_WAIT_ROW_LOCK];
        stock_view->is_row_locked |=
            stock_view->row_waiters || (has_updated && line->view.waiting[RUN_WAIT_NONE]);
        /* A request that finds no stock skips the update. */
        has_updated |=
            line->step_type == STEP_UPDATE && stock_view->stock && stock_view->stock->value > 0;
        if (line->opens_lock)
            stock_view->lock = line->spring[frame->model->language];
    }
    stock_view->database =
        stock_view->stock ? look_part_id(snapshot, stock_view->stock->owner) : NULL;
    return stock_view->database && stock_view->issued && stock_view->stock->initial > 0;
}

/* Draws the waiting requests in front of the lock or pool, which is filled while a request holds
 * it. */
static void draw_lock_waiters(struct canvas *canvas, struct rect area, int64_t waiting,
                              int64_t scale, const char *lock_label, bool is_held)
{
    static const struct bar_style unlocked_style = {STYLE_RAISED, STYLE_TEXT, STYLE_LINE, "░"};
    const int columns = ui_width(lock_label) + 2;
    area.columns -= columns + 1;
    shape_draw_pile(canvas, area,
                    &(struct shape_pile){waiting, .style = STYLE_WARN, .scale = scale});
    for (int i = 0; i < area.rows; i++)
        shape_fill_bar(canvas, area.row + i, area.column + area.columns + 1, columns,
                       is_held ? &bar_healthy : &unlocked_style,
                       i == (area.rows - 1) / 2 ? lock_label : NULL);
}

/* The wire to the right of the area shows the stock that the server's leading request has read. */
static void draw_stock_server(struct frame_context *frame, struct canvas *canvas, struct rect area,
                              const struct stock_view *stock_view, const struct part *server)
{
    const struct look *snapshot = frame->looks[0];
    const struct process_view view = processes_snapshot_find(&snapshot->processes, server->id);
    const int64_t waiting = count_server_waiters(snapshot, server);
    const int64_t errors = look_number(snapshot, server, "errors");
    const bool is_active = view.waiting[RUN_WAIT_NONE] > 0;
    const char *read_text =
        view.has_read
            ? PRINT("read %s", "%s 읽음", styled_count(frame, view.value_read, STYLE_STRONG))
            : NULL;
    const char *failed =
        errors ? frame_context_amount(frame, STYLE_BAD, errors, "%s failed", "실패 %s건") : NULL;
    const int end = area.column + area.columns;
    const char *title = server->name;
    if (server_stack_is_java(look_setting(snapshot, server, "stack")))
        title = frame_context_print(frame, "JVM %s", server->name);
    struct ui_box box = shape_make_component_box(frame, server, title);
    struct rect inside = area;
    if (area.rows > 1) {
        struct ui_wire wire = chain_wire(frame, 0, stock_view->database, is_active);
        wire.above = read_text;
        box.tag = waiting ? shape_format_waiting(frame, waiting) : NULL;
        box.legend = view.waiting[RUN_WAIT_RETRY]
                         ? frame_context_amount(frame, STYLE_WARN, view.waiting[RUN_WAIT_RETRY],
                                                "%s will retry", "재시도 예정 %s건")
                         : failed;
        inside = ui_box(canvas, area, &box);
        ui_wire(canvas, area.row + area.rows / 2, end, STOCK_WIRE_COLUMNS, &wire);
    } else {
        inside.column =
            ui_max(ui_width("shop-2 "),
                   shape_draw_component_label(frame, canvas, area, server, server->name));
        inside.columns = end - inside.column;
        ui_text(canvas, area.row, end + 1, 0, STYLE_MUTED,
                UI_FIT(STOCK_WIRE_COLUMNS - 1, read_text ? read_text : failed));
    }
    const char *lock_label = stock_view->lock
                                 ? UI_FIT(inside.columns / 2, stock_view->lock, SAY("lock", "락"))
                                 : SAY("pool", "풀");
    if (!box.state)
        draw_lock_waiters(canvas, inside, waiting, stock_view->max_server_waiters, lock_label,
                          is_active);
}

/* Both bars have room for twice the stock, so that an excess extends beyond the stock's bar. */
static void draw_stock_bars(struct frame_context *frame, struct canvas *canvas, struct rect area,
                            const struct stock_view *stock_view)
{
    const int64_t initial = stock_view->stock->initial, issued = stock_view->issued->value;
    const int64_t scale = chain_capacity(2 * initial, issued);
    const int left = area.column + STOCK_LABEL_COLUMNS,
              columns = area.columns - STOCK_LABEL_COLUMNS;
    const int limit = shape_scale_amount(initial, scale, columns);
    const int excess =
        ui_min(columns - limit, shape_scale_amount(issued - initial, scale, columns));
    const int64_t amounts[] = {stock_view->stock->value, issued};
    const char *labels[] = {
        frame_context_amount(frame, STYLE_STRONG, amounts[0], "stock %s", "재고 %s"),
        frame_context_amount(frame, excess ? STYLE_BAD : STYLE_STRONG, issued, "issued %s",
                             "발급 %s")};
    const int last = area.row + area.rows - 1;
    for (int i = 0; i < 2; i++) {
        const int row = i ? last : area.row;
        ui_text(canvas, row, area.column, 0, STYLE_MUTED,
                UI_FIT(STOCK_LABEL_COLUMNS - 1, labels[i], frame_context_count(frame, amounts[i])));
        ui_repeat(canvas, row, left, limit, STYLE_LINE, "·");
        ui_repeat(canvas, row, left, shape_scale_amount(amounts[i], initial, limit),
                  i ? STYLE_GOOD : STYLE_FLOW, "■");
    }
    shape_fill_bar(canvas, last, left + limit, excess, &bar_failing, SAY("oversold", "초과 발급"));
}

static void draw_stock(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct stock_view stock_view;
    if (!frame->exploring || canvas->rows < STOCK_MIN_ROWS || canvas->columns < STOCK_MIN_COLUMNS ||
        !read_stock_view(frame, &stock_view)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    const bool is_boxed =
        canvas->rows >= STOCK_BOXED_ROWS && canvas->columns >= STOCK_BOXED_COLUMNS;
    const int rows = is_boxed ? canvas->rows / STOCK_SERVERS : 1;
    const int right = is_boxed ? canvas->columns * 14 / 25 : canvas->columns;
    for (int i = 0; i < STOCK_SERVERS; i++)
        draw_stock_server(frame, canvas,
                          (struct rect){i * rows, 0, rows, right - STOCK_WIRE_COLUMNS}, &stock_view,
                          stock_view.servers[i]);
    const struct ui_box box = shape_make_component_box(frame, stock_view.database,
                                                       chain_database_name(stock_view.database));
    struct rect inside = {STOCK_SERVERS, 0, canvas->rows - STOCK_SERVERS, canvas->columns};
    int indent = 0;
    if (is_boxed)
        inside = ui_box(
            canvas, (struct rect){0, right, STOCK_SERVERS * rows, canvas->columns - right}, &box);
    else if (inside.rows >= STOCK_MIN_ROWS)
        inside = ui_box(canvas, inside, &box);
    else
        indent = shape_draw_component_label(frame, canvas, inside, stock_view.database, box.title);
    if (box.state)
        return;
    draw_lock_waiters(
        canvas, (struct rect){inside.row, inside.column + indent, 1, inside.columns - indent},
        stock_view.row_waiters, 0, SAY("row lock", "행 락"), stock_view.is_row_locked);
    draw_stock_bars(frame, canvas,
                    (struct rect){inside.row + 1 + (inside.rows > 3), inside.column,
                                  2 + (inside.rows > 4), inside.columns},
                    &stock_view);
}

const struct picture picture_stock = {.name = "stock", .draw = draw_stock};
