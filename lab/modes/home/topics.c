/* Draws the topics of the home screen, and the selected topic's steps beside them. */
#include "lab/modes/home/topics.h"

#include "lab/app/view/page.h"
#include "lab/modes/home/takeaways.h"

enum { TOPIC_NAME_COLUMNS = 27, STEP_HEADING_COLUMNS = 9, MAX_QUESTION_ROWS = 3 };

_Static_assert(PATH_TOPIC_STEPS <= TOPICS_MAX_ROWS, "a list holds the steps of any topic");

struct topics_row {
    const char *heading, *mark, *title, *detail; /* The heading and the detail may be NULL. */
    const char *section;                         /* A line above the row, or NULL. */
    char note[32];
    int text_rows, rows; /* The second includes the section's line and the gap below the text. */
};

struct topics_layout {
    struct topics_list list;
    struct topics_row rows[TOPICS_MAX_ROWS];
    struct rect area;
    int first_item;
    bool has_focus;
};

struct topics_list topics_list_rows(const struct model *model)
{
    const struct home *home = home_of(model);
    const struct path *path = path_list_topics(model);
    const struct path_topic *selected = path_find_topic(model, home->cursor, NULL);
    struct topics_list list = {0};
    if (home->half_done)
        list.cursors[list.count++] = HOME_MEETING;
    for (int i = 0; i < path->topic_count; i++)
        list.cursors[list.count++] = &path->topics[i] == selected
                                         ? home->cursor
                                         : path_choose_topic_step(model, &path->topics[i]);
    if (home_get_loaded_experiments(model)->count)
        list.cursors[list.count++] = HOME_ALL_QUESTIONS;
    for (int i = 0; i < list.count; i++)
        if (list.cursors[i] == home->cursor)
            list.selected = i;
    return list;
}

struct topics_list topics_list_steps(const struct model *model)
{
    struct topics_list list = {0};
    const struct path_topic *topic = path_find_topic(model, home_of(model)->cursor, &list.selected);
    for (; topic && list.count < topic->step_count; list.count++)
        list.cursors[list.count] = topic->steps[list.count];
    return list;
}

/* --- A list that scrolls ---------------------------------------------------------------------- */

static void draw_topics_row(struct canvas *canvas, const struct topics_layout *layout, int index,
                            int top)
{
    const struct topics_row *row = &layout->rows[index];
    if (row->section)
        ui_text(canvas, top++, layout->area.column + 1, 0, STYLE_MUTED, row->section);

    const struct rect area = {top, layout->area.column, row->text_rows, layout->area.columns};
    int column = area.column + 1, end = area.column + area.columns;
    enum style style = index == layout->list.selected ? STYLE_STRONG : STYLE_TEXT;
    if (index == layout->list.selected && layout->has_focus) {
        ui_selection(canvas, area);
        style = STYLE_YOU | STYLE_BOLD;
    }
    if (row->heading) {
        ui_text(canvas, top, column, end, STYLE_MUTED, row->heading);
        column += STEP_HEADING_COLUMNS;
    }
    ui_text(canvas, top, column, end, STYLE_TEXT, row->mark);
    column += 2;
    int title_end = ui_text_ellipsis(canvas, top, column, end, style, row->title);
    ui_right(canvas, top, end - 1, STYLE_MUTED, UI_FIT(end - title_end - 2, row->note));
    ui_paragraph(canvas, (struct rect){top + 1, column, area.rows - 1, end - column}, 0,
                 STYLE_MUTED, row->detail);
    canvas_spot(
        canvas, top, area.column, row->rows - (row->section != NULL), area.columns,
        (struct spot){SPOT_ITEM, layout->first_item + (int32_t)layout->list.cursors[index]});
}

/* Returns the index after the last row that fits if the list starts at `first`. */
static int find_topics_end(const struct topics_layout *layout, int first)
{
    int end = first + 1, rows = layout->rows[first].rows;
    while (end < layout->list.count && rows + layout->rows[end].rows <= layout->area.rows)
        rows += layout->rows[end++].rows;
    return end;
}

static void draw_topics_page_buttons(struct canvas *canvas, const struct topics_layout *layout,
                                     int first, int end, enum language language)
{
    const struct topics_list *list = &layout->list;
    const int targets[] = {ui_max(0, 2 * first - end), end};
    int top = layout->area.row + layout->area.rows, column = layout->area.column;
    char more[40];
    text_printf(&TEXT(more), tr(language, "↓ %d more", "↓ %d개 더"), list->count - end);
    const struct ui_button buttons[] = {
        {"PgUp", "↑", .disabled = !first, .padded = true, .columns = 9},
        {"PgDn", end < list->count ? more : "↓", .disabled = end == list->count, .padded = true,
         .columns = layout->area.columns - 10}};
    for (int i = 0; i < 2; column += buttons[i++].columns + 1) {
        ui_button(canvas, top + 1, column, &buttons[i]);
        /* Only the layout knows how many rows a page has. */
        if (!buttons[i].disabled)
            canvas_spot(
                canvas, top, column, TAP_ROWS, buttons[i].columns,
                (struct spot){SPOT_ITEM, TOPICS_PAGE_ITEM + (int32_t)list->cursors[targets[i]]});
    }
}

/* A phone's page starts at the selected row. Other screens keep the row after it in view. */
static void draw_topics_layout(struct canvas *canvas, struct topics_layout *layout,
                               enum language language)
{
    const struct topics_list *list = &layout->list;
    bool has_pages = canvas->phone && find_topics_end(layout, 0) < list->count;
    int first = 0, wanted_end = has_pages ? list->count : ui_min(list->count, list->selected + 2);
    layout->area.rows -= TAP_ROWS * has_pages;
    while (first < list->selected && find_topics_end(layout, first) < wanted_end)
        first++;
    int end = find_topics_end(layout, first);
    for (int i = first, top = layout->area.row; i < end; top += layout->rows[i++].rows)
        draw_topics_row(canvas, layout, i, top);
    if (has_pages)
        draw_topics_page_buttons(canvas, layout, first, end, language);
    else
        ui_scrollbar(canvas, layout->area.row, layout->area.column + layout->area.columns,
                     layout->area.rows, first, end - first, list->count);
}

/* --- Steps ------------------------------------------------------------------------------------ */

static const char *choose_step_mark(const struct path_step_info *step, bool is_selected)
{
    if (step->is_due)
        return UI_WARN_BOLD("!");
    if (step->is_started)
        return UI_SPAN("D", "●");
    if (step->is_done)
        return UI_GOOD("✓");
    return is_selected ? UI_YOU("▶") : UI_LINE("○");
}

static struct topics_row make_step_row(const struct model *model, uint32_t cursor)
{
    const struct path_step_info step = path_describe_step(model, cursor, model->language);
    struct topics_row row = {step.heading,
                             choose_step_mark(&step, cursor == home_of(model)->cursor), step.title,
                             .text_rows = 1, .rows = 1};
    if (step.is_due)
        text_add(&TEXT(row.note),
                 tr(model->language, UI_WARN("review due"), UI_WARN("복습할 차례")));
    else if (step.minutes)
        text_printf(&TEXT(row.note), tr(model->language, "%u min", "%u분"), step.minutes);
    return row;
}

static int count_spare_rows(const struct topics_layout *layout)
{
    int spare = layout->area.rows;
    for (int i = 0; i < layout->list.count; i++)
        spare -= layout->rows[i].rows;
    return spare;
}

/* A blank row precedes "Go deeper" if there is room, and then each further kind of step. */
static void space_step_rows(struct topics_layout *layout, int required_count)
{
    if (!required_count || required_count == layout->list.count || count_spare_rows(layout) < 1)
        return;
    layout->rows[required_count - 1].rows++;

    int gaps = 0;
    for (int i = required_count + 1; i < layout->list.count; i++)
        gaps += layout->rows[i].heading[0] != 0;
    if (gaps > count_spare_rows(layout))
        return;
    for (int i = required_count + 1; i < layout->list.count; i++)
        layout->rows[i - 1].rows += layout->rows[i].heading[0] != 0;
}

static void draw_topic_steps(const struct model *model, struct canvas *canvas, struct rect area)
{
    const int required_count = path_find_topic(model, home_of(model)->cursor, NULL)->required_count;
    struct topics_layout layout = {topics_list_steps(model), .area = area,
                                   .first_item = TOPICS_STEP_ITEM,
                                   .has_focus = home_is_in_topic(model)};
    const struct topics_list *list = &layout.list;
    for (int i = 0; i < list->count; i++) {
        struct topics_row *row = &layout.rows[i];
        *row = make_step_row(model, list->cursors[i]);
        if (canvas->phone) {
            row->detail = row->heading;
            row->heading = NULL;
            row->text_rows = 2;
            row->rows = TAP_ROWS;
        } else if (i && path_get_kind(list->cursors[i]) == path_get_kind(list->cursors[i - 1])) {
            row->heading = "";
        }
        if (i == required_count) {
            row->section = tr(model->language, UI_STRONG("Go deeper") " (optional)",
                              UI_STRONG("더 알아보기") " (선택)");
            row->rows++;
        }
    }

    if (takeaways_are_selected(model))
        layout.list.selected = -1;
    if (!canvas->phone)
        space_step_rows(&layout, required_count);
    draw_topics_layout(canvas, &layout, model->language);
}

void topics_draw_phone_steps(const struct model *model, struct canvas *canvas)
{
    uint32_t cursor = home_of(model)->cursor;
    const struct path_topic *topic = path_find_topic(model, cursor, NULL);
    const struct path_link link = path_make_link(model, cursor, cursor);
    struct rect body =
        page_header(canvas, &(struct page_header){.title = topic->name.in[model->language]});
    int end = body.row + body.rows - TAP_ROWS;
    const char *label = UI_FIT(body.columns - 4, link.label[model->language],
                               link.short_label->in[model->language]);
    if (path_describe_step(model, cursor, model->language).is_due)
        label = tr(model->language, "Review", "복습하기");
    body.row +=
        1 + ui_paragraph(canvas, body, 0, STYLE_STRONG, topic->question.in[model->language]);
    body.rows = end - body.row;
    draw_topic_steps(model, canvas, body);
    ui_button(canvas, end + 1, body.column,
              &(struct ui_button){"Enter", label, .primary = true, .padded = true,
                                  .columns = body.columns});
}

/* --- Topics ----------------------------------------------------------------------------------- */

static struct topics_row make_topic_row(const struct model *model, uint32_t cursor)
{
    const struct path_topic *topic = path_find_topic(model, cursor, NULL);
    enum language language = model->language;
    if (cursor == HOME_MEETING)
        return (struct topics_row){.mark = UI_YOU("●"),
                                   .title = tr(language, "Unfinished meeting", "끝나지 않은 모임")};
    if (!topic)
        return (struct topics_row){.mark = UI_LINE("?"),
                                   .title = tr(language, "All questions", "모든 질문")};
    struct topics_row row = {.title = topic->name.in[language],
                             .detail = topic->question.in[language]};
    int done = path_count_done(model, topic);
    struct path_step_info whole = {.is_done = done == topic->required_count};
    for (int i = 0; i < topic->step_count; i++) {
        struct path_step_info step = path_describe_step(model, topic->steps[i], language);
        whole.is_due |= step.is_due;
        whole.is_started |= !whole.is_done && (step.is_started || step.is_done);
    }
    row.mark = choose_step_mark(&whole, false);
    if (whole.is_started && topic->takeaways == PATH_END)
        text_printf(&TEXT(row.note), "%d/%d", done, topic->required_count);
    return row;
}

/* The groups of lessons get a heading if there is room, and then the topics get blank rows. */
static void space_topic_rows(struct topics_layout *layout, const struct model *model)
{
    int groups = layout->list.count;
    while (groups && !layout->rows[groups - 1].detail)
        groups--;
    if (!groups || groups == layout->list.count || count_spare_rows(layout) < 2 ||
        !path_find_topic(model, layout->list.cursors[groups], NULL))
        return;

    layout->rows[groups].section = tr(model->language, "More lessons", "그 밖의 강의");
    layout->rows[groups].rows++;
    for (int i = count_spare_rows(layout) < groups ? groups - 1 : 0; i < groups; i++)
        layout->rows[i].rows++;
}

static void draw_topic_rows(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct topics_layout layout = {topics_list_rows(model), .area = area,
                                   .first_item = TOPICS_TOPIC_ITEM,
                                   .has_focus = !home_is_in_topic(model)};
    for (int i = 0; i < layout.list.count; i++) {
        struct topics_row *row = &layout.rows[i];
        *row = make_topic_row(model, layout.list.cursors[i]);
        row->text_rows = row->rows = 1;
        if (!canvas->phone)
            continue;
        if (row->detail)
            row->text_rows +=
                ui_min(MAX_QUESTION_ROWS, ui_paragraph_rows(area.columns - 3, row->detail));
        row->rows = ui_max(TAP_ROWS, row->text_rows + 1);
    }

    if (!canvas->phone)
        space_topic_rows(&layout, model);
    draw_topics_layout(canvas, &layout, model->language);
}

void topics_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    if (canvas->phone) {
        /* The takeaways may leave a short phone no room for a topic and the page buttons. */
        if (!takeaways_are_selected(model) || area.rows >= 2 * TAP_ROWS)
            draw_topic_rows(model, canvas, area);
        return;
    }
    int columns = ui_max(TOPIC_NAME_COLUMNS, area.columns / 3);
    int margin = topics_list_rows(model).count < area.rows;
    draw_topic_rows(model, canvas,
                    (struct rect){area.row + margin, area.column, area.rows - margin, columns});

    const struct path_topic *topic = path_find_topic(model, home_of(model)->cursor, NULL);
    if (!topic)
        return;
    area.column += columns + 1;
    area.columns -= columns + 1;
    const char *title = tr(model->language, "In this topic", "이 주제의 학습 순서");
    if (canvas->large && topic->question.in[model->language])
        title = UI_FIT(area.columns - 6, topic->question.in[model->language], title);
    area = ui_frame(canvas, area, canvas->large, &(struct ui_frame){.title = title});
    area.row += canvas->large;
    area.rows -= canvas->large;
    draw_topic_steps(model, canvas, area);
}
