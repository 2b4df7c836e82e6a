/* Builds the parts of a card that show a question: its text, its bar and its list of choices. */
#include "lab/modes/lesson/steps/card.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/view/picture.h"
#include "lab/course/lesson/annotations.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/close_guesses.h"

#define LIST_INDENT      5
#define MARKS_PER_COLUMN 6
#define SCALE_STEPS      40
#define FIRST_SCALE_ITEM 10000 /* The picture's items have lower numbers. */

const char *question_text(struct frame_context *context, uint32_t index, int columns)
{
    char text[PROSE_BYTES];
    prose_format_live(&TEXT(text), context->model, flow_question_at(context->model, index)->words);
    /* The actual question is the last sentence with a question mark, and a remark may follow it. */
    const char *mark = strrchr(text, '?'), *question_start = text;
    for (size_t length; (length = lesson_sentence_length(question_start)) > 0 &&
                        question_start[length] && (!mark || question_start + length <= mark);)
        question_start += length + strspn(question_start + length, " ");
    int facts_bytes = ui_max(0, (int)(question_start - text) - 1);
    const char *joined = frame_context_print(context, "%.*s" UI_STRONG("%s"),
                                             (int)(question_start - text), text, question_start);
    const char *split =
        frame_context_print(context, "%.*s\n" UI_STRONG("%s"), facts_bytes, text, question_start);
    int rows = ui_max(2, ui_paragraph_rows(columns, joined));
    return facts_bytes && ui_paragraph_rows(columns, split) <= rows ? split : joined;
}

const char *question_unit(const struct model *model, uint32_t index)
{
    const char *unit = flow_question_at(model, index)->unit;
    if ((flow_question_at(model, index)->metric.flags & METRIC_THROUGHPUT) && !strchr(unit, '/'))
        return model->language == LANGUAGE_KO  ? "건/초"
               : strcmp(unit, "messages") == 0 ? "messages/s"
               : strcmp(unit, "requests") == 0 ? "requests/s"
                                               : "per second";
    return strcmp(unit, "s") == 0 ? tr(model->language, "s", "초")
                                  : word_counted(model->language, unit, 2);
}

/* Returns the unit as it follows a number, such as " orders" or "%". Korean units have no space. */
static const char *unit_suffix(struct frame_context *context, uint32_t index)
{
    const char *unit = question_unit(context->model, index);
    bool attached = !unit[0] || unit[0] == '%' || (unit[0] & 0x80);
    return attached ? unit : frame_context_print(context, " %s", unit);
}

const char *question_value(struct frame_context *context, uint32_t index, int64_t number)
{
    const struct question *question = flow_question_at(context->model, index);
    const char *unit = question->unit;
    char value[512] = "";
    if (question->form == QUESTION_NUMBER && (!unit[0] || unit[0] == '%' || strcmp(unit, "s") == 0))
        return frame_context_print(context, "%s%s", frame_context_count(context, number),
                                   unit_suffix(context, index));
    flow_value_add(&TEXT(value), context->model, index, number);
    return frame_prose(context, value);
}

const char *question_final_note(const struct model *model, uint32_t index,
                                const struct running_count *current)
{
    const struct flow *flow = flow_of(model);
    int64_t final;
    if (flow->worst_ns == flow->end_ns || !flow_tally_final(model, index, &final) ||
        (current->known && !current->provisional && current->number == final))
        return NULL;
    return flow_counts_total(flow_question_at(model, index))
               ? tr(model->language, "in the whole run", "실행 전체 기준")
               : tr(model->language, "final value", "최종 값");
}

const char *question_tolerance(struct frame_context *context, uint32_t index)
{
    const struct question *question = flow_question_at(context->model, index);
    const char *tolerance = question->within;
    int64_t amount;
    if (question->form != QUESTION_NUMBER || !tolerance[0] || strcmp(tolerance, "0") == 0)
        return NULL;
    int64_t scale;
    const struct value answer = {.unit = lesson_unit(question, &scale)};
    if (strchr(tolerance, '%') || !lesson_within(question, &answer, &amount) || amount == 0)
        return tolerance;
    return question->unit[0] == '%'
               ? frame_context_print(context, tr(context->model->language, "%s points", "%s%%p"),
                                     tolerance)
               : question_value(context, index, amount);
}

bool question_guess(const struct model *model, uint32_t index, uint32_t person, int64_t *number)
{
    const struct guess *guess = &flow_of(model)->guesses[index][person];
    *number = guess->number;
    return guess->locked || (!flow_of(model)->locked[index] && guess->field.used &&
                             flow_guess_read(model, index, guess->field.text, number));
}

const char *question_echo(struct frame_context *context, uint32_t index, const struct field *field)
{
    const char *text = field->text;
    int64_t number;
    /* A fraction is rounded, which would hide the digits that are still being typed. */
    bool is_fraction = strchr(text, '.') && !text[strspn(text, "0123456789,.")];
    if (!field->used || is_fraction || !flow_guess_read(context->model, index, text, &number))
        return text;
    return frame_context_print(context, "%s", GROUPED((uint64_t)number));
}

/* --- The bar ---------------------------------------------------------------------------------- */

static void add_marker(struct card *card, struct ui_marker marker)
{
    card->markers[card->bar.guess_count++] = marker;
}

void question_bar(struct frame_context *context, uint32_t index, struct card *card)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    if (flow_question_at(model, index)->form != QUESTION_NUMBER)
        return;
    card->bar = (struct ui_guess_bar){.value = UI_NO_VALUE,
                                      .max = flow_scale(model, index),
                                      .unit = unit_suffix(context, index),
                                      .guesses = card->markers};
    for (uint32_t person = 0; person < flow->people; person++) {
        const struct guess *first = &flow->first[index][person];
        const char *name = flow->people > 1 ? person_name(model, person)
                                            : tr(model->language, "your guess", "내 예측");
        int64_t number;
        if (!question_guess(model, index, person, &number))
            continue;
        const char *value = frame_context_count(context, number);
        add_marker(card,
                   (struct ui_marker){number, frame_context_print(context, "%s %s", name, value),
                                      flow->people > 1 ? name : value, STYLE_YOU | STYLE_BOLD});
        if (flow->second[index] && first->locked && first->number != number)
            add_marker(card,
                       (struct ui_marker){
                           first->number,
                           frame_context_print(
                               context, tr(model->language, "%s at first", "%s 처음 예측"), name),
                           NULL, STYLE_MUTED});
    }
    if (flow->people > 1)
        merge_close_guesses(&card->bar, card->markers);
}

static int64_t get_scale_step(const struct model *model)
{
    return ui_round_up((flow_scale(model, flow_of(model)->question) + SCALE_STEPS - 1) /
                       SCALE_STEPS);
}

void question_mark_scale(const struct model *model, struct canvas *canvas, struct rect bar)
{
    const int64_t steps = flow_scale(model, flow_of(model)->question) / get_scale_step(model);
    const int last = ui_max(1, bar.columns - 1);
    for (int i = 0; i < bar.columns; i++)
        canvas_spot(
            canvas, bar.row, bar.column + i, bar.rows, 1,
            (struct spot){SPOT_ITEM, FIRST_SCALE_ITEM + (int32_t)((i * steps + last / 2) / last)});
}

bool question_read_scale(const struct model *model, int32_t item, struct field *field)
{
    char number[24];
    if (item < FIRST_SCALE_ITEM || !flow_open_question(model) ||
        flow_question(model)->form != QUESTION_NUMBER)
        return false;
    text_add_i64(&TEXT(number), (item - FIRST_SCALE_ITEM) * get_scale_step(model));
    field_set(field, number);
    return true;
}

/* --- The list --------------------------------------------------------------------------------- */

static unsigned list_items(const struct model *model, uint32_t index,
                           const char *items[LESSON_MARKS])
{
    const struct question *question = flow_question_at(model, index);
    unsigned count = 0;
    if (question->form == QUESTION_MAP)
        return flow_marks(model, index, items);
    for (; count < LESSON_CHOICES && question->choices[count]; count++)
        items[count] = question->choices[count];
    return count;
}

static bool includes(const struct question *question, int64_t number, unsigned item)
{
    return question->form == QUESTION_MAP ? number >> item & 1 : number == item;
}

static bool is_chosen_by(const struct model *model, uint32_t index, uint32_t person, unsigned item)
{
    int64_t number;
    return question_guess(model, index, person, &number) &&
           includes(flow_question_at(model, index), number, item);
}

/* Returns an item with its checkbox, whether it is the answer, and who chose it. */
static const char *item_text(struct frame_context *context, uint32_t index, unsigned item,
                             const char *name)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question_at(model, index);
    bool is_open = !flow->locked[index], is_map = question->form == QUESTION_MAP;
    bool is_answer = flow->step == STEP_WATCH && flow->ended && flow->counted_known[index] &&
                     includes(question, flow->counted[index].number, item);
    const char *text = frame_prose(context, name), *gap = "  ";
    if (is_answer)
        text = frame_context_print(context, UI_GOOD_BOLD("%s ✓"), text);
    if (is_map && is_open)
        text = frame_context_print(
            context, "%s %s",
            is_chosen_by(model, index, flow->person, item) ? UI_YOU("[x]") : UI_MUTED("[ ]"), text);
    for (uint32_t person = 0; person < flow->people && (!is_open || flow->people > 1); person++) {
        if (!is_chosen_by(model, index, person, item))
            continue;
        text = frame_context_print(context, "%s" UI_YOU("%s%s"), text, gap,
                                   flow->people > 1
                                       ? person_name(model, person)
                                       : tr(model->language, "◀ your guess", "◀ 내 예측"));
        gap = ", ";
    }
    return text;
}

/* Draws the list if `canvas` is not NULL, and returns its rows. Many components form columns. */
static int lay_out_list(struct frame_context *context, struct canvas *canvas, struct rect area,
                        uint32_t index)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    const char *items[LESSON_MARKS];
    unsigned count = list_items(model, index, items);
    bool is_map = flow_question_at(model, index)->form == QUESTION_MAP,
         is_open = !flow->locked[index];
    unsigned per_column = count > MARKS_PER_COLUMN && area.columns > 60 ? (count + 1) / 2 : count;
    int columns = per_column < count ? area.columns / 2 : area.columns, row = 0, rows = 0;
    bool padded = is_open && model->columns < CANVAS_PHONE_COLUMNS;
    for (unsigned i = 0; i < count; i++) {
        const char *text = item_text(context, index, i, items[i]);
        row = i == per_column ? 0 : row;
        struct rect item = {area.row + row + padded, area.column + (i < per_column ? 0 : columns),
                            ui_paragraph_rows(columns - LIST_INDENT, text), columns};
        row += item.rows + 2 * padded;
        rows = ui_max(rows, row);
        if (!canvas)
            continue;
        bool selected = is_open && (is_map ? flow->map_cursor == i
                                           : is_chosen_by(model, index, flow->person, i));
        const char *digit = i < 9 ? frame_context_print(context, "%u", i + 1) : "";
        if (padded)
            ui_fill_panel(canvas, item, selected ? STYLE_SURFACE : STYLE_BAND, true);
        if (selected)
            ui_selection(canvas, item);
        ui_text(canvas, item.row, item.column + 2, 0,
                is_open ? STYLE_YOU | STYLE_BOLD : STYLE_MUTED, digit);
        ui_paragraph(
            canvas,
            (struct rect){item.row, item.column + LIST_INDENT, item.rows, columns - LIST_INDENT}, 0,
            selected ? STYLE_STRONG : STYLE_TEXT, text);
        if (is_open && digit[0])
            canvas_spot(canvas, item.row - padded, item.column, item.rows + 2 * padded, columns,
                        spot_key(digit));
    }
    return rows;
}

static void draw_list(struct frame_context *context, struct canvas *canvas, struct rect area,
                      const void *user)
{
    const struct question *question = user;
    lay_out_list(context, canvas, area, (uint32_t)(question - flow_question_at(context->model, 0)));
}

void question_list(struct frame_context *context, const struct canvas *canvas, uint32_t index,
                   struct card *card)
{
    card->control = CONTROL_LIST;
    card->control_columns = frame_card_columns(canvas);
    card->control_rows =
        lay_out_list(context, NULL, (struct rect){.columns = card->control_columns}, index);
    card->draw_control = draw_list;
    card->user = flow_question_at(context->model, index);
}

/* --- The card of Guess ------------------------------------------------------------------------ */

static const char *button_label(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question(model);
    for (uint32_t i = flow->question + 1; i < flow_question_count(model); i++)
        if (flow_asks(model, i) && !flow->locked[i])
            return tr(model->language, "Next question", "다음 질문");
    if (question->button)
        return question->button;
    const struct scheduled_event fault = event_of_command(&question->fault, 0);
    return event_button(&fault, model->language);
}

static uint32_t hint_count(const struct model *model)
{
    uint32_t count = 0;
    while (flow_question_hint(model, count))
        count++;
    return count;
}

static const char *format_facts_and_departures(struct frame_context *context)
{
    const char *facts = frame_facts(context), *changed = flow_get_departures(context->model);
    return changed[0] ? frame_context_print(context, "%s\n" UI_MUTED("%s"), facts, changed) : facts;
}

void question_card(struct frame_context *context, const struct canvas *canvas, struct card *card)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    enum language language = model->language;
    *card = (struct card){.frame.caption = format_facts_and_departures(context),
                          .buttons = {{.key = "Enter", .label = button_label(model)}}};
    card_add_text(card, question_text(context, flow->question, frame_card_columns(canvas)));
    if (flow->hints_shown)
        card_add_text(card,
                      frame_context_print(
                          context, UI_YOU("%s") " %s", tr(language, "Hint:", "힌트:"),
                          frame_prose(context, flow_question_hint(model, flow->hints_shown - 1))));
    if (flow->people > 1)
        question_bar(context, flow->question, card);
    if (flow_question(model)->form != QUESTION_NUMBER)
        question_list(context, canvas, flow->question, card);
}

static bool has_hints(const struct model *model)
{
    return flow_of(model)->step == STEP_PREDICT && hint_count(model) > 0;
}

static void next_hint(struct model *model)
{
    flow_of(model)->hints_shown = (flow_of(model)->hints_shown + 1) % (hint_count(model) + 1);
    card_reveal(model);
}

static const char *hint_label(const struct model *model, uint32_t max_scroll)
{
    uint32_t shown = flow_of(model)->hints_shown;
    (void)max_scroll;
    return shown == 0                   ? NULL
           : shown == hint_count(model) ? tr(model->language, "hide the hint", "힌트 닫기")
                                        : tr(model->language, "next hint", "다음 힌트");
}

const struct action hint_keys[] = {
    {"h", ON_LINE, {"hint", "힌트"}, .call = next_hint, .here = has_hints, .says = hint_label},
    {0}};
