/* Joins continued lines, loops and here-documents into one command. See reader.h. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/commands.h"
#include "sim/engine/ascii.h"

static const struct words reader_too_long = {
    {"The command is too long, so none of it ran", "명령이 너무 길어 실행하지 않았습니다"}};
static const struct words reader_long_document = {
    {"A here-document may have at most 8,000 bytes", "히어 도큐먼트는 최대 8,000바이트입니다"}};
static const struct words reader_bad_document = {
    {"Write one here-document per line, as in: cat > FILE <<'EOF'",
     "히어 도큐먼트는 한 줄에 하나만, 다음 형식으로 쓰세요: cat > FILE <<'EOF'"}};
static const struct words reader_expanding_document = {
    {"Bash would expand the variables and commands in this text. To keep them, write <<'EOF'",
     "bash는 이 내용의 변수와 명령을 치환합니다. 그대로 쓰려면 <<'EOF'처럼 따옴표를 붙이세요"}};
static const struct words reader_waiting_loop = {
    {"A `while` or `until` loop is not simulated, so none of this command ran. Use: sleep 5; "
     "COMMAND",
     "`while`과 `until`은 지원하지 않아 명령 전체를 실행하지 않았습니다. 대신 사용할 명령: sleep "
     "5; COMMAND"}};
static const struct words reader_compound = {
    {"Conditionals, functions and groups are not simulated, so none of this command ran. Use: "
     "COMMAND && COMMAND",
     "조건문, 함수, 명령 그룹은 지원하지 않아 명령 전체를 실행하지 않았습니다. 대신 사용할 명령: "
     "COMMAND && COMMAND"}};
static const struct words reader_missing_command = {
    {"A command is missing before &&, || or |, so nothing ran",
     "&&, ||, | 앞에 명령이 없어 아무것도 실행하지 않았습니다"}};
static const struct words reader_utf16 = {
    {"The input is encoded as UTF-16. Save it as UTF-8",
     "입력이 UTF-16으로 인코딩되어 있습니다. UTF-8로 저장하세요"}};

/* The rest of a refused command is still read, because it must not run as commands of its own. */
static void reader_refuse(struct shell_reader *reader, const struct words *reason)
{
    if (!reader->refusal)
        reader->refusal = reason;
}

/* --- Copied text ------------------------------------------------------------------------------ */

/* Omits a final CR, byte order marks, zero-width spaces and word joiners. */
static void reader_append_visible(struct text *text, const char *line)
{
    while (*line && strcmp(line, "\r") != 0) {
        if (strncmp(line, "\xEF\xBB\xBF", 3) == 0 || strncmp(line, "\xE2\x80\x8B", 3) == 0 ||
            strncmp(line, "\xE2\x81\xA0", 3) == 0)
            line += 3;
        else
            text_add_char(text, *line++);
    }
}

/* Skips a prompt such as `$ `, `root@redis-1:~# ` or `[root@redis-1 ~]# `. A command that was
 * copied with redis-cli's prompt is sent to that address. */
static const char *reader_skip_prompt(const struct shell *shell, const char *line,
                                      struct text *command)
{
    size_t bytes = strcspn(line, " '\"");
    if (*line == '[' && memchr(line, '@', bytes) && line[bytes])
        bytes += 1 + strcspn(line + bytes + 1, " ");
    if (!bytes || line[bytes] != ' ' || *line == '#')
        return line;

    const char *rest = line + bytes + strspn(line + bytes, " ");
    const char last = line[bytes - 1];
    if (last == '$' || (last == '%' && bytes == 1) || (last == '#' && memchr(line, '@', bytes)))
        return rest;

    const char *colon = memchr(line, ':', bytes);
    if (last != '>' || !colon)
        return line;
    const int digits = (int)strspn(colon + 1, "0123456789");
    if (!digits || colon[1 + digits] != '>')
        return line;
    if (!shell_in_redis_cli(shell))
        text_printf(command, "redis-cli -h %.*s -p %.*s ", (int)(colon - line), line, digits,
                    colon + 1);
    return rest;
}

/* --- Here-documents --------------------------------------------------------------------------- */

/* Reads the delimiter after `<<`, and returns the position after it. The command receives the
 * word `<<EOF`, with one more `<` for each earlier document. */
static const char *reader_open_document(struct shell_reader *reader, struct text *command,
                                        const char *at)
{
    if (reader->delimiter[0])
        reader_refuse(reader, &reader_bad_document);
    reader->strips_tabs = *at == '-';
    at += reader->strips_tabs;
    at += strspn(at, " ");

    struct text delimiter = TEXT_CLEARED(reader->delimiter);
    reader->is_literal = false;
    for (size_t bytes; *at && !strchr(" \t;&|<>", *at); at += bytes) {
        if (shell_quote_at(at, &bytes) || *at == '\\')
            reader->is_literal = true;
        else
            text_add_char(&delimiter, *at);
    }
    if (!delimiter.used || delimiter.cut) {
        reader_refuse(reader, &reader_bad_document);
        text_clear(&delimiter);
    }

    text_add_char(command, ' ');
    text_add_repeated(command, '<', 2 + reader->document_count);
    text_add(command, "EOF");
    return at;
}

/* Bash expands a document whose delimiter is not quoted. */
static void reader_append_unquoted(struct shell_reader *reader, struct text *body, const char *at)
{
    for (; *at; at++) {
        if (*at == '\\' && !at[1])
            return;
        if (*at == '\\' && strchr("\\$`", at[1]))
            at++;
        else if (*at == '`' || (*at == '$' && at[1] &&
                                (ascii_is_letter(at[1]) || strchr("({_?$0123456789", at[1]))))
            reader_refuse(reader, &reader_expanding_document);
        text_add_char(body, *at);
    }
    text_add_char(body, '\n');
}

static void reader_add_document_line(struct shell_reader *reader, const char *line)
{
    char *start = reader->documents + reader->document_start;
    struct text body = {start, HERE_DOCUMENT_BYTES - reader->document_start, strlen(start), false};
    if (reader->strips_tabs) /* The input field turns a pasted tab into a space. */
        line += strspn(line, "\t ");

    if (strcmp(line, reader->delimiter) == 0) {
        reader->is_in_document = false;
        reader->delimiter[0] = 0;
        reader->document_count++;
        reader->document_start += (uint32_t)body.used + (body.used + 1 < body.bytes);
    } else if (reader->is_literal) {
        text_printf(&body, "%s\n", line);
    } else {
        reader_append_unquoted(reader, &body, line);
    }
    if (body.cut)
        reader_refuse(reader, &reader_long_document);
}

const char *shell_find_here_document(const struct shell *shell, const char *word)
{
    const struct shell_reader *reader = &shell->reader;
    size_t index = strspn(word, "<") - 2, offset = 0;
    if (index >= reader->document_count)
        return NULL;

    for (; index > 0 && offset < HERE_DOCUMENT_BYTES; index--)
        offset += strlen(reader->documents + offset) + 1;
    return offset < HERE_DOCUMENT_BYTES ? reader->documents + offset : NULL;
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Reads the first word of a command, and returns its length if it is a keyword. */
static size_t reader_scan_keyword(struct shell_reader *reader, const char *at)
{
    char word[16];
    const size_t bytes = strcspn(at, " \t;&|)");
    text_add_bytes(&TEXT_CLEARED(word), at, bytes);
    reader->needs_command = false;
    reader->has_program = !word_listed(word, "do then else elif while until if {");

    if (word_listed(word, "while until"))
        reader_refuse(reader, &reader_waiting_loop);
    if (word_listed(word, "if case function {") || *at == '(')
        reader_refuse(reader, &reader_compound);
    if (word_listed(word, "for while until if case {") || strcmp(at, "(") == 0)
        reader->depth++;
    else if (reader->depth && (word_listed(word, "done fi esac }") || *at == ')'))
        reader->depth--;

    const char *after_name = at + strcspn(at, " (");
    after_name += strspn(after_name, " ");
    if (strncmp(after_name, "()", 2) == 0) {
        reader_refuse(reader, &reader_compound);
        reader->has_program = false;
        return (size_t)(after_name + 2 - at);
    }
    return reader->has_program ? 0 : bytes;
}

/* Reads a keyword, an operator or one character outside quotes, and returns its length. */
static size_t reader_scan_token(struct shell_reader *reader, const char *at)
{
    size_t bytes = shell_blank_bytes(at);
    if (bytes)
        return bytes;
    if (*at == ';') {
        reader->has_program = false;
        return 1;
    }
    if (*at == '|' || strncmp(at, "&&", 2) == 0) {
        if (!reader->has_program)
            reader_refuse(reader, &reader_missing_command);
        reader->has_program = false;
        reader->needs_command = true;
        return at[1] == *at ? 2 : 1;
    }

    if (!reader->has_program)
        bytes = reader_scan_keyword(reader, at);
    if (bytes)
        return bytes;
    reader->quote = shell_quote_at(at, &bytes);
    return *at == '\\' ? 2 : bytes;
}

/* Returns false if a backslash continues the line. */
static bool reader_scan_line(struct shell_reader *reader, struct text *command, const char *line)
{
    for (const char *at = line; *at;) {
        size_t bytes = 1;
        if (*at == '\\' && !at[1] && reader->quote != '\'')
            return false;
        if (reader->quote) {
            if (shell_quote_at(at, &bytes) == reader->quote)
                reader->quote = 0;
            else if (*at == '\\' && reader->quote == '"')
                bytes = 2;
        } else if (*at == '#' && (at == line || strchr(" \t;&|", at[-1]))) {
            break;
        } else if (strncmp(at, "<<", 2) == 0) {
            at = reader_open_document(reader, command, at + 2);
            continue;
        } else {
            bytes = reader_scan_token(reader, at);
        }
        text_add_bytes(command, at, bytes);
        at += bytes;
    }
    return true;
}

/* Replaces the line break with what it means. Returns true if it ends the command. */
static bool reader_end_line(struct shell_reader *reader, struct text *command)
{
    if (reader->quote) {
        text_add_char(command, '\n');
        return false;
    }
    reader->is_in_document = reader->delimiter[0] != 0;
    if (reader->is_in_document)
        return false;
    if (!reader->depth && !reader->needs_command)
        return true;

    text_add(command, reader->has_program ? "; " : " ");
    reader->has_program = false;
    return false;
}

/* A lab command may contain SQL, a route or an apostrophe, so only its last word continues it. */
static bool reader_add_lab_line(const struct shell *shell, struct text *command, const char *line)
{
    const char *last = strrchr(line, ' ');
    if (last && strcmp(last, " \\") == 0) {
        text_add_bytes(command, line, strlen(line) - 1);
        return false;
    }
    if (shell->reader.is_incomplete && (!*line || *line == '#'))
        return false;

    text_add(command, line);
    if (!last || !word_listed(last + 1, "&& || |") || shell_in_client(shell))
        return true;
    text_add_char(command, ' ');
    return false;
}

static bool reader_is_lab_line(const struct shell *shell, const char *line)
{
    char name[NAME_BYTES];
    text_add_bytes(&TEXT_CLEARED(name), line, strcspn(line, " "));
    if (shell_in_client(shell))
        return true;
    if (shell->rejects_lab_commands)
        return false;
    if (!*name || *name == '#' || lab_command_find(name) || verb_find(name) || strchr(name, ':'))
        return true;
    return !shell->host[0] && !shell_has_program(name) && !word_listed(name, "for echo printf");
}

static bool reader_add_line(struct shell *shell, struct text *command, const char *line)
{
    struct shell_reader *reader = &shell->reader;
    if (reader->is_in_document) {
        reader_add_document_line(reader, line);
        return reader_end_line(reader, command);
    }

    if (!reader->quote && (!command->used || command->at[command->used - 1] == ' '))
        line += strspn(line, " \t");
    if (!reader->is_incomplete) {
        line = reader_skip_prompt(shell, line, command);
        reader->is_lab_command = reader_is_lab_line(shell, line);
    }
    if (reader->is_lab_command)
        return reader_add_lab_line(shell, command, line);
    return reader_scan_line(reader, command, line) && reader_end_line(reader, command);
}

bool shell_read_line(struct shell *shell, const char *line)
{
    struct shell_reader *reader = &shell->reader;
    if (!reader->is_incomplete)
        memset(reader, 0, sizeof *reader);
    if (strncmp(line, "\xFF\xFE", 2) == 0 || strncmp(line, "\xFE\xFF", 2) == 0)
        reader_refuse(reader, &reader_utf16);

    char buffer[COMMAND_BYTES];
    struct text visible = TEXT_CLEARED(buffer);
    struct text command = {reader->command, COMMAND_BYTES, strlen(reader->command), false};
    reader_append_visible(&visible, line);
    reader->is_incomplete = !reader_add_line(shell, &command, buffer);
    if (visible.cut || command.cut)
        reader_refuse(reader, &reader_too_long);
    return !reader->is_incomplete;
}
