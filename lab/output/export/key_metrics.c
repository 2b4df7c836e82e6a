/* Selects the key metrics of a run from its script, its clients and its routes. */
#include "lab/output/export/key_metrics.h"

#include <string.h>

#include "sim/route/route.h"

#define CLIENTS_TOLD 4 /* Only the first clients' metrics are offered. */

struct key_metrics {
    struct session *session;
    void (*offer)(void *user, const char *name);
    void *user;
};

/* Offers a metric name from the script, without its variant prefix. */
static void scripted_offer(const struct key_metrics *telling, const char *name)
{
    size_t before = strcspn(name, ":.");
    telling->offer(telling->user, name[before] == ':' ? name + before + 1 : name);
}

/* Offers the metrics after `expect` and `goal`, wherever these words appear in a line. */
static void expected_offer(const struct key_metrics *telling)
{
    const char *script = session_script(telling->session);
    while (*script) {
        char words[COMMAND_BYTES + 1];
        struct command command;
        struct error error;
        size_t bytes = strcspn(script, "\n");
        text_add_bytes(&TEXT(words), script, bytes);
        script += bytes + (script[bytes] == '\n');
        if (!language_split(&command, words, 1, &error))
            continue;
        for (unsigned i = 0; i + 1 < command.count; i++) {
            bool goal = strcmp(command_word(&command, i), "goal") == 0;
            if (goal || strcmp(command_word(&command, i), "expect") == 0)
                scripted_offer(telling, command_word(&command, i + 1 + goal));
        }
    }
}

static void story_offer(const struct key_metrics *telling)
{
    static const char *const writes[] = {"acked_lost", "availability", "latency_p99", NULL};
    static const char *const messages[] = {"missed", "availability", "latency_p99", NULL};
    const struct world *world = session_variant(telling->session, 0)->world;
    uint32_t told = 0;
    for (uint32_t id = 0;
         told < CLIENTS_TOLD && (id = component_next_in(world, id, ROLE_USER)) != 0; told++) {
        const struct kind *kind = component_kind(world, id);
        bool stays = kind->asks && (kind->asks(world, id) & ASKS_STAYS);
        for (const char *const *metric = stays ? messages : writes; *metric; metric++) {
            char name[2 * NAME_BYTES];
            text_printf(&TEXT(name), "%s.%s", component_at(world, id)->name, *metric);
            telling->offer(telling->user, name);
        }
    }
}

/* Offers the counters of the data anomalies that the routes' steps can cause. */
static void routes_offer(const struct key_metrics *telling)
{
    static const char *const counters[STEP_TYPES] = {[STEP_UPDATE] = "lost_updates",
                                                     [STEP_INSERT] = "duplicated",
                                                     [STEP_INCR] = "duplicated",
                                                     [STEP_GET] = "stale_reads",
                                                     [STEP_LOCK] = "lock_overlaps"};
    const struct world *world = session_variant(telling->session, 0)->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ROUTE)) != 0;) {
        const struct route_definition *code =
            route_definition_at(world, route_of(world, id)->definition);
        for (unsigned i = 0; i < code->line_count; i++) {
            const struct route_step *step = &code->lines[i].step;
            uint32_t owner = step->type == STEP_UPDATE ? step->target : id;
            char name[2 * NAME_BYTES];
            if (!counters[step->type])
                continue;
            text_printf(&TEXT(name), "%s.%s", component_at(world, owner)->name,
                        counters[step->type]);
            telling->offer(telling->user, name);
        }
    }
}

void key_metrics_offer(struct session *session, void (*offer)(void *user, const char *name),
                       void *user)
{
    const struct key_metrics telling = {session, offer, user};
    expected_offer(&telling);
    story_offer(&telling);
    for (uint32_t i = 0; i < session_watched(session); i++)
        scripted_offer(&telling, session_watched_name(session, i));
    routes_offer(&telling);
}
