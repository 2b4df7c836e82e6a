/*
 * Implements `outage check` for a brief. It checks the texts, and that each reference design passes
 * or fails as its file name says.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/brief/rules/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/course/lesson/check.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/files/file_system.h"
#include "lab/output/price/price.h"

#define DESIGN_TEXT_BYTES 65536

struct checker {
    const struct brief *brief;
    struct check check;
    struct text design_text;  /* The text of the designs, whose numbers the prose may use. */
    struct text known_prices; /* The prices that the prose may use. */
    struct brief_result result;
};

static void report(struct checker *checker, const char *file, const char *en, const char *ko,
                   const char *a, const char *b)
{
    char line[2 * CONTENT_PATH_BYTES] = "";
    struct text text = TEXT(line);
    const struct message_writer writer = {&text, checker->check.language, NULL};
    if (file)
        WRITE_MESSAGE(&writer, "{0}/{1}:1:1: ", "{0}/{1}:1:1: ", checker->brief->folder, file);
    WRITE_MESSAGE(&writer, en, ko, a, b);
    checker->check.failed++;
    checker->check.report(checker->check.user, line);
}

/* --- Reference designs ------------------------------------------------------------------------ */

static void report_failing_design(struct checker *checker, const char *file, const char *seed)
{
    char message[1024] = "";
    struct text text = TEXT(message);
    const struct brief *brief = checker->brief;
    enum language language = checker->check.language;
    uint32_t i = 0;
    while (i < brief->requirement_count && checker->result.requirements[i].passed)
        i++;
    if (i == brief->requirement_count) {
        brief_budget_add(&text, brief, brief->budget, language);
    } else {
        text_printf(&text, "%s: ", brief->requirements[i].description[language]);
        brief_finding_add(&text, brief, &checker->result, i, language);
    }
    report(checker, file, "this design must pass, but fails with seed {0}: {1}",
           "통과해야 하는 설계인데 seed {0}에서 통과하지 못합니다: {1}", seed, message);
}

/* Runs a design that is expected to fail, and stops after the first run that fails a
 * requirement. Returns false if the design is rejected. */
static bool run_until_first_failure(struct checker *checker, const char *design,
                                    const struct brief_options *options, struct text *error_text)
{
    struct brief_result *result = &checker->result;
    struct brief_trying *evaluation =
        brief_evaluation_open(checker->brief, design, options, result, error_text);
    enum brief_step step = evaluation ? BRIEF_MORE : BRIEF_REJECTED;
    for (bool has_failed = !result->within_budget; step == BRIEF_MORE && !has_failed;) {
        step = brief_evaluation_step(evaluation, 0, error_text);
        for (uint32_t i = 0; i < result->run_count; i++)
            has_failed = has_failed ||
                         (result->runs[i].done && result->runs[i].failing_since_ns != TIME_NEVER);
    }
    brief_evaluation_close(evaluation);
    return step != BRIEF_REJECTED;
}

/* If `seeds` is 0, the design is only built. */
static bool evaluate_design(struct checker *checker, const char *file, const char *design,
                            unsigned seed, unsigned seeds)
{
    char path[CONTENT_PATH_BYTES], message[CONTENT_PATH_BYTES + 1024] = "", number[16];
    struct text error_text = TEXT(message);
    const struct brief *brief = checker->brief;
    const struct brief_options options = {
        .language = checker->check.language, .file = path, .seed = seed > 1 ? seed : 0};
    bool must_pass = strncmp(file, "pass-", 5) == 0;
    snprintf(path, sizeof path, "%s/%s", brief->folder, file);
    snprintf(number, sizeof number, "%u", seed);
    if (!seeds)
        brief_evaluation_close(
            brief_evaluation_open(brief, design, &options, &checker->result, &error_text));
    else if (must_pass)
        brief_evaluate(brief, design, &options, &checker->result, &error_text);
    else
        run_until_first_failure(checker, design, &options, &error_text);
    if (error_text.used)
        report(checker, strstr(message, ":1: ") ? NULL : file, "{0}", "{0}", message, NULL);
    else if (seeds && must_pass && !checker->result.passed)
        report_failing_design(checker, file, number);
    else if (seeds && !must_pass && checker->result.passed)
        report(checker, file, "this design must fail, but passes with seed {0}",
               "실패해야 하는 설계인데 seed {0}에서 통과합니다", number, NULL);
    else
        return true;
    return false;
}

static void record_known_price(struct checker *checker, struct money price)
{
    brief_price_add(&checker->known_prices, brief_is_in_won(checker->brief), price, LANGUAGE_EN);
    text_add_char(&checker->known_prices, '\n');
}

static void check_design(struct checker *checker, const char *file, unsigned seeds)
{
    char *design = brief_read_reference_design(checker->brief, file);
    if (!design) {
        report(checker, file, "the file cannot be read", "파일을 읽을 수 없습니다", NULL, NULL);
        return;
    }
    for (unsigned seed = 1; evaluate_design(checker, file, design, seed, seeds) && seed < seeds;)
        seed++;
    text_add(&checker->design_text, design);
    record_known_price(checker, (struct money){checker->result.cost, checker->result.cost_cents});
    free(design);
}

static bool is_reference_design_file(const char *name)
{
    const char *dot = strrchr(name, '.');
    return (strncmp(name, "pass-", 5) == 0 || strncmp(name, "fail-", 5) == 0) && dot &&
           strcmp(dot, ".lab") == 0;
}

static void check_designs(struct checker *checker, unsigned seeds)
{
    const struct brief *brief = checker->brief;
    uint32_t count;
    bool has_passing_design = false, found_cheaper = !brief->cheaper_design;
    check_design(checker, "world.lab", seeds);
    bool can_run = checker->check.failed == 0;
    char **names = folder_names(brief->folder, &count);
    for (uint32_t i = 0; i < count; i++) {
        const char *name = names[i];
        if (!is_reference_design_file(name))
            continue;
        has_passing_design = has_passing_design || name[0] == 'p';
        found_cheaper =
            found_cheaper || (name[0] == 'p' && strcmp(name, brief->cheaper_design) == 0);
        check_design(checker, name, can_run ? seeds : 0);
    }
    folder_names_free(names, count);
    if (!has_passing_design)
        report(checker, "world.lab", "the brief has no passing design; add one as pass-1.lab",
               "통과하는 설계가 없습니다. pass-1.lab 파일을 추가하세요", NULL, NULL);
    if (!found_cheaper)
        report(checker, "en.md",
               "`cheaper` refers to {0}, which is not a pass-*.lab file in this folder",
               "cheaper에 지정한 {0} 파일이 이 폴더의 pass-*.lab 중에 없습니다",
               brief->cheaper_design, NULL);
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
static void check_block_numbers(struct checker *checker, enum language language,
                                const struct block *block)
{
    const struct lesson_text *text = &checker->brief->text[language];
    const char *other = checker->brief->text[!language].source, *at = block->words;
    struct number number;
    while (number_next(block->words, &at, &number)) {
        char location[CONTENT_PATH_BYTES + 32];
        snprintf(location, sizeof location, "%s:%u:1", text->path, block->line);
        if (is_money(block->words, at, &number) && !number_among(checker->known_prices.at, &number))
            report(checker, NULL,
                   "{0}: {1} does not match the budget, the cost of a reference design or the "
                   "price of a host",
                   "{0}: 금액({1})이 예산, 참고 설계의 비용, 호스트 요금 중 어느 것과도 일치하지 "
                   "않습니다",
                   location, number.words);
        else if (!number.known_word && !number_among(checker->design_text.at, &number) &&
                 !number_among(other, &number))
            check_fail(&checker->check, spot_text(text, block->line, number.words),
                       ERROR_INCIDENT_NUMBER, number.words, NULL, NULL);
    }
}

static bool same_text(const char *a, const char *b)
{
    return strcmp(a ? a : "", b ? b : "") == 0;
}

static void check_brief_front_matter(struct checker *checker, const struct lesson_text *text)
{
    char id[256] = "", word[64];
    struct text folder = TEXT(id);
    struct check *check = &checker->check;
    const struct front_line *front = text->front, *first = checker->brief->text[0].front;
    content_short_name(checker->brief->folder, &folder);
    if (!same_text(front[FRONT_ID].words, id))
        check_fail(check, spot_text(text, front[FRONT_ID].line, NULL), ERROR_LESSON_ID,
                   front[FRONT_ID].words, id, NULL);
    for (unsigned key = FRONT_MINUTES; key <= FRONT_NEEDS; key++)
        if (!same_text(front[key].words, first[key].words))
            check_fail(check, spot_text(text, front[key].line, NULL), ERROR_LESSON_PARITY,
                       lesson_front_keys[key], NULL, NULL);
    const char *list = front[FRONT_NEEDS].words ? front[FRONT_NEEDS].words : "";
    while (text_list_next(&list, word, sizeof word)) {
        char *lesson = content_paths_find(SHELF_LESSONS, word);
        if (!lesson)
            check_fail(check, spot_text(text, front[FRONT_NEEDS].line, word), ERROR_LESSON_NEEDS,
                       word, NULL, NULL);
        free(lesson);
    }
}

static void check_brief_text(struct checker *checker, enum language language)
{
    static const char *const names[SECTIONS] = {"brief", "trials", "hint", "passed", "talk"};
    const struct brief *brief = checker->brief;
    const struct lesson_text *text = &brief->text[language], *other = &brief->text[!language];
    check_brief_front_matter(checker, text);
    check_file(&checker->check, text);
    if (!text->block_count[SECTION_BRIEF])
        check_fail(&checker->check, spot_text(text, 1, NULL), ERROR_INCIDENT_EMPTY, "brief", NULL,
                   NULL);
    for (unsigned section = 0; section < SECTIONS; section++) {
        if (text->block_count[section] < other->block_count[section])
            check_fail(&checker->check, spot_text(text, text->step_line[section], NULL),
                       ERROR_LESSON_PARITY, names[section], NULL, NULL);
        for (uint32_t i = 0; i < text->block_count[section]; i++)
            check_block_numbers(checker, language, &text->blocks[section][i]);
    }
    for (uint32_t i = 0; i < brief->requirement_count; i++)
        if (!brief->requirements[i].failure_text[language] &&
            brief->requirements[i].failure_text[!language])
            check_fail(&checker->check, spot_text(text, text->step_line[SECTION_TRIALS], NULL),
                       ERROR_LESSON_PARITY, "miss", NULL, NULL);
}

/* Checks the names in `editable_settings` or `fixed_names`, because a typo would lock a setting
 * that should be free, or the reverse. */
static void check_setting_names(struct checker *checker, const char *list)
{
    char word[COMMAND_BYTES];
    while (text_list_next(&list, word, sizeof word)) {
        bool known = brief_provides(checker->brief, word);
        word[strcspn(word, "=")] = 0;
        const char *dot = strchr(word, '.');
        for (unsigned i = 1; i < KIND_COUNT; i++)
            known = known || parameter_find(catalog[i], word) >= 0 ||
                    (dot && parameter_find(catalog[i], dot + 1) >= 0);
        if (!known)
            report(checker, "en.md",
                   "`{0}` in the front matter is neither a setting nor a component",
                   "머리말의 `{0}`: 해당하는 설정이나 구성 요소가 없습니다", word, NULL);
    }
}

uint32_t brief_check(const char *folder, unsigned seeds, enum language language,
                     void (*on_problem)(void *user, const char *line), void *user)
{
    char message[CONTENT_PATH_BYTES + 1024] = "", money[8192] = "";
    struct text error_text = TEXT(message);
    struct brief *brief = brief_open(folder, language, &error_text);
    if (!brief) {
        on_problem(user, message);
        return 1;
    }
    struct checker *checker = xcalloc(1, sizeof *checker);
    char *design_text = xcalloc(DESIGN_TEXT_BYTES, 1);
    checker->brief = brief;
    checker->check =
        (struct check){.folder = folder, .language = language, .report = on_problem, .user = user};
    checker->design_text = (struct text){design_text, DESIGN_TEXT_BYTES, 0, false};
    checker->known_prices = TEXT(money);
    record_known_price(checker, brief_convert_budget(brief, brief->budget));
    const struct prices *prices = prices_get();
    for (uint32_t i = 0; i < prices->count; i++) {
        money_add(&checker->known_prices, prices->rows[i].monthly, LANGUAGE_EN);
        text_add_char(&checker->known_prices, '\n');
    }
    check_setting_names(checker, brief->editable_settings);
    check_setting_names(checker, brief->fixed_names);
    if (brief->levels)
        levels_check(brief, seeds, &checker->check);
    else
        check_designs(checker, seeds);
    for (unsigned i = 0; i < LANGUAGES; i++)
        check_brief_text(checker, (enum language)i);
    uint32_t failed = checker->check.failed;
    free(design_text);
    free(checker);
    brief_close(brief);
    return failed;
}
