/*
 * Tests that a search for a question in the user's own words ranks its topic and its answer first.
 */
/* Tier: ci, review, slow. */
#include "tests/unit/fixtures/misses_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/path/home_experiments.h"
#include "lab/modes/search/index/search.h"

#define TOP_RESULTS 3

static struct found found;

/* A topic's story has its own experiment, but the labels name the one that its lessons use. */
static const struct experiment *get_labelled_experiment(const struct model *model,
                                                        const struct found_row *row)
{
    static const char *const stories[][2] = {
        {"master-failure", "replication"},       {"garbage-collection", "websocket"},
        {"multiplexing", "keep-alive"},          {"redundancy", "spof"},
        {"two-servers", "second-server"},        {"brokers", "second-server"},
        {"connection-servers", "second-server"}, {"monitoring", "alarm"}};
    struct experiment *const *experiments = home_get_experiments(model)->items;

    for (size_t i = 0; i < sizeof stories / sizeof *stories; i++)
        if (strcmp(experiments[row->experiment]->name, stories[i][0]) == 0)
            return experiments[home_find_experiment(model, stories[i][1])];
    return experiments[row->experiment];
}

static bool is_row_of_lesson(const struct model *model, const struct found_row *row,
                             uint32_t lesson)
{
    if (row->kind == FOUND_LESSON)
        return row->lesson == lesson;
    return row->kind <= FOUND_EXPERIMENT &&
           experiment_is_named_by_lesson(get_labelled_experiment(model, row),
                                         home_of(model)->lessons[lesson]);
}

static bool is_row_on_topic(const struct model *model, const struct found_row *row, char *id)
{
    for (uint32_t i = 0; i < home_of(model)->lesson_count; i++)
        if (strcmp(home_of(model)->lessons[i]->id + strlen("01-"), id) == 0)
            return is_row_of_lesson(model, row, i);
    return false;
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
            return get_labelled_experiment(model, row) == experiment;
        return row->kind <= FOUND_EXPERIMENT &&
               (row->kind != FOUND_ANSWER || !question[0] ||
                strcmp(questions_get_name(experiment, row->question), question) == 0);
    }
    return is_row_on_topic(model, row, id);
}

static const char *grade_results(struct model *model, const char *ids, const char *question,
                                 bool (*fits)(const struct model *, const struct found_row *,
                                              char *))
{
    search(model, question, &found);
    for (uint32_t i = 0; i < found.count && i < TOP_RESULTS; i++) {
        const char *rest = ids;
        for (char id[64]; text_list_next(&rest, id, sizeof id);)
            if (fits(model, &found.rows[i], id))
                return i == 0 ? NULL : "not first";
    }
    return "not in the first three";
}

static const char *grade_topic(struct model *model, const char *ids, const char *question)
{
    return grade_results(model, ids, question, is_row_on_topic);
}

static const char *grade_answer(struct model *model, const char *ids, const char *question)
{
    return grade_results(model, ids, question, is_row_of_answer);
}

static void only_known_questions_miss_their_topic_or_answer(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    misses_assert_known(&lab->model, "questions", grade_topic);
    misses_assert_known(&lab->model, "answers", grade_answer);
    close_lab(lab);
}

static void every_answer_is_found_by_its_own_question(void **)
{
    static struct found all;

    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_lab(language);
        search_list_answers(&lab->model, &all);
        assert_true(all.count > 0);
        for (uint32_t i = 0; i < all.count; i++) {
            assert_true(search(&lab->model, all.rows[i].name, &found));
            assert_string_equal(found.rows[0].name, all.rows[i].name);
        }
        close_lab(lab);
    }
}

static void a_question_that_has_an_answer_finds_it_first(void **)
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
        {"Keep-Alive 헤더가 뭔가요?", "reuse"},
        {"When is HTTP/3 faster than HTTP/2?", "protocol"},
        {"Redis Pub/Sub or Kafka between chat servers?", "broker"},
        {"Why separate connection servers from message servers?", "split"},
        {"Sentinel or Cluster?", "cluster"},
    };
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

static void search_and_the_planner_agree(void **)
{
    static const char *const questions[] = {"Does MySQL lose data when it crashes?",
                                            "Why does Kafka lose messages when a broker dies?",
                                            "Does PostgreSQL lose data when it crashes?",
                                            "마이에스큐엘은 정전되면 데이터가 유실되나요?"};
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++) {
        const struct search_candidates offered = search_find_candidates(&lab->model, questions[i]);
        assert_true(search(&lab->model, questions[i], &found) && offered.count);
        const struct found_row *row = found.rows;
        while (!row->entry)
            assert_true(++row < found.rows + found.count);
        assert_string_equal(row->entry->id, offered.items[0].entry->id);
    }
    close_lab(lab);
}

static void the_preview_is_the_conclusion_that_matched(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(search(&lab->model, "does a replica repeat a mistaken delete", &found));
    assert_contains(found.rows[0].words, "A replica repeats every write");
    for (uint32_t i = 0; i < found.count && found.rows[i].kind <= FOUND_ANSWER; i++)
        assert_null(strchr(found.rows[i].words, '{'));
    close_lab(lab);
}

static void home_opens_all_questions(void **)
{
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
        cmocka_unit_test(only_known_questions_miss_their_topic_or_answer),
        cmocka_unit_test(every_answer_is_found_by_its_own_question),
        cmocka_unit_test(a_question_that_has_an_answer_finds_it_first),
        cmocka_unit_test(search_and_the_planner_agree),
        cmocka_unit_test(the_preview_is_the_conclusion_that_matched),
        cmocka_unit_test(home_opens_all_questions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
