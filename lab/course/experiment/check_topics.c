/* Checks lessons/order against the content that it names. See topics.h. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/paths/drill_paths.h"
#include "lab/course/experiment/lesson_names.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/lesson/lesson.h"

static const struct words topic_lacks = {{"the topic lacks", "주제에 빠진 항목"}};
static const struct words topic_unknown = {{"unknown or repeated entry", "없거나 중복된 항목"}};
static const struct words topic_covers_unknown = {
    {"`tour covers` names no lesson or question", "`tour covers`에 적은 강의나 질문이 없음"}};
static const struct words topic_omits_question = {
    {"no topic or group leads to this question", "어느 주제나 그룹에도 속하지 않은 질문"}};
static const struct words topic_over_limit = {{"over the limit", "한도 초과"}};

struct topics_checker {
    const char *path;
    enum language language;
    experiment_report *report;
    void *user;
    uint32_t error_count;

    struct topics topics;
    struct lesson **lessons; /* Only those that the file lists. */
    struct experiment *experiments[EXPERIMENTS_BUILT_IN_MAX];
    uint32_t reached[EXPERIMENTS_BUILT_IN_MAX]; /* The set of each experiment's listed questions. */
    uint32_t lesson_count, experiment_count, experiment_file_count;
};

/* `entry` may be NULL, and `item` empty. */
static void report_topic_error(struct topics_checker *checker, const struct topic_entry *entry,
                               const struct words *problem, const char *name, const char *item)
{
    char line[2 * CONTENT_PATH_BYTES];
    struct text text = TEXT(line);
    text_printf(&text, "%s:%u: ", checker->path, entry ? entry->line : 1);
    if (entry && entry->topic)
        text_printf(&text, "%s: ", checker->topics.names[entry->topic - 1][checker->language]);
    text_printf(&text, "%s: %s%s%s", problem->in[checker->language], name, item[0] ? ":" : "",
                item);
    checker->report(checker->user, line);
    checker->error_count++;
}

static bool report_unless_read(struct topics_checker *checker, const void *content, const char *why)
{
    if (content)
        return true;
    checker->report(checker->user, why);
    checker->error_count++;
    return false;
}

static void read_topic_content(struct topics_checker *checker)
{
    char why[CONTENT_PATH_BYTES];
    uint32_t count;
    struct content *files = content_paths_list(SHELF_LESSONS, &count);
    uint32_t listed_count = content_paths_order(SHELF_LESSONS, files, count, &checker->topics);
    checker->lessons = (struct lesson **)xcalloc(listed_count + 1, sizeof(struct lesson *));
    for (uint32_t i = 0; i < listed_count; i++) {
        struct lesson *lesson = lesson_open(files[i].path, checker->language, &TEXT_CLEARED(why));
        if (!report_unless_read(checker, lesson, why))
            continue;
        lesson->number = files[i].number;
        checker->lessons[checker->lesson_count++] = lesson;
    }
    content_paths_free(files, count);

    files = content_paths_list(SHELF_EXPERIMENTS, &count);
    for (uint32_t i = 0; i < count && !files[i].own; i++) {
        if (checker->experiment_file_count++ >= EXPERIMENTS_BUILT_IN_MAX)
            continue;
        struct experiment *experiment =
            experiment_open_listed(files[i].path, checker->language, &TEXT_CLEARED(why));
        if (report_unless_read(checker, experiment, why))
            checker->experiments[checker->experiment_count++] = experiment;
    }
    content_paths_free(files, count);
}

static void mark_question_reached(struct topics_checker *checker,
                                  const struct experiment *experiment, int question)
{
    for (uint32_t i = 0; i < checker->experiment_count; i++)
        for (int k = 0; k < questions_count(checker->experiments[i]); k++)
            if (topics_is_same_question(experiment, question, checker->experiments[i], k))
                checker->reached[i] |= bitset_of(k);
}

/* Marks the entry's question as reached. Returns false if the entry names nothing. */
static bool follow_topic_entry(struct topics_checker *checker, const struct topic_entry *entry,
                               struct topic_target *target)
{
    for (uint32_t i = 0; i < checker->experiment_count; i++) {
        const struct experiment *experiment = checker->experiments[i];
        if (strcmp(experiment->name, entry->name) != 0 ||
            !topics_resolve_entry(target, experiment, entry))
            continue;
        if (entry->kind != TOPIC_FORMER && target->question != EXPERIMENT_NONE)
            mark_question_reached(checker, experiment, target->question);
        return true;
    }
    return false;
}

static bool is_cover_known(const struct topics_checker *checker, const struct tour_cover *cover)
{
    for (uint32_t i = 0; i < checker->lesson_count; i++) {
        const struct lesson_text *text = &checker->lessons[i]->text[LANGUAGE_EN];
        if (!topics_names_lesson(cover->lesson, checker->lessons[i]))
            continue;
        for (uint32_t k = 0; cover->question && k < text->question_count; k++)
            if (strcmp(text->questions[k].name, cover->question) == 0)
                return true;
        return !cover->question;
    }
    return false;
}

static bool has_tour_agreement(const struct experiment_tour *tour)
{
    for (int i = 0; i < tour->stop_count; i++)
        if (tour->stops[i].agreement_count)
            return true;
    for (int i = 0; i < tour->response_count; i++)
        if (tour->responses[i]->agreement_count)
            return true;
    return false;
}

static void check_topic_story(struct topics_checker *checker, const struct topic_entry *entry,
                              const struct experiment_tour *tour)
{
    const struct {
        bool is_present;
        struct words name;
    } parts[] = {
        {tour->title.in[LANGUAGE_EN] != NULL, {{"a title in `tour start`", "`tour start`의 제목"}}},
        {tour_find_solo_guess_stop(tour) != EXPERIMENT_NONE,
         {{"a `tour guess` with `tour feedback`", "`tour feedback`이 있는 `tour guess`"}}},
        {tour->ending != TOUR_ENDS_FREELY,
         {{"`tour outage` or `tour decide`", "`tour outage` 또는 `tour decide`"}}},
        {has_tour_agreement(tour),
         {{"`tour expect METRIC is OPTION:COLUMN`", "`tour expect METRIC is OPTION:COLUMN`"}}},
        {tour->takeaway_count == EXPERIMENT_TAKEAWAYS,
         {{"three `tour takeaway` lines", "`tour takeaway` 세 줄"}}}};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (!parts[i].is_present)
            report_topic_error(checker, entry, &topic_lacks, parts[i].name.in[checker->language],
                               "");
}

static void check_topic_tour(struct topics_checker *checker, const struct topic_entry *entry,
                             const struct experiment_tour *tour)
{
    if (!tour) {
        report_topic_error(checker, entry, &topic_lacks, "`tour start`", "");
        return;
    }

    if (entry->kind == TOPIC_STORY)
        check_topic_story(checker, entry, tour);
    if (!tour->answer)
        report_topic_error(checker, entry, &topic_lacks, "`tour answer`", "");
    for (const struct tour_cover *cover = tour->covers; cover < tour->covers + tour->cover_count;
         cover++)
        if (!is_cover_known(checker, cover))
            report_topic_error(checker, entry, &topic_covers_unknown, cover->lesson,
                               cover->question ? cover->question : "");
}

static void check_topic_entry(struct topics_checker *checker, const struct topic_entry *entry)
{
    struct topic_target target = {0};
    bool is_known = entry->kind == TOPIC_ON_CALL;
    if (entry->kind <= TOPIC_FORMER) {
        is_known = follow_topic_entry(checker, entry, &target);
    } else if (entry->kind == TOPIC_DRILL) {
        char *folder = content_paths_find_drill(entry->name);
        is_known = folder != NULL;
        free(folder);
    }

    if (!is_known)
        report_topic_error(checker, entry, &topic_unknown, entry->name, entry->item);
    else if (entry->kind == TOPIC_STORY || entry->kind == TOPIC_TOUR)
        check_topic_tour(checker, entry, target.tour);
}

/* The answer that a listed lesson shows belongs to that lesson's topic. */
static void check_unreached_questions(struct topics_checker *checker)
{
    for (uint32_t i = 0; i < checker->lesson_count; i++) {
        const struct experiment_lesson_names names =
            experiment_read_lesson_names(checker->lessons[i]);
        struct topic_entry entry = {.kind = TOPIC_ANSWER};
        text_add(&TEXT(entry.name), names.answer_experiment);
        text_add(&TEXT(entry.item), names.question);
        follow_topic_entry(checker, &entry, &(struct topic_target){0});
    }

    for (uint32_t i = 0; i < checker->experiment_count; i++)
        for (int k = 0; k < questions_count(checker->experiments[i]); k++)
            if (!bitset_contains(checker->reached[i], k))
                report_topic_error(checker, NULL, &topic_omits_question,
                                   checker->experiments[i]->name,
                                   questions_get_name(checker->experiments[i], k));
}

static bool check_topic_limits(struct topics_checker *checker)
{
    const struct topics *topics = &checker->topics;
    uint32_t item_count = 0;
    for (uint32_t i = 0; i < topics->entry_count; i++)
        item_count += topics->entries[i].kind <= TOPIC_ANSWER;

    const struct {
        uint32_t count, max;
        struct words name;
    } limits[] = {
        {topics->count + topics->omitted_count, MAX_TOPICS, {{"topics and groups", "주제와 그룹"}}},
        {topics->entry_count + topics->omitted_entry_count,
         MAX_TOPIC_ENTRIES,
         {{"entries other than lessons", "강의를 제외한 항목"}}},
        {item_count, TOPICS_MAX_ITEMS, {{"tours and answers", "둘러보기와 답변"}}},
        {checker->experiment_file_count,
         EXPERIMENTS_BUILT_IN_MAX,
         {{"files in lessons/experiments", "lessons/experiments의 파일"}}}};

    bool fits = true;
    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
        if (limits[i].count <= limits[i].max)
            continue;
        char sentence[256];
        TEXT_TEMPLATE(&TEXT_CLEARED(sentence),
                      tr(checker->language, "there are {1} {0}, but at most {2} are used",
                         "{0} {1}개 중 {2}개까지만 사용합니다"),
                      limits[i].name.in[checker->language], GROUPED(limits[i].count),
                      GROUPED(limits[i].max));
        report_topic_error(checker, NULL, &topic_over_limit, sentence, "");
        fits = false;
    }
    return fits;
}

uint32_t topics_check(const char *path, enum language language, experiment_report *report,
                      void *user)
{
    struct topics_checker checker = {
        .path = path, .language = language, .report = report, .user = user};
    read_topic_content(&checker);

    /* Content beyond a limit has not been read, so it would be reported as unknown. */
    if (check_topic_limits(&checker)) {
        for (uint32_t i = 0; i < checker.topics.entry_count; i++)
            check_topic_entry(&checker, &checker.topics.entries[i]);
        check_unreached_questions(&checker);
    }

    while (checker.lesson_count)
        lesson_close(checker.lessons[--checker.lesson_count]);
    while (checker.experiment_count)
        experiment_free(checker.experiments[--checker.experiment_count]);
    free((void *)checker.lessons);
    return checker.error_count;
}
