/*
 * Chooses the metrics that a sweep records. Each combination is built once before anything runs,
 * which validates its settings, and the metric names are resolved in the first one.
 */
#include <string.h>

#include "lab/base/errors.h"
#include "lab/search/sweep/sweep_plan.h"
#include "lab/output/export/key_metrics.h"

struct look {
    const struct sweep_plan *plan;
    struct sweep_columns *columns;
    struct world *world;
};

/* --- Errors ----------------------------------------------------------------------------------- */

/* Returns the source of a failed command: the option that gave it, or the file if the command
 * has a line number. */
static const char *place_of(const struct sweep_plan *plan, const struct command *command)
{
    if (command->line)
        return plan->file;
    for (uint32_t i = 0; i < plan->setting_count; i++)
        for (uint32_t v = 0; v < plan->settings[i].count; v++)
            if (strcmp(plan->settings[i].sets[v], command_word(command, 1)) == 0)
                return plan->settings[i].varied ? "--vary" : "--set";
    return plan->file;
}

static void on_error(void *user, const struct command *command, const struct error *error)
{
    const struct look *look = user;
    const struct sweep_plan *plan = look->plan;
    batch_error(place_of(plan, command), command, error, plan->language);
}

/* Prints the reason and returns NULL if the combination cannot be built. */
static struct session *build(struct look *look, uint32_t combination)
{
    const struct sweep_plan *plan = look->plan;
    const char *sets[SWEEP_SETTINGS_MAX + 1];
    struct error error;
    sweep_sets(plan, combination, sets);
    struct session_options options = sweep_options(plan, sets, sweep_seed_of(plan, 0));
    options.output.user = look;
    options.output.error = on_error;
    struct session *session = session_open(plan->script, plan->bytes, &options, &error);
    if (!session)
        batch_error(plan->file, NULL, &error, plan->language);
    else if (session_build(session) != SESSION_FAILED)
        return session;
    session_close(session);
    return NULL;
}

/* --- Choosing the metrics --------------------------------------------------------------------- */

/* Sets the error and returns false if the name is not a numeric metric of this world. */
static bool metric_add(struct look *look, const char *name, struct error *error)
{
    struct sweep_columns *columns = look->columns;
    struct metric_ref metric;
    if (!world_metric(look->world, name, &metric, error))
        return false;
    enum unit unit = world_metric_row(look->world, metric)->unit;
    if (unit == UNIT_TEXT || unit == UNIT_CHOICE)
        return error_set(error, ERROR_SWEEP_WORD, 0, name);
    for (uint32_t i = 0; i < columns->metric_count; i++)
        if (strcmp(columns->metrics[i].name, name) == 0)
            return true;
    if (columns->metric_count == SWEEP_METRICS_MAX || strlen(name) >= sizeof columns->metrics->name)
        return error_set(error, ERROR_SWEEP_METRICS, 0, name);
    struct sweep_metric *to = &columns->metrics[columns->metric_count++];
    strcpy(to->name, name);
    to->unit = unit;
    to->sense = world_metric_row(look->world, metric)->sense;
    return true;
}

/* A metric that is not numeric in this world is skipped. */
static void metric_offer(void *look, const char *name)
{
    struct error error;
    metric_add(look, name, &error);
}

static bool columns_choose(struct look *look, struct session *session, const char *const *wanted,
                           uint32_t wanted_count)
{
    struct error error;
    for (uint32_t i = 0; i < wanted_count; i++)
        if (!metric_add(look, wanted[i], &error)) {
            batch_error("--metric", NULL, &error, look->plan->language);
            return false;
        }
    if (!wanted_count)
        key_metrics_offer(session, metric_offer, look);
    if (look->columns->metric_count)
        return true;
    error_set(&error, ERROR_SWEEP_NO_METRIC, 0, "--metric redis-1.cpu");
    batch_error(look->plan->file, NULL, &error, look->plan->language);
    return false;
}

bool sweep_look(const struct sweep_plan *plan, const char *const *wanted, uint32_t wanted_count,
                struct sweep_columns *columns)
{
    struct look look = {.plan = plan, .columns = columns};
    for (uint32_t i = 0; i < plan->setting_count; i++)
        columns->settings[columns->setting_count++] =
            sweep_words(plan->settings[i].name, strlen(plan->settings[i].name));
    for (uint32_t i = 0; i < plan->combinations; i++) {
        struct session *session = build(&look, i);
        if (!session)
            return false;
        look.world = session_variant(session, 0)->world;
        bool right = i > 0 || columns_choose(&look, session, wanted, wanted_count);
        session_close(session);
        if (!right)
            return false;
    }
    return true;
}
