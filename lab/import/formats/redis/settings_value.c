/*
 * Applies the value of a redis.conf line to its setting. Values are validated by the simulated
 * server's CONFIG SET parser, which follows Redis. A value that Redis accepts but the simulator
 * does not support is replaced by the nearest supported value.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/import/formats/redis/settings_internal.h"
#include "sim/net/redis_string.h"

static struct world *world_of(const struct settings *settings)
{
    return session_variant(settings->session, 0)->world;
}

static uint32_t store_component_index(const struct settings *settings)
{
    return component_find(world_of(settings), settings->name);
}

/* Sets a value in the simulated server's configuration file, as a `set` line in a world would. */
static bool store_set(struct settings *settings, int row, const char *value, struct error *error)
{
    char words[COMMAND_BYTES], answer[16] = "";
    struct command command;
    text_printf(&TEXT(words), "%s=%s", store_parameters[row].name, value);
    command_of(&command, "set", settings->name, words, (const char *)NULL);
    return world_command(world_of(settings), &command, &TEXT(answer), error);
}

static bool redis_accepts_value(struct settings *settings, int row, const char *words,
                                uint64_t *value, struct text *why)
{
    struct world *world = world_of(settings);
    text_clear(why);
    bool takes =
        config_value(world, store_component_index(settings), (unsigned)row, words, value, why);
    if (takes && store_parameters[row].unit == UNIT_TEXT)
        string_give(world, (ref)*value);
    return takes;
}

/* --- Earlier lines for the same setting ------------------------------------------------------- */

/* Marks the earlier lines for this setting as replaced by the directive. */
static void replace_earlier(struct settings *settings, const struct directive *directive)
{
    struct setting *setting = &settings->rows[directive->entry->row];
    for (uint32_t i = setting->first; setting->lines && i <= setting->last; i++) {
        struct entry *earlier = &settings->entries[i];
        if (earlier->row != directive->entry->row || earlier->fate > FATE_NEAREST)
            continue;
        earlier->fate = FATE_REPLACED;
        earlier->by = directive->index;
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
                                 const char *value, const char *why)
{
    struct error error;
    int row = directive->entry->row;
    char limits[2][24];
    int64_t min;
    uint64_t max;
    if (strstr(why, "between")) {
        config_limits((unsigned)row, &min, &max);
        text_add_i64(&TEXT(limits[0]), min);
        text_add_u64(&TEXT(limits[1]), max);
        error_set(&error, ERROR_OUT_OF_RANGE, 1, value, limits[0], limits[1]);
    } else if (store_set(settings, row, value, &error)) {
        error_set(&error, ERROR_CONF_REFUSED, 1, value, why);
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
    return config_memory(words, &bytes) && bytes == value && row >= 0;
}

static bool apply_single_value(struct settings *settings, const struct directive *directive)
{
    int row = directive->entry->row;
    const struct parameter *parameter = &store_parameters[row];
    struct setting *setting = &settings->rows[row];
    char typed[SETTING_BYTES], reason[160];
    struct text why = TEXT(reason), words = TEXT(setting->words), value = TEXT_CLEARED(typed);
    struct error error;
    uint64_t number;
    (parameter->unit == UNIT_TEXT ? text_add : text_add_lower)(&value,
                                                               command_word(directive->command, 1));
    if (!redis_accepts_value(settings, row, typed, &number, &why))
        return reject_setting_value(settings, directive, typed, reason);
    replace_earlier(settings, directive);
    record_setting_line(settings, directive);
    text_clear(&words);
    if (store_set(settings, row, typed, &error) &&
        (parameter->unit != UNIT_REDIS || strpbrk(typed, "kmgb")))
        text_add(&words, typed);
    else if (parameter->unit == UNIT_REDIS)
        config_memory_add(&words, number);
    else
        parameter_add(&words, world_of(settings), parameter, number);
    if (strcmp(typed, setting->words) != 0 && !is_exact(row, typed, number))
        directive->entry->fate = FATE_NEAREST;
    memcpy(setting->typed, typed, sizeof typed);
    return true;
}

/* --- save ------------------------------------------------------------------------------------- */

/* Joins the arguments into one line, because an argument that contains spaces counts as several
 * (loadServerConfigFromString). */
static void arguments_join(struct text *text, const struct command *command)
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
    arguments_join(&TEXT(line), command);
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
    struct text more = TEXT_CLEARED(line), rules = TEXT(setting->words);
    struct error error;
    bool clears_rules = command->count == 2 && !command_word(command, 1)[0];
    if (!parse_save_rules(settings, command, &more))
        return false;
    if (clears_rules || settings->save_is_over || !settings->save_is_read || !setting->words[0]) {
        replace_earlier(settings, directive);
        text_clear(&rules);
    }
    settings->save_is_read = settings->save_is_read || !settings->save_is_over;
    record_setting_line(settings, directive);
    rules.used = strlen(setting->words);
    text_add(&rules, rules.used && more.used ? " " : "");
    text_add(&rules, line);
    if (!more.cut && !rules.cut && store_set(settings, STORE_SAVE, setting->words, &error))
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
        return config_memory(word, &bytes);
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
    settings->entries[before - 1].fate = FATE_REPLACED;
    settings->entries[before - 1].by = directive->index;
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
    arguments_join(&text, command);
    bool good = true;
    for (; good && word_next(&list, word); count += good) {
        good = is_valid_limit_word(count % 4, word);
        if (count % 4 == 0) {
            class = class_of(word);
            text_clear(&words);
        }
        text_add(&words, count % 4 == 0 ? (good ? classes[class] : "") : " ");
        text_add(&words, count % 4 == 0 ? "" : word);
        if (good && count % 4 == 3)
            record_class_limit(settings, directive, class, limit);
    }
    if (good && count > 0 && count % 4 == 0) {
        record_setting_line(settings, directive);
        return true;
    }
    error_set(&error, ERROR_CONF_LIMIT, word_of(command, good && count ? count - 1 : count),
              count ? word : "client-output-buffer-limit");
    return setting_report_error(settings, command, &error);
}

/* Builds the setting's value from the classes whose limits differ from the Redis defaults. */
static void limits_join(struct settings *settings)
{
    struct output_limit initial[OUTPUT_CLASSES], limits[OUTPUT_CLASSES];
    struct text words = TEXT_CLEARED(settings->rows[STORE_OUTPUT_BUFFER_LIMIT].words);
    output_limits_read("", initial);
    for (int i = 0; i < OUTPUT_CLASSES; i++) {
        output_limits_read(settings->limits[i], limits);
        if (memcmp(&limits[i], &initial[i], sizeof limits[i]) == 0)
            continue;
        text_add(&words, words.used ? " " : "");
        text_add(&words, settings->limits[i]);
    }
}

/* --- Entry points ----------------------------------------------------------------------------- */

bool setting_take(struct settings *settings, const struct directive *directive)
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
    const char *words = settings->rows[row].words;
    uint64_t initial = 0, value = 0;
    struct error error;
    if (row == STORE_OUTPUT_BUFFER_LIMIT)
        return words[0] == 0;
    if (parameter->unit == UNIT_TEXT)
        return strcmp(words, parameter->initial) == 0;
    return value_parse(parameter->initial, parameter->unit, parameter->named, &initial, &error) &&
           value_parse(words, parameter->unit, parameter->named, &value, &error) &&
           value == initial;
}

void setting_judge_default(struct settings *settings, int row)
{
    struct setting *setting = &settings->rows[row];
    if (row == STORE_OUTPUT_BUFFER_LIMIT)
        limits_join(settings);
    setting->is_default = setting->lines == 0 || is_default(settings, row);
    for (uint32_t i = setting->first; setting->lines && i <= setting->last; i++)
        if (settings->entries[i].row == row && settings->entries[i].fate == FATE_TAKEN &&
            setting->is_default)
            settings->entries[i].fate = FATE_DEFAULT;
}
