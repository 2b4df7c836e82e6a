/*
 * Implements the Partitions tab, which shows the leader and ISR of each Kafka partition, and each
 * consumer group's lag.
 */
#include "lab/modes/inspector/tab.h"
#include "sim/kafka/partition_view.h"

enum { MAX_GROUPS = 3, FIRST_GROUP_COLUMN = 4 };

struct group {
    uint32_t id;
    uint64_t lag,
        stalled_lag; /* `stalled_lag` is the lag of partitions whose consumer has stopped. */
    uint32_t stopped_worker, running_worker;
    uint64_t rebalance_ns;
};

struct topic {
    const struct world *world;
    uint32_t broker, partitions;
    struct group groups[MAX_GROUPS + 1]; /* The group with the highest lag comes first. */
    int group_count, omitted_group_count;
};

static struct group group_read(const struct topic *topic, uint32_t id)
{
    struct group group = {.id = id};
    for (uint32_t i = 0; i < topic->partitions; i++) {
        struct partition_consumer consumer = partition_consumer(topic->world, topic->broker, id, i);
        group.lag += consumer.lag;
        group.stalled_lag += consumer.is_unavailable ? consumer.lag : 0;
        if (!consumer.is_unavailable && consumer.worker) {
            group.running_worker = consumer.worker;
        } else if (consumer.is_unavailable && consumer.session_expiry_ns > group.rebalance_ns) {
            group.stopped_worker = consumer.worker;
            group.rebalance_ns = consumer.session_expiry_ns;
        }
    }
    return group;
}

static void groups_read(struct topic *topic, int max)
{
    for (uint32_t id = 0; (id = partition_group_next(topic->world, topic->broker, id)) != 0;) {
        struct group group = group_read(topic, id);
        int at = topic->group_count;
        for (; at > 0 && topic->groups[at - 1].lag < group.lag; at--)
            topic->groups[at] = topic->groups[at - 1];
        topic->groups[at] = group;
        *(topic->group_count < max ? &topic->group_count : &topic->omitted_group_count) += 1;
    }
}

static const char *headline(struct frame_context *frame, const struct topic *topic)
{
    const struct group *group = &topic->groups[0];
    const struct look *snapshot = frame->looks[0];
    int64_t growth = 0;
    if (!topic->group_count)
        return SAY("No consumer group reads this topic.", "이 토픽을 읽는 컨슈머 그룹이 없습니다.");
    const char *name = partition_group_name(topic->world, group->id);
    metric_rate(snapshot,
                look_part_id(snapshot,
                             group->running_worker ? group->running_worker : group->stopped_worker),
                "lag", &growth);
    if (growth > 0 && group->stalled_lag)
        return PRINT("Consumer group %s has a lag of %s messages, growing by %s/s.",
                     "컨슈머 그룹 %s의 lag은 %s건이며, 초당 %s건씩 늘고 있습니다.", name,
                     GROUPED(group->lag), frame_context_count(frame, growth));
    return PRINT("Consumer group %s has a lag of %s.", "컨슈머 그룹 %s의 lag은 %s건입니다.", name,
                 GROUPED(group->lag));
}

static const char *detail(struct frame_context *frame, const struct group *group)
{
    uint64_t now_ns = frame->looks[0]->now_ns;
    if (!group->stopped_worker)
        return NULL;
    if (!group->running_worker)
        return SAY("The group has no running consumers.", "그룹에 실행 중인 컨슈머가 없습니다.");
    return PRINT(
        "%s has stopped, but it keeps its partitions until the rebalance in %s s.",
        "%s 컨슈머가 멈췄습니다. 파티션은 %s초 뒤 리밸런싱에서 재할당됩니다.",
        component_label(frame, group->stopped_worker),
        GROUPED(group->rebalance_ns > now_ns ? (group->rebalance_ns - now_ns) / SECOND_NS : 0));
}

static const char *isr_warning(struct frame_context *frame, const struct topic *topic, int in_sync,
                               int replicas)
{
    const struct look *snapshot = frame->looks[0];
    int required =
        (int)look_setting(snapshot, look_part_id(snapshot, topic->broker), "min.insync.replicas");
    return PRINT(
        UI_WARN("In-sync replicas (ISR) are down to %d of %d.") "\n%s (min.insync.replicas=%d).",
        UI_WARN("동기화된 레플리카(ISR)가 %d대로 줄었습니다(전체 %d대).") "\n%s(min.insync."
                                                                          "replicas=%d).",
        in_sync, replicas,
        in_sync >= required
            ? SAY("That is still enough for writes with acks=all",
                  "acks=all 쓰기를 받기에는 아직 충분합니다")
            : SAY("That is not enough for acks=all writes", "acks=all 쓰기를 받기에는 부족합니다"),
        required);
}

static const char *footnote(struct frame_context *frame, const struct topic *topic)
{
    const struct look *snapshot = frame->looks[0];
    const char *text = NULL;
    int min_isr = INT32_MAX, replicas = 0;
    for (uint32_t i = 0; i < partition_broker_count(topic->world, topic->broker); i++) {
        const struct part *component =
            look_part_id(snapshot, partition_broker(topic->world, topic->broker, i));
        const char *state = frame_context_state(frame, 0, component);
        if (component)
            text = join_texts(
                frame, text, "   ",
                state ? frame_context_print(frame, UI_BAD("%s %s"), component->name, state)
                      : PRINT("%s leads %s", "%s 리더 %s개", component->name,
                              figure_text(frame, component, "leads")));
    }
    for (uint32_t i = 0; i < topic->partitions; i++) {
        struct partition_status status = partition_status(topic->world, topic->broker, i);
        replicas = __builtin_popcount(status.replicas);
        min_isr = ui_min(min_isr, __builtin_popcount(status.isr));
    }
    if (!partitions_have_majority(topic->world, topic->broker))
        text = join_texts(
            frame, text, "\n",
            SAY(UI_BAD("No leader can be elected because the brokers have no majority."),
                UI_BAD("실행 중인 브로커가 과반에 못 미쳐 새 리더를 선출할 수 없습니다.")));
    else if (min_isr < replicas)
        text = join_texts(frame, text, "\n", isr_warning(frame, topic, min_isr, replicas));
    if (topic->omitted_group_count)
        text = join_texts(
            frame, text, "\n",
            SAY("To see all consumer groups, run " UI_CODE(":report partitions") ".",
                "전체 컨슈머 그룹은 " UI_CODE(":report partitions") " 명령으로 볼 수 있습니다."));
    return text;
}

static const char *leader_text(struct frame_context *frame, const struct topic *topic,
                               const struct partition_status *status)
{
    const char *name = component_label(frame, status->leader);
    if (!status->leader)
        return SAY(UI_BAD("none"), UI_BAD("없음"));
    if (!component_at(topic->world, status->leader)->up)
        return frame_context_print(frame, UI_BAD("× %s"), name);
    return status->leader == status->preferred_leader
               ? name
               : PRINT(UI_WARN("%s (was %s)"), UI_WARN("%s (이전 %s)"), name,
                       component_label(frame, status->preferred_leader));
}

static void describe_row(struct frame_context *frame, const struct topic *topic, uint32_t partition,
                         const char **cells)
{
    struct partition_status status = partition_status(topic->world, topic->broker, partition);
    cells[0] = frame_context_count(frame, partition);
    cells[1] = leader_text(frame, topic, &status);
    for (uint32_t i = 0; i < partition_broker_count(topic->world, topic->broker); i++) {
        uint32_t id = partition_broker(topic->world, topic->broker, i);
        if (status.replicas & 1u << i)
            cells[2] = join_texts(frame, cells[2], " ",
                                  id && status.isr & 1u << i
                                      ? component_label(frame, id)
                                      : frame_context_print(frame, UI_BAD("×%s"),
                                                            id ? component_label(frame, id) : ""));
    }
    cells[3] = frame_context_count(frame, (int64_t)status.end_offset);
    cells += FIRST_GROUP_COLUMN;
    for (int i = 0; i < topic->group_count; i++) {
        struct partition_consumer consumer =
            partition_consumer(topic->world, topic->broker, topic->groups[i].id, partition);
        const char *name = component_label(frame, consumer.worker);
        *cells++ =
            consumer.is_unavailable ? frame_context_print(frame, UI_BAD("× %s"), name) : name;
        *cells++ =
            !consumer.has_committed_offset
                ? "-"
                : styled(frame, consumer.is_unavailable ? STYLE_WARN | STYLE_BOLD : STYLE_TEXT,
                         GROUPED(consumer.lag));
    }
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *component)
{
    struct topic topic = {model_world(frame->model),
                          .broker = look_broker(&frame->model->look, component, KIND_KAFKA)->id};
    topic.partitions = partitions_count(topic.world, topic.broker);
    if (!topic.partitions) {
        draw_caption(canvas, &area,
                     SAY("The topic does not exist yet.", "토픽이 아직 생성되지 않았습니다."),
                     SAY("There are fewer brokers than replication.factor requires.",
                         "브로커 수가 replication.factor보다 적습니다."));
        return;
    }
    groups_read(&topic, canvas->large ? MAX_GROUPS : MAX_GROUPS - 1);
    draw_caption(canvas, &area, headline(frame, &topic), detail(frame, &topic.groups[0]));
    struct ui_table table = {
        {SAY("PARTITION", "파티션"), SAY("LEADER", "리더"), "ISR", SAY("END OFFSET", "끝 오프셋")},
        .right_aligned_mask = 1 | 1 << 3,
        .optional_mask = 1 << 3,
        .language = frame->model->language};
    for (int i = 0, column = FIRST_GROUP_COLUMN; i < topic.group_count; i++, column += 2) {
        table.headings[column] = SAY("CONSUMER", "컨슈머");
        table.headings[column + 1] =
            PRINT("%s LAG", "%s lag", partition_group_name(topic.world, topic.groups[i].id));
        table.right_aligned_mask |= 2u << column;
        table.optional_mask |= i ? 1u << column : 0;
    }
    const char *note = footnote(frame, &topic);
    struct rect rows = area;
    live_take_last_rows(&rows, 1 + ui_paragraph_rows(area.columns, note));
    ui_table_window(&table, canvas, rows, (int)topic.partitions, (int)frame->model->scroll);
    canvas_scrolls(canvas, table.total, table.count);
    for (int i = 0; i < table.count; i++)
        describe_row(frame, &topic, (uint32_t)(table.first + i), table.cells[i]);
    draw_table(canvas, &area, &table);
    ui_paragraph(canvas, area, 0, STYLE_MUTED, note);
}

static bool applies(const struct model *model, const struct part *component)
{
    return component && component->kind != KIND_SERVER &&
           still_exists(model, look_broker(&model->look, component, KIND_KAFKA));
}

const struct tab partitions_tab = {{"Partitions", "파티션"}, applies, .draw = draw};
