/* Opens, saves and closes the editor together with the console's shell. */
#include "lab/app/file_editor/editor.h"

#include <string.h>

#include "lab/base/words/utf8.h"
#include "lab/session/language/shell/editor.h"
#include "lab/session/shell.h"

struct file_editor *file_editor_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct file_editor)};
    return model_state(model, &type);
}

bool file_editor_is_open(const struct model *model)
{
    return model->asking == &file_editor_field;
}

bool file_editor_is_modified(const struct model *model)
{
    const struct file_editor *editor = file_editor_of(model);
    return strcmp(editor->buffer.now.text, editor->saved.text) != 0;
}

void file_editor_reset_mode(struct file_editor *editor)
{
    editor->mode = editor->is_vi ? FILE_EDITOR_NORMAL : FILE_EDITOR_INSERT;
    editor->operator_letter = editor->count = 0;
    editor->buffer.extends_change = false;
}

void file_editor_hide(struct model *model)
{
    if (file_editor_is_open(model))
        model->asking = file_editor_of(model)->console_field;
}

void file_editor_sync(struct model *model, const struct file_editor_console *console)
{
    struct session *session = console->get_session(model);
    if (!session || !shell_is_editing(session_shell(session))) {
        file_editor_hide(model);
        return;
    }

    struct file_editor *editor = file_editor_of(model);
    struct shell_editor *file = &session_shell(session)->editor;
    if (!file->is_on_screen) {
        file_editor_hide(model);
        memset(editor, 0, sizeof *editor);
        file->is_on_screen = true;
        editor->console = console;
        /* A phone has no Esc key, so it gets no modes. */
        editor->is_vi = file->is_vi && model->columns >= CANVAS_PHONE_COLUMNS;
        text_add(&TEXT(editor->path), file->path);
        text_add(&TEXT(editor->host), file->host);
        edit_version_load(&editor->buffer.now, file->text);
        editor->saved = editor->buffer.now;
        edit_buffer_move_lines(&editor->buffer, (int)file->first_line - 1);
        file_editor_reset_mode(editor);
    }
    if (!file->is_modified)
        edit_version_load(&editor->saved, file->text);

    if (!file_editor_is_open(model))
        editor->console_field = model->asking;
    model->asking = &file_editor_field;
}

void file_editor_submit(struct model *model, const char *command)
{
    struct file_editor *editor = file_editor_of(model);
    struct shell *shell = session_shell(editor->console->get_session(model));
    const char *text = editor->buffer.now.text;
    file_editor_reset_mode(editor);
    if (!shell_is_asking(shell)) {
        model_tell(model, "%s",
                   tr(model->language, "The file is still being saved.", "아직 저장 중입니다."));
        return;
    }

    shell->editor.is_modified = file_editor_is_modified(model);
    text_printf(&TEXT_CLEARED(shell->editor.text), "%s%s", text, *text ? "\n" : "");

    /* A save names its file, because the line appears in an incident's timeline. */
    char line[LINE_BYTES];
    if (*command == 'w')
        text_printf(&TEXT(line), ":%s %s", command, editor->path);
    else
        text_add(&TEXT(line), shell->editor.is_modified ? ":q!" : ":q");
    editor->console->submit(model, line);
}

void file_editor_propose(struct model *model, const char *file)
{
    struct file_editor *editor = file_editor_of(model);
    struct edit_version proposed, *now = &editor->buffer.now;
    edit_version_load(&proposed, file);
    file_editor_reset_mode(editor);
    edit_buffer_replace(&editor->buffer, 0, strlen(now->text), proposed.text);

    /* The view follows the cursor, so the cursor goes to the last of the adjacent new lines. */
    now->cursor = edit_version_line_end(now, edit_version_find_difference(now, &editor->saved));
    while (now->text[now->cursor] && edit_version_adds_line(now, &editor->saved, now->cursor + 1))
        now->cursor = edit_version_line_end(now, now->cursor + 1);
    editor->mode = FILE_EDITOR_REVIEW;
}

void file_editor_open_prompt(struct file_editor *editor, enum file_editor_mode mode)
{
    field_clear(&editor->prompt);
    editor->mode = mode;
}

bool file_editor_has_prompt(const struct model *model)
{
    const enum file_editor_mode mode = file_editor_of(model)->mode;
    return mode == FILE_EDITOR_COMMAND || mode == FILE_EDITOR_SEARCH;
}

void file_editor_find_next(struct model *model)
{
    struct file_editor *editor = file_editor_of(model);
    if (editor->query.used && !edit_buffer_find(&editor->buffer, editor->query.text))
        model_tell(model, tr(model->language, "Not found: %s", "찾을 수 없습니다: %s"),
                   editor->query.text);
}

struct field *file_editor_get_field(const struct model *model)
{
    struct file_editor *editor = file_editor_of(model);
    if (file_editor_has_prompt(model))
        return &editor->prompt;

    const struct edit_version *now = &editor->buffer.now;
    const size_t start = edit_version_line_start(now, now->cursor);
    int bytes = ui_min((int)(edit_version_line_end(now, start) - start), FIELD_BYTES - 1);
    bytes = (int)utf8_character_start(now->text + start, (size_t)bytes);

    text_add_bytes(&TEXT_CLEARED(editor->line.text), now->text + start, (size_t)bytes);
    editor->line.used = (uint32_t)bytes;
    editor->line.cursor = (uint32_t)ui_min(bytes, (int)(now->cursor - start));
    return &editor->line;
}
