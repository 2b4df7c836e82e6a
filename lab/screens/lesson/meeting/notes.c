/* What `n` puts into the notes: the screen's numbers, with a line of one's own. */
#include "lab/screens/lesson/meeting/meeting.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/meeting/save_meeting.h"
#include "lab/app/figures.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/vitals.h"

static void add_part(struct text *to, const char *words)
{
    text_add(to, to->used ? "; " : "");
    text_add(to, words);
}

/* LOST, LATENCY and CAPACITY, as the screen says them. */
static void add_vitals(const struct model *model, struct text *to)
{
    static struct stage stage; /* large */
    struct fact facts[FACTS_MOST];
    if (flow_active(model))
        live_stage_take(&stage, model);
    else
        stage_take(&stage, model);
    vitals_take(&stage, facts);
    for (int i = 0; i < FACTS_MOST; i++)
        add_part(to, stage_print(&stage, "%s %s", facts[i].label, facts[i].value.words));
}

static void add_watched(const struct model *model, struct text *to)
{
    for (uint32_t i = 0; i < model->look.chart_count; i++) {
        const struct chart *chart = &model->look.charts[i];
        const struct figure *figure = look_figure(&model->look, chart->name);
        char words[160];
        struct text text = TEXT(words);
        if (chart->hidden || !figure || figure->hidden || !figure->known)
            continue;
        text_clear(&text);
        text_add(&text, chart->name);
        text_add_char(&text, ' ');
        figures_add_value(&text, model, &figure->value);
        add_part(to, words);
    }
}

void notes_figures(const struct model *model, struct text *to)
{
    text_clear(to);
    if (!model->session)
        return;
    clock_add(to, model->look.now_ns, 1);
    add_vitals(model, to);
    add_watched(model, to);
    if (model->last_command[0])
        add_part(to, model->last_command);
}

/* The numbers are those of now: the world stands while the line is written. */
void notes_open(struct model *model)
{
    struct text text = TEXT(model->message);
    drive_play(model, false);
    meeting_of(model)->noting_from = model->asking;
    meeting_of(model)->noting_over = model->field;
    model->asking = FIELD_NOTE;
    field_clear(&model->field);
    notes_figures(model, &text);
}

void notes_leave(struct model *model)
{
    model->asking = meeting_of(model)->noting_from;
    model->field = meeting_of(model)->noting_over;
    model->message[0] = 0;
}

void notes_take(struct model *model)
{
    char figures[SAVED_WORDS_BYTES], words[SAVED_WORDS_BYTES];
    struct text shown = TEXT(figures), text = TEXT(words);
    const char *line = model->field.text + strspn(model->field.text, " ");
    notes_figures(model, &shown);
    text_clear(&text);
    text_add(&text, line);
    if (figures[0])
        text_add(&text, *line ? " (" : "");
    text_add(&text, figures);
    if (figures[0])
        text_add(&text, *line ? ")" : "");
    notes_leave(model);
    if (words[0] && save_note(model, words))
        model_tell(model, "%s", model_say(model, WORD_NOTED));
}
