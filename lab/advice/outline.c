/* Summarizes checklists, whose first steps only inspect the server and do not show the goal. */
#include "lab/advice/advice.h"

static int advice_find_last_checklist(const struct advice *advice)
{
    for (int i = advice->count; i-- > 0;)
        if (advice->steps[i].checklist_number == 1)
            return i;
    return -1;
}

static void advice_add_outline_line(struct advice_outline *outline, int number, const char *text)
{
    if (outline->count == ADVICE_OUTLINE_LINES)
        return;

    struct advice_outline_line *line = &outline->lines[outline->count++];
    *line = (struct advice_outline_line){.mark = "-", .is_nested = number > 0};
    if (line->is_nested)
        text_printf(&TEXT_CLEARED(line->mark), "%d.", number);
    text_add(&TEXT(line->text), text);
}

void advice_make_outline(struct advice_outline *outline, const struct advice *advice,
                         enum language language)
{
    const int last = advice_find_last_checklist(advice);
    outline->heading = tr(language, "In short", "요약");
    outline->count = 0;
    if (last < 0)
        return;

    for (int i = 0; i < advice->count; i++) {
        const struct advice_step *step = &advice->steps[i];
        if (step->checklist_number == 1)
            advice_add_outline_line(outline, 0, step->checklist.title[language]);
        if (!step->targets[0] && (!step->checklist_number || i >= last))
            advice_add_outline_line(outline, step->checklist_number, step->place[language]);
    }
}

void advice_append_outline(struct text *to, const struct advice *advice, enum language language)
{
    struct advice_outline outline;
    advice_make_outline(&outline, advice, language);
    if (!outline.count)
        return;

    text_printf(to, "%s\n", outline.heading);
    for (int i = 0; i < outline.count; i++) {
        const struct advice_outline_line *line = &outline.lines[i];
        text_printf(to, "%*s%s %s\n", 2 * line->is_nested, "", line->mark, line->text);
    }
    text_add(to, "\n");
}
