/* Lists the topics and their steps, and finds the step that comes next. See path.h. */
#include "lab/app/open/path.h"

#include <assert.h>
#include <string.h>

#include "lab/app/open/open.h"
#include "lab/course/experiment/tradeoffs.h"

#define SHORT_STEP_MINUTES 2 /* Tours and answers do not state their length. */

_Static_assert(EXPERIMENTS_BUILT_IN_MAX <= PATH_KIND_STEPS, "each experiment has its steps");

/* --- The kinds of steps ----------------------------------------------------------------------- */

static struct path_step_info describe_lesson_step(const struct model *model, uint32_t index,
                                                  enum language language)
{
    const struct home *home = home_of(model);
    return (struct path_step_info){.title = home->lessons[index]->text[language].title,
                                   .minutes = home->lessons[index]->minutes,
                                   .is_done = home->done[index],
                                   .is_started = home->begun[index],
                                   .is_due = home->due[index]};
}

static struct path_step_info describe_tour_step(const struct model *model, uint32_t index,
                                                enum language language)
{
    const char *title =
        home_get_loaded_experiments(model)->items[index]->tours[0].title.in[language];
    return (struct path_step_info){
        .title = title ? title : tr(language, "Watch the system run", "시스템 실행해 보기"),
        .minutes = SHORT_STEP_MINUTES,
        .is_done = path_has_seen(model, PATH_TOUR, (int)index, 0)};
}

static struct path_step_info describe_answer_step(const struct model *model, uint32_t index,
                                                  enum language language)
{
    const char *title = questions_get_table(home_get_loaded_experiments(model)->items[index], 0)
                            ->title.in[language];
    return (struct path_step_info){
        .title = title ? title : tr(language, "Which option to choose", "무엇을 선택할까"),
        .minutes = SHORT_STEP_MINUTES,
        .is_done = path_has_seen(model, PATH_ANSWER, (int)index, 0)};
}

static struct path_step_info describe_drill_step(const struct model *model, uint32_t index,
                                                 enum language language)
{
    const struct drill_listing *drill = &home_get_drills(model)->items[index];
    return (struct path_step_info){.title = drill->title[language],
                                   .minutes = drill->minutes,
                                   .is_done = home_has_passed_drill(model, drill)};
}

static const struct {
    struct words heading, button;
    const char *screen;
    struct path_step_info (*describe)(const struct model *model, uint32_t index,
                                      enum language language);
} path_kinds[PATH_KINDS] = {
    [PATH_LESSON] = {{{"Lessons", "강의"}},
                     {{"Next lesson", "다음 강의"}},
                     "lesson",
                     describe_lesson_step},
    [PATH_TOUR] = {{{"Try it", "실험"}}, {{"Try it", "실험"}}, "experiment", describe_tour_step},
    [PATH_ANSWER] = {{{"Answer", "답변"}},
                     {{"Answer", "답변"}},
                     "experiment",
                     describe_answer_step},
    [PATH_DRILL] = {{{"Drill", "실습"}}, {{"Drill", "실습"}}, "drill", describe_drill_step}};

struct path_step_info path_describe_step(const struct model *model, uint32_t step,
                                         enum language language)
{
    uint32_t kind = step / PATH_KIND_STEPS;
    assert(kind < PATH_KINDS);
    struct path_step_info info = path_kinds[kind].describe(model, step % PATH_KIND_STEPS, language);
    info.heading = path_kinds[kind].heading.in[language];
    return info;
}

const struct experiment *path_get_experiment(const struct model *model, uint32_t step)
{
    if (path_get_kind(step) != PATH_TOUR && path_get_kind(step) != PATH_ANSWER)
        return NULL;
    return home_get_loaded_experiments(model)->items[step % PATH_KIND_STEPS];
}

const struct drill_listing *path_get_drill(const struct model *model, uint32_t step)
{
    if (path_get_kind(step) != PATH_DRILL)
        return NULL;
    return &home_get_drills(model)->items[step % PATH_KIND_STEPS];
}

static bool is_step_done(const struct model *model, uint32_t step)
{
    return path_describe_step(model, step, LANGUAGE_EN).is_done;
}

/* --- Topics ----------------------------------------------------------------------------------- */

static void add_experiment_steps(struct path_topic *topic, const struct model *model,
                                 uint32_t index)
{
    const struct experiment *experiment = home_get_loaded_experiments(model)->items[index];
    topic->steps[topic->step_count++] = (uint16_t)path_make_step(PATH_TOUR, index);
    if (!questions_count(experiment))
        return;
    topic->steps[topic->step_count++] = (uint16_t)path_make_step(PATH_ANSWER, index);
    topic->question = questions_get_table(experiment, 0)->question;
}

static void add_drill_steps(struct path_topic *topic, const struct model *model, const char *ids)
{
    char id[LINE_BYTES];
    while (topic->step_count < PATH_TOPIC_STEPS && text_list_next(&ids, id, sizeof id)) {
        int index = home_find_drill(model, id);
        if (index >= 0)
            topic->steps[topic->step_count++] =
                (uint16_t)path_make_step(PATH_DRILL, (uint32_t)index);
    }
}

/* Returns the number of the first topic that names the experiment, or 0. */
static uint32_t find_topic_number(const struct topics *topics, const struct experiment *experiment)
{
    for (uint32_t i = 0; topics && i < topics->count; i++)
        if (strcmp(topics->experiments[i], experiment->name) == 0)
            return i + 1;
    return 0;
}

/* `number` is as in home.topic. */
static void add_numbered_topic(struct path *path, const struct model *model, uint32_t number,
                               struct words name)
{
    const struct home *home = home_of(model);
    const struct home_experiments *experiments = home_get_loaded_experiments(model);
    struct path_topic topic = {.name = name};
    for (uint32_t i = 0; number && !topic.step_count && i < experiments->count; i++)
        if (find_topic_number(home->topics, experiments->items[i]) == number)
            add_experiment_steps(&topic, model, i);
    for (uint32_t i = 0; i < home->lesson_count; i++)
        if (home->topic[i] == number)
            topic.steps[topic.step_count++] = (uint16_t)path_make_step(PATH_LESSON, i);
    if (number)
        add_drill_steps(&topic, model, home->topics->drills[number - 1]);
    if (topic.step_count)
        path->topics[path->topic_count++] = topic;
}

/* The list is rebuilt in place at each call, because opening a folder adds a lesson. */
const struct path *path_list_topics(const struct model *model)
{
    static const struct state_type type = {sizeof(struct path)};
    struct path *path = model_state(model, &type);
    const struct topics *topics = home_of(model)->topics;
    const struct home_experiments *experiments = home_get_loaded_experiments(model);
    path->topic_count = 0;
    /* An `order` file need not name the experiments, and each is then a topic of its own. */
    for (uint32_t i = 0; i < experiments->count; i++) {
        if (find_topic_number(topics, experiments->items[i]))
            continue;
        struct path_topic *topic = &path->topics[path->topic_count++];
        *topic = (struct path_topic){.name = experiments->items[i]->title};
        add_experiment_steps(topic, model, i);
    }
    for (uint32_t i = 0; topics && i < topics->count; i++)
        add_numbered_topic(
            path, model, i + 1,
            (struct words){{topics->names[i][LANGUAGE_EN], topics->names[i][LANGUAGE_KO]}});
    add_numbered_topic(path, model, 0, (struct words){{"Your lessons", "내 강의"}});
    return path;
}

const struct path_topic *path_find_topic(const struct model *model, uint32_t step, int *position)
{
    const struct path *path = path_list_topics(model);
    for (int i = 0; i < path->topic_count; i++)
        for (int k = 0; k < path->topics[i].step_count; k++) {
            if (path->topics[i].steps[k] != step)
                continue;
            if (position)
                *position = k;
            return &path->topics[i];
        }
    return NULL;
}

int path_count_done(const struct model *model, const struct path_topic *topic)
{
    int count = 0;
    for (int i = 0; i < topic->step_count; i++)
        count += is_step_done(model, topic->steps[i]);
    return count;
}

uint32_t path_choose_step(const struct model *model, const struct path_topic *topic)
{
    int chosen = 0, max_priority = 0;
    for (int i = 0; i < topic->step_count; i++) {
        struct path_step_info info = path_describe_step(model, topic->steps[i], LANGUAGE_EN);
        int priority = 4 * info.is_started + 2 * info.is_due + !info.is_done;
        if (priority > max_priority) {
            max_priority = priority;
            chosen = i;
        }
    }
    return topic->steps[chosen];
}

/* --- The next step ---------------------------------------------------------------------------- */

uint32_t path_find_next(const struct model *model, uint32_t step)
{
    const struct path *path = path_list_topics(model);
    bool is_past = step == PATH_END;
    for (int i = 0; i < path->topic_count; i++)
        for (int k = 0; k < path->topics[i].step_count; k++) {
            uint32_t candidate = path->topics[i].steps[k];
            if (is_past && !is_step_done(model, candidate))
                return candidate;
            is_past |= candidate == step;
        }
    return PATH_END;
}

struct path_link path_make_link(const struct model *model, uint32_t from, uint32_t to)
{
    static const struct words next_topic = {{"Next topic", "다음 주제"}};
    static const struct words finish = {{"Finish and go home", "마치고 홈으로"}};
    const struct path_topic *topic = path_find_topic(model, to, NULL);
    bool changes_topic = topic != path_find_topic(model, from, NULL);
    struct path_link link = {.step = to, .short_label = &finish};
    if (topic)
        link.short_label = changes_topic ? &next_topic : &path_kinds[to / PATH_KIND_STEPS].button;
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct text label = TEXT(link.label[language]);
        text_add(&label, link.short_label->in[language]);
        if (topic)
            text_printf(&label, ": %s",
                        changes_topic ? topic->name.in[language]
                                      : path_describe_step(model, to, language).title);
    }
    return link;
}

struct path_link path_make_answer_link(const struct model *model,
                                       const struct experiment *experiment)
{
    const struct home *home = home_of(model);
    int index =
        experiment->is_built_in ? home_find_experiment(model, experiment->name) : EXPERIMENT_NONE;
    if (index == EXPERIMENT_NONE)
        return (struct path_link){0};
    /* Any other answer of a topic leads to its main one, unless that has been seen. */
    uint32_t tour = path_make_step(PATH_TOUR, (uint32_t)index);
    if (path_find_topic(model, tour, NULL))
        return path_make_link(model, tour, path_find_next(model, tour));
    for (uint32_t i = 0; i < home->lesson_count; i++)
        if (experiment_is_named_by_lesson(experiment, home->lessons[i]))
            return path_make_link(model, i, home->done[i] ? path_find_next(model, i) : i);
    return (struct path_link){0};
}

void path_select(struct model *model, uint32_t step)
{
    model_home(model);
    home_of(model)->is_in_topic &= step != PATH_END;
    home_select(model, step == PATH_END ? home_next(model) : step);
}

void path_open(struct model *model, uint32_t step)
{
    path_select(model, step);
    if (path_get_kind(step) != PATH_KINDS)
        screen_enter(model, path_kinds[step / PATH_KIND_STEPS].screen, PATH_ENTRY + step);
}
