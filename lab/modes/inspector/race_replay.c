/*
 * Implements the Collision tab, which shows the pairs of requests whose interleaving caused a data
 * anomaly, one pair at a time.
 */
#include "lab/app/model/variants.h"
#include "lab/modes/inspector/tab.h"

/* Finding a row without its event requires a scan, so the snapshot's metrics are used for that
 * anomaly. */
static bool applies(const struct model *model, const struct part *)
{
    bool found =
        status_is_wrong(&model->look.status) || (inspector_of(model)->tab == INSPECT_COLLISION);
    for (enum anomaly_kind kind = 0; kind < ANOMALY_ROW_WITHOUT_EVENT; kind++)
        found |= anomaly_pair(model_world(model), kind, 0) != NULL;
    return found;
}

static void open_tab(struct model *model, const struct part *)
{
    collision_view_open(&inspector_of(model)->collisions, model->session, 1u << twins_focus(model),
                        "");
}

/* The list is read again, because the clock may have advanced since the tab was opened. */
static void step(struct model *model, int delta)
{
    struct collision_view *view = &inspector_of(model)->collisions;
    const uint32_t index = view->index;
    open_tab(model, NULL);
    view->index = index;
    collision_view_step(view, delta);
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *)
{
    struct collision_view *view = &inspector_of(frame->model)->collisions;
    if (view->count == 0) {
        draw_caption(canvas, &area, race_replay_none.in[frame->model->language],
                     race_replay_coverage.in[frame->model->language]);
        return;
    }
    const struct race_replay *collision = collision_view_read(view, frame->model, NULL);
    area.columns = ui_min(area.columns, PAGE_TEXT_COLUMNS);
    live_take_rows(&area, ui_paragraph(canvas, area, 0, STYLE_STRONG,
                                       frame_context_print(frame, "%s " UI_MUTED("(%u/%u)"),
                                                           collision->headline, view->index + 1,
                                                           view->count)) +
                              canvas->large);
    const char *text =
        frame_context_print(frame, "%s%s" UI_STRONG("%s") " %s", collision->cause,
                            *collision->cause ? "\n" : "", collision->concept, collision->advice);
    if (area.rows - ui_paragraph_rows(area.columns, text) < 14)
        text = frame_context_print(frame, UI_STRONG("%s"), collision->concept);
    struct rect drawing = area;
    drawing.rows -= ui_paragraph_rows(area.columns, text) + canvas->large;
    race_view_draw(frame, canvas, drawing, collision);
    live_take_rows(&area, race_view_rows(collision, area.columns, drawing.rows) + canvas->large);
    ui_paragraph(canvas, area, 0, STYLE_TEXT, text);
}

const struct action collision_keys[] = {
    {"<-", ON_LINE, {"other collisions", "다른 충돌"}, .step = step, .by = -1, .shown = "←→"},
    {"->", UNLISTED, .step = step, .by = 1},
    {0}};

const struct tab collision_tab = {
    {"Collision", "충돌"}, applies, open_tab, draw, .pauses_clock = true};
