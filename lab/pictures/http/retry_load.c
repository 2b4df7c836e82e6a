/*
 * Draws `view: storm` in Explore: orders and retries against the server's capacity, above the queue
 * that their excess builds.
 */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/explore.h"
#include "lab/pictures/shapes.h"
#include "sim/engine/minmax.h"

enum {
    LOAD_BAR_ROWS = 3,
    LOAD_MIN_ROWS = 5,
    LOAD_MIN_COLUMNS = 36,
    LOAD_BOXED_COLUMNS = 70,
    LOAD_THREADS_COLUMNS = 27,
    LOAD_WIRE_COLUMNS = 6
};

struct retry_load {
    const struct look *snapshot;
    const struct part *client, *server;
    int64_t orders, retries, capacity; /* Per second. */
    int64_t blocked;                   /* The orders and retries that the breaker stops. */
    struct shape_pile queue, threads;
};

static int64_t read_rate_or_zero(const struct look *snapshot, const struct part *component,
                                 const char *metric)
{
    const int64_t rate = chain_rate(snapshot, component, metric);
    return rate > 0 ? rate : 0;
}

/* Returns requests per second, or 0 if the server's own settings do not determine its capacity. */
static int64_t compute_server_capacity(const struct look *snapshot, const struct part *server)
{
    const uint64_t cpu_ns = look_setting(snapshot, server, "service");
    const uint64_t thread_ns = cpu_ns + look_setting(snapshot, server, "external");
    const uint64_t cores = look_setting(snapshot, look_part_id(snapshot, server->machine), "cores");
    if (!thread_ns || server->to || snapshot->code.listing_count || snapshot->walls.loops)
        return 0;
    const uint64_t rate =
        (look_setting(snapshot, server, "maxThreads") * SECOND_NS + thread_ns / 2) / thread_ns;
    return (int64_t)(cpu_ns ? min_u64(rate, cores * SECOND_NS / cpu_ns) : rate);
}

static bool read_retry_load(const struct frame_context *frame, struct retry_load *load)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *client = frame_context_client(frame, 0),
                      *server = chain_first(snapshot, KIND_SERVER);
    if (!client || !server || client->to != server->id)
        return false;
    *load = (struct retry_load){
        .snapshot = snapshot,
        .client = client,
        .server = server,
        .orders = chain_offered_load(snapshot, client),
        .retries = read_rate_or_zero(snapshot, client, "retries"),
        .capacity = compute_server_capacity(snapshot, server),
        .blocked = read_rate_or_zero(snapshot, client, "not_permitted"),
        .queue = {look_number(snapshot, server, "queued"), snapshot->waits.queue.queued_abandoned,
                  .style = STYLE_WARN},
        .threads = {look_number(snapshot, server, "threads_busy"),
                    snapshot->waits.queue.working_abandoned, .style = STYLE_FLOW}};
    return load->capacity > 0;
}

static void draw_load_bar(struct frame_context *frame, struct canvas *canvas,
                          const struct retry_load *load)
{
    const int columns = canvas->columns;
    const int64_t total = load->orders + load->retries;
    const int64_t scale = chain_capacity(2 * load->capacity, total);
    const int end = shape_scale_amount(total, scale, columns);
    const int sent = shape_scale_amount(total - load->blocked, scale, columns);
    const int orders = shape_scale_amount(load->orders, total, sent);
    const int limit = shape_scale_amount(load->capacity, scale, columns);
    const char *label =
        frame_context_amount(frame, STYLE_FLOW, load->orders, "%s orders/s", "주문 %s/s");
    if (load->retries)
        label = PRINT("%s + %s retries/s", "%s + 재시도 %s/s", label,
                      styled_count(frame, load->retries, STYLE_WARN));
    ui_text(canvas, 0, 0, 0, STYLE_MUTED, UI_FIT(columns, label));
    ui_repeat(canvas, 1, end, limit - end, STYLE_LINE, "·");
    shape_fill_bar(canvas, 1, 0, orders, &bar_healthy, NULL);
    shape_fill_bar(canvas, 1, orders, sent - orders, &bar_waiting, NULL);
    ui_repeat(canvas, 1, sent, end - sent, STYLE_MUTED, "░");
    ui_regions_add(canvas, (struct rect){0, 0, 2, columns}, "client", load->client->name);
    const char *breaker = load->blocked ? SAY("░ breaker blocks", "░ 서킷이 차단") : "";
    if (!frame_context_is_dead(frame, 0, load->server)) {
        const char *capacity =
            PRINT("↑ capacity %s/s", "↑ 용량 %s/s", frame_context_count(frame, load->capacity));
        canvas_fill(canvas, 1, limit, 1, 1, STYLE_BASE);
        ui_text(canvas, 1, limit, 0, STYLE_STRONG, "┃");
        ui_text(canvas, 2, limit, 0,
                total - load->blocked > load->capacity ? STYLE_BAD | STYLE_BOLD : STYLE_TEXT,
                UI_FIT(columns - limit, capacity));
    }
    if (!shape_write_if_blank(canvas, 0, ui_width(label) + 3, STYLE_TEXT, breaker) &&
        !shape_write_if_blank(canvas, 2, 0, STYLE_TEXT, breaker))
        shape_write_if_blank(canvas, 2, columns - ui_width(breaker), STYLE_TEXT, breaker);
}

/* Says why the server's work does not turn into orders, or returns NULL. */
static const char *format_wasted_work(struct frame_context *frame, const struct retry_load *load)
{
    const char *state = shape_get_component_state(frame, load->server);
    const int64_t errors = read_rate_or_zero(load->snapshot, load->server, "errors");
    const int64_t shed = read_rate_or_zero(load->snapshot, load->server, "refused");
    if (state)
        return frame_context_print(frame, UI_BAD_BOLD("%s"), state);
    if (load->threads.abandoned || load->queue.abandoned)
        return SAY(UI_BAD("○ timed out"), UI_BAD("○ 타임아웃"));
    if (shed)
        return frame_context_amount(frame, STYLE_BAD, shed, "%s rejected/s", "거절 %s/s");
    return errors ? frame_context_amount(frame, STYLE_BAD, errors, "%s errors/s", "에러 %s/s")
                  : NULL;
}

static struct ui_dots make_thread_dots(const struct retry_load *load)
{
    return (struct ui_dots){.groups = {{load->threads.abandoned, STYLE_BAD},
                                       {load->threads.count - load->threads.abandoned, STYLE_FLOW}},
                            .capacity =
                                (int64_t)look_setting(load->snapshot, load->server, "maxThreads"),
                            .is_limit = true};
}

static void draw_load_boxes(struct frame_context *frame, struct canvas *canvas,
                            const struct retry_load *load)
{
    const int rows = canvas->rows - LOAD_BAR_ROWS, right = canvas->columns - LOAD_THREADS_COLUMNS;
    const struct rect queue = {LOAD_BAR_ROWS, 0, rows, right - LOAD_WIRE_COLUMNS};
    const struct rect threads = {LOAD_BAR_ROWS, right, rows, LOAD_THREADS_COLUMNS};
    struct ui_frame queue_frame = {.title = SAY("Tomcat queue", "Tomcat 대기열"),
                                   .tag = shape_format_waiting(frame, load->queue.count)};
    const int64_t per_dot =
        shape_draw_pile(canvas, ui_frame(canvas, queue, 1, &queue_frame), &load->queue);
    if (per_dot > 1)
        queue_frame.legend =
            PRINT("● = %s requests", "● = %s건", frame_context_count(frame, per_dot));
    ui_frame(canvas, queue, 1, &queue_frame);
    ui_regions_add(canvas, queue, "queue", load->server->name);
    struct ui_box box = shape_make_component_box(frame, load->server, SAY("threads", "스레드"));
    box.name = "threads";
    box.dots = make_thread_dots(load);
    box.legend = box.state ? NULL : format_wasted_work(frame, load);
    ui_box(canvas, threads, &box);
    const struct ui_wire wire = chain_wire(frame, 0, load->server, load->threads.count > 0);
    shape_connect_boxes(canvas, queue.row + (rows - 1) / 2, queue, threads, &wire);
}

static void draw_load_rows(struct frame_context *frame, struct canvas *canvas,
                           const struct retry_load *load)
{
    const int last = canvas->rows - 1, left = ui_width("threads ");
    const int columns = canvas->columns - left - ui_width(" 000 rejected/s");
    const int right = left + columns + 1;
    const struct ui_dots threads = make_thread_dots(load);
    ui_text(canvas, LOAD_BAR_ROWS, 0, 0, STYLE_STRONG, SAY("queue", "대기열"));
    shape_draw_pile(canvas, (struct rect){LOAD_BAR_ROWS, left, last - LOAD_BAR_ROWS, columns},
                    &load->queue);
    ui_text(canvas, LOAD_BAR_ROWS, right, 0, STYLE_MUTED,
            UI_FIT(canvas->columns - right, shape_format_waiting(frame, load->queue.count)));
    ui_text(canvas, last, 0, 0, STYLE_STRONG, SAY("threads", "스레드"));
    ui_dots(canvas, (struct rect){last, left, 1, columns}, &threads);
    ui_text(canvas, last, right, 0, STYLE_MUTED,
            UI_FIT(canvas->columns - right, format_wasted_work(frame, load)));
    ui_regions_add(canvas,
                   (struct rect){LOAD_BAR_ROWS, 0, canvas->rows - LOAD_BAR_ROWS, canvas->columns},
                   "threads", load->server->name);
}

bool retry_load_draw_against_capacity(struct frame_context *frame, struct canvas *canvas)
{
    struct retry_load load;
    if (canvas->rows < LOAD_MIN_ROWS || canvas->columns < LOAD_MIN_COLUMNS ||
        !read_retry_load(frame, &load))
        return false;
    draw_load_bar(frame, canvas, &load);
    if (canvas->rows > LOAD_MIN_ROWS && canvas->columns >= LOAD_BOXED_COLUMNS)
        draw_load_boxes(frame, canvas, &load);
    else
        draw_load_rows(frame, canvas, &load);
    return true;
}
