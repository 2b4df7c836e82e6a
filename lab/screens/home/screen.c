/* The keys of the home screen, and of the choice of a language before it. */
#include "lab/screens/home/screen.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/home.h"
#include "lab/app/keys.h"
#include "lab/base/errors.h"
#include "lab/base/paths/places.h"
#include "lab/screens/home/cursor.h"
#include "lab/screens/home/orders.h"
#include "lab/screens/home/words.h"
#include "lab/tui/term/host.h"

#define SECOND_DIGIT_NS SECOND_NS /* `1` is the plug, and the beginning of 12 */

static void press_choose(struct model *model)
{
    model->screen = PLACE_HOME;
    progress_language_keep(model->progress, model->language);
}

static bool open_number(struct model *model, uint32_t number)
{
    uint32_t at;
    if (home_numbered(model, number, &at)) {
        model->home.cursor = at;
        screen_enter(model, "lesson", at);
        return true;
    }
    model_tell(model, "%s", model_say(model, WORD_NO_SUCH_LESSON));
    return false;
}

static void say_drop(struct model *model)
{
    model_tell(model, "%s",
               model->language == LANGUAGE_KO
                   ? "파일을 이 페이지에 끌어다 놓으세요. 또는 세계의 이름을 입력하세요."
                   : "Drop a file on this page, or type the name of a world.");
}

static void press_file(struct model *model)
{
    model->asking = FIELD_FILE;
    model->message[0] = 0;
    if (host_is_page())
        say_drop(model);
    field_clear(&model->field);
}

static void press_open(struct model *model)
{
    struct home *home = &model->home;
    uint32_t number = home->number;
    home_forget_digits(home);
    if (number)
        open_number(model, number);
    else if (home->cursor == HOME_GO_ON)
        screen_enter(model, "lesson", home->go_on - 1);
    else if (home->cursor == HOME_REVIEW)
        screen_enter(model, "review", home->review - 1);
    else if (home->cursor == HOME_MEETING)
        screen_enter(model, "meeting", 0);
    else if (home->cursor < home->lesson_count)
        screen_enter(model, "lesson", home->cursor);
    else if (home->cursor == home->lesson_count + HOME_ON_CALL)
        screen_enter(model, "calls", 0);
    else if (home->cursor == home->lesson_count + HOME_BRIEFS)
        screen_enter(model, "briefs", 0);
    else if (home->cursor == home->lesson_count + HOME_SANDBOX)
        screen_enter(model, "sandbox", 0);
    else if (home->cursor == home->lesson_count + HOME_FILE)
        press_file(model);
    else
        screen_enter(model, "found", 0);
}

static void pull(struct model *model)
{
    home_forget_digits(&model->home);
    screen_enter(model, "plug", home_plug(model));
}

static bool press_number(struct model *model, const struct key *key)
{
    struct home *home = &model->home;
    uint32_t digit = (uint32_t)(key->letter - '0'), at;
    bool longer = home_numbered(model, home->number * 10 + digit, &at);
    home->number = longer ? home->number * 10 + digit : digit;
    model->message[0] = 0;
    if (home_numbered(model, home->number, &at))
        home->cursor = at;
    bool plug = at < home->lesson_count && at == home_plug(model);
    home->pulling_ns = plug ? SECOND_DIGIT_NS : 0;
    if (plug && key->clicked)
        pull(model);
    return true;
}

static bool is_pulling(const struct model *model)
{
    return model->home.pulling_ns > 0;
}

static void press_let_go(struct model *model)
{
    home_forget_digits(&model->home);
}

static void press_pause(struct model *model)
{
    model->home.paused = !model->home.paused;
    orders_look(model);
}

static bool has_plug(const struct model *model)
{
    return home_plug(model) < model->home.lesson_count;
}

static const char *pause_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return model->home.paused ? NULL : model_say(model, WORD_PAUSE);
}

static const char *open_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    if (!has_plug(model) || model->home.cursor != home_plug(model))
        return NULL;
    return model->language == LANGUAGE_KO ? "상황부터 읽기" : "read first";
}

/* --- time ------------------------------------------------------------------------------------- */

static bool is_seen(const struct model *model)
{
    return model->screen == PLACE_HOME && model->overlay == OVERLAY_NONE;
}

static bool moves(const struct model *model)
{
    return is_pulling(model) || (is_seen(model) && orders_run(model));
}

static void time_passed(struct model *model, uint64_t elapsed_ns)
{
    struct home *home = &model->home;
    if (is_pulling(model) && (!is_seen(model) || model->asking))
        home_forget_digits(home);
    else if (home->pulling_ns > elapsed_ns)
        home->pulling_ns -= elapsed_ns;
    else if (is_pulling(model))
        pull(model);
    if (is_seen(model) && orders_run(model))
        orders_time(model, elapsed_ns);
}

static void left(struct model *model)
{
    home_forget_digits(&model->home);
    model->home.pulled = model->home.asked_back = false;
}

static const struct listener listener = {
    .left = left, .closed = orders_close, .moves = moves, .time = time_passed};

/* --- a file ----------------------------------------------------------------------------------- */

/* A file, or the name of a world. */
static bool open_typed(struct model *model)
{
    char path[PLACE_BYTES];
    struct error error;
    struct text why = TEXT(model->message);
    place_typed(model->field.text, path);
    char *world = strcmp(path, "-") == 0 ? strdup(path) : places_world(path, &error);
    bool opened = world && model_open_file(model, world);
    if (!world && host_is_page() && error.id == ERROR_NO_PLACE) { /* it has no `outage list` */
        say_drop(model);
    } else if (!world) {
        text_clear(&why);
        error_add(&why, &error, model->language);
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
    {"Enter", ON_LINE, {"do it", "실행"}, .call = open_file},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = keys_leave_field},
    {0}};

const struct screen file_field = {
    .keys = file_keys, .stands = FIELD_IN_PROMPT, .label = {"file", "파일"}};

static uint64_t cursor(const struct model *model)
{
    return model->home.cursor;
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"open", "열기"}, .call = press_open, .says = open_words},
    {"0-9", ON_LINE, {"choose a lesson", "강의 고르기"}, .act = press_number},
    {"Esc",
     IN_HELP,
     {"let go of the plug", "전원 뽑기 취소"},
     .call = press_let_go,
     .here = is_pulling},
    {"Space", IF_ROOM, {"run", "진행"}, .call = press_pause, .here = has_plug, .says = pause_words},
    {.also = list_keys},
    {.also = page_keys},
    {"<-", IN_HELP, {"the other column", "옆 칸으로"}, .step = home_across, .by = -1},
    {"->", IN_HELP, {"the other column", "옆 칸으로"}, .step = home_across, .by = 1},
    {"o", IN_HELP, {"open a file", "파일 열기"}, .call = press_file},
    {0}};

const struct screen home_screen = {
    .name = "home",
    .help = {"Lessons, reviews, meetings and worlds", "강의, 복습, 모임, 샌드박스"},
    .shows = SHOWS_LESSONS,
    .back = TO_THE_SHELL,
    .draw = view_home,
    .keys = keys,
    .step = home_step,
    .cursor = cursor,
    .listener = &listener,
    .lines = home_lines};

static void language_step(struct model *model, int by)
{
    (void)by; /* there are two */
    model_set_language(model, model->language == LANGUAGE_KO ? LANGUAGE_EN : LANGUAGE_KO);
}

static const struct action language_keys[] = {
    {"Enter", ON_LINE, {"choose", "고르기"}, .call = press_choose}, {.also = list_keys}, {0}};

const struct screen language_screen = {
    .name = "language",
    .help = {"Choose the language of the lab", "연습실의 언어를 고릅니다"},
    .back = TO_THE_SHELL,
    .draw = view_language,
    .keys = language_keys,
    .step = language_step};

void home_ask_language(struct model *model)
{
    model->screen = PLACE_LANGUAGE;
}
