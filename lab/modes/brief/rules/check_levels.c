/* Implements the part of `outage check` that runs the designs of a brief with levels. */
#include "lab/modes/brief/rules/internal.h"

#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/course/lesson/check.h"
#include "lab/session/language/script.h"

#define LEVEL_PROBLEM_BYTES 4096

struct level_checker {
    const struct brief *brief;
    struct check *check;
    struct brief_options options;
    struct brief_result result;
    bool is_ticking; /* The design consists of the free rows from the top of the list. */
};

static void level_checker_report(const struct level_checker *checker, uint32_t line, const char *en,
                                 const char *ko, const char *detail)
{
    char problem[LEVEL_PROBLEM_BYTES] = "", names[CHANGE_LIST_BYTES] = "";
    const struct message_writer writer = {&TEXT(problem), checker->check->language,
                                          checker->brief->text[LANGUAGE_EN].path};
    levels_append_names(&TEXT(names), checker->brief, checker->options.changes);
    if (!names[0])
        text_add(&TEXT(names), "world.lab");

    brief_write_location(&writer, line);
    WRITE_MESSAGE(&writer, en, ko, names, GROUPED(checker->options.seed), detail);
    checker->check->failed++;
    checker->check->report(checker->check->user, problem);
}

/* Returns the first requirement that is known to fail, or -1. */
static int level_checker_find_failure(const struct level_checker *checker)
{
    for (uint32_t i = 0; i < checker->brief->requirement_count; i++)
        if (checker->result.requirements[i].done && !checker->result.requirements[i].passed)
            return (int)i;
    return -1;
}

/* A design that has to fail needs no further runs once it has. */
static bool level_checker_run(struct level_checker *checker, bool is_solution, struct text *error)
{
    if (is_solution)
        return brief_evaluate(checker->brief, NULL, &checker->options, &checker->result, error);

    struct brief_trying *evaluation =
        brief_evaluation_open(checker->brief, NULL, &checker->options, &checker->result, error);
    enum brief_step step = evaluation ? BRIEF_MORE : BRIEF_REJECTED;
    while (step == BRIEF_MORE && checker->result.within_budget && checker->result.within_limit &&
           level_checker_find_failure(checker) < 0)
        step = brief_evaluation_step(evaluation, 0, error);
    brief_evaluation_close(evaluation);
    return step != BRIEF_REJECTED;
}

static bool level_checker_verify(struct level_checker *checker, const struct level_design *design)
{
    const enum language language = checker->check->language;
    char detail[LEVEL_PROBLEM_BYTES / 2] = "";
    struct text text = TEXT(detail);
    checker->options.changes = design->changes;
    if (!level_checker_run(checker, design->is_solution, &text)) {
        level_checker_report(checker, design->line, "the design `{0}` cannot run: {2}",
                             "`{0}` 설계를 실행할 수 없습니다: {2}", detail);
        return false;
    }
    if (checker->result.passed == design->is_solution)
        return true;

    if (checker->is_ticking) {
        level_checker_report(checker, design->line,
                             "ticking the free rows from the top gives `{0}`, which passes; put a "
                             "change that does not help higher in `offer`",
                             "무료 항목을 위에서부터 고른 `{0}` 설계가 통과합니다. 도움이 되지 "
                             "않는 변경을 offer 앞쪽에 두세요",
                             NULL);
        return false;
    }
    if (!design->is_solution) {
        level_checker_report(checker, design->line,
                             "the design `{0}` must fail, but passes with seed {1}",
                             "실패해야 하는 `{0}` 설계가 seed {1}에서 통과합니다", NULL);
        return false;
    }

    const int failure = level_checker_find_failure(checker);
    if (failure < 0) {
        brief_budget_add(&text, checker->brief, checker->result.budget, language);
    } else {
        text_printf(&text, "%s: ", checker->brief->requirements[failure].description[language]);
        brief_finding_add(&text, checker->brief, &checker->result, (uint32_t)failure, language);
    }
    level_checker_report(checker, design->line,
                         "the design `{0}` must pass, but fails with seed {1}: {2}",
                         "통과해야 하는 `{0}` 설계가 seed {1}에서 실패합니다: {2}", detail);
    return false;
}

static void level_checker_try_seeds(struct level_checker *checker,
                                    const struct level_design *design, unsigned seeds)
{
    for (checker->options.seed = 1; checker->options.seed <= seeds; checker->options.seed++)
        if (!level_checker_verify(checker, design))
            return;
}

/* A learner who ticks the free rows from the top, without reading them, must not pass. */
static void level_checker_try_free_rows(struct level_checker *checker, uint64_t start)
{
    const uint32_t number = checker->options.level;
    const struct level *level = levels_get(checker->brief, number);
    struct level_design design = {.changes = start, .line = level->line};

    for (uint32_t i = 0; i < level->offer_count; i++) {
        const uint64_t next = levels_toggle(checker->brief, design.changes, level->offers[i]);
        if ((design.changes & levels_bit(level->offers[i])) ||
            !levels_is_within_limit(checker->brief, number, next) ||
            levels_compute_cost(checker->brief, next) >
                levels_compute_cost(checker->brief, design.changes))
            continue;
        design.changes = next;
        checker->is_ticking = true;
        level_checker_try_seeds(checker, &design, 1);
        checker->is_ticking = false;
    }
}

static bool level_checker_has_all_lines(const char *script, const char *other)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = other}; script_next(&cursor, &line);)
        if (!script_has_line(script, &line.command))
            return false;
    return true;
}

/* Every command that takes a brief's world reads world.lab, so it must not fall behind. */
static void level_checker_compare_start(const struct level_checker *checker)
{
    const struct brief *brief = checker->brief;
    char *world = brief_read_reference_design(brief, "world.lab");
    if (!world || !level_checker_has_all_lines(world, brief->world) ||
        !level_checker_has_all_lines(brief->world, world))
        level_checker_report(
            checker, 1, "world.lab must have the lines of world.template without any change",
            "world.lab은 변경을 적용하지 않은 world.template과 같아야 합니다", NULL);
    free(world);
}

void levels_check(const struct brief *brief, unsigned seeds, struct check *check)
{
    struct level_checker *checker = xcalloc(1, sizeof *checker);
    checker->brief = brief;
    checker->check = check;
    checker->options.language = check->language;
    level_checker_compare_start(checker);

    for (uint32_t number = 1; seeds && number <= brief->levels->count; number++) {
        const struct level *level = levels_get(brief, number);
        const struct level_design start = {.changes = levels_get_reference(brief, number - 1),
                                           .line = level->line};
        checker->options.level = number;
        level_checker_try_seeds(checker, &start, seeds);
        level_checker_try_free_rows(checker, start.changes);
        for (uint32_t i = 0; i < level->design_count; i++)
            level_checker_try_seeds(checker, &level->designs[i], seeds);
    }
    free(checker);
}
