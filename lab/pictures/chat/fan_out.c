/*
 * `view: fan-out` shows the Redis writes of a post and the reads of a feed. If a queue's consumers
 * do the writes, the picture shows the posts that wait in each consumer instead of the authors and
 * readers.
 */
#include <stdint.h>

#include "lab/pictures/box_chain.h"
#include "lab/pictures/endpoints.h"
#include "lab/pictures/explore.h"
#include "lab/session/guess.h"
#include "lab/session/snapshot/metric_history.h"
#include "lab/tui/ui/picture_regions.h"

enum {
    FAN_MAX_ROWS = 9,
    FAN_MIN_COLUMNS = 78, /* A narrower picture goes from top to bottom. */
    FAN_WIDE_COLUMNS = 100,
    FAN_MIN_DOTS = 100,
    FAN_MIN_LANES = 4, /* This many fit side by side, if they cannot have a row each. */
    FAN_MAX_LANES = 6,
    FAN_LANE_COLUMNS = 19, /* A lane's text, beside its dots. */
    FAN_SHORT_LANE_COLUMNS = 11
};

struct fan_lane {
    int64_t rate, waiting, prefetch;
    const char *state;
    bool is_stuck; /* It has worked on the same post for the last second. */
};

struct fan_picture {
    struct frame_context *frame;
    struct canvas *canvas;
    unsigned side;
    const struct look *snapshot;
    const struct part *redis, *authors, *readers, *queue;
    int64_t writes, lookups; /* Per post, and per read. */
    bool costs_more;         /* Redis gets clearly more commands than with "No change". */
    struct fan_lane lanes[FAN_MAX_LANES];
    int lane_count, consumers, stuck;
    int64_t waiting;
};

/* --- The figures ------------------------------------------------------------------------------ */

/* Takes the last two complete samples. An interpolated second would not multiply out: ten posts to
 * ten followers must read as 100 commands. */
static int64_t get_sampled_metric_rate(const struct look *snapshot, const struct part *component,
                                       const char *metric)
{
    struct track track;
    int64_t last, previous;
    if (!component || !track_named(snapshot, component, metric, &track) || !track.known)
        return 0;
    uint32_t complete = (uint32_t)(snapshot->now_ns / track.chart->step_ns);
    bool has_samples = complete >= 2 && track_at(&track, complete - 1, &last) &&
                       track_at(&track, complete - 2, &previous);
    return has_samples ? (last + previous) / 2 : track.current;
}

static int64_t get_redis_command_rate(const struct look *snapshot)
{
    return get_sampled_metric_rate(snapshot, chain_first(snapshot, KIND_STORE),
                                   "total_commands_processed");
}

static void read_consumer_lanes(struct fan_picture *fan)
{
    const struct look *snapshot = fan->snapshot;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (component->kind != KIND_WORKER || component->to != fan->queue->id)
            continue;
        /* A consumer's backlog includes the messages that are still in the broker. */
        int64_t prefetched = look_number(snapshot, component, "backlog") -
                             look_number(snapshot, fan->queue, "ready");
        struct fan_lane lane = {.rate =
                                    get_sampled_metric_rate(snapshot, component, "done+done_twice"),
                                .waiting = prefetched > 0 ? prefetched : 0,
                                .prefetch = (int64_t)look_setting(snapshot, component, "prefetch"),
                                .state = frame_context_state(fan->frame, fan->side, component)};
        lane.is_stuck = !lane.rate && look_number(snapshot, component, "busy") > 0 &&
                        look_number(snapshot, component, "done") > 0;
        fan->waiting += lane.waiting;
        fan->stuck += lane.is_stuck;
        fan->consumers++;
        if (fan->lane_count < FAN_MAX_LANES)
            fan->lanes[fan->lane_count++] = lane;
    }
}

static bool read_fan_out_state(struct fan_picture *fan, struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    *fan = (struct fan_picture){.frame = frame,
                                .side = side,
                                .snapshot = snapshot,
                                .redis = chain_first(snapshot, KIND_STORE),
                                .authors = look_part_id(snapshot, snapshot->fan_out.posts.client),
                                .readers = look_part_id(snapshot, snapshot->fan_out.reads.client),
                                .queue = look_part_id(snapshot, snapshot->fan_out.posts.queue),
                                .writes = snapshot->fan_out.posts.commands,
                                .lookups = snapshot->fan_out.reads.commands};
    if (fan->queue)
        read_consumer_lanes(fan);
    if (frame->baseline)
        fan->costs_more = 4 * get_redis_command_rate(snapshot) >
                          5 * get_redis_command_rate(frame->baseline->looks[0]);
    return fan->redis && fan->authors && fan->readers;
}

/* --- The boxes -------------------------------------------------------------------------------- */

static const char *format_post_rate(const struct fan_picture *fan)
{
    int64_t rate = get_sampled_metric_rate(fan->snapshot, fan->authors, "acked");
    return frame_context_amount(fan->frame, STYLE_STRONG, rate,
                                rate == 1 ? "%s post/s" : "%s posts/s", "초당 글 %s건");
}

static void add_writes_per_post_line(const struct fan_picture *fan, struct ui_box *box, int line)
{
    bool is_singular = fan->writes == 1;
    if (!fan->writes)
        return;
    box->lines[line] = frame_context_amount(
        fan->frame, STYLE_FLOW, fan->writes,
        is_singular ? "%s write per post" : "%s writes per post", "글마다 쓰기 %s회");
    box->short_lines[line] =
        frame_context_amount(fan->frame, STYLE_FLOW, fan->writes,
                             is_singular ? "%s write each" : "%s writes each", "쓰기 %s회씩");
}

static void add_lookups_per_read_line(const struct fan_picture *fan, struct ui_box *box, int line)
{
    enum style style = fan->costs_more ? STYLE_BAD : STYLE_FLOW;
    bool is_singular = fan->lookups == 1;
    if (!fan->lookups)
        return;
    box->lines[line] = frame_context_amount(
        fan->frame, style, fan->lookups, is_singular ? "%s lookup per read" : "%s lookups per read",
        "조회마다 읽기 %s회");
    box->short_lines[line] =
        frame_context_amount(fan->frame, style, fan->lookups,
                             is_singular ? "%s lookup each" : "%s lookups each", "읽기 %s회씩");
}

static struct ui_box make_fan_out_box(const struct fan_picture *fan, const struct part *component,
                                      const char *name, const char *title)
{
    return chain_node(fan->frame, fan->side, component, name, title, 0).box;
}

static struct ui_box make_authors_box(const struct fan_picture *fan)
{
    struct frame_context *frame = fan->frame;
    struct ui_box box = make_fan_out_box(fan, fan->authors, "authors", SAY("authors", "작성자"));
    box.lines[0] = format_post_rate(fan);
    add_writes_per_post_line(fan, &box, 1);
    return box;
}

static struct ui_box make_readers_box(const struct fan_picture *fan)
{
    struct frame_context *frame = fan->frame;
    struct ui_box box = make_fan_out_box(fan, fan->readers, "readers", SAY("readers", "독자"));
    int64_t rate = get_sampled_metric_rate(fan->snapshot, fan->readers, "acked");
    box.lines[0] = frame_context_amount(frame, STYLE_STRONG, rate,
                                        rate == 1 ? "%s read/s" : "%s reads/s", "초당 조회 %s건");
    add_lookups_per_read_line(fan, &box, 1);
    return box;
}

/* Each dot is a key that one post writes or, with pull, that one read looks up. */
static struct ui_box make_feeds_box(const struct fan_picture *fan)
{
    struct frame_context *frame = fan->frame;
    bool is_pull = !fan->queue && fan->lookups > fan->writes;
    int64_t keys = is_pull ? fan->lookups : fan->writes;
    struct ui_box box = make_fan_out_box(fan, fan->redis, "feeds",
                                         is_pull ? SAY("authors' post lists", "Redis 글 목록")
                                                 : SAY("followers' feeds", "Redis 피드"));
    enum style style = metric_is_hidden(fan->snapshot, fan->redis, "total_commands_processed")
                           ? STYLE_YOU
                       : fan->costs_more ? STYLE_BAD
                                         : STYLE_STRONG;
    int64_t rate = get_redis_command_rate(fan->snapshot);
    box.lines[0] =
        frame_context_amount(frame, style, rate, "%s Redis commands/s", "초당 Redis 명령 %s개");
    box.short_lines[0] =
        frame_context_amount(frame, style, rate, "%s commands/s", "초당 명령 %s개");
    /* A single row of dots would become a bar, which looks like a utilization. */
    bool has_dots = fan->canvas->rows >= (fan->canvas->columns >= FAN_MIN_COLUMNS ? 5 : 9);
    if (!fan->queue && has_dots) {
        box.dots = (struct ui_dots){.groups = {{keys, fan->costs_more ? STYLE_WARN : STYLE_FLOW}},
                                    .capacity = chain_capacity(FAN_MIN_DOTS, keys),
                                    .unit = is_pull ? SAY(" authors", "명") : SAY(" feeds", "명")};
    } else if (fan->queue &&
               frame->recorded) { /* Only a comparison of designs needs the cost of a read. */
        add_lookups_per_read_line(fan, &box, 1);
    }
    return box;
}

static struct ui_box make_post_queue_box(const struct fan_picture *fan)
{
    struct frame_context *frame = fan->frame;
    struct ui_box box = make_fan_out_box(fan, fan->queue, "queue", SAY("queue", "큐"));
    int64_t ready = look_number(fan->snapshot, fan->queue, "ready");
    box.lines[0] = format_post_rate(fan);
    if (!frame->unanswered)
        box.lines[1] = frame_context_amount(frame, STYLE_WARN, ready, "%s waiting", "%s건 대기");
    return box;
}

static struct ui_box make_consumers_box(const struct fan_picture *fan)
{
    struct frame_context *frame = fan->frame;
    struct ui_box box = {.title = SAY("consumers", "컨슈머"), .name = "consumers"};
    if (frame->unanswered) /* Showing that posts can wait inside a consumer would reveal the answer.
                            */
        return box;
    box.lines[0] =
        frame_context_amount(frame, STYLE_WARN, fan->waiting, "%s posts waiting", "글 %s건 대기");
    if (fan->stuck) {
        box.state = PRINT("%d OF %d BUSY", "%d/%d 점유", fan->stuck, fan->consumers);
        box.border = STYLE_WARN;
    }
    return box;
}

/* --- The consumers' lanes --------------------------------------------------------------------- */

static const char *format_consumer_lane_status(struct frame_context *frame,
                                               const struct fan_lane *lane, int columns)
{
    const char *rate = styled_count(frame, lane->rate, STYLE_STRONG);
    if (lane->state)
        return UI_FIT(columns, frame_context_print(frame, UI_BAD_BOLD("%s"), lane->state),
                      UI_BAD_BOLD("×"));
    if (lane->is_stuck)
        return UI_FIT(columns,
                      SAY(UI_WARN_BOLD("busy with one post"), UI_WARN_BOLD("글 하나를 처리 중")),
                      SAY(UI_WARN_BOLD("busy"), UI_WARN_BOLD("점유")));
    return UI_FIT(columns, PRINT("%s/s", "초당 %s건", rate),
                  frame_context_print(frame, "%s/s", rate));
}

/* The posts of a prefetch buffer line up from the right, behind the post that is in progress. */
static void draw_prefetch_buffer(struct canvas *canvas, int row, int end, int slots,
                                 const struct fan_lane *lane)
{
    int64_t capacity = lane->prefetch ? lane->prefetch - 1 : chain_capacity(slots, lane->waiting);
    slots = capacity < slots ? (int)capacity : slots;
    for (int i = 0; i < slots; i++) {
        bool is_occupied = lane->waiting * slots > capacity * i;
        ui_text(canvas, row, end - 2 - 2 * i, 0, is_occupied ? STYLE_WARN : STYLE_LINE,
                is_occupied     ? "●"
                : canvas->ascii ? " "
                                : "·");
    }
}

/* Leaves out healthy lanes, from the last one, until at most `max` remain. */
static void drop_excess_consumer_lanes(struct fan_picture *fan, int max)
{
    for (int i = fan->lane_count - 1; i >= 0 && fan->lane_count > max; i--) {
        if (fan->lanes[i].is_stuck || fan->lanes[i].state)
            continue;
        fan->lane_count--;
        for (int k = i; k < fan->lane_count; k++)
            fan->lanes[k] = fan->lanes[k + 1];
    }
    fan->lane_count = ui_min(fan->lane_count, max);
}

/* Each consumer has a row. If there are too few rows, the consumers share the first one. */
static void draw_consumer_lanes(const struct fan_picture *fan, struct rect area)
{
    bool has_rows = area.rows >= fan->lane_count;
    int text = area.columns >= FAN_LANE_COLUMNS + 10 ? FAN_LANE_COLUMNS : FAN_SHORT_LANE_COLUMNS;
    for (int i = 0; i < fan->lane_count && area.rows > 0; i++) {
        const struct fan_lane *lane = &fan->lanes[i];
        int pitch = area.columns / fan->lane_count, row = area.row + (has_rows ? i : 0);
        int width = has_rows ? ui_min(area.columns, text) : pitch - 1;
        int column = area.column + (has_rows ? area.columns - width : i * pitch);
        if (has_rows && fan->frame->unanswered)
            column = area.column;
        else if (has_rows)
            draw_prefetch_buffer(fan->canvas, row, column, (area.columns - width) / 2, lane);
        ui_text(fan->canvas, row, column, 0, STYLE_MUTED,
                format_consumer_lane_status(fan->frame, lane, width));
    }
}

/* --- The wires -------------------------------------------------------------------------------- */

/* One wire on the row `stem` and one on each row of `area`, which meet in its middle column. */
struct fan_wires {
    struct rect area;
    int stem;
    bool merges; /* The branches are on the left. */
    struct ui_wire wire;
    uint32_t idle_rows; /* A bit for each branch that carries nothing. */
};

static const char *pick_wire_junction_glyph(const struct fan_wires *wires, int row)
{
    bool is_first = row == wires->area.row, is_last = row == wires->area.row + wires->area.rows - 1;
    if (row == wires->stem)
        return is_first ? "┬" : is_last ? "┴" : "┼";
    if (wires->merges)
        return is_first ? "╮" : is_last ? "╯" : "┤";
    return is_first ? "╭" : is_last ? "╰" : "├";
}

static void draw_branching_wires(struct canvas *canvas, const struct fan_wires *wires)
{
    const struct rect area = wires->area;
    if (area.rows < 2) {
        ui_wire(canvas, wires->stem, area.column, area.columns, &wires->wire);
        return;
    }
    int left = (area.columns - 1) / 2, junction = area.column + left;
    for (int row = area.row; row < area.row + area.rows; row++) {
        struct ui_wire branch = wires->wire;
        if (wires->idle_rows >> (row - area.row) & 1)
            branch.state = WIRE_IDLE;
        /* The junction covers the head of the wire on its left. */
        if (wires->merges || row == wires->stem)
            ui_wire(canvas, row, area.column, left + 1, wires->merges ? &branch : &wires->wire);
        if (!wires->merges || row == wires->stem)
            ui_wire(canvas, row, junction + 1, area.columns - left - 1,
                    wires->merges ? &wires->wire : &branch);
        ui_text(canvas, row, junction, 0, STYLE_LINE, pick_wire_junction_glyph(wires, row));
    }
}

static struct ui_wire make_wire_to_redis(const struct fan_picture *fan, const struct part *client)
{
    return chain_wire(fan->frame, fan->side, fan->redis,
                      get_sampled_metric_rate(fan->snapshot, client, "acked") > 0);
}

/* Gives each command a branch, as far as the rows inside the box allow. */
static void set_wire_branch_rows(struct fan_wires *wires, struct rect box, int64_t commands)
{
    int rows = commands < box.rows - 2 ? (int)commands : box.rows - 2;
    wires->area.row = wires->stem - (rows - 1) / 2;
    wires->area.rows = rows;
}

/* --- The layouts ------------------------------------------------------------------------------ */

static void draw_horizontal_fan_out(const struct fan_picture *fan)
{
    struct canvas *canvas = fan->canvas;
    bool is_wide = canvas->columns >= FAN_WIDE_COLUMNS;
    int side = is_wide ? 26 : 21, gap = is_wide ? 8 : 6;
    struct ui_box left = fan->queue ? make_post_queue_box(fan) : make_authors_box(fan);
    struct ui_box middle = fan->queue ? make_consumers_box(fan) : make_feeds_box(fan);
    struct ui_box right = fan->queue ? make_feeds_box(fan) : make_readers_box(fan);
    int rows = ui_min(canvas->rows,
                      fan->queue ? 2 + !fan->frame->unanswered + fan->lane_count : FAN_MAX_ROWS);
    int left_columns = fan->queue ? side - 3 : side, side_rows = ui_min(rows, 4);
    struct rect center = {(canvas->rows - rows) / 2, left_columns + gap, rows,
                          canvas->columns - left_columns - side - 2 * gap};
    int stem = center.row + (rows - 1) / 2, side_row = ui_max(center.row, stem - 1);
    ui_box(canvas, (struct rect){side_row, 0, side_rows, left_columns}, &left);
    struct rect free_area = ui_box(canvas, center, &middle);
    ui_box(canvas, (struct rect){side_row, canvas->columns - side, side_rows, side}, &right);
    struct fan_wires in = {.area = {.column = left_columns, .columns = gap},
                           .stem = stem,
                           .wire = make_wire_to_redis(fan, fan->authors)};
    struct fan_wires out = {.area = {.column = center.column + center.columns, .columns = gap},
                            .stem = stem,
                            .merges = true,
                            .wire =
                                make_wire_to_redis(fan, fan->queue ? fan->authors : fan->readers)};
    if (!fan->queue) {
        set_wire_branch_rows(&in, center, fan->writes);
        set_wire_branch_rows(&out, center, fan->lookups);
    } else if (free_area.rows >= fan->lane_count && stem >= free_area.row) {
        in.area.row = out.area.row = free_area.row;
        in.area.rows = out.area.rows = fan->lane_count;
    }
    for (int i = 0; i < fan->lane_count; i++) {
        const struct fan_lane *lane = &fan->lanes[i];
        bool is_full = lane->is_stuck && lane->waiting + 1 == lane->prefetch;
        in.idle_rows |= (uint32_t)(is_full || lane->state) << i;
        out.idle_rows |= (uint32_t)(lane->state != NULL) << i;
    }
    draw_consumer_lanes(fan, free_area);
    draw_branching_wires(canvas, &in);
    draw_branching_wires(canvas, &out);
}

/* Draws a box as a single row of text. */
static void draw_box_as_text_row(const struct fan_picture *fan, int row, struct ui_box box)
{
    struct frame_context *frame = fan->frame;
    int columns = fan->canvas->columns, room = columns - ui_width(box.title) - 1;
    const char *second = box.short_lines[1] ? box.short_lines[1] : box.lines[1];
    const char *both_lines =
        second ? frame_context_print(frame, "%s, %s", box.lines[0], second) : box.lines[0];
    draw_labeled_row(fan->canvas, row, frame_context_print(frame, UI_STRONG("%s"), box.title),
                     UI_FIT(room, both_lines, box.lines[0], box.short_lines[0]));
    ui_regions_add(fan->canvas, (struct rect){row, 0, 1, columns}, box.name, box.component);
}

static void draw_command_arrows(const struct fan_picture *fan, int row, int64_t commands)
{
    int columns = fan->canvas->columns, max = (columns - 3) / 2;
    int count = commands < max ? (int)commands : max;
    for (int i = 0; i < count; i++)
        ui_text(fan->canvas, row, columns / 2 - count + 2 * i, 0, STYLE_FLOW, "▼");
}

/* With fewer than five rows, each box is a line, and a fourth row shows the lanes or the fan. */
static void draw_fan_out_as_text_rows(const struct fan_picture *fan)
{
    int row = 0;
    bool has_spare = fan->canvas->rows > 3, is_pull = fan->lookups > fan->writes;
    draw_box_as_text_row(fan, row++, fan->queue ? make_post_queue_box(fan) : make_authors_box(fan));
    if (has_spare && !fan->queue && !is_pull)
        draw_command_arrows(fan, row++, fan->writes);
    draw_box_as_text_row(fan, row++, fan->queue ? make_consumers_box(fan) : make_feeds_box(fan));
    if (has_spare && fan->queue)
        draw_consumer_lanes(fan, (struct rect){row++, 2, 1, fan->canvas->columns - 2});
    else if (has_spare && is_pull)
        draw_command_arrows(fan, row++, fan->lookups);
    draw_box_as_text_row(fan, row, fan->queue ? make_feeds_box(fan) : make_readers_box(fan));
}

static void draw_vertical_fan_out(const struct fan_picture *fan)
{
    struct canvas *canvas = fan->canvas;
    struct ui_box middle = fan->queue ? make_consumers_box(fan) : make_feeds_box(fan);
    int rows = ui_min(canvas->rows, FAN_MAX_ROWS), arrows = !fan->queue && rows >= 7;
    int box_rows = rows - 2 - 2 * arrows;
    if (fan->queue) { /* The lanes have a row each, or they share one. */
        int fixed_rows = 2 + !fan->frame->unanswered;
        box_rows =
            ui_min(box_rows,
                   fixed_rows + (box_rows >= fixed_rows + fan->lane_count ? fan->lane_count : 1));
    }
    int below = 1 + arrows + box_rows;
    draw_box_as_text_row(fan, 0, fan->queue ? make_post_queue_box(fan) : make_authors_box(fan));
    draw_consumer_lanes(
        fan, ui_box(canvas, (struct rect){1 + arrows, 0, box_rows, canvas->columns}, &middle));
    draw_box_as_text_row(fan, below + arrows,
                         fan->queue ? make_feeds_box(fan) : make_readers_box(fan));
    if (arrows) {
        draw_command_arrows(fan, 1, fan->writes);
        draw_command_arrows(fan, below, fan->lookups);
    }
}

static void draw_fan_out_picture(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct fan_picture fan;
    if (!read_fan_out_state(&fan, frame, side) || canvas->rows < 3) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    if (frame->exploring && feed_lanes_draw_consumers(frame, canvas))
        return;
    struct canvas above = *canvas;
    if (frame->exploring && canvas->rows > 4 && feed_lanes_draw_unqueued_post(frame, canvas)) {
        above.rows--;
        canvas = &above;
    }
    fan.canvas = canvas;
    drop_excess_consumer_lanes(&fan, ui_max(FAN_MIN_LANES, canvas->rows - 3));
    if (canvas->columns >= FAN_MIN_COLUMNS)
        draw_horizontal_fan_out(&fan);
    else if (canvas->rows >= 5)
        draw_vertical_fan_out(&fan);
    else
        draw_fan_out_as_text_rows(&fan);
}

static bool count_fan_out(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct fan_picture fan;
    if (frame->current.question->form != QUESTION_CHOICE || !read_fan_out_state(&fan, frame, side))
        return false;
    *tally = (struct running_count){
        .known = true,
        .number = fan.queue ? fan.waiting : get_redis_command_rate(fan.snapshot),
        .label = fan.queue ? SAY("posts waiting", "건 대기 중")
                           : SAY("Redis commands/s", "개 (초당 Redis 명령)"),
        .style = fan.waiting ? STYLE_WARN : STYLE_STRONG};
    return true;
}

const struct picture picture_fan_out = {.name = "fan-out",
                                        .draw = draw_fan_out_picture,
                                        .count = count_fan_out,
                                        .heights = {.full = 7, .compact = 5}};
