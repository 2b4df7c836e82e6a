/* Defines the short labels under which the sandbox shows watched metrics. */
#include "lab/app/numbers/metric_labels.h"

#include <string.h>

/* A name means the same in every kind that has it, so one label serves them all. */
static const struct {
    const char *name;
    struct words label;
} metric_labels[] = {
    {"acked", {{"successful requests", "성공한 요청"}}},
    {"aof_delayed_fsync", {{"delayed AOF fsyncs", "지연된 AOF fsync"}}},
    {"at_risk", {{"writes at risk", "유실 위험 쓰기"}}},
    {"at_risk_disk", {{"at risk if disk is lost", "디스크 손실 시 유실 위험"}}},
    {"at_risk_power", {{"at risk in a power cut", "정전 시 유실 위험"}}},
    {"at_risk_power_age", {{"seconds of writes at risk", "유실 위험 구간"}}},
    {"availability", {{"success rate overall", "누적 성공률"}}},
    {"backends_up", {{"healthy backends", "정상 백엔드"}}},
    {"bus_down", {{"subscription down", "구독 끊김"}}},
    {"bytes", {{"bytes transferred", "전송량"}}},
    {"calls_failed", {{"failed calls", "실패한 호출"}}},
    {"cluster_slots_fail", {{"failed slots", "장애 슬롯"}}},
    {"cluster_state", {{"cluster up (1 = yes)", "클러스터 정상(1 = 예)"}}},
    {"conflict", {{"write conflicts", "쓰기 충돌"}}},
    {"connections", {{"connections", "커넥션"}}},
    {"connects", {{"connections opened", "연결 횟수"}}},
    {"cost", {{"monthly cost", "월 비용"}}},
    {"cpu", {{"CPU", "CPU"}}},
    {"current_cow_size", {{"copy-on-write memory", "copy-on-write 메모리"}}},
    {"dark", {{"downtime", "중단 시간"}}},
    {"deadlock", {{"deadlocks", "데드락"}}},
    {"deadlocks", {{"deadlocks", "데드락"}}},
    {"delay_mean", {{"mean update delay", "평균 갱신 지연"}}},
    {"deliveries", {{"deliveries", "메시지 전달"}}},
    {"disk_written", {{"written to disk", "디스크 쓰기량"}}},
    {"done_twice", {{"processed twice", "중복 처리"}}},
    {"downtime", {{"downtime", "중단 시간"}}},
    {"duplicate-key", {{"duplicate key errors", "중복 키 에러"}}},
    {"duplicated", {{"duplicates", "중복 처리"}}},
    {"errors", {{"error responses", "에러 응답"}}},
    {"events_without_row", {{"events without a row", "행 없는 이벤트"}}},
    {"failed", {{"failures", "실패"}}},
    {"firing", {{"alerts firing", "발생 중인 알림"}}},
    {"gave_up", {{"users who gave up", "재접속 포기"}}},
    {"gc_share", {{"time in GC pauses", "GC 정지 비율"}}},
    {"heap_live", {{"live heap", "힙 생존 객체"}}},
    {"heap_used", {{"heap used", "힙 사용량"}}},
    {"keys", {{"keys", "키 개수"}}},
    {"lag", {{"consumer lag", "컨슈머 랙"}}},
    {"last_latency_p50", {{"median latency", "지연 시간 p50"}}},
    {"last_latency_p90", {{"latency p90", "지연 시간 p90"}}},
    {"last_latency_p99", {{"latency p99", "지연 시간 p99"}}},
    {"latency_p50", {{"median latency overall", "누적 지연 시간 p50"}}},
    {"latency_p99", {{"latency p99 overall", "누적 지연 시간 p99"}}},
    {"leads", {{"partitions led", "리더 파티션"}}},
    {"lock_overlaps", {{"lock overlaps", "락 중복 획득"}}},
    {"logged_out", {{"lost sessions", "세션 유실"}}},
    {"lost_updates", {{"lost updates", "갱신 유실"}}},
    {"messages_in", {{"messages received", "받은 메시지"}}},
    {"late", {{"late deliveries", "늦은 전달"}}},
    {"overdue", {{"overdue deliveries", "타임아웃 후 미도착"}}},
    {"stranded", {{"stranded users", "고립된 사용자"}}},
    {"offline", {{"offline users", "오프라인 사용자"}}},
    {"offline_max", {{"longest time offline", "최장 오프라인 시간"}}},
    {"missed", {{"missed deliveries", "전달 누락"}}},
    {"odown", {{"agrees master is down", "마스터 다운 합의"}}},
    {"ok", {{"successful runs", "성공한 실행"}}},
    {"oom_kills", {{"OOM kills", "OOM 강제 종료"}}},
    {"out_of_order", {{"out of order", "순서 역전"}}},
    {"pool_active", {{"pool connections in use", "사용 중인 풀 커넥션"}}},
    {"pool_pending", {{"waiting for the pool", "커넥션 풀 대기"}}},
    {"queued", {{"queued requests", "대기 중인 요청"}}},
    {"ram_used", {{"memory used", "메모리 사용량"}}},
    {"not_permitted", {{"rejected by the breaker", "서킷 브레이커가 거절"}}},
    {"ready", {{"messages waiting", "대기 중인 메시지"}}},
    {"redispatched", {{"retried elsewhere", "다른 서버로 재시도"}}},
    {"refused", {{"refused or errors", "거절 또는 에러"}}},
    {"replica_lag", {{"replication lag", "복제 지연"}}},
    {"retries", {{"retries", "재시도"}}},
    {"rows", {{"rows", "행 수"}}},
    {"rows_without_event", {{"rows without an event", "이벤트 없는 행"}}},
    {"sessions", {{"sessions", "세션"}}},
    {"stale", {{"stale reads", "오래된 값 조회"}}},
    {"stale_age", {{"longest staleness", "오래된 값의 최대 경과 시간"}}},
    {"stale_connections", {{"stale connections", "이전 대상에 남은 커넥션"}}},
    {"stale_reads", {{"stale reads", "오래된 값 조회"}}},
    {"state", {{"alert state", "알림 상태"}}},
    {"statements", {{"SQL statements", "SQL 실행"}}},
    {"sum", {{"sum of values", "값의 합계"}}},
    {"tcp_time_wait", {{"TIME_WAIT sockets", "TIME_WAIT 소켓"}}},
    {"threads_busy", {{"busy threads", "사용 중인 스레드"}}},
    {"throughput", {{"throughput", "처리량"}}},
    {"timeout", {{"timeouts", "타임아웃"}}},
    {"unacked", {{"unacknowledged", "ack 대기 메시지"}}},
    {"useless", {{"wasted requests", "헛되이 처리한 요청"}}},
    {"waiting", {{"waiting for a lock", "락 대기"}}},
};

static const char *find_metric_label_text(const char *name, enum language language)
{
    for (size_t i = 0; i < sizeof metric_labels / sizeof *metric_labels; i++)
        if (strcmp(metric_labels[i].name, name) == 0)
            return metric_labels[i].label.in[language];
    return NULL;
}

/* The snapshot has no entry for a route or the like, so its metrics are found by their name. */
static const struct metric *find_rule_metric_by_name(const char *name)
{
    for (unsigned id = KIND_WORLD; id < KIND_COUNT; id++) {
        int index =
            catalog[id] && catalog[id]->role == ROLE_RULES ? metric_find(catalog[id], name) : -1;
        if (index >= 0)
            return &catalog[id]->metrics[index];
    }
    return NULL;
}

bool append_metric_label(struct text *to, const struct look *snapshot,
                         const struct metric_name *metric, enum language language)
{
    bool is_rule = metric->scope == OWNER_COMPONENT && !look_part(snapshot, metric->owner);
    const struct metric *definition =
        is_rule ? find_rule_metric_by_name(metric->name) : metric_name_row(snapshot, metric);
    const char *label = definition ? find_metric_label_text(definition->name, language) : NULL;
    /* A route also counts each outcome that its code names after `return`. */
    bool is_outcome = !definition && is_rule;
    if (!label && !is_outcome)
        return false;
    if (metric->scope == OWNER_COMPONENT)
        TEXT_TEMPLATE(to, "{0}: ", metric->owner);
    if (is_outcome)
        TEXT_TEMPLATE(to, tr(language, "returned {0}", "{0} 반환"), metric->name);
    else
        text_add(to, label);
    if (metric->form == METRIC_PEAK)
        text_add(to, tr(language, " (peak)", "(최대)"));
    else if (metric->form == METRIC_SINCE)
        text_add(to, tr(language, " (since mark)", "(마크 이후)"));
    else if (definition &&
             definition->type == METRIC_COUNTER) /* A total must not be read as a rate. */
        text_add(to, tr(language, " (total)", "(누적)"));
    return true;
}
