/* Looks up labels in edit_labels.def, and builds those of numbers and names. */
#include "lab/world_edit/edit_labels.h"

#include <stdlib.h>
#include <string.h>

#include "lab/world_edit/edit.h"
#include "lab/world_edit/persistence.h"

struct setting_label {
    const char *key;
    const char *label[LANGUAGES];
    const char *noun[LANGUAGES];        /* The noun for the counted items, singular in English. */
    const char *description[LANGUAGES]; /* Replaces the parameter's description.  It may be NULL. */
    enum kind_id kind;                  /* KIND_NONE matches any kind. */
    bool for_connected_users;           /* It matches only a client whose connections are users. */
};

struct value_label {
    const char *key, *value; /* A NULL key matches any setting. */
    const char *label[LANGUAGES];
};

#define SETTING(name, en, ko, ...) {name, .label = {en, ko}, __VA_ARGS__},
#define VALUE(key, value, en, ko)
static const struct setting_label setting_labels[] = {
#include "lab/world_edit/edit_labels.def"
};
#undef SETTING
#undef VALUE

#define SETTING(name, en, ko, ...)
#define VALUE(key, value, en, ko) {key, value, {en, ko}},
static const struct value_label value_labels[] = {
#include "lab/world_edit/edit_labels.def"
};
#undef SETTING
#undef VALUE

static const struct setting_label *find_setting_label(const struct world *world, uint32_t id,
                                                      const char *key)
{
    for (size_t i = 0; i < sizeof setting_labels / sizeof *setting_labels; i++) {
        const struct setting_label *entry = &setting_labels[i];
        if (strcmp(entry->key, key) == 0 && (!entry->kind || is_kind(world, id, entry->kind)) &&
            (!entry->for_connected_users || client_has_connected_users(world, id)))
            return entry;
    }
    return NULL;
}

static const struct value_label *find_value_label(const char *key, const char *value)
{
    for (size_t i = 0; i < sizeof value_labels / sizeof *value_labels; i++) {
        const struct value_label *entry = &value_labels[i];
        /* A setting in milliseconds prints its zero without a unit. */
        bool is_same = strcmp(entry->value, value) == 0 ||
                       (strcmp(entry->value, "0s") == 0 && strcmp(value, "0") == 0);
        if ((!entry->key || strcmp(entry->key, key) == 0) && is_same)
            return entry;
    }
    return NULL;
}

static const struct parameter *find_edited_parameter(const struct world *world, uint32_t id,
                                                     const char *key)
{
    const struct kind *kind = component_kind(world, id);
    int entry = parameter_find(kind, key);
    return entry < 0 ? NULL : &kind->parameters[entry];
}

const char *edit_get_label(const struct world *world, uint32_t id, const char *key,
                           enum language language)
{
    const struct setting_label *entry = find_setting_label(world, id, key);
    return entry ? entry->label[language] : NULL;
}

const char *edit_get_description(const struct world *world, uint32_t id, const char *key,
                                 enum language language)
{
    const struct setting_label *entry = find_setting_label(world, id, key);
    const struct parameter *parameter = find_edited_parameter(world, id, key);
    if (entry && entry->description[language])
        return entry->description[language];
    return parameter ? tr(language, parameter->en, parameter->ko) : "";
}

bool edit_should_show_raw_value(const char *key, const char *value)
{
    const struct value_label *entry = find_value_label(key, value);
    return strcmp(key, "save") == 0 || (entry && entry->key && strcmp(key, PERSISTENCE_KEY) != 0);
}

/* Labels one save point, which is "SECONDS CHANGES". */
static bool append_save_point_label(struct text *to, const char *value, enum language language)
{
    char *end, changes[32] = "";
    unsigned long long seconds = strtoull(value, &end, 10), count = strtoull(end, &end, 10);
    if (*end || !count)
        return false;
    text_printf(to, tr(language, "Every %llu s", "%llu초마다"), seconds);
    value_add_screen(&TEXT(changes), &(struct value){UNIT_COUNT, .number = (int64_t)count});
    if (count > 1)
        text_printf(to, tr(language, ", after %s writes", ", 쓰기 %s건 이상"), changes);
    return true;
}

static bool is_list_of_component_names(const struct world *world, const char *list)
{
    char name[NAME_BYTES];
    while (text_list_next(&list, name, sizeof name))
        if (!component_find(world, name))
            return false;
    return true;
}

static void format_round_duration(struct text *to, uint64_t time_ns, enum language language)
{
    static const struct {
        uint64_t seconds;
        const char *suffix[LANGUAGES];
    } units[] = {
        {86400, {" d", "일"}}, {3600, {" h", "시간"}}, {60, {" min", "분"}}, {1, {" s", "초"}}};
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        uint64_t unit_ns = units[i].seconds * SECOND_NS;
        if (time_ns % unit_ns == 0 && (time_ns || units[i].seconds == 1)) {
            text_add_u64(to, time_ns / unit_ns);
            text_add(to, units[i].suffix[language]);
            return;
        }
    }
    value_add_screen(to, &(struct value){UNIT_DURATION, .number = (int64_t)time_ns});
}

/* A setting is a round number, which the format of measurements would show as "104 MB". */
static void format_round_number(struct text *to, uint64_t number, enum unit unit,
                                enum language language)
{
    const uint64_t mib = 1 << 20, gib = 1 << 30;
    if ((unit == UNIT_REDIS || unit == UNIT_JVM) && number % mib == 0) {
        text_printf(to, number % gib ? "%llu MiB" : "%llu GiB",
                    (unsigned long long)(number / (number % gib ? mib : gib)));
    } else if (unit == UNIT_RATE && number % RATE_ONE == 0) {
        value_add_screen(to, &(struct value){UNIT_COUNT, .number = (int64_t)(number / RATE_ONE)});
        text_add(to, "/s");
    } else if (unit == UNIT_MS || unit == UNIT_SECONDS || unit == UNIT_DURATION) {
        format_round_duration(to, unit == UNIT_MS ? number * MS_NS : number, language);
    } else if (unit == UNIT_RATE || unit == UNIT_PERCENT) {
        value_add_exact(to, number, unit, NULL);
    } else {
        value_add_screen(to, &(struct value){unit, .number = (int64_t)number});
    }
}

static bool append_number_label(struct text *to, const struct parameter *parameter,
                                const struct setting_label *entry, const char *value,
                                enum language language)
{
    uint64_t number;
    struct error error;
    if (parameter->unit == UNIT_TEXT || parameter->unit == UNIT_CHOICE ||
        !value_parse(value, parameter->unit, NULL, &number, &error))
        return false;
    format_round_number(to, number, parameter->unit, language);
    if (entry && entry->noun[language])
        text_printf(to, tr(language, number == 1 ? " %s" : " %ss", "%s"), entry->noun[language]);
    return true;
}

bool edit_append_value_label(struct text *to, const struct world *world, uint32_t id,
                             const char *key, const char *value, enum language language)
{
    const struct value_label *entry = find_value_label(key, value);
    const struct parameter *parameter = find_edited_parameter(world, id, key);
    if (entry) {
        text_add(to, entry->label[language]);
        return true;
    }
    if (strcmp(key, "save") == 0 && append_save_point_label(to, value, language))
        return true;
    if (parameter &&
        append_number_label(to, parameter, find_setting_label(world, id, key), value, language))
        return true;
    text_add(to, value);
    return is_list_of_component_names(world, value);
}
