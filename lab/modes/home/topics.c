/* Draws the topics of the home screen, and the selected topic's steps beside them. */
#include "lab/modes/home/topics.h"

#include <string.h>

#include "lab/app/view/page.h"
#include "lab/course/path/path_stages.h"
#include "lab/modes/home/card.h"
#include "lab/modes/home/other_rows.h"
#include "lab/modes/home/takeaways.h"

static const struct words more_lessons = {{"More lessons", "그 밖의 강의"}};

enum { TOPIC_NAME_COLUMNS = 27, STEP_HEADING_COLUMNS = 9, MAX_QUESTION_ROWS = 3 };

struct topics_row {
    const char *heading, *mark, *title, *detail; /* The heading and the detail may be NULL. */
    const char *section;                         /* A line above the row, or NULL. */
    char note[32], label[64]; /* The second holds a heading or a detail that is composed. */
    int text_rows, rows; /* The second includes the section's line and the gap below the text. */
};

struct topics_layout {
    struct topics_list list;
    struct topics_row rows[TOPICS_MAX_ROWS];
    struct rect area;
    int first_item;
    bool has_focus;
};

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

/* A row's texts may point into the row, so it is filled in place. */
static void fill_step_row(struct topics_row *row, const struct model *model, uint32_t cursor,
                          bool is_selected)
{
    const struct path_step_info step = path_describe_step(model, cursor, model->language);
    *row = (struct topics_row){step.heading, path_choose_step_mark(&step), step.title,
                               .text_rows = 1, .rows = 1};
    if (is_selected && !step.is_due && !step.is_done)
        row->mark = UI_YOU("▶");
    path_append_step_note(&TEXT(row->note), &step, model->language);

    if (path_get_kind(cursor) == PATH_BRIEF) {
        text_printf(&TEXT(row->label), tr(model->language, "Level %u", "레벨 %u"),
                    cursor % PATH_KIND_STEPS);
        row->heading = row->label;
    } else if (path_is_incident(model, cursor) ||
               topics_is_folded(model, path_find_topic(model, cursor, NULL))) {
        row->heading = NULL;
    }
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

/* Returns the line above the step that starts a part of the list, or NULL. */
static const char *find_step_section(const struct model *model, uint32_t cursor)
{
    int position = 0;
    const struct path_topic *topic = path_find_topic(model, cursor, &position);
    if (topics_is_folded(model, topic))
        return position ? NULL : topic->name.in[model->language];
    if (topic && position == topic->required_count)
        return tr(model->language, UI_STRONG("Go deeper") " (optional)",
                  UI_STRONG("더 알아보기") " (선택)");
    return NULL;
}

/* Blank rows go between all steps, or only before each section, if there is room for them. */
static void space_rows_evenly(struct topics_layout *layout, bool is_by_section)
{
    int gaps = 0;
    for (int i = 1; i < layout->list.count; i++)
        gaps += !is_by_section || layout->rows[i].section;
    if (gaps > count_spare_rows(layout))
        return;

    for (int i = 1; i < layout->list.count; i++)
        layout->rows[i - 1].rows += !is_by_section || layout->rows[i].section;
}

/* A phone has the heading below the title, and with it a note that the title leaves no room for. */
static void fit_step_row_to_phone(struct topics_row *row, const struct model *model,
                                  uint32_t cursor)
{
    row->detail = row->heading;
    row->heading = NULL;
    row->text_rows = 2;
    row->rows = TAP_ROWS;
    if (!path_describe_step(model, cursor, LANGUAGE_EN).used_hints)
        return;

    char detail[sizeof row->label] = "";
    text_printf(&TEXT(detail), "%s%s%s", row->detail ? row->detail : "", row->detail ? " · " : "",
                row->note);
    memcpy(row->label, detail, sizeof detail);
    row->detail = row->label;
    row->note[0] = 0;
}

static void draw_topic_steps(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct path_topic *topic = path_find_topic(model, home_card_get_step(model), NULL);
    struct topics_layout layout = {topics_list_steps(model), .area = area,
                                   .first_item = TOPICS_STEP_ITEM,
                                   .has_focus = home_is_in_topic(model)};
    const struct topics_list *list = &layout.list;
    if (takeaways_are_selected(model))
        layout.list.selected = -1;

    for (int i = 0; i < list->count; i++) {
        struct topics_row *row = &layout.rows[i];
        const uint32_t cursor = list->cursors[i];
        fill_step_row(row, model, cursor, i == list->selected);
        if (canvas->phone)
            fit_step_row_to_phone(row, model, cursor);
        else if (topic && row->heading && i &&
                 path_get_kind(cursor) == path_get_kind(list->cursors[i - 1]))
            row->heading = "";
        row->section = find_step_section(model, cursor);
        row->rows += row->section != NULL;
    }

    if (!canvas->phone && topic && !topics_is_folded(model, topic))
        space_step_rows(&layout, topic->required_count);
    else if (!canvas->phone)
        space_rows_evenly(&layout, topic != NULL);
    if (list->count)
        draw_topics_layout(canvas, &layout, model->language);
}

/* Returns the name of the topic or the stage whose steps are listed. */
static const char *get_steps_name(const struct model *model, uint32_t step)
{
    const struct path_topic *topic = path_find_topic(model, step, NULL);
    if (topics_is_folded(model, topic))
        return more_lessons.in[model->language];
    if (topic)
        return topic->name.in[model->language];
    if (path_get_kind(step) == PATH_BRIEF)
        return path_describe_step(model, PATH_BRIEF_STEP, model->language).title;
    return path_get_stage_name(PATH_STAGE_ON_CALL, model->language);
}

void topics_draw_phone_steps(const struct model *model, struct canvas *canvas)
{
    const uint32_t cursor = home_of(model)->cursor;
    const struct path_topic *topic = path_find_topic(model, cursor, NULL);
    const struct path_step_info step = path_describe_step(model, cursor, model->language);
    const struct path_link link = path_make_link(model, cursor, cursor);
    struct rect body =
        page_header(canvas, &(struct page_header){.title = get_steps_name(model, cursor)});
    int end = body.row + body.rows - TAP_ROWS;
    const char *label = UI_FIT(body.columns - 4, link.label[model->language],
                               link.short_label->in[model->language]);
    if (step.is_due)
        label = tr(model->language, "Review", "복습하기");
    else if (step.is_resumed)
        label = tr(model->language, "Continue", "이어서 하기");
    else if (path_get_kind(cursor) == PATH_BRIEF)
        label = step.title;

    if (topic)
        body.row +=
            ui_paragraph(canvas, body, 0, STYLE_STRONG, topic->question.in[model->language]);
    body.row++;
    body.rows = end - body.row;
    draw_topic_steps(model, canvas, body);
    ui_button(canvas, end + 1, body.column,
              &(struct ui_button){"Enter", label, .primary = true, .padded = true,
                                  .columns = body.columns});
}

/* --- Topics ----------------------------------------------------------------------------------- */

static struct topics_row make_topic_row(const struct model *model, uint32_t cursor)
{
    const enum language language = model->language;
    const struct other_row *other = other_rows_find(cursor);
    if (other && other->is_done && other->is_done(model))
        return (struct topics_row){.mark = UI_GOOD("✓"), .title = other->title.in[language]};
    if (other)
        return (struct topics_row){.mark = other->mark, .title = other->title.in[language]};

    const struct path *path = path_list_topics(model);
    const struct path_topic *topic = path_find_topic(model, cursor, NULL);
    const bool is_folded = topics_is_folded(model, topic);
    struct path_step_info whole = {0};
    int done = 0, required = 0;
    for (const struct path_topic *part = path->topics; part < path->topics + path->topic_count;
         part++) {
        if (part != topic && !(is_folded && topics_is_folded(model, part)))
            continue;
        done += path_count_done(model, part);
        required += part->required_count;
        for (int i = 0; i < part->step_count; i++) {
            const struct path_step_info step = path_describe_step(model, part->steps[i], language);
            whole.is_due |= step.is_due;
            whole.is_started |= step.is_started || step.is_done;
        }
    }
    whole.is_done = done == required;
    whole.is_started &= !whole.is_done;

    struct topics_row row = {.mark = path_choose_step_mark(&whole),
                             .title = get_steps_name(model, cursor),
                             .detail = topic->question.in[language]};
    if (whole.is_started && topic->takeaways == PATH_END)
        text_printf(&TEXT(row.note), "%d/%d", done, required);
    return row;
}

/* A blank row follows the last topic if there is room, and then each of the others. */
static void space_topic_rows(struct topics_layout *layout)
{
    int end = layout->list.count;
    while (end && !layout->rows[end - 1].detail)
        end--;
    if (!end || count_spare_rows(layout) < 1)
        return;

    for (int i = count_spare_rows(layout) < end ? end - 1 : 0; i < end; i++)
        layout->rows[i].rows++;
}

/* The row of stages is drawn above both lists. */
static struct topics_list list_drawn_rows(const struct model *model)
{
    struct topics_list list = topics_list_rows(model);
    if (list.cursors[0] != HOME_PATH)
        return list;

    list.selected--;
    memmove(list.cursors, list.cursors + 1, (size_t)--list.count * sizeof *list.cursors);
    return list;
}

static void draw_topic_rows(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct topics_layout layout = {list_drawn_rows(model), .area = area,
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
        space_topic_rows(&layout);
    draw_topics_layout(canvas, &layout, model->language);
}

static void draw_steps_panel(const struct model *model, struct canvas *canvas, struct rect area)
{
    const uint32_t step = home_card_get_step(model);
    const struct path_topic *topic = path_find_topic(model, step, NULL);
    const char *title = get_steps_name(model, step);
    /* Beside the selected topic, the title would only repeat its name. */
    if (topic && step == home_of(model)->cursor && !topics_is_folded(model, topic)) {
        title = tr(model->language, "In this topic", "이 주제의 학습 순서");
        if (canvas->large && topic->question.in[model->language])
            title = UI_FIT(area.columns - 6, topic->question.in[model->language], title);
    }

    area = ui_frame(canvas, area, canvas->large, &(struct ui_frame){.title = title});
    area.row += canvas->large;
    area.rows -= canvas->large;
    draw_topic_steps(model, canvas, area);
}

void topics_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    if (canvas->phone) {
        /* A long card may leave a short phone no room for a topic and the page buttons. */
        if (area.rows >= 2 * TAP_ROWS)
            draw_topic_rows(model, canvas, area);
        return;
    }

    const int columns = ui_max(TOPIC_NAME_COLUMNS, area.columns / 3);
    /* A spare row goes above the list, unless the row of stages has left a gap there. */
    const int margin = list_drawn_rows(model).count < area.rows;
    const int top = area.row + (margin && !home_shows_stages(model));
    draw_topic_rows(model, canvas, (struct rect){top, area.column, area.rows - margin, columns});

    const struct other_row *other = other_rows_find(home_card_get_step(model));
    area.column += columns + 1;
    area.columns -= columns + 1;
    if (other)
        other_rows_draw_panel(model, canvas, area, other);
    else
        draw_steps_panel(model, canvas, area);
}
