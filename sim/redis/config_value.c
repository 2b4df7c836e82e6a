/*
 * Parses values for CONFIG SET and formats them for CONFIG GET, with Redis's own limits and error
 * messages (config.c of 7.0.15). Where the simulation has narrower limits, a value is clamped to
 * them.
 */
#include <string.h>

#include "sim/redis/config.h"
#include "sim/redis/replication/repl.h"

/* --- Numbers ---------------------------------------------------------------------------------- */

bool config_parse_memory(const char *input, uint64_t *bytes)
{
    static const struct {
        const char *name;
        uint64_t unit;
    } units[] = {{"", 1},        {"b", 1},        {"k", 1000},       {"kb", 1 << 10},
                 {"m", 1000000}, {"mb", 1 << 20}, {"g", 1000000000}, {"gb", 1 << 30}};
    for (*bytes = 0; *input >= '0' && *input <= '9'; input++) {
        uint64_t digit = (uint64_t)(*input - '0');
        *bytes = *bytes > (UINT64_MAX - digit) / 10 ? UINT64_MAX : *bytes * 10 + digit;
    }
    for (unsigned i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (!text_same_key(input, units[i].name))
            continue;
        *bytes = *bytes > UINT64_MAX / units[i].unit ? UINT64_MAX : *bytes * units[i].unit;
        return true;
    }
    return false;
}

/* These are Redis's limits. The limits of the simulation are in store_parameters. */
void config_limits(unsigned index, int64_t *min, uint64_t *max)
{
    *min = index == STORE_CLUSTER_NODE_TIMEOUT          ? 0
           : index == STORE_REPL_BACKLOG_SIZE           ? 1
           : index == STORE_RDB_KEY_SAVE_DELAY          ? INT32_MIN
           : index == STORE_SLOWLOG_SLOWER_THAN         ? -1
           : store_parameters[index].unit == UNIT_REDIS ? 0
                                                        : (int64_t)store_parameters[index].minimum;
    *max = index == STORE_MAXMEMORY              ? UINT64_MAX
           : index == STORE_MAXCLIENTS           ? UINT32_MAX
           : index == STORE_PORT                 ? UINT16_MAX
           : index == STORE_CLUSTER_NODE_TIMEOUT ? INT64_MAX
           : index >= STORE_SLOWLOG_SLOWER_THAN && index <= STORE_ZSET_MAX_LISTPACK_VALUE
               ? INT64_MAX
           : store_parameters[index].unit == UNIT_REDIS ? INT64_MAX
                                                        : INT32_MAX;
}

static bool check_config_range(unsigned index, bool negative, uint64_t number, struct text *error)
{
    int64_t min;
    uint64_t max;
    config_limits(index, &min, &max);
    bool meets_minimum = negative ? (int64_t)number >= min : min <= 0 || number >= (uint64_t)min;
    if (meets_minimum && (negative || number <= max))
        return true;
    text_printf(error, "argument must be between %" PRId64 " and %" PRIu64 " inclusive", min, max);
    return false;
}

static bool parse_number_setting(unsigned index, const char *input, uint64_t *value,
                                 struct text *error)
{
    const struct parameter *parameter = &store_parameters[index];
    int64_t number = 0;
    bool is_memory = parameter->unit == UNIT_REDIS || index == STORE_HASH_MAX_LISTPACK_VALUE ||
                     index == STORE_ZSET_MAX_LISTPACK_VALUE || index == STORE_STREAM_NODE_MAX_BYTES;
    if (is_memory ? !config_parse_memory(input, value)
                  : !string_number(string_of(input), &number)) {
        text_add(error, is_memory ? "argument must be a memory value"
                                  : "argument couldn't be parsed into an integer");
        return false;
    }
    if (!is_memory)
        *value = (uint64_t)number;
    if (!check_config_range(index, number < 0, *value, error))
        return false;
    if (number < 0 || *value < parameter->minimum)
        *value = parameter->minimum;
    if (*value > parameter->maximum || (number < 0 && index == STORE_SLOWLOG_SLOWER_THAN))
        *value = parameter->maximum; /* A threshold of -1 disables the slow log. */
    return true;
}

/* --- Strings and choices ---------------------------------------------------------------------- */

/* The policies in the order in which Redis lists them. */
#define POLICIES                                                                                   \
    "volatile-lru|volatile-lfu|volatile-random|volatile-ttl|allkeys-lru|allkeys-lfu|"              \
    "allkeys-random|noeviction"

static const char *choices_of(unsigned index)
{
    return index == STORE_MAXMEMORY_POLICY ? POLICIES : store_parameters[index].named;
}

/* Returns the index of a word in "a|b|c", or -1 if it is absent. */
static int find_choice(const char *choices, const char *input)
{
    size_t length = strlen(input);
    for (int i = 0; length > 0 && choices != NULL; i++) {
        const char *end = strchr(choices, '|');
        size_t bytes = end == NULL ? strlen(choices) : (size_t)(end - choices);
        char name[40];
        text_add_bytes(&TEXT(name), choices, bytes);
        if (text_same_key(name, input))
            return i;
        choices = end == NULL ? NULL : end + 1;
    }
    return -1;
}

static bool parse_choice_setting(unsigned index, const char *input, uint64_t *value,
                                 struct text *error)
{
    int choice = find_choice(store_parameters[index].named, input);
    if (choice >= 0) {
        *value = (uint64_t)choice;
        return true;
    }
    text_add(error, "argument(s) must be one of the following: ");
    for (const char *c = choices_of(index); *c != '\0'; c++) {
        if (*c == '|')
            text_add(error, ", ");
        else
            text_add_char(error, *c);
    }
    return false;
}

static bool parse_boolean_setting(const char *input, uint64_t *value, struct text *error)
{
    *value = text_same_key(input, "yes");
    if (*value != 0 || text_same_key(input, "no"))
        return true;
    text_add(error, "argument must be 'yes' or 'no'");
    return false;
}

/* Checks rules such as "60 1000 3600 1": pairs separated by single spaces, with at least one
 * second and a nonnegative number of changes. */
static bool are_save_rules_well_formed(const char *input)
{
    unsigned count = 0;
    bool is_valid = input[0] != '\0';
    while (is_valid) {
        char token[24] = "";
        struct text text = TEXT(token);
        int64_t number;
        for (; *input != '\0' && *input != ' '; input++)
            text_add_char(&text, *input);
        is_valid = string_number(string_of(token), &number) && number >= (count % 2 == 0);
        count++;
        if (*input++ == '\0')
            return is_valid && count % 2 == 0;
    }
    return input[0] == '\0' && count == 0;
}

static bool parse_text_setting(struct world *world, uint32_t id, unsigned index, const char *input,
                               uint64_t *value, struct text *error)
{
    char limits[OUTPUT_LIMITS_BYTES], flags[EVENT_FLAGS_BYTES];
    const char *error_text = NULL;
    if (index == STORE_NOTIFY)
        error_text = events_read(input, flags);
    if (index == STORE_SAVE && !(are_save_rules_well_formed(input) && save_rules_valid(input)))
        error_text = "Invalid save parameters";
    if (index == STORE_OUTPUT_BUFFER_LIMIT)
        error_text = output_limits_change(world, id, input, limits);
    if (error_text != NULL) {
        text_add(error, error_text);
        return false;
    }
    *value = string_take(world, index == STORE_OUTPUT_BUFFER_LIMIT ? limits : input);
    return *value != 0;
}

/* --- All settings ----------------------------------------------------------------------------- */

bool config_value(struct world *world, uint32_t id, unsigned index, const char *input,
                  uint64_t *value, struct text *error)
{
    switch (store_parameters[index].unit) {
    case UNIT_BOOLEAN:
        return parse_boolean_setting(input, value, error);
    case UNIT_CHOICE:
        return parse_choice_setting(index, input, value, error);
    case UNIT_TEXT:
        return parse_text_setting(world, id, index, input, value, error);
    default:
        return parse_number_setting(index, input, value, error);
    }
}

void config_value_add(struct text *text, struct world *world, uint32_t id, unsigned index)
{
    const struct parameter *parameter = &store_parameters[index];
    if (index == STORE_OUTPUT_BUFFER_LIMIT) {
        char limits[OUTPUT_LIMITS_BYTES];
        output_limits_change(world, id, "", limits);
        text_add(text, limits);
    } else if (index == STORE_NOTIFY) {
        char flags[EVENT_FLAGS_BYTES];
        events_read(parameter_text(world, id, index), flags);
        text_add(text, flags);
    } else if (index == STORE_REPLICAOF) {
        const char *master = parameter_text(world, id, index);
        uint32_t server = repl_component(world, master);
        if (server != 0 && config_has_file(world, id)) /* The file names the host. */
            master = component_at(world, component_at(world, server)->machine)->name;
        if (master[0] != '\0')
            text_printf(text, "%s %u", master, store_port(world, server));
    } else if (parameter->unit == UNIT_REDIS) {
        text_add_u64(text, parameter_get(world, id, index)); /* Redis shows sizes in bytes. */
    } else {
        parameter_add(text, world, parameter, parameter_get(world, id, index));
    }
}
