/* Lists what a meeting can play: home's lessons, and the experiments' tours. See meeting.h. */
#include <assert.h>
#include <string.h>

#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/modes/meeting/meeting.h"

/* An empty name matches any tour. */
static uint32_t find_listed_tour(const struct meeting_topics *topics, const char *experiment,
                                 const char *tour)
{
    for (uint32_t i = 0; i < topics->total_count; i++)
        if (strcmp(topic_lesson_get_experiment(topics->items[i]), experiment) == 0 &&
            (!tour[0] || strcmp(topic_lesson_get_tour(topics->items[i]), tour) == 0))
            return MEETING_FIRST_TOPIC + i;
    return MEETING_NO_SUBJECT;
}

static void add_tour_subject(struct meeting_topics *topics, const struct experiment *experiment,
                             const struct experiment_tour *tour, struct words title)
{
    if (topics->total_count == MEETING_TOPICS ||
        find_listed_tour(topics, experiment->name, tour->name) != MEETING_NO_SUBJECT)
        return;

    struct lesson *topic = topic_lesson_make(experiment, tour, title);
    if (topic)
        topics->items[topics->total_count++] = topic;
}

const struct meeting_topics *meeting_list_topics(const struct model *model)
{
    struct meeting_topics *topics = &meeting_of(model)->topics;
    if (topics->is_read)
        return topics;
    topics->is_read = true;

    const struct path *path = path_list_topics(model);
    for (int i = 0; i < path->topic_count; i++) {
        const struct path_topic *topic = &path->topics[i];
        const struct path_item *story = path_get_item(model, topic->steps[0]);
        if (path_get_kind(topic->steps[0]) == PATH_TOUR && story->tour)
            add_tour_subject(topics, story->experiment, story->tour, topic->name);
    }
    topics->count = topics->total_count;

    const struct home_experiments *experiments = home_get_experiments(model);
    for (uint32_t i = 0; i < experiments->searchable_count; i++) {
        const struct experiment *experiment = experiments->items[i];
        const struct path_topic *topic =
            path_find_topic(model, path_find_story(model, experiment->name), NULL);
        for (int k = 0; k < experiment->tour_count; k++)
            add_tour_subject(topics, experiment, &experiment->tours[k],
                             topic ? topic->name : experiment->title);
    }
    return topics;
}

void meeting_release_topics(struct model *model)
{
    struct meeting_topics *topics = &meeting_of(model)->topics;
    for (uint32_t i = 0; i < topics->total_count; i++)
        lesson_close(topics->items[i]);
    *topics = (struct meeting_topics){0};
}

uint32_t meeting_find_tour_subject(const struct model *model, const char *experiment,
                                   const char *tour)
{
    if (tour)
        return find_listed_tour(meeting_list_topics(model), experiment, tour);

    const struct path_item *story = path_get_item(model, path_find_story(model, experiment));
    if (story)
        experiment = story->experiment->name;
    return find_listed_tour(meeting_list_topics(model), experiment, "");
}

bool meeting_has_played(const struct model *model, uint32_t index)
{
    const bool *played = meeting_of(model)->played;
    const struct meeting_topics *topics = meeting_list_topics(model);
    for (uint32_t i = topics->count; i < topics->total_count; i++)
        if (played[MEETING_FIRST_TOPIC + i] &&
            meeting_find_tour_subject(model, topics->items[i]->id, NULL) == index)
            return true;
    return played[index];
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

    const struct experiment_tour *tour = NULL;
    struct experiment *experiment = topic_lesson_open_experiment(subject, &tour, language);
    if (experiment && experiment->question_count)
        return questions_select(experiment, tour_find_answer(experiment, tour));
    experiment_free(experiment);
    return NULL;
}

/* A meeting plays only one act of a lesson, so that lesson is still to be finished. */
void meeting_append_next_steps(struct text *to, const struct model *model,
                               const struct lesson *subject, enum language language)
{
    uint32_t step = meeting_find_subject(model, subject->id);
    if (lesson_is_topic(subject))
        step = path_find_story(model, topic_lesson_get_experiment(subject));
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
