/*
 * Lets the user try their own values in --plain. They are offered after an explanation, and
 * accepted at any later prompt.
 */
#include <stdio.h>
#include <string.h>

#include "lab/modes/lesson/plain/lines.h"
#include "lab/modes/lesson/steps/why_values.h"
#include "lab/session/language/script.h"

void plain_offer_values(struct model *model)
{
    if (!values_are_available(model) || !values_load(model))
        return;
    printf("\n%s\no %s\n",
           tr(model->language,
              "To try your own values, edit this line and enter it at any prompt from here on:",
              "원하는 값으로 실행하려면, 이후 어느 프롬프트에서든 이 줄을 고쳐 입력하세요:"),
           values_of(model)->original.line);
}

static void print_result(const struct model *model, const char *name, const struct value *result,
                         const char *changes)
{
    char text[120];
    values_append_result(&TEXT(text), model, result);
    printf("%s: %s%s%s\n", name, text, *changes ? "  " : "", changes);
}

static void print_results(const struct model *model)
{
    const struct values *values = values_of(model);
    const struct values_run *newest = &values->runs[values->count - 1];
    char name[60], changes[LINE_BYTES];
    struct value guess;
    print_result(model, tr(model->language, "lesson", "강의"), &values->original.result, "");
    if (values_get_guess(model, 0, &guess))
        print_result(model, tr(model->language, "your guess", "내 예측"), &guess, "");
    values_append_changes(&TEXT(changes), model, newest->line);
    snprintf(name, sizeof name, tr(model->language, "run %u", "실행 %u"), values->total);
    print_result(model, name, &newest->result, changes);
}

bool plain_values(struct model *model, const char *line)
{
    if (!values_are_loaded(model) || line[0] != 'o' ||
        (line[1] && (line[1] != ' ' || !line_is_command(line + 2, "set"))))
        return false;
    if (!line[1])
        printf("o %s\n", values_of(model)->original.line);
    else if (values_run(model, line + 2))
        print_results(model);
    else
        printf("%s\n", model->message);
    return true;
}
