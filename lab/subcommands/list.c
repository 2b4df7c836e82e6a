/* Implements `outage list`, which prints everything that can be opened by name. */
#include "lab/subcommands/subcommands.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/words/printable.h"
#include "lab/app/open/world_titles.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/course/lesson/lesson.h"
#include "lab/course/brief/brief.h"
#include "lab/course/experiment/experiment.h"
#include "lab/tui/canvas/canvas.h"
#include "lab/course/incident/drill/drill.h"
#include "lab/course/incident/incident.h"
#include "lab/base/paths/content_paths.h"

#define KIND_CELLS      10
#define NAME_CELLS      21 /* Fits 05-all-disconnected plus two spaces. */
#define WIDE_NAME_CELLS 29 /* Fits non-repeatable-read.explore plus two spaces. */

static const char *const kinds[SHELVES][LANGUAGES] = {
    [SHELF_EXPERIMENTS] = {[LANGUAGE_EN] = "explore", [LANGUAGE_KO] = "실험"},
    [SHELF_LESSONS] = {[LANGUAGE_EN] = "lesson", [LANGUAGE_KO] = "강의"},
    [SHELF_ON_CALL] = {[LANGUAGE_EN] = "incident", [LANGUAGE_KO] = "장애"},
    [SHELF_BRIEFS] = {[LANGUAGE_EN] = "brief", [LANGUAGE_KO] = "설계"},
    [SHELF_WORLDS] = {[LANGUAGE_EN] = "world", [LANGUAGE_KO] = "시나리오"}};

static void print_padded_column(const char *text, int cells)
{
    int padding = cells - canvas_width(text);
    printf("%s%*s", text, padding > 1 ? padding : 2, "");
}

/* Appends the title of the item at `path`. If it cannot be read, appends nothing and stores the
 * reason in `why`. */
static void append_content_title(struct text *to, enum shelf shelf, const char *path,
                                 enum language language, struct text *why)
{
    if (shelf == SHELF_LESSONS) {
        struct lesson *lesson = lesson_look(path, language, why);
        text_add(to, lesson ? lesson->text[language].title : "");
        lesson_close(lesson);
    } else if (shelf == SHELF_EXPERIMENTS) {
        struct experiment *experiment = experiment_open_listed(path, language, why);
        text_add(to, experiment ? experiment->title.in[language] : "");
        experiment_free(experiment);
    } else if (shelf == SHELF_BRIEFS) {
        struct brief *brief = brief_open(path, language, why);
        text_add(to, brief ? brief->text[language].title : "");
        brief_close(brief);
    } else if (shelf == SHELF_ON_CALL) {
        struct incident *incident = incident_open(path, language, why);
        text_add(to, incident ? incident->text[language].title : "");
        incident_close(incident);
    } else {
        char titles[LANGUAGES][WORLD_TITLE_BYTES];
        world_read_titles(titles, path);
        text_add(to, titles[language]);
    }
}

static void print_content_row(enum shelf shelf, const struct content *item, enum list_style style,
                              enum language language)
{
    char title[1024] = "", why[1024] = "", name[CONTENT_PATH_BYTES] = "";
    append_content_title(&TEXT(title), shelf, item->path, language, &TEXT(why));
    if (!title[0] && why[0]) {
        fprintf(stderr, "%s\n", PRINTABLE(why));
        return;
    }
    content_short_name(item->path, &TEXT(name));
    if (style == LIST_UNIQUE_NAMES) {
        bool is_subcommand = !item->number && manual_find(name);
        content_paths_append_unique_name(&TEXT_CLEARED(name), shelf, item->path, is_subcommand);
        print_padded_column(kinds[shelf][language], KIND_CELLS);
    }
    bool is_wide = style == LIST_UNIQUE_NAMES && shelf == SHELF_EXPERIMENTS;
    print_padded_column(make_printable(name), is_wide ? WIDE_NAME_CELLS : NAME_CELLS);
    printf("%s%s\n", make_printable(title),
           item->own ? tr(language, "  yours", "  직접 만듦") : "");
}

void list_shelf(enum shelf shelf, enum list_style style, enum language language)
{
    uint32_t count;
    struct content *entries = content_paths_list(shelf, &count);
    if (shelf_has_files(shelf) || shelf == SHELF_LESSONS)
        content_paths_order(shelf, entries, count, NULL);
    for (uint32_t i = 0; i < count; i++)
        print_content_row(shelf, &entries[i], style, language);
    content_paths_free(entries, count);
}

static void list_drills(enum language language)
{
    static struct drill_listing drills[DRILLS_MAX];
    uint32_t count = drill_list(drills, DRILLS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        char name[CONTENT_PATH_BYTES];
        text_printf(&TEXT(name), "%s.drill", drills[i].id);
        print_padded_column(drills[i].type->name.in[language], KIND_CELLS);
        print_padded_column(make_printable(name), NAME_CELLS);
        puts(make_printable(drills[i].title[language]));
    }
}

static void print_chapter_list(enum language language)
{
    static struct book book;
    uint32_t count;
    struct content *lessons = content_paths_list(SHELF_LESSONS, &count);
    content_paths_book(lessons, count, &book);
    puts(book.count ? book.title[language]
                    : tr(language, "These lessons have no list of chapters.",
                         "이 강의들에는 장 목록이 없습니다."));
    for (const struct chapter *chapter = book.chapters; chapter < book.chapters + book.count;
         chapter++) {
        printf(tr(language, "\nChapter %u: %s\n", "\n%u장 %s\n"), chapter->number,
               chapter->name[language]);
        for (uint32_t i = 0; i < chapter->count; i++)
            print_content_row(SHELF_LESSONS, &lessons[chapter->lessons[i]], LIST_UNIQUE_NAMES,
                              language);
    }
    content_paths_free(lessons, count);
}

int list_command(int argc, char **argv, enum language language)
{
    bool chapters = argc > 1 && strcmp(argv[1], "--chapters") == 0;
    if (argc > 1 + chapters)
        return batch_usage(argv[1 + chapters], "list", language);
    if (chapters) {
        print_chapter_list(language);
        return batch_flush(STATUS_HELD, language);
    }
    static const enum shelf order[SHELVES] = {SHELF_EXPERIMENTS, SHELF_LESSONS, SHELF_WORLDS,
                                              SHELF_ON_CALL, SHELF_BRIEFS};
    for (unsigned i = 0; i < SHELVES; i++)
        list_shelf(order[i], LIST_UNIQUE_NAMES, language);
    list_drills(language);
    return batch_flush(STATUS_HELD, language);
}
