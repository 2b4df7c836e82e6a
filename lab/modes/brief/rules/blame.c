/*
 * Finds the component behind a failed requirement when no declared cause names one. It uses only
 * what the simulator records about any system: failed and waiting requests, and lost writes.
 */
#include "lab/modes/brief/rules/internal.h"

#include "sim/client/request_facts.h"
#include "sim/ledger/write_totals.h"

static const struct words blame_request_marks[FAILURE_REASONS] = {
    [REASON_UNAVAILABLE] = {{"was unavailable", "접속 불가"}},
    [REASON_PARTITION] = {{"was unreachable", "네트워크 단절"}},
    [REASON_NO_RESPONSE] = {{"responds late", "응답 지연"}},
    [REASON_CLOSED] = {{"closes connections", "커넥션 끊음"}},
    [REASON_ERROR] = {{"returns errors", "에러 반환"}},
    [REASON_REJECTED] = {{"rejects requests", "요청 거절"}},
    [REASON_BREAKER] = {{"circuit breaker open", "서킷 브레이커 열림"}},
    [REASON_NO_PORTS] = {{"out of ports", "포트 고갈"}},
    [REASON_NO_MASTER] = {{"finds no master", "마스터 연결 없음"}},
    [REASON_NO_BACKEND] = {{"no healthy server", "정상 서버 없음"}},
    [REASON_LOADING] = {{"was loading", "데이터 로딩"}},
    [REASON_READ_ONLY] = {{"read-only", "읽기 전용"}},
    [REASON_NO_REPLICA] = {{"no replica", "레플리카 없음"}},
    [REASON_MAXMEMORY] = {{"at maxmemory", "maxmemory 도달"}},
    [REASON_CANNOT_PERSIST] = {{"cannot write to disk", "디스크 쓰기 실패"}},
    [REASON_CLUSTER_DOWN] = {{"CLUSTERDOWN", "CLUSTERDOWN"}},
    [REASON_THREADS] = {{"all threads busy", "스레드 모두 사용 중"}},
    [REASON_POOL] = {{"pool exhausted", "커넥션 풀 고갈"}},
    [REASON_CONNECTION_LIMIT] = {{"at its connection limit", "커넥션 한도 도달"}},
    [REASON_HEAP] = {{"heap full", "힙 가득 참"}},
    [REASON_NO_BROKER] = {{"no Pub/Sub", "Pub/Sub 없음"}},
    [REASON_UNSUBSCRIBED] = {{"not subscribed", "구독 끊김"}},
    [REASON_HALF_OPEN] = {{"dead subscription", "구독 끊김"}},
    [REASON_OLD_MASTER] = {{"on the old master", "이전 마스터 구독"}}};

static const struct words blame_loss_marks[LOST_CAUSES] = {
    [LOST_KILL] = {{"data only in memory", "메모리에만 저장"}},
    [LOST_POWER] = {{"data not on disk", "디스크 저장 전 유실"}},
    [LOST_DISK] = {{"disk destroyed", "디스크 파괴"}},
    [LOST_DEMOTED] = {{"discarded writes", "강등 때 쓰기 유실"}},
    [LOST_BEHIND] = {{"replication lag", "복제 지연"}},
    [LOST_RESYNC] = {{"copied an empty master", "빈 마스터를 복제"}},
    [LOST_LENGTH] = {{"queue full", "큐 가득 참"}},
    [LOST_WORKER] = {{"acked too early", "처리 전에 ack"}}};

static const struct words blame_other_loss = {{"lost writes", "쓰기 유실"}};
static const struct words blame_unreachable = {{"data unreachable", "데이터 접근 불가"}};
static const struct words blame_sessions = {{"sessions lost", "세션 유실"}};
static const struct words blame_out_of_memory = {{"out of memory", "메모리 부족"}};

static void blame_set(struct brief_blame *blame, const char *component, const struct words *mark)
{
    *blame = (struct brief_blame){.mark = {mark->in[LANGUAGE_EN], mark->in[LANGUAGE_KO]}};
    text_add(&TEXT(blame->component), component);
}

static bool blame_watches(const struct watch *watch, const struct world *world, const char *names)
{
    return watch->count && word_listed(world_metric_row(world, watch->terms[0])->name, names);
}

static bool blame_watches_data(const struct watch *watch, const struct world *world)
{
    return blame_watches(watch, world, "lost acked_lost unreachable unreadable logged_out");
}

void blame_tally_sample(struct blame_tally *tally, const struct watch *watch, struct world *world,
                        const struct brief_finding *finding)
{
    struct value value;
    if (finding->passed || blame_watches_data(watch, world))
        return;

    /* A total that has stopped growing says nothing about the present second. */
    watch_read(watch, world, &value);
    const bool is_stale = tally->has_value && value.number == tally->value;
    tally->has_value = true;
    tally->value = value.number;
    if (is_stale && tally->votes)
        return;

    const struct request_facts facts = request_facts_compute(world);
    struct failure_cause cause = facts.failure;
    if (cause.reason == REASON_NONE)
        cause = facts.blocker;
    if (cause.reason == REASON_NONE || !cause.component)
        return;

    /* This is the Boyer-Moore vote, which finds the cause of most seconds if there is one. */
    if (!tally->votes)
        tally->cause = cause;
    if (cause.reason == tally->cause.reason && cause.component == tally->cause.component)
        tally->votes++;
    else
        tally->votes--;
}

enum ledger_cause blame_find_loss(struct world *world, uint32_t *component)
{
    const struct write_totals writes = write_totals_compute(world);
    const enum ledger_cause cause = write_totals_find_cause(&writes, NULL);
    *component = 0;
    if (cause == LOST_CAUSES)
        return cause;

    /* Writes that survived the master's crash on a replica were lost only in its resync. */
    if (2 * writes.resynced > writes.lost) {
        *component = writes.resynced_on;
        return LOST_RESYNC;
    }
    *component = writes.losses[cause].component;
    return cause;
}

/* The ledger does not follow sessions, or writes that are merely unreachable. */
static void blame_fault(const struct watch *watch, const struct world *world,
                        const struct brief_run *run, struct brief_finding *finding)
{
    const struct words *mark = &blame_unreachable;
    if (blame_watches(watch, world, "logged_out"))
        mark = &blame_sessions;
    if (run->fault[0] && finding->since_ns >= run->fault_ns)
        blame_set(&finding->blame, run->fault_target, mark);
}

static void blame_data(const struct watch *watch, struct world *world, const struct brief_run *run,
                       struct brief_finding *finding)
{
    uint32_t component;
    const enum ledger_cause cause = blame_find_loss(world, &component);
    if (!component) {
        blame_fault(watch, world, run, finding);
        return;
    }

    const struct words *mark = &blame_loss_marks[cause];
    if (!mark->in[LANGUAGE_EN])
        mark = &blame_other_loss;
    blame_set(&finding->blame, component_at(world, component)->name, mark);
}

void blame_memory(const struct brief_run *run, struct brief_blame *blame)
{
    blame_set(blame, run->oom_process, &blame_out_of_memory);
}

void blame_tally_explain(const struct blame_tally *tally, const struct watch *watch,
                         struct world *world, const struct brief_run *run,
                         struct brief_finding *finding)
{
    struct brief_blame *blame = &finding->blame;
    if (blame->component[0])
        return;

    if (run->oom_process[0])
        blame_memory(run, blame);
    else if (finding->deliveries.pool_owner[0])
        blame_set(blame, finding->deliveries.pool_owner, &blame_request_marks[REASON_POOL]);
    else if (blame_watches_data(watch, world))
        blame_data(watch, world, run, finding);
    else if (tally->cause.reason != REASON_NONE)
        blame_set(blame, component_at(world, tally->cause.component)->name,
                  &blame_request_marks[tally->cause.reason]);
}
