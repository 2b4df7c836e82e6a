/* Finds and opens experiments: the built-in ones, those of lessons, and users' files. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/file_system.h"
#include "lab/base/paths/content_paths.h"
#include "lab/course/experiment/experiment.h"
#include "lab/course/experiment/lesson_names.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/reading.h"
#include "sim/engine/str.h"

static bool is_built_in_path(const char *path)
{
    char bundled_folder[CONTENT_PATH_BYTES], built_in[CONTENT_PATH_BYTES],
        real_path[CONTENT_PATH_BYTES], real_built_in[CONTENT_PATH_BYTES];
    if (!content_paths_home(SHELF_EXPERIMENTS, bundled_folder))
        return false;
    text_printf(&TEXT(built_in), "%s/%s", bundled_folder, path_base(path));
    return file_real_path(path, real_path) && file_real_path(built_in, real_built_in) &&
           strcmp(real_path, real_built_in) == 0;
}

void experiment_detect_built_in(struct experiment *experiment)
{
    experiment->is_built_in = is_built_in_path(experiment->path);
    for (int i = 0; i < experiment->question_count; i++)
        if (experiment->questions[i].included)
            experiment->questions[i].included->is_built_in = experiment->is_built_in;
}

static struct experiment *open_experiment_file(const char *path, enum language language,
                                               struct text *error_text)
{
    struct error error;
    char *source = reading_file(path, NULL, &error);
    struct experiment *experiment =
        source ? experiment_parse(path, source, SIZE_MAX, language, error_text) : NULL;
    if (!source)
        error_add(error_text, &error, language);
    free(source);
    return experiment;
}

struct experiment *experiment_open_listed(const char *path, enum language language,
                                          struct text *error_text)
{
    struct experiment *experiment = open_experiment_file(path, language, error_text);
    if (experiment)
        experiment_detect_built_in(experiment);
    return experiment;
}

static void append_front_matter_error(struct text *error_text, const struct lesson *lesson,
                                      const struct error_code *id, const char *word,
                                      enum language language)
{
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    struct error error;
    error_set(&error, id, 0, word);
    error.line = text->front[FRONT_EXPLORE].line;
    language_error(error_text, text->path, NULL, &error, language);
}

/* The name is that of a file in the lesson's folder, or else of a listed experiment. */
static struct experiment *open_named_by_lesson(const struct lesson *lesson, const char *name,
                                               enum language language, struct text *error_text)
{
    char path[CONTENT_PATH_BYTES];
    text_printf(&TEXT(path), "%.*s%s", (int)(strlen(lesson->world_path) - strlen("world.lab")),
                lesson->world_path, name);
    if (file_type_of(path) == FILE_TYPE_REGULAR)
        return open_experiment_file(path, language, error_text);
    char *listed = content_paths_find(SHELF_EXPERIMENTS, name);
    struct experiment *experiment =
        listed ? experiment_open_listed(listed, language, error_text) : NULL;
    free(listed);
    return experiment;
}

/* Returns the question that the lesson names, or else the first. For an unknown name, it reports
 * the error and returns EXPERIMENT_NONE. */
static int find_lesson_question(const struct lesson *lesson, const struct experiment *experiment,
                                enum language language, struct text *error_text)
{
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    const char *options = text->front[FRONT_EXPLORE].words;
    for (char word[128]; options && text_list_next(&options, word, sizeof word);) {
        struct error error;
        if (!str_after_prefix(word, QUESTION_WORD))
            continue;
        int index = questions_parse_name(experiment, word + strlen(QUESTION_WORD), &error);
        error.line = text->front[FRONT_EXPLORE].line;
        if (index == EXPERIMENT_NONE)
            language_error(error_text, text->path, NULL, &error, language);
        return index;
    }
    return 0;
}

/* Returns NULL without a reason if the lesson's `explore:` line has no such option. */
static struct experiment *open_tradeoffs_option(const struct lesson *lesson, enum language language,
                                                struct text *error_text)
{
    const char *options = lesson->text[LANGUAGE_EN].front[FRONT_EXPLORE].words;
    for (char word[128]; options && text_list_next(&options, word, sizeof word);) {
        if (!str_after_prefix(word, TRADEOFFS_OPTION))
            continue;
        const char *name = word + strlen(TRADEOFFS_OPTION);
        struct experiment *experiment = open_named_by_lesson(lesson, name, language, error_text);
        if (experiment && experiment->question_count)
            return experiment;
        if (!error_text->used)
            append_front_matter_error(error_text, lesson,
                                      experiment ? ERROR_TRADEOFFS_NONE : ERROR_EXPLORE_UNKNOWN,
                                      name, language);
        experiment_free(experiment);
    }
    return NULL;
}

bool experiment_is_named_by_lesson(const struct experiment *experiment, const struct lesson *lesson)
{
    const struct experiment_lesson_names names = experiment_read_lesson_names(lesson);
    return strcmp(names.experiment, experiment->name) == 0 ||
           strcmp(names.answer_experiment, experiment->name) == 0;
}

/* The front matter has `explore: EXPERIMENT [TOUR] [tradeoffs=EXPERIMENT] [question=NAME]`. Without
 * it, the lines are in world.lab, whose scheduled faults belong to the questions and are left out.
 */
static struct experiment *open_lesson_experiment(const struct lesson *lesson,
                                                 enum language language, struct text *error_text)
{
    const struct front_line *front = lesson->text[LANGUAGE_EN].front;
    const char *options = front[FRONT_EXPLORE].words ? front[FRONT_EXPLORE].words : "";
    char name[128] = "";
    struct experiment *experiment = NULL;
    if (!lesson_has_experiment(lesson))
        return NULL;
    if (text_list_next(&options, name, sizeof name)) {
        experiment = open_named_by_lesson(lesson, name, language, error_text);
    } else {
        experiment = experiment_parse(lesson->world_path, lesson->world,
                                      lesson_script_built(lesson->world), language, error_text);
    }
    if (!experiment && !error_text->used)
        append_front_matter_error(error_text, lesson, ERROR_EXPLORE_UNKNOWN, name, language);
    if (!experiment)
        return NULL;
    /* Report a mistake in an option now, rather than at the end of the lesson. */
    size_t reported = error_text->used;
    struct experiment *tradeoffs_experiment = open_tradeoffs_option(lesson, language, error_text);
    if (error_text->used == reported)
        find_lesson_question(lesson, tradeoffs_experiment ? tradeoffs_experiment : experiment,
                             language, error_text);
    experiment_free(tradeoffs_experiment);
    if (error_text->used == reported)
        return experiment;
    experiment_free(experiment);
    return NULL;
}

struct experiment *experiment_open_lesson(const struct lesson *lesson,
                                          const struct experiment_tour **tour,
                                          enum language language, struct text *error_text)
{
    const struct experiment_lesson_names names = experiment_read_lesson_names(lesson);
    struct experiment *experiment = open_lesson_experiment(lesson, language, error_text);
    const char *name = names.tour;
    *tour = experiment && experiment->tour_count ? &experiment->tours[0] : NULL;
    if (!experiment || !name[0])
        return experiment;
    *tour = experiment_find_tour(experiment, name);
    if (*tour)
        return experiment;
    append_front_matter_error(error_text, lesson, ERROR_EXPLORE_TOUR, name, language);
    experiment_free(experiment);
    return NULL;
}

struct experiment *tradeoffs_open_lesson_experiment(const struct lesson *lesson,
                                                    enum language language)
{
    char error_text[CONTENT_PATH_BYTES] = "";
    struct experiment *experiment = open_tradeoffs_option(lesson, language, &TEXT(error_text));
    if (!experiment)
        experiment = open_lesson_experiment(lesson, language, &TEXT(error_text));
    int index = experiment && experiment->question_count
                    ? find_lesson_question(lesson, experiment, language, &TEXT(error_text))
                    : EXPERIMENT_NONE;
    if (index != EXPERIMENT_NONE)
        return questions_select(experiment, index);
    experiment_free(experiment);
    return NULL;
}

static struct experiment *open_in_lesson_folder(const char *folder,
                                                const struct experiment_tour **tour,
                                                enum language language, struct text *error_text)
{
    struct lesson *lesson = lesson_open(folder, language, error_text);
    struct experiment *experiment =
        lesson ? experiment_open_lesson(lesson, tour, language, error_text) : NULL;
    struct error error;
    if (!experiment && !error_text->used) {
        error_set(&error, ERROR_EXPLORE_NO_EXPERIMENT, 0, lesson ? lesson->id : folder);
        error_add(error_text, &error, language);
    }
    lesson_close(lesson);
    return experiment;
}

struct experiment *experiment_open_by_name_or_path(const char *name, bool trusted,
                                                   const struct experiment_tour **tour,
                                                   enum language language, struct text *error_text)
{
    bool is_path = trusted && content_is_path(name);
    struct experiment *experiment = NULL;
    enum shelf category = SHELF_EXPERIMENTS;
    char *found_path = is_path ? NULL : content_paths_find(category, name);
    *tour = NULL;
    if (!found_path && !is_path)
        found_path = content_paths_look_up(name, &category);
    const char *path = is_path ? name : found_path;
    if (found_path && category == SHELF_EXPERIMENTS) {
        experiment = experiment_open_listed(found_path, language, error_text);
    } else if (path &&
               (category == SHELF_LESSONS || (is_path && file_type_of(path) == FILE_TYPE_FOLDER))) {
        experiment = open_in_lesson_folder(path, tour, language, error_text);
    } else if (path && (is_path || category == SHELF_WORLDS)) {
        experiment = open_experiment_file(path, language, error_text);
    } else {
        struct error error;
        error_set(&error, ERROR_EXPLORE_UNKNOWN, 0, name);
        error_add(error_text, &error, language);
    }
    free(found_path);
    if (experiment && !*tour && experiment->tour_count)
        *tour = &experiment->tours[0];
    return experiment;
}
