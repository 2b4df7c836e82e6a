/*
 * Draws the overlay that previews how each line of a pasted chat was parsed, before the lines are
 * used.
 */
#include <stdio.h>

#include "lab/app/messenger/paste_edit.h"
#include "lab/app/view/text_field.h"
#include "lab/app/view/view.h"
#include "lab/tui/ui/controls.h"

#define OVERLAY_COLUMNS  78
#define MAX_NAME_COLUMNS 14

/* The widths of the table's columns. For a skipped line, the reason spans the last two columns. */
struct table {
    int line, who, reading;
    int spacing; /* Blank rows between two lines. */
};

static const char *chat_text_or_default(const struct model *model, const struct words *words,
                                        const char *en, const char *ko)
{
    const char *own = model_say(model, words);
    return own ? own : tr(model->language, en, ko);
}

static const char *chat_speaker_name(const struct paste_preview *step, const struct chat_said *said)
{
    if (!step->reader->people || said->person < 0)
        return step->reader->people ? said->name : "";
    return said->name[0] ? said->name : chat_default_name((uint32_t)said->person);
}

static struct table measure(const struct model *model, int columns)
{
    const struct paste_preview *step = paste_preview_of(model);
    struct table table = {.who = 4, .reading = 0};
    int reason = 0;
    for (uint32_t i = 0; i < step->chat.count; i++) {
        const struct chat_said *said = &step->said[i];
        if (said->taken) {
            table.who = ui_max(table.who, ui_width(chat_speaker_name(step, said)));
            table.reading = ui_max(table.reading, ui_width(said->shown));
        } else {
            reason = ui_max(reason, ui_width(said->shown));
        }
    }
    table.who = ui_min(table.who, MAX_NAME_COLUMNS) + 2;
    table.reading = ui_min(ui_max(table.reading, reason - table.who), columns * 2 / 5);
    table.line = columns - table.who - table.reading - 4;
    return table;
}

/* Draws the parsed value, right-aligned if it fits in one row. Returns the number of rows used. */
static int draw_reading(struct canvas *canvas, int row, int columns, enum style style,
                        const char *text)
{
    if (ui_width(text) > columns)
        return ui_paragraph(canvas, (struct rect){row, canvas->columns - columns, 99, columns}, 0,
                            style, text);
    ui_right(canvas, row, canvas->columns, style, text);
    return 1;
}

/* Returns the number of rows used. */
static int draw_line(const struct model *model, struct canvas *canvas, const struct table *table,
                     int row, uint32_t index)
{
    const struct paste_preview *step = paste_preview_of(model);
    const struct chat_said *said = &step->said[index];
    const struct chat_line *source = &step->chat.lines[index];
    char line[CHAT_NAME_BYTES + CHAT_TEXT_BYTES + 2];
    int who = table->line + 4;
    enum style style = said->taken || said->joined || said->unclear ? STYLE_TEXT : STYLE_MUTED;
    snprintf(line, sizeof line, "%s%s%s", source->name, source->name[0] ? ": " : "", source->text);
    int rows = ui_paragraph(canvas, (struct rect){row, 3, 99, table->line}, 0,
                            index == step->selected ? STYLE_STRONG : style, line);
    if (said->taken) {
        ui_text(canvas, row, 1, 0, STYLE_GOOD, "✓");
        ui_text_ellipsis(canvas, row, who, who + table->who - 1, STYLE_STRONG,
                         chat_speaker_name(step, said));
        return ui_max(
            rows, draw_reading(canvas, row, table->reading, STYLE_YOU | STYLE_BOLD, said->shown));
    }
    ui_text(canvas, row, 1, 0, STYLE_TEXT,
            said->unclear  ? UI_WARN_BOLD("?")
            : said->joined ? UI_GOOD("+")
                           : "");
    return ui_max(rows, draw_reading(canvas, row, table->who + table->reading,
                                     said->unclear ? STYLE_WARN : STYLE_MUTED, said->shown));
}

/* The total height of the lines, and the position and height of the selected line. */
struct extent {
    int rows, selected_row, selected_rows;
};

/* Draws the lines from `top` on, which may be above the canvas. */
static struct extent draw_lines(const struct model *model, struct canvas *canvas,
                                const struct table *table, int top, int selected_rows)
{
    const struct paste_preview *step = paste_preview_of(model);
    struct extent extent = {0};
    int row = top;
    for (uint32_t i = 0; i < step->chat.count; i++) {
        if (i == step->selected && selected_rows)
            ui_selection(canvas, (struct rect){row, 0, selected_rows, canvas->columns});
        int rows = draw_line(model, canvas, table, row, i);
        canvas_spot(canvas, row, 0, rows, canvas->columns, spot_row((int)i - (int)step->selected));
        if (i == step->selected)
            extent = (struct extent){.selected_row = row - top, .selected_rows = rows};
        row += rows + table->spacing;
    }
    extent.rows = row - top - table->spacing;
    return extent;
}

static struct extent measure_lines(const struct model *model, const struct canvas *canvas,
                                   const struct table *table, int columns)
{
    struct canvas scratch;
    if (!ui_part_begin(&scratch, canvas, (struct rect){0, 0, 1, columns}))
        return (struct extent){0};
    struct extent extent = draw_lines(model, &scratch, table, 1, 0);
    canvas_release(&scratch);
    return extent;
}

/* Draws the actions for the selected line, or the text field while the line is being corrected. */
static void draw_line_tools(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct paste_preview *step = paste_preview_of(model);
    const struct chat_said *said = &step->said[step->selected];
    enum language language = model->language;
    if (step->correcting) {
        text_field_draw(canvas, area, &step->field);
        return;
    }
    const char *join =
        said->continues ? tr(language, "split", "나누기") : tr(language, "join", "합치기");
    const char *const tools[][2] = {{"Space", said->taken || said->joined
                                                  ? tr(language, "skip", "제외")
                                                  : tr(language, "use", "사용")},
                                    {"c", tr(language, "correct", "고치기")},
                                    {"j", paste_edit_can_join(step) ? join : NULL}};
    int column = area.column;
    for (size_t i = 0; i < sizeof tools / sizeof *tools && tools[i][1]; i++) {
        int end = ui_printf(canvas, area.row, column, area.column + area.columns, STYLE_TEXT,
                            UI_YOU("%s") " %s", tools[i][0], tools[i][1]);
        canvas_spot(canvas, area.row, column, 1, end - column, spot_key(tools[i][0]));
        column = end + 2;
    }
    ui_right(canvas, area.row, area.column + area.columns, STYLE_MUTED,
             UI_FIT(area.column + area.columns - column,
                    tr(language, UI_YOU("↑↓") " select a line", UI_YOU("↑↓") " 줄 선택")));
}

static void draw_table(const struct model *model, struct canvas *canvas, struct rect area,
                       const struct table *table, struct extent extent)
{
    const struct chat_reader *reader = paste_preview_of(model)->reader;
    const char *heading = chat_text_or_default(model, &reader->heading, "READ AS", "읽은 내용");
    struct rect lines = {area.row + 2, area.column, area.rows - 2, area.columns};
    int total = extent.rows;
    int centered = extent.selected_row - ui_max(0, lines.rows - extent.selected_rows) / 2;
    int first = ui_max(0, ui_min(centered, total - lines.rows));
    struct canvas part;
    ui_text(canvas, area.row, area.column + 3, 0, STYLE_MUTED,
            tr(model->language, "CHAT LINE", "채팅 내용"));
    if (reader->people)
        ui_text(canvas, area.row, area.column + table->line + 4, 0, STYLE_MUTED,
                tr(model->language, "WHO", "이름"));
    ui_right(canvas, area.row, area.column + area.columns, STYLE_MUTED,
             UI_FIT(table->reading, heading));
    ui_rule(canvas, area.row + 1, area.column, area.columns);
    if (!ui_part_begin(&part, canvas, lines))
        return;
    draw_lines(model, &part, table, -first, extent.selected_rows);
    ui_part_end(&part, canvas, lines);
    ui_scrollbar(canvas, lines.row, area.column + area.columns, lines.rows, first, lines.rows,
                 total);
}

/* Asks the user which participant an unknown name belongs to. The buttons wrap to a second row
 * if necessary. */
static void draw_name_question(const struct model *model, struct canvas *canvas, struct rect area)
{
    static const char *const digits[CHAT_PEOPLE] = {"1", "2", "3", "4"};
    const struct paste_preview *step = paste_preview_of(model);
    char question[CHAT_NAME_BYTES + 160];
    int row = area.row + 1, column = area.column, end = area.column + area.columns;
    snprintf(question, sizeof question,
             tr(model->language, UI_STRONG("Who is %s?") " Your answer is remembered.",
                UI_STRONG("%s 님은 누구인가요?") " 한 번 고르면 기억합니다."),
             step->unknown);
    ui_text_ellipsis(canvas, area.row, column, end, STYLE_TEXT, question);
    for (uint32_t i = 0; i <= step->people_count; i++) {
        struct ui_button button = {.key = "0", .label = tr(model->language, "Ignore", "무시")};
        if (i < step->people_count) {
            const char *name = step->people[step->offered[i]];
            button.primary = i == 0 && step->likely;
            button.key = button.primary ? "Enter" : digits[i];
            button.label = name[0] ? name : tr(model->language, "Somebody else", "다른 사람");
        }
        button.columns = ui_min(ui_button_width(canvas, &button), area.columns / 3 - 1);
        if (column + button.columns > end) {
            row++;
            column = area.column;
        }
        column = ui_button(canvas, row, column, &button) + 1;
    }
}

static void draw_buttons(const struct model *model, struct canvas *canvas, struct rect area,
                         uint32_t used)
{
    const struct words *use = &paste_preview_of(model)->reader->button;
    bool correcting = paste_preview_of(model)->correcting;
    int column = ui_button(
        canvas, area.row + 1, area.column,
        &(struct ui_button){
            .key = "Enter",
            .label = correcting ? tr(model->language, "Apply", "적용")
                                : chat_text_or_default(model, use, "Use these lines", "가져오기"),
            .primary = true,
            .disabled = !used && !correcting,
            .padded = canvas->large || canvas->phone,
        });
    ui_button(canvas, area.row + 1, column + 2,
              &(struct ui_button){.key = "Esc",
                                  .label = correcting ? tr(model->language, "Cancel", "취소")
                                                      : tr(model->language, "Discard", "버리기"),
                                  .padded = canvas->large || canvas->phone});
}

static const char *chat_legend(const struct model *model)
{
    const struct paste_preview *step = paste_preview_of(model);
    if (step->unknown[0])
        return tr(model->language, UI_YOU("Esc") " discard", UI_YOU("Esc") " 버리기");
    for (uint32_t i = 0; !step->correcting && i < step->chat.count; i++)
        if (step->chat.lines[i].name[0] && paste_preview_remembers(model, step->chat.lines[i].name))
            return tr(model->language, UI_YOU("e") " change who is who",
                      UI_YOU("e") " 이름 다시 연결");
    return NULL;
}

void view_chat(const struct model *model, struct canvas *canvas)
{
    const struct paste_preview *step = paste_preview_of(model);
    int columns = ui_min(OVERLAY_COLUMNS, canvas->columns - 2);
    int inside = columns - (canvas->large ? 8 : 4);
    int margin = canvas->large, chrome_rows = 10 + 2 * margin, max_rows = canvas->rows - 2;
    struct table table = measure(model, inside);
    struct extent extent = measure_lines(model, canvas, &table, inside);
    if (canvas->large && extent.rows + (int)step->chat.count + chrome_rows <= max_rows) {
        table.spacing = 1;
        extent = measure_lines(model, canvas, &table, inside);
    }
    uint32_t used = 0;
    for (uint32_t i = 0; i < step->chat.count; i++)
        used += step->said[i].taken || step->said[i].joined;
    char tag[80];
    snprintf(tag, sizeof tag, tr(model->language, "%u used, %u skipped", "%u줄 사용, %u줄 제외"),
             used, step->chat.count - used);
    int rows = ui_min(extent.rows + chrome_rows, max_rows);
    struct rect box = {(canvas->rows - rows) / 2, (canvas->columns - columns) / 2, rows, columns};
    const char *legend = chat_legend(model);
    struct rect area = ui_overlay(
        canvas, box,
        &(struct ui_frame){.title = tr(model->language, "From the chat", "채팅에서 읽은 내용"),
                           .tag = tag,
                           .legend = legend});
    if (legend)
        canvas_spot(canvas, box.row + rows - 1, box.column + columns - 3 - ui_width(legend), 1,
                    ui_width(legend), spot_key(step->unknown[0] ? "Esc" : "e"));
    draw_table(model, canvas,
               (struct rect){area.row + margin, area.column, rows - chrome_rows + 2, area.columns},
               &table, extent);
    struct rect foot = {area.row + area.rows - 3 - margin, area.column, 3, area.columns};
    if (step->unknown[0]) {
        draw_name_question(model, canvas, foot);
        return;
    }
    draw_line_tools(model, canvas, (struct rect){foot.row - 1, area.column, 1, area.columns});
    draw_buttons(model, canvas, foot, used);
}
