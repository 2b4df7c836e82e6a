/*
 * Implements `outage check` for a brief. It checks the texts, and that each reference design passes
 * or fails as its file name says.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/brief/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/course/lesson/check.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/files/file_system.h"
#include "lab/output/price/price.h"

#define DESIGN_TEXT_BYTES 65536

struct checking {
    const struct brief *brief;
    struct check check;
    struct text design_text; /* The text of the designs, whose numbers the prose may use. */
    struct text money;       /* The prices that the prose may use. */
    struct brief_result result;
};

static void report(struct checking *checking, const char *file, const char *en, const char *ko,
                   const char *a, const char *b)
{
    char line[2 * CONTENT_PATH_BYTES] = "";
    struct text text = TEXT(line);
    const struct saying saying = {&text, checking->check.language, NULL};
    if (file)
        SAY(&saying, "{0}/{1}:1:1: ", "{0}/{1}:1:1: ", checking->brief->folder, file);
    SAY(&saying, en, ko, a, b);
    checking->check.failed++;
    checking->check.report(checking->check.user, line);
}

/* --- Reference designs ------------------------------------------------------------------------ */

static void report_failing_design(struct checking *checking, const char *file, const char *seed)
{
    char words[1024] = "";
    struct text text = TEXT(words);
    const struct brief *brief = checking->brief;
    enum language language = checking->check.language;
    uint32_t i = 0;
    while (i < brief->need_count && checking->result.needs[i].held)
        i++;
    if (i == brief->need_count) {
        brief_budget_add(&text, brief, language);
    } else {
        text_printf(&text, "%s: ", brief->needs[i].words[language]);
        brief_finding_add(&text, brief, &checking->result, i, language);
    }
    report(checking, file, "this design must pass, but fails with seed {0}: {1}",
           "통과해야 하는 설계인데 seed {0}에서 통과하지 못합니다: {1}", seed, words);
}

/* Runs a design that is expected to fail, and stops after the first run that fails a
 * requirement. Returns false if the design is rejected. */
static bool run_until_first_failure(struct checking *checking, const char *design,
                                    const struct brief_options *options, struct text *why)
{
    struct brief_result *result = &checking->result;
    struct brief_trying *trying = brief_trying_open(checking->brief, design, options, result, why);
    enum brief_step step = trying ? BRIEF_MORE : BRIEF_REFUSED;
    for (bool broke = !result->within_budget; step == BRIEF_MORE && !broke;) {
        step = brief_trying_step(trying, 0, why);
        for (uint32_t i = 0; i < result->run_count; i++)
            broke = broke || (result->runs[i].done && result->runs[i].broke_ns != TIME_NEVER);
    }
    brief_trying_close(trying);
    return step != BRIEF_REFUSED;
}

/* If `seeds` is 0, the design is only built. */
static bool design_try(struct checking *checking, const char *file, const char *design,
                       unsigned seed, unsigned seeds)
{
    char path[CONTENT_PATH_BYTES], words[CONTENT_PATH_BYTES + 1024] = "", number[16];
    struct text why = TEXT(words);
    const struct brief *brief = checking->brief;
    const struct brief_options options = {checking->check.language, path, seed > 1 ? seed : 0, 0};
    bool passes = strncmp(file, "pass-", 5) == 0;
    snprintf(path, sizeof path, "%s/%s", brief->folder, file);
    snprintf(number, sizeof number, "%u", seed);
    if (!seeds)
        brief_trying_close(brief_trying_open(brief, design, &options, &checking->result, &why));
    else if (passes)
        brief_try(brief, design, &options, &checking->result, &why);
    else
        run_until_first_failure(checking, design, &options, &why);
    if (why.used)
        report(checking, strstr(words, ":1: ") ? NULL : file, "{0}", "{0}", words, NULL);
    else if (seeds && passes && !checking->result.passed)
        report_failing_design(checking, file, number);
    else if (seeds && !passes && checking->result.passed)
        report(checking, file, "this design must fail, but passes with seed {0}",
               "실패해야 하는 설계인데 seed {0}에서 통과합니다", number, NULL);
    else
        return true;
    return false;
}

static void record_known_price(struct checking *checking, uint64_t amount)
{
    brief_money_add(&checking->money, checking->brief, amount, LANGUAGE_EN);
    text_add_char(&checking->money, '\n');
}

static void design_check(struct checking *checking, const char *file, unsigned seeds)
{
    char *design = brief_read_reference_design(checking->brief, file);
    if (!design) {
        report(checking, file, "the file cannot be read", "파일을 읽을 수 없습니다", NULL, NULL);
        return;
    }
    for (unsigned seed = 1; design_try(checking, file, design, seed, seeds) && seed < seeds;)
        seed++;
    text_add(&checking->design_text, design);
    record_known_price(checking, checking->result.cost);
    free(design);
}

static bool is_reference_design_file(const char *name)
{
    const char *dot = strrchr(name, '.');
    return (strncmp(name, "pass-", 5) == 0 || strncmp(name, "fail-", 5) == 0) && dot &&
           strcmp(dot, ".lab") == 0;
}

static void designs_check(struct checking *checking, unsigned seeds)
{
    const struct brief *brief = checking->brief;
    uint32_t count;
    bool passes = false, cheaper = !brief->cheaper;
    design_check(checking, "world.lab", seeds);
    bool runs = checking->check.failed == 0;
    char **names = folder_names(brief->folder, &count);
    for (uint32_t i = 0; i < count; i++) {
        const char *name = names[i];
        if (!is_reference_design_file(name))
            continue;
        passes = passes || name[0] == 'p';
        cheaper = cheaper || (name[0] == 'p' && strcmp(name, brief->cheaper) == 0);
        design_check(checking, name, runs ? seeds : 0);
    }
    folder_names_free(names, count);
    if (!passes)
        report(checking, "world.lab", "the brief has no passing design; add one as pass-1.lab",
               "통과하는 설계가 없습니다. pass-1.lab 파일을 추가하세요", NULL, NULL);
    if (!cheaper)
        report(checking, "en.md",
               "`cheaper` refers to {0}, which is not a pass-*.lab file in this folder",
               "cheaper에 지정한 {0} 파일이 이 폴더의 pass-*.lab 중에 없습니다", brief->cheaper,
               NULL);
}

/* --- Texts ------------------------------------------------------------------------------------ */

static bool is_money(const char *begin, const char *after, const struct number *number)
{
    const char *before = after - strlen(number->words);
    return strncmp(after, " won", 4) == 0 || strncmp(after, "원", strlen("원")) == 0 ||
           (before > begin && before[-1] == '$');
}

/* Checks the numbers in a block. A price must be the budget, or the cost of a reference design
 * or a host. Any other number must appear in a design or in the other language's file. */
static void numbers_check(struct checking *checking, enum language language,
                          const struct block *block)
{
    const struct lesson_text *text = &checking->brief->text[language];
    const char *other = checking->brief->text[!language].source, *at = block->words;
    struct number number;
    while (number_next(block->words, &at, &number)) {
        char place[CONTENT_PATH_BYTES + 32];
        snprintf(place, sizeof place, "%s:%u:1", text->path, block->line);
        if (is_money(block->words, at, &number) && !number_among(checking->money.at, &number))
            report(checking, NULL,
                   "{0}: {1} does not match the budget, the cost of a reference design or the "
                   "price of a host",
                   "{0}: 금액({1})이 예산, 참고 설계의 비용, 호스트 요금 중 어느 것과도 일치하지 "
                   "않습니다",
                   place, number.words);
        else if (!number.known_word && !number_among(checking->design_text.at, &number) &&
                 !number_among(other, &number))
            check_fail(&checking->check, spot_text(text, block->line, number.words),
                       ERROR_INCIDENT_NUMBER, number.words, NULL, NULL);
    }
}

static bool same_words(const char *a, const char *b)
{
    return strcmp(a ? a : "", b ? b : "") == 0;
}

static void front_check(struct checking *checking, const struct lesson_text *text)
{
    char id[256] = "", word[64];
    struct text folder = TEXT(id);
    struct check *check = &checking->check;
    const struct front_line *front = text->front, *first = checking->brief->text[0].front;
    content_short_name(checking->brief->folder, &folder);
    if (!same_words(front[FRONT_ID].words, id))
        check_fail(check, spot_text(text, front[FRONT_ID].line, NULL), ERROR_LESSON_ID,
                   front[FRONT_ID].words, id, NULL);
    for (unsigned key = FRONT_MINUTES; key <= FRONT_NEEDS; key++)
        if (!same_words(front[key].words, first[key].words))
            check_fail(check, spot_text(text, front[key].line, NULL), ERROR_LESSON_PARITY,
                       lesson_front_keys[key], NULL, NULL);
    const char *list = front[FRONT_NEEDS].words ? front[FRONT_NEEDS].words : "";
    while (text_list_next(&list, word, sizeof word)) {
        char *lesson = content_paths_named(SHELF_LESSONS, word);
        if (!lesson)
            check_fail(check, spot_text(text, front[FRONT_NEEDS].line, word), ERROR_LESSON_NEEDS,
                       word, NULL, NULL);
        free(lesson);
    }
}

static void text_check(struct checking *checking, enum language language)
{
    static const char *const names[SECTIONS] = {"brief", "trials", "hint", "passed", "talk"};
    const struct brief *brief = checking->brief;
    const struct lesson_text *text = &brief->text[language], *other = &brief->text[!language];
    front_check(checking, text);
    check_file(&checking->check, text);
    if (!text->block_count[SECTION_BRIEF])
        check_fail(&checking->check, spot_text(text, 1, NULL), ERROR_INCIDENT_EMPTY, "brief", NULL,
                   NULL);
    for (unsigned section = 0; section < SECTIONS; section++) {
        if (text->block_count[section] < other->block_count[section])
            check_fail(&checking->check, spot_text(text, text->step_line[section], NULL),
                       ERROR_LESSON_PARITY, names[section], NULL, NULL);
        for (uint32_t i = 0; i < text->block_count[section]; i++)
            numbers_check(checking, language, &text->blocks[section][i]);
    }
    for (uint32_t i = 0; i < brief->need_count; i++)
        if (!brief->needs[i].miss[language] && brief->needs[i].miss[!language])
            check_fail(&checking->check, spot_text(text, text->step_line[SECTION_TRIALS], NULL),
                       ERROR_LESSON_PARITY, "miss", NULL, NULL);
}

/* Checks the names in `yours` or `given`, because a typo would lock a setting that should be
 * free, or the reverse. */
static void keys_check(struct checking *checking, const char *list)
{
    char word[SETTING_BYTES];
    while (text_list_next(&list, word, sizeof word)) {
        bool known = brief_provides(checking->brief, word);
        word[strcspn(word, "=")] = 0;
        const char *dot = strchr(word, '.');
        for (unsigned i = 1; i < KIND_COUNT; i++)
            known = known || parameter_find(catalog[i], word) >= 0 ||
                    (dot && parameter_find(catalog[i], dot + 1) >= 0);
        if (!known)
            report(checking, "en.md",
                   "`{0}` in the front matter is neither a setting nor a component",
                   "머리말의 `{0}`: 해당하는 설정이나 구성 요소가 없습니다", word, NULL);
    }
}

uint32_t brief_check(const char *folder, unsigned seeds, enum language language,
                     void (*say)(void *user, const char *line), void *user)
{
    char words[CONTENT_PATH_BYTES + 1024] = "", money[8192] = "";
    struct text why = TEXT(words);
    struct brief *brief = brief_open(folder, language, &why);
    if (!brief) {
        say(user, words);
        return 1;
    }
    struct checking *checking = xcalloc(1, sizeof *checking);
    char *design_text = xcalloc(DESIGN_TEXT_BYTES, 1);
    checking->brief = brief;
    checking->check =
        (struct check){.folder = folder, .language = language, .report = say, .user = user};
    checking->design_text = (struct text){design_text, DESIGN_TEXT_BYTES, 0, false};
    checking->money = TEXT(money);
    record_known_price(checking, brief->budget);
    const struct prices *prices = prices_used();
    for (uint32_t i = 0; i < prices->count; i++) {
        money_add(&checking->money, prices->rows[i].month, LANGUAGE_EN);
        text_add_char(&checking->money, '\n');
    }
    keys_check(checking, brief->yours);
    keys_check(checking, brief->given);
    designs_check(checking, seeds);
    for (unsigned i = 0; i < LANGUAGES; i++)
        text_check(checking, (enum language)i);
    uint32_t failed = checking->check.failed;
    free(design_text);
    free(checking);
    brief_close(brief);
    return failed;
}
