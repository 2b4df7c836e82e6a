/*
 * Runs and draws the live preview of the selected lesson or experiment in the home screen's card.
 */
#include "lab/modes/home/preview.h"

#include <stdlib.h>
#include <string.h>

#include "lab/modes/explore/explore.h"
#include "lab/app/model/guide.h"
#include "lab/course/path/home.h"
#include "lab/course/path/path.h"
#include "lab/app/open/open.h"
#include "lab/modes/home/card.h"
#include "lab/pictures/picture.h"
#include "lab/app/input/update.h"
#include "lab/base/paths/content_paths.h"
#include "lab/modes/home/screen.h"

struct preview *preview_of(const struct model *model)
{
    return screen_state(model, PLACE_HOME);
}

/* An answer has no picture of its own, and the takeaways need the whole card. */
bool preview_shows_experiment(const struct model *model)
{
    uint32_t cursor = home_card_get_step(model);
    if (path_get_kind(cursor) == PATH_QUESTION)
        return path_get_item(model, cursor)->tour != NULL;
    return path_get_kind(cursor) == PATH_TOUR || path_get_kind(cursor) == PATH_ANSWER;
}

bool preview_has_picture(const struct model *model)
{
    const uint32_t step = home_card_get_step(model);
    return step < home_of(model)->lesson_count || preview_shows_experiment(model) ||
           (path_get_drill(model, step) && !path_is_incident(model, step));
}

static bool is_visible(const struct model *model)
{
    return model->screen == PLACE_HOME && model->overlay == OVERLAY_NONE &&
           preview_has_picture(model) && !home_shows_only_steps(model) &&
           !update_is_too_small(model);
}

static bool is_current(const struct model *model)
{
    return preview_of(model)->cursor == home_card_get_step(model) + 1;
}

/* Returns the preview's model, or NULL if it is not open. A lesson with an error has no preview,
 * and the error is shown when the user opens the lesson. */
static struct model *current_preview_model(const struct model *model)
{
    struct model *preview_model = preview_of(model)->model;
    bool is_open =
        preview_model && (explore_is_shown(preview_model) || preview_model->screen->draw_preview ||
                          (preview_model->guide && preview_model->session));
    return is_open && is_current(model) ? preview_model : NULL;
}

void preview_close(struct model *model)
{
    struct preview *preview = preview_of(model);
    if (preview->model)
        model_release(preview->model);
    free(preview->model);
    *preview = (struct preview){.paused = preview->paused};
}

/* The second model has its own list, which lacks the lessons that were opened by path. */
static void open_lesson_in(struct model *preview_model, const struct lesson *lesson)
{
    const char *world = lesson->world_path;
    char folder[CONTENT_PATH_BYTES];
    uint32_t index;
    text_printf(&TEXT(folder), "%.*s", (int)(strlen(world) - strlen("/world.lab")), world);
    if (home_folder(preview_model, folder, &index))
        screen_enter(preview_model, "lesson", index);
}

/* A file may have changed before the second model read its list, so it may lack the step. */
static void open_tour_in(struct model *preview_model, uint32_t step)
{
    if (path_get_kind(step) == PATH_ANSWER)
        step = path_make_step(PATH_TOUR, step % PATH_KIND_STEPS);
    if (path_find_topic(preview_model, step, NULL))
        path_open_afresh(preview_model, step);
}

static void open_selected(struct model *model)
{
    struct preview *preview = preview_of(model);
    uint32_t cursor = home_card_get_step(model);
    preview->cursor = cursor + 1;
    model->redraw = true;
    if (!preview->model) {
        preview->model = malloc(sizeof *preview->model);
        if (!preview->model)
            return;
        model_init(preview->model, model->screens, model->language);
        preview->model->slices = true;
    }
    model_home(preview->model);
    if (path_get_experiment(model, cursor))
        open_tour_in(preview->model, cursor);
    else if (path_get_drill(model, cursor))
        screen_enter(preview->model, "drill", cursor);
    else
        open_lesson_in(preview->model, home_of(model)->lessons[cursor]);
    if (explore_is_shown(preview->model))
        explore_enter_preview_mode(preview->model);
    else if (current_preview_model(model) && preview->model->guide)
        preview->model->guide->prepare_preview(preview->model);
}

bool preview_is_animating(const struct model *model)
{
    if (!is_visible(model) || !is_current(model))
        return is_visible(model);
    const struct model *preview_model = current_preview_model(model);
    return preview_model && !preview_of(model)->paused && update_wants_frames(preview_model);
}

static void propagate_redraw(struct model *model, struct model *preview_model)
{
    model->redraw |= preview_model->redraw;
    preview_model->redraw = false;
}

void preview_advance(struct model *model, uint64_t elapsed_ns)
{
    if (is_visible(model) && !is_current(model))
        open_selected(model);
    if (!preview_is_animating(model))
        return;
    current_preview_model(model)->reduces_motion = model->reduces_motion;
    update_time(current_preview_model(model), elapsed_ns);
    propagate_redraw(model, current_preview_model(model));
}

bool preview_work(struct model *model)
{
    struct model *preview_model =
        is_visible(model) && !preview_of(model)->paused ? current_preview_model(model) : NULL;
    if (!preview_model)
        return false;
    bool has_more = update_work(preview_model);
    propagate_redraw(model, preview_model);
    return has_more;
}

void preview_sync_language(struct model *model)
{
    if (preview_of(model)->model)
        model_set_language(preview_of(model)->model, model->language);
}

void preview_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame; /* Static because it is too large for the stack. */
    const struct model *preview_model = current_preview_model(model);
    if (!preview_model)
        return;
    if (preview_model->screen->draw_preview) {
        preview_model->screen->draw_preview(preview_model, canvas);
        return;
    }
    if (explore_is_shown(preview_model)) {
        explore_draw_preview(preview_model, canvas);
        return;
    }
    preview_model->guide->prepare_frame(&frame, preview_model);
    picture_draw_frame(&frame, canvas);
}
