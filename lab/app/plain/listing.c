/* Prints content as rows. See listing.h. */
#include "lab/app/plain/listing.h"

#include <stdio.h>

#include "lab/base/words/printable.h"
#include "lab/cli/manual.h"
#include "lab/tui/canvas/canvas.h"

#define KIND_CELLS      10
#define NAME_CELLS      21 /* Fits 05-all-disconnected plus two spaces. */
#define WIDE_NAME_CELLS 29 /* Fits non-repeatable-read.explore plus two spaces. */

static void print_padded_column(const char *text, int cells)
{
    int padding = cells - canvas_width(text);
    printf("%s%*s", text, padding > 1 ? padding : 2, "");
}

void listing_print_row(const char *kind, const char *name, const char *title)
{
    print_padded_column(kind, KIND_CELLS);
    print_padded_column(PRINTABLE(name), NAME_CELLS);
    puts(PRINTABLE(title));
}

void listing_print_item(const struct mode *mode, const struct content *item, enum list_style style,
                        enum language language)
{
    char title[1024] = "", why[1024] = "", name[CONTENT_PATH_BYTES] = "";
    mode->append_item_title(&TEXT(title), item->path, language, &TEXT(why));
    if (!title[0] && why[0]) {
        fprintf(stderr, "%s\n", PRINTABLE(why));
        return;
    }

    content_short_name(item->path, &TEXT(name));
    if (style == LIST_UNIQUE_NAMES) {
        bool is_subcommand = !item->number && manual_find(name);
        content_paths_append_unique_name(&TEXT_CLEARED(name), mode->shelf, item->path,
                                         is_subcommand);
        print_padded_column(mode->kind.in[language], KIND_CELLS);
    }

    bool is_wide = style == LIST_UNIQUE_NAMES && mode->shelf == SHELF_EXPERIMENTS;
    print_padded_column(make_printable(name), is_wide ? WIDE_NAME_CELLS : NAME_CELLS);
    printf("%s%s\n", make_printable(title),
           item->own ? tr(language, "  yours", "  직접 만듦") : "");
}

void listing_print_shelf(const struct mode *mode, enum list_style style, enum language language)
{
    uint32_t count;
    struct content *entries = content_paths_list(mode->shelf, &count);
    if (shelf_has_files(mode->shelf) || mode->shelf == SHELF_LESSONS)
        content_paths_order(mode->shelf, entries, count, NULL);

    for (uint32_t i = 0; i < count; i++)
        listing_print_item(mode, &entries[i], style, language);
    content_paths_free(entries, count);
}
