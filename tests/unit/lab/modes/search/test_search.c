/* Tests search: whole-word matching, common terms in both languages, and the results screen. */
/* Tier: ci, exhaustive, slow. */
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/course/path/home_experiments.h"
#include "lab/main/page_bridge.h"
#include "lab/modes/search/index/match.h"
#include "lab/modes/search/index/search.h"

static struct found found;

static void only_whole_words_match(void **)
{
    static const struct {
        const char *text, *phrase;
        unsigned count;
    } cases[] = {{"a lock blocks the clock", "lock", 1},
                 {"locked", "lock", 0},
                 {"two Locks", "lock", 1},
                 {"one retry", "retries", 1},
                 {"retries", "retry", 1},
                 {"crashes", "crash", 1},
                 {"states", "stat", 0},
                 {"keep-alive", "keepalive", 1},
                 {"keepalive", "keep alive", 1},
                 {"TIME_WAIT", "time-wait", 1},
                 {"Little's law", "littles law", 1},
                 {"single points of failure", "single point of failure", 1},
                 {"hit\nrate", "hit rate", 0},
                 {"커넥션 풀이 고갈", "커넥션풀", 1},
                 {"커넥션풀에서는", "커넥션 풀을", 1},
                 {"누락된 락을", "락", 1},
                 {"풀립니다", "풀", 0},
                 {"복제됩니다", "복제", 1},
                 {"Redis가", "redis의", 1},
                 {"큐는", "큐가", 1},
                 {"속이", "속도", 0},
                 {"anything", "", 0},
                 {"a - b", " - ", 0},
                 {"\xea\xb0", "\xea", 1}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        if (match_count(cases[i].text, cases[i].phrase) != cases[i].count)
            fail_msg("`%s` in `%s`", cases[i].phrase, cases[i].text);
}

static bool has_page(const char *name)
{
    for (uint32_t i = 0; i < found.count; i++)
        if (found.rows[i].kind == FOUND_HELP && strcmp(found.rows[i].name, name) == 0)
            return true;
    return false;
}

/* Returns the first lesson among the top five results, because a few answers and experiments may
 * precede it. */
static uint32_t find_first_lesson(void)
{
    for (uint32_t i = 0; i < found.count && i < 5; i++)
        if (found.rows[i].kind == FOUND_LESSON)
            return found.rows[i].lesson;
    return UINT32_MAX;
}

static void common_terms_find_their_lesson_or_page(void **)
{
    static const struct {
        uint32_t lesson; /* The first lesson in the results, or 0 if a help page is expected. */
        const char *page, *terms;
    } cases[] = {
        {1, NULL, "durability|Persistence|data loss|내구성|영속화|데이터 유실|정전"},
        {2, NULL, "snapshots|RDB|RPO|스냅샷을"},
        {3, NULL, "AOF|fsync|page cache|페이지캐시"},
        {4, NULL, "replication lag|replicas|slave|backups|복제 지연|복제지연이|백업"},
        {5, NULL,
         "failover|fail-over|quorum|split-brain|CAP theorem|redis "
         "failover|페일오버|장애조치|정족수|스플릿브레인"},
        {6, NULL, "sharding|hash slots|hash tag|샤딩|해시 슬롯"},
        {7, NULL,
         "TIME_WAIT|time wait|port exhaustion|half-open connection|3-way handshake|핸드셰이크|포트 "
         "고갈"},
        {8, NULL, "keepalive|HTTP/2|http3|head of line blocking|TLS|지속 연결"},
        {9, NULL,
         "bottleneck|websockets|C10K|event loop|thread pool|GC|병목|웹소켓|쓰레드 풀|논블로킹"},
        {10, NULL, "long polling|SSE|폴링"},
        {11, NULL,
         "round robin|load balancers|pubsub|sticky sessions|scale "
         "out|라운드로빈|로드밸런서|팬아웃"},
        {12, NULL,
         "SPOF|single points of failure|health checks|high availability|단일 "
         "장애점|이중화|헬스체크"},
        {13, NULL, "Kafka|message queues|at-least-once|consumer lag|카프카|메시지큐"},
        {14, NULL, "alerts|Prometheus|monitoring|알람|모니터링"},
        {15, NULL,
         "hit rate|cache-aside|cold cache|thundering herd|stampede|적중률|캐시스탬피드|캐시가"},
        {16, NULL, "Little's law|connection pools|HikariCP|metadata lock|리틀의 법칙|커넥션풀|락"},
        {17, NULL, "redo log|WAL|semi-sync|transactions|반동기 복제|트랜잭션"},
        {18, NULL,
         "metastable|load shedding|retries|circuit "
         "breakers|backpressure|goodput|서킷브레이커|재시도|부하 차단"},
        {19, NULL, "isolation levels|lost update|optimistic locking|격리 수준|낙관적 락|비관적락"},
        {20, NULL, "distributed locks|Redisson|redis lock|fencing token|분산락|분산 락|워치독"},
        {21, NULL, "idempotency|Idempotency-Key|double payment|멱등성|멱등키|중복 결제"},
        {22, NULL, "cache invalidation|stale cache|@CacheEvict|캐시 무효화|캐시 정합성"},
        {0, "deadlock_timeout", "deadlocks|교착 상태"},
        {0, "hpa", "autoscaling|k8s|오토 스케일링"},
        {0, "bulkhead", "벌크헤드"},
        {0, "deploy", "rolling update|무중단 배포"},
        {0, "dead-letter", "DLQ"},
        {0, "limit", "load tests|부하 테스트"},
        {0, "power-cut", "powercut"}};
    struct lab *lab = open_lab(LANGUAGE_EN);
    unsigned count = 0;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char terms[400], *rest;
        snprintf(terms, sizeof terms, "%s", cases[i].terms);
        for (char *term = strtok_r(terms, "|", &rest); term;
             term = strtok_r(NULL, "|", &rest), count++)
            if (!search(&lab->model, term, &found) || found.note ||
                (cases[i].page ? !has_page(cases[i].page)
                               : find_first_lesson() != lesson_numbered(lab, cases[i].lesson)))
                fail_msg("`%s` finds `%s` first", term, found.rows[0].name);
    }
    assert_true(count >= 100);
    assert_true(search(&lab->model, "how to run a load test", &found) && has_page("limit"));
    close_lab(lab);
}

static void a_topic_that_is_not_simulated_gets_a_note(void **)
{
    static const char *const terms[] = {
        "Elasticsearch", "MongoDB replication", "grpc",      "CDN",    "DNS",
        "sagas",         "certificates",        "실행 계획", "Redlock"};
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof terms / sizeof *terms; i++) {
        assert_true(search(&lab->model, terms[i], &found));
        assert_non_null(found.note);
        assert_int_equal(found.rows[0].kind, FOUND_LESSON);
    }
    close_lab(lab);
}

static void a_question_leads_to_its_answer_or_scene(void **)
{
    static const char *const cases[][2] = {
        {"RDB or AOF against a power cut", "losing data?"},
        {"What do frequent snapshots cost?", "take a snapshot?"},
        {"what does appendfsync always cost", "persistence cost at our size"},
        {"is a short sentinel timeout bad", "silent master?"},
        {"how many websockets fit", "one Spring server hold?"},
        {"websocket or polling", "or polling?"},
        {"which HTTP version handles packet loss", "HTTP/2 or HTTP/3?"},
        {"cost of removing every SPOF", "What is a SPOF"},
        {"4-way close and TIME_WAIT", "4-way close"},
        {"how long does redis take to load", "how long is a restart?"},
        {"레디스 데이터가 날아가면 어떻게 하나요?", "losing data?"},
        {"Redis SPOF", "Test the Redis SPOF"},
    };
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        bool is_offered = false;
        assert_true(search(&lab->model, cases[i][0], &found));
        /* The lesson on the same subject may come first. */
        for (const struct found_row *row = found.rows; row < found.rows + 3; row++)
            is_offered |= strstr(row->name, cases[i][1]) != NULL;
        if (!is_offered)
            fail_msg("`%s` leads to `%s`", cases[i][0], found.rows[0].name);
    }
    close_lab(lab);
}

static void an_isolation_anomaly_leads_to_its_experiment(void **)
{
    static const char *const cases[][2] = {{"dirty read", "dirty-read"},
                                           {"read uncommitted", "dirty-read"},
                                           {"non-repeatable read", "non-repeatable-read"},
                                           {"phantom", "phantom-read"},
                                           {"팬텀 리드", "phantom-read"},
                                           {"write skew", "write-skew"},
                                           {"쓰기 왜곡", "write-skew"}};
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_true(search(&lab->model, cases[i][0], &found));
        const struct home_experiments *experiments = home_get_experiments(&lab->model);
        assert_int_equal(found.rows[0].kind, FOUND_EXPERIMENT);
        assert_string_equal(experiments->items[found.rows[0].experiment]->name, cases[i][1]);
        assert_true(found.rows[0].experiment >= experiments->count); /* Home does not show it. */
        assert_true(has_page("transaction_isolation"));
    }
    close_lab(lab);
}

static uint32_t find_system_rank(const char *file)
{
    uint32_t rank = 0;
    while (rank < found.count && strcmp(found.rows[rank].words, file) != 0)
        rank++;
    return rank < found.count ? rank : UINT32_MAX;
}

static void a_question_about_a_shipped_system_offers_it(void **)
{
    static const struct {
        const char *query, *file;
        uint32_t max_rank;
    } cases[] = {{"size a coupon event", "coupon-event.lab", 0},
                 {"쿠폰 이벤트에 서버가 몇 대 필요할까", "coupon-event.lab", 3},
                 {"how many servers for a coupon event", "coupon-event.lab", 3},
                 {"delivery tracking capacity", "delivery-tracking.lab", 0},
                 {"배달 추적 용량", "delivery-tracking.lab", 0}};
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_true(search(&lab->model, cases[i].query, &found));
        if (find_system_rank(cases[i].file) > cases[i].max_rank)
            fail_msg("`%s` does not offer %s", cases[i].query, cases[i].file);
    }

    assert_true(search(&lab->model, "how do I publish an event", &found));
    assert_int_equal(find_system_rank("coupon-event.lab"), UINT32_MAX);
    close_lab(lab);
}

static void the_terms_of_system_design_lead_to_a_world_or_a_lesson(void **)
{
    static const struct {
        const char *terms[LANGUAGES], *world;
        uint32_t lesson;
    } cases[] = {
        {{[LANGUAGE_EN] = "gap lock", [LANGUAGE_KO] = "갭 락"}, "outage gap-lock", 0},
        {{[LANGUAGE_EN] = "presence", [LANGUAGE_KO] = "접속 상태"}, "outage presence", 0},
        {{[LANGUAGE_EN] = "waiting room", [LANGUAGE_KO] = "대기실"}, "outage waiting-room", 0},
        {{[LANGUAGE_EN] = "token bucket", [LANGUAGE_KO] = "토큰 버킷"}, NULL, 25},
        {{[LANGUAGE_EN] = "sliding window", [LANGUAGE_KO] = "슬라이딩 윈도우"}, NULL, 25},
        {{[LANGUAGE_EN] = "Snowflake", [LANGUAGE_KO] = "스노우플레이크"}, NULL, 27}};
    for (int language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_lab((enum language)language);
        for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
            const char *term = cases[i].terms[language];
            if (!search(&lab->model, term, &found) ||
                (cases[i].world
                     ? !found.note || !strstr(found.note, cases[i].world)
                     : found.rows[0].kind != FOUND_LESSON ||
                           found.rows[0].lesson != lesson_numbered(lab, cases[i].lesson)))
                fail_msg("`%s` does not lead to its world or lesson", term);
        }
        close_lab(lab);
    }
}

static void submit_search(struct lab *lab, const char *query)
{
    type(lab, "/");
    field_set(&lab->model.field, query);
    press(lab, KEY_CODE_ENTER);
}

static void help_searches_for_a_word_without_a_page(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    lab->model.slices = true;
    type(lab, "s");
    press(lab, KEY_CODE_ENTER);
    type(lab, ":help CDN");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "CDNs are not simulated");
    close_lab(lab);
}

static void results_open_with_one_click(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    submit_search(lab, "appendonly");
    page_click_on(lab, "setting     appendonly");
    assert_shows(lab, "Default: no");
    assert_shows(lab, "Values: yes|no");
    press(lab, KEY_CODE_ESCAPE);
    submit_search(lab, "qqqq");
    assert_shows(lab, "No results");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "/ appendonly");
    submit_search(lab, "unterminated quote");
    assert_shows(lab, "add the closing");
    submit_search(lab, "CDN");
    assert_shows(lab, "CDNs are not simulated");
    type(lab, "L");
    assert_shows(lab, "CDN은 시뮬레이션하지 않습니다");
    page_click_on(lab, "캐시 재시작과 만료");
    assert_int_equal(flow_of(&lab->model)->lesson->number, 15);
    close_lab(lab);
}

static void a_weak_match_is_only_related(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const struct found *shown = found_of(&lab->model);
    submit_search(lab, "How do I secure a WebSocket connection?");
    assert_shows(lab, "No lesson clearly answers this");
    for (uint32_t i = 0; i < shown->count; i++)
        assert_int_equal(shown->rows[i].is_related, shown->rows[i].kind <= FOUND_BELIEF);
    submit_search(lab, "Is a replica a backup?");
    assert_null(shown->note);
    assert_false(shown->rows[0].is_related);
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "/ Is a replica a backup?");
    close_lab(lab);
}

static void a_result_opens_at_its_passage_and_escape_returns(void **)
{
    static const char *const cases[][2] = {
        {"MISCONF 에러로 Redis 쓰기가 전부 실패해요", "MISCONF"},
        {"My WebSocket behind nginx drops after exactly 60 seconds", "proxy_read_timeout"},
        {"B-tree", "B-tree"},
        {"eager loading", "FetchType.EAGER"}};
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    for (size_t i = 0; i < 2 * (sizeof cases / sizeof *cases); i++) {
        page_resize(lab, i % 2 ? 40 : 80, i % 2 ? 33 : 24);
        submit_search(lab, cases[i / 2][0]);
        press(lab, KEY_CODE_ENTER);
        assert_shows(lab, cases[i / 2][1]);
        assert_shows(lab, "Open the lesson");
        page_assert_nothing_cut(lab);
        assert_null(flow_of(&lab->model)->lesson); /* Only an open lesson stores progress. */
        press(lab, KEY_CODE_ESCAPE);
        assert_string_equal(lab->model.screen->name, "results");
    }
    page_resize(lab, 80, 24); /* A phone has no card, whose button shows the language. */
    submit_search(lab, "fsync");
    press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_ENTER);
    page_click_on(lab, "Open the lesson");
    assert_non_null(flow_of(&lab->model)->lesson);
    type(lab, "L");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "해당 부분 읽기");
    assert_int_equal(found_of(&lab->model)->cursor, 1);
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, lab->model.screens[0]);
    close_lab(lab);
}

static void an_answer_opens_at_the_note_that_matched(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    submit_search(lab, "spring.task.execution.pool subscriptions");
    assert_non_null(strstr(found_of(&lab->model)->rows[0].name, "How many chat users"));
    page_click_on(lab, "How many chat users");
    assert_shows(lab, "Notes");
    assert_shows(lab, "spring.task.execution");
    page_click_on(lab, "Show the answer");
    press(lab, KEY_CODE_ESCAPE);
    assert_string_equal(lab->model.screen->name, "results");
    close_lab(lab);
}

static void the_browsers_back_returns_to_the_results(void **)
{
    char address[LINE_BYTES] = "";
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    submit_search(lab, "Is a replica a backup?");
    press(lab, KEY_CODE_DOWN);
    assert_true(location_address_add(&TEXT(address), &lab->model));
    press(lab, KEY_CODE_ENTER);
    lab->model.slices = true; /* Only an interactive screen restores a list. */
    location_go(&lab->model, address);
    assert_shows(lab, "/ Is a replica a backup?");
    assert_int_equal(found_of(&lab->model)->cursor, 1);
    close_lab(lab);
}

static void nothing_is_cut(void **)
{
    static const int sizes[][2] = {{40, 33}, {57, 41}, {80, 23}, {103, 31}, {120, 40}, {200, 60}};
    for (int language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_lab((enum language)language);
        for (int query = 0; query < 2; query++) {
            submit_search(lab, query ? "distributed lock" : "timeout");
            for (size_t i = 0; i < 3 * (sizeof sizes / sizeof *sizes); i++) {
                page_resize(lab, sizes[i / 3][0], sizes[i / 3][1]);
                press(lab, i % 3 == 0   ? KEY_CODE_HOME
                           : i % 3 == 1 ? KEY_CODE_PAGE_DOWN
                                        : KEY_CODE_END);
                page_assert_nothing_cut(lab);
                assert_shows(lab, "▌");
            }
        }
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_whole_words_match),
        cmocka_unit_test(common_terms_find_their_lesson_or_page),
        cmocka_unit_test(a_topic_that_is_not_simulated_gets_a_note),
        cmocka_unit_test(a_question_leads_to_its_answer_or_scene),
        cmocka_unit_test(an_isolation_anomaly_leads_to_its_experiment),
        cmocka_unit_test(a_question_about_a_shipped_system_offers_it),
        cmocka_unit_test(the_terms_of_system_design_lead_to_a_world_or_a_lesson),
        cmocka_unit_test(help_searches_for_a_word_without_a_page),
        cmocka_unit_test(results_open_with_one_click),
        cmocka_unit_test(a_weak_match_is_only_related),
        cmocka_unit_test(a_result_opens_at_its_passage_and_escape_returns),
        cmocka_unit_test(an_answer_opens_at_the_note_that_matched),
        cmocka_unit_test(the_browsers_back_returns_to_the_results),
        cmocka_unit_test(nothing_is_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
