/*
 * Parses the seeds and settings of a sweep from the command line, and enumerates their
 * combinations.
 */
#include "lab/tools/sweep/sweep_plan.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"

#define VALUE_BYTES 1024

/* --- Settings --------------------------------------------------------------------------------- */

static void value_add(struct sweep_setting *setting, const char *value)
{
    size_t bytes = strlen(setting->name) + 1 + strlen(value);
    char *set = sweep_alloc(bytes + 1);
    strcat(strcat(strcpy(set, setting->name), "="), value);
    for (uint32_t i = 0; i < setting->count; i++)
        if (strcmp(setting->sets[i], set) == 0) {
            free(set); /* A duplicate value would only repeat the same run. */
            return;
        }
    setting->sets =
        array_grow(setting->sets, setting->count, &setting->capacity, sizeof *setting->sets);
    setting->sets[setting->count++] = set;
}

/* Reads one value of a list and removes its quotes. Advances *text to the following comma or to
 * the end. */
static bool read_next_value(const char **text, char value[VALUE_BYTES])
{
    bool quoted = false;
    size_t used = 0;
    const char *at = *text;
    for (; *at && (quoted || *at != ','); at++) {
        if (*at == '"') {
            quoted = !quoted;
            continue;
        }
        if (quoted && *at == '\\' && (at[1] == '"' || at[1] == '\\'))
            at++;
        if (used + 1 == VALUE_BYTES)
            return false;
        value[used++] = *at;
    }
    value[used] = 0;
    *text = at;
    return !quoted;
}

bool sweep_parse_setting(struct sweep_plan *plan, const char *text, bool varied,
                         struct error *error)
{
    const char *equals = strchr(text, '=');
    if (!equals || equals == text)
        return error_set(error, ERROR_NOT_KEY_VALUE, 0, text,
                         varied ? "cache.appendfsync=everysec,always" : "cache.appendfsync=always");
    char *name = sweep_copy_string(text, (size_t)(equals - text));
    for (uint32_t i = 0; i < plan->setting_count; i++)
        if (text_same_key(plan->settings[i].name, name)) {
            error_set(error, ERROR_SWEEP_SETTING, 0, name);
            free(name);
            return false;
        }
    if (plan->setting_count == SWEEP_SETTINGS_MAX) {
        free(name);
        return error_set(error, ERROR_UNKNOWN_OPTION, 0, text);
    }
    struct sweep_setting *setting = &plan->settings[plan->setting_count++];
    *setting = (struct sweep_setting){.varied = varied, .name = name};
    if (!varied) {
        value_add(setting, equals + 1);
        return true;
    }
    for (const char *at = equals + 1;; at++) {
        char value[VALUE_BYTES];
        if (!read_next_value(&at, value))
            return error_set(error, ERROR_OPEN_QUOTE, 0, NULL);
        value_add(setting, value);
        if (!*at)
            return true;
    }
}

void sweep_get_settings(const struct sweep_plan *plan, uint32_t combination,
                        const char *sets[SWEEP_SETTINGS_MAX + 1])
{
    for (uint32_t i = plan->setting_count; i-- > 0;) {
        const struct sweep_setting *setting = &plan->settings[i];
        sets[i] = setting->sets[combination % setting->count];
        combination /= setting->count;
    }
    sets[plan->setting_count] = NULL;
}

/* --- Seeds ------------------------------------------------------------------------------------ */

/* Keeps the ranges sorted, and merges those that overlap or touch. */
static void seeds_add(struct sweep_plan *plan, struct sweep_seeds seeds)
{
    uint32_t at = 0, after;
    while (at < plan->seeds_count && plan->seeds[at].to + 1 < seeds.from)
        at++;
    for (after = at; after < plan->seeds_count && plan->seeds[after].from <= seeds.to + 1;
         after++) {
        if (plan->seeds[after].from < seeds.from)
            seeds.from = plan->seeds[after].from;
        if (plan->seeds[after].to > seeds.to)
            seeds.to = plan->seeds[after].to;
    }
    plan->seeds =
        array_grow(plan->seeds, plan->seeds_count, &plan->seeds_capacity, sizeof *plan->seeds);
    memmove(plan->seeds + at + 1, plan->seeds + after,
            (plan->seeds_count - after) * sizeof *plan->seeds);
    plan->seeds_count = plan->seeds_count + 1 - (after - at);
    plan->seeds[at] = seeds;
}

static bool seed_read(const char **text, uint64_t *seed)
{
    char *end;
    if (**text < '0' || **text > '9')
        return false;
    *seed = strtoull(*text, &end, 10);
    *text = end;
    return *seed > 0 && *seed <= INT64_MAX;
}

bool sweep_parse_seeds(struct sweep_plan *plan, const char *text, struct error *error)
{
    for (const char *at = text;; at++) {
        struct sweep_seeds seeds;
        bool valid = seed_read(&at, &seeds.from);
        seeds.to = seeds.from;
        if (valid && strncmp(at, "..", 2) == 0) {
            at += 2;
            valid = seed_read(&at, &seeds.to) && seeds.to >= seeds.from;
        }
        if (!valid || (*at && *at != ','))
            return error_set(error, ERROR_BAD_VALUE, 0, text, "seeds", "1..200 or 1,5,9");
        seeds_add(plan, seeds);
        if (!*at)
            return true;
    }
}

uint64_t sweep_seed_of(const struct sweep_plan *plan, uint64_t run)
{
    uint64_t index = run / plan->combinations;
    const struct sweep_seeds *seeds = plan->seeds;
    for (; index > seeds->to - seeds->from; seeds++)
        index -= seeds->to - seeds->from + 1;
    return seeds->from + index;
}

/* --- Runs ------------------------------------------------------------------------------------- */

static bool count_combinations(struct sweep_plan *plan, struct error *error)
{
    char number[24], max[24];
    uint64_t count = 1;
    for (uint32_t i = 0; i < plan->setting_count && count < UINT32_MAX; i++)
        count *= plan->settings[i].count;
    plan->combinations = (uint32_t)count;
    if (count <= SWEEP_COMBINATIONS_MAX)
        return true;
    text_add_grouped(&TEXT(number), count);
    text_add_grouped(&TEXT(max), SWEEP_COMBINATIONS_MAX);
    return error_set(error, ERROR_SWEEP_COMBINATIONS, 0, number, max);
}

/* Returns the first run of a shard. The shards' sizes differ by at most one run. */
static uint64_t shard_first_run(uint64_t runs, uint64_t shard, uint64_t shards)
{
    uint64_t per_shard = runs / shards, remainder = runs % shards;
    return per_shard * shard + (shard < remainder ? shard : remainder);
}

bool sweep_plan_count(struct sweep_plan *plan, uint64_t shard, uint64_t shards, struct error *error)
{
    uint64_t runs = 0;
    if (!count_combinations(plan, error))
        return false;
    for (uint32_t i = 0; i < plan->seeds_count; i++)
        runs += plan->seeds[i].to - plan->seeds[i].from + 1;
    if (runs > UINT32_MAX / plan->combinations)
        return error_set(error, ERROR_SWEEP_RUNS, 0, "4,294,967,295");
    runs *= plan->combinations;
    plan->first = shard_first_run(runs, shard - 1, shards);
    plan->end = shard_first_run(runs, shard, shards);
    return true;
}

void sweep_plan_close(struct sweep_plan *plan)
{
    for (uint32_t i = 0; i < plan->setting_count; i++) {
        for (uint32_t v = 0; v < plan->settings[i].count; v++)
            free(plan->settings[i].sets[v]);
        free(plan->settings[i].sets);
        free(plan->settings[i].name);
    }
    free(plan->seeds);
    free(plan->script);
}
