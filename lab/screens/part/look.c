/* Reads the settings, the metrics and the log of the selected part from the world. */
#include "lab/screens/part/seen.h"

#include "lab/app/figures.h"
#include "lab/screens/part/words.h"

#define LOG_LINES  16
#define NAME_CELLS 27

static void take_settings(const struct model *model, const struct part *part,
                          struct part_seen *seen)
{
    const struct kind *kind = catalog[part->kind];
    const struct world *world = model_world(model);
    seen->settings.columns[1].title = model_say(model, WORD_SETTINGS);
    seen->settings.columns[2].share = (struct share){8, 0, 1};
    seen->settings.place = (int)model->row;
    seen->settings.tight = true;
    for (uint32_t i = 0; i < kind->parameter_count; i++) {
        const struct parameter *parameter = &kind->parameters[i];
        struct entry *row = inside_choice(&seen->settings);
        char value[120] = "";
        struct text text = TEXT(value);
        parameter_add(&text, world, parameter, parameter_get(world, part->id, i));
        row[1] = inside_words(i == model->row ? STYLE_SELECTED : STYLE_PLAIN, parameter->name);
        row[2] = inside_words(figures_is_default(model, part, i) ? STYLE_DIM : STYLE_STRONG,
                              inside_print("%s", value[0] ? value : "\"\""));
        if (canvas_width(parameter->name) > NAME_CELLS) /* it does not push all values aside */
            row[1] = (struct entry){inside_print("%s %s", parameter->name, row[2].words),
                                    row[1].style, .runs_on = true};
        if (i == model->row)
            seen->help.words = inside_print(
                "%s   (%s %s)", tr(seen->stage->model->language, parameter->en, parameter->ko),
                model_say(model, WORD_DEFAULT),
                parameter->initial && *parameter->initial ? parameter->initial : "\"\"");
    }
}

static void take_metrics(const struct model *model, const struct part *part, struct table *table)
{
    const struct kind *kind = catalog[part->kind];
    table->columns[0] = (struct column){model_say(model, WORD_METRICS), .share = {10, 0, 1}};
    table->columns[1].right = true;
    table->moves = TABLE_SCROLLS;
    table->place = (int)model->scroll;
    table->more = "PgDn PgUp";
    for (uint32_t i = 0; i < kind->metric_count; i++) {
        const struct figure *figure = &model->look.figures[part->first_figure + i];
        struct entry *row = inside_row(table);
        char value[120] = "";
        struct text text = TEXT(value);
        figures_add(&text, model, figure);
        row[0] = inside_words(STYLE_PLAIN, kind->metrics[i].name);
        row[1] = figure->hidden ? inside_words(STYLE_GUESS, model_say(model, WORD_AFTER_GUESS))
                                : inside_words(STYLE_STRONG, inside_print("%s", value));
    }
}

void part_look(const struct model *model, struct part_seen *seen)
{
    const struct part *part = look_part(&model->look, model->selected);
    char log[4096] = "";
    struct text text = TEXT(log);
    *seen = (struct part_seen){.stage = inside_take(model), .log.lines = ""};
    if (!part)
        return;
    const struct kind *kind = catalog[part->kind];
    inside_add(&seen->head, STYLE_TITLE, inside_print("%s  %s: ", part->name, kind->name));
    inside_add(&seen->head, STYLE_DIM, tr(seen->stage->model->language, kind->en, kind->ko));
    take_settings(model, part, seen);
    take_metrics(model, part, &seen->metrics);
    inside_add(&seen->log_head, STYLE_DIM, model_say(model, WORD_LOG));
    if (!part->hides)
        component_log_add(model_world(model), part->id, &text, LOG_LINES);
    seen->log = (struct printed){
        inside_print("%s", log),
        {model_say(model, part->hides ? WORD_SHOWN_AFTER_GUESS : WORD_NO_LOG), STYLE_DIM}};
}
