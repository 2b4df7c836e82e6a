/*
 * Words that may come next at the prompt: from the tables and from what is in the world.
 */
#include <string.h>

#include "lab/session/language/commands.h"
#include "lab/session/language/language.h"
#include "sim/redis/real_names.h"
#include "sim/redis/store.h"
#include "sim/route/print.h"
#include "sim/route/route.h"

struct completion {
    const struct language_names *names;
    const struct command *command; /* what stands before the last word */
    const char *last;              /* what was typed of the last word */
    language_candidate *candidate;
    void *user;
};

static void offer(const struct completion *c, const char *word, const char *help)
{
    if (strncmp(word, c->last, strlen(c->last)) == 0)
        c->candidate(c->user, word, help ? help : "");
}

static void commands_offer(const struct completion *c)
{
    for (const struct verb *verb = verbs; verb->name; verb++)
        offer(c, verb->name, tr(c->names->language, verb->en, verb->ko));
    for (const struct lab_command *row = lab_commands; row->name; row++)
        if (!(row->flags & COMMAND_LESSON) && lab_command_is_supported(row))
            offer(c, row->name, tr(c->names->language, row->en, row->ko));
    char label[COMMAND_BYTES];
    const char *name, *change;
    struct text text = TEXT(label);
    for (uint32_t i = 0; (name = c->names->variant(c->names->user, i, &change)) != NULL; i++) {
        text_clear(&text);
        text_printf(&text, "%s:", name);
        offer(c, label, change);
    }
}

static void parts_offer(const struct completion *c)
{
    struct world *world = c->names->world;
    for (uint32_t id = component_next(world, 0, KIND_NONE); id;
         id = component_next(world, id, KIND_NONE))
        if (id != world->network && id != world->self)
            offer(c, component_at(world, id)->name, component_kind(world, id)->name);
}

static void metrics_offer(const struct completion *c)
{
    struct world *world = c->names->world;
    char name[NAME_BYTES + 64];
    struct text text = TEXT(name);
    for (uint32_t id = component_next(world, 0, KIND_NONE); id;
         id = component_next(world, id, KIND_NONE)) {
        const struct kind *kind = component_kind(world, id);
        for (unsigned i = 0; i < component_metric_count(world, id); i++) {
            text_clear(&text);
            text_printf(&text, "%s.%s", component_at(world, id)->name,
                        component_metric_name(world, id, i));
            if (!c->names->hidden(c->names->user, name))
                offer(c, name, tr(c->names->language, kind->metrics[i].en, kind->metrics[i].ko));
        }
    }
}

/* Offers the values that are words, each after `key`. Numbers and names cannot be listed. */
static void values_offer(const struct completion *c, const struct parameter *row, const char *key)
{
    static const char *const examples[][2] = {
        {"client-output-buffer-limit",
         "\"normal 0 0 0\"|\"pubsub 32mb 8mb 60\"|\"replica 256mb 64mb 60\"|"
         "\"replica 1gb 512mb 120\""},
        {"save", "\"\"|\"60 1\"|\"3600 1 300 100 60 10000\""}};
    const char *values = row->unit == UNIT_CHOICE ? row->named : "";
    if (row->unit == UNIT_BOOLEAN)
        values = "yes|no";
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++)
        if (strcmp(row->name, examples[i][0]) == 0)
            values = examples[i][1];
    while (*values) {
        char word[2 * NAME_BYTES];
        size_t bytes = strcspn(values, "|");
        text_printf(&TEXT(word), "%s%.*s", key, (int)bytes, values);
        offer(c, word, tr(c->names->language, row->en, row->ko));
        values += bytes + (values[bytes] == '|');
    }
}

static void parameters_offer(const struct completion *c, const struct kind *kind)
{
    char word[NAME_BYTES];
    struct text text = TEXT(word);
    for (unsigned i = 0; kind && i < kind->parameter_count; i++) {
        text_clear(&text);
        text_add(&text, kind->parameters[i].name);
        text_add_char(&text, '=');
        offer(c, word, tr(c->names->language, kind->parameters[i].en, kind->parameters[i].ko));
        if (strncmp(c->last, word, text.used) == 0)
            values_offer(c, &kind->parameters[i], word);
    }
}

static const struct kind *kind_named(const char *name)
{
    for (unsigned i = 1; i < KIND_COUNT; i++)
        if (kind_is_called(catalog[i], name))
            return catalog[i];
    return NULL;
}

static void kinds_offer(const struct completion *c)
{
    for (unsigned i = 1; i < KIND_COUNT; i++)
        if (catalog[i]->buildable)
            offer(c, catalog[i]->name, tr(c->names->language, catalog[i]->en, catalog[i]->ko));
}

static void marks_offer(const struct completion *c)
{
    const char *name;
    for (uint32_t i = 0; (name = c->names->mark(c->names->user, i)) != NULL; i++)
        offer(c, name, "");
}

static void variants_offer(const struct completion *c)
{
    const char *name, *change;
    for (uint32_t i = 0; (name = c->names->variant(c->names->user, i, &change)) != NULL; i++)
        offer(c, name, change);
}

static void word_offer(void *user, const char *word, const char *help)
{
    offer(user, word, help);
}

static void words_offer(const struct completion *c)
{
    struct completion to = *c;
    for (const struct command_words *row = command_words; row->command; row++)
        if (strcmp(row->command, command_word(c->command, 0)) == 0)
            row->visit(c->names->language, word_offer, &to);
}

/* add KIND NAME on MACHINE key=value... */
static void add_offer(const struct completion *c, unsigned word)
{
    if (word == 1)
        kinds_offer(c);
    else if (word == 3)
        offer(c, "on", "");
    else if (word == 4)
        parts_offer(c);
    else if (word > 4)
        parameters_offer(c, kind_named(command_word(c->command, 1)));
}

/* set NAME key=value... */
static void set_offer(const struct completion *c, unsigned word)
{
    uint32_t id = component_find(c->names->world, command_word(c->command, 1));
    if (word == 1)
        parts_offer(c);
    else if (id)
        parameters_offer(c, component_kind(c->names->world, id));
}

/* The next word of a phrase of the kind's admin tool, when those before it were typed. */
static bool phrase_word(const struct completion *c, const char *phrase, unsigned word,
                        char to[COMMAND_BYTES])
{
    for (unsigned at = 2; *phrase && *phrase != '|'; at++) {
        size_t bytes = strcspn(phrase, " |");
        memcpy(to, phrase, bytes);
        to[bytes] = 0;
        if (at == word)
            return true;
        if (!text_same_key(to, command_word(c->command, at)))
            return false;
        phrase += bytes + (phrase[bytes] == ' ');
    }
    return false;
}

/* Is the command the first word of one of them? */
static bool phrases_begin(const char *phrase, const char *name)
{
    size_t bytes = strlen(name);
    for (; phrase; phrase = strchr(phrase, '|')) {
        phrase += *phrase == '|';
        if (strncmp(phrase, name, bytes) == 0 && (phrase[bytes] == ' ' || phrase[bytes] == '|'))
            return true;
    }
    return false;
}

/* tell REDIS CONFIG GET SETTING, and tell REDIS CONFIG SET SETTING VALUE. */
static void redis_config_offer(const struct completion *c, const struct kind *kind, unsigned word)
{
    bool sets = text_same_key(command_word(c->command, 3), "SET");
    if (!sets && !text_same_key(command_word(c->command, 3), "GET"))
        return;
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const struct parameter *row = &kind->parameters[i];
        if (!store_is_redis_setting(i) || (sets && config_set_refusal(row->name)))
            continue;
        if (!sets || word % 2 == 0)
            offer(c, row->name, tr(c->names->language, row->en, row->ko));
        else if (text_same_key(command_word(c->command, word - 1), row->name))
            values_offer(c, row, "");
    }
}

/* tell NAME WORDS... */
static void tell_offer(const struct completion *c, unsigned word)
{
    uint32_t id = component_find(c->names->world, command_word(c->command, 1));
    const char *phrase = id ? component_kind(c->names->world, id)->tells : NULL;
    char next[COMMAND_BYTES], before[COMMAND_BYTES] = "";
    for (; phrase; phrase = strchr(phrase, '|')) {
        phrase += *phrase == '|';
        if (!phrase_word(c, phrase, word, next) || strcmp(next, before) == 0)
            continue;
        offer(c, next, "");
        strcpy(before, next);
    }
    const struct kind *kind = id ? component_kind(c->names->world, id) : NULL;
    if (kind == catalog[KIND_STORE] && text_same_key(command_word(c->command, 2), "CONFIG"))
        redis_config_offer(c, kind, word);
    struct tool_command command;
    for (uint32_t i = 0; kind && kind->tool && word == 2 && kind->tool(i, &command); i++)
        if (!phrases_begin(kind->tells, command.name))
            offer(c, command.name, "");
}

/* The options of its usage that take a value: [takes=10ms]. */
static void options_offer(const struct completion *c, const char *name)
{
    const struct verb *verb = verb_find(name);
    for (const char *at = verb ? verb->usage : ""; (at = strchr(at, '[')) != NULL;) {
        char key[32] = "";
        size_t bytes = strcspn(++at, "= ]") + 1;
        if (at[bytes - 1] != '=' || bytes >= sizeof key || strncmp(at, "key=value", 9) == 0)
            continue;
        memcpy(key, at, bytes);
        offer(c, key, "");
    }
}

static void choices_offer(const struct completion *c, const char *choices)
{
    char word[NAME_BYTES];
    while (text_list_next(&choices, word, sizeof word))
        offer(c, word, "");
}

static void lines_offer(const struct completion *c, uint32_t id)
{
    const struct world *world = c->names->world;
    const struct route_definition *definition =
        route_definition_at(world, route_of(world, id)->definition);
    char selector[ROUTE_LINE_BYTES], line[ROUTE_LINE_BYTES];
    for (unsigned i = 0; i < definition->line_count; i++) {
        route_print_selector(&TEXT(selector), world, definition, i);
        route_print_line(&TEXT(line), world, definition, i);
        if (strchr(selector, ' ')) /* Completion works on words without quotes. */
            text_add_u64(&TEXT(selector), i + 1);
        offer(c, selector, line);
    }
}

/* route NAME, edit NAME ACTION LINE before|after LINE, and break NAME LINE FAULT. */
static void route_offer(const struct completion *c, const char *verb, unsigned word)
{
    const struct world *world = c->names->world;
    const char *action = command_word(c->command, 2);
    uint32_t id = component_find(world, command_word(c->command, 1));
    bool edits = strcmp(verb, "edit") == 0, adds = strcmp(action, "add") == 0;
    bool positions = edits && (adds || strcmp(action, "move") == 0);
    for (uint32_t route = 0; word == 1 && (route = component_next(world, route, KIND_ROUTE));)
        offer(c, component_at(world, route)->name, "route");
    if (!id || component_at(world, id)->kind != KIND_ROUTE || strcmp(verb, "route") == 0)
        return;
    if (edits ? (word == 3 && !adds) || (word == 5 && positions) : word == 2)
        lines_offer(c, id);
    else if (word <= 3 && !adds)
        choices_offer(c, edits ? "move add replace remove" : "kill pause sleep");
    else if (word == 4 && (positions || strcmp(command_word(c->command, 3), "pause") == 0))
        choices_offer(c, edits ? "before after" : "for");
}

/* What a verb of the world takes. */
static void verb_offer(const struct completion *c, unsigned word)
{
    const char *name = command_word(c->command, 0);
    if (strcmp(name, "add") == 0)
        add_offer(c, word);
    else if (strcmp(name, "set") == 0)
        set_offer(c, word);
    else if (strcmp(name, "tell") == 0 && word > 1)
        tell_offer(c, word);
    else if (strcmp(name, "route") == 0 || strcmp(name, "edit") == 0 || strcmp(name, "break") == 0)
        route_offer(c, name, word);
    else if (strcmp(name, "machine") == 0 && word > 1)
        parameters_offer(c, kind_named("machine"));
    else
        parts_offer(c);
    if (word > 1)
        options_offer(c, name);
}

static void arguments_offer(const struct completion *c, unsigned word)
{
    const struct lab_command *row = lab_command_find(command_word(c->command, 0));
    if (!row) {
        verb_offer(c, word);
        return;
    }
    switch (row->names) {
    case NAMES_UNTIL:
        if (word == 1)
            offer(c, "until", "");
        else
            metrics_offer(c);
        break;
    case NAMES_METRICS:
        metrics_offer(c);
        break;
    case NAMES_MARKS:
        marks_offer(c);
        break;
    case NAMES_VARIANTS:
        variants_offer(c);
        break;
    case NAMES_WORDS:
        if (word == 1)
            words_offer(c);
        else
            parts_offer(c);
        break;
    case NAMES_TOPICS:
        commands_offer(c);
        kinds_offer(c);
        break;
    case NAMES_PARTS:
        parts_offer(c);
    }
}

/* How many words stand before the command that is being written: at 5s ..., variant: ... */
static unsigned words_skipped(const struct command *command)
{
    unsigned from = 0;
    for (;;) {
        const char *word = command_word(command, from);
        size_t bytes = strlen(word);
        const struct lab_command *row = lab_command_find(word);
        if (bytes > 1 && word[bytes - 1] == ':')
            from++;
        else if (row && row->holds && command->count >= from + row->holds)
            from += row->holds;
        else
            return from;
    }
}

void language_complete(const struct language_names *names, const char *line,
                       language_candidate *candidate, void *user)
{
    struct command command, part;
    struct error error;
    if (!language_split(&command, line, 0, &error))
        return;
    size_t bytes = strlen(line);
    bool blank = bytes == 0 || line[bytes - 1] == ' ' || line[bytes - 1] == '\t';
    char last[COMMAND_BYTES] = "";
    if (!blank && command.count > 0) {
        strcpy(last, command_word(&command, command.count - 1u));
        command.count--;
    }
    command_tail(&part, &command, words_skipped(&command));
    struct completion completion = {names, &part, last, candidate, user};
    if (part.count == 0)
        commands_offer(&completion);
    else
        arguments_offer(&completion, part.count);
}
