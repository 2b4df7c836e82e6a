/*
 * Explains errors caused by using another language's syntax in a command. sim/route/syntax_hints.c
 * does the same for a route's steps.
 */
#include "lab/session/language/syntax_hints.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/words/words.h"
#include "sim/route/syntax.h"

static const struct error_code single_quotes = {
    .message = {{"single quotes do not group words; use double quotes: \"...\"",
                 "작은따옴표로는 단어를 묶을 수 없습니다. 큰따옴표를 쓰세요: \"...\""}}};
static const struct error_code route_braces = {
    .message = {{"a route has no braces; write `route NAME`, and indent its steps below it",
                 "라우트에는 중괄호를 쓰지 않습니다. `route NAME` 아래에 단계를 들여 쓰세요"}}};
static const struct error_code route_without_steps = {
    .message = {{"the route `{0}` has no steps; in a file, indent them below this line, or else "
                 "write `route {0} \"STEP; STEP\"`",
                 "`{0}` 라우트에 단계가 없습니다. 파일에서 이 줄 아래에 단계를 들여 쓰거나 `route "
                 "{0} \"STEP; STEP\"` 형식으로 쓰세요"}}};
static const struct error_code unindented_step = {
    .message = {{"this line is a step, so it must be indented further than `route NAME`",
                 "이 줄은 라우트의 단계이므로 `route NAME`보다 깊게 들여 써야 합니다"}}};

static const struct error_code slow_clock = {
    .message = {{"clock_offset cannot be negative; for a slow clock, set clock_offset={0} on the "
                 "other hosts",
                 "clock_offset에는 음수를 쓸 수 없습니다. 느린 시계를 표현하려면 다른 호스트에 "
                 "clock_offset={0} 설정을 추가하세요"}}};

static bool sets_clock_offset(const char *word)
{
    char key[NAME_BYTES];
    text_printf(&TEXT(key), "%.*s", (int)strcspn(word, "="), word);
    return strstr(word, "=-") != NULL && text_same_key(key, "clock_offset");
}

static bool opens_single_quote(const char *word)
{
    const char *value = strchr(word, '=') ? strchr(word, '=') + 1 : word;
    return word[0] == '\'' || value[0] == '\'' || strncmp(word, "\xE2\x80\x98", 3) == 0;
}

void syntax_hint_explain(const struct command *command, struct error *error)
{
    const char *verb = command_word(command, 0), *word = command_word(command, error->word);
    if (strcmp(verb, "tell") == 0) /* Its words follow the syntax of the real tool. */
        return;
    for (uint16_t i = 1; i <= error->word && i < command->count; i++) {
        if (!command->words[i].quoted && opens_single_quote(command_word(command, i))) {
            error_set(error, &single_quotes, i, NULL);
            return;
        }
    }
    if (strcmp(verb, "route") == 0 && command->count == 2)
        error_set(error, &route_without_steps, 1, command_word(command, 1));
    else if (error->id == ERROR_NEGATIVE && sets_clock_offset(word))
        error_set(error, &slow_clock, error->word, strstr(word, "=-") + 2);
    else if (word_listed(word, "// -- /*"))
        error_set(error, ERROR_OTHER_COMMENT, error->word, word);
}

bool syntax_hint_check_braces(const struct command *command, struct error *error)
{
    for (uint16_t i = 1; command_word_is(command, 0, "route") && i < command->count; i++) {
        const char *word = command_word(command, i);
        if (!command->words[i].quoted && word[0] != 0 && word[strlen(word) - 1] == '{')
            return error_set(error, &route_braces, i, NULL);
    }
    return true;
}

void syntax_hint_explain_step(const struct command *command, struct error *error)
{
    const char *word = command_word(command, 0);
    bool is_step = word_listed(word, "if for after-commit") || command_word_is(command, 1, "=");
    for (unsigned type = 0; type < STEP_TYPES; type++)
        is_step |= word[0] != 0 && strcmp(step_syntax[type].keyword, word) == 0;
    if (error->word == 0 && (is_step || word_listed(word, "{ }")))
        error_set(error, is_step ? &unindented_step : &route_braces, 0, NULL);
}
