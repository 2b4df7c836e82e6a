/*
 * Reports HTTP calls and message sends inside @Transactional, and simulates each with and without
 * its fix.
 */
#include "lab/tools/review/transactions.h"

#include <inttypes.h>

#define CITED_CALLS_MAX 5U
#define SCRIPT_BYTES    1400
#define MACHINES                                                                                   \
    "machine users\nmachine app-host\nmachine db-host\nmachine other-host\n"                       \
    "add mysql db on db-host\nadd table orders on db\n"

static bool is_fact_of(const struct fact *fact, const char *key, const char *component)
{
    return fact->basis != BASIS_UNKNOWN && strcmp(fact->key, key) == 0 &&
           strcmp(fact->component, component) == 0;
}

/* Instances of a service, and apps that share a module, have facts about the same line. */
static bool is_repeated(const struct facts *facts, const struct fact *fact)
{
    for (const struct fact *other = facts->rows; other < fact; other++)
        if (is_fact_of(other, fact->key, other->component) && other->line == fact->line &&
            strcmp(other->file, fact->file) == 0)
            return true;
    return false;
}

/* A call during a request matters most, and then one that changes something. */
static unsigned weight_of(const struct fact *fact)
{
    return (fact->number & IN_TRANSACTION_BACKGROUND ? 0U : 2U) +
           (fact->number & IN_TRANSACTION_UNSAFE ? 1U : 0U);
}

/* Returns the app's most important call, or NULL if another app's finding covers them all. */
static const struct fact *main_call(const struct facts *facts, const char *key, const char *app)
{
    const struct fact *best = NULL;
    for (const struct fact *fact = facts->rows; fact < facts->rows + facts->count; fact++)
        if (is_fact_of(fact, key, app) && !is_repeated(facts, fact) &&
            (!best || weight_of(fact) > weight_of(best)))
            best = fact;
    return best;
}

static void calls_cite(struct review *review, struct review_finding *finding,
                       const struct fact *call)
{
    const struct facts *facts = &review->facts;
    finding_cite(finding, call);
    finding_cite_text(finding, BASIS_READ,
                      &(struct fact){.file = call->related_file, .line = call->related_line},
                      "@Transactional");
    for (uint32_t i = 0; i < facts->count && finding->evidence_count <= CITED_CALLS_MAX; i++)
        if (is_fact_of(&facts->rows[i], call->key, call->component))
            finding_cite(finding, &facts->rows[i]);
}

/* The first trial of a finding has the code as it is, and the second has the fix. */
static void trials_add(struct review *review, struct review_finding *finding,
                       struct review_fix *fix, const char *script)
{
    char fixed_script[SCRIPT_BYTES + sizeof fix->commands];
    text_printf(&TEXT_CLEARED(fixed_script), "%s%s", script, fix->commands);
    finding->script = xstrdup(script);
    trial_add_script(review, script);
    trial_add_script(review, fixed_script)->fix = fix;
}

/* --- HTTP calls ------------------------------------------------------------------------------- */

/* Returns the longest timeout that the app is known to have for HTTP, or else a minute. */
static uint64_t http_timeout_ms(const struct review *review, uint32_t app)
{
    const struct world *world = review->search->world;
    uint64_t longest_ns = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;) {
        if (!review_calls(review, app, id))
            continue;
        const struct backend_call call = backend_call_of(review, app, id);
        if (call.unknown.basis != BASIS_UNKNOWN && call.timeout_ns > longest_ns)
            longest_ns = call.timeout_ns;
    }
    return longest_ns >= MS_NS ? longest_ns / MS_NS : 60000;
}

/* Writes a world in which the app's own pool, threads and timeouts are tested against an API
 * that hangs. */
static void http_script_write(const struct review *review, const char *name, struct text *script)
{
    const struct world *world = review->search->world;
    static const char *const parameters[] = {"maximumPoolSize", "connectionTimeout", "maxThreads"};
    uint32_t app = component_find(world, name);
    bool is_server = app && component_at(world, app)->kind == KIND_SERVER;
    text_printf(script,
                MACHINES "add table items on db rows=100\n"
                         "add server api on other-host external=50ms\n"
                         "route with-call\n    begin\n    insert orders id\n"
                         "    call api timeout=%" PRIu64 "ms\n    commit\n"
                         "route only-database\n    select items 1\n"
                         "add server app on app-host stack=tomcat open-in-view=no",
                is_server ? http_timeout_ms(review, app) : 60000);
    for (size_t i = 0; is_server && i < sizeof parameters / sizeof *parameters; i++) {
        const struct kind *kind = component_kind(world, app);
        unsigned parameter_index = (unsigned)parameter_find(kind, parameters[i]);
        if (!review_fact(review, app, parameters[i], NULL))
            continue;
        text_printf(script, " %s=", parameters[i]);
        value_add_exact(script, parameter_get(world, app, parameter_index),
                        kind->parameters[parameter_index].unit, NULL);
    }
    text_add(script,
             "\nadd client callers on users to=app route=with-call rate=5/s connections=200 "
             "timeout=5s\nadd client " UNRELATED
             " on users to=app route=only-database rate=5/s connections=200 timeout=5s\n"
             "at 20s pause api\nat 50s resume api\n");
}

static void http_plan(struct review *review, const struct fact *call)
{
    struct review_finding *finding =
        finding_add(review, FINDING_HTTP_IN_TRANSACTION, call->component);
    const struct fact *lazy = facts_find_unknown(&review->facts, call->component, call->key, NULL);
    bool is_background = call->number & IN_TRANSACTION_BACKGROUND;
    struct text consequence = TEXT_CLEARED(finding->consequence);
    char script[SCRIPT_BYTES];
    text_printf(
        &TEXT(finding->title),
        TR("%s makes an HTTP call inside @Transactional", "%s: @Transactional 안에서 HTTP 호출"),
        call->detail);
    calls_cite(review, finding, call);
    finding_cite(finding, lazy);
    if (lazy) {
        text_add(&TEXT(finding->question),
                 TR("Does a query run before the call?", "호출 전에 쿼리를 실행합니까?"));
        text_add(&consequence, TR("If so, the ", "그렇다면 "));
    } else {
        text_add(&consequence, TR("The ", ""));
    }
    text_add(&consequence, TR("transaction holds a pooled connection while it waits for the API.",
                              "API를 기다리는 동안 트랜잭션이 풀의 커넥션을 점유합니다."));
    if (!is_background)
        text_add(&consequence,
                 TR(" If slow calls fill the pool, requests that need only the database wait and "
                    "can fail too.",
                    " 느린 호출이 풀을 채우면 DB만 쓰는 요청도 기다리다 실패할 수 있습니다."));
    if (call->number & IN_TRANSACTION_UNSAFE)
        text_add(&consequence,
                 TR(" A rollback does not undo the call.", " 롤백해도 호출은 취소되지 않습니다."));
    struct review_fix *fix = finding_recommend(
        finding, FIX_CALL_OUTSIDE_TRANSACTION,
        TR("Move the call out of the transaction", "호출을 트랜잭션 밖으로 이동"),
        !is_background
            ? TR("No caller has a transaction open. With JPA, the call precedes the first query or "
                 "spring.jpa.open-in-view is false.",
                 "호출하는 쪽에도 트랜잭션이 없어야 합니다. JPA를 쓴다면 첫 쿼리보다 먼저 "
                 "호출하거나 "
                 "spring.jpa.open-in-view를 꺼야 합니다.")
            : TR("No caller has a transaction open.", "호출하는 쪽에도 트랜잭션이 없어야 합니다."),
        call->number & IN_TRANSACTION_READ_ONLY
            ? TR("Queries before and after the call no longer share one transaction.",
                 "호출 전후의 쿼리가 더 이상 같은 트랜잭션에서 실행되지 않습니다.")
            : TR("Locks no longer cover the call, and either step can fail alone, so record the "
                 "state "
                 "and reconcile it.",
                 "호출 중에는 락이 유지되지 않고 한쪽만 실패할 수 있으므로 상태를 기록하고 "
                 "보정해야 "
                 "합니다."));
    if (is_background) { /* A job has few threads, so it is unlikely to fill the pool. */
        finding->severity = SEVERITY_MEDIUM;
        return;
    }
    text_add(&TEXT(fix->commands), "edit with-call move call before begin\n");
    http_script_write(review, call->component, &TEXT_CLEARED(script));
    trials_add(review, finding, fix, script);
}

/* --- Message sends ---------------------------------------------------------------------------- */

static void send_plan(struct review *review, const struct fact *call)
{
    struct review_finding *finding =
        finding_add(review, FINDING_SEND_IN_TRANSACTION, call->component);
    bool is_rabbit = call->number & IN_TRANSACTION_RABBIT;
    char script[SCRIPT_BYTES];
    TEXT_TEMPLATE(
        &TEXT(finding->title),
        TR("{0} sends to {1} inside @Transactional", "{0}: @Transactional 안에서 {1} 전송"),
        call->detail, is_rabbit ? "RabbitMQ" : "Kafka");
    text_add(&TEXT(finding->consequence),
             TR("The send does not wait for the commit. If a later step or the commit fails, "
                "the transaction is rolled back, but consumers still receive the message.",
                "전송은 커밋을 기다리지 않습니다. 이후 단계나 커밋이 실패해 트랜잭션이 롤백되어도 "
                "컨슈머는 메시지를 받습니다."));
    calls_cite(review, finding, call);
    struct review_fix *fix = finding_recommend(
        finding, FIX_SEND_AFTER_COMMIT,
        TR("Use a transactional outbox, or send from an after-commit listener",
           "트랜잭셔널 아웃박스를 사용하거나 커밋 후 리스너에서 전송"),
        TR("The message should exist only if the transaction commits.",
           "트랜잭션이 커밋될 때만 필요한 메시지여야 합니다."),
        TR("An outbox can send duplicates, and a listener loses the message if the app crashes.",
           "아웃박스는 중복 전송할 수 있고, 리스너는 앱이 죽으면 메시지를 유실합니다."));
    text_add(&TEXT(fix->commands), "edit with-send move publish after commit\n");
    /* The traffic ends early, because the metric includes requests that are still running. */
    text_printf(&TEXT_CLEARED(script),
                MACHINES "add %s broker on other-host\n"
                         "route with-send\n    begin\n    insert orders id\n"
                         "    publish broker orders:id\n    commit\n"
                         "add server app on app-host stack=tomcat\n"
                         "add client callers on users to=app route=with-send rate=5/s\n"
                         "watch orders.events_without_row\n"
                         "at 20s edit with-send add \"throw rolled-back\" before commit\n"
                         "at 30s edit with-send remove throw\nat 45s set callers rate=0/s\n",
                is_rabbit ? "rabbitmq" : "kafka");
    trials_add(review, finding, fix, script);
}

void transactions_plan(struct review *review)
{
    const struct facts *facts = &review->facts;
    for (const struct fact *fact = facts->rows; fact < facts->rows + facts->count; fact++) {
        bool is_http = strcmp(fact->key, FACT_HTTP_IN_TRANSACTION) == 0;
        /* An app's facts of one kind are adjacent, so only the first of them is processed. */
        if ((!is_http && strcmp(fact->key, FACT_SEND_IN_TRANSACTION) != 0) ||
            fact->basis == BASIS_UNKNOWN ||
            (fact > facts->rows && is_fact_of(fact - 1, fact->key, fact->component)))
            continue;
        const struct fact *call = main_call(facts, fact->key, fact->component);
        if (call)
            (is_http ? http_plan : send_plan)(review, call);
    }
}

static void finding_evaluate(struct review *review, struct review_finding *finding,
                             const struct trial *before, const struct trial *after)
{
    bool is_http = finding->kind == FINDING_HTTP_IN_TRANSACTION;
    uint64_t harm = is_http ? before->counts.unrelated_failed : before->counts.impact.wrong,
             remaining_harm = is_http ? after->counts.unrelated_failed : after->counts.impact.wrong;
    if (before->error[0] || after->error[0])
        return;
    finding->counts = before->counts;
    after->fix->counts = after->counts;
    if (harm == 0) /* The app's timeout or pool contained the problem, at least at this load. */
        finding->severity = SEVERITY_MEDIUM;
    else if (remaining_harm == 0)
        text_add(&TEXT(after->fix->outcome),
                 is_http
                     ? TR("in the model, database-only requests succeed",
                          "모델에서는 DB만 쓰는 요청이 성공")
                     : TR("a rollback no longer leaves a message", "롤백 후에 메시지가 남지 않음"));
}

void transactions_evaluate(struct review *review)
{
    const struct review_search *search = review->search;
    for (uint32_t i = 0; i < search->draft_count; i++) {
        struct review_finding *finding = &search->drafts[i]->finding;
        for (uint32_t j = 1; j < search->trial_count; j++)
            if (search->trials[j]->type == TRIAL_SCRIPT && search->trials[j]->fix == finding->fixes)
                finding_evaluate(review, finding, search->trials[j - 1], search->trials[j]);
    }
}
