/* Draws and prints the row of stages. See stages.h. */
#include "lab/modes/home/stages.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/view/page.h"
#include "lab/course/path/path_position.h"

enum { STAGES_MAX_DOTS = 9, STAGES_DOTS_BYTES = 128 };

/* A stage with too many steps for its dots, as with a user's own incidents, shows a count. */
static void stages_append_dots(struct text *to, const struct model *model, enum path_stage stage,
                               uint32_t resume_step)
{
    const struct path_stage_steps list = path_list_stage(model, stage);
    const int current = path_find_in_stage(model, &list, resume_step);
    if (list.count > STAGES_MAX_DOTS) {
        text_printf(to, "%d/%d", path_count_stage_done(model, stage), list.count);
        return;
    }

    for (int i = 0; i < list.count; i++) {
        const struct path_step_info info =
            path_describe_stage_step(model, list.steps[i], LANGUAGE_EN);
        if (info.is_done)
            text_add(to, UI_GOOD("●"));
        else if (i == current || info.is_started)
            text_add(to, UI_SPAN("D", "●"));
        else
            text_add(to, UI_LINE("○"));
    }
}

/* A phone has the dots below the name. Returns the column after the stage. */
static int stages_draw_stage(const struct model *model, struct canvas *canvas, struct rect area,
                             enum path_stage stage, uint32_t resume_step)
{
    char dots[STAGES_DOTS_BYTES] = "";
    const bool is_current = resume_step != PATH_END && path_get_stage(model, resume_step) == stage;
    stages_append_dots(&TEXT(dots), model, stage, resume_step);

    int end =
        ui_text(canvas, area.row, area.column, 0, is_current ? STYLE_YOU | STYLE_BOLD : STYLE_MUTED,
                path_get_stage_name(stage, model->language));
    if (canvas->phone)
        end = ui_max(end, ui_text(canvas, area.row + 1, area.column, 0, STYLE_TEXT, dots));
    else
        end = ui_text(canvas, area.row, end + 1, 0, STYLE_TEXT, dots);

    canvas_spot(canvas, area.row, area.column - 1, area.rows, end - area.column + 2,
                (struct spot){SPOT_ITEM, STAGES_FIRST_ITEM + (int32_t)stage});
    return end;
}

int stages_draw_row(const struct model *model, struct canvas *canvas, struct rect area)
{
    const uint32_t resume_step = path_find_resume_step(model);
    /* The gaps are skipped, because a drawn blank would erase the edge of a stage's target. */
    const int gap = canvas->phone ? 1 : 3;
    /* Below a long card, a short phone needs its last rows for a topic and the page buttons. */
    if (canvas->phone && area.rows < 3 * TAP_ROWS)
        return 0;

    area.rows = canvas->phone ? TAP_ROWS : 1;
    if (home_of(model)->cursor == HOME_PATH)
        ui_selection(canvas, (struct rect){area.row, area.column, 1 + canvas->phone, area.columns});

    const int first_column = ++area.column;
    for (enum path_stage stage = 0; stage < PATH_STAGES; stage++) {
        if (!path_list_stage(model, stage).count)
            continue;
        if (area.column > first_column)
            area.column = ui_text(canvas, area.row, area.column + gap, 0, STYLE_MUTED, "›") + gap;
        area.column = stages_draw_stage(model, canvas, area, stage, resume_step);
    }
    return canvas->phone ? TAP_ROWS : 2;
}

uint32_t stages_choose_step(const struct model *model, enum path_stage stage)
{
    const struct path_stage_steps list = path_list_stage(model, stage);
    int index = path_find_in_stage(model, &list, path_find_resume_step(model));
    for (int i = 0; index < 0 && i < list.count; i++)
        if (!path_describe_stage_step(model, list.steps[i], LANGUAGE_EN).is_done)
            index = i;

    const uint32_t step = list.steps[ui_max(0, index)];
    if (stage == PATH_STAGE_TOPICS)
        return path_choose_topic_step(model, path_find_topic(model, step, NULL));
    return step;
}

/* --- --plain ---------------------------------------------------------------------------------- */

static void stages_append_word(struct text *to, const struct model *model, uint32_t step)
{
    if (path_get_kind(step) == PATH_BRIEF)
        text_printf(to, "level %u", step % PATH_KIND_STEPS);
    else
        text_add(to, path_get_drill(model, step)->id);
}

static void stages_print_steps(const struct model *model, enum path_stage stage)
{
    const enum language language = model->language;
    const struct path_stage_steps list = path_list_stage(model, stage);
    if (list.count)
        puts(path_get_stage_name(stage, language));

    for (int i = 0; i < list.count; i++) {
        const struct path_step_info info = path_describe_step(model, list.steps[i], language);
        char word[LINE_BYTES] = "";
        stages_append_word(&TEXT(word), model, list.steps[i]);
        printf("  %s  %s%s\n", word, info.title, path_get_plain_note(&info, language));
    }
}

void stages_print(const struct model *model)
{
    stages_print_steps(model, PATH_STAGE_DESIGN);
    stages_print_steps(model, PATH_STAGE_ON_CALL);

    const char *separator = "";
    for (enum path_stage stage = 0; stage < PATH_STAGES; stage++) {
        const int count = path_list_stage(model, stage).count;
        if (count)
            printf("%s%s %d/%d", separator, path_get_stage_name(stage, model->language),
                   path_count_stage_done(model, stage), count);
        separator = " > ";
    }
    putchar('\n');
}

uint32_t stages_find_typed_step(const struct model *model, const char *line)
{
    for (enum path_stage stage = PATH_STAGE_DESIGN; stage < PATH_STAGES; stage++) {
        const struct path_stage_steps list = path_list_stage(model, stage);
        for (int i = 0; i < list.count; i++) {
            char word[LINE_BYTES] = "";
            stages_append_word(&TEXT(word), model, list.steps[i]);
            if (strcmp(word, line) == 0)
                return list.steps[i];
        }
    }
    return PATH_END;
}
