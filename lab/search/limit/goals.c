/* Parses goals from a file or the command line, and judges a world against them. */
#include "lab/search/limit/goals.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/client/client.h"
#include "sim/net/connector.h"
#include "sim/worker/worker.h"

/* With more requests than this, a tenth without a response is not chance. */
#define UNANSWERED_MIN_REQUESTS 1000
/* The number of requests by which a slow client may be behind its rate by chance. */
#define REQUEST_COUNT_SLACK 50
#define SIGMAS              3 /* A difference of this many standard deviations is not chance. */
#define MIN_HEADROOM        2 /* This percentage is half of the search's resolution. */

struct goals_part {
    uint32_t id;
    int64_t asked, failed, lost, waiting, slow;
    int64_t done, threads, busy, spare; /* A worker's thread counts are sums over all samples. */
};

bool goals_is_crowd(const struct world *world, uint32_t client)
{
    uint64_t op = parameter_get(world, client, CLIENT_OP);
    return op == CLIENT_OP_WS || op == CLIENT_OP_LOCATION;
}

int64_t goals_request_count(struct world *world, uint32_t client)
{
    if (!goals_is_crowd(world, client))
        return metric_by_name(world, client, "sent");
    return metric_by_name(world, client, "deliveries") + metric_by_name(world, client, "missed") +
           metric_by_name(world, client, "updates");
}

int64_t goals_failed(struct world *world, uint32_t client)
{
    int64_t failed =
        metric_by_name(world, client, "failed") + metric_by_name(world, client, "missed");
    if (goals_is_crowd(world, client))
        failed += metric_by_name(world, client, "connect_failures");
    return failed;
}

int64_t goals_unconnected_users(struct world *world, uint32_t client)
{
    if (!goals_is_crowd(world, client))
        return 0;
    int64_t out = metric_by_name(world, client, "gave_up");
    /* Phones that poll may open a connection for each request. */
    if (parameter_get(world, client, CLIENT_OP) == CLIENT_OP_WS)
        return out + metric_by_name(world, client, "connecting");
    return metric_by_name(world, client, "waits") > (int64_t)SECOND_NS
               ? out + metric_by_name(world, client, "connecting")
               : out;
}

int64_t goals_waiting(struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind == KIND_CLIENT)
        return 0;
    return metric_by_name(world, id, "ready") + metric_by_name(world, id, "backlog");
}

static int64_t publisher_unprocessed(struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind != KIND_CLIENT || !client_publishes(world, id))
        return 0;
    return metric_by_name(world, id, "acked") - metric_by_name(world, id, "done") -
           metric_by_name(world, id, "acked_lost");
}

int64_t goals_unprocessed(struct world *world)
{
    int64_t sum = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));)
        sum += publisher_unprocessed(world, id);
    /* Messages in progress do not wait, and slow work on many threads must not look like a queue.
     */
    for (uint32_t id = 0; (id = component_next(world, id, KIND_WORKER));)
        sum -= worker_of(world, id)->reads ? 0 : metric_by_name(world, id, "busy");
    return sum > 0 ? sum : 0;
}

/* A phone that polls every second sees a location update up to a second late, however idle the
 * server is. */
int64_t goals_max_p99_ns(const struct world *world, uint32_t client)
{
    bool polls = parameter_get(world, client, CLIENT_OP) == CLIENT_OP_LOCATION &&
                 parameter_get(world, client, CLIENT_MODE) == 0;
    return (int64_t)(GOALS_P99_NS + (polls ? parameter_get(world, client, CLIENT_INTERVAL) : 0));
}

/* --- Parsing ---------------------------------------------------------------------------------- */

static bool add_search_goal(struct goals *goals, const struct command *condition,
                            const char *sentence, bool breaks, struct error *error)
{
    uint16_t comparison;
    if (goals->count == GOALS_MAX)
        return error_set(error, ERROR_EXTRA_WORD, 0, "goal", "32 goals");
    struct search_goal *goal = &goals->own[goals->count];
    struct text words = TEXT_CLEARED(goal->condition), text = TEXT(goal->text);
    language_join(&words, condition);
    if (condition->count < 3 || words.cut || !language_operator(condition, 1, &comparison, error))
        return error_set(error, ERROR_MISSING_WORD, 0, goal->condition, "METRIC OP VALUE");
    text_add(&text, sentence);
    language_clean(&text, 0);
    goal_read(&goal->parsed, condition, 0); /* goals_check() reports an invalid metric. */
    goal->breaks = breaks;
    goals->count++;
    return true;
}

bool goals_parse(struct goals *goals, const struct command *goal, struct error *error)
{
    struct command condition;
    bool sentence = goal->count > 1 && (goal->words[1].quoted || goal->count == 5);
    if (goal->count == 5 && strcmp(command_word(goal, 4), "in-all") == 0)
        sentence = goal->words[1].quoted;
    command_tail(&condition, goal, sentence ? 2 : 1);
    if (condition.count == 4 && strcmp(command_word(&condition, 3), "in-all") == 0)
        condition.count--;
    return add_search_goal(goals, &condition, sentence ? command_word(goal, 1) : "", false, error);
}

bool goals_parse_until(struct goals *goals, const char *words, struct error *error)
{
    struct command condition;
    if (!language_split(&condition, words, 0, error))
        return false;
    return add_search_goal(goals, &condition, "", true, error);
}

bool goals_check(const struct goals *goals, struct session *session, uint32_t *which,
                 struct error *error)
{
    struct value found;
    bool held;
    for (*which = 0; *which < goals->count; ++*which)
        if (!session_holds(session, goals->own[*which].condition, &held, &found, error))
            return false;
    return true;
}

/* --- Measuring -------------------------------------------------------------------------------- */

static bool p99_find(const struct world *world, uint32_t client, struct metric_ref *metric)
{
    char name[NAME_BYTES + 32];
    struct error error;
    snprintf(name, sizeof name, "%s.latency_p99.since", component_at(world, client)->name);
    return world_metric(world, name, metric, &error);
}

/* Counts the client's responses so far that were too slow, with a margin for the histogram's 1%
 * error. */
static int64_t count_slow_responses(struct world *world, uint32_t client)
{
    const struct histogram *all = &client_of(world, client)->latency;
    uint64_t slow_ns = (uint64_t)goals_max_p99_ns(world, client) / 100 * 103;
    return (int64_t)(all->count - histogram_up_to(&world->region, all, slow_ns));
}

bool goals_begin(struct goals_count *count, const struct goals *goals, struct session *session)
{
    struct world *world = session_variant(session, 0)->world;
    struct metric_ref p99;
    struct error error;
    uint32_t which;
    *count = (struct goals_count){goals, calloc(world->components + 1, sizeof *count->parts),
                                  0,     world->now_ns,
                                  NULL,  goals_unprocessed(world)};
    if (!count->parts)
        return false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));) {
        if (!component_is_process(world, id))
            continue;
        struct goals_part *part = &count->parts[count->part_count++];
        *part = (struct goals_part){.id = id, .waiting = goals_waiting(world, id)};
        part->done = metric_by_name(world, id, "done");
        if (component_at(world, id)->kind != KIND_CLIENT)
            continue;
        part->asked = goals_request_count(world, id);
        part->failed = goals_failed(world, id);
        part->lost = metric_by_name(world, id, "acked_lost");
        part->slow = count_slow_responses(world, id);
        if (p99_find(world, id, &p99))
            world_watch_peak(world, p99);
    }
    /* Reading a metric once makes the session track it from then on. */
    goals_check(goals, session, &which, &error);
    world_reset_peaks(world);
    return true;
}

void goals_half(struct goals_count *count, struct session *session)
{
    struct world *world = session_variant(session, 0)->world;
    count->unprocessed = goals_unprocessed(world);
    for (uint32_t i = 0; i < count->part_count; i++)
        if (component_is_process(world, count->parts[i].id))
            count->parts[i].waiting = goals_waiting(world, count->parts[i].id);
}

void goals_end(struct goals_count *count)
{
    free(count->parts);
    *count = (struct goals_count){0};
}

/* --- Judging ---------------------------------------------------------------------------------- */

/* Inserts a violation in the order of the kinds. If the list is full, the least significant
 * violation is dropped. */
static void insert_violation(struct goals_judged *judged, const struct goal_broken *broken)
{
    uint32_t at = judged->count;
    while (at > 0 && judged->broken[at - 1].kind > broken->kind)
        at--;
    if (at == GOALS_BROKEN_MAX)
        return;
    judged->count += judged->count < GOALS_BROKEN_MAX;
    memmove(&judged->broken[at + 1], &judged->broken[at],
            (judged->count - 1 - at) * sizeof *broken);
    judged->broken[at] = *broken;
}

/* WebSocket and location users can fail in three ways. Returns the metric with the most
 * failures. */
static const char *failure_metric(struct world *world, uint32_t client)
{
    static const char *const failure_metrics[] = {"failed", "missed", "connect_failures"};
    const char *largest = failure_metrics[0];
    if (!goals_is_crowd(world, client))
        return "availability";
    for (size_t i = 1; i < sizeof failure_metrics / sizeof *failure_metrics; i++)
        if (metric_by_name(world, client, failure_metrics[i]) >
            metric_by_name(world, client, largest))
            largest = failure_metrics[i];
    return largest;
}

void goals_fail(struct goals_judged *judged, const struct component *part, const char *metric,
                enum goal_kind kind, int64_t found, int64_t of)
{
    struct goal_broken broken = {.kind = kind, .metric = metric, .found = found, .of = of};
    memcpy(broken.part, part->name, sizeof broken.part);
    insert_violation(judged, &broken);
}

static void client_judge(struct world *world, const struct goals_part *part,
                         bool uses_default_goals, struct goals_judged *judged)
{
    const struct component *client = component_at(world, part->id);
    struct metric_ref metric;
    struct value p99 = {0};
    int64_t asked = goals_request_count(world, part->id) - part->asked;
    int64_t failed = goals_failed(world, part->id) - part->failed;
    int64_t lost = metric_by_name(world, part->id, "acked_lost") - part->lost;
    if (!p99_find(world, part->id, &metric) || !world_read(world, metric, &p99))
        p99.number = -1;
    judged->p99_ns = p99.number > judged->p99_ns ? p99.number : judged->p99_ns;
    judged->asked += asked;
    judged->failed += failed;
    judged->lost += lost > 0 ? lost : 0;
    if (!uses_default_goals)
        return;
    int64_t users = (int64_t)parameter_get(world, part->id, CLIENT_CONNECTIONS);
    int64_t out = goals_unconnected_users(world, part->id);
    int64_t open = metric_by_name(world, part->id, "in_flight");
    if (p99.number > goals_max_p99_ns(world, part->id))
        goals_fail(judged, client, "latency_p99", GOAL_SLOW, p99.number,
                   goals_max_p99_ns(world, part->id));
    if (out > 0 && out * GOALS_FAIL_ONE_IN >= users)
        goals_fail(judged, client, "connections", GOAL_LEFT_OUT, users - out, users);
    else if (failed > 0 && failed * GOALS_FAIL_ONE_IN >= asked)
        goals_fail(judged, client, failure_metric(world, part->id), GOAL_FAILS, failed,
                   asked > failed ? asked : failed);
    if (open > 0 && ((asked > UNANSWERED_MIN_REQUESTS && open > asked / 10) || p99.number < 0))
        goals_fail(judged, client, "in_flight", GOAL_UNANSWERED, open, asked > open ? asked : open);
    if (lost > 0)
        goals_fail(judged, client, "acked_lost", GOAL_LOST, lost, asked);
}

/* A queue that grows slowly is recognized by its length, which exceeds half a second's worth of
 * requests. */
static bool backlog_grows(int64_t before, int64_t waiting, int64_t per_second)
{
    int64_t grown = waiting - before;
    bool fast = grown > GOALS_GROWTH_MIN && grown * 10 > before * 3;
    return fast || (grown > 0 && waiting > GOALS_GROWTH_MIN && waiting > per_second / 2);
}

static void queue_judge(struct world *world, const struct goals_part *part, int64_t per_second,
                        struct goals_judged *judged)
{
    int64_t waiting = goals_waiting(world, part->id);
    if (backlog_grows(part->waiting, waiting, per_second))
        goals_fail(judged, component_at(world, part->id),
                   metric_by_name(world, part->id, "ready") ? "ready" : "backlog", GOAL_GROWS,
                   waiting, part->waiting);
}

/* The failure names the publisher with the most unprocessed messages. */
static void unprocessed_judge(const struct goals_count *count, struct world *world,
                              int64_t per_second, struct goals_judged *judged)
{
    int64_t waiting = goals_unprocessed(world);
    if (!backlog_grows(count->unprocessed, waiting, per_second))
        return;
    uint32_t max = component_next(world, 0, KIND_CLIENT);
    for (uint32_t id = max; (id = component_next(world, id, KIND_CLIENT));)
        if (publisher_unprocessed(world, id) > publisher_unprocessed(world, max))
            max = id;
    goals_fail(judged, component_at(world, max), "done", GOAL_UNPROCESSED, waiting,
               count->unprocessed);
}

static void judge_custom_goal(const struct goals_count *count, uint32_t own,
                              struct session *session, struct goals_judged *judged)
{
    const struct search_goal *goal = &count->goals->own[own];
    struct goal_broken broken = {.kind = GOAL_OWN, .own = own};
    char metric[sizeof goal->condition];
    struct error error;
    bool holds = false;
    metric_name_append(&TEXT(metric), &goal->parsed.metric);
    if (count->base)
        broken.known = goals_step_holds(count, own, session, &holds, &broken.value);
    else
        broken.known = session_figure(session, metric, &broken.value) &&
                       session_holds(session, goal->condition, &holds, &broken.value, &error);
    /* A metric without a value, such as a latency without any responses, does not count as a
     * pass. */
    if (broken.known ? holds == goal->breaks : !goal->breaks || judged->failed > 0)
        insert_violation(judged, &broken);
}

void goals_judge(const struct goals_count *count, struct session *session,
                 struct goals_judged *judged)
{
    struct world *world = session_variant(session, 0)->world;
    bool uses_default_goals = count->goals->count == 0;
    *judged = (struct goals_judged){.p99_ns = -1};
    for (uint32_t i = 0; i < count->part_count; i++)
        if (component_at(world, count->parts[i].id)->kind == KIND_CLIENT)
            client_judge(world, &count->parts[i], uses_default_goals, judged);
    int64_t counted_ms = (int64_t)((world->now_ns - count->began_ns) / MS_NS);
    for (uint32_t i = 0; uses_default_goals && counted_ms && i < count->part_count; i++)
        if (component_is_process(world, count->parts[i].id))
            queue_judge(world, &count->parts[i], judged->asked * 1000 / counted_ms, judged);
    if (uses_default_goals && counted_ms &&
        !judged->count) /* Any other failure is more specific. */
        unprocessed_judge(count, world, judged->asked * 1000 / counted_ms, judged);
    for (uint32_t i = 0; i < count->goals->count; i++)
        judge_custom_goal(count, i, session, judged);
}

void goals_workers_sample(struct goals_count *count, struct world *world)
{
    for (struct goals_part *part = count->parts; part < count->parts + count->part_count; part++) {
        if (!component_is_process(world, part->id) || !component_at(world, part->id)->up ||
            component_at(world, part->id)->kind != KIND_WORKER)
            continue;
        /* A listener thread without a partition is not spare capacity. */
        uint32_t listeners = listeners_wanted(world, part->id);
        int64_t threads = listeners ? listeners : worker_threads(world, part->id);
        int64_t busy = metric_by_name(world, part->id, "busy");
        part->threads += threads;
        part->busy += busy;
        /* Idle threads are of no use while messages wait for something else, such as prefetch. */
        if (busy < threads && goals_waiting(world, part->id) <= busy)
            part->spare += threads - busy;
    }
}

/* At full load N +- sqrt(N) messages arrive, so 1 / sqrt(N) of headroom is chance. */
static bool has_headroom(struct world *world, const struct goals_part *part)
{
    int64_t done = metric_by_name(world, part->id, "done") - part->done;
    int64_t headroom = part->spare * 100 / part->threads, chance = SIGMAS * 100;
    return headroom * headroom * done * 100 > chance * chance * (100 - headroom);
}

/* RabbitMQ gives another consumer what exceeds a worker's prefetch; Kafka's partitions are fixed.
 */
static bool is_relieved(const struct goals_count *count, struct world *world, uint32_t id)
{
    const char *from = parameter_text(world, id, WORKER_FROM);
    uint32_t broker = component_named(world, from, 0);
    if (!broker || component_at(world, broker)->kind != KIND_RABBITMQ ||
        parameter_get(world, id, WORKER_PREFETCH) == 0 ||
        parameter_get(world, id, WORKER_ACK) != ACK_AFTER)
        return false;
    for (struct goals_part *peer = count->parts; peer < count->parts + count->part_count; peer++)
        if (peer->threads && component_is_process(world, peer->id) &&
            strcmp(from, parameter_text(world, peer->id, WORKER_FROM)) == 0 &&
            has_headroom(world, peer))
            return true;
    return false;
}

bool goals_workers_judge(const struct goals_count *count, struct world *world, bool may_continue,
                         struct goals_judged *judged)
{
    bool decided = true;
    for (struct goals_part *part = count->parts; part < count->parts + count->part_count; part++) {
        if (!part->threads || !component_is_process(world, part->id))
            continue;
        int64_t done = metric_by_name(world, part->id, "done") - part->done, chance = SIGMAS * 100;
        if (done <= 0 || has_headroom(world, part) || is_relieved(count, world, part->id))
            continue;
        if (may_continue && done * MIN_HEADROOM * MIN_HEADROOM < chance * chance)
            decided = false;
        else if (part->busy * 100 >= part->threads * (100 - MIN_HEADROOM))
            goals_fail(judged, component_at(world, part->id), "backlog", GOAL_SATURATED,
                       part->busy * 100 / part->threads, 100);
    }
    return decided || judged->count;
}

/* --- Deciding early --------------------------------------------------------------------------- */

bool goals_will_fail(const struct goals_count *count, struct world *world, uint64_t planned_ns)
{
    int64_t counted_ms = (int64_t)((world->now_ns - count->began_ns) / MS_NS);
    for (uint32_t i = 0; counted_ms && !count->goals->count && i < count->part_count; i++) {
        const struct goals_part *part = &count->parts[i];
        if (component_at(world, part->id)->kind != KIND_CLIENT ||
            parameter_get(world, part->id, CLIENT_RATE) == CLIENT_RATE_MAX)
            continue; /* A closed loop may speed up. */
        int64_t asked = goals_request_count(world, part->id) - part->asked;
        int64_t largest =
            (asked + asked / 4 + REQUEST_COUNT_SLACK) * (int64_t)(planned_ns / MS_NS) / counted_ms;
        if ((count_slow_responses(world, part->id) - part->slow) * 100 > largest ||
            (goals_failed(world, part->id) - part->failed) * GOALS_FAIL_ONE_IN >= largest)
            return true;
    }
    return false;
}

bool goals_pass_easily(const struct goals_count *count, struct world *world,
                       const struct goals_judged *judged)
{
    if (count->goals->count || judged->count || judged->failed ||
        judged->p99_ns > (int64_t)GOALS_P99_NS / 2)
        return false;
    for (uint32_t i = 0; i < count->part_count; i++)
        if (component_is_process(world, count->parts[i].id) &&
            goals_waiting(world, count->parts[i].id) > 0)
            return false;
    return goals_unprocessed(world) == 0;
}
