/* Handles the keys of the home screen and of the language selection that precedes it. */
#include "lab/screens/home/screen.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/explore/tradeoffs/view.h"
#include "lab/app/open/home.h"
#include "lab/app/open/home_experiments.h"
#include "lab/app/input/keys.h"
#include "lab/app/open/open.h"
#include "lab/app/search/results.h"
#include "lab/app/view/lesson_list.h"
#include "lab/base/errors.h"
#include "lab/base/paths/content_paths.h"
#include "lab/screens/home/preview.h"
#include "lab/tui/term/host.h"

static void press_choose(struct model *model)
{
    model->screen = PLACE_HOME;
    progress_language_keep(model->progress, model->language);
}

static void show_file_drop_hint(struct model *model)
{
    model_tell(model, "%s",
               tr(model->language, "Drop a file on this page, or type the name of a world.",
                  "파일을 이 페이지에 끌어다 놓으세요. 또는 세계의 이름을 입력하세요."));
}

static void press_file(struct model *model)
{
    model->asking = FIELD_FILE;
    model->message[0] = 0;
    if (host_is_page())
        show_file_drop_hint(model);
    field_clear(&model->field);
}

/* The rows above the first lesson are an unfinished meeting, the experiments and all questions. */
static void select_step(struct model *model, int delta)
{
    struct home *home = home_of(model);
    int experiment_count = (int)home_get_experiments(model)->count;
    int first_lesson = home->half_done + experiment_count + (experiment_count > 0), row;
    if (!home->lesson_count)
        return;
    /* A page must not skip a row. A phone has room for two lessons, but only for one experiment. */
    if (model->columns < CANVAS_PHONE_COLUMNS && (delta == 10 || delta == -10))
        delta /= home->cursor < home->lesson_count ? 5 : 10;
    if (home->cursor < home->lesson_count) {
        int remaining = abs(delta) - (int)home_move(home, &home->cursor, delta);
        if (delta > 0 || !remaining || !first_lesson)
            return;
        /* A phone may have shown only the first lesson, so its page stops at the next row. */
        row = first_lesson - (model->columns < CANVAS_PHONE_COLUMNS ? 1 : remaining);
    } else if (home_get_selected_experiment(model)) {
        row = home->half_done + (int)(home->cursor - HOME_FIRST_EXPERIMENT) + delta;
    } else if (home->cursor == HOME_ALL_QUESTIONS) {
        row = first_lesson - 1 + delta;
    } else {
        row = delta;
    }
    row = ui_max(row, 0);
    if (row >= first_lesson) {
        home->cursor = 0;
        home_move(home, &home->cursor, -HOME_ROWS);
        home_move(home, &home->cursor, row - first_lesson);
    } else if (row == home->half_done + experiment_count) {
        home->cursor = HOME_ALL_QUESTIONS;
    } else {
        home->cursor = row < home->half_done
                           ? HOME_MEETING
                           : HOME_FIRST_EXPERIMENT + (uint32_t)(row - home->half_done);
    }
}

static bool has_lessons(const struct model *model)
{
    return home_of(model)->lesson_count > 0;
}

/* The card's button also shows Enter, so Enter can be dropped from the key bar to make room for
 * Tab. */
static bool has_room_for_enter(const struct model *model)
{
    return has_lessons(model) && !home_has_book(model);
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

/* The card has already shown the tour's first stop, so pressing the card's button also presses
 * that stop's button. */
static void continue_opening_tour(struct model *model)
{
    open_lesson(model);
    if (explore_is_shown(model) && explore_is_touring(explore_get_state(model)))
        explore_press_main_button(model);
}

static bool has_selected_tradeoffs(const struct model *model)
{
    const struct experiment *experiment = home_get_selected_experiment(model);
    return experiment && experiment->question_count;
}

static void open_selected_tradeoffs(struct model *model)
{
    home_open_experiment(model, home_of(model)->cursor - HOME_FIRST_EXPERIMENT);
    tradeoffs_open_question(model, 0);
}

static bool has_selected_fields(const struct model *model)
{
    const struct experiment *experiment = home_get_selected_experiment(model);
    return experiment && questions_find_with_fields(experiment) != EXPERIMENT_NONE;
}

static void edit_selected_fields(struct model *model)
{
    int question = questions_find_with_fields(home_get_selected_experiment(model));
    home_open_experiment(model, home_of(model)->cursor - HOME_FIRST_EXPERIMENT);
    tradeoffs_open_question(model, question);
    if (explore_is_shown(model) && tradeoffs_has_fields(model))
        tradeoffs_edit_field(model, 0);
}

static void open_selected(struct model *model)
{
    if (home_get_selected_experiment(model))
        home_open_experiment(model, home_of(model)->cursor - HOME_FIRST_EXPERIMENT);
    else if (home_of(model)->cursor == HOME_ALL_QUESTIONS)
        screen_enter(model, "found", SEARCH_ALL_ANSWERS);
    else if (home_of(model)->cursor >= home_of(model)->lesson_count)
        screen_enter(model, "meeting", 0);
    else if (home_get_first_tour_stop(model))
        continue_opening_tour(model);
    else if (is_review_due(model))
        screen_enter(model, "review", home_of(model)->cursor);
    else
        open_lesson(model);
}

static const char *open_key_label(const struct model *model, uint32_t max_scroll)
{
    const struct home *home = home_of(model);
    (void)max_scroll;
    if (is_review_due(model))
        return tr(model->language, "review", "복습");
    if (home_get_selected_experiment(model) || home->cursor == HOME_ALL_QUESTIONS)
        return NULL;
    bool resumes = home->cursor >= home->lesson_count || home->begun[home->cursor];
    return resumes ? tr(model->language, "continue", "이어서") : NULL;
}

static const char *file_key_label(const struct model *model, uint32_t max_scroll)
{
    (void)max_scroll;
    return model->columns < CANVAS_LARGE_COLUMNS
               ? NULL
               : tr(model->language, "open your compose file", "compose 파일 열기");
}

static void toggle_pause(struct model *model)
{
    preview_of(model)->paused = !preview_of(model)->paused;
}

static const char *pause_key_label(const struct model *model, uint32_t max_scroll)
{
    (void)max_scroll;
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

static const struct listener listener = {.restored = home_restore_view,
                                         .closed = preview_close,
                                         .language = preview_sync_language,
                                         .moves = preview_is_animating,
                                         .time = preview_advance,
                                         .work = preview_work};

/* --- Opening a file --------------------------------------------------------------------------- */

/* Opens the typed file path or world name. */
static bool open_typed(struct model *model)
{
    char path[CONTENT_PATH_BYTES];
    struct error error;
    struct text message = TEXT(model->message);
    content_expand_tilde(model->field.text, path);
    char *world = strcmp(path, "-") == 0 ? strdup(path) : content_paths_world(path, &error);
    bool opened = world && model_open_file(model, world);
    if (opened)
        model_start_system(model);
    /* The web build has no `outage list`. */
    if (!world && host_is_page() && error.id == ERROR_NO_PLACE) {
        show_file_drop_hint(model);
    } else if (!world) {
        text_clear(&message);
        error_add(&message, &error, model->language);
        model->redraw = true;
    }
    free(world);
    return opened;
}

static void open_file(struct model *model)
{
    if (model->field.used && open_typed(model))
        model->asking = FIELD_NONE;
}

static const struct action file_keys[] = {
    {"Enter", ON_LINE, {"open", "열기"}, .call = open_file},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen file_field = {
    .keys = file_keys, .stands = FIELD_IN_PROMPT, .label = {"file", "파일"}};

static const struct action keys[] = {
    {.also = select_keys, .here = has_lessons},
    {"Enter",
     IN_HELP,
     {"start", "시작"},
     .call = open_selected,
     .here = home_has_book,
     .says = open_key_label},
    {"Enter",
     ON_LINE,
     {"start", "시작"},
     .call = open_selected,
     .here = has_room_for_enter,
     .says = open_key_label},
    {"]",
     ON_LINE,
     {"answer", "답 보기"},
     .call = open_selected_tradeoffs,
     .here = has_selected_tradeoffs},
    {"e",
     IN_HELP,
     {"use my numbers", "내 수치 입력"},
     .call = edit_selected_fields,
     .here = has_selected_fields},
    {"R",
     IN_HELP,
     {"open the whole lesson", "강의 전체 열기"},
     .call = open_lesson,
     .here = is_review_due},
    {.also = lesson_list_keys},
    {"/", ON_LINE, {"search", "검색"}, .call = open_search, .group = KEYS_GENERAL},
    {"o", ON_LINE, {"open a file", "파일 열기"}, .call = press_file, .says = file_key_label},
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
