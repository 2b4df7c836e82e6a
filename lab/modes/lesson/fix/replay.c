/* Replays a row of the Fix table in the lesson's own system, with its picture and timeline. */
#include <stdlib.h>

#include "lab/app/clock/drive.h"
#include "lab/app/input/dispatch.h"
#include "lab/app/input/keys.h"
#include "lab/app/open/open.h"
#include "lab/app/view/picture.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/steps/frame.h"
#include "lab/modes/lesson/steps/screen.h"

/* --- The clock -------------------------------------------------------------------------------- */

static bool is_at_end(const struct model *model)
{
    return session_now(model->session) >= fix_selected(model)->now_ns;
}

static void on_replay_ended(struct model *model)
{
    struct key key = fix_of(model)->key_after_replay;
    fix_of(model)->key_after_replay = (struct key){0};
    model->redraw = true;
    if (key.letter && model->screen == &replay_screen)
        actions_press(model, &key);
}

/* The row has run before, so the replay knows its exact end. */
static void follow_script(struct model *model)
{
    static const struct run_hooks hooks = {.on_ended = on_replay_ended};
    flow_run_start(model, &hooks);
    flow_of(model)->script.end_ns = fix_selected(model)->now_ns;
    flow_of(model)->script.fault_pending = false;
    flow_set_pace(model, STEP_VARY, fix_of(model)->table->fault_ns);
}

/* The picture has room for two scenarios. If there are more, it focuses on the one that the
 * table shows. */
static void focus_on_shown_scenario(struct model *model)
{
    const struct trial *trial = fix_selected(model);
    char command[2 * LINE_BYTES];
    if (trial->variant_count <= FRAME_CONTEXT_SIDES)
        return;
    text_printf(&TEXT(command), "twins %s %s", trial->recordings[trial->shown_variant].variant,
                trial->recordings[trial->shown_variant == 0].variant);
    flow_redo(model, command, &(struct error){0});
}

static void restart(struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    char *commands = table_commands(table, &fix_selected(model)->change);
    struct error error = {0};
    fix_of(model)->key_after_replay = (struct key){0};
    flow_rewind(model);
    if (!flow_redo(model, table->fault, &error) || !flow_redo(model, commands, &error))
        error_add(&TEXT(model->message), &error, model->language);
    free(commands);
    focus_on_shown_scenario(model);
    follow_script(model);
    drive_play(model, true);
}

void fix_replay(struct model *model)
{
    model_show(model, &replay_screen);
    restart(model);
}

bool fix_press_after_replay(struct model *model, const struct key *key)
{
    fix_replay(model);
    fix_of(model)->key_after_replay = *key;
    flow_finish(model);
    return true;
}

static void back_to_table(struct model *model)
{
    flow_rewind(model);
    model_back(model);
}

static void seek(struct model *model, uint64_t time_ns)
{
    uint64_t end_ns = fix_selected(model)->now_ns;
    if (time_ns == 0) { /* Rewinding to 0 s would also undo the row's commands. */
        restart(model);
        drive_play(model, false);
    } else if (time_ns < session_now(model->session)) {
        drive_rewind(model, time_ns);
        follow_script(model);
    } else if (!is_at_end(model)) {
        drive_rush(model, time_ns < end_ns ? time_ns : end_ns);
    }
}

void fix_seek(struct model *model, uint64_t time_ns)
{
    if (fix_of(model)->is_combining || !trial_has_result(fix_selected(model)))
        return;

    fix_replay(model);
    drive_play(model, false);
    seek(model, time_ns);
}

void fix_step_time(struct model *model, int by)
{
    const struct trial *trial = fix_selected(model);
    const struct trial_snapshot *shown =
        trial->recordings[table_shown_variant(fix_of(model)->table, trial)].snapshot;
    fix_seek(model, panel_step_time(shown ? shown->current.now_ns : 0, by));
}

static void play_or_pause(struct model *model)
{
    if (is_at_end(model))
        restart(model);
    else
        keys_play(model);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static const char *caption_of(struct frame_context *context)
{
    const struct model *model = context->model;
    const struct trial *trial = fix_selected(model);
    const char *scenario_suffix =
        trial->variant_count > FRAME_CONTEXT_SIDES
            ? frame_context_print(context, " (%s)",
                                  flow_case(model, trial->recordings[trial->shown_variant].variant))
            : "";
    char *commands = table_commands(fix_of(model)->table, &trial->change);
    const char *caption =
        frame_context_print(context, UI_STRONG("%s: %s%s") "\n" UI_CODE("%s"),
                            tr(model->language, "Replay", "다시 보기"),
                            fix_label(model, &trial->change).text, scenario_suffix, commands);
    free(commands);
    return caption;
}

/* The table's numbers are measured at the end of the run, so they appear only when the replay
 * reaches the end. */
static const char *format_goals(struct frame_context *context)
{
    const struct model *model = context->model;
    const struct fix_table *table = fix_of(model)->table;
    const struct lesson_text *lesson = flow_text(model);
    const struct trial *trial = fix_selected(model);
    char lines[4096] = "";
    struct text text = TEXT(lines);
    for (uint32_t i = 0; i < lesson->goal_count && i < table->column_count; i++) {
        const struct measurement *measurement = &trial->measurements[i];
        const char *mark = !is_at_end(model)  ? UI_MUTED("○")
                           : measurement->met ? UI_GOOD("✓")
                                              : UI_BAD("×");
        text_printf(&text, "%s%s %s", i ? "\n" : "", mark, lesson->goals[i].words);
        if (is_at_end(model))
            text_printf(&text, ": " UI_STYLED("%s"),
                        UI_LETTER(fix_cell_style(&table->columns[i], trial, measurement)),
                        fix_cell(&table->columns[i], trial, measurement, model->language).text);
    }
    return frame_context_print(context, "%s", lines);
}

static void draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context context;
    enum language language = model->language;
    flow_stage(&context, model);
    struct frame_run run = {
        .caption = caption_of(&context),
        .footer = format_goals(&context),
        .buttons = {{"Enter", tr(language, "Back to the table", "표로 돌아가기"), .primary = true},
                    {"Space", .label = tr(language, "Play", "재생")}}};
    if (is_at_end(model))
        run.buttons[1].label = tr(language, "Replay", "다시 보기");
    else if (drive_moving(&model->drive))
        run.buttons[1].label = tr(language, "Pause", "일시 정지");

    struct lesson_chart chart;
    if (fix_choose_chart(&chart.chart, model) && !context.picture->has_time_axis) {
        chart.sides[0] = (struct lesson_series){
            .status = panel_make_status_run(&model->look.status, &model->look.tracks.status)};
        if (chart.chart.field == STATUS_FIELDS) {
            chart.sides[0].metric = &fix_selected(model)->chart;
            chart.sides[0].present =
                look_figure(&model->look, fix_of(model)->table->chart_metric.path);
        }
        run.chart = &chart;
    }
    frame_draw_run(&context, canvas, &run);
}

/* --- Keys ------------------------------------------------------------------------------------- */

static const struct action time_keys[] = {
    {"Space", IN_HELP, {"run or pause", "실행, 일시 정지"}, .call = play_or_pause},
    {"R",
     ON_LINE,
     {"restart", "처음부터"},
     .call = restart,
     .second = 'v',
     .useful = keys_can_go_back},
    {0}};

static const struct action keys[] = {
    {"Enter", IN_HELP, {"back to the table", "표로 돌아가기"}, .call = back_to_table},
    {.also = playback_keys, .group = KEYS_TIME},
    {.also = time_keys, .group = KEYS_TIME},
    {"PgDn", UNLISTED, .step = frame_scroll, .by = 1},
    {"PgUp", UNLISTED, .step = frame_scroll, .by = -1},
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = back_to_table},
    {.also = explore_keys, .line = IN_HELP},
    {.also = lesson_keys},
    {0}};

static bool always_compare(const struct model *)
{
    return true;
}

static bool refuse_changes(struct model *model, const char *line)
{
    if (model->screen != &replay_screen || !session_would_change(line))
        return false;
    model_tell(model, "%s",
               tr(model->language, "A replay cannot be changed. Add your change to the table.",
                  "다시 보기는 읽기 전용입니다. 표로 돌아가 대응책을 추가하세요."));
    return true;
}

static const struct listener listener = {.rejects_command = refuse_changes};

const struct screen replay_screen = {.name = "replay",
                                     .shows = SHOWS_PHONE | SHOWS_WORK,
                                     .back = TO_HOME,
                                     .draw = draw,
                                     .keys = keys,
                                     .step = scroll_step,
                                     .seek = seek,
                                     .records = lesson_records,
                                     .compares_variants = always_compare,
                                     .listener = &listener};
