/* Lists the tests of an attempt. The tests of earlier levels share one entry unless they fail. */
#include "lab/modes/brief/state.h"

#define TESTS_MENU_ROWS 9 /* A digit selects each row of the menu. */

/* A full list still has the selected test, which takes the last row. */
static void tests_add_entry(struct test_list *list, struct test_entry entry, bool is_selected)
{
    if (list->count == CHOICE_ROWS_MAX && !is_selected)
        return;

    list->count = ui_min(list->count + 1, CHOICE_ROWS_MAX);
    list->entries[list->count - 1] = entry;
    if (is_selected)
        list->selected = list->count - 1;
}

struct test_list tests_collect(const struct design *design)
{
    const struct attempt *attempt = &design->attempt;
    struct test_list list = {0};
    struct test_entry shared = {.is_done = true};
    bool is_shared_selected = false;

    for (uint32_t i = 0; i < attempt->report->test_count; i++) {
        const struct brief_test *test = &attempt->report->tests[i];
        const bool has_failed = test->done && !test->passed;
        if (test->level == attempt->result.level || (has_failed && attempt->is_decided)) {
            tests_add_entry(&list, (struct test_entry){i, false, test->done, test->passed},
                            i == attempt->test);
            continue;
        }

        if (!shared.is_shared || i == attempt->earlier_test)
            shared.test = i;
        shared.is_shared = true;
        shared.is_done &= test->done;
        is_shared_selected |= i == attempt->test;
    }

    shared.has_passed = shared.is_done;
    if (shared.is_shared)
        tests_add_entry(&list, shared, is_shared_selected);
    return list;
}

static bool tests_has_earlier_failure(const struct attempt *attempt)
{
    for (uint32_t i = 0; attempt->is_decided && i < attempt->report->test_count; i++) {
        const struct brief_test *test = &attempt->report->tests[i];
        if (test->level < attempt->result.level && test->done && !test->passed)
            return true;
    }
    return false;
}

void tests_append_title(struct text *to, const struct model *model, const struct test_entry *entry)
{
    const struct attempt *attempt = &design_of(model)->attempt;
    const struct brief_test *test = &attempt->report->tests[entry->test];
    const uint32_t level = attempt->result.level;
    const enum language language = model->language;

    if (!entry->is_shared && test->level == level)
        text_add(to, test->title[language]);
    else if (!entry->is_shared)
        text_printf(to, tr(language, "Level %u: %s", "레벨 %u: %s"), test->level,
                    test->title[language]);
    else if (tests_has_earlier_failure(attempt))
        text_add(to, tr(language, "Other earlier tests", "그 밖의 이전 테스트"));
    else if (level == 2)
        text_add(to, tr(language, "Level 1", "레벨 1"));
    else
        text_printf(to, tr(language, "Levels 1 to %u", "레벨 1~%u"), level - 1);
}

static const char *tests_get_mark(const struct attempt *attempt, const struct test_entry *entry)
{
    if (!attempt->is_revealed || !entry->is_done)
        return UI_MUTED("○");
    return entry->has_passed ? UI_GOOD("✓") : UI_BAD_BOLD("×");
}

/* --- Choosing a test -------------------------------------------------------------------------- */

static void tests_describe_row(const struct model *model, int index, struct choice_row *row)
{
    const struct design *design = design_of(model);
    const struct test_entry entry = tests_collect(design).entries[index];
    text_add(&TEXT(row->mark), tests_get_mark(&design->attempt, &entry));
    tests_append_title(&TEXT(row->label), model, &entry);
}

static void tests_select_row(struct model *model, int index)
{
    attempt_select_test(model, tests_collect(design_of(model)).entries[index].test);
}

struct choice_list tests_make_choices(const struct model *model)
{
    const struct test_list list = tests_collect(design_of(model));
    return (struct choice_list){
        .count = list.count > 1 ? list.count : 0, /* A single test needs no keys. */
        .selected = list.selected,
        .describe = tests_describe_row,
        .select = tests_select_row,
        .hides_digits = true,
        .heading = tr(model->language, "Tests", "테스트"),
        .select_label = tr(model->language, "watch another test", "다른 테스트 보기")};
}

unsigned tests_list_menu(const struct model *model, struct action rows[MENU_ROWS_MAX])
{
    static const char *const digits[TESTS_MENU_ROWS] = {"1", "2", "3", "4", "5",
                                                        "6", "7", "8", "9"};
    static const struct state_type type = {sizeof(char[TESTS_MENU_ROWS][2 * BRIEF_LABEL_BYTES])};
    char (*labels)[2 * BRIEF_LABEL_BYTES] = model_state(model, &type);
    const struct design *design = design_of(model);
    const struct test_list list = tests_collect(design);
    const int count = ui_min(list.count, TESTS_MENU_ROWS);

    for (int i = 0; i < count; i++) {
        struct text label = TEXT_CLEARED(labels[i]);
        text_printf(&label, "%s ", tests_get_mark(&design->attempt, &list.entries[i]));
        tests_append_title(&label, model, &list.entries[i]);
        rows[i] = (struct action){digits[i], .words = {labels[i], labels[i]}};
    }
    return (unsigned)count;
}
