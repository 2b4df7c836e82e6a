/* Splits a shell script into simple commands. See shell_syntax.h. */
#include "lab/tools/import/project/compose/shell_syntax.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/shell_words.h"
#include "sim/engine/ascii.h"

static bool cursor_accept(struct shell_cursor *cursor, const char *text)
{
    if (strncmp(cursor->at, text, strlen(text)) != 0)
        return false;
    cursor->at += strlen(text);
    return true;
}

static void cursor_skip_blanks(struct shell_cursor *cursor)
{
    cursor->at = shell_skip_blanks(cursor->at, SHELL_SOURCE_SCRIPT);
    if (*cursor->at == '#')
        cursor->at += strcspn(cursor->at, "\n");
}

static char *cursor_read_word(struct shell_cursor *cursor)
{
    cursor_skip_blanks(cursor);
    return shell_word_read(&cursor->at, SHELL_SOURCE_SCRIPT);
}

static char *substitutions_mask(char *text)
{
    char *to = text;
    for (const char *at = text; *at;) {
        const size_t bytes = shell_substitution_bytes(at);
        if (bytes == 0) {
            *to++ = *at++;
            continue;
        }
        *to++ = '$';
        *to++ = '_';
        at += bytes;
    }
    *to = 0;
    return text;
}

static char *cursor_read_here_document(struct shell_cursor *cursor)
{
    const char *indentation = cursor_accept(cursor, "-") ? "\t" : "";
    char *delimiter = cursor_read_word(cursor);
    const char *body = cursor->next_line;
    if (!body)
        body = cursor->at + strcspn(cursor->at, "\n");
    const char *end = body;
    cursor->next_line = body + strlen(body);
    while (*end) {
        const char *line = end + 1 + strspn(end + 1, indentation);
        const size_t bytes = strcspn(line, "\n");
        if (bytes == strlen(delimiter) && strncmp(line, delimiter, bytes) == 0) {
            cursor->next_line = line + bytes;
            end++;
            break;
        }
        end = line + bytes;
    }
    free(delimiter);
    return substitutions_mask(xstrndup(body, (size_t)(end - body)));
}

static void redirection_set(char **slot, char *text)
{
    free(*slot);
    *slot = text;
}

static bool cursor_read_redirection(struct shell_cursor *cursor, struct simple_command *command)
{
    bool is_stdout = true;
    if ((ascii_is_digit(*cursor->at) || *cursor->at == '&') && cursor->at[1] == '>')
        is_stdout = strchr("1&", *cursor->at++) != NULL;
    if (cursor_accept(cursor, "<<<")) {
        redirection_set(&command->here_text, cursor_read_word(cursor));
    } else if (cursor_accept(cursor, "<<")) {
        redirection_set(&command->here_text, cursor_read_here_document(cursor));
    } else if (cursor_accept(cursor, "<")) {
        redirection_set(&command->input_path, cursor_read_word(cursor));
    } else if (cursor_accept(cursor, ">")) {
        const bool appends = cursor_accept(cursor, ">");
        cursor_accept(cursor, "&");
        char *path = cursor_read_word(cursor);
        if (is_stdout) {
            command->appends = appends;
            redirection_set(&command->output_path, path);
        } else {
            free(path);
        }
    } else {
        return false;
    }
    return true;
}

static bool cursor_read_operator(struct shell_cursor *cursor, struct simple_command *command)
{
    static const struct {
        const char *text;
        enum shell_operator type;
    } operators[] = {{"&&", SHELL_OPERATOR_SEQUENCE},  {"||", SHELL_OPERATOR_OR},
                     {"&", SHELL_OPERATOR_BACKGROUND}, {"|", SHELL_OPERATOR_PIPE},
                     {";", SHELL_OPERATOR_SEQUENCE},   {"\n", SHELL_OPERATOR_SEQUENCE}};
    if (*cursor->at == '\n' && cursor->next_line) {
        if (cursor->next_line > cursor->at)
            cursor->at = cursor->next_line;
        cursor->next_line = NULL;
    }
    for (size_t i = 0; i < sizeof operators / sizeof *operators; i++)
        if (cursor_accept(cursor, operators[i].text)) {
            command->next = operators[i].type;
            return true;
        }
    return *cursor->at == 0;
}

bool simple_command_next(struct shell_cursor *cursor, struct simple_command *command)
{
    for (uint32_t i = 0; i < command->count; i++)
        free(command->words[i]);
    free(command->output_path);
    free(command->input_path);
    free(command->here_text);
    *command = (struct simple_command){0};
    if (!*cursor->at)
        return false;
    while (command->count < SIMPLE_COMMAND_WORDS_MAX) {
        cursor_skip_blanks(cursor);
        if (cursor_read_redirection(cursor, command))
            continue;
        if (cursor_read_operator(cursor, command))
            break;
        const char first = *cursor->at;
        if (command->count > 0 && strchr("()", first))
            break;
        const bool is_bracket = command->count == 0 && strchr("(){}", first);
        command->words[command->count++] =
            is_bracket ? xstrndup(cursor->at++, 1) : cursor_read_word(cursor);
        if (is_bracket && strchr("({", first))
            break;
    }
    return true;
}
