/* `view: readers` shows the workers of a Kafka consumer group, each with its partitions' backlog.
 * If several groups have one worker each, it shows how much of the topic each group has read. */
#include "lab/app/pictures/box_chain.h"
#include "lab/app/pictures/consumers.h"

enum { MAX_WORKERS = 4, MIN_CAPACITY = 5000, BOX_ROWS = 3 };

struct member {
    const struct part *worker;
    struct look_share share;
    bool unassigned; /* `assignment` describes the partitions that no worker owns. */
};

struct group {
    struct member members[MAX_WORKERS];
    int count;
    int64_t lag;
    const struct part *down; /* The worker that stopped last, if any. */
};

static struct look_share share_of(const struct look *look, const struct part *worker)
{
    for (uint32_t i = 0; i < look->waits.share_count; i++)
        if (look->waits.shares[i].worker == worker->id)
            return look->waits.shares[i];
    return (struct look_share){.since_ns = TIME_NEVER};
}

/* Reads the group of the first worker.  Returns false if there is none, or if it is too large. */
static bool read_group(const struct frame_context *frame, unsigned side, struct group *group)
{
    const struct look *look = frame->looks[side];
    const struct part *first = chain_first(look, KIND_WORKER);
    bool orphans_shown = false;
    *group = (struct group){0};
    for (uint32_t i = 0; first && i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        struct look_share share = share_of(look, part);
        if (part->kind != KIND_WORKER || share.group != share_of(look, first).group)
            continue;
        if (group->count == MAX_WORKERS)
            return false;
        /* A dead worker's partitions stay in its row until another worker has them. */
        bool unassigned = !orphans_shown && !share.partitions && share.unread &&
                          frame_context_is_dead(frame, side, part);
        if (unassigned) {
            share.partitions = share.unread;
            share.lag = share.unread_lag;
            share.since_ns = part->stopped_ns;
            orphans_shown = true;
        }
        group->members[group->count++] = (struct member){part, share, unassigned};
        group->lag += (int64_t)share.lag;
        if (frame_context_is_dead(frame, side, part) &&
            (!group->down || part->stopped_ns > group->down->stopped_ns))
            group->down = part;
    }
    return first && chain_first(look, KIND_KAFKA);
}

static enum style lag_style(const struct look *look, const struct look_share *share)
{
    bool late = share->since_ns < look->now_ns && look->now_ns - share->since_ns >= SECOND_NS;
    return late ? STYLE_WARN : STYLE_FLOW;
}

static const char *partition_count(struct frame_context *frame, const struct member *member)
{
    return member->unassigned ? frame_context_amount(frame, STYLE_WARN, member->share.partitions,
                                                     "%s unassigned", "미할당 %s개")
                              : frame_context_amount(frame, STYLE_STRONG, member->share.partitions,
                                                     "%s partitions", "파티션 %s개");
}

static const char *activity(struct frame_context *frame, unsigned side, const struct member *member)
{
    const struct look *look = frame->looks[side];
    if (!frame_context_is_dead(frame, side, member->worker))
        return frame_context_amount(frame, STYLE_STRONG,
                                    chain_rate(look, member->worker, "done+done_twice"),
                                    "%s orders/s", "초당 %s건 처리");
    if (!member->share.partitions || frame->open)
        return chain_tr(frame, "no heartbeat", "하트비트 없음");
    uint64_t silence_ns = look->now_ns - member->worker->stopped_ns;
    return frame_context_print(frame,
                               chain_tr(frame, "no heartbeat for " UI_BAD_BOLD("%d") " s",
                                        UI_BAD_BOLD("%d") "초째 하트비트 없음"),
                               (int)(silence_ns / SECOND_NS));
}

static void draw_member(struct frame_context *frame, unsigned side, struct canvas *canvas,
                        struct rect area, const struct group *group, const struct member *member)
{
    const struct look_share *share = &member->share;
    enum style style = lag_style(frame->looks[side], share);
    bool focus = member->worker == (group->down ? group->down : group->members[0].worker);
    struct ui_node nodes[] = {
        {.box = {.title = "Kafka",
                 .name = focus ? "partitions" : NULL,
                 .component = frame_context_print(frame, "%s.partitions", member->worker->name)},
         .columns = 56},
        chain_node(frame, side, member->worker, focus ? "worker" : NULL, member->worker->name, 30)};
    struct ui_box *partitions = &nodes[0].box;
    partitions->tag = partition_count(frame, member);
    partitions->lines[0] =
        frame_context_amount(frame, style, (int64_t)share->lag, "%s waiting", "%s건 대기");
    if (share->partitions)
        partitions->dots = (struct ui_dots){.groups = {{(int64_t)share->lag, style}},
                                            .capacity = chain_capacity(MIN_CAPACITY, group->lag)};
    else
        partitions->lines[0] = chain_tr(frame, "none assigned", "할당 없음");
    nodes[1].box.lines[0] = activity(frame, side, member);
    nodes[1].wire = chain_wire(frame, side, member->worker, true);
    if (!share->partitions)
        nodes[1].wire.state = WIRE_UNUSED;
    ui_chain(canvas, area, nodes, 2);
}

/* Without room for a pair of boxes per worker, each worker gets a row in two shared boxes. */
static void draw_rows(struct frame_context *frame, unsigned side, struct canvas *canvas,
                      const struct group *group)
{
    struct ui_node nodes[] = {{.box = {.title = chain_tr(frame, "orders waiting", "밀린 주문"),
                                       .tag = "Kafka",
                                       .name = "partitions"},
                               .columns = 40,
                               .extra_rows = group->count},
                              {.wire = chain_wire(frame, side, NULL, true),
                               .box = {.title = chain_tr(frame, "workers", "워커"),
                                       .name = "worker",
                                       .border = group->down ? STYLE_BAD : STYLE_TEXT},
                               .columns = 33}};
    for (int i = 0; i < group->count; i++) {
        const struct member *member = &group->members[i];
        const char *name = member->worker->name,
                   *state = frame_context_state(frame, side, member->worker);
        nodes[1].box.lines[i] =
            frame_context_print(frame, UI_TEXT("%s") " %s", name, activity(frame, side, member));
        nodes[1].box.short_lines[i] = frame_context_print(
            frame, UI_TEXT("%s") " " UI_BAD_BOLD("%s"), name, state ? state : "");
    }
    ui_chain(canvas, ui_whole(canvas), nodes, 2);
    for (int i = 0; i < group->count; i++)
        ui_parts_add(canvas, nodes[1].area, NULL, group->members[i].worker->name);
    struct rect free = nodes[0].free;
    for (int i = 0; i < group->count && i < free.rows; i++) {
        const struct look_share *share = &group->members[i].share;
        const char *label = partition_count(frame, &group->members[i]);
        if (free.columns >= 30 && !group->members[i].unassigned)
            label = frame_context_print(frame, "%s: %s", group->members[i].worker->name, label);
        ui_meter(canvas, free.row + i, free.column, free.columns,
                 &(struct ui_meter){.label = label,
                                    .value = frame_context_count(frame, (int64_t)share->lag),
                                    .used = (int64_t)share->lag,
                                    .total = chain_capacity(MIN_CAPACITY, group->lag),
                                    .style = lag_style(frame->looks[side], share),
                                    .value_columns = 5});
    }
}

/* Returns how many workers there are, or 0 if one names a group or if there are too many. */
static int list_lone_workers(const struct look *look, const struct part *workers[MAX_WORKERS])
{
    const struct look_waits *waits = &look->waits;
    for (uint32_t i = 0; i < waits->share_count; i++) {
        if (i == MAX_WORKERS)
            return 0;
        workers[i] = look_part_id(look, waits->shares[i].worker);
        /* A worker without a `group` is a group of its own, even before its first poll. */
        if (!workers[i] || look_setting(look, workers[i], "group"))
            return 0;
    }
    return (int)waits->share_count;
}

static void draw_groups(struct frame_context *frame, unsigned side, struct canvas *canvas,
                        const struct part *const *workers, int count)
{
    const struct look *look = frame->looks[side];
    const struct part *topic = chain_first(look, KIND_KAFKA);
    int64_t records = look_number(look, topic, "end_offset");
    int64_t total = consumers_count_messages(look, frame_context_user(frame, side));
    int64_t scale = chain_capacity(total ? total : MIN_CAPACITY, records);
    bool is_reading = frame->open;
    for (int i = 0; i < count; i++)
        is_reading |= chain_rate(look, workers[i], "done+done_twice") > 0;
    struct ui_node nodes[] = {
        chain_node(frame, side, topic, "partitions", chain_tr(frame, "Kafka topic", "Kafka 토픽"),
                   44),
        {.wire = chain_wire(frame, side, NULL, is_reading),
         .box = {.title = chain_tr(frame, "consumer groups", "컨슈머 그룹"), .name = "worker"},
         .columns = 44}};
    /* The count is hidden during a question, because it would reveal that Kafka keeps records
     * after they are read. */
    nodes[0].box.lines[0] = frame_context_amount(frame, frame->open ? STYLE_YOU : STYLE_STRONG,
                                                 records, "%s stored", "%s건 보관");
    if (!frame->open)
        nodes[0].box.dots = (struct ui_dots){.groups = {{records, STYLE_FLOW}},
                                             .capacity = scale,
                                             .unit = chain_tr(frame, " orders", "건")};
    for (int i = 0; i < count; i++) {
        const char *read =
            frame_context_is_dead(frame, side, workers[i])
                ? chain_tr(frame, "stopped", "중지됨")
                : frame_context_amount(frame, STYLE_STRONG, look_number(look, workers[i], "done"),
                                       "read %s", "%s건 읽음");
        nodes[1].box.lines[i] =
            frame_context_print(frame, UI_TEXT("%s") " %s", workers[i]->name, read);
    }
    ui_chain(canvas, ui_whole(canvas), nodes, 2);
    for (int i = 0; i < count; i++)
        ui_parts_add(canvas, nodes[1].area, NULL, workers[i]->name);
}

static void draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct part *workers[MAX_WORKERS];
    struct group group;
    int groups = list_lone_workers(frame->looks[side], workers);
    if (groups > 1 && frame_context_user(frame, side)) {
        draw_groups(frame, side, canvas, workers, groups);
        return;
    }
    if (!read_group(frame, side, &group) || canvas->rows < group.count + 2) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    int rows = ui_min(canvas->rows / group.count, BOX_ROWS + 1);
    if (rows < BOX_ROWS || canvas->columns < 100) {
        draw_rows(frame, side, canvas, &group);
        return;
    }
    int pitch = rows + (canvas->rows > rows * group.count);
    for (int i = 0; i < group.count; i++)
        draw_member(frame, side, canvas,
                    (struct rect){ui_min(i * pitch, canvas->rows - rows * (group.count - i)), 0,
                                  rows, canvas->columns},
                    &group, &group.members[i]);
}

/* Counts the seconds from a worker's death until another worker has its partitions. */
static bool count(struct frame_context *frame, unsigned side, struct tally *tally)
{
    const struct look *look = frame->looks[side];
    struct group group;
    if (!stage_asks_for(frame, "takeover", METRIC_NOW) || !read_group(frame, side, &group))
        return chain_count_since(frame, side, tally);
    int64_t waited_ns = group.down ? (int64_t)(look->now_ns - group.down->stopped_ns) : 0;
    *tally = (struct tally){.known = true,
                            .words = chain_tr(frame, "seconds waiting", "초째 대기"),
                            .style = STYLE_WARN,
                            .provisional = true};
    for (int i = 0; group.down && i < group.count; i++) {
        int64_t takeover_ns = look_number(look, group.members[i].worker, "takeover");
        if (takeover_ns) {
            waited_ns = takeover_ns + (int64_t)SECOND_NS / 2;
            tally->provisional = false;
            tally->words = "";
        }
    }
    tally->number = waited_ns / (int64_t)SECOND_NS;
    return true;
}

const struct picture picture_readers = {
    .name = "readers", .draw = draw, .count = count, .unit = "orders"};
