/* Draws Guess: the facts and the question, the healthy system, and the choices or the field. */
#include "lab/modes/lesson/steps/question.h"

#include <string.h>

#include "lab/app/view/picture_modes.h"
#include "lab/app/view/question_box.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/pictures/map/map.h"
#include "lab/pictures/picture.h"

enum { QUESTION_MIN_PICTURE_ROWS = 3, QUESTION_PHONE_PICTURE_ROWS = 7 };

struct question_layout {
    const struct question_page *page;
    struct question_box box;
    struct choice_list choices;
};

/* --- Texts ------------------------------------------------------------------------------------ */

static const char *question_join(struct frame_context *context, const char *first,
                                 const char *separator, const char *second)
{
    if (!first || !first[0])
        return second;
    if (!second || !second[0])
        return first;
    return frame_context_print(context, "%s%s%s", first, separator, second);
}

/* The actual question is the last sentence with a question mark, and a remark may follow it. */
static const char *question_find_start(const char *text)
{
    const char *mark = strrchr(text, '?'), *start = text;
    for (size_t length; (length = lesson_sentence_length(start)) > 0 && start[length] &&
                        (!mark || start + length <= mark);)
        start += length + strspn(start + length, " ");
    return start;
}

/* The sentences that lead to the question are facts too, so only the question itself is bold. */
static void question_fill_texts(struct question_box *box, struct frame_context *context,
                                const struct question_page *page)
{
    const struct model *model = context->model;
    char text[PROSE_BYTES] = "";
    box->facts = page->facts;
    if (!box->facts)
        box->facts = frame_facts(context);
    if (flow_question(model))
        prose_format_live(&TEXT(text), model, flow_question(model)->words);

    const char *start = question_find_start(text), *changed = flow_get_departures(model);
    const char *lead =
        frame_context_print(context, "%.*s", ui_max(0, (int)(start - text) - 1), text);
    if (changed[0])
        box->facts = question_join(context, box->facts, "\n",
                                   frame_context_print(context, UI_MUTED("%s"), changed));
    box->facts = question_join(context, box->facts, changed[0] ? "\n" : " ", lead);
    box->question = frame_context_print(context, "%s", start);

    box->note = page->instruction;
    if (!flow_of(model)->hints_shown)
        return;
    const char *hint = frame_context_print(
        context, UI_YOU("%s") " %s", tr(model->language, "Hint:", "힌트:"),
        frame_prose(context, flow_question_hint(model, flow_of(model)->hints_shown - 1)));
    box->note = question_join(context, hint, "\n", page->instruction);
}

static const char *question_get_button_label(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question(model);
    if (!question)
        return tr(model->language, "Run", "실행");

    for (uint32_t i = flow->question + 1; i < flow_question_count(model); i++)
        if (flow_asks(model, i) && !flow->locked[i])
            return tr(model->language, "Next question", "다음 질문");
    if (question->button)
        return question->button;

    const struct scheduled_event fault = event_of_command(&question->fault, 0);
    return event_button(&fault, model->language);
}

/* --- The picture ------------------------------------------------------------------------------ */

static bool question_marks_picture(const struct frame_context *context)
{
    const struct model *model = context->model;
    return flow_open_question(model) && flow_question(model)->form == QUESTION_MAP &&
           context->picture == &picture_map && context->sides == 1;
}

static int question_measure_picture(struct frame_context *context, const struct canvas *canvas,
                                    const struct question_page *page)
{
    const int columns = page_center_body(page_body(canvas)).columns;
    if (page->draw_picture)
        return canvas->phone ? QUESTION_PHONE_PICTURE_ROWS : PICTURE_MAX_ROWS;
    if (context->picture->rows)
        return context->picture->rows(context, columns);
    if (question_marks_picture(context))
        return picture_measure_heights(context, columns).full;
    return picture_guess_rows(context, canvas,
                              (struct rect){.rows = PICTURE_MAX_ROWS, .columns = columns});
}

static void question_draw_marked_map(struct frame_context *context, struct canvas *canvas)
{
    const struct flow *flow = flow_of(context->model);
    const char *names[LESSON_MARKS];
    struct map_marks marks = {.names = names, .cursor = (int)flow->map_cursor};
    int64_t marked;
    marks.count = flow_marks(context->model, flow->question, names);
    if (question_guess(context->model, flow->question, flow->person, &marked))
        marks.marked = (uint64_t)marked;

    map_show(context, canvas, ui_whole(canvas), &(struct map_options){.marks = &marks});
}

static void question_draw_picture(struct frame_context *context, struct canvas *canvas,
                                  struct rect area, const struct question_page *page)
{
    struct canvas picture;
    if (area.rows < QUESTION_MIN_PICTURE_ROWS || !ui_part_begin(&picture, canvas, area))
        return;

    if (page->draw_picture)
        page->draw_picture(context->model, &picture);
    else if (question_marks_picture(context))
        question_draw_marked_map(context, &picture);
    else
        picture_draw_guess(context, &picture, ui_whole(&picture));
    frame_place_picture(canvas, area, &picture);
}

/* --- The page --------------------------------------------------------------------------------- */

static void question_draw_content(struct frame_context *context, struct canvas *canvas,
                                  struct rect body, const void *user)
{
    const struct question_layout *layout = user;
    const struct question_areas areas =
        question_box_draw(context->model, canvas, body, &layout->box);

    question_draw_picture(context, canvas, page_center_body(areas.picture), layout->page);
    if (layout->page->draw_extra)
        layout->page->draw_extra(context, canvas, areas.extra);
}

void question_draw(struct frame_context *context, struct canvas *canvas,
                   const struct question_page *page)
{
    const struct model *model = context->model;
    struct question_layout layout = {page,
                                     .box = {.field = page->field, .extra_rows = page->extra_rows}};
    struct question_box *box = &layout.box;
    question_fill_texts(box, context, page);
    box->compact_picture_rows = question_measure_picture(context, canvas, page);
    box->full_picture_rows = box->compact_picture_rows;
    if (question_get_choices(model, &layout.choices)) {
        layout.choices.heading = page->heading;
        box->choices = &layout.choices;
    }

    struct frame_page frame = {
        .min_rows = question_box_measure_text(model, canvas, page_body(canvas).columns, box),
        .draw = question_draw_content,
        .user = &layout,
        .buttons = {page->buttons[0], page->buttons[1]},
        .must_be_read = flow_open_question(model)};
    /* A terminal cuts the picture to show the answers at once, but a phone is used to scrolling. */
    if (canvas->phone && context->picture->rows)
        frame.min_rows += box->compact_picture_rows;
    else if (canvas->phone)
        frame.min_rows += ui_min(box->compact_picture_rows, QUESTION_PHONE_PICTURE_ROWS);

    frame.buttons[0].key = "Enter";
    frame.buttons[0].primary = true;
    if (!frame.buttons[0].label)
        frame.buttons[0].label = question_get_button_label(model);
    frame_draw_page(context, canvas, &frame);
}
