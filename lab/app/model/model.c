/* Changes that concern only the model: the message, the language and the stack of screens. */
#include "lab/app/model/model.h"

#include <stdarg.h>
#include <stdio.h>

#include "lab/app/model/origin.h"
#include "lab/app/model/screens.h"
#include "lab/app/model/variants.h"

const char *model_say(const struct model *model, const struct words *word)
{
    return word_in(model->language, word);
}

void model_tell(struct model *model, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(model->message, sizeof model->message, format, arguments);
    va_end(arguments);
    model->redraw = true;
}

bool drive_moving(const struct drive *drive)
{
    return drive->playing || drive->rushing || drive->seeking;
}

struct world *model_world(const struct model *model)
{
    return model->session ? session_variant(model->session, twins_focus(model))->world : NULL;
}

void model_set_language(struct model *model, enum language language)
{
    model->language = language;
    if (model->session)
        session_language(model->session, language);
    model->message[0] = 0;
    NOTIFY_LISTENERS(model, language, model);
    model->redraw = true;
}

void model_show(struct model *model, const struct screen *screen)
{
    if (model->depth < SCREENS_BELOW_MAX)
        model->below[model->depth++] = model->screen;
    model->screen = screen;
    model->scroll = 0;
    model->redraw = true;
}

void model_show_first(struct model *model, const struct screen *screen)
{
    origin_push_stack(model);
    model->depth = 0;
    model->screen = model->screens[0];
    model_show(model, screen);
}

const struct screen *model_place(const struct model *model)
{
    return model->asking ? model->asking : model->screen;
}

bool model_asks_line(const struct model *model)
{
    return model->asking && model->asking->stands == FIELD_IN_PROMPT;
}
