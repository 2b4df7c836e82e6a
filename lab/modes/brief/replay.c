/* Opens a run of a trial as the model's session, and describes it to the live panel. */
#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/view/live_panel.h"
#include "lab/base/words/verb_words.h"
#include "lab/modes/brief/state.h"
#include "lab/session/language/script.h"
#include "sim/engine/minmax.h"

#define REPLAY_MAX_SECONDS 8 /* A replay takes at most this long, if the machine keeps up. */

static void replay_add_events(struct panel *panel, const struct brief_trial *trial,
                              const char *commands)
{
    struct script_line line;
    for (uint32_t i = 0; i < trial->note_count; i++)
        panel_add_event(panel, trial->notes[i].time_ns, PANEL_FAULT,
                        trial->notes[i].label[panel->language]);

    for (struct script_cursor cursor = {.rest = commands}; script_next(&cursor, &line);) {
        const char *verb = command_word(&line.command, 0);
        const struct verb_words *words = verb_event_words(verb);
        if (line.timing != TIMING_AT || !words)
            continue;

        char label[PANEL_LABEL_BYTES] = "";
        text_printf(&TEXT(label), tr(panel->language, "%s: %s", "%s %s"),
                    command_word(&line.command, 1), words->label.in[panel->language]);
        const bool is_repair = command_effect(&line.command) == EFFECT_RECOVERY;
        panel_add_event(panel, line.time_ns, is_repair ? PANEL_REPAIR : PANEL_FAULT, label);
    }
}

static void replay_add_card(struct inherited_panel *inherited, const struct brief_card *card,
                            int index, struct world *world)
{
    char first[3 * NAME_BYTES] = "";
    struct metric_ref metric;
    enum unit unit = UNIT_COUNT;
    text_add_bytes(&TEXT(first), card->metrics, strcspn(card->metrics, "+"));
    if (world_metric(world, first, &metric, &(struct error){0}))
        unit = world_metric_row(world, metric)->unit;

    struct panel_chart *chart = &inherited->in->charts[index];
    *chart = panel_make_metric_chart(first, unit);
    chart->id = index;
    chart->label = chart->short_label = (struct words){{card->label[0], card->label[1]}};
    if (card->is_total)
        chart->shape = PANEL_SPIKES;

    text_add(&TEXT(inherited->probes.names[index]), card->metrics);
    for (unsigned language = 0; language < LANGUAGES; language++)
        text_add(&TEXT(inherited->labels[language][index]), card->label[language]);
}

/* Returns the time of the trial's first event, or the middle of a trial that has none. */
static uint64_t replay_prepare_panel(struct model *model, const struct brief_run *run)
{
    static const enum status_field fields[] = {STATUS_LOST, STATUS_LATENCY, STATUS_THROUGHPUT};
    static struct inherited_panel inherited; /* Static because it is large. */
    const struct brief *brief = design_of(model)->brief;
    const struct brief_trial *trial = &brief->trials[run->trial];
    char *commands = brief_write_commands(brief, run);
    memset(&inherited, 0, sizeof inherited);

    for (enum language language = 0; language < LANGUAGES; language++) {
        inherited.in[language].language = language;
        inherited.in[language].window = (struct panel_window){0, trial->end_ns};
        replay_add_events(&inherited.in[language], trial, commands);
    }
    free(commands);

    inherited.in->chart_count = BRIEF_MAX_CARDS;
    for (int i = 0; i < BRIEF_MAX_CARDS; i++) {
        if (trial->cards[i].metrics)
            replay_add_card(&inherited, &trial->cards[i], i, model_world(model));
        else
            inherited.in->charts[i] = panel_make_status_chart(&model->look, fields[i]);
    }
    live_panel_inherit(model, &inherited);

    uint64_t first_ns = trial->end_ns / 2;
    for (int i = 0; i < inherited.in->event_count; i++)
        first_ns = min_u64(first_ns, inherited.in->events[i].time_ns);
    return first_ns;
}

void replay_open(struct model *model)
{
    struct design *design = design_of(model);
    struct attempt *attempt = &design->attempt;
    const struct brief_run *run = NULL;
    char *script = NULL;
    attempt->hold_ns = 0;
    if (attempt->run != DESIGN_NO_RUN) {
        run = &attempt->result.runs[attempt->run];
        script = brief_replay(design->brief, design->text, run);
    }

    const bool is_open = script && design_show(model, script);
    free(script);
    if (!is_open) {
        attempt->run = DESIGN_NO_RUN;
        design_show(model, design->text);
        return;
    }

    const uint64_t first_ns = replay_prepare_panel(model, run);
    attempt->hold_ns = first_ns - min_u64(first_ns, LOOK_SAMPLE_NS);
    while (drive_speed(&model->drive) * REPLAY_MAX_SECONDS < run->end_ns / MS_NS)
        drive_faster(model, 1);
}

void replay_make_panel(struct panel *panel, struct frame_context *frame)
{
    const struct inherited_panel *inherited = live_panel_get_inherited(frame->model);
    const struct panel *source = &inherited->in[frame->model->language];
    live_panel_make(panel, frame, 0, &source->window);
    panel->speed = drive_speed(&frame->model->drive);

    if (!design_of(frame->model)->attempt.is_decided && !panel->is_playing)
        panel->state = tr(panel->language, "waiting", "대기 중");

    /* A card stays even if the design lacks its component, as it may lack a monitor. */
    for (int i = 0; i < BRIEF_MAX_CARDS; i++)
        if (inherited->in->charts[i].field == STATUS_FIELDS)
            panel->charts[i] = inherited->in->charts[i];

    /* The run may still be replaced before its first event, so future events stay hidden. */
    panel->event_count = 0;
    for (const struct panel_event *event = source->events;
         event < source->events + source->event_count; event++)
        if (event->time_ns <= panel->now_ns)
            panel_add_event(panel, event->time_ns, event->kind, event->label);
    for (uint32_t i = 0; i < frame->event_count; i++)
        if (frame_context_has_event(frame, 0, &frame->events[i]))
            panel_add_system_event(panel, &frame->events[i]);
}
