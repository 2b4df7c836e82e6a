/* Draws the round trips that one request makes to its database.  See round_trips.h. */
#include "lab/pictures/database/round_trips.h"

#include <assert.h>

#include "lab/pictures/box_chain.h"
#include "lab/pictures/endpoints.h"
#include "sim/route/route.h"

enum {
    DATABASE_COLUMNS = 12,
    MIN_TRIP_COLUMNS = 9,
    TRIP_COLUMNS_PER_MS = 8,
    MIN_REQUEST_COLUMNS = 56, /* With less, the database's box is left out. */
    MAX_REQUEST_COLUMNS = 76,
    TRIP_COST_COLUMNS = 14 /* "100 x 0.15 ms" and a gap. */
};

struct request_queries {
    const struct code_line *lines[CODE_LINES];
    int count;
    int64_t trips;
    uint64_t time_ns;
    int64_t pool_waits;                    /* Summed over all routes. */
    const struct code_listing *competitor; /* The other route that holds the most connections. */
    int64_t competitor_connections;
};

static int64_t count_round_trips(const struct code_line *line)
{
    return line->is_loop ? (int64_t)line->view.iterations : line->view.executions > 0;
}

static bool read_request_queries(const struct look_code *code, struct request_queries *queries)
{
    *queries = (struct request_queries){0};
    for (uint32_t i = 0; i < code->listing_count; i++) {
        const struct code_listing *listing = &code->listings[i];
        int64_t running = 0;
        for (const struct code_line *line = listing->lines;
             line < listing->lines + listing->line_count; line++) {
            if (line->step_type != STEP_SELECT)
                return false;
            queries->pool_waits += line->view.waiting[RUN_WAIT_POOL];
            running += line->view.waiting[RUN_WAIT_NONE];
            if (i > 0)
                continue;
            assert(queries->count < CODE_LINES);
            queries->lines[queries->count++] = line;
            queries->trips += count_round_trips(line);
            queries->time_ns += line->view.mean_ns;
        }
        if (i > 0 && running > queries->competitor_connections) {
            queries->competitor = listing;
            queries->competitor_connections = running;
        }
    }
    return queries->count > 0 && code->fact_count > 0;
}

static const char *format_round_trip_time(struct frame_context *frame, uint64_t time_ns)
{
    double ms = (double)time_ns / (double)MS_NS;
    return ms >= 1000 ? frame_context_age(frame, time_ns)
                      : frame_context_print(frame, "%.*f ms",
                                            ms < 0.995  ? 2
                                            : ms < 9.95 ? 1
                                                        : 0,
                                            ms);
}

static enum style get_round_trip_style(const struct code_line *line)
{
    return line->is_loop ? STYLE_WARN : STYLE_FLOW;
}

static const char *get_round_trip_glyph(const struct canvas *canvas, const struct code_line *line)
{
    return line->is_loop && canvas->flat ? "▒" : "●";
}

/* A row names the step as Spring does. Its code appears only where the learner can edit it. */
static void draw_query_row(struct frame_context *frame, struct canvas *canvas, struct rect row,
                           const struct code_line *line, int code_columns)
{
    const char *spring = line->spring[frame->model->language];
    int64_t trips = count_round_trips(line);
    int column = row.column + 2, room = row.columns - 2 - TRIP_COST_COLUMNS;
    ui_text(canvas, row.row, row.column, 0, get_round_trip_style(line),
            get_round_trip_glyph(canvas, line));
    if (code_columns <= room && (frame_context_shows_identifiers(frame) || !spring || !spring[0])) {
        ui_text(canvas, row.row, column, 0, STYLE_CODE, line->text);
        column += code_columns + 2;
        room -= code_columns + 2;
    }
    ui_text(canvas, row.row, column, 0, STYLE_MUTED, UI_FIT(room, spring));
    if (trips)
        ui_right(canvas, row.row, row.column + row.columns, STYLE_MUTED,
                 frame_context_print(
                     frame, UI_STRONG("%s") " × %s", frame_context_count(frame, trips),
                     format_round_trip_time(frame, line->view.mean_ns / (uint64_t)trips)));
}

/* Fills the area in reading order, and returns how many round trips a dot represents. */
static int64_t draw_round_trip_dots(struct canvas *canvas, struct rect area,
                                    const struct request_queries *queries)
{
    int pitch = queries->trips <= (int64_t)area.rows * ((area.columns + 1) / 2) ? 2 : 1;
    int dots_per_row = (area.columns + pitch - 1) / pitch, slots = area.rows * dots_per_row,
        drawn = 0;
    int64_t per_dot = queries->trips > slots ? (queries->trips + slots - 1) / slots : 1, sum = 0;
    for (int i = 0; i < queries->count; i++) {
        sum += count_round_trips(queries->lines[i]);
        for (; drawn * per_dot < sum; drawn++)
            ui_text(canvas, area.row + drawn / dots_per_row,
                    area.column + pitch * (drawn % dots_per_row), 0,
                    get_round_trip_style(queries->lines[i]),
                    get_round_trip_glyph(canvas, queries->lines[i]));
    }
    return per_dot;
}

static void draw_request_box(struct frame_context *frame, struct canvas *canvas, struct rect area,
                             const struct request_queries *queries)
{
    const char *trips = frame_context_count(frame, queries->trips);
    struct ui_frame box = {
        .title = UI_FIT(area.columns - ui_width("╭  ─ 000 round trips ─╮"),
                        SAY("mean request", "요청 평균")),
        .tag = PRINT(UI_STRONG("%s") " round trips", "왕복 " UI_STRONG("%s") "번", trips)};
    const struct part *server = chain_first(frame->looks[0], KIND_SERVER);
    const char *state = frame_context_state(frame, 0, server);
    if (state) {
        box.tag = frame_context_print(frame, UI_BAD_BOLD("%s"), state);
        box.border = STYLE_BAD;
    }
    struct rect inside = ui_frame(canvas, area, 1, &box);
    int code_columns = 0;
    for (int i = 0; i < queries->count; i++)
        code_columns = ui_max(code_columns, ui_width(queries->lines[i]->text));
    for (int i = 0; i < queries->count; i++, inside.row++, inside.rows--)
        draw_query_row(frame, canvas, inside, queries->lines[i], code_columns);
    if (inside.rows > 3) /* A blank row separates the dots from the lines. */
        inside.row++, inside.rows--;
    int64_t per_dot = draw_round_trip_dots(canvas, inside, queries);
    if (queries->competitor && queries->pool_waits)
        box.legend = PRINT(UI_WARN("%s holds %s connections"), UI_WARN("%s: 커넥션 %s개 점유"),
                           queries->competitor->name,
                           frame_context_count(frame, queries->competitor_connections));
    else if (per_dot > 1)
        box.legend =
            PRINT("● = %s round trips", "● = 왕복 %s번", frame_context_count(frame, per_dot));
    else
        box.legend = SAY("● = 1 round trip", "● = 왕복 1번");
    ui_frame(canvas, area, 1, &box);
    if (server)
        ui_regions_add(canvas, area, NULL, server->name);
}

/* The wires are as long as a round trip takes, as far as there is room. */
static void draw_database_box_and_wires(struct frame_context *frame, struct canvas *canvas,
                                        int column, const struct request_queries *queries)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *database = look_part_id(snapshot, snapshot->code.facts[0].owner);
    uint64_t trip_ns = queries->trips ? queries->time_ns / (uint64_t)queries->trips : 0;
    uint64_t room = (uint64_t)(canvas->columns - column - DATABASE_COLUMNS);
    uint64_t ideal_length = MIN_TRIP_COLUMNS - 1 + trip_ns * TRIP_COLUMNS_PER_MS / MS_NS;
    int length = ui_max(MIN_TRIP_COLUMNS, (int)(ideal_length < room ? ideal_length : room));
    int middle = (canvas->rows - 1) / 2;
    struct ui_wire wire = chain_wire(frame, 0, database, true);
    ui_wire(canvas, middle - 1, column, length, &wire);
    wire.leftward = true;
    ui_wire(canvas, middle + 1, column, length, &wire);
    /* After a fault or beside another route, the mean includes waits that are not round trips. */
    if (trip_ns && !queries->pool_waits && !frame->pre_fault[0] &&
        snapshot->code.listing_count == 1)
        ui_center(canvas, middle, column, length, STYLE_TEXT,
                  format_round_trip_time(frame, trip_ns));
    struct ui_meter cpu = chain_cpu(frame, 0, database, false);
    struct ui_box box = chain_node(frame, 0, database, NULL, chain_database_name(database), 0).box;
    box.lines[0] = frame_context_print(
        frame, "CPU " UI_STYLED("%s"),
        UI_LETTER(cpu.used >= 80 ? ui_utilization_style(cpu.used, cpu.total) : STYLE_TEXT),
        cpu.value);
    ui_box(canvas, (struct rect){middle - 2, column + length, 5, DATABASE_COLUMNS}, &box);
}

bool round_trips_draw_request(struct frame_context *frame, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[0];
    struct request_queries queries;
    if (!read_request_queries(&snapshot->code, &queries) || canvas->rows < queries.count + 3 ||
        canvas->columns < ENDPOINTS_MIN_COLUMNS)
        return false;
    int columns =
        ui_min(MAX_REQUEST_COLUMNS, canvas->columns - DATABASE_COLUMNS - MIN_TRIP_COLUMNS);
    bool has_database = columns >= MIN_REQUEST_COLUMNS && canvas->rows >= 5 &&
                        look_part_id(snapshot, snapshot->code.facts[0].owner);
    draw_request_box(frame, canvas,
                     (struct rect){0, 0, canvas->rows, has_database ? columns : canvas->columns},
                     &queries);
    if (has_database)
        draw_database_box_and_wires(frame, canvas, columns, &queries);
    return true;
}
