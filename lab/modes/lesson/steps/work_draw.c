/* Draws At work: a page of blocks, questions and terms that scrolls above the lesson's summary. */
#include "lab/modes/lesson/steps/work.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/view/button_row.h"
#include "lab/app/view/page.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/app/view/scroll_marks.h"
#include "lab/app/view/code_block.h"

#define SIDEBAR_COLUMNS      37
#define TWO_COLUMN_MIN_WIDTH 108
#define DAY_MS               UINT64_C(86400000)

/* The blank rows of a page: inside its blocks, and between list items. */
struct spacing {
    bool padding, lists;
};

/* A column that is filled from the top. Its rows may lie outside the canvas. */
struct column {
    const struct model *model;
    struct canvas *canvas;
    int row, left, columns;
    struct spacing spacing;
    int selected_top, selected_end; /* The rows of the selected block. */
};

static void add_prose(struct column *column, int indent, enum style style, const char *text)
{
    char prose[PROSE_BYTES] = "";
    prose_format(&TEXT(prose), column->model, text ? text : "");
    column->row += ui_paragraph(
        column->canvas,
        (struct rect){column->row, column->left + indent, INT16_MAX, column->columns - indent}, 0,
        style, prose);
}

/* The first sentence of a leading paragraph is the headline. Returns the number of blocks used. */
static uint32_t add_caption(struct column *column)
{
    const struct lesson_text *text = flow_text(column->model);
    const struct block *first = text->blocks[STEP_WORK];
    bool has_intro = text->block_count[STEP_WORK] && first->kind == BLOCK_PARAGRAPH;
    const char *intro = has_intro ? first->words
                                  : tr(column->model->language, "Check your own service.",
                                       "우리 서비스도 확인해 보세요.");
    char headline[PROSE_BYTES] = "";
    size_t length = lesson_sentence_length(intro);
    text_add_bytes(&TEXT(headline), intro, length);
    add_prose(column, 0, STYLE_STRONG, headline);
    if (intro[length])
        add_prose(column, 0, STYLE_TEXT, intro + length + 1);
    column->row += column->canvas->large;
    return has_intro;
}

static void add_heading(struct column *column, const char *en, const char *ko)
{
    int top = column->row;
    column->row += 1 + column->spacing.lists;
    /* A heading without a line below it would look like an empty section. */
    if (column->row < column->canvas->rows)
        ui_heading(column->canvas, top, column->left, column->columns,
                   tr(column->model->language, en, ko), NULL);
}

/* Replaces the imports with one comment. The caller frees the result. */
static char *fold_java_imports(const char *code, enum language language)
{
    static const char keyword[] = "import ";
    const char *comment = tr(language, "// The copy includes the imports.\n",
                             "// import 문은 복사할 때 포함됩니다.\n");
    const size_t bytes = strlen(code) + strlen(comment) + 1;
    struct text folded = {.at = xcalloc(1, bytes), .bytes = bytes};

    while (*code) {
        size_t length = strcspn(code, "\n");
        length += code[length] == '\n';
        if (strncmp(code, keyword, strlen(keyword)) == 0) {
            text_add(&folded, comment);
            comment = "";
        } else {
            text_add_bytes(&folded, code, length);
        }
        code += length;
    }
    return folded.at;
}

static void add_open_block(struct column *column, uint32_t index)
{
    const struct model *model = column->model;
    const struct block *block = work_block(model, index);
    const struct code_heading heading =
        code_heading_of(lesson_code_heading(block), model->language);
    char *folded = NULL;
    if (strcmp(heading.language, "java") == 0)
        folded = fold_java_imports(block->words, model->language);
    const struct code_block shown = {.number = index + 1,
                                     .title = heading.title,
                                     .tag = heading.tag,
                                     .syntax = heading.language,
                                     .code = folded ? folded : block->words,
                                     .is_selected = true,
                                     .is_padded = column->spacing.padding};

    column->selected_top = column->row;
    column->row += code_block_draw(column->canvas,
                                   (struct rect){column->row, column->left, 0, column->columns},
                                   &shown, model->language);
    column->selected_end = column->row;
    free(folded);

    for (uint32_t i = 1; i <= work_count_notes(model, block); i++)
        add_prose(column, 0, STYLE_TEXT, block[i].words);
    column->row++;
}

static void add_block_title(struct column *column, uint32_t index)
{
    const struct code_heading heading = code_heading_of(
        lesson_code_heading(work_block(column->model, index)), column->model->language);
    const int top = column->row;
    char number[12], title[2 * sizeof heading];
    text_printf(&TEXT(number), "%u", index + 1);
    text_printf(&TEXT(title), "%s  " UI_MUTED("%s"), heading.title, heading.tag);

    ui_text(column->canvas, top, column->left, 0, STYLE_YOU, number);
    const int indent = ui_width(number) + 1;
    column->row +=
        ui_paragraph(column->canvas,
                     (struct rect){top, column->left + indent, INT16_MAX, column->columns - indent},
                     0, STYLE_TEXT, title);
    if (column->canvas->phone)
        column->row = ui_max(column->row, top + TAP_ROWS);
    canvas_spot(column->canvas, top, column->left, column->row - top, column->columns,
                spot_key(number));
}

static void add_code_blocks(struct column *column)
{
    const struct work_state *state = screen_state(column->model, &work_screen);
    /* The block is missing if the lesson was reloaded without it. */
    const uint32_t open = work_block(column->model, state->selected) ? state->selected : 0;
    add_open_block(column, open);
    if (!work_block(column->model, 1))
        return;

    add_heading(column, "More to copy", "더 복사할 내용");
    for (uint32_t i = 0; work_block(column->model, i); i++)
        if (i != open)
            add_block_title(column, i);
    column->row += !column->canvas->phone;
}

static void add_blocks(struct column *column, uint32_t first)
{
    const struct lesson_text *text = flow_text(column->model);
    for (uint32_t i = first; i < text->block_count[STEP_WORK]; i++) {
        const struct block *block = &text->blocks[STEP_WORK][i];
        if (block == work_block(column->model, 0))
            add_code_blocks(column);
        if (block->kind == BLOCK_CODE) {
            i += work_count_notes(column->model, block);
        } else if (block->kind == BLOCK_PARAGRAPH) {
            add_prose(column, 0, STYLE_TEXT, block->words);
            column->row += column->canvas->large;
        }
    }
}

/* List items with a question mark are questions for the team, and the others are advice. */
static void add_items(struct column *column, bool questions)
{
    const struct lesson_text *text = flow_text(column->model);
    int top = column->row;
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++) {
        const struct block *block = &text->blocks[STEP_WORK][i];
        if (block->kind != BLOCK_ITEM || (strchr(block->words, '?') != NULL) != questions)
            continue;
        if (column->row == top && questions)
            add_heading(column, "Ask your team", "팀에 물어볼 것");
        else if (column->row == top)
            add_heading(column, "Good to know", "알아 둘 것");
        ui_text(column->canvas, column->row, column->left, 0, STYLE_LINE, questions ? "○" : "·");
        add_prose(column, 2, STYLE_TEXT, block->words);
        column->row += column->spacing.lists;
    }
    column->row += column->row > top;
}

static void add_terms(struct column *column)
{
    const struct annotation *term;
    for (uint32_t i = 0; (term = work_term(column->model, i)) != NULL; i++) {
        if (i == 0)
            add_heading(column, "Terms to know", "알아 둘 용어");
        if (column->columns > 2 * SIDEBAR_COLUMNS) {
            char line[PROSE_BYTES];
            snprintf(line, sizeof line, UI_TEXT("%s") "  %s", term->text,
                     term->detail ? term->detail : "");
            add_prose(column, 0, STYLE_MUTED, line);
        } else {
            add_prose(column, 0, STYLE_TEXT, term->text);
            add_prose(column, column->spacing.lists ? 0 : 2, STYLE_MUTED, term->detail);
        }
        column->row += work_term(column->model, i + 1) ? column->spacing.lists : 1;
    }
}

static bool has_sidebar(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++)
        if (text->blocks[STEP_WORK][i].kind == BLOCK_ITEM)
            return true;
    return work_term(model, 0) != NULL;
}

/* Draws the page from the row `top` on. The returned column ends at the page's last row. */
static struct column draw_page(const struct model *model, struct canvas *canvas, int top,
                               struct spacing spacing)
{
    struct column main = {model, canvas, top, 0, canvas->columns, spacing, top, top};
    uint32_t first = add_caption(&main);
    struct column sidebar = main;
    bool split =
        canvas->columns >= TWO_COLUMN_MIN_WIDTH && has_sidebar(model) && work_block(model, 0);
    if (split) {
        sidebar.left = canvas->columns - SIDEBAR_COLUMNS;
        sidebar.columns = SIDEBAR_COLUMNS;
        main.columns = sidebar.left - 4;
    }
    add_blocks(&main, first);
    if (!split)
        sidebar.row = main.row;
    add_items(&sidebar, true);
    add_items(&sidebar, false);
    add_terms(&sidebar);
    main.row = ui_max(main.row - 1, sidebar.row - 1);
    return main;
}

/* Lays the page out from row 0 without drawing it. It gets the widest spacing that fits. */
static struct column measure_page(const struct model *model, const struct canvas *canvas,
                                  struct rect area)
{
    static const struct spacing spacings[] = {
        {true, true}, {false, true}, {true, false}, {false, false}};
    const size_t count = sizeof spacings / sizeof *spacings;
    struct canvas scratch;
    struct column page = {0};
    if (!ui_part_begin(&scratch, canvas, (struct rect){0, 0, 1, area.columns}))
        return page;
    for (size_t i = canvas->large ? 0 : count - 1; i < count; i++) {
        page = draw_page(model, &scratch, 0, spacings[i]);
        if (page.row <= area.rows)
            break;
    }
    canvas_release(&scratch);
    page.canvas = NULL;
    return page;
}

static void add_summary(struct text *to, const struct model *model, bool with_review)
{
    if (flow_of(model)->mode == FLOW_REFERENCE)
        return;

    uint32_t guessed, correct = flow_score(model, &guessed);
    struct standing progress;
    text_add(to, tr(model->language, UI_GOOD_BOLD("✓ Lesson complete."),
                    UI_GOOD_BOLD("✓ 강의를 마쳤습니다.")));
    if (guessed == 1 && correct)
        text_add(to, tr(model->language, " Your guess was right.", " 예측을 맞혔습니다."));
    else if (guessed > 1 && model->language == LANGUAGE_KO)
        text_printf(to, " 예측 %u개 중 %u개를 맞혔습니다.", guessed, correct);
    else if (guessed > 1)
        text_printf(to, " You answered %u of %u questions correctly.", correct, guessed);
    if (!with_review || !flow_text(model)->review_count || !model->wall_ms ||
        !progress_standing(model->progress, flow_of(model)->lesson->id, &progress) ||
        progress.review_due_ms <= model->wall_ms())
        return;
    uint64_t days = (progress.review_due_ms - model->wall_ms() + DAY_MS - 1) / DAY_MS;
    if (days == 1)
        text_add(to, tr(model->language,
                        "\n" UI_MUTED("A review question will be on the home screen tomorrow."),
                        "\n" UI_MUTED("내일 홈 화면에 복습 문제가 나옵니다.")));
    else
        text_printf(to,
                    tr(model->language, "\n" UI_MUTED("The next review is due in %u days."),
                       "\n" UI_MUTED("다음 복습은 %u일 뒤입니다.")),
                    (unsigned)days);
}

static void draw_buttons(const struct model *model, struct canvas *canvas, struct rect body)
{
    const struct path_link next = flow_make_next_link(model);
    struct ui_button next_button = {
        .key = "Enter", .primary = true, .padded = canvas->large || canvas->phone};
    struct ui_button sandbox = {
        .key = "s",
        .label = canvas->large ? tr(model->language, "Open the sandbox", "샌드박스 열기")
                               : tr(model->language, "Sandbox", "샌드박스"),
        .padded = next_button.padded};
    int room = body.columns - (canvas->phone ? 2 : ui_button_width(canvas, &sandbox) + 13);
    next_button.label =
        UI_FIT(room, next.label[model->language], next.short_label->in[model->language]);
    if (canvas->phone)
        lesson_phone_buttons(canvas, body, next_button, (struct ui_button){0});
    else
        button_row_draw(canvas, (const struct ui_button[]){next_button, sandbox}, 2);
}

/* Draws the header and the footer, and returns the area between them. */
static struct rect draw_header_and_footer(const struct model *model, struct canvas *canvas)
{
    struct rect body = lesson_header(model, canvas);
    char summary[400] = "";
    body.columns = ui_min(body.columns, PAGE_TEXT_COLUMNS);
    add_summary(&TEXT(summary), model, canvas->large);
    int rows = ui_paragraph_rows(body.columns, summary);
    int top = button_row_get_area(canvas).row - rows - canvas->large;
    ui_paragraph(canvas, (struct rect){top, body.column, rows, body.columns}, 0, STYLE_TEXT,
                 summary);
    if (!canvas->phone)
        draw_buttons(model, canvas, body);
    body.rows = top - 1 - body.row;
    return body;
}

void work_draw(const struct model *model, struct canvas *canvas)
{
    struct rect area = draw_header_and_footer(model, canvas);
    struct column page = measure_page(model, canvas, area);
    int hidden = ui_max(0, page.row - area.rows), first = ui_min((int)model->scroll, hidden);
    struct canvas viewport;
    if (!ui_part_begin(&viewport, canvas, area))
        return;
    draw_page(model, &viewport, -first, page.spacing);
    ui_part_end(&viewport, canvas, area);
    scroll_marks_draw(model, canvas, area, first, page.row);
    if (!canvas->phone)
        return;
    area = lesson_phone_row(canvas);
    if (hidden)
        page_scroll_button(canvas, &area, first < hidden ? "PgDn" : "Home", first == hidden);
    draw_buttons(model, canvas, area);
}

uint32_t work_scroll_to_selection(const struct model *model)
{
    struct canvas canvas;
    if (!canvas_init(&canvas, model->rows, model->columns))
        return model->scroll;
    struct rect area = draw_header_and_footer(model, &canvas);
    struct column page = measure_page(model, &canvas, area);
    canvas_release(&canvas);
    return (uint32_t)ui_min(ui_max((int)model->scroll, page.selected_end - area.rows),
                            page.selected_top);
}
