/* Selects the key metrics of a run from its script, its clients and its routes. */
#include "lab/output/export/key_metrics.h"

#include <string.h>

#include "sim/route/route.h"

#define MAX_KEY_METRIC_CLIENTS 4 /* Only the first clients' metrics are offered. */

struct key_metrics {
    struct session *session;
    void (*callback)(void *user, const char *name);
    void *user;
};

/* Offers a metric name from the script, without its variant prefix. */
static void offer_script_metric(const struct key_metrics *selection, const char *name)
{
    size_t prefix_bytes = strcspn(name, ":.");
    selection->callback(selection->user,
                        name[prefix_bytes] == ':' ? name + prefix_bytes + 1 : name);
}

/* Offers the metrics after `expect` and `is_goal`, wherever these words appear in a line. */
static void offer_expected_metrics(const struct key_metrics *selection)
{
    const char *script = session_script(selection->session);
    while (*script) {
        char line[COMMAND_BYTES + 1];
        struct command command;
        struct error error;
        size_t bytes = strcspn(script, "\n");
        text_add_bytes(&TEXT(line), script, bytes);
        script += bytes + (script[bytes] == '\n');
        if (!language_split(&command, line, 1, &error))
            continue;
        for (unsigned i = 0; i + 1 < command.count; i++) {
            bool is_goal = strcmp(command_word(&command, i), "goal") == 0;
            if (is_goal || strcmp(command_word(&command, i), "expect") == 0)
                offer_script_metric(selection, command_word(&command, i + 1 + is_goal));
        }
    }
}

static void offer_client_metrics(const struct key_metrics *selection)
{
    static const char *const request_metrics[] = {"acked_lost", "availability", "latency_p99",
                                                  NULL};
    static const char *const message_metrics[] = {"missed", "availability", "latency_p99", NULL};
    const struct world *world = session_variant(selection->session, 0)->world;
    uint32_t client_count = 0;
    for (uint32_t id = 0; client_count < MAX_KEY_METRIC_CLIENTS &&
                          (id = component_next_in(world, id, ROLE_USER)) != 0;
         client_count++) {
        const struct kind *kind = component_kind(world, id);
        bool is_persistent = kind->asks && (kind->asks(world, id) & ASKS_STAYS);
        for (const char *const *metric = is_persistent ? message_metrics : request_metrics; *metric;
             metric++) {
            char name[2 * NAME_BYTES];
            text_printf(&TEXT(name), "%s.%s", component_at(world, id)->name, *metric);
            selection->callback(selection->user, name);
        }
    }
}

/* Offers the counters of the data anomalies that the routes' steps can cause. */
static void offer_route_metrics(const struct key_metrics *selection)
{
    static const char *const counters[STEP_TYPES] = {[STEP_UPDATE] = "lost_updates",
                                                     [STEP_INSERT] = "duplicated",
                                                     [STEP_INCR] = "duplicated",
                                                     [STEP_GET] = "stale_reads",
                                                     [STEP_LOCK] = "lock_overlaps"};
    const struct world *world = session_variant(selection->session, 0)->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ROUTE)) != 0;) {
        const struct route_definition *definition =
            route_definition_at(world, route_of(world, id)->definition);
        for (unsigned i = 0; i < definition->line_count; i++) {
            const struct route_step *step = &definition->lines[i].step;
            uint32_t owner = step->type == STEP_UPDATE ? step->target : id;
            char name[2 * NAME_BYTES];
            if (!counters[step->type])
                continue;
            text_printf(&TEXT(name), "%s.%s", component_at(world, owner)->name,
                        counters[step->type]);
            selection->callback(selection->user, name);
        }
    }
}

void key_metrics_offer(struct session *session, void (*callback)(void *user, const char *name),
                       void *user)
{
    const struct key_metrics selection = {session, callback, user};
    offer_expected_metrics(&selection);
    offer_client_metrics(&selection);
    for (uint32_t i = 0; i < session_watched(session); i++)
        offer_script_metric(&selection, session_watched_name(session, i));
    offer_route_metrics(&selection);
}
