/*
 * Draws a RabbitMQ queue's ready and unacknowledged messages, and those that each worker holds. The
 * sandbox draws any broker in this way, including Kafka.
 */
#include "lab/pictures/queues/consumers.h"

#include "lab/pictures/box_chain.h"
#include "lab/pictures/endpoints.h"
#include "lab/pictures/inside.h"
#include "sim/worker/ack.h"

enum {
    MAX_CONSUMERS = 12, /* A lesson's picture has no more rows than this. */
    MIN_CONSUMER_ROWS = 3,
    MIN_BACKLOG_SCALE = 350,
    CONSUMERS_BOX_COLUMNS = 43,
    HOLDING_COLUMNS = 10, /* The width of the text at the end of a worker's row. */
    MIN_HOLDING_DOT_COLUMNS = 5
};

struct consumer {
    const struct part *worker;
    /* The messages that it has received and not finished, or the lag of its Kafka partitions. */
    int64_t outstanding;
    bool is_down;
};

struct consumers {
    const struct look *snapshot;
    const struct part *client, *queue;
    struct consumer list[LOOK_PARTS];
    int count, running, idle;
    int64_t ready, unacked, scale;
    /* One worker is idle, although another one holds messages that it has not started. */
    bool is_uneven;
};

struct partition_assignment consumers_find_assignment(const struct look *snapshot,
                                                      const struct part *worker)
{
    for (uint32_t i = 0; i < snapshot->waits.assignment_count; i++)
        if (snapshot->waits.assignments[i].worker == worker->id)
            return snapshot->waits.assignments[i];
    return (struct partition_assignment){.since_ns = TIME_NEVER};
}

int64_t consumers_count_messages(const struct look *snapshot, const struct part *client)
{
    uint64_t count = look_setting(snapshot, client, "count");
    return count < INT32_MAX ? (int64_t)count : 0;
}

/* Whether the worker consumes from this broker, or from another node of its cluster. */
static bool consumes_from(const struct look *snapshot, const struct part *worker,
                          const struct part *broker)
{
    if (worker->kind != KIND_WORKER)
        return false;
    for (const struct part *node = snapshot->parts; node < snapshot->parts + snapshot->part_count;
         node++)
        if (node->family == broker->family &&
            (worker->to == node->id || chain_calls(snapshot, node, worker)))
            return true;
    return false;
}

static void read_consumer_states(const struct frame_context *frame, unsigned side,
                                 const struct part *queue, struct consumers *consumers)
{
    const struct look *snapshot = frame->looks[side];
    bool has_prefetched = false, has_available_worker = false;
    *consumers = (struct consumers){
        .snapshot = snapshot, .client = frame_context_client(frame, side), .queue = queue};
    consumers->ready = look_number(snapshot, consumers->queue, "ready");
    consumers->unacked = look_number(snapshot, consumers->queue, "unacked");
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (!consumes_from(snapshot, component, queue))
            continue;
        /* A worker's backlog is the broker's ready messages and its own prefetched ones. */
        bool is_down = frame_context_is_dead(frame, side, component);
        int64_t prefetched =
            is_down ? 0 : look_number(snapshot, component, "backlog") - consumers->ready;
        int64_t busy = is_down ? 0 : look_number(snapshot, component, "busy");
        int64_t outstanding = busy + (prefetched > 0 ? prefetched : 0);
        if (queue->kind == KIND_KAFKA) {
            prefetched = 0;
            outstanding = (int64_t)consumers_find_assignment(snapshot, component).lag;
        }
        consumers->list[consumers->count++] = (struct consumer){component, outstanding, is_down};
        /* The broker also counts the deliveries and the acks that a partition holds up. */
        if (!is_down && component->impairments.stuck_messages)
            consumers->list[consumers->count - 1].outstanding =
                component->impairments.stuck_messages;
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
    if (frame->exploring && !consumers->unacked && consumers->count &&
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
    if (consumers->queue->kind == KIND_KAFKA && !consumer->is_down)
        state = look_number(consumers->snapshot, consumer->worker, "partitions")
                    ? PRINT("lag %s", "랙 %s", count_text)
                    : SAY("unassigned", "할당 없음");
    if (frame->exploring && !consumer->is_down && !consumer->outstanding &&
        consumer->worker->cut_to)
        state = SAY(UI_BAD("cut off"), UI_BAD("통신 단절"));
    else if (!consumer->is_down && !frame->unanswered &&
             consumer->worker->impairments.stuck_messages)
        state = PRINT(UI_BAD("holds %s"), UI_BAD("%s건 보유"),
                      frame_context_count(frame, consumer->outstanding));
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
    bool is_small = consumers->queue->kind == KIND_RABBITMQ && prefetch > 0 &&
                    consumer->outstanding <= prefetch && prefetch <= dots.columns;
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
    const struct part *queue = chain_first(frame->looks[side], KIND_RABBITMQ);
    if (!queue || !frame_context_client(frame, side))
        return false;
    read_consumer_states(frame, side, queue, &consumers);
    if (consumers.count < (frame->exploring ? 1 : 2) || consumers.count > MAX_CONSUMERS)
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
    nodes[1].wire = chain_client_wire(frame, side);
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

/* --- The sandbox: a broker's queue and its consumers ------------------------------------------ */

/* Returns the selected broker, or the one that the selected worker consumes from, or NULL. In a
 * RabbitMQ cluster, the node that has the messages stands for the queue. */
static const struct part *find_selected_queue(const struct look *snapshot,
                                              const struct part *selected)
{
    const struct part *queue = look_broker(snapshot, selected, KIND_RABBITMQ);
    if (!queue)
        queue = look_broker(snapshot, selected, KIND_KAFKA);
    if (!queue || selected->kind == KIND_SERVER)
        return NULL;
    for (const struct part *node = snapshot->parts; node < snapshot->parts + snapshot->part_count;
         node++)
        if (node->family == queue->family &&
            look_number(snapshot, node, "ready") + look_number(snapshot, node, "unacked") >
                look_number(snapshot, queue, "ready") + look_number(snapshot, queue, "unacked"))
            queue = node;
    return queue;
}

/* Each consumer group has its own backlog. Unless a worker is selected, the longest is shown. */
static void show_kafka_backlog(struct frame_context *frame, const struct part *selected,
                               struct consumers *consumers, struct ui_box *box)
{
    int64_t backlog = 0;
    for (int i = 0; i < consumers->count; i++) {
        const struct part *worker = consumers->list[i].worker;
        const int64_t waiting = look_number(consumers->snapshot, worker, "backlog");
        if (waiting > backlog && (selected->kind != KIND_WORKER || selected == worker))
            backlog = waiting;
        consumers->scale = chain_capacity(consumers->scale, consumers->list[i].outstanding);
    }
    consumers->scale = chain_capacity(consumers->scale, backlog);
    box->lines[0] = frame_context_amount(frame, STYLE_WARN, backlog, "%s waiting", "%s건 대기");
    box->lines[1] = box->short_lines[1] = frame_context_amount(
        frame, STYLE_STRONG, look_number(consumers->snapshot, consumers->queue, "end_offset"),
        "%s written", "%s건 기록");
    box->dots = (struct ui_dots){.groups = {{backlog, STYLE_WARN}}, .capacity = consumers->scale};
}

static struct ui_node make_workers_node(struct frame_context *frame,
                                        const struct consumers *consumers, int rows)
{
    int64_t rate = 0;
    for (int i = 0; i < consumers->count; i++)
        rate += chain_rate(consumers->snapshot, consumers->list[i].worker, "done+done_twice");
    const bool is_flowing = rate > 0 && !frame_context_is_dead(frame, 0, consumers->queue);
    const bool is_stopped = consumers->count && !consumers->running;
    struct ui_node node = {
        .wire = chain_wire(frame, 0, is_stopped ? consumers->list[0].worker : NULL, is_flowing),
        .box = {.title = SAY("workers", "워커"),
                .border = is_stopped ? STYLE_BAD : STYLE_TEXT,
                .lines = {frame_context_amount(frame, STYLE_STRONG, rate > 0 ? rate : 0,
                                               "%s done/s", "처리 %s/s")},
                .min_columns = HOLDING_COLUMNS + 6,
                .full_columns = CONSUMERS_BOX_COLUMNS - HOLDING_COLUMNS},
        .columns = CONSUMERS_BOX_COLUMNS,
        .extra_rows = rows + 1};
    if (rows < consumers->count)
        node.box.legend = PRINT("%d more", "외 %d개", consumers->count - rows);
    return node;
}

static void draw_queue_inside(struct frame_context *frame, const struct part *selected,
                              struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *queue = find_selected_queue(snapshot, selected);
    const bool is_kafka = queue->kind == KIND_KAFKA;
    struct consumers consumers;
    read_consumer_states(frame, 0, queue, &consumers);
    consumers.scale = chain_capacity(MIN_BACKLOG_SCALE, consumers.ready + consumers.unacked);
    if (!consumers.count) /* Chat servers consume from queues of their own. */
        consumers.ready += look_number(snapshot, queue, "exclusive_ready");
    const int rows = ui_min(consumers.count, canvas->rows - 3);
    const int64_t rate = chain_rate(snapshot, queue, is_kafka ? "appended" : "published");
    struct ui_node nodes[] = {
        {.box = {.title = SAY("producers", "프로듀서"),
                 .lines = {frame_context_amount(frame, STYLE_STRONG, rate > 0 ? rate : 0,
                                                "%s sent/s", "발행 %s/s")}},
         .columns = 19,
         .drop_order = 1},
        make_queue_backlog_node(frame, 0, &consumers),
        make_workers_node(frame, &consumers, rows)};
    struct ui_box *box = &nodes[1].box;
    if (is_kafka)
        show_kafka_backlog(frame, selected, &consumers, box);
    nodes[1].wire = chain_wire(frame, 0, queue, rate > 0);
    box->title = queue->name;
    box->tag = chain_named_node(frame, queue, 0).box.tag;
    box->dots.unit = SAY(" messages", "건");
    if (!queue->up) /* A broker that is down reports nothing, which is not the same as zero. */
        *box = chain_named_node(frame, queue, 0).box;
    /* A short box would center its line, and so leave no room for the last worker. */
    const char *summary = nodes[2].box.lines[0];
    nodes[2].box.lines[0] = NULL;
    ui_chain(canvas, ui_whole(canvas), nodes, consumers.count ? 3 : 2);

    int first = 0; /* The list scrolls to the selected worker. */
    for (int i = rows; i < consumers.count; i++)
        if (consumers.list[i].worker == selected)
            first = i + 1 - rows;
    const struct rect area = nodes[2].free_area;
    if (area.rows > 0)
        ui_text(canvas, area.row, area.column, 0, STYLE_MUTED, UI_FIT(area.columns, summary));
    for (int i = 0; i < ui_min(rows, area.rows - 1); i++)
        draw_consumer_row(frame, canvas,
                          (struct rect){area.row + 1 + i, area.column, 1, area.columns}, &consumers,
                          &consumers.list[first + i]);
}

static bool queue_applies_inside(const struct look *snapshot, const struct part *selected)
{
    return find_selected_queue(snapshot, selected) != NULL;
}

static struct picture_heights measure_queue_inside(struct frame_context *frame,
                                                   const struct part *selected, int)
{
    struct consumers consumers;
    read_consumer_states(frame, 0, find_selected_queue(frame->looks[0], selected), &consumers);
    const int rows = ui_min(consumers.count, MAX_CONSUMERS) + 3;
    return (struct picture_heights){.full = ui_max(rows, 8),
                                    .compact = ui_min(ui_max(rows, 5), INSIDE_COMPACT_ROWS)};
}

const struct inside_picture inside_queue = {
    .applies = queue_applies_inside, .measure = measure_queue_inside, .draw = draw_queue_inside};
