/* Draws a RabbitMQ queue's ready and unacknowledged messages, and those that each worker holds. */
#include "lab/app/pictures/consumers.h"

#include "lab/app/pictures/box_chain.h"
#include "lab/app/pictures/endpoints.h"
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
    int64_t held; /* The messages that it has received and not finished. */
    bool is_down;
};

struct consumers {
    const struct look *look;
    const struct part *client, *queue;
    struct consumer list[MAX_CONSUMERS];
    int count, running, idle;
    int64_t ready, unacked, scale;
    /* One worker is idle, although another one holds messages that it has not started. */
    bool is_uneven;
};

int64_t consumers_count_messages(const struct look *look, const struct part *client)
{
    uint64_t count = look_setting(look, client, "count");
    return count < INT32_MAX ? (int64_t)count : 0;
}

static bool read_consumer_states(const struct frame_context *stage, unsigned side,
                                 struct consumers *all)
{
    const struct look *look = stage->looks[side];
    bool has_prefetched = false, has_available_worker = false;
    *all = (struct consumers){.look = look,
                              .client = frame_context_user(stage, side),
                              .queue = chain_first(look, KIND_RABBITMQ)};
    if (!all->client || !all->queue)
        return false;
    all->ready = look_number(look, all->queue, "ready");
    all->unacked = look_number(look, all->queue, "unacked");
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++) {
        if (part->kind != KIND_WORKER)
            continue;
        if (all->count == MAX_CONSUMERS)
            return false;
        /* A worker's backlog is the broker's ready messages and its own prefetched ones. */
        bool is_down = frame_context_is_dead(stage, side, part);
        int64_t prefetched = is_down ? 0 : look_number(look, part, "backlog") - all->ready;
        int64_t busy = is_down ? 0 : look_number(look, part, "busy");
        int64_t held = busy + (prefetched > 0 ? prefetched : 0);
        all->list[all->count++] = (struct consumer){part, held, is_down};
        all->running += !is_down;
        all->idle += !is_down && !held;
        has_available_worker |= !is_down && !held && !(stage->exploring && part->cut_to);
        has_prefetched |= prefetched > busy;
    }
    int64_t total = consumers_count_messages(look, all->client);
    all->scale = chain_capacity(total ? total : MIN_BACKLOG_SCALE, all->ready + all->unacked);
    all->is_uneven = has_available_worker && has_prefetched && !stage->open;
    return all->count > 0;
}

static struct ui_node make_producer_node(struct frame_context *stage, const struct consumers *all)
{
    int64_t failed = look_number(all->look, all->client, "failed");
    struct ui_node node = {
        .box = {.title = SAY("shop", "쇼핑몰"), .name = "client", .component = all->client->name},
        .columns = 19,
        .drop_order = 1};
    node.box.lines[0] =
        frame_context_amount(stage, STYLE_STRONG, all->look->status.values[STATUS_THROUGHPUT],
                             "%s orders/s", "초당 %s건");
    node.box.lines[1] = frame_context_amount(stage, STYLE_BAD, failed, "%s failed", "실패 %s건");
    return node;
}

static struct ui_node make_queue_backlog_node(struct frame_context *stage, unsigned side,
                                              const struct consumers *all)
{
    struct ui_node node = chain_node(stage, side, all->queue, "queue", "RabbitMQ", 34);
    struct ui_box *box = &node.box;
    node.wire = chain_client_wire(stage, side);
    box->dots = (struct ui_dots){.capacity = all->scale, .unit = SAY(" orders", "건")};
    if (stage->open) { /* Where the messages wait would reveal the answer. */
        int64_t queued = all->ready + all->unacked;
        box->lines[0] = frame_context_amount(stage, STYLE_STRONG, queued, "%s queued", "%s건 대기");
        box->dots.groups[0] = (struct ui_dot_group){queued, STYLE_FLOW};
        return node;
    }
    /* Fix would compare an amber amount, but fewer ready messages are not better. */
    bool compares = stage->recorded && !stage->exploring;
    enum style held = all->is_uneven ? STYLE_WARN : STYLE_FLOW;
    box->lines[0] = frame_context_amount(stage, compares ? STYLE_STRONG : STYLE_WARN, all->ready,
                                         "%s waiting", "%s건 대기");
    box->lines[1] = frame_context_amount(stage, compares ? STYLE_STRONG : held, all->unacked,
                                         "%s delivered, no ack yet", "ACK 대기 %s건");
    box->short_lines[1] = frame_context_amount(stage, compares ? STYLE_STRONG : held, all->unacked,
                                               "%s unacked", "ACK 대기 %s건");
    if (stage->exploring && !all->unacked &&
        look_setting(all->look, all->list[0].worker, "ack") == ACK_NONE) {
        box->lines[1] = SAY("autoAck ignores prefetch", "autoAck은 prefetch 무시");
        box->short_lines[1] = SAY("prefetch off", "prefetch 무시");
    }
    box->dots.groups[0] = (struct ui_dot_group){all->unacked, held};
    box->dots.groups[1] = (struct ui_dot_group){all->ready, STYLE_WARN};
    return node;
}

static const char *format_consumer_summary(struct frame_context *stage, const struct consumers *all)
{
    int64_t lost = all->look->status.values[STATUS_LOST];
    /* Explore keeps running, so an old loss must not hide the current state. */
    if (lost && !stage->exploring)
        return frame_context_amount(stage, STYLE_BAD, lost, "%s lost", "%s건 유실");
    if (!all->running)
        return SAY(UI_BAD_BOLD("stopped"), UI_BAD_BOLD("중지됨"));
    if (stage->open)
        return frame_context_amount(stage, STYLE_STRONG, all->running, "%s running",
                                    "%s대 실행 중");
    if (all->is_uneven)
        return frame_context_amount(stage, STYLE_WARN, all->idle, "%s idle", "%s대 유휴");
    const char *busy = styled_count(stage, all->running - all->idle, STYLE_STRONG);
    if (all->idle)
        return PRINT("%s of %s busy", "%s / %s대 처리 중", busy,
                     frame_context_count(stage, all->running));
    return PRINT("%s busy", "%s대 처리 중", busy);
}

/* Returns "250, 240, 0, 0", for a box that has no row for each worker. */
static const char *format_held_message_counts(struct frame_context *stage,
                                              const struct consumers *all)
{
    const char *list = "";
    for (int i = 0; i < all->count; i++)
        list = frame_context_print(
            stage, "%s%s" UI_TEXT("%s"), list, i ? ", " : "",
            all->list[i].is_down ? "-" : frame_context_count(stage, all->list[i].held));
    return list;
}

static void draw_consumer_row(struct frame_context *stage, struct canvas *canvas, struct rect row,
                              const struct consumers *all, const struct consumer *consumer)
{
    enum style style = all->is_uneven ? STYLE_WARN : STYLE_FLOW;
    int name_columns = 0, end = row.column + row.columns;
    for (int i = 0; i < all->count; i++)
        name_columns = ui_max(name_columns, ui_width(all->list[i].worker->name) + 1);
    const char *held =
        frame_context_print(stage, UI_TEXT("%s"), frame_context_count(stage, consumer->held));
    const char *state = consumer->is_down ? SAY("stopped", "중지됨")
                        : stage->open     ? SAY("running", "실행 중")
                        : consumer->held  ? PRINT("holds %s", "%s건 보유", held)
                                          : SAY("idle", "유휴");
    if (stage->exploring && !consumer->is_down && !consumer->held && consumer->worker->cut_to)
        state = SAY(UI_BAD("cut off"), UI_BAD("통신 단절"));
    if (row.columns < name_columns + HOLDING_COLUMNS)
        state = consumer->is_down ? "-" : stage->open ? "" : held;
    if (stage->exploring)
        ui_parts_add(canvas, row, NULL, consumer->worker->name);
    end = ui_right(canvas, row.row, end, STYLE_MUTED, state);
    ui_text(canvas, row.row, row.column, 0, STYLE_TEXT,
            UI_FIT(end - 1 - row.column, consumer->worker->name));
    struct rect dots = {row.row, row.column + name_columns, 1,
                        row.columns - name_columns - HOLDING_COLUMNS - 1};
    if (stage->open || consumer->is_down || dots.columns < MIN_HOLDING_DOT_COLUMNS)
        return;
    /* A small prefetch window is drawn slot by slot, and a large one on the queue's scale. */
    int64_t prefetch = (int64_t)look_setting(all->look, consumer->worker, "prefetch");
    bool is_small = prefetch > 0 && consumer->held <= prefetch && prefetch <= dots.columns;
    ui_dots(canvas, dots,
            &(struct ui_dots){.groups = {{consumer->held, style}},
                              .capacity = is_small ? prefetch : all->scale});
}

/* A box without rows represents a worker that needs a repair, or else the first one. */
static const struct part *find_representative_worker(const struct consumers *all)
{
    for (int i = 0; i < all->count; i++)
        if (all->list[i].is_down)
            return all->list[i].worker;
    return all->list[0].worker;
}

bool consumers_draw_system(struct frame_context *stage, unsigned side, struct canvas *canvas)
{
    struct consumers all;
    if (!read_consumer_states(stage, side, &all) || (all.count < 2 && !stage->exploring))
        return false;
    /* In a shorter box, the summary would move down to the wire's row. */
    int rows = ui_max(all.count, MIN_CONSUMER_ROWS);
    bool has_rows = canvas->rows >= rows + 3;
    struct ui_node nodes[] = {
        make_producer_node(stage, &all),
        make_queue_backlog_node(stage, side, &all),
        {.wire = chain_wire(stage, side, all.running ? NULL : all.list[0].worker,
                            all.running > all.idle),
         .box = {.title = SAY("workers", "워커"),
                 .name = "worker",
                 .border = all.running ? STYLE_TEXT : STYLE_BAD,
                 .lines = {format_consumer_summary(stage, &all)}},
         .columns = CONSUMERS_BOX_COLUMNS,
         .extra_rows = has_rows ? rows : 0}};
    if (has_rows) {
        nodes[2].box.min_columns = HOLDING_COLUMNS + 4;
        nodes[2].box.full_columns = CONSUMERS_BOX_COLUMNS - HOLDING_COLUMNS;
    } else if (all.running && stage->exploring && !all.is_uneven) {
        /* The count of each worker matters only if some have no work. */
        int64_t held = 0;
        for (int i = 0; i < all.count; i++)
            held += all.list[i].held;
        nodes[2].box.lines[1] =
            frame_context_amount(stage, STYLE_STRONG, held, "holding %s", "%s건 받아 둠");
    } else if (all.running && !stage->open) {
        const char *holdings = nodes[2].box.short_lines[1] =
            format_held_message_counts(stage, &all);
        nodes[2].box.lines[1] = PRINT("holding %s", "%s건 보유", holdings);
    }
    if (canvas->rows <= 4) /* Both amounts matter more than a bar. */
        nodes[1].box.dots.capacity = 0;
    /* A shop that publishes a fixed number of orders has nothing more to show. */
    int first = consumers_count_messages(all.look, all.client) || frame_context_is_split(stage);
    ui_chain(canvas, ui_whole(canvas), nodes + first, 3 - first);
    if (stage->exploring && !has_rows)
        ui_parts_add(canvas, nodes[2].area, NULL, find_representative_worker(&all)->name);
    struct rect free = nodes[2].free;
    for (int i = 0; has_rows && i < all.count && i < free.rows; i++)
        draw_consumer_row(stage, canvas, (struct rect){free.row + i, free.column, 1, free.columns},
                          &all, &all.list[i]);
    return true;
}
