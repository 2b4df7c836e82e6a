/*
 * Implements the screen that `report spof` opens. Enter replays the failure of the selected
 * component.
 */
#include "lab/screens/spof/screen.h"

#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/commands/command.h"
#include "lab/app/input/keys.h"
#include "lab/app/commands/singles.h"
#include "lab/app/open/open.h"
#include "lab/session/language/commands.h"
#include "lab/session/snapshot/metric_name.h"
#include "lab/session/language/script.h"

#define SPEED_REPLAY 8 /* The index of 5x speed, at which 30 seconds take 6. */

/* Rewinds only to the time at which the search removed the components, so that what a lesson's
 * step has run is kept. */
static void go_back(struct model *model)
{
    drive_rewind(model, singles_of(model)->at_ns);
    singles_of(model)->replay = false;
}

/* Selects the component at the cursor in the picture. */
static void follow_cursor(struct model *model)
{
    const struct singles *singles = singles_of(model);
    if (!singles->spof || singles->cursor >= singles->spof->count)
        return;
    const struct part *part = look_part(&model->look, singles->spof->parts[singles->cursor].name);
    if (part)
        memcpy(model->selected, part->name, sizeof model->selected);
}

static void show(struct model *model)
{
    drive_play(model, false);
    follow_cursor(model);
    if (model->screen != PLACE_SPOF)
        model_show(model, PLACE_SPOF);
}

static void show_found(struct model *model)
{
    if (singles_find(model))
        show(model);
}

static void repeat_last_command(struct model *model)
{
    char line[LINE_BYTES];
    memcpy(line, model->last_command, sizeof line);
    model_command(model, line);
}

/* `print spof.count` needs the same search. */
static bool reads_spof_metric(const char *line)
{
    struct script_line parsed;
    script_parse_line(&parsed, line);
    if (!script_line_is_plain(&parsed, "print") && !script_line_is_plain(&parsed, "expect"))
        return false;
    for (unsigned i = 1; i < parsed.command.count; i++)
        if (metric_name_of(command_word(&parsed.command, i)).scope == OWNER_SEARCH)
            return true;
    return false;
}

static bool handle_spof_command(struct model *model, const char *line)
{
    if (session_hidden(model->session, "spof.parts"))
        return false;
    if (!lab_same_line(line, "report spof"))
        return reads_spof_metric(line) && singles_search(model, repeat_last_command);
    if (singles_of(model)->replay && session_now(model->session) >= singles_of(model)->at_ns)
        go_back(model);
    else if (singles_search(model, show_found))
        return true;
    else if (!singles_find(model))
        return false;
    show(model);
    return true;
}

static void spof_screen_replay(struct model *model)
{
    const struct singles *singles = singles_of(model);
    if (!singles->spof || singles->cursor >= singles->spof->count)
        return;
    const struct spof_part *part = &singles->spof->parts[singles->cursor];
    model_back(model);
    if (part->for_good[0])
        model_command(model, part->for_good);
    if (!model_command(model, part->command))
        return;
    singles_of(model)->replay = true;
    model->drive.speed = SPEED_REPLAY;
    drive_play(model, true);
}

static void spof_screen_step(struct model *model, int by)
{
    struct singles *singles = singles_of(model);
    singles->cursor =
        step_within(singles->cursor, by, singles->spof ? singles->spof->count - 1 : 0);
    follow_cursor(model);
}

static void tell(const struct model *model, struct text *to)
{
    spof_report(singles_of(model)->spof, to, model->language);
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"replay", "재현"}, .call = spof_screen_replay},
    {.also = select_keys},
    {.also = escape_keys},
    {0}};
static const struct listener listener = {.closed = singles_forget, .takes = handle_spof_command};

const struct screen spof_report_screen = {.name = "singles",
                                          .shows = SHOWS_DETAIL | SHOWS_WORK,
                                          .back = TO_BELOW,
                                          .draw = spof_screen_draw,
                                          .keys = keys,
                                          .step = spof_screen_step,
                                          .listener = &listener,
                                          .tell = tell};
