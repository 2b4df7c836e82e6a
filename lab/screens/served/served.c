/* An app outside: what it said, the keys that it was told OK for, the plug, and what is gone. */
#include "lab/tui/widgets/field.h"
#include "lab/screens/served/seen.h"
#include "lab/screens/served/screen.h"

static void world_draw(struct canvas *canvas, const void *what)
{
    const struct served_seen *seen = what;
    const struct look *whole = seen->stage->looks[0];
    seen->stage->looks[0] = seen->pictured;
    picture_parts.draw(seen->stage, 0, canvas);
    seen->stage->looks[0] = whole;
}

static void tables_draw(struct canvas *canvas, const void *what)
{
    const struct served_seen *seen = what;
    const struct box boxes[] = {{.across = true, .gap = 1},
                                {.columns = {38, 0, 1}, .draw = table_draw, .what = &seen->said},
                                {.columns = {38, 0, 1}, .draw = table_draw, .what = &seen->keys}};
    if (table_rows(&seen->said))
        boxes_draw(boxes, 3, canvas);
    else
        table_draw(canvas, &seen->keys);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    const struct served_seen *seen = what;
    bool tables = table_rows(&seen->keys) > 0 || table_rows(&seen->said) > 0;
    int told = seen->told.words ? canvas_wrap(seen->told.words, canvas->columns, NULL, NULL) : 0;
    int notes = seen->notes.words ? canvas_wrap(seen->notes.words, canvas->columns, NULL, NULL) : 0;
    /* On a small screen long notes take the place of the boxes, not of the keys. */
    int world = seen->pictured && (notes < 2 || canvas->rows >= notes + 13) ? 4 : 0;
    const struct section sections[] = {
        {.draw = world_draw, .what = seen, .rows = {world, canvas->large ? world * 3 / 2 : 0, 0}},
        {&seen->app, strip_draw, &seen->store, .rows = {seen->store.count > 0, 0, 0}},
        {.draw = text_draw, .what = &seen->notes, .rows = {notes, 0, 0}},
        {.draw = tables_draw, .what = seen, .rows = {tables ? 3 : 0, tables ? 7 : 0, tables}},
        {.draw = text_draw, .what = &seen->told, .rows = {told, 0, 0}},
    };
    sections_draw(sections, sizeof sections / sizeof *sections, canvas);
}

static void asked_draw(struct canvas *canvas, const void *what)
{
    const struct served_seen *seen = what;
    const struct field *field = &seen->stage->model->field;
    const struct phrase question = {seen->question, STYLE_STRONG};
    const struct typed typed = {">", field->text, field->cursor};
    int rows = canvas_wrap(seen->question, canvas->columns, NULL, NULL);
    const struct box boxes[] = {{0},
                                {.rows = {1, rows, 0}, .draw = text_draw, .what = &question},
                                {.rows = {1, 0, 0}, .draw = typed_draw, .what = &typed}};
    boxes_draw(boxes, 3, canvas);
}

void view_served(const struct model *model, struct canvas *canvas)
{
    struct served_seen seen;
    served_look(model, &seen);
    const struct pairs actions = {seen.actions, seen.action_count, true};
    struct form form = {.picture = {picture_draw, &seen, {8, 0, 1}},
                        .answer = inside_answer(&seen.count, canvas),
                        .actions = &actions};
    if (!canvas->large && model->message[0] && seen.action_count > 3)
        form.spare_rows = -1; /* the rule above a message would cover the last action */
    if (seen.question)
        form.answer = (struct form_box){asked_draw, &seen, {canvas_digits_rows(canvas), 0, 0}};
    if (seen.again.count)
        form.log = (struct form_box){.draw = table_draw, .what = &seen.again};
    form_draw(seen.stage, &form, canvas);
}
