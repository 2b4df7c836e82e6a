/* `view: orders` shows whether a RabbitMQ queue's messages are in memory or in files.
 * `view: mails` shows a worker that empties the queue, and the customers who get duplicates. */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/queues/consumers.h"

enum { MIN_CAPACITY = 5000, MIN_DOTTED = 20 };

/* A dot represents dozens of messages, so a handful in transit gets none. */
static int64_t dotted_message_count(int64_t messages)
{
    return messages < MIN_DOTTED ? 0 : messages;
}

struct broker {
    const struct look *snapshot;
    const struct part *client, *queue, *worker;
    bool restarting; /* The process runs, but it does not deliver messages yet. */
    int64_t queued;
};

static int64_t queue_length(const struct look *snapshot, const struct part *queue)
{
    return look_number(snapshot, queue, "ready") + look_number(snapshot, queue, "unacked");
}

static bool read_broker(const struct frame_context *frame, unsigned side, struct broker *broker)
{
    const struct look *snapshot = frame->looks[side];
    *broker = (struct broker){.snapshot = snapshot,
                              .client = frame_context_client(frame, side),
                              .queue = chain_first(snapshot, KIND_RABBITMQ),
                              .worker = chain_first(snapshot, KIND_WORKER)};
    if (!broker->client || !broker->queue)
        return false;
    const struct figure *oldest = look_figure_of(snapshot, broker->worker, "oldest");
    broker->restarting =
        broker->queue->up && broker->queue->stopped_ns > 0 &&
        (oldest ? !oldest->known : look_number(snapshot, broker->client, "unreachable") > 0);
    broker->queued = queue_length(snapshot, broker->queue);
    return true;
}

static struct ui_node broker_node(struct frame_context *frame, unsigned side,
                                  const struct broker *broker)
{
    struct ui_node node = chain_node(frame, side, broker->queue, "queue", "RabbitMQ", 36);
    if (broker->restarting) {
        node.box.state = chain_tr(frame, "RESTARTING", "재시작 중");
        node.box.border = STYLE_BAD;
    }
    node.box.dots.unit = chain_tr(frame, " orders", "건");
    return node;
}

static struct ui_node worker_node(struct frame_context *frame, unsigned side,
                                  const struct broker *broker)
{
    const struct look *snapshot = broker->snapshot;
    const struct part *worker = broker->worker;
    struct ui_node node =
        chain_node(frame, side, worker, "worker", chain_tr(frame, "worker", "워커"), 20);
    bool is_running = !node.box.state && broker->queue->up;
    int64_t rate = is_running ? chain_rate(snapshot, worker, "done+done_twice") : 0;
    node.wire = chain_wire(frame, side, worker,
                           is_running && (rate > 0 || look_number(snapshot, worker, "busy") > 0));
    node.drop_order = 1;
    if (!worker->up &&
        look_part_id(snapshot, worker->machine)->up) /* Lessons also stop it on purpose. */
        node.box.state = chain_tr(frame, "STOPPED", "중지됨");
    if (is_running &&
        metric_is_hidden(snapshot, worker, "done_twice")) { /* That hides its rate, too. */
        node.box.lines[0] = node.wire.state == WIRE_FLOWING ? chain_tr(frame, "sending", "발송 중")
                                                            : chain_tr(frame, "idle", "대기 중");
        return node;
    }
    node.box.lines[0] = frame_context_amount(frame, STYLE_STRONG, rate, "%s emails/s", "초당 %s통");
    node.box.short_lines[0] = frame_context_amount(frame, STYLE_STRONG, rate, "%s/s", "%s/s");
    return node;
}

/* --- view: orders ----------------------------------------------------------------------------- */

struct storage {
    int64_t memory, disk, lost;
};

/* A broker that is down reports nothing, but its disk still holds what it held at the fault. */
static struct storage read_storage(const struct frame_context *frame, unsigned side,
                                   const struct broker *broker)
{
    bool is_unavailable = (!broker->queue->up || broker->restarting) && frame->pre_fault[side];
    const struct look *snapshot = is_unavailable ? frame->pre_fault[side] : broker->snapshot;
    const struct part *queue = look_part(snapshot, broker->queue->name);
    int64_t queued = queue_length(snapshot, queue),
            memory = look_number(snapshot, queue, "at_risk_kill");
    int64_t lost = broker->snapshot->status.values[STATUS_LOST];
    memory = is_unavailable ? lost : memory;
    memory = memory < queued ? memory : queued;
    return (struct storage){
        .memory = is_unavailable ? 0 : memory, .disk = queued - memory, .lost = lost};
}

static void show_storage(struct frame_context *frame, struct storage storage, struct ui_box *box)
{
    const char *memory =
        frame_context_amount(frame, STYLE_WARN, storage.memory, "%s in memory", "메모리 %s건");
    const char *disk =
        frame_context_amount(frame, STYLE_GOOD, storage.disk, "%s in files", "파일 %s건");
    bool mostly_memory = storage.memory > storage.disk;
    box->lines[0] =
        storage.lost ? frame_context_amount(frame, STYLE_BAD, storage.lost, "%s lost", "%s건 유실")
                     : NULL;
    box->lines[1] = mostly_memory ? memory : disk;
    box->lines[2] = storage.lost ? NULL : mostly_memory ? disk : memory;
    box->short_lines[mostly_memory ? 1 : 2] =
        frame_context_amount(frame, STYLE_WARN, storage.memory, "%s in RAM", "메모리 %s건");
    box->dots.groups[0] = (struct ui_dot_group){storage.lost, STYLE_BAD};
    box->dots.groups[1] = (struct ui_dot_group){dotted_message_count(storage.disk), STYLE_GOOD};
    box->dots.groups[2] = (struct ui_dot_group){dotted_message_count(storage.memory), STYLE_WARN};
    box->dots.capacity = chain_capacity(MIN_CAPACITY, storage.lost + storage.disk + storage.memory);
}

static void draw_orders(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct broker broker;
    if (consumers_draw_system(frame, side, canvas))
        return;
    if (!read_broker(frame, side, &broker)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    struct ui_node nodes[3] = {chain_client(frame, side, chain_tr(frame, "shop", "쇼핑몰")),
                               broker_node(frame, side, &broker)};
    struct storage storage = read_storage(frame, side, &broker);
    struct ui_box *queue = &nodes[1].box;
    nodes[0].drop_order = 2;
    nodes[1].wire = chain_client_wire(frame, side);
    if (broker.worker)
        nodes[2] = worker_node(frame, side, &broker);
    if (broker.worker && storage.lost && !broker.queue->stopped_ns) { /* The worker lost them. */
        nodes[2].box.lines[0] = nodes[2].box.short_lines[0] =
            frame_context_amount(frame, STYLE_BAD, storage.lost, "%s lost", "%s건 유실");
        storage.lost = 0;
    }
    if (frame->unanswered) {
        /* Showing that some messages are not on disk yet would reveal the answer. */
        queue->lines[0] =
            frame_context_amount(frame, STYLE_STRONG, broker.queued, "%s queued", "%s건 대기");
        queue->dots.groups[0] =
            (struct ui_dot_group){dotted_message_count(broker.queued), STYLE_FLOW};
        queue->dots.capacity = chain_capacity(MIN_CAPACITY, broker.queued);
    } else {
        show_storage(frame, storage, queue);
    }
    int first = frame_context_is_split(frame); /* Half of the screen has no room for the client. */
    ui_chain(canvas, ui_whole(canvas), nodes + first, (broker.worker ? 3 : 2) - first);
}

static bool count_orders(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct broker broker;
    if (!question_asks_for(frame, "acked_lost", METRIC_NOW) || !read_broker(frame, side, &broker))
        return false;
    struct storage storage = read_storage(frame, side, &broker);
    *tally = chain_count_loss(frame, storage.lost || broker.queue->stopped_ns > 0, storage.memory,
                              storage.lost);
    return true;
}

/* --- view: mails ------------------------------------------------------------------------------ */

static struct ui_node customers_node(struct frame_context *frame, const struct broker *broker)
{
    const struct look *snapshot = broker->snapshot;
    int64_t twice = look_number(snapshot, broker->client, "done_twice");
    int64_t once = look_number(snapshot, broker->client, "done") - twice;
    enum style style =
        metric_is_hidden(snapshot, broker->client, "done_twice") ? STYLE_YOU : STYLE_WARN;
    struct ui_node node = {
        .box = {.title = chain_tr(frame, "customers", "고객"), .name = "customers"}, .columns = 36};
    node.box.lines[0] =
        frame_context_amount(frame, style, twice, "%s got two emails", "%s명 중복 수신");
    node.box.short_lines[0] = frame_context_amount(frame, style, twice, "%s got two", "%s명 중복");
    node.box.lines[1] = frame_context_amount(frame, STYLE_GOOD, once, "%s got one", "%s명 정상");
    node.box.dots = (struct ui_dots){.groups = {{twice, STYLE_WARN}, {once, STYLE_GOOD}},
                                     .unit = chain_tr(frame, " customers", "명")};
    return node;
}

/* A few orders get a dot each, and a rate would only flicker between 0 and 1. */
static void show_single_orders(struct frame_context *frame, const struct broker *broker,
                               struct ui_node nodes[3])
{
    const struct look *snapshot = broker->snapshot;
    int64_t unacked = look_number(snapshot, broker->queue, "unacked");
    if (unacked && unacked == broker->queued)
        nodes[0].box.lines[0] =
            frame_context_amount(frame, STYLE_STRONG, unacked, "%s unacked", "%s건 ack 전");
    nodes[0].box.dots.capacity = nodes[2].box.dots.capacity =
        consumers_count_messages(snapshot, broker->client);
    nodes[1].box.short_lines[0] = NULL;
    nodes[1].box.lines[0] = nodes[1].box.state ? ""
                            : look_number(snapshot, broker->worker, "busy")
                                ? chain_tr(frame, "sending", "발송 중")
                                : chain_tr(frame, "idle", "대기 중");
    if (!frame->unanswered)
        return;
    /* A count of customers with two emails would suggest that there will be some. */
    nodes[2].box.lines[0] =
        frame_context_amount(frame, STYLE_STRONG, look_number(snapshot, broker->client, "done"),
                             "%s emails", "메일 %s통");
    nodes[2].box.lines[1] = nodes[2].box.short_lines[0] = NULL;
}

static void draw_mails(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct broker broker;
    if (!read_broker(frame, side, &broker) || !broker.worker) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    const struct look *snapshot = broker.snapshot;
    struct ui_node nodes[] = {broker_node(frame, side, &broker), worker_node(frame, side, &broker),
                              customers_node(frame, &broker)};
    struct ui_box *queue = &nodes[0].box;
    int64_t orders = look_number(snapshot, broker.client, "acked");
    int64_t redeliveries = broker.queued - (orders - look_number(snapshot, broker.client, "done"));
    int64_t total = consumers_count_messages(snapshot, broker.client);
    bool is_few = total > 0 && total < MIN_DOTTED;
    /* Acks and confirms in flight make a few orders look as if they had been sent already. */
    int64_t in_flight = look_number(snapshot, broker.client, "in_flight") +
                        (is_few ? 0 : look_number(snapshot, broker.queue, "unacked"));
    if (frame->unanswered || redeliveries <= in_flight)
        redeliveries = 0;
    if (queue->state) {
        queue->lines[0] = chain_tr(frame, "not available", "사용 불가");
    } else {
        queue->lines[0] =
            frame_context_amount(frame, STYLE_STRONG, broker.queued, "%s queued", "%s건 대기");
        queue->lines[1] =
            frame->unanswered || redeliveries == 0
                ? ""
                : frame_context_amount(frame, STYLE_WARN, redeliveries, "%s of them sent before",
                                       "그중 %s건은 이미 발송");
        queue->short_lines[1] = redeliveries
                                    ? frame_context_amount(frame, STYLE_WARN, redeliveries,
                                                           "%s of them sent", "그중 %s건 발송")
                                    : "";
        queue->dots.groups[0] = (struct ui_dot_group){redeliveries, STYLE_WARN};
        queue->dots.groups[1] = (struct ui_dot_group){broker.queued - redeliveries, STYLE_FLOW};
    }
    if (canvas->rows > 4) /* A single row of dots has no room for the lines that explain it. */
        queue->dots.capacity = nodes[2].box.dots.capacity =
            chain_capacity(MIN_CAPACITY * 6 / 5, orders);
    if (is_few)
        show_single_orders(frame, &broker, nodes);
    nodes[2].wire = chain_wire(frame, side, NULL, nodes[1].wire.state == WIRE_FLOWING);
    ui_chain(canvas, ui_whole(canvas), nodes, 3);
}

static bool count_mails(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    int64_t twice =
        look_number(frame->looks[side], frame_context_client(frame, side), "done_twice");
    *tally = (struct running_count){
        .known = true, .number = twice, .label = "", .style = twice ? STYLE_WARN : STYLE_FLOW};
    return question_asks_for(frame, "done_twice", METRIC_NOW);
}

/* `view: queue` suits either broker. */
static void draw_queue(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    if (chain_first(frame->looks[side], KIND_RABBITMQ))
        draw_orders(frame, side, canvas);
    else
        picture_readers.draw(frame, side, canvas);
}

const struct picture picture_queue = {.name = "queue", .draw = draw_queue};
const struct picture picture_orders = {
    .name = "orders", .draw = draw_orders, .count = count_orders};
const struct picture picture_mails = {
    .name = "mails", .draw = draw_mails, .count = count_mails, .unit = "orders"};
