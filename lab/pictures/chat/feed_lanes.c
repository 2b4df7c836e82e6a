/*
 * Draws `view: fan-out` in Explore: each consumer's current post, and the posts that wait behind
 * it.
 */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/explore.h"
#include "lab/pictures/shapes.h"

enum {
    FEED_MAX_LANES = 6,
    FEED_MIN_COLUMNS = 36,
    FEED_BOXED_COLUMNS = 100,
    FEED_BOX_COLUMNS = 17,
    FEED_INBOX_PERCENT = 53
};

/* Only a celebrity has so many followers that a post is pushed in a loop of calls. */
static void draw_celebrity_progress(struct frame_context *frame, struct canvas *canvas,
                                    struct rect area, const struct process_view *view)
{
    const char *value =
        frame_context_print(frame, "%d%%", (int)(100 * view->calls_done / view->calls_total));
    const char *label = UI_FIT(area.columns - ui_width(" ━━━━━━ 00%"),
                               SAY(UI_WARN_BOLD("celebrity's post"), UI_WARN_BOLD("유명인의 글")),
                               SAY(UI_WARN_BOLD("celebrity"), UI_WARN_BOLD("유명인")));
    if (*label)
        ui_meter(canvas, area.row, area.column, area.columns,
                 &(struct ui_meter){label, value, view->calls_done, view->calls_total, STYLE_WARN,
                                    .value_columns = 3});
    else
        ui_text(canvas, area.row, area.column, 0, STYLE_WARN | STYLE_BOLD,
                UI_FIT(area.columns, PRINT("celebrity %s", "유명인 %s", value), value));
}

static void draw_feed_lane(struct frame_context *frame, struct canvas *canvas, struct rect lane,
                           const struct part *worker)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *queue = look_part_id(snapshot, worker->to);
    const struct process_view view = processes_snapshot_find(&snapshot->processes, worker->id);
    const bool is_dead = frame_context_is_dead(frame, 0, worker);
    const bool is_flowing =
        chain_rate(snapshot, worker, "done+done_twice") > 0 && !view.calls_total;
    const int inbox = lane.columns * FEED_INBOX_PERCENT / 100, end = lane.column + lane.columns;
    /* A consumer's backlog includes the messages that are still in the broker. */
    const int64_t waiting =
        is_dead ? 0
                : look_number(snapshot, worker, "backlog") - look_number(snapshot, queue, "ready");
    struct ui_wire wire = chain_wire(frame, 0, worker, is_flowing);
    if (waiting > 0) {
        /* Each dot stays one post, so a pile that outgrows its lane is cut off at the count. */
        const char *count =
            frame_context_print(frame, " %s ", shape_format_waiting(frame, waiting));
        const int pitch = inbox > FEED_MIN_COLUMNS + ui_width(count) ? 2 : 1;
        const int room = (inbox - ui_width(count)) / pitch,
                  dots = waiting < room ? (int)waiting : room;
        const int start = lane.column + inbox - dots * pitch;
        for (int i = 0; i < dots; i++)
            ui_text(canvas, lane.row, start + i * pitch, 0, STYLE_WARN, "●");
        ui_repeat(canvas, lane.row, lane.column,
                  ui_right(canvas, lane.row, start, STYLE_MUTED, count) - lane.column, STYLE_LINE,
                  "─");
    } else {
        ui_wire(canvas, lane.row, lane.column, inbox, &wire);
    }
    const int column = shape_draw_component_label(
        frame, canvas,
        (struct rect){lane.row, lane.column + inbox + 1, 1, lane.columns - inbox - 1}, worker,
        worker->name);
    wire = chain_wire(frame, 0, chain_first(snapshot, KIND_STORE), is_flowing);
    if (!is_dead && view.calls_total)
        draw_celebrity_progress(frame, canvas, (struct rect){lane.row, column, 1, end - column - 1},
                                &view);
    else if (!is_dead)
        ui_wire(canvas, lane.row, column, end - column, &wire);
}

/* Draws the queue and Redis at the two ends, and returns the area between or below them. */
static struct rect draw_feed_ends(struct frame_context *frame, struct canvas *canvas,
                                  const struct part *queue, const struct part *redis, bool is_boxed)
{
    const struct shape_pile ready = {look_number(frame->looks[0], queue, "ready"),
                                     .style = STYLE_WARN};
    const char *queue_title = SAY("queue", "큐"), *redis_title = SAY("feeds", "피드");
    if (!is_boxed) {
        const int right = canvas->columns - ui_width(redis_title) -
                          ui_width(shape_get_component_state(frame, redis)) - 1;
        const int column = shape_draw_component_label(frame, canvas, (struct rect){0, 0, 1, right},
                                                      queue, queue_title);
        if (ready.count)
            ui_text(canvas, 0, column, 0, STYLE_MUTED,
                    UI_FIT(right - column - 1, shape_format_waiting(frame, ready.count)));
        shape_draw_component_label(
            frame, canvas, (struct rect){0, right, 1, canvas->columns - right}, redis, redis_title);
        return (struct rect){1, 0, canvas->rows - 1, canvas->columns};
    }
    struct ui_box box = shape_make_component_box(frame, queue, queue_title);
    box.lines[0] = shape_format_waiting(frame, ready.count);
    shape_draw_pile(
        canvas, ui_box(canvas, (struct rect){0, 0, canvas->rows, FEED_BOX_COLUMNS}, &box), &ready);
    box = shape_make_component_box(frame, redis, redis_title);
    box.lines[0] = "Redis";
    ui_box(canvas,
           (struct rect){0, canvas->columns - FEED_BOX_COLUMNS, canvas->rows, FEED_BOX_COLUMNS},
           &box);
    return (struct rect){1, FEED_BOX_COLUMNS, canvas->rows - 2,
                         canvas->columns - 2 * FEED_BOX_COLUMNS};
}

bool feed_lanes_draw_consumers(struct frame_context *frame, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *queue = look_part_id(snapshot, snapshot->fan_out.posts.queue),
                      *redis = chain_first(snapshot, KIND_STORE);
    const struct part *workers[FEED_MAX_LANES];
    int count = 0;
    for (const struct part *component = snapshot->parts;
         queue && component < snapshot->parts + snapshot->part_count; component++) {
        if (component->kind != KIND_WORKER || component->to != queue->id)
            continue;
        if (count == FEED_MAX_LANES)
            return false;
        workers[count++] = component;
    }
    if (!count || !redis || canvas->rows <= count || canvas->columns < FEED_MIN_COLUMNS)
        return false;
    const struct rect area =
        draw_feed_ends(frame, canvas, queue, redis,
                       canvas->columns >= FEED_BOXED_COLUMNS && canvas->rows >= count + 2);
    const int pitch = area.rows >= 2 * count - 1 ? 2 : 1;
    shape_write_if_blank(canvas, 0, area.column + area.columns * FEED_INBOX_PERCENT / 100 - 2,
                         STYLE_MUTED, SAY("consumers", "컨슈머"));
    for (int i = 0; i < count; i++)
        draw_feed_lane(frame, canvas,
                       (struct rect){area.row + i * pitch, area.column, 1, area.columns},
                       workers[i]);
    return true;
}

bool feed_lanes_draw_unqueued_post(struct frame_context *frame, struct canvas *canvas)
{
    const struct look_processes *processes = &frame->looks[0]->processes;
    for (uint32_t i = 0; i < processes->count; i++) {
        if (!processes->list[i].view.calls_total)
            continue;
        draw_celebrity_progress(frame, canvas,
                                (struct rect){canvas->rows - 1, 0, 1, canvas->columns},
                                &processes->list[i].view);
        return true;
    }
    return false;
}
