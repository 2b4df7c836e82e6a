/* A lesson's prose: numbers of the run filled in, strong words and code kept apart. */
#include "lab/screens/lesson/flow/prose_words.h"

#include <string.h>

#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/tui/canvas/canvas.h"

static const struct look *told(const struct model *model)
{
    return flow_of(model)->ended && model->screen != PLACE_VARY ? &ended_of(model)->look
                                                                : &model->look;
}

/* That of the variant which stands before the colon, else the one that is looked at. */
static const struct world *world_of(const struct model *model, const char *name, const char *colon)
{
    size_t bytes = colon ? (size_t)(colon - name) : 0;
    for (uint32_t i = 0; colon && i < session_variants(model->session); i++) {
        const struct variant *variant = session_variant(model->session, i);
        if (strncmp(variant->name, name, bytes) == 0 && !variant->name[bytes])
            return variant->world;
    }
    return model_world(model);
}

/* In a sentence: a list has spaces, and Korean writes its seconds out. */
static void add_told(struct text *to, const struct model *model, const struct value *value)
{
    char words[96];
    struct text text = TEXT(words);
    text_clear(&text);
    figures_add_value(&text, model, value);
    bool seconds = model->language == LANGUAGE_KO && value->unit == UNIT_DURATION &&
                   text.used > 2 && strcmp(words + text.used - 2, " s") == 0;
    if (seconds)
        words[text.used - 2] = 0;
    for (const char *at = words; *at; at++) {
        text_add_char(to, *at);
        if (value->unit == UNIT_TEXT && *at == ',')
            text_add_char(to, ' ');
    }
    text_add(to, seconds ? "초" : "");
}

/* A metric, as the run said it, or a parameter. */
static bool fill(void *user, const char *metric, struct text *to)
{
    const struct model *model = *(const struct model **)user;
    const char *colon = strchr(metric, ':');
    const char *name = colon ? colon + 1 : metric, *point = strchr(name, '.');
    const struct figure *figure = colon ? NULL : look_figure(told(model), name);
    if (figure) {
        if (figure->hidden || !figure->known)
            figures_add(to, model, figure);
        else
            add_told(to, model, &figure->value);
        return true;
    }
    struct value value;
    if (flow_figure(model, metric, &value)) {
        add_told(to, model, &value);
        return true;
    }
    char owner[NAME_BYTES];
    struct text part = TEXT(owner);
    text_add_bytes(&part, name, point ? (size_t)(point - name) : 0);
    const struct world *world = world_of(model, metric, colon);
    uint32_t id = component_find(world, owner);
    int row = id ? parameter_find(component_kind(world, id), point + 1) : -1;
    if (row < 0)
        return false;
    const struct parameter *parameter = &component_kind(world, id)->parameters[row];
    value = (struct value){.unit = parameter->unit,
                           .number = (int64_t)parameter_get(world, id, (unsigned)row)};
    if (parameter->unit == UNIT_DURATION || parameter->unit == UNIT_SIZE)
        add_told(to, model, &value); /* 1 s, 4 GB: as prose is written */
    else
        parameter_add(to, world, parameter, (uint64_t)value.number);
    return true;
}

/* Sentences in quotes come as they are written: their `code` still has its marks. */
static void unmark(struct marked *to, const char *words)
{
    uint8_t style = STYLE_PLAIN;
    to->used = 0;
    for (; *words && to->used + 1 < PROSE_BYTES; words++) {
        if (*words == '\x01' || *words == '\x03') {
            style = *words == '\x01' ? STYLE_STRONG : STYLE_ACTION;
        } else if (*words == '\x02' || *words == '\x04') {
            style = STYLE_PLAIN;
        } else if (*words == '`') {
            style = style == STYLE_PLAIN ? STYLE_ACTION : STYLE_PLAIN;
        } else {
            to->style[to->used] = style;
            to->text[to->used++] = *words;
        }
    }
    to->text[to->used] = 0;
}

void prose_mark(const struct model *model, struct marked *to, const char *words)
{
    char filled[PROSE_BYTES];
    struct text text = TEXT(filled);
    text_clear(&text);
    lesson_prose(&text, words, fill, &model);
    unmark(to, filled);
}

void prose_add(struct text *to, const struct model *model, const char *words)
{
    struct marked marked;
    prose_mark(model, &marked, words);
    text_add(to, marked.text);
}
