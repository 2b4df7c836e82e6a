/* Names a bottleneck: "the thread pool of chat (maxThreads=200)". */
#include "lab/search/limit/bottleneck_table.h"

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

static void names_add(struct text *text, const struct world *world, const struct id_set *id_set,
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
static void clause_add(struct limit_wall *wall, const struct world *world,
                       const struct bottleneck_row *row, const struct id_set *id_set,
                       const char *was)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        char names[2 * MAX_LISTED_NAMES * (NAME_BYTES + 8)] = "", *words = wall->words[language];
        const size_t used = strlen(words);
        struct text text = {.at = words, .bytes = sizeof wall->words[0], .used = used};
        const char *quote = strchr(was, ' ') && was[0] != '"' ? "\"" : "";
        const struct id_set processes = *was ? processes_on(world, id_set) : (struct id_set){0};
        struct text subject = TEXT(names);
        if (processes.count && language == LANGUAGE_KO) {
            names_add(&subject, world, &processes, language);
            text_add(&subject, " 호스트(");
        }
        names_add(&subject, world, id_set, language);
        text_add(&subject, processes.count ? tr(language, "", ")") : "");
        text_add(&text, used ? tr(language, ", and ", " 및 ") : "");
        TEXT_TEMPLATE(&text, row->words[language], names);
        if (*was) {
            text_printf(&text, tr(language, " (%s=%s%s%s", "(%s=%s%s%s"), row->key, quote, was,
                        quote);
            if (processes.count && language == LANGUAGE_EN) {
                text_add(&text, "; hosting ");
                names_add(&text, world, &processes, language);
            }
            text_add_char(&text, ')');
        }
        if (text.cut)
            words[used] = '\0';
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
            (machine == 0 || component_at(world, sign->part)->machine == machine))
            id_set_add(&id_set, sign->part);
    return id_set;
}

static void append_group_clause(struct limit_wall *wall, const struct bottleneck_groups *groups,
                                const struct bottleneck_group *group)
{
    struct id_set id_set = {0};
    for (uint32_t id = 0; (id = bottleneck_group_next(groups, group, id)) != 0;)
        id_set_add(&id_set, id);
    clause_add(wall, groups->world, group->row, &id_set, group->was);
}

/* A faster disk or CPU shortens the time for which a lock is held, but the lock is the cause. */
static void append_contention_clause(struct limit_wall *wall,
                                     const struct bottleneck_groups *groups,
                                     const struct bottleneck_signs *signs, const char *lock,
                                     uint32_t machine)
{
    const struct bottleneck_row *row = bottleneck_rows;
    while (strcmp(row->key, lock) != 0)
        row++;
    struct id_set id_set = find_saturated_components(groups->world, signs, row, machine);
    if (id_set.count != 0)
        clause_add(wall, groups->world, row, &id_set, "");
}

void bottleneck_describe_groups(struct limit_wall *wall, const struct bottleneck_groups *groups,
                                const struct bottleneck_signs *signs)
{
    append_contention_clause(wall, groups, signs, WALL_ROUTE_LOCK, 0);
    for (const struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++) {
        if (!group->raised)
            continue;
        if (strcmp(group->row->key, "fsync") == 0)
            append_contention_clause(wall, groups, signs, WALL_LOCKS, group->first);
        append_group_clause(wall, groups, group);
    }
}

bool bottleneck_describe_backlog(struct limit_wall *wall, const struct goals_judged *judged)
{
    const struct goal_broken *broken = judged->broken;
    bool is_table = broken->kind == GOAL_TABLE_GROWS;
    if (judged->count == 0 ||
        (!is_table && broken->kind != GOAL_LAG_GROWS && broken->kind != GOAL_WRITES_BEHIND))
        return false;
    for (enum language language = 0; language < LANGUAGES; language++)
        text_printf(&TEXT(wall->words[language]),
                    is_table ? tr(language, "the relay that drains %s", "%s 테이블의 릴레이")
                             : tr(language, "replication to %s", "%s의 복제"),
                    broken->part);
    return true;
}

/* Prefers a resource that has no setting, and then one with a hard hint. Thread and connection
 * pools are not named, because raising them would have helped. */
bool bottleneck_describe_signs(struct limit_wall *wall, const struct bottleneck_groups *groups,
                               const struct bottleneck_signs *signs)
{
    const struct bottleneck_group *best = NULL;
    for (const struct bottleneck_row *row = bottleneck_rows; row->key; row++) {
        struct id_set id_set = find_saturated_components(groups->world, signs, row, 0);
        if (row->times == 0 && id_set.count != 0) {
            clause_add(wall, groups->world, row, &id_set, "");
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
    append_group_clause(wall, groups, &saturated);
    return true;
}
