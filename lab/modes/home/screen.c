/* Handles the keys of the home screen and of the language selection that precedes it. */
#include "lab/modes/home/screen.h"

#include <stdlib.h>

#include "lab/course/path/book_rows.h"
#include "lab/course/path/path_position.h"
#include "lab/course/path/path_stages.h"
#include "lab/course/experiment/tour.h"
#include "lab/modes/explore/story/story.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/course/path/home.h"
#include "lab/course/path/path.h"
#include "lab/app/input/keys.h"
#include "lab/app/open/open.h"
#include "lab/modes/home/card.h"
#include "lab/modes/home/other_rows.h"
#include "lab/course/path/lesson_list.h"
#include "lab/modes/home/preview.h"
#include "lab/modes/home/takeaways.h"
#include "lab/modes/home/topics.h"

static void press_choose(struct model *model)
{
    model->screen = PLACE_HOME;
    progress_language_keep(model->progress, model->language);
}

/* An unfinished meeting is the row above the first lesson. */
static void select_in_chapters(struct home *home, int delta)
{
    if (home->cursor >= home->lesson_count && !book_rows_find(home, home->cursor) && delta > 0) {
        home->cursor = 0;
        home_move(home, &home->cursor, -HOME_ROWS);
        delta--;
    }
    if ((int)home_move(home, &home->cursor, delta) < -delta && home->half_done)
        home->cursor = HOME_MEETING;
}

static void select_step(struct model *model, int delta)
{
    struct home *home = home_of(model);
    if (!home->lesson_count)
        return;
    /* A page must not skip a row, and a phone has room for two. */
    if (model->columns < CANVAS_PHONE_COLUMNS && abs(delta) == 10)
        delta /= 5;
    if (home->by_chapter) {
        select_in_chapters(home, delta);
        return;
    }
    home->is_in_topic = home_is_in_topic(model);
    struct topics_list list = topics_list_rows(model);
    if (home->is_in_topic)
        list = topics_list_steps(model);
    home->cursor =
        list.cursors[step_within((uint32_t)list.selected, delta, (uint32_t)list.count - 1)];
}

static bool can_enter_topic(const struct model *model)
{
    const struct home *home = home_of(model);
    return !home->by_chapter && !home_is_in_topic(model) && topics_list_steps(model).count;
}

static void enter_topic(struct model *model)
{
    struct home *home = home_of(model);
    const struct topics_list steps = topics_list_steps(model);
    home->is_in_topic = true;
    home->cursor = steps.cursors[steps.selected];
}

static bool has_numbered_parts(const struct model *model)
{
    return !home_of(model)->by_chapter && topics_list_steps(model).count;
}

static bool select_part_by_digit(struct model *model, const struct key *key)
{
    struct home *home = home_of(model);
    const struct topics_list steps = topics_list_steps(model);
    const int index = (int)(key->letter - '1');
    if (index < steps.count) {
        home->is_in_topic = true;
        home->cursor = steps.cursors[index];
    }
    return true;
}

static void leave_topic(struct model *model)
{
    struct home *home = home_of(model);
    const struct path_topic *topic = path_find_topic(model, home->cursor, NULL);
    home->is_in_topic = false;
    if (topic)
        home->cursor = path_choose_topic_step(model, topic);
    else
        home->cursor = topics_choose_stage_cursor(model, path_get_stage(model, home->cursor));
}

static bool has_lessons(const struct model *model)
{
    return home_of(model)->lesson_count > 0;
}

static bool is_review_due(const struct model *model)
{
    return home_of(model)->cursor < home_of(model)->lesson_count &&
           home_of(model)->due[home_of(model)->cursor];
}

static void open_lesson(struct model *model)
{
    screen_enter(model, "lesson", home_of(model)->cursor);
}

static const struct path_topic *find_selected_topic(const struct model *model)
{
    if (home_of(model)->by_chapter)
        return nullptr;
    return path_find_topic(model, home_card_get_step(model), nullptr);
}

/* Returns the answer of the selected topic, or PATH_END. */
static uint32_t find_topic_answer(const struct model *model)
{
    const struct path_topic *topic = find_selected_topic(model);
    for (int i = 0; topic && i < topic->step_count; i++)
        if (path_get_kind(topic->steps[i]) == PATH_ANSWER)
            return topic->steps[i];
    return PATH_END;
}

static bool has_selected_tradeoffs(const struct model *model)
{
    return find_topic_answer(model) != PATH_END;
}

static void open_selected_tradeoffs(struct model *model)
{
    path_open(model, find_topic_answer(model));
}

/* Returns the selected topic's first question that takes the learner's numbers, or NULL. */
static const struct path_item *find_item_with_fields(const struct model *model)
{
    const struct path_topic *topic = find_selected_topic(model);
    for (int i = 0; topic && i < topic->step_count; i++) {
        const struct path_item *item = path_get_item(model, topic->steps[i]);
        if (item && questions_find_with_fields(item->experiment) != EXPERIMENT_NONE)
            return item;
    }
    return NULL;
}

static bool has_selected_fields(const struct model *model)
{
    return find_item_with_fields(model) != NULL;
}

static void edit_selected_fields(struct model *model)
{
    const struct path_item *item = find_item_with_fields(model);
    const int question = questions_find_with_fields(item->experiment);
    const uint32_t step = path_find_question(model, item->experiment, question);

    /* Only a step of the path keeps the numbers after Esc. */
    if (step == PATH_END)
        home_open_experiment(model, (uint32_t)item->experiment_index);
    else
        path_open(model, step);
    tradeoffs_open_question(model, question);
    if (explore_is_shown(model) && tradeoffs_has_fields(model))
        tradeoffs_edit_field(model, 0);
}

static bool has_questions(const struct model *model)
{
    return home_get_loaded_experiments(model)->count > 0;
}

static void open_all_questions(struct model *model)
{
    other_rows_find(HOME_ALL_QUESTIONS)->open(model);
}

static bool has_due_review(const struct model *model)
{
    return home_of(model)->review != 0;
}

static void open_due_review(struct model *model)
{
    screen_enter(model, "review", home_of(model)->review - 1);
}

static void open_selected_row(struct model *model)
{
    const struct home *home = home_of(model);
    uint32_t step = home_card_get_step(model);
    if (takeaways_are_selected(model)) {
        step = path_find_next(model, step);
        home_select(model, step);
    }

    if (other_rows_find(step))
        other_rows_find(step)->open(model);
    else if (is_review_due(model))
        screen_enter(model, "review", home->cursor);
    else if (home->by_chapter)
        open_lesson(model);
    else
        path_open(model, step);
}

/* If the card has shown the tour's first stop, its button is also that stop's button. */
static void press_card_button(struct model *model)
{
    bool has_shown_stop = home_card_shows_tour_stop(model);
    open_selected_row(model);
    if (!has_shown_stop || !explore_is_shown(model) ||
        !explore_is_touring(explore_get_state(model)))
        return;
    if (tour_find_solo_guess_stop(explore_get_state(model)->tour) == 0) {
        story_ask_guess(model);
        return;
    }
    explore_go_to_tour_stop(model, 1);
    explore_replay(model); /* The card has played the time before the fault. */
}

/* A click on a topic shows its parts. If they are shown already, it opens the selected one. */
static void click_row(struct model *model, int32_t item)
{
    struct home *home = home_of(model);
    const uint32_t cursor = (uint32_t)item % TOPICS_TOPIC_ITEM;
    const bool is_topic =
        item >= TOPICS_TOPIC_ITEM && !other_rows_find(topics_resolve_cursor(model, cursor));
    const bool is_on_phone = model->columns < CANVAS_PHONE_COLUMNS;
    const bool was_selected = cursor == home->cursor;
    /* The click may have been made on the screen that a key has just closed. */
    if (path_is_practice(model, cursor) && home_can_continue(model))
        home->cursor = cursor;
    else if (cursor == HOME_PATH || path_find_topic(model, cursor, NULL) || other_rows_find(cursor))
        home_select(model, cursor);
    else
        return;

    if (item >= TOPICS_PAGE_ITEM)
        return;
    if (is_topic && ((takeaways_are_selected(model) && was_selected) ||
                     (is_on_phone && !takeaways_are_selected(model))))
        enter_topic(model);
    else if (is_topic && !was_selected)
        home->is_in_topic = false;
    else
        open_selected_row(model);
}

static const char *open_key_label(const struct model *model, uint32_t)
{
    const uint32_t cursor = home_of(model)->cursor;
    if (is_review_due(model))
        return tr(model->language, "review", "복습");
    if (cursor == HOME_PATH || cursor == HOME_MEETING ||
        (path_get_kind(cursor) < PATH_KINDS &&
         path_describe_step(model, cursor, LANGUAGE_EN).is_resumed))
        return tr(model->language, "continue", "이어서");
    return NULL;
}

/* The way back from the chapters stays on the key line. */
static bool lists_chapters(const struct model *model)
{
    return home_of(model)->by_chapter;
}

static void toggle_pause(struct model *model)
{
    preview_of(model)->paused = !preview_of(model)->paused;
}

static const char *pause_key_label(const struct model *model, uint32_t)
{
    return preview_of(model)->paused ? tr(model->language, "run the preview", "미리 보기 실행")
                                     : NULL;
}

static bool is_phone(const struct model *model)
{
    return model->columns < CANVAS_PHONE_COLUMNS;
}

static void open_menu(struct model *model)
{
    model->overlay = OVERLAY_MENU;
    model->scroll = 0;
}

static void open_search(struct model *model)
{
    screen_enter(model, "found", 0);
}

/* The topics have a line for the search above the key line. */
static enum listing get_search_listing(const struct model *model)
{
    return lists_chapters(model) ? ON_LINE : IN_HELP;
}

static void load_home(struct model *model)
{
    home_read(model);
    snprintf(model->message, sizeof model->message, "%s", home_of(model)->trouble);
}

static const struct listener listener = {.load = load_home,
                                         .unload = home_release,
                                         .restored = home_restore_view,
                                         .left = path_forget_levels,
                                         .closed = preview_close,
                                         .language = preview_sync_language,
                                         .moves = preview_is_animating,
                                         .time = preview_advance,
                                         .work = preview_work};

static const struct action keys[] = {
    {.also = select_keys, .here = has_lessons},
    {"Enter",
     IN_HELP,
     {"start", "시작"},
     .call = press_card_button,
     .here = has_lessons,
     .says = open_key_label},
    {"->", ON_LINE, {"parts", "파트"}, .call = enter_topic, .here = can_enter_topic, .shown = "→"},
    {"1-9",
     IN_HELP,
     {"select a part", "파트 선택"},
     .act = select_part_by_digit,
     .here = has_numbered_parts},
    {"<-", ON_LINE, {"back", "뒤로"}, .call = leave_topic, .here = home_is_in_topic, .shown = "←"},
    {"Esc", UNLISTED, {"back", "뒤로"}, .call = leave_topic, .here = home_is_in_topic},
    {"r", IF_ROOM, {"review", "복습"}, .call = open_due_review, .here = has_due_review},
    {"a",
     IN_HELP,
     {"all questions", "모든 질문"},
     .call = open_all_questions,
     .here = has_questions},
    {"w",
     IN_HELP,
     {"save the takeaways", "배운 내용 저장"},
     .call = takeaways_save_markdown,
     .here = has_questions},
    {"e",
     IF_ROOM,
     {"use my numbers", "내 수치 입력"},
     .call = edit_selected_fields,
     .here = has_selected_fields},
    {"]",
     IF_ROOM,
     {"answer", "답변"},
     .call = open_selected_tradeoffs,
     .here = has_selected_tradeoffs},
    {"R",
     IN_HELP,
     {"play the whole part", "파트 전체 다시 하기"},
     .call = open_lesson,
     .here = is_review_due},
    {.also = lesson_list_keys, .here = lists_chapters},
    {.also = lesson_list_keys, .line = IN_HELP},
    {"/",
     IN_HELP,
     {"search", "검색"},
     .call = open_search,
     .listed = get_search_listing,
     .group = KEYS_GENERAL},
    {"Space",
     IN_HELP,
     {"pause the preview", "미리 보기 멈춤"},
     .call = toggle_pause,
     .here = has_lessons,
     .says = pause_key_label},
    {"Tab", IN_HELP, {"menu", "메뉴"}, .call = open_menu, .here = is_phone},
    {0}};

const struct screen home_screen = {.name = "home",
                                   .bytes = sizeof(struct preview),
                                   .shows = SHOWS_LESSONS | SHOWS_PHONE,
                                   .back = TO_THE_SHELL,
                                   .draw = view_home,
                                   .keys = keys,
                                   .step = select_step,
                                   .item_clicked = click_row,
                                   .listener = &listener,
                                   .lines = home_run_plain_mode};

static void language_step(struct model *model, int delta)
{
    (void)delta; /* There are only two languages. */
    model_set_language(model, model->language == LANGUAGE_KO ? LANGUAGE_EN : LANGUAGE_KO);
}

static const struct action language_keys[] = {
    {.also = select_keys}, {"Enter", ON_LINE, {"choose", "고르기"}, .call = press_choose}, {0}};

const struct screen language_screen = {.name = "language",
                                       .shows = SHOWS_PHONE,
                                       .back = TO_THE_SHELL,
                                       .draw = view_language,
                                       .keys = language_keys,
                                       .step = language_step};

void home_ask_language(struct model *model)
{
    model->screen = PLACE_LANGUAGE;
}
