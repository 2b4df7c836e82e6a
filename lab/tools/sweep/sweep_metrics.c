/*
 * Chooses the metrics that a sweep records. Each combination is built once before anything runs,
 * which validates its settings, and the metric names are resolved in the first one.
 */
#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/sweep/sweep_plan.h"
#include "lab/output/export/key_metrics.h"

struct column_chooser {
    const struct sweep_plan *plan;
    struct sweep_columns *columns;
    struct world *world;
};

/* --- Errors ----------------------------------------------------------------------------------- */

/* Returns the source of a failed command: the option that gave it, or the file if the command
 * has a line number. */
static const char *find_error_source(const struct sweep_plan *plan, const struct command *command)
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
    const struct column_chooser *column_chooser = user;
    const struct sweep_plan *plan = column_chooser->plan;
    batch_error(find_error_source(plan, command), command, error, plan->language);
}

/* Prints the reason and returns NULL if the combination cannot be built. */
static struct session *build_combination(struct column_chooser *column_chooser,
                                         uint32_t combination)
{
    const struct sweep_plan *plan = column_chooser->plan;
    const char *sets[SWEEP_SETTINGS_MAX + 1];
    struct error error;
    sweep_get_settings(plan, combination, sets);
    struct session_options options = sweep_options(plan, sets, sweep_seed_of(plan, 0));
    options.output.user = column_chooser;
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
static bool metric_add(struct column_chooser *column_chooser, const char *name, struct error *error)
{
    struct sweep_columns *columns = column_chooser->columns;
    struct metric_ref metric;
    if (!world_metric(column_chooser->world, name, &metric, error))
        return false;
    enum unit unit = world_metric_row(column_chooser->world, metric)->unit;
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
    to->sense = world_metric_row(column_chooser->world, metric)->sense;
    return true;
}

/* A metric that is not numeric in this world is skipped. */
static void try_add_metric(void *column_chooser, const char *name)
{
    struct error error;
    metric_add(column_chooser, name, &error);
}

static bool choose_metrics(struct column_chooser *column_chooser, struct session *session,
                           const char *const *requested, uint32_t requested_count)
{
    struct error error;
    for (uint32_t i = 0; i < requested_count; i++)
        if (!metric_add(column_chooser, requested[i], &error)) {
            batch_error("--metric", NULL, &error, column_chooser->plan->language);
            return false;
        }
    if (!requested_count)
        key_metrics_offer(session, try_add_metric, column_chooser);
    if (column_chooser->columns->metric_count)
        return true;
    error_set(&error, ERROR_SWEEP_NO_METRIC, 0, "--metric redis-1.cpu");
    batch_error(column_chooser->plan->file, NULL, &error, column_chooser->plan->language);
    return false;
}

bool sweep_choose_columns(const struct sweep_plan *plan, const char *const *requested,
                          uint32_t requested_count, struct sweep_columns *columns)
{
    struct column_chooser column_chooser = {.plan = plan, .columns = columns};
    for (uint32_t i = 0; i < plan->setting_count; i++)
        columns->settings[columns->setting_count++] =
            sweep_copy_string(plan->settings[i].name, strlen(plan->settings[i].name));
    for (uint32_t i = 0; i < plan->combinations; i++) {
        struct session *session = build_combination(&column_chooser, i);
        if (!session)
            return false;
        column_chooser.world = session_variant(session, 0)->world;
        bool valid = i > 0 || choose_metrics(&column_chooser, session, requested, requested_count);
        session_close(session);
        if (!valid)
            return false;
    }
    return true;
}
