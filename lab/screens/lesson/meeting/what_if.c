/*
 * Lets the host open Explore after Watch, with nothing hidden, to answer a "what if" question. The
 * lesson's run is not affected, because Explore has its own runs.
 */
#include "lab/app/clock/drive.h"
#include "lab/app/explore/explore.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/steps/screen.h"

bool meeting_offers_what_if(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return meeting_is_on(model) && flow->ended && flow->step >= STEP_WATCH &&
           !flow->explore_is_broken && lesson_has_experiment(flow->lesson) &&
           !explore_is_shown(model);
}

/* Explore opens where the tour ends, because that table shows the lesson's comparison. */
void meeting_open_what_if(struct model *model)
{
    static const struct explore_host host = {.open_sandbox = flow_open_sandbox};
    struct explore_options options = {.host = &host};
    struct explore_position position;
    char reason[LINE_BYTES] = "";
    struct experiment *experiment = experiment_open_lesson(flow_of(model)->lesson, &options.tour,
                                                           model->language, &TEXT(reason));
    if (!experiment) {
        model_tell(model, "%s", reason);
        return;
    }
    if (options.tour) {
        const struct experiment_stop *last = &options.tour->stops[options.tour->stop_count - 1];
        position = (struct explore_position){.plan = last->plan,
                                             .tab = last->tab == EXPERIMENT_NONE ? 0 : last->tab,
                                             .stop = EXPERIMENT_NONE};
        options.position = &position;
    }
    drive_play(model, false);
    meeting_of(model)->what_if_from = model->screen;
    model_show_first(model, &what_if_screen);
    explore_open(model, experiment, &options);
}

static void close_what_if_screen(struct model *model)
{
    explore_close(model);
    model_show_first(model, meeting_of(model)->what_if_from);
}

static void draw_what_if_screen(const struct model *model, struct canvas *canvas)
{
    explore_draw(model, canvas, lesson_header(model, canvas));
}

static const struct action what_if_keys[] = {
    {.also = explore_screen_keys, .here = explore_is_shown},
    {"Esc",
     ON_LINE,
     {"back to the question", "질문으로 돌아가기"},
     .call = close_what_if_screen,
     .group = KEYS_GENERAL},
    {0}};

const struct screen what_if_screen = {.name = "what-if",
                                      .shows = SHOWS_EXPERIMENT | SHOWS_PHONE | SHOWS_WORK,
                                      .back = TO_HOME,
                                      .draw = draw_what_if_screen,
                                      .keys = what_if_keys,
                                      .step = explore_select_adjacent_value,
                                      .row_clicked = explore_click_row,
                                      .item_clicked = explore_click_item,
                                      .seek = explore_seek,
                                      .list_menu = explore_list_menu_items,
                                      .describe = explore_describe_screen};
