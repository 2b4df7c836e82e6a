/*
 * Two worlds side by side: which metrics and settings are not the same.
 */
#include "lab/output/report/differ.h"

#include "sim/warnings/warnings.h"

#include <stdio.h>
#include <string.h>

#include "lab/output/report/report.h"
#include "lab/session/session_state.h"
#include "sim/engine/text_table.h"
#include "sim/kubernetes/fleet_metrics.h"
#include "sim/route/definition.h"

/* Who is told, and how many it were. */
struct telling {
    const struct session *session;
    differ_found *found;
    void *user;
    uint32_t count;
};

static void tell(struct telling *telling, const struct difference *difference)
{
    telling->count++;
    if (telling->found)
        telling->found(telling->user, difference);
}

/* --- metrics --------------------------------------------------------------------------------- */

/* Those who ask come first, what the others stand on last. */
unsigned differ_rank(const struct kind *kind)
{
    return ROLE_USER - kind->role;
}

static bool same(const struct difference *difference)
{
    const struct value *a = &difference->value[0], *b = &difference->value[1];
    if (difference->known[0] != difference->known[1])
        return false;
    return !difference->known[0] || (a->number == b->number && strcmp(a->words, b->words) == 0);
}

/* The metrics of one part, by its name in both worlds; id 0: it is not there. */
static void part_metrics(struct telling *telling, struct world *const worlds[2],
                         const uint32_t ids[2])
{
    for (unsigned there = 0; there < 2; there++) {
        /* The second world adds only the metrics that the first lacks, such as a new outcome. */
        struct world *world = worlds[there];
        unsigned count = ids[there] ? component_metric_count(world, ids[there]) : 0;
        const struct kind *kind = component_kind(world, ids[there]);
        for (unsigned i = there && ids[0] && count ? kind_metric_count(kind) : 0; i < count; i++) {
            const char *metric = component_metric_name(world, ids[there], i);
            struct difference difference = {.kind = kind, .metric = &kind->metrics[i]};
            text_printf(&TEXT(difference.name), "%s.%s", component_at(world, ids[there])->name,
                        metric);
            int rows[2];
            for (int w = 0; w < 2; w++) {
                rows[w] = !ids[w] ? -1
                          : i < kind_metric_count(kind)
                              ? (int)i
                              : component_metric_find(worlds[w], ids[w], metric);
                difference.known[w] =
                    rows[w] >= 0 && fleet_read_metric(worlds[w], ids[w], (unsigned)rows[w],
                                                      metric_observe, &difference.value[w]);
            }
            bool is_hidden = telling->session && session_hidden(telling->session, difference.name);
            if (!is_hidden && !(there && rows[0] >= 0) && !same(&difference))
                tell(telling, &difference);
        }
    }
}

/* The part of the same name and kind in another world, 0 when there is none. */
static uint32_t counterpart(const struct world *world, const struct world *other, uint32_t id)
{
    uint32_t there = component_find(other, component_at(world, id)->name);
    return there && component_at(other, there)->kind == component_at(world, id)->kind ? there : 0;
}

/* The metrics of the world are sums over its parts: they would only repeat them. */
static bool is_shown(const struct world *world, uint32_t id, unsigned rank)
{
    const struct component *component = component_at(world, id);
    return component->kind != KIND_WORLD && differ_rank(component_kind(world, id)) == rank;
}

uint32_t differ_metrics(const struct session *session, struct world *a, struct world *b,
                        differ_found *found, void *user)
{
    struct telling telling = {session, found, user, 0};
    struct world *const worlds[2] = {a, b};
    for (unsigned rank = 0; rank <= ROLE_USER - ROLE_RULES; rank++) {
        for (uint32_t id = component_next(a, 0, KIND_NONE); id;
             id = component_next(a, id, KIND_NONE))
            if (is_shown(a, id, rank))
                part_metrics(&telling, worlds, (uint32_t[2]){id, counterpart(a, b, id)});
        for (uint32_t id = component_next(b, 0, KIND_NONE); id;
             id = component_next(b, id, KIND_NONE))
            if (is_shown(b, id, rank) && !counterpart(b, a, id))
                part_metrics(&telling, worlds, (uint32_t[2]){0, id});
    }
    return telling.count;
}

/* --- settings -------------------------------------------------------------------------------- */

static void part_settings(struct telling *telling, const struct world *const worlds[2],
                          const uint32_t ids[2])
{
    const struct kind *kind = component_kind(worlds[0], ids[0]);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        struct difference difference = {.kind = kind,
                                        .owner = component_at(worlds[0], ids[0])->name,
                                        .parameter = &kind->parameters[i],
                                        .known = {true, true}};
        for (int w = 0; w < 2; w++) {
            struct text text = TEXT_CLEARED(difference.setting[w]);
            parameter_add(&text, worlds[w], &kind->parameters[i],
                          parameter_get(worlds[w], ids[w], i));
        }
        snprintf(difference.name, sizeof difference.name, "%s.%s", difference.owner,
                 kind->parameters[i].name);
        if (strcmp(difference.setting[0], difference.setting[1]) != 0)
            tell(telling, &difference);
    }
    for (unsigned line = 0; kind == catalog[KIND_ROUTE] && line < ROUTE_LINES_MAX; line++) {
        struct difference difference = {.kind = kind, .known = {true, true}};
        for (int w = 0; w < 2; w++)
            if (!route_line_add(&TEXT(difference.setting[w]), worlds[w], ids[w], line))
                text_add(&TEXT(difference.setting[w]), "-");
        text_printf(&TEXT(difference.name), "%s.%u", component_at(worlds[0], ids[0])->name,
                    line + 1);
        if (strcmp(difference.setting[0], difference.setting[1]) != 0)
            tell(telling, &difference);
    }
}

uint32_t differ_settings(const struct world *a, const struct world *b, differ_found *found,
                         void *user)
{
    struct telling telling = {NULL, found, user, 0};
    const struct world *const worlds[2] = {a, b};
    for (uint32_t id = component_next(a, 0, KIND_NONE); id; id = component_next(a, id, KIND_NONE)) {
        uint32_t there = counterpart(a, b, id);
        if (there)
            part_settings(&telling, worlds, (uint32_t[2]){id, there});
    }
    return telling.count;
}

/* --- as a table ------------------------------------------------------------------------------ */

static void append_difference(void *user, const struct difference *difference)
{
    struct text_table *table = user;
    text_add(text_table_cell(table), difference->name);
    for (int w = 0; w < 2; w++)
        found_add(text_table_cell(table), &difference->value[w], difference->known[w],
                  table->language);
    text_table_end_row(table);
}

void differ_table(const struct session *session, struct text *text, const char *const names[2],
                  struct world *const worlds[2])
{
    struct text_table table = text_table_begin(text, session->options.language);
    TEXT_TABLE_COLUMNS(&table, {.width = 31}, {.width = 25});
    text_table_cell(&table);
    text_add(text_table_cell(&table), names[0]);
    text_table_heading(&table, names[1]);
    if (differ_metrics(session, worlds[0], worlds[1], append_difference, &table) == 0)
        text_add(text, tr(table.language, "no metric differs\n", "값이 다른 지표가 없습니다\n"));
    text_table_end(&table);
}
