/* What a typed line means, wherever it is typed. */
#include "lab/app/answer.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/actions.h"
#include "lab/app/guide.h"
#include "lab/app/twins.h"
#include "lab/app/twins_words.h"
#include "lab/language/commands.h"
#include "lab/session/shell.h"

enum meaning app_answer_word(struct model *model, const char *line)
{
    if (model->session && shell_leaves(session_shell(model->session), line))
        return MEANS_OTHER;
    if (lab_word_leaves(line))
        return MEANS_LEAVE;
    if (strcmp(line, "home") == 0 || strcmp(line, "처음 화면") == 0)
        return MEANS_HOME;
    if (strcmp(line, "?") == 0 || strcmp(line, "도움말") == 0)
        return MEANS_HELP;
    if (strcmp(line, "L") != 0)
        return MEANS_OTHER;
    model_set_language(model, model->language == LANGUAGE_KO ? LANGUAGE_EN : LANGUAGE_KO);
    model_tell(model, "%s", model_say(model, WORD_LANGUAGE_NOW));
    return MEANS_LANGUAGE;
}

/* As the key on the screen under the prompt. */
static bool press_digit(struct model *model, const char *line, struct app_answer *answer)
{
    const struct key key = {
        .code = KEY_CODE_TEXT, .letter = (unsigned char)line[0], .utf8 = {line[0]}};
    const struct screen *asking = model->asking;
    model->asking = FIELD_NONE;
    model->last_command[0] = 0;
    if (!actions_press(model, &key)) {
        model->asking = asking;
        model_tell(model, model_say(model, WORD_NO_KEY), line);
        return false;
    }
    if (model->last_command[0])
        memcpy(answer->command, model->last_command, sizeof answer->command);
    return model->last_command[0] || (!model->message[0] && !model->asking);
}

/* `&` alone says in what the twins differ, or how to make them. */
static bool say_twins(struct model *model)
{
    struct text to = TEXT(model->answer);
    if (!twins_exist(model)) {
        model_tell(model, "%s", model_say(model, WORD_PLAIN_FORK_HOW));
        return false;
    }
    text_clear(&to);
    twins_add(&to, model);
    snprintf(model->last_command, sizeof model->last_command, "&");
    model->overlay = OVERLAY_ANSWER;
    return true;
}

/* `& COMMAND`: A stays as it is, B does this. */
static bool fork_world(struct model *model, const char *command)
{
    char line[LINE_BYTES + 16];
    bool forked = session_forked(model->session);
    snprintf(line, sizeof line, forked ? "b: %s" : "variant b %s", command);
    model->twins.forking = !forked;
    bool done = twins_fork(model, line);
    if (done)
        guide_changed(model, line);
    model->wrong = 0; /* it counts in a line that was not typed */
    return done;
}

/* What the shell has to say stands around the answer. */
static void answer_frame(struct model *model, struct shell *shell)
{
    char words[sizeof model->answer];
    struct text text = TEXT(words);
    if (!shell->said[0] && !shell->login[0])
        return;
    text_clear(&text);
    text_add(&text, shell->said);
    text_add(&text, text.used && words[text.used - 1] != '\n' ? "\n" : "");
    text_add(&text, model->answer);
    shell_enter(shell, &text, model->language);
    memcpy(model->answer, words, text.used + 1);
    size_t first = strcspn(words, "\n");
    if (first + 1 < text.used)
        model->overlay = OVERLAY_ANSWER;
    else
        model_tell(model, "%.*s", (int)first, words);
}

/* A line of the language, or one of a shell. */
static bool command_do(struct model *model, const char *line)
{
    struct session *session = model->session;
    struct shell shell = *session_shell(session); /* the command may open another session */
    shell_read(&shell, session_variant(session, 0)->world, line, model->language);
    *session_shell(session) = shell;
    if (shell.end == SHELL_REFUSES) {
        model_tell(model, "%s", shell.said);
        return false;
    }
    if (shell.end == SHELL_RUNS) {
        session_pipe(session, true);
        bool done = twins_fork(model, shell.line);
        if (model->session)
            session_pipe(model->session, false);
        if (!done && strncmp(shell.line, line, strlen(shell.line)) != 0)
            model->wrong = 0; /* it counts in a line that was not typed */
        if (!done)
            return false;
        guide_changed(model, shell.line);
    }
    if (model->session == session)
        answer_frame(model, session_shell(session));
    return true;
}

static bool carry_out(struct model *model, const char *line, struct app_answer *answer)
{
    if (line[0] >= '0' && line[0] <= '9' && !line[1])
        return press_digit(model, line, answer);
    if (line[0] == '&') {
        const char *command = line + 1 + strspn(line + 1, " ");
        return *command ? fork_world(model, command) : say_twins(model);
    }
    return command_do(model, line);
}

void app_answer(struct model *model, const char *line, struct app_answer *answer)
{
    model->message[0] = model->answer[0] = 0;
    model->wrong = 0;
    snprintf(answer->command, sizeof answer->command, "%s", line);
    answer->meaning = app_answer_word(model, line);
    if (answer->meaning == MEANS_OTHER)
        answer->meaning = carry_out(model, line, answer) ? MEANS_DONE : MEANS_REFUSED;
}
