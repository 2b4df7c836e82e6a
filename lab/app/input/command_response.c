/* Interprets and runs a typed line, wherever it was typed. */
#include "lab/app/input/command_response.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/building/panel.h"
#include "lab/app/clock/drive.h"
#include "lab/app/commands/command.h"
#include "lab/app/input/dispatch.h"
#include "lab/app/model/actions.h"
#include "lab/app/building/building.h"
#include "lab/app/model/guide.h"
#include "lab/app/input/keys.h"
#include "lab/app/input/paste.h"
#include "lab/app/compare/twins.h"
#include "lab/app/compare/variant_text.h"
#include "lab/app/model/variants.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/session/language/commands.h"
#include "lab/session/console.h"

bool app_is_command_incomplete(const struct model *model)
{
    return model->session && session_shell(model->session)->reader.is_incomplete;
}

enum line_action app_match_keyword(struct model *model, const char *line)
{
    if (app_is_command_incomplete(model) ||
        (model->session && shell_is_editing(session_shell(model->session))) ||
        (model->session && shell_is_logout(session_shell(model->session), line)))
        return LINE_ACTION_OTHER;
    if (lab_is_quit_command(line))
        return MEANS_LEAVE;
    if (strcmp(line, "home") == 0 || strcmp(line, "홈") == 0 || strcmp(line, "처음 화면") == 0)
        return MEANS_HOME;
    if (strcmp(line, "?") == 0 || strcmp(line, "도움말") == 0)
        return MEANS_HELP;
    if (strcmp(line, "L") != 0)
        return LINE_ACTION_OTHER;
    model_set_language(model, model->language == LANGUAGE_KO ? LANGUAGE_EN : LANGUAGE_KO);
    model_tell(model, "%s", tr(model->language, "English (L)", "한국어 (L)"));
    return LINE_ACTION_LANGUAGE;
}

/* 1 to 8 run a numbered command, 9 restarts the run, and 0 undoes a change in the sandbox. */
static bool run_digit(struct model *model, char digit)
{
    const struct key key = {.code = KEY_CODE_TEXT, .letter = (unsigned char)digit, .utf8 = {digit}};
    unsigned screen_flags = model->screen->shows;
    if (!(screen_flags & SHOWS_CLOCK))
        return actions_press(model, &key);
    if (digit == '9')
        keys_restart(model);
    else if (digit == '0' && screen_flags & SHOWS_WORLD)
        building_undo(model);
    else
        return digit != '0' && panel_press(model, (unsigned)(digit - '1'));
    return true;
}

static bool press_digit(struct model *model, const char *line, struct app_answer *response)
{
    const struct screen *open_field = model->asking;
    model->asking = FIELD_NONE;
    model->last_command[0] = 0;
    if (!run_digit(model, line[0])) {
        model->asking = open_field;
        model_tell(model,
                   tr(model->language, "There is no shortcut %s here.",
                      "여기에는 %s번 단축 명령이 없습니다."),
                   line);
        return false;
    }
    if (model->last_command[0])
        memcpy(response->command, model->last_command, sizeof response->command);
    return model->last_command[0] || (!model->message[0] && !model->asking);
}

/* `&` alone shows how the variants differ, or how to create them. */
static bool show_variant_differences(struct model *model)
{
    if (!twins_exist(model)) {
        model_tell(model, "%s",
                   tr(model->language,
                      "There is nothing to compare yet. `& COMMAND` creates variant B and runs the "
                      "command only there.",
                      "아직 비교할 변형이 없습니다. `& 명령`을 입력하면 변형 B를 만들고 B에서만 그 "
                      "명령을 실행합니다."));
        return false;
    }
    twins_add(&TEXT(model->answer), model);
    snprintf(model->last_command, sizeof model->last_command, "&");
    model->overlay = OVERLAY_ANSWER;
    return true;
}

/* `& COMMAND` runs the command in variant B and leaves A unchanged. */
static bool fork_world(struct model *model, const char *command)
{
    char line[LINE_BYTES + 16];
    bool forked = session_forked(model->session);
    snprintf(line, sizeof line, forked ? "b: %s" : "variant b %s", command);
    bool ok = forked ? model_command(model, line) : twins_fork(model, line);
    if (ok)
        guide_changed(model, line);
    model->wrong = 0; /* The error column refers to a line that the user did not type. */
    return ok;
}

static void show_command_output(struct model *model)
{
    size_t first = strcspn(model->answer, "\n");
    if (first + 1 < strlen(model->answer))
        model->overlay = OVERLAY_ANSWER;
    else
        model_tell(model, "%.*s", (int)first, model->answer);
}

/* Wraps the command's output in the shell's own messages. */
static void add_shell_messages(struct model *model, struct shell *shell)
{
    char buffer[sizeof model->answer];
    struct text text = TEXT(buffer);
    if (!shell->output[0] && !shell->login[0])
        return;
    text_add(&text, shell->output);
    text_add(&text, text.used && buffer[text.used - 1] != '\n' ? "\n" : "");
    text_add(&text, model->answer);
    shell_complete_login(shell, &text, model->language);
    memcpy(model->answer, buffer, text.used + 1);
    show_command_output(model);
}

/* Carries out the command that the shell has translated. */
static bool run_single_command(struct model *model, const char *line)
{
    struct session *session = model->session;
    /* Copied, because the command may open another session. */
    const struct shell shell = *session_shell(session);
    if (shell.action == SHELL_EXECUTE) {
        session_pipe(session, true);
        bool ok = model_command(model, shell.line);
        if (model->session)
            session_pipe(model->session, false);
        if (!ok && strncmp(shell.line, line, strlen(shell.line)) != 0)
            model->wrong = 0; /* The error column refers to a line that the user did not type. */
        if (!ok)
            return false;
        guide_changed(model, shell.line);
    }
    if (model->session != session)
        return true;
    if (shell.action == SHELL_EXECUTE)
        session_shell(session)->failed = shell_has_failed(session_shell(session));
    add_shell_messages(model, session_shell(session));
    return true;
}

static void line_add(struct text *text, const char *line)
{
    text_add(text, line);
    text_add(text, text->used && text->at[text->used - 1] != '\n' ? "\n" : "");
}

/* Lets simulated time pass while the last command blocks, unless a lesson controls the clock. */
static void wait_for_command(struct model *model, struct text *output)
{
    struct session *session = model->session;
    struct shell *shell = session_shell(session);
    const uint64_t before_ns = session_now(session);
    if (!shell_is_blocked(shell, session_variant(session, 0)->world))
        return;
    bool has_finished = !model->guide && session_wait_for_shell(session);
    drive_moved(model, before_ns);
    model_look(model);
    if (has_finished)
        return;
    if (shell->rest[0] || !shell->step.is_optional)
        line_add(
            output,
            tr(model->language,
               "The prompt cannot wait for this command here, so the remaining steps were skipped.",
               "여기서는 명령이 끝나기를 기다릴 수 없어 남은 단계를 건너뛰었습니다."));
    shell_cancel_step(shell);
    shell->rest[0] = 0;
}

/* A line's commands run at once, and their output is shown together. */
struct command_list {
    struct model *model;
    struct session *session;
    struct text output;
    bool has_several, has_failed;
};

static bool command_list_intercept(void *owner, const char *command)
{
    struct command_list *list = owner;
    struct model *model = list->model;
    model->message[0] = model->answer[0] = 0;
    if (!list->has_several || !*command || session_run_end(list->session) == TIME_NEVER)
        return false;

    text_add(&list->output,
             tr(model->language,
                "The simulation is still running. Enter this command again when it stops: ",
                "시뮬레이션이 아직 실행 중입니다. 멈춘 뒤에 이 명령을 다시 입력하세요: "));
    line_add(&list->output, command);
    return true;
}

static void command_list_run(void *owner, const char *command)
{
    struct command_list *list = owner;
    struct model *model = list->model;
    list->has_failed = !run_single_command(model, command);
    if (list->has_failed && model->session == list->session)
        session_shell(list->session)->failed = true;
    line_add(&list->output, !list->has_failed && model->answer[0] ? model->answer : model->message);
}

static void command_list_refuse(void *owner, const char *reason)
{
    struct command_list *list = owner;
    list->has_failed = true;
    model_tell(list->model, "%s", reason);
    line_add(&list->output, reason);
}

static bool command_list_is_ready(void *owner)
{
    struct command_list *list = owner;
    if (list->model->session != list->session)
        return false;

    const struct shell *shell = session_shell(list->session);
    if (!list->has_failed && (shell->rest[0] || shell->step.timeout_ns || shell->step.run ||
                              shell_is_editing(shell) || shell_has_epilogue(shell)))
        list->has_several = true;
    if (list->has_several)
        wait_for_command(list->model, &list->output);
    return list->has_several;
}

static bool run_command_chain(struct model *model, const char *line)
{
    static const struct console_hooks hooks = {command_list_intercept, command_list_run,
                                               command_list_refuse, command_list_is_ready};
    char buffer[sizeof model->answer];
    struct command_list list = {model, model->session, .output = TEXT_CLEARED(buffer)};
    session_shell(model->session)->allows_sleep = false;
    console_submit_line(&(struct console){&hooks, &list, model->session, model->language}, line);
    if (list.has_failed)
        paste_drop(model);
    if (!list.has_several)
        return !list.has_failed; /* A line whose first command fails stays at the prompt. */

    model->wrong = 0;
    model->message[0] = 0;
    memcpy(model->answer, buffer, list.output.used + 1);
    show_command_output(model);
    return true;
}

static bool run_typed_line(struct model *model, const char *line, struct app_answer *response)
{
    if (!model->session) {
        model_tell(model, "%s",
                   tr(model->language,
                      "No system is running, so only theme and quit work. Other commands need a "
                      "lesson or the sandbox.",
                      "실행 중인 시스템이 없습니다. 여기서는 theme과 quit만 쓸 수 있고, 다른 "
                      "명령은 강의나 샌드박스에서 쓸 수 있습니다."));
        return false;
    }
    if (app_is_command_incomplete(model))
        return run_command_chain(model, line);
    if (line[0] >= '0' && line[0] <= '9' && !line[1])
        return press_digit(model, line, response);
    if (line[0] == '&') {
        const char *command = line + 1 + strspn(line + 1, " ");
        return *command ? fork_world(model, command) : show_variant_differences(model);
    }
    return run_command_chain(model, line);
}

void app_answer(struct model *model, const char *line, struct app_answer *response)
{
    model->message[0] = model->answer[0] = 0;
    model->wrong = 0;
    snprintf(response->command, sizeof response->command, "%s", line);
    response->meaning = app_match_keyword(model, line);
    if (response->meaning == LINE_ACTION_OTHER)
        response->meaning = run_typed_line(model, line, response) ? MEANS_DONE : MEANS_REFUSED;
}
