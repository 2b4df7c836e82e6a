/* Draws and prints the takeaways of the selected topic. See takeaways.h. */
#include "lab/screens/home/takeaways.h"

#include <stdio.h>

#include "lab/app/view/page.h"
#include "lab/tui/ui/controls.h"

enum {
    TAKEAWAY_BYTES = 1024,
    TAKEAWAY_INDENT = 3,
    /* The other cards have these heights inside, so the list stays in place. */
    SMALL_CARD_ROWS = 7,
    LARGE_CARD_ROWS = 10
};

static const struct experiment_tour *get_selected_story(const struct model *model)
{
    return path_get_item(model, home_of(model)->cursor)->tour;
}

static const char *get_takeaway(const struct model *model, int index)
{
    return get_selected_story(model)->takeaways[index].text.in[model->language];
}

static void append_takeaways_title(struct text *to, const struct model *model)
{
    uint32_t cursor = home_of(model)->cursor;
    text_printf(to, "%s: %s", path_find_topic(model, cursor, NULL)->name.in[model->language],
                path_describe_step(model, cursor, model->language).title);
}

static void draw_takeaways_buttons(const struct model *model, struct canvas *canvas,
                                   struct rect line)
{
    const enum language language = model->language;
    const uint32_t cursor = home_of(model)->cursor;
    const struct path_topic *topic = path_find_topic(model, cursor, NULL);
    const struct path_link link = path_make_link(model, cursor, path_find_next(model, cursor));
    const bool is_padded = canvas->large || canvas->phone;
    const bool has_more = topic->step_count > topic->required_count;
    struct ui_button next = {"Enter", link.label[language], .primary = true, .padded = is_padded};
    struct ui_button deeper = {"->", tr(language, "Go deeper", "더 알아보기"), .padded = is_padded};

    int room = line.columns - has_more * (ui_button_width(canvas, &deeper) + 2);
    if (link.step == PATH_END)
        next.label = tr(language, "All questions", "모든 질문");
    else if (ui_button_width(canvas, &next) > room)
        next.label = link.short_label->in[language];
    if (canvas->phone)
        next.columns = room;

    int column = ui_button(canvas, line.row, line.column, &next);
    if (has_more)
        ui_button(canvas, line.row, column + 2, &deeper);
}

int takeaways_draw_card(const struct model *model, struct canvas *canvas, struct rect area)
{
    const int count = get_selected_story(model)->takeaway_count;
    const int padding = canvas->phone ? 1 : 2 + canvas->large;
    const int columns = area.columns - 2 - 2 * padding - TAKEAWAY_INDENT;
    const int is_padded = canvas->large || canvas->phone;
    const int min_rows = canvas->large ? LARGE_CARD_ROWS : SMALL_CARD_ROWS;
    int rows = canvas->large + 2 + is_padded;
    for (int i = 0; i < count; i++)
        rows += ui_paragraph_rows(columns, get_takeaway(model, i));
    const int gap = canvas->large || rows + count - 1 <= min_rows;
    area.rows = 2 + ui_max(min_rows, rows + gap * (count - 1));

    char title[TAKEAWAY_BYTES];
    struct text text = TEXT(title);
    text_add(&text, UI_GOOD("✓") " ");
    append_takeaways_title(&text, model);
    const char *fitting =
        UI_FIT(area.columns - 8, title,
               tr(model->language, UI_GOOD("✓") " What you learned", UI_GOOD("✓") " 배운 내용"));
    const struct rect inside =
        ui_frame(canvas, area, padding, &(struct ui_frame){.title = fitting, .border = STYLE_YOU});

    struct rect item = {inside.row + canvas->large, inside.column + TAKEAWAY_INDENT, rows, columns};
    for (int i = 0; i < count; i++) {
        ui_text(canvas, item.row, inside.column, 0, STYLE_MUTED, (char[]){(char)('1' + i), 0});
        item.row += gap + ui_paragraph(canvas, item, 0, STYLE_TEXT, get_takeaway(model, i));
    }
    draw_takeaways_buttons(
        model, canvas,
        (struct rect){inside.row + inside.rows - 1 - is_padded, inside.column, 1, inside.columns});
    return area.row + area.rows;
}

void takeaways_print(const struct model *model)
{
    char line[TAKEAWAY_BYTES];
    append_takeaways_title(&TEXT(line), model);
    printf("\n%s\n", line);
    for (int i = 0; i < get_selected_story(model)->takeaway_count; i++) {
        ui_unstyled(line, sizeof line, get_takeaway(model, i));
        printf("- %s\n", line);
    }
}
