/*
 * Tests that a search for a question in the user's own words ranks its topic and its answer first.
 */
#include "tests/unit/fixtures/meeting_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/open/home_experiments.h"
#include "lab/app/search/search.h"
#include "lab/course/experiment/questions.h"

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

static bool is_row_relevant(const struct model *model, const struct found_row *row, const char *ids)
{
    for (char id[64]; text_list_next(&ids, id, sizeof id);)
        for (uint32_t i = 0; i < home_of(model)->lesson_count; i++)
            if (strcmp(home_of(model)->lessons[i]->id + strlen("01-"), id) == 0 &&
                is_row_of_lesson(model, row, i))
                return true;
    return false;
}

static void most_questions_find_their_topic_first(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    char *table = read_whole(OUTAGE_SOURCE_DIR "/tests/search/questions.tsv"), *rest = NULL;
    unsigned count = 0, relevant = 0;
    for (char *ids = strtok_r(table, "\n", &rest); ids; ids = strtok_r(NULL, "\n", &rest)) {
        char *question = strchr(ids, '\t');
        if (!question)
            continue;
        *question++ = 0;
        count++;
        search_lessons_and_answers(&lab->model, question, &found);
        if (found.count && is_row_relevant(&lab->model, &found.rows[0], ids))
            relevant++;
        else
            print_message("%s: %s -> %s\n", ids, question, found.rows[0].name);
    }
    print_message("%u of %u questions found their topic first.\n", relevant, count);
    assert_true(count > 0 && 100 * relevant >= MIN_RELEVANT_PERCENT * count);
    free(table);
    close_lab(lab);
}

static void a_question_that_has_an_answer_finds_it_first(void **state)
{
    static const char *const cases[][2] = {
        {"how long does a Redis restart take with 8 GB", "size"},
        {"Does kill -9 lose data with the AOF?", "loss"},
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

static void the_preview_is_the_sentence_that_matched(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(search(&lab->model, "does a replica repeat a mistaken delete", &found));
    assert_contains(found.rows[0].words, "it repeats a mistaken delete");
    for (uint32_t i = 0; i < found.count && found.rows[i].kind <= FOUND_ANSWER; i++)
        assert_null(strchr(found.rows[i].words, '{'));
    close_lab(lab);
}

static void home_opens_all_questions(void **state)
{
    (void)state;
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    press(lab, KEY_CODE_UP);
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
        cmocka_unit_test(a_question_that_has_an_answer_finds_it_first),
        cmocka_unit_test(the_preview_is_the_sentence_that_matched),
        cmocka_unit_test(home_opens_all_questions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
