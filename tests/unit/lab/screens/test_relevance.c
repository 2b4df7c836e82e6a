/* Tests that the lab tells the questions that it answers from those that it does not. */
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/app/open/home_experiments.h"
#include "lab/app/open/home_faq.h"
#include "lab/app/search/faq_match.h"
#include "lab/app/search/search.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/topics.h"

#define MIN_ANSWERED_PERCENT     93
#define MIN_HELD_OUT_PERCENT     74
#define MIN_NOT_ANSWERED_PERCENT 97
#define MIN_PRINTED_SCORE        0.7 /* An entry below it has no chance of being chosen. */

/* `ids` has the form of the first column of tests/search/relevance.tsv. */
static bool is_judged_as(struct model *model, const char *ids, const char *question)
{
    struct relevance found = search_judge(model, question);
    const char *owner = found.entry ? faq_get_owner(found.entry) : "";
    char entry[128] = "", id[128];
    if (found.entry)
        text_printf(&TEXT(entry), "%s/%s", owner, found.entry->id);

    for (const char *rest = ids; text_list_next(&rest, id, sizeof id);) {
        bool is_named = strcmp(id, entry) == 0 || strcmp(id, owner) == 0;
        if (found.level == RELEVANCE_ANSWERED ? is_named : *id == '-')
            return true;
    }
    print_message("%s: %s -> level %d, %s\n", ids, question, (int)found.level, entry);
    return false;
}

static void assert_file_is_judged(struct lab *lab, const char *path, unsigned min_answered_percent)
{
    char *table = read_whole(path);
    char *rest = NULL;
    unsigned counts[2] = {0}, correct[2] = {0};
    for (char *line = strtok_r(table, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        char *question = strchr(line, '\t');
        if (!question)
            continue;
        *question++ = 0;
        counts[*line != '-']++;
        correct[*line != '-'] += is_judged_as(&lab->model, line, question);
    }
    free(table);
    print_message("%u of %u covered questions got their answer, and %u of %u others got one.\n",
                  correct[true], counts[true], counts[false] - correct[false], counts[false]);
    assert_true(counts[true] && 100 * correct[true] >= min_answered_percent * counts[true]);
    assert_true(100 * correct[false] >= MIN_NOT_ANSWERED_PERCENT * counts[false]);
}

static void most_questions_are_judged_correctly(void **state)
{
    assert_file_is_judged(*state, OUTAGE_SOURCE_DIR "/tests/search/relevance.tsv",
                          MIN_ANSWERED_PERCENT);
}

/* OUTAGE_TEST_QUESTIONS names another file to measure. */
static void most_held_out_questions_are_judged_correctly(void **state)
{
    const char *path = getenv("OUTAGE_TEST_QUESTIONS");
    assert_file_is_judged(*state, path ? path : OUTAGE_SOURCE_DIR "/tests/search/held-out.tsv",
                          MIN_HELD_OUT_PERCENT);
}

static void every_entry_is_found_by_its_own_question(void **state)
{
    struct lab *lab = *state;
    const struct faq *faq = home_get_faq(&lab->model);
    assert_true(faq->count > 0);

    for (uint32_t i = 0; i < faq->count; i++) {
        const struct faq_entry *entry = &faq->entries[i];
        char id[128];
        text_printf(&TEXT(id), "%s/%s", faq_get_owner(entry), entry->id);
        assert_true(is_judged_as(&lab->model, id, entry->question.in[i % LANGUAGES]));
    }
}

static void a_study_groups_questions_are_all_judged_correctly(void **state)
{
    static const char *const cases[][2] = {
        {"persistence/data-loss", "Redis는 장애가 나면 데이터가 날아가지 않나요?"},
        {"persistence/data-loss", "Redis가 죽으면 데이터는 어떻게 지키나요?"},
        {"websocket/capacity", "2코어 4GB 서버에서 웹소켓은 몇 개까지 연결할 수 있나요?"},
        {"keep-alive/header", "Keep-Alive 헤더란 무엇인가요?"},
        {"redundancy/spof", "SPOF란 무엇이고 어떻게 해결하나요?"},
        {"02-save-point/enable-aof",
         "If I put `appendonly yes` in redis.conf and restart, is my dump.rdb data kept?"},
        {"replication/three-sentinels", "I have only two servers. Can Sentinel still fail over?"},
        {"slots/shard-replicas,06-slots/lost-shard",
         "레플리카 없는 클러스터에서 노드 하나가 죽으면 다른 키는 되나요?"},
        {"websocket/tomcat-or-webflux", "Will virtual threads let my server hold more WebSockets?"},
        {"02-save-point/misconf", "MISCONF 에러로 Redis 쓰기가 전부 실패해요"},
        {"two-servers/sticky", "Redis Pub/Sub을 써도 스티키 세션이 필요한가요?"},
        {"10-taxi/idle-timeout", "My WebSocket behind nginx drops after exactly 60 seconds"},
        {"keep-alive/idle-race",
         "Should our idle timeout be below Tomcat's so reused connections stop getting resets?"},
        {"-", "Why not LIKE 'x%'?"},
        {"-", "트라이를 메모리에 올려두면 서버가 죽었을 때 어떻게 복구하나요?"},
        {"-", "실무에서는 자동완성을 트라이로 직접 구현하나요, 아니면 Elasticsearch를 쓰나요?"},
        {"-", "글자 칠 때마다 요청을 보내면 서버 부하가 크지 않나요? 디바운싱은 어느 정도가 "
              "적당할까요?"},
        {"-,26-consistent-hashing/shard-key",
         "첫 글자 기준으로 샤딩하면 특정 샤드에 몰리는 문제는 어떻게 해결하나요?"},
        {"-", "MySQL에서 LIKE '검색어%'로 하면 왜 안 되나요?"},
        {"-", "Cache-Control의 private, max-age는 무슨 뜻인가요?"},
        {"-", "CDN이란 무엇이고 CDN이 죽으면 원본 서버는 버틸 수 있나요?"},
        {"-", "pre-signed URL은 왜 쓰나요? Spring 서버로 직접 업로드 받으면 안 되나요?"},
        {"-,13-queue/consumer-crash",
         "트랜스코딩 작업 서버가 중간에 죽으면 그 작업은 어떻게 되나요?"},
        {"queue/why-queue", "메시지 큐를 넣으면 왜 결합도가 낮아지나요?"},
        {"-", "HLS 같은 스트리밍 프로토콜은 TCP인가요 UDP인가요?"},
        {"-", "DAG 모델이 무엇인가요?"},
        {"taxi/websocket-or-polling,10-taxi/long-polling",
         "알림 서비스에 웹소켓 대신 롱 폴링을 쓰는 이유가 뭔가요?"},
        {"-", "두 명이 같은 파일을 동시에 수정하면 충돌은 어떻게 해결하나요?"},
        {"stale-cache/invalidation", "캐시와 DB 사이에 강한 일관성은 어떻게 보장하나요?"},
        {"-", "대용량 파일 업로드 중에 연결이 끊기면 이어 올리기는 어떻게 구현하나요?"},
        {"-", "S3 리전 하나가 장애 나면 파일이 유실되나요?"},
        {"-", "델타 동기화란 무엇인가요?"},
    };
    struct lab *lab = *state;
    unsigned mismatches = 0;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        mismatches += !is_judged_as(&lab->model, cases[i][0], cases[i][1]);
    assert_int_equal(mismatches, 0);
}

static void every_answer_is_found_by_its_own_question(void **state)
{
    struct lab *lab = *state;
    const struct home_experiments *experiments = home_get_experiments(&lab->model);
    unsigned mismatches = 0;
    for (uint32_t i = 0; i < experiments->searchable_count; i++) {
        const struct experiment *experiment = experiments->items[i];
        for (int k = 0; k < questions_count(experiment); k++) {
            if (home_is_question_copy(&lab->model, i, k))
                continue;
            for (int language = 0; language < LANGUAGES; language++) {
                const char *question = questions_get_table(experiment, k)->question.in[language];
                struct relevance found = search_judge(&lab->model, question);
                if (found.level == RELEVANCE_ANSWERED && found.question != RELEVANCE_ABSENT &&
                    topics_is_same_question(experiment, k, experiments->items[found.experiment],
                                            (int)found.question))
                    continue;
                print_message("%s: %s\n", experiment->name, question);
                mismatches++;
            }
        }
    }
    assert_int_equal(mismatches, 0);
}

static void a_request_for_a_definition_is_recognized(void **state)
{
    static const char *const pairs[][2] = {
        {"What is a SPOF, and why is it bad?", "What is the best pool size?"},
        {"What does keep-alive mean?", "What happens when the master dies?"},
        {"Keep-Alive 헤더란?", "Tomcat과 WebFlux 중 무엇을 써야 하나요?"},
        {"SPOF가 뭔가요?", "센티널을 3대 두는 이유가 뭔가요?"},
        {"AOF는 무엇이고 왜 쓰나요?", "Redis는 장애가 나면 데이터가 날아가지 않나요?"}};
    struct lab *lab = *state;
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        assert_true(search_judge(&lab->model, pairs[i][0]).asks_definition);
        assert_false(search_judge(&lab->model, pairs[i][1]).asks_definition);
    }
}

static void cues_ignore_inflection_but_not_word_boundaries(void **state)
{
    static const struct {
        const char *question, *cues;
        uint64_t words;
    } cases[] = {{"Reusing the connections", "reuse connection", 3},
                 {"keepalive", "keep-alive", 1},
                 {"keepalived", "keep-alive", 0},
                 {"clock", "lock", 0},
                 {"the price of 2 cores", "CORS|pricing", 0},
                 {"키가 사라졌어요", "사라지", 2},
                 {"연결을 재사용하면", "연결 재사용", 3},
                 {"레디스클러스터", "$redis+$cluster", 1},
                 {"Redis is slow", "$redis+restart, slow|fast", 4},
                 {"\xea\xb0", "$redis", 0}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct cue_text text;
        cues_read_question(&text, cases[i].question);
        assert_int_equal(cues_match(&text, cases[i].cues), cases[i].words);
    }
}

static int open_shared_lab(void **state)
{
    *state = open_lab(LANGUAGE_EN);
    return 0;
}

static int close_shared_lab(void **state)
{
    close_lab(*state);
    return 0;
}

/* For each question of standard input, prints the judgment, and then each entry's signals.
 * tests/search/fit.py reads them. */
static int print_signals(void)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct faq *faq = home_get_faq(&lab->model);
    for (char line[1024]; fgets(line, sizeof line, stdin);) {
        line[strcspn(line, "\n")] = 0;
        printf("level %d\n", (int)search_judge(&lab->model, line).level);
        for (uint32_t i = 0; i < faq->count; i++) {
            const double *signals = faq_match_get_signals(&lab->model, i);
            if (signals[FAQ_SIGNAL_MEANINGS_RELATIVE] + signals[FAQ_SIGNAL_RANK_RELATIVE] <
                MIN_PRINTED_SCORE)
                continue;
            printf("%s/%s", faq_get_owner(&faq->entries[i]), faq->entries[i].id);
            for (int k = 0; k < FAQ_SIGNALS; k++)
                printf(" %.3f", signals[k]);
            putchar('\n');
        }
    }
    close_lab(lab);
    return 0;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--signals") == 0)
        return print_signals();

    const struct CMUnitTest tests[] = {
        cmocka_unit_test(most_questions_are_judged_correctly),
        cmocka_unit_test(most_held_out_questions_are_judged_correctly),
        cmocka_unit_test(every_entry_is_found_by_its_own_question),
        cmocka_unit_test(a_study_groups_questions_are_all_judged_correctly),
        cmocka_unit_test(every_answer_is_found_by_its_own_question),
        cmocka_unit_test(a_request_for_a_definition_is_recognized),
        cmocka_unit_test(cues_ignore_inflection_but_not_word_boundaries),
    };
    return cmocka_run_group_tests(tests, open_shared_lab, close_shared_lab);
}
