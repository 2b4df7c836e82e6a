/* Implements the Guess step, which shows the facts, the healthy system and the question. */
#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/view/question_box.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/review.h"
#include "lab/modes/lesson/steps/question.h"
#include "lab/modes/lesson/steps/screen.h"

static struct guess *current_guess(const struct model *model)
{
    struct flow *flow = flow_of(model);
    return &flow->guesses[flow->question][flow->person];
}

static bool is_open(const struct model *model, enum question_form form)
{
    return flow_open_question(model) && flow_question(model)->form == form;
}

static bool asks_number(const struct model *model)
{
    return is_open(model, QUESTION_NUMBER);
}

static bool is_choice_question(const struct model *model)
{
    return is_open(model, QUESTION_CHOICE);
}

static bool is_map_question(const struct model *model)
{
    return is_open(model, QUESTION_MAP);
}

static bool has_next_person(const struct model *model)
{
    return flow_open_question(model) && flow_of(model)->person + 1 < flow_of(model)->people;
}

/* With several people, an empty field only passes on that person's turn. */
static bool lacks_solo_guess(const struct model *model)
{
    return flow_open_question(model) && flow_of(model)->people == 1 &&
           !current_guess(model)->field.used;
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static struct ui_field make_number_field(struct frame_context *context, const struct canvas *canvas)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    struct ui_field field = {
        .text = question_echo(context, flow->question, &current_guess(model)->field),
        .placeholder = tr(model->language, "Type a number", "숫자를 입력하세요"),
        .unit = question_unit(model, flow->question),
        .focused = flow_open_question(model) && model->asking == &guess_field};

    if (!flow_open_question(model))
        field.placeholder = tr(model->language, "Skipped", "건너뜀");
    else if (canvas->phone)
        field.placeholder =
            tr(model->language, "Type a number (optional)", "숫자 입력 (생략 가능)");
    if (flow->people > 1)
        field.name = person_name(model, flow->person);
    return field;
}

static void ask_for_missing_guess(const struct model *model, const struct canvas *canvas,
                                  struct question_page *page)
{
    const enum language language = model->language;
    if (is_choice_question(model)) {
        page->buttons[0].label = question_box_get_button_label(false, language);
        if (canvas->phone)
            page->buttons[1] =
                (struct ui_button){.key = "n", .label = tr(language, "Skip", "건너뛰기")};
    } else if (flow_of(model)->offers_skip) {
        page->instruction = tr(language, UI_YOU("Make a guess first, even a rough one."),
                               UI_YOU("대략이라도 먼저 예측해 보세요."));
        page->buttons[0].label = tr(language, "Skip the guess", "예측 건너뛰기");
    }
}

static void draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context context; /* It is too large for the stack. */
    const struct flow *flow = flow_of(model);
    struct question_page page = {0};
    struct ui_field field;
    flow_stage(&context, model);

    if (flow_question(model) && flow_question(model)->form == QUESTION_NUMBER) {
        field = make_number_field(&context, canvas);
        page.field = &field;
    }
    if (flow->people > 1 && flow_open_question(model))
        page.heading =
            frame_context_print(&context, tr(model->language, "%s is guessing", "%s 님 차례"),
                                person_name(model, flow->person));
    if (asks_number(model) && flow->people > 1 && flow_scale(model, flow->question)) {
        page.extra_rows = QUESTION_SCALE_ROWS;
        page.draw_extra = question_draw_scale;
    }

    if (has_next_person(model))
        page.buttons[0].label = tr(model->language, "Next person", "다음 사람");
    if (lacks_solo_guess(model))
        ask_for_missing_guess(model, canvas, &page);
    question_draw(&context, canvas, &page);
}

/* --- Input ------------------------------------------------------------------------------------ */

static struct field *open_field(struct model *model)
{
    return &current_guess(model)->field;
}

/* A number begins with a digit. Only after that can letters be its suffix or unit. */
static void type_number(struct model *model, struct field *field, const struct key *key)
{
    bool is_digit = key->letter >= '0' && key->letter <= '9';
    bool is_text = key->code == KEY_CODE_TEXT;
    if (!asks_number(model)) {
        if (key->code == KEY_CODE_BACKSPACE || key->code == KEY_CODE_DELETE)
            field_clear(field);
    } else if (!is_text || is_digit || field->used || key->syllable) {
        field->cursor = field->used; /* The echo is formatted, so it can only change at its end. */
        field_key(field, key);
        frame_reveal_end(model);
    }
}

static void click_component(struct model *model, const struct part *component)
{
    const char *names[LESSON_MARKS];
    if (!is_map_question(model))
        return;

    const unsigned count = flow_marks(model, flow_of(model)->question, names);
    for (unsigned i = 0; i < count; i++)
        if (strcmp(names[i], component->name) == 0)
            choice_list_click(model, choice_list_make_spot((int)i));
}

/* The field receives the key, so this row only lists it in the help. */
static bool pass_digit_to_field(struct model *, const struct key *)
{
    return false;
}

static void click_guess_scale(struct model *model, int32_t item)
{
    question_read_scale(model, item, open_field(model));
}

/* An empty field skips the guess. A person who was just added and typed nothing is removed
 * again. */
static void submit(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (!flow_open_question(model)) {
        flow_next(model);
        return;
    }
    if (open_field(model)->used && !flow_lock_guess(model, flow->person))
        return;
    if (has_next_person(model)) {
        flow->person++;
        return;
    }
    bool has_guessed = flow->person == 0;
    for (uint32_t i = 0; i < QUESTIONS_MAX; i++)
        has_guessed = has_guessed || flow->guesses[i][flow->person].locked;
    flow->people -= !has_guessed;
    flow->person = 0;
    flow_submit(model);
}

/* Enter leads through every earlier screen, so one press too many must not reveal the answer. As
 * in a topic's story, it selects the first choice. */
static void submit_or_ask_for_guess(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (!lacks_solo_guess(model) || flow->offers_skip) {
        submit(model);
    } else if (is_choice_question(model)) {
        choice_list_step(model, 1);
    } else {
        flow->offers_skip = true;
        frame_reveal_end(model);
    }
}

static bool can_add_person(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return flow_open_question(model) && flow->mode == FLOW_LESSON && !flow->group &&
           (has_next_person(model) ||
            (flow->people < PEOPLE_MAX && current_guess(model)->field.used));
}

static void next_person(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (open_field(model)->used && !flow_lock_guess(model, flow->person))
        return;
    flow->people += !has_next_person(model);
    flow->person++;
}

static const struct action guess_keys[] = {
    {"Enter",
     IN_HELP,
     {"submit the guess and run", "예측을 제출하고 실행"},
     .call = submit_or_ask_for_guess},
    {"n", IN_HELP, {"skip the guess", "예측 건너뛰기"}, .call = submit, .here = lacks_solo_guess},
    {"0-9",
     IN_HELP,
     {"type a number", "숫자 입력"},
     .act = pass_digit_to_field,
     .here = asks_number},
    {.also = question_keys},
    {.also = hint_keys},
    {"Tab",
     IN_HELP,
     {"add another person's guess", "다른 사람의 예측 추가"},
     .call = next_person,
     .here = can_add_person},
    {.also = lesson_keys},
    {0}};

static const struct action field_keys[] = {{.also = guess_keys}, {.also = global_keys}, {0}};

const struct screen guess_field = {.keys = field_keys,
                                   .field = open_field,
                                   .type = type_number,
                                   .component_clicked = click_component};

/* --- The screens ------------------------------------------------------------------------------ */

/* This also runs before every key, because closing the `:` prompt leaves no field open. */
static void focus_field(struct model *model)
{
    if (model->screen != &guess_screen || flow_of(model)->plain)
        return;
    if (model->asking == FIELD_NONE || model->asking == &guess_field)
        model->asking = flow_open_question(model) ? &guess_field : FIELD_NONE;
}

static void open_guess(struct model *model, uint64_t)
{
    focus_field(model);
}

static bool always(const struct model *)
{
    return true;
}

static const struct listener listener = {.tick = focus_field};

const struct screen guess_screen = {.name = "predict",
                                    .shows = SHOWS_WORK | SHOWS_PHONE,
                                    .back = TO_HOME,
                                    .draw = draw,
                                    .keys = guess_keys,
                                    .step = scroll_step,
                                    .choices = question_get_choices,
                                    .item_clicked = click_guess_scale,
                                    .open = open_guess,
                                    .records = lesson_records,
                                    .compares_variants = always,
                                    .listener = &listener,
                                    .lines = step_plain};

static void open_review(struct model *model, uint64_t index)
{
    lesson_review_open(model, (uint32_t)index);
}

/* This screen is only the entry point. A review is shown by the screens of Guess and Watch. */
const struct screen review_screen = {.name = "review", .open = open_review};
