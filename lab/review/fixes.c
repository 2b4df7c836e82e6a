/* Which lines are responsible for a finding, and which changes are worth a trial. */
#include "lab/base/words/words.h"
#include "lab/review/search.h"
#include "sim/redis/store.h"
#include "sim/server/http/calls.h"
#include "sim/server/server.h"

/* A finding whose fixes are being planned. */
struct planner {
    struct review *review;
    struct review_finding *finding;
    const struct world *world;
    uint32_t id; /* The component that it is about. */
    const struct finding_origin *origin;
};

static void cite(const struct planner *planner, uint32_t id, const char *key, const char *target)
{
    finding_cite(planner->finding, review_fact(planner->review, id, key, target));
}

static void fix_try(const struct planner *planner, const char *change, const char *commands)
{
    struct review_finding *finding = planner->finding;
    if (finding->fix_count == REVIEW_FIXES_MAX || !commands[0] ||
        strlen(commands) + 1 >= sizeof finding->fixes->commands)
        return;
    struct review_fix *fix = &finding->fixes[finding->fix_count++];
    text_add(&TEXT(fix->change), change);
    text_add(&TEXT(fix->commands), commands);
    trial_add(planner->review, TRIAL_FAULT, commands, &planner->origin->trial->part)->fix = fix;
}

static void fix_set(const struct planner *planner, const char *change, const char *settings)
{
    char commands[512];
    snprintf(commands, sizeof commands, "set %s %s\n", review_name(planner->review, planner->id),
             settings);
    fix_try(planner, change, commands);
}

/* --- lost writes --- */

/* With --appendonly yes and no AOF yet, Redis ignores dump.rdb and starts empty.  The advice must
 * therefore build the AOF before it adds that option. */
static void aof_plan(const struct planner *planner, bool is_ephemeral)
{
    struct review *review = planner->review;
    const bool has_aof = parameter_get(planner->world, planner->id, STORE_APPENDONLY) != 0;
    char change[REVIEW_TEXT_BYTES], settings[128];
    cite(planner, planner->id, "appendonly", NULL);
    for (int is_always = has_aof; is_always <= 1; is_always++) {
        struct text text = TEXT_CLEARED(change);
        if (is_ephemeral)
            text_add(&text, TR("A persistent volume, then ", "퍼시스턴트 볼륨 추가 후 "));
        if (has_aof)
            text_add(&text, "redis-server --appendfsync always");
        else
            text_printf(&text,
                        TR("CONFIG SET appendonly yes, wait for the AOF rewrite, and only then add "
                           "--appendonly yes%s",
                           "CONFIG SET appendonly yes 실행, AOF 재작성이 끝난 뒤에만 "
                           "--appendonly yes%s 추가"),
                        is_always ? " --appendfsync always" : "");
        snprintf(settings, sizeof settings, "%sappendonly=yes%s",
                 is_ephemeral ? "storage=disk " : "", is_always ? " appendfsync=always" : "");
        fix_set(planner, change, settings);
    }
}

static void loss_plan(const struct planner *planner)
{
    static const struct {
        enum kind_id kinds[2];
        const char *keys, *change, *settings;
    } durable[] = {{{KIND_MYSQL, KIND_MARIADB},
                    "innodb_flush_log_at_trx_commit sync_binlog",
                    "innodb_flush_log_at_trx_commit=1, sync_binlog=1",
                    "innodb_flush_log_at_trx_commit=1 sync_binlog=1"},
                   {{KIND_POSTGRES},
                    "fsync synchronous_commit",
                    "fsync=on, synchronous_commit=on",
                    "fsync=on synchronous_commit=on"}};
    struct review *review = planner->review;
    enum kind_id kind = component_at(planner->world, planner->id)->kind;
    bool is_ephemeral = review_fact(review, planner->id, "storage", NULL) != NULL;
    char key[64], change[REVIEW_TEXT_BYTES], settings[128];
    cite(planner, planner->id, "storage", NULL);
    if (is_ephemeral)
        fix_set(planner,
                TR("Keep its data on a persistent volume", "데이터를 퍼시스턴트 볼륨에 저장"),
                "storage=disk");
    if (kind == KIND_STORE)
        aof_plan(planner, is_ephemeral);
    for (size_t i = 0; i < sizeof durable / sizeof *durable; i++) {
        if (kind != durable[i].kinds[0] && kind != durable[i].kinds[1])
            continue;
        bool is_weak = false;
        for (const char *keys = durable[i].keys; text_list_next(&keys, key, sizeof key);) {
            cite(planner, planner->id, key, NULL);
            is_weak = is_weak || review_fact(review, planner->id, key, NULL);
        }
        snprintf(change, sizeof change, "%s%s",
                 is_ephemeral ? TR("A persistent volume and ", "퍼시스턴트 볼륨과 ") : "",
                 durable[i].change);
        snprintf(settings, sizeof settings, "%s%s", is_ephemeral ? "storage=disk " : "",
                 durable[i].settings);
        if (is_weak)
            fix_set(planner, change, settings);
    }
    cite(planner, planner->id, FACT_COMPONENT, NULL);
    for (uint32_t id = 0; (id = component_next(planner->world, id, KIND_SERVER)) != 0;)
        cite(planner, id, FACT_CALL, review_name(review, planner->id));
    if (kind == KIND_KAFKA)
        text_add(&TEXT(planner->finding->remark),
                 TR("Kafka does not fsync each record, so even acks=all is durable only with "
                    "brokers on other hosts.",
                    "Kafka는 레코드마다 fsync하지 않으므로 acks=all이어도 다른 호스트에 브로커가 "
                    "있어야 유실을 막을 수 있습니다."));
    else if (kind == KIND_RABBITMQ)
        text_add(&TEXT(planner->finding->remark),
                 TR("This assumes that the app does not wait for publisher confirms. Waiting for "
                    "confirms requires a code change.",
                    "앱이 publisher confirm을 기다리지 않는다고 가정한 결과입니다. confirm을 "
                    "기다리려면 코드를 바꿔야 합니다."));
}

/* --- a backend that fails --- */

/* The name under which a caller knows the component: its own, or that of its Service. */
static const char *address_of(const struct planner *planner, uint32_t caller)
{
    for (uint32_t id = 0; (id = component_next(planner->world, id, KIND_BALANCER)) != 0;)
        if (review_fact(planner->review, caller, FACT_CALL, review_name(planner->review, id)) &&
            review_calls(planner->review, id, planner->id))
            return review_name(planner->review, id);
    return review_name(planner->review, planner->id);
}

/* Adds the settings that give the calls to the component this timeout and leave the others alone.
 */
static void timeout_add(const struct planner *planner, uint32_t caller, uint64_t timeout_ns,
                        struct text *to)
{
    const struct world *world = planner->world;
    const char *calls = parameter_text(world, caller, SERVER_CALLS), *list = calls,
               *address = address_of(planner, caller);
    uint64_t current = parameter_get(world, caller, SERVER_CALLS_TIMEOUT), item;
    char name[NAME_BYTES];
    unsigned count = 0;
    if (word_listed(address, parameter_text(world, caller, SERVER_CACHE))) {
        text_add(to, " cache_timeout=");
        value_add_exact(to, timeout_ns, UNIT_DURATION, NULL);
        if (!word_listed(address, calls))
            return;
    }
    while (parameter_is_list(current) && text_list_next(&list, name, sizeof name))
        count++;
    text_add(to, " calls_timeout=");
    if (count == 0)
        value_add_exact(to, timeout_ns, UNIT_DURATION, NULL);
    for (unsigned i = 0; i < count && text_list_next(&calls, name, sizeof name) &&
                         parameter_item(world, current, i, count, &item);
         i++) {
        text_add(to, i > 0 ? "," : "");
        value_add_exact(to, strcmp(name, address) == 0 ? timeout_ns : item, UNIT_DURATION, NULL);
    }
}

/* What a fix changes in each caller. */
struct caller_change {
    uint64_t timeout_ns;  /* With 0, the timeout stays as it is. */
    const char *optional; /* The address whose calls become optional, or NULL. */
    const char *settings; /* Any further settings, or NULL. */
};

/* Tries a change in every server that calls the component. */
static void callers_try(const struct planner *planner, const char *label,
                        struct caller_change change)
{
    char commands[sizeof planner->finding->fixes->commands];
    struct text text = TEXT_CLEARED(commands);
    for (uint32_t id = 0; (id = component_next(planner->world, id, KIND_SERVER)) != 0;) {
        if (!review_fact(planner->review, id, FACT_APP, NULL) ||
            !review_calls(planner->review, id, planner->id))
            continue;
        /* A server that keeps only its cache or its sessions there has no call to make optional. */
        if (change.optional &&
            !word_listed(address_of(planner, id), parameter_text(planner->world, id, SERVER_CALLS)))
            continue;
        text_printf(&text, "set %s", review_name(planner->review, id));
        if (change.timeout_ns != 0)
            timeout_add(planner, id, change.timeout_ns, &text);
        if (change.optional)
            text_printf(&text, " calls_optional=%s", change.optional);
        if (change.settings)
            text_printf(&text, " %s", change.settings);
        text_add(&text, "\n");
    }
    fix_try(planner, label, commands);
}

static void database_plan(const struct planner *planner, uint32_t caller)
{
    struct review *review = planner->review;
    cite(planner, caller, "connectionTimeout", NULL);
    cite(planner, caller, "socketTimeout", NULL);
    if (!review_fact(review, caller, FACT_SPRING, NULL) ||
        review_fact(review, caller, FACT_OTHER_POOL, NULL)) {
        callers_try(planner,
                    TR("Timeouts of 250 ms for the pool and the driver",
                       "커넥션 풀과 드라이버의 타임아웃 250 ms"),
                    (struct caller_change){.settings = "connectionTimeout=250 socketTimeout=250"});
        return;
    }
    const struct fact *call =
        review_fact(review, caller, FACT_CALL, review_name(review, planner->id));
    const struct fact *own = review_fact(
        review, caller, FACT_POOL_PREFIX,
        review_fact(review, planner->id, FACT_READ_REPLICA, NULL) ? "replica" : "primary");
    const char *prefix = own ? own->text : "spring.datasource.hikari";
    char change[REVIEW_TEXT_BYTES];
    if (call && !review_fact(review, caller, "connectionTimeout", NULL))
        finding_cite(planner->finding,
                     &(struct fact){
                         .file = call->file,
                         .line = call->line,
                         .text = TR("this pool has no connection-timeout (the default is 30 s)",
                                    "이 커넥션 풀에 connection-timeout 설정 없음(기본값은 30초)")});
    snprintf(change, sizeof change, "%s.connection-timeout: 500", prefix);
    callers_try(planner, change, (struct caller_change){.settings = "connectionTimeout=500"});
    callers_try(planner,
                TR("connection-timeout: 250, and a socketTimeout of 1 s in the JDBC URL",
                   "connection-timeout: 250, JDBC URL에 socketTimeout 1초"),
                (struct caller_change){.settings = "connectionTimeout=250 socketTimeout=1000"});
}

static void remote_plan(const struct planner *planner, uint32_t caller)
{
    struct review *review = planner->review;
    const char *address = address_of(planner, caller);
    const struct fact *key = review_fact(review, caller, FACT_TIMEOUT_KEY, address);
    bool is_store = component_at(planner->world, planner->id)->kind == KIND_STORE;
    unsigned timeout_ms = is_store ? 200 : 500;
    char timeout[128], change[REVIEW_TEXT_BYTES];
    cite(planner, caller, FACT_TIMEOUT, address);
    cite(planner, caller, FACT_CACHE_ERRORS, address);
    if (key)
        snprintf(timeout, sizeof timeout, "%s: %u%s", key->text, timeout_ms,
                 key->number ? "" : "ms");
    else
        snprintf(timeout, sizeof timeout, TR("A read timeout of %u ms", "읽기 타임아웃 %u ms"),
                 timeout_ms);
    /* Redisson's retries would turn a timeout of 200 ms into about 6 s. */
    bool resends = is_store && parameter_get(planner->world, caller, SERVER_RETRY_ATTEMPTS) != 0;
    struct caller_change fail_fast = {.timeout_ns = timeout_ms * MS_NS,
                                      .settings = resends ? "retryAttempts=0" : NULL};
    if (resends) {
        cite(planner, caller, FACT_REDISSON_RETRIES, NULL);
        size_t used = strlen(timeout);
        snprintf(timeout + used, sizeof timeout - used, ", Redisson retryAttempts: 0");
    }
    callers_try(planner, timeout, fail_fast);
    if (review_fact(review, caller, FACT_CACHE_ERRORS, address)) {
        const char *handler = TR("a CacheErrorHandler that treats errors as cache misses",
                                 "오류를 캐시 미스로 처리하는 CacheErrorHandler");
        snprintf(change, sizeof change, TR("Only %s", "%s만 추가"), handler);
        callers_try(planner, change, (struct caller_change){.optional = address});
        snprintf(change, sizeof change, TR("%s, and %s", "%s, 그리고 %s"), timeout, handler);
        fail_fast.optional = address;
        callers_try(planner, change, fail_fast);
    } else {
        snprintf(change, sizeof change, TR("%s, and a circuit breaker", "%s, 그리고 서킷 브레이커"),
                 timeout);
        fail_fast.settings = resends ? "retryAttempts=0 breaker=yes" : "breaker=yes";
        callers_try(planner, change, fail_fast);
    }
}

/* By default, Lettuce keeps using a master that has fallen silent, even after a failover. */
static void failover_plan(const struct planner *planner, uint32_t caller)
{
    struct review *review = planner->review;
    const struct fact *key =
        review_fact(review, caller, FACT_FAILOVER_KEY, address_of(planner, caller));
    if (!key)
        return;
    const struct fact *timeout_key = review_fact(review, caller, FACT_TIMEOUT_KEY, key->target);
    struct caller_change follow = {.timeout_ns = 200 * MS_NS,
                                   .settings = key->number ? "cluster.refresh.period=5s"
                                                           : "lettuce.read-from=upstream"};
    char change[REVIEW_TEXT_BYTES];
    snprintf(change, sizeof change, TR("%s: 200ms, and %s", "%s: 200ms, 그리고 %s"),
             timeout_key ? timeout_key->text : "commandTimeout", key->text);
    callers_try(planner, change, follow);
}

/* --- an instance that fails --- */

static void instance_plan(const struct planner *planner)
{
    struct review *review = planner->review;
    const struct fact *replicas = review_fact(review, planner->id, FACT_REPLICAS, NULL);
    const char *probe = "readinessProbe=/health readiness_periodSeconds=2";
    char commands[256];
    if (replicas && component_at(planner->world, planner->id)->kind == KIND_SERVER) {
        bool is_single = replicas->number == 1;
        finding_cite(planner->finding, replicas);
        snprintf(commands, sizeof commands, "replicas=2 %s", probe);
        fix_set(planner,
                is_single ? TR("replicas: 2, and a readinessProbe with periodSeconds: 2",
                               "replicas: 2, 그리고 periodSeconds: 2인 readinessProbe")
                          : TR("A readinessProbe with periodSeconds: 2",
                               "periodSeconds: 2인 readinessProbe"),
                is_single ? commands : probe);
    }
    for (uint32_t id = 0; (id = component_next(planner->world, id, KIND_BALANCER)) != 0;) {
        if (!review_fact(review, id, "timeout_server", NULL) ||
            !review_calls(review, id, planner->id))
            continue;
        cite(planner, id, "timeout_server", NULL);
        snprintf(commands, sizeof commands, "set %s timeout_server=1s timeout_connect=1s\n",
                 review_name(review, id));
        if (planner->finding->counts.failed * 10 <
            planner->finding->counts.requests * 9) /* Another backend is left. */
            fix_try(planner, "proxy_read_timeout 1s; proxy_connect_timeout 1s;", commands);
    }
}

/* Tries one setting in every component that has this fact and fails or restarts in the trial. */
static void supervisor_plan(const struct planner *planner, const char *key, const char *change,
                            const char *settings)
{
    char commands[sizeof planner->finding->fixes->commands];
    struct text text = TEXT_CLEARED(commands);
    for (uint32_t id = 0; (id = component_next_in(planner->world, id, ROLE_SERVICE)) != 0;) {
        bool is_hit =
            planner->origin->harm == HARM_RESTARTS
                ? review_calls(planner->review, id, planner->id)
                : id == planner->id || component_at(planner->world, id)->machine == planner->id;
        if (!is_hit || !review_fact(planner->review, id, key, NULL))
            continue;
        cite(planner, id, key, NULL);
        text_printf(&text, "set %s %s\n", review_name(planner->review, id), settings);
    }
    fix_try(planner, change, commands);
}

void fixes_plan(struct review *review, uint32_t index)
{
    const struct finding_origin *origin = &review->search->origins[index];
    const struct planner planner = {review, &review->findings[index], review->search->world,
                                    origin->component, origin};
    uint32_t caller = 0;
    while ((caller = component_next(planner.world, caller, KIND_SERVER)) != 0 &&
           !review_calls(review, caller, planner.id))
        continue;
    if (origin->trial->saturated && review_calls(review, origin->trial->saturated, planner.id))
        caller = origin->trial->saturated;
    if (origin->harm == HARM_LOSS)
        loss_plan(&planner);
    else if (origin->harm == HARM_STAYS_DOWN)
        supervisor_plan(&planner, "restart", "restart: unless-stopped", "restart=unless-stopped");
    else if (origin->harm == HARM_RESTARTS)
        supervisor_plan(&planner, "livenessProbe", "livenessProbe: /actuator/health/liveness",
                        "livenessProbe=/actuator/health/liveness");
    else if (origin->harm == HARM_SPREADS && caller && review_is_sql(planner.world, planner.id))
        database_plan(&planner, caller);
    else if (caller && !review_is_sql(planner.world, planner.id) &&
             (origin->harm == HARM_SPREADS ||
              review_fact(review, caller, FACT_CACHE_ERRORS, review_name(review, planner.id))))
        remote_plan(&planner, caller);
    else
        instance_plan(&planner);
    /* A probe also fails when no thread is free to answer it. */
    if (origin->harm == HARM_RESTARTS && caller)
        (review_is_sql(planner.world, planner.id) ? database_plan : remote_plan)(&planner, caller);
    if (caller && (origin->harm == HARM_SPREADS || origin->harm == HARM_FAILURES))
        failover_plan(&planner, caller);
    if (origin->harm == HARM_SPREADS)
        cite(&planner, origin->trial->saturated, "maxThreads", NULL);
    if (caller && origin->harm != HARM_LOSS)
        cite(&planner, caller, FACT_CALL, address_of(&planner, caller));
    if (planner.finding->evidence_count == 0)
        cite(&planner, planner.id, FACT_COMPONENT, NULL);
}

/* --- outcomes --- */

/* The count that a fix has to reduce. */
static uint64_t harm_count(enum harm harm, const struct review_counts *counts)
{
    const uint64_t by_harm[] = {[HARM_SPREADS] = counts->unrelated_failed,
                                [HARM_RESTARTS] = counts->restarts,
                                [HARM_LOSS] = counts->writes_lost,
                                [HARM_STAYS_DOWN] = counts->stays_down,
                                [HARM_FAILURES] = counts->failed};
    return by_harm[harm];
}

/* More requests finish within a trial when they fail fast, so only shares are comparable. */
static void share_add(struct text *to, uint64_t failed, uint64_t all)
{
    unsigned percent = all ? (unsigned)((200 * failed + all) / (2 * all)) : 0;
    text_printf(to, "%s%u%%", failed && !percent ? "<" : "", percent + (failed && !percent));
}

static void outcome_write(const struct review *review, enum harm harm, struct review_fix *fix)
{
    const char *const templates[] = {
        [HARM_SPREADS] = TR("{1} of unrelated requests fail, and {2} of the others",
                            "무관한 요청의 에러율 {1}, 나머지 요청의 에러율 {2}"),
        [HARM_RESTARTS] = TR("restarts of healthy pods: {0}", "정상 파드 재시작 {0}회"),
        [HARM_LOSS] = TR("writes lost: {0}", "쓰기 유실 {0}건"),
        [HARM_STAYS_DOWN] =
            fix->counts.stays_down
                ? TR("some containers still stay down", "일부 컨테이너는 여전히 멈춰 있음")
                : TR("the containers start again by themselves", "컨테이너가 자동으로 다시 시작됨"),
        [HARM_FAILURES] = TR("{2} of the requests fail", "에러율 {2}")};
    char unrelated[16], others[16];
    share_add(&TEXT_CLEARED(unrelated), fix->counts.unrelated_failed, fix->counts.unrelated);
    share_add(&TEXT_CLEARED(others), fix->counts.failed, fix->counts.requests);
    TEXT_TEMPLATE(&TEXT(fix->outcome), templates[harm], GROUPED(harm_count(harm, &fix->counts)),
                  unrelated, others);
}

void fixes_judge(struct review *review, uint32_t index)
{
    const struct review_search *search = review->search;
    const struct finding_origin *origin = &search->origins[index];
    struct review_finding *finding = &review->findings[index];
    struct review_fix *best = NULL;
    uint64_t before = harm_count(origin->harm, &finding->counts), best_cost = UINT64_MAX;
    for (uint32_t i = search->stage_first; i < search->trial_count; i++) {
        const struct trial *trial = search->trials[i];
        struct review_fix *fix = trial->fix;
        if (fix < finding->fixes || fix >= finding->fixes + finding->fix_count)
            continue;
        fix->counts = trial->counts;
        fix->counts.writes_lost = trial->lost[origin->component];
        if (trial->error[0]) {
            text_add(&TEXT(fix->outcome), trial->error);
            continue;
        }
        outcome_write(review, origin->harm, fix);
        /* The fixes are ordered by effort, so a later one has to be clearly better. */
        uint64_t after = harm_count(origin->harm, &fix->counts),
                 cost = after + (origin->harm == HARM_SPREADS ? fix->counts.failed : 0);
        if (2 * after <= before && (!best || (cost < best_cost / 2 && (origin->harm != HARM_LOSS ||
                                                                       best_cost > before / 10)))) {
            best = fix;
            best_cost = cost;
        }
    }
    if (best) {
        best->is_recommended = true;
        finding->remark[0] = 0;
    } else if (!finding->remark[0]) {
        text_add(
            &TEXT(finding->remark),
            finding->fix_count > 0
                ? TR("None of the tested changes is enough.",
                     "시도한 변경만으로는 해결되지 않습니다.")
                : TR("No single setting prevents this. You need a second instance to fail over to.",
                     "설정 하나로는 막을 수 없습니다. 대신 처리할 인스턴스가 더 필요합니다."));
    }
}
