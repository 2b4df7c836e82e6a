/* Lists what a meeting can play: home's lessons, and the core topics. See meeting.h. */
#include <assert.h>
#include <string.h>

#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/screens/lesson/meeting/meeting.h"

const struct meeting_topics *meeting_list_topics(const struct model *model)
{
    struct meeting_topics *topics = &meeting_of(model)->topics;
    if (topics->is_read)
        return topics;
    const struct path *path = path_list_topics(model);
    topics->is_read = true;
    for (int i = 0; i < path->topic_count && topics->count < MEETING_TOPICS; i++) {
        const struct path_topic *topic = &path->topics[i];
        if (path_get_kind(topic->steps[0]) != PATH_TOUR)
            continue;
        /* Stored meetings and guests' links have the experiment that names the topic. */
        topics->items[topics->count] = topic_lesson_make(
            home_get_loaded_experiments(model)->items[topic->steps[0] % PATH_KIND_STEPS],
            topic->name);
        topics->count += topics->items[topics->count] != NULL;
    }
    return topics;
}

void meeting_release_topics(struct model *model)
{
    struct meeting_topics *topics = &meeting_of(model)->topics;
    while (topics->count)
        lesson_close(topics->items[--topics->count]);
}

struct lesson *meeting_get_subject(const struct model *model, uint32_t index)
{
    if (index < home_of(model)->lesson_count)
        return home_of(model)->lessons[index];
    if (index < MEETING_FIRST_TOPIC || index >= MEETING_NO_SUBJECT)
        return NULL;
    return meeting_list_topics(model)->items[index - MEETING_FIRST_TOPIC];
}

uint32_t meeting_find_subject(const struct model *model, const char *id)
{
    uint32_t similar = MEETING_NO_SUBJECT; /* A chat program may have changed a link's case. */
    for (uint32_t i = 0; i < MEETING_NO_SUBJECT; i++) {
        const struct lesson *subject = meeting_get_subject(model, i);
        if (subject && strcmp(subject->id, id) == 0)
            return i;
        if (subject && text_same_key(subject->id, id))
            similar = i;
    }
    return similar;
}

const struct lesson *meeting_lesson(const struct model *model, const char *id)
{
    return meeting_get_subject(model, meeting_find_subject(model, id));
}

uint32_t meeting_list_subjects(const struct model *model,
                               struct lesson *subjects[MEETING_NO_SUBJECT])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < MEETING_NO_SUBJECT; i++)
        if (meeting_get_subject(model, i))
            subjects[count++] = meeting_get_subject(model, i);
    return count;
}

bool meeting_can_play(struct model *model, uint32_t index)
{
    if (index >= MEETING_FIRST_TOPIC)
        return meeting_get_subject(model, index) != NULL;
    const struct lesson *lesson = home_open(model, index);
    if (lesson && !lesson->text[model->language].question_count)
        model_tell(
            model,
            tr(model->language, "The lesson %s has no question.", "%s 강의에는 질문이 없습니다."),
            lesson->id);
    return lesson && lesson->text[model->language].question_count;
}

void meeting_open_subject(struct model *model, uint32_t index, const struct flow_group *group)
{
    assert(meeting_get_subject(model, index));
    if (index < MEETING_FIRST_TOPIC)
        flow_open_group(model, index, group);
    else
        live_topic_open(model, meeting_get_subject(model, index), group);
}

struct experiment *meeting_open_answers(const struct lesson *subject, enum language language)
{
    if (!lesson_is_topic(subject))
        return subject ? tradeoffs_open_lesson_experiment(subject, language) : NULL;
    struct experiment *experiment = topic_lesson_open_experiment(subject, language);
    if (!experiment)
        return NULL;
    return questions_select(experiment,
                            tour_find_answer(experiment, topic_lesson_find_tour(experiment)));
}

/* A meeting plays only one act of a lesson, so that lesson is still to be finished. */
void meeting_append_next_steps(struct text *to, const struct model *model,
                               const struct lesson *subject, enum language language)
{
    uint32_t step = meeting_find_subject(model, subject->id);
    if (lesson_is_topic(subject))
        step = path_find_story(model, subject->id);
    int position = 0;
    const struct path_topic *topic = path_find_topic(model, step, &position);
    for (; topic && position < topic->step_count; position++) {
        if (path_get_kind(topic->steps[position]) != PATH_LESSON)
            continue;
        const struct lesson *lesson = home_of(model)->lessons[topic->steps[position]];
        text_printf(to, tr(language, "%s%s (lesson %u)", "%s%s(강의 %u)"), to->used ? " → " : "",
                    lesson->text[language].title, lesson->number);
    }
}
