/*
 * Draws `view: fan-out` in Explore: each consumer's current post, and the posts that wait behind
 * it.
 */
#include "lab/app/pictures/box_chain.h"
#include "lab/app/pictures/explore/explore.h"
#include "lab/app/pictures/explore/shapes.h"

enum {
    FEED_MAX_LANES = 6,
    FEED_MIN_COLUMNS = 36,
    FEED_BOXED_COLUMNS = 100,
    FEED_BOX_COLUMNS = 17,
    FEED_INBOX_PERCENT = 53
};

/* Only a celebrity has so many followers that a post is pushed in a loop of calls. */
static void draw_celebrity_progress(struct frame_context *stage, struct canvas *canvas,
                                    struct rect area, const struct process_view *view)
{
    const char *value =
        frame_context_print(stage, "%d%%", (int)(100 * view->calls_done / view->calls_total));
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

static void draw_feed_lane(struct frame_context *stage, struct canvas *canvas, struct rect lane,
                           const struct part *worker)
{
    const struct look *look = stage->looks[0];
    const struct part *queue = look_part_id(look, worker->to);
    const struct process_view view = look_processes_find(&look->processes, worker->id);
    const bool is_dead = frame_context_is_dead(stage, 0, worker);
    const bool flows = chain_rate(look, worker, "done+done_twice") > 0 && !view.calls_total;
    const int inbox = lane.columns * FEED_INBOX_PERCENT / 100, end = lane.column + lane.columns;
    /* A consumer's backlog includes the messages that are still in the broker. */
    const int64_t waiting =
        is_dead ? 0 : look_number(look, worker, "backlog") - look_number(look, queue, "ready");
    struct ui_wire wire = chain_wire(stage, 0, worker, flows);
    if (waiting > 0) {
        /* Each dot stays one post, so a pile that outgrows its lane is cut off at the count. */
        const char *count =
            frame_context_print(stage, " %s ", shape_format_waiting(stage, waiting));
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
        stage, canvas,
        (struct rect){lane.row, lane.column + inbox + 1, 1, lane.columns - inbox - 1}, worker,
        worker->name);
    wire = chain_wire(stage, 0, chain_first(look, KIND_STORE), flows);
    if (!is_dead && view.calls_total)
        draw_celebrity_progress(stage, canvas, (struct rect){lane.row, column, 1, end - column - 1},
                                &view);
    else if (!is_dead)
        ui_wire(canvas, lane.row, column, end - column, &wire);
}

/* Draws the queue and Redis at the two ends, and returns the area between or below them. */
static struct rect draw_feed_ends(struct frame_context *stage, struct canvas *canvas,
                                  const struct part *queue, const struct part *store, bool is_boxed)
{
    const struct shape_pile ready = {look_number(stage->looks[0], queue, "ready"),
                                     .style = STYLE_WARN};
    const char *queue_title = SAY("queue", "큐"), *store_title = SAY("feeds", "피드");
    if (!is_boxed) {
        const int right = canvas->columns - ui_width(store_title) -
                          ui_width(shape_get_component_state(stage, store)) - 1;
        const int column = shape_draw_component_label(stage, canvas, (struct rect){0, 0, 1, right},
                                                      queue, queue_title);
        if (ready.count)
            ui_text(canvas, 0, column, 0, STYLE_MUTED,
                    UI_FIT(right - column - 1, shape_format_waiting(stage, ready.count)));
        shape_draw_component_label(
            stage, canvas, (struct rect){0, right, 1, canvas->columns - right}, store, store_title);
        return (struct rect){1, 0, canvas->rows - 1, canvas->columns};
    }
    struct ui_box box = shape_make_component_box(stage, queue, queue_title);
    box.lines[0] = shape_format_waiting(stage, ready.count);
    shape_draw_pile(
        canvas, ui_box(canvas, (struct rect){0, 0, canvas->rows, FEED_BOX_COLUMNS}, &box), &ready);
    box = shape_make_component_box(stage, store, store_title);
    box.lines[0] = "Redis";
    ui_box(canvas,
           (struct rect){0, canvas->columns - FEED_BOX_COLUMNS, canvas->rows, FEED_BOX_COLUMNS},
           &box);
    return (struct rect){1, FEED_BOX_COLUMNS, canvas->rows - 2,
                         canvas->columns - 2 * FEED_BOX_COLUMNS};
}

bool feed_lanes_draw_consumers(struct frame_context *stage, struct canvas *canvas)
{
    const struct look *look = stage->looks[0];
    const struct part *queue = look_part_id(look, look->fan_out.posts.queue),
                      *store = chain_first(look, KIND_STORE);
    const struct part *workers[FEED_MAX_LANES];
    int count = 0;
    for (const struct part *part = look->parts; queue && part < look->parts + look->part_count;
         part++) {
        if (part->kind != KIND_WORKER || part->to != queue->id)
            continue;
        if (count == FEED_MAX_LANES)
            return false;
        workers[count++] = part;
    }
    if (!count || !store || canvas->rows <= count || canvas->columns < FEED_MIN_COLUMNS)
        return false;
    const struct rect area =
        draw_feed_ends(stage, canvas, queue, store,
                       canvas->columns >= FEED_BOXED_COLUMNS && canvas->rows >= count + 2);
    const int pitch = area.rows >= 2 * count - 1 ? 2 : 1;
    shape_write_text_if_area_blank(canvas, 0,
                                   area.column + area.columns * FEED_INBOX_PERCENT / 100 - 2,
                                   STYLE_MUTED, SAY("consumers", "컨슈머"));
    for (int i = 0; i < count; i++)
        draw_feed_lane(stage, canvas,
                       (struct rect){area.row + i * pitch, area.column, 1, area.columns},
                       workers[i]);
    return true;
}

bool feed_lanes_draw_unqueued_post(struct frame_context *stage, struct canvas *canvas)
{
    const struct look_processes *processes = &stage->looks[0]->processes;
    for (uint32_t i = 0; i < processes->count; i++) {
        if (!processes->list[i].view.calls_total)
            continue;
        draw_celebrity_progress(stage, canvas,
                                (struct rect){canvas->rows - 1, 0, 1, canvas->columns},
                                &processes->list[i].view);
        return true;
    }
    return false;
}
