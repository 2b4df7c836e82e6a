/*
 * Handles the lines typed at the on-call prompt: lab and shell commands, on-call commands such as
 * `wait` and `hint`, and notes.
 */
#include "lab/course/incident/play/on_call_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/session/language/help.h"
#include "lab/session/language/pasted.h"
#include "lab/session/shell.h"

#define HELP_BYTES 65536

/* --- Hints ------------------------------------------------------------------------------------ */

/* Returns the next hint in the session's language, or in the other language if this text has
 * fewer hints. */
static const char *next_hint(const struct oncall *oncall)
{
    const enum language language = oncall->options.language;
    if (oncall->hints >= INCIDENT_HINT_COUNT)
        return NULL;
    const char *hint = oncall->incident->hints[language][oncall->hints];
    return hint ? hint : oncall->incident->hints[!language][oncall->hints];
}

static void hint_ask(struct oncall *oncall, const char *rest)
{
    (void)rest;
    if (oncall->hint_ns != TIME_NEVER) {
        call_log(oncall, ONCALL_TOLD,
                 CALL_TR(oncall, "Your colleague has not replied yet.",
                         "동료가 아직 확인하고 있습니다."));
        return;
    }
    if (!next_hint(oncall)) {
        call_log(oncall, ONCALL_TOLD,
                 CALL_TR(oncall, "There are no more hints.", "힌트가 더 없습니다."));
        return;
    }
    oncall->hint_ns = oncall_now(oncall) + COLLEAGUE_NS;
    call_log(
        oncall, ONCALL_TOLD,
        CALL_TR(
            oncall, "You messaged a colleague, who will reply in a minute. `wait` skips ahead.",
            "동료에게 문의했습니다. 1분 뒤에 답이 옵니다. `wait`로 시간을 건너뛸 수 있습니다."));
}

static bool is_stuck(const struct oncall *oncall)
{
    return oncall->stage == ONCALL_WORKING && !oncall->offered && oncall->changes == 0 &&
           oncall->answered_ns != TIME_NEVER;
}

uint64_t typing_next(const struct oncall *oncall)
{
    uint64_t offer_ns = is_stuck(oncall) ? oncall->answered_ns + STUCK_NS : TIME_NEVER;
    return oncall->hint_ns < offer_ns ? oncall->hint_ns : offer_ns;
}

static void deliver_hint(struct oncall *oncall)
{
    call_printf(oncall, ONCALL_HINT, CALL_TR(oncall, "Colleague: %s", "동료: %s"),
                next_hint(oncall));
    oncall->hints++;
    call_news(oncall);
}

void typing_due(struct oncall *oncall)
{
    uint64_t now_ns = oncall_now(oncall);
    if (now_ns >= oncall->hint_ns) {
        oncall->hint_ns = TIME_NEVER;
        if (!oncall_is_quiet(oncall)) /* Otherwise, the problem was solved without the hint. */
            deliver_hint(oncall);
    }
    if (is_stuck(oncall) && now_ns >= oncall->answered_ns + STUCK_NS) {
        oncall->offered = true;
        if (oncall->hints == 0)
            call_log(
                oncall, ONCALL_TOLD,
                CALL_TR(oncall,
                        "You have not changed anything in four minutes. Type `hint` to ask a "
                        "colleague.",
                        "4분 동안 변경한 것이 없습니다. 막혔다면 `hint`로 동료에게 물어보세요."));
    }
}

/* --- On-call commands ------------------------------------------------------------------------- */

static void wait_begin(struct oncall *oncall, const char *rest)
{
    uint64_t for_ns = DEFAULT_WAIT_NS;
    struct error error;
    char minutes[32]; /* Accept "2m", which is how Prometheus and Go write minutes. */
    size_t bytes = strlen(rest);
    if (bytes > 1 && bytes < sizeof minutes - 3 && rest[bytes - 1] == 'm') {
        snprintf(minutes, sizeof minutes, "%sin", rest);
        rest = minutes;
    }
    if (*rest && !value_parse(rest, UNIT_DURATION, NULL, &for_ns, &error)) {
        call_log_error(oncall, ONCALL_REFUSED, &error);
        return;
    }
    oncall->news = false;
    oncall->wait_until_ns = oncall_now(oncall) + for_ns;
    oncall->stage = ONCALL_WAITING;
}

static void resolve_incident(struct oncall *oncall, const char *rest)
{
    const struct incident *incident = oncall->incident;
    (void)rest;
    if (!oncall_is_quiet(oncall)) {
        call_log(oncall, ONCALL_REFUSED,
                 CALL_TR(oncall,
                         "An alert is still active. Use `wait` to wait for it to clear, or "
                         "`escalate` to hand the incident over.",
                         "알림이 아직 해제되지 않았습니다. `wait`로 기다리거나 `escalate`로 장애 "
                         "대응을 인계하세요."));
        return;
    }
    uint64_t end_ns = oncall->paged_ns + incident->look_ns + incident->length_ns;
    oncall->night_ns = oncall_now(oncall) + NIGHT_NS;
    if (end_ns > oncall->night_ns)
        oncall->night_ns = end_ns;
    oncall->ended_ns = oncall_now(oncall);
    oncall->stage = ONCALL_ASLEEP;
    call_log(oncall, ONCALL_TOLD,
             CALL_TR(oncall, "Marked as resolved. You will be paged again if an alert fires.",
                     "해결로 처리했습니다. 알림이 다시 발생하면 온콜 호출을 받습니다."));
}

static void escalate_incident(struct oncall *oncall, const char *rest)
{
    (void)rest;
    call_log(oncall, ONCALL_TOLD,
             CALL_TR(oncall, "Escalated to the next on-call engineer.",
                     "다음 온콜 담당자에게 에스컬레이션했습니다."));
    oncall->escalated = true;
    call_end(oncall);
}

static bool word_help(struct oncall *oncall, const char *word);

static void show_oncall_help(struct oncall *oncall, const char *rest)
{
    char topic[LINE_MAX_BYTES];
    snprintf(topic, sizeof topic, "%s", rest);
    for (size_t end = strlen(topic); end && topic[end - 1] == ' ';)
        topic[--end] = 0;
    rest = topic;
    if (*rest && word_help(oncall, rest))
        return;
    struct text text = {xmalloc(HELP_BYTES), HELP_BYTES, 0, false};
    struct error error;
    text_clear(&text);
    if (!*rest)
        commands_say(oncall);
    else if (help_add(&text, rest, oncall->options.language, &error))
        page_show_command_help(oncall, &text, rest);
    else
        call_log_error(oncall, ONCALL_REFUSED, &error);
    free(text.at);
}

static void page_show(struct oncall *oncall, const char *rest)
{
    char words[8192];
    (void)rest;
    page_add(oncall, &TEXT_CLEARED(words));
    call_log(oncall, ONCALL_ANSWER, words);
}

static const struct {
    const char *en, *ko;
    void (*act)(struct oncall *oncall, const char *rest);
    const char *same_as; /* Set for a name that earlier versions used. */
} call_rows[] = {{"page", "호출", page_show, NULL},
                 {"wait", "기다리기", wait_begin, NULL},
                 {"hint", "힌트", hint_ask, NULL},
                 {"resolve", "해결", resolve_incident, NULL},
                 {"escalate", "에스컬레이션", escalate_incident, NULL},
                 {"bed", "자러 가기", resolve_incident, "resolve"},
                 {"over", "넘기기", escalate_incident, "escalate"},
                 {"help", "도움말", show_oncall_help, NULL}};

static const char *row_summary(const struct oncall *oncall, size_t i)
{
    return command_summary(oncall, call_rows[i].same_as ? call_rows[i].same_as : call_rows[i].en);
}

/* If the line starts with this word, returns the text after it. Otherwise returns NULL. */
static const char *after_word(const char *line, const char *word)
{
    size_t bytes = strlen(word);
    if (strncmp(line, word, bytes) != 0 || (line[bytes] && line[bytes] != ' '))
        return NULL;
    return line + bytes + strspn(line + bytes, " ");
}

static bool word_help(struct oncall *oncall, const char *word)
{
    for (size_t i = 0; i < sizeof call_rows / sizeof *call_rows; i++) {
        if (strcmp(call_rows[i].en, word) != 0 && strcmp(call_rows[i].ko, word) != 0)
            continue;
        call_printf(oncall, ONCALL_TOLD, "`%s`: %s", word, row_summary(oncall, i));
        return true;
    }
    return false;
}

bool typing_is_word(const char *line)
{
    for (size_t i = 0; i < sizeof call_rows / sizeof *call_rows; i++)
        if (after_word(line, call_rows[i].en) || after_word(line, call_rows[i].ko))
            return true;
    return false;
}

bool typing_word_act(struct oncall *oncall, const char *line)
{
    for (size_t i = 0; i < sizeof call_rows / sizeof *call_rows; i++) {
        const char *rest = after_word(line, call_rows[i].en);
        if (!rest)
            rest = after_word(line, call_rows[i].ko);
        if (!rest)
            continue;
        call_rows[i].act(oncall, rest);
        return true;
    }
    return false;
}

/* --- Notes ------------------------------------------------------------------------------------ */

static const struct words note_questions[] = {
    [ONCALL_ASKS_SAW] = {{"Observation", "관찰한 내용"}},
    [ONCALL_ASKS_BELIEVES] = {{"Hypothesis", "가설"}},
    [ONCALL_ASKS_DISPROVES] = {
        {"What would disprove the hypothesis", "가설이 틀렸다면 나타날 현상"}}};

/* Records `# text` as a note. An empty `#` starts a sequence of three questions. */
static void start_note(struct oncall *oncall, const char *words)
{
    words += strspn(words, " ");
    if (*words)
        call_log(oncall, ONCALL_NOTE, words);
    else
        oncall->asks = ONCALL_ASKS_SAW;
}

static void note_answer(struct oncall *oncall, const char *line)
{
    char note[LINE_MAX_BYTES + 100];
    snprintf(note, sizeof note, "%s: %s", note_questions[oncall->asks].in[oncall->options.language],
             line);
    if (*line)
        call_log(oncall, ONCALL_NOTE, note);
    oncall->asks = oncall->asks == ONCALL_ASKS_DISPROVES ? ONCALL_ASKS_COMMAND : oncall->asks + 1;
}

enum oncall_asks oncall_asks(const struct oncall *oncall)
{
    return oncall->asks;
}

const char *oncall_question(const struct oncall *oncall)
{
    return oncall->asks == ONCALL_ASKS_COMMAND ? ""
           : oncall->asks == ONCALL_ASKS_BET
               ? oncall->question
               : note_questions[oncall->asks].in[oncall->options.language];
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
    char words[2048];
    struct text text = TEXT_CLEARED(words);
    if (id)
        help_tells_add(&text, component_kind(call_world(oncall), id));
    call_log(
        oncall, ONCALL_ANSWER,
        text.used
            ? words
            : CALL_TR(oncall,
                      "This component has no admin tool. `show NAME` prints its settings and log.",
                      "이 구성 요소에는 관리 도구가 없습니다. 설정과 로그는 `show NAME`으로 "
                      "확인하세요."));
}

static bool has_tool(const struct world *world, uint32_t part)
{
    return component_kind(world, part)->tell || component_kind(world, part)->tells;
}

static void command_type(struct oncall *oncall, const char *line)
{
    struct command command;
    struct error error;
    enum act act;
    char words[LINE_MAX_BYTES];
    snprintf(words, sizeof words, "%s", line);
    if (!language_split(&command, words, 0, &error) || !rules_is_sql(call_world(oncall), &command))
        convert_single_quotes(words); /* In SQL, single quotes have their own meaning. */
    if (!language_split(&command, words, 0, &error) ||
        !rules_read(oncall, &command, &act, &error)) {
        diagnose_paste_error_in_line(&error, &command, words, PASTED_WORLD);
        call_log_error(oncall, ONCALL_REFUSED, &error);
        return;
    }
    uint32_t part = rules_part(call_world(oncall), &command);
    if (strcmp(command_word(&command, 0), "tell") == 0 && part &&
        (command.count == 2 || !has_tool(call_world(oncall), part)))
        show_admin_commands(oncall, part);
    else if (act == ACT_CLOSED)
        call_log_not_allowed(oncall, command_word(&command, 0));
    else if (act == ACT_CHANGE ||
             (act == ACT_TELL && rules_tell_changes(call_world(oncall), &command)))
        change_type(oncall, &command);
    else
        inquiry_begin(oncall, &command, act);
}

/* Removes the rest of a command chain from the transcript entry. Those commands get their own
 * entries, and would otherwise appear twice in the timeline. */
static void trim_chain_from_transcript(struct oncall *oncall, const char *rest)
{
    char *typed = oncall->said[oncall->said_count - 1].words;
    size_t bytes = strlen(typed), later = strlen(rest);
    if (later == 0 || later >= bytes || strcmp(typed + bytes - later, rest) != 0)
        return;
    for (bytes -= later; bytes && typed[bytes - 1] == ' ';)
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
    oncall->history = array_grow(oncall->history, oncall->history_count, &oncall->history_limit,
                                 sizeof *oncall->history);
    oncall->history[oncall->history_count++] = xstrdup(line);
}

/* Passes the line to the shell, which translates it into a lab command or answers it directly. */
static void shell_type(struct oncall *oncall, const char *line)
{
    struct shell *shell = session_shell(oncall->session);
    shell->chains = shell->waits = true;
    shell->typed = next_history_line;
    shell->owner = oncall;
    shell_read(shell, call_world(oncall), line, oncall->options.language);
    shell->typed = NULL; /* The simulation session may outlive the on-call session. */
    trim_chain_from_transcript(oncall, shell->rest);
    if (shell->end == SHELL_REFUSES)
        call_log(oncall, ONCALL_REFUSED, shell->said);
    else if (shell->end == SHELL_PRINTS)
        inquiry_wait(oncall, shell->waits_ns);
    if (shell->end == SHELL_REFUSES)
        shell->rest[0] = 0;
    if (shell->end != SHELL_RUNS)
        return;
    uint32_t typed = oncall->said_count - 1;
    command_type(oncall, shell->line);
    shell->failed = !oncall->hand.busy && !oncall->said[typed].changes;
    if (shell->said[0] && (oncall->hand.busy || oncall->said[typed].changes))
        call_log(oncall, ONCALL_TOLD, shell->said);
}

static void line_type(struct oncall *oncall, const char *line)
{
    call_log(oncall, ONCALL_TYPED, line);
    if (typing_word_act(oncall, line))
        return;
    unsigned char first = (unsigned char)line[0];
    if (first == 0xe3 || (first >= 0xea && first <= 0xed)) /* The lead bytes of Hangul in UTF-8. */
        call_log(
            oncall, ONCALL_REFUSED,
            CALL_TR(oncall,
                    "Korean input is on. Switch to English for commands, or start a note with #.",
                    "한글 입력 상태입니다. 명령은 영문으로 입력하고, 메모는 #으로 시작하세요."));
    else
        shell_type(oncall, line);
}

/* Each command of a chain is handled as a separate line, so each change is counted, and each
 * pasted change waits for confirmation. */
void typing_continue_chain(struct oncall *oncall)
{
    char line[LINE_MAX_BYTES], speaker[sizeof oncall->speaker];
    const bool pasted = oncall->pasted;
    memcpy(speaker, oncall->speaker, sizeof speaker);
    while (oncall->stage == ONCALL_WORKING && !oncall->hand.busy &&
           oncall->asks != ONCALL_ASKS_BET &&
           shell_next(session_shell(oncall->session), &TEXT(line))) {
        oncall->pasted = oncall->chain.text[0] != 0;
        snprintf(oncall->speaker, sizeof oncall->speaker, "%s", oncall->chain.who);
        if (oncall->pasted && typing_is_word(line))
            oncall_chat_enqueue(oncall, oncall->chain.who, line);
        else
            line_type(oncall, line);
    }
    oncall->pasted = pasted;
    memcpy(oncall->speaker, speaker, sizeof speaker);
}

/* If a command is typed instead of a prediction, appends it to the pending command chain. */
static bool append_to_pending_chain(struct oncall *oncall, const char *line)
{
    char *rest = session_shell(oncall->session)->rest;
    size_t used = strlen(rest);
    if (!used || oncall->holds || strlen(line) < 2 || used + strlen(line) + 2 >= LINE_MAX_BYTES)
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

bool oncall_busy(const struct oncall *oncall)
{
    return oncall->hand.busy;
}

bool oncall_type(struct oncall *oncall, const char *line)
{
    bool open = oncall->stage == ONCALL_WORKING, notes = open || oncall->stage == ONCALL_PAUSED;
    line += strspn(line, " ");
    if (notes && oncall->asks > ONCALL_ASKS_BET) {
        note_answer(oncall, line);
        return true;
    }
    if (notes && line[0] == '#' && oncall->asks == ONCALL_ASKS_COMMAND) {
        start_note(oncall, line + 1);
        return true;
    }
    if (!open || oncall->hand.busy)
        return false;
    if (oncall->asks == ONCALL_ASKS_BET) {
        bet_take(oncall, append_to_pending_chain(oncall, line) ? "" : line);
        typing_continue_chain(oncall);
        return true;
    }
    /* Ignore a prediction that was not requested. */
    if (!*line || (line[0] >= '0' && line[0] <= '9' && !line[1]))
        return true;
    session_shell(oncall->session)->rest[0] = 0;
    if (!oncall_host(oncall)[0]) /* A `cd` in an ssh command lasts only for that line. */
        session_shell(oncall->session)->directory[0] = 0;
    snprintf(oncall->chain.who, sizeof oncall->chain.who, "%s", oncall->speaker);
    snprintf(oncall->chain.text, sizeof oncall->chain.text, "%s", oncall->pasted ? line : "");
    append_to_history(oncall, line);
    line_type(oncall, line);
    typing_continue_chain(oncall);
    return true;
}

void oncall_cancel(struct oncall *oncall)
{
    if (oncall->hand.busy)
        call_log(oncall, ONCALL_ANSWER, "^C");
    session_shell(oncall->session)->rest[0] = 0;
    oncall->hand.busy = false;
}

void typing_complete(const struct oncall *oncall, const char *line, language_candidate *candidate,
                     void *user)
{
    line += strspn(line, " ");
    for (size_t i = 0; i < sizeof call_rows / sizeof *call_rows; i++)
        if (strncmp(call_rows[i].en, line, strlen(line)) == 0 && (*line || !call_rows[i].same_as))
            candidate(user, call_rows[i].en, row_summary(oncall, i));
}
