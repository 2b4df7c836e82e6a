/*
 * `view: taxi` shows a taxi's latest position on one road, and the position on a rider's phone on
 * another.
 */
#include <string.h>

#include "lab/pictures/endpoints.h"
#include "lab/session/guess.h"

#define LARGE_TAXI_COLUMNS 44 /* A narrower road would show too few positions. */

static const struct taxi_shape {
    int rows, columns, step;
    const char *lines[3];
} large_taxi = {3, 8, 6, {" ▄████▄", "█      █", "▀█▀▀▀▀█▀"}}, small_taxi = {1, 6, 5, {"█    █"}};

/* Updates are numbered from 1, and each moves the taxi one step to the right. */
struct road {
    uint64_t latest;
    uint64_t first;      /* The oldest update that leaves a mark. */
    uint64_t position;   /* The update at which the taxi is drawn. */
    uint64_t shown_mask; /* Bit i is set if the update `position` - i was shown. */
    enum { TAXI_SHOWN, TAXI_ABSENT, TAXI_HIDDEN } state;
    enum style style; /* Of the taxi. */
    bool on_server;   /* The legend describes the phone, so the marks on the server are neutral. */
};

static void draw_road(struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct road *road)
{
    const struct taxi_shape *taxi = area.rows >= 3 ? &large_taxi : &small_taxi;
    int row = area.row + taxi->rows / 2, origin = area.column + taxi->columns / 2;
    int max_positions = ui_min((area.columns - taxi->columns) / taxi->step + 1, USER_VIEW_MOVES);
    ui_repeat(canvas, row, area.column, area.columns, STYLE_LINE, "╌");
    if (road->state == TAXI_HIDDEN)
        ui_center(canvas, row, area.column, area.columns, STYLE_MUTED, " " UI_HIDDEN " ");
    if (max_positions < 2 || road->state != TAXI_SHOWN)
        return;
    /* At the end of the road, the view scrolls by a third of its width. */
    uint64_t count = (uint64_t)max_positions, scroll = (count + 2) / 3;
    uint64_t from = road->latest < count ? 0 : ((road->latest - count) / scroll + 1) * scroll;
    for (uint64_t update = from > road->first ? from : road->first; update <= road->latest;
         update++) {
        bool was_shown =
            update <= road->position && road->shown_mask >> (road->position - update) & 1;
        /* The server keeps only the latest position, so no older one can still be pending. */
        const char *mark = road->on_server          ? "●"
                           : was_shown              ? UI_FLOW("●")
                           : update == road->latest ? UI_WARN("●")
                                                    : UI_BAD("○");
        ui_text(canvas, row, origin + (int)(update - from) * taxi->step, 0, STYLE_LINE, mark);
    }
    if (road->position < from) {
        ui_printf(canvas, row, area.column, 0, road->style, "◀ %s ", SAY("TAXI", "택시"));
        return;
    }
    int left = area.column + (int)(road->position - from) * taxi->step;
    for (int i = 0; i < taxi->rows; i++)
        ui_text(canvas, area.row + i, left, 0, road->style, taxi->lines[i]);
    ui_center(canvas, row, left, taxi->columns, road->style | STYLE_BOLD, SAY("TAXI", "택시"));
}

/* The phone has no connection, and no phone is still trying to get one. */
static bool has_given_up(const struct endpoints *endpoints)
{
    const struct phone_snapshot *phone = &endpoints->snapshot->crowd.phone;
    return !phone->is_polling && !phone->connected &&
           look_number(endpoints->snapshot, endpoints->client, "gave_up") > 0 &&
           look_number(endpoints->snapshot, endpoints->client, "connecting") == 0;
}

static const char *delay_text(struct frame_context *frame, const struct phone_snapshot *phone)
{
    uint64_t missed_updates = phone->moves - phone->current_move;
    if (!phone->has_response)
        return SAY("no position yet", "아직 위치 없음");
    if (missed_updates > 1)
        return PRINT("phone: stale for " UI_WARN("%s s"), "휴대폰: " UI_WARN("%s초") "째 갱신 지연",
                     frame_context_seconds(frame, (int64_t)phone->staleness_ns));
    if (missed_updates)
        return PRINT("phone: stale for %s ms", "휴대폰: %s ms 갱신 지연",
                     styled_count(frame, (int64_t)(phone->staleness_ns / MS_NS), STYLE_WARN));
    return SAY("phone: up to date", "휴대폰: 최신 위치");
}

static const char *poll_text(struct frame_context *frame, unsigned side,
                             const struct endpoints *endpoints)
{
    const struct phone_snapshot *phone = &endpoints->snapshot->crowd.phone;
    const char *state = frame_context_state(frame, side, endpoints->server);
    if (state)
        return PRINT("server " UI_BAD_BOLD("%s"), "서버 " UI_BAD_BOLD("%s"), state);
    if (has_given_up(endpoints))
        return SAY(UI_BAD("not reconnecting"), UI_BAD("재접속하지 않음"));
    if (phone->is_polling && phone->next_poll_in_ns && !phone->is_waiting)
        return PRINT("next poll in %s s", "폴링까지 %s초",
                     frame_context_seconds(frame, (int64_t)phone->next_poll_in_ns));
    if (!phone->connected)
        return SAY("connecting", "연결 중");
    return phone->is_push      ? SAY("waiting for a push", "푸시 대기")
           : phone->is_polling ? SAY("polling", "폴링 중")
                               : SAY("long poll pending", "롱 폴링 응답 대기");
}

/* The last row describes this one phone, and explains the marks if there is room. */
static void draw_footer(struct frame_context *frame, unsigned side, struct canvas *canvas,
                        const struct endpoints *endpoints, int column)
{
    const char *delay = delay_text(frame, &endpoints->snapshot->crowd.phone);
    const char *poll = poll_text(frame, side, endpoints);
    const char *legend =
        SAY(UI_FLOW("●") " shown  " UI_WARN("●") " pending  " UI_BAD("○") " skipped",
            UI_FLOW("●") " 표시됨  " UI_WARN("●") " 대기  " UI_BAD("○") " 건너뜀");
    int row = canvas->rows - 1, room = canvas->columns - column;
    if (canvas->rows <= 4 || frame->exploring) { /* A card shows the delay. */
        ui_text(canvas, row, column, 0, STYLE_MUTED, UI_FIT(room, poll));
    } else {
        if (room >= 47)
            ui_text(canvas, row, column + 29, 0, STYLE_MUTED, UI_FIT(room - 29, poll));
        ui_text(canvas, row, column, 0, STYLE_MUTED, UI_FIT(room >= 47 ? 27 : room, delay));
    }
    if (room >= (frame->exploring ? 56 : 78) && !frame->undecorated)
        ui_right(canvas, row, canvas->columns, STYLE_MUTED, legend);
}

/* Draws the two HTTP messages that open a WebSocket (RFC 6455), and the frames that follow them. */
static void draw_upgrade(struct frame_context *frame, struct canvas *canvas)
{
    const bool is_wide = canvas->columns >= 72;
    const struct {
        const char *label;
        struct ui_wire wire;
    } messages[] = {
        {is_wide ? "GET /taxis/7 HTTP/1.1   Upgrade: websocket" : "GET, Upgrade: websocket",
         {.state = WIRE_IDLE}},
        {is_wide ? "HTTP/1.1 101 Switching Protocols" : "101 Switching Protocols",
         {WIRE_IDLE, .leftward = true}},
        {is_wide ? SAY("one frame per position", "위치마다 프레임 하나") : SAY("frames", "프레임"),
         {WIRE_FLOWING, .leftward = true, .animation_step = frame->animation_tick}}};
    const int count = sizeof messages / sizeof *messages, step = canvas->rows > 2 * count ? 2 : 1;
    const int columns = ui_min(canvas->columns, 72), left = (canvas->columns - columns) / 2;
    ui_text(canvas, 0, left, 0, STYLE_STRONG, SAY("phone", "휴대폰"));
    ui_right(canvas, 0, left + columns, STYLE_STRONG, SAY("server", "서버"));
    for (int row = 1; row <= count * step && row < canvas->rows; row++) {
        ui_text(canvas, row, left + 2, 0, STYLE_LINE, "│");
        ui_text(canvas, row, left + columns - 3, 0, STYLE_LINE, "│");
        if (row % step)
            continue;
        const char *label = frame_context_print(frame, " %s ", messages[row / step - 1].label);
        ui_wire(canvas, row, left + 3, columns - 6, &messages[row / step - 1].wire);
        ui_center(canvas, row, left + 3, columns - 6, STYLE_TEXT, UI_FIT(columns - 8, label));
    }
}

static void draw_taxi(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct endpoints endpoints;
    if (!frame->looks[side]->crowd.is_location || !endpoints_find(frame->looks[side], &endpoints)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    const struct phone_snapshot *phone = &endpoints.snapshot->crowd.phone;
    if (phone->is_push && frame->detail && strcmp(frame->detail, "upgrade") == 0) {
        draw_upgrade(frame, canvas);
        return;
    }
    enum style style = has_given_up(&endpoints)                 ? STYLE_BAD
                       : phone->moves > phone->current_move + 1 ? STYLE_WARN
                                                                : STYLE_FLOW;
    bool hidden = metric_is_hidden(endpoints.snapshot, endpoints.client, "delay_mean") ||
                  metric_is_hidden(endpoints.snapshot, endpoints.client, "updates_seen");
    const struct road roads[] = {
        {phone->moves, 0, phone->moves, UINT64_MAX, TAXI_SHOWN, STYLE_FLOW, true},
        {phone->moves, phone->first_move, phone->current_move, phone->shown_moves_mask,
         hidden                ? TAXI_HIDDEN
         : phone->has_response ? TAXI_SHOWN
                               : TAXI_ABSENT,
         style, false}};
    bool wide = canvas->columns >= 96;
    const char *labels[] = {wide ? SAY("on the server", "서버가 받은 위치") : SAY("server", "서버"),
                            wide ? SAY("on one phone", "휴대폰 화면") : SAY("phone", "휴대폰")};
    int column = wide ? 18 : 7,
        rows = canvas->rows >= 8 && canvas->columns >= LARGE_TAXI_COLUMNS ? 3 : 1;
    int gap = canvas->rows >= 2 * rows + 2;
    for (int i = 0; i < 2; i++) {
        struct rect area = {i * (rows + gap), column, rows, canvas->columns - column};
        ui_text(canvas, area.row + rows / 2, 0, 0, STYLE_STRONG, labels[i]);
        draw_road(frame, canvas, area, &roads[i]);
        ui_regions_add(canvas, (struct rect){area.row, 0, rows, canvas->columns},
                       i ? "phone" : "server", (i ? endpoints.client : endpoints.server)->name);
    }
    if (canvas->rows > 2 * rows && !hidden && !(frame->undecorated && frame->sides > 1))
        draw_footer(frame, side, canvas, &endpoints, wide ? column : 0);
}

/* With one case, a choice is about the share of the updates that the phones show. */
static bool count(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct endpoints endpoints;
    if (frame->current.question->form != QUESTION_CHOICE ||
        !endpoints_find(frame->looks[side], &endpoints))
        return false;
    if (frame->sides > 1)
        return picture_traffic.count(frame, side, tally);
    int64_t seen_count = look_number(endpoints.snapshot, endpoints.client, "updates_seen");
    int64_t total =
        seen_count + look_number(endpoints.snapshot, endpoints.client, "updates_missed");
    *tally = total ? (struct running_count){.known = true,
                                            .number = (100 * seen_count + total / 2) / total,
                                            .label = SAY("% of updates shown", "% (표시된 갱신)")}
                   : running_count_unknown(SAY("no update yet", "아직 갱신 없음"));
    return true;
}

const struct picture picture_taxi = {
    .name = "taxi", .draw = draw_taxi, .count = count, .heights = {.full = 8, .compact = 4}};
