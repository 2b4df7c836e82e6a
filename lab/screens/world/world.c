/* Lays out the sandbox: the caption, the diagram, the fault bar, the panels and the status bar. */
#include "lab/app/clock/drive.h"
#include "lab/screens/world/suggestion.h"
#include "lab/app/model/variants.h"
#include "lab/app/pictures/sandbox_view.h"
#include "lab/app/view/caption.h"
#include "lab/app/view/chrome.h"
#include "lab/app/view/fault_report.h"
#include "lab/screens/world/panels.h"
#include "lab/screens/world/screen.h"

#define TALL_ROWS         56
#define TALL_COLUMNS      160
#define MIN_EVENT_COLUMNS 48
#define TALL_PANEL_ROWS   23
#define MIN_PANEL_ROWS    3 /* A blank row, the figures and the status row. */

static void empty_draw(const struct model *model, struct canvas *canvas, struct rect body)
{
    static const char *const steps[][1 + LANGUAGES] = {
        {"a", "Add a web server, then MySQL, then a cache. They connect automatically.",
         "웹 서버, MySQL, 캐시를 차례로 추가합니다. 연결은 자동으로 됩니다."},
        {"p x", "Cut the power or kill a process, and watch what happens to the requests.",
         "전원을 차단하거나 프로세스를 죽이고 요청이 어떻게 되는지 관찰합니다."},
        {"m", "Raise the load until you find the bottleneck.",
         "부하를 높여 가며 병목을 찾습니다."}};
    enum language language = model->language;
    int large = canvas->large, columns = ui_min(body.columns, 88);
    struct rect card = {body.row + 1 + 3 * large, body.column + (body.columns - columns) / 2, 13,
                        columns};
    struct rect inside = ui_frame(
        canvas, card, 1 + 2 * large,
        &(struct ui_frame){tr(language, "Build a system", "시스템 만들기"), .border = STYLE_YOU});
    ui_text(canvas, inside.row + 1, inside.column, 0, STYLE_STRONG,
            tr(language, "The sandbox is empty. Press a to add your first component.",
               "샌드박스가 비어 있습니다. a를 눌러 첫 구성 요소를 추가하세요."));
    ui_button(canvas, inside.row + 3, inside.column,
              &(struct ui_button){"a", tr(language, "Add a component", "구성 요소 추가"),
                                  .primary = true, .padded = large});
    for (int i = 0, row = inside.row + 6; i < 3; i++) {
        ui_text(canvas, row, inside.column, 0, STYLE_YOU | STYLE_BOLD, steps[i][0]);
        row += ui_paragraph(canvas, (struct rect){row, inside.column + 5, 2, inside.columns - 5}, 0,
                            STYLE_MUTED, steps[i][1 + language]);
    }
}

static void caption_draw(struct frame_context *stage, struct canvas *canvas, struct rect *body)
{
    const struct model *model = stage->model;
    int columns = ui_min(body->columns, PAGE_TEXT_COLUMNS);
    const struct fault_report report = format_fault_report(stage, columns);
    struct system_caption caption = caption_of_system(stage, 0, columns, !report.covers_loss);
    if (model->look.now_ns == 0 && !drive_moving(&model->drive)) {
        caption.headline = model->look.title[0] ? model->look.title : caption.headline;
        caption.detail = tr(model->language, "Press " UI_YOU("Space") " to start the simulation.",
                            UI_YOU("Space") "를 누르면 시뮬레이션이 시작됩니다.");
    }
    int row = body->row + 1 + (caption.detail[0] != 0);
    live_caption(canvas, body, caption.headline, caption.detail);
    if (!report.exists)
        return;
    /* The block keeps its height while the detail comes and goes, so the diagram does not jump. */
    live_take_rows(body, FAULT_REPORT_ROWS - !canvas->large);
    for (int i = 0; i < FAULT_REPORT_ROWS; i++)
        ui_text(canvas, row + i, body->column, 0, i ? STYLE_TEXT : STYLE_STRONG, report.lines[i]);
}

/* Extends `area` upward into the diagram, as far as the diagram leaves its left side free. */
static struct rect with_free_corner(const struct canvas *canvas, struct rect area, int top,
                                    int rows)
{
    while (area.rows < rows && area.row > top) {
        const struct cell *cells = canvas->cells + (area.row - 1) * canvas->columns + area.column;
        int free = 0;
        while (free < area.columns && cells[free].bytes[0] == ' ')
            free++;
        if (free < MIN_EVENT_COLUMNS)
            break;
        area =
            (struct rect){area.row - 1, area.column, area.rows + 1, free - (free < area.columns)};
    }
    return area;
}

/* A power cut then takes down more than the selected component, so the hosts must be visible. */
static bool has_shared_host(const struct look *look)
{
    for (uint32_t i = 0; i < look->part_count; i++)
        for (uint32_t k = 0; k < i && catalog[look->parts[i].kind]->process; k++)
            if (catalog[look->parts[k].kind]->process &&
                look->parts[k].machine == look->parts[i].machine)
                return true;
    return false;
}

static int diagram_rows(struct frame_context *stage, const struct canvas *canvas, struct rect area,
                        bool tall, const struct map_options *options)
{
    int reserved = panels_compact_rows(stage) + MIN_PANEL_ROWS;
    if (canvas->large)
        reserved = tall ? TALL_PANEL_ROWS : panels_min_rows(stage);
    /* A message takes its rows from the panels, so that the diagram stays where it is. */
    area.rows += canvas->large ? live_foot_rows(stage->model, canvas) : 0;
    return sandbox_measure_system_height(stage, area.columns, area.rows - reserved, options);
}

/* A narrow key line has no room for Tab, so the key stands beside the name that it changes. */
static void draw_fault_bar(struct frame_context *stage, struct canvas *canvas, struct rect area)
{
    if (canvas->columns < CHROME_NARROW_COLUMNS && !canvas->phone && area.rows > 0) {
        int columns = ui_text(canvas, area.row, area.column, 0, STYLE_YOU | STYLE_BOLD, "Tab") + 1 -
                      area.column;
        canvas_spot(canvas, area.row, area.column, 1, columns - 1, spot_key("Tab"));
        area.column += columns;
        area.columns -= columns;
    }
    live_fault_bar(stage, canvas, area, !suggestion_is_offered(stage->model));
}

static void system_draw(struct frame_context *stage, struct canvas *canvas, struct rect body)
{
    const struct model *model = stage->model;
    bool tall = canvas->rows >= TALL_ROWS && canvas->columns >= TALL_COLUMNS;
    const struct map_options options = {.selected = model->selected,
                                        .hosts = tall || has_shared_host(&model->look)};
    live_take_last_rows(&body, live_foot_rows(model, canvas));
    caption_draw(stage, canvas, &body);
    suggestion_draw(model, canvas, &body);
    int bar_rows = live_fault_bar_rows(canvas);
    struct rect room = {0, 0, body.rows - bar_rows, body.columns};
    struct rect diagram = live_take_rows(&body, diagram_rows(stage, canvas, room, tall, &options));
    sandbox_draw_system(stage, canvas, diagram, &options);
    if (canvas->large || (!canvas->phone && body.rows > bar_rows + panels_min_rows(stage) + 1)) {
        draw_fault_bar(stage, canvas, live_take_rows(&body, bar_rows));
        live_take_rows(&body, !canvas->large || tall);
        panels_draw(stage, canvas, body, tall);
        return;
    }
    /* The latest events get the rows that a chart does not need. */
    int rows = body.rows - bar_rows - panels_compact_rows(stage);
    rows -= ui_max(0, ui_min(rows - PANEL_COMPACT_ROWS, 2));
    live_panel_draw(stage, canvas, live_take_last_rows(&body, rows));
    draw_fault_bar(stage, canvas, live_take_last_rows(&body, bar_rows));
    panels_draw_compact(stage, canvas, with_free_corner(canvas, body, diagram.row, 3));
}

void view_world(const struct model *model, struct canvas *canvas)
{
    static struct frame_context stage; /* It is too large for the stack. */
    struct live_header header = {tr(model->language, "Sandbox", "샌드박스"),
                                 .cost = !twins_exist(model)};
    char variant[LINE_BYTES];
    frame_context_init(&stage, model);
    frame_context_init_comparison(&stage);
    if (live_panel_get_inherited(model) && live_panel_get_inherited(model)->unit)
        stage.unit = live_panel_get_inherited(model)->unit;
    if (twins_exist(model) && model->twins.large) {
        twins_label_add(&TEXT(variant), model, model->twins.large - 1);
        header.note = frame_context_print(
            &stage, tr(model->language, "variant %c only", "변형 %c만 표시"), variant[0]);
        header.right = variant;
    }
    struct rect body = live_header(&stage, canvas, &header);
    if (stage.sides > 1)
        compare_draw(&stage, canvas, body);
    else if (!look_has_process(&model->look))
        empty_draw(model, canvas, body);
    else
        system_draw(&stage, canvas, body);
}
