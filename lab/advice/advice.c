/* Keeps a list of steps. See advice.h. */
#include "lab/advice/advice.h"

#include <assert.h>

#include "lab/base/files/alloc.h"

static void advice_visit_strings(struct advice_step *step, void (*visit)(const char **string))
{
    visit(&step->block);
    visit(&step->syntax);
    visit(&step->program);
    visit(&step->checklist.docs);
    visit(&step->targets);

    for (int language = 0; language < LANGUAGES; language++) {
        visit(&step->place[language]);
        visit(&step->code[language]);
        visit(&step->checklist.title[language]);
        visit(&step->checklist.covers[language]);
        visit(&step->expect[language]);
        visit(&step->otherwise[language]);
    }
}

static void advice_free_string(const char **string)
{
    free((void *)*string);
}

static void advice_copy_string(const char **string)
{
    if (!*string)
        *string = "";
    *string = xstrdup(*string);
}

void advice_release(struct advice *advice)
{
    for (int i = 0; i < advice->count; i++)
        advice_visit_strings(&advice->steps[i], advice_free_string);
    free(advice->steps);
    *advice = (struct advice){0};
}

void advice_add_step(struct advice *advice, const struct advice_step *step)
{
    struct advice_step copy = *step;
    advice_visit_strings(&copy, advice_copy_string);

    for (int i = 0; copy.targets[0] && i < advice->count; i++) {
        struct advice_step *earlier = &advice->steps[i];
        if (earlier->targets[0] && strcmp(earlier->block, copy.block) == 0) {
            advice_visit_strings(earlier, advice_free_string);
            *earlier = copy;
            return;
        }
    }

    advice->steps = xrealloc(advice->steps, ((size_t)advice->count + 1) * sizeof copy);
    advice->steps[advice->count++] = copy;
}

void advice_add_all(struct advice *advice, const struct advice *other)
{
    for (int i = 0; i < other->count; i++) {
        if (other->steps[i].block[0])
            advice_add_step(advice, &other->steps[i]);
        else
            advice_add_inline(advice, other->steps[i].code[LANGUAGE_EN]);
    }
}

void advice_add_inline(struct advice *advice, const char *lines)
{
    static const struct advice_step empty = {.syntax = "text"};
    if (!advice->count || advice->steps[advice->count - 1].block[0])
        advice_add_step(advice, &empty);
    struct advice_step *last = &advice->steps[advice->count - 1];
    size_t added = strlen(lines) + 1;
    for (int language = 0; language < LANGUAGES; language++) {
        size_t used = strlen(last->code[language]);
        char *code = xrealloc((void *)last->code[language], used + added);
        memcpy(code + used, lines, added);
        last->code[language] = code;
    }
}

void advice_fill_placeholder(struct advice *advice, const char *placeholder, const char *value)
{
    const size_t removed = strlen(placeholder), added = strlen(value);
    assert(added <= removed);
    for (int i = 0; i < advice->count; i++)
        for (int language = 0; language < LANGUAGES; language++)
            for (char *at = (char *)advice->steps[i].code[language]; (at = strstr(at, placeholder));
                 at += added) {
                memmove(at + added, at + removed, strlen(at + removed) + 1);
                for (size_t k = 0; k < added; k++)
                    at[k] = value[k];
            }
}

bool advice_has_block(const struct advice *advice, const char *name)
{
    for (int i = 0; i < advice->count; i++)
        if (!advice->steps[i].targets[0] && strcmp(advice->steps[i].block, name) == 0)
            return true;
    return false;
}

int advice_get_number(const struct advice *advice, int index)
{
    if (advice->steps[index].checklist_number)
        return advice->steps[index].checklist_number;

    int first = index;
    while (first > 0 && !advice->steps[first - 1].checklist_number)
        first--;
    return index - first + 1;
}
