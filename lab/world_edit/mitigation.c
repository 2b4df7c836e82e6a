/* The table of mitigations and the plan of each. See mitigation.h. */
#include "lab/world_edit/mitigation.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "lab/world_edit/add_plans.h"
#include "lab/world_edit/calls.h"
#include "lab/world_edit/spring.h"
#include "lab/world_edit/wiring.h"
#include "sim/kubernetes/fleet.h"
#include "sim/machine/machine.h"
#include "sim/server/server.h"

#define DEFAULT_CLIENT_RATE    100 /* Requests per second, if no client has a rate. */
#define DEFAULT_BULKHEAD_CALLS 25  /* Resilience4j's default for concurrent calls. */
#define MITIGATION_RATE_MAX    100000

static const char *const no_caller[LANGUAGES] = {
    "No component sends requests yet. Add a client first.",
    "요청을 보내는 구성 요소가 없습니다. 클라이언트를 먼저 추가하세요."};
static const char *const no_server[LANGUAGES] = {"This option needs a web server. Add one first.",
                                                 "웹 서버를 먼저 추가하세요."};
static const char *const no_retries[LANGUAGES] = {
    "No component in this system retries requests. To turn retries on, select the client and press "
    "e.",
    "재시도하는 구성 요소가 없습니다. 클라이언트를 선택하고 e를 눌러 retry를 설정하세요."};
static const char *const already_applied[LANGUAGES] = {"This option is already applied.",
                                                       "이미 적용되어 있습니다."};

/* --- Estimating capacity ---------------------------------------------------------------------- */

static uint64_t clamp_estimate(uint64_t number, uint64_t min, uint64_t max)
{
    return number < min ? min : number > max ? max : number;
}

/* Rounds down to two significant digits, so 3,847 becomes 3,800. */
static uint64_t round_to_two_digits(uint64_t number)
{
    uint64_t unit = 1;
    while (number / unit >= 100)
        unit *= 10;
    return number ? number / unit * unit : 1;
}

static bool has_rate(const struct world *world, uint32_t id)
{
    return is_kind(world, id, KIND_CLIENT) && !setting_is(world, id, "rate", "max") &&
           !setting_is(world, id, "op", "ws") && !setting_is(world, id, "op", "location");
}

static bool reaches(const struct world *world, uint32_t from, uint32_t id)
{
    for (unsigned i = 0; from && i < CALL_CHAIN_MAX_HOPS; i++, from = first_target_of(world, from))
        if (from == id || refers_to_component(world, from, name_of(world, id)))
            return true;
    return false;
}

uint32_t find_rate_client(const struct world *world, uint32_t id)
{
    if (has_rate(world, id))
        return id;
    for (uint32_t client = 0; id && (client = component_next(world, client, KIND_CLIENT)) != 0;)
        if (has_rate(world, client) && reaches(world, client, id))
            return client;
    return 0;
}

uint64_t client_request_rate(const struct world *world, uint32_t client)
{
    return client ? clamp_estimate(parameter_by_name(world, client, "rate") / RATE_ONE, 1,
                                   MITIGATION_RATE_MAX)
                  : DEFAULT_CLIENT_RATE;
}

static uint64_t count_peers(const struct world *world, uint32_t server)
{
    uint64_t count = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        count += is_peer(world, server, id);
    return count;
}

static uint64_t service_ns(const struct world *world, uint32_t server)
{
    return cpu_time_ns(world, server, parameter_by_name(world, server, "service"));
}

/* These two return the requests per second that one server's cores, and its threads, can
 * sustain. */
static uint64_t cpu_bound_rate(const struct world *world, uint32_t server)
{
    bool uses_event_loop = setting_is(world, server, "model", "eventloop");
    uint64_t cores = parameter_by_name(world, component_at(world, server)->machine, "cores");
    if (uses_event_loop)
        cores = clamp_estimate(server_loop_count(parameter_by_name(world, server, "loops"), cores),
                               1, cores);
    return cores * SECOND_NS / clamp_estimate(service_ns(world, server), 1, UINT64_MAX);
}

static uint64_t thread_bound_rate(const struct world *world, uint32_t server)
{
    uint64_t busy_ns = service_ns(world, server) + parameter_by_name(world, server, "external");
    if (setting_is(world, server, "model", "eventloop") || !busy_ns)
        return UINT64_MAX;
    return clamp_estimate(parameter_by_name(world, server, "maxThreads"), 1, MITIGATION_RATE_MAX) *
           SECOND_NS / busy_ns;
}

/* Estimates a server's capacity to choose an initial value, ignoring the time of its calls.
 * `limit` measures the real capacity. */
static uint64_t capacity_of(const struct world *world, uint32_t server)
{
    uint64_t cores = cpu_bound_rate(world, server), threads = thread_bound_rate(world, server);
    return clamp_estimate(cores < threads ? cores : threads, 1, MITIGATION_RATE_MAX);
}

/* --- Choosing the component ------------------------------------------------------------------- */

static bool is_caller(const struct world *world, uint32_t id)
{
    if (is_kind(world, id, KIND_SERVER) || is_kind(world, id, KIND_WORKER))
        return *setting_text(world, id, "calls") != 0;
    return has_rate(world, id);
}

static bool has_retries(const struct world *world, uint32_t id)
{
    return is_caller(world, id) && parameter_by_name(world, id, "retry") != 0;
}

/* Returns the best caller that `matches`: the chosen component, or else a direct caller of it,
 * an indirect caller, or any other. */
static uint32_t choose_caller(struct plan *plan, uint32_t chosen,
                              bool (*matches)(const struct world *world, uint32_t id))
{
    const struct world *world = plan->world;
    uint32_t found = 0;
    int best = -1;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        if (!matches(world, id) || is_scaled_instance(world, id))
            continue;
        int closeness = !chosen        ? 0
                        : id == chosen ? 3
                        : refers_to_component(world, id, name_of(world, chosen))
                            ? 2
                            : reaches(world, id, chosen);
        found = closeness > best ? id : found;
        best = closeness > best ? closeness : best;
    }
    if (!found)
        plan->refusal = matches == has_retries ? no_retries : no_caller;
    return found;
}

/* Returns the server that handles a caller's requests, even behind a balancer, or 0 if the
 * target is not a server. */
static uint32_t find_target_server(const struct world *world, uint32_t caller)
{
    uint32_t to = component_find(world, setting_text(world, caller, "calls"));
    to = to ? to : first_target_of(world, caller);
    to = is_kind(world, to, KIND_BALANCER) ? first_target_of(world, to) : to;
    return is_kind(world, to, KIND_SERVER) ? to : 0;
}

static uint32_t choose_server(struct plan *plan, uint32_t chosen)
{
    uint32_t server = find_nearest(plan->world, chosen, KIND_SERVER);
    if (!server)
        plan->refusal = no_server;
    return server;
}

/* Applies a setting to the component and to the rest of its tier. `extra_settings`
 * must begin with a space. */
static void plan_setting_for_peers(struct plan *plan, uint32_t component, const char *key,
                                   const char *value, const char *extra_settings)
{
    const struct world *world = plan->world;
    char pair[COMMAND_BYTES / 2] = "";
    pair_append(&TEXT(pair), key, value);
    for (uint32_t id = 0; component && (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->kind == component_at(world, component)->kind &&
            is_same_tier(world, component, id))
            plan_line(plan, "set %s%s%s", name_of(world, id), pair, extra_settings);
    if (component && setting_is(world, component, key, value))
        plan->refusal = already_applied;
}

static void plan_number_for_peers(struct plan *plan, uint32_t component, const char *key,
                                  uint64_t number, const char *unit)
{
    char value[32];
    snprintf(value, sizeof value, "%" PRIu64 "%s", round_to_two_digits(number), unit);
    plan_setting_for_peers(plan, component, key, value, "");
}

/* Returns the name of the balancer in front of a server, adding one if there is none. */
static const char *find_or_add_balancer(struct plan *plan, uint32_t server)
{
    uint32_t balancer = find_balancer_for(plan->world, server);
    if (balancer)
        return name_of(plan->world, balancer);
    add_balancer(plan, server);
    for (uint32_t i = 0; i < plan->name_count; i++)
        if (strcmp(plan->names[i], plan->chosen) == 0)
            return plan->names[i];
    return "";
}

/* --- Caller-side mitigations ------------------------------------------------------------------ */

/* Appends a calls_timeout of 1 s for each HTTP call, or nothing if the caller makes none. */
static void append_http_timeouts(struct text *pairs, const struct world *world, uint32_t caller)
{
    char list[LIST_BYTES] = "";
    struct text timeouts = TEXT(list);
    struct callees calls;
    bool has_http = false;
    callees_read(&calls, world, caller);
    for (unsigned i = 0; i < calls.count; i++) {
        uint32_t callee = component_find(world, calls.entries[i].name);
        if (is_kind(world, callee, KIND_BALANCER))
            callee = first_target_of(world, callee);
        const bool is_http = is_kind(world, callee, KIND_SERVER);
        text_printf(&timeouts, "%s%s", i ? "," : "", is_http ? "1s" : "default");
        has_http |= is_http;
    }
    if (has_http)
        pair_append(pairs, "calls_timeout", list);
}

/* An HTTP call without a timeout never fails while its server hangs, so the breaker would stay
 * closed. */
static void plan_circuit_breaker(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    const uint32_t caller = choose_caller(plan, chosen, is_caller);
    char settings[LIST_BYTES] = "";
    struct text text = TEXT(settings);
    text_add(&text, " waitDurationInOpenState=5s");
    if (caller && setting_is(world, caller, "calls_timeout", "default"))
        append_http_timeouts(&text, world, caller);
    plan_setting_for_peers(plan, caller, "breaker", "yes", settings);
}

static void plan_rate_limiter(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t caller = choose_caller(plan, chosen, is_caller);
    uint32_t server = caller ? find_target_server(world, caller) : 0;
    plan_number_for_peers(
        plan, caller, "rate_limit",
        server ? (capacity_of(world, server) * count_peers(world, server) * 9 + 5) / 10
               : 2 * client_request_rate(world, find_rate_client(world, caller)),
        "/s");
}

static void plan_bulkhead(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t caller = choose_caller(plan, chosen, is_caller);
    uint32_t server = caller ? find_target_server(world, caller) : 0;
    uint64_t calls = DEFAULT_BULKHEAD_CALLS;
    if (is_kind(world, caller, KIND_SERVER)) /* Keep half of its threads free. */
        calls = clamp_estimate(parameter_by_name(world, caller, "maxThreads") / 2, 1,
                               DEFAULT_BULKHEAD_CALLS);
    else if (server) /* Requests in progress plus 50 ms of capacity. */
        calls = count_peers(world, server) *
                (1 + capacity_of(world, server) *
                         (service_ns(world, server) + parameter_by_name(world, server, "external") +
                          50 * MS_NS) /
                         SECOND_NS);
    plan_number_for_peers(plan, caller, "bulkhead", calls, "");
}

static void plan_retry_budget(struct plan *plan, uint32_t chosen)
{
    plan_setting_for_peers(plan, choose_caller(plan, chosen, has_retries), "retry_budget", "grpc",
                           "");
}

static void plan_no_retry(struct plan *plan, uint32_t chosen)
{
    plan_setting_for_peers(plan, choose_caller(plan, chosen, has_retries), "retry", "no", "");
}

/* --- Lettuce --- */

static bool can_follow_failover(const struct world *world, uint32_t id)
{
    return lettuce_failover_edit(world, id) != NULL;
}

/* A server's other calls keep their timeouts. */
static void plan_redis_timeout(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t caller = choose_caller(plan, chosen, uses_lettuce);
    char list[LIST_BYTES] = "";
    struct text timeouts = TEXT(list);
    struct callees calls;
    bool has_redis = false;
    if (!caller)
        return;
    callees_read(&calls, world, caller);
    for (unsigned i = 0; i < calls.count; i++) {
        bool is_redis = is_kind(world, component_find(world, calls.entries[i].name), KIND_STORE);
        text_printf(&timeouts, "%s%s", i ? "," : "",
                    is_redis ? "200ms" : calls.entries[i].values[CALL_TIMEOUT]);
        has_redis |= is_redis;
    }
    const char *key = lettuce_timeout_key(world, caller);
    const bool is_list = has_redis && strcmp(key, "calls_timeout") == 0;
    plan_setting_for_peers(plan, caller, key, is_list ? list : "200ms", "");
}

static void plan_follow_failover(struct plan *plan, uint32_t chosen)
{
    uint32_t caller = choose_caller(plan, chosen, can_follow_failover);
    const struct edit *edit = caller ? lettuce_failover_edit(plan->world, caller) : NULL;
    if (edit)
        plan_setting_for_peers(plan, caller, edit->key, edit->values[1], "");
}

/* --- Server-side mitigations ------------------------------------------------------------------ */

/* Bounds the queue to what the server handles in 100 ms. Threads that only wait for a core also
 * form a queue, so they are reduced too. */
static void plan_bounded_queue(struct plan *plan, uint32_t chosen)
{
    enum { THREADS_PER_CORE = 10 };
    const struct world *world = plan->world;
    uint32_t server = choose_server(plan, chosen);
    char value[32], extra_settings[48] = "";
    if (!server)
        return;
    uint64_t threads =
        THREADS_PER_CORE * parameter_by_name(world, component_at(world, server)->machine, "cores");
    if (has_no_calls(world, server) && !parameter_by_name(world, server, "external") &&
        !setting_is(world, server, "model", "eventloop") &&
        threads < parameter_by_name(world, server, "maxThreads"))
        snprintf(extra_settings, sizeof extra_settings, " maxThreads=%" PRIu64, threads);
    snprintf(value, sizeof value, "%" PRIu64,
             round_to_two_digits((capacity_of(world, server) + 5) / 10));
    plan_setting_for_peers(plan, server, "queue", value, extra_settings);
    if (*extra_settings &&
        plan->refusal == already_applied) /* The queue is short already, but the threads are not. */
        plan->refusal = NULL;
}

/* Sets the queue timeout to a quarter of the client's timeout. */
static void plan_queue_timeout(struct plan *plan, uint32_t chosen)
{
    uint32_t server = choose_server(plan, chosen), client = find_rate_client(plan->world, server);
    uint64_t timeout_ns = client ? parameter_by_name(plan->world, client, "timeout") : 0;
    plan_number_for_peers(plan, server, "queue_timeout",
                          clamp_estimate((timeout_ns ? timeout_ns : SECOND_NS) / 4 / MS_NS, 1, 900),
                          "ms");
}

static void plan_concurrency_limit(struct plan *plan, uint32_t chosen)
{
    plan_setting_for_peers(plan, choose_server(plan, chosen), "concurrency_limit", "gradient2", "");
}

static void plan_limit_req(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t server = choose_server(plan, chosen);
    char value[80];
    if (!server)
        return;
    uint64_t rate =
        round_to_two_digits((capacity_of(world, server) * count_peers(world, server) * 9 + 5) / 10);
    snprintf(value, sizeof value, "rate=%" PRIu64 "r/s burst=%" PRIu64 " nodelay", rate,
             round_to_two_digits(rate / 4));
    if (find_balancer_for(world, server))
        plan_setting_for_peers(plan, find_balancer_for(world, server), "limit_req", value, "");
    else
        plan_set(plan, find_or_add_balancer(plan, server), "limit_req", value);
}

static void plan_health_probes(struct plan *plan, uint32_t chosen)
{
    plan_setting_for_peers(plan, choose_server(plan, chosen), "livenessProbe", "/health",
                           " readinessProbe=/health restart=always");
}

/* --- Scaling and deployment ------------------------------------------------------------------- */

/* A server that mostly waits is saturated while its CPU is idle, so it scales on the request
 * rate instead. */
static void plan_autoscaler(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t server = choose_server(plan, chosen);
    char settings[100] = " averageUtilization=50";
    if (!server)
        return;
    if (thread_bound_rate(world, server) < cpu_bound_rate(world, server))
        snprintf(settings, sizeof settings, " metric=requests averageValue=%" PRIu64 "/s",
                 round_to_two_digits(capacity_of(world, server) / 2));
    find_or_add_balancer(plan, server);
    plan_component_with(plan, "hpa", "scale", "control-1", "target", name_of(world, server),
                        settings);
    plan_choose(plan, name_of(world, server));
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (is_peer(world, server, component_find(world, setting_text(world, id, "target"))))
            plan->refusal = already_applied;
}

static void plan_deploy_with(struct plan *plan, uint32_t server, const char *settings)
{
    find_or_add_balancer(plan, server);
    plan_line(plan, "deploy %s%s", name_of(plan->world, server), settings);
    plan_choose(plan, name_of(plan->world, server));
}

static void plan_rolling_deploy(struct plan *plan, uint32_t chosen)
{
    uint32_t server = choose_server(plan, chosen);
    if (server)
        plan_deploy_with(plan, server, " preStop=5s");
}

static void plan_bad_deploy(struct plan *plan, uint32_t chosen)
{
    uint32_t server = choose_server(plan, chosen);
    char settings[64];
    if (!server)
        return;
    snprintf(
        settings, sizeof settings, " external=%" PRIu64 "ms preStop=5s",
        clamp_estimate(parameter_by_name(plan->world, server, "external") * 3 / MS_NS, 300, 60000));
    plan_deploy_with(plan, server, settings);
}

static void plan_rollback(struct plan *plan, uint32_t chosen)
{
    static const char *const no_deploy[LANGUAGES] = {"Nothing has been deployed yet.",
                                                     "아직 배포한 적이 없습니다."};
    uint32_t server = choose_server(plan, chosen);
    if (!server)
        return;

    const struct fleet *fleet = fleet_containing(plan->world, server);
    if (fleet && fleet->previous.number)
        plan_line(plan, "rollback %s", name_of(plan->world, fleet->first));
    else
        plan->refusal = no_deploy;
}

/* clang-format off */
static const char *const caller[] = {"Caller", "호출 측"}, *const callee[] = {"Server", "서버 측"},
                  *const lettuce[] = {"Lettuce", "Lettuce"}, *const operations[] = {"Operations", "운영"};

const struct mitigation mitigations[] = {
    {plan_redis_timeout, lettuce, true, {"Redis timeout", "Redis 타임아웃"},
     {"Waits 200 ms for Redis instead of 60 s.", "Redis 응답을 60초 대신 200 ms만 기다립니다."},
     {"Trade-off: Redis may still run a command that timed out.", "트레이드오프: 타임아웃된 명령도 Redis에서는 실행될 수 있습니다."}},
    {plan_follow_failover, lettuce, true, {"Follow failovers", "페일오버 감지"},
     {"Finds the new master if the old one is silent.", "마스터가 응답하지 않아도 새 마스터로 전환합니다."},
     {"Trade-off: commands that were sent to the old master still fail.", "트레이드오프: 이전 마스터에 이미 보낸 명령은 실패합니다."}},
    {plan_circuit_breaker, caller, true, {"Circuit breaker", "서킷 브레이커"},
     {"Opens for 5 s when half of outgoing calls fail.", "보낸 요청의 절반이 실패하면 5초 동안 차단합니다."},
     {"Trade-off: every call fails while the breaker is open.", "트레이드오프: 차단된 동안에는 모든 요청이 실패합니다."}},
    {plan_rate_limiter, caller, true, {"Rate limiter", "레이트 리미터"},
     {"Rejects calls above a fixed rate.", "속도 제한을 넘는 요청을 거절합니다."},
     {"Trade-off: you need to know the server's capacity.", "트레이드오프: 서버의 최대 처리량을 알아야 합니다."}},
    {plan_bulkhead, caller, true, {"Bulkhead", "벌크헤드"},
     {"Limits the number of concurrent calls.", "동시 요청 수를 제한합니다."},
     {"Trade-off: calls over the limit fail even in a short burst.", "트레이드오프: 요청이 잠깐만 몰려도 한도 초과분은 실패합니다."}},
    {plan_retry_budget, caller, true, {"Retry budget", "재시도 예산"},
     {"Stops retrying while many calls fail.", "실패가 많으면 재시도를 멈춥니다."},
     {"Trade-off: the server's backlog still needs time to drain.", "트레이드오프: 이미 쌓인 대기열이 줄어들 때까지는 시간이 걸립니다."}},
    {plan_no_retry, caller, true, {"No retries", "재시도 끄기"},
     {"Sends each request only once.", "요청을 한 번만 보냅니다."},
     {"Trade-off: every transient error reaches a user.", "트레이드오프: 일시적인 에러도 사용자에게 그대로 전달됩니다."}},
    {plan_bounded_queue, callee, true, {"Bounded queue", "대기열 길이 제한"},
     {"Sheds load when the queue is full.", "대기열이 차면 요청을 거절합니다."},
     {"Trade-off: a short burst also causes errors.", "트레이드오프: 요청이 잠깐만 몰려도 에러가 납니다."}},
    {plan_queue_timeout, callee, true, {"Queue timeout", "대기 시간 제한"},
     {"Drops requests that have waited too long.", "너무 오래 기다린 요청을 버립니다."},
     {"Trade-off: dropped requests still wait before they fail.", "트레이드오프: 해당 요청은 한참 대기한 뒤에야 실패합니다."}},
    {plan_concurrency_limit, callee, true, {"Concurrency limit", "적응형 동시성 제한"},
     {"Admits fewer requests as latency rises.", "지연 시간이 늘면 동시 요청 한도를 낮춥니다."},
     {"Trade-off: the limit needs time to adapt.", "트레이드오프: 한도가 조정될 때까지 시간이 걸립니다."}},
    {plan_limit_req, callee, true, {"limit_req", "limit_req"},
     {"Returns 503 above the load balancer's limit.", "한도를 넘으면 로드 밸런서가 503을 반환합니다."},
     {"Trade-off: adding servers does not raise the limit.", "트레이드오프: 서버를 늘려도 한도는 그대로입니다."}},
    {plan_health_probes, operations, true, {"Health probes", "헬스 프로브"},
     {"Restarts a server after three failed probes.", "프로브에 3번 실패한 서버를 재시작합니다."},
     {"Trade-off: a server that is merely overloaded is restarted too.", "트레이드오프: 과부하로 느려졌을 뿐인 서버도 재시작합니다."}},
    {plan_autoscaler, operations, true, {"Autoscaler", "오토스케일러"},
     {"Adds instances as load rises.", "부하가 늘면 인스턴스를 늘립니다."},
     {"Trade-off: new instances cost money and start too late for a short spike.", "트레이드오프: 비용이 늘고, 짧은 스파이크에는 제때 대응하지 못합니다."}},
    {plan_rolling_deploy, operations, false, {"Rolling deploy", "롤링 배포"},
     {"Replaces the instances one by one.", "인스턴스를 차례로 교체합니다."},
     {"Trade-off: the rollout needs a spare host.", "트레이드오프: 배포하는 동안 여분의 호스트가 필요합니다."}},
    {plan_bad_deploy, operations, false, {"Bad deploy", "느린 버전 배포"},
     {"Rolls out a version that responds slowly.", "응답이 느린 버전을 배포합니다."},
     {"The rollout does not detect the regression, so you have to roll back.", "배포 과정에서 성능 저하를 감지하지 못하므로 직접 롤백해야 합니다."}},
    {plan_rollback, operations, false, {"Rollback", "롤백"},
     {"Returns to the previous version.", "이전 버전으로 되돌립니다."},
     {"Trade-off: a rollback takes as long as a deploy.", "트레이드오프: 롤백에도 배포만큼 시간이 걸립니다."}},
    {0}};
/* clang-format on */

bool mitigation_is_offered(const struct mitigation *mitigation, const struct world *world)
{
    for (uint32_t id = 0;
         mitigation->group == lettuce && (id = component_next(world, id, KIND_NONE)) != 0;)
        if (mitigation->plan == plan_redis_timeout ? uses_lettuce(world, id)
                                                   : can_follow_failover(world, id))
            return true;
    return mitigation->group != lettuce;
}

void plan_standard_mitigation(struct plan *plan, const struct world *world,
                              const struct mitigation *mitigation, const char *chosen)
{
    plan_begin(plan, world);
    mitigation->plan(plan, find_original(world, component_find(world, chosen)));
}
