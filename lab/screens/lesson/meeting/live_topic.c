/*
 * Plays a core topic's Guess and Watch on its tour. The flow keeps the guesses as it does for
 * a lesson, but Explore runs the system, so the model has no session.
 */
#include <assert.h>

#include "lab/app/clock/drive.h"
#include "lab/app/explore/layout.h"
#include "lab/app/input/keys.h"
#include "lab/app/view/page.h"
#include "lab/course/experiment/tour.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/screens/lesson/meeting/records.h"
#include "lab/screens/lesson/meeting/storage.h"
#include "lab/screens/lesson/steps/screen.h"

static const struct explore_host live_topic_host = {0};

static const struct tour_guess *get_live_guess(const struct explore *explore)
{
    assert(explore->tour);
    return &explore->tour->stops[tour_find_guess_stop(explore->tour)].guess;
}

/* --- The result ------------------------------------------------------------------------------- */

/* A stop pauses at the moment whose figures agree with the answer. */
static bool is_paused_at_stop(const struct explore *explore)
{
    return explore->player.is_auto_paused && !explore_is_computing(explore);
}

static void record_stop_caption(struct model *model, enum recap_part part)
{
    struct recap *recaps = meeting_of(model)->records[meeting_of(model)->at].recaps;
    const enum language shown_language = model->language;
    for (model->language = 0; model->language < LANGUAGES; model->language++) {
        struct explore_caption caption;
        struct text text = TEXT_CLEARED(recaps[model->language].parts[part]);
        explore_make_caption(&caption, model);
        recap_append_prose(&text, caption.is_pending ? "" : caption.headline);
        text_add(&text, caption.detail[0] ? " " : "");
        recap_append_prose(&text, caption.detail);
    }
    model->language = shown_language;
    store_recaps(model);
}

bool live_topic_has_new_result(const struct model *model)
{
    return model->screen == &live_watch_screen && !flow_of(model)->ended &&
           is_paused_at_stop(explore_get_state(model));
}

void live_topic_record_result(struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    struct flow *flow = flow_of(model);
    if (!live_topic_has_new_result(model))
        return;
    const struct experiment_result *result = &explore_get_selected_row(explore)->result;
    flow->counted[0].number = tour_find_right_choice(get_live_guess(explore), result);
    /* A run that failed or ran out of memory has not reached the moment that decides. */
    flow->counted_known[0] = flow->counted[0].number != EXPERIMENT_NONE && !result->error.id &&
                             !explore->player.limit_ns;
    flow->ended = model->redraw = true;
    if (!meeting_is_on(model))
        return;
    save_counted(model);
    records_from_flow(model);
    record_stop_caption(model, RECAP_OBSERVED);
}

/* --- The steps -------------------------------------------------------------------------------- */

static bool open_topic_tour(struct model *model)
{
    const struct lesson *topic = flow_of(model)->lesson;
    if (explore_get_state(model)->host == &live_topic_host)
        return true;
    struct experiment *experiment = topic_lesson_open_experiment(topic, model->language);
    if (!experiment) {
        model_home(model);
        model_tell(
            model,
            tr(model->language, "The experiment %s cannot be read.", "%s 실험을 읽을 수 없습니다."),
            topic->id);
        return false;
    }
    struct explore_options options = {.host = &live_topic_host,
                                      .tour = topic_lesson_find_tour(experiment)};
    explore_hide(&options, &options.tour->hidden);
    explore_open(model, experiment, &options);
    return true;
}

static void skip_to_stop_result(struct explore *explore)
{
    player_skip_to_result(&explore->player);
    player_play(&explore->player, explore->player.pause_ns);
}

static bool shows_stop_text(const struct explore *explore)
{
    const struct experiment_stop *stop = explore_get_tour_stop(explore);
    return stop && (is_paused_at_stop(explore) || explore_stop_is_immediate(explore, stop));
}

/* The sandbox returns to the step, but it was opened from the answer or from a "what if". */
static void resume_after_sandbox(struct model *model)
{
    model_close_session(model);
    drive_reset(&model->drive);
    model->guide = NULL;
    explore_resume(model);
    model_show_first(model, meeting_of(model)->sandbox_from);
}

void live_topic_enter_step(struct model *model, enum lesson_step step)
{
    struct explore *explore = explore_get_state(model);
    struct flow *flow = flow_of(model);
    model->asking = FIELD_NONE;
    model->message[0] = 0;
    if (explore->is_suspended) {
        resume_after_sandbox(model);
        return;
    }
    if (meeting_is_on(model) && flow->step == STEP_PREDICT && shows_stop_text(explore))
        record_stop_caption(model, RECAP_SCENARIO);
    if (!open_topic_tour(model))
        return;
    const bool is_guess = step <= STEP_PREDICT;
    flow->step = flow->furthest = is_guess ? STEP_PREDICT : STEP_WATCH;
    model_show_first(model, is_guess ? flow->group->guess_screen : &live_watch_screen);
    explore_go_to_tour_stop(model, is_guess ? tour_find_guess_stop(explore->tour)
                                            : get_live_guess(explore)->answer_stop);
    if (step > STEP_WATCH || (is_guess && !shows_stop_text(explore)))
        skip_to_stop_result(explore);
    save_step(model);
    if (is_guess)
        flow_ask(model);
}

void live_topic_open(struct model *model, struct lesson *topic, const struct flow_group *group)
{
    assert(lesson_is_topic(topic) && group->enter_topic_step);
    model_home(model);
    drive_reset(&model->drive);
    model->look.seed = 0; /* A guest's line must not depend on the lesson that was open before. */
    *flow_of(model) = (struct flow){.lesson = topic, .group = group, .people = 1};
    group->joined(model);
    live_topic_enter_step(model, save_begin(model));
}

/* --- Watch ------------------------------------------------------------------------------------ */

static bool has_live_result(const struct model *model)
{
    return flow_of(model)->ended;
}

static bool has_next_tour_stop(const struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    return has_live_result(model) && explore_is_touring(explore) &&
           explore->position.stop < topic_lesson_find_last_stop(explore->tour);
}

static bool plays_whole_tour(const struct model *model)
{
    return meeting_of(model)->agenda.has_tours && has_next_tour_stop(model);
}

static bool awaits_live_result(const struct model *model)
{
    return !has_live_result(model) || explore_awaits_result(explore_get_state(model));
}

static void go_to_next_tour_stop(struct model *model)
{
    explore_go_to_tour_stop(model, explore_get_state(model)->position.stop + 1);
}

static void press_watch_button(struct model *model)
{
    struct explore *explore = explore_get_state(model);
    if (awaits_live_result(model)) {
        if (!explore->player.is_auto_paused)
            skip_to_stop_result(explore);
    } else if (plays_whole_tour(model)) {
        go_to_next_tour_stop(model);
    } else {
        flow_of(model)->group->after_why(model);
    }
}

static const char *get_next_stop_label(const struct model *model)
{
    return explore_get_tour_stop(explore_get_state(model))->button.in[model->language];
}

static const char *get_watch_button_label(const struct model *model)
{
    if (awaits_live_result(model))
        return tr(model->language, "Skip to the result", "결과로 건너뛰기");
    if (plays_whole_tour(model))
        return get_next_stop_label(model);
    return meeting_is_on(model) ? tr(model->language, "See the answer", "답변 보기")
                                : lesson_next_label(model);
}

static void append_live_verdict(struct text *to, const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct explore *explore = explore_get_state(model);
    if (!flow->counted_known[0] || explore->position.stop != get_live_guess(explore)->answer_stop)
        return;
    struct question_record record = {.answered = true, .answer.number = flow->counted[0].number};
    text_add(&TEXT(record.answer.lesson), flow->lesson->id);
    text_add(&TEXT(record.answer.question), flow_question(model)->name);
    for (uint32_t i = 0; i < flow->people; i++)
        record.guesses[i] = (struct guess_record){.guessed = flow->guesses[0][i].locked,
                                                  .last = flow->guesses[0][i].number};
    text_printf(to, UI_YOU("%s") " \x01", tr(model->language, "Result:", "결과:"));
    question_add_styled(to, flow_question(model)->choices[record.answer.number]);
    text_add(to, "\x02   ");
    record_add_verdict(to, model, &record);
}

static void draw_watch_buttons(const struct model *model, struct canvas *canvas, struct rect line)
{
    struct ui_button buttons[3] = {{"Enter", get_watch_button_label(model), .primary = true}};
    int count = 1;
    if (meeting_offers_what_if(model))
        buttons[count++] =
            (struct ui_button){"w", .label = tr(model->language, "What if?", "직접 실험")};
    if (has_next_tour_stop(model) && !plays_whole_tour(model))
        buttons[count++] = (struct ui_button){"T", .label = get_next_stop_label(model)};
    if (canvas->phone) {
        lesson_phone_buttons(canvas, line, buttons[0], buttons[1]);
        return;
    }
    for (int i = 0, column = line.column; i < count; i++) {
        buttons[i].padded = canvas->large;
        if (column + ui_button_width(canvas, &buttons[i]) <= line.column + line.columns)
            column = ui_button(canvas, line.row, column, &buttons[i]) + 2;
    }
}

static void draw_live_watch(const struct model *model, struct canvas *canvas)
{
    char verdict[EXPLORE_TEXT_BYTES] = "";
    struct rect body = lesson_header(model, canvas);
    struct rect line = {body.row + body.rows - 1 - 2 * canvas->large, body.column, 1, body.columns};
    if (canvas->phone)
        line = lesson_phone_row(canvas);
    draw_watch_buttons(model, canvas, line);
    append_live_verdict(&TEXT(verdict), model);
    line.rows = ui_max(1 + canvas->phone, ui_paragraph_rows(body.columns, verdict));
    line.row -= line.rows + (canvas->large || canvas->phone);
    ui_paragraph(canvas, line, 0, STYLE_TEXT, verdict);
    body.rows = line.row - body.row;
    explore_draw_run(model, canvas, body, false);
}

static void describe_live_watch(const struct model *model, struct text *to)
{
    char styled[EXPLORE_TEXT_BYTES] = "";
    char plain[EXPLORE_TEXT_BYTES];
    append_live_verdict(&TEXT(styled), model);
    ui_unstyled(plain, sizeof plain, styled);
    text_printf(to, "%s\n", plain);
    explore_append_table(to, explore_get_state(model), model->language);
}

/* A row, a tab or a component would change the run that was guessed, so it starts a "what if". */
static void click_watched_item(struct model *model, int32_t item)
{
    if (!meeting_offers_what_if(model))
        return;
    meeting_open_what_if(model);
    explore_click_item(model, item);
}

/* The clock must not pass the moment that decides the guess. */
static void seek_watched_run(struct model *model, uint64_t time_ns)
{
    if (has_live_result(model) || time_ns < explore_get_state(model)->player.clock_ns)
        explore_seek(model, time_ns);
    else
        press_watch_button(model);
}

static void step_watched_run(struct model *model, int by)
{
    seek_watched_run(model, panel_step_time(explore_get_state(model)->player.clock_ns, by));
}

static bool watches_timeline(const struct model *model)
{
    return !explore_get_state(model)->player.is_clip;
}

static bool can_pause_watch(const struct model *model)
{
    return has_live_result(model) || !explore_get_state(model)->player.is_auto_paused;
}

static const struct action live_watch_keys[] = {
    {"Enter", IN_HELP, {"continue", "계속"}, .call = press_watch_button, .second = ']'},
    {"T",
     IN_HELP,
     {"continue the tour", "둘러보기 계속"},
     .call = go_to_next_tour_stop,
     .here = has_next_tour_stop},
    {"Space",
     ON_LINE,
     {"pause or play", "일시 정지, 재생"},
     .call = explore_toggle_pause,
     .here = can_pause_watch,
     .group = KEYS_TIME},
    PANEL_KEYS_TIME(IN_HELP, step_watched_run, .here = watches_timeline, .group = KEYS_TIME),
    PANEL_KEY_CHART(.here = explore_has_hidden_cards),
    {"r", IF_ROOM, {"replay", "다시 실행"}, .call = explore_replay, .group = KEYS_TIME},
    {"Esc", ON_LINE, {"leave", "나가기"}, .call = keys_home, .group = KEYS_GENERAL},
    {0}};

const struct screen live_watch_screen = {.name = "live-watch",
                                         .shows = SHOWS_EXPERIMENT | SHOWS_PHONE | SHOWS_WORK,
                                         .back = TO_HOME,
                                         .draw = draw_live_watch,
                                         .keys = live_watch_keys,
                                         .item_clicked = click_watched_item,
                                         .seek = seek_watched_run,
                                         .describe = describe_live_watch};
