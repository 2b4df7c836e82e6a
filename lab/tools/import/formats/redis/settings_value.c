/*
 * Applies the value of a redis.conf line to its setting. Values are validated by the simulated
 * server's CONFIG SET parser, which follows Redis. A value that Redis accepts but the simulator
 * does not support is replaced by the nearest supported value.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/import/formats/redis/settings_internal.h"
#include "sim/net/redis_string.h"

static struct world *world_of(const struct settings *settings)
{
    return session_variant(settings->session, 0)->world;
}

static uint32_t redis_component_id(const struct settings *settings)
{
    return component_find(world_of(settings), settings->name);
}

/* Sets a value in the simulated server's configuration file, as a `set` line in a world would. */
static bool set_redis_parameter(struct settings *settings, int row, const char *value,
                                struct error *error)
{
    char assignment[COMMAND_BYTES], output[16] = "";
    struct command command;
    text_printf(&TEXT(assignment), "%s=%s", store_parameters[row].name, value);
    command_of(&command, "set", settings->name, assignment, (const char *)NULL);
    return world_command(world_of(settings), &command, &TEXT(output), error);
}

static bool redis_accepts_value(struct settings *settings, int row, const char *text,
                                uint64_t *value, struct text *error_text)
{
    struct world *world = world_of(settings);
    text_clear(error_text);
    bool accepted =
        config_value(world, redis_component_id(settings), (unsigned)row, text, value, error_text);
    if (accepted && store_parameters[row].unit == UNIT_TEXT)
        string_give(world, (ref)*value);
    return accepted;
}

/* --- Earlier lines for the same setting ------------------------------------------------------- */

/* Marks the earlier lines for this setting as replaced by the directive. */
static void replace_earlier(struct settings *settings, const struct directive *directive)
{
    struct setting *setting = &settings->rows[directive->entry->row];
    for (uint32_t i = setting->first; setting->lines && i <= setting->last; i++) {
        struct entry *earlier = &settings->entries[i];
        if (earlier->row != directive->entry->row || earlier->outcome > LINE_CLAMPED)
            continue;
        earlier->outcome = LINE_REPLACED;
        earlier->replaced_by = directive->index;
    }
    setting->lines = 0;
}

static void record_setting_line(struct settings *settings, const struct directive *directive)
{
    struct setting *setting = &settings->rows[directive->entry->row];
    if (setting->lines++ == 0)
        setting->first = directive->index;
    setting->last = directive->index;
}

/* --- Settings with a single value ------------------------------------------------------------- */

static bool reject_setting_value(struct settings *settings, const struct directive *directive,
                                 const char *value, const char *error_text)
{
    struct error error;
    int row = directive->entry->row;
    char limits[2][24];
    int64_t min;
    uint64_t max;
    if (strstr(error_text, "between")) {
        config_limits((unsigned)row, &min, &max);
        text_add_i64(&TEXT(limits[0]), min);
        text_add_u64(&TEXT(limits[1]), max);
        error_set(&error, ERROR_OUT_OF_RANGE, 1, value, limits[0], limits[1]);
    } else if (set_redis_parameter(settings, row, value, &error)) {
        error_set(&error, ERROR_CONF_REFUSED, 1, value, error_text);
    }
    error.word = 1;
    error.byte = 0;
    return setting_report_error(settings, directive->command, &error);
}

/* Returns true if `value` is exactly the number that Redis reads from `words`, so it was not
 * clamped to the simulator's limits. */
static bool is_exact(int row, const char *words, uint64_t value)
{
    int64_t number;
    uint64_t bytes;
    if (string_number(string_of(words), &number))
        return (uint64_t)number == value;
    return config_parse_memory(words, &bytes) && bytes == value && row >= 0;
}

static bool apply_single_value(struct settings *settings, const struct directive *directive)
{
    int row = directive->entry->row;
    const struct parameter *parameter = &store_parameters[row];
    struct setting *setting = &settings->rows[row];
    char typed[SETTING_BYTES], reason[160];
    struct text error_text = TEXT(reason), stored = TEXT(setting->value),
                value = TEXT_CLEARED(typed);
    struct error error;
    uint64_t number;
    (parameter->unit == UNIT_TEXT ? text_add : text_add_lower)(&value,
                                                               command_word(directive->command, 1));
    if (!redis_accepts_value(settings, row, typed, &number, &error_text))
        return reject_setting_value(settings, directive, typed, reason);
    replace_earlier(settings, directive);
    record_setting_line(settings, directive);
    text_clear(&stored);
    if (set_redis_parameter(settings, row, typed, &error) &&
        (parameter->unit != UNIT_REDIS || strpbrk(typed, "kmgb")))
        text_add(&stored, typed);
    else if (parameter->unit == UNIT_REDIS)
        config_append_memory(&stored, number);
    else
        parameter_add(&stored, world_of(settings), parameter, number);
    if (strcmp(typed, setting->value) != 0 && !is_exact(row, typed, number))
        directive->entry->outcome = LINE_CLAMPED;
    memcpy(setting->original, typed, sizeof typed);
    return true;
}

/* --- save ------------------------------------------------------------------------------------- */

/* Joins the arguments into one line, because an argument that contains spaces counts as several
 * (loadServerConfigFromString). */
static void join_arguments(struct text *text, const struct command *command)
{
    text_clear(text);
    for (unsigned i = 1; i < command->count; i++)
        text_printf(text, "%s%s", i > 1 ? " " : "", command_word(command, i));
}

static bool word_next(const char **list, char word[SETTING_BYTES])
{
    struct text text = {.at = word, .bytes = SETTING_BYTES};
    *list += strspn(*list, " \t");
    size_t bytes = strcspn(*list, " \t");
    if (bytes == 0)
        return false; /* `word` keeps the previous word. */
    text_clear(&text);
    text_add_bytes(&text, *list, bytes);
    *list += bytes;
    return true;
}

/* Returns the index of the command word that contains value `i`, which counts from 0. */
static uint16_t word_of(const struct command *command, unsigned i)
{
    return (uint16_t)(command->count > 2 && i + 1 < command->count ? i + 1 : 1);
}

static bool reject_save_rule(struct settings *settings, const struct command *command, unsigned i,
                             const char *word)
{
    struct error error;
    error_set(&error, ERROR_CONF_SAVE, word_of(command, i), word);
    return setting_report_error(settings, command, &error);
}

/* Parses pairs of seconds (at least 1) and changes (at least 0). As in strtoll, +60 and 060 both
 * mean 60. */
static bool parse_save_rules(struct settings *settings, const struct command *command,
                             struct text *rules)
{
    char line[COMMAND_BYTES], word[SETTING_BYTES];
    const char *list = line;
    unsigned count = 0;
    join_arguments(&TEXT(line), command);
    while (word_next(&list, word)) {
        char *end;
        errno = 0;
        long long number = strtoll(word, &end, 10);
        if (*end || end == word || errno || number < (count % 2 == 0))
            return reject_save_rule(settings, command, count, word);
        text_add(rules, rules->used ? " " : "");
        text_add_i64(rules, number);
        count++;
    }
    return count % 2 == 0 || reject_save_rule(settings, command, count - 1, word);
}

/* `save` lines accumulate. `save ""` clears the earlier rules, and so does every `save` line
 * after an `include`, because redis-server then no longer knows that it is reading a file
 * (setConfigSaveOption). */
static bool apply_save_directive(struct settings *settings, const struct directive *directive)
{
    const struct command *command = directive->command;
    struct setting *setting = &settings->rows[STORE_SAVE];
    char line[RULES_BYTES];
    struct text added = TEXT_CLEARED(line), rules = TEXT(setting->value);
    struct error error;
    bool clears_rules = command->count == 2 && !command_word(command, 1)[0];
    if (!parse_save_rules(settings, command, &added))
        return false;
    if (clears_rules || settings->save_replaces || !settings->has_save_line || !setting->value[0]) {
        replace_earlier(settings, directive);
        text_clear(&rules);
    }
    settings->has_save_line = settings->has_save_line || !settings->save_replaces;
    record_setting_line(settings, directive);
    rules.used = strlen(setting->value);
    text_add(&rules, rules.used && added.used ? " " : "");
    text_add(&rules, line);
    if (!added.cut && !rules.cut &&
        set_redis_parameter(settings, STORE_SAVE, setting->value, &error))
        return true;
    error_set(&error, ERROR_CONF_RULES, 0, NULL);
    return setting_report_error(settings, command, &error);
}

/* --- client-output-buffer-limit ----------------------------------------------------------------
 */

static const char *const classes[] = {"normal", "replica", "pubsub"};

static int class_of(const char *word)
{
    for (int i = 0; i < OUTPUT_CLASSES; i++)
        if (text_same_key(word, classes[i]) ||
            (i == OUTPUT_REPLICA && text_same_key(word, "slave")))
            return i;
    return -1;
}

/* Validates one word of a group of four: class, hard limit, soft limit and seconds. */
static bool is_valid_limit_word(unsigned position, const char *word)
{
    uint64_t bytes;
    char *end;
    if (position == 0)
        return class_of(word) >= 0;
    if (position < 3)
        return config_parse_memory(word, &bytes);
    return strtoll(word, &end, 10) >= 0 && *end == 0 && end != word;
}

static void record_class_limit(struct settings *settings, const struct directive *directive,
                               int class, const char *words)
{
    struct text text = TEXT(settings->limits[class]);
    uint32_t before = settings->limit_lines[class];
    settings->limit_lines[class] = directive->index + 1;
    text_clear(&text);
    text_add_lower(&text, words);
    for (int i = 0; i < OUTPUT_CLASSES; i++)
        if (before == 0 || settings->limit_lines[i] == before)
            return; /* The earlier line, if any, still sets another class. */
    settings->entries[before - 1].outcome = LINE_REPLACED;
    settings->entries[before - 1].replaced_by = directive->index;
}

static bool apply_output_limits(struct settings *settings, const struct directive *directive)
{
    const struct command *command = directive->command;
    char line[COMMAND_BYTES], word[SETTING_BYTES], limit[SETTING_BYTES];
    struct text text = TEXT(line), words = TEXT(limit);
    const char *list = line;
    unsigned count = 0;
    int class = -1;
    struct error error;
    join_arguments(&text, command);
    bool ok = true;
    for (; ok && word_next(&list, word); count += ok) {
        ok = is_valid_limit_word(count % 4, word);
        if (count % 4 == 0) {
            class = class_of(word);
            text_clear(&words);
        }
        text_add(&words, count % 4 == 0 ? (ok ? classes[class] : "") : " ");
        text_add(&words, count % 4 == 0 ? "" : word);
        if (ok && count % 4 == 3)
            record_class_limit(settings, directive, class, limit);
    }
    if (ok && count > 0 && count % 4 == 0) {
        record_setting_line(settings, directive);
        return true;
    }
    error_set(&error, ERROR_CONF_LIMIT, word_of(command, ok && count ? count - 1 : count),
              count ? word : "client-output-buffer-limit");
    return setting_report_error(settings, command, &error);
}

/* Builds the setting's value from the classes whose limits differ from the Redis defaults. */
static void join_limits(struct settings *settings)
{
    struct output_limit defaults[OUTPUT_CLASSES], limits[OUTPUT_CLASSES];
    struct text words = TEXT_CLEARED(settings->rows[STORE_OUTPUT_BUFFER_LIMIT].value);
    output_limits_read("", defaults);
    for (int i = 0; i < OUTPUT_CLASSES; i++) {
        output_limits_read(settings->limits[i], limits);
        if (memcmp(&limits[i], &defaults[i], sizeof limits[i]) == 0)
            continue;
        text_add(&words, words.used ? " " : "");
        text_add(&words, settings->limits[i]);
    }
}

/* --- Entry points ----------------------------------------------------------------------------- */

bool setting_apply(struct settings *settings, const struct directive *directive)
{
    switch (directive->entry->row) {
    case STORE_SAVE:
        return apply_save_directive(settings, directive);
    case STORE_OUTPUT_BUFFER_LIMIT:
        return apply_output_limits(settings, directive);
    default:
        return apply_single_value(settings, directive);
    }
}

static bool is_default(struct settings *settings, int row)
{
    const struct parameter *parameter = &store_parameters[row];
    const char *words = settings->rows[row].value;
    uint64_t defaults = 0, value = 0;
    struct error error;
    if (row == STORE_OUTPUT_BUFFER_LIMIT)
        return words[0] == 0;
    if (parameter->unit == UNIT_TEXT)
        return strcmp(words, parameter->initial) == 0;
    return value_parse(parameter->initial, parameter->unit, parameter->named, &defaults, &error) &&
           value_parse(words, parameter->unit, parameter->named, &value, &error) &&
           value == defaults;
}

void setting_detect_default(struct settings *settings, int row)
{
    struct setting *setting = &settings->rows[row];
    if (row == STORE_OUTPUT_BUFFER_LIMIT)
        join_limits(settings);
    setting->is_default = setting->lines == 0 || is_default(settings, row);
    for (uint32_t i = setting->first; setting->lines && i <= setting->last; i++)
        if (settings->entries[i].row == row && settings->entries[i].outcome == LINE_IMPORTED &&
            setting->is_default)
            settings->entries[i].outcome = LINE_IS_DEFAULT;
}
