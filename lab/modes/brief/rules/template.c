/*
 * Expands world.template for a set of changes. A line may start with `if CONDITION:`, `let` defines
 * a variable, and {NAME} inserts one.
 */
#include "lab/modes/brief/rules/internal.h"

#include <stdlib.h>

#include "lab/base/files/alloc.h"

#define TEMPLATE_MAX_VARIABLES 32
#define TEMPLATE_VALUE_BYTES   1024
#define TEMPLATE_WORLD_BYTES   65536

struct template_expansion {
    const struct brief_levels *levels;
    uint64_t changes;
    const struct message_writer *writer;
    uint32_t line, variable_count;
    struct template_variable {
        char name[CHANGE_NAME_BYTES], value[TEMPLATE_VALUE_BYTES];
    } variables[TEMPLATE_MAX_VARIABLES];
};

bool template_test_condition(const struct brief_levels *levels, uint64_t changes,
                             const char *condition, char unknown[CHANGE_NAME_BYTES])
{
    char term[CHANGE_LIST_BYTES];
    bool holds = true;
    unknown[0] = 0;

    while (text_list_next(&condition, term, sizeof term)) {
        const bool is_negated = term[0] == '!';
        bool has_any = false;
        char *rest = NULL;
        for (const char *name = strtok_r(term + is_negated, "|", &rest); name;
             name = strtok_r(NULL, "|", &rest)) {
            const int change = levels_find_change(levels, name);
            if (change < 0)
                text_add(&(struct text){unknown, CHANGE_NAME_BYTES, 0, false}, name);
            else
                has_any |= (changes & levels_bit((uint32_t)change)) != 0;
        }
        holds &= has_any != is_negated;
    }
    return holds;
}

static bool template_fail(const struct template_expansion *expansion, const char *en,
                          const char *ko, const char *name)
{
    brief_write_location(expansion->writer, expansion->line);
    return WRITE_MESSAGE(expansion->writer, en, ko, name);
}

static struct template_variable *template_find_variable(struct template_expansion *expansion,
                                                        const char *name)
{
    for (uint32_t i = 0; i < expansion->variable_count; i++)
        if (strcmp(expansion->variables[i].name, name) == 0)
            return &expansion->variables[i];
    return NULL;
}

static bool template_substitute(struct template_expansion *expansion, struct text *to,
                                const char *source)
{
    for (const char *open; (open = strchr(source, '{')) != NULL;) {
        const size_t bytes = strspn(open + 1, "abcdefghijklmnopqrstuvwxyz0123456789_");
        char name[CHANGE_NAME_BYTES] = "";

        /* Other braces belong to the line, as in a PromQL selector. */
        if (bytes == 0 || open[1 + bytes] != '}') {
            text_add_bytes(to, source, (size_t)(open + 1 - source));
            source = open + 1;
            continue;
        }

        text_add_bytes(&TEXT(name), open + 1, bytes);
        const struct template_variable *variable = template_find_variable(expansion, name);
        if (!variable)
            return template_fail(expansion, "no `let` has defined `{0}`",
                                 "`{0}` 변수를 정의한 let 줄이 없습니다", name);
        text_add_bytes(to, source, (size_t)(open - source));
        text_add(to, variable->value);
        source = open + bytes + 2;
    }

    text_add(to, source);
    return !to->cut || template_fail(expansion, "the result of this line is too long",
                                     "이 줄의 결과가 너무 깁니다", NULL);
}

/* `definition` is "NAME = TEXT" or "NAME += TEXT". */
static bool template_define(struct template_expansion *expansion, const char *definition)
{
    char name[CHANGE_NAME_BYTES] = "", sign[4] = "", value[TEMPLATE_VALUE_BYTES] = "";
    struct text text = TEXT(value);
    text_list_next(&definition, name, sizeof name);
    text_list_next(&definition, sign, sizeof sign);
    if (!word_listed(sign, "= +="))
        return template_fail(expansion, "write `let NAME = TEXT` or `let NAME += TEXT`",
                             "`let NAME = TEXT` 또는 `let NAME += TEXT`로 작성하세요", NULL);

    struct template_variable *variable = template_find_variable(expansion, name);
    if (!variable && expansion->variable_count == TEMPLATE_MAX_VARIABLES)
        return template_fail(expansion, "a template is limited to 32 variables",
                             "템플릿의 변수는 최대 32개입니다", NULL);
    if (variable && sign[0] == '+')
        text_printf(&text, "%s ", variable->value);
    if (!template_substitute(expansion, &text, definition + strspn(definition, " ")))
        return false;

    if (!variable)
        variable = &expansion->variables[expansion->variable_count++];
    memcpy(variable->name, name, sizeof name);
    memcpy(variable->value, value, sizeof value);
    return true;
}

static bool template_expand_line(struct template_expansion *expansion, struct text *to, char *line)
{
    char *colon = strchr(line, ':');
    if (strncmp(line, "if ", 3) == 0 && colon) {
        char unknown[CHANGE_NAME_BYTES];
        *colon = 0;
        const bool holds =
            template_test_condition(expansion->levels, expansion->changes, line + 3, unknown);
        if (unknown[0])
            return template_fail(expansion, "there is no change named `{0}`",
                                 "이름이 `{0}`인 변경이 없습니다", unknown);
        if (!holds)
            return true;
        line = colon + 1 + strspn(colon + 1, " ");
    }

    if (line[0] == '#')
        return true;
    if (strncmp(line, "let ", 4) == 0)
        return template_define(expansion, line + 4);
    return template_substitute(expansion, to, line);
}

char *template_expand(const struct brief_levels *levels, const char *source, uint64_t changes,
                      const struct message_writer *writer)
{
    struct template_expansion *expansion = xcalloc(1, sizeof *expansion);
    struct text world = {xcalloc(TEMPLATE_WORLD_BYTES, 1), TEMPLATE_WORLD_BYTES, 0, false};
    char *copy = brief_strdup(source);
    bool is_valid = true;
    expansion->levels = levels;
    expansion->changes = changes;
    expansion->writer = writer;

    /* Every line leaves a line, so that the world's errors have the template's line numbers. */
    for (char *line = copy, *next; is_valid && *line; line = next) {
        next = line + strcspn(line, "\n");
        next += *next != 0;
        line[strcspn(line, "\r\n")] = 0;
        expansion->line++;
        is_valid = template_expand_line(expansion, &world, line);
        text_add_char(&world, '\n');
    }

    free(copy);
    free(expansion);
    if (is_valid)
        return world.at;
    free(world.at);
    return NULL;
}

char *levels_write_world(const struct brief *brief, uint64_t changes)
{
    char discarded[1], *script = NULL;
    const struct message_writer writer = {&TEXT(discarded), LANGUAGE_EN, NULL};
    char *lines = template_expand(brief->levels, brief->levels->template, changes, &writer);
    if (!lines)
        return NULL;

    /* A reader does not need the blank lines that only keep the line numbers. */
    script = lines;
    for (const char *at = lines; *at; at++)
        if (*at != '\n' || (script != lines && script[-1] != '\n'))
            *script++ = *at;
    *script = 0;
    return lines;
}
