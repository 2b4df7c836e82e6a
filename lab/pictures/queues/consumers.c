/* Draws a RabbitMQ queue's ready and unacknowledged messages, and those that each worker holds. */
#include "lab/pictures/queues/consumers.h"

#include "lab/pictures/box_chain.h"
#include "lab/pictures/endpoints.h"
#include "sim/worker/ack.h"

enum {
    MAX_CONSUMERS = 12,
    MIN_CONSUMER_ROWS = 3,
    MIN_BACKLOG_SCALE = 350,
    CONSUMERS_BOX_COLUMNS = 43,
    HOLDING_COLUMNS = 10, /* The width of the text at the end of a worker's row. */
    MIN_HOLDING_DOT_COLUMNS = 5
};

struct consumer {
    const struct part *worker;
    int64_t outstanding; /* The messages that it has received and not finished. */
    bool is_down;
};

struct consumers {
    const struct look *snapshot;
    const struct part *client, *queue;
    struct consumer list[MAX_CONSUMERS];
    int count, running, idle;
    int64_t ready, unacked, scale;
    /* One worker is idle, although another one holds messages that it has not started. */
    bool is_uneven;
};

int64_t consumers_count_messages(const struct look *snapshot, const struct part *client)
{
    uint64_t count = look_setting(snapshot, client, "count");
    return count < INT32_MAX ? (int64_t)count : 0;
}

static bool read_consumer_states(const struct frame_context *frame, unsigned side,
                                 struct consumers *consumers)
{
    const struct look *snapshot = frame->looks[side];
    bool has_prefetched = false, has_available_worker = false;
    *consumers = (struct consumers){.snapshot = snapshot,
                                    .client = frame_context_client(frame, side),
                                    .queue = chain_first(snapshot, KIND_RABBITMQ)};
    if (!consumers->client || !consumers->queue)
        return false;
    consumers->ready = look_number(snapshot, consumers->queue, "ready");
    consumers->unacked = look_number(snapshot, consumers->queue, "unacked");
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (component->kind != KIND_WORKER)
            continue;
        if (consumers->count == MAX_CONSUMERS)
            return false;
        /* A worker's backlog is the broker's ready messages and its own prefetched ones. */
        bool is_down = frame_context_is_dead(frame, side, component);
        int64_t prefetched =
            is_down ? 0 : look_number(snapshot, component, "backlog") - consumers->ready;
        int64_t busy = is_down ? 0 : look_number(snapshot, component, "busy");
        int64_t outstanding = busy + (prefetched > 0 ? prefetched : 0);
        consumers->list[consumers->count++] = (struct consumer){component, outstanding, is_down};
        consumers->running += !is_down;
        consumers->idle += !is_down && !outstanding;
        has_available_worker |=
            !is_down && !outstanding && !(frame->exploring && component->cut_to);
        has_prefetched |= prefetched > busy;
    }
    int64_t total = consumers_count_messages(snapshot, consumers->client);
    consumers->scale =
        chain_capacity(total ? total : MIN_BACKLOG_SCALE, consumers->ready + consumers->unacked);
    consumers->is_uneven = has_available_worker && has_prefetched && !frame->unanswered;
    return consumers->count > 0;
}

static struct ui_node make_producer_node(struct frame_context *frame,
                                         const struct consumers *consumers)
{
    int64_t failed = (int64_t)consumers->snapshot->status.requests.failed;
    struct ui_node node = {.box = {.title = SAY("shop", "쇼핑몰"),
                                   .name = "client",
                                   .component = consumers->client->name},
                           .columns = 19,
                           .drop_order = 1};
    node.box.lines[0] = frame_context_amount(frame, STYLE_STRONG,
                                             consumers->snapshot->status.values[STATUS_THROUGHPUT],
                                             "%s orders/s", "초당 %s건");
    if (failed > 0)
        node.box.lines[1] =
            frame_context_amount(frame, STYLE_BAD, failed, "%s failed", "실패 %s건");
    return node;
}

static struct ui_node make_queue_backlog_node(struct frame_context *frame, unsigned side,
                                              const struct consumers *consumers)
{
    struct ui_node node = chain_node(frame, side, consumers->queue, "queue", "RabbitMQ", 34);
    struct ui_box *box = &node.box;
    node.wire = chain_client_wire(frame, side);
    box->dots = (struct ui_dots){.capacity = consumers->scale, .unit = SAY(" orders", "건")};
    if (frame->unanswered) { /* Where the messages wait would reveal the answer. */
        int64_t queued = consumers->ready + consumers->unacked;
        box->lines[0] = frame_context_amount(frame, STYLE_STRONG, queued, "%s queued", "%s건 대기");
        box->dots.groups[0] = (struct ui_dot_group){queued, STYLE_FLOW};
        return node;
    }
    /* Fix would compare an amber amount, but fewer ready messages are not better. */
    bool is_comparing = frame->recorded && !frame->exploring;
    enum style unacked_style = consumers->is_uneven ? STYLE_WARN : STYLE_FLOW;
    box->lines[0] = frame_context_amount(frame, is_comparing ? STYLE_STRONG : STYLE_WARN,
                                         consumers->ready, "%s waiting", "%s건 대기");
    box->lines[1] =
        frame_context_amount(frame, is_comparing ? STYLE_STRONG : unacked_style, consumers->unacked,
                             "%s delivered, no ack yet", "ACK 대기 %s건");
    box->short_lines[1] = frame_context_amount(frame, is_comparing ? STYLE_STRONG : unacked_style,
                                               consumers->unacked, "%s unacked", "ACK 대기 %s건");
    if (frame->exploring && !consumers->unacked &&
        look_setting(consumers->snapshot, consumers->list[0].worker, "ack") == ACK_NONE) {
        box->lines[1] = SAY("autoAck ignores prefetch", "autoAck은 prefetch 무시");
        box->short_lines[1] = SAY("prefetch off", "prefetch 무시");
    }
    box->dots.groups[0] = (struct ui_dot_group){consumers->unacked, unacked_style};
    box->dots.groups[1] = (struct ui_dot_group){consumers->ready, STYLE_WARN};
    return node;
}

static const char *format_consumer_summary(struct frame_context *frame,
                                           const struct consumers *consumers)
{
    int64_t lost = consumers->snapshot->status.values[STATUS_LOST];
    /* Explore keeps running, so an old loss must not hide the current state. */
    if (lost && !frame->exploring)
        return frame_context_amount(frame, STYLE_BAD, lost, "%s lost", "%s건 유실");
    if (!consumers->running)
        return SAY(UI_BAD_BOLD("stopped"), UI_BAD_BOLD("중지됨"));
    if (frame->unanswered)
        return frame_context_amount(frame, STYLE_STRONG, consumers->running, "%s running",
                                    "%s대 실행 중");
    if (consumers->is_uneven)
        return frame_context_amount(frame, STYLE_WARN, consumers->idle, "%s idle", "%s대 유휴");
    const char *busy = styled_count(frame, consumers->running - consumers->idle, STYLE_STRONG);
    if (consumers->idle)
        return PRINT("%s of %s busy", "%s / %s대 처리 중", busy,
                     frame_context_count(frame, consumers->running));
    return PRINT("%s busy", "%s대 처리 중", busy);
}

/* Returns "250, 240, 0, 0", for a box that has no row for each worker. */
static const char *format_held_message_counts(struct frame_context *frame,
                                              const struct consumers *consumers)
{
    const char *list = "";
    for (int i = 0; i < consumers->count; i++)
        list =
            frame_context_print(frame, "%s%s" UI_TEXT("%s"), list, i ? ", " : "",
                                consumers->list[i].is_down
                                    ? "-"
                                    : frame_context_count(frame, consumers->list[i].outstanding));
    return list;
}

static void draw_consumer_row(struct frame_context *frame, struct canvas *canvas, struct rect row,
                              const struct consumers *consumers, const struct consumer *consumer)
{
    enum style style = consumers->is_uneven ? STYLE_WARN : STYLE_FLOW;
    int name_columns = 0, end = row.column + row.columns;
    for (int i = 0; i < consumers->count; i++)
        name_columns = ui_max(name_columns, ui_width(consumers->list[i].worker->name) + 1);
    const char *count_text = frame_context_print(frame, UI_TEXT("%s"),
                                                 frame_context_count(frame, consumer->outstanding));
    const char *state = consumer->is_down       ? SAY("stopped", "중지됨")
                        : frame->unanswered     ? SAY("running", "실행 중")
                        : consumer->outstanding ? PRINT("holds %s", "%s건 보유", count_text)
                                                : SAY("idle", "유휴");
    if (frame->exploring && !consumer->is_down && !consumer->outstanding &&
        consumer->worker->cut_to)
        state = SAY(UI_BAD("cut off"), UI_BAD("통신 단절"));
    if (row.columns < name_columns + HOLDING_COLUMNS)
        state = consumer->is_down ? "-" : frame->unanswered ? "" : count_text;
    if (frame->exploring)
        ui_regions_add(canvas, row, NULL, consumer->worker->name);
    end = ui_right(canvas, row.row, end, STYLE_MUTED, state);
    ui_text(canvas, row.row, row.column, 0, STYLE_TEXT,
            UI_FIT(end - 1 - row.column, consumer->worker->name));
    struct rect dots = {row.row, row.column + name_columns, 1,
                        row.columns - name_columns - HOLDING_COLUMNS - 1};
    if (frame->unanswered || consumer->is_down || dots.columns < MIN_HOLDING_DOT_COLUMNS)
        return;
    /* A small prefetch window is drawn slot by slot, and a large one on the queue's scale. */
    int64_t prefetch = (int64_t)look_setting(consumers->snapshot, consumer->worker, "prefetch");
    bool is_small = prefetch > 0 && consumer->outstanding <= prefetch && prefetch <= dots.columns;
    ui_dots(canvas, dots,
            &(struct ui_dots){.groups = {{consumer->outstanding, style}},
                              .capacity = is_small ? prefetch : consumers->scale});
}

/* A box without rows represents a worker that needs a repair, or else the first one. */
static const struct part *find_representative_worker(const struct consumers *consumers)
{
    for (int i = 0; i < consumers->count; i++)
        if (consumers->list[i].is_down)
            return consumers->list[i].worker;
    return consumers->list[0].worker;
}

bool consumers_draw_system(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct consumers consumers;
    if (!read_consumer_states(frame, side, &consumers) ||
        (consumers.count < 2 && !frame->exploring))
        return false;
    /* In a shorter box, the summary would move down to the wire's row. */
    int rows = ui_max(consumers.count, MIN_CONSUMER_ROWS);
    bool has_rows = canvas->rows >= rows + 3;
    struct ui_node nodes[] = {
        make_producer_node(frame, &consumers),
        make_queue_backlog_node(frame, side, &consumers),
        {.wire = chain_wire(frame, side, consumers.running ? NULL : consumers.list[0].worker,
                            consumers.running > consumers.idle),
         .box = {.title = SAY("workers", "워커"),
                 .name = "worker",
                 .border = consumers.running ? STYLE_TEXT : STYLE_BAD,
                 .lines = {format_consumer_summary(frame, &consumers)}},
         .columns = CONSUMERS_BOX_COLUMNS,
         .extra_rows = has_rows ? rows : 0}};
    if (has_rows) {
        nodes[2].box.min_columns = HOLDING_COLUMNS + 4;
        nodes[2].box.full_columns = CONSUMERS_BOX_COLUMNS - HOLDING_COLUMNS;
    } else if (consumers.running && frame->exploring && !consumers.is_uneven) {
        /* The count of each worker matters only if some have no work. */
        int64_t outstanding = 0;
        for (int i = 0; i < consumers.count; i++)
            outstanding += consumers.list[i].outstanding;
        nodes[2].box.lines[1] =
            frame_context_amount(frame, STYLE_STRONG, outstanding, "holding %s", "%s건 받아 둠");
    } else if (consumers.running && !frame->unanswered) {
        const char *holdings = nodes[2].box.short_lines[1] =
            format_held_message_counts(frame, &consumers);
        nodes[2].box.lines[1] = PRINT("holding %s", "%s건 보유", holdings);
    }
    if (canvas->rows <= 4) /* Both amounts matter more than a bar. */
        nodes[1].box.dots.capacity = 0;
    /* A shop that publishes a fixed number of orders has nothing more to show. */
    int first = consumers_count_messages(consumers.snapshot, consumers.client) ||
                frame_context_is_split(frame);
    ui_chain(canvas, ui_whole(canvas), nodes + first, 3 - first);
    if (frame->exploring && !has_rows)
        ui_regions_add(canvas, nodes[2].area, NULL, find_representative_worker(&consumers)->name);
    struct rect free_area = nodes[2].free_area;
    for (int i = 0; has_rows && i < consumers.count && i < free_area.rows; i++)
        draw_consumer_row(frame, canvas,
                          (struct rect){free_area.row + i, free_area.column, 1, free_area.columns},
                          &consumers, &consumers.list[i]);
    return true;
}
