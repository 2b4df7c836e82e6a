/* Draws the embedded view: the title and clock, the diagram, and the status bar. */
#include "lab/app/clock/drive.h"
#include "lab/app/model/guide.h"
#include "lab/app/view/status_bar.h"
#include "lab/course/path/home.h"
#include "lab/modes/embed/screen.h"
#include "lab/pictures/map/map.h"
#include "lab/pictures/picture.h"
#include "lab/tui/ui/controls.h"

enum { MAX_DIAGRAM_ROWS = 10, ROOMY_ROWS = 15 };

static void draw_title(const struct model *model, struct canvas *canvas, struct rect body)
{
    const struct embed *embed = embed_of(model);
    const char *title =
        embed->lesson ? home_of(model)->lessons[embed->lesson - 1]->text[model->language].title
                      : model->look.title;
    uint64_t speed = drive_speed(&model->drive);
    char time[32], clock[96];
    struct text text = TEXT(clock);
    ui_format_time(time, sizeof time, model->look.now_ns, model->language);
    text_printf(&text, UI_STRONG("%s %s") "  ", model->drive.playing ? "▶" : "■", time);
    if (model->drive.playing) {
        text_add_decimal(&text, (int64_t)speed, 3);
        text_add(&text, "×");
    } else {
        text_add(&text, tr(model->language, "paused", "일시 정지"));
    }
    int end = ui_right(canvas, 0, body.column + body.columns, STYLE_MUTED, clock);
    ui_text_ellipsis(canvas, 0, body.column, end - 2, STYLE_STRONG, title);
}

/* A lesson's diagram is designed for the size that it has in the lesson. */
static void draw_lesson(struct frame_context *frame, struct canvas *canvas, struct rect body)
{
    struct canvas subcanvas;
    int rows = ui_min(body.rows, MAX_DIAGRAM_ROWS);
    struct rect diagram = {body.row + (body.rows - rows) / 2, body.column, rows, body.columns};
    if (!ui_part_begin(&subcanvas, canvas, diagram))
        return;
    picture_draw_frame(frame, &subcanvas);
    ui_part_end(&subcanvas, canvas, diagram);
}

/* Compared variants are stacked, each below its name. */
static void draw_diagrams(struct frame_context *frame, struct canvas *canvas, struct rect body)
{
    int heading_rows = frame->sides > 1, rows_per_side = body.rows / (int)frame->sides;
    for (unsigned side = 0; side < frame->sides && rows_per_side > heading_rows; side++) {
        const struct map_options options = {.side = side};
        int top = body.row + (int)side * rows_per_side;
        int rows = map_height(frame, body.columns, rows_per_side - heading_rows, &options);
        if (heading_rows)
            ui_heading(canvas, top, body.column, body.columns, frame->case_names[side], NULL);
        map_show(frame, canvas,
                 (struct rect){top + heading_rows + (rows_per_side - heading_rows - rows) / 2,
                               body.column, rows, body.columns},
                 &options);
    }
}

void view_embed(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame; /* Static because it is too large for the stack. */
    if (!model->session || session_state(model->session) == SESSION_FAILED) {
        ui_paragraph(canvas, ui_whole(canvas), 0, STYLE_WARN, model->message);
        return;
    }
    if (model->guide) {
        model->guide->prepare_frame(&frame, model);
    } else {
        frame_context_init(&frame, model);
        frame_context_init_comparison(&frame);
    }
    int top = 1 + (canvas->rows >= ROOMY_ROWS), bar_rows = canvas->large ? 5 : 2;
    struct rect body = {top, 1, canvas->rows - top - bar_rows, canvas->columns - 2};
    draw_title(model, canvas, body);
    if (top > 1)
        ui_rule(canvas, 1, body.column, body.columns);
    if (model->guide)
        draw_lesson(&frame, canvas, body);
    else
        draw_diagrams(&frame, canvas, body);
    struct status_bar bar = status_bar_of(&frame);
    bar.shows_component_names = !model->guide;
    bar.one_row = model->guide != NULL;
    if (body.rows > 0)
        status_bar_draw(canvas, (struct rect){top + body.rows, body.column, bar_rows, body.columns},
                        &bar);
}
