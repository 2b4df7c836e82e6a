/*
 * The ledger of deliveries: sums of each client, and what the kernels hold.
 */
#include "sim/net/deliveries.h"

#include "sim/net/tcp/tcp_state.h"

static struct delivery_sums *sums_at(const struct world *world, uint32_t client)
{
    if (client >= world->deliveries.count)
        return NULL;
    return vector_at(&world->region, &world->deliveries, client);
}

static struct delivery_sums *sums_need(struct world *world, uint32_t client)
{
    if (!vector_reach(&world->region, &world->deliveries, client, sizeof(struct delivery_sums)))
        return NULL;
    return sums_at(world, client);
}

struct delivery_sums deliveries_of(const struct world *world, uint32_t client)
{
    const struct delivery_sums *sums = sums_at(world, client);
    return sums == NULL ? (struct delivery_sums){0} : *sums;
}

uint64_t deliveries_missed_all(const struct delivery_sums *sums)
{
    uint64_t all = 0;
    for (unsigned i = 0; i < MISSED_CAUSES; i++)
        all += sums->missed[i];
    return all;
}

uint64_t deliveries_still_missed(const struct delivery_sums *sums)
{
    uint64_t missed = deliveries_missed_all(sums);
    return missed > sums->recovered ? missed - sums->recovered : 0;
}

struct delivery_sums *deliveries_edit(struct world *world, uint32_t client_key)
{
    uint32_t client = ws_client_of(world, client_key);
    return client == 0 ? NULL : sums_need(world, client);
}

void deliveries_sent(struct world *world, uint32_t client, uint64_t expected)
{
    struct delivery_sums *sums = sums_need(world, client);
    if (sums != NULL)
        sums->expected += expected;
}

void deliveries_made(struct world *world, uint32_t client)
{
    struct delivery_sums *sums = sums_need(world, client);
    if (sums != NULL)
        sums->delivered++;
}

void deliveries_missed(struct world *world, uint32_t client_key, enum missed why, uint64_t count)
{
    struct delivery_sums *sums = deliveries_edit(world, client_key);
    if (sums == NULL)
        return;
    sums->missed[why] += count;
    if (world->history != 0 && sums->missed_max < deliveries_missed_all(sums))
        sums->missed_max = deliveries_missed_all(sums);
}

void deliveries_posted(struct world *world, uint32_t client_key, int64_t more)
{
    struct delivery_sums *sums = deliveries_edit(world, client_key);
    if (sums != NULL)
        sums->posted += (uint64_t)more;
}

/* For how many of its room a message in a kernel is. */
static uint64_t stands_for(const struct message *message)
{
    return message->type == WS_TEXT ? message->ws.room.count : message->type == WS_DELIVERY ? 1 : 0;
}

void deliveries_lost(struct world *world, const struct message *message)
{
    uint64_t count = stands_for(message);
    if (count != 0)
        deliveries_missed(world, message->ws.who.client, MISSED_LOST, count);
}

void deliveries_forget(struct world *world, uint32_t client)
{
    struct delivery_sums *sums = sums_at(world, client);
    if (sums != NULL)
        *sums = (struct delivery_sums){0};
}

void deliveries_find(const struct world *world, delivery_found *found, void *user)
{
    for (uint32_t i = 1; i < world->region.slabs[SLAB_CONNECTION].used; i++)
        for (unsigned e = 0; e < 2; e++) {
            const struct tcp_flight *flight = tcp_flight(world, &tcp_at(world, i)->ends[e]);
            for (uint32_t at = flight == NULL ? 0 : flight->first; at != 0;
                 at = tcp_message_at(world, at)->next) {
                const struct message *message = &tcp_message_at(world, at)->message;
                if (stands_for(message) != 0)
                    found(user, world, message);
            }
        }
}

struct found {
    uint64_t count;
    uint32_t client;
};

static void count_one(void *user, const struct world *world, const struct message *message)
{
    struct found *found = user;
    if (ws_client_of(world, message->ws.who.client) == found->client)
        found->count += stands_for(message);
}

uint64_t deliveries_in_kernels(const struct world *world, uint32_t client)
{
    struct found found = {.client = client};
    deliveries_find(world, count_one, &found);
    return found.count;
}

/* --- for people ------------------------------------------------------------------------------ */

static const char *const cause_words[MISSED_CAUSES][2] = {
    [MISSED_AWAY] = {"the recipient was disconnected at send time",
                     "전송 시점에 수신자가 연결되어 있지 않음"},
    [MISSED_DROPPED] = {"dropped because the send buffer was full", "송신 버퍼가 가득 차 폐기"},
    [MISSED_CLOSED] = {"the recipient was disconnected as a slow consumer",
                       "수신자가 느려 서버가 연결을 종료"},
    [MISSED_FAILED] = {"a downstream call failed", "서버의 다운스트림 호출 실패"},
    [MISSED_SERVER] = {"the server process died", "서버 프로세스 종료"},
    [MISSED_LOST] = {"the connection closed during delivery", "전송 중 연결 종료"},
    [MISSED_ELSEWHERE] = {"the message never reached the recipient's server",
                          "수신자의 서버에 전달되지 않음"},
    [MISSED_BUS] = {"publishing to the message bus failed", "메시지 버스에 발행 실패"},
    [MISSED_BEHIND] = {"the bus disconnected the server as a slow subscriber",
                       "수신이 느린 서버를 버스가 차단"},
    [MISSED_RETURNED] = {"the route returned without broadcasting the message",
                         "라우트가 메시지를 브로드캐스트하지 않고 종료"}};

static void client_report(const struct world *world, struct text *text, enum language language,
                          uint32_t client)
{
    const struct delivery_sums sums = deliveries_of(world, client);
    unsigned ko = language == LANGUAGE_KO;
    uint64_t missed = deliveries_still_missed(&sums), delivered = deliveries_completed(&sums);
    text_printf(text, "%s\n", component_at(world, client)->name);
    text_add_count(text, sums.expected,
                   ko ? "전달 대상(메시지 수 x 방 인원)"
                      : "expected deliveries (messages x room size)");
    text_add_count(text, delivered, ko ? "전달 완료" : "delivered");
    text_add_count(text, sums.expected - delivered - missed, ko ? "전송 중" : "in flight");
    text_add_count(text, missed, ko ? "전달 실패" : "missed");
    if (world->history != 0)
        text_add_count(text, sums.recovered, ko ? "복구됨(전달 완료에 포함)" : "recovered");
    if (sums.recovered != 0) /* The causes add up to this line. */
        text_add_count(text, deliveries_missed_all(&sums),
                       ko ? "첫 전송에서 실패" : "failed on the first attempt");
    for (unsigned i = 0; i < MISSED_CAUSES; i++) {
        if (sums.missed[i] == 0)
            continue;
        text_add(text, "  ");
        text_add_count(text, sums.missed[i], cause_words[i][ko]);
    }
}

void deliveries_report(const struct world *world, struct text *text, enum language language)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (deliveries_of(world, id).expected != 0)
            client_report(world, text, language, id);
}
