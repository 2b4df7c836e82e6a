/* Implements `outage list`, which prints everything that can be opened by name. */
#include "lab/main/subcommands.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/plain/listing.h"
#include "lab/cli/batch.h"
#include "lab/main/modes.h"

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
            listing_print_item(&lesson_mode, &lessons[chapter->lessons[i]], LIST_UNIQUE_NAMES,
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
        listing_print_shelf(modes_find_owner(order[i]), LIST_UNIQUE_NAMES, language);
    for (const struct mode *const *mode = modes; *mode; mode++)
        if ((*mode)->list_items)
            (*mode)->list_items(language);
    return batch_flush(STATUS_HELD, language);
}
