/* Assigns unique component names, and collects the lines that an import skips. */
#include "lab/tools/import/common/plan.h"
#include "lab/base/files/alloc.h"

#include <stdlib.h>
#include <string.h>

struct note {
    uint32_t file, line, order; /* `file` is an index into plan->files. */
    char *name, *reason;
};

struct plan {
    struct import *import;
    char (*names)[PLAN_NAME_BYTES];
    struct note *notes;
    char **files;
    uint32_t name_count, note_count, file_count;
};

/* Returns the index of the file that is being read. Files are numbered in order of first use. */
static uint32_t current_file_index(struct plan *plan)
{
    const char *file = plan->import->file;
    for (uint32_t i = 0; i < plan->file_count; i++)
        if (strcmp(plan->files[i], file) == 0)
            return i;
    plan->files = array_extend(plan->files, plan->file_count, sizeof *plan->files);
    plan->files[plan->file_count] = xstrdup(file);
    return plan->file_count++;
}

struct plan *plan_open(struct import *import)
{
    struct plan *plan = xcalloc(1, sizeof *plan);
    plan->import = import;
    current_file_index(plan);
    return plan;
}

static int compare_by_line(const void *a, const void *b)
{
    const struct note *left = a, *right = b;
    if (left->file != right->file)
        return left->file < right->file ? -1 : 1;
    if (left->line != right->line)
        return left->line < right->line ? -1 : 1;
    return left->order < right->order ? -1 : left->order > right->order;
}

/* Returns whether the same remark was already recorded for this line. */
static bool is_duplicate_note(const struct note *notes, uint32_t i)
{
    for (uint32_t before = i; before > 0 && notes[before - 1].line == notes[i].line &&
                              notes[before - 1].file == notes[i].file;
         before--)
        if (strcmp(notes[before - 1].name, notes[i].name) == 0 &&
            strcmp(notes[before - 1].reason, notes[i].reason) == 0)
            return true;
    return false;
}

void plan_close(struct plan *plan)
{
    struct note *notes = plan->notes;
    if (plan->note_count > 0)
        qsort(notes, plan->note_count, sizeof *notes, compare_by_line);
    const char *file = plan->import->file;
    for (uint32_t i = 0; i < plan->note_count; i++) {
        plan->import->file = plan->files[notes[i].file];
        if (!is_duplicate_note(notes, i))
            import_skip_line(plan->import, notes[i].line, notes[i].name, notes[i].reason);
    }
    plan->import->file = file;
    for (uint32_t i = 0; i < plan->note_count; i++) {
        free(notes[i].name);
        free(notes[i].reason);
    }
    for (uint32_t i = 0; i < plan->file_count; i++)
        free(plan->files[i]);
    free(plan->files);
    free(notes);
    free(plan->names);
    free(plan);
}

static bool is_taken(const struct plan *plan, const char *name)
{
    if (strcmp(name, "world") == 0 || strcmp(name, "network") == 0 || strcmp(name, "all") == 0)
        return true; /* These names are reserved. */
    for (uint32_t i = 0; i < plan->name_count; i++)
        if (strcmp(plan->names[i], name) == 0)
            return true;
    return false;
}

void plan_name(struct plan *plan, char name[PLAN_NAME_BYTES], const char *from,
               const char *fallback)
{
    unsigned number = 1;
    do
        import_name(name, from, fallback, number++);
    while (is_taken(plan, name));
    memcpy(*ARRAY_PUSH(plan->names, plan->name_count), name, PLAN_NAME_BYTES);
}

uint32_t plan_name_count(const struct plan *plan)
{
    return plan->name_count;
}

void plan_release_names(struct plan *plan, uint32_t count)
{
    plan->name_count = count;
}

void plan_skip_line(struct plan *plan, uint32_t line, const char *name, const char *reason)
{
    plan->notes = array_extend(plan->notes, plan->note_count, sizeof *plan->notes);
    plan->notes[plan->note_count] = (struct note){current_file_index(plan), line, plan->note_count,
                                                  xstrdup(name), xstrdup(reason)};
    plan->note_count++;
}

void plan_skip_line_tr(struct plan *plan, uint32_t line, const char *name, const char *en,
                       const char *ko)
{
    plan_skip_line(plan, line, name, tr(plan->import->language, en, ko));
}

void plan_write_setting(FILE *to, const char *name, uint64_t number, enum unit unit)
{
    char value_text[40] = "";
    value_add_exact(&TEXT(value_text), number, unit, NULL);
    fprintf(to, " %s=%s", name, value_text);
}
