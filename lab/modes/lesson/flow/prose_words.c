/*
 * Formats a lesson's prose: fills its placeholders with numbers from the run, and marks bold text
 * and code.
 */
#include "lab/modes/lesson/flow/prose_words.h"

#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/app/numbers/figures.h"
#include "lab/modes/lesson/flow/flow.h"

struct filler {
    const struct model *model;
    bool is_live; /* Placeholders get the current values, even if the run has ended. */
};

static const struct look *get_prose_snapshot(const struct filler *context)
{
    const struct flow *flow = flow_of(context->model);
    bool at_end = !context->is_live && flow->ended && flow->step != STEP_VARY;
    return at_end ? &ended_of(context->model)->look : &context->model->look;
}

/* Returns the world of the metric's variant, or else the world that is currently shown. */
static const struct world *world_of(const struct model *model, const struct metric_name *name)
{
    for (uint32_t i = 0; name->variants[0] && i < session_variants(model->session); i++) {
        const struct variant *variant = session_variant(model->session, i);
        if (metric_name_applies_to(name, variant->name))
            return variant->world;
    }
    return model_world(model);
}

/* Appends a value as it is written in a sentence: commas in a list are followed by spaces, and
 * Korean spells out the unit for seconds. */
static void append_prose_value(struct text *out, const struct model *model,
                               const struct value *value)
{
    char formatted[96];
    struct text text = TEXT_CLEARED(formatted);
    figures_add_value(&text, model, value);
    bool is_korean_seconds = model->language == LANGUAGE_KO && value->unit == UNIT_DURATION &&
                             text.used > 2 && strcmp(formatted + text.used - 2, " s") == 0;
    if (is_korean_seconds)
        formatted[text.used - 2] = 0;
    for (const char *at = formatted; *at; at++) {
        text_add_char(out, *at);
        if (value->unit == UNIT_TEXT && *at == ',')
            text_add_char(out, ' ');
    }
    text_add(out, is_korean_seconds ? "초" : "");
}

/* The world runs ahead of its snapshot, so a caption takes a table's count from the picture. */
static const struct code_fact *find_displayed_fact(const struct model *model,
                                                   const struct metric_name *name)
{
    const struct look *snapshot = name->variants[0] ? NULL : &model->look;
    for (uint32_t i = 0; !snapshot && twins_exist(model) && i < session_variants(model->session);
         i++)
        if (metric_name_applies_to(name, session_variant(model->session, i)->name))
            snapshot = &model->twins.looks[i];
    return snapshot ? flow_find_table_fact(snapshot, name) : NULL;
}

/* Fills a placeholder with the measured value of a metric, or with the value of a parameter. */
static bool fill_prose_placeholder(void *user, const char *metric, struct text *out)
{
    const struct filler *context = user;
    const struct model *model = context->model;
    const struct metric_name name = metric_name_of(metric);
    const struct figure *figure =
        name.variants[0] ? NULL : look_figure(get_prose_snapshot(context), name.path);
    if (figure) {
        if (figure->hidden || !figure->known)
            figures_add(out, model, figure);
        else
            append_prose_value(out, model, &figure->value);
        return true;
    }
    struct value value;
    char qualified[LINE_BYTES];
    if (session_hidden(model->session, metric)) {
        text_add(out, "?");
        return true;
    }
    const struct code_fact *fact = context->is_live ? find_displayed_fact(model, &name) : NULL;
    if (fact) {
        append_prose_value(out, model, &(struct value){.unit = UNIT_COUNT, .number = fact->value});
        return true;
    }
    const struct world *world = world_of(model, &name);
    uint32_t id = component_find(world, name.owner);
    /* A parameter's name may contain dots, so the key is everything after the component's name. */
    const char *key = name.path + strlen(name.owner) + 1;
    int parameter_index = id ? parameter_find(component_kind(world, id), key) : -1;
    /* A failed lookup searches all metrics for a similar name, which is too slow for a frame. */
    bool only_parameter = parameter_index >= 0 && metric_find(component_kind(world, id), key) < 0;
    if (!only_parameter &&
        (context->is_live
             ? session_figure(model->session, twins_figure_name(model, metric, qualified), &value)
             : flow_figure(model, metric, &value))) {
        append_prose_value(out, model, &value);
        return true;
    }
    if (parameter_index < 0)
        return false;
    const struct parameter *parameter = &component_kind(world, id)->parameters[parameter_index];
    value = (struct value){.unit = parameter->unit,
                           .number = (int64_t)parameter_get(world, id, (unsigned)parameter_index)};
    if (parameter->unit == UNIT_DURATION || parameter->unit == UNIT_SIZE)
        append_prose_value(out, model, &value); /* Prose uses the forms "1 s" and "4 GB". */
    else
        parameter_add(out, world, parameter, (uint64_t)value.number);
    return true;
}

/* Quoted sentences are stored as they were written, so their `code` is marked only here. */
void prose_format_with(struct text *out, const char *prose, lesson_fill *fill_placeholder,
                       void *user)
{
    size_t start = out->used;
    char *opening = NULL;
    bool in_code = false;
    text_add(out, "");
    lesson_prose(out, prose, fill_placeholder, user);
    /* A backtick is literal text if it is unpaired, or is inside code that the parser has
     * marked. */
    for (char *at = out->at + start; at < out->at + out->used; at++) {
        if (*at == '\x03' || *at == '\x04') {
            in_code = *at == '\x03';
            opening = NULL;
        } else if (*at == '`' && !in_code && opening) {
            *opening = '\x03';
            *at = '\x04';
            opening = NULL;
        } else if (*at == '`' && !in_code) {
            opening = at;
        }
    }
}

void prose_format(struct text *out, const struct model *model, const char *prose)
{
    prose_format_with(out, prose, fill_prose_placeholder, &(struct filler){model, false});
}

void prose_format_live(struct text *out, const struct model *model, const char *prose)
{
    prose_format_with(out, prose, fill_prose_placeholder, &(struct filler){model, true});
}

void prose_add(struct text *out, const struct model *model, const char *prose)
{
    char marked[PROSE_BYTES];
    struct text text = TEXT(marked);
    prose_format(&text, model, prose);
    text_add(out, "");
    lesson_plain(out, marked, marked + text.used);
}
