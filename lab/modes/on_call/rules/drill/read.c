/* Parses a drill's world.lab into the script that builds its world, and the rules that follow. */
#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "lab/modes/on_call/rules/reading.h"
#include "sim/engine/need.h"

struct drill_parser {
    struct world_reader reader;
    struct drill *drill;
    enum drill_rule_kind parent; /* The last rule that does not belong to another one. */
    uint32_t step_count;
    bool is_in_include;
};

static const struct drill_syntax {
    const char *keyword, *usage, *option;
    unsigned min_words, condition; /* The first word of the condition, or 0 if there is none. */
    enum drill_rule_kind parent;
} drill_syntaxes[DRILL_SHELL] = {
    [DRILL_DEFINE] = {"define", "define NAME CONDITION", NULL, 3, 2, DRILL_END},
    [DRILL_BUSY] = {"busy", "busy CONDITION", NULL, 2, 1, DRILL_END},
    [DRILL_TRAFFIC] = {"traffic", "traffic CLIENT...", NULL, 2, 0, DRILL_END},
    [DRILL_ALLOW] = {"allow", "allow lost|failed|downtime VALUE", NULL, 3, 0, DRILL_END},
    [DRILL_STEP] = {"step", "step NAME [once] CONDITION", "once", 3, 2, DRILL_END},
    [DRILL_CASE] = {"case", "case NAME [reveals] [CONDITION]", "reveals", 2, 2, DRILL_STEP},
    [DRILL_SYMPTOM] = {"symptom", "symptom NAME [CONDITION]", NULL, 2, 2, DRILL_END},
    [DRILL_EVENT] = {"event", "event NAME [anytime|pause] [CONDITION]", "anytime", 2, 2, DRILL_END},
    [DRILL_TEST] = {"test", "test", NULL, 1, 0, DRILL_END},
    [DRILL_GOAL] = {"goal", "goal NAME CONDITION", NULL, 3, 2, DRILL_END},
    [DRILL_REMARK] = {"remark", "remark NAME CONDITION", NULL, 3, 2, DRILL_END},
    [DRILL_MISTAKE] = {"mistake", "mistake NAME [once] CONDITION", "once", 3, 2, DRILL_END},
    [DRILL_REASON] = {"reason", "reason NAME [CONDITION]", NULL, 2, 2, DRILL_MISTAKE},
    [DRILL_BLAME] = {"blame", "blame CONDITION", NULL, 2, 1, DRILL_MISTAKE},
    [DRILL_VARIANT] = {"variant", "variant NAME passes|fails [MISTAKE...]", "passes", 3, 0,
                       DRILL_END},
    [DRILL_EXPECT] = {"expect", "expect CONDITION", NULL, 2, 1, DRILL_VARIANT},
    [DRILL_SIGN] = {"sign", "sign \"TEXT\"", NULL, 2, 0, DRILL_VARIANT}};

const struct drill_rule *drill_find_rule(const struct drill *drill, enum drill_rule_kind kind,
                                         const char *name)
{
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++)
        if (rule->kind == kind && (!name || strcmp(rule->name, name) == 0))
            return rule;
    return NULL;
}

static bool drill_add_rule(struct drill_parser *parser, struct drill_rule rule)
{
    struct drill *drill = parser->drill;
    const struct command *command = &parser->reader.command;
    if (drill->rule_count == DRILL_RULES_MAX)
        return error_set(&parser->reader.error, ERROR_LESSON_MOST, 0, "world.lab",
                         GROUPED(DRILL_RULES_MAX));
    rule.is_included = parser->is_in_include;
    rule.words = xmalloc((size_t)command_packed_bytes(command->count, command->used));
    command_pack(rule.words, command);
    rule.name = drill_word(&rule, rule.kind != DRILL_TEST);
    if (rule.kind == DRILL_TRAFFIC)
        drill->traffic = &drill->rules[drill->rule_count];
    drill->rules[drill->rule_count++] = rule;
    return true;
}

static bool drill_is_name_taken(const struct drill *drill, enum drill_rule_kind kind,
                                const char *name)
{
    if (kind == DRILL_STEP || kind == DRILL_EVENT)
        return drill_find_rule(drill, DRILL_STEP, name) ||
               drill_find_rule(drill, DRILL_EVENT, name);
    return (kind == DRILL_DEFINE || kind == DRILL_ALLOW || kind == DRILL_VARIANT ||
            kind == DRILL_TEST) &&
           drill_find_rule(drill, kind, name);
}

static bool drill_check_traffic(struct drill_parser *parser)
{
    if (parser->drill->traffic)
        return error_set(&parser->reader.error, ERROR_LESSON_TWICE, 0, "traffic");
    if (parser->reader.command.count > DRILL_CLIENTS_MAX + 1)
        return error_set(&parser->reader.error, ERROR_LESSON_MOST, 0, "traffic",
                         GROUPED(DRILL_CLIENTS_MAX));
    return true;
}

static bool drill_check_limit(struct drill_parser *parser)
{
    const struct command *command = &parser->reader.command;
    const char *name = command_word(command, 1);
    const enum drill_total total = drill_find_total(name);
    if (!parser->drill->traffic)
        return error_set(&parser->reader.error, ERROR_DRILL_PLACE, 0, "allow", "traffic");
    if (total == DRILL_ACKED || total == DRILL_TOTALS)
        return error_set(&parser->reader.error, ERROR_NOT_A_CHOICE, 1, name,
                         "lost|failed|downtime");

    return command_word(command, 2)[0] == '{' ||
           need_value(command, 2, drill_total_types[total].unit, NULL, &(uint64_t){0},
                      &parser->reader.error);
}

/* What belongs below a mistake may also follow a goal or a remark. */
static bool drill_fits_parent(const struct drill_parser *parser, enum drill_rule_kind parent)
{
    if (parent == DRILL_MISTAKE)
        return parser->parent >= DRILL_GOAL && parser->parent <= DRILL_MISTAKE;
    return parent == DRILL_END || parent == parser->parent;
}

static bool drill_read_keyword(struct drill_parser *parser, enum drill_rule_kind kind)
{
    const struct drill_syntax *syntax = &drill_syntaxes[kind];
    const struct command *command = &parser->reader.command;
    struct error *error = &parser->reader.error;
    const char *name = command_word(command, kind != DRILL_TEST),
               *option = command_word(command, 2);
    struct drill_rule rule = {.kind = kind,
                              .has_option = syntax->option && strcmp(option, syntax->option) == 0};
    rule.pauses = kind == DRILL_EVENT && strcmp(option, "pause") == 0;
    bool is_open_ended = syntax->condition || kind == DRILL_VARIANT || kind == DRILL_TRAFFIC;
    if (!need_count(command,
                    syntax->min_words +
                        ((kind == DRILL_STEP || kind == DRILL_MISTAKE) && rule.has_option),
                    is_open_ended ? COMMAND_WORDS : syntax->min_words, syntax->usage, error))
        return false;
    if (!drill_fits_parent(parser, syntax->parent))
        return error_set(error, ERROR_DRILL_PLACE, 0, syntax->keyword,
                         drill_syntaxes[syntax->parent].keyword);
    if (drill_is_name_taken(parser->drill, kind, name))
        return error_set(error, ERROR_LESSON_TWICE, kind != DRILL_TEST, name);
    if (kind == DRILL_VARIANT && !word_listed(option, "passes fails"))
        return error_set(error, ERROR_NOT_A_CHOICE, 2, option, "passes|fails");
    if (kind == DRILL_STEP && ++parser->step_count > DRILL_STEPS_MAX)
        return error_set(error, ERROR_LESSON_MOST, 0, "step", GROUPED(DRILL_STEPS_MAX));
    if (kind == DRILL_TRAFFIC && !drill_check_traffic(parser))
        return false;
    if (kind == DRILL_ALLOW && !drill_check_limit(parser))
        return false;
    if (syntax->condition) {
        rule.condition = syntax->condition + (rule.has_option || rule.pauses);
        rule.condition_end = command->count;
    }
    if (!syntax->parent)
        parser->parent = kind;
    return drill_add_rule(parser, rule);
}

/* Reads `run D`, `wait`, `wait D` or `wait D until CONDITION`. */
static bool drill_read_wait(struct drill_parser *parser, struct drill_rule *rule)
{
    const struct command *command = &parser->reader.command;
    unsigned at = rule->action + 1;
    bool has_condition = !rule->action && strcmp(command_word(command, 2), "until") == 0;
    if (has_condition) {
        rule->condition = 3;
        rule->condition_end = command->count;
    }
    if (!need_count(command, has_condition ? 4 : at, has_condition ? COMMAND_WORDS : at + 1,
                    "wait [D [until CONDITION]]", &parser->reader.error))
        return false;
    if (at < command->count &&
        !need_value(command, at, UNIT_DURATION, NULL, &rule->duration_ns, &parser->reader.error))
        return false;
    return rule->duration_ns <= DRILL_WAIT_MAX_NS ||
           error_set(&parser->reader.error, ERROR_OUT_OF_RANGE, (uint16_t)at,
                     command_word(command, at), "0s", "10min");
}

static bool drill_read_action(struct drill_parser *parser)
{
    const struct command *command = &parser->reader.command;
    struct error *error = &parser->reader.error;
    struct drill_rule rule = {.kind = DRILL_ACTION};
    if (parser->drill->rule_count && parser->parent != DRILL_EVENT && parser->parent != DRILL_TEST)
        return error_set(error, ERROR_NOT_A_CHOICE, 0, command_word(command, 0),
                         "define|busy|traffic|allow|step|case|symptom|event|test|goal|remark|"
                         "mistake|reason|blame|include|variant|expect|sign|$");
    if (strcmp(command_word(command, 0), "if") == 0) {
        rule.condition = rule.condition_end = 1;
        while (rule.condition_end < command->count &&
               strcmp(command_word(command, rule.condition_end), "then") != 0)
            rule.condition_end++;
        rule.action = rule.condition_end + 1;
    }
    unsigned at = rule.action;
    const char *verb = command_word(command, at);
    bool ok;
    if (at >= command->count)
        ok = error_set(error, ERROR_MISSING_WORD, 0, "if", "if CONDITION then ACTION");
    else if (word_listed(verb, "run wait"))
        ok = drill_read_wait(parser, &rule);
    else if (strcmp(verb, "login") == 0)
        ok = need_count(command, at + 2, at + 2, "login HOST", error);
    else if (strcmp(verb, "remember") == 0)
        ok = need_count(command, at + 3, at + 3, "remember NAME VALUE", error);
    else if (strcmp(verb, "say") == 0)
        ok = need_count(command, at + 2, at + 2, "say NAME", error);
    else if (strcmp(verb, "measure") == 0)
        ok = need_count(command, at + 1, at + 1, "measure", error);
    else /* Like a scheduled command, an action must not rewind or fork the run. */
        ok = command_check(command, at, !word_listed(verb, "after every"), error);
    return ok && drill_add_rule(parser, rule);
}

static bool drill_read_line(struct drill_parser *parser, char *line, uint32_t number);

/* The included lines take the number of this one, so that an error has a place in world.lab. */
static bool drill_read_include(struct drill_parser *parser, uint32_t number)
{
    if (!need_count(&parser->reader.command, 2, 2, "include FOLDER/NAME", &parser->reader.error))
        return false;
    if (parser->is_in_include)
        return error_set(&parser->reader.error, ERROR_DRILL_PLACE, 0, "include", "login");

    char *rules = drill_shared_read(parser->drill, command_word(&parser->reader.command, 1),
                                    &parser->reader.error);
    bool ok = rules != NULL;
    parser->is_in_include = true;
    for (char *rest = rules; ok && rest;)
        ok = drill_read_line(parser, language_next_line(&rest, &(uint32_t){0}), number);
    parser->is_in_include = false;

    free(rules);
    return ok;
}

static bool drill_read_line(struct drill_parser *parser, char *line, uint32_t number)
{
    const struct drill *drill = parser->drill;
    enum drill_rule_kind previous = DRILL_END;
    if (drill->rule_count)
        previous = drill->rules[drill->rule_count - 1].kind;
    char *first = line + strspn(line, " \t"), *end = first + strcspn(first, " ");
    if (previous && *first != '#' && *end && end[-1] == '$') {
        parser->reader.command = (struct command){.line = number};
        if (strlen(first) >= LINE_MAX_BYTES)
            return error_set(&parser->reader.error, ERROR_LESSON_LONG, 0, "$");
        if (previous != DRILL_CASE && previous != DRILL_MISTAKE && parser->parent != DRILL_VARIANT)
            return error_set(&parser->reader.error, ERROR_DRILL_PLACE, 0, "$",
                             "case|mistake|variant");
        end[-1] = end[strcspn(end, "\r")] = 0;
        for (size_t bytes = strlen(end); bytes && strchr(" \t", end[bytes - 1]);)
            end[--bytes] = 0;
        command_of(&parser->reader.command, first, end + strspn(end, " "), (const char *)NULL);
        parser->reader.command.line = number;
        return drill_add_rule(parser, (struct drill_rule){.kind = DRILL_SHELL});
    }
    if (!language_split(&parser->reader.command, line, number, &parser->reader.error))
        return false;
    for (unsigned i = 0; parser->is_in_include && i < parser->reader.command.count; i++)
        parser->reader.command.words[i].column = 1;

    const char *keyword = command_word(&parser->reader.command, 0);
    if (!previous && word_listed(keyword, "define include step test variant"))
        return error_set(&parser->reader.error, ERROR_DRILL_PLACE, 0, keyword, "login");
    if (!parser->reader.command.count || (!previous && strcmp(keyword, "login") != 0))
        return true;
    if (strcmp(keyword, "include") == 0)
        return drill_read_include(parser, number);
    for (enum drill_rule_kind kind = DRILL_DEFINE; kind < DRILL_SHELL; kind++)
        if (strcmp(keyword, drill_syntaxes[kind].keyword) == 0)
            return drill_read_keyword(parser, kind);
    return drill_read_action(parser);
}

/* The last symptom has no condition, so that one of them always holds. */
static bool drill_has_default_symptom(const struct drill *drill)
{
    bool is_unconditional = false;
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++)
        if (rule->kind == DRILL_SYMPTOM)
            is_unconditional = rule->condition == rule->condition_end;
    return is_unconditional;
}

static bool drill_is_complete(struct world_reader *reader)
{
    struct drill_parser *parser = (struct drill_parser *)reader;
    static const enum drill_rule_kind required[] = {DRILL_STEP, DRILL_TEST, DRILL_GOAL};
    for (size_t i = 0; i < sizeof required / sizeof *required; i++)
        if (!drill_find_rule(parser->drill, required[i], NULL))
            return error_set(&parser->reader.error, ERROR_DRILL_MISSING, 0,
                             drill_syntaxes[required[i]].usage);
    if (parser->drill->about.type->hides_cause && !drill_has_default_symptom(parser->drill))
        return error_set(&parser->reader.error, ERROR_DRILL_MISSING, 0, "symptom served");
    for (const struct drill_rule *rule = parser->drill->rules; rule->kind; rule++)
        if (rule->kind == DRILL_CASE && rule[1].kind != DRILL_SHELL) {
            command_unpack(&parser->reader.command, rule->words);
            return error_set(&parser->reader.error, ERROR_DRILL_MISSING, 0, "$ COMMAND");
        }
    return true;
}

/* The script that builds the world ends at the first rule. */
static bool drill_read_world_line(struct world_reader *reader, char *line, uint32_t number)
{
    struct drill_parser *parser = (struct drill_parser *)reader;
    struct incident *incident = parser->drill->incident;
    const bool ok = drill_read_line(parser, line, number);
    if (parser->drill->rule_count && !incident->script)
        incident->script = xstrndup(incident->world, reader->offset);
    return ok;
}

bool drill_read_world(struct drill *drill, enum language language, struct text *error_text)
{
    struct drill_parser parser = {
        .reader = {.read_line = drill_read_world_line, .finish = drill_is_complete},
        .drill = drill};
    drill->rules = xcalloc(DRILL_RULES_MAX + 1, sizeof *drill->rules);
    return incident_read_lines(drill->incident, &parser.reader, language, error_text);
}
