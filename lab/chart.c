/* What a chart shows of a world is what the live screen would: its vitals and its parts. */
#include "lab/lab.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/output/export/run_chart_world.h"
#include "lab/app/view/measure.h"
#include "lab/app/view/picture.h"
#include "lab/app/view/vitals.h"

static bool is_hidden(void *user, const char *metric)
{
    const struct session *const *hides = user;
    return *hides && session_hidden(*hides, metric);
}

static void shown_take(struct chart_world *to, struct stage *stage, int rows)
{
    struct fact facts[FACTS_MOST];
    int wanted = parts_rows(stage);
    measure_choose(stage); /* what LOST counts */
    vitals_take(stage, facts);
    for (int i = 0; i < CHART_VITALS; i++) {
        snprintf(to->vitals[i].label, sizeof to->vitals[i].label, "%s", facts[i].label);
        snprintf(to->vitals[i].words, sizeof to->vitals[i].words, "%s", facts[i].value.words);
        to->vitals[i].style = facts[i].value.style;
    }
    if (!canvas_init(&to->parts, wanted < rows ? wanted : rows, CHART_WORLD_COLUMNS))
        return;
    parts_draw(stage, 0, &to->parts, true);
    while (to->parts.rows > 1 && canvas_is_blank(&to->parts, to->parts.rows - 1, 0))
        to->parts.rows--;
}

static void take(struct chart_world *to, struct world *world, enum language language,
                 const struct session *hides, int rows)
{
    struct model *model = calloc(1, sizeof *model);
    struct stage *stage = malloc(sizeof *stage);
    if (!model || !stage)
        abort();
    model->language = language;
    look_take(&model->look, world, is_hidden, &hides);
    stage_take(stage, model);
    if (look_has_process(&model->look))
        shown_take(to, stage, rows);
    look_release(&model->look);
    free(stage);
    free(model);
}

void charts_show_worlds(void)
{
    chart_world_take = take;
}
