/* Handles the keys and clicks of the on-call page, the console and the retrospective. */
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/advanced/draw.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/commands/prompt_history.h"
#include "lab/app/input/keys.h"
#include "lab/app/input/paste.h"
#include "lab/app/input/prompt.h"
#include "lab/app/model/origin.h"
#include "lab/app/open/open.h"
#include "lab/modes/on_call/advanced/on_call.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/modes/on_call/rules/play/shared_results.h"
#include "lab/tui/term/host.h"
#include "sim/engine/ascii.h"

/* --- The page --------------------------------------------------------------------------------- */

static void press_acknowledge(struct model *model)
{
    if (on_call_of(model)->stage == ONCALL_RINGING)
        drill_acknowledge(drill_of(on_call_of(model)->oncall));
    on_call_sync_screen(model);
}

static void press_rotate_roles(struct model *model)
{
    oncall_group(on_call_of(model)->oncall)->rotations++;
}

static void copy_link(struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    on_call_copy_link(model, oncall_incident(oncall)->id, oncall_seed(oncall));
}

/* --- The prompt ------------------------------------------------------------------------------- */

/* Submits a line. While a command or a `wait` is running, one line can be typed ahead, as in a
 * shell. */
static bool submit_console_line(struct model *model, const char *line)
{
    struct on_call *call = on_call_of(model);
    bool accepted = drill_submit_line(drill_of(call->oncall), line);
    bool is_busy = drill_busy(drill_of(call->oncall)) || call->stage == ONCALL_WAITING;
    if (!accepted && is_busy && !call->typeahead[0]) {
        snprintf(call->typeahead, sizeof call->typeahead, "%s", line);
        accepted = true;
    }
    if (!accepted) {
        model_tell(model, "%s",
                   call->stage != ONCALL_WORKING
                       ? tr(model->language,
                            "You cannot run commands while the clock is fast-forwarding.",
                            "빨리 감는 동안에는 명령을 실행할 수 없습니다.")
                       : tr(model->language,
                            "The previous command is still running. Ctrl-C interrupts it.",
                            "이전 명령이 아직 실행 중입니다. Ctrl-C로 중단할 수 있습니다."));
        return false;
    }
    field_clear(&model->field);
    call->first_choice = 0;
    call->is_choosing = false;
    on_call_sync_screen(model);
    return true;
}

/* Submits an answer in the retrospective, or the prediction for the retry. */
static void submit_retro_field(struct model *model)
{
    struct on_call *call = on_call_of(model);
    int64_t failed = -1;
    if (call->is_predicting) {
        if (model->field.used && !lesson_guess_number(model->field.text, &failed)) {
            model_tell(model, "%s",
                       tr(model->language, "Enter a number, such as 1,500 or 2k.",
                          "1,500이나 2천처럼 숫자로 입력하세요."));
            return;
        }
        call->guess_count = 0;
        on_call_retry(model, failed);
        return;
    }
    oncall_retro_write(call->oncall, model->field.text);
    on_call_store_progress(model);
    field_clear(&model->field);
    if (oncall_retro_current_question(call->oncall) == ONCALL_QUESTIONS) {
        model->asking = FIELD_NONE;
        call->scroll = 0;
    }
}

/* Opens the latest output on the whole screen, because the console shows only a few lines. */
static void expand_output(struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    const char *output = NULL;
    for (uint32_t i = oncall_entry_count(oncall); i-- > 0;) {
        struct oncall_entry entry = oncall_entry(oncall, i);
        output = !output && entry.kind == ONCALL_OUTPUT ? entry.text : output;
        if (output && entry.kind == ONCALL_TYPED) {
            text_printf(&TEXT(model->last_command), "%s", entry.text);
            text_printf(&TEXT(model->answer), "%s", output);
            model->overlay = OVERLAY_ANSWER;
            model->scroll = 0;
            return;
        }
    }
}

static bool is_asking_prediction(const struct model *model)
{
    return oncall_predictable_graphs(on_call_of(model)->oncall) != 0;
}

bool console_has_selected_prediction(const struct model *model)
{
    return is_asking_prediction(model) && model->field.used == 1 &&
           ascii_is_digit(model->field.text[0]);
}

void console_submit(struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    char line[LINE_BYTES];
    snprintf(line, sizeof line, "%s", model->field.text);
    if (line[strspn(line, " ")] || oncall_is_command_incomplete(oncall) ||
        oncall_prompt_state(oncall) != ONCALL_PROMPT_COMMAND) {
        const bool is_command = !console_has_selected_prediction(model);
        if (submit_console_line(model, line) && is_command)
            prompt_history_append(model, line);
    } else if (oncall_stage(oncall) == ONCALL_WORKING && !drill_busy(drill_of(oncall))) {
        drill_request_hint(drill_of(on_call_of(model)->oncall));
        on_call_sync_screen(model);
    }
}

/* A line that was being typed stays in the field. */
static void click_call_button(struct model *model, int32_t item)
{
    const struct field typed = model->field;
    if (item == CALL_ITEM_LINK) {
        copy_link(model);
        return;
    }
    submit_console_line(model, item == CALL_ITEM_WAIT ? "wait" : "resolve");
    model->field = typed;
}

/* As in every list, a digit only selects and Enter confirms. A click does both. */
static bool press_prediction(struct model *model, const struct key *key)
{
    const char line[2] = {(char)key->letter, 0};
    if (model->field.used && !console_has_selected_prediction(model))
        return false;

    if (key->clicked)
        submit_console_line(model, line);
    else
        field_set(&model->field, line);
    return true;
}

/* ? is a shortcut only on an empty line. Otherwise it is typed as text. */
static bool press_console_help(struct model *model, const struct key *key)
{
    (void)key;
    if (model->field.used)
        return false;
    keys_help(model);
    return true;
}

/* Ctrl-C interrupts a slow command, as in a shell. */
static void press_interrupt(struct model *model)
{
    struct on_call *call = on_call_of(model);
    call->typeahead[0] = 0;
    drill_chat_clear(drill_of(call->oncall));
    if (drill_busy(drill_of(call->oncall)) ||
        (!model->field.used && *oncall_program_prompt(call->oncall)))
        drill_cancel(drill_of(call->oncall));
    else
        field_clear(&model->field);
    on_call_sync_screen(model);
}

static void queue_pasted_line(struct model *model)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    if (!drill_chat_enqueue(drill_of(oncall), "", model->field.text))
        paste_drop(model);
    field_clear(&model->field);
    on_call_sync_screen(model);
}

static void clear_console(struct model *model)
{
    oncall_clear_screen(on_call_of(model)->oncall);
    model->clear = true;
}

/* The warning names the button that was pressed, because a phone has no Esc. */
static bool warn_before_abandoning(struct model *model, const char *button)
{
    struct on_call *call = on_call_of(model);
    if (model->screen != PLACE_CONSOLE || call->leave_warned_at == call->transcript_count + 1)
        return false;
    call->leave_warned_at = call->transcript_count + 1;
    model_tell(model,
               tr(model->language,
                  "Press %s again to abandon this incident, or type %s to see the retrospective.",
                  "%s를 한 번 더 누르면 이 장애를 포기합니다. 회고를 보려면 %s를 입력하세요."),
               button, UI_CODE("escalate"));
    return true;
}

bool on_call_warn_before_leaving(struct model *model)
{
    if (host_is_page())
        return warn_before_abandoning(model, tr(model->language, "Back", "뒤로 가기"));
    return warn_before_abandoning(model, "Esc");
}

/* Esc clears the typed line. If the line is empty, Esc asks for confirmation once, and then
 * leaves the incident. */
static void press_leave(struct model *model)
{
    struct on_call *call = on_call_of(model);
    bool in_console = model->screen == PLACE_CONSOLE;
    if (model->field.used || call->first_choice) {
        field_clear(&model->field);
        call->first_choice = 0;
        call->is_choosing = false;
        return;
    }
    if (in_console && drill_dismiss_question(drill_of(call->oncall))) {
        on_call_sync_screen(model);
        return;
    }
    if (model->asking == FIELD_RETRO) {
        call->is_predicting = false;
        model->asking = FIELD_NONE;
        return;
    }
    if (warn_before_abandoning(model, model->columns < CANVAS_PHONE_COLUMNS ? "‹" : "Esc"))
        return;
    model_home(model);
    origin_return(model, NULL);
}

/* --- The retrospective ------------------------------------------------------------------------ */

static void press_retry(struct model *model)
{
    on_call_of(model)->is_predicting = true;
    field_clear(&model->field);
    model->asking = FIELD_RETRO;
}

static void change_step(struct model *model, int delta)
{
    struct on_call *call = on_call_of(model);
    call->step =
        (enum retro_step)ui_max(RETRO_RESULT, ui_min((int)call->step + delta, RETRO_QUESTIONS));
    call->scroll = 0;
    if (call->step == RETRO_QUESTIONS &&
        oncall_retro_current_question(call->oncall) < ONCALL_QUESTIONS) {
        field_clear(&model->field);
        model->asking = FIELD_RETRO;
    }
}

static bool choose_step(struct model *model, const struct key *key)
{
    change_step(model, (int)(key->letter - '1') - (int)on_call_of(model)->step);
    return true;
}

static void press_next(struct model *model)
{
    if (on_call_of(model)->step >= RETRO_TIMELINE)
        press_leave(model);
    else
        change_step(model, 1);
}

static bool press_save(struct model *model, const struct key *key)
{
    oncall_save(on_call_of(model)->oncall, key->letter == 'W', &TEXT(model->message));
    return true;
}

/* --- Key tables ------------------------------------------------------------------------------- */

static bool is_paging(const struct model *model)
{
    return on_call_of(model)->stage == ONCALL_RINGING;
}

static bool has_results(const struct model *model)
{
    return on_call_of(model)->responses_simulated;
}

static enum oncall_prompt_state prompt_kind(const struct model *model)
{
    return oncall_prompt_state(on_call_of(model)->oncall);
}

static bool has_open_question(const struct model *model)
{
    return prompt_kind(model) != ONCALL_PROMPT_COMMAND;
}

static bool is_group(const struct model *model)
{
    return oncall_role_person(on_call_of(model)->oncall, ONCALL_OPERATOR)[0] != 0;
}

static bool has_link(const struct model *model)
{
    return on_call_of(model)->oncall && oncall_incident(on_call_of(model)->oncall)->id[0];
}

static void scroll_document(struct model *model, int delta)
{
    struct on_call *call = on_call_of(model);
    call->scroll = ui_max(-INT16_MAX, ui_min(call->scroll + delta, INT16_MAX));
}

/* The wheel expects PgUp to have a positive step. */
static void scroll_back(struct model *model, int delta)
{
    scroll_document(model, -delta);
}

static bool only_scrolls(int delta)
{
    (void)delta;
    return true;
}

static void complete_command(struct model *model, const char *line, prompt_candidate *on_candidate,
                             void *user)
{
    drill_complete(drill_of(on_call_of(model)->oncall), line, on_candidate, user);
}

static void press_complete(struct model *model)
{
    prompt_complete(model, complete_command);
}

static const struct action scrollback_keys[] = {
    {"PgUp", IN_HELP, {"scroll up", "위로 스크롤"}, .step = scroll_back, .by = 5},
    {"PgDn", IN_HELP, {"scroll down", "아래로 스크롤"}, .step = scroll_back, .by = -5},
    {0}};
static const struct action leave_keys[] = {
    {"Esc", ON_LINE, {"leave", "나가기"}, .call = press_leave}, {0}};

static const struct action console_keys[] = {
    {"Enter", IN_HELP, {"run, or get a hint", "실행 또는 힌트"}, .call = console_submit},
    {"0-4", /* The question lists the numbers that can be chosen. */
     IN_HELP,
     {"predict a graph", "그래프 예측"},
     .act = press_prediction,
     .here = is_asking_prediction},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = press_leave, .here = has_open_question},
    {"Tab", ON_LINE, {"complete", "자동 완성"}, .call = press_complete},
    {.also = history_keys},
    {"Ctrl-O", IF_ROOM, {"expand the output", "출력 크게 보기"}, .call = expand_output},
    {"Shift Tab",
     IF_ROOM,
     {"rotate roles", "역할 교대"},
     .call = press_rotate_roles,
     .here = is_group},
    {.also = scrollback_keys},
    {"Ctrl-L", IN_HELP, {"clear the console", "콘솔 지우기"}, .call = clear_console},
    {"Ctrl-C", IN_HELP, {"interrupt the command", "명령 중단"}, .call = press_interrupt},
    {"?", ON_LINE, {"help", "도움말"}, .act = press_console_help},
    {.also = leave_keys},
    {0}};
static const struct action retro_field_keys[] = {
    {"Enter", ON_LINE, {"continue", "계속"}, .call = submit_retro_field},
    {.also = scrollback_keys},
    {"?", ON_LINE, {"help", "도움말"}, .act = press_console_help},
    {.also = leave_keys},
    {0}};

const struct screen console_field = {.shows = SHOWS_SHELL,
                                     .label = {"Command", "명령"},
                                     .keys = console_keys,
                                     .line_pasted = queue_pasted_line,
                                     .chat = &console_chat,
                                     .step = link_record_click,
                                     .row_clicked = link_follow};
const struct screen retro_field = {.keys = retro_field_keys, .chat = &retro_chat};

static const struct action pager_keys[] = {
    {"Enter",
     IN_HELP,
     {"acknowledge", "알림 확인"},
     .call = press_acknowledge,
     .useful = is_paging},
    {.also = scroll_keys},
    {"Tab", ON_LINE, {"rotate roles", "역할 교대"}, .call = press_rotate_roles, .here = is_group},
    {"y", IN_HELP, {"copy a link", "링크 복사"}, .call = copy_link, .here = has_link},
    {.also = leave_keys},
    {0}};

const struct screen phone_screen = {.name = "phone",
                                    .shows = SHOWS_WORK | SHOWS_PHONE | SHOWS_SAVED_WORK,
                                    .back = TO_HOME,
                                    .draw = view_pager,
                                    .item_clicked = click_call_button,
                                    .keys = pager_keys,
                                    .chat = &console_chat,
                                    .step = scroll_document,
                                    .is_scroll_step = only_scrolls};

const struct screen call_screen = {.name = "call",
                                   .shows = SHOWS_WORK | SHOWS_PHONE,
                                   .back = TO_HOME,
                                   .draw = view_console,
                                   .item_clicked = click_call_button};

static const struct action result_keys[] = {
    {"Enter", ON_LINE, {"continue", "계속"}, .call = press_next},
    {"[", IF_ROOM, {"previous tab", "이전 탭"}, .step = change_step, .by = -1},
    {"]", IN_HELP, {"next tab", "다음 탭"}, .step = change_step, .by = 1},
    {"1-4", UNLISTED, {"choose a tab", "탭 선택"}, .act = choose_step},
    {"R", IN_HELP, {"retry this incident", "다시 도전"}, .call = press_retry},
    {"w", ON_LINE, {"save as Markdown", "Markdown 저장"}, .act = press_save},
    {"W", IN_HELP, {"save a replay file", "재현 파일 저장"}, .act = press_save},
    {.also = result_line_keys},
    {"Y", IN_HELP, {"copy a link", "링크 복사"}, .call = copy_link, .here = has_link},
    {0}};
static const struct action retro_keys[] = {
    {.also = result_keys, .here = has_results}, {.also = scroll_keys}, {.also = leave_keys}, {0}};

const struct screen retro_screen = {.name = "retro",
                                    .shows = SHOWS_WORK | SHOWS_PHONE,
                                    .back = TO_HOME,
                                    .draw = view_retro,
                                    .keys = retro_keys,
                                    .chat = &result_line_reader,
                                    .step = scroll_document,
                                    .is_scroll_step = only_scrolls};
