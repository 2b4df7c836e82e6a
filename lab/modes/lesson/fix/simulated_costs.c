/*
 * Applies the check for cheats to a typed change. If an option eases a parameter, the learner may
 * try other values, but neither a route nor the network may be faster than in the fastest option.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/fix/table.h"

#define MAX_OFFERED_CHEATS 128

struct cost_search {
    const struct fix_table *table;
    struct session *unchanged;
    const struct world *original, *ended;
    struct offered_cheat {
        char path[FIX_NAME_BYTES];
        uint64_t gain;
    } offers[MAX_OFFERED_CHEATS]; /* What the lesson's own options ease. */
    unsigned offer_count;
    bool is_reading_options;
    struct session *fastest; /* The option with the fastest routes, or NULL if none is faster. */
    struct cheat_check check;
};

static bool simulated_costs_is_offered(const struct cheat *cheat, void *user)
{
    struct cost_search *search = user;
    if (cheat->reason == CHEAT_ROUTE_TIME)
        return search->is_reading_options;

    /* An option that adds a cheaper component does not offer to make the existing ones cheaper. */
    struct offered_cheat offer = {.gain = cheat->gain};
    text_printf(&TEXT(offer.path), "%s.%s",
                component_find(search->original, cheat->component) ? cheat->component : "*",
                cheat->key);
    for (unsigned i = 0; i < search->offer_count; i++)
        if (strcmp(search->offers[i].path, offer.path) == 0 && search->offers[i].gain >= offer.gain)
            return true;

    if (search->is_reading_options && search->offer_count < MAX_OFFERED_CHEATS)
        search->offers[search->offer_count++] = offer;
    return search->is_reading_options;
}

static bool simulated_costs_has_faster_route(const struct world *before, const struct world *after)
{
    return cheats_find_in_routes(
        &(struct cheat_check){.policy = POLICY_FIX, .original = before, .changed = after});
}

static bool simulated_costs_compare(struct cost_search *search, struct session *session)
{
    struct cheat_check *check = &search->check;
    for (uint32_t i = 0; i < session_variants(search->unchanged); i++) {
        check->original = session_variant(search->unchanged, i)->world;
        check->changed = session_variant(session, i)->world;
        /* The first variant's own latency would speed up a variant with a slower network. */
        if (i == 0 ? cheats_find_in_world(check) : cheats_find_in_network(check))
            return true;
    }

    check->original = search->original;
    check->changed = session_variant(session, 0)->world;
    if (search->fastest && simulated_costs_has_faster_route(check->original, check->changed))
        check->original = session_variant(search->fastest, 0)->world;
    return cheats_find_in_routes(check);
}

static bool simulated_costs_apply(struct cost_search *search, struct session *session,
                                  const struct script_line *line)
{
    const bool is_definition =
        list_has("add remove machine set network link route edit", command_word(&line->command, 0));
    if ((line->timing != TIMING_NOW || !is_definition) &&
        cheats_find_in_command(&search->check, search->ended, &line->command))
        return true;

    /* A scheduled command could hide a cheat by reverting it just before the end. */
    const bool is_partial = line->timing != TIMING_NOW || line->variant[0];
    if (is_partial && simulated_costs_compare(search, session))
        return true;
    if (!is_definition)
        return false;
    session_command(session, &line->command, &(struct error){0});
    return is_partial && simulated_costs_compare(search, session);
}

/* Applies the commands to the scenario at 0 s, whatever their time, and compares the result. */
static bool simulated_costs_search(struct cost_search *search, const char *commands)
{
    char text[COMMAND_BYTES];
    struct script_line line;
    struct session *session = table_build(search->table, &(struct change){0});
    if (!session)
        return false;

    bool is_found = false;
    while (!is_found && lesson_next_command(&commands, TEXT(text)))
        if (script_parse_line(&line, text) && !script_line_is(&line, "expect"))
            is_found = simulated_costs_apply(search, session, &line);
    is_found = is_found || simulated_costs_compare(search, session);
    session_close(session);
    return is_found;
}

static void simulated_costs_read_options(struct cost_search *search)
{
    search->is_reading_options = true;
    for (unsigned source = 0; source <= SOURCE_SOLUTION; source++)
        if (search->table->sources[source])
            simulated_costs_search(search, search->table->sources[source]);
    search->is_reading_options = false;

    const struct world *fastest = search->original, *world;
    for (struct offered_world offer = {0}; (world = offers_next_world(search->table, &offer));)
        if (simulated_costs_has_faster_route(fastest, world)) {
            session_close(search->fastest);
            search->fastest = offer.session;
            offer.session = NULL;
            fastest = world;
        }
}

bool simulated_costs_check(struct trial *trial, const struct fix_table *table,
                           struct session *unchanged, const struct world *ended)
{
    char *commands = table_commands(table, &trial->change);
    struct cost_search search = {
        .table = table,
        .unchanged = unchanged,
        .original = session_variant(unchanged, 0)->world,
        .ended = ended,
        .check = {.policy = POLICY_FIX, .is_allowed = simulated_costs_is_offered, .user = &search}};

    bool is_found = simulated_costs_search(&search, commands);
    if (is_found) {
        simulated_costs_read_options(&search);
        is_found = simulated_costs_search(&search, commands);
    }
    if (is_found)
        trial->cheat = search.check.cheat;

    free(commands);
    session_close(search.fastest);
    return !is_found;
}
