/*
 * Classifies the lines pasted from the group's chat as commands, predictions, notes or small talk,
 * and runs them in order.
 */
#include "lab/modes/on_call/rules/drill/state.h"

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
    int choice = chat_parse_choice(text, ONCALL_GRAPHS);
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
        if (bytes && component_find(oncall_world(oncall), name))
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

/* "wait" and "wait 2m" are on-call commands, but "wait what" and "resolve it" are not. */
static bool is_oncall_command(const struct drill *drill, const char *text)
{
    const char *last = strrchr(text, ' ');
    if (!drill_find_builtin(drill, text))
        return false;
    return !last || (last == strchr(text, ' ') &&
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
    char token[LINE_MAX_BYTES];
    struct command command;
    struct error error;
    enum command_kind kind;
    if (is_oncall_command(oncall->drill, text))
        return true;
    if (is_conversation(text))
        return false;
    if (is_for_shell(oncall, text))
        return true;
    size_t verb = strcspn(text, " ");
    const char *object = text + verb + strspn(text + verb, " ");
    snprintf(token, sizeof token, "%.*s", (int)verb, text);
    if (!language_split(&command, token, 0, &error) ||
        !rules_classify(oncall, &command, &kind, &error))
        return false;
    snprintf(token, sizeof token, "%.*s", (int)strcspn(object, " "), object);
    return mentions_component(oncall, token) || strpbrk(token, "0123456789-=(") ||
           (first_word_is_in(text, "add cluster") && mentions_component(oncall, object));
}

enum oncall_line drill_chat_classify(const struct drill *drill, const char *author,
                                     const char *text)
{
    if (text[0] == '#')
        return text[1 + strspn(text + 1, " ")] ? ONCALL_LINE_NOTE : ONCALL_LINE_SMALL_TALK;
    if (parse_graph_number(text) >= 0)
        return ONCALL_LINE_PREDICTION;
    if (!author[0] || is_command(drill->console, text))
        return ONCALL_LINE_COMMAND;
    return chat_is_small_talk(text) ? ONCALL_LINE_SMALL_TALK : ONCALL_LINE_NOTE;
}

/* --- Running the queued lines ----------------------------------------------------------------- */

bool drill_chat_enqueue(struct drill *drill, const char *author, const char *text)
{
    struct oncall *oncall = drill->console;
    if (drill_is_resuming(drill) || oncall->chat_queue_count == MAX_QUEUED_CHAT_LINES)
        return false;
    if (!oncall->chat_queue)
        oncall->chat_queue = xcalloc(MAX_QUEUED_CHAT_LINES, sizeof *oncall->chat_queue);
    struct queued_line *line = &oncall->chat_queue[oncall->chat_queue_count++];
    snprintf(line->author, sizeof line->author, "%s", author);
    snprintf(line->text, sizeof line->text, "%s", text);
    line->kind = drill_chat_classify(drill, line->author, line->text);

    char record[sizeof line->author + sizeof line->text];
    text_printf(&TEXT(record), "%s\n%s", line->author, line->text);
    drill_journal_append(drill, DRILL_INPUT_CHAT_LINE, record);
    oncall_group_join(&oncall->group, line->author);
    return true;
}

static struct queued_line dequeue_chat_line(struct oncall *oncall, uint32_t i)
{
    const struct queued_line line = oncall->chat_queue[i];
    memmove(&oncall->chat_queue[i], &oncall->chat_queue[i + 1],
            (--oncall->chat_queue_count - i) * sizeof line);
    return line;
}

/* Assigns the next run of predictions to the pending change, even if other queued lines come
 * first. Predictions that follow a further command are kept for a later change. */
static void collect_predictions(struct oncall *oncall)
{
    bool found = false, after_command = false;
    for (uint32_t i = 0; i < oncall->chat_queue_count;) {
        struct queued_line *next = &oncall->chat_queue[i];
        after_command = after_command || (found && next->kind == ONCALL_LINE_COMMAND);
        if (after_command)
            next->excluded_entry = oncall->held_entry + 1;
        if (next->kind != ONCALL_LINE_PREDICTION ||
            next->excluded_entry == oncall->held_entry + 1) {
            i++;
            continue;
        }
        const struct queued_line line = dequeue_chat_line(oncall, i);
        prediction_record(oncall, line.author, (uint32_t)parse_graph_number(line.text));
        found = true;
    }
}

static void run_chat_line(struct drill *drill, const struct queued_line *line)
{
    struct oncall *oncall = drill->console;
    struct shell *shell = drill_shell(drill);
    const char *note = line->text + strspn(line->text, "# ");
    if (shell->reader.is_incomplete && strcmp(line->author, oncall->speaker) == 0) {
        drill_start_line(drill, line->author, line->text);
    } else if (line->kind == ONCALL_LINE_COMMAND) {
        shell_discard_input(shell); /* Nobody completes another person's command. */
        oncall->prompt_state = ONCALL_PROMPT_COMMAND;
        if (line->text[strspn(line->text, " ")])
            drill_start_line(drill, line->author, line->text);
    } else if (line->kind == ONCALL_LINE_PREDICTION) {
        transcript_printf(oncall, ONCALL_STATUS,
                          ONCALL_TR(oncall,
                                    "Ignored the prediction %s, because no change is pending.",
                                    "대기 중인 변경이 없어 예측(%s)을 무시했습니다."),
                          line->text);
    } else if (line->kind == ONCALL_LINE_NOTE && oncall->prompt_state > ONCALL_PROMPT_PREDICTION) {
        notes_answer_question(oncall, line->author, note);
    } else if (line->kind == ONCALL_LINE_NOTE) {
        notes_add(oncall, line->author, note);
    }
}

/* The rest of a pasted script depends on a refused command, but other people's messages do not. */
static void discard_paste_after_refusal(struct drill *drill)
{
    struct oncall *oncall = drill->console;
    if (!drill_was_refused(drill) || !oncall->pasted || oncall->speaker[0])
        return;

    if (oncall->chat_queue_count)
        transcript_add(oncall, ONCALL_STATUS,
                       DRILL_TR(drill, "The remaining lines were discarded.",
                                "나머지 줄은 실행하지 않았습니다."));
    oncall->chat_queue_count = 0;
    if (!drill_busy(drill) && oncall->prompt_state != ONCALL_PROMPT_PREDICTION)
        oncall->pasted = false; /* A later paste has nothing to do with that command. */
}

void drill_chat_continue(struct drill *drill)
{
    struct oncall *oncall = drill->console;
    while (oncall->stage == ONCALL_WORKING) {
        discard_paste_after_refusal(drill);
        const bool is_held = oncall->prompt_state == ONCALL_PROMPT_PREDICTION;
        if (is_held)
            collect_predictions(oncall);

        /* Notes never wait for a change. */
        if (!oncall->chat_queue_count || drill_busy(drill) ||
            (is_held && oncall->chat_queue[0].kind != ONCALL_LINE_NOTE))
            return;
        const struct queued_line line = dequeue_chat_line(oncall, 0);
        run_chat_line(drill, &line);
    }
}

void drill_chat_run(struct drill *drill)
{
    const uint32_t count = drill->console->chat_queue_count;
    if (!count || drill_is_resuming(drill))
        return;

    drill_chat_continue(drill);
    if (drill->console->chat_queue_count != count)
        drill_journal_append(drill, DRILL_INPUT_CHAT_RUN, "");
}

void drill_chat_clear(struct drill *drill)
{
    if (!drill->console->chat_queue_count || drill_is_resuming(drill))
        return;

    drill_journal_append(drill, DRILL_INPUT_CHAT_CLEAR, "");
    drill->console->chat_queue_count = 0;
}
