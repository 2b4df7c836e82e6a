/* Opens a lesson's system in the sandbox, and returns to the lesson. */
#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/open/open.h"
#include "lab/pictures/picture.h"
#include "lab/pictures/map/sandbox_view.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/base/words/verb_words.h"
#include "lab/session/language/script.h"

unsigned flow_suggestions(const struct flow *flow, enum language language, enum lesson_step step,
                          struct panel_row rows[PANEL_MAX], unsigned count)
{
    const struct lesson_text *text = &flow->lesson->text[language];
    uint32_t part = step == STEP_WATCH ? lesson_act_part(text, step, flow->act) : 0;
    for (uint32_t i = 0; i < text->block_count[step] && count < PANEL_MAX; i++) {
        const struct block *block = &text->blocks[step][i];
        struct panel_row *row = &rows[count];
        struct script_line line;
        if (block->kind != BLOCK_COMMAND || block->part != part ||
            !script_parse_line(&line, block->words))
            continue;
        const char *label = word_verb(language, command_word(&line.whole, 0));
        if (line.comment < line.bytes) {
            label = line.text + line.comment + 1;
            while (language_blank_bytes(label))
                label += language_blank_bytes(label);
        }
        *row = (struct panel_row){0};
        language_join(&TEXT(row->line), &line.whole);
        text_add(&TEXT(row->words), label ? label : "");
        count++;
    }
    return count;
}

/* Returns whether the command names at least one component of the open system. */
static bool applies_here(const struct model *model, const char *line)
{
    struct command command;
    if (!language_split(&command, line, 0, &(struct error){0}))
        return false;
    for (unsigned i = 1; i < command.count; i++)
        if (look_part(&model->look, command_word(&command, i)))
            return true;
    return false;
}

static unsigned list_suggestions(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    const struct flow *flow = &lessons_of(model)->sandbox.flow;
    unsigned count = flow_suggestions(flow, model->language, STEP_TRY, rows, 0), kept_count = 0;
    count = flow_suggestions(flow, model->language, STEP_WATCH, rows, count);
    for (unsigned i = 0; i < count; i++) {
        bool is_new = applies_here(model, rows[i].line);
        for (unsigned k = 0; k < kept_count; k++)
            is_new = is_new && strcmp(rows[k].line, rows[i].line) != 0;
        if (is_new)
            rows[kept_count++] = rows[i];
    }
    return kept_count;
}

static void return_to_lesson(struct model *model)
{
    struct flow *flow = flow_of(model), *suspended = &lessons_of(model)->sandbox.flow;
    enum lesson_step step = suspended->step;
    *flow = *suspended;
    flow->scene_open = false;
    suspended->lesson = NULL;
    model->guide = &lesson_guide;
    if (step == STEP_WATCH || step == STEP_EXPLAIN)
        flow_step_after_run(model, step);
    else
        flow_resume(model, step);
}

/* Keeps the system and its scheduled settings, such as the load, but no fault and no variant. */
static void keep_healthy_system(char *script)
{
    char *end = script + lesson_script_built(script);
    struct script_line line;
    for (struct script_cursor cursor = {.rest = end}; script_next(&cursor, &line);)
        if (line.timing == TIMING_AT && !line.variant[0] && script_line_is(&line, "set")) {
            size_t length = (size_t)(cursor.rest - line.text);
            memmove(end, line.text, length);
            end += length;
        }
    *end = 0;
}

void flow_open_sandbox(struct model *model, const char *path, const char *script)
{
    static const struct action back_action = {
        "Esc", ON_LINE, {"back to the lesson", "강의로 돌아가기"}, .call = return_to_lesson};
    struct lessons_state *state = lessons_of(model);
    state->sandbox.flow = state->flow;
    memset(&state->flow, 0, sizeof state->flow);
    model->guide = NULL;
    if (!model_open_script(model, path, script, strlen(script))) {
        return_to_lesson(model);
        return;
    }
    model_show_sandbox(model, &state->sandbox.visit, &back_action);
    if (list_suggestions(model, (struct panel_row[PANEL_MAX]){0}))
        state->sandbox.visit.screen.panel = list_suggestions;
    drive_play(model, true);
}

void flow_to_sandbox(struct model *model)
{
    char *script = flow_scene_script(model);
    if (!script)
        return;
    const struct picture *picture = picture_named(flow_view(model));
    keep_healthy_system(script);
    flow_open_sandbox(model, flow_of(model)->lesson->world_path, script);
    free(script);
    if (!model->guide)
        sandbox_inherit_picture(model, &(struct inherited_picture){picture, .unit = picture->unit});
}
