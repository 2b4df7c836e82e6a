/*
 * Handles the lines typed at the on-call prompt: lab and shell commands, on-call commands such as
 * `wait` and `hint`, and notes.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/session/language/help.h"
#include "lab/session/language/pasted.h"
#include "lab/session/console.h"
#include "sim/engine/minmax.h"

#define HELP_BYTES 65536

/* --- On-call commands ------------------------------------------------------------------------- */

static void start_wait(struct oncall *oncall, const char *rest)
{
    uint64_t duration_ns = oncall->options.clock_waits ? SHORT_WAIT_NS : DEFAULT_WAIT_NS;
    struct error error;
    char duration[32]; /* Accept "90" and "2m", as `sleep` does. */
    size_t bytes = strlen(rest);
    if (bytes > 1 && bytes < sizeof duration - 3 && rest[bytes - 1] == 'm') {
        snprintf(duration, sizeof duration, "%sin", rest);
        rest = duration;
    } else if (bytes && bytes < sizeof duration - 3 && strspn(rest, "0123456789.") == bytes) {
        snprintf(duration, sizeof duration, "%ss", rest);
        rest = duration;
    }
    if (*rest && !value_parse(rest, UNIT_DURATION, NULL, &duration_ns, &error)) {
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return;
    }
    oncall->should_end_wait = false;
    oncall->wait_until_ns = oncall_now(oncall) + duration_ns;
    oncall->stage = ONCALL_WAITING;
}

static void resolve_incident(struct oncall *oncall, const char *rest)
{
    const struct incident *incident = oncall->incident;
    (void)rest;
    if (!oncall_alerts_cleared(oncall)) {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(oncall,
                      "An alert is still active. Use `wait` to wait for it to clear, or "
                      "`escalate` to hand the incident over.",
                      "알림이 아직 해제되지 않았습니다. `wait`로 기다리거나 `escalate`로 장애 "
                      "대응을 인계하세요."));
        return;
    }
    uint64_t end_ns = oncall->paged_ns + incident->investigation_ns + incident->length_ns;
    oncall->resolved_until_ns = oncall_now(oncall) + AFTER_RESOLVE_NS;
    if (end_ns > oncall->resolved_until_ns)
        oncall->resolved_until_ns = end_ns;
    oncall->ended_ns = oncall_now(oncall);
    oncall->stage = ONCALL_RESOLVED;
    transcript_add(oncall, ONCALL_STATUS,
                   ONCALL_TR(oncall,
                             "Marked as resolved. You will be paged again if an alert fires.",
                             "해결로 처리했습니다. 문제가 다시 발생하면 온콜 알림을 받습니다."));
}

static void escalate_incident(struct oncall *oncall, const char *rest)
{
    (void)rest;
    transcript_add(oncall, ONCALL_STATUS,
                   ONCALL_TR(oncall, "Escalated to the next on-call engineer.",
                             "다음 온콜 담당자에게 에스컬레이션했습니다."));
    oncall->escalated = true;
    oncall_begin_retro(oncall);
}

static bool show_builtin_help(struct oncall *oncall, const char *word);

static void show_oncall_help(struct oncall *oncall, const char *rest)
{
    char topic[LINE_MAX_BYTES];
    snprintf(topic, sizeof topic, "%s", rest);
    for (size_t end = strlen(topic); end && topic[end - 1] == ' ';)
        topic[--end] = 0;
    rest = topic;
    if (*rest && (show_builtin_help(oncall, rest) || commands_show_kind_help(oncall, rest)))
        return;
    struct text text = {xmalloc(HELP_BYTES), HELP_BYTES, 0, false};
    struct error error;
    text_clear(&text);
    if (!*rest)
        commands_show_help(oncall);
    else if (help_add(&text, rest, oncall->options.language, &error))
        page_show_command_help(oncall, &text, rest);
    else
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
    free(text.at);
}

static void show_page(struct oncall *oncall, const char *rest)
{
    char buffer[8192];
    (void)rest;
    page_append_text(oncall, &TEXT_CLEARED(buffer));
    transcript_add(oncall, ONCALL_OUTPUT, buffer);
}

static const struct {
    const char *en, *ko;
    void (*run)(struct oncall *oncall, const char *rest);
} builtins[] = {{"page", "호출", show_page},
                {"wait", "기다리기", start_wait},
                {"hint", "힌트", hints_request},
                {"resolve", "해결", resolve_incident},
                {"escalate", "에스컬레이션", escalate_incident},
                {"help", "도움말", show_oncall_help}};

/* If the line starts with this word, returns the text after it. Otherwise returns NULL. */
static const char *after_word(const char *line, const char *word)
{
    size_t bytes = strlen(word);
    if (strncmp(line, word, bytes) != 0 || (line[bytes] && line[bytes] != ' '))
        return NULL;
    return line + bytes + strspn(line + bytes, " ");
}

static bool show_builtin_help(struct oncall *oncall, const char *word)
{
    for (size_t i = 0; i < sizeof builtins / sizeof *builtins; i++) {
        if (strcmp(builtins[i].en, word) != 0 && strcmp(builtins[i].ko, word) != 0)
            continue;
        transcript_printf(oncall, ONCALL_STATUS, "`%s`: %s", word,
                          command_summary(oncall, builtins[i].en));
        return true;
    }
    return false;
}

bool prompt_is_builtin(const char *line)
{
    for (size_t i = 0; i < sizeof builtins / sizeof *builtins; i++)
        if (after_word(line, builtins[i].en) || after_word(line, builtins[i].ko))
            return true;
    return false;
}

bool prompt_run_builtin(struct oncall *oncall, const char *line)
{
    for (size_t i = 0; i < sizeof builtins / sizeof *builtins; i++) {
        const char *rest = after_word(line, builtins[i].en);
        if (!rest)
            rest = after_word(line, builtins[i].ko);
        if (!rest)
            continue;
        builtins[i].run(oncall, rest);
        return true;
    }
    return false;
}

/* --- Notes ------------------------------------------------------------------------------------ */

static const struct words note_questions[] = {
    [ONCALL_PROMPT_OBSERVATION] = {{"Observation", "관찰한 내용"}},
    [ONCALL_PROMPT_HYPOTHESIS] = {{"Hypothesis", "가설"}},
    [ONCALL_PROMPT_DISPROOF] = {
        {"What would disprove the hypothesis", "가설이 틀렸다면 나타날 현상"}}};

/* Records `# text` as a note. An empty `#` starts a sequence of three questions. */
static void start_note(struct oncall *oncall, const char *note)
{
    note += strspn(note, " ");
    if (*note)
        transcript_add(oncall, ONCALL_NOTE, note);
    else
        oncall->prompt_state = ONCALL_PROMPT_OBSERVATION;
}

static void answer_note_question(struct oncall *oncall, const char *line)
{
    char note[LINE_MAX_BYTES + 100];
    snprintf(note, sizeof note, "%s: %s",
             note_questions[oncall->prompt_state].in[oncall->options.language], line);
    if (*line)
        transcript_add(oncall, ONCALL_NOTE, note);
    oncall->prompt_state = oncall->prompt_state == ONCALL_PROMPT_DISPROOF
                               ? ONCALL_PROMPT_COMMAND
                               : oncall->prompt_state + 1;
}

enum oncall_prompt_state oncall_prompt_state(const struct oncall *oncall)
{
    return oncall->prompt_state;
}

const char *oncall_question(const struct oncall *oncall)
{
    if (oncall->prompt_state > ONCALL_PROMPT_PREDICTION)
        return note_questions[oncall->prompt_state].in[oncall->options.language];
    if (oncall->prompt_state == ONCALL_PROMPT_PREDICTION || oncall->offers_prediction)
        return oncall->question;
    return "";
}

/* --- Handling a line -------------------------------------------------------------------------- */

/* Converts single quotes to double quotes in a `tell` command, because redis-cli accepts both. */
static void convert_single_quotes(char *line)
{
    if (strncmp(line, "tell ", 5) != 0 || strchr(line, '"'))
        return;
    for (char *c = line; (c = strchr(c, '\'')) != NULL;)
        *c = '"';
}

/* Lists the component's admin commands, for `tell NAME` without arguments. */
static void show_admin_commands(struct oncall *oncall, uint32_t id)
{
    char buffer[2048];
    struct text text = TEXT_CLEARED(buffer);
    if (id)
        help_tells_add(&text, component_kind(oncall_world(oncall), id));
    transcript_add(
        oncall, ONCALL_OUTPUT,
        text.used
            ? buffer
            : ONCALL_TR(
                  oncall,
                  "This component has no admin tool. `show NAME` prints its settings and log.",
                  "이 구성 요소에는 관리 도구가 없습니다. 설정과 로그는 `show NAME`으로 "
                  "확인하세요."));
}

static bool has_admin_tool(const struct world *world, uint32_t component)
{
    return component_kind(world, component)->tell || component_kind(world, component)->tells;
}

static void submit_lab_command(struct oncall *oncall, const char *line)
{
    struct command command;
    struct error error;
    enum command_kind kind;
    char buffer[COMMAND_BYTES];
    snprintf(buffer, sizeof buffer, "%s", line);
    if (!language_split(&command, buffer, 0, &error) ||
        !rules_is_sql(oncall_world(oncall), &command))
        convert_single_quotes(buffer); /* In SQL, single quotes have their own meaning. */
    if (!language_split(&command, buffer, 0, &error) ||
        !rules_classify(oncall, &command, &kind, &error)) {
        diagnose_paste_error_in_line(&error, &command, buffer, PASTED_WORLD);
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return;
    }
    uint32_t component = rules_find_target(oncall_world(oncall), &command);
    if (strcmp(command_word(&command, 0), "tell") == 0 && component &&
        (command.count == 2 || !has_admin_tool(oncall_world(oncall), component)))
        show_admin_commands(oncall, component);
    else if (kind == COMMAND_KIND_UNAVAILABLE)
        transcript_add_not_allowed(oncall, command_word(&command, 0));
    else if (kind == COMMAND_KIND_CHANGE ||
             (kind == COMMAND_KIND_TELL && !session_shell(oncall->session)->saves_output &&
              rules_tell_changes(oncall_world(oncall), &command)))
        change_submit(oncall, &command);
    else
        diagnostic_begin(oncall, &command, kind);
}

/* Removes the rest of a command chain from the transcript entry. Those commands get their own
 * entries, and would otherwise appear twice in the timeline. */
static void trim_chain_from_transcript(struct oncall *oncall, const char *rest)
{
    char *typed = oncall->transcript[oncall->transcript_count - 1].text;
    size_t bytes = strlen(typed), rest_bytes = strlen(rest);
    if (rest_bytes == 0 || rest_bytes >= bytes || strcmp(typed + bytes - rest_bytes, rest) != 0)
        return;
    for (bytes -= rest_bytes; bytes && typed[bytes - 1] == ' ';)
        bytes--;
    typed[bytes] = 0;
}

static const char *next_history_line(const void *owner, uint32_t *position)
{
    const struct oncall *oncall = owner;
    return *position < oncall->history_count ? oncall->history[(*position)++] : NULL;
}

static void append_to_history(struct oncall *oncall, const char *line)
{
    oncall->history = array_grow(oncall->history, oncall->history_count, &oncall->history_capacity,
                                 sizeof *oncall->history);
    oncall->history[oncall->history_count++] = xstrdup(line);
}

/* The rest of a pasted script depends on a refused command, but other people's messages do not. */
static void prompt_discard_paste(struct oncall *oncall)
{
    if (!oncall->chain.text[0] || oncall->chain.author[0] || !oncall_chat_queued_count(oncall))
        return;
    oncall_chat_clear(oncall);
    transcript_add(oncall, ONCALL_STATUS,
                   ONCALL_TR(oncall, "The remaining lines were discarded.",
                             "나머지 줄은 실행하지 않았습니다."));
}

static void prompt_refuse_command(void *owner, const char *reason)
{
    struct oncall *oncall = owner;
    const struct shell_reader *reader = &session_shell(oncall->session)->reader;
    if (reader->refusal)
        transcript_add(oncall, ONCALL_TYPED, reader->command);
    transcript_add(oncall, ONCALL_REJECTED, reason);
    prompt_discard_paste(oncall);
}

static void prompt_run_command(void *owner, const char *line)
{
    struct oncall *oncall = owner;
    struct shell *shell = session_shell(oncall->session);
    (void)line;
    if (shell->clears_screen) {
        oncall_clear_screen(oncall);
        return;
    }

    if (!oncall->is_next_step)
        trim_chain_from_transcript(oncall, shell->rest);
    else if (shell->action == SHELL_EXECUTE && !shell->saves_output)
        transcript_add(oncall, ONCALL_TYPED, shell->line); /* Each change needs its own entry. */
    else if (shell->action != SHELL_EXECUTE && !shell->output[0])
        return;
    if (shell->action == SHELL_PRINT) {
        const bool gives_up = shell->unreached && oncall->options.clock_waits;
        if (shell->unreached)
            inspections_record_failure(oncall, shell->unreached, shell->unreached_status);
        diagnostic_wait(oncall, min_u64(shell->delay_ns, gives_up ? GIVE_UP_NS : TIME_NEVER));
        return;
    }

    uint32_t typed = oncall->transcript_count - 1;
    session_pipe(oncall->session, true);
    submit_lab_command(oncall, shell->line);
    session_pipe(oncall->session, false);
    shell->failed = !oncall->diagnostic.busy && !oncall->transcript[typed].is_change;
    if (shell->output[0] && !shell->failed)
        transcript_add(oncall, ONCALL_STATUS, shell->output);
    if (oncall->transcript[oncall->transcript_count - 1].kind == ONCALL_REJECTED)
        prompt_discard_paste(oncall);
}

/* Keeps the console busy while the last command blocks. A change that was declined or that takes
 * effect later leaves nothing to wait for. */
static bool wait_for_shell(struct oncall *oncall)
{
    struct shell *shell = session_shell(oncall->session);
    const struct transcript_entry *last = transcript_last_command(oncall);
    if (last && last->is_change && !last->took_effect)
        shell_cancel_step(shell);
    if (last && last->is_change && shell->exit_status)
        shell->failed = true;
    if (!shell_is_blocked(shell, oncall_world(oncall)))
        return false;
    shell->output[0] = 0;
    diagnostic_wait(oncall, 0);
    oncall->diagnostic.until_ns = oncall_now(oncall) + SHELL_POLL_NS;
    return true;
}

/* Redis's WAIT has two arguments, whereas the on-call `wait` has at most one. */
static bool is_redis_wait(const struct oncall *oncall, const char *line)
{
    const char *arguments = after_word(line, "wait");
    return shell_in_redis_cli(session_shell(oncall->session)) && arguments &&
           strchr(arguments, ' ');
}

/* Each command of a list gets its own entry, so each change is counted, and each pasted change
 * waits for confirmation. */
static bool prompt_intercept_command(void *owner, const char *line)
{
    struct oncall *oncall = owner;
    const bool is_answer = shell_is_asking(session_shell(oncall->session));
    oncall->is_next_step = !*line && !is_answer;
    if (oncall->is_next_step)
        return false;
    if (oncall->pasted && prompt_is_builtin(line) && strcmp(line, oncall->chain.text) != 0) {
        oncall_chat_enqueue(oncall, oncall->chain.author, line);
        return true;
    }

    text_add(&TEXT_CLEARED(oncall->typed_host), oncall_host(oncall));
    text_add(&TEXT_CLEARED(oncall->typed_prompt), oncall_program_prompt(oncall));
    transcript_add(oncall, ONCALL_TYPED, line);
    if (!is_redis_wait(oncall, line) && prompt_run_builtin(oncall, line))
        return true;

    const unsigned char first = (unsigned char)line[0];
    const bool is_hangul = first == 0xe3 || (first >= 0xea && first <= 0xed); /* In UTF-8. */
    if (!is_hangul || is_answer)
        return false;
    transcript_add(
        oncall, ONCALL_REJECTED,
        ONCALL_TR(oncall,
                  "Korean input is on. Switch to English for commands, or start a note with #.",
                  "한글 입력 상태입니다. 명령은 영문으로 입력하고, 메모는 #으로 시작하세요."));
    return true;
}

static bool prompt_is_ready(void *owner)
{
    struct oncall *oncall = owner;
    return oncall->stage == ONCALL_WORKING && !oncall->diagnostic.busy &&
           oncall->prompt_state != ONCALL_PROMPT_PREDICTION && !wait_for_shell(oncall);
}

/* Submits the line, or continues the last one if it is NULL, in the name of the line's author. */
static void prompt_run_console(struct oncall *oncall, const char *line)
{
    static const struct console_hooks hooks = {prompt_intercept_command, prompt_run_command,
                                               prompt_refuse_command, prompt_is_ready};
    const struct console console = {&hooks, oncall, oncall->session, oncall->options.language};
    struct shell *shell = session_shell(oncall->session);
    shell->allows_sleep = true;
    shell->next_history_line = next_history_line;
    shell->owner = oncall;
    shell->line_ns = SECOND_NS;

    char speaker[sizeof oncall->speaker];
    const bool pasted = oncall->pasted;
    memcpy(speaker, oncall->speaker, sizeof speaker);
    oncall->pasted = oncall->chain.text[0] != 0;
    snprintf(oncall->speaker, sizeof oncall->speaker, "%s", oncall->chain.author);
    if (line)
        console_submit_line(&console, line);
    else
        console_continue(&console);

    oncall->pasted = pasted;
    memcpy(oncall->speaker, speaker, sizeof speaker);
    shell->next_history_line = NULL; /* The simulation session may outlive the on-call session. */
}

void prompt_continue_chain(struct oncall *oncall)
{
    prompt_run_console(oncall, NULL);
}

/* If a command is typed instead of a prediction, appends it to the pending command chain. */
static bool append_to_pending_chain(struct oncall *oncall, const char *line)
{
    char *rest = session_shell(oncall->session)->rest;
    size_t used = strlen(rest);
    /* A command that blocks would leave the console too busy to accept the line. */
    bool blocks = session_shell(oncall->session)->step.timeout_ns != 0 && line[0] != '#';
    if ((!used && !blocks) || oncall->needs_confirmation || strlen(line) < 2 ||
        used + strlen(line) + 2 >= LINE_MAX_BYTES)
        return false;
    struct text text = {rest, LINE_MAX_BYTES, used, false};
    text_printf(&text, "; %s", line);
    append_to_history(oncall, line);
    return true;
}

const char *oncall_host(const struct oncall *oncall)
{
    return session_host(oncall->session);
}

struct session *oncall_shell_session(const struct oncall *oncall)
{
    return oncall->session;
}

const char *oncall_program_prompt(const struct oncall *oncall)
{
    return shell_prompt(session_shell(oncall->session));
}

bool oncall_is_command_incomplete(const struct oncall *oncall)
{
    return session_shell(oncall->session)->reader.is_incomplete;
}

bool oncall_busy(const struct oncall *oncall)
{
    return oncall->diagnostic.busy;
}

bool oncall_submit_line(struct oncall *oncall, const char *line)
{
    const bool is_open = oncall->stage == ONCALL_WORKING;
    if (is_open && oncall_is_command_incomplete(oncall)) {
        if (oncall->pasted && !oncall->chain.text[0])
            snprintf(oncall->chain.text, sizeof oncall->chain.text, "%s", line);
        prompt_run_console(oncall, line);
        return true;
    }

    line += strspn(line, " ");
    if (is_open && oncall->prompt_state > ONCALL_PROMPT_PREDICTION) {
        answer_note_question(oncall, line);
        return true;
    }
    if (is_open && line[0] == '#' && oncall->prompt_state == ONCALL_PROMPT_COMMAND) {
        start_note(oncall, line + 1);
        return true;
    }
    if (!is_open || oncall->diagnostic.busy)
        return false;
    if (oncall->prompt_state == ONCALL_PROMPT_PREDICTION) {
        prediction_read_line(oncall, append_to_pending_chain(oncall, line) ? "" : line);
        prompt_continue_chain(oncall);
        return true;
    }
    /* Ignore a prediction that was not requested. */
    const bool is_digit = line[0] >= '0' && line[0] <= '9' && !line[1];
    if (is_digit && oncall->offers_prediction)
        prediction_accept_offer(oncall, (uint32_t)(line[0] - '0'));
    if (!*line || is_digit)
        return true;
    oncall->offers_prediction = false;
    snprintf(oncall->chain.author, sizeof oncall->chain.author, "%s", oncall->speaker);
    snprintf(oncall->chain.text, sizeof oncall->chain.text, "%s", oncall->pasted ? line : "");
    append_to_history(oncall, line);
    prompt_run_console(oncall, line);
    return true;
}

void oncall_cancel(struct oncall *oncall)
{
    if (oncall->diagnostic.busy)
        transcript_add(oncall, ONCALL_OUTPUT, "^C");
    shell_discard_input(session_shell(oncall->session));
    shell_interrupt(session_shell(oncall->session));
    oncall->diagnostic.busy = false;
}

void prompt_complete_builtin(const struct oncall *oncall, const char *line,
                             language_candidate *candidate, void *user)
{
    line += strspn(line, " ");
    for (size_t i = 0; i < sizeof builtins / sizeof *builtins; i++)
        if (strncmp(builtins[i].en, line, strlen(line)) == 0)
            candidate(user, builtins[i].en, command_summary(oncall, builtins[i].en));
}
