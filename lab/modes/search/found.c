/* Draws the search results, with the selected one in full below them. */
#include "lab/modes/search/screen.h"

#include <stdio.h>

#include "lab/app/model/model.h"
#include "lab/app/view/console.h"
#include "lab/app/view/phone_controls.h"
#include "lab/modes/search/index/passage.h"

#define TAG_COLUMNS  12
#define NAME_COLUMNS 38
#define CARD_ROWS    7
#define CLAIM_ROWS   2

/* A conclusion marks its code with backticks. */
static struct found_row get_styled_row(const struct found *found, uint32_t index)
{
    struct found_row row = found->rows[index];
    if (row.kind <= FOUND_BELIEF)
        console_style_code(row.words);
    return row;
}

static bool has_long_name(const struct found_row *row)
{
    return row->kind == FOUND_ANSWER || row->kind == FOUND_BELIEF || row->scene_number;
}

static void draw_row(const struct model *model, struct canvas *canvas, struct rect area,
                     const struct found *found, uint32_t index)
{
    const struct found_row styled = get_styled_row(found, index), *row = &styled;
    bool selected = index == found->cursor, has_title = row->kind <= FOUND_SYSTEM;
    bool has_tag = found->query[0]; /* The list of all questions has only answers. */
    int name = area.column + 2 + has_tag * TAG_COLUMNS, end = area.column + area.columns;
    int words = canvas->large && !has_long_name(row) ? name + NAME_COLUMNS : end;
    enum style style = selected ? STYLE_YOU | STYLE_BOLD : has_title ? STYLE_STRONG : STYLE_CODE;
    if (selected)
        ui_selection(canvas, area);
    if (has_tag)
        ui_text(canvas, area.row, area.column + 2, 0, STYLE_MUTED, row->tag->in[model->language]);
    if (row->kind == FOUND_ERROR)
        words = name;
    else
        ui_text_ellipsis(canvas, area.row, name, words == end ? end : words - 2, style, row->name);
    if (words < end) /* A narrow window leaves the description to the card. */
        ui_text_ellipsis(canvas, area.row, words, end, selected ? STYLE_TEXT : STYLE_MUTED,
                         row->words);
    canvas_spot(canvas, area.row, area.column, 1, area.columns,
                spot_row((int)index - (int)found->cursor));
}

static void draw_phone_rows(const struct model *model, struct canvas *canvas, struct rect area,
                            const struct found *found)
{
    int count = (int)found->count;
    /* The prompt takes no tap on the buttons that turn the page, so it shows only the first one. */
    if (found != found_of(model))
        count = ui_min(count, ui_max((int)found->cursor + 1, area.rows / TAP_ROWS));
    const struct phone_list list =
        phone_begin_list(canvas, area, count, (int)found->cursor, model->language);
    for (int i = list.first; i < list.end; i++) {
        const struct found_row row = get_styled_row(found, (uint32_t)i);
        struct phone_row shown = {.label = row.kind == FOUND_ERROR ? row.words : row.name};
        if (found->query[0])
            shown.note = row.tag->in[model->language];
        phone_draw_row(canvas, &list, i, &shown);
    }
}

const char *found_get_open_label(const struct found_row *row, enum language language)
{
    static const struct words labels[] = {
        [FOUND_LESSON] = {{"Open the lesson", "강의 열기"}},
        [FOUND_ANSWER] = {{"Show the answer", "답 보기"}},
        [FOUND_EXPERIMENT] = {{"Try it", "직접 해 보기"}},
        [FOUND_BELIEF] = {{"Open the belief", "통념 열기"}},
        [FOUND_DRILL] = {{"Start the drill", "실습 시작"}},
        [FOUND_SYSTEM] = {{"Open in the sandbox", "샌드박스에서 열기"}},
        [FOUND_HELP] = {{"Show details", "자세히 보기"}},
        [FOUND_ERROR] = {{"Show details", "자세히 보기"}},
    };
    return labels[row->kind].in[language];
}

static void draw_card(const struct model *model, struct canvas *canvas, struct rect area,
                      const struct found *found)
{
    const struct found_row styled = get_styled_row(found, found->cursor);
    const struct found_row *row = &styled;
    struct rect inside =
        ui_frame(canvas, area, canvas->large ? 2 : 1, &(struct ui_frame){.border = STYLE_YOU});
    struct ui_button button = {
        .key = "Enter", .primary = true, .label = found_get_open_label(row, model->language)};
    if (passage_is_previewed(row))
        button.label = tr(model->language, "Read the passage", "해당 부분 읽기");
    const bool is_typing = found != found_of(model); /* Enter then belongs to the prompt. */
    if (!is_typing) {
        inside.rows--;
        ui_button(canvas, inside.row + inside.rows, inside.column, &button);
    }
    inside.columns = ui_min(inside.columns, PAGE_TEXT_COLUMNS);
    /* Its row may have cut the name short. */
    if (row->kind == FOUND_BELIEF) {
        int rows = ui_paragraph(canvas, inside, 0, STYLE_STRONG, row->name);
        inside.row += rows;
        inside.rows -= rows;
    }
    const char *description = row->words;
    if (row->kind == FOUND_SYSTEM)
        description =
            tr(model->language, "You can run this system, change it and break it.",
               "이 시스템을 실행하고, 구성을 바꾸거나 장애를 주입할 수 있습니다.");
    ui_paragraph(canvas, inside, 0, STYLE_TEXT, description);
    if (is_typing)
        canvas_spot(canvas, area.row, area.column, area.rows, area.columns, spot_row(0));
}

/* The card keeps its height while the selection moves, and a belief's card also has its claim. */
static int measure_card(const struct found *found)
{
    for (uint32_t i = 0; i < found->count; i++)
        if (found->rows[i].kind == FOUND_BELIEF)
            return CARD_ROWS + CLAIM_ROWS;
    return CARD_ROWS;
}

void found_draw_results(const struct model *model, struct canvas *canvas, const struct found *found)
{
    char count[60], query[FIELD_BYTES + 8];
    snprintf(count, sizeof count,
             found->more         ? tr(model->language, "top %u results", "상위 %u개")
             : found->count == 1 ? tr(model->language, "%u result", "결과 %u개")
                                 : tr(model->language, "%u results", "결과 %u개"),
             found->count);
    const char *title = found->query[0] ? tr(model->language, "Search", "검색")
                                        : tr(model->language, "All questions", "모든 질문");
    struct rect body = page_header(canvas, &(struct page_header){.title = title, .right = count});
    if (found->query[0])
        snprintf(query, sizeof query, "/ %s", found->query);
    else
        snprintf(query, sizeof query, "%s",
                 tr(model->language, "Press / to ask in your own words",
                    "/를 누르고 직접 질문해 보세요"));
    ui_text_ellipsis(canvas, body.row, body.column, body.column + body.columns, STYLE_STRONG,
                     query);
    canvas_spot(canvas, body.row, body.column, 1, body.columns, spot_key("/"));
    struct rect list = {body.row + 1, body.column, body.rows,
                        ui_min(body.columns, PAGE_TEXT_COLUMNS)};
    if (found->note)
        list.row += ui_paragraph(canvas, list, 0, STYLE_WARN, found->note);
    if (!found->count)
        return;
    list.row++;
    if (canvas->phone) { /* A tap opens a result, so a phone needs no card. */
        list.rows = body.row + body.rows - list.row;
        if (found != found_of(model)) /* The prompt and its buttons are below the list. */
            list.rows = ui_max(TAP_ROWS, list.rows - 2 * TAP_ROWS);
        draw_phone_rows(model, canvas, list, found);
        return;
    }
    int card_rows = measure_card(found);
    list.rows = ui_min((int)found->count, body.row + body.rows - card_rows - list.row - 2);
    draw_card(model, canvas,
              (struct rect){list.row + list.rows + 1, body.column, card_rows, body.columns}, found);
    /* The list moves by whole pages, so that a row stays under the pointer. */
    int first = (int)found->cursor / ui_max(1, list.rows) * list.rows;
    for (int i = 0; i < list.rows && first + i < (int)found->count; i++)
        draw_row(model, canvas, (struct rect){list.row + i, body.column, 1, body.columns - 2},
                 found, (uint32_t)(first + i));
    int hidden = (int)found->count - first - list.rows;
    if (hidden > 0)
        ui_printf(canvas, list.row + list.rows, body.column + 2, 0, STYLE_MUTED,
                  tr(model->language, "↓ %d more", "↓ %d개 더 있음"), hidden);
}

void view_found(const struct model *model, struct canvas *canvas)
{
    found_draw_results(model, canvas, found_of(model));
}
