/* A room's latest messages as columns: their IDs in the database, and what the phones show. */
#include "lab/app/pictures/phones_history.h"

enum {
    MAX_GROUPS = MAX_CHAT_SERVERS + 1,
    LATEST_COLUMNS = 14,
    BROKER_COLUMNS = 13,
    MARGIN_COLUMNS = 19, /* For the totals, the broker and its wires. */
    NO_MARK = HISTORY_MARKS
};

static const struct {
    const char *glyph;
    enum style style;
    const char *part, *metric, *en, *ko;
} marks[HISTORY_MARKS + 1] = {
    [HISTORY_DELIVERED] = {"✓", STYLE_GOOD},
    [HISTORY_RECOVERED] = {"↓", STYLE_FLOW, NULL, "recovered", "%s recovered", "복구 %s건"},
    [HISTORY_DUPLICATE] = {"■", STYLE_WARN, "duplicate", "duplicated", "%s duplicated",
                           "중복 %s건"},
    [HISTORY_PENDING] = {"▒", STYLE_WARN},
    [HISTORY_MISSING] = {"×", STYLE_BAD, "gap", "missed", "%s missing", "누락 %s건"},
    [NO_MARK] = {"·", STYLE_LINE},
};

/* The phones on one server. */
struct phone_group {
    const struct part *server; /* NULL for phones that have no connection. */
    uint64_t seats;
    int count;
    uint32_t latest_id; /* Of the phone that is furthest behind. */
};

struct grid {
    struct stage *stage;
    unsigned side;
    const struct look *look;
    struct phone_group groups[MAX_GROUPS];
    int group_count;
    int column, step, first; /* The first cell's column, a cell's width, and its entry. */
    bool hidden;
};

/* A disconnected phone stays with the server that it connects to, unless a balancer chooses it. */
static void groups_find(struct grid *grid)
{
    const struct room_sight *room = &grid->look->crowd.room;
    const struct part *servers[MAX_GROUPS];
    struct phone_group all[MAX_GROUPS] = {0};
    int count = chat_servers_find(grid->look, servers);
    servers[count] = NULL;
    for (uint32_t seat = 0; seat < room->seats; seat++) {
        const struct part *client = look_part_id(grid->look, room->clients[seat]);
        uint32_t server = room->servers[seat] || !client ? room->servers[seat] : client->to;
        int i = 0;
        while (i < count && servers[i]->id != server)
            i++;
        if (!all[i].count++ || grid->look->history.highest[seat] < all[i].latest_id)
            all[i].latest_id = grid->look->history.highest[seat];
        all[i].seats |= (uint64_t)1 << seat;
        all[i].server = servers[i];
    }
    for (int i = 0; i <= count; i++)
        if (all[i].count)
            grid->groups[grid->group_count++] = all[i];
}

/* A group has the worst mark of its phones. */
static int group_mark(const struct grid *grid, const struct phone_group *group, int entry)
{
    for (int mark = HISTORY_MARKS; mark-- > 0;)
        if (grid->look->history.entries[entry].seats[mark] & group->seats)
            return grid->hidden && mark != HISTORY_DELIVERED ? NO_MARK : mark;
    return NO_MARK;
}

/* Returns the total of all rooms, or NULL while it is zero or hidden. */
static const char *total_text(const struct grid *grid, int mark)
{
    struct stage *stage = grid->stage;
    int64_t total = 0;
    for (uint32_t i = 0; marks[mark].metric && !grid->hidden && i < grid->look->part_count; i++)
        if (grid->look->parts[i].stays)
            total += look_number(grid->look, &grid->look->parts[i], marks[mark].metric);
    return !total ? NULL
                  : stage_print(stage, UI_STYLED("%s") " %s", UI_LETTER(marks[mark].style),
                                marks[mark].glyph,
                                PRINT(marks[mark].en, marks[mark].ko,
                                      styled_count(stage, total, marks[mark].style)));
}

static void cells_place(struct grid *grid, int column, int columns)
{
    grid->column = column;
    grid->step = ui_max(1, ui_min(4, columns / (int)HISTORY_VIEW_ENTRIES));
    grid->first = ui_max(0, (int)grid->look->history.count - ui_max(0, columns) / grid->step);
}

/* Returns the column of an entry's glyph, and of the last digit of its ID. */
static int cell_column(const struct grid *grid, int entry)
{
    return grid->column + (entry - grid->first + 1) * grid->step - 1;
}

/* IDs become dots if they are too long for their cells. */
static void ids_draw(const struct grid *grid, struct canvas *canvas, int row)
{
    const struct history_view *view = &grid->look->history;
    bool fit = grid->step > 2;
    for (uint32_t i = 0; i < view->count; i++)
        fit = fit && view->entries[i].id < (grid->step == 3 ? 100 : 1000);
    for (int i = grid->first; i < (int)view->count; i++)
        ui_right(canvas, row, cell_column(grid, i) + 1,
                 view->entries[i].id ? STYLE_TEXT : STYLE_LINE,
                 !view->entries[i].id ? "○"
                 : fit                ? stage_print(grid->stage, "%u", view->entries[i].id)
                                      : "●");
}

/* Draws a group's marks, and names the first run of each kind for callouts. */
static void marks_draw(const struct grid *grid, struct canvas *canvas, struct rect area,
                       const struct phone_group *group, struct rect *runs)
{
    struct rect found[HISTORY_MARKS + 1] = {0};
    for (int i = grid->first; i < (int)grid->look->history.count; i++) {
        int mark = group_mark(grid, group, i), column = cell_column(grid, i);
        struct rect *run = &found[mark];
        ui_text(canvas, area.row, column, 0, marks[mark].style | STYLE_BOLD, marks[mark].glyph);
        if (!run->rows)
            *run = (struct rect){area.row, column, area.rows, 1};
        else if (run->column + run->columns - 1 + grid->step == column)
            run->columns += grid->step;
        runs[mark] = *run;
    }
}

static const char *database_title(const struct grid *grid)
{
    const struct part *database = look_part_id(grid->look, grid->look->history.database);
    return database && database->kind == KIND_MYSQL ? "MySQL" : "PostgreSQL";
}

/* A narrow screen lists the boxes by their lines, so the marks are also needed as a text. */
static const char *marks_text(const struct grid *grid, const struct phone_group *group)
{
    char buffer[8 * HISTORY_VIEW_ENTRIES] = "";
    struct text text = TEXT(buffer);
    for (int i = 0; i < (int)grid->look->history.count; i++) {
        int mark = group ? group_mark(grid, group, i) : NO_MARK;
        const char *stored = grid->look->history.entries[i].id ? "●" : "○";
        text_printf(&text, UI_STYLED("%s"), UI_LETTER(group ? marks[mark].style : STYLE_TEXT),
                    group ? marks[mark].glyph : stored);
    }
    return stage_print(grid->stage, "%s", buffer);
}

static void broker_draw(const struct grid *grid, struct canvas *canvas, const struct part *broker)
{
    struct stage *stage = grid->stage;
    bool kafka = broker->kind == KIND_KAFKA;
    struct ui_box box =
        endpoint_box(stage, grid->side, broker, "broker", kafka ? "Kafka" : "Redis");
    box.tag = NULL;
    box.lines[0] = kafka ? SAY("topic", "토픽") : "Pub/Sub";
    ui_box(canvas, (struct rect){3, 0, 3 * grid->group_count, BROKER_COLUMNS}, &box);
    for (int i = 0; i < grid->group_count; i++) {
        const struct part *server = grid->groups[i].server;
        bool down = box.state || !server || stage_state(stage, grid->side, server);
        ui_wire(canvas, 4 + 3 * i, BROKER_COLUMNS, MARGIN_COLUMNS - BROKER_COLUMNS,
                &(struct ui_wire){down ? WIRE_FAILING : WIRE_FLOWING, .beat = stage->beat});
    }
}

static void boxes_draw(struct grid *grid, struct canvas *canvas, const struct part *broker,
                       struct rect *runs)
{
    struct stage *stage = grid->stage;
    struct rect area = {0, MARGIN_COLUMNS, 3, canvas->columns - MARGIN_COLUMNS};
    cells_place(grid, area.column + 2 + LATEST_COLUMNS, area.columns - 4 - LATEST_COLUMNS);
    struct ui_box box =
        endpoint_box(stage, grid->side, look_part_id(grid->look, grid->look->history.database),
                     "stored", database_title(grid));
    box.lines[0] = SAY("message ID", "메시지 ID");
    box.lines[1] = marks_text(grid, NULL);
    box.tag = grid->look->crowd.room.rooms > 1
                  ? PRINT("one of %s rooms", "방 %s개 중 하나",
                          stage_count(stage, grid->look->crowd.room.rooms))
                  : NULL;
    ui_box(canvas, area, &box);
    ids_draw(grid, canvas, 1);
    for (const struct phone_group *group = grid->groups; group < grid->groups + grid->group_count;
         group++) {
        area.row += area.rows;
        box = endpoint_box(stage, grid->side, group->server, "receiver",
                           group->server ? PRINT("server %s", "서버 %s", group->server->name)
                                         : SAY("offline", "미접속"));
        box.tag = PRINT(group->count == 1 ? "%d phone" : "%d phones", "휴대폰 %d대", group->count);
        box.lines[0] =
            PRINT("latest " UI_STRONG("%u"), "마지막 " UI_STRONG("%u"), group->latest_id);
        box.lines[1] = marks_text(grid, group);
        ui_box(canvas, area, &box);
        marks_draw(grid, canvas, (struct rect){area.row + 1, .rows = 2}, group, runs);
    }
    if (broker)
        broker_draw(grid, canvas, broker);
    for (int mark = HISTORY_MARKS, row = 0; mark-- > 0;) {
        const char *total = UI_FIT(MARGIN_COLUMNS - 1, total_text(grid, mark));
        if (*total)
            ui_text(canvas, row++, 0, 0, STYLE_MUTED, total);
    }
}

static void rows_draw(struct grid *grid, struct canvas *canvas, struct rect *runs)
{
    struct stage *stage = grid->stage;
    int label_columns = canvas->columns < 60 ? 9 : 12, row = 0;
    int groups = ui_min(grid->group_count, canvas->rows - 1);
    cells_place(grid, label_columns, canvas->columns - label_columns);
    for (int i = -1; i < groups; i++, row++) {
        const struct part *part =
            i < 0 ? look_part_id(grid->look, grid->look->history.database) : grid->groups[i].server;
        const char *label = i < 0  ? database_title(grid)
                            : part ? PRINT("server %s", "서버 %s", part->name)
                                   : SAY("offline", "미접속");
        ui_text_ellipsis(canvas, row, 0, label_columns - 1,
                         stage_state(stage, grid->side, part) ? STYLE_BAD : STYLE_STRONG, label);
        ui_parts_add(canvas, (struct rect){row, 0, 1, canvas->columns},
                     i < 0 ? "stored" : "receiver", part ? part->name : NULL);
        if (i < 0)
            ids_draw(grid, canvas, row);
        else
            marks_draw(grid, canvas, (struct rect){row, .rows = 1}, &grid->groups[i], runs);
    }
    for (int mark = HISTORY_MARKS, column = 0; mark-- > 0 && row < canvas->rows;) {
        const char *total = UI_FIT(canvas->columns - column, total_text(grid, mark));
        if (*total)
            column = ui_text(canvas, row, column, 0, STYLE_MUTED, total) + 3;
    }
}

void phones_history_draw(struct stage *stage, unsigned side, struct canvas *canvas,
                         const struct part *broker)
{
    const struct look *look = stage->looks[side];
    struct grid grid = {.stage = stage, .side = side, .look = look};
    struct rect runs[HISTORY_MARKS + 1] = {0};
    for (int mark = 0; mark < HISTORY_MARKS; mark++)
        grid.hidden |=
            marks[mark].metric &&
            metric_is_hidden(look, look_part_id(look, look->crowd.client), marks[mark].metric);
    groups_find(&grid);
    if (canvas->rows >= 3 + 3 * grid.group_count &&
        canvas->columns >= MARGIN_COLUMNS + LATEST_COLUMNS + 4 + (int)HISTORY_VIEW_ENTRIES)
        boxes_draw(&grid, canvas, broker, runs);
    else
        rows_draw(&grid, canvas, runs);
    for (int mark = 0; mark < HISTORY_MARKS; mark++)
        if (marks[mark].part && runs[mark].rows)
            ui_parts_add(canvas, runs[mark], marks[mark].part, NULL);
}
