/* `view: line` shows a master, its replica, and the writes that are in flight between them. */
#include <string.h>

#include "lab/app/pictures/endpoints.h"
#include "lab/app/pictures/explore/explore.h"
#include "lab/app/pictures/map.h"
#include "lab/app/pictures/redis.h"

struct replication {
    const struct part *master, *replica; /* Their roles at the start. */
    bool promoted, broken; /* `broken` means that the writes in flight will never arrive. */
    bool syncing;          /* The replica is waiting for a snapshot. */
    bool restarted_empty;  /* The master came back without its data. */
    bool master_flushed, replica_flushed;
    int64_t in_flight, lost, replica_keys;
};

static bool was_flushed(const struct frame_context *frame, unsigned side, const struct part *server)
{
    for (const struct news *event = frame->events; event < frame->events + frame->event_count;
         event++)
        if (event->what == TRACE_FLUSHED && strcmp(event->who, server->name) == 0 &&
            frame_context_has_event(frame, side, event))
            return true;
    return false;
}

static bool read_replication_state(const struct frame_context *frame, unsigned side,
                                   struct replication *pair)
{
    const struct look *snapshot = frame->looks[side];
    *pair = (struct replication){.master = redis_first_master(snapshot)};
    for (uint32_t i = 0; i < snapshot->part_count && !pair->replica; i++)
        if (part_keeps(&snapshot->parts[i]) && &snapshot->parts[i] != pair->master)
            pair->replica = &snapshot->parts[i];
    if (!pair->master || !pair->replica)
        return false;
    pair->promoted = redis_has_role(snapshot, pair->replica, "master");
    pair->broken =
        frame_context_is_dead(frame, side, pair->master) &&
        (pair->promoted || frame_context_is_cut(frame, side, pair->master, pair->replica));
    pair->master_flushed = was_flushed(frame, side, pair->master);
    pair->replica_flushed = pair->master_flushed && was_flushed(frame, side, pair->replica);
    pair->in_flight = look_number(snapshot, pair->replica, "writes_behind");
    pair->lost = snapshot->status.values[STATUS_LOST];
    pair->replica_keys = look_number(snapshot, pair->replica, "keys");
    if (pair->replica_flushed) /* The boxes then show keys, which include unacknowledged writes. */
        pair->in_flight = look_number(snapshot, pair->master, "keys") - pair->replica_keys;
    pair->restarted_empty =
        pair->master->up && pair->master->stopped_ns && !pair->promoted && !pair->master_flushed &&
        look_number(snapshot, pair->master, "keys") < (int64_t)pair->master->kept.acked / 2;
    const struct figure *link = look_figure_of(snapshot, pair->replica, "master_link_status");
    bool is_link_down =
        link && link->known && !link->hidden && strcmp(link->value.words, "down") == 0;
    pair->syncing = !frame->unanswered && !pair->master_flushed &&
                    (pair->restarted_empty ? is_link_down : pair->replica_keys == 0);
    if (pair->restarted_empty)
        pair->in_flight =
            is_link_down ? 0 : look_number(snapshot, pair->master, "keys") - pair->replica_keys;
    return true;
}

/* The lost keys are the result, so they get the dots. */
static void add_loss(struct frame_context *frame, const struct replication *pair,
                     struct ui_box *box, int64_t keys)
{
    box->border = STYLE_BAD;
    /* The loss is not a frame_context_amount(), which Fix would turn green if it is any smaller. */
    const char *lost = redis_number(frame, pair->lost ? STYLE_BAD : STYLE_STRONG, pair->lost);
    box->lines[0] = pair->master_flushed ? LOCALIZED(frame, "%s deleted", "%s건 삭제", lost)
                                         : LOCALIZED(frame, "%s lost", "%s건 유실", lost);
    box->lines[1] = keys ? frame_context_amount(frame, STYLE_STRONG, keys, "%s stored", "%s건 보유")
                         : tr(frame->model->language, "empty", "비어 있음");
    box->dots = (struct ui_dots){.groups = {{pair->lost, STYLE_BAD}, {keys, STYLE_FLOW}},
                                 .capacity = pair->lost + keys};
}

static struct ui_box master_box(struct frame_context *frame, unsigned side,
                                const struct replication *pair)
{
    enum language language = frame->model->language;
    struct ui_box box = endpoint_box(frame, side, pair->master, "master",
                                     pair->promoted ? tr(language, "old master", "이전 마스터")
                                                    : tr(language, "master", "마스터"));
    const char *acked = redis_number(frame, STYLE_STRONG, (int64_t)pair->master->kept.acked);
    if (frame->unanswered) { /* The answer could be copied from a total. */
        box.lines[0] = frame_context_amount(frame, STYLE_STRONG, frame->looks[side]->status.offered,
                                            "%s writes/s", "초당 쓰기 %s건");
    } else if (pair->master_flushed || pair->restarted_empty) {
        add_loss(frame, pair, &box, look_number(frame->looks[side], pair->master, "keys"));
    } else if (!pair->promoted) {
        box.lines[0] = LOCALIZED(frame, "%s acknowledged", "성공 응답 %s건", acked);
        box.short_lines[0] = acked;
    } else {
        box.lines[0] = tr(language, "replaced", "교체됨");
    }
    return box;
}

static struct ui_box replica_box(struct frame_context *frame, unsigned side,
                                 const struct replication *pair)
{
    enum language language = frame->model->language;
    struct ui_box box = endpoint_box(frame, side, pair->replica, "replica",
                                     pair->promoted ? tr(language, "new master", "새 마스터")
                                                    : tr(language, "replica", "레플리카"));
    if (frame->unanswered) {
        box.lines[0] = UI_HIDDEN;
    } else if (pair->replica_flushed ||
               (pair->restarted_empty && pair->replica_keys < pair->lost)) {
        add_loss(frame, pair, &box, pair->replica_keys);
    } else if (pair->restarted_empty) {
        box.lines[0] = frame_context_amount(frame, STYLE_WARN, pair->replica_keys, "%s only here",
                                            "여기만 %s건");
    } else {
        /* A new master also has keys that were never acknowledged, which would hide the loss. */
        int64_t acked = look_number(frame->looks[side], frame_context_client(frame, side), "acked");
        int64_t received = pair->promoted ? acked - pair->lost
                           : pair->master_flushed
                               ? pair->replica_keys
                               : (int64_t)pair->master->kept.acked - pair->in_flight;
        box.lines[0] = LOCALIZED(frame, "%s received", "%s건 수신",
                                 redis_number(frame, STYLE_STRONG, pair->syncing ? 0 : received));
        box.short_lines[0] = redis_number(frame, STYLE_STRONG, pair->syncing ? 0 : received);
    }
    return box;
}

static struct ui_box link_box(struct frame_context *frame, unsigned side,
                              const struct replication *pair)
{
    enum language language = frame->model->language;
    struct ui_box box = {
        .title = tr(language, "network", "네트워크"), .name = "network", .lines = {UI_HIDDEN}};
    int64_t writes = pair->broken ? pair->lost : pair->in_flight;
    enum style style = pair->broken ? STYLE_BAD : STYLE_WARN;
    const char *number = redis_number(frame, style, writes);
    if (frame->unanswered)
        return box;
    if (frame_context_is_cut(frame, side, pair->master, pair->replica) || pair->broken)
        box.border = STYLE_BAD;
    if (pair->master_flushed && !pair->replica_flushed) {
        box.lines[0] = UI_BAD_BOLD("FLUSHALL");
        return box;
    }
    if (pair->restarted_empty) {
        box.lines[0] = pair->syncing
                           ? tr(language, UI_WARN("full resync"), UI_WARN("전체 재동기화 중"))
                           : tr(language, "resynchronized", "재동기화 완료");
        box.short_lines[0] = tr(language, "resync", "재동기화");
        return box;
    }
    if (pair->replica_flushed) { /* The few writes in flight must not distract from the loss. */
        box.lines[0] =
            tr(language, UI_BAD_BOLD("FLUSHALL") " replicated", UI_BAD_BOLD("FLUSHALL") " 복제됨");
        box.short_lines[0] = UI_BAD_BOLD("FLUSHALL");
        return box;
    }
    bool waiting = pair->replica->paused; /* The writes have arrived, but nothing reads them. */
    box.lines[0] =
        pair->syncing ? pair->master->stopped_ns ? tr(language, "full resync", "전체 재동기화 중")
                                                 : tr(language, "initial sync", "최초 동기화 중")
        : pair->broken
            ? frame_context_amount(frame, style, writes, "%s lost in flight", "전송 중 %s건 유실")
        : waiting ? frame_context_amount(frame, style, writes, "%s buffered", "버퍼에 %s건")
                  : frame_context_amount(frame, style, writes, "%s in flight", "전송 중 %s건");
    box.short_lines[0] = pair->syncing  ? tr(language, "sync", "동기화")
                         : pair->broken ? LOCALIZED(frame, "%s lost", "%s건 유실", number)
                                        : LOCALIZED(frame, "%s sent", "%s건", number);
    box.dots = (struct ui_dots){.groups = {{pair->syncing ? 0 : writes, style}},
                                .capacity = writes > 75 && !pair->syncing ? writes : 75,
                                .unit = redis_dot_unit(frame)};
    return box;
}

/* FLUSHALL travels behind the older writes and ahead of the newer ones. */
static void draw_flush(const struct replication *pair, struct canvas *canvas, struct rect free_area)
{
    int64_t ahead = pair->lost > pair->replica_keys ? pair->lost - pair->replica_keys : 0;
    int64_t total = ahead + pair->in_flight;
    if (free_area.rows < 1 || free_area.columns < 2)
        return;
    int done = total ? (int)(pair->in_flight * (free_area.columns - 1) / total) : 0;
    ui_repeat(canvas, free_area.row, free_area.column, free_area.columns, STYLE_LINE, "─");
    ui_repeat(canvas, free_area.row, free_area.column, done, STYLE_BAD, "━");
    ui_text(canvas, free_area.row, free_area.column + done, 0, STYLE_BAD, "▶");
}

static void draw_replication(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    if (frame->exploring && failover_draw_master_and_replica(frame, canvas))
        return;
    struct replication pair;
    if (!read_replication_state(frame, side, &pair)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    bool flushing = pair.master_flushed && !pair.replica_flushed, wide = canvas->columns >= 100;
    struct ui_wire wire = {.state = pair.broken ? WIRE_FAILING
                                    : frame_context_is_dead(frame, side, pair.master)
                                        ? WIRE_IDLE
                                        : WIRE_FLOWING,
                           .animation_step = frame->animation_tick};
    struct ui_node nodes[] = {
        {.box = master_box(frame, side, &pair), .columns = wide ? 26 : 23, .drop_order = 1},
        {.wire = wire,
         .box = link_box(frame, side, &pair),
         .columns = wide ? 35 : 21,
         .extra_rows = flushing,
         .drop_order = frame->unanswered ? 2 : 0},
        {.wire = wire, .box = replica_box(frame, side, &pair), .columns = wide ? 26 : 23}};
    redis_draw_row(canvas, nodes, 3);
    if (flushing)
        draw_flush(&pair, canvas, nodes[1].free_area);
}

static bool count(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct replication pair;
    enum language language = frame->model->language;
    const struct question *question = frame->current.question;
    if (!question || !read_replication_state(frame, side, &pair))
        return false;
    if (question->form != QUESTION_NUMBER && !pair.broken) {
        bool emptied = pair.replica_flushed;
        *tally = (struct running_count){
            .known = true,
            .number = emptied ? pair.lost : pair.replica_keys,
            .label = emptied ? tr(language, "orders deleted", "건 삭제됨")
                             : tr(language, "orders replicated", "건 복제됨"),
            .style = emptied ? STYLE_BAD : STYLE_FLOW};
        return true;
    }
    if (pair.broken || pair.lost > 0 || frame->ended ||
        !(question->metric.flags & METRIC_DATA_LOSS))
        return false;
    *tally = (struct running_count){
        .known = true,
        .number = pair.syncing ? 0 : pair.in_flight,
        .label = LOCALIZED(frame, "%s in flight", "%s 전송 중", word_unit(language, frame->unit)),
        .style = STYLE_WARN,
        .provisional = true};
    return true;
}

const struct picture picture_line = {
    .name = "line", .draw = draw_replication, .count = count, .uses_host_names = true};
