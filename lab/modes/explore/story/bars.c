/* Builds the chart of limits to which a tour's stops add one bar at a time. See story.h. */
#include "lab/modes/explore/story/story.h"

static_assert(EXPERIMENT_BARS <= CAPACITY_MAX_LIMITS, "A chart holds all bars of a tour.");

static void story_insert_bar(struct capacity_chart *chart, const struct tour_bar *bar, bool is_new)
{
    int index = chart->count++;
    for (; index > 0 && chart->bars[index - 1].users > bar->users; index--)
        chart->bars[index] = chart->bars[index - 1];

    struct capacity_chart_bar *entry = &chart->bars[index];
    *entry = (struct capacity_chart_bar){
        .label = bar->label.in[chart->language], .users = bar->users, .style = STYLE_FLOW};
    text_add_grouped(&TEXT(entry->figure), bar->users);
    if (bar->is_given)
        entry->style = STYLE_MUTED;
    if (is_new)
        chart->selected = index;
}

bool story_make_chart(struct capacity_chart *chart, const struct explore *explore,
                      enum language language)
{
    const struct experiment_tour *tour = explore->tour;
    const int stop = explore->position.stop;
    if (!tour || !tour->bar_count || stop < tour->bars[0].stop || !explore_get_tour_stop(explore) ||
        story_is_at_outage(explore) || story_is_at_decision(explore))
        return false;

    *chart = (struct capacity_chart){.language = language,
                                     .selected = EXPERIMENT_NONE,
                                     .figure_heading = tr(language, "Users", "사용자"),
                                     .bar_rows = 1};
    for (const struct tour_bar *bar = tour->bars; bar < tour->bars + tour->bar_count; bar++) {
        chart->min_label_columns =
            ui_max(chart->min_label_columns, ui_width(bar->label.in[language]));
        /* A measured bar would give away the result of the run that is still playing. */
        if (bar->stop < stop ||
            (bar->stop == stop && (bar->is_given || !explore_awaits_result(explore))))
            story_insert_bar(chart, bar, bar->stop == stop);
    }
    return true;
}
