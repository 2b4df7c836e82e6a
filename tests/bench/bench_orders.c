/*
 * Measures the search over all execution orders: how soon each lesson's table is complete, and how
 * much time and memory it takes to reach the limit.
 */
#include "lab/app/input/update.h"
#include "lab/main/screens.h"
#include "lab/modes/explore/screen.h"
#include "lab/modes/explore/stepper/stepper.h"
#include "sim/route/definition.h"
#include "tests/bench/bench_common.h"

static struct model model;

static double time_stepper_table(const char *lesson)
{
    double start_s = clock_seconds();
    if (!explore_open_from_request(&model, &(struct explore_request){.name = lesson})) {
        fprintf(stderr, "%s\n", model.message);
        exit(1);
    }
    while (update_work(&model))
        continue;
    return clock_seconds() - start_s;
}

static void report_stepper_table_time(const char *lesson)
{
    double tables[ROUNDS];
    char label[64];
    for (int i = 0; i < ROUNDS; i++)
        tables[i] = time_stepper_table(lesson);
    snprintf(label, sizeof label, "The stepper's table: lesson %s", lesson);
    printf("%-56s %.2f s\n", label, median(tables));
    keep_goal(label, median(tables), "s", AT_MOST, 1);
}

static void open_longest_race(struct race *race)
{
    char source[4096] = "", error[LINE_BYTES] = "";
    struct text text = TEXT(source);
    text_add(&text, "machine app-1\nmachine redis-1\nadd store redis on redis-1 save=\"\"\n"
                    "add server shop on app-1\nroute count\n");
    for (unsigned i = 0; i < ROUTE_LINES_MAX; i++)
        text_add(&text, "    incr redis n\n");
    text_add(&text, "request A shop count\nrequest B shop count\ninvariant redis.keys == 1\n");
    const struct experiment *experiment =
        experiment_parse("long.lab", source, SIZE_MAX, LANGUAGE_EN, &TEXT(error));
    if (!experiment || !experiment_build_race(race, experiment,
                                              &(struct race_version){.plan = experiment->defaults},
                                              &(struct error){0})) {
        fprintf(stderr, "The longest race cannot be built. %s\n", error);
        exit(1);
    }
}

static void report_cost_at_search_limit(void)
{
    static struct race race;
    open_longest_race(&race);
    double start_s = clock_seconds(), early_peak_mb = 0;
    struct order_search *search = order_search_open(&race, ORDER_SEARCH_LIMIT);
    for (unsigned played = 0; order_search_play_next(search); played++)
        early_peak_mb =
            played == ORDER_SEARCH_LIMIT / 10 ? measure_peak_megabytes() : early_peak_mb;
    const struct order_counts *counts = order_search_get_counts(search);
    printf(
        "Two routes of %u steps: %u orders in %.1f s, %s; peak %.1f MB after a tenth, %.1f MB at "
        "the end\n",
        ROUTE_LINES_MAX, counts->orders, clock_seconds() - start_s,
        counts->is_complete ? "complete" : "incomplete", early_peak_mb, measure_peak_megabytes());
    order_search_close(search);
}

int main(void)
{
    static const char *const lessons[] = {"19", "20", "21", "22", "23"};
    model_init(&model, screens, LANGUAGE_EN);
    report_cost_at_search_limit();
    for (size_t i = 0; i < sizeof lessons / sizeof *lessons; i++)
        report_stepper_table_time(lessons[i]);
    model_release(&model);
    return 0;
}
