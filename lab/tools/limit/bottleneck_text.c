/* Names a bottleneck: "the thread pool of chat (maxThreads=200)". */
#include "lab/tools/limit/bottleneck_table.h"

#include "sim/saturation.h"

#include <string.h>

#define MAX_LISTED_NAMES 3

/* The first few components of a set, and the size of the set. */
struct id_set {
    uint32_t first[MAX_LISTED_NAMES], count;
};

static void id_set_add(struct id_set *id_set, uint32_t id)
{
    if (id_set->count < MAX_LISTED_NAMES)
        id_set->first[id_set->count] = id;
    id_set->count++;
}

static void append_names(struct text *text, const struct world *world, const struct id_set *id_set,
                         enum language language)
{
    const bool ko = language == LANGUAGE_KO;
    const uint32_t listed = id_set->count <= MAX_LISTED_NAMES ? id_set->count : 1;
    for (uint32_t i = 0; i < listed; i++) {
        text_add(text, i == 0 ? "" : ko || i + 1 < listed ? ", " : " and ");
        text_add(text, component_at(world, id_set->first[i])->name);
    }
    if (listed == id_set->count)
        return;
    text_printf(text, tr(language, " and %s others", " 외 %s개"), GROUPED(id_set->count - listed));
}

/* Screens name a host's resources after its process, so a bottleneck on a host names both. */
static struct id_set processes_on(const struct world *world, const struct id_set *hosts)
{
    struct id_set processes = {0};
    for (uint32_t id = 0;
         hosts->count <= MAX_LISTED_NAMES && (id = component_next(world, id, KIND_NONE));)
        for (uint32_t i = 0; i < hosts->count; i++)
            if (component_is_process(world, id) &&
                component_at(world, id)->machine == hosts->first[i])
                id_set_add(&processes, id);
    return processes.count == hosts->count ? processes : (struct id_set){0};
}

/* Appends "CPU on web-1 (cores=2)". A phrase that does not fit is omitted entirely. */
static void append_clause(struct limit_bottleneck *bottleneck, const struct world *world,
                          const struct bottleneck_row *row, const struct id_set *id_set,
                          const char *old_value)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        char names[2 * MAX_LISTED_NAMES * (NAME_BYTES + 8)] = "",
                                                        *description =
                                                            bottleneck->description[language];
        const size_t used = strlen(description);
        struct text text = {
            .at = description, .bytes = sizeof bottleneck->description[0], .used = used};
        const char *quote = strchr(old_value, ' ') && old_value[0] != '"' ? "\"" : "";
        const struct id_set processes =
            *old_value ? processes_on(world, id_set) : (struct id_set){0};
        struct text subject = TEXT(names);
        if (processes.count && language == LANGUAGE_KO) {
            append_names(&subject, world, &processes, language);
            text_add(&subject, " 호스트(");
        }
        append_names(&subject, world, id_set, language);
        text_add(&subject, processes.count ? tr(language, "", ")") : "");
        text_add(&text, used ? tr(language, ", and ", " 및 ") : "");
        TEXT_TEMPLATE(&text, row->description[language], names);
        if (*old_value) {
            text_printf(&text, tr(language, " (%s=%s%s%s", "(%s=%s%s%s"), row->key, quote,
                        old_value, quote);
            if (processes.count && language == LANGUAGE_EN) {
                text_add(&text, "; hosting ");
                append_names(&text, world, &processes, language);
            }
            text_add_char(&text, ')');
        }
        if (text.cut)
            description[used] = '\0';
    }
}

/* Returns the components that show a row's saturation sign. Unless `machine` is 0, only those on
 * that machine are included. */
static struct id_set find_saturated_components(const struct world *world,
                                               const struct bottleneck_signs *signs,
                                               const struct bottleneck_row *row, uint32_t machine)
{
    struct id_set id_set = {0};
    for (const struct bottleneck_sign *sign = signs->list; sign < signs->list + signs->count;
         sign++)
        if (&bottleneck_rows[sign->row] == row &&
            (machine == 0 || component_at(world, sign->component)->machine == machine))
            id_set_add(&id_set, sign->component);
    return id_set;
}

static void append_group_clause(struct limit_bottleneck *bottleneck,
                                const struct bottleneck_groups *groups,
                                const struct bottleneck_group *group)
{
    struct id_set id_set = {0};
    for (uint32_t id = 0; (id = bottleneck_group_next(groups, group, id)) != 0;)
        id_set_add(&id_set, id);
    append_clause(bottleneck, groups->world, group->row, &id_set, group->old_value);
}

/* A faster disk or CPU shortens the time for which a lock is held, but the lock is the cause. */
static void append_contention_clause(struct limit_bottleneck *bottleneck,
                                     const struct bottleneck_groups *groups,
                                     const struct bottleneck_signs *signs, const char *lock,
                                     uint32_t machine)
{
    const struct bottleneck_row *row = bottleneck_rows;
    while (strcmp(row->key, lock) != 0)
        row++;
    struct id_set id_set = find_saturated_components(groups->world, signs, row, machine);
    if (id_set.count != 0)
        append_clause(bottleneck, groups->world, row, &id_set, "");
}

void bottleneck_describe_groups(struct limit_bottleneck *bottleneck,
                                const struct bottleneck_groups *groups,
                                const struct bottleneck_signs *signs)
{
    append_contention_clause(bottleneck, groups, signs, BOTTLENECK_ROUTE_LOCK, 0);
    for (const struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++) {
        if (!group->is_raised)
            continue;
        if (strcmp(group->row->key, "fsync") == 0)
            append_contention_clause(bottleneck, groups, signs, BOTTLENECK_LOCKS, group->first);
        append_group_clause(bottleneck, groups, group);
    }
}

bool bottleneck_describe_backlog(struct limit_bottleneck *bottleneck,
                                 const struct goals_judgment *judgment)
{
    const struct goal_violation *violation = judgment->violations;
    bool is_table = violation->kind == GOAL_TABLE_GROWS;
    if (judgment->count == 0 ||
        (!is_table && violation->kind != GOAL_LAG_GROWS && violation->kind != GOAL_WRITES_BEHIND))
        return false;
    for (enum language language = 0; language < LANGUAGES; language++)
        text_printf(&TEXT(bottleneck->description[language]),
                    is_table ? tr(language, "the relay that drains %s", "%s 테이블의 릴레이")
                             : tr(language, "replication to %s", "%s의 복제"),
                    violation->component);
    return true;
}

/* Prefers a resource that has no setting, and then one with a hard hint. Thread and connection
 * pools are not named, because raising them would have helped. */
bool bottleneck_describe_signs(struct limit_bottleneck *bottleneck,
                               const struct bottleneck_groups *groups,
                               const struct bottleneck_signs *signs)
{
    const struct bottleneck_group *best = NULL;
    for (const struct bottleneck_row *row = bottleneck_rows; row->key; row++) {
        struct id_set id_set = find_saturated_components(groups->world, signs, row, 0);
        if (row->multiplier == 0 && id_set.count != 0) {
            append_clause(bottleneck, groups->world, row, &id_set, "");
            return true;
        }
    }
    for (const struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++)
        if (group->row->hint == HINT_HARD && !best &&
            bottleneck_signs_include(signs, groups, group))
            best = group;
    if (best == NULL)
        return false;
    struct bottleneck_group saturated = *best;
    (void)bottleneck_group_narrow(groups, &saturated, signs);
    append_group_clause(bottleneck, groups, &saturated);
    return true;
}
