/*
 * Implements the Queue tab, which shows the brokers and workers of a RabbitMQ queue and the
 * messages that each one holds.
 */
#include "lab/app/diagram/system.h"
#include "lab/modes/inspector/tab.h"
#include "lab/session/snapshot/metric_history.h"
#include "sim/worker/queue_view.h"

enum { MAX_MESSAGES = 240, COLUMNS_BEFORE_MESSAGES = 51 };

struct queue_state {
    const struct world *world;
    uint32_t id;
    const struct part *leader;              /* The broker that delivers the messages, or NULL. */
    const struct part *members[LOOK_PARTS]; /* The brokers, and then the workers. */
    int count, broker_count, selected;
};

static void queue_read(const struct model *model, struct queue_state *queue)
{
    const struct world *world = model_world(model);
    *queue = (struct queue_state){
        world, .id = look_broker(&model->look, inspected(model), KIND_RABBITMQ)->id};
    queue->leader = look_part_id(&model->look, queue_leader(world, queue->id));
    for (int workers = 0; workers < 2; workers++) {
        queue->broker_count = queue->count;
        for (uint32_t id = 0;
             (id = (workers ? queue_worker_next : queue_broker_next)(world, queue->id, id));) {
            const struct part *component = look_part_id(&model->look, id);
            queue->selected = component == inspected(model) ? queue->count : queue->selected;
            if (component)
                queue->members[queue->count++] = component;
        }
    }
}

/* Reads the first messages that a member holds, and returns how many were read. */
static int messages_read(const struct queue_state *queue, const struct part *member,
                         struct queue_message messages[MAX_MESSAGES])
{
    if (member == queue->leader)
        return (int)queue_read_ready_messages(queue->world, member->id, 1, messages, MAX_MESSAGES);
    if (member->kind != KIND_WORKER || part_is_stopped(member))
        return 0;
    return ui_min(MAX_MESSAGES, (int)queue_read_worker_messages(queue->world, member->id, messages,
                                                                MAX_MESSAGES));
}

/* --- text ------------------------------------------------------------------------------------- */

static const char *headline(struct frame_context *frame, const struct queue_state *queue)
{
    int64_t growth = 0, ready = look_number(frame->looks[0], queue->leader, "ready");
    const char *count = frame_context_count(frame, ready);
    if (!queue->leader)
        return queue_is_quorum(queue->world, queue->id)
                   ? SAY("The queue is unavailable until a majority of its brokers elects a "
                         "leader.",
                         "브로커 과반이 리더를 선출할 때까지 큐를 사용할 수 없습니다.")
                   : SAY("The queue is unavailable, so nothing is published or delivered.",
                         "큐를 사용할 수 없어 발행과 전달이 모두 멈췄습니다.");
    if (!ready)
        return SAY("No messages are waiting in the queue.", "큐에 대기 중인 메시지가 없습니다.");
    metric_rate(frame->looks[0], queue->leader, "ready+exclusive_ready", &growth);
    if (growth == 0 || ready < -growth)
        return PRINT("The queue length is %s.", "메시지 %s건이 대기 중입니다.", count);
    if (growth > 0)
        return PRINT("The queue length is %s and growing.",
                     "메시지 %s건이 대기 중이며, 계속 늘고 있습니다.", count);
    return PRINT("The queue length is %s. At the current rate, it will be empty in %s s.",
                 "메시지 %s건이 대기 중이며, 지금 속도라면 %s초 뒤에 모두 처리됩니다.", count,
                 frame_context_count(frame, ready / -growth));
}

/* Describes what happened to the messages of a worker that stopped, or returns NULL. */
static const char *describe_stopped_worker(struct frame_context *frame,
                                           const struct queue_state *queue,
                                           const struct part *worker)
{
    if (!queue->leader || !part_is_stopped(worker))
        return NULL;
    struct stopped_worker_messages leftovers =
        queue_stopped_worker_messages(queue->world, queue->leader->id, worker->id);
    if (leftovers.unacked)
        return PRINT("The broker has not detected that %s stopped and is waiting for %u acks.",
                     "브로커는 %s 워커가 멈춘 것을 모른 채 ack %u건을 기다립니다.", worker->name,
                     leftovers.unacked);
    if (leftovers.requeued && leftovers.requeued_ns < worker->stopped_ns)
        return PRINT("%s requeued %u messages before it exited.",
                     "%s 워커는 종료하기 전에 메시지 %u건을 큐에 돌려보냈습니다.", worker->name,
                     leftovers.requeued);
    if (leftovers.requeued)
        return PRINT(leftovers.requeued == 1
                         ? "%s stopped with %u unacked message, which the broker requeued."
                         : "%s stopped with %u unacked messages, which the broker requeued.",
                     "%s 워커가 중단되어 ack하지 않은 메시지 %u건이 큐로 돌아왔습니다.",
                     worker->name, leftovers.requeued);
    return !leftovers.lost
               ? NULL
               : PRINT("%s acked %s messages before processing them, so they are " UI_BAD_BOLD(
                           "lost") ".",
                       "%s 워커가 처리 전에 ack한 메시지 %s건이 " UI_BAD_BOLD("유실") "됐습니다.",
                       worker->name, GROUPED(leftovers.lost));
}

/* Describes the messages of a stopped worker, preferring the selected one, and then any
 * reordering caused by redelivery. */
static const char *detail(struct frame_context *frame, const struct queue_state *queue)
{
    struct queue_message messages[MAX_MESSAGES];
    const char *stopped_note = NULL, *order_note = NULL;
    for (int i = queue->broker_count; i < queue->count; i++) {
        const char *worker_note = describe_stopped_worker(frame, queue, queue->members[i]);
        stopped_note =
            worker_note && (!stopped_note || i == queue->selected) ? worker_note : stopped_note;
        int count = messages_read(queue, queue->members[i], messages);
        for (int k = 1; k < count && !order_note; k++)
            if (messages[k].redelivered && messages[k].write <= messages[k - 1].write)
                order_note =
                    PRINT("Redelivery changed the order: message %s now follows %s.",
                          "재전달로 순서가 바뀌어 %s번 메시지가 %s번보다 나중에 처리됩니다.",
                          GROUPED(messages[k].write), GROUPED(messages[k - 1].write));
    }
    return order_note ? join_texts(frame, stopped_note, "\n", order_note) : stopped_note;
}

static const char *footnote(struct frame_context *frame, const struct queue_state *queue)
{
    int64_t duplicates = 0,
            redelivered = look_number(frame->looks[0], queue->leader, "redelivered");
    const char *legend = SAY(UI_FLOW("▶") " in progress   " UI_WARN("*") " requeued",
                             UI_FLOW("▶") " 처리 중   " UI_WARN("*") " 큐로 돌아온 적 있음");
    struct queue_message messages[MAX_MESSAGES];
    bool acked = false;
    for (int i = queue->broker_count; i < queue->count; i++) {
        duplicates += look_number(frame->looks[0], queue->members[i], "done_twice");
        for (int k = messages_read(queue, queue->members[i], messages); k-- > 0;)
            acked |= messages[k].acked;
    }
    int waiting = 0;
    for (int k = queue->leader ? messages_read(queue, queue->leader, messages) : 0; k-- > 0;)
        waiting += messages[k].redelivered;
    if (waiting && waiting < MAX_MESSAGES)
        legend = PRINT("%s (%d awaiting redelivery)", "%s (재전달 대기 %d건)", legend, waiting);
    if (acked)
        legend = PRINT("%s   ✓ acked before processing", "%s   ✓ 처리 전 ack", legend);
    return !redelivered && !duplicates
               ? legend
               : PRINT("%s\nMessages redelivered so far: %s. Processed twice: %s.",
                       "%s\n지금까지 재전달은 %s건, 중복 처리는 %s건입니다.", legend,
                       styled_count(frame, redelivered, STYLE_WARN),
                       styled_count(frame, duplicates, STYLE_WARN));
}

/* --- the table -------------------------------------------------------------------------------- */

/* Lists as many message numbers as fit, from just before the cursor.  -1 means no cursor. */
static const char *message_list(struct frame_context *frame, const struct queue_message *messages,
                                int count, int cursor, int columns)
{
    char list[1024] = "";
    struct text text = TEXT(list);
    for (int i = ui_max(0, cursor - 1); i < count; i++) {
        const struct queue_message *message = &messages[i];
        enum style style = i == cursor            ? STYLE_YOU | STYLE_BOLD
                           : message->redelivered ? STYLE_WARN
                           : message->in_progress ? STYLE_FLOW
                                                  : STYLE_TEXT;
        char item[80];
        text_printf(&TEXT(item), i == cursor ? UI_STYLED("[%s%s%s%s]") : UI_STYLED("%s%s%s%s"),
                    UI_LETTER(style), message->in_progress ? "▶" : "", GROUPED(message->write),
                    message->redelivered ? "*" : "", message->acked ? "✓" : "");
        if ((columns -= ui_width(item) + 1) < 2) {
            text_add(&text, UI_MUTED(".."));
            break;
        }
        text_printf(&text, "%s ", item);
    }
    return frame_context_print(frame, "%s", list);
}

static const char *role_of(struct frame_context *frame, const struct queue_state *queue,
                           const struct part *member)
{
    bool is_quorum = queue_is_quorum(queue->world, queue->id);
    if (member->kind == KIND_WORKER)
        return SAY("worker", "워커");
    if (frame_context_state(frame, 0, member))
        return SAY("broker", "브로커");
    if (member == queue->leader)
        return is_quorum ? SAY("leader", "리더") : SAY("queue", "큐");
    return is_quorum ? SAY("follower", "팔로워") : SAY("forwards", "중계");
}

static void describe_row(struct frame_context *frame, const struct queue_state *queue, int at,
                         int columns, const char **cells)
{
    struct queue_message messages[MAX_MESSAGES];
    const struct part *member = queue->members[at];
    bool is_worker = member->kind == KIND_WORKER;
    int count = messages_read(queue, member, messages);
    int64_t rate;
    const char *state = frame_context_state(frame, 0, member);
    cells[0] = styled(frame, STYLE_STRONG, member->name);
    cells[2] = state ? styled(frame, STYLE_BAD | STYLE_BOLD, state) : NULL;
    cells[1] = role_of(frame, queue, member);
    if (part_is_stopped(member) || (!is_worker && member != queue->leader))
        return;
    if (metric_rate(frame->looks[0], member, is_worker ? "done+done_twice" : "published", &rate))
        cells[2] = is_worker ? PRINT("%s/s done", "처리 %s/s", frame_context_count(frame, rate))
                             : PRINT("%s/s in", "유입 %s/s", frame_context_count(frame, rate));
    cells[3] =
        is_worker
            ? PRINT(count && messages[0].acked ? "%s held" : "%s unacked", "보유 %s건",
                    frame_context_count(frame, queue_read_worker_messages(queue->world, member->id,
                                                                          messages, MAX_MESSAGES)))
            : PRINT("%s ready", "대기 %s건", figure_text(frame, member, "ready"));
    int cursor = ui_min((int)inspector_of(frame->model)->cursor, count - 1);
    cells[4] = message_list(frame, messages, count, at == queue->selected ? cursor : -1, columns);
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *)
{
    struct queue_state queue;
    struct track track;
    int64_t values[HISTORY_SAMPLES];
    queue_read(frame->model, &queue);
    draw_caption(canvas, &area, headline(frame, &queue), detail(frame, &queue));
    struct ui_table table = {{SAY("NAME", "이름"), SAY("ROLE", "역할"), SAY("ACTIVITY", "상태"),
                              SAY("MESSAGES", "메시지 수"), SAY("NEXT MESSAGE IDS", "메시지 번호")},
                             .right_aligned_mask = 1 << 2 | 1 << 3,
                             .is_selectable = true,
                             .selected = queue.selected,
                             .language = frame->model->language};
    const char *note = footnote(frame, &queue);
    struct rect rows = area;
    live_take_last_rows(&rows, 1 + ui_paragraph_rows(area.columns, note));
    int message_columns = area.columns - COLUMNS_BEFORE_MESSAGES - 12 * canvas->large;
    if (canvas->phone)
        message_columns = area.columns - ui_width(table.headings[4]) - 3;
    ui_table_window(&table, canvas, rows, queue.count, 0);
    for (int i = 0; i < table.count; i++)
        describe_row(frame, &queue, table.first + i, message_columns, table.cells[i]);
    draw_table(canvas, &area, &table);
    live_take_rows(&area, 1 + ui_paragraph(canvas, area, 0, STYLE_MUTED, note));
    if (queue.leader && track_named(frame->looks[0], queue.leader, "ready+exclusive_ready", &track))
        draw_history(frame, canvas, area, SAY("Queue length", "대기 메시지 수"),
                     track_series(frame->looks[0], &track, values), track.chart->step_ns);
}

/* --- keys ------------------------------------------------------------------------------------- */

static void step_member(struct model *model, int delta)
{
    struct queue_state queue;
    queue_read(model, &queue);
    diagram_select(
        model,
        queue.members[step_within((uint32_t)queue.selected, delta, (uint32_t)queue.count - 1)]);
    inspector_of(model)->cursor = 0;
}

/* Moves the cursor, and returns the write number of the selected message, or 0. */
static uint64_t select_message(struct model *model, int delta)
{
    struct queue_state queue;
    struct queue_message messages[MAX_MESSAGES];
    uint32_t *cursor = &inspector_of(model)->cursor;
    queue_read(model, &queue);
    int count = messages_read(&queue, inspected(model), messages);
    uint32_t last = (uint32_t)ui_max(0, count - 1);
    *cursor = step_within(*cursor < last ? *cursor : last, delta, last);
    return count ? messages[*cursor].write : 0;
}

static void step_message(struct model *model, int delta)
{
    select_message(model, delta);
}

static void trace_message(struct model *model)
{
    uint64_t write = select_message(model, 0);
    if (write)
        inspector_trace(model, write);
}

const struct action queue_keys[] = {

    {"<-", ON_LINE, {"message", "메시지"}, .step = step_message, .by = -1, .shown = "←→"},
    {"->", UNLISTED, .step = step_message, .by = 1},
    {"Enter", ON_LINE, {"trace", "추적"}, .call = trace_message},
    {0}};

/* A broker that only fans messages out to servers has no queue to show. */
static bool applies(const struct model *model, const struct part *component)
{
    const struct part *broker = look_broker(&model->look, component, KIND_RABBITMQ);
    return still_exists(model, broker) && component->kind != KIND_SERVER &&
           (queue_worker_next(model_world(model), broker->id, 0) ||
            look_number(&model->look, broker, "published") > 0);
}

const struct tab queue_tab = {{"Queue", "큐"}, applies, .draw = draw, .step = step_member};
