/* Facts about a master, its replicas and Sentinels, and their configuration files. */
#include "lab/modes/on_call/rules/drill/facts.h"

#include <string.h>

#include "sim/redis/config_file.h"
#include "sim/redis/store_state.h"
#include "sim/sentinel/sentinel_conf.h"
#include "sim/sentinel/sentinel_state.h"

/* --- The states of a process ------------------------------------------------------------------ */

static bool process_is_stopped(const struct world *world, uint32_t id)
{
    return !component_at(world, id)->up;
}

static bool redis_is_master(const struct world *world, uint32_t id)
{
    return store_is_up(world, id) && store_at(world, id)->loading == LOADING_NO &&
           store_at(world, id)->repl.master == 0;
}

static bool redis_is_linked(const struct world *world, uint32_t id)
{
    return store_is_up(world, id) && store_at(world, id)->repl.state == LINK_CONNECTED;
}

/* The link is down, but it will come up. */
static bool redis_is_linking(const struct world *world, uint32_t id)
{
    uint32_t master = store_at(world, id)->repl.master;
    return master && !redis_is_linked(world, id) && redis_is_master(world, master);
}

static bool sentinel_is_watching(const struct world *world, uint32_t id)
{
    return sentinel_answers(world, id) && sentinel_master(world, id);
}

static bool sentinel_is_idle(const struct world *world, uint32_t id)
{
    return sentinel_answers(world, id) && !sentinel_master(world, id);
}

static bool sentinel_is_edited(const struct world *world, uint32_t id)
{
    return sentinel_answers(world, id) && sentinel_at(world, id)->conf_is_edited;
}

static bool sentinel_watches_loopback(const struct world *world, uint32_t id)
{
    return sentinel_is_watching(world, id) && sentinel_at(world, id)->uses_loopback;
}

/* A Sentinel that knows replicas is only late in a failover, so it does not count. */
static bool sentinel_watches_replica(const struct world *world, uint32_t id)
{
    return sentinel_is_watching(world, id) && sentinel_at(world, id)->slaves.count == 0 &&
           store_at(world, sentinel_master(world, id))->repl.master != 0;
}

/* It calls the master by another name than the first watching Sentinel does. */
static bool sentinel_is_misnamed(const struct world *world, uint32_t id)
{
    uint32_t first = component_next(world, 0, KIND_SENTINEL);
    while (first != id && !sentinel_is_watching(world, first))
        first = component_next(world, first, KIND_SENTINEL);
    return sentinel_is_watching(world, id) &&
           strcmp(parameter_text(world, id, SENTINEL_WATCH),
                  parameter_text(world, first, SENTINEL_WATCH)) != 0;
}

/* An earlier Sentinel has its ID, so each takes the other's messages for its own. */
static bool sentinel_repeats_id(const struct world *world, uint32_t id)
{
    for (uint32_t other = 0; (other = component_next(world, other, KIND_SENTINEL)) != id;)
        if (sentinel_answers(world, id) && sentinel_answers(world, other) &&
            sentinel_at(world, other)->myid == sentinel_at(world, id)->myid)
            return true;
    return false;
}

/* It has yet to discover a replica or a peer, or to finish a failover. */
static bool sentinel_is_converging(const struct world *world, uint32_t id)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    uint32_t servers = 0, sentinels = 0, masters = 0;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_STORE)) != 0;) {
        servers += store_is_up(world, other);
        masters += redis_is_master(world, other);
    }
    for (uint32_t other = 0; (other = component_next(world, other, KIND_SENTINEL)) != 0;)
        sentinels += sentinel_is_watching(world, other);
    return sentinel_is_watching(world, id) &&
           (sentinel->slaves.count + 1 < servers || sentinel->sentinels.count + 1 < sentinels ||
            masters != 1 || sentinel->state != FAILOVER_NONE || sentinel_tilted(world, id) ||
            !redis_is_master(world, sentinel->master.component));
}

/* --- States that will cause the next outage --------------------------------------------------- */

/* After a restart, it would lack its data, its role or its clients. */
static bool redis_has_drifted(const struct world *world, uint32_t id)
{
    if (!store_is_up(world, id))
        return false;

    const uint64_t is_cluster = parameter_get(world, id, STORE_CLUSTER_ENABLED);
    if (!is_cluster && config_file_master(world, id) != store_at(world, id)->repl.master)
        return true;
    return config_file_value(world, id, STORE_CLUSTER_ENABLED) != is_cluster ||
           config_file_value(world, id, STORE_PORT) != parameter_get(world, id, STORE_PORT) ||
           (config_file_value(world, id, STORE_APPENDONLY) &&
            !parameter_get(world, id, STORE_APPENDONLY)) ||
           !config_file_matches_startup(world, id);
}

/* After a restart, it would monitor nothing. */
static bool sentinel_has_drifted(const struct world *world, uint32_t id)
{
    char file[CONFIG_TEXT_BYTES];
    if (!sentinel_is_watching(world, id) || !sentinel_is_edited(world, id))
        return false;

    sentinel_conf_read(world, id, &TEXT_CLEARED(file));
    for (struct config_line line = {.next = file}; config_line_next(&line);)
        if (line.words.count > 1 && config_line_is(&line, 1, "monitor"))
            return false;
    return true;
}

static bool redis_refuses_failover(const struct world *world, uint32_t id)
{
    return store_is_up(world, id) &&
           (parameter_get(world, id, STORE_CLUSTER_REPLICA_NO_FAILOVER) ||
            config_file_value(world, id, STORE_CLUSTER_REPLICA_NO_FAILOVER));
}

static bool redis_is_memory_only(const struct world *world, uint32_t id)
{
    if (!store_is_up(world, id))
        return false;

    const char *file_rules = string_at(world, (ref)config_file_value(world, id, STORE_SAVE));
    return (!*file_rules && !config_file_value(world, id, STORE_APPENDONLY)) ||
           (!*parameter_text(world, id, STORE_SAVE) && !parameter_get(world, id, STORE_APPENDONLY));
}

static const struct {
    const char *name;
    enum kind_id kind;
    bool (*holds)(const struct world *world, uint32_t id);
} process_states[] = {{"master", KIND_STORE, redis_is_master},
                      {"linked", KIND_STORE, redis_is_linked},
                      {"linking", KIND_STORE, redis_is_linking},
                      {"drifted-redis", KIND_STORE, redis_has_drifted},
                      {"drifted-sentinel", KIND_SENTINEL, sentinel_has_drifted},
                      {"no-failover", KIND_STORE, redis_refuses_failover},
                      {"memory-only", KIND_STORE, redis_is_memory_only},
                      {"stopped-redis", KIND_STORE, process_is_stopped},
                      {"stopped-sentinel", KIND_SENTINEL, process_is_stopped},
                      {"watching", KIND_SENTINEL, sentinel_is_watching},
                      {"idle", KIND_SENTINEL, sentinel_is_idle},
                      {"edited", KIND_SENTINEL, sentinel_is_edited},
                      {"watching-loopback", KIND_SENTINEL, sentinel_watches_loopback},
                      {"watching-replica", KIND_SENTINEL, sentinel_watches_replica},
                      {"misnamed", KIND_SENTINEL, sentinel_is_misnamed},
                      {"same-id", KIND_SENTINEL, sentinel_repeats_id},
                      {"converging", KIND_SENTINEL, sentinel_is_converging}};

/* Returns the next process after `id` that is in this state, or 0. */
static uint32_t process_next_in_state(const struct world *world, uint32_t id, const char *state)
{
    for (size_t i = 0; i < sizeof process_states / sizeof *process_states; i++) {
        if (strcmp(process_states[i].name, state) != 0)
            continue;
        while ((id = component_next(world, id, process_states[i].kind)) != 0)
            if (process_states[i].holds(world, id))
                return id;
    }
    return 0;
}

/* --- Facts ------------------------------------------------------------------------------------ */

static bool fact_first_in_state(struct world *world, uint32_t, const char *state,
                                struct value *value)
{
    return drill_fact_name(world, process_next_in_state(world, 0, state), value);
}

static bool fact_count_in_state(struct world *world, uint32_t id, const char *state,
                                struct value *value)
{
    value->number = 0;
    for (id = 0; (id = process_next_in_state(world, id, state)) != 0;)
        value->number++;
    return true;
}

/* Returns the watching Sentinel with the highest (sign 1) or lowest (-1) value of a setting. */
static uint32_t sentinel_find_extreme(const struct world *world, const char *setting, int sign)
{
    uint32_t best = 0;
    for (uint32_t id = 0; (id = process_next_in_state(world, id, "watching")) != 0;)
        if (!best || sign * (int64_t)parameter_by_name(world, id, setting) >
                         sign * (int64_t)parameter_by_name(world, best, setting))
            best = id;
    return best;
}

static bool fact_highest(struct world *world, uint32_t, const char *setting, struct value *value)
{
    return drill_fact_name(world, sentinel_find_extreme(world, setting, 1), value);
}

static bool fact_lowest(struct world *world, uint32_t, const char *setting, struct value *value)
{
    return drill_fact_name(world, sentinel_find_extreme(world, setting, -1), value);
}

static bool fact_check_state(const struct world *, uint32_t, const char *state, struct error *error)
{
    char choices[256];
    struct text text = TEXT_CLEARED(choices);
    for (size_t i = 0; i < sizeof process_states / sizeof *process_states; i++)
        text_printf(&text, "%s%s", i ? "|" : "", process_states[i].name);
    return drill_fact_check_choice(state, choices, error);
}

static bool fact_check_setting(const struct world *world, uint32_t id, const char *setting,
                               struct error *error)
{
    id = component_next(world, 0, KIND_SENTINEL);
    return id == 0 || drill_fact_check_argument(drill_fact_find(world, id, "running"), world, id,
                                                setting, error);
}

static bool fact_portless_replicaof(struct world *world, uint32_t id, const char *,
                                    struct value *value)
{
    char file[CONFIG_TEXT_BYTES];
    config_file_read(world, id, &TEXT_CLEARED(file));
    for (struct config_line line = {.next = file}; config_line_next(&line);)
        if (line.words.count == 2 && config_line_is(&line, 0, "replicaof slaveof")) {
            config_line_join(&TEXT(value->words), &line, 0);
            return true;
        }
    return false;
}

static bool redis_is_near_limit(struct world *world, uint32_t id, uint64_t limit)
{
    return limit != 0 && (uint64_t)metric_by_name(world, id, "used_memory") > limit - limit / 5;
}

static bool fact_nearly_full(struct world *world, uint32_t id, const char *, struct value *value)
{
    for (id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (store_is_up(world, id) &&
            (redis_is_near_limit(world, id, parameter_get(world, id, STORE_MAXMEMORY)) ||
             redis_is_near_limit(world, id, config_file_value(world, id, STORE_MAXMEMORY))))
            break;
    return drill_fact_name(world, id, value);
}

const struct drill_fact drill_replication_facts[] = {
    {"nearly_full", KIND_WORLD, UNIT_TEXT, .read = fact_nearly_full},
    {"first", KIND_WORLD, UNIT_TEXT, .read = fact_first_in_state, fact_check_state},
    {"count", KIND_WORLD, UNIT_COUNT, .read = fact_count_in_state, fact_check_state},
    {"highest", KIND_WORLD, UNIT_TEXT, .read = fact_highest, fact_check_setting},
    {"lowest", KIND_WORLD, UNIT_TEXT, .read = fact_lowest, fact_check_setting},
    {"portless_replicaof", KIND_STORE, UNIT_TEXT, .read = fact_portless_replicaof},
    {0}};
