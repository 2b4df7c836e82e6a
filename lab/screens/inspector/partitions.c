/*
 * Implements the Partitions tab, which shows the leader and ISR of each Kafka partition, and each
 * consumer group's lag.
 */
#include "lab/screens/inspector/tab.h"
#include "sim/kafka/partition_view.h"

enum { MAX_GROUPS = 3, FIRST_GROUP_COLUMN = 4 };

struct group {
    uint32_t id;
    uint64_t lag, stranded; /* `stalled_lag` is the lag of partitions whose consumer has stopped. */
    uint32_t stopped, running;
    uint64_t rebalance_ns;
};

struct topic {
    const struct world *world;
    uint32_t broker, partitions;
    struct group groups[MAX_GROUPS + 1]; /* The group with the highest lag comes first. */
    int group_count, groups_left_out;
};

static struct group group_read(const struct topic *topic, uint32_t id)
{
    struct group group = {.id = id};
    for (uint32_t i = 0; i < topic->partitions; i++) {
        struct partition_reader reader = partition_reader(topic->world, topic->broker, id, i);
        group.lag += reader.lag;
        group.stranded += reader.away ? reader.lag : 0;
        if (!reader.away && reader.worker) {
            group.running = reader.worker;
        } else if (reader.away && reader.until_ns > group.rebalance_ns) {
            group.stopped = reader.worker;
            group.rebalance_ns = reader.until_ns;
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
        *(topic->group_count < max ? &topic->group_count : &topic->groups_left_out) += 1;
    }
}

static const char *headline(struct frame_context *stage, const struct topic *topic)
{
    const struct group *group = &topic->groups[0];
    const struct look *look = stage->looks[0];
    int64_t growth = 0;
    if (!topic->group_count)
        return SAY("No consumer group reads this topic.", "이 토픽을 읽는 컨슈머 그룹이 없습니다.");
    const char *name = partition_group_name(topic->world, group->id);
    metric_rate(look, look_part_id(look, group->running ? group->running : group->stopped), "lag",
                &growth);
    if (growth > 0 && group->stranded)
        return PRINT("Consumer group %s has a lag of %s messages, growing by %s/s.",
                     "컨슈머 그룹 %s의 lag은 %s건이며, 초당 %s건씩 늘고 있습니다.", name,
                     GROUPED(group->lag), frame_context_count(stage, growth));
    return PRINT("Consumer group %s has a lag of %s.", "컨슈머 그룹 %s의 lag은 %s건입니다.", name,
                 GROUPED(group->lag));
}

static const char *detail(struct frame_context *stage, const struct group *group)
{
    uint64_t now_ns = stage->looks[0]->now_ns;
    if (!group->stopped)
        return NULL;
    if (!group->running)
        return SAY("The group has no running consumers.", "그룹에 실행 중인 컨슈머가 없습니다.");
    return PRINT(
        "%s has stopped, but it keeps its partitions until the rebalance in %s s.",
        "%s 컨슈머가 멈췄습니다. 파티션은 %s초 뒤 리밸런싱에서 재할당됩니다.",
        component_label(stage, group->stopped),
        GROUPED(group->rebalance_ns > now_ns ? (group->rebalance_ns - now_ns) / SECOND_NS : 0));
}

static const char *isr_warning(struct frame_context *stage, const struct topic *topic, int in_sync,
                               int replicas)
{
    const struct look *look = stage->looks[0];
    int required =
        (int)look_setting(look, look_part_id(look, topic->broker), "min.insync.replicas");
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

static const char *footnote(struct frame_context *stage, const struct topic *topic)
{
    const struct look *look = stage->looks[0];
    const char *text = NULL;
    int min_isr = INT32_MAX, replicas = 0;
    for (uint32_t i = 0; i < partition_brokers(topic->world, topic->broker); i++) {
        const struct part *part =
            look_part_id(look, partition_broker(topic->world, topic->broker, i));
        const char *state = frame_context_state(stage, 0, part);
        if (part)
            text = joined(stage, text, "   ",
                          state ? frame_context_print(stage, UI_BAD("%s %s"), part->name, state)
                                : PRINT("%s leads %s", "%s 리더 %s개", part->name,
                                        figure_text(stage, part, "leads")));
    }
    for (uint32_t i = 0; i < topic->partitions; i++) {
        struct partition_status seat = partition_status(topic->world, topic->broker, i);
        replicas = __builtin_popcount(seat.replicas);
        min_isr = ui_min(min_isr, __builtin_popcount(seat.isr));
    }
    if (!partitions_have_majority(topic->world, topic->broker))
        text =
            joined(stage, text, "\n",
                   SAY(UI_BAD("No leader can be elected because the brokers have no majority."),
                       UI_BAD("실행 중인 브로커가 과반에 못 미쳐 새 리더를 선출할 수 없습니다.")));
    else if (min_isr < replicas)
        text = joined(stage, text, "\n", isr_warning(stage, topic, min_isr, replicas));
    if (topic->groups_left_out)
        text = joined(
            stage, text, "\n",
            SAY("To see all consumer groups, run " UI_CODE(":report partitions") ".",
                "전체 컨슈머 그룹은 " UI_CODE(":report partitions") " 명령으로 볼 수 있습니다."));
    return text;
}

static const char *leader_text(struct frame_context *stage, const struct topic *topic,
                               const struct partition_status *seat)
{
    const char *name = component_label(stage, seat->leader);
    if (!seat->leader)
        return SAY(UI_BAD("none"), UI_BAD("없음"));
    if (!component_at(topic->world, seat->leader)->up)
        return frame_context_print(stage, UI_BAD("× %s"), name);
    return seat->leader == seat->first ? name
                                       : PRINT(UI_WARN("%s (was %s)"), UI_WARN("%s (이전 %s)"),
                                               name, component_label(stage, seat->first));
}

static void describe_row(struct frame_context *stage, const struct topic *topic, uint32_t partition,
                         const char **cells)
{
    struct partition_status seat = partition_status(topic->world, topic->broker, partition);
    cells[0] = frame_context_count(stage, partition);
    cells[1] = leader_text(stage, topic, &seat);
    for (uint32_t i = 0; i < partition_brokers(topic->world, topic->broker); i++) {
        uint32_t id = partition_broker(topic->world, topic->broker, i);
        if (seat.replicas & 1u << i)
            cells[2] = joined(stage, cells[2], " ",
                              id && seat.isr & 1u << i
                                  ? component_label(stage, id)
                                  : frame_context_print(stage, UI_BAD("×%s"),
                                                        id ? component_label(stage, id) : ""));
    }
    cells[3] = frame_context_count(stage, (int64_t)seat.end);
    cells += FIRST_GROUP_COLUMN;
    for (int i = 0; i < topic->group_count; i++) {
        struct partition_reader reader =
            partition_reader(topic->world, topic->broker, topic->groups[i].id, partition);
        const char *name = component_label(stage, reader.worker);
        *cells++ = reader.away ? frame_context_print(stage, UI_BAD("× %s"), name) : name;
        *cells++ = !reader.known ? "-"
                                 : styled(stage, reader.away ? STYLE_WARN | STYLE_BOLD : STYLE_TEXT,
                                          GROUPED(reader.lag));
    }
}

static void draw(struct frame_context *stage, struct canvas *canvas, struct rect area,
                 const struct part *part)
{
    struct topic topic = {model_world(stage->model),
                          .broker = look_broker(&stage->model->look, part, KIND_KAFKA)->id};
    topic.partitions = partitions_count(topic.world, topic.broker);
    if (!topic.partitions) {
        draw_caption(canvas, &area,
                     SAY("The topic does not exist yet.", "토픽이 아직 생성되지 않았습니다."),
                     SAY("There are fewer brokers than replication.factor requires.",
                         "브로커 수가 replication.factor보다 적습니다."));
        return;
    }
    groups_read(&topic, canvas->large ? MAX_GROUPS : MAX_GROUPS - 1);
    draw_caption(canvas, &area, headline(stage, &topic), detail(stage, &topic.groups[0]));
    struct ui_table table = {
        {SAY("PARTITION", "파티션"), SAY("LEADER", "리더"), "ISR", SAY("END OFFSET", "끝 오프셋")},
        .right = 1 | 1 << 3,
        .optional = 1 << 3,
        .language = stage->model->language};
    for (int i = 0, column = FIRST_GROUP_COLUMN; i < topic.group_count; i++, column += 2) {
        table.headings[column] = SAY("CONSUMER", "컨슈머");
        table.headings[column + 1] =
            PRINT("%s LAG", "%s lag", partition_group_name(topic.world, topic.groups[i].id));
        table.right |= 2u << column;
        table.optional |= i ? 1u << column : 0;
    }
    const char *note = footnote(stage, &topic);
    struct rect rows = area;
    live_take_last_rows(&rows, 1 + ui_paragraph_rows(area.columns, note));
    ui_table_window(&table, canvas, rows, (int)topic.partitions, (int)stage->model->scroll);
    canvas_scrolls(canvas, table.total, table.count);
    for (int i = 0; i < table.count; i++)
        describe_row(stage, &topic, (uint32_t)(table.first + i), table.cells[i]);
    draw_table(canvas, &area, &table);
    ui_paragraph(canvas, area, 0, STYLE_MUTED, note);
}

static bool applies(const struct model *model, const struct part *part)
{
    return part && part->kind != KIND_SERVER &&
           still_exists(model, look_broker(&model->look, part, KIND_KAFKA));
}

const struct tab partitions_tab = {{"Partitions", "파티션"}, applies, .draw = draw};
