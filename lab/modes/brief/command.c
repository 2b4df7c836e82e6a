/*
 * Implements `outage brief [NAME] [DESIGN]`, which lists the design briefs, shows one, or runs a
 * design through its trials.
 */
#include "lab/app/plain/listing.h"
#include "lab/base/errors.h"
#include "lab/base/words/printable.h"
#include "lab/modes/brief/mode.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/modes/brief/rules/levels.h"
#include "lab/base/paths/content_paths.h"
#include "sim/engine/need.h"

#define BRIEF_LINE_BYTES 8192

struct brief_arguments {
    struct brief_options options;
    const char *changes; /* NULL without --changes. */
    struct lab_options screen;
    bool json, replay, has_level;
};

static bool apply_brief_option(void *user, const struct manual_row *option, const char *value)
{
    struct brief_arguments *brief_arguments = user;
    struct error error;
    uint64_t number = 0;
    if (option->letter == 'c') {
        brief_arguments->changes = value;
        return true;
    }
    if (value && !value_parse(value, UNIT_COUNT, NULL, &number, &error)) {
        char name[32];
        snprintf(name, sizeof name, "--%s", option->name);
        batch_error(name, NULL, &error, brief_arguments->options.language);
        return false;
    }
    brief_arguments->json = brief_arguments->json || option->letter == 'j';
    if (option->letter == 's')
        brief_arguments->options.seed = number;
    if (option->letter == 'e') {
        brief_arguments->has_level = true;
        brief_arguments->options.level = number > LEVELS_MAX ? 0 : (uint32_t)number;
    }
    if (option->letter == 'n')
        brief_arguments->options.jobs = number > UINT16_MAX ? UINT16_MAX : (unsigned)number;
    brief_arguments->replay = brief_arguments->replay || option->letter == 'r';
    return true;
}

/* --- Printing the brief ----------------------------------------------------------------------- */

static void print_brief_line(const char *prefix, const char *content)
{
    char line[BRIEF_LINE_BYTES] = "";
    struct text text = TEXT(line);
    lesson_plain(&text, content, content + strlen(content));
    language_clean(&text, 0);
    printf("%s%s\n", prefix, line);
}

static void print_brief_section(const struct brief *brief, enum brief_section section,
                                enum language language)
{
    const struct lesson_text *text = &brief->text[language];
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const struct block *block = &text->blocks[section][i];
        bool item = block->kind == BLOCK_ITEM;
        if (!item || i == 0)
            putchar('\n');
        print_brief_line(item ? "- " : "", block->words);
    }
}

static void print_brief(const struct brief *brief, const char *word, enum language language)
{
    char line[200] = "";
    print_brief_line("", brief->text[language].title);
    print_brief_section(brief, SECTION_BRIEF, language);
    brief_budget_add(&TEXT(line), brief, brief->budget, language);
    printf("\n%s\n", line);
    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        const struct brief_trial *trial = &brief->trials[brief->requirements[i].trial];
        if (i == 0 || brief->requirements[i].trial != brief->requirements[i - 1].trial)
            print_brief_line("", trial->title[language]);
        print_brief_line("  - ", brief->requirements[i].description[language]);
    }
    if (brief->editable_settings[0])
        print_brief_line(tr(language, "\nClient settings that you may change: ",
                            "\n변경할 수 있는 클라이언트 설정: "),
                         brief->editable_settings);
    if (access(brief->folder, F_OK) == 0)
        printf(tr(language, "\nStart with:  cp %s/world.lab my.lab\n",
                  "\n시작 파일 복사:  cp %s/world.lab my.lab\n"),
               brief->folder);
    else /* A built-in brief has no file to copy. */
        printf(tr(language, "\nSave this as my.lab:\n\n%s\n",
                  "\n다음 내용을 my.lab 파일로 저장하세요.\n\n%s\n"),
               brief->world);
    printf(tr(language, "Verify with: outage brief %s my.lab\n",
              "설계 검증:       outage brief %s my.lab\n"),
           word);
}

/* --- Printing the results of the trials ------------------------------------------------------- */

static void print_requirement_results(const struct brief *brief, const struct brief_result *result,
                                      enum language language)
{
    const char *passed_label = tr(language, "  pass   ", "  통과   ");
    const char *failed_label = tr(language, "  FAIL   ", "  실패   ");
    char line[BRIEF_LINE_BYTES] = "";
    struct text text = TEXT(line);
    brief_budget_add(&text, brief, result->budget, language);
    print_brief_line(result->within_budget ? passed_label : failed_label, line);
    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        print_brief_line(result->requirements[i].passed ? passed_label : failed_label,
                         brief->requirements[i].description[language]);
        /* When every server dies, the requirements fail for one reason, which is printed once. */
        const char *cause = result->causes[i][language];
        if (i && cause[0] && result->runs[result->requirements[i].run].stopped_early &&
            strcmp(cause, result->causes[i - 1][language]) == 0)
            continue;
        text_clear(&text);
        brief_finding_add(&text, brief, result, i, language);
        if (!result->requirements[i].passed)
            print_brief_line("         ", line);
        if (!result->requirements[i].passed && brief_failure_reason(brief, result, i, language))
            print_brief_line("         ", brief_failure_reason(brief, result, i, language));
    }
}

/* Returns the cost of the brief's cheaper reference design, or 0 if there is none below `cost`. */
static uint64_t cheaper_cost(const struct brief *brief, uint64_t cost)
{
    static struct brief_result reference;
    char discarded[1];
    struct text why = TEXT(discarded);
    char *design = brief_read_reference_design(brief, brief->cheaper_design);
    if (!design)
        return 0;
    brief_evaluation_close(
        brief_evaluation_open(brief, design, &(struct brief_options){0}, &reference, &why));
    free(design);
    return reference.cost < cost ? reference.cost : 0;
}

static void print_brief_result(const struct brief *brief, const struct brief_result *result,
                               enum language language)
{
    char line[BRIEF_LINE_BYTES] = "";
    brief_summary_add(&TEXT(line), brief, result, language);
    puts(line);
    print_requirement_results(brief, result, language);
    if (!result->passed)
        return;
    puts(tr(language, "The design passes.", "설계가 통과했습니다."));
    bool cheaper = cheaper_cost(brief, result->cost) != 0;
    if (cheaper || !brief->cheaper_design)
        print_brief_section(brief, SECTION_PASSED, language);
    if (cheaper)
        printf("  %s/%s\n", brief->folder, brief->cheaper_design);
    print_brief_section(brief, SECTION_TALK, language);
}

/* Prints the script that replays the first failed requirement, or the first run if none failed. */
static void print_replay_script(const struct brief *brief, const char *design,
                                const struct brief_result *result)
{
    uint32_t i = 0;
    while (i < brief->requirement_count &&
           (!result->requirements[i].done || result->requirements[i].since_ns == TIME_NEVER))
        i++;
    const struct brief_run *run =
        &result->runs[i < brief->requirement_count ? result->requirements[i].run : 0];
    char *script = result->run_count ? brief_replay(brief, design, run) : NULL;
    fputs(script ? script : "", stdout);
    free(script);
}

static int verify_design_file(const struct brief *brief, const char *file,
                              struct brief_arguments *brief_arguments)
{
    static struct brief_result result;
    char line[BRIEF_LINE_BYTES] = "";
    struct text why = TEXT(line);
    enum language language = brief_arguments->options.language;
    size_t bytes = 0;
    char *design = batch_read_file(file, &bytes, language);
    if (!design)
        return STATUS_WRONG;
    brief_arguments->options.file = file;
    batch_warn(file, design, NULL, language);
    struct brief_trying *evaluation =
        brief_evaluation_open(brief, design, &brief_arguments->options, &result, &why);
    if (!evaluation || !brief_evaluation_finish(evaluation, brief_arguments->options.jobs, &why))
        fprintf(stderr, "%s\n", PRINTABLE(line));
    else if (brief_arguments->replay)
        print_replay_script(brief, design, &result);
    else if (brief_arguments->json)
        brief_evaluation_print_json(evaluation, language);
    else
        print_brief_result(brief, &result, language);
    brief_evaluation_close(evaluation);
    free(design);
    int status = batch_flush(!result.done    ? STATUS_WRONG
                             : result.passed ? STATUS_HELD
                                             : STATUS_FAILED,
                             language);
    if (result.done && result.ignored_line)
        fprintf(stderr,
                tr(language,
                   "%s:%u: faults in the design were ignored, because the tests inject their own\n",
                   "%s:%u: 장애는 과제의 테스트가 주입하므로 설계에 적힌 장애는 무시했습니다\n"),
                PRINTABLE(file), result.ignored_line);
    return status;
}

/* --- Briefs with levels ----------------------------------------------------------------------- */

static int report_level_usage(const char *format, const char *argument)
{
    char line[BRIEF_LINE_BYTES] = "";
    TEXT_TEMPLATE(&TEXT(line), format, argument);
    fprintf(stderr, "outage: %s\n", PRINTABLE(line));
    return STATUS_WRONG;
}

static int verify_level(const struct brief *brief, struct brief_arguments *arguments)
{
    static struct brief_result result;
    struct brief_options *options = &arguments->options;
    const enum language language = options->language;
    char report[4 * BRIEF_LINE_BYTES] = "", unknown[CHANGE_NAME_BYTES];
    struct text text = TEXT(report);

    options->changes = levels_parse_names(brief, options->level, arguments->changes, unknown);
    if (unknown[0])
        return report_level_usage(tr(language,
                                     "no change named `{0}` is offered at this level or before it",
                                     "`{0}` 변경은 이 레벨과 이전 레벨에서 제공하지 않습니다"),
                                  unknown);
    struct brief_trying *evaluation = brief_evaluation_open(brief, NULL, options, &result, &text);
    if (!evaluation || !brief_evaluation_finish(evaluation, options->jobs, &text)) {
        brief_evaluation_close(evaluation);
        return report_level_usage("{0}", report);
    }

    if (arguments->replay) {
        print_replay_script(brief, NULL, &result);
    } else if (arguments->json) {
        brief_evaluation_print_json(evaluation, language);
    } else {
        levels_append_report(&text, evaluation, language);
        if (result.passed)
            text_add(&text, tr(language, "The design passes.\n", "설계가 통과했습니다.\n"));
        char *rest = NULL;
        for (char *line = strtok_r(report, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
            print_brief_line("", line);
    }
    brief_evaluation_close(evaluation);
    return batch_flush(result.passed ? STATUS_HELD : STATUS_FAILED, language);
}

static int run_levels(const struct brief *brief, struct brief_arguments *arguments, bool has_file,
                      const struct launcher *launcher)
{
    const enum language language = arguments->options.language;
    uint32_t *level = &arguments->options.level;
    if (has_file)
        return report_level_usage(
            tr(language, "{0} has levels, so give its design as --level NUMBER --changes LIST",
               "{0} 과제에는 레벨이 있으므로 설계를 --level NUMBER --changes LIST로 지정하세요"),
            brief->id);
    if (arguments->has_level && (*level == 0 || *level > brief->levels->count))
        return report_level_usage(tr(language, "--level must be a number from 1 to {0}",
                                     "--level에는 1부터 {0}까지의 숫자를 지정하세요"),
                                  GROUPED(brief->levels->count));

    if (arguments->changes) {
        if (!arguments->has_level)
            *level = brief->levels->count;
        batch_guard();
        return verify_level(brief, arguments);
    }
    arguments->screen.file = brief->folder;
    arguments->screen.item = *level;
    return launcher->run(&arguments->screen);
}

static int report_brief_not_found(const char *word, enum language language)
{
    const char *best = NULL;
    unsigned distance = 99;
    uint32_t count;
    char line[BRIEF_LINE_BYTES] = "";
    struct text text = TEXT(line);
    struct content *entries = content_paths_list(SHELF_BRIEFS, &count);
    for (uint32_t i = 0; i < count; i++)
        nearest_try(word, strrchr(entries[i].path, '/') + 1, &best, &distance);
    TEXT_TEMPLATE(&text,
                  tr(language, "there is no brief named `{0}`; ", "`{0}` 설계 과제가 없습니다; "),
                  word);
    TEXT_TEMPLATE(
        &text,
        best ? tr(language, "did you mean {0}?", "비슷한 이름: {0}")
             : tr(language, "run `outage brief` for a list", "목록은 outage brief로 확인하세요"),
        best);
    language_clean(&text, 0);
    fprintf(stderr, "outage: %s\n", line);
    content_paths_free(entries, count);
    return STATUS_WRONG;
}

int brief_command(int argc, char **argv, const struct launcher *launcher)
{
    const enum language language = launcher->options.language;
    char line[BRIEF_LINE_BYTES] = "";
    struct text why = TEXT(line);
    struct brief_arguments brief_arguments = {.options = {.language = language},
                                              .screen = launcher_get_options(launcher)};
    int first =
        batch_options("brief", argc, argv,
                      &(struct option_taker){language, apply_brief_option, &brief_arguments});
    if (!first)
        return STATUS_WRONG;
    if (first + 2 > argc && !brief_arguments.changes &&
        (brief_arguments.json || brief_arguments.replay))
        return batch_usage("", "brief", language);
    if (first == argc) {
        listing_print_shelf(&brief_mode, LIST_UNIQUE_NAMES, language);
        return batch_flush(STATUS_HELD, language);
    }
    char *folder = brief_find(argv[first]);
    if (!folder)
        return report_brief_not_found(argv[first], language);
    struct brief *brief = brief_open(folder, language, &why);
    int status = STATUS_WRONG;
    if (!brief) {
        fprintf(stderr, "%s\n", PRINTABLE(line));
    } else if (brief->levels) {
        status = run_levels(brief, &brief_arguments, first + 1 < argc, launcher);
    } else if (brief_arguments.changes || brief_arguments.has_level) {
        report_level_usage(tr(language, "{0} has no levels, so give its design as a world file",
                              "{0} 과제에는 레벨이 없으므로 설계를 시나리오 파일로 지정하세요"),
                           brief->id);
    } else if (first + 1 < argc) {
        batch_guard();
        status = verify_design_file(brief, argv[first + 1], &brief_arguments);
    } else if (brief_arguments.screen.plain) {
        print_brief(brief, argv[first], language);
        status = batch_flush(STATUS_HELD, language);
    } else {
        brief_arguments.screen.file = folder;
        status = launcher->run(&brief_arguments.screen);
    }
    brief_close(brief);
    free(folder);
    return status;
}
