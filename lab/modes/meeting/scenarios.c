/* Finds the act that a plan, a stored meeting or a link names. See scenarios.h. */
#include "lab/modes/meeting/scenarios.h"

#include <string.h>

#include "lab/course/lesson/annotations.h"

#define UNNAMED_ACT "1" /* Only the first act can lack a heading. */

static uint32_t find_act_by_name(const struct lesson *lesson, const char *name)
{
    for (uint32_t act = 0; name && act < lesson->text[LANGUAGE_EN].part_count[STEP_PREDICT];
         act++) {
        const char *act_heading = lesson->text[LANGUAGE_EN].parts[STEP_PREDICT][act].name;
        if (text_same_key(act_heading[0] ? act_heading : UNNAMED_ACT, name))
            return act;
    }
    return NO_ACT;
}

uint32_t act_default(const struct lesson *lesson)
{
    uint32_t act = find_act_by_name(lesson, lesson->text[LANGUAGE_EN].front[FRONT_MEETING].words);
    return act == NO_ACT ? 0 : act;
}

uint32_t act_find(const struct lesson *lesson, const char *name)
{
    uint32_t act = find_act_by_name(lesson, name);
    return act == NO_ACT ? act_default(lesson) : act;
}

const char *act_name(const struct lesson *lesson, uint32_t act)
{
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    if (!lesson->whole || text->part_count[STEP_PREDICT] < 2)
        return "";
    return text->parts[STEP_PREDICT][act].name[0] ? text->parts[STEP_PREDICT][act].name
                                                  : UNNAMED_ACT;
}

bool act_is_retired(const struct lesson *lesson, const char *name)
{
    return name[0] && find_act_by_name(lesson, name) == NO_ACT;
}

const struct question *act_first_question(const struct lesson_text *text, uint32_t act)
{
    for (uint32_t i = 0; i < text->question_count; i++)
        if (text->questions[i].part == act)
            return &text->questions[i];
    return NULL;
}

const char *act_headline(const struct lesson_text *text, uint32_t act)
{
    const struct question *question = act_first_question(text, act);
    const char *last = "";
    for (const char *at = question ? question->words : ""; *(at += strspn(at, " \n"));) {
        size_t bytes = lesson_sentence_length(at);
        if (!strchr(last, '?') || at[bytes - 1] == '?')
            last = at;
        at += bytes;
    }
    return last;
}

void agenda_list_add(struct text *out, const struct agenda *agenda, uint32_t first)
{
    for (uint32_t i = first; i < agenda->lesson_count; i++)
        text_printf(out, "%s%s%s%s", i > first ? "," : "", agenda->lessons[i],
                    agenda->acts[i][0] ? ":" : "", agenda->acts[i]);
}

void agenda_list_read(struct agenda *agenda, const char *list)
{
    char item[SAVED_LESSON_BYTES + ACT_NAME_BYTES];
    agenda->lesson_count = 0;
    memset(agenda->answers, 0, sizeof agenda->answers);
    while (agenda->lesson_count < MEETING_LESSONS && text_list_next(&list, item, sizeof item)) {
        size_t bytes = strcspn(item, ":");
        text_add_bytes(&TEXT_CLEARED(agenda->lessons[agenda->lesson_count]), item, bytes);
        text_add(&TEXT_CLEARED(agenda->acts[agenda->lesson_count]),
                 item + bytes + (item[bytes] == ':'));
        agenda->lesson_count++;
    }
}
