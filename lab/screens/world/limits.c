/* Connections, threads, heap and CPU of a server, and the core of a Redis, against what there is.
 */
#include "lab/screens/world/limits.h"

#include <string.h>

#define UNLIMITED 1000000000 /* and more */
#define BUSY      50         /* percent of a core, from which on a Redis shows it */

static void limit_add(struct stage *stage, struct limits *limits, const char *name, enum unit unit,
                      int64_t now, int64_t most)
{
    int at = limits->table.count;
    bool full = now >= most - most / 50;
    const char *amount = stage_value(stage, unit, now);
    if (most <= 0 || (unit == UNIT_COUNT && most >= UNLIMITED))
        return;
    if (unit != UNIT_PERCENT)
        amount = stage_print(stage, "%s / %s", amount, stage_value(stage, unit, most));
    limits->meters[at] =
        (struct meter){.spans = {meter_span(full ? FILL_WAITS : FILL_MOVES, now)}, .most = most};
    limits->rows[at] =
        (struct table_row){.at = {{.words = name, .style = STYLE_DIM},
                                  {.draw = meter_draw, .what = &limits->meters[at]},
                                  {.words = amount, .style = full ? STYLE_RISK : STYLE_PLAIN}}};
    limits->table.count++;
}

void limits_take(struct stage *stage, const struct part *part, struct limits *limits)
{
    const struct look *look = stage->looks[0];
    limits->table =
        (struct table){.columns = {{0}, {.share = {4, 0, 1}}, {.right = true, .share = {0, 17, 0}}},
                       .rows = limits->rows,
                       .quiet = true};
    if (!part || !part->rows || stage_is_dead(stage, 0, part))
        return;
    int64_t own =
        part->kind == KIND_STORE ? look_number(look, part, "cpu") / (int64_t)PERCENT_ONE : 0;
    if (own >= BUSY)
        limit_add(stage, limits, tr(stage->model->language, "its one core", "코어 하나"),
                  UNIT_PERCENT, own * (int64_t)PERCENT_ONE, 100 * (int64_t)PERCENT_ONE);
    if (part->kind != KIND_SERVER)
        return;
    const char *wall = part->rows->second[LANGUAGE_EN];
    const char *threads = strstr(wall, "{loops}")        ? "loops"
                          : strstr(wall, "{maxThreads}") ? "maxThreads"
                                                         : "";
    limit_add(stage, limits, tr(stage->model->language, "connections", "연결"), UNIT_COUNT,
              look_number(look, part, "connections"),
              stage_setting(stage, 0, part, "maxConnections"));
    limit_add(stage, limits, part->rows->label[stage->model->language], UNIT_COUNT,
              look_number(look, part, "threads_busy"), stage_setting(stage, 0, part, threads));
    limit_add(stage, limits, tr(stage->model->language, "heap", "힙"), UNIT_SIZE,
              look_number(look, part, "heap_live"), stage_setting(stage, 0, part, "heap"));
    limit_add(stage, limits, "CPU", UNIT_PERCENT,
              look_number(look, look_part_id(look, part->machine), "cpu") / (int64_t)PERCENT_ONE *
                  (int64_t)PERCENT_ONE,
              100 * (int64_t)PERCENT_ONE);
}
