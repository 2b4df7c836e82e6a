/* Finds the component behind a failed goal. See cause.h. */
#include "lab/judge/cause.h"

#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "sim/client/request_facts.h"
#include "sim/ledger/write_totals.h"

const struct words judge_request_labels[FAILURE_REASONS] = {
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

static const struct words judge_loss_labels[LOST_CAUSES] = {
    [LOST_KILL] = {{"data only in memory", "메모리에만 저장"}},
    [LOST_POWER] = {{"data not on disk", "디스크 저장 전 유실"}},
    [LOST_DISK] = {{"disk destroyed", "디스크 파괴"}},
    [LOST_DEMOTED] = {{"discarded writes", "강등 때 쓰기 유실"}},
    [LOST_BEHIND] = {{"replication lag", "복제 지연"}},
    [LOST_RESYNC] = {{"copied an empty master", "빈 마스터를 복제"}},
    [LOST_LENGTH] = {{"queue full", "큐 가득 참"}},
    [LOST_DELIVERY_LIMIT] = {{"delivery limit", "재전달 한도 초과"}},
    [LOST_WORKER] = {{"acked too early", "처리 전에 ack"}}};

static const struct words judge_other_loss = {{"lost writes", "쓰기 유실"}};

static struct failure_cause judge_cause_choose(struct request_facts facts)
{
    if (facts.failure.reason == REASON_NONE)
        return facts.blocker;
    return facts.failure;
}

struct judge_cause judge_cause_find_root(struct world *world)
{
    const struct failure_cause recorded = judge_cause_choose(request_facts_compute(world));
    struct judge_cause cause = {recorded.component,
                                .label = &judge_request_labels[recorded.reason]};
    if (!cause.component)
        return cause;

    struct look *snapshot = xcalloc(1, sizeof *snapshot);
    look_take(snapshot, world, NULL, NULL);
    const struct part *client = NULL;
    for (uint32_t i = 0; !client && i < snapshot->part_count; i++) {
        const struct client_facts *facts = &snapshot->parts[i].facts;
        if (facts->failure.component == cause.component ||
            facts->blocker.component == cause.component)
            client = &snapshot->parts[i];
    }

    const struct root_cause root = root_causes_of_client(snapshot, client, recorded).list[0];
    if (root.component) {
        cause = (struct judge_cause){root.component->id, .impairment = root.impairment};
        if (root.reason != REASON_NONE)
            cause.label = &judge_request_labels[root.reason];
    }
    look_release(snapshot);
    free(snapshot);
    return cause;
}

void judge_cause_sample(struct judge_cause_tally *tally, const struct judge_sum *sum,
                        struct world *world)
{
    struct value value;
    if (judge_sum_counts(sum, world, JUDGE_DATA_METRICS))
        return;

    /* A total that has stopped growing says nothing about the present second. */
    judge_sum_read(sum, world, &value);
    const bool is_stale = tally->has_value && value.number == tally->value;
    tally->has_value = true;
    tally->value = value.number;
    if (is_stale && tally->votes)
        return;

    const struct failure_cause cause = judge_cause_choose(request_facts_compute(world));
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

enum ledger_cause judge_cause_find_loss(struct world *world, uint32_t *component)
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

struct judge_cause judge_cause_describe_loss(struct world *world)
{
    struct judge_cause cause = {.label = &judge_other_loss};
    const enum ledger_cause loss = judge_cause_find_loss(world, &cause.component);
    if (cause.component && judge_loss_labels[loss].in[LANGUAGE_EN])
        cause.label = &judge_loss_labels[loss];
    return cause;
}

struct judge_cause judge_cause_find(const struct judge_cause_tally *tally,
                                    const struct judge_sum *sum, struct world *world)
{
    if (judge_sum_counts(sum, world, JUDGE_DATA_METRICS))
        return judge_cause_describe_loss(world);
    return (struct judge_cause){tally->cause.component,
                                .label = &judge_request_labels[tally->cause.reason]};
}
