/* Keeps a list of steps. See advice.h. */
#include "lab/advice/advice.h"

#include <assert.h>

#include "lab/base/files/alloc.h"

static void advice_release_step(const struct advice_step *step)
{
    free((void *)step->block);
    free((void *)step->syntax);
    free((void *)step->program);
    for (int language = 0; language < LANGUAGES; language++) {
        free((void *)step->place[language]);
        free((void *)step->code[language]);
    }
}

void advice_release(struct advice *advice)
{
    for (int i = 0; i < advice->count; i++)
        advice_release_step(&advice->steps[i]);
    free(advice->steps);
    *advice = (struct advice){0};
}

void advice_add_step(struct advice *advice, const struct advice_step *step)
{
    struct advice_step copy = {.block = xstrdup(step->block),
                               .syntax = xstrdup(step->syntax),
                               .check = step->check,
                               .program = xstrdup(step->program)};
    for (int language = 0; language < LANGUAGES; language++) {
        copy.place[language] = xstrdup(step->place[language]);
        copy.code[language] = xstrdup(step->code[language]);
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
    static const struct advice_step empty = {
        .block = "", .syntax = "text", .place = {"", ""}, .code = {"", ""}, .program = ""};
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
