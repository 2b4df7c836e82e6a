/* What each key does while you are on call. */
#include "lab/screens/on_call/screen.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "lab/app/keys.h"
#include "lab/app/prompt.h"
#include "lab/screens/on_call/on_call.h"
#include "lab/screens/on_call/words.h"
#include "lab/screens/on_call/nights.h"

/* --- the list and the phone ------------------------------------------------------------------- */

#define SECOND_DIGIT_NS (1200 * MS_NS)

static void press_call_open(struct model *model)
{
    on_call_open_at(model, on_call_of(model)->cursor);
}

/* A digit that a longer number begins with chooses its row, and waits a moment for the next. */
static bool press_call_number(struct model *model, const struct key *key)
{
    struct on_call *call = on_call_of(model);
    uint32_t number = call->number * 10 + (uint32_t)(key->letter - '0');
    if (!number || number * 10 > call->offer_count)
        return on_call_open_at(model, number - 1);
    call->number = number;
    call->number_ns = SECOND_DIGIT_NS;
    call->cursor = number - 1;
    return true;
}

static void press_call_take(struct model *model)
{
    if (on_call_of(model)->stage == ONCALL_RINGING)
        oncall_answer(on_call_of(model)->oncall);
    on_call_follow(model);
}

static void press_call_role(struct model *model)
{
    oncall_group(on_call_of(model)->oncall)->turn++;
    on_call_of(model)->role = (enum oncall_role)((on_call_of(model)->role + 1) % ONCALL_PEOPLE);
}

/* --- the prompt ------------------------------------------------------------------------------- */

/* While a command is under way the next line waits, as in a shell. */
static bool take(struct model *model, const char *line)
{
    struct on_call *call = on_call_of(model);
    bool taken = oncall_type(call->oncall, line);
    if (!taken && oncall_busy(call->oncall) && !call->ahead[0]) {
        snprintf(call->ahead, sizeof call->ahead, "%s", line);
        taken = true;
    }
    if (!taken) {
        model_tell(
            model, "%s",
            model_say(model, call->stage == ONCALL_PAUSED ? WORD_CALL_PAUSED_NOW : WORD_CALL_BUSY));
        return false;
    }
    field_clear(&model->field);
    on_call_follow(model);
    return true;
}

/* A line of the retrospective, or the bet on the second run. */
static void press_call_line(struct model *model)
{
    struct on_call *call = on_call_of(model);
    int64_t failed = -1;
    if (call->betting) {
        if (model->field.used && !lesson_guess_number(model->field.text, &failed)) {
            model_tell(model, "%s", model_say(model, WORD_WRITE_NUMBER));
            return;
        }
        call->guess_count = 0;
        on_call_again(model, failed);
        return;
    }
    oncall_retro_write(call->oncall, model->field.text);
    field_clear(&model->field);
    if (oncall_retro_asked(call->oncall) == ONCALL_QUESTIONS) {
        model->asking = FIELD_NONE;
        model->scroll = 0;
    }
}

static void press_call_type(struct model *model)
{
    char line[LINE_BYTES];
    model->message[0] = 0;
    snprintf(line, sizeof line, "%s", model->field.text);
    if (!line[strspn(line, " ")] && oncall_asks(on_call_of(model)->oncall) == ONCALL_ASKS_COMMAND)
        return;
    if (take(model, line))
        prompt_keep(model, line);
}

/* A bet is one key. */
static bool press_call_bet(struct model *model, const struct key *key)
{
    const char line[2] = {(char)key->letter, 0};
    if (model->field.used || oncall_asks(on_call_of(model)->oncall) != ONCALL_ASKS_BET)
        return false;
    take(model, line);
    return true;
}

/* On an empty line Space and ? are keys; else they are letters. */
static bool press_call_pause(struct model *model, const struct key *key)
{
    (void)key;
    struct on_call *call = on_call_of(model);
    uint64_t now_ms = model->wall_ms ? model->wall_ms() : 0;
    if (model->field.used || oncall_asks(call->oncall) != ONCALL_ASKS_COMMAND)
        return false;
    if (call->stage == ONCALL_PAUSED)
        oncall_resume(call->oncall, now_ms);
    else if (!oncall_pause(call->oncall, now_ms))
        return false;
    on_call_follow(model);
    return true;
}

static bool press_call_help(struct model *model, const struct key *key)
{
    (void)key;
    if (model->field.used)
        return false;
    keys_help(model);
    return true;
}

/* Ctrl-C ends a look that takes long, as in a shell. */
static void press_call_stop(struct model *model)
{
    struct on_call *call = on_call_of(model);
    call->ahead[0] = 0;
    oncall_heard_drop(call->oncall);
    if (oncall_busy(call->oncall))
        oncall_cancel(call->oncall);
    else
        field_clear(&model->field);
    on_call_follow(model);
}

/* Esc clears the typed line.  When the line is empty, Esc asks once, then leaves the call. */
static void press_call_leave(struct model *model)
{
    struct on_call *call = on_call_of(model);
    bool working = model->screen == PLACE_CALL;
    bool sure = call->leaving && call->leaving_said == oncall_said_count(call->oncall);
    if (model->field.used) {
        field_clear(&model->field);
        return;
    }
    if (working && oncall_leave_out(call->oncall)) {
        on_call_follow(model);
        return;
    }
    if (call->betting) {
        call->betting = false;
        model->asking = FIELD_NONE;
        return;
    }
    if (sure || !working) {
        model_home(model);
        on_call_list(model); /* the next one */
        return;
    }
    call->leaving = true;
    call->leaving_said = oncall_said_count(call->oncall);
    model_tell(model, "%s", model_say(model, WORD_CALL_LEAVE_TWICE));
}

/* --- the retrospective ------------------------------------------------------------------------ */

static bool press_call_again(struct model *model, const struct key *key)
{
    (void)key;
    if (!on_call_of(model)->counted)
        return false;
    on_call_of(model)->betting = true;
    field_clear(&model->field);
    model->asking = FIELD_RETRO;
    return true;
}

/* A page further; behind the last one the list. */
static void press_call_on(struct model *model)
{
    if (!on_call_of(model)->counted)
        return;
    if (model->scroll < model->scroll_most) {
        scroll_step(model, model->rows - 6);
        return;
    }
    if (!on_call_of(model)->opened) {
        on_call_of(model)->opened = true;
        model->scroll = 0;
        return;
    }
    model_home(model);
    on_call_list(model);
}

static bool press_call_write(struct model *model, const struct key *key)
{
    (void)key;
    char name[ONCALL_FILE_BYTES], words[200];
    if (!on_call_of(model)->counted)
        return false;
    bool written = oncall_save(on_call_of(model)->oncall, name);
    snprintf(words, sizeof words,
             model_say(model, written ? WORD_CALL_WRITTEN : WORD_CALL_NOT_WRITTEN), name);
    model_tell(model, "%s%s%s", words, written ? "" : ": ", written ? "" : strerror(errno));
    return true;
}

static bool press_call_share(struct model *model, const struct key *key)
{
    (void)key;
    char name[ONCALL_FILE_BYTES], words[LINE_BYTES];
    struct text text = TEXT(words);
    struct error error = {0};
    if (!on_call_of(model)->counted)
        return false;
    text_clear(&text);
    if (oncall_share(on_call_of(model)->oncall, name, &error))
        snprintf(words, sizeof words, model_say(model, WORD_CALL_WRITTEN), name);
    else
        error_add(&text, &error, model->language);
    model_tell(model, "%s", words);
    return true;
}

/* --- the rows --------------------------------------------------------------------------------- */

static bool is_ringing(const struct model *model)
{
    return on_call_of(model)->stage == ONCALL_RINGING;
}

static bool is_counted(const struct model *model)
{
    return on_call_of(model)->counted;
}

static enum oncall_asks asks(const struct model *model)
{
    return oncall_asks(on_call_of(model)->oncall);
}

static bool is_asked(const struct model *model)
{
    return asks(model) != ONCALL_ASKS_COMMAND;
}

static bool is_not_asked(const struct model *model)
{
    return !is_asked(model);
}

static bool is_group(const struct model *model)
{
    return oncall_role_person(on_call_of(model)->oncall, ONCALL_HANDS)[0] != 0;
}

static const char *enter_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return asks(model) > ONCALL_ASKS_BET ? tr(model->language, "next", "다음")
           : is_asked(model)             ? tr(model->language, "run it", "실행")
                                         : NULL;
}

static const char *escape_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return asks(model) > ONCALL_ASKS_BET ? tr(model->language, "stop", "그만") : NULL;
}

static const char *more_words(const struct model *model, uint32_t scroll_most)
{
    if (model->scroll < scroll_most)
        return NULL;
    return on_call_of(model)->opened ? tr(model->language, "next call", "다음 장애")
                                     : tr(model->language, "the cause", "원인 보기");
}

static uint64_t cursor(const struct model *model)
{
    return on_call_of(model)->cursor;
}

static void open_list(struct model *model, uint64_t which)
{
    (void)which;
    on_call_list(model);
}

static void complete(struct model *model, const char *line, prompt_candidate *found, void *user)
{
    oncall_complete(on_call_of(model)->oncall, line, found, user);
}

static void press_complete(struct model *model)
{
    prompt_complete(model, complete);
}

/* Answers, and the timeline below which one writes, are read from their end. */
static const struct action earlier_keys[] = {
    {"PgUp", IF_ROOM, {"earlier answers", "이전 답"}, .step = scroll_step, .by = 5},
    {"PgDn", IN_HELP, {"later answers", "다음 답"}, .step = scroll_step, .by = -5},
    {0}};
static const struct action leave_keys[] = {
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = press_call_leave}, {0}};

static const struct action call_keys[] = {
    {"Enter", ON_LINE, {"do it", "실행"}, .call = press_call_type, .says = enter_words},
    {"Esc",
     ON_LINE,
     {"leave it out", "빼기"},
     .call = press_call_leave,
     .here = is_asked,
     .says = escape_words},
    {"0-4",
     IN_HELP,
     {"the graph that will be normal again", "정상으로 돌아올 그래프"},
     .act = press_call_bet},
    {"Space", ON_LINE, {"pause", "멈춤"}, .act = press_call_pause, .useful = is_not_asked},
    {"Tab", IF_ROOM, {"complete", "완성"}, .call = press_complete},
    {"Shift Tab", IF_ROOM, {"next role", "역할 바꾸기"}, .call = press_call_role, .here = is_group},
    {.also = history_keys, .line = IF_ROOM},
    {.also = earlier_keys},
    {"Ctrl-C", IN_HELP, {"stop this command", "명령 멈추기"}, .call = press_call_stop},
    {"?", ON_LINE, {"help", "도움말"}, .act = press_call_help},
    {.also = leave_keys, .line = IN_HELP},
    {0}};
static const struct action line_keys[] = {
    {"Enter", ON_LINE, {"write it", "쓰기"}, .call = press_call_line},
    {.also = earlier_keys},
    {.also = leave_keys},
    {0}};

const struct screen call_field = {
    .shows = SHOWS_SHELL, .keys = call_keys, .chat = &call_chat, .stands = FIELD_IN_ANSWER_LINE};
const struct screen retro_field = {
    .keys = line_keys, .chat = &retro_chat, .stands = FIELD_IN_ANSWER_LINE};

static const struct action calls_keys[] = {
    {"Enter", ON_LINE, {"go on call", "온콜 시작"}, .call = press_call_open},
    {"0-9", ON_LINE, {"open it", "번호로 열기"}, .act = press_call_number},
    {.also = escape_keys},
    {.also = list_keys},
    {.also = page_keys},
    {0}};
static const struct action offers[] = {
    {"c", IN_HELP, {"on call", "온콜"}, .call = on_call_list, .on = SHOWS_LESSONS}, {0}};
static const struct listener listener = {.closed = on_call_close,
                                         .language = on_call_language,
                                         .moves = on_call_moves,
                                         .time = on_call_time,
                                         .work = on_call_work};

const struct screen calls_screen = {.name = "calls",
                                    .bytes = sizeof(struct on_call),
                                    .help = {"Real incidents, by what their pages said",
                                             "실제로 있었던 장애. 호출 문장만 보입니다"},
                                    .shows = SHOWS_WORK,
                                    .back = TO_HOME,
                                    .draw = view_calls,
                                    .keys = calls_keys,
                                    .offers = offers,
                                    .step = on_call_step,
                                    .cursor = cursor,
                                    .open = open_list,
                                    .listener = &listener};

static const struct action phone_keys[] = {
    {"Enter",
     ON_LINE,
     {"take the call", "전화 받기"},
     .call = press_call_take,
     .useful = is_ringing},
    {"Tab", ON_LINE, {"next role", "역할 바꾸기"}, .call = press_call_role},
    {.also = night_link_keys},
    {.also = leave_keys},
    {.also = list_keys},
    {.also = page_keys},
    {0}};

const struct screen phone_screen = {.name = "phone",
                                    .help = {"Your phone rings", "전화가 옵니다"},
                                    .shows = SHOWS_WORK,
                                    .back = TO_HOME,
                                    .draw = view_phone,
                                    .keys = phone_keys,
                                    .chat = &call_chat,
                                    .step = scroll_step};

const struct screen call_screen = {.name = "call",
                                   .help = {"Alerts, graphs as they were scraped, and your prompt",
                                            "경보와 수집한 그래프, 명령 줄"},
                                   .shows = SHOWS_WORK,
                                   .back = TO_HOME,
                                   .draw = view_call,
                                   .step = scroll_step};

static const struct action retro_keys[] = {
    {"Enter",
     ON_LINE,
     {"more", "더 보기"},
     .call = press_call_on,
     .useful = is_counted,
     .says = more_words},
    {"1", ON_LINE, {"play again", "알고 다시 하기"}, .act = press_call_again, .useful = is_counted},
    {"3",
     ON_LINE,
     {"save as Markdown", "Markdown 저장"},
     .act = press_call_write,
     .useful = is_counted},
    {"s", ON_LINE, {"share", "공유"}, .act = press_call_share, .useful = is_counted},
    {.also = night_line_keys},
    {.also = leave_keys},
    {.also = list_keys},
    {.also = page_keys},
    {0}};

const struct screen retro_screen = {.name = "retro",
                                    .help = {"What happened, what each way costs, and the cause",
                                             "일어난 일, 길마다 잃은 것, 원인"},
                                    .shows = SHOWS_WORK,
                                    .back = TO_HOME,
                                    .draw = view_retro,
                                    .keys = retro_keys,
                                    .chat = &night_reader,
                                    .step = scroll_step};
