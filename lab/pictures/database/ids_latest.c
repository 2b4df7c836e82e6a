/* Lists the latest IDs in the order of their commits, with a lane for each database. */
#include "lab/pictures/database/ids_latest.h"

#include <assert.h>
#include <inttypes.h>

#include "lab/pictures/shapes.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/picture_regions.h"

enum {
    ID_EXPLORE_COUNT = 10,
    ID_LANE_ROWS = 3, /* A lane in a box has this height. */
    ID_COUNTER_COLUMNS = 18,
    ID_COUNTER_WIRE_COLUMNS = 7,
    ID_BOXES_MIN_COLUMNS = 60,
    ID_MIN_STEP_COLUMNS = 4,
    ID_TARGET_COUNT = 9
};

const struct id_style id_styles[ID_CLASSES] = {{STYLE_FLOW, "●", " ", "in-order"},
                                               {STYLE_WARN, "○", "↓", "out-of-order"},
                                               {STYLE_BAD, "×", "!", "duplicates"}};

struct id_lanes {
    int rows[IDS_MAX_SOURCES];
    int failure_row; /* It is 0 if failed requests are not drawn. */
    int start, end;  /* The IDs are drawn between these columns. */
};

const char *format_generated_id(struct frame_context *frame, const struct look_ids *ids,
                                int64_t key)
{
    if (!ids->is_snowflake || key < 0)
        return frame_context_print(frame, "%" PRId64, key);
    return frame_context_print(frame, "%" PRId64 "-%" PRId64 "-%" PRId64, key / SNOWFLAKE_TIME_UNIT,
                               key % SNOWFLAKE_TIME_UNIT / SNOWFLAKE_WORKER_UNIT,
                               key % SNOWFLAKE_WORKER_UNIT);
}

static const char *get_id_counter_state(const struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    return frame_context_state(frame, side, look_part_id(snapshot, snapshot->ids.counter));
}

/* The Why step would turn boxes into rows without their IDs, so it gets no boxes. */
static bool uses_boxes(const struct frame_context *frame, unsigned side,
                       const struct canvas *canvas)
{
    return (!frame->undecorated || frame->unanswered) && canvas->columns >= ID_BOXES_MIN_COLUMNS &&
           canvas->rows >
               (int)frame->looks[side]->ids.source_count * ID_LANE_ROWS + frame->exploring;
}

/* Without boxes, Explore has a row for the legend, the counter, each database and the failures. */
static bool has_id_counter_row(const struct frame_context *frame, unsigned side,
                               const struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    return frame->exploring && look_part_id(snapshot, snapshot->ids.counter) &&
           canvas->rows >= (int)snapshot->ids.source_count + 3;
}

/* Returns NULL unless Explore knows the counter's value. */
static const char *format_id_counter_value(struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    if (!frame->exploring || get_id_counter_state(frame, side))
        return NULL;
    for (const struct code_fact *fact = snapshot->code.facts;
         fact < snapshot->code.facts + snapshot->code.fact_count; fact++)
        if (fact->kind == FACT_KEY && fact->owner == snapshot->ids.counter && fact->known)
            return frame_context_amount(frame, STYLE_STRONG, fact->value, "now at %s",
                                        "현재 값 %s");
    return NULL;
}

static const char *format_id_list_caption(struct frame_context *frame, unsigned side,
                                          const struct canvas *canvas, int columns)
{
    const struct look *snapshot = frame->looks[side];
    const char *state = get_id_counter_state(frame, side);
    /* Without boxes, nothing else shows that the counter is down. */
    if (state && !uses_boxes(frame, side, canvas) && !has_id_counter_row(frame, side, canvas))
        return UI_FIT(columns, frame_context_print(
                                   frame, UI_BAD_BOLD("%s %s"),
                                   frame_context_title(
                                       frame, side, look_part_id(snapshot, snapshot->ids.counter)),
                                   state));
    if (frame->unanswered)
        return "";
    if (snapshot->ids.is_snowflake)
        return UI_FIT(
            columns,
            SAY("Latest IDs, as millisecond-worker-sequence", "기록 순서 → (밀리초-워커-일련번호)"),
            SAY("ms-worker-sequence", "밀리초-워커-일련번호"));
    return UI_FIT(columns, SAY("Latest IDs, newest on the right", "최근 ID (오른쪽이 최신)"),
                  SAY("Latest IDs", "최근 ID"));
}

/* Draws the shared counter left of the lanes, with a wire to each of them. */
static void draw_shared_id_counter(struct frame_context *frame, unsigned side,
                                   struct canvas *canvas, const struct id_lanes *lanes)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *counter = look_part_id(snapshot, snapshot->ids.counter);
    const char *state = get_id_counter_state(frame, side);
    const int top = lanes->rows[0] - 1;
    const int bottom = lanes->rows[snapshot->ids.source_count - 1] + 2;
    ui_box(canvas, (struct rect){top, 0, bottom - top, ID_COUNTER_COLUMNS},
           &(struct ui_box){.title = frame_context_title(frame, side, counter),
                            .component = counter->name,
                            .state = state,
                            .border = state ? STYLE_BAD : STYLE_TEXT,
                            .lines = {SAY("shared counter", "공용 카운터"),
                                      format_id_counter_value(frame, side)}});
    struct ui_wire wire = {.state = snapshot->ids.is_incr_conditional ? WIRE_IDLE : WIRE_FLOWING,
                           .animation_step = frame->animation_tick};
    if (state)
        wire.state = snapshot->status.failing ? WIRE_FAILING : WIRE_UNUSED;
    for (uint32_t i = 0; i < snapshot->ids.source_count; i++)
        ui_wire(canvas, lanes->rows[i], ID_COUNTER_COLUMNS, ID_COUNTER_WIRE_COLUMNS, &wire);
}

/* The sources were found from the route's last line upwards, so the last one is drawn first. */
static struct id_lanes draw_database_lanes(struct frame_context *frame, unsigned side,
                                           struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    const int count = (int)snapshot->ids.source_count;
    const bool boxed = uses_boxes(frame, side, canvas);
    const bool has_counter = boxed && look_part_id(snapshot, snapshot->ids.counter);
    const int left = has_counter ? ID_COUNTER_COLUMNS + ID_COUNTER_WIRE_COLUMNS : 0;
    const int pitch = boxed ? ID_LANE_ROWS : 1;
    const int top = 1 + (canvas->rows > 1 + count * pitch + frame->exploring);
    struct id_lanes lanes = {.start = boxed ? left + 2 : 0, .end = canvas->columns - 2 * boxed};
    for (int i = 0; i < count; i++) {
        const struct part *database =
            look_part_id(snapshot, snapshot->ids.databases[count - 1 - i]);
        const char *name = database ? database->name : "";
        const char *state = frame_context_state(frame, side, database);
        const struct rect area = {top + (i * pitch), left, pitch, canvas->columns - left};
        lanes.rows[i] = area.row + boxed;
        if (frame->exploring)
            ui_regions_add(canvas, area, NULL, name);
        if (boxed)
            ui_box(canvas, area,
                   &(struct ui_box){.title = name,
                                    .tag = frame->unanswered ? NULL : SAY("database", "DB"),
                                    .state = state,
                                    .border = state ? STYLE_BAD : STYLE_TEXT});
        else
            lanes.start =
                ui_max(lanes.start, 2 + ui_text_ellipsis(canvas, area.row, 0, 0,
                                                         state ? STYLE_BAD : STYLE_STRONG, name));
    }
    if (has_counter)
        draw_shared_id_counter(frame, side, canvas, &lanes);
    if (!boxed && has_id_counter_row(frame, side, canvas)) {
        const struct part *counter = look_part_id(snapshot, snapshot->ids.counter);
        const int column =
            shape_draw_component_label(frame, canvas, (struct rect){1, 0, 1, canvas->columns},
                                       counter, frame_context_title(frame, side, counter));
        ui_text(canvas, 1, column, 0, STYLE_MUTED,
                UI_FIT(canvas->columns - column, format_id_counter_value(frame, side)));
    }
    if (frame->exploring && top + count * pitch < canvas->rows)
        lanes.failure_row = top + count * pitch;
    return lanes;
}

/* Failures are only sampled, so those in the interval around this time must be placed before or
 * after it. They count as earlier if an outage was already in progress, and otherwise as later. */
static int64_t count_failures_before(const struct look *snapshot, uint64_t time_ns)
{
    const struct status_history *history = &snapshot->tracks.status;
    const uint32_t count = status_history_until(history, time_ns);
    if (count < 2)
        return 0;
    const struct system_status *sample = &history->samples[count - 1];
    if (sample->values[STATUS_FAILURES] > sample[-1].values[STATUS_FAILURES])
        sample = count < status_history_until(history, snapshot->now_ns) ? sample + 1
                                                                         : &snapshot->status;
    return sample->values[STATUS_FAILURES];
}

/* Draws a mark for each failed request leftwards from `end`, and returns the new end. */
static int draw_failed_orders(struct frame_context *frame, struct canvas *canvas,
                              const struct id_lanes *lanes, int end, int64_t count)
{
    const char *label = SAY("failed", "실패");
    const int label_column = lanes->end < canvas->columns ? lanes->start : 0;
    for (; count > 0 && end > lanes->start; count--, end -= 2) {
        if (end <= label_column + ui_width(label) + 1)
            continue;
        ui_text(canvas, lanes->failure_row, label_column, 0, STYLE_BAD, label);
        ui_right(canvas, lanes->failure_row, end, STYLE_BAD | STYLE_BOLD, "×");
    }
    return end;
}

void draw_latest_generated_ids(struct frame_context *frame, unsigned side, struct canvas *canvas,
                               int legend_end)
{
    const struct look_ids *ids = &frame->looks[side]->ids;
    assert(ids->source_count > 1 && ids->source_count <= IDS_MAX_SOURCES);
    const struct id_lanes lanes = draw_database_lanes(frame, side, canvas);
    const int last = (int)ids->source_count - 1;
    int starts[ID_CLASSES] = {0};
    int end = lanes.end;
    int64_t failures = frame->looks[side]->status.values[STATUS_FAILURES];
    int lane_ends[IDS_MAX_SOURCES] = {end, end, end};
    /* Long IDs in different lanes overlap, so that a narrow list still has several of them. */
    const int max_step = ui_max(ID_MIN_STEP_COLUMNS, (lanes.end - lanes.start) / ID_TARGET_COUNT);
    /* A few IDs show the pattern, and more of them would compete with the cards. */
    const int min_step = frame->exploring ? (lanes.end - lanes.start) / ID_EXPLORE_COUNT : 0;
    ui_right(canvas, 0, canvas->columns, STYLE_MUTED,
             format_id_list_caption(frame, side, canvas, canvas->columns - legend_end));
    for (int i = IDS_LATEST - 1; i >= 0 && ids->latest[i].present; i--) {
        const struct id_sample *id = &ids->latest[i];
        const struct id_style *class_style = &id_styles[id->id_class];
        const char *text = frame_context_print(frame, "%s%s", class_style->prefix,
                                               format_generated_id(frame, ids, id->key));
        if (lanes.failure_row) {
            const int64_t earlier = count_failures_before(frame->looks[side], id->time_ns);
            end = draw_failed_orders(frame, canvas, &lanes, end, failures - earlier);
            failures = earlier;
        }
        end = ui_min(end, lane_ends[id->source]);
        if (end - ui_width(text) < lanes.start)
            break;
        starts[id->id_class] = ui_right(canvas, lanes.rows[last - id->source], end,
                                        class_style->style | STYLE_BOLD, text);
        lane_ends[id->source] = starts[id->id_class] - 1;
        end -= ui_max(min_step, ui_min(ui_width(text) + 1, max_step));
    }
    /* A callout area covers the legend and all lanes, because an ID means nothing without its
     * neighbors. */
    for (int i = 0; i < ID_CLASSES; i++)
        if (ids->counts[i] > 0)
            ui_regions_add(canvas,
                           (struct rect){0, starts[i], ui_min(lanes.rows[last] + 1, canvas->rows),
                                         canvas->columns - starts[i]},
                           id_styles[i].callout_name, NULL);
}
