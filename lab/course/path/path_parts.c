/* Lists the parts of a topic. See path_parts.h. */
#include "lab/course/path/path_parts.h"

#include <assert.h>

#include "lab/course/experiment/questions.h"

/* The user's lessons belong to no topic, so a copy of a lesson is listed under its new title. */
const char *path_get_lesson_title(const struct model *model, uint32_t lesson,
                                  enum language language)
{
    const struct home *home = home_of(model);
    assert(lesson < home->lesson_count);
    const struct lesson_text *text = &home->lessons[lesson]->text[language];
    const char *part = text->front[FRONT_PART].words;
    if (home->topic[lesson] && part && part[0])
        return part;
    return text->title;
}

uint32_t path_get_part_step(uint32_t step)
{
    if (path_get_kind(step) == PATH_ANSWER || path_get_kind(step) == PATH_TAKEAWAYS)
        return path_make_step(PATH_TOUR, step % PATH_KIND_STEPS);
    return step;
}

struct path_part path_describe_part(const struct model *model, uint32_t step)
{
    step = path_get_part_step(step);
    const struct path_step_info info = path_describe_step(model, step, LANGUAGE_EN);
    struct path_part part = {.step = step,
                             .minutes = info.minutes,
                             .is_done = info.is_done,
                             .is_started = info.is_started,
                             .is_due = info.is_due,
                             .used_hints = info.used_hints};
    part.title.in[LANGUAGE_EN] = info.title;
    part.title.in[LANGUAGE_KO] = path_describe_step(model, step, LANGUAGE_KO).title;
    if (path_get_kind(step) != PATH_TOUR || path_get_item(model, step)->question == EXPERIMENT_NONE)
        return part;

    const bool has_seen_answer =
        path_is_step_done(model, path_make_step(PATH_ANSWER, step % PATH_KIND_STEPS));
    part.is_done = info.is_done && has_seen_answer;
    part.is_started = !part.is_done && (info.is_started || info.is_done || has_seen_answer);
    return part;
}

struct path_parts path_list_parts(const struct model *model, const struct path_topic *topic)
{
    const uint32_t chosen = path_get_part_step(path_choose_step(model, topic));
    struct path_parts parts = {.next = -1};
    for (int i = 0; i < topic->step_count; i++) {
        if (path_get_kind(topic->steps[i]) == PATH_ANSWER)
            continue;

        const struct path_part part = path_describe_part(model, topic->steps[i]);
        if (!part.is_done && (parts.next < 0 || part.step == chosen))
            parts.next = parts.count;
        parts.done_count += part.is_done;
        parts.items[parts.count++] = part;
    }
    assert(parts.count > 0);
    return parts;
}

bool path_is_part_finished(const struct model *model, uint32_t step)
{
    if (!path_find_topic(model, step, nullptr))
        return false;

    const struct path_part part = path_describe_part(model, step);
    return part.is_done && !part.is_started;
}

/* The user's own lessons keep their row, and so do the groups of a course without stories. */
bool path_is_further_topic(const struct model *model, const struct path_topic *topic)
{
    return topic && path_get_kind(topic->steps[0]) == PATH_LESSON &&
           home_of(model)->topic[topic->steps[0]] && home_get_loaded_experiments(model)->count;
}

void path_append_part_word(struct text *to, const struct model *model, uint32_t step)
{
    const enum path_kind kind = path_get_kind(step);
    const uint32_t index = step % PATH_KIND_STEPS;
    const struct path_item *item = path_get_item(model, step);
    if (kind == PATH_QUESTION)
        text_printf(to, "%s %s", item->experiment->name,
                    questions_get_name(item->experiment, item->question));
    else if (item)
        text_add(to, home_get_loaded_experiments(model)->items[index]->name);
    else if (kind == PATH_DRILL)
        text_add(to, path_get_drill(model, step)->id);
    else if (kind == PATH_BRIEF)
        text_printf(to, "level %u", index);
    else if (kind == PATH_ON_CALL)
        text_add(to, "on-call");
    else
        text_add_u64(to, home_of(model)->lessons[step]->number);

    if (kind == PATH_ANSWER)
        text_add(to, " answer");
    else if (kind == PATH_DRILL && !path_is_incident(model, step))
        text_add(to, " drill");
}
