/* Reads a system's tiers from a snapshot. See tiers_state.h. */
#include "lab/pictures/tiers_state.h"

#include "lab/pictures/shapes.h"
#include "sim/net/sql.h"

static const struct look_call *find_request_call(const struct look *snapshot,
                                                 const struct part *from, const struct part *to)
{
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++)
        if (call->from == from->id && call->to == to->id && !call->copies)
            return call;
    return NULL;
}

static bool tiers_contain_component(const struct tiers *tiers, const struct part *component)
{
    for (int i = 0; i < tiers->count; i++)
        for (int k = 0; k < tiers->list[i].count; k++)
            if (tiers->list[i].members[k].component == component)
                return true;
    return false;
}

/* A standby or a replica belongs to the tier of the component that it can replace. */
static bool tier_calls_replica_group(const struct look *snapshot, const struct tier *tier,
                                     uint32_t family)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        for (int i = 0; component->family == family && i < tier->count; i++)
            if (find_request_call(snapshot, tier->members[i].component, component))
                return true;
    return false;
}

static bool is_process_without_tier(const struct tiers *tiers, const struct part *component)
{
    return catalog[component->kind]->process && component->kind != KIND_SENTINEL &&
           component->kind != KIND_ENDPOINT && !tiers_contain_component(tiers, component);
}

/* Adds the next tier that `callers` use. Returns false if there is none. */
static bool add_called_tier(const struct frame_context *frame, struct tiers *tiers,
                            const struct tier *callers)
{
    const struct look *snapshot = tiers->snapshot;
    struct tier next = {.callers = callers};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count && next.count < tiers->max_members;
         component++)
        if (is_process_without_tier(tiers, component) &&
            (!next.count || component->kind == next.members[0].component->kind) &&
            tier_calls_replica_group(snapshot, callers, component->family))
            next.members[next.count++] = (struct tier_member){
                .component = component, .state = shape_get_component_state(frame, component)};
    if (next.count > 0)
        tiers->list[tiers->count++] = next;
    return next.count > 0;
}

/* Returns false unless every process belongs to a tier. */
static bool group_processes_into_tiers(const struct frame_context *frame, int max_members,
                                       struct tiers *tiers)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *end = snapshot->parts + snapshot->part_count, *client = look_user(snapshot);
    *tiers = (struct tiers){.snapshot = snapshot,
                            .list = {{.members = {{.component = client}}, .count = 1}},
                            .count = 1,
                            .max_members = max_members};
    if (!client || client->stays || snapshot->omitted_processes)
        return false;
    while (tiers->count < MAX_TIERS) {
        const struct tier *last = &tiers->list[tiers->count - 1];
        if (add_called_tier(frame, tiers, last))
            continue;
        /* A server needs all its dependencies, but a balancer needs only one backend. */
        if (!last->callers || last->callers->members[0].component->kind != KIND_SERVER ||
            !add_called_tier(frame, tiers, last->callers))
            break;
    }
    for (const struct part *part = snapshot->parts; part < end; part++) {
        tiers->sentinels += part->kind == KIND_SENTINEL;
        tiers->live_sentinels +=
            part->kind == KIND_SENTINEL && !shape_get_component_state(frame, part);
        if (is_process_without_tier(tiers, part))
            return false;
    }
    return tiers->count > 1;
}

/* The drawing says only whether a component serves requests.  That is misleading if two members of
 * a tier have different jobs, or if a caller can do without the tier. */
static bool are_tiers_redundant(const struct tiers *tiers)
{
    for (int i = 1; i < tiers->count; i++) {
        const struct tier *tier = &tiers->list[i];
        const struct part *first = tier->members[0].component,
                          *caller = tier->callers->members[0].component;
        const struct look_call *call = find_request_call(tiers->snapshot, caller, first);
        /* Behind a DNS endpoint, the call to the endpoint says whether the tier is needed. */
        for (const struct part *part = tiers->snapshot->parts;
             part < tiers->snapshot->parts + tiers->snapshot->part_count; part++)
            if (part->kind == KIND_ENDPOINT && part->to == first->id)
                call = find_request_call(tiers->snapshot, caller, part);
        if (call && (call->optional || call->taken))
            return false;
        for (int k = 1; k < tier->count; k++)
            if (tier->members[k].component->family != first->family &&
                caller->kind != KIND_BALANCER)
                return false;
    }
    return true;
}

bool tier_is_sending(const struct tier *tier)
{
    for (int i = 0; i < tier->count; i++)
        if (tier->members[i].called && !tier->members[i].state)
            return true;
    return false;
}

/* A request that fails at another dependency never reaches the database. */
static bool is_database_skipped(const struct tiers *tiers, const struct tier_member *member,
                                int tier)
{
    const struct part *database = member->component;
    bool has_sibling = tiers->list[tier].callers == tiers->list[tier - 1].callers;
    return has_sibling && sql_is_database(database->kind) && !member->state &&
           tiers->snapshot->status.is_down &&
           look_number(tiers->snapshot, database, "throughput") == 0;
}

static void trace_requests_through_tiers(const struct frame_context *frame, struct tiers *tiers)
{
    struct tier_member *client = &tiers->list[0].members[0];
    client->called = frame_context_client_is_active(frame, 0, client->component);
    for (int i = 1; i < tiers->count; i++)
        for (int from = 0; from < tiers->list[i].callers->count; from++)
            for (int to = 0; to < tiers->list[i].count; to++) {
                struct tier_member *caller =
                    &tiers->list[tiers->list[i].callers - tiers->list].members[from];
                struct tier_member *callee = &tiers->list[i].members[to];
                const struct look_call *call =
                    find_request_call(tiers->snapshot, caller->component, callee->component);
                if (!caller->called || caller->state || !call || !call->used)
                    continue;
                callee->called |= !call->cut && !is_database_skipped(tiers, callee, i);
                callee->is_cut_off |= call->cut;
                caller->is_blocked |=
                    caller->component->kind == KIND_SERVER && (call->cut || callee->state);
            }
    /* A path can be complete and still fail, as with a read-only replica or a stale connection. */
    bool is_stalled = tiers->snapshot->status.requests.failed > 0 &&
                      look_number(tiers->snapshot, client->component, "throughput") == 0;
    bool next_succeeds = true;
    for (int i = tiers->count - 1; i >= 0; i--) {
        struct tier *tier = &tiers->list[i];
        bool any_succeeds = false;
        bool has_no_backend = i > 0 && tier->callers->members[0].component->kind == KIND_BALANCER &&
                              tier_is_sending(tier->callers) && !tier_is_sending(tier);
        for (int k = 0; k < tier->count; k++) {
            struct tier_member *member = &tier->members[k];
            bool rejects_writes = redis_has_role(tiers->snapshot, member->component, "replica") &&
                                  writes_of_all(tiers->snapshot).acked > 0;
            member->ejected = has_no_backend && !member->state && !member->is_cut_off;
            member->succeeds = member->called && !member->state && !member->is_blocked &&
                               next_succeeds && !is_stalled && !rejects_writes;
            any_succeeds = any_succeeds || member->succeeds;
        }
        next_succeeds = any_succeeds;
    }
}

bool tiers_read_state(const struct frame_context *frame, int max_members, struct tiers *tiers)
{
    if (!group_processes_into_tiers(frame, max_members, tiers) || !are_tiers_redundant(tiers))
        return false;
    trace_requests_through_tiers(frame, tiers);
    return true;
}
