/* `view: ring`: the server that a load balancer picks for each hash, and each server's load. */
#include "lab/app/pictures/endpoints.h"
#include "lab/session/snapshot/tracks.h"
#include "sim/balancer/balancer.h"

enum { STRIP_LABEL_COLUMNS = 7, TABLE_ROWS = 3, MIN_METER_COLUMNS = 30 };

struct server_load {
    const struct part *part;
    const char *label, *rate_text, *rate_number; /* Both rates are a state if it is down. */
    int64_t keys, rate;
    enum style style;
    char symbol; /* It stands for the server in a strip. */
};

struct ring_picture {
    struct stage *stage;
    const struct look *look;
    const struct look_ring *ring;
    const struct hash_owners *previous; /* NULL until the assignment changes. */
    const struct part *hot;             /* The client that is a single key, or NULL. */
    struct server_load servers[RING_MAX_SERVERS];
    int count, busiest, label_columns, columns;
    int64_t total_keys, total_rate;
};

/* --- The servers ------------------------------------------------------------------------------ */

/* A server is known by the end of its name, as in web-1, unless two names end alike. */
static void symbols_assign(struct ring_picture *picture)
{
    bool unique = true;
    for (int i = 0; i < picture->count; i++) {
        const char *name = picture->servers[i].part->name;
        picture->servers[i].symbol = name[strlen(name) - 1];
        unique = unique && picture->servers[i].symbol > ' ';
        for (int k = 0; k < i; k++)
            unique = unique && picture->servers[k].symbol != picture->servers[i].symbol;
    }
    for (int i = 0; i < picture->count; i++) {
        struct server_load *server = &picture->servers[i];
        server->label = server->part->name;
        if (!unique) {
            server->symbol = (char)('A' + i);
            server->label = stage_print(picture->stage, "%c %s", server->symbol, server->label);
        }
        picture->label_columns = ui_max(picture->label_columns, ui_width(server->label));
    }
}

static void servers_read(struct ring_picture *picture, unsigned side)
{
    struct stage *stage = picture->stage;
    for (uint32_t i = 0; i < picture->ring->server_count; i++) {
        const struct part *part = look_part_id(picture->look, picture->ring->servers[i].id);
        if (!part)
            continue;
        struct server_load *server = &picture->servers[picture->count];
        struct track requests;
        const char *state = stage_state(stage, side, part);
        bool known = !state && track_of(picture->look, part, 0, &requests) && requests.known;
        int percent = 0;
        for (int type = 0; type < RESOURCE_TYPES; type++)
            percent = ui_max(percent, part->percent[type]);
        *server =
            (struct server_load){.part = part,
                                 .keys = picture->ring->servers[i].keys,
                                 .rate = known ? requests.now : 0,
                                 .style = state ? STYLE_BAD : ui_utilization_style(percent, 100)};
        server->rate_number = state ? state : known ? stage_count(stage, server->rate) : "-";
        server->rate_text =
            known ? stage_print(stage, "%s/s", server->rate_number) : server->rate_number;
        if (server->rate > picture->servers[picture->busiest].rate)
            picture->busiest = picture->count;
        picture->total_keys += server->keys;
        picture->total_rate += server->rate;
        picture->count++;
    }
    symbols_assign(picture);
}

static void server_name(const struct ring_picture *picture, struct canvas *canvas, int index,
                        struct rect area)
{
    ui_parts_add(canvas, area, index == picture->busiest ? "busiest" : NULL,
                 picture->servers[index].part->name);
}

/* Each server is a row, with its share of all keys and its share of all requests. */
static void meters_draw(const struct ring_picture *picture, struct canvas *canvas, int top)
{
    struct stage *stage = picture->stage;
    int left = ui_max(picture->label_columns + 1, STRIP_LABEL_COLUMNS);
    int width = picture->columns - left, half = picture->ring->has_keys ? (width + 3) / 2 : 0;
    ui_parts_add(canvas, (struct rect){top, 0, picture->count, picture->columns}, "servers", NULL);
    for (int i = 0; i < picture->count; i++) {
        const struct server_load *server = &picture->servers[i];
        server_name(picture, canvas, i, (struct rect){top + i, 0, 1, picture->columns});
        ui_text(canvas, top + i, 0, 0, STYLE_STRONG, server->label);
        if (half)
            ui_meter(canvas, top + i, left, half - 2,
                     &(struct ui_meter){
                         .value = PRINT("%s keys", "키 %s개", stage_count(stage, server->keys)),
                         .used = server->keys,
                         .total = picture->total_keys,
                         .style = STYLE_FLOW,
                         .value_columns = 8});
        ui_meter(canvas, top + i, left + half, width - half,
                 &(struct ui_meter){.value = server->rate_text,
                                    .used = server->rate,
                                    .total = picture->total_rate,
                                    .style = server->style,
                                    .value_columns = 5});
    }
}

/* Each server is a column.  If they do not all fit, the visible ones include the busiest. */
static void table_draw(const struct ring_picture *picture, struct canvas *canvas, int top, int rows)
{
    struct stage *stage = picture->stage;
    int pitch = picture->label_columns + 1, width = picture->columns - STRIP_LABEL_COLUMNS + 1;
    for (int i = 0; i < picture->count; i++)
        pitch = ui_max(pitch, ui_width(picture->servers[i].rate_number) + 1);
    int shown = ui_min(picture->count, width / pitch);
    int first = ui_max(0, picture->busiest + 1 - shown);
    bool has_keys = picture->ring->has_keys && rows >= TABLE_ROWS;
    rows = has_keys ? TABLE_ROWS : TABLE_ROWS - 1;
    ui_parts_add(canvas, (struct rect){top, 0, rows, picture->columns}, "servers", NULL);
    ui_text(canvas, top, 0, 0, STYLE_MUTED,
            shown < picture->count ? UI_FIT(STRIP_LABEL_COLUMNS - 1,
                                            PRINT("%d of %d", "%d/%d대", shown, picture->count),
                                            stage_print(stage, "%d/%d", shown, picture->count))
                                   : SAY("server", "서버"));
    if (has_keys)
        ui_text(canvas, top + 1, 0, 0, STYLE_MUTED, SAY("keys", "키"));
    ui_text(canvas, top + rows - 1, 0, 0, STYLE_MUTED, SAY("req/s", "요청/s"));
    for (int i = 0; i < shown; i++) {
        const struct server_load *server = &picture->servers[first + i];
        int column = STRIP_LABEL_COLUMNS + i * ui_min(width / shown, pitch + 4);
        server_name(picture, canvas, first + i, (struct rect){top, column, rows, pitch - 1});
        ui_text(canvas, top, column, 0, STYLE_STRONG, server->label);
        if (has_keys)
            ui_text(canvas, top + 1, column, 0, STYLE_TEXT,
                    UI_FIT(pitch - 1, stage_count(stage, server->keys)));
        ui_text(canvas, top + rows - 1, column, 0, server->style | STYLE_BOLD, server->rate_number);
    }
}

/* --- The strips ------------------------------------------------------------------------------- */

static char symbol_of(const struct ring_picture *picture, uint32_t server)
{
    for (int i = 0; i < picture->count; i++)
        if (picture->servers[i].part->id == server)
            return picture->servers[i].symbol;
    return '-'; /* The server is gone, or none is usable. */
}

static void cell_draw(const struct ring_picture *picture, struct canvas *canvas, int row, int cell,
                      uint32_t owner, enum style style)
{
    const char symbol[] = {symbol_of(picture, owner), 0};
    ui_text(canvas, row, STRIP_LABEL_COLUMNS + cell, 0, style, symbol);
}

static void hot_key_draw(const struct ring_picture *picture, struct canvas *canvas, int row,
                         int cell)
{
    struct stage *stage = picture->stage;
    int column = STRIP_LABEL_COLUMNS + cell, right = picture->columns - column - 2;
    const char *label =
        UI_FIT(ui_max(right, column - 1), PRINT("%s: one key", "%s: 키 하나", picture->hot->name),
               picture->hot->name);
    ui_text(canvas, row, column, 0, STYLE_WARN | STYLE_BOLD, "▼");
    if (ui_width(label) <= right)
        ui_text(canvas, row, column + 2, 0, STYLE_WARN, label);
    else
        ui_right(canvas, row, column - 1, STYLE_WARN, label);
    /* A callout's arrow is two columns from the left edge of its part. */
    ui_parts_add(canvas, (struct rect){row, column - 2, 2, ui_min(5, right + 4)}, "hot-key", NULL);

    /* The strip is too coarse to show single points, so the nearest ones are listed. */
    const char *next = SAY("zoom: next virtual nodes", "확대: 다음 가상 노드");
    for (int i = 0; i < RING_NEXT_POINTS; i++)
        next = stage_print(stage, "%s %c", next, symbol_of(picture, picture->ring->hot.next[i]));
    int used = ui_width(label) <= right ? ui_width(label) + 2 : 0;
    if (ui_width(next) <= right - used)
        ui_right(canvas, row, picture->columns, STYLE_MUTED, next);
    else if (ui_width(next) < column - (used ? 0 : ui_width(label) + 2))
        ui_text(canvas, row, 0, 0, STYLE_MUTED, next);
}

/* Draws the current strip in the last of `rows`.  Above it are the previous strip and arrows at the
 * hashes that moved, or else the hot key. */
static void strips_draw(const struct ring_picture *picture, struct canvas *canvas, int rows)
{
    struct stage *stage = picture->stage;
    const struct look_ring *ring = picture->ring;
    bool is_ring = ring->owners.policy == BALANCER_CONSISTENT;
    int cells = picture->columns - STRIP_LABEL_COLUMNS, last = rows - 1;
    ui_parts_add(canvas, (struct rect){0, 0, rows, picture->columns}, "hashes", NULL);
    ui_text(canvas, last, 0, 0, STYLE_MUTED,
            picture->previous ? SAY("after", "이후")
            : is_ring         ? SAY("ring", "링")
                              : SAY("hashes", "해시"));
    if (picture->previous)
        ui_text(canvas, 0, 0, 0, STYLE_MUTED, SAY("before", "이전"));
    if (picture->previous && rows > 2)
        ui_text(canvas, 1, 0, 0, STYLE_MUTED, SAY("moved", "이동"));
    int hot_cell = picture->hot ? (int)((uint64_t)ring->hot.hash * (uint64_t)cells >> 32) : -1;
    for (int cell = 0; cell < cells; cell++) {
        int sample = is_ring ? cell * RING_SAMPLES / cells : cell;
        /* A cell covers many arcs, so the hot key's cell shows the owner of its exact hash. */
        uint32_t owner = cell == hot_cell ? ring->hot.server : ring->owners.servers[sample];
        bool moved = picture->previous && picture->previous->servers[sample] != owner;
        if (picture->previous)
            cell_draw(picture, canvas, 0, cell, picture->previous->servers[sample], STYLE_MUTED);
        if (moved && rows > 2)
            ui_text(canvas, 1, STRIP_LABEL_COLUMNS + cell, 0, STYLE_WARN, "▼");
        cell_draw(picture, canvas, last, cell, owner,
                  moved || cell == hot_cell ? STYLE_WARN | STYLE_BOLD : STYLE_FLOW);
    }
    if (picture->hot)
        hot_key_draw(picture, canvas, 0, hot_cell);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct look *look = stage->looks[side];
    struct ring_picture picture = {.stage = stage,
                                   .look = look,
                                   .ring = &look->ring,
                                   .columns =
                                       ui_min(canvas->columns, STRIP_LABEL_COLUMNS + RING_SAMPLES)};
    /* The strip and the keys would reveal the mechanism before the guess. */
    if (!stage->open)
        servers_read(&picture, side);
    if (!picture.count || picture.columns <= STRIP_LABEL_COLUMNS) {
        picture_map.draw(stage, side, canvas);
        return;
    }
    int row = 0;
    if (look->ring.hashes) {
        picture.previous =
            ring_history_previous(&look->tracks.ring, &look->ring.owners, look->now_ns);
        picture.hot = picture.previous ? NULL : look_part_id(look, look->ring.hot.client);
        row = picture.previous ? 3 : 2;
        row = picture.previous && canvas->rows < row ? 2 : row;
        strips_draw(&picture, canvas, row);
    }
    bool has_meters = canvas->rows - row >= picture.count &&
                      picture.columns - picture.label_columns >= MIN_METER_COLUMNS;
    row += row && canvas->rows - row > (has_meters ? picture.count : TABLE_ROWS);
    if (has_meters)
        meters_draw(&picture, canvas, row);
    else if (canvas->rows - row >= TABLE_ROWS - 1)
        table_draw(&picture, canvas, row, canvas->rows - row);
}

const struct picture picture_ring = {.name = "ring", .draw = draw};
