/* Loads application.yml and application.properties, and resolves profiles and placeholders. */
#include "lab/tools/import/project/spring/properties.h"

#include <strings.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/tools/import/common/plan.h"
#include "lab/tools/import/common/quotes.h"
#include "lab/tools/import/common/yaml.h"
#include "sim/engine/ascii.h"
#include "sim/server/app/properties.h"

#define NAME_MAX_BYTES 256
#define NESTING_MAX    32U
#define LOOKUPS_MAX    64U /* Placeholders can refer to each other in a cycle. */

static void key_normalize(const char *name, size_t bytes, char key[NAME_MAX_BYTES])
{
    size_t used = 0;
    for (size_t i = 0; i < bytes && used + 1 < NAME_MAX_BYTES; i++)
        if (ascii_is_alnum(name[i]))
            key[used++] = ascii_lower(name[i]);
    key[used] = 0;
}

/* --- loading --- */

void properties_begin(struct properties *properties, const char *file_profile,
                      enum property_rank rank)
{
    properties->documents = array_extend(properties->documents, properties->document_count,
                                         sizeof *properties->documents);
    properties->documents[properties->document_count] = (struct property_document){
        .file_profile = xstrdup(file_profile), .rank = rank, .root = properties->document_count};
    properties->document_count++;
}

void properties_nest(struct properties *properties, uint32_t first, uint32_t importer)
{
    const struct property_document *parent = &properties->documents[importer];
    for (uint32_t i = first; i < properties->document_count; i++) {
        struct property_document *document = &properties->documents[i];
        free(document->file_profile);
        document->file_profile = xstrdup(parent->file_profile);
        /* A file never outranks the environment, even if a variable imports it. */
        document->rank = parent->rank < RANK_MOUNTED ? parent->rank : RANK_MOUNTED;
        document->root = parent->root;
    }
}

/* Editors and copied web pages leave no-break spaces around values. */
static char *trimmed(const char *value)
{
    size_t bytes;
    while (*value == ' ' || *value == '\t' || strncmp(value, "\xC2\xA0", 2) == 0)
        value += *value == '\xC2' ? 2 : 1;
    for (bytes = strlen(value); bytes > 0 && strchr(" \t\r\n", value[bytes - 1]); bytes--)
        continue;
    while (bytes > 1 && strncmp(value + bytes - 2, "\xC2\xA0", 2) == 0)
        bytes -= 2;
    return xstrndup(value, bytes);
}

void properties_add(struct properties *properties, const char *name, const char *value,
                    struct source_line source)
{
    char key[NAME_MAX_BYTES];
    struct property_document *document = &properties->documents[properties->document_count - 1];
    key_normalize(name, strlen(name), key);
    if (strncmp(key, "springconfigactivateonprofile", 29) == 0 ||
        strcmp(key, "springprofiles") == 0) {
        char condition[PROFILES_BYTES];
        snprintf(condition, sizeof condition, "%s,%s",
                 document->condition ? document->condition : "", value);
        free(document->condition);
        document->condition = xstrdup(condition);
        return;
    }
    *ARRAY_PUSH(properties->rows, properties->count) =
        (struct property){.key = xstrdup(key),
                          .name = xstrdup(name),
                          .value = trimmed(value),
                          .source = source,
                          .document = properties->document_count - 1};
}

struct yaml_walk {
    struct properties *properties;
    const struct yaml *yaml;
    struct source_line start;
    char name[NAME_MAX_BYTES];
};

/* YAML 1.1 allows underscores in an integer, and SnakeYAML removes them. */
static const char *scalar_normalize(const char *text, struct text *digits)
{
    if (text[0] < '1' || text[0] > '9' || text[strspn(text, "0123456789_")])
        return text;
    for (; *text; text++)
        if (*text != '_')
            text_add_char(digits, *text);
    return digits->at;
}

/* A list of plain values is the same as one value with commas. */
static void yaml_flatten(struct yaml_walk *walk, yaml_value value, size_t used)
{
    const struct yaml *yaml = walk->yaml;
    const struct source_line source = {walk->start.file,
                                       walk->start.line - 1 + yaml_line(yaml, value)};
    char list[PROPERTY_VALUE_BYTES];
    struct text items = TEXT_CLEARED(list);
    unsigned index = 0;
    for (yaml_value i = yaml_first(yaml, value); i; i = yaml_next(yaml, i), index++) {
        const char *key = yaml_key(yaml, i);
        struct text name = {walk->name, sizeof walk->name, used, false};
        if (!key && yaml_text(yaml, i)) {
            text_printf(&items, "%s%s", items.used ? "," : "", yaml_text(yaml, i));
            continue;
        }
        if (!key)
            text_printf(&name, "[%u]", index);
        else if (strcmp(key, "<<") != 0)
            text_printf(&name, "%s%s", used ? "." : "", key);
        yaml_flatten(walk, i, name.used);
    }
    walk->name[used] = 0;
    if (items.used > 0 || yaml_text(yaml, value))
        properties_add(walk->properties, walk->name,
                       items.used > 0 ? list : scalar_normalize(yaml_text(yaml, value), &items),
                       source);
}

/* Maven and Gradle replace @name@ during the build. YAML reserves the @ character, so it is
 * replaced with $ to make the value parse as text. */
static char *replace_build_tokens(const char *text)
{
    char *copy = xstrdup(text);
    for (char *at = copy; (at = strstr(at, ": @")) != NULL; at++)
        at[2] = '$';
    return copy;
}

static void yaml_load(struct properties *properties, struct import *import, const char *profile,
                      struct source_line start, const char *text, enum property_rank rank)
{
    const char *saved_file = import->file;
    char *copy = replace_build_tokens(text);
    import->file = start.file;
    struct yaml *yaml = yaml_open(import, copy);
    struct yaml_walk walk = {.properties = properties, .yaml = yaml, .start = start};
    for (yaml_value root = yaml ? yaml_root(yaml) : 0; root; root = yaml_next(yaml, root)) {
        properties_begin(properties, profile, rank);
        yaml_flatten(&walk, root, 0);
    }
    if (yaml)
        yaml_close(yaml);
    import->file = saved_file;
    free(copy);
}

static void lines_load(struct properties *properties, const char *profile,
                       struct source_line source, const char *text, enum property_rank rank)
{
    char name[NAME_MAX_BYTES], value[PROPERTY_VALUE_BYTES];
    struct properties_reader reader = {.at = text, .line = source.line};
    struct properties_entry entry = {.name = TEXT(name), .value = TEXT(value)};
    properties_begin(properties, profile, rank);
    while (properties_read_next(&reader, &entry)) {
        if (entry.is_separator)
            properties_begin(properties, profile, rank);
        else
            properties_add(properties, name, value, (struct source_line){source.file, entry.line});
    }
}

void properties_load(struct properties *properties, struct import *import, const char *name,
                     struct source_line start, const char *text, enum property_rank rank)
{
    char profile[64] = "";
    const char *dash = strchr(name, '-'), *dot = strrchr(name, '.');
    if (dash && dot > dash && rank < RANK_IMPORTED)
        snprintf(profile, sizeof profile, "%.*s", (int)(dot - dash - 1), dash + 1);
    if (dot && strcmp(dot, ".properties") == 0) {
        char *copy = xstrdup(text);
        typographic_quotes_strip_lines(import, start, copy);
        lines_load(properties, profile, start, copy, rank);
        free(copy);
    } else {
        yaml_load(properties, import, profile, start, text, rank);
    }
}

/* --- profiles --- */

/* Returns the position of the profile in the list, from 1, or 0. */
static uint32_t profile_position(const char *profile, const char *profiles)
{
    char name[64];
    for (uint32_t i = 1; text_list_next(&profiles, name, sizeof name); i++)
        if (strcmp(name, profile) == 0)
            return i;
    return 0;
}

/* Evaluates an expression such as `a & !(b | c)` up to its closing parenthesis.  A comma means
 * "or". Spring rejects a mix of & and | without parentheses. */
static bool expression_evaluate(const char **at, const char *profiles, unsigned depth)
{
    bool any_matches = false, all_match = true, has_term = false, is_negated = false;
    while (**at && **at != ')' && depth < NESTING_MAX) {
        char symbol = **at, profile[64];
        size_t bytes = strcspn(*at, " ()&|,!");
        snprintf(profile, sizeof profile, "%.*s", (int)bytes, *at);
        *at += bytes ? bytes : 1;
        if (bytes > 0 || symbol == '(') {
            bool matches = bytes > 0 ? profile_position(profile, profiles) != 0
                                     : expression_evaluate(at, profiles, depth + 1);
            all_match = all_match && matches != is_negated;
            has_term = true;
            is_negated = false;
        } else if (symbol == '!') {
            is_negated = !is_negated;
        } else if (symbol == '|' || symbol == ',') {
            any_matches = any_matches || (all_match && has_term);
            all_match = true;
            has_term = false;
        }
    }
    *at += **at == ')';
    return any_matches || (all_match && has_term);
}

bool properties_condition_matches(const struct properties *properties, const char *condition)
{
    return !condition[0] || expression_evaluate(&condition, properties->profiles, 0);
}

bool properties_is_active(const struct properties *properties,
                          const struct property_document *document)
{
    const char *condition = document->condition;
    return (!document->file_profile[0] ||
            profile_position(document->file_profile, properties->profiles) != 0) &&
           (!condition || expression_evaluate(&condition, properties->profiles, 0));
}

/* Sorts by key, with the effective property first: the highest rank, and then the one that was
 * loaded last. */
static int compare_by_key_and_rank(const void *a, const void *b)
{
    const struct property *x = *(const struct property *const *)a,
                          *y = *(const struct property *const *)b;
    int order = strcmp(x->key, y->key);
    if (order != 0)
        return order;
    if (x->rank != y->rank)
        return x->rank > y->rank ? -1 : 1;
    return x->root != y->root ? (x->root > y->root ? -1 : 1) : (x < y) - (x > y);
}

void properties_select(struct properties *properties)
{
    const struct property **active =
        (const struct property **)xcalloc(properties->count, sizeof(void *));
    uint32_t count = 0;
    for (uint32_t i = 0; i < properties->count; i++) {
        const struct property_document *document =
            &properties->documents[properties->rows[i].document];
        if (!properties_is_active(properties, document))
            continue;
        properties->rows[i].rank =
            document->rank +
            profile_position(document->file_profile, properties->profiles) * RANK_PROFILE;
        properties->rows[i].root = document->root;
        active[count++] = &properties->rows[i];
    }
    qsort((void *)active, count, sizeof(void *), compare_by_key_and_rank);
    free((void *)properties->active);
    properties->active = active;
    properties->active_count = 0;
    for (uint32_t i = 0; i < count; i++)
        if (i == 0 || strcmp(active[i]->key, active[properties->active_count - 1]->key) != 0)
            active[properties->active_count++] = active[i];
}

/* Adds each profile once, followed by the members of its group. */
static void profiles_expand(const struct properties *properties, const char *list,
                            char expanded[PROFILES_BYTES], unsigned depth)
{
    char profile[64], name[NAME_MAX_BYTES], value[PROPERTY_VALUE_BYTES];
    while (depth < NESTING_MAX && text_list_next(&list, profile, sizeof profile)) {
        size_t used = strlen(expanded);
        if (profile_position(profile, expanded) != 0 || used + strlen(profile) + 2 > PROFILES_BYTES)
            continue;
        snprintf(expanded + used, PROFILES_BYTES - used, "%s%s", used ? "," : "", profile);
        snprintf(name, sizeof name, "spring.profiles.group.%s", profile);
        profiles_expand(properties,
                        properties_value(properties, properties_find(properties, name), value),
                        expanded, depth + 1);
    }
}

void properties_activate(struct properties *properties, const char *profiles)
{
    char expanded[PROFILES_BYTES] = "", value[PROPERTY_VALUE_BYTES];
    text_add(&TEXT_CLEARED(properties->profiles), profiles);
    properties_select(properties);
    /* Unlike other lists, the includes of all sources accumulate. */
    for (uint32_t i = properties->count; i-- > 0;) {
        const struct property *property = &properties->rows[i];
        if (import_has_word(property->key, "springprofilesinclude") &&
            properties_is_active(properties, &properties->documents[property->document]))
            profiles_expand(properties, properties_value(properties, property, value), expanded, 0);
    }
    profiles_expand(properties, profiles[0] || expanded[0] ? profiles : "default", expanded, 0);
    memcpy(properties->profiles, expanded, sizeof expanded);
    properties_select(properties);
}

bool properties_have_profile(const struct properties *properties, const char *profile)
{
    for (uint32_t i = 0; i < properties->document_count; i++) {
        const struct property_document *document = &properties->documents[i];
        if (strcmp(document->file_profile, profile) == 0 ||
            (document->condition && word_listed(profile, document->condition)))
            return true;
    }
    const char group[] = "springprofilesgroup";
    for (uint32_t i = 0; i < properties->count; i++)
        if (strncmp(properties->rows[i].key, group, sizeof group - 1) == 0 &&
            strcmp(properties->rows[i].key + sizeof group - 1, profile) == 0)
            return true;
    return false;
}

/* --- values --- */

static int compare_by_key(const void *key, const void *element)
{
    return strcmp(key, (*(const struct property *const *)element)->key);
}

static const struct property *property_lookup(const struct properties *properties, const char *name,
                                              size_t bytes)
{
    char key[NAME_MAX_BYTES];
    key_normalize(name, bytes, key);
    const struct property *const *found =
        properties->active_count == 0
            ? NULL
            : (const struct property *const *)bsearch(key, (const void *)properties->active,
                                                      properties->active_count, sizeof(void *),
                                                      compare_by_key);
    return found ? *found : NULL;
}

const struct property *properties_find(const struct properties *properties, const char *name)
{
    return property_lookup(properties, name, strlen(name));
}

static void placeholders_resolve(const struct properties *properties, const char *at,
                                 const char *end, unsigned *lookups, struct text *out)
{
    while (at < end && !out->cut) {
        if (at[0] != '$' || at[1] != '{' || ++*lookups > LOOKUPS_MAX) {
            text_add_char(out, *at++);
            continue;
        }
        const char *close = at + 2, *colon = NULL;
        for (unsigned depth = 1; close < end && (*close != '}' || --depth > 0); close++) {
            depth += *close == '{';
            colon = !colon && *close == ':' ? close : colon;
        }
        const struct property *found =
            property_lookup(properties, at + 2, (size_t)((colon ? colon : close) - at - 2));
        /* Under relaxed binding, `url: ${URL}` would refer to itself. An empty variable counts
         * as unset. */
        if (found && found->value[0] &&
            (at < found->value || at >= found->value + strlen(found->value)))
            placeholders_resolve(properties, found->value, found->value + strlen(found->value),
                                 lookups, out);
        else if (colon)
            placeholders_resolve(properties, colon + 1, close, lookups, out);
        else
            text_add(out, "${}");
        at = close + 1;
    }
}

const char *properties_value(const struct properties *properties, const struct property *property,
                             char value[PROPERTY_VALUE_BYTES])
{
    struct text text = {value, PROPERTY_VALUE_BYTES, 0, false};
    unsigned lookups = 0;
    text_clear(&text);
    if (property)
        placeholders_resolve(properties, property->value, property->value + strlen(property->value),
                             &lookups, &text);
    return value;
}

void properties_free(struct properties *properties)
{
    for (uint32_t i = 0; i < properties->count; i++) {
        free(properties->rows[i].key);
        free(properties->rows[i].name);
        free(properties->rows[i].value);
    }
    for (uint32_t i = 0; i < properties->document_count; i++) {
        free(properties->documents[i].file_profile);
        free(properties->documents[i].condition);
    }
    free(properties->rows);
    free(properties->documents);
    free((void *)properties->active);
}

bool spring_duration_parse(const char *value, uint64_t *duration_ns)
{
    static const struct {
        const char *suffix;
        uint64_t unit_ns;
    } units[] = {{"", MS_NS},           {"ms", MS_NS},           {"s", SECOND_NS},
                 {"m", 60 * SECOND_NS}, {"h", 3600 * SECOND_NS}, {"d", 86400 * SECOND_NS}};
    char *suffix;
    value += strncasecmp(value, "PT", 2) == 0 ? 2 : 0;
    double number = ascii_is_digit(value[0]) ? strtod(value, &suffix) : -1;
    for (size_t i = 0; number >= 0 && i < sizeof units / sizeof *units; i++)
        if (strcasecmp(suffix, units[i].suffix) == 0 && number * (double)units[i].unit_ns < 3e16) {
            *duration_ns = (uint64_t)(number * (double)units[i].unit_ns);
            return true;
        }
    return false;
}

void spring_timeout_key_add(struct import *import, const char *target, struct source_line source,
                            const char *key)
{
    /* These libraries bind an int instead of a Duration, so they reject a unit. */
    import_fact(import, FACT_TIMEOUT_KEY, target, source, "%s", key)->number =
        import_has(key, "feign|ribbon|redisson|ServerConfig|millis");
}

const struct property *properties_find_pool_setting(const struct properties *properties,
                                                    const char *prefix, const char *name)
{
    static const char *const levels[] = {"", ".hikari", ".configuration"};
    const struct property *property = NULL;
    char full_name[256];
    for (size_t i = 0; !property && i < sizeof levels / sizeof *levels; i++) {
        text_printf(&TEXT_CLEARED(full_name), "%s%s%s", prefix, levels[i], strrchr(name, '.'));
        property = properties_find(properties, full_name);
    }
    return property;
}
