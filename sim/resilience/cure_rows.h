/* The rows of the cures that client, server and worker share in their tables. */
#ifndef SIM_RESILIENCE_CURE_ROWS_H
#define SIM_RESILIENCE_CURE_ROWS_H

#include "sim/resilience/cure.h"

#define CURE_YEAR_MS    (365 * 86400 * 1000ull)
#define CURE_YEAR_NS    (CURE_YEAR_MS * MS_NS)
#define CURE_CALLS_MOST 100000
#define CURE_ALL        (100 * PERCENT_ONE)

/* clang-format off */
/* CURE_PARAMETERS rows from the place `first` on. */
#define CURE_PARAMETER_ROWS(first) \
    [(first) + CURE_BREAKER] = {"breaker", UNIT_BOOLEAN, 0, 1, "no", NULL, true, \
        "a circuit breaker around each attempt: after too many failures calls are refused at once", \
        "시도마다 서킷 브레이커를 거칩니다: 실패가 너무 많으면 호출을 보내지 않고 바로 거절합니다"}, \
    {"slidingWindowType", UNIT_CHOICE, 0, 0, "COUNT_BASED", "COUNT_BASED|TIME_BASED", true, \
        "breaker: it looks at the last calls, or at the last seconds", \
        "breaker: 최근 호출 몇 개를 볼지, 최근 몇 초를 볼지"}, \
    {"slidingWindowSize", UNIT_COUNT, 1, CURE_CALLS_MOST, "100", NULL, true, \
        "breaker: so many calls, or seconds", "breaker: 살펴보는 호출 수 또는 초"}, \
    {"minimumNumberOfCalls", UNIT_COUNT, 1, 1000000000, "100", NULL, true, \
        "breaker: it decides nothing with fewer results; at most the size of a counted window", \
        "breaker: 결과가 이보다 적으면 판단하지 않습니다; COUNT_BASED면 윈도 크기를 넘지 않습니다"}, \
    {"failureRateThreshold", UNIT_PERCENT, 1, CURE_ALL, "50%", NULL, true, \
        "breaker: it opens at this share of failures", "breaker: 실패율이 이 값 이상이면 열립니다"}, \
    {"slowCallDurationThreshold", UNIT_MS, 1, CURE_YEAR_MS, "60s", NULL, true, \
        "breaker: a call that takes longer is slow, whatever its answer", \
        "breaker: 이보다 오래 걸린 호출은 결과와 상관없이 느린 호출입니다"}, \
    {"slowCallRateThreshold", UNIT_PERCENT, 1, CURE_ALL, "100%", NULL, true, \
        "breaker: it opens at this share of slow calls", \
        "breaker: 느린 호출의 비율이 이 값 이상이면 열립니다"}, \
    {"waitDurationInOpenState", UNIT_MS, 1, CURE_YEAR_MS, "60s", NULL, true, \
        "breaker: it stays open for so long; then the next call makes it half-open", \
        "breaker: 열려 있는 시간; 그 뒤 첫 호출이 half-open으로 바꿉니다"}, \
    {"permittedNumberOfCallsInHalfOpenState", UNIT_COUNT, 1, CURE_CALLS_MOST, "10", NULL, true, \
        "breaker: calls that pass while it is half-open; their results decide", \
        "breaker: half-open일 때 통과시키는 호출 수; 그 결과로 닫을지 정합니다"}, \
    {"automaticTransitionFromOpenToHalfOpenEnabled", UNIT_BOOLEAN, 0, 1, "no", NULL, true, \
        "breaker: it becomes half-open after its wait without a call, too", \
        "breaker: 대기 시간이 지나면 호출이 없어도 half-open이 됩니다"}, \
    {"rate_limit", UNIT_RATE, RATE_ONE / 3600, 1000000000 * RATE_ONE, "no", "no=0|yes=max", true, \
        "a rate limiter: 80/s is limitForPeriod=80 limitRefreshPeriod=1s timeoutDuration=0", \
        "레이트 리미터: 80/s는 limitForPeriod=80 limitRefreshPeriod=1s timeoutDuration=0입니다"}, \
    {"limitForPeriod", UNIT_COUNT, 1, 1000000000, "50", NULL, true, \
        "when given, a rate limiter lets so many calls pass in each period", \
        "지정하면 레이트 리미터가 주기마다 이만큼의 호출만 통과시킵니다"}, \
    {"limitRefreshPeriod", UNIT_DURATION, 1, CURE_YEAR_NS, "500ns", NULL, true, \
        "rate limiter: its period; the default limits nothing", \
        "레이트 리미터의 주기; 기본값으로는 아무것도 제한하지 못합니다"}, \
    {"timeoutDuration", UNIT_MS, 0, CURE_YEAR_MS, "5s", NULL, true, \
        "rate limiter: how long a call waits for its turn; who is refused waits so long, too", \
        "레이트 리미터에서 차례를 기다리는 시간; 거절될 호출도 이만큼 기다립니다"}, \
    {"bulkhead", UNIT_COUNT, 1, 1000000000, "no", "no=0|yes=max", true, \
        "a bulkhead: 25 is maxConcurrentCalls=25", "벌크헤드: 25는 maxConcurrentCalls=25입니다"}, \
    {"maxConcurrentCalls", UNIT_COUNT, 0, 1000000000, "25", NULL, true, \
        "when given, a bulkhead lets so many calls be under way at once", \
        "지정하면 벌크헤드가 동시에 진행되는 호출을 이만큼으로 제한합니다"}, \
    {"maxWaitDuration", UNIT_MS, 0, CURE_YEAR_MS, "0", NULL, true, \
        "bulkhead: how long a call waits for a place", "벌크헤드에 자리가 나기를 기다리는 시간"}, \
    {"retry_budget", UNIT_PERCENT, 0, 10 * CURE_ALL, "no", "no=max|envoy=2000001|grpc=2000002", true, \
        "20%: so many retries for each call, and 10/s (Finagle); envoy: 20 % of what is under " \
        "way, at least 3; grpc: none while half of 10 tokens are gone", \
        "재시도 예산. 20%: 호출의 20%와 초당 10번 (Finagle); envoy: 진행 중인 호출의 20%, 최소 3개; " \
        "grpc: 토큰 10개 중 절반이 없으면 재시도하지 않습니다"}, \
    {"ignoreExceptions", UNIT_TEXT, 0, 0, "", NULL, true, \
        "errors that are not retried; CallNotPermittedException: an open breaker is not asked again", \
        "재시도하지 않을 예외; CallNotPermittedException이면 열린 브레이커에 다시 묻지 않습니다"}, \
    {"maxAttempts", UNIT_COUNT, 1, 1000000000, "3", NULL, true, \
        "when this or waitDuration is given: attempts with the first one; 3 is retry=2", \
        "이 값이나 waitDuration을 지정하면 첫 시도를 포함해 이만큼 시도합니다; 3은 retry=2입니다"}, \
    {"waitDuration", UNIT_MS, 0, CURE_YEAR_MS, "500ms", NULL, true, \
        "with maxAttempts: the wait before a retry, as retry_delay", \
        "maxAttempts와 함께: 재시도 전에 기다리는 시간 (retry_delay와 같습니다)"}, \
    {"exponentialBackoffMultiplier", UNIT_FACTOR, FACTOR_ONE, 100 * FACTOR_ONE, "1.5", NULL, true, \
        "when given, each retry waits so many times as long as the one before", \
        "지정하면 재시도마다 대기 시간이 이 배수로 늘어납니다"}, \
    {"randomizedWaitFactor", UNIT_FACTOR, 0, FACTOR_ONE, "0.5", NULL, true, \
        "when given, a retry waits up to this share less or more: 0.5 is jitter=50%", \
        "지정하면 대기 시간이 이 비율만큼 짧거나 길어집니다: 0.5는 jitter=50%입니다"}

/* CURE_RETRY_PARAMETERS rows of a server and of a worker; a client has its own. */
#define CURE_RETRY_ROWS(first) \
    [(first) + CURE_RETRY] = {"retry", UNIT_COUNT, 0, 1000000000, "no", "no=0|unlimited=max", true, \
        "how often a call that failed is tried again", "실패한 호출의 재시도 횟수"}, \
    {"retry_delay", UNIT_DURATION, 0, CURE_YEAR_NS, "10ms", NULL, true, \
        "time before the first retry of a call", "호출을 처음 재시도하기 전에 기다리는 시간"}, \
    {"backoff", UNIT_CHOICE, 0, 0, "none", "none|exponential", true, \
        "exponential: each retry waits twice as long as the one before", \
        "exponential이면 재시도마다 두 배씩 오래 기다립니다"}, \
    {"retry_delay_max", UNIT_DURATION, 0, CURE_YEAR_NS, "30s", NULL, true, \
        "the longest that backoff=exponential waits", \
        "backoff=exponential이 기다리는 가장 긴 시간"}, \
    {"jitter", UNIT_PERCENT, 0, CURE_ALL, "none", "none=0|full=max", true, \
        "full: a retry waits any time up to its delay; 30%: up to so much less or more", \
        "full이면 0부터 정해진 시간 사이에서 기다립니다; 30%면 그만큼 짧거나 길게 기다립니다"}

#define CURE_METRICS 8
#define CURE_METRIC_ROWS \
    {"breaker_state", UNIT_CHOICE, METRIC_GAUGE, 0, cure_read_state, \
     "closed, open or half_open; of several circuit breakers the worst", \
     "서킷 브레이커의 상태: closed, open, half_open; 여럿이면 가장 나쁜 것"}, \
    {"breaker_opened", UNIT_COUNT, METRIC_COUNTER, offsetof(struct cures, opened), NULL, \
     "how often a circuit breaker opened", "서킷 브레이커가 열린 횟수"}, \
    {"breaker_open_time", UNIT_DURATION, METRIC_COUNTER, 0, cure_read_open_time, \
     "how long its circuit breakers were open", "서킷 브레이커가 열려 있던 시간"}, \
    {"attempts", UNIT_COUNT, METRIC_COUNTER, offsetof(struct cures, attempts), NULL, \
     "first tries and retries that went out", "실제로 내보낸 첫 시도와 재시도"}, \
    {"not_permitted", UNIT_COUNT, METRIC_COUNTER, offsetof(struct cures, not_permitted), NULL, \
     "attempts that its circuit breaker refused", "서킷 브레이커가 거절한 시도"}, \
    {"rate_limited", UNIT_COUNT, METRIC_COUNTER, offsetof(struct cures, rate_limited), NULL, \
     "attempts that its rate limiter refused", "레이트 리미터가 거절한 시도"}, \
    {"bulkhead_full", UNIT_COUNT, METRIC_COUNTER, offsetof(struct cures, bulkhead_full), NULL, \
     "attempts that its bulkhead refused", "벌크헤드가 거절한 시도"}, \
    {"retries_withheld", UNIT_COUNT, METRIC_COUNTER, offsetof(struct cures, withheld), NULL, \
     "retries that retry_budget did not allow", "retry_budget이 막은 재시도"}
/* clang-format on */

#endif
