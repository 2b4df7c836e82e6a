/*
 * Implements the Queue tab, which shows the brokers and workers of a RabbitMQ queue and the
 * messages that each one holds.
 */
#include "lab/app/diagram/system.h"
#include "lab/screens/inspector/tab.h"
#include "lab/session/snapshot/metric_history.h"
#include "sim/worker/queue_view.h"

enum { MAX_MESSAGES = 240, COLUMNS_BEFORE_MESSAGES = 51 };

struct queue_state {
    const struct world *world;
    uint32_t id;
    const struct part *home;                /* The broker that delivers the messages, or NULL. */
    const struct part *members[LOOK_PARTS]; /* The brokers, and then the workers. */
    int count, brokers, selected;
};

static void queue_read(const struct model *model, struct queue_state *queue)
{
    const struct world *world = model_world(model);
    *queue = (struct queue_state){
        world, .id = look_broker(&model->look, inspected(model), KIND_RABBITMQ)->id};
    queue->home = look_part_id(&model->look, queue_home(world, queue->id));
    for (int workers = 0; workers < 2; workers++) {
        queue->brokers = queue->count;
        for (uint32_t id = 0;
             (id = (workers ? queue_worker_next : queue_broker_next)(world, queue->id, id));) {
            const struct part *part = look_part_id(&model->look, id);
            queue->selected = part == inspected(model) ? queue->count : queue->selected;
            if (part)
                queue->members[queue->count++] = part;
        }
    }
}

static bool is_running(const struct part *part)
{
    return part->up && !part->paused;
}

/* Reads the first messages that a member holds, and returns how many were read. */
static int messages_read(const struct queue_state *queue, const struct part *member,
                         struct queue_message messages[MAX_MESSAGES])
{
    if (member == queue->home)
        return (int)queue_read_ready_messages(queue->world, member->id, 1, messages, MAX_MESSAGES);
    if (member->kind != KIND_WORKER || !is_running(member))
        return 0;
    return ui_min(MAX_MESSAGES, (int)queue_read_worker_messages(queue->world, member->id, messages,
                                                                MAX_MESSAGES));
}

/* --- text ------------------------------------------------------------------------------------- */

static const char *headline(struct frame_context *stage, const struct queue_state *queue)
{
    int64_t growth = 0, ready = look_number(stage->looks[0], queue->home, "ready");
    const char *count = frame_context_count(stage, ready);
    if (!queue->home)
        return queue_is_quorum(queue->world, queue->id)
                   ? SAY("The queue is unavailable until a majority of its brokers elects a "
                         "leader.",
                         "브로커 과반이 리더를 선출할 때까지 큐를 사용할 수 없습니다.")
                   : SAY("The queue is unavailable, so nothing is published or delivered.",
                         "큐를 사용할 수 없어 발행과 전달이 모두 멈췄습니다.");
    if (!ready)
        return SAY("No messages are waiting in the queue.", "큐에 대기 중인 메시지가 없습니다.");
    metric_rate(stage->looks[0], queue->home, "ready+exclusive_ready", &growth);
    if (growth == 0 || ready < -growth)
        return PRINT("The queue length is %s.", "메시지 %s건이 대기 중입니다.", count);
    if (growth > 0)
        return PRINT("The queue length is %s and growing.",
                     "메시지 %s건이 대기 중이며, 계속 늘고 있습니다.", count);
    return PRINT("The queue length is %s. At the current rate, it will be empty in %s s.",
                 "메시지 %s건이 대기 중이며, 지금 속도라면 %s초 뒤에 모두 처리됩니다.", count,
                 frame_context_count(stage, ready / -growth));
}

/* Describes what happened to the messages of a worker that stopped, or returns NULL. */
static const char *orphaned(struct frame_context *stage, const struct queue_state *queue,
                            const struct part *worker)
{
    if (!queue->home || is_running(worker))
        return NULL;
    struct queue_left left = queue_left_by(queue->world, queue->home->id, worker->id);
    if (left.held)
        return PRINT("The broker has not detected that %s stopped and is waiting for %u acks.",
                     "브로커는 %s 워커가 멈춘 것을 모른 채 ack %u건을 기다립니다.", worker->name,
                     left.held);
    if (left.back && left.back_ns < worker->stopped_ns)
        return PRINT("%s requeued %u messages before it exited.",
                     "%s 워커는 종료하기 전에 메시지 %u건을 큐에 돌려보냈습니다.", worker->name,
                     left.back);
    if (left.back)
        return PRINT(left.back == 1
                         ? "%s stopped with %u unacked message, which the broker requeued."
                         : "%s stopped with %u unacked messages, which the broker requeued.",
                     "%s 워커가 중단되어 ack하지 않은 메시지 %u건이 큐로 돌아왔습니다.",
                     worker->name, left.back);
    return !left.lost
               ? NULL
               : PRINT("%s acked %s messages before processing them, so they are " UI_BAD_BOLD(
                           "lost") ".",
                       "%s 워커가 처리 전에 ack한 메시지 %s건이 " UI_BAD_BOLD("유실") "됐습니다.",
                       worker->name, GROUPED(left.lost));
}

/* Describes the messages of a stopped worker, preferring the selected one, and then any
 * reordering caused by redelivery. */
static const char *detail(struct frame_context *stage, const struct queue_state *queue)
{
    struct queue_message messages[MAX_MESSAGES];
    const char *fate = NULL, *order = NULL;
    for (int i = queue->brokers; i < queue->count; i++) {
        const char *own = orphaned(stage, queue, queue->members[i]);
        fate = own && (!fate || i == queue->selected) ? own : fate;
        int count = messages_read(queue, queue->members[i], messages);
        for (int k = 1; k < count && !order; k++)
            if (messages[k].again && messages[k].write <= messages[k - 1].write)
                order = PRINT("Redelivery changed the order: message %s now follows %s.",
                              "재전달로 순서가 바뀌어 %s번 메시지가 %s번보다 나중에 처리됩니다.",
                              GROUPED(messages[k].write), GROUPED(messages[k - 1].write));
    }
    return order ? joined(stage, fate, "\n", order) : fate;
}

static const char *footnote(struct frame_context *stage, const struct queue_state *queue)
{
    int64_t twice = 0, again = look_number(stage->looks[0], queue->home, "redelivered");
    const char *legend = SAY(UI_FLOW("▶") " in progress   " UI_WARN("*") " requeued",
                             UI_FLOW("▶") " 처리 중   " UI_WARN("*") " 큐로 돌아온 적 있음");
    struct queue_message messages[MAX_MESSAGES];
    bool acked = false;
    for (int i = queue->brokers; i < queue->count; i++) {
        twice += look_number(stage->looks[0], queue->members[i], "done_twice");
        for (int k = messages_read(queue, queue->members[i], messages); k-- > 0;)
            acked |= messages[k].acked;
    }
    int waiting = 0;
    for (int k = queue->home ? messages_read(queue, queue->home, messages) : 0; k-- > 0;)
        waiting += messages[k].again;
    if (waiting && waiting < MAX_MESSAGES)
        legend = PRINT("%s (%d awaiting redelivery)", "%s (재전달 대기 %d건)", legend, waiting);
    if (acked)
        legend = PRINT("%s   ✓ acked before processing", "%s   ✓ 처리 전 ack", legend);
    return !again && !twice ? legend
                            : PRINT("%s\nMessages redelivered so far: %s. Processed twice: %s.",
                                    "%s\n지금까지 재전달은 %s건, 중복 처리는 %s건입니다.", legend,
                                    styled_count(stage, again, STYLE_WARN),
                                    styled_count(stage, twice, STYLE_WARN));
}

/* --- the table -------------------------------------------------------------------------------- */

/* Lists as many message numbers as fit, from just before the cursor.  -1 means no cursor. */
static const char *message_list(struct frame_context *stage, const struct queue_message *messages,
                                int count, int cursor, int columns)
{
    char list[1024] = "";
    struct text text = TEXT(list);
    for (int i = ui_max(0, cursor - 1); i < count; i++) {
        const struct queue_message *message = &messages[i];
        enum style style = i == cursor      ? STYLE_YOU | STYLE_BOLD
                           : message->again ? STYLE_WARN
                           : message->works ? STYLE_FLOW
                                            : STYLE_TEXT;
        char item[80];
        text_printf(&TEXT(item), i == cursor ? UI_STYLED("[%s%s%s%s]") : UI_STYLED("%s%s%s%s"),
                    UI_LETTER(style), message->works ? "▶" : "", GROUPED(message->write),
                    message->again ? "*" : "", message->acked ? "✓" : "");
        if ((columns -= ui_width(item) + 1) < 2) {
            text_add(&text, UI_MUTED(".."));
            break;
        }
        text_printf(&text, "%s ", item);
    }
    return frame_context_print(stage, "%s", list);
}

static const char *role_of(struct frame_context *stage, const struct queue_state *queue,
                           const struct part *member)
{
    bool quorum = queue_is_quorum(queue->world, queue->id);
    if (member->kind == KIND_WORKER)
        return SAY("worker", "워커");
    if (frame_context_state(stage, 0, member))
        return SAY("broker", "브로커");
    if (member == queue->home)
        return quorum ? SAY("leader", "리더") : SAY("queue", "큐");
    return quorum ? SAY("follower", "팔로워") : SAY("forwards", "중계");
}

static void describe_row(struct frame_context *stage, const struct queue_state *queue, int at,
                         int columns, const char **cells)
{
    struct queue_message messages[MAX_MESSAGES];
    const struct part *member = queue->members[at];
    bool worker = member->kind == KIND_WORKER;
    int count = messages_read(queue, member, messages);
    int64_t rate;
    const char *state = frame_context_state(stage, 0, member);
    cells[0] = styled(stage, STYLE_STRONG, member->name);
    cells[2] = state ? styled(stage, STYLE_BAD | STYLE_BOLD, state) : NULL;
    cells[1] = role_of(stage, queue, member);
    if (!is_running(member) || (!worker && member != queue->home))
        return;
    if (metric_rate(stage->looks[0], member, worker ? "done+done_twice" : "published", &rate))
        cells[2] = worker ? PRINT("%s/s done", "처리 %s/s", frame_context_count(stage, rate))
                          : PRINT("%s/s in", "유입 %s/s", frame_context_count(stage, rate));
    cells[3] =
        worker
            ? PRINT(count && messages[0].acked ? "%s held" : "%s unacked", "보유 %s건",
                    frame_context_count(stage, queue_read_worker_messages(queue->world, member->id,
                                                                          messages, MAX_MESSAGES)))
            : PRINT("%s ready", "대기 %s건", figure_text(stage, member, "ready"));
    int cursor = ui_min((int)inspector_of(stage->model)->cursor, count - 1);
    cells[4] = message_list(stage, messages, count, at == queue->selected ? cursor : -1, columns);
}

static void draw(struct frame_context *stage, struct canvas *canvas, struct rect area,
                 const struct part *part)
{
    struct queue_state queue;
    struct track track;
    int64_t values[HISTORY_SAMPLES];
    (void)part;
    queue_read(stage->model, &queue);
    draw_caption(canvas, &area, headline(stage, &queue), detail(stage, &queue));
    struct ui_table table = {{SAY("NAME", "이름"), SAY("ROLE", "역할"), SAY("ACTIVITY", "상태"),
                              SAY("MESSAGES", "메시지 수"), SAY("NEXT MESSAGE IDS", "메시지 번호")},
                             .right = 1 << 2 | 1 << 3,
                             .selects = true,
                             .selected = queue.selected,
                             .language = stage->model->language};
    const char *note = footnote(stage, &queue);
    struct rect rows = area;
    live_take_last_rows(&rows, 1 + ui_paragraph_rows(area.columns, note));
    ui_table_window(&table, canvas, rows, queue.count, 0);
    for (int i = 0; i < table.count; i++)
        describe_row(stage, &queue, table.first + i,
                     area.columns - COLUMNS_BEFORE_MESSAGES - 12 * canvas->large, table.cells[i]);
    draw_table(canvas, &area, &table);
    live_take_rows(&area, 1 + ui_paragraph(canvas, area, 0, STYLE_MUTED, note));
    if (queue.home && track_named(stage->looks[0], queue.home, "ready+exclusive_ready", &track))
        draw_history(stage, canvas, area, SAY("Queue length", "대기 메시지 수"),
                     track_series(stage->looks[0], &track, values), track.chart->step_ns);
}

/* --- keys ------------------------------------------------------------------------------------- */

static void step_member(struct model *model, int by)
{
    struct queue_state queue;
    queue_read(model, &queue);
    system_choose(
        model, queue.members[step_within((uint32_t)queue.selected, by, (uint32_t)queue.count - 1)]);
    inspector_of(model)->cursor = 0;
}

/* Moves the cursor, and returns the write number of the selected message, or 0. */
static uint64_t select_message(struct model *model, int by)
{
    struct queue_state queue;
    struct queue_message messages[MAX_MESSAGES];
    uint32_t *cursor = &inspector_of(model)->cursor;
    queue_read(model, &queue);
    int count = messages_read(&queue, inspected(model), messages);
    uint32_t last = (uint32_t)ui_max(0, count - 1);
    *cursor = step_within(*cursor < last ? *cursor : last, by, last);
    return count ? messages[*cursor].write : 0;
}

static void step_message(struct model *model, int by)
{
    select_message(model, by);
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
static bool applies(const struct model *model, const struct part *part)
{
    const struct part *broker = look_broker(&model->look, part, KIND_RABBITMQ);
    return still_exists(model, broker) && part->kind != KIND_SERVER &&
           (queue_worker_next(model_world(model), broker->id, 0) ||
            look_number(&model->look, broker, "published") > 0);
}

const struct tab queue_tab = {{"Queue", "큐"}, applies, .draw = draw, .step = step_member};
