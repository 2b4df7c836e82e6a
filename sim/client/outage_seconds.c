/*
 * Counts outage seconds lazily, whenever something happens, so that no timer event is needed. See
 * outage_seconds.h.
 */
#include "sim/client/outage_seconds.h"

#include "sim/client/client.h"
#include "sim/client/downtime.h"

static bool second_is_outage(const struct due_second *second)
{
    return 2 * second->acked < second->due;
}

static void advance_one_second(struct outage_seconds *dark)
{
    if (dark->now.due == 0 && dark->now.acked == 0)
        dark->now.due = dark->waiting;
    dark->now.due += dark->staying;
    dark->now.acked += dark->stand;
    dark->was = second_is_outage(&dark->before);
    dark->seconds += dark->was;
    dark->before = dark->now;
    dark->now = (struct due_second){0, 0, 0};
    dark->second++;
}

/* Advances to `second`. After one second without activity, all further seconds have the same
 * result. */
COLD static void advance_seconds(struct outage_seconds *dark, uint64_t second)
{
    for (unsigned i = 0; i < 2 && dark->second < second; i++)
        advance_one_second(dark);
    if (dark->second < second) {
        dark->was = second_is_outage(&dark->before);
        dark->seconds += dark->was ? second - dark->second : 0;
    }
    dark->second = second;
}

static inline void outage_seconds_advance_to(struct outage_seconds *dark, uint64_t second)
{
    if (dark->second != second)
        advance_seconds(dark, second);
}

struct outage_seconds *outage_seconds_total(const struct world *world)
{
    return component_state(world, world->self);
}

static inline void due(struct outage_seconds *dark, uint64_t second)
{
    outage_seconds_advance_to(dark, second);
    dark->now.due++;
    dark->now.open++;
}

static inline void count_request_end(struct outage_seconds *dark, uint64_t second,
                                     uint64_t due_second, bool acked)
{
    outage_seconds_advance_to(dark, second);
    struct due_second *bucket = due_second == second       ? &dark->now
                                : due_second + 1 == second ? &dark->before
                                                           : NULL;
    if (bucket != NULL && bucket->open != 0)
        bucket->open--;
    if (acked)
        (bucket != NULL ? bucket : &dark->now)->acked++;
}

/* A cheaper outage_seconds_sync_client for when a request has started or ended and both counters
 * are already at the current second. */
static inline void update_waiting_users(struct world *world, uint32_t client, struct client *c)
{
    bool closed = client_closed_loop(world, client);
    if (!closed && c->dark.waiting == 0)
        return;
    if (c->is_crowd) {
        outage_seconds_sync_client(world, client);
        return;
    }
    uint64_t waiting = closed && c->state == CLIENT_RUNNING ? c->in_flight : 0;
    outage_seconds_total(world)->waiting += waiting - c->dark.waiting;
    c->dark.waiting = waiting;
}

void outage_seconds_due(struct world *world, uint32_t client)
{
    struct client *c = client_of(world, client);
    uint64_t second = world->now_ns / SECOND_NS;
    due(&c->dark, second);
    due(outage_seconds_total(world), second);
    downtime_record_request(world, client);
    if (client_closed_loop(world, client))
        update_waiting_users(world, client, c);
}

COLD static void record_request_end_slow_path(struct world *world, uint32_t client, uint64_t due_ns,
                                              bool acked)
{
    struct client *c = client_of(world, client);
    uint64_t second = world->now_ns / SECOND_NS;
    count_request_end(&c->dark, second, due_ns / SECOND_NS, acked);
    count_request_end(outage_seconds_total(world), second, due_ns / SECOND_NS, acked);
    update_waiting_users(world, client, c);
}

/* The fast path covers the usual case, a success within the second in which the request was
 * scheduled. */
void outage_seconds_ended(struct world *world, uint32_t client, uint64_t due_ns, bool acked)
{
    struct client *c = client_of(world, client);
    struct outage_seconds *all = outage_seconds_total(world);
    uint64_t begin_ns = c->dark.second * SECOND_NS;
    if (acked)
        downtime_record_success(world, due_ns);
    else
        downtime_record_failure(world, due_ns);
    if (!acked || due_ns < begin_ns || world->now_ns - begin_ns >= SECOND_NS ||
        all->second != c->dark.second) {
        record_request_end_slow_path(world, client, due_ns, acked);
        return;
    }
    c->dark.now.open -= c->dark.now.open != 0;
    c->dark.now.acked++;
    all->now.open -= all->now.open != 0;
    all->now.acked++;
    update_waiting_users(world, client, c);
}

COLD void outage_seconds_sync_client(struct world *world, uint32_t client)
{
    struct client *c = client_of(world, client);
    struct outage_seconds *dark = &c->dark, *all = outage_seconds_total(world);
    bool runs = c->state == CLIENT_RUNNING;
    bool polls = c->crowd.is_location && c->crowd.mode == CLIENT_POLLS;
    uint64_t waiting = runs && !c->is_crowd && client_closed_loop(world, client) ? c->in_flight : 0;
    uint64_t staying = runs && c->is_crowd && !polls ? c->crowd.begun : 0;
    uint64_t stand = c->connected < staying ? c->connected : staying;
    outage_seconds_advance_to(dark, world->now_ns / SECOND_NS);
    outage_seconds_advance_to(all, dark->second);
    all->waiting += waiting - dark->waiting;
    all->staying += staying - dark->staying;
    all->stand += stand - dark->stand;
    dark->waiting = waiting;
    dark->staying = staying;
    dark->stand = stand;
    downtime_record_connections(world, all->staying, all->stand);
    if (!runs)
        downtime_record_stopped_client(world, client);
}

uint64_t outage_seconds_ns(const struct world *world, const struct outage_seconds *dark)
{
    struct outage_seconds now = *dark;
    outage_seconds_advance_to(&now, world->now_ns / SECOND_NS);
    /* The previous second already counts if too many of its requests have failed for the open
     * ones to matter. */
    const struct due_second best = {now.before.due, now.before.acked + now.before.open, 0};
    return (now.seconds + second_is_outage(&best)) * SECOND_NS;
}

uint64_t outage_seconds_live_ns(const struct world *world)
{
    struct outage_seconds now = *outage_seconds_total(world), next;
    uint64_t judged_ns = outage_seconds_ns(world, &now);
    outage_seconds_advance_to(&now, world->now_ns / SECOND_NS);
    next = now;
    advance_one_second(&next);
    /* Responses that are merely slow keep arriving, and may still rescue the previous second. */
    bool continues =
        second_is_outage(&now.before) && (next.before.due == 0 || second_is_outage(&next.before));
    return continues
               ? (now.seconds + 1) * SECOND_NS + (next.before.due ? world->now_ns % SECOND_NS : 0)
               : judged_ns;
}

bool outage_seconds_now(const struct world *world, uint32_t client)
{
    const struct client *c = client_of(world, client);
    struct outage_seconds now = c->dark;
    outage_seconds_advance_to(&now, world->now_ns / SECOND_NS);
    if (now.staying)
        return now.was && now.stand == 0;
    uint64_t due = now.before.due + now.now.due, open = now.before.open + now.now.open;
    bool failed = due > open + now.before.acked + now.now.acked;
    return recent_count(world, &c->recent) == 0 && (failed || now.was);
}
