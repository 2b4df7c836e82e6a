/* Explains why members of a room missed a message or received it late. */
#include "lab/app/history/rooms.h"
#include "sim/client/room_view.h"

#define MAX_LISTED_USERS    5u /* A larger group of users is shown as a count. */
#define LATE_NS             (20 * MS_NS)
#define LATE_LATENCY_FACTOR 5

enum room_state room_state(const struct room_message *message, const struct room_reader *reader)
{
    if (reader->got_ns)
        return ROOM_GOT;
    bool on_bus = message->passed_on && !message->ended;
    return reader->waits || on_bus ? ROOM_NOT_YET : ROOM_NEVER;
}

uint64_t room_late_ns(const struct room_message *message, const struct room_reader *readers,
                      uint32_t count)
{
    uint64_t first_ns = TIME_NEVER;
    for (uint32_t i = 0; i < count; i++)
        if (readers[i].got_ns && readers[i].got_ns - message->sent_ns < first_ns)
            first_ns = readers[i].got_ns - message->sent_ns;
    if (first_ns == TIME_NEVER)
        return TIME_NEVER;
    uint64_t late_ns = LATE_LATENCY_FACTOR * first_ns;
    return message->sent_ns + (late_ns > LATE_NS ? late_ns : LATE_NS);
}

bool room_is_plain(const struct room_reader *reader, uint64_t late_ns)
{
    return reader->got_ns && reader->got_ns < late_ns && reader->source == HISTORY_LIVE &&
           !reader->duplicates;
}

/* --- Causes ----------------------------------------------------------------------------------- */

static const struct room_server *server_at(const struct room_message *message, uint32_t id)
{
    for (uint32_t i = 0; i < message->server_count; i++)
        if (message->servers[i].id == id)
            return &message->servers[i];
    return NULL;
}

static bool is_paused(const struct world *world, uint32_t id)
{
    return id && component_at(world, id)->paused;
}

enum reason {
    NOT_RECEIVED,
    NO_BUS,
    NOT_SUBSCRIBED,
    LOST_BUS,
    BUS_TIMED_OUT,
    BUS_UNREACHABLE,
    NO_PUBLISH_TARGET,
    CALL_FAILED,
    BUS_DID_NOT_DELIVER,
    UNCONNECTED,
    DROPPED,
    CONNECTION_ENDED,
    PAUSED,
    IN_TRANSIT,
    UNREAD,
    RETRANSMITTED,
    WAS_FROZEN,
    NOT_STORED,
    NOT_PUBLISHED,
    FETCHED,
    RESENT,
    ACKNOWLEDGED,
    DUPLICATED,
    LATE
};

/* %s is a component's name. */
static const char *const reason_texts[][LANGUAGES] = {
    [NOT_RECEIVED] = {"No server read the message.", "어느 서버도 메시지를 읽지 못했습니다."},
    [NO_BUS] = {"Server %s has no message bus to reach the other servers.",
                "%s 서버에 메시지 버스(bus 설정)가 없어 다른 서버로 전달되지 않습니다."},
    [NOT_SUBSCRIBED] = {"%s has no message bus to subscribe to.",
                        "%s 서버에 메시지 버스(bus 설정)가 없어 채널을 구독하지 않습니다."},
    [LOST_BUS] = {"%s was disconnected from the message bus.",
                  "%s 서버와 메시지 버스의 연결이 끊겨 있었습니다."},
    [BUS_TIMED_OUT] = {"%s timed out while publishing the message.",
                       "%s 서버의 발행 요청이 타임아웃됐습니다."},
    [BUS_UNREACHABLE] = {"%s could not connect to the message bus.",
                         "%s 서버가 메시지 버스에 연결하지 못했습니다."},
    [NO_PUBLISH_TARGET] = {"%s only subscribes because calls= is not set.",
                           "%s 서버는 calls= 설정이 없어 구독만 합니다."},
    [CALL_FAILED] = {"A downstream call from %s failed.",
                     "%s 서버의 다운스트림 호출이 실패했습니다."},
    [BUS_DID_NOT_DELIVER] = {"The message bus did not deliver the message to %s.",
                             "메시지 버스가 %s 서버에 메시지를 전달하지 못했습니다."},
    [UNCONNECTED] = {"The client was not connected.", "접속해 있지 않았습니다."},
    [DROPPED] = {"%s dropped the message because its send buffer was full.",
                 "송신 버퍼가 가득 차서 %s 서버가 메시지를 버렸습니다."},
    [CONNECTION_ENDED] = {"The connection closed before the message arrived.",
                          "메시지가 도착하기 전에 연결이 끊겼습니다."},
    [PAUSED] = {"The message is pending because %s is frozen.",
                "%s 프로세스가 멈춰 있어 아직 전달되지 않았습니다."},
    [IN_TRANSIT] = {"The message is still in transit.", "메시지가 아직 전송 중입니다."},
    [UNREAD] = {"The message arrived, but the app has not read it yet.",
                "메시지는 도착했지만 앱이 아직 읽지 않았습니다."},
    [RETRANSMITTED] = {"The message was late because a packet was retransmitted.",
                       "패킷 재전송 때문에 늦게 도착했습니다."},
    [WAS_FROZEN] = {"The message was late because %s was frozen.",
                    "%s 프로세스가 멈춰 있어 늦게 도착했습니다."},
    [NOT_STORED] = {"Server %s did not store the message.",
                    "%s 서버가 메시지를 저장하지 못했습니다."},
    [NOT_PUBLISHED] = {"Server %s stored the message but did not send it on.",
                       "%s 서버가 메시지를 저장만 하고 전달하지 않았습니다."},
    [FETCHED] = {"A catch-up request recovered the message.",
                 "저장된 메시지를 조회해서 복구했습니다."},
    [RESENT] = {"A resend recovered the message.", "재전송으로 복구했습니다."},
    [ACKNOWLEDGED] = {"The sender got the message with its acknowledgment.",
                      "보낸 사용자가 ACK에 담긴 메시지를 받았습니다."},
    [DUPLICATED] = {"The message was shown again, because its copies have no common ID.",
                    "ID로 중복을 가려낼 수 없어 같은 메시지가 다시 표시됐습니다."},
    [LATE] = {"The message was late.", "메시지가 늦게 도착했습니다."},
};

struct cause {
    enum reason reason;
    uint32_t component_id;
};

static struct cause find_undelivered_cause(const struct room_message *message,
                                           const struct room_server *server)
{
    if (!message->by)
        return (struct cause){NOT_RECEIVED, 0};
    if (!message->passed_on)
        return (struct cause){NO_BUS, message->by};
    if (!message->bus && message->failed)
        return (struct cause){message->timed_out ? BUS_TIMED_OUT : BUS_UNREACHABLE,
                              message->failed};
    if (!message->bus && message->is_stored)
        return (struct cause){NOT_PUBLISHED, message->by};
    if (!message->bus)
        return (struct cause){NO_PUBLISH_TARGET, message->by};
    if (server->bus == BUS_HEARS)
        return (struct cause){BUS_DID_NOT_DELIVER, server->id};
    return (struct cause){server->bus != BUS_NONE ? LOST_BUS : NOT_SUBSCRIBED, server->id};
}

/* Finds the cause for a reader that has not received the message yet. */
static struct cause find_pending_cause(const struct world *world, const struct room *room,
                                       const struct room_message *message,
                                       const struct room_reader *reader, uint32_t member)
{
    uint32_t paused = is_paused(world, reader->server) ? reader->server
                      : is_paused(world, message->by)  ? message->by
                                                       : 0;
    for (uint32_t i = 0; i < message->hop_count && !paused; i++)
        paused = is_paused(world, message->hops[i].to) ? message->hops[i].to : 0;
    if (paused)
        return (struct cause){PAUSED, paused};
    bool unread = room_view_has_unread(world, room->client, member);
    return (struct cause){unread ? UNREAD : IN_TRANSIT, 0};
}

static struct cause cause_of(const struct world *world, const struct room *room,
                             const struct room_message *message, const struct room_reader *reader,
                             uint32_t member)
{
    const struct room_server *server = server_at(message, reader->server);
    enum room_state state = room_state(message, reader);
    if (reader->duplicates)
        return (struct cause){DUPLICATED, 0};
    if (reader->source == HISTORY_ACK)
        return (struct cause){ACKNOWLEDGED, 0};
    if (reader->source != HISTORY_LIVE)
        return (struct cause){reader->source == HISTORY_RESEND ? RESENT : FETCHED, 0};
    if (state == ROOM_GOT && message->stood && reader->got_ns >= message->stood_ns)
        return (struct cause){WAS_FROZEN, message->stood};
    if (state == ROOM_GOT)
        return (struct cause){reader->again ? RETRANSMITTED : LATE, 0};
    if (state == ROOM_NOT_YET)
        return find_pending_cause(world, room, message, reader, member);
    if (!server)
        return (struct cause){UNCONNECTED, 0};
    if (message->has_history && message->by && !message->is_stored && !message->bus &&
        !message->got)
        return (struct cause){NOT_STORED, message->by};
    if (message->failed && !message->passed_on && !message->got)
        return (struct cause){CALL_FAILED, message->failed};
    if (reader->dropped)
        return (struct cause){DROPPED, server->id};
    return server->got_ns ? (struct cause){CONNECTION_ENDED, 0}
                          : find_undelivered_cause(message, server);
}

/* --- Sentences -------------------------------------------------------------------------------- */

/* The room's members that share a cause. */
struct cause_group {
    struct cause cause;
    uint32_t count;
    uint64_t members[MAX_LISTED_USERS];
};

static void room_describe_group(struct room_told *explanations, const struct world *world,
                                const struct cause_group *cause_group, enum language language)
{
    struct text text = TEXT(explanations->words);
    if (cause_group->count > MAX_LISTED_USERS) {
        text_printf(&text, tr(language, "%s users: ", "사용자 %s명: "),
                    GROUPED(cause_group->count));
    } else {
        text_add(&text, tr(language, cause_group->count == 1 ? "User " : "Users ", "사용자 "));
        for (uint32_t i = 0; i < cause_group->count; i++)
            text_printf(&text, "%s%" PRIu64, i ? ", " : "", cause_group->members[i]);
        text_add(&text, tr(language, ": ", "번: "));
    }
    text_printf(&text, reason_texts[cause_group->cause.reason][language],
                cause_group->cause.component_id
                    ? component_at(world, cause_group->cause.component_id)->name
                    : "");
}

uint32_t room_tell(const struct room *room, const struct world *world, uint32_t at,
                   enum language language, struct room_told *told, uint32_t limit)
{
    const struct room_message *message = room_message_at(room, at);
    const struct room_reader *readers = room_readers(room, at);
    uint64_t late_ns = room_late_ns(message, readers, room->seats.count);
    struct cause_group groups[ROOM_TOLD];
    uint32_t count = 0;
    for (uint32_t i = 0; i < room->seats.count; i++) {
        if (room_is_plain(&readers[i], late_ns))
            continue;
        const struct cause cause =
            cause_of(world, room, message, &readers[i], room->seats.first + i);
        uint32_t k = 0;
        while (k < count && (groups[k].cause.reason != cause.reason ||
                             groups[k].cause.component_id != cause.component_id))
            k++;
        if (k == ROOM_TOLD || k == limit)
            continue;
        if (k == count)
            groups[count++] = (struct cause_group){.cause = cause};
        if (groups[k].count < MAX_LISTED_USERS)
            groups[k].members[groups[k].count] = room->seats.first + i;
        groups[k].count++;
    }
    for (uint32_t k = 0; k < count; k++)
        room_describe_group(&told[k], world, &groups[k], language);
    return count;
}
