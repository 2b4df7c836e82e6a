/*
 * Classifies the lines pasted from the group's chat as commands, predictions, notes or small talk,
 * and runs them in order.
 */
#include "lab/course/incident/play/on_call_state.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/paste/chat.h"
#include "lab/session/shell.h"

#define MAX_QUEUED_CHAT_LINES 256

/* --- Classifying a line ----------------------------------------------------------------------- */

static bool first_word_is_in(const char *text, const char *list)
{
    char word[40];
    size_t bytes = strcspn(text, " ");
    while (text_list_next(&list, word, sizeof word))
        if (strlen(word) == bytes && strncmp(text, word, bytes) == 0)
            return true;
    return false;
}

/* Returns the graph number in a prediction such as "1" or "3!", or -1 if the text is not one. */
static int parse_graph_number(const char *text)
{
    int choice = chat_choice(text, ONCALL_GRAPHS);
    if (text[0] >= '0' && text[0] <= '0' + ONCALL_GRAPHS && !text[1])
        return text[0] - '0';
    return choice >= 0 && strpbrk(text, "1234") ? choice + 1 : -1;
}

static bool mentions_component(const struct oncall *oncall, const char *text)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789-_";
    char name[NAME_BYTES];
    while (*text) {
        size_t bytes = strspn(text, letters);
        snprintf(name, sizeof name, "%.*s", (int)bytes, text);
        if (bytes && component_find(call_world(oncall), name))
            return true;
        text += bytes ? bytes : 1;
    }
    return false;
}

/* Returns whether the text is conversation. "restart api-1?" is a question to the group, and so
 * is a command followed by Korean. */
static bool is_conversation(const char *text)
{
    bool quoted = false;
    for (const char *c = text; *c; c++) {
        quoted = quoted != (*c == '"' || *c == '\'');
        if (!quoted && ((unsigned char)*c >= 0x80 || (*c == '?' && !c[1])))
            return true;
    }
    return false;
}

/* "wait" and "wait 2m" are on-call commands, but "wait what" and "over here" are not. */
static bool is_oncall_command(const char *text)
{
    const char *last = strrchr(text, ' ');
    if (!typing_is_word(text))
        return false;
    return !last || strcmp(text, "자러 가기") == 0 ||
           (last == strchr(text, ' ') &&
            ((last[1] >= '0' && last[1] <= '9') || first_word_is_in(text, "help")));
}

/* Some program names are also English words, so those need an option, a path or a similar
 * argument. "free memory is fine" is not a command. */
static bool is_for_shell(const struct oncall *oncall, const char *text)
{
    char name[NAME_BYTES];
    size_t bytes = strcspn(text, " ;|");
    snprintf(name, sizeof name, "%.*s", (int)bytes, text);
    if (shell_is_logout(session_shell(oncall->session), text) ||
        (oncall_host(oncall)[0] && first_word_is_in(name, "cd pwd whoami hostname uname")))
        return true;
    if (strcmp(name, "watch") == 0 || strcmp(name, "for") == 0)
        return strncmp(text, "watch -", 7) == 0 || strstr(text, "; do ");
    if (strcmp(name, "find") == 0 || strcmp(name, "sleep") == 0)
        return text[bytes] && text[bytes + 1] && strchr("/.0123456789", text[bytes + 1]);
    if (!shell_has_program(name))
        return false;
    if (first_word_is_in(name, "service kill"))
        return strstr(text, " -") ||
               first_word_is_in(strrchr(text, ' ') ? strrchr(text, ' ') + 1 : "",
                                "status start stop restart");
    if (!first_word_is_in(name, "top free cat ip w"))
        return true;
    return !text[bytes] || strpbrk(text, "/|;") || strstr(text, " -") || strstr(text, ".log") ||
           (name[0] == 'i' && first_word_is_in(text + bytes + 1, "a addr link"));
}

/* Many commands are also English words, so the argument must look like a target. "start with the
 * balancer" is not a command. */
static bool is_command(const struct oncall *oncall, const char *text)
{
    char words[LINE_MAX_BYTES];
    struct command command;
    struct error error;
    enum act act;
    if (is_oncall_command(text))
        return true;
    if (is_conversation(text))
        return false;
    if (is_for_shell(oncall, text))
        return true;
    size_t verb = strcspn(text, " ");
    const char *object = text + verb + strspn(text + verb, " ");
    snprintf(words, sizeof words, "%.*s", (int)verb, text);
    if (!language_split(&command, words, 0, &error) || !rules_read(oncall, &command, &act, &error))
        return false;
    snprintf(words, sizeof words, "%.*s", (int)strcspn(object, " "), object);
    return mentions_component(oncall, words) || strpbrk(words, "0123456789-=(") ||
           (first_word_is_in(text, "add cluster") && mentions_component(oncall, object));
}

enum oncall_line oncall_classify_line(const struct oncall *oncall, const char *who,
                                      const char *text)
{
    if (text[0] == '#')
        return text[1 + strspn(text + 1, " ")] ? ONCALL_LINE_NOTE : ONCALL_LINE_TALK;
    if (parse_graph_number(text) >= 0)
        return ONCALL_LINE_BET;
    if (!who[0] || is_command(oncall, text))
        return ONCALL_LINE_COMMAND;
    return chat_is_small_talk(text) ? ONCALL_LINE_TALK : ONCALL_LINE_NOTE;
}

/* --- Running the queued lines ----------------------------------------------------------------- */

bool oncall_chat_enqueue(struct oncall *oncall, const char *who, const char *text)
{
    if (oncall->heard_count == MAX_QUEUED_CHAT_LINES)
        return false;
    if (!oncall->heard)
        oncall->heard = xcalloc(MAX_QUEUED_CHAT_LINES, sizeof *oncall->heard);
    struct heard_line *line = &oncall->heard[oncall->heard_count++];
    snprintf(line->who, sizeof line->who, "%s", who);
    snprintf(line->text, sizeof line->text, "%s", text);
    line->kind = oncall_classify_line(oncall, who, text);
    oncall_group_join(&oncall->group, who);
    return true;
}

static struct heard_line dequeue_chat_line(struct oncall *oncall, uint32_t i)
{
    const struct heard_line line = oncall->heard[i];
    memmove(&oncall->heard[i], &oncall->heard[i + 1], (--oncall->heard_count - i) * sizeof line);
    return line;
}

/* Assigns the next run of predictions to the pending change, even if other queued lines come
 * first. Predictions that follow a further command are kept for a later change. */
static void bets_gather(struct oncall *oncall)
{
    bool found = false, later = false;
    for (uint32_t i = 0; i < oncall->heard_count;) {
        struct heard_line *next = &oncall->heard[i];
        later = later || (found && next->kind == ONCALL_LINE_COMMAND);
        if (later)
            next->not_for = oncall->held_said + 1;
        if (next->kind != ONCALL_LINE_BET || next->not_for == oncall->held_said + 1) {
            i++;
            continue;
        }
        const struct heard_line line = dequeue_chat_line(oncall, i);
        bet_place(oncall, line.who, (uint32_t)parse_graph_number(line.text));
        found = true;
    }
}

static void command_run(struct oncall *oncall, const char *text)
{
    oncall->asks = ONCALL_ASKS_COMMAND;
    if (!typing_is_word(text) || first_word_is_in(text, "help page hint 도움말 호출 힌트")) {
        oncall_type(oncall, text);
        return;
    }
    session_shell(oncall->session)->rest[0] = 0;
    /* The command advances time, so it needs confirmation. */
    snprintf(oncall->held_word, sizeof oncall->held_word, "%s", text);
    call_log(oncall, ONCALL_TYPED, text);
    bet_hold(oncall, 0);
}

static void line_run(struct oncall *oncall, const struct heard_line *line)
{
    const char *note = line->text + strspn(line->text, "# ");
    snprintf(oncall->speaker, sizeof oncall->speaker, "%s", line->who);
    oncall->pasted = true;
    if (line->kind == ONCALL_LINE_COMMAND) {
        command_run(oncall, line->text);
    } else if (line->kind == ONCALL_LINE_BET) {
        call_printf(oncall, ONCALL_TOLD,
                    CALL_TR(oncall, "Ignored the prediction %s, because no change is pending.",
                            "대기 중인 변경이 없어 예측(%s)을 무시했습니다."),
                    line->text);
    } else if (line->kind == ONCALL_LINE_NOTE && oncall->asks > ONCALL_ASKS_BET) {
        oncall_type(oncall, note);
    } else if (line->kind == ONCALL_LINE_NOTE) {
        call_log(oncall, ONCALL_NOTE, note);
    }
    oncall->speaker[0] = 0;
    oncall->pasted = false;
}

void oncall_chat_run_queued(struct oncall *oncall)
{
    while (oncall->stage == ONCALL_WORKING || oncall->stage == ONCALL_PAUSED) {
        if (oncall->asks == ONCALL_ASKS_BET)
            bets_gather(oncall);
        /* Notes never wait. */
        bool waits = oncall->stage == ONCALL_PAUSED || oncall->asks == ONCALL_ASKS_BET;
        if (!oncall->heard_count || oncall->hand.busy ||
            (waits && oncall->heard[0].kind != ONCALL_LINE_NOTE))
            return;
        const struct heard_line line = dequeue_chat_line(oncall, 0);
        line_run(oncall, &line);
    }
}

uint32_t oncall_chat_queued_count(const struct oncall *oncall)
{
    return oncall->heard_count;
}

void oncall_chat_clear(struct oncall *oncall)
{
    oncall->heard_count = 0;
}
