/* Checks that every name in an entry leads somewhere. See check.h. */
#include "lab/course/faq/check.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/paths/drill_paths.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/faq/faq.h"
#include "lab/course/lesson/annotations.h"
#include "lab/tui/canvas/canvas.h"

#define FAQ_QUESTION_COLUMNS 72
#define FAQ_REPORT_BYTES     (CONTENT_PATH_BYTES + 512)

struct faq_checker {
    enum language language;
    experiment_report *report;
    void *user;
    struct lesson *lesson;         /* It is NULL for an experiment's file. */
    struct experiment *experiment; /* It is NULL for a lesson's file. */
    const struct faq_entry *entry;
    const struct tradeoffs *table; /* The entry's table, or NULL. */
    uint32_t error_count;
};

static void faq_report(struct faq_checker *checker, const struct error_code *id, const char *first,
                       const char *second)
{
    char line[FAQ_REPORT_BYTES] = "";
    struct error error;
    error_set(&error, id, 0, first, second);
    error.line = checker->entry->line;
    error.column = 1;

    language_error(&TEXT(line), checker->entry->path, NULL, &error, checker->language);
    checker->report(checker->user, line);
    checker->error_count++;
}

static void faq_check_act_and_option(struct faq_checker *checker)
{
    const struct lesson_text *text = &checker->lesson->text[LANGUAGE_EN];
    const char *act = checker->entry->act, *option = checker->entry->option;
    if (option[0] && lesson_find_option_by_name(text, option, strlen(option)) < 0)
        faq_report(checker, ERROR_FAQ_OPTION, option, NULL);

    char names[LESSON_PARTS * sizeof(struct lesson_part)] = "";
    struct text list = TEXT(names);
    for (uint32_t i = 0; i < text->part_count[STEP_PREDICT]; i++) {
        const char *name = text->parts[STEP_PREDICT][i].name;
        if (!act[0] || strcmp(act, name) == 0)
            return;
        text_printf(&list, "%s\"%s\"", i ? ", " : "", name);
    }
    faq_report(checker, ERROR_FAQ_ACT, act, names);
}

static void faq_check_drill(struct faq_checker *checker)
{
    char *path = content_paths_find_drill(checker->entry->drill);
    if (!path)
        faq_report(checker, ERROR_FAQ_DRILL, checker->entry->drill, NULL);
    free(path);
}

static bool faq_is_computed_cell(const struct tradeoffs *table, const char *name)
{
    struct tradeoffs_cell cell;
    enum tradeoffs_fact fact;
    if (!table || !tradeoffs_parse_cell(table, name, &cell, &fact))
        return false;
    return table->is_quoted[cell.option][cell.column] ||
           (cell.option < table->option_count && cell.column < table->column_count);
}

/* Braces in code, as in the hash tag `{user:1}`, are no placeholder. */
static void faq_check_placeholders(struct faq_checker *checker, const char *text)
{
    for (bool is_code = false; *text; text++) {
        is_code ^= *text == '`';
        if (*text != '{' || is_code)
            continue;

        char name[128] = "";
        text_add_bytes(&TEXT(name), text + 1, strcspn(text + 1, "}"));
        if (!faq_is_computed_cell(checker->table, name))
            faq_report(checker, ERROR_FAQ_PLACEHOLDER, name, NULL);
    }
}

static void faq_check_texts(struct faq_checker *checker)
{
    const struct faq_entry *entry = checker->entry;
    char limit[12] = "";
    text_add_u64(&TEXT(limit), FAQ_QUESTION_COLUMNS);

    for (enum language language = 0; language < LANGUAGES; language++) {
        if (canvas_width(entry->question.in[language]) > FAQ_QUESTION_COLUMNS)
            faq_report(checker, ERROR_FAQ_WIDTH, entry->id, limit);
        faq_check_placeholders(checker, entry->conclusion.in[language]);
        faq_check_placeholders(checker, entry->fix.in[language]);
    }
}

/* Unless the result is the checker's own experiment, the caller frees it. It may be NULL. */
static struct experiment *faq_open_table_owner(const struct faq_checker *checker)
{
    const char *name = checker->entry->table_experiment;
    if (!name[0])
        return NULL;
    if (checker->experiment && strcmp(checker->experiment->name, name) == 0)
        return checker->experiment;

    char ignored[FAQ_REPORT_BYTES];
    char *path = content_paths_find(SHELF_EXPERIMENTS, name);
    if (!path)
        return NULL;
    struct experiment *owner = experiment_open_listed(path, checker->language, &TEXT(ignored));
    free(path);
    return owner;
}

static void faq_check_entry(struct faq_checker *checker, const struct faq_entry *entry)
{
    checker->entry = entry;
    if (checker->lesson)
        faq_check_act_and_option(checker);
    else if (entry->tour[0] && !experiment_find_tour(checker->experiment, entry->tour))
        faq_report(checker, ERROR_EXPLORE_TOUR, entry->tour, NULL);
    if (entry->drill[0])
        faq_check_drill(checker);

    struct experiment *owner = faq_open_table_owner(checker);
    checker->table = NULL;
    for (int i = 0; owner && i < questions_count(owner); i++)
        if (strcmp(questions_get_name(owner, i), entry->table) == 0)
            checker->table = questions_get_table(owner, i);

    if (entry->table_experiment[0] && !checker->table) {
        char name[128];
        text_printf(&TEXT(name), "%s/%s", entry->table_experiment, entry->table);
        faq_report(checker, ERROR_FAQ_TABLE, name, NULL);
    } else {
        faq_check_texts(checker);
    }
    if (owner != checker->experiment)
        experiment_free(owner);
}

static void faq_check_file(struct faq_checker *checker)
{
    char line[FAQ_REPORT_BYTES] = "";
    struct faq faq = {0};
    if (checker->lesson)
        faq_read_lesson(&faq, checker->lesson, checker->language, &TEXT(line));
    else
        faq_read_experiment(&faq, checker->experiment, checker->language, &TEXT(line));
    if (line[0]) {
        checker->report(checker->user, line);
        checker->error_count++;
    }

    for (uint32_t i = 0; i < faq.count; i++)
        faq_check_entry(checker, &faq.entries[i]);
    faq_release(&faq);
}

uint32_t faq_check(const char *content, enum language language, experiment_report *report,
                   void *user)
{
    char ignored[FAQ_REPORT_BYTES];
    struct faq_checker checker = {.language = language, .report = report, .user = user};
    if (file_type_of(content) == FILE_TYPE_FOLDER)
        checker.lesson = lesson_open(content, language, &TEXT(ignored));
    else if (file_type_of(content) == FILE_TYPE_REGULAR)
        checker.experiment = experiment_open_listed(content, language, &TEXT(ignored));

    if (checker.lesson || checker.experiment)
        faq_check_file(&checker);
    lesson_close(checker.lesson);
    experiment_free(checker.experiment);
    return checker.error_count;
}
