/* Fix in --plain. */
#include <stdio.h>
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/prose_words.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/screens/lesson/words.h"

static void say_hint(struct model *model)
{
    uint32_t count = flow_hints(model), *shown = &flow_of(model)->hints;
    if (*shown >= count)
        plain_say(model, count ? WORD_NO_MORE_HINTS : WORD_NO_HINT);
    else
        plain_prose(model, flow_hint(model, (*shown)++));
}

static void say_goals(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->goal_count && i < LESSON_GOALS; i++) {
        const struct goal_state *goal = &flow_of(model)->goals[i];
        bool met = flow_of(model)->tried && goal->met;
        char when[32];
        struct text clock = TEXT(when);
        clock_add(&clock, goal->failed_ns, 1);
        printf("%s: %s %s, ", text->goals[i].words, model_say(model, WORD_NOW),
               goal->known ? goal->now : "-");
        if (!met && flow_of(model)->tried && goal->failed_ns)
            printf(model_say(model, WORD_NOT_SINCE), when);
        else
            printf("%s", model_say(model, met ? WORD_MET : WORD_NOT_MET));
        printf("\n");
    }
}

static void say_passed(const struct model *model)
{
    char words[400];
    struct text to = TEXT(words);
    text_clear(&to);
    if (flow_of(model)->passed)
        price_add(&to, model);
    else
        text_add(&to, model_say(model, WORD_NOT_PASSED));
    printf("%s\n", words);
    if (flow_reason(model))
        plain_prose(model, flow_reason(model));
    text_clear(&to);
    if (price_add_cheaper(&to, model))
        printf("%s\n", words);
}

static bool is_undo(const char *line)
{
    return strcmp(line, "0") == 0 || strcmp(line, "undo") == 0 || strcmp(line, "되돌리기") == 0;
}

static void say_changes(const struct model *model)
{
    printf("%s:", model_say(model, WORD_CHANGED));
    for (uint32_t i = 0; i < flow_of(model)->change_count; i++)
        printf("%s %s", i ? "," : "", flow_of(model)->changes[i]);
    if (!flow_of(model)->change_count)
        printf(" %s", model_say(model, WORD_NOTHING_CHANGED));
    printf("\n");
}

static bool vary_line(struct model *model, const char *line)
{
    if (plain_is_hint(line)) {
        say_hint(model);
    } else if (is_undo(line)) {
        flow_undo(model);
        say_changes(model);
    } else if (strcmp(line, "v") == 0 && (flow_of(model)->tried || flow_of(model)->hints)) {
        flow_reveal(model);
        say_changes(model);
    } else if (strcmp(line, "v") == 0) {
        plain_say(model, WORD_TRY_FIRST);
    } else {
        return false;
    }
    return true;
}

/* Changes, a run, goals; again until they are met or nothing was changed. */
enum plain_way plain_fix(struct model *model)
{
    plain_heading(model, STEP_VARY);
    plain_blocks(model, STEP_VARY);
    for (;;) {
        uint32_t before = flow_of(model)->change_count;
        say_goals(model);
        printf("h  %s\nv  %s\n0  %s\n", model_say(model, WORD_HINT), model_say(model, WORD_REVEAL),
               model_say(model, WORD_UNDO));
        enum plain_way way = plain_commands(model, PLAIN_IN_LESSON | PLAIN_AT_VARY, vary_line);
        if (way != PLAIN_LINE)
            return way;
        if (flow_of(model)->change_count == before && flow_of(model)->tried)
            return PLAIN_LINE;
        if (flow_of(model)->tried)
            flow_again(model, true);
        flow_finish(model);
        plain_run_out(model);
        plain_news(model);
        say_passed(model);
    }
}
