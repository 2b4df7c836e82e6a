/*
 * Implements code editing in a lesson's Fix step. The editor shows the selected row's code, and
 * each edit becomes a new row.
 */
#include <string.h>

#include "lab/world_edit/plan.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/session/language/script.h"

void fix_close_code(struct model *model)
{
    session_close(fix_of(model)->code_session);
    fix_of(model)->code_session = NULL;
}

static const struct world *edited_world(const struct model *model)
{
    return session_variant(fix_of(model)->code_session, 0)->world;
}

/* Appends the plan's commands to the selected row's.  Returns false if they are too long. */
static bool change_append_plan(const struct model *model, const struct plan *plan,
                               struct change *change)
{
    char line[COMMAND_BYTES];
    *change = fix_selected(model)->change;
    for (size_t at = 0; plan_next(plan, &at, line);)
        if (!fix_append_commands(change, line))
            return false;
    return true;
}

bool fix_pending_edit(const struct model *model, struct change *change)
{
    struct plan plan;
    if (!fix_of(model)->code_session)
        return false;
    code_editor_build_plan(model, &plan);
    return plan.used && change_append_plan(model, &plan, change);
}

static bool run_edit(struct model *model, const struct plan *plan)
{
    char command[COMMAND_BYTES];
    struct change change;
    struct error error = {0};
    if (!change_append_plan(model, plan, &change)) {
        model_tell(model, "%s",
                   tr(model->language, "This row has too many edits. Start from another row.",
                      "이 대응책에는 수정을 더 넣을 수 없습니다. 다른 대응책에서 시작하세요."));
        return false;
    }
    if (!table_accepts(fix_of(model)->table, &change, &error, TEXT(command))) {
        error_add(&TEXT(model->message), &error, model->language);
        return false;
    }
    fix_run_change(model, &change);
    return true;
}

/* Returns to the code before the last edit by selecting the longest row whose commands are a
 * prefix of this row's. */
static void undo_edit(struct model *model)
{
    struct fix *fix = fix_of(model);
    const struct change *edited = &fix_selected(model)->change;
    uint32_t found = 0;
    if (fix->selected == 0)
        model_tell(model, "%s",
                   tr(model->language, "There is nothing to undo.", "되돌릴 작업이 없습니다."));
    for (uint32_t i = 1; i < fix->table->trial_count; i++) {
        const struct change *row = &fix->table->trials[i].change;
        size_t length = strlen(row->custom);
        if (i != fix->selected && row->sources == edited->sources &&
            strncmp(row->custom, edited->custom, length) == 0 &&
            length >= strlen(fix->table->trials[found].change.custom))
            found = i;
    }
    fix->selected = found;
    fix_open_code(model);
}

static const struct code_host host = {edited_world, run_edit, undo_edit, .reruns = true};

bool fix_has_code(const struct model *model)
{
    return model->look.code.listing_count > 0;
}

void fix_open_code(struct model *model)
{
    struct fix *fix = fix_of(model);
    struct code_editor *editor = code_editor_of(model);
    fix_close_code(model);
    fix->is_hint_open = false;
    fix->code_session = table_build(fix->table, &fix_selected(model)->change);
    /* The selection stays where the previous edit left it. */
    *editor = editor->host == &host ? *editor : (struct code_editor){.host = &host};
    editor->mode = CODE_BROWSING;
    if (fix->code_session && code_subject(model).definition_ref)
        return;
    fix_close_code(model);
    fix_edit_selected(model);
}

static bool edits_code(const char *commands)
{
    char line[COMMAND_BYTES];
    while (lesson_next_command(&commands, TEXT(line)))
        if (line_is_command(line, "edit"))
            return true;
    return false;
}

void fix_add_custom_label(struct text *out, const char *commands, enum language language)
{
    char line[COMMAND_BYTES];
    struct command command;
    if (!edits_code(commands)) {
        text_add(out, commands);
        return;
    }
    text_add(out, tr(language, "Your edit:", "내 수정:"));
    for (const char *separator = " "; lesson_next_command(&commands, TEXT(line));
         separator = ", ") {
        bool is_edit = language_split(&command, line, 0, &(struct error){0}) &&
                       strcmp(command_word(&command, 0), "edit") == 0;
        const char *verb = command_word(&command, 2);
        unsigned first = !is_edit                       ? 0
                         : strcmp(verb, "move") == 0    ? 3
                         : strcmp(verb, "replace") == 0 ? 4
                                                        : 2;
        for (unsigned i = first; i < command.count; i++)
            text_printf(out, "%s%s", i == first ? separator : " ", command_word(&command, i));
    }
}
