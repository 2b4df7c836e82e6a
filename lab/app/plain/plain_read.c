/* Reading a line, and the words that mean the same wherever one is typed. */
#include <stdio.h>
#include <string.h>

#include "lab/app/guide.h"
#include "lab/app/plain/plain_say.h"
#include "lab/session/shell.h"
#include "lab/tui/term/stdin_reader.h"

void plain_say(const struct model *model, const struct words *word)
{
    printf("%s\n", model_say(model, word));
}

/* --- what can be typed ------------------------------------------------------------------------ */

OWN_WORD(PLAIN_LIMIT, "how much can it take? With guesses: limit 4k, 60k",
         "한계 찾기. 예측과 함께: limit 4천, 6만");

static const struct {
    unsigned offers;
    const char *keys;
    const struct words *words;
} rows[] = {
    {PLAIN_AT_HOME, "1", WORD_PLAIN_NUMBER},
    {PLAIN_AT_HOME, "r", WORD_REVIEW_DUE},
    {PLAIN_AT_HOME, "s", WORD_SANDBOX},
    {PLAIN_AT_COMMANDS, "Enter, space", WORD_PLAY},
    {PLAIN_AT_COMMANDS, "1-8", WORD_DIGITS},
    {PLAIN_AT_COMMANDS, "9", WORD_BEGIN},
    {PLAIN_AT_COMMANDS, "run 5s", WORD_PLAIN_RUN},
    {PLAIN_AT_COMMANDS, "rewind -5s", WORD_BACK},
    {PLAIN_AT_COMMANDS, "help", WORD_PLAIN_COMMANDS},
    {PLAIN_AT_COMMANDS, "& COMMAND", WORD_PLAIN_FORK},
    {PLAIN_AT_COMMANDS, "&", WORD_PLAIN_TWINS},
    {PLAIN_AT_COMMANDS, "report spof", WORD_SINGLES},
    {PLAIN_AT_COMMANDS, "limit", WORD_PLAIN_LIMIT},
    {PLAIN_AT_GUESS | PLAIN_AT_VARY, "h, hint", WORD_HINT},
    {PLAIN_AT_VARY, "v", WORD_REVEAL},
    {PLAIN_AT_VARY, "0, undo", WORD_UNDO},
    {PLAIN_IN_LESSON, "b, brief", WORD_SITUATION},
    {PLAIN_IN_LESSON, "back", WORD_PREVIOUS_STEP},
    {PLAIN_IN_LESSON | PLAIN_AT_COMMANDS, "home", WORD_HOME},
    {~0u, "L", WORD_LANGUAGE},
    {~0u, "q, quit", WORD_QUIT},
};

void plain_help(const struct model *model, unsigned offers)
{
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (rows[i].offers & offers && !(offers & PLAIN_SERVING && rows[i].words == WORD_PLAY))
            printf("%-12s %s\n", rows[i].keys, model_say(model, rows[i].words));
}

static bool is(const char *line, const char *word, const char *korean)
{
    return strcmp(line, word) == 0 || strcmp(line, korean) == 0;
}

enum plain_way plain_read(struct model *model, char *line, size_t bytes, unsigned offers)
{
    bool commands = (offers & PLAIN_AT_COMMANDS) != 0;
    for (;;) {
        model->message[0] = 0;
        if (!stdin_prompt(commands ? session_host(model->session) : "", line, bytes))
            return PLAIN_OVER;
        enum meaning meaning = app_answer_word(model, line);
        if (meaning == MEANS_LEAVE || meaning == MEANS_HOME)
            return meaning == MEANS_LEAVE ? PLAIN_OVER : PLAIN_HOME;
        if (meaning == MEANS_LANGUAGE)
            printf("%s\n", model->message);
        else if (meaning == MEANS_HELP || (!commands && strcmp(line, "help") == 0))
            plain_help(model, offers);
        else if ((offers & PLAIN_IN_LESSON) && is(line, "back", "뒤로"))
            return PLAIN_BACK;
        else if (!model->guide || !model->guide->answers(model, line, !(offers & PLAIN_TEXT)))
            break;
    }
    if (commands && (is(line, "space", "스페이스") || is(line, "Space", "")))
        line[0] = 0; /* lessons say Space where Enter goes on here */
    return PLAIN_LINE;
}
