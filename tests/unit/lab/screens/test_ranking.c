/*
 * Tests that a search for a question in the user's own words ranks its topic and its answer first.
 */
#include "tests/unit/fixtures/meeting_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/open/home_experiments.h"
#include "lab/app/search/search.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/topics.h"

#define MIN_RELEVANT_PERCENT 90

static struct found found;

static bool is_row_of_lesson(const struct model *model, const struct found_row *row,
                             uint32_t lesson)
{
    if (row->kind == FOUND_LESSON)
        return row->lesson == lesson;
    return row->kind <= FOUND_EXPERIMENT &&
           experiment_is_named_by_lesson(home_get_experiments(model)->items[row->experiment],
                                         home_of(model)->lessons[lesson]);
}

static bool is_row_on_topic(const struct model *model, const struct found_row *row, char *id)
{
    for (uint32_t i = 0; i < home_of(model)->lesson_count; i++)
        if (strcmp(home_of(model)->lessons[i]->id + strlen("01-"), id) == 0)
            return is_row_of_lesson(model, row, i);
    return false;
}

/* A topic's story has its own experiment, which includes or replaces the answers of its lessons. */
static bool is_row_of_story(const struct model *model, const struct found_row *row,
                            const struct experiment *experiment, const char *question)
{
    const struct experiment *story = home_get_experiments(model)->items[row->experiment];
    for (int i = 0; question[0] && row->kind == FOUND_ANSWER && i < questions_count(experiment);
         i++)
        if (topics_is_same_question(story, row->question, experiment, i))
            return strcmp(questions_get_name(experiment, i), question) == 0;

    return row->experiment == found.relevance.experiment &&
           found.relevance.lesson != RELEVANCE_ABSENT &&
           experiment_is_named_by_lesson(experiment,
                                         home_of(model)->lessons[found.relevance.lesson]);
}

/* The answer fits, and so does its experiment or lesson, but another answer of theirs does not. */
static bool is_row_of_answer(const struct model *model, const struct found_row *row, char *id)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    char *question = NULL;
    const char *name = strtok_r(id, "/", &question);
    for (uint32_t i = 0; i < experiments->searchable_count; i++) {
        const struct experiment *experiment = experiments->items[i];
        if (strcmp(experiment->name, name) != 0)
            continue;
        if (row->kind == FOUND_LESSON)
            return experiment_is_named_by_lesson(experiment, home_of(model)->lessons[row->lesson]);
        if (row->kind <= FOUND_EXPERIMENT && row->experiment != i)
            return is_row_of_story(model, row, experiment, question);
        return row->kind <= FOUND_EXPERIMENT &&
               (row->kind != FOUND_ANSWER || !question[0] ||
                strcmp(questions_get_name(experiment, row->question), question) == 0);
    }
    return is_row_on_topic(model, row, id);
}

static void assert_most_first_results_fit(const char *path,
                                          bool (*fits)(const struct model *model,
                                                       const struct found_row *row, char *id))
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    char *table = read_whole(path), *rest = NULL;
    unsigned count = 0, relevant = 0;
    for (char *line = strtok_r(table, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        char *question = strchr(line, '\t');
        const char *ids = line;
        bool is_relevant = false;
        if (!question)
            continue;
        *question++ = 0;
        search_lessons_and_answers(&lab->model, question, &found);
        for (char id[64]; found.count && text_list_next(&ids, id, sizeof id);)
            is_relevant |= fits(&lab->model, &found.rows[0], id);
        count++;
        relevant += is_relevant;
        if (!is_relevant)
            print_message("%s: %s -> %s\n", line, question, found.rows[0].name);
    }
    print_message("%u of %u questions found a fitting result first.\n", relevant, count);
    assert_true(count > 0 && 100 * relevant >= MIN_RELEVANT_PERCENT * count);
    free(table);
    close_lab(lab);
}

static void most_questions_find_their_topic_first(void **state)
{
    (void)state;
    assert_most_first_results_fit(OUTAGE_SOURCE_DIR "/tests/search/questions.tsv", is_row_on_topic);
}

static void most_questions_find_no_other_answer_first(void **state)
{
    (void)state;
    assert_most_first_results_fit(OUTAGE_SOURCE_DIR "/tests/search/answers.tsv", is_row_of_answer);
}

static void a_question_that_has_an_answer_finds_it_first(void **state)
{
    static const char *const cases[][2] = {
        {"how long does a Redis restart take with 8 GB", "size"},
        {"how long does a Redis restart take", "size"},
        {"레디스 재시작 얼마나 걸려요?", "size"},
        {"should we shard redis", "cluster"},
        {"Does Redis lose data in a crash?", "loss"},
        {"Is a replica a backup?", "backup"},
        {"레플리카가 있으면 백업은 필요 없나요?", "backup"},
        {"Why three Sentinels and not two?", "sentinels"},
        {"센티널은 왜 3대인가요?", "sentinels"},
        {"Can one server hold 30,000 chat users?", "chat"},
        {"2코어 4GB 서버에서 웹소켓은 몇 개까지 연결할 수 있나요?", "chat"},
        {"Keep-Alive 헤더란 무엇인가요?", "reuse"},
        {"When is HTTP/3 faster than HTTP/2?", "protocol"},
        {"Redis Pub/Sub or Kafka between chat servers?", "broker"},
        {"Why separate connection servers from message servers?", "split"},
        {"Sentinel or Cluster?", "cluster"},
    };
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    unsigned mismatches = 0;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct found_row *row = &found.rows[0];
        search(&lab->model, cases[i][0], &found);
        const struct experiment *experiment =
            home_get_experiments(&lab->model)->items[row->experiment];
        if (row->kind == FOUND_ANSWER &&
            strcmp(questions_get_name(experiment, row->question), cases[i][1]) == 0)
            continue;
        print_message("%s -> %s\n", cases[i][0], row->name);
        mismatches++;
    }
    assert_int_equal(mismatches, 0);
    close_lab(lab);
}

static void the_preview_is_the_conclusion_that_matched(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(search(&lab->model, "does a replica repeat a mistaken delete", &found));
    assert_contains(found.rows[0].words, "A replica repeats every write");
    for (uint32_t i = 0; i < found.count && found.rows[i].kind <= FOUND_ANSWER; i++)
        assert_null(strchr(found.rows[i].words, '{'));
    close_lab(lab);
}

static void home_opens_all_questions(void **state)
{
    (void)state;
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    press(lab, KEY_CODE_END);
    press(lab, KEY_CODE_ENTER);
    page_assert_nothing_cut(lab);
    page_click_on(lab, "Is a replica a backup?");
    assert_shows(lab, "Watch out");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(most_questions_find_their_topic_first),
        cmocka_unit_test(most_questions_find_no_other_answer_first),
        cmocka_unit_test(a_question_that_has_an_answer_finds_it_first),
        cmocka_unit_test(the_preview_is_the_conclusion_that_matched),
        cmocka_unit_test(home_opens_all_questions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
