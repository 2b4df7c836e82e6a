/*
 * Models Alertmanager, which groups alerts and decides when to send notifications.
 *
 * A group first notifies after group_wait, and then checks for changes once per group_interval.
 * Sources: Alertmanager 0.25 (dispatch/dispatch.go, notify/notify.go); TRUTH alarm.am.*.
 */
#include "sim/monitor/monitor_state.h"

#include "sim/client/downtime.h"
#include "sim/engine/str.h"

#define MAINTENANCE_NS (30 * SECOND_NS) /* Dispatcher.run removes empty groups this often. */
#define DELAY_NS       (2 * MS_NS)      /* maximum delay in handling a tick or sending a message */

static struct alertmanager *manager_of(const struct world *world, uint32_t id)
{
    return &monitor_of(world, id)->manager;
}

static struct alert_instance *alert_instance_at(const struct world *world, uint32_t id, uint32_t i)
{
    return vector_at(&world->region, &manager_of(world, id)->instances, i);
}

static struct alert_group *group_at(const struct world *world, uint32_t id, uint32_t index)
{
    return vector_at(&world->region, &manager_of(world, id)->groups, index);
}

/* --- Groups ----------------------------------------------------------------------------------- */

static struct group_key key_of(const struct world *world, uint32_t id,
                               const struct alert_instance *instance)
{
    const char *labels = parameter_text(world, id, MONITOR_GROUP_BY);
    struct group_key key = {0};
    char label[NAME_BYTES];
    if (component_at(world, instance->alert)->kind == KIND_ALERT)
        key.severity = (uint32_t)parameter_get(world, instance->alert, ALERT_SEVERITY);
    while (text_list_next(&labels, label, sizeof label)) {
        bool is_wildcard = strcmp(label, "...") == 0;
        if (is_wildcard || strcmp(label, "alertname") == 0)
            key.alert = instance->alert;
        if (is_wildcard || strcmp(label, "name") == 0)
            key.target = instance->target;
        if (is_wildcard || strcmp(label, "le") == 0)
            key.bucket = instance->bucket;
    }
    return key;
}

bool group_by_check(const char *labels, struct error *error)
{
    char label[NAME_BYTES];
    while (text_list_next(&labels, label, sizeof label))
        if (!word_listed(label, "alertname name severity le ..."))
            return error_set(error, ERROR_GROUP_BY, MONITOR_GROUP_BY, label);
    return true;
}

/* Returns whether the group was empty at the Dispatcher's last maintenance run. */
static bool is_cleared(const struct world *world, uint32_t id, const struct alert_group *group)
{
    uint64_t start_ns = manager_of(world, id)->start_ns;
    return group->count == 0 && (world->now_ns - start_ns) / MAINTENANCE_NS >
                                    (group->empty_since_ns - start_ns) / MAINTENANCE_NS;
}

/* Returns the index of the group with this key, creating it if necessary. A removed group keeps
 * its notification log. */
static uint32_t alert_group_find_or_create(struct world *world, uint32_t id,
                                           const struct group_key *key)
{
    struct vector *groups = &manager_of(world, id)->groups;
    for (uint32_t i = 0; i < groups->count; i++)
        if (memcmp(&group_at(world, id, i)->key, key, sizeof *key) == 0)
            return i;
    struct alert_group *group = vector_push(&world->region, groups, sizeof *group);
    if (group == NULL)
        return UINT32_MAX;
    group->key = *key;
    return groups->count - 1;
}

static void schedule_group_flush(struct world *world, uint32_t id, uint32_t index, uint64_t time_ns)
{
    struct alert_group *group = group_at(world, id, index);
    world_cancel(world, group->flush_timer);
    group->flush_timer = monitor_schedule(world, id, time_ns, MONITOR_EVENT_GROUP, index);
}

static void group_leave(struct world *world, uint32_t id, struct alert_instance *instance)
{
    struct alert_group *group = group_at(world, id, instance->group - 1);
    instance->group = 0;
    if (--group->count == 0)
        group->empty_since_ns = world->now_ns;
}

void manager_receive_alert(struct world *world, uint32_t id, uint32_t index)
{
    struct alert_instance *instance = alert_instance_at(world, id, index);
    const struct group_key key = key_of(world, id, instance);
    uint64_t wait_ns = parameter_get(world, id, MONITOR_GROUP_WAIT);
    uint32_t group_index =
        manager_of(world, id)->up != 0 ? alert_group_find_or_create(world, id, &key) : UINT32_MAX;
    if (group_index == UINT32_MAX)
        return;
    struct alert_group *group = group_at(world, id, group_index);
    if (group->is_active == 0 || is_cleared(world, id, group)) {
        group->is_active = 1;
        group->has_flushed = 0;
        schedule_group_flush(world, id, group_index, world->now_ns + wait_ns);
    }
    if (instance->group != group_index + 1) {
        if (instance->group != 0)
            group_leave(world, id, instance);
        instance->group = group_index + 1;
        group->count++;
    }
    if (group->has_flushed == 0 && instance->starts_ns + wait_ns < world->now_ns)
        schedule_group_flush(world, id, group_index, world->now_ns);
}

/* --- Notification contents -------------------------------------------------------------------- */

/* Returns whether the alert belongs to the group and is not silenced, so that a notification
 * would include it. */
static bool notification_includes(const struct world *world, uint32_t group,
                                  const struct alert_instance *instance)
{
    bool removed = component_at(world, instance->alert)->kind != KIND_ALERT;
    uint64_t silenced_until_ns =
        removed ? instance->silenced_until_ns : alert_of(world, instance->alert)->silenced_until_ns;
    return instance->group == group + 1 && silenced_until_ns <= world->now_ns;
}

static bool alert_is_resolved(const struct world *world, const struct alert_instance *instance)
{
    return instance->ends_ns <= world->now_ns;
}

static bool alert_was_notified(const struct world *world, const struct alert_group *group,
                               const struct alert_instance *instance)
{
    for (uint32_t i = 0; i < group->notified.count; i++) {
        const struct notified_alert *notified = vector_at(&world->region, &group->notified, i);
        if (notified->alert == instance->alert && notified->target == instance->target &&
            notified->bucket == instance->bucket &&
            (notified->resolved != 0) == alert_is_resolved(world, instance))
            return true;
    }
    return false;
}

static bool last_notification_had_firing(const struct world *world, const struct alert_group *group)
{
    for (uint32_t i = 0; i < group->notified.count; i++)
        if (((const struct notified_alert *)vector_at(&world->region, &group->notified, i))
                ->resolved == 0)
            return true;
    return false;
}

/* Mirrors DedupStage.needsUpdate. */
static bool group_needs_update(struct world *world, uint32_t id, uint32_t index)
{
    const struct alert_group *group = group_at(world, id, index);
    uint32_t present = 0, firing = 0, new_firing = 0, new_resolved = 0;
    for (uint32_t i = 0; i < manager_of(world, id)->instances.count; i++) {
        const struct alert_instance *instance = alert_instance_at(world, id, i);
        if (!notification_includes(world, index, instance))
            continue;
        bool is_resolved = alert_is_resolved(world, instance),
             is_new = !alert_was_notified(world, group, instance);
        present++;
        firing += !is_resolved;
        new_firing += !is_resolved && is_new;
        new_resolved += is_resolved && is_new;
    }
    if (new_firing != 0)
        return true;
    if (firing == 0) /* Silenced alerts are never reported, even when they resolve. */
        return present != 0 && last_notification_had_firing(world, group);
    uint64_t checked_ns = world->now_ns + stream_below(&manager_of(world, id)->delays, DELAY_NS);
    return new_resolved != 0 ||
           group->notified_ns + parameter_get(world, id, MONITOR_REPEAT_INTERVAL) < checked_ns;
}

/* --- Sending notifications -------------------------------------------------------------------- */

/* Returns whether `first` is its rule's first series in the notification. If so, *firing is the
 * number of that rule's firing series. */
static bool count_firing_if_first(const struct world *world, uint32_t id, uint32_t index,
                                  uint32_t first, uint32_t *firing)
{
    uint32_t alert = alert_instance_at(world, id, first)->alert;
    *firing = 0;
    for (uint32_t i = 0; i < manager_of(world, id)->instances.count; i++) {
        const struct alert_instance *instance = alert_instance_at(world, id, i);
        if (instance->alert != alert || !notification_includes(world, index, instance))
            continue;
        if (i < first)
            return false;
        *firing += !alert_is_resolved(world, instance);
    }
    return true;
}

static void record_page(struct world *world, uint32_t alert)
{
    if (component_at(world, alert)->kind != KIND_ALERT)
        return;
    struct alert *state = alert_of(world, alert);
    if (state->pages++ == 0) {
        state->first_page_ns = world->now_ns;
        state->downtime_at_page_ns = downtime_ns(world);
    }
    state->last_page_ns = world->now_ns;
}

/* Sends the notification to a pager outside the simulated network, so delivery always succeeds. */
static void send_group_notification(struct world *world, uint32_t id, uint32_t index)
{
    bool is_page = group_at(world, id, index)->key.severity == SEVERITY_PAGE, any_firing = false;
    for (uint32_t i = 0; i < manager_of(world, id)->instances.count; i++) {
        uint32_t firing, alert = alert_instance_at(world, id, i)->alert;
        if (!notification_includes(world, index, alert_instance_at(world, id, i)) ||
            !count_firing_if_first(world, id, index, i, &firing))
            continue;
        if (firing != 0 && is_page)
            record_page(world, alert);
        trace(world, id,
              firing == 0 ? TRACE_RESOLVED
              : is_page   ? TRACE_PAGED
                          : TRACE_TICKET,
              alert, firing);
        any_firing = any_firing || firing != 0;
    }
    monitor_of(world, id)->pages += is_page && any_firing;
}

/* Updates the notification log, like SetNotifiesStage. */
static void update_notification_log(struct world *world, uint32_t id, uint32_t index)
{
    vector_clear(&world->region, &group_at(world, id, index)->notified);
    for (uint32_t i = 0; i < manager_of(world, id)->instances.count; i++) {
        const struct alert_instance *instance = alert_instance_at(world, id, i);
        if (!notification_includes(world, index, instance))
            continue;
        struct notified_alert *notified =
            vector_push(&world->region, &group_at(world, id, index)->notified, sizeof *notified);
        if (notified != NULL)
            *notified = (struct notified_alert){instance->alert, instance->target, instance->bucket,
                                                alert_is_resolved(world, instance)};
    }
    group_at(world, id, index)->notified_ns =
        world->now_ns + stream_below(&manager_of(world, id)->delays, DELAY_NS);
}

void manager_flush_group(struct world *world, uint32_t id, uint32_t index)
{
    struct alert_group *group = group_at(world, id, index);
    group->flush_timer = 0;
    if (is_cleared(world, id, group)) {
        group->is_active = 0;
        return;
    }
    group->has_flushed = 1;
    schedule_group_flush(world, id, index,
                         world->now_ns + parameter_get(world, id, MONITOR_GROUP_INTERVAL));
    if (group_needs_update(world, id, index)) {
        send_group_notification(world, id, index);
        update_notification_log(world, id, index);
    }
    for (uint32_t i = 0; i < manager_of(world, id)->instances.count; i++) {
        struct alert_instance *instance = alert_instance_at(world, id, i);
        if (instance->group == index + 1 && alert_is_resolved(world, instance))
            group_leave(world, id, instance);
    }
}

/* --- Process lifecycle ------------------------------------------------------------------------ */

void manager_start(struct world *world, uint32_t id)
{
    struct alertmanager *manager = manager_of(world, id);
    if (manager->up != 0)
        return;
    manager->up = 1;
    manager->generation++;
    manager->start_ns = world->now_ns;
    manager->delays = stream_of(world->seed, component_at(world, id)->name, "delays");
}

void manager_stop(struct world *world, uint32_t id)
{
    struct alertmanager *manager = manager_of(world, id);
    for (uint32_t i = 0; i < manager->groups.count; i++) {
        world_cancel(world, group_at(world, id, i)->flush_timer);
        vector_clear(&world->region, &group_at(world, id, i)->notified);
    }
    vector_clear(&world->region, &manager->groups);
    vector_clear(&world->region, &manager->instances);
    manager->up = 0;
}

/* After a reload, a new Dispatcher regroups all current alerts. */
void manager_reload(struct world *world, uint32_t id)
{
    struct alertmanager *manager = manager_of(world, id);
    for (uint32_t i = 0; i < manager->groups.count; i++) {
        struct alert_group *group = group_at(world, id, i);
        world_cancel_timer(world, &group->flush_timer);
        group->is_active = 0;
    }
    for (uint32_t i = 0; i < manager->instances.count; i++)
        if (alert_instance_at(world, id, i)->group != 0)
            manager_receive_alert(world, id, i);
}
