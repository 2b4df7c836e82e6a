/*
 * `view: ring` shows a lane for each server of a load balancer. A lane has the hashes that lead to
 * its server, and then the server's users or its load.
 */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/endpoints.h"
#include "lab/session/snapshot/hash_ring.h"
#include "lab/session/snapshot/metric_history.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/picture_regions.h"
#include "sim/balancer/balancer.h"

enum {
    RING_ICON_ROWS = 7,
    RING_SMALL_ICON_ROWS = 5,
    RING_ICON_COLUMNS = 21,
    RING_ICON_MIN_COLUMNS = 76, /* A narrower picture needs the room for its lanes. */
    RING_WIDE_COLUMNS = 60,
    RING_MIN_LANE_COLUMNS = 8,
    RING_HASH_COLUMNS = 3, /* A hash has up to two digits and a gap. */
    RING_RATE_COLUMNS = 6,
    RING_USERS_COLUMNS = 27,
    RING_NARROW_FIGURE_COLUMNS = 12
};

struct ring_server {
    const struct part *component;
    const char *label, *state; /* `state` is NULL while the server runs. */
    struct ring_share share;
    int64_t rate; /* It is -1 while it is not known. */
};

struct ring_picture {
    struct frame_context *frame;
    struct canvas *canvas;
    const struct look *snapshot;
    const struct hash_owners *current;
    const struct hash_owners *previous; /* It is NULL until the assignment changes. */
    const struct part *hot_client;      /* This client is a single key.  It may be NULL. */
    struct ring_server servers[RING_MAX_SERVERS];
    int count, busiest, label_columns;
    int64_t total_rate;
    bool is_ring, is_wide;
    bool shows_load; /* Each lane ends with requests per second, and otherwise with users. */
    int left;        /* The servers' names start in this column. */
    struct rect lanes;
};

static void ring_read_servers(struct ring_picture *picture, unsigned side)
{
    struct frame_context *frame = picture->frame;
    for (uint32_t i = 0; i < picture->current->server_count; i++) {
        const struct part *component =
            look_part_id(picture->snapshot, picture->current->servers[i]);
        if (!component)
            continue;
        struct ring_server *server = &picture->servers[picture->count];
        struct track requests;
        bool known = track_of(picture->snapshot, component, 0, &requests) && requests.known;
        *server = (struct ring_server){
            .component = component,
            .label =
                picture->is_wide ? PRINT("server %s", "서버 %s", component->name) : component->name,
            .state = frame_context_state(frame, side, component),
            .share = ring_count_share(picture->current, picture->previous, i),
            .rate = known ? requests.current : -1};
        if (server->rate > picture->servers[picture->busiest].rate)
            picture->busiest = picture->count;
        picture->total_rate += known ? server->rate : 0;
        picture->label_columns = ui_max(picture->label_columns, ui_width(server->label));
        picture->count++;
    }
}

/* --- The hashes ------------------------------------------------------------------------------- */

/* The ring's samples are centered in the lanes, so a narrow lane shows a smaller part of it. */
static void ring_draw_ranges(const struct ring_picture *picture, const struct ring_server *server,
                             int row)
{
    const struct rect lanes = picture->lanes;
    /* When another server joins or leaves, this one keeps its nodes, even if a range grows over
     * one. */
    const bool keeps_nodes = picture->previous &&
                             picture->previous->up_mask != picture->current->up_mask &&
                             server->share.users > server->share.moved_in;
    for (int cell = 0; cell < lanes.columns; cell++) {
        int sample = (RING_SAMPLES / 2) - (lanes.columns / 2) + cell;
        bool owns = picture->current->samples[sample] == server->component->id;
        bool owned_before =
            picture->previous ? picture->previous->samples[sample] == server->component->id : owns;
        bool is_node = picture->snapshot->ring.has_point[sample];
        enum style style = server->state                              ? STYLE_BAD
                           : owned_before || (is_node && keeps_nodes) ? STYLE_FLOW
                                                                      : STYLE_WARN;
        if (owns)
            ui_text(picture->canvas, row, lanes.column + cell, 0, style, is_node ? "●" : "━");
        else if (owned_before)
            ui_text(picture->canvas, row, lanes.column + cell, 0,
                    server->state ? STYLE_BAD : STYLE_MUTED, "╌");
    }
}

static void ring_draw_remainders(const struct ring_picture *picture,
                                 const struct ring_server *server, int row)
{
    for (int hash = 0; hash < picture->lanes.columns / RING_HASH_COLUMNS; hash++) {
        int end = picture->lanes.column + ((hash + 1) * RING_HASH_COLUMNS) - 1;
        bool owns = picture->current->samples[hash] == server->component->id;
        bool owned_before =
            picture->previous ? picture->previous->samples[hash] == server->component->id : owns;
        enum style style = server->state  ? STYLE_BAD
                           : owned_before ? STYLE_FLOW
                                          : STYLE_WARN | STYLE_BOLD;
        if (owns)
            ui_right(picture->canvas, row, end, style, frame_context_count(picture->frame, hash));
    }
}

/* The key's name is above the lanes if they have a heading, and otherwise in its server's lane. */
static void ring_draw_hot_key(const struct ring_picture *picture, int owner_row)
{
    struct frame_context *frame = picture->frame;
    struct canvas *canvas = picture->canvas;
    const struct rect lanes = picture->lanes;
    int column = lanes.column + (lanes.columns / 2),
        row = lanes.row > 0 ? lanes.row - 1 : owner_row;
    int room = (lanes.row > 0 ? canvas->columns : lanes.column + lanes.columns) - column - 1;
    const char *label = frame->label ? frame->label(frame->model, picture->hot_client->name) : NULL;
    const char *name = label ? label : picture->hot_client->name;
    for (int above = row + 1; above < owner_row; above++)
        ui_text(canvas, above, column, 0, STYLE_WARN, "┊");
    ui_text(canvas, row, column, 0, STYLE_WARN, "▼");
    ui_text(canvas, owner_row, column, 0, STYLE_WARN, "■");
    ui_text(canvas, row, column + 1, 0, STYLE_WARN | STYLE_BOLD,
            UI_FIT(room, PRINT(" %s: one IP, one hash ", " %s: IP 하나, 해시 값 하나 ", name),
                   frame_context_print(frame, " %s ", name)));
    /* A callout's arrow is two columns from the left edge of its area. */
    ui_regions_add(canvas, (struct rect){row, column - 2, lanes.row + lanes.rows - row, 3},
                   "hot-key", NULL);
}

/* Follows the hash in the middle of the lanes to its server, as an example of a lookup. */
static void ring_draw_example(const struct ring_picture *picture, int owner_row)
{
    struct frame_context *frame = picture->frame;
    const struct rect lanes = picture->lanes;
    int column = lanes.column + (lanes.columns / 2), row = lanes.row - 1;
    ui_text(picture->canvas, row, column, 0, STYLE_STRONG, "▼");
    ui_text(picture->canvas, row, column + 2, 0, STYLE_STRONG,
            UI_FIT(picture->canvas->columns - column - 2,
                   SAY("one user's hash", "한 사용자의 해시 값")));
    for (row++; row < owner_row; row++)
        ui_text(picture->canvas, row, column, 0, STYLE_STRONG, "┊");
    ui_text(picture->canvas, owner_row, column, 0, STYLE_STRONG, "■");
}

static void ring_draw_legend(const struct ring_picture *picture, int row)
{
    struct frame_context *frame = picture->frame;
    int room = picture->canvas->columns - picture->left;
    const char *legend;
    if (picture->is_ring) {
        const char *node = SAY(UI_FLOW("●") " virtual node", UI_FLOW("●") " 가상 노드");
        const char *range = SAY(UI_FLOW("━") " its range", UI_FLOW("━") " 맡은 구간");
        const char *change = picture->previous ? SAY("  " UI_WARN("━") " gained  ╌ given up",
                                                     "  " UI_WARN("━") " 받음  ╌ 넘김")
                                               : "";
        legend = UI_FIT(
            room, PRINT("Part of the ring:  %s  %s%s", "펼친 구간:  %s  %s%s", node, range, change),
            frame_context_print(frame, "%s  %s%s", node, range, change),
            frame_context_print(frame, "%s%s", node, change), node);
    } else {
        const char *heading = SAY("Hashes by server", "서버별 해시 값");
        legend = UI_FIT(room,
                        picture->previous
                            ? PRINT("%s: " UI_FLOW("stayed") " or " UI_WARN_BOLD("moved"),
                                    "%s: " UI_FLOW("유지") ", " UI_WARN_BOLD("이동"), heading)
                            : heading,
                        heading);
    }
    ui_text(picture->canvas, row, picture->left, 0, STYLE_MUTED, legend);
}

/* The lanes magnify the marked arc of this ring. */
static void ring_draw_icon(const struct ring_picture *picture)
{
    static const char *const outline[RING_ICON_ROWS] = {"    ╭───────╮",
                                                        "  ╭─╯       ╰─╮",
                                                        " ╭╯           " UI_FLOW("┗┓"),
                                                        " │             " UI_FLOW("┃") " ─▶",
                                                        " ╰╮           " UI_FLOW("┏┛"),
                                                        "  ╰─╮       ╭─╯",
                                                        "    ╰───────╯"};
    static const char *const small_outline[RING_SMALL_ICON_ROWS] = {
        "   ╭─────────╮", " ╭─╯         " UI_FLOW("┗━┓"), " │             " UI_FLOW("┃") " ─▶",
        " ╰─╮         " UI_FLOW("┏━┛"), "   ╰─────────╯"};
    struct frame_context *frame = picture->frame;
    bool is_small = picture->canvas->rows < RING_ICON_ROWS;
    int rows = is_small ? RING_SMALL_ICON_ROWS : RING_ICON_ROWS;
    int top = picture->canvas->rows > rows;
    for (int row = 0; row < rows; row++)
        ui_text(picture->canvas, top + row, 0, 0, STYLE_MUTED,
                is_small ? small_outline[row] : outline[row]);
    ui_center(picture->canvas, top + (rows / 2), 2, 13, STYLE_STRONG, SAY("hash ring", "해시 링"));
}

/* --- The servers ------------------------------------------------------------------------------ */

static void ring_draw_users(const struct ring_picture *picture, const struct ring_server *server,
                            struct rect area)
{
    struct frame_context *frame = picture->frame;
    const struct ring_share *share = &server->share;
    const char *stayed = styled_count(frame, share->users - share->moved_in, STYLE_STRONG);
    const char *moved = styled_count(frame, share->moved_in, STYLE_WARN);
    const char *stayed_text = picture->previous ? PRINT("%s stayed", "%s명 유지", stayed)
                                                : PRINT("%s users", "사용자 %s명", stayed);
    const char *moved_text = PRINT("%s moved in", "%s명 유입", moved);
    int end = area.column + area.columns;
    if (!picture->is_wide) {
        ui_right(picture->canvas, area.row, end, STYLE_MUTED,
                 UI_FIT(area.columns, share->moved_in ? moved_text : stayed_text,
                        share->moved_in ? moved : stayed));
        return;
    }
    ui_right(picture->canvas, area.row, area.column + (area.columns / 2), STYLE_MUTED, stayed_text);
    if (share->moved_in)
        ui_right(picture->canvas, area.row, end, STYLE_MUTED, moved_text);
}

/* Without a hash, an even load can hide that requests miss their sessions, so those are named. */
static void ring_draw_load(const struct ring_picture *picture, const struct ring_server *server,
                           struct rect area)
{
    struct frame_context *frame = picture->frame;
    const struct look *snapshot = picture->snapshot;
    int percent = 0;
    for (int type = 0; type < RESOURCE_TYPES; type++)
        percent = ui_max(percent, server->component->percent[type]);
    enum style style = ui_utilization_style(percent, 100);
    if (!snapshot->ring.is_hash_policy && snapshot->status.failing &&
        look_number(snapshot, server->component, "sessions_unknown") > 0) {
        const char *count =
            metric_text(frame, snapshot, server->component, "sessions_unknown", STYLE_BAD);
        const char *text = UI_FIT(area.columns - RING_RATE_COLUMNS - 2,
                                  picture->is_wide ? PRINT("%s requests found no session",
                                                           "세션을 찾지 못한 요청 %s건", count)
                                                   : PRINT("%s logouts", "로그아웃 %s건", count));
        ui_right(picture->canvas, area.row, area.column + area.columns, STYLE_BAD, text);
        area.columns -= ui_max(ui_width(text) + 2, area.columns / 2);
        style = STYLE_BAD;
    }
    ui_meter(picture->canvas, area.row, area.column, area.columns,
             &(struct ui_meter){
                 .value = server->rate < 0
                              ? "-"
                              : frame_context_print(frame, "%s/s",
                                                    frame_context_count(frame, server->rate)),
                 .used = server->rate,
                 .total = picture->total_rate,
                 .style = style,
                 .value_columns = RING_RATE_COLUMNS});
}

/* A meter would look like one more range if it were close to its lane. */
static int ring_lane_gap(const struct ring_picture *picture)
{
    return picture->shows_load && picture->is_wide ? 4 : 1;
}

static void ring_draw_server(const struct ring_picture *picture, int index, int row)
{
    struct canvas *canvas = picture->canvas;
    const struct ring_server *server = &picture->servers[index];
    const struct rect lanes = picture->lanes;
    int start = lanes.column + lanes.columns + (lanes.columns ? ring_lane_gap(picture) : 0);
    struct rect figures = {row, start, 1, canvas->columns - start};
    ui_regions_add(canvas, (struct rect){row, 0, 1, canvas->columns},
                   index == picture->busiest ? "busiest" : NULL, server->component->name);
    ui_text_ellipsis(canvas, row, picture->left, 0,
                     server->state ? STYLE_BAD | STYLE_BOLD : STYLE_STRONG, server->label);
    if (picture->is_ring)
        ring_draw_ranges(picture, server, row);
    else
        ring_draw_remainders(picture, server, row);
    if (picture->frame->unanswered)
        return;
    if (server->state)
        ui_text(canvas, row, start + 1, 0, STYLE_BAD | STYLE_BOLD,
                UI_FIT(figures.columns - 1, server->state));
    else if (picture->shows_load)
        ring_draw_load(picture, server, figures);
    else
        ring_draw_users(picture, server, figures);
}

/* --- The layout ------------------------------------------------------------------------------- */

/* Servers come first, then the heading, and then the gap below it. */
static void ring_lay_out(struct ring_picture *picture)
{
    const struct canvas *canvas = picture->canvas;
    const bool hashes = picture->snapshot->ring.is_hash_policy;
    int spare = canvas->rows - picture->count;
    bool has_icon =
        picture->is_ring && (!picture->frame->undecorated || picture->frame->unanswered) &&
        canvas->rows >= RING_SMALL_ICON_ROWS && canvas->columns >= RING_ICON_MIN_COLUMNS;
    picture->left = has_icon ? RING_ICON_COLUMNS : 0;
    int column = picture->left + picture->label_columns + 1 + picture->is_wide;
    int figures = picture->shows_load ? canvas->columns / 4 : RING_USERS_COLUMNS;
    figures = picture->frame->unanswered ? 0
              : picture->is_wide         ? figures
                                         : RING_NARROW_FIGURE_COLUMNS;
    int columns = ui_min(canvas->columns - column - figures - ring_lane_gap(picture), RING_SAMPLES);
    picture->lanes = (struct rect){hashes ? ui_max(0, ui_min(spare, 2)) : 0, column,
                                   spare >= 0 ? picture->count : ui_max(1, canvas->rows - 1),
                                   hashes && columns >= RING_MIN_LANE_COLUMNS ? columns : 0};
}

static void ring_draw_lanes(const struct ring_picture *picture)
{
    struct frame_context *frame = picture->frame;
    struct canvas *canvas = picture->canvas;
    const struct rect lanes = picture->lanes;
    /* If the servers do not all fit, the visible ones include the busiest. */
    int first = ui_max(0, picture->busiest + 1 - lanes.rows), owner_row = -1;
    struct rect whole_area = {0, 0, lanes.row + lanes.rows, canvas->columns};
    ui_regions_add(canvas, whole_area, "servers", NULL);
    /* The heading describes the hash function, which belongs to the load balancer. */
    const struct part *balancer = chain_first(frame->looks[0], KIND_BALANCER);
    if (frame->exploring && balancer)
        ui_regions_add(canvas, (struct rect){0, 0, lanes.row, canvas->columns}, NULL,
                       balancer->name);
    if (lanes.columns)
        ui_regions_add(canvas, whole_area, "hashes", NULL);
    for (int i = 0; i < lanes.rows; i++) {
        ring_draw_server(picture, first + i, lanes.row + i);
        if (picture->is_ring && lanes.columns &&
            picture->servers[first + i].component->id ==
                picture->current->samples[RING_SAMPLES / 2])
            owner_row = lanes.row + i;
    }
    if (lanes.rows < picture->count)
        ui_text(canvas, lanes.rows, picture->left, 0, STYLE_MUTED,
                UI_FIT(canvas->columns - picture->left,
                       PRINT("and %d more", "외 %d대", picture->count - lanes.rows)));
    bool has_hot_key = owner_row >= 0 && picture->hot_client;
    if (has_hot_key)
        ring_draw_hot_key(picture, owner_row);
    else if (owner_row >= 0 && frame->exploring && lanes.row > 1)
        ring_draw_example(picture, owner_row);
    if (lanes.columns && lanes.row > has_hot_key)
        ring_draw_legend(picture, 0);
}

static void ring_draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    const struct look_ring *ring = &snapshot->ring;
    struct ring_picture picture = {
        .frame = frame,
        .canvas = canvas,
        .snapshot = snapshot,
        .current = &ring->owners,
        /* Moved ranges would draw the eye away from a hot key. */
        .previous = ring->hot_client ? NULL
                                     : ring_history_previous(&snapshot->tracks.ring, &ring->owners,
                                                             snapshot->now_ns),
        .hot_client = look_part_id(snapshot, ring->hot_client),
        .is_ring = ring->owners.policy == BALANCER_CONSISTENT,
        .is_wide = canvas->columns >= RING_WIDE_COLUMNS,
        .shows_load = ring->hot_client || ring->owners.user_count == 0};
    /* Before a guess, only a ring that has not changed and has no hot key is shown, because
     * anything else reveals the answer. */
    if (!frame->unanswered || (picture.is_ring && !picture.previous && !picture.hot_client))
        ring_read_servers(&picture, side);
    if (!picture.count) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    ring_lay_out(&picture);
    if (picture.left)
        ring_draw_icon(&picture);
    ring_draw_lanes(&picture);
}

const struct picture picture_ring = {.name = "ring", .draw = ring_draw};
