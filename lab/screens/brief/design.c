/* Manages the design for the open brief: opening, changing, undoing and saving it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/commands/prompt_history.h"
#include "lab/app/input/prompt.h"
#include "lab/app/open/open.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/base/files/alloc.h"
#include "lab/world_edit/world_writer.h"
#include "lab/screens/brief/state.h"
#include "lab/tui/term/host.h"

static void release_open_design(struct model *model)
{
    struct design *design = design_of(model);
    if (design->reopens || !design->brief)
        return;
    while (design->before_count)
        free(design->before[--design->before_count]);
    free(design->text);
    free(design->known);
    free(design->saved);
    brief_close(design->brief);
    menu_of(model)->design.brief = NULL;
    model->hides_script_lines = false;
    memset(design, 0, sizeof *design);
}

bool design_show(struct model *model, const char *script)
{
    struct design *design = design_of(model);
    char selected[NAME_BYTES];
    memcpy(selected, model->selected, sizeof selected);
    design->reopens = true;
    bool opened = model_open_script(model, design->brief->id, script, strlen(script));
    design->reopens = false;
    /* Every change reopens the design, so a list of warnings would cover it again each time. */
    if (model->overlay == OVERLAY_ANSWER)
        model->overlay = OVERLAY_NONE;
    if (look_part(&model->look, selected))
        memcpy(model->selected, selected, sizeof selected);
    return opened;
}

void design_restart(struct model *model)
{
    struct design *design = design_of(model);
    design->replays = false;
    design_show(model, design->text);
    drive_play(model, true);
}

/* Selects one of the user's own components, because the first component may be a third party's,
 * which cannot be edited. */
static void design_select_own_component(struct model *model)
{
    const struct brief *brief = design_of(model)->brief;
    const struct look *look = &model->look;
    const struct part *selected = look_part(look, model->selected);
    if (!selected || selected->kind == KIND_CLIENT)
        return;
    for (uint32_t i = 0; i < look->part_count && brief_provides(brief, model->selected); i++) {
        const char *name = look->parts[i].name;
        if (component_is_process(model_world(model), component_find(model_world(model), name)) &&
            !brief_provides(brief, name))
            text_add(&TEXT_CLEARED(model->selected), name);
    }
}

bool designing_open(struct model *model, const char *folder)
{
    struct design *design = design_of(model);
    char words[LINE_BYTES] = "";
    struct text why = TEXT(words);
    struct brief *brief = brief_open(folder, model->language, &why);
    if (!brief) {
        model_tell(model, "%s", words);
        return false;
    }
    model_home(model);
    design->brief = brief;
    model->hides_script_lines = true;
    menu_of(model)->design = (struct menu_design){brief, &design->text, design_do, design_undo};
    design->text = stored_design_load(model, brief);
    bool resumed = design->text && brief_allows(brief, design->text, model->language, &why);
    if (!resumed) {
        free(design->text);
        design->text = world_writer_fold(brief->world, "");
    } else {
        design->before[design->before_count++] = world_writer_fold(brief->world, "");
    }
    design_restart(model);
    if (!model->session) {
        release_open_design(model);
        return false;
    }
    design_select_own_component(model);
    model_show_first(model, PLACE_DESIGN);
    if (resumed)
        model_tell(model, "%s",
                   tr(model->language, "Your previous design was restored. Press u to start over.",
                      "이전 설계를 불러왔습니다. u를 누르면 새로 시작합니다."));
    else
        model_show(model, PLACE_READING);
    if (*words)
        model_tell(model,
                   tr(model->language, "Your stored design no longer fits this brief: %s",
                      "저장된 설계가 이 과제와 더 이상 맞지 않습니다: %s"),
                   words);
    return true;
}

const char *design_hint(const struct model *model, uint32_t index)
{
    const struct lesson_text *text = &design_of(model)->brief->text[model->language];
    for (uint32_t i = 0; i < text->block_count[SECTION_HINT]; i++)
        if (text->blocks[SECTION_HINT][i].kind == BLOCK_ITEM && index-- == 0)
            return text->blocks[SECTION_HINT][i].words;
    return NULL;
}

struct cost design_monthly_cost(const struct model *model)
{
    const struct look *look = &model->look;
    struct cost cost = {0};
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part->kind == KIND_MACHINE && !brief_provides(design_of(model)->brief, part->name))
            cost_add_host(&cost, cost_of_part(prices_used(), look, part), part->name);
    return cost;
}

/* --- Changes ---------------------------------------------------------------------------------- */

bool design_is_reference(const struct design *design)
{
    return design->known && strcmp(design->known, design->text) == 0;
}

static void activate_design_text(struct model *model, char *text)
{
    struct design *design = design_of(model);
    design->text = text;
    design->tried = design->shows_hint = false;
    design->cursor = 0;
    design_restart(model);
    if (!design_is_reference(design))
        stored_design_save(model, false);
}

/* Replaces the design and takes ownership of `text`. If the brief does not allow it, returns
 * false with the reason in model->message and keeps the old design. */
static bool replace_design_text(struct model *model, char *text)
{
    struct design *design = design_of(model);
    char words[LINE_BYTES] = "";
    if (!brief_allows(design->brief, text, model->language, &TEXT(words))) {
        model_tell(model, "%s", words);
        free(text);
        return false;
    }
    /* Drops the oldest undo entry, but keeps the brief's original at index 0. */
    if (design->before_count == DESIGN_MAX_UNDO) {
        free(design->before[1]);
        memmove(design->before + 1, design->before + 2,
                (DESIGN_MAX_UNDO - 2) * sizeof *design->before);
        design->before_count--;
    }
    design->before[design->before_count++] = design->text;
    activate_design_text(model, text);
    return true;
}

bool design_do(struct model *model, const struct plan *from)
{
    /* This is a copy, because a menu's plan is discarded with the world. */
    static struct plan plan;
    char line[COMMAND_BYTES], first_command[LINE_BYTES] = "";
    plan = *from;
    if (plan.refusal) {
        model_tell(model, "%s", plan.refusal[model->language]);
        return false;
    }
    if (!replace_design_text(model, world_writer_fold(design_of(model)->text, plan.lines)))
        return false;
    for (size_t at = 0; plan_next(&plan, &at, line);)
        if (strlen(line) < LINE_BYTES)
            prompt_history_append(model, line);
    const struct plan_change *chosen = plan_find(&plan, PLAN_ADD_COMPONENT, plan.chosen);
    if (plan_next(&plan, &(size_t){chosen ? chosen->at : 0}, line))
        text_add(&TEXT(first_command), line);
    memcpy(model->last_command, first_command, sizeof first_command);
    if (look_part(&model->look, plan.chosen))
        memcpy(model->selected, plan.chosen, sizeof model->selected);
    model_look(model);
    return true;
}

void design_undo(struct model *model)
{
    struct design *design = design_of(model);
    if (design->replays) {
        design_restart(model);
        /* Undoes a typed fault, or reports that there is nothing to undo. */
    } else if (typed_count(model->session) || !design->before_count) {
        building_undo(model);
    } else {
        free(design->text);
        activate_design_text(model, design->before[--design->before_count]);
        model_tell(model, "%s",
                   tr(model->language, "Undid the last change.", "마지막 변경을 되돌렸습니다."));
    }
}

void design_open_reference(struct model *model)
{
    struct design *design = design_of(model);
    char *file = brief_read_reference_design(design->brief, design->brief->cheaper);
    if (!file) {
        model_tell(model, "%s: %s", design->brief->cheaper,
                   tr(model->language, "the file cannot be read", "파일을 읽을 수 없습니다"));
        return;
    }
    free(design->known);
    design->known = world_writer_fold(file, "");
    free(file);
    if (!replace_design_text(model, xstrdup(design->known)))
        return;
    model_show_first(model, PLACE_DESIGN);
    model_tell(model, "%s",
               tr(model->language, "This is the reference design. Press u to return to yours.",
                  "참고 설계입니다. u를 누르면 내 설계로 돌아갑니다."));
}

void design_save(struct model *model)
{
    struct design *design = design_of(model);
    char name[SAVE_WORLD_NAME_BYTES], path[CONTENT_PATH_BYTES], id[sizeof design->brief->id];
    const char *saved = design->saved ? design->saved : "";
    struct text why = TEXT(model->message);
    snprintf(id, sizeof id, "%s", design->brief->id);
    id[strcspn(id, "@")] = 0;
    snprintf(path, sizeof path, "my-%s", id);
    save_world_suggest_name(name, design->saved ? design->saved_path : path, saved);
    text_clear(&why);
    if (!save_world_write(name, design->text, saved, false, path, &why, model->language))
        return;
    free(design->saved);
    design->saved = xstrdup(design->text);
    memcpy(design->saved_path, path, sizeof path);
    host_file_written(path);
    model_tell(model,
               tr(model->language, "Saved. To verify it in a shell: outage brief %s %s",
                  "저장했습니다. 셸에서 검증하려면: outage brief %s %s"),
               id, path);
}

/* --- Typed commands --------------------------------------------------------------------------- */

/* Returns true if a `set` or `remove` names an unknown component. Folding ignores what it does
 * not understand, so such a command is left to the interpreter, which reports the error. */
static bool names_unknown_component(struct model *model, const struct command *command)
{
    char name[NAME_BYTES];
    const char *word = command_word(command, 1);
    snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "."), word);
    return list_has("set,remove", command_word(command, 0)) &&
           !component_find(model_world(model), name) && !strchr(name, '~');
}

/* Applies a typed command that changes the design. This happens in the guard so that, if the
 * change is rejected, the prompt stays open and shows the reason. Returns true in that case. */
static bool guards(struct model *model, const char *line)
{
    static struct plan plan;
    struct design *design = design_of(model);
    struct command command;
    struct error error;
    design->changed = false;
    if (!design->brief || !language_split(&command, line, 0, &error) || command.count < 2 ||
        !command_builds(&command) || names_unknown_component(model, &command))
        return false;
    bool adds = strcmp(command_word(&command, 0), "add") == 0 && command.count >= 5;
    if (adds && component_find(model_world(model), command_word(&command, 2)))
        return false; /* The world reports that the name is taken. */
    plan_begin(&plan, model_world(model));
    if (adds && !component_find(model_world(model), command_word(&command, 4)))
        plan_line(&plan, "machine %s ram=1GiB", command_word(&command, 4));
    plan_line(&plan, "%s", line);
    design->changed =
        !plan.refusal && replace_design_text(model, world_writer_fold(design->text, plan.lines));
    return !design->changed;
}

static bool takes(struct model *model, const char *line)
{
    (void)line;
    bool changed = design_of(model)->changed;
    design_of(model)->changed = false;
    return changed;
}

const struct listener design_listener = {
    .closed = release_open_design, .guards = guards, .takes = takes};
