/*
 * Implements the Delivery tab, which shows the route of one chat message and which members of its
 * room received it.
 */
#include "lab/app/history/rooms.h"
#include "lab/modes/inspector/tab.h"

enum { MEMBER_COLUMNS = 19, MAX_EARLIER = 5 };

struct delivery {
    const struct room *room;
    const struct room_message *message;
    const struct room_reader *recipients;
    uint64_t late_ns;
};

static const char *delay_text(struct frame_context *frame, const struct delivery *delivery,
                              uint64_t time_ns)
{
    uint64_t delay_ns = time_ns - delivery->message->sent_ns;
    uint64_t unit_ns = delay_ns < 10 * MS_NS  ? MS_NS / 10
                       : delay_ns < SECOND_NS ? MS_NS
                                              : SECOND_NS / 10;
    return frame_context_value(frame, UNIT_DURATION,
                               (int64_t)((delay_ns + unit_ns / 2) / unit_ns * unit_ns));
}

static bool is_on_time(const struct delivery *delivery, uint32_t member)
{
    return room_is_plain(&delivery->recipients[member], delivery->late_ns);
}

static const char *route_text(struct frame_context *frame, const struct delivery *delivery)
{
    const struct room_message *message = delivery->message;
    const char *text =
        PRINT("Route: user %u", "경로: %u번 사용자", delivery->room->seats.first + message->sender);
    if (message->by)
        text = frame_context_print(frame, "%s → " UI_STRONG("%s"), text,
                                   component_label(frame, message->by));
    for (const struct room_hop *hop = message->hops; hop < message->hops + message->hop_count;
         hop++)
        text = frame_context_print(frame, "%s → " UI_STRONG("%s") " (%s)", text,
                                   component_label(frame, hop->to),
                                   delay_text(frame, delivery, hop->time_ns));
    return !message->bus ? text
                         : PRINT(message->subscribers == 1 ? "%s → PUBLISH reached %u subscriber"
                                                           : "%s → PUBLISH reached %u subscribers",
                                 "%s → PUBLISH 수신 구독자 %u개", text, message->subscribers);
}

static const char *storage_text(struct frame_context *frame, const struct room_message *message)
{
    if (!message->has_history)
        return NULL;
    const char *text = !message->is_stored ? SAY("Not stored.", "저장되지 않았습니다.")
                       : message->id
                           ? PRINT("Stored with ID %u.", "ID %u번으로 저장됐습니다.", message->id)
                           : SAY("Stored.", "저장됐습니다.");
    return !message->resends
               ? text
               : PRINT(message->resends == 1 ? "%s Resent once." : "%s Resent %u times.",
                       "%s %u회 재전송했습니다.", text, message->resends);
}

static const char *member_text(struct frame_context *frame, const struct delivery *delivery,
                               uint32_t member)
{
    const struct room_reader *recipient = &delivery->recipients[member];
    enum room_state state = room_state(delivery->message, recipient);
    const char *text =
        state == ROOM_NEVER ? SAY(UI_BAD("× missed"), UI_BAD("× 누락"))
        : recipient->duplicates
            ? PRINT(UI_WARN("■ %u times"), UI_WARN("■ %u번 표시"), recipient->duplicates + 1)
        : recipient->source != HISTORY_LIVE
            ? frame_context_print(frame, UI_FLOW("↓ %s"),
                                  delay_text(frame, delivery, recipient->got_ns))
        : state == ROOM_NOT_YET
            ? SAY(UI_WARN("pending"), UI_WARN("대기 중"))
            : frame_context_print(frame,
                                  is_on_time(delivery, member) ? UI_GOOD("✓ %s") : UI_WARN("✓ %s"),
                                  delay_text(frame, delivery, recipient->got_ns));
    return PRINT("user %-3u %s", "%4u번 %s", delivery->room->seats.first + member, text);
}

/* Draws the members on one server, starting with those who missed the message or received it
 * late. */
static void draw_server(struct frame_context *frame, struct canvas *canvas, struct rect *area,
                        const struct delivery *delivery, uint32_t server, int max_rows)
{
    int total = 0, received = 0, drawn = 0, members_per_row = area->columns / MEMBER_COLUMNS;
    for (uint32_t i = 0; i < delivery->room->seats.count; i++) {
        total += delivery->recipients[i].server == server;
        received += delivery->recipients[i].server == server && delivery->recipients[i].got_ns;
    }
    int rows = ui_min((total + members_per_row - 1) / members_per_row, max_rows - 1);
    int visible_count = total > rows * members_per_row ? rows * members_per_row - 1 : total;
    ui_heading(canvas, live_take_rows(area, 1).row, area->column, area->columns,
               server ? PRINT("Server %s", "서버 %s", component_label(frame, server))
                      : SAY("Not connected", "미접속"),
               styled(frame, received < total ? STYLE_WARN : STYLE_GOOD,
                      PRINT("%d of %d received it", "%d/%d명 수신", received, total)));
    for (int pass = 0; pass < 2; pass++)
        for (uint32_t i = 0; i < delivery->room->seats.count && drawn < visible_count; i++)
            if (delivery->recipients[i].server == server && is_on_time(delivery, i) == pass) {
                ui_text(canvas, area->row + drawn / members_per_row,
                        area->column + drawn % members_per_row * MEMBER_COLUMNS, 0, STYLE_MUTED,
                        member_text(frame, delivery, i));
                drawn++;
            }
    if (rows > 0 && visible_count < total)
        ui_printf(canvas, area->row + rows - 1,
                  area->column + (members_per_row - 1) * MEMBER_COLUMNS, 0, STYLE_MUTED,
                  SAY("and %d more", "외 %d명"), total - visible_count);
    live_take_rows(area, rows + (rows + 1 < max_rows));
}

static void draw_servers(struct frame_context *frame, struct canvas *canvas, struct rect *area,
                         const struct delivery *delivery, int rows)
{
    uint32_t servers[ROOM_SERVERS + 1];
    int count = 0;
    for (uint32_t i = 0; i < delivery->room->seats.count; i++) {
        int at = 0;
        while (at < count && servers[at] != delivery->recipients[i].server)
            at++;
        if (at == count && count <= (int)ROOM_SERVERS)
            servers[count++] = delivery->recipients[i].server;
    }
    int visible_count = count > rows ? rows - 1 : count;
    for (int i = 0; i < visible_count; i++)
        draw_server(frame, canvas, area, delivery, servers[i], ui_max(1, rows / count));
    if (visible_count < count)
        ui_hidden_rows(canvas, live_take_rows(area, 1).row, area->column, 0, count - visible_count,
                       frame->model->language);
}

static const char *earlier_text(struct frame_context *frame, const struct room *room)
{
    const char *text = NULL;
    for (uint32_t i = room_chosen(room), count = 0; i-- > 0 && count++ < MAX_EARLIER;)
        text = join_texts(
            frame, text, ", ",
            frame_context_print(frame, "%u/%u", room_message_at(room, i)->got, room->seats.count));
    text = text ? PRINT("Earlier messages reached %s", "이전 메시지의 수신 인원: %s", text) : NULL;
    return join_texts(frame, text, "\n",
                      SAY("Loss and throughput count one delivery per recipient.",
                          "유실과 처리량은 수신자 1명당 1건으로 집계합니다."));
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *)
{
    const struct room *room = room_of(frame->model);
    const char *room_text =
        PRINT("Room %u of %u.", "%u번 채팅방(전체 %u개).", room->number + 1, room->rooms);
    struct room_told explanations[ROOM_TOLD];
    if (!room->messages || !room->count) {
        draw_caption(
            canvas, &area,
            SAY("Nobody has sent a message in this room yet.", "이 방에는 아직 메시지가 없습니다."),
            room_text);
        return;
    }
    uint32_t at = room_chosen(room);
    struct delivery delivery = {room, room_message_at(room, at),
                                .recipients = room_readers(room, at)};
    delivery.late_ns = room_late_ns(delivery.message, delivery.recipients, room->seats.count);
    room_text = join_texts(frame, room_text, " ", storage_text(frame, delivery.message));
    draw_caption(canvas, &area,
                 PRINT("The message sent at %s s reached %u of %u members.",
                       "%s초에 보낸 메시지를 %u명이 받았습니다(전체 %u명).",
                       frame_context_seconds(frame, (int64_t)delivery.message->sent_ns),
                       delivery.message->got, room->seats.count),
                 join_texts(frame, room_text, " ", route_text(frame, &delivery)));
    draw_footnote(canvas, &area, earlier_text(frame, room));
    const char *causes = NULL;
    uint32_t count = room_tell(room, model_world(frame->model), at, frame->model->language,
                               explanations, canvas->large ? ROOM_TOLD : 3);
    for (uint32_t i = 0; i < count; i++)
        causes = join_texts(frame, causes, "\n", explanations[i].words);
    draw_servers(frame, canvas, &area, &delivery,
                 area.rows - ui_paragraph_rows(area.columns, causes));
    ui_paragraph(canvas, area, 0, STYLE_TEXT, causes);
}

const struct action delivery_keys[] = {
    {"Down",
     ON_LINE,
     {"room", "채팅방"},
     .step = rooms_step,
     .by = 1,
     .second = 'j',
     .shown = "↑↓"},

    {"<-", ON_LINE, {"message", "메시지"}, .call = rooms_message_before, .shown = "←→"},
    {"->", UNLISTED, .call = rooms_message_after},
    {0}};

static bool applies(const struct model *model, const struct part *)
{
    return rooms_exist(model);
}

static void open(struct model *model, const struct part *)
{
    rooms_open(model);
}

const struct tab delivery_tab = {
    {"Delivery", "메시지 전달"}, applies, open, draw, .step = rooms_step};
