/* Implements the Guess step, which shows the facts, the healthy system and the question. */
#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/review.h"
#include "lab/modes/lesson/steps/card.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/pictures/map/map.h"

#define FIELD_COLUMNS 42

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

static void draw_field(struct frame_context *context, struct canvas *canvas, struct rect area,
                       const void *user)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    bool open = flow_open_question(model);
    (void)user;
    ui_field(canvas, area,
             &(struct ui_field){
                 .text = question_echo(context, flow->question, &current_guess(model)->field),
                 .placeholder = !open ? tr(model->language, "Skipped", "건너뜀")
                                : canvas->phone
                                    ? tr(model->language, "Type a number (optional)",
                                         "숫자를 입력하세요 (생략 가능)")
                                    : tr(model->language, "Type a number", "숫자를 입력하세요"),
                 .unit = question_unit(model, flow->question),
                 .name = flow->people > 1 ? person_name(model, flow->person) : NULL,
                 .focused = open && model->asking == &guess_field,
                 .padded = true});
}

static int64_t marked_components(const struct model *model)
{
    int64_t bits = 0;
    return question_guess(model, flow_of(model)->question, flow_of(model)->person, &bits) ? bits
                                                                                          : 0;
}

static void ask_for_missing_guess(const struct model *model, const struct canvas *canvas,
                                  struct card *card)
{
    const enum language language = model->language;
    if (is_choice_question(model)) {
        card->buttons[0].label = tr(language, "Choose", "답 선택");
        if (canvas->phone)
            card->buttons[1] =
                (struct ui_button){.key = "n", .label = tr(language, "Skip", "건너뛰기")};
    } else if (flow_of(model)->offers_skip) {
        card_add_text(card, tr(language, UI_YOU("Make a guess first, even a rough one."),
                               UI_YOU("대략이라도 먼저 예측해 보세요.")));
        card->buttons[0].label = tr(language, "Skip the guess", "예측 건너뛰기");
    }
}

static void draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context context; /* It is too large for the stack. */
    const struct flow *flow = flow_of(model);
    const char *names[LESSON_MARKS];
    struct map_marks marks = {.names = names, .cursor = (int)flow->map_cursor};
    struct card card = {.buttons = {{.key = "Enter", .label = tr(model->language, "Run", "실행")}}};
    flow_stage(&context, model);
    card.frame.caption = frame_facts(&context);
    if (flow_question(model))
        question_card(&context, canvas, &card);
    if (flow_question(model) && flow_question(model)->form == QUESTION_NUMBER) {
        card.control = CONTROL_FIELD;
        card.control_rows = UI_DIGIT_ROWS;
        card.control_columns = canvas->phone ? frame_card_columns(canvas) : FIELD_COLUMNS;
        card.draw_control = draw_field;
    }
    if (is_map_question(model)) {
        marks.count = flow_marks(model, flow->question, names);
        marks.marked = (uint64_t)marked_components(model);
        card.frame.marks = &marks;
    }
    if (flow->people > 1 && flow_open_question(model))
        card.frame.tag =
            frame_context_print(&context, tr(model->language, "%s is guessing", "%s 님 차례"),
                                person_name(model, flow->person));
    if (has_next_person(model))
        card.buttons[0].label = tr(model->language, "Next person", "다음 사람");
    if (lacks_solo_guess(model))
        ask_for_missing_guess(model, canvas, &card);
    card_draw(&context, canvas, &card);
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
        card_reveal(model);
    }
}

static unsigned choice_count(const struct model *model)
{
    unsigned count = 0;
    while (count < LESSON_CHOICES && flow_question(model)->choices[count])
        count++;
    return count;
}

/* A choice is stored as its letter, as in the lesson file. */
static void choose(struct model *model, unsigned choice)
{
    if (choice < choice_count(model))
        field_set(open_field(model), (const char[]){(char)('a' + choice), 0});
    card_reveal(model);
}

static void toggle_mark(struct model *model, unsigned mark)
{
    const char *names[LESSON_MARKS];
    char list[FIELD_BYTES] = "";
    unsigned count = flow_marks(model, flow_of(model)->question, names);
    if (mark >= count)
        return;
    flow_of(model)->map_cursor = mark;
    lesson_marks_add(&TEXT(list), names, count, marked_components(model) ^ INT64_C(1) << mark);
    field_set(open_field(model), list);
}

static bool press_digit(struct model *model, const struct key *key)
{
    if (asks_number(model))
        return false;
    if (is_choice_question(model))
        choose(model, key->letter - '1');
    else
        toggle_mark(model, key->letter - '1');
    return true;
}

static void mark_selected(struct model *model)
{
    toggle_mark(model, flow_of(model)->map_cursor);
}

static void click_component(struct model *model, const struct part *component)
{
    const char *names[LESSON_MARKS];
    unsigned count =
        is_map_question(model) ? flow_marks(model, flow_of(model)->question, names) : 0;
    for (unsigned i = 0; i < count; i++)
        if (strcmp(names[i], component->name) == 0)
            toggle_mark(model, i);
}

static void click_guess_scale(struct model *model, int32_t item)
{
    question_read_scale(model, item, open_field(model));
}

static void move_selection(struct model *model, int delta)
{
    struct flow *flow = flow_of(model);
    const char *names[LESSON_MARKS];
    int64_t choice;
    /* A swipe arrives as an arrow key, and must not change the answer. */
    bool scrolls = model->columns < CANVAS_PHONE_COLUMNS && model->scroll_most > 0;
    model->scroll = step_within(model->scroll, 0, model->scroll_most);
    if (scrolls || (!is_map_question(model) && !is_choice_question(model)))
        scroll_step(model, delta);
    else if (is_map_question(model))
        flow->map_cursor =
            step_within(flow->map_cursor, delta, flow_marks(model, flow->question, names) - 1);
    else if (question_guess(model, flow->question, flow->person, &choice))
        choose(model, step_within((uint32_t)choice, delta, choice_count(model) - 1));
    else
        choose(model, delta > 0 ? 0 : choice_count(model) - 1);
}

static bool has_list(const struct model *model)
{
    return is_choice_question(model) || is_map_question(model);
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
        choose(model, 0);
    } else {
        flow->offers_skip = true;
        card_reveal(model);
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

static const char *choice_keys_label(const struct model *model, uint32_t max_scroll)
{
    (void)max_scroll;
    return is_map_question(model) ? tr(model->language, "mark", "선택") : NULL;
}

static unsigned row_count(const struct model *model)
{
    const char *names[LESSON_MARKS];
    return is_map_question(model) ? flow_marks(model, flow_of(model)->question, names)
                                  : choice_count(model);
}

/* A key's label is constant, so each length of the list needs its own table entry. */
#define HAS_ROWS(name, min, max)                                                                   \
    static bool name(const struct model *model)                                                    \
    {                                                                                              \
        return row_count(model) >= (min) && row_count(model) <= (max);                             \
    }
HAS_ROWS(has_2_rows, 1, 2)
HAS_ROWS(has_3_rows, 3, 3)
HAS_ROWS(has_4_rows, 4, 4)
HAS_ROWS(has_5_rows, 5, 5)
HAS_ROWS(has_6_rows, 6, 6)
HAS_ROWS(has_more_rows, 7, LESSON_MARKS)
#define DIGITS(label, condition)                                                                   \
    {                                                                                              \
        label, IN_HELP, {"choose", "선택"}, .act = press_digit, .here = (condition),               \
                                            .says = choice_keys_label                              \
    }

static const struct action digit_keys[] = {DIGITS("1-2", has_2_rows),
                                           DIGITS("1-3", has_3_rows),
                                           DIGITS("1-4", has_4_rows),
                                           DIGITS("1-5", has_5_rows),
                                           DIGITS("1-6", has_6_rows),
                                           DIGITS("1-9", has_more_rows),
                                           {0}};

static const struct action guess_keys[] = {
    {"Enter",
     IN_HELP,
     {"submit the guess and run", "예측을 제출하고 실행"},
     .call = submit_or_ask_for_guess},
    {"n", IN_HELP, {"skip the guess", "예측 건너뛰기"}, .call = submit, .here = lacks_solo_guess},
    {"0-9", IN_HELP, {"type a number", "숫자 입력"}, .act = press_digit, .here = asks_number},
    {.also = digit_keys, .here = has_list},
    {"Space",
     IN_HELP,
     {"mark the selected component", "선택한 구성 요소 표시"},
     .call = mark_selected,
     .here = is_map_question},
    {"Up",
     IN_HELP,
     {"select", "이동"},
     .step = move_selection,
     .by = -1,
     .shown = "↑↓",
     .useful = has_list},
    {"Down", UNLISTED, {"select", "이동"}, .step = move_selection, .by = 1},
    {"PgDn", UNLISTED, {"read more", "더 읽기"}, .step = frame_scroll, .by = 1},
    {"PgUp", UNLISTED, {"back to the start", "처음으로"}, .step = frame_scroll, .by = -1},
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

static void open_guess(struct model *model, uint64_t unused)
{
    (void)unused;
    focus_field(model);
}

static bool always(const struct model *model)
{
    (void)model;
    return true;
}

static const struct listener listener = {.tick = focus_field};

const struct screen guess_screen = {.name = "predict",
                                    .shows = SHOWS_WORK | SHOWS_PHONE,
                                    .back = TO_HOME,
                                    .draw = draw,
                                    .keys = guess_keys,
                                    .step = scroll_step,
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
