/* Moves the clock while the user drags on a timeline. See timeline_drag.h. */
#include "lab/app/input/timeline_drag.h"

#include "lab/app/clock/task.h"
#include "lab/app/model/screens.h"

#define DRAG_MAX_COLUMNS 1024
/* After a slow seek the next frame is already due, so this pause lets queued motion be read. */
#define DRAG_SEEK_GAP_NS (10 * MS_NS)

struct timeline_drag {
    const struct screen *screen; /* It is NULL unless the button went down on a timeline. */
    /* The axis is copied at the press, because a seek may scroll, rescale or move the timeline. */
    uint32_t times_ms[DRAG_MAX_COLUMNS];
    int first_column, last_column, column;
    bool has_moved, is_pending;
    uint64_t next_seek_wall_ns;
};

static struct timeline_drag *timeline_drag_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct timeline_drag)};
    return model_state(model, &type);
}

bool timeline_can_seek(const struct model *model)
{
    return model->screen->seek && model->overlay == OVERLAY_NONE && !model_asks_line(model) &&
           !task_is_on(model);
}

static void begin_drag(struct model *model, const struct canvas *canvas, const struct key *key)
{
    struct timeline_drag *drag = timeline_drag_of(model);
    *drag = (struct timeline_drag){.first_column = key->column, .column = key->column};
    if (!timeline_can_seek(model) || key->column >= DRAG_MAX_COLUMNS ||
        canvas_spot_at(canvas, key->row, key->column).kind != SPOT_TIME)
        return;
    drag->screen = model->screen;
    uint32_t time_ms = 0; /* A label that covers some columns repeats the time to its left. */
    for (int column = 0; column < DRAG_MAX_COLUMNS; column++) {
        struct spot spot = canvas_spot_at(canvas, key->row, column);
        if (spot.kind == SPOT_TIME) {
            /* Each card repeats the times, and a drag stays on the card where it began. */
            const bool starts_card = (uint32_t)spot.value < time_ms;
            if (starts_card && column > key->column)
                break;
            if (starts_card)
                drag->first_column = column;
            time_ms = (uint32_t)spot.value;
            drag->last_column = column;
            if (column < drag->first_column)
                drag->first_column = column;
        }
        drag->times_ms[column] = time_ms;
    }
}

static void move_drag(struct timeline_drag *drag, int column)
{
    if (column < drag->first_column)
        column = drag->first_column;
    if (column > drag->last_column)
        column = drag->last_column;
    if (!drag->screen || (drag->has_moved && column == drag->column))
        return;
    drag->column = column;
    drag->has_moved = drag->is_pending = true;
}

static void flush_drag(struct model *model)
{
    struct timeline_drag *drag = timeline_drag_of(model);
    bool was_pending = drag->is_pending;
    drag->is_pending = false;
    if (!was_pending || model->screen != drag->screen || !timeline_can_seek(model))
        return;
    model->message[0] = 0;
    model->redraw = true;
    model->screen->seek(model, drag->times_ms[drag->column] * (uint64_t)MS_NS);
    if (model->wall_ns)
        drag->next_seek_wall_ns = model->wall_ns() + DRAG_SEEK_GAP_NS;
}

bool timeline_drag_handle(struct model *model, const struct canvas *canvas, const struct key *key)
{
    struct timeline_drag *drag = timeline_drag_of(model);
    if (key->code == KEY_CODE_MOTION) {
        move_drag(drag, key->column);
        return true;
    }
    if (key->code == KEY_CODE_PRESS) {
        begin_drag(model, canvas, key);
        return true;
    }
    if (drag->screen && (key->code == KEY_CODE_CLICK || key->code == KEY_CODE_DRAG)) {
        move_drag(drag, drag->column); /* A pointer that never left its column seeks now. */
        flush_drag(model);
        drag->screen = NULL;
        return true;
    }
    flush_drag(model); /* A key acts at the moment that the pointer has reached. */
    return false;
}

bool timeline_drag_is_pending(const struct model *model)
{
    return timeline_drag_of(model)->is_pending;
}

void timeline_drag_on_frame(struct model *model)
{
    const struct timeline_drag *drag = timeline_drag_of(model);
    if (drag->is_pending && (!model->wall_ns || model->wall_ns() >= drag->next_seek_wall_ns))
        flush_drag(model);
}
