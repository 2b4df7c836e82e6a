/* Finds out why messages wait for their consumers. See root_cause.h. */
#include "lab/session/snapshot/root_cause_search.h"
#include "sim/net/sql.h"

/* Returns NULL unless the consumer has joined a Kafka group. */
static const struct partition_assignment *root_cause_find_assignment(const struct look *snapshot,
                                                                     const struct part *consumer)
{
    for (uint32_t i = 0; i < snapshot->waits.assignment_count; i++)
        if (snapshot->waits.assignments[i].worker == consumer->id &&
            snapshot->waits.assignments[i].group)
            return &snapshot->waits.assignments[i];
    return NULL;
}

/* Kafka's backlog is that of the whole group, in which a member may have nothing to do. */
static bool root_cause_is_idle_member(const struct look *snapshot, const struct part *consumer)
{
    const struct partition_assignment *assignment = root_cause_find_assignment(snapshot, consumer);
    return assignment && assignment->lag + assignment->unassigned_lag <= ROOT_CAUSE_MIN_BACKLOG;
}

bool root_cause_has_backlog(const struct look *snapshot, const struct part *consumer)
{
    if (consumer->kind != KIND_WORKER || consumer->hides ||
        root_cause_is_idle_member(snapshot, consumer))
        return false;
    if (consumer->impairments.stuck_messages > 1 ||
        look_number(snapshot, consumer, "backlog") >
            ROOT_CAUSE_MIN_BACKLOG + snapshot->status.offered)
        return true;

    /* RabbitMQ hides a backlog in the prefetch. Kafka's lag also counts what awaits a commit. */
    return look_broker(snapshot, consumer, KIND_RABBITMQ) &&
           look_number(snapshot, consumer, "lag") > ROOT_CAUSE_MIN_BACKLOG &&
           look_number(snapshot, consumer, "oldest") > (int64_t)SECOND_NS;
}

bool root_cause_has_any_backlog(const struct look *snapshot)
{
    for (const struct part *process = snapshot->parts;
         process < snapshot->parts + snapshot->part_count; process++)
        if (root_cause_has_backlog(snapshot, process) ||
            (process->kind == KIND_RABBITMQ &&
             look_number(snapshot, process, "ready") >
                 ROOT_CAUSE_MIN_BACKLOG + snapshot->status.offered))
            return true;
    return false;
}

/* Returns REASON_NONE if the consumer receives messages. */
static struct root_cause root_cause_check_consumer(const struct look *snapshot,
                                                   const struct part *consumer)
{
    const struct part *broker = look_part_id(snapshot, consumer->to);
    if (root_cause_is_unavailable(snapshot, consumer))
        return (struct root_cause){consumer, .reason = REASON_UNAVAILABLE};
    if (consumer->percent[RESOURCE_WORKERS] >= ROOT_CAUSE_FULL_POOL_PERCENT &&
        !consumer->impairments.stuck_messages)
        return (struct root_cause){0}; /* It is still busy with what it has fetched. */
    if (broker && root_cause_is_unavailable(snapshot, broker))
        return (struct root_cause){broker, .reason = REASON_UNAVAILABLE};
    if (broker && consumer->cut_to && broker->is_isolated)
        return (struct root_cause){broker, .reason = REASON_PARTITION};
    if (consumer->cut_to)
        return (struct root_cause){consumer, .reason = REASON_PARTITION};
    return (struct root_cause){0};
}

/* Publishers without confirms notice nothing, so no request records this cause. */
static void root_cause_visit_broker(struct cause_search *search, const struct part *broker)
{
    root_cause_visit(search, broker);
    if (root_cause_is_unavailable(search->snapshot, broker))
        root_causes_add(&search->causes, (struct root_cause){broker, .reason = REASON_UNAVAILABLE});
    else if (broker->is_isolated)
        root_causes_add(&search->causes, (struct root_cause){broker, .reason = REASON_PARTITION});
}

/* A message whose write fails is delivered again at once. Returns the database that these retries
 * have saturated, or NULL. */
static const struct part *root_cause_find_unwritable_database(const struct look *snapshot,
                                                              const struct part *consumer)
{
    if (!look_number(snapshot, consumer, "sql_errors"))
        return NULL;

    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct part *callee = root_cause_find_callee(snapshot, &snapshot->calls[i], consumer);
        if (callee && sql_is_database(callee->kind) && !part_is_stopped(callee) &&
            callee->impairments.present & IMPAIRMENT_DISK_FAULTS &&
            callee->impairments.harmful & IMPAIRMENT_BIT(IMPAIRMENT_CPU))
            return callee;
    }
    return NULL;
}

/* After a rebalance, a member is overloaded by the partitions that it has taken over. */
static void root_cause_prepend_lost_members(struct root_causes *causes, const struct look *snapshot)
{
    const struct partition_assignment *busy =
        root_cause_find_assignment(snapshot, causes->list[0].component);
    for (uint32_t i = 0; busy && busy->partitions > 1 && i < snapshot->waits.assignment_count;
         i++) {
        const struct partition_assignment *other = &snapshot->waits.assignments[i];
        const struct part *member = look_part_id(snapshot, other->worker);
        if (!member || other->group != busy->group)
            continue;

        const struct root_cause stop = root_cause_check_consumer(snapshot, member);
        if (stop.component == member)
            root_causes_insert(causes, 0, stop);
    }
}

struct root_causes root_causes_of_backlog(const struct look *snapshot)
{
    struct cause_search search = {.snapshot = snapshot, .is_for_backlog = true};
    const struct part *broker = look_part_id(snapshot, snapshot->status.requests.dead_broker);
    if (broker)
        root_cause_visit_broker(&search, broker);

    for (const struct part *consumer = snapshot->parts;
         consumer < snapshot->parts + snapshot->part_count; consumer++) {
        if (!root_cause_has_backlog(snapshot, consumer))
            continue;

        const struct root_cause stop = root_cause_check_consumer(snapshot, consumer);
        const struct part *database = root_cause_find_unwritable_database(snapshot, consumer);
        if (stop.reason != REASON_NONE)
            root_causes_add(&search.causes, stop);
        else if (database)
            root_causes_add_impairments(&search.causes, database,
                                        database->impairments.present & IMPAIRMENT_DISK_FAULTS);
        else
            root_cause_visit(&search, consumer);
    }

    struct root_causes causes = root_cause_conclude(&search);
    if (causes.count && root_cause_is_saturation(causes.list[0]))
        root_cause_prepend_lost_members(&causes, snapshot);
    return causes;
}
