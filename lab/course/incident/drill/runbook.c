/* Turns the section `runbook` of a drill into steps that are copied one at a time. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/incident/drill/state.h"
#include "lab/session/language/language.h"

#define DRILL_INCLUDE "include "

/* A fence or a paragraph that is being read. */
struct drill_fence {
    struct advice *runbook;
    struct advice pending; /* The lines since its start, or since its last whole block. */
    char syntax[NAME_BYTES];
    const char *title;
    enum language language;
};

static void drill_fence_flush(struct drill_fence *fence)
{
    if (!fence->pending.count)
        return;

    struct advice_step step = fence->pending.steps[0];
    step.syntax = fence->syntax;
    step.place[fence->language] = fence->title;
    step.check = ADVICE_UNSTATED;
    advice_add_step(fence->runbook, &step);
    advice_release(&fence->pending);
}

static bool drill_fence_include_step(struct drill_fence *fence, const struct command *reference,
                                     const char *number, struct error *error)
{
    const long step = strtol(number, NULL, 10);
    struct advice block = {0};
    bool ok = advice_add_block(&block, reference, error);

    if (ok && (step < 1 || step > block.count)) {
        ok = error_set(error, ERROR_OUT_OF_RANGE, 0, number, "1", GROUPED((uint64_t)block.count));
    } else if (ok && !block.steps[step - 1].checklist_number) {
        advice_add_inline(&fence->pending, block.steps[step - 1].code[fence->language]);
    } else if (ok && !advice_has_block(fence->runbook, command_word(reference, 0))) {
        /* One step of a checklist is unsafe without the others. */
        drill_fence_flush(fence);
        ok = advice_add_block(fence->runbook, reference, error);
    }

    advice_release(&block);
    return ok;
}

static bool drill_fence_include(struct drill_fence *fence, const char *line, struct error *error)
{
    struct command words, reference;
    if (!language_split(&words, line, 0, error))
        return false;
    if (words.count < 2)
        return error_set(error, ERROR_MISSING_WORD, 0, line,
                         "include BLOCK [STEP] [PARAMETER=VALUE...]");

    const char *number = command_word(&words, 2);
    if (words.count == 2 || strchr(number, '=')) {
        command_tail(&reference, &words, 1);
        drill_fence_flush(fence);
        return advice_add_block(fence->runbook, &reference, error);
    }

    words.words[2] = words.words[1];
    command_tail(&reference, &words, 2);
    return drill_fence_include_step(fence, &reference, number, error);
}

bool drill_runbook_block_add(struct advice *to, const struct block *block, enum language language,
                             struct error *error)
{
    struct drill_fence fence = {.runbook = to, .language = language};
    if (block->info) {
        const size_t bytes = strcspn(block->info, " ");
        text_add_bytes(&TEXT(fence.syntax), block->info, bytes);
        fence.title = block->info + bytes + strspn(block->info + bytes, " ");
    }

    char *lines = xstrdup(block->words), *rest = lines;
    bool ok = true;
    for (const char *line; ok && (line = strsep(&rest, "\n"));) {
        if (block->kind != BLOCK_CODE) {
            advice_add_inline(&fence.pending, "# ");
        } else if (strncmp(line, DRILL_INCLUDE, strlen(DRILL_INCLUDE)) == 0) {
            ok = drill_fence_include(&fence, line, error);
            continue;
        } else if (!line[0] && !fence.pending.count) {
            continue;
        }
        advice_add_inline(&fence.pending, line);
        advice_add_inline(&fence.pending, "\n");
    }

    drill_fence_flush(&fence);
    free(lines);
    return ok;
}

struct advice drill_make_runbook(const struct drill *drill)
{
    const enum language language = drill->console->options.language;
    const struct lesson_text *text = &drill->incident->text[language];
    struct advice runbook = {0};

    /* After an error, the later commands may be unsafe without the missing ones. */
    for (uint32_t i = 0; i < text->block_count[DRILL_SECTION_RUNBOOK]; i++)
        if (!drill_runbook_block_add(&runbook, &text->blocks[DRILL_SECTION_RUNBOOK][i], language,
                                     &(struct error){0}))
            break;
    return runbook;
}
