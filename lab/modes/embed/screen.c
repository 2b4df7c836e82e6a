/*
 * Plays the embedded view automatically. It shows the final state for a moment and then starts
 * over.
 */
#include "lab/modes/embed/screen.h"

#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/model/guide.h"
#include "lab/app/open/open.h"
#include "lab/tui/term/host.h"

#define END_HOLD_NS      (4 * SECOND_NS)
#define EXTRA_PLAY_NS    (10 * SECOND_NS) /* A run is often shared right after its fault. */
#define MAX_EMBED_LOOP_S 90               /* A longer run is played faster. */

static void world_begin(struct model *model)
{
    struct embed *embed = embed_of(model);
    uint64_t shared_ns = session_shared_end(model->session);
    embed->end_ns = shared_ns && shared_ns < TIME_NEVER - EXTRA_PLAY_NS
                        ? shared_ns + EXTRA_PLAY_NS
                        : session_usual_end(model->session);
    for (int previous_speed = -1;
         embed->end_ns != TIME_NEVER && previous_speed != model->drive.speed &&
         embed->end_ns / MS_NS / drive_speed(&model->drive) > MAX_EMBED_LOOP_S;) {
        previous_speed = model->drive.speed;
        drive_faster(model, 1);
    }
}

static void start_embed_playback(struct model *model)
{
    struct embed *embed = embed_of(model);
    embed->end_shown_ns = 0;
    if (embed->lesson)
        screen_enter(model, "watch", embed->lesson - 1);
    else if (model->session)
        world_begin(model);
    model_show_first(model, PLACE_EMBED);
    drive_play(model, true);
}

static void open_embed(struct model *model, uint64_t lesson_number)
{
    *embed_of(model) = (struct embed){.lesson = lesson_number};
    start_embed_playback(model);
}

static void restart_embed_playback(struct model *model)
{
    char file[LINE_BYTES];
    memcpy(file, model->file, sizeof file);
    if (!embed_of(model)->lesson)
        model_open_script(model, file, model->script, strlen(model->script));
    start_embed_playback(model);
}

static bool is_over(const struct model *model)
{
    uint64_t end_ns = embed_of(model)->end_ns;
    if (!model->drive.playing || model->guide)
        return !model->drive.playing;
    return end_ns == TIME_NEVER ? session_state(model->session) == SESSION_WAITING
                                : session_now(model->session) >= end_ns;
}

static bool is_animating(const struct model *model)
{
    return model->screen == PLACE_EMBED && model->session && !embed_of(model)->paused;
}

static void on_time_passed(struct model *model, uint64_t elapsed_ns)
{
    struct embed *embed = embed_of(model);
    if (!is_animating(model))
        return;
    if (!model->guide && model->drive.goal_ns > embed->end_ns)
        model->drive.goal_ns = embed->end_ns;
    if (!is_over(model))
        return;
    if (!embed->end_shown_ns)
        drive_play(model, false);
    embed->end_shown_ns += elapsed_ns + 1;
    if (embed->end_shown_ns > END_HOLD_NS)
        restart_embed_playback(model);
}

static void press_pause(struct model *model)
{
    struct embed *embed = embed_of(model);
    embed->paused = !embed->paused;
    if (!embed->end_shown_ns && (!model->guide || guided_run(model) != GUIDED_NONE))
        drive_play(model, !embed->paused);
}

static void press_quit(struct model *model)
{
    model->quit = true;
}

static bool is_in_terminal(const struct model *)
{
    return !host_is_page();
}

static unsigned recording_mask(const struct model *model)
{
    return model->guide ? screen_named(model, "watch")->records(model) : 0;
}

static bool shows_comparison(const struct model *)
{
    return true;
}

static const struct action keys[] = {
    {"Space", ON_LINE, {"pause", "일시 정지"}, .call = press_pause},
    {"q", IN_HELP, {"quit", "종료"}, .call = press_quit, .here = is_in_terminal},
    {0}};
static const struct listener listener = {.moves = is_animating, .time = on_time_passed};

const struct screen embed_screen = {.name = "embed",
                                    .bytes = sizeof(struct embed),
                                    .shows = SHOWS_ALONE | SHOWS_CLOCK,
                                    .back = TO_THE_SHELL,
                                    .draw = view_embed,
                                    .keys = keys,
                                    .open = open_embed,
                                    .records = recording_mask,
                                    .compares_variants = shows_comparison,
                                    .listener = &listener};
