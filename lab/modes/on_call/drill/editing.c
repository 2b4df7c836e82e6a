/* Connects the editor to a drill's console and hints. */
#include "lab/modes/on_call/drill/screen.h"

#include <string.h>

#include "lab/app/file_editor/editor.h"
#include "lab/session/shell.h"

static struct session *drill_editing_get_session(const struct model *model)
{
    return drill_session(drill_view_of(model)->drill);
}

/* The line finishes at once, so that the next key finds the editor in its new state. */
static void drill_editing_run_line(struct model *model, const char *line)
{
    struct drill_view *view = drill_view_of(model);
    const struct shell *shell = session_shell(drill_session(view->drill));
    drill_submit_line(view->drill, line);
    while (drill_busy(view->drill) && shell->editor.is_saving)
        drill_advance(view->drill, SHELL_POLL_NS);
    view->is_running = true;
    drill_view_update(model);
}

static void drill_editing_submit(struct model *model, const char *line)
{
    struct drill *drill = drill_view_of(model)->drill;
    const struct shell *shell = session_shell(drill_session(drill));
    drill_advance_until_ready(drill);
    if (!shell_is_editing(shell)) { /* An event has ended the login. */
        drill_view_update(model);
        return;
    }

    const uint32_t reply = oncall_entry_count(drill_console(drill)) + 1;
    drill_editing_run_line(model, line);
    if (shell_is_editing(shell) && shell->editor.is_modified &&
        reply < oncall_entry_count(drill_console(drill)))
        model_tell(model, "%s", oncall_entry(drill_console(drill), reply).text);
}

static bool drill_editing_preview_open_file(const struct model *model, struct shell_editor *edit)
{
    const struct file_editor *editor = file_editor_of(model);
    return drill_preview_edit(drill_view_of(model)->drill, edit) &&
           strcmp(edit->host, editor->host) == 0 && strcmp(edit->path, editor->path) == 0;
}

static void drill_editing_show_hint(struct model *model)
{
    struct drill *drill = drill_view_of(model)->drill;
    struct shell_editor edit;
    if (!drill_editing_preview_open_file(model, &edit))
        model_tell(model, "%s",
                   tr(model->language,
                      "There is no edit to show here. The next hint is in the shell.",
                      "이 파일에는 보여 줄 수정 내용이 없습니다. 다음 힌트는 셸에서 확인하세요."));
    else if (file_editor_of(model)->offers_edit)
        file_editor_propose(model, edit.text);
    else
        drill_request_hint(drill);
    drill_view_update(model);
}

void drill_editing_sync(struct model *model)
{
    static const struct file_editor_console console = {
        drill_editing_get_session, drill_editing_submit, drill_editing_show_hint, true};
    struct drill_view *view = drill_view_of(model);
    struct shell_editor edit;
    if (model->screen != &drill_screen)
        return;

    file_editor_sync(model, &console);
    if (!file_editor_is_open(model)) {
        view->offers_edit = drill_next_enter(view->drill) == DRILL_ENTER_COMMAND &&
                            drill_preview_edit(view->drill, &edit);
        return;
    }

    /* The editor hides the transcript, so it repeats the hint. */
    struct file_editor *editor = file_editor_of(model);
    editor->offers_edit = drill_append_shown_hint(view->drill, &TEXT_CLEARED(editor->hint)) &&
                          drill_editing_preview_open_file(model, &edit);
}

void drill_editing_show_edit(struct model *model)
{
    struct drill *drill = drill_view_of(model)->drill;
    struct shell_editor edit;
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    if (!drill_preview_edit(drill, &edit))
        return;

    if (strcmp(edit.host, oncall_host(drill_console(drill))) != 0)
        text_printf(&text, "ssh -t %s ", edit.host);
    text_printf(&text, "nano %s", edit.path);
    drill_editing_run_line(model, line);
    if (file_editor_is_open(model))
        file_editor_propose(model, edit.text);
}
