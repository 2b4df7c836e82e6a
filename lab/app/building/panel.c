/* The commands that the digits 1 to 8 stand for. */
#include "lab/app/building/panel.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/building/building.h"
#include "lab/app/commands/command.h"
#include "lab/app/model/guide.h"
#include "lab/app/model/screens.h"
#include "lab/app/model/variants.h"
#include "lab/world_edit/add.h"
#include "lab/base/words/verb_words.h"
#include "lab/session/language/script.h"

enum { FAULT_ROWS = 4, HEAL_ROW = 6, DISK_ROW = 7 };

void panel_add_row(const struct model *model, struct panel_row *rows, unsigned *count,
                   const char *verb, const char *name)
{
    if (*count == PANEL_MAX || !verb_find(verb))
        return;
    struct panel_row *row = &rows[(*count)++];
    const char *words = word_verb(model->language, verb);
    snprintf(row->words, sizeof row->words, "%s", words ? words : verb);
    snprintf(row->line, sizeof row->line, "%s %s", verb, name);
}

/* These return the number of rows.  The faults are those of the selected component. */
static unsigned panel_faults(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    unsigned count = 0;
    const struct part *part = look_part(&model->look, model->selected);
    if (!part)
        return 0;
    if (catalog[part->kind]->process && part->up) {
        panel_add_row(model, rows, &count, "kill", part->name);
        panel_add_row(model, rows, &count, "stop", part->name);
        panel_add_row(model, rows, &count, part->paused ? "resume" : "pause", part->name);
    } else if (catalog[part->kind]->process) {
        panel_add_row(model, rows, &count, "start", part->name);
    }
    const struct part *machine = look_part_id(&model->look, part->machine);
    if (!machine) /* a link */
        return count;
    bool has_power = machine->up || look_is_booting(&model->look, machine);
    panel_add_row(model, rows, &count, has_power ? "power-cut" : "power-on", machine->name);
    if (machine->up) {
        panel_add_row(model, rows, &count, "isolate", machine->name);
        panel_add_row(model, rows, &count, "fill-disk", machine->name);
    }
    panel_add_row(model, rows, &count, "heal", "all");
    return count;
}

static const struct plan *usual_addition(const struct model *model, unsigned index,
                                         const char **name)
{
    static struct plan plan; /* It is too large for the stack. */
    const struct part *part = look_part(&model->look, model->selected);
    enum addition_id what =
        additions_usual(part ? (enum kind_id)part->kind : KIND_NONE)[index - FAULT_ROWS];
    plan_add(&plan, model_world(model), what, model->selected);
    *name = additions[what].name[model->language];
    return &plan;
}

static void put_repair(const struct model *model, struct panel_row *rows, unsigned index,
                       const char *verb, const char *name)
{
    struct panel_row row;
    panel_add_row(model, &row, &(unsigned){0}, verb, name);
    for (unsigned i = 0; i < FAULT_ROWS; i++)
        if (strcmp(rows[i].line, row.line) == 0)
            return;
    rows[index] = row;
}

/* In the sandbox, 1 to 4 are faults, and 5 to 8 add a component or repair a network or a disk. */
static unsigned sandbox_rows(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    struct broken broken;
    const char *name;
    unsigned faults = panel_faults(model, rows);
    for (unsigned i = faults < FAULT_ROWS ? faults : FAULT_ROWS; i < PANEL_MAX; i++) {
        rows[i] = (struct panel_row){0};
        if (i >= FAULT_ROWS && !usual_addition(model, i, &name)->refusal)
            text_printf(&TEXT(rows[i].words), tr(model->language, "add: %s", "%s 추가"), name);
    }
    broken_find(&broken, model_world(model), model->selected);
    if (broken.cut)
        put_repair(model, rows, HEAL_ROW, "heal", "all");
    if (broken.disk_verb)
        put_repair(model, rows, DISK_ROW, broken.disk_verb, broken.machine);
    return PANEL_MAX;
}

/* While one variant is shown alone, a command acts only on that variant. */
static void add_variant(const struct model *model, struct panel_row *row)
{
    char prefix[40], line[sizeof row->line];
    struct script_line parsed;
    if (!model->twins.large || !script_parse_line(&parsed, row->line) || parsed.variant[0])
        return;
    text_printf(&TEXT(line), "%s%s", twins_prefix(model, prefix), row->line);
    memcpy(row->line, line, sizeof line);
}

unsigned panel_rows(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    unsigned count = model->screen->panel ? model->screen->panel(model, rows) : 0;
    if (count == 0)
        count = model->screen->shows & SHOWS_WORLD ? sandbox_rows(model, rows)
                                                   : panel_faults(model, rows);
    for (unsigned i = 0; i < count; i++)
        add_variant(model, &rows[i]);
    return count;
}

unsigned panel_suggestions(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    /* The sandbox is also drawn behind a menu, and is then not the open screen. */
    const struct screen *sandbox = model->depth > 1 ? model->below[1] : model->screen;
    return sandbox->shows & SHOWS_WORLD && sandbox->panel ? sandbox->panel(model, rows) : 0;
}

bool panel_press(struct model *model, unsigned index)
{
    struct panel_row rows[PANEL_MAX];
    const char *name;
    if (index >= panel_rows(model, rows))
        return false;
    if (rows[index].line[0]) {
        if (model_command(model, rows[index].line))
            guide_changed(model, rows[index].line);
        return true;
    }
    if (index < FAULT_ROWS || !(model->screen->shows & SHOWS_WORLD))
        return false;
    building_apply_plan(model, usual_addition(model, index, &name));
    return true;
}
