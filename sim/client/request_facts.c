/* Sums the outcomes of all clients' requests. See request_facts.h. */
#include "sim/client/request_facts.h"

#include "sim/client/crowd.h"
#include "sim/client/deadlines.h"
#include "sim/client/failures.h"
#include "sim/engine/minmax.h"
#include "sim/net/deliveries.h"
#include "sim/server/blocker.h"

#define FACTS_OVERDUE_NS    SECOND_NS
#define FACTS_NOTICEABLE_NS (50 * MS_NS)
#define FACTS_MIN_BACKLOG   20 /* A burst of messages briefly queues fewer than this. */

struct longest_queue {
    uint64_t length;
    struct failure_cause cause;
};

static int64_t request_facts_count_overdue(const struct world *world, const struct client *client)
{
    const uint32_t lists[] = {client->open.first, client->delayed.first};
    /* On a long path, even a healthy request takes more than a second. */
    uint64_t overdue_ns = FACTS_OVERDUE_NS;
    if (client->latency.count != 0)
        overdue_ns = max_u64(overdue_ns, 2 * client->latency.minimum);

    int64_t count = 0;
    for (size_t list = 0; list < sizeof lists / sizeof *lists; list++) {
        for (uint32_t i = lists[list]; i != 0; i = request_at(world, i)->after) {
            const struct request *request = request_at(world, i);
            count +=
                request->state != REQUEST_THINKING && world->now_ns - request->due_ns > overdue_ns;
        }
    }
    return count;
}

static void request_facts_add_requests(struct request_facts *facts, const struct world *world,
                                       uint32_t id)
{
    const struct client *client = client_of(world, id);
    uint64_t unsent = unsent_count(world, &client->unsent);
    facts->due += (int64_t)(client->sent + unsent);
    facts->served += (int64_t)client->acked;
    facts->failed += (int64_t)(client->refused + client->timed_out + unsent);
    facts->waiting += (int64_t)client->in_flight;
    facts->unsent += (int64_t)unsent;
    facts->overdue += request_facts_count_overdue(world, client);
}

static void request_facts_add_deliveries(struct request_facts *facts, const struct world *world,
                                         uint32_t id)
{
    const struct delivery_sums sums = deliveries_of(world, id);
    uint64_t served = deliveries_completed(&sums), failed = deliveries_still_missed(&sums);
    uint64_t due = max_u64(sums.expected, served + failed), waiting = due - served - failed;
    facts->due += (int64_t)due;
    facts->served += (int64_t)served;
    facts->failed += (int64_t)failed;
    facts->waiting += (int64_t)waiting;

    /* Deliveries are only counted, so this is the number that cannot be from the last second. */
    uint64_t recent =
        rate_window_sum_with_current(&client_of(world, id)->crowd.expected, world->now_ns);
    facts->overdue += (int64_t)(waiting - min_u64(waiting, recent));
}

static void request_facts_compare_queue(struct longest_queue *longest, const struct world *world,
                                        uint32_t id)
{
    const struct client *client = client_of(world, id);
    if (client->is_crowd && client->crowd.connecting.first != 0 &&
        client->crowd.trying > longest->length) {
        const struct member *oldest = member_at(world, client, client->crowd.connecting.first);
        const struct connector connector = {.socket = oldest->socket, .to = oldest->to};
        if (world->now_ns - oldest->since_ns < FACTS_NOTICEABLE_NS)
            return;
        longest->length = client->crowd.trying;
        longest->cause = failures_follow_wait(
            world, failure_cause_of_connection(world, id, &connector, REASON_NO_RESPONSE), 0);
    } else if (client->open.first != 0 && client->in_flight > longest->length &&
               world->now_ns - request_at(world, client->open.first)->due_ns >=
                   FACTS_NOTICEABLE_NS) {
        longest->length = client->in_flight;
        longest->cause = failures_find_blocker(world, id, client->open.first);
    }
}

struct request_facts request_facts_compute(const struct world *world)
{
    struct request_facts facts = {.failure = failures_find_most_frequent(world)};
    struct longest_queue longest = {0};
    bool has_chat = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        request_facts_add_requests(&facts, world, id);
        if (client_of(world, id)->crowd.messages != 0) {
            request_facts_add_deliveries(&facts, world, id);
            has_chat = true;
        }
        request_facts_compare_queue(&longest, world, id);

        const struct offline_users *offline = &client_of(world, id)->crowd.offline;
        facts.offline += offline->count;
        facts.stranded += offline->stranded;
        if (offline->stranded > longest.length)
            longest = (struct longest_queue){offline->stranded, offline->cause};
    }

    /* The sender of a message awaits no response, so only the server has that queue. */
    for (uint32_t id = 0; has_chat && (id = component_next(world, id, KIND_SERVER)) != 0;) {
        uint64_t queued = server_count_queued(world, id);
        if (queued > max_u64(longest.length, FACTS_MIN_BACKLOG))
            longest = (struct longest_queue){queued, server_explain_queue(world, id)};
    }
    facts.blocker = longest.cause;
    return facts;
}

struct client_results client_count_results(const struct world *world, uint32_t id)
{
    const struct client *client = client_of(world, id);
    const struct delivery_outcomes outcomes = deadlines_count_outcomes(world, id);
    return (struct client_results){.succeeded = client->acked + outcomes.on_time,
                                   .failed = client->refused + client->timed_out +
                                             deadlines_sum_failures(&outcomes)};
}
