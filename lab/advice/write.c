/* Writes advice as text, Markdown and JSON. See advice.h. */
#include "lab/advice/advice.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/markdown.h"
#include "lab/base/words/printable.h"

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
    [ADVICE_RUN] = {"run", {{"Tested on {0}.", "{0}에서 테스트했습니다."}}},
    [ADVICE_UNSTATED] = {"no", {{"", ""}}}};

const char *advice_get_check_name(enum advice_check check)
{
    return advice_checks[check].name;
}

/* Steps that share a check state it only after the last of them. */
static bool advice_ends_check(const struct advice *advice, int index)
{
    const struct advice_step *step = &advice->steps[index];
    if (index + 1 == advice->count)
        return true;
    if (step->check == ADVICE_UNCHECKED && step[1].checklist_number <= 1)
        return true;
    return step->check != step[1].check || strcmp(step->program, step[1].program) != 0;
}

/* Several checklists are numbered, because each relies on those before it. */
static void advice_append_title(struct text *to, const struct advice *advice, int index,
                                enum language language)
{
    int position = 0, count = 0;
    for (int i = 0; i < advice->count; i++) {
        count += advice->steps[i].checklist_number == 1;
        if (i == index)
            position = count;
    }

    if (count > 1)
        text_printf(to, tr(language, "Checklist %d of %d: ", "체크리스트 %d/%d: "), position,
                    count);
    text_add(to, advice->steps[index].checklist.title[language]);
}

void advice_make_parts(struct advice_parts *parts, const struct advice *advice, int index,
                       enum language language)
{
    const struct advice_step *step = &advice->steps[index];
    const char *place = step->place[language], *code = step->code[language];
    struct text texts[ADVICE_PART_KINDS];
    for (int kind = 0; kind < ADVICE_PART_KINDS; kind++) {
        texts[kind] = TEXT_CLEARED(parts->buffers[kind]);
        parts->texts[kind] = parts->buffers[kind];
    }

    if (step->targets[0]) {
        text_printf(&texts[ADVICE_PART_LINK], "%s → `%.*s`", place, (int)strlen(code) - 1, code);
        return;
    }

    if (step->checklist_number == 1) {
        advice_append_title(&texts[ADVICE_PART_TITLE], advice, index, language);
        parts->texts[ADVICE_PART_COVERS] = step->checklist.covers[language];
        text_printf(
            &texts[ADVICE_PART_DOCS],
            tr(language, "If your setup differs or a step says Stop, skip the rest and read %s",
               "구성이 다르거나 중단했다면 이후 단계는 실행하지 말고 공식 문서를 보세요: %s"),
            step->checklist.docs);
    } else if (!step->checklist_number && index && step[-1].checklist_number) {
        parts->texts[ADVICE_PART_TITLE] =
            tr(language, "Then apply these settings", "이어서 적용할 설정");
    }

    if (place[0])
        text_printf(&texts[ADVICE_PART_PLACE], "%d. %s", advice_get_number(advice, index), place);
    parts->texts[ADVICE_PART_CODE] = code;

    if (step->checklist_number) {
        text_printf(&texts[ADVICE_PART_EXPECT], tr(language, "Expect: %s", "정상: %s"),
                    step->expect[language]);
        text_printf(&texts[ADVICE_PART_OTHERWISE], tr(language, "Otherwise: %s", "다르면: %s"),
                    step->otherwise[language]);
    }
    if (advice_ends_check(advice, index))
        TEXT_TEMPLATE(&texts[ADVICE_PART_CHECK], advice_checks[step->check].sentence.in[language],
                      step->program);
}

static void advice_append_step(struct text *to, const struct advice *advice, int index,
                               enum language language)
{
    const bool is_in_checklist = advice->steps[index].checklist_number != 0;
    struct advice_parts parts;
    advice_make_parts(&parts, advice, index, language);

    for (int kind = 0; kind < ADVICE_PART_KINDS; kind++) {
        if (!parts.texts[kind][0])
            continue;
        text_add(to, parts.texts[kind]);

        /* Code has its own newline, and its expected reply follows without a gap. */
        if (kind != ADVICE_PART_CODE || !is_in_checklist)
            text_add(to, "\n");
        if (kind == ADVICE_PART_DOCS || kind == ADVICE_PART_LINK || kind >= ADVICE_PART_OTHERWISE)
            text_add(to, "\n");
    }
}

void advice_append_text(struct text *to, const struct advice *advice, enum language language)
{
    for (int i = 0; i < advice->count; i++)
        advice_append_step(to, advice, i, language);
}

static void advice_write_line(FILE *file, const char *indent, const char *line)
{
    if (*line)
        fputs(indent, file);
    while (*line) {
        size_t bytes = printable_bytes(line);
        if (*line == '\t')
            bytes = 1;
        fwrite(line, 1, bytes, file);
        line += bytes + (bytes == 0);
    }
    putc('\n', file);
}

void advice_write_text(FILE *file, const struct advice *advice, const char *indent,
                       enum language language)
{
    for (int i = 0; i < advice->count; i++) {
        const size_t bytes = strlen(advice->steps[i].code[language]) + sizeof(struct advice_parts);
        struct text text = {.at = xcalloc(1, bytes), .bytes = bytes};
        advice_append_step(&text, advice, i, language);

        char *rest = text.at;
        for (const char *line; (line = strsep(&rest, "\n")) && rest;)
            advice_write_line(file, indent, line);
        free(text.at);
    }
}

static void advice_write_markdown_part(FILE *file, enum advice_part_kind kind, const char *text,
                                       const char *syntax)
{
    putc('\n', file);
    if (kind == ADVICE_PART_CODE) {
        markdown_write_fence(file, syntax, text);
    } else if (kind == ADVICE_PART_TITLE) {
        fputs("**", file);
        markdown_write(file, text, MARKDOWN_INLINE);
        fputs("**\n", file);
    } else {
        markdown_write(file, text, MARKDOWN_BLOCK | MARKDOWN_BACKTICKS);
        putc('\n', file);
    }
}

void advice_write_markdown(FILE *file, const struct advice *advice, enum language language)
{
    for (int i = 0; i < advice->count; i++) {
        struct advice_parts parts;
        advice_make_parts(&parts, advice, i, language);
        for (enum advice_part_kind kind = 0; kind < ADVICE_PART_KINDS; kind++)
            if (parts.texts[kind][0])
                advice_write_markdown_part(file, kind, parts.texts[kind], advice->steps[i].syntax);
    }
}

static void advice_write_json_conditions(struct json *json, const struct advice_step *step,
                                         enum language language)
{
    json_string(json, "checklist", step->checklist.title[language]);
    json_string(json, "covers", step->checklist.covers[language]);
    json_string(json, "docs", step->checklist.docs);
    json_u64(json, "number", (uint64_t)step->checklist_number);
    json_string(json, "expect", step->expect[language]);
    json_string(json, "otherwise", step->otherwise[language]);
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
        if (step->checklist_number)
            advice_write_json_conditions(json, step, language);
        if (step->targets[0])
            json_string(json, "see", step->targets);
        json_close(json, '}');
    }
    json_close(json, ']');
}
