/* Draws the Packets tab: one request of one connection as a sequence diagram. */
#include <string.h>

#include "lab/app/history/ladders.h"
#include "lab/app/model/variants.h"
#include "lab/modes/inspector/tab.h"
#include "sim/net/tcp/tcp_state.h"

enum { TIME_COLUMNS = 9, STATE_COLUMNS = 12, ARRIVAL_COLUMNS = 16, NOTE_COLUMNS = 21 };

struct diagram {
    struct frame_context *frame;
    const struct ladder_side *side;
    const struct ladder_row *response; /* The row that marks the response's arrival, or NULL. */
    int time_end, left, right;         /* The columns of the times and of the two lifelines. */
    bool has_states, has_cursor;
};

static const char *ms_text(struct frame_context *frame, const struct ladder_scene *scene,
                           uint64_t time_ns)
{
    char text[32];
    ladder_ms(&TEXT(text), scene, time_ns);
    return frame_context_print(frame, "%s", text);
}

static const struct ladder_segment *segment_of(const struct ladder_side *side, uint32_t row)
{
    return ladder_at(&side->record, side->scene.rows[row].segment);
}

static const struct ladder_row *response_of(const struct ladder_scene *scene)
{
    for (uint32_t i = scene->count; i-- > 0;)
        if (!scene->rows[i].number)
            return &scene->rows[i];
    return NULL;
}

/* Returns the host's name, or the component's name if both ends are on one host. */
static const char *end_name(const struct ladder_side *side, bool right)
{
    const struct ladder_scene *scene = &side->scene;
    if (scene->left == scene->right)
        return component_at(side->world, right ? scene->acceptor : scene->opener)->name;
    return component_at(side->world, right ? scene->right : scene->left)->name;
}

/* --- text ------------------------------------------------------------------------------------- */

/* A bare status code between the packet's number and its size would read as one long number. */
static const char *packet_label(struct frame_context *frame, const struct ladder_row *row,
                                const struct ladder_segment *segment)
{
    const size_t status_bytes = strlen("200 ");
    if (segment->http_status == 0 || strlen(row->words) < status_bytes)
        return row->words;
    return frame_context_print(frame, "HTTP %u, %s", segment->http_status,
                               row->words + status_bytes);
}

static const char *headline(struct frame_context *frame, const struct ladder_scene *scene)
{
    const struct ladder_row *response = response_of(scene);
    if (!response)
        return PRINT(scene->packets == 1 ? "This exchange has %u packet and no complete response."
                                         : "This exchange has %u packets and no complete response.",
                     "패킷 %u개가 전송됐고, 완료된 응답은 없습니다.", scene->packets);
    unsigned round_trips = response->trips / 2;
    const char *time = ms_text(frame, scene, scene->answer_ns);
    const char *duration = round_trips ? PRINT(round_trips == 1 ? "%s ms, including %u round trip"
                                                                : "%s ms, including %u round trips",
                                               "%s ms (왕복 %u번 포함)", time, round_trips)
                                       : frame_context_print(frame, "%s ms", time);
    return scene->opens ? PRINT("On a new connection, the response took %s.",
                                "새 커넥션의 응답 시간: %s", duration)
                        : PRINT("On a reused connection, the response took %s.",
                                "재사용 커넥션의 응답 시간: %s", duration);
}

static const char *position_text(struct frame_context *frame, const struct ladder_scene *scene)
{
    if (frame->model->language == LANGUAGE_KO) /* "11/11" would read as a pool's usage. */
        return frame_context_print(frame, "%s번 커넥션의 %s번 요청입니다.",
                                   GROUPED(scene->connection_at), GROUPED(scene->exchange_at));
    return frame_context_print(frame, "Connection %s of %s, request %s of %s.",
                               GROUPED(scene->connection_at), GROUPED(scene->connections),
                               GROUPED(scene->exchange_at), GROUPED(scene->exchanges));
}

/* Adds up the time from each arrival of the client's data until the server sends data. */
static uint64_t server_time_ns(const struct ladder_side *side)
{
    uint64_t total_ns = 0, arrived_ns = 0;
    for (uint32_t i = 0; i < side->scene.count && side->scene.rows[i].number; i++) {
        const struct ladder_segment *segment = segment_of(side, i);
        if (!segment->wire.length)
            continue;
        if (!segment->wire.opener && arrived_ns && segment->wire.time_ns > arrived_ns)
            total_ns += segment->wire.time_ns - arrived_ns;
        arrived_ns =
            segment->wire.opener && segment->fate == WIRE_ARRIVED ? segment->settled_ns : 0;
    }
    return total_ns;
}

static const char *detail(struct frame_context *frame, const struct ladder_side *side)
{
    const char *text = position_text(frame, &side->scene);
    const struct ladder_segment *first = segment_of(side, 0);
    if (side->scene.lost)
        return PRINT(side->scene.lost == 1 ? "%s " UI_BAD_BOLD("%u") " packet was lost."
                                           : "%s " UI_BAD_BOLD("%u") " packets were lost.",
                     "%s 패킷 " UI_BAD_BOLD("%u") "개가 손실됐습니다.", text, side->scene.lost);
    if (first->fate != WIRE_ARRIVED)
        return text;
    uint64_t server_ns = response_of(&side->scene) ? server_time_ns(side) : 0;
    if (server_ns > side->scene.answer_ns / 10)
        return PRINT("%s One way: %s ms. In %s: %s ms.", "%s 편도 지연 %s ms, %s 처리 시간 %s ms.",
                     text, ms_text(frame, &side->scene, first->settled_ns - first->wire.time_ns),
                     component_label(frame, side->scene.acceptor),
                     ms_text(frame, &side->scene, server_ns));
    return PRINT("%s The one-way delay is %s ms.", "%s 편도 지연은 %s ms입니다.", text,
                 ms_text(frame, &side->scene, first->settled_ns - first->wire.time_ns));
}

static const char *footnote(struct frame_context *frame, const struct ladder_side *side)
{
    const struct ladder_scene *scene = &side->scene;
    const struct ladder_totals *totals = &side->totals;
    const char *text = NULL;
    if (totals->known)
        text = PRINT("Total requests: %s, packets: %s, connections: %s",
                     "누적: 요청 %s건, 패킷 %s개, 커넥션 %s개",
                     frame_context_count(frame, totals->acked),
                     frame_context_count(frame, totals->packets),
                     frame_context_count(frame, totals->connects));
    if (text && totals->time_ns)
        text = PRINT("%s, time: %s s", "%s, 총 소요 %s초", text,
                     frame_context_seconds(frame, (int64_t)totals->time_ns));
    if ((scene->left_waits || scene->right_waits) &&
        side->world->now_ns - scene->closed_ns < LADDER_TIME_WAIT_NS)
        text =
            join_texts(frame, text, "\n",
                       PRINT(UI_WARN("%s closed first, so its socket stays in TIME_WAIT for 60 s."),
                             UI_WARN("먼저 닫은 %s의 소켓은 60초간 TIME_WAIT 상태로 남습니다."),
                             end_name(side, !scene->left_waits)));
    return text;
}

/* --- the diagram ------------------------------------------------------------------------------ */

/* A packet in transit ends in a dot, and a lost one in a cross. */
static void draw_arrow(const struct diagram *diagram, struct canvas *canvas, int row, uint32_t at,
                       bool selected)
{
    struct frame_context *frame = diagram->frame;
    const struct ladder_row *scene_row = &diagram->side->scene.rows[at];
    const struct ladder_segment *segment = segment_of(diagram->side, at);
    const struct wire_segment *wire = &segment->wire;
    bool lost = segment->fate != WIRE_LEFT && segment->fate != WIRE_ARRIVED;
    int columns = diagram->right - diagram->left - 1, head = columns - 1;
    uint64_t now_ns = diagram->side->world->now_ns;
    if (segment->fate == WIRE_LEFT && now_ns < wire->arrival_ns)
        head =
            (int)((now_ns - wire->time_ns) * (uint64_t)head / (wire->arrival_ns - wire->time_ns));
    enum style style = lost || wire->flags & WIRE_RST ? STYLE_BAD
                       : wire->length                 ? STYLE_FLOW
                                                      : STYLE_LINE;
    const char *label = frame_context_print(frame, " " UI_YOU("%u") " %s ", scene_row->number,
                                            packet_label(frame, scene_row, segment));
    if (scene_row->again_ns) {
        const char *resent =
            PRINT("%s" UI_WARN("resent at %s ms "), "%s" UI_WARN("%s ms에 재전송 "), label,
                  ms_text(frame, &diagram->side->scene,
                          scene_row->again_ns - diagram->side->scene.start_ns));
        label = ui_width(resent) <= columns - 2 ? resent : label;
    }
    int indent = ui_max(1, (columns - ui_width(label)) / 2);
    if (head >= indent && head < columns - indent) /* The label would cover the dot. */
        head = indent - 1;
    for (int i = 0; i < columns; i++) {
        const char *tip = lost ? "×" : segment->fate == WIRE_LEFT ? "●" : wire->opener ? "▶" : "◀";
        ui_text(canvas, row, diagram->left + 1 + (wire->opener ? i : columns - 1 - i), 0,
                i > head ? STYLE_RAISED : style,
                i == head          ? tip
                : i > head || lost ? "╌"
                                   : "─");
    }
    ui_text_ellipsis(canvas, row, diagram->left + 1 + indent, diagram->right - 1,
                     selected       ? STYLE_YOU | STYLE_BOLD
                     : wire->length ? STYLE_STRONG
                                    : STYLE_TEXT,
                     label);
}

/* Updates both ends' TCP states, and returns in `notes` those that this packet changed. */
static void update_tcp_states(const struct ladder_side *side, uint32_t at, unsigned states[2],
                              const char *notes[2])
{
    const struct ladder_segment *segment = segment_of(side, at);
    for (int right = 0; right < 2; right++) {
        unsigned state = (segment->wire.opener != 0) != right ? segment->wire.from_state
                         : segment->fate == WIRE_ARRIVED
                             ? ladder_arrival_state(&side->scene, &side->record, at)
                             : states[right];
        notes[right] = state != states[right] ? wire_state_name(state) : NULL;
        /* An end that closes as soon as it receives a FIN enters LAST-ACK with its own FIN. */
        if (notes[right] && (segment->wire.opener != 0) == right &&
            segment->wire.flags & WIRE_FIN && state == TCP_LAST_ACK)
            notes[right] = wire_state_name(TCP_CLOSE_WAIT);
        else
            states[right] = state;
    }
}

static void draw_packets(const struct diagram *diagram, struct canvas *canvas, struct rect area)
{
    struct frame_context *frame = diagram->frame;
    const struct ladder_scene *scene = &diagram->side->scene;
    uint32_t cursor = ladders_row(diagram->side);
    int total = 0, selected = 0, index = 0;
    unsigned states[2] = {0, 0};
    for (uint32_t i = 0; i < scene->count; i++) {
        selected = i == cursor ? total : selected;
        total += scene->rows[i].number != 0;
    }
    int pitch = 2 * total - 1 <= area.rows ? 2 : 1;
    int visible = total > area.rows ? area.rows - 1 : total;
    int first = ui_max(0, ui_min(selected - visible / 2, total - visible));
    int top = area.row + (visible * pitch < area.rows && pitch > 1);
    for (int i = 0; i < area.rows - (visible < total); i++) {
        ui_text(canvas, area.row + i, diagram->left, 0, STYLE_LINE, "│");
        ui_text(canvas, area.row + i, diagram->right, 0, STYLE_LINE, "│");
    }
    for (uint32_t i = 0; i < scene->count && index < first + visible; i++) {
        const char *notes[2];
        if (!scene->rows[i].number)
            continue;
        update_tcp_states(diagram->side, i, states, notes);
        int row = top + (index++ - first) * pitch;
        bool is_selected = diagram->has_cursor && i == cursor;
        if (row < top)
            continue;
        ui_text(canvas, row, area.column, 0, STYLE_YOU, is_selected ? "▌" : "");
        ui_right(canvas, row, diagram->time_end, is_selected ? STYLE_YOU | STYLE_BOLD : STYLE_MUTED,
                 ms_text(frame, scene, scene->rows[i].time_ns - scene->start_ns));
        draw_arrow(diagram, canvas, row, i, is_selected);
        if (diagram->response && diagram->response->segment == scene->rows[i].segment)
            notes[0] = UI_FIT(diagram->left - diagram->time_end - 3,
                              PRINT(UI_GOOD("arrives at %s ms"), UI_GOOD("%s ms에 도착"),
                                    ms_text(frame, scene, scene->answer_ns)),
                              PRINT(UI_GOOD("arrives %s ms"), UI_GOOD("%s ms 도착"),
                                    ms_text(frame, scene, scene->answer_ns)),
                              PRINT(UI_GOOD("arrives %s"), UI_GOOD("%s 도착"),
                                    ms_text(frame, scene, scene->answer_ns)));
        if (diagram->has_states) {
            ui_right(canvas, row, diagram->left - 1, STYLE_CODE, notes[0]);
            ui_text(canvas, row, diagram->right + 2, 0, STYLE_CODE, notes[1]);
        }
        if (diagram->has_cursor)
            canvas_spot(canvas, row, area.column, 1, area.columns, spot_row(index - 1 - selected));
    }
    if (visible < total)
        ui_hidden_rows(canvas, area.row + visible, diagram->left + 1, first,
                       total - first - visible, frame->model->language);
}

static void draw_end(const struct diagram *diagram, struct canvas *canvas, struct rect area,
                     bool right)
{
    enum { BOX_COLUMNS = 21 };
    struct frame_context *frame = diagram->frame;
    const struct ladder_side *side = diagram->side;
    const struct component *process =
        component_at(side->world, right ? side->scene.acceptor : side->scene.opener);
    const char *name = end_name(side, right), *state = process->up ? NULL : SAY("DOWN", "다운");
    int lifeline = right ? diagram->right : diagram->left,
        half = (diagram->right - diagram->left) / 2;
    if (area.rows > 1) {
        const char *role = right ? SAY("server", "서버") : SAY("client", "클라이언트");
        ui_box(canvas, (struct rect){area.row, lifeline - BOX_COLUMNS / 2, 3, BOX_COLUMNS},
               &(struct ui_box){name, .state = state, .border = state ? STYLE_BAD : STYLE_TEXT,
                                .lines = {frame_context_print(frame, UI_TEXT("%s") " (%s)",
                                                              process->name, role)},
                                .short_lines = {role}});
        return;
    }
    name = state ? frame_context_print(frame, UI_BAD_BOLD("%s %s"), name, state) : name;
    int start = right ? lifeline + 1 - ui_min(half, ui_width(name)) : lifeline;
    ui_text_ellipsis(canvas, area.row, start, start + half, STYLE_STRONG, name);
}

static void draw_side(struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct ladder_side *side, bool has_cursor)
{
    bool is_wide = area.columns >= 100, has_states = area.columns >= 70;
    struct diagram diagram = {frame,
                              side,
                              response_of(&side->scene),
                              area.column + TIME_COLUMNS,
                              .has_states = has_states,
                              .has_cursor = has_cursor};
    diagram.left = diagram.time_end + (is_wide ? NOTE_COLUMNS : has_states ? ARRIVAL_COLUMNS : 1);
    diagram.right = area.column + ui_min(area.columns, 150) - 1 -
                    (is_wide      ? NOTE_COLUMNS
                     : has_states ? STATE_COLUMNS
                                  : 0);
    draw_footnote(canvas, &area, footnote(frame, side));
    struct rect head = live_take_rows(&area, is_wide ? 3 : 1);
    ui_right(canvas, head.row + is_wide, diagram.time_end, STYLE_MUTED, SAY("sent ms", "송신(ms)"));
    draw_end(&diagram, canvas, head, false);
    draw_end(&diagram, canvas, head, true);
    if (area.rows > 1)
        draw_packets(&diagram, canvas, area);
}

static void draw_card(struct frame_context *frame, struct canvas *canvas, struct rect *area,
                      const struct ladder_side *side)
{
    const struct ladder_row *row = &side->scene.rows[ladders_row(side)];
    const struct ladder_segment *segment = ladder_at(&side->record, row->segment);
    bool from_right = !segment->wire.opener;
    const char *purpose = ladder_purpose(segment, frame->model->language);
    int lines = ui_paragraph_rows(area->columns - (canvas->large ? 8 : 4), purpose);
    struct rect card = live_take_last_rows(area, lines + (canvas->large ? 7 : 2));
    struct rect inside = ui_frame(
        canvas, card, canvas->large ? 3 : 1,
        &(struct ui_frame){
            PRINT("Packet %u: %s", "패킷 %u: %s", row->number, packet_label(frame, row, segment)),
            frame_context_print(frame, "%s → %s", end_name(side, from_right),
                                end_name(side, !from_right)),
            .border = STYLE_YOU});
    live_take_rows(&inside, canvas->large);
    ui_paragraph(canvas, inside, 0, STYLE_TEXT, purpose);
    int line = card.row + card.rows - (canvas->large ? 3 : 1);
    int column = ui_button(canvas, line, inside.column,
                           &(struct ui_button){"Enter", SAY("Open the packet", "패킷 열기"),
                                               .primary = true, .padded = canvas->large});
    if (inspector_can_change(frame->model))
        ui_button(canvas, line, column + 2,
                  &(struct ui_button){"f",
                                      canvas->phone ? SAY("Drop", "드롭")
                                                    : SAY("Drop this packet", "이 패킷 드롭"),
                                      .padded = canvas->large});
}

void packets_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                  const struct part *component)
{
    const struct model *model = frame->model;
    const struct ladders *ladders = ladders_of(model);
    const struct ladder_side *side = ladders->sides ? &ladders->sides[ladders_side(model)] : NULL;
    bool has_packets = side && side->known;
    if (has_packets)
        draw_card(frame, canvas, &area, side);
    if (!side || ladders->count == 1 || model->twins.large || canvas->phone) {
        draw_caption(canvas, &area,
                     has_packets ? headline(frame, &side->scene)
                                 : PRINT("No packets have been captured for %s.",
                                         "%s에서 캡처된 패킷이 아직 없습니다.", component->name),
                     has_packets ? detail(frame, side) : NULL);
        if (has_packets)
            draw_side(frame, canvas, area, side, true);
        return;
    }
    int half = (area.columns - 4) / 2;
    for (uint32_t i = 0; i < LADDER_SIDES; i++) {
        struct rect side_area = {area.row, area.column + (i ? area.columns - half : 0), area.rows,
                                 half};
        side = &ladders->sides[i];
        ui_heading(
            canvas, live_take_rows(&side_area, 1).row, side_area.column, half,
            frame_context_print(frame, "%c  %s", i ? 'B' : 'A',
                                session_variant(model->session, twins_variant(model, i))->name),
            side->known && canvas->large ? position_text(frame, &side->scene) : NULL);
        if (!side->known)
            continue;
        ui_paragraph(canvas, live_take_rows(&side_area, 2), 0, STYLE_TEXT,
                     headline(frame, &side->scene));
        draw_side(frame, canvas, side_area, side, i == ladders_side(model));
    }
}
