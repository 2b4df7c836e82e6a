/*
 * The ledger for people: one write's life, and the table of all.
 */
#include "sim/ledger/ledger_state.h"

static const char *const cause_words[LOST_CAUSES][2] = {
    [LOST_KILL] = {"the process was killed", "프로세스가 죽음"},
    [LOST_POWER] = {"power went before it was on the disk", "디스크에 남기 전에 전원이 나감"},
    [LOST_DISK] = {"the disk is gone", "디스크가 없어짐"},
    [LOST_DAMAGE] = {"a file was damaged", "파일이 손상됨"},
    [LOST_SHUTDOWN] = {"it ended in good order without saving", "저장하지 않고 정상 종료함"},
    [LOST_COMMAND] = {"deleted, or started from other files", "지워졌거나 다른 파일로 시작함"},
    [LOST_EVICTED] = {"dropped because of maxmemory", "maxmemory 때문에 버려짐"},
    [LOST_DEMOTED] = {"taken by the old master, dropped when it was demoted",
                      "옛 마스터가 받은 쓰기. 강등될 때 버려짐"},
    [LOST_BEHIND] = {"the copy that took over did not have it yet",
                     "대신 맡은 사본에 아직 없던 쓰기"},
    [LOST_RESYNC] = {"its master did not have it: dropped at the synchronization",
                     "마스터에 없던 쓰기. 동기화할 때 버려짐"},
    [LOST_SOCKET] = {"the connection broke before it was read", "읽히기 전에 연결이 끊김"},
    [LOST_LENGTH] = {"the queue was full and dropped it", "큐가 가득 차 버려짐"},
    [LOST_TTL] = {"its time in the queue was over", "큐에 머무는 시간이 지나 버려짐"},
    [LOST_UNROUTED] = {"no queue took it, and the broker confirmed it",
                       "받을 큐가 없는데 브로커가 confirm함"},
    [LOST_UNREAD] = {"in the log, not read: it started with appendonly no",
                     "로그에 있지만 appendonly no로 시작해 읽지 않음"},
    [LOST_LETTER] = {"a dead letter, sent on once: the queue for it was away",
                     "죽은 메시지는 한 번만 전달함: 받을 큐가 응답하지 않았음"},
    [LOST_DROPPED] = {"its table was dropped", "DROP TABLE로 테이블과 함께 지워짐"},
    [LOST_RESTORE] = {"the backup that was restored did not have it", "복원한 백업에 없던 쓰기"},
    [LOST_WORKER] = {"acked before it was done, by a worker that died",
                     "끝내기 전에 ack한 워커가 죽음"}};

/* --- one write -------------------------------------------------------------------------------- */

/* The authority never had it: what became of it where it was taken. */
static void left_behind(const struct world *world, uint64_t write, struct ledger_life *life)
{
    const struct ledger_member *from = member_at(world, life->writer);
    const struct ledger_keeper *keeper = member_keeper(world, life->writer);
    struct ledger_fate fate = keeper->fate(world, life->writer, write);
    if (fate.state == WRITE_GONE) {
        life->cause = fate.cause;
        life->lost_at_ns = keeper->gone_ns(world, life->writer, write);
        return;
    }
    life->cause = LOST_BEHIND;
    life->lost_at_ns = from->answers == 0 ? from->down_ns : world->now_ns;
}

/* What its authority says. */
static void life_ask(const struct world *world, uint64_t write, uint32_t authority,
                     struct ledger_life *life)
{
    const struct ledger_keeper *keeper = member_keeper(world, authority);
    struct ledger_fate fate = keeper->fate(world, authority, write);
    uint32_t place = keeper->place(world, authority, write);
    bool replaced = fate.state == WRITE_THERE && keeper->replaced != NULL &&
                    keeper->replaced(world, authority, write);
    life->state = replaced ? WRITE_REPLACED : fate.state;
    life->lost = !fate_is_good(fate);
    life->position = place != 0 ? place : life->position;
    if (fate.state == WRITE_UNKNOWN) {
        left_behind(world, write, life);
    } else if (fate.state == WRITE_GONE) {
        life->cause = fate.cause;
        life->lost_at_ns = keeper->gone_ns(world, authority, write);
    }
}

bool ledger_of(const struct world *world, uint64_t write, struct ledger_life *life)
{
    const struct ledger_record *record = ledger_record(world, write);
    if (record == NULL)
        return false;
    const struct ledger_account *account = account_at(world, RECORD_ACCOUNT(record->bits));
    const struct ledger_client *client =
        vector_at(&world->region, &ledger_root(world)->clients, account->client);
    uint32_t authority = ledger_authority(world, account);
    *life =
        (struct ledger_life){.client = client->client,
                             .service = authority == 0 ? 0 : member_at(world, authority)->component,
                             .position = record->place,
                             .applied = RECORD_TIMES(record->bits),
                             .outcome = (uint16_t)RECORD_OUTCOME(record->bits)};
    if (record->place == 0)
        return true;
    life->writer = member_keeper(world, account->member)->taker(world, record->place);
    life->store = member_at(world, life->writer)->component;
    life_ask(world, write, authority, life);
    return true;
}

/* --- all of a client -------------------------------------------------------------------------- */

struct causes {
    uint64_t lost[LOST_CAUSES];
    uint64_t all;
};

/* Writes of an account that its authority never had: why, it must be asked for each. */
static void causes_behind(const struct world *world, uint32_t account, uint64_t count,
                          struct causes *causes)
{
    struct ledger_life life;
    for (uint64_t write = 1; count != 0 && write <= world->writes_of.count; write++) {
        if (RECORD_ACCOUNT(ledger_record(world, write)->bits) != account)
            continue;
        if (!ledger_of(world, write, &life) || life.outcome != LEDGER_ACKED || life.lost == 0 ||
            life.state != WRITE_UNKNOWN)
            continue;
        causes->lost[life.cause]++;
        count--;
    }
}

static struct causes causes_of(const struct world *world, const struct ledger_client *client)
{
    struct causes causes = {0};
    for (uint32_t i = client->account; i != 0; i = account_at(world, i)->next) {
        const struct ledger_account *account = account_at(world, i);
        const struct ledger_sums sums =
            account_sums(world, account, ledger_authority(world, account));
        uint64_t behind = account->placed - sums.there;
        if (account->served != 0)
            continue;
        causes.all += behind;
        for (unsigned cause = 0; cause < LOST_CAUSES; cause++) {
            causes.lost[cause] += sums.lost[cause];
            behind -= sums.lost[cause];
        }
        causes_behind(world, i, behind, &causes);
    }
    return causes;
}

static void row(struct text *text, enum language language, const char *en, const char *ko,
                uint64_t number)
{
    text_add_count(text, number, language == LANGUAGE_KO ? ko : en);
}

/* Its answered requests behind which a server wrote; false: there are none. */
static bool served_add(struct world *world, struct text *text, enum language language,
                       uint32_t client)
{
    uint64_t requests = 0, lost = ledger_acked_lost(world, client);
    const struct ledger_client *of = ledger_client(world, client);
    for (uint32_t i = of->account; i != 0; i = account_at(world, i)->next)
        requests += account_at(world, i)->served != 0 ? account_at(world, i)->acked : 0;
    if (requests == 0)
        return false;
    lost -= causes_of(world, of).all;
    if (ledger_root(world)->earlier.count != 0) { /* a request may have several */
        row(text, language, "writes of servers for requests answered OK",
            "OK로 응답한 요청에서 서버가 한 쓰기", requests);
        row(text, language, "of them lost", "그중 유실된 쓰기", lost);
        return true;
    }
    row(text, language, "requests answered OK for which a server wrote",
        "서버가 쓰기를 하고 OK로 응답한 요청", requests);
    row(text, language, "of them with a lost write", "그중 쓰기가 유실된 요청", lost);
    return true;
}

static void writes_add(struct world *world, struct text *text, enum language language,
                       uint32_t client)
{
    const struct ledger_client of = *ledger_client(world, client);
    const struct causes causes = causes_of(world, &of);
    row(text, language, "writes sent", "보낸 쓰기", of.writes);
    row(text, language, "acked", "응답을 받은 쓰기", of.acked);
    row(text, language, "refused", "거절된 쓰기", of.refused);
    row(text, language, "timed out: nobody knows", "답을 못 받은 쓰기(적용됐는지 아무도 모름)",
        of.timed_out);
    row(text, language, "in flight", "아직 답을 기다리는 쓰기",
        of.writes - of.acked - of.refused - of.timed_out);
    row(text, language, "acked, then lost", "응답을 받았지만 유실된 쓰기", causes.all);
    for (unsigned i = 0; i < LOST_CAUSES; i++) {
        if (causes.lost[i] == 0)
            continue;
        text_add(text, "  ");
        row(text, language, cause_words[i][0], cause_words[i][1], causes.lost[i]);
    }
    row(text, language, "acked, of a store that can't answer",
        "응답을 받았고 지금은 스토어가 답하지 못하는 쓰기", ledger_unreachable(world, client));
    row(text, language, "never acked, but there", "응답을 못 받았지만 남아 있는 쓰기",
        ledger_unacked_kept(world, client));
    row(text, language, "applied more than once", "재시도로 두 번 적용된 쓰기",
        ledger_duplicated(world, client));
    if (of.work.done == 0)
        return;
    row(text, language, "done by a worker", "워커가 끝낸 메시지", of.work.done);
    row(text, language, "done more than once", "두 번 이상 처리된 메시지", of.work.twice);
    row(text, language, "done after a later one of the same key",
        "같은 키의 나중 메시지보다 늦게 처리된 메시지", of.work.late);
}

bool ledger_reports(const struct world *world, uint32_t client)
{
    return ledger_client(world, client) != NULL;
}

void ledger_report(struct world *world, struct text *text, enum language language)
{
    uint32_t clients = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        if (ledger_client(world, id) == NULL)
            continue;
        text_add(text, component_at(world, id)->name);
        text_add_char(text, '\n');
        if (!served_add(world, text, language, id) || ledger_client(world, id)->writes != 0)
            writes_add(world, text, language, id);
        clients++;
    }
    if (clients == 0)
        text_add(text, language == LANGUAGE_KO ? "아직 쓰기가 없습니다.\n" : "No writes yet.\n");
}
