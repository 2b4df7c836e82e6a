/* Turns the section `runbook` of a drill into steps that are copied one at a time. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "lab/session/language/language.h"

#define DRILL_INCLUDE "include "

/* A fence or a paragraph that is being read. */
struct drill_fence {
    const struct lesson_text *text;
    struct advice *runbook;
    struct advice pending; /* The lines since its start, or since its last whole block. */
    char syntax[NAME_BYTES];
    const char *title;
    enum language language;
};

/* A line `include BLOCK [STEP] [PARAMETER=VALUE...]`. */
struct drill_include {
    const char *source;       /* The line's start in the drill's text, which identifies it. */
    struct command reference; /* The block and its parameters. */
    bool has_step;
    bool is_repeat; /* An earlier line has included a copy of the same checklist. */
    long step;
    char number[NAME_BYTES]; /* The step as it was written. */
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

static bool drill_is_include(const char *line)
{
    return strncmp(line, DRILL_INCLUDE, strlen(DRILL_INCLUDE)) == 0;
}

static bool drill_include_parse(struct drill_include *include, const char *source,
                                struct error *error)
{
    struct command words;
    char *line = or_abort(strndup(source, strcspn(source, "\n")));
    bool ok = language_split(&words, line, 0, error);
    if (ok && words.count < 2)
        ok = error_set(error, ERROR_MISSING_WORD, 0, line,
                       "include BLOCK [STEP] [PARAMETER=VALUE...]");
    free(line);
    if (!ok)
        return false;

    const char *number = command_word(&words, 2);
    *include = (struct drill_include){.source = source,
                                      .has_step = words.count > 2 && !strchr(number, '=')};
    if (include->has_step) {
        text_add(&TEXT(include->number), number);
        include->step = strtol(number, NULL, 10);
        words.words[2] = words.words[1];
    }
    command_tail(&include->reference, &words, 1 + include->has_step);
    return true;
}

/* Returns the reference's word for the same parameter as `argument`, or NULL. */
static const char *drill_find_argument(const struct command *reference, const char *argument)
{
    for (unsigned i = 1; i < reference->count; i++)
        if (strncmp(command_word(reference, i), argument, strcspn(argument, "=") + 1) == 0)
            return command_word(reference, i);
    return NULL;
}

/* Adds the parameters that `to` lacks. Returns false if a value differs or does not fit. */
static bool drill_merge_arguments(struct command *to, const struct command *from)
{
    bool agrees = true;
    for (unsigned i = 1; i < from->count; i++) {
        const char *argument = command_word(from, i), *known = drill_find_argument(to, argument);
        const size_t bytes = strlen(argument) + 1;
        if (known) {
            agrees &= strcmp(known, argument) == 0;
            continue;
        }
        if (to->count == COMMAND_WORDS || to->used + bytes > COMMAND_BYTES)
            return false;

        to->words[to->count++] = (struct command_word){.start = to->used};
        memcpy(to->bytes + to->used, argument, bytes);
        to->used = (uint16_t)(to->used + bytes);
    }
    return agrees;
}

/* Returns false if `next` needs a copy of its own, because it starts the checklist again or changes
 * a value. In the second case, it inherits the other parameters. */
static bool drill_include_join(struct drill_include *copy, struct drill_include *next)
{
    if (!copy->source || !next->has_step || next->step == copy->step ||
        !drill_merge_arguments(&next->reference, &copy->reference))
        return false;
    copy->reference = next->reference;
    return true;
}

/* One step of a checklist is unsafe without the others, so the lines that include its steps share
 * one whole copy. This finds the first line of that copy, with the parameters of all its lines. */
static void drill_include_find_copy(struct drill_include *copy, const struct lesson_text *text,
                                    const struct drill_include *wanted)
{
    struct drill_include next;
    bool is_reached = false;

    for (uint32_t i = 0; i < text->block_count[DRILL_SECTION_RUNBOOK]; i++) {
        const struct block *block = &text->blocks[DRILL_SECTION_RUNBOOK][i];
        for (const char *at = block->words; block->kind == BLOCK_CODE && at;
             at = strchr(at, '\n')) {
            at += strspn(at, "\n");
            if (!drill_is_include(at) || !drill_include_parse(&next, at, &(struct error){0}) ||
                strcmp(command_word(&next.reference, 0), command_word(&wanted->reference, 0)) != 0)
                continue;

            if (!drill_include_join(copy, &next)) {
                if (is_reached)
                    return;
                next.is_repeat = copy->source != NULL;
                *copy = next;
            }
            is_reached |= at == wanted->source;
        }
    }
}

static bool drill_fence_add_checklist(struct drill_fence *fence,
                                      const struct drill_include *include, struct error *error)
{
    struct drill_include copy = {0};
    drill_include_find_copy(&copy, fence->text, include);
    if (copy.source != include->source)
        return true;
    /* Another checklist may have required this one. */
    if (copy.has_step && !copy.is_repeat && copy.reference.count == 1 &&
        advice_has_block(fence->runbook, command_word(&copy.reference, 0)))
        return true;

    drill_fence_flush(fence);
    return advice_add_block(fence->runbook, &copy.reference, error);
}

static bool drill_fence_include(struct drill_fence *fence, const char *source, struct error *error)
{
    struct drill_include include;
    if (!drill_include_parse(&include, source, error))
        return false;

    struct advice block = {0};
    bool ok = advice_add_block(&block, &include.reference, error);
    const long step = include.has_step ? include.step : block.count;

    if (ok && include.has_step && (step < 1 || step > block.count)) {
        ok = error_set(error, ERROR_OUT_OF_RANGE, 0, include.number, "1",
                       GROUPED((uint64_t)block.count));
    } else if (ok && step && block.steps[step - 1].checklist_number) {
        ok = drill_fence_add_checklist(fence, &include, error);
    } else if (ok && include.has_step) {
        advice_add_inline(&fence->pending, block.steps[step - 1].code[fence->language]);
    } else if (ok) {
        drill_fence_flush(fence);
        ok = advice_add_block(fence->runbook, &include.reference, error);
    }

    advice_release(&block);
    return ok;
}

bool drill_runbook_block_add(struct advice *to, const struct lesson_text *text,
                             const struct block *block, enum language language, struct error *error)
{
    struct drill_fence fence = {.text = text, .runbook = to, .language = language};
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
        } else if (drill_is_include(line)) {
            ok = drill_fence_include(&fence, block->words + (line - lines), error);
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

const char *drill_get_summary(const struct drill *drill)
{
    return drill_find_evidence(&drill->incident->text[drill->console->options.language]);
}

struct advice drill_make_runbook(const struct drill *drill)
{
    const enum language language = drill->console->options.language;
    const struct lesson_text *text = &drill->incident->text[language];
    struct advice runbook = {0};

    /* After an error, the later commands may be unsafe without the missing ones. */
    for (uint32_t i = 0; i < text->block_count[DRILL_SECTION_RUNBOOK]; i++)
        if (!drill_runbook_block_add(&runbook, text, &text->blocks[DRILL_SECTION_RUNBOOK][i],
                                     language, &(struct error){0}))
            break;
    return runbook;
}
