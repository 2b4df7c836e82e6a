/* Implements the home screen's list of lessons in plain line mode. */
#include "lab/screens/home/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/open/home.h"
#include "lab/app/open/home_experiments.h"
#include "lab/app/plain/plain_say.h"
#include "lab/screens/home/labels.h"

static void print_lesson_list(const struct home *home, enum language language)
{
    struct home_row rows[HOME_ROWS];
    uint32_t count = home_rows(home, rows);
    if (home->by_chapter && home->book.title[language][0])
        puts(home->book.title[language]);
    for (uint32_t i = 0; i < count; i++) {
        bool starts_chapter = rows[i].chapter != (i ? rows[i - 1].chapter : 0);
        if (starts_chapter && rows[i].chapter) {
            const struct chapter *chapter = &home->book.chapters[rows[i].chapter - 1];
            printf(tr(language, "Chapter %u: %s\n", "%u장 %s\n"), chapter->number,
                   chapter->name[language]);
        } else if (starts_chapter) {
            puts(tr(language, "Other lessons", "그 밖의 강의"));
        }
        if (rows[i].lesson == HOME_NO_LESSON) {
            printf("  %s\n", tr(language, "No lesson yet", "아직 강의 없음"));
            continue;
        }
        const struct lesson *lesson = home->lessons[rows[i].lesson];
        printf("%s%u  %s\n", home->by_chapter ? "  " : "", lesson->number,
               lesson->text[language].title);
    }
}

static void print_experiments(const struct model *model)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    for (uint32_t i = 0; i < experiments->count; i++)
        printf(tr(model->language, "%s  Experiment: %s\n", "%s  실험: %s\n"),
               experiments->items[i]->name, experiments->items[i]->title.in[model->language]);
}

static bool find_experiment(const struct model *model, const char *name, uint32_t *index)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    for (*index = 0; *index < experiments->count; ++*index)
        if (strcmp(experiments->items[*index]->name, name) == 0)
            return true;
    return false;
}

static void print_home_menu(const struct model *model)
{
    const struct home *home = home_of(model);
    plain_say(model, WORD_PROGRAM);
    if (home->review)
        printf("r  %s %u %s\n", tr(model->language, "Review", "복습"),
               home->lessons[home->review - 1]->number,
               home->lessons[home->review - 1]->text[model->language].title);
    print_experiments(model);
    print_lesson_list(home, model->language);
    if (home_has_book(model))
        printf("b  %s\n", home->by_chapter
                              ? tr(model->language, "List by topic", "주제별 보기")
                              : tr(model->language, "List by book chapter", "책 목차로 보기"));
    printf("d  %s\n", model_say(model, WORD_BRIEFS));
    printf("s  %s\n", tr(model->language, "Sandbox", "샌드박스"));
}

static void switch_list(struct model *model)
{
    home_switch_view(model);
    print_home_menu(model);
}

/* Opens what the input line names, or else prints what the user can type. */
static void handle_input_line(struct model *model, const char *line)
{
    int64_t number = 0;
    uint32_t at;
    bool is_number = lesson_guess_number(line, &number);
    if (strcmp(line, "b") == 0 && home_has_book(model))
        switch_list(model);
    else if (strcmp(line, "s") == 0)
        screen_enter(model, "sandbox", 0);
    else if (strcmp(line, "d") == 0)
        screen_enter(model, "briefs", 0);
    else if (strcmp(line, "r") == 0 && home_of(model)->review)
        screen_enter(model, "review", home_of(model)->review - 1);
    else if (strcmp(line, "r") == 0)
        plain_say(model, WORD_PLAIN_NO_REVIEW);
    else if (find_experiment(model, line, &at))
        home_open_experiment(model, at);
    else if (is_number && number > 0 && number <= UINT32_MAX &&
             home_numbered(model, (uint32_t)number, &at))
        screen_enter(model, "lesson", at);
    else if (is_number)
        plain_say(model, WORD_NO_SUCH_LESSON);
    else
        plain_say(model, WORD_PLAIN_CHOOSE);
    /* The message says why it could not be opened. */
    if (model->screen == PLACE_HOME && model->message[0])
        printf("%s\n", model->message);
}

enum plain_way home_run_plain_mode(struct model *model)
{
    char line[LINE_BYTES];
    unsigned prompt_flags =
        PLAIN_AT_HOME | (home_get_experiments(model)->count ? PLAIN_LISTS_EXPERIMENTS : 0);
    print_home_menu(model);
    while (model->screen == PLACE_HOME) {
        enum plain_way outcome = plain_read(model, line, sizeof line, prompt_flags);
        if (outcome == PLAIN_OVER)
            return outcome;
        if (outcome == PLAIN_LINE)
            handle_input_line(model, line);
    }
    return PLAIN_LINE;
}
