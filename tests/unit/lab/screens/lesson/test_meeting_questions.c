/* A meeting starts from the group's questions and ends with their answers. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/app/search/sentence.h"
#include "lab/screens.h"

#define REDIS_QUESTION    "Redis는 장애가 나면 데이터가 날아가지 않나요?"
#define MAX_SUMMARY_LINES 130

static const char group_questions[] = "1. " REDIS_QUESTION "\n"
                                      "2. 2코어 4GB 서버에서 웹소켓은 몇 개까지 연결할 수 있나요?\n"
                                      "3. Keep-Alive 헤더란 무엇인가요?\n"
                                      "4. SPOF란 무엇이고 어떻게 해결하나요?\n";

/* What a group believed beforehand, and the words on a screen that confirm or refute it. */
static const char *const beliefs[][2] = {
    {"Redis can lose data", "8,520건이 모두 유실됐습니다"},
    {"The AOF loses little", "정전이 나도 1초 정도의 쓰기만 잃습니다"},
    {"RDB takes periodic snapshots", "RDB 스냅샷은 약 15초마다"},
    {"RDB with the AOF gives the best of both", "유실과 로드 시간은 그대로입니다"},
    {"Short intervals cost load", "자주 저장할수록 부담이 커서"},
    {"Replication gives high availability", "페일오버는 성공했지만 서비스는 여전히 중단"},
    {"WebSockets are more immediate than polling", "폴링과 달리 메시지를 바로"},
    {"A connection costs 30 to 60 KB", "절반은 힙 밖의 압축 버퍼입니다"},
    {"About 60,000 fit", "명에서 RAM 4 GiB가 바닥나"},
    {"Only 2,000 are stable", "5,000명이 채팅해도"},
    {"Blocking limits the connections", "모두 접속해 있고, 메시지도 전처럼 빠릅니다"},
    {"Non-blocking I/O holds more", "WebFlux는 더 많이 받습니다"},
    {"Reuse avoids handshakes", "첫 요청만 핸드셰이크를 하므로"},
    {"HTTP/1.1 needs the header", "헤더가 필요 없습니다"},
    {"HTTP/2 and HTTP/3 persist by default", "HTTP/1.1, 2, 3은 기본으로 연결을 재사용합니다"},
    {"A SPOF stops everything", "하나가 죽었는데 서비스 전체가 멈췄습니다"},
};

/* Without its spaces, a sentence is found wherever its lines break. */
static void append_without_spaces(struct text *to, const char *words)
{
    for (; *words; words++)
        if (*words != ' ')
            text_add_char(to, *words);
}

static void append_finished_screen(struct text *to, struct lab *lab)
{
    char row[1024];
    if (explore_is_shown(&lab->model))
        wait_for_result(lab);
    finish_run(lab);
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        append_without_spaces(to, row);
    }
}

static unsigned count_occurrences(const char *text, const char *part)
{
    unsigned count = 0;
    for (; (text = strstr(text, part)) != NULL; text++)
        count++;
    return count;
}

static void play_with_every_default(struct text *seen, struct lab *lab)
{
    for (int i = 0; i < 60 && lab->model.screen != &takeaway_screen; i++) {
        append_finished_screen(seen, lab);
        if (lab->model.screen == &group_guess_screen)
            guess_of_three(lab, "1", "2", "4");
        if (lab->model.screen == &conclusion_screen)
            assert_fits_everywhere(lab);
        meeting_clock_ms += MINUTE_MS;
        press(lab, KEY_CODE_ENTER);
    }
    assert_fits_everywhere(lab);
    guess_of_three(lab, "AOF가 켜져 있는지 보겠습니다", "max-connections를 확인하겠습니다",
                   "Sentinel 설정을 점검하겠습니다");
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &summary_screen);
}

static void assert_short_summary_with_answers(const struct where *place)
{
    char output[1024], path[1024];
    assert_int_equal(place_outage(place, "retro summary.md --lang ko", output, sizeof output), 0);
    text_printf(&TEXT(path), "%s/summary.md", place->folder);
    char *page = read_whole(path);
    assert_contains(page, "## " REDIS_QUESTION "\n\n**결론** ");
    assert_contains(page, "Spring 기본 설정으로는 약 3,500명부터");
    assert_int_equal(count_occurrences(page, "\n| --- |"), MEETING_LESSONS);
    assert_int_equal(count_occurrences(page, "- 예측("), 3 * MEETING_LESSONS);
    assert_int_equal(count_occurrences(page, "- C: Sentinel 설정을"), 1);
    assert_in_range(count_occurrences(page, "\n"), 1, MAX_SUMMARY_LINES);
    free(page);
}

static void four_pasted_questions_are_answered(void **state)
{
    static char seen[1 << 18];
    char words[AGENDA_LIST_BYTES];
    (void)state;
    struct where place = place_make();
    struct lab *lab = start_with_progress(&place, LANGUAGE_KO);
    type(lab, "g");
    paste(lab, group_questions);
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    kill_lab(lab);

    lab = start_with_progress(&place, LANGUAGE_KO);
    set_size(lab, 80, 24);
    type(lab, "g");
    agenda_list_add(&TEXT_CLEARED(words), &meeting_of(&lab->model)->plan, 0);
    assert_string_equal(
        words, "01-plug:restart,09-connections:fewer,08-keep-alive:idle-header,12-spof:master");
    assert_shows(lab, "질문 4개, 39분");
    play_with_every_default(&TEXT(seen), lab);
    kill_lab(lab);
    assert_short_summary_with_answers(&place);
    for (size_t i = 0; i < sizeof beliefs / sizeof *beliefs; i++) {
        append_without_spaces(&TEXT_CLEARED(words), beliefs[i][1]);
        if (!strstr(seen, words))
            fail_msg("No screen settles: %s", beliefs[i][0]);
    }

    lab = start_with_progress(&place, LANGUAGE_KO);
    type(lab, "gry");
    assert_fits_everywhere(lab);
    assert_contains(host.copied, "[1] " REDIS_QUESTION "\n결론: 모든 쓰기를 기록하는 AOF를");
    assert_contains(meeting_of(&lab->model)->takeaways[2], "Sentinel");
    kill_lab(lab);
    place_remove(&place);
}

static void questions_in_other_words_find_their_lessons(void **state)
{
    static const char *const rows[][2] = {
        {"레디스 죽으면 데이터 다 날라가는 거 아니에요?", "01-plug"},
        {"인메모리 DB인 Redis의 데이터 손실은 어떻게 방지할까", "01-plug"},
        {"RDB랑 AOF 차이가 뭔가요", "01-plug"},
        {"Does Redis lose data when it crashes?", "01-plug"},
        {"램 4기가면 동접 몇 명까지 버티나요", "09-connections"},
        {"How many WebSockets can a 4 GB server hold?", "09-connections"},
        {"웹소켓이랑 폴링 중에 뭐가 나아요?", "10-taxi"},
        {"HTTP 연결을 재사용하려면 헤더가 필요한가요?", "08-keep-alive"},
        {"킵얼라이브가 뭐예요", "08-keep-alive"},
        {"서버 하나만 죽어도 전체가 멈추는 걸 어떻게 막죠?", "12-spof"},
        {"단일장애지점이 뭔가요", "12-spof"},
        {"카프카에서 메시지가 유실될 수 있나요?", "13-queue"},
        {"커넥션 풀 크기는 얼마가 적당한가요?", "16-ten-connections"},
        {"MySQL도 커밋한 데이터를 잃을 수 있나요?", "17-commit"},
        {"선착순 쿠폰이 초과 발급돼요", "19-coupons"},
        {"레디스 분산락은 안전한가요?", "20-redis-lock"},
        {"결제가 두 번 되는 건 어떻게 막나요", "21-idempotency"},
        {"캐시에 옛날 값이 남아요", "22-stale-cache"},
        {"MongoDB 복제는 어떻게 하나요?", ""},
        {"오늘 몇 시에 시작하나요?", ""},
        {"다들 연결 잘 되나요?", ""},
    };
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    const struct home *home = home_of(&lab->model);
    unsigned wrong = 0;
    type(lab, "g");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        uint32_t index = sentence_find_lesson(home, rows[i][0]);
        const char *id = index < home->lesson_count ? home->lessons[index]->id : "";
        if (strcmp(id, rows[i][1]) != 0) {
            print_message("%s: %s\n", rows[i][0], id);
            wrong++;
        }
    }
    assert_int_equal(wrong, 0);
    type(lab, "/");
    submit_words(lab, "웹소켓");
    assert_string_equal(home->lessons[meeting_of(&lab->model)->cursor]->id, "09-connections");
    close_lab(lab);
}

static void a_paste_gives_questions_or_names(void **state)
{
    static const char *const pastes[] = {
        "Ha\nMina", "SPOF가 뭔가요?",
        "[민수] [오후 9:01] 안녕하세요\n[지연] [오후 9:02] 킵얼라이브가 뭐예요?", "점심 뭐 먹죠?"};
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    type(lab, "g");
    for (size_t i = 0; i < sizeof pastes / sizeof *pastes; i++) {
        paste(lab, pastes[i]);
        press(lab, KEY_CODE_ENTER);
    }
    assert_string_equal(plan->names[0], "Ha");
    assert_int_equal(plan->lesson_count, 2);
    assert_string_equal(plan->questions[1], "킵얼라이브가 뭐예요?");
    close_lab(lab);
}

static void circled_numbers_and_words_for_all_are_guesses(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    plan_lessons(lab, "08-keep-alive:idle-header");
    press(lab, KEY_CODE_ENTER);
    type(lab, "]");
    paste(lab, "A: ①\nB: 전부\nC: ③번이요");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(rounds_guess(&lab->model, 0)->field.text, "a");
    assert_string_equal(rounds_guess(&lab->model, 1)->field.text, "d");
    assert_string_equal(rounds_guess(&lab->model, 2)->field.text, "c");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(four_pasted_questions_are_answered),
        cmocka_unit_test(questions_in_other_words_find_their_lessons),
        cmocka_unit_test(a_paste_gives_questions_or_names),
        cmocka_unit_test(circled_numbers_and_words_for_all_are_guesses),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
