/*
 * Handles clicks in the on-call console. A click runs a command only if it is complete and safe to
 * run. Anything else is only inserted into the prompt, where it waits for Enter.
 */
#include "lab/modes/on_call/drill/advanced/advanced.h"

#include <string.h>

#include "lab/app/commands/prompt_history.h"
#include "lab/app/input/prompt.h"
#include "lab/modes/on_call/rules/play/service_map.h"

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* --- The names that have been on the screen ----------------------------------------------------
 */

int links_find_component(const struct word_picker *picker, const char *name)
{
    for (uint32_t i = 0; i < picker->component_count; i++)
        if (strcmp(picker->components[i], name) == 0)
            return (int)i;
    return -1;
}

static void collect_component_names(struct word_picker *picker, const struct oncall *oncall,
                                    const char *text)
{
    for (size_t length; *text; text += length ? length : 1) {
        char name[NAME_BYTES] = "";
        length = strspn(text, NAME_LETTERS);
        text_add_bytes(&TEXT(name), text, length);
        if (length && picker->component_count < KNOWN_COMPONENTS_MAX &&
            links_find_component(picker, name) < 0 && oncall_has_component(oncall, name))
            memcpy(picker->components[picker->component_count++], name, sizeof name);
    }
}

void links_collect_components(struct word_picker *picker, struct oncall *oncall)
{
    if (!picker->entry_count) {
        char overview[8192] = "";
        struct text text = TEXT(overview);
        struct oncall_graph graphs[ONCALL_GRAPHS];
        oncall_section_add(oncall, &text, INCIDENT_SERVICE);
        oncall_service_names_add(oncall, &text);
        for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++)
            text_printf(&text, " %s", graphs[i].title);
        collect_component_names(picker, oncall, overview);
    }

    for (; picker->entry_count < oncall_entry_count(oncall); picker->entry_count++) {
        const struct oncall_entry entry = oncall_entry(oncall, picker->entry_count);
        if (entry.kind == ONCALL_OUTPUT || entry.kind == ONCALL_HINT)
            collect_component_names(picker, oncall, entry.text);
    }
}

void links_add(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct word_picker *picker = &drill_view_of(model)->picker;
    for (int row = area.row; row < ui_min(canvas->rows, area.row + area.rows); row++)
        for (int column = area.column; column < area.column + area.columns; column++) {
            char word[NAME_BYTES];
            struct cell *cell = &canvas->cells[row * canvas->columns + column];
            canvas_name_at(canvas, row, column, word, sizeof word);
            int length = (int)strlen(word),
                index = length ? links_find_component(picker, word) : -1;
            int link = index >= 0 ? LINK_COMPONENT + index : 0;
            for (int i = 0; length && cell->style == STYLE_CODE && oncall_commands[i].name; i++)
                link = strcmp(word, oncall_commands[i].name) == 0 ? LINK_COMMAND + i : link;
            if (link)
                canvas_spot(canvas, row, column, 1, length, (struct spot){SPOT_ITEM, link});
            column += ui_max(0, length - 1);
        }
}

/* --- Clicks ----------------------------------------------------------------------------------- */

static bool starts_with(const struct field *field, const char *text)
{
    return strncmp(field->text, text, strlen(text)) == 0;
}

static bool is_complete_inspection(const struct field *field)
{
    const char *argument = strchr(field->text, ' ');
    return (starts_with(field, "show ") || starts_with(field, "logs ") ||
            starts_with(field, "print ")) &&
           argument[1] && field->text[field->used - 1] != '.';
}

/* A line that was being typed is kept, either in the prompt or in the history. */
static void click_command(struct model *model, const struct oncall_command *command)
{
    const struct field typed = model->field;
    field_set(&model->field, command->name);
    if (!*command->arguments && strcmp(command->name, "escalate") != 0) {
        drill_view_submit_field(model);
        model->field = typed;
        return;
    }
    field_insert(&model->field, *command->arguments ? " " : "");
    if (typed.used)
        prompt_history_append(model, typed.text);
}

static void click_component(struct field *field, const char *name)
{
    const char *suffix = strcmp(field->text, "print ") == 0 ? "."
                         : strcmp(field->text, "set ") == 0 || strcmp(field->text, "tell ") == 0
                             ? " "
                             : "";
    if (!field->used)
        field_insert(field, "show ");
    else if (field->cursor && !strchr(" =,", field->text[field->cursor - 1]))
        field_insert(field, " ");
    field_insert(field, name);
    field_insert(field, suffix);
}

void links_follow(struct model *model, int link)
{
    static const struct key erase_word = {.code = KEY_CODE_CONTROL, .letter = 'w'};
    struct word_picker *picker = &drill_view_of(model)->picker;
    enum oncall_prompt_state prompt_kind = oncall_prompt_state(advanced_get_console(model));
    bool is_component = link >= LINK_COMPONENT && link < LINK_ERASE;
    /* The answer to a note's question may name a component, but it is never a command. */
    if (prompt_kind == ONCALL_PROMPT_PREDICTION ||
        (prompt_kind != ONCALL_PROMPT_COMMAND && !is_component))
        return;
    picker->is_choosing = true;
    if (link >= LINK_MORE) {
        picker->first_choice = link - LINK_MORE + 1;
        return;
    }
    if (link >= LINK_CHOICE)
        choices_insert(model, link - LINK_CHOICE);
    else if (link == LINK_ERASE)
        field_key(&model->field, &erase_word);
    else if (is_component)
        click_component(&model->field, picker->components[link - LINK_COMPONENT]);
    else
        click_command(model, &oncall_commands[link - LINK_COMMAND]);
    picker->first_choice = 0;
    if (prompt_kind == ONCALL_PROMPT_COMMAND && link >= LINK_COMPONENT && link != LINK_ERASE &&
        is_complete_inspection(&model->field))
        drill_view_submit_field(model);
}
