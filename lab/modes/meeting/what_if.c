/*
 * Lets the host open Explore after Watch, with nothing hidden, to answer a "what if" question. The
 * lesson's run is not affected, because Explore has its own runs.
 */
#include "lab/app/clock/drive.h"
#include "lab/modes/explore/story/story.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/modes/meeting/live_topic.h"

bool meeting_offers_what_if(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    if (meeting_is_on(model) && lesson_is_topic(flow->lesson))
        return (model->screen == &live_watch_screen && flow->ended) ||
               model->screen == &text_answer_screen ||
               (model->screen == &conclusion_screen && tradeoffs_is_shown(model));
    return meeting_is_on(model) && flow->ended && flow->step >= STEP_WATCH &&
           !flow->explore_is_broken && lesson_has_experiment(flow->lesson) &&
           !explore_is_shown(model);
}

void meeting_open_sandbox(struct model *model, const char *path, const char *script)
{
    meeting_of(model)->sandbox_from = model->screen;
    flow_open_sandbox(model, path, script);
}

static void close_what_if_screen(struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    explore_close(model);
    if (meeting->what_if_from == &conclusion_screen)
        meeting_open_answer(model, meeting->stage_index);
    else if (meeting->what_if_from == &live_watch_screen)
        live_topic_enter_step(model, STEP_EXPLAIN);
    else
        model_show_first(model, meeting->what_if_from);
}

/* The run that the group has watched continues, with every setting and fault. */
static void open_topic_what_if(struct model *model)
{
    static const struct words back = {{"Back to the meeting", "모임으로 돌아가기"}};
    static const struct explore_host host = {
        &back, close_what_if_screen, .open_sandbox = meeting_open_sandbox, .is_side_trip = true};
    struct explore *explore = explore_get_state(model);
    meeting_of(model)->what_if_from = model->screen;
    if (model->screen == &conclusion_screen || model->screen == &text_answer_screen)
        live_topic_enter_step(model, STEP_EXPLAIN);
    if (!explore->experiment)
        return;

    live_topic_keep_position(model);
    explore->host = &host;
    explore->hidden = (struct experiment_mask){0};
    explore_leave_tour(model);
    explore->position.paused_stop_number = 0;
    explore->tour = NULL;
    explore->undo_count = 0; /* The earlier positions are stops of the tour. */
    model_show_first(model, &what_if_screen);
}

/* Explore opens where the tour ends, because that table shows the lesson's comparison. */
static void open_lesson_what_if(struct model *model)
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

void meeting_open_what_if(struct model *model)
{
    if (lesson_is_topic(flow_of(model)->lesson))
        open_topic_what_if(model);
    else
        open_lesson_what_if(model);
}

static void draw_what_if_screen(const struct model *model, struct canvas *canvas)
{
    explore_draw(model, canvas, lesson_header(model, canvas));
}

static bool is_topic_what_if(const struct model *model)
{
    return explore_is_shown(model) && explore_get_state(model)->host->is_side_trip;
}

static const struct action what_if_keys[] = {
    {.also = explore_screen_keys, .here = explore_is_shown},
    {"]", UNLISTED, .call = close_what_if_screen, .here = is_topic_what_if},
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = close_what_if_screen, .group = KEYS_GENERAL},
    {0}};

const struct screen what_if_screen = {.name = "what-if",
                                      .shows = SHOWS_EXPERIMENT | SHOWS_PHONE | SHOWS_WORK,
                                      .back = TO_HOME,
                                      .draw = draw_what_if_screen,
                                      .keys = what_if_keys,
                                      .step = explore_select_adjacent_value,
                                      .choices = story_get_choices,
                                      .row_clicked = explore_click_row,
                                      .item_clicked = explore_click_item,
                                      .seek = explore_seek,
                                      .list_menu = explore_list_menu_items,
                                      .describe = explore_describe_screen};
