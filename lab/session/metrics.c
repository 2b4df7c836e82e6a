/*
 * Resolves and reads the metrics that commands name: a component's metric, optionally of one
 * variant or as a peak, or a metric of the whole run.
 */
#include "lab/base/errors.h"
#include "lab/session/session_state.h"

#include <string.h>

#include "lab/session/snapshot/metric_name.h"
#include "sim/engine/need.h"

/* --- Metrics of the whole run ----------------------------------------------------------------- */

/* A metric_ref identifies a group of run metrics by a component ID that counts down from
 * UINT32_MAX. */
static const struct run_metrics *metrics_of_run(struct metric_ref metric)
{
    return run_metrics[UINT32_MAX - metric.component];
}

bool metric_is_of_run(struct metric_ref metric)
{
    return metric.component > UINT32_MAX - RUN_METRICS_MAX;
}

/* Finds the group of run metrics named before the dot, unless a component has that name. */
static const struct run_metrics *const *find_run_metrics(const struct world *world,
                                                         const char *name)
{
    size_t bytes = strcspn(name, ".");
    for (const struct run_metrics *const *found = run_metrics; *found; found++)
        if (strlen((*found)->name) == bytes && strncmp((*found)->name, name, bytes) == 0 &&
            component_find(world, (*found)->name) == 0)
            return found;
    return NULL;
}

static bool resolve_run_metric(const struct run_metrics *const *group, const char *name,
                               struct metric_ref *metric, struct error *error)
{
    const char *best = NULL;
    unsigned distance = 99;
    size_t prefix_bytes = strlen((*group)->name) + 1;
    for (uint16_t i = 0; i < (*group)->count; i++) {
        nearest_try(name + prefix_bytes, (*group)->rows[i].name, &best, &distance);
        if (strcmp(name + prefix_bytes, (*group)->rows[i].name) != 0)
            continue;
        *metric = (struct metric_ref){.component = UINT32_MAX - (uint32_t)(group - run_metrics),
                                      .metric = i};
        return true;
    }
    error_set(error, ERROR_UNKNOWN_METRIC, 0, name + prefix_bytes, (*group)->name,
              best ? best : (*group)->rows[0].name);
    error->byte = (uint16_t)prefix_bytes;
    return false;
}

/* --- All metrics ------------------------------------------------------------------------------ */

const struct metric *session_metric_row(struct session *session, uint32_t variant,
                                        struct metric_ref metric)
{
    if (metric_is_of_run(metric))
        return &metrics_of_run(metric)->rows[metric.metric];
    return world_metric_row(session->variants[variant].world, metric);
}

bool session_read(struct session *session, uint32_t variant, struct metric_ref metric,
                  struct value *value)
{
    if (metric_is_of_run(metric))
        return metrics_of_run(metric)->read(session, variant, metric.metric, value);
    return world_read(session->variants[variant].world, metric, value);
}

/* Returns true for a file's `run`, `expect` and `goal` lines. Their metrics are not displayed,
 * so they may use a metric that an open prediction hides. */
static bool may_read_hidden_metrics(const struct command *command)
{
    return command->line && word_listed(command_word(command, 0), "run expect goal");
}

/* Resolves a variant prefix such as "a" or "a,b,c". Keeps *variant if it is listed, and
 * otherwise selects the first in the list. */
static bool resolve_variant_list(const struct session *session, const char *names, size_t bytes,
                                 unsigned word, uint32_t *variant, struct error *error)
{
    int32_t first = -1;
    bool listed = false;
    for (size_t at = 0; at <= bytes; at++) {
        size_t length = strcspn(names + at, ",:");
        int32_t index = variant_find(session, names + at, length);
        if (index < 0) {
            variant_unknown(session, names + at, length, word, error);
            error->byte = (uint16_t)at;
            return false;
        }
        first = first < 0 ? index : first;
        listed = listed || (uint32_t)index == *variant;
        at += length;
    }
    if (!listed)
        *variant = (uint32_t)first;
    return true;
}

bool metric_word(struct session *session, const struct command *command, unsigned word,
                 uint32_t *variant, bool *written, struct metric_ref *metric, struct error *error)
{
    const char *text = command_word(command, word);
    struct metric_name parsed;
    metric_name_split(&parsed, text);
    size_t prefix_bytes = strlen(parsed.variants);
    *written = text[prefix_bytes] == ':';
    if (*written && !resolve_variant_list(session, text, prefix_bytes, word, variant, error))
        return false;
    const char *name = *written ? text + prefix_bytes + 1 : text;
    const struct run_metrics *const *run_group;
    if (!strchr(name, '.')) {
        error_set(error, ERROR_NOT_A_METRIC, (uint16_t)word, name);
    } else if (!may_read_hidden_metrics(command) && !hidden_refuses(session, name, word, error)) {
        return false;
    } else if ((run_group = find_run_metrics(session->variants[*variant].world, name)) != NULL) {
        if (resolve_run_metric(run_group, name, metric, error))
            return true;
    } else if (world_metric(session->variants[*variant].world, name, metric, error)) {
        if (metric->form != METRIC_NOW)
            peaks_ask(session, name);
        return true;
    }
    error->word = (uint16_t)word;
    error->byte = (uint16_t)(error->byte + (name - text));
    return false;
}

bool session_figure(struct session *session, const char *name, struct value *value)
{
    struct command command;
    struct metric_ref metric = {0};
    struct error error;
    uint32_t variant = 0;
    bool has_variant;
    return language_split(&command, name, 0, &error) &&
           metric_word(session, &command, 0, &variant, &has_variant, &metric, &error) &&
           session_read(session, variant, metric, value);
}
