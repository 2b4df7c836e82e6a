/* Writes advice as text, Markdown and JSON. See advice.h. */
#include "lab/advice/advice.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/markdown.h"
#include "lab/base/words/words.h"

static const struct {
    const char *name;
    struct words sentence;
} advice_checks[ADVICE_CHECKS] = {
    [ADVICE_UNCHECKED] = {"no",
                          {{"Not checked on a real program.",
                            "실제 프로그램으로 확인하지 않았습니다."}}},
    [ADVICE_COMPILED] = {"compiled",
                         {{"Compiled with {0}, but not run.",
                           "{0}에서 컴파일만 확인했고 실행하지는 않았습니다."}}},
    [ADVICE_ACCEPTED] = {"accepted",
                         {{"Accepted by {0}, but not tested under load.",
                           "{0}에 적용되는 것만 확인했고 부하 테스트는 하지 않았습니다."}}},
    [ADVICE_RUN] = {"run", {{"Tested on {0}.", "{0}에서 테스트했습니다."}}}};

const char *advice_get_check_name(enum advice_check check)
{
    return advice_checks[check].name;
}

void advice_append_check(struct text *to, const struct advice_step *step, enum language language)
{
    TEXT_TEMPLATE(to, advice_checks[step->check].sentence.in[language], step->program);
}

bool advice_ends_check(const struct advice *advice, int index)
{
    const struct advice_step *step = &advice->steps[index];
    return index + 1 == advice->count || step->check == ADVICE_UNCHECKED ||
           step->check != step[1].check || strcmp(step->program, step[1].program) != 0;
}

void advice_append_text(struct text *to, const struct advice *advice, enum language language)
{
    for (int i = 0; i < advice->count; i++) {
        const struct advice_step *step = &advice->steps[i];
        if (step->place[language][0])
            text_printf(to, "%d. %s\n", i + 1, step->place[language]);
        text_printf(to, "%s\n", step->code[language]);
        if (advice_ends_check(advice, i)) {
            advice_append_check(to, step, language);
            text_add(to, "\n\n");
        }
    }
}

void advice_write_markdown(FILE *file, const struct advice *advice, enum language language)
{
    for (int i = 0; i < advice->count; i++) {
        const struct advice_step *step = &advice->steps[i];
        char check[256] = "";
        if (step->place[language][0]) {
            fprintf(file, "\n%d\\. ", i + 1);
            markdown_write(file, step->place[language], MARKDOWN_LINE_END);
            putc('\n', file);
        }
        putc('\n', file);
        markdown_write_fence(file, step->syntax, step->code[language]);
        if (advice_ends_check(advice, i)) {
            advice_append_check(&TEXT(check), step, language);
            fprintf(file, "\n%s\n", check);
        }
    }
}

void advice_write_json(struct json *json, const struct advice *advice, enum language language)
{
    struct advice joined = {0};
    advice_add_inline(&joined, "");
    for (int i = 0; i < advice->count; i++)
        advice_add_inline(&joined, advice->steps[i].code[language]);
    json_string(json, "settings", joined.steps[0].code[language]);
    advice_release(&joined);
    json_open(json, "steps", '[');
    for (int i = 0; i < advice->count; i++) {
        const struct advice_step *step = &advice->steps[i];
        json_open(json, NULL, '{');
        json_string(json, "block", step->block);
        json_string(json, "place", step->place[language]);
        json_string(json, "syntax", step->syntax);
        json_string(json, "code", step->code[language]);
        json_string(json, "checked", advice_get_check_name(step->check));
        json_close(json, '}');
    }
    json_close(json, ']');
}
