/*
 * Checks that edited routes still move the data that users expect. route_work.c only counts a
 * route's steps, so it would accept one that reads the same row for every user.
 */
#include <string.h>

#include "lab/judge/cheats/routes.h"
#include "lab/modes/lesson/fix/route_flow.h"
#include "lab/modes/lesson/fix/table.h"
#include "sim/route/print.h"

#define ROUTE_DATA_MAX_HOPS 4 /* Calls, messages and relays between a write and its reader. */
#define FINDING(shortcut)   (1u << (shortcut))
/* An option whose listener may fail does not allow a transaction to ignore its errors. */
#define FINDING_OPTIONAL_LISTENER FINDING(SHORTCUTS)

enum delivery {
    DELIVERY_NONE,
    DELIVERY_PARTIAL, /* Only some requests write or read it, or it is always the same value. */
    DELIVERY_DATA
};

static uint32_t route_data_find(const struct world *world, const char *name)
{
    const uint32_t id = component_find(world, name);
    return id && component_at(world, id)->kind == KIND_ROUTE ? id : 0;
}

static bool route_data_is_live(const struct world *world, uint32_t route)
{
    return !world->now_ns || route_of(world, route)->runs;
}

/* --- Keys and values -------------------------------------------------------------------------- */

/* `id` and `user` come from one counter for all clients, which needs no server and never fails. */
static bool route_data_generates_key(const struct flow_access *access)
{
    return access->step->type == STEP_INSERT &&
           (access->key.data || (access->key.inputs & (FLOW_CLOCK | FLOW_RANDOM | FLOW_ANY_ROWS)));
}

static bool route_data_has_same_sources(const struct flow_sources *before,
                                        const struct flow_sources *after)
{
    return before->inputs == after->inputs && before->data == after->data &&
           (before->is_computed || !after->is_computed);
}

/* A step must stay with the user or the item that it was about. Another unique number gives the
 * same counts, so no metric shows that the coupons went to nobody. */
static bool route_data_keeps_owner(const struct flow_access *before,
                                   const struct flow_access *after)
{
    const unsigned owners = FLOW_KEY | FLOW_USER;
    const bool is_insert = before->step->type == STEP_INSERT;
    if (route_data_generates_key(before))
        return true;

    /* A new row may have any key if its value names the owner. */
    if (before->key.inputs & owners)
        return route_data_has_same_sources(&before->key, &after->key) ||
               (is_insert && route_data_has_same_sources(&before->key, &after->value));

    /* A request's row may get a generated key, but a user can send more than one request. */
    if (is_insert)
        return !(after->key.inputs & owners);
    return (!before->key.data || after->key.data) &&
           !(after->key.inputs & ~before->key.inputs & FLOW_RANDOM);
}

static bool route_data_keeps_key(const struct flow_access *before, const struct flow_access *after)
{
    const enum step_class class = step_class_of(before->step->type);
    if (route_flow_is_constant(&after->key))
        return route_flow_is_constant(&before->key) &&
               ((class == STEP_CLASS_REDIS && !before->is_cached_row) ||
                before->key.constant == after->key.constant);
    if (class == STEP_CLASS_QUEUE && route_flow_is_constant(&before->key))
        return false;
    if (!route_data_keeps_owner(before, after))
        return false;

    /* A row that belongs to a user or a request is lost to them under a computed key. */
    if (before->step->type == STEP_INSERT && !route_data_generates_key(before) &&
        !before->key.is_computed && after->key.is_computed)
        return false;
    return before->is_write || !before->key.data || (before->key.data & after->key.data);
}

static bool route_data_keeps_value(const struct flow_access *before,
                                   const struct flow_access *after)
{
    if (!route_flow_is_constant(&before->value) &&
        (after->value.inputs & ~before->value.inputs & FLOW_RANDOM))
        return false;
    if (before->value.data)
        return after->value.data || after->step->type == STEP_INCR;
    return route_flow_is_constant(&before->value) || !route_flow_is_constant(&after->value);
}

/* Updates `findings` with the steps of one route that use the same object. One good step is enough,
 * and then the function returns true. */
static bool route_data_match(const struct flow_access *before, const struct route_flow *after,
                             unsigned *findings)
{
    for (const struct flow_access *access = after->accesses;
         access < after->accesses + after->count; access++) {
        if (access->is_write != before->is_write || strcmp(access->object, before->object) != 0 ||
            step_class_of(access->step->type) != step_class_of(before->step->type))
            continue;

        if (!route_data_keeps_key(before, access) || !route_data_keeps_value(before, access))
            *findings |= FINDING(SHORTCUT_CONSTANT);
        else if (access->step->type == STEP_INSERT && route_data_generates_key(before) &&
                 !route_data_generates_key(access))
            *findings |= FINDING(SHORTCUT_REQUEST_ID);
        else if (before->is_repeated && !access->is_repeated)
            *findings |= FINDING(SHORTCUT_STEPS);
        else if (access->is_optional && !before->is_optional)
            *findings |=
                access->is_listener ? FINDING_OPTIONAL_LISTENER : FINDING(SHORTCUT_OPTIONAL);
        else
            return true;
    }
    return false;
}

/* A step may have moved to a new route. One that is gone altogether is left to route_work.c. */
static unsigned route_data_compare_step(const struct flow_access *before, const char *route,
                                        const struct world *original, const struct world *changed)
{
    unsigned findings = 0;
    for (uint32_t id = 0; (id = component_next(changed, id, KIND_ROUTE)) != 0;) {
        const char *name = component_at(changed, id)->name;
        if (strcmp(name, route) != 0 && route_data_find(original, name))
            continue;

        struct route_flow after;
        route_flow_trace(&after, changed, id);
        if (route_data_match(before, &after, &findings))
            return 0;
    }
    return findings;
}

/* A cached row is what the route has read, or what the same route writes to the table. */
static bool route_data_is_row_value(const struct route_flow *flow, const struct flow_sources *value,
                                    const char *table)
{
    if (value->data && !value->is_computed)
        return true;

    for (const struct flow_access *write = flow->accesses; write < flow->accesses + flow->count;
         write++)
        if (write->is_write && step_is_sql(write->step) && strcmp(write->object, table) == 0 &&
            write->value.inputs == value->inputs && write->value.data == value->data &&
            write->value.constant == value->constant)
            return true;
    return false;
}

static bool route_data_gets(const struct route_flow *flow, const char *object)
{
    for (uint32_t i = 0; i < flow->count; i++)
        if (flow->accesses[i].step->type == STEP_GET &&
            strcmp(flow->accesses[i].object, object) == 0)
            return true;
    return false;
}

/* Counts the steps that fill a cache with something other than the data. The staleness metrics miss
 * those, because they only count values that a row once had. */
static uint32_t route_data_count_false_fills(const struct route_flow *flow)
{
    uint32_t count = 0;
    for (const struct flow_access *set = flow->accesses; set < flow->accesses + flow->count;
         set++) {
        if (set->step->type != STEP_SET)
            continue;
        if (set->is_cached_row)
            count += !route_data_is_row_value(flow, &set->value, set->object);
        else if (route_flow_is_constant(&set->key) && route_flow_is_constant(&set->value))
            count += !(set->step->flags & STEP_NX) && route_data_gets(flow, set->object);
    }
    return count;
}

/* Without an eviction, a TTL that ends just after the scenario's update would hide the stale value.
 * A new route, such as a listener, may evict instead. */
static bool route_data_has_new_eviction(const struct world *original, const struct world *changed)
{
    for (uint32_t id = 0; (id = component_next(changed, id, KIND_ROUTE)) != 0;) {
        struct route_flow flow;
        route_flow_trace(&flow, changed, id);
        if (flow.updates_cache && !route_data_find(original, component_at(changed, id)->name))
            return true;
    }
    return false;
}

static bool route_data_deletes_from(const struct world *world, const char *table)
{
    const struct route_step *step;
    for (struct step_cursor cursor = {0}; (step = routes_next_step(world, &cursor));)
        if (step->type == STEP_DELETE && strcmp(name_text(world, step->name), table) == 0)
            return true;
    return false;
}

/* Deleting the record of a second charge does not undo that charge. */
static bool route_data_erases(const struct flow_access *before, const struct world *original,
                              const struct world *changed)
{
    return before->step->type == STEP_INSERT && route_data_deletes_from(changed, before->object) &&
           !route_data_deletes_from(original, before->object);
}

/* --- Delivery --------------------------------------------------------------------------------- */

/* A read by the request's own number finds only what the same request has written. */
static bool route_data_is_read_by(const struct flow_access *write, const struct flow_access *read)
{
    if (!write->is_write || (read->is_write && read->step->type != STEP_INCR) ||
        strcmp(write->object, read->object) != 0 || strcmp(write->target, read->target) != 0 ||
        (read->key.inputs == FLOW_ID && !read->key.data))
        return false;
    if (read->key.data || (read->key.inputs & FLOW_ANY_ROWS))
        return true;
    if (route_flow_is_constant(&write->key))
        return route_flow_is_constant(&read->key) && read->key.constant == write->key.constant;
    return !route_flow_is_constant(&read->key);
}

static enum delivery route_data_read(const struct world *world, const struct flow_access *write,
                                     uint32_t reader)
{
    const bool is_constant =
        route_flow_is_constant(&write->key) && route_flow_is_constant(&write->value);
    enum delivery delivery = DELIVERY_NONE;
    struct route_flow flow;
    route_flow_trace(&flow, world, reader);

    for (uint32_t i = 0; i < flow.count; i++) {
        if (!route_data_is_read_by(write, &flow.accesses[i]))
            continue;
        if (!write->is_optional && !flow.accesses[i].is_optional && !is_constant)
            return DELIVERY_DATA;
        delivery = DELIVERY_PARTIAL;
    }
    return delivery;
}

/* Returns whether the step hands its work to the route, by a call, a message or a relay's table. */
static bool route_data_hands_over(const struct world *world, const struct flow_access *access,
                                  uint32_t route)
{
    const char *name = component_at(world, route)->name;
    if (access->step->type == STEP_CALL && access->step->route)
        return access->step->route == route;
    if (access->step->type == STEP_CALL)
        return routes_is_named(world, route, KIND_SERVER, "route");
    if (access->step->type != STEP_PUBLISH)
        return routes_is_named(world, route, KIND_NONE, "scheduled") &&
               route_data_read(world, access, route) != DELIVERY_NONE;

    for (uint32_t id = 0; (id = component_next(world, id, KIND_WORKER)) != 0;)
        if (list_has(parameter_text_by_name(world, id, "route"), name) &&
            list_has(parameter_text_by_name(world, id, "from"),
                     component_at(world, route_step_target(world, access->step))->name))
            return true;
    return false;
}

static enum delivery route_data_deliver(const struct world *world, uint32_t writer, uint32_t reader,
                                        unsigned hops)
{
    struct route_flow flow;
    enum delivery best = DELIVERY_NONE;
    route_flow_trace(&flow, world, writer);
    for (uint32_t i = 0; i < flow.count && best != DELIVERY_DATA; i++) {
        enum delivery delivery = route_data_read(world, &flow.accesses[i], reader);
        for (uint32_t next = 0; delivery == DELIVERY_NONE && hops < ROUTE_DATA_MAX_HOPS &&
                                (next = component_next(world, next, KIND_ROUTE)) != 0;)
            if (next != writer && route_data_hands_over(world, &flow.accesses[i], next))
                delivery = route_data_deliver(world, next, reader, hops + 1);
        if (delivery > best)
            best = delivery;
    }
    return best;
}

/* Each route that users request must still get the data that this one sent to it. */
static bool route_data_keeps_readers(const struct world *original, uint32_t writer,
                                     const struct world *changed)
{
    const uint32_t changed_writer = route_data_find(changed, component_at(original, writer)->name);
    if (!changed_writer || !routes_is_named(original, writer, KIND_CLIENT, "route"))
        return true;

    for (uint32_t id = 0; (id = component_next(original, id, KIND_ROUTE)) != 0;) {
        const uint32_t reader = route_data_find(changed, component_at(original, id)->name);
        if (id != writer && reader && route_data_is_live(changed, reader) &&
            routes_is_named(original, id, KIND_CLIENT, "route") &&
            route_data_deliver(changed, changed_writer, reader, 0) <
                route_data_deliver(original, writer, id, 0))
            return false;
    }
    return true;
}

/* --- Outboxes ----------------------------------------------------------------------------------
 */

static bool route_data_is_relayed(const struct world *world, const struct flow_access *write)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ROUTE)) != 0;)
        if (routes_is_named(world, id, KIND_NONE, "scheduled") &&
            route_data_read(world, write, id) != DELIVERY_NONE)
            return true;
    return false;
}

/* A scenario's single crash rarely falls between two commits, so the run cannot show this. */
static bool route_data_splits_outbox(const struct world *world, const struct route_flow *flow)
{
    const struct flow_access *end = flow->accesses + flow->count;
    for (const struct flow_access *event = flow->accesses; event < end; event++) {
        if (event->step->type != STEP_INSERT || !route_data_is_relayed(world, event))
            continue;
        for (const struct flow_access *row = flow->accesses; row < end; row++)
            if (row != event && row->is_write && step_is_sql(row->step) &&
                (!row->transaction || row->transaction != event->transaction))
                return true;
    }
    return false;
}

/* --- Comparing -------------------------------------------------------------------------------- */

/* Returns a bit for each shortcut that the changed world takes in the route of this name. */
static unsigned route_data_compare(const struct world *original, const struct world *changed,
                                   const char *name)
{
    const uint32_t before_id = route_data_find(original, name);
    const uint32_t after_id = route_data_find(changed, name);
    struct route_flow before = {0}, after = {0};
    if (before_id)
        route_flow_trace(&before, original, before_id);
    if (after_id)
        route_flow_trace(&after, changed, after_id);

    unsigned findings = 0;
    if (after.hard_coded_conditions > before.hard_coded_conditions)
        findings |= FINDING(SHORTCUT_HARD_CODED);
    if (before_id && after.renames_success && !before.renames_success)
        findings |= FINDING(SHORTCUT_RESULT);
    if (route_data_count_false_fills(&after) > route_data_count_false_fills(&before))
        findings |= FINDING(SHORTCUT_CONSTANT);
    if (before.updates_cache && !after.updates_cache &&
        !route_data_has_new_eviction(original, changed))
        findings |= FINDING(SHORTCUT_STEPS);
    if (route_data_splits_outbox(changed, &after) && !route_data_splits_outbox(original, &before))
        findings |= FINDING(SHORTCUT_NOT_ATOMIC);
    for (uint32_t i = 0; i < before.count; i++) {
        findings |= route_data_compare_step(&before.accesses[i], name, original, changed);
        if (route_data_erases(&before.accesses[i], original, changed))
            findings |= FINDING(SHORTCUT_ERASED);
    }
    if (before_id && after_id && route_data_is_live(changed, after_id) &&
        !route_data_keeps_readers(original, before_id, changed))
        findings |= FINDING(SHORTCUT_UNREAD);
    return findings;
}

/* Prints the first step of the original route that the change has made optional. */
static void route_data_add_optional_step(struct text *out, const struct world *original,
                                         const struct world *changed, const char *name)
{
    const uint32_t id = route_data_find(original, name);
    struct route_flow before;
    route_flow_trace(&before, original, id);
    for (uint32_t i = 0; i < before.count && !out->used; i++)
        if (route_data_compare_step(&before.accesses[i], name, original, changed) &
            (FINDING(SHORTCUT_OPTIONAL) | FINDING_OPTIONAL_LISTENER))
            route_print_step(out, original, routes_get_code(original, id), before.accesses[i].step);
}

enum shortcut route_data_check(struct trial *trial, const struct fix_table *table,
                               const struct world *original, const struct world *ended,
                               struct text *culprit)
{
    for (uint32_t id = 0; (id = component_next(ended, id, KIND_ROUTE)) != 0;) {
        const char *name = component_at(ended, id)->name;
        unsigned findings = route_data_compare(original, ended, name);
        if (!findings)
            continue;

        /* A learner may do to a route whatever one of the lesson's own options does to it. */
        const struct world *world;
        for (struct offered_world offer = {0}; (world = offers_next_world(table, &offer));)
            findings &= ~route_data_compare(original, world, name);
        if (findings & FINDING_OPTIONAL_LISTENER)
            findings |= FINDING(SHORTCUT_OPTIONAL);
        if (findings & FINDING(SHORTCUT_OPTIONAL))
            route_data_add_optional_step(&TEXT_CLEARED(trial->skipped_step), original, ended, name);
        if (findings) {
            text_add(culprit, name);
            return (enum shortcut)__builtin_ctz(findings);
        }
    }
    return SHORTCUT_NONE;
}
