/*
 * Help on a topic, from the tables: commands, kinds, parameters, metrics.
 */
#include "lab/session/language/help.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/session/language/commands.h"
#include "sim/engine/ascii.h"
#include "sim/engine/need.h"
#include "sim/route/syntax.h"

#define MENTIONS_MOST 8

static void row_add(struct text *text, const char *usage, const char *sentence, size_t cells)
{
    if (strlen(usage) + 4 > cells)
        text_printf(text, "  %s\n%*s%s\n", usage, (int)cells, "", sentence);
    else
        text_printf(text, "  %-*s %s\n", (int)cells - 3, usage, sentence);
}

static void usage_add(struct text *text, const char *usage, const char *sentence)
{
    text_printf(text, "%s\n  %s\n", usage, sentence);
}

void help_values_add(struct text *text, const struct parameter *row, enum language language)
{
    enum unit unit = row->unit == UNIT_REDIS ? UNIT_SIZE : row->unit; /* bytes with their unit */
    if (row->unit == UNIT_BOOLEAN) {
        text_add(text, "yes|no");
    } else if (row->unit == UNIT_TEXT || row->unit == UNIT_CHOICE) {
        text_add(text, row->named ? row->named : tr(language, "text", "문자열"));
    } else {
        value_add_exact(text, row->minimum, unit, NULL);
        text_add(text, "..");
        value_add_exact(text, row->maximum, unit, NULL);
        for (const char *named = row->named; named; named = strchr(named, '|')) {
            named += *named == '|';
            text_add_char(text, '|');
            text_add_bytes(text, named, strcspn(named, "=|"));
        }
    }
    if (!row->running)
        text_add(text, tr(language, "; cannot be changed later", "; 생성 후 변경 불가"));
}

/* "appendfsync=everysec  always|everysec|no": its default, what it takes, and when. */
static void parameter_add_about(struct text *text, const struct parameter *row,
                                enum language language)
{
    const char *initial = row->initial ? row->initial : "";
    const char *quote = !initial[0] || strchr(initial, ' ') ? "\"" : "";
    text_printf(text, "%s=%s%s%s  ", row->name, quote, initial, quote);
    help_values_add(text, row, language);
}

static void metric_add_about(struct text *text, const struct kind *kind, const struct metric *row,
                             enum language language)
{
    unsigned place = (unsigned)(row - kind->metrics);
    const char *named = kind->metric_named ? kind->metric_named(place) : NULL;
    bool counter = row->type == METRIC_COUNTER;
    text_printf(text, "%s  %s", row->name, named ? named : unit_name(row->unit));
    text_add(text,
             counter ? tr(language, ", counter", ", 카운터") : tr(language, ", gauge", ", 게이지"));
}

/* As an answer to `help NAME`: of which kind it is comes first. */
static void parameter_row_add(struct text *text, const struct kind *kind,
                              const struct parameter *row, enum language language)
{
    text_printf(text, "%s ", kind->name);
    parameter_add_about(text, row, language);
    usage_add(text, "", tr(language, row->en, row->ko));
}

static void metric_row_add(struct text *text, const struct kind *kind, const struct metric *row,
                           enum language language)
{
    text_printf(text, "%s.", kind->name);
    metric_add_about(text, kind, row, language);
    usage_add(text, "", tr(language, row->en, row->ko));
}

/* A row under its kind: what it is, and under that its sentence. */
static void sentence_add(struct text *text, const char *sentence)
{
    text_printf(text, "\n      %s\n", sentence);
}

/* What its admin tool is asked most, a row each. */
void help_tells_add(struct text *text, const struct kind *kind)
{
    for (const char *phrase = kind->tells; phrase; phrase = strchr(phrase, '|')) {
        phrase += *phrase == '|';
        text_add(text, "  ");
        text_add_bytes(text, phrase, strcspn(phrase, "|"));
        text_add_char(text, '\n');
    }
}

/* Every command of its admin tool, or the one that is the topic. */
static void tool_add(struct text *text, const struct kind *kind, const char *topic,
                     enum language language)
{
    struct tool_command command;
    size_t bytes = strlen(topic); /* redis: redis-server */
    bool all = kind->program && strncmp(kind->program, topic, bytes) == 0 &&
               (kind->program[bytes] == '-' || kind->program[bytes] == '\0');
    for (uint32_t i = 0; kind->tool && kind->tool(i, &command); i++) {
        char usage[300];
        text_printf(&TEXT(usage), "%s%s%s", command.name, *command.arguments ? " " : "",
                    command.arguments);
        if (all)
            row_add(text, usage, command.words[language], 50);
        else if (text_same_key(topic, command.name))
            usage_add(text, usage, command.words[language]);
    }
}

static void tells_of_all_add(struct text *text, enum language language)
{
    for (unsigned k = 1; k < KIND_COUNT; k++) {
        if (!catalog[k]->tells)
            continue;
        text_printf(text, "%s\n", catalog[k]->name);
        help_tells_add(text, catalog[k]);
        if (!catalog[k]->tool)
            continue;
        text_add(text, tr(language, "  full list: help ", "  전체 목록: help "));
        text_add_bytes(text, catalog[k]->program, strcspn(catalog[k]->program, "-"));
        text_add_char(text, '\n');
    }
}

static void buildable_add(struct text *text, enum language language)
{
    text_add(text, tr(language, "Component kinds (`help KIND` lists a kind's settings)\n",
                      "구성 요소의 종류 (설정은 `help KIND`로 확인)\n"));
    for (unsigned k = 1; k < KIND_COUNT; k++)
        if (catalog[k]->buildable)
            row_add(text, catalog[k]->name, tr(language, catalog[k]->en, catalog[k]->ko), 12);
}

static void route_steps_add(struct text *text, enum language language)
{
    text_add(text, "  [after-commit] [if CONDITION | for NAME in LIST] [NAME =] STEP "
                   "[OPTION=VALUE ...] [catch ERROR [STEP]]\n");
    text_add(
        text,
        tr(language,
           "  A term is a number, a variable, nil, key, user, id, now (in ms) or random(N). "
           "Operators need spaces.\n steps\n",
           "  항은 숫자, 변수, nil, key, user, id, now(밀리초), random(N)입니다. 연산자 양쪽에는 "
           "공백이 필요합니다.\n 단계\n"));
    for (enum step_type type = 0; type < STEP_TYPES; type++) {
        const struct step_syntax *step = &step_syntax[type];
        if (type == STEP_ABSENT || step_has_trait(type, TRAIT_OVERLOAD))
            continue;
        text_printf(text, "  %s", step->usage);
        for (unsigned i = 0; i < STEP_OPTIONS; i++)
            if (step->options >> i & 1)
                text_printf(text, " [%s=]", step_options[i].name);
        sentence_add(text, tr(language, step->en, step->ko));
    }
    text_add(text, tr(language, " options\n", " 옵션\n"));
    for (const struct parameter *row = step_options; row < &step_options[STEP_OPTIONS]; row++) {
        text_printf(text, "  %s=%s", row->name, row->named ? row->named : row->initial);
        sentence_add(text, tr(language, row->en, row->ko));
    }
}

void help_kind_add(struct text *text, const struct kind *kind, enum language language)
{
    text_printf(text, "%s: %s", kind->name, tr(language, kind->en, kind->ko));
    text_add(text, kind->parameter_count ? tr(language, "\n parameters\n", "\n 설정\n") : "\n");
    if (kind == catalog[KIND_ROUTE])
        route_steps_add(text, language);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const struct parameter *row = &kind->parameters[i];
        text_add(text, "  ");
        parameter_add_about(text, row, language);
        sentence_add(text, tr(language, row->en, row->ko));
    }
    if (kind_metric_count(kind))
        text_add(text, tr(language, " metrics\n", " 지표\n"));
    for (unsigned i = 0; i < kind_metric_count(kind); i++) {
        const struct metric *row = &kind->metrics[i];
        text_add(text, "  ");
        metric_add_about(text, kind, row, language);
        sentence_add(text, tr(language, row->en, row->ko));
    }
}

static void list_add(struct text *text, enum language language)
{
    text_add(text, tr(language, "Building and faults\n", "시스템 구성과 장애\n"));
    for (const struct verb *verb = verbs; verb->name; verb++)
        row_add(text, verb->usage, tr(language, verb->en, verb->ko), 28);
    text_add(text, tr(language, "Running and measuring\n", "실행과 측정\n"));
    for (const struct lab_command *row = lab_commands; row->name; row++)
        if (!(row->flags & COMMAND_LESSON) && lab_command_is_supported(row))
            row_add(text, row->usage, tr(language, row->en, row->ko), 28);
    text_add(text, tr(language, "Kinds of components\n", "구성 요소의 종류\n"));
    for (unsigned i = 1; i < KIND_COUNT; i++)
        row_add(text, catalog[i]->name, tr(language, catalog[i]->en, catalog[i]->ko), 28);
}

/* All names, without what they mean. */
static void names_add(struct text *text, const char *const *names, unsigned count)
{
    size_t line = text->used;
    text_add(text, " ");
    for (unsigned i = 0; i < count; i++) {
        if (text->used - line + strlen(names[i]) + 1 > 78) {
            text_add(text, "\n ");
            line = text->used - 1;
        }
        text_printf(text, " %s", names[i]);
    }
    text_add_char(text, '\n');
}

void help_names_add(struct text *text, enum language language)
{
    const char *names[100] = {NULL};
    unsigned count = 0;
    text_add(text, tr(language, "Building and faults\n", "시스템 구성과 장애\n"));
    for (const struct verb *verb = verbs; verb->name && count < 100; verb++)
        names[count++] = verb->name;
    names_add(text, names, count);
    text_add(text, tr(language, "Running and measuring\n", "실행과 측정\n"));
    count = 0;
    for (const struct lab_command *row = lab_commands; row->name && count < 100; row++)
        if (!(row->flags & COMMAND_LESSON) && lab_command_is_supported(row))
            names[count++] = row->name;
    names_add(text, names, count);
    text_add(text, tr(language, "Kinds of components\n", "구성 요소의 종류\n"));
    count = 0;
    for (unsigned i = 1; i < KIND_COUNT; i++)
        names[count++] = catalog[i]->name;
    names_add(text, names, count);
}

/* What a topic is compared with: each name of the tables, once. */
typedef void name_visitor(void *user, const char *name);

struct name_visit {
    name_visitor *visit;
    void *user;
};

static void word_visit(void *user, const char *name, const char *help)
{
    const struct name_visit *to = user;
    (void)help;
    to->visit(to->user, name);
}

static void names_visit(name_visitor *visit, void *user)
{
    for (const struct verb *verb = verbs; verb->name; verb++)
        visit(user, verb->name);
    for (const struct lab_command *row = lab_commands; row->name; row++)
        visit(user, row->name);
    for (const struct command_words *row = command_words; row->command; row++)
        row->visit(LANGUAGE_EN, word_visit, &(struct name_visit){visit, user});
    for (unsigned k = 1; k < KIND_COUNT; k++) {
        visit(user, catalog[k]->name);
        struct tool_command command;
        for (uint32_t i = 0; catalog[k]->tool && catalog[k]->tool(i, &command); i++)
            visit(user, command.name);
        for (unsigned i = 0; i < catalog[k]->parameter_count; i++)
            visit(user, catalog[k]->parameters[i].name);
        for (unsigned i = 0; i < kind_metric_count(catalog[k]); i++)
            visit(user, catalog[k]->metrics[i].name);
    }
}

/* The words of a command as rows, as in `help report`, or the one that is the topic. */
struct word_rows {
    struct text *text;
    const char *command, *topic;
};

static void word_row_add(void *user, const char *name, const char *help)
{
    const struct word_rows *rows = user;
    char usage[40];
    text_printf(&TEXT(usage), "%s %s", rows->command, name);
    if (text_same_key(rows->topic, rows->command))
        row_add(rows->text, usage, help, 24);
    else if (text_same_key(rows->topic, name))
        usage_add(rows->text, usage, help);
}

/* --- a word that is no name: where it is mentioned -------------------------------------------- */

struct mentions {
    struct text *text;
    const char *topic;
    unsigned count;
};

/* A whole word of it: `drain` in "ready|drain|maint". */
static bool has_word(const char *sentence, const char *word)
{
    size_t bytes = strlen(word);
    for (const char *at = sentence; (at = strstr(at, word)); at++) {
        bool begins = at == sentence || !ascii_is_word(at[-1]);
        if (begins && ((unsigned char)word[0] >= 0x80 || !ascii_is_word(at[bytes])))
            return true;
    }
    return false;
}

static void mention_try(struct mentions *mentions, const char *of, const char *usage,
                        const char *sentence)
{
    char words[300];
    if (!has_word(usage, mentions->topic) && !has_word(sentence, mentions->topic))
        return;
    if (mentions->count++ >= MENTIONS_MOST)
        return;
    text_printf(&TEXT(words), "%s%s%s", of, *of ? " " : "", usage);
    usage_add(mentions->text, words, sentence);
}

static void kind_mentions(struct mentions *mentions, const struct kind *kind,
                          enum language language)
{
    struct tool_command command;
    for (unsigned i = 0; i < kind->parameter_count; i++)
        mention_try(mentions, kind->name, kind->parameters[i].name,
                    tr(language, kind->parameters[i].en, kind->parameters[i].ko));
    for (unsigned i = 0; i < kind_metric_count(kind); i++)
        mention_try(mentions, kind->name, kind->metrics[i].name,
                    tr(language, kind->metrics[i].en, kind->metrics[i].ko));
    for (uint32_t i = 0; kind->tool && kind->tool(i, &command); i++) {
        char usage[300];
        text_printf(&TEXT(usage), "%s %s", command.name, command.arguments);
        mention_try(mentions, kind->program ? kind->program : kind->name, usage,
                    command.words[language]);
    }
}

static bool mentions_add(struct text *text, const char *topic, enum language language)
{
    struct mentions mentions = {text, topic, 0};
    for (const struct verb *verb = verbs; verb->name; verb++)
        mention_try(&mentions, "", verb->usage, tr(language, verb->en, verb->ko));
    for (const struct lab_command *row = lab_commands; row->name; row++)
        if (!(row->flags & COMMAND_LESSON) && lab_command_is_supported(row))
            mention_try(&mentions, "", row->usage, tr(language, row->en, row->ko));
    for (unsigned k = 1; k < KIND_COUNT; k++)
        kind_mentions(&mentions, catalog[k], language);
    for (const struct step_syntax *step = step_syntax; step < step_syntax + STEP_TYPES; step++)
        mention_try(&mentions, "route", step->usage, tr(language, step->en, step->ko));
    if (mentions.count > MENTIONS_MOST)
        text_add(text, "...\n");
    return mentions.count != 0;
}

struct guess {
    const char *topic, *best;
    unsigned distance;
};

static void guess_try(void *user, const char *name)
{
    struct guess *guess = user;
    nearest_try(guess->topic, name, &guess->best, &guess->distance);
}

/* What every process has is told once, of the server. */
static bool is_told_elsewhere(const struct kind *kind, const char *topic)
{
    unsigned first = restart_first_row(kind);
    int metric = metric_find(kind, topic);
    return first < kind->parameter_count && kind != catalog[KIND_SERVER] &&
           (parameter_find(kind, topic) >= (int)first ||
            metric >= kind_metric_count(kind) - RESTART_METRICS);
}

static void kind_topic_add(struct text *text, const struct kind *kind, const char *topic,
                           enum language language)
{
    if (kind_is_called(kind, topic))
        help_kind_add(text, kind, language);
    tool_add(text, kind, topic, language);
    if (is_told_elsewhere(kind, topic))
        return;
    for (unsigned i = 0; i < kind->parameter_count; i++)
        if (text_same_letters(topic, kind->parameters[i].name))
            parameter_row_add(text, kind, &kind->parameters[i], language);
    for (unsigned i = 0; i < kind_metric_count(kind); i++)
        if (text_same_key(topic, kind->metrics[i].name))
            metric_row_add(text, kind, &kind->metrics[i], language);
}

bool help_page_add(struct text *text, const char *topic, enum language language)
{
    size_t before = text->used;
    for (const struct verb *verb = verbs; verb->name; verb++)
        if (text_same_key(topic, verb->name))
            usage_add(text, verb->usage, tr(language, verb->en, verb->ko));
    if (text_same_key(topic, "add"))
        buildable_add(text, language);
    if (text_same_key(topic, "tell"))
        tells_of_all_add(text, language);
    for (const struct lab_command *row = lab_commands; row->name; row++)
        if (text_same_key(topic, row->name))
            usage_add(text, row->usage, tr(language, row->en, row->ko));
    for (const struct command_words *row = command_words; row->command; row++)
        row->visit(language, word_row_add, &(struct word_rows){text, row->command, topic});
    for (unsigned k = 1; k < KIND_COUNT; k++)
        kind_topic_add(text, catalog[k], topic, language);
    return text->used > before;
}

bool help_add(struct text *text, const char *topic, enum language language, struct error *error)
{
    if (!topic)
        list_add(text, language);
    if (!topic || help_page_add(text, topic, language))
        return true;
    struct guess guess = {topic, NULL, 99};
    names_visit(guess_try, &guess);
    if (guess.distance > 1 && mentions_add(text, topic, language))
        return true;
    return guess.best ? error_set(error, ERROR_NO_TOPIC, 1, topic, guess.best)
                      : error_set(error, ERROR_NOTHING_ON, 1, topic);
}
