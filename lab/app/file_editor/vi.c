/* Implements the commands of vi's normal mode and of its `:` prompt. */
#include "lab/app/file_editor/editor.h"

#include <stdlib.h>
#include <string.h>

#include "sim/engine/ascii.h"

#define VI_COUNT_MAX 999u

static void vi_go_to_line(struct edit_buffer *buffer, unsigned long line)
{
    buffer->now.cursor = 0;
    edit_buffer_move_lines(buffer,
                           (int)(line < TEXT_FILE_BYTES_MAX ? line : TEXT_FILE_BYTES_MAX) - 1);
}

static enum vi_class { VI_BLANK, VI_WORD, VI_PUNCTUATION } vi_classify(char byte)
{
    if (strchr(" \t\n", byte))
        return VI_BLANK;
    if (byte & 0x80 || ascii_is_letter(byte) || strchr("0123456789_", byte))
        return VI_WORD;
    return VI_PUNCTUATION;
}

static size_t vi_find_word_end(const char *text, size_t offset)
{
    const enum vi_class first = vi_classify(text[offset]);
    while (text[offset] && vi_classify(text[offset]) == first)
        offset++;
    return offset;
}

static size_t vi_find_previous_word(const char *text, size_t offset)
{
    while (offset && vi_classify(text[--offset]) == VI_BLANK)
        continue;
    while (offset && vi_classify(text[offset - 1]) == vi_classify(text[offset]))
        offset--;
    return offset;
}

/* Returns false if the letter is not a movement. */
static bool vi_move(struct edit_buffer *buffer, uint32_t letter)
{
    struct edit_version *now = &buffer->now;
    const size_t start = edit_version_line_start(now, now->cursor);
    const size_t end = edit_version_line_end(now, start);
    switch (letter) {
    case 'h':
        if (now->cursor > start)
            now->cursor = edit_version_previous(now, now->cursor);
        return true;
    case 'l':
    case ' ':
        if (now->cursor < end)
            now->cursor = edit_version_next(now, now->cursor);
        return true;
    case 'j':
    case 'k':
        edit_buffer_move_lines(buffer, letter == 'j' ? 1 : -1);
        return true;
    case '0':
        now->cursor = start;
        return true;
    case '^':
        now->cursor = start + strspn(now->text + start, " \t");
        return true;
    case '$':
        now->cursor = end;
        return true;
    case 'w':
        now->cursor = vi_find_word_end(now->text, now->cursor);
        now->cursor += strspn(now->text + now->cursor, " \t\n");
        return true;
    case 'b':
        now->cursor = vi_find_previous_word(now->text, now->cursor);
        return true;
    default:
        return false;
    }
}

static bool vi_start_inserting(struct file_editor *editor, uint32_t letter)
{
    static const char movements[][2] = {{'i', 0},   {'a', 'l'}, {'I', '^'},
                                        {'A', '$'}, {'o', '$'}, {'O', '^'}};
    for (size_t i = 0; i < sizeof movements / sizeof *movements; i++) {
        if (letter != (uint32_t)movements[i][0])
            continue;
        vi_move(&editor->buffer, (uint32_t)movements[i][1]);
        const size_t cursor = editor->buffer.now.cursor;
        if (letter == 'o' || letter == 'O')
            edit_buffer_break_line(&editor->buffer);
        if (letter == 'O')
            editor->buffer.now.cursor = cursor;
        editor->mode = FILE_EDITOR_INSERT;
        return true;
    }
    return false;
}

static void vi_put_lines(struct file_editor *editor)
{
    char lines[sizeof editor->clipboard];
    if (!editor->clipboard[0])
        return;
    text_printf(&TEXT(lines), "\n%.*s", (int)strlen(editor->clipboard) - 1, editor->clipboard);
    vi_move(&editor->buffer, '$');
    edit_buffer_insert(&editor->buffer, lines);
    vi_move(&editor->buffer, '^');
}

static void vi_copy_lines(struct file_editor *editor, int count, bool deletes)
{
    const struct edit_version *now = &editor->buffer.now;
    struct text clipboard = TEXT_CLEARED(editor->clipboard);
    size_t start = edit_version_line_start(now, now->cursor);
    for (bool is_last = false; !is_last && count > 0; count--) {
        const size_t end = edit_version_line_end(now, start);
        is_last = !now->text[end];
        if (deletes) {
            edit_buffer_cut_line(&editor->buffer, &clipboard);
        } else {
            text_printf(&clipboard, "%.*s\n", (int)(end - start), now->text + start);
            start = end + 1;
        }
    }
}

/* Handles `d` and `c` with a movement, which stays within the line. */
static void vi_delete(struct file_editor *editor, uint32_t movement, int count, bool inserts)
{
    struct edit_version *now = &editor->buffer.now;
    const size_t start = now->cursor, line_end = edit_version_line_end(now, start);
    for (; count > 0; count--) {
        if (inserts && movement == 'w' && count == 1)
            now->cursor = vi_find_word_end(now->text, now->cursor);
        else
            vi_move(&editor->buffer, movement);
    }

    const size_t end = now->cursor < line_end ? now->cursor : line_end;
    now->cursor = start;
    edit_buffer_replace(&editor->buffer, start, end, "");
    if (inserts)
        editor->mode = FILE_EDITOR_INSERT;
}

static bool vi_run_pair(struct model *model, uint32_t first, uint32_t second, int count)
{
    struct file_editor *editor = file_editor_of(model);
    if ((first == 'd' || first == 'c') && (second == 'w' || second == '$'))
        vi_delete(editor, second, count, first == 'c');
    else if (first != second || first == 'c')
        return false;
    else if (first == 'g')
        vi_go_to_line(&editor->buffer, (unsigned long)count);
    else if (first == 'Z')
        file_editor_submit(model, "wq");
    else
        vi_copy_lines(editor, count, first == 'd');
    return true;
}

static bool vi_run_letter(struct model *model, uint32_t letter, int count)
{
    struct file_editor *editor = file_editor_of(model);
    if (letter == 'x')
        vi_delete(editor, 'l', count, false);
    else if (letter == 'D' || letter == 'C')
        vi_delete(editor, '$', 1, letter == 'C');
    else if (letter == 'G')
        vi_go_to_line(&editor->buffer, editor->count ? editor->count : TEXT_FILE_BYTES_MAX);
    else if (letter == 'u')
        edit_buffer_undo(&editor->buffer);
    else if (letter == 'p')
        vi_put_lines(editor);
    else if (letter == 'n')
        file_editor_find_next(model);
    else if (letter == '/')
        file_editor_open_prompt(editor, FILE_EDITOR_SEARCH);
    else if (letter == ':')
        file_editor_open_prompt(editor, FILE_EDITOR_COMMAND);
    else if (!vi_move(&editor->buffer, letter))
        return vi_start_inserting(editor, letter);
    else
        while (--count > 0)
            vi_move(&editor->buffer, letter);
    return true;
}

void file_editor_press_vi_key(struct model *model, uint32_t letter)
{
    struct file_editor *editor = file_editor_of(model);
    const uint32_t first = editor->operator_letter;
    if ((letter >= '1' && letter <= '9') || (letter == '0' && editor->count)) {
        editor->count = (uint32_t)ui_min((int)(editor->count * 10 + letter - '0'), VI_COUNT_MAX);
        return;
    }
    if (!first && letter < 0x80 && strchr("cdgyZ", (int)letter)) {
        editor->operator_letter = letter;
        return;
    }

    const int count = ui_max(1, (int)editor->count);
    editor->buffer.extends_change = false;
    const bool is_known =
        first ? vi_run_pair(model, first, letter, count) : vi_run_letter(model, letter, count);
    editor->operator_letter = editor->count = 0;
    if (!is_known)
        model_tell(model, "%s",
                   tr(model->language, "This vi does not have that command. Press i to type text.",
                      "지원하지 않는 vi 명령입니다. 글자를 입력하려면 i를 누르세요."));
}

void file_editor_run_vi_command(struct model *model, const char *command)
{
    char *end;
    const unsigned long line = strtoul(command, &end, 10);
    if (!*command || strcmp(command, "set nu") == 0 || strcmp(command, "set number") == 0)
        return;

    /* The Hangul letters are what `w` and `q` type while Korean input is on. */
    if (!*end)
        vi_go_to_line(&file_editor_of(model)->buffer, line);
    else if (word_listed(command, "w w! ㅈ"))
        file_editor_submit(model, "w");
    else if (word_listed(command, "wq wq! x ㅈㅂ"))
        file_editor_submit(model, "wq");
    else if (word_listed(command, "q ㅂ") && file_editor_is_modified(model))
        model_tell(model, "%s",
                   tr(model->language,
                      "The changes are not saved. :wq saves them, and :q! discards them.",
                      "저장하지 않았습니다. :wq는 저장하고, :q!는 변경 내용을 버립니다."));
    else if (word_listed(command, "q q! qa! ㅂ ㅂ!"))
        file_editor_submit(model, "q!");
    else
        model_tell(model, "%s",
                   tr(model->language, "This vi has only :w, :q, :wq, :q! and :LINE.",
                      "여기서는 :w, :q, :wq, :q!, :줄번호만 쓸 수 있습니다."));
}
