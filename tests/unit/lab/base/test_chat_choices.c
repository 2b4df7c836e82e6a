/* Tests which choice a chat message names, and when the lab has to ask instead. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lab/base/paste/choices.h"

enum { UNRELATED = -1, UNCLEAR = -2 };

struct row {
    const char *message;
    int expected;
};

#define COUNT_OF(list) (sizeof(list) / sizeof *(list))

static void check_choices(const char *const *choices, unsigned count, const struct row *rows,
                          size_t row_count)
{
    for (size_t i = 0; i < row_count; i++) {
        unsigned index = 0;
        enum chat_match match = chat_match_choice(rows[i].message, choices, count, &index);
        int actual = match == CHAT_UNCLEAR ? UNCLEAR : UNRELATED;
        actual = match == CHAT_MATCH ? (int)index : actual;
        if (actual != rows[i].expected)
            fail_msg("%s: %d instead of %d", rows[i].message, actual, rows[i].expected);
    }
}

static void an_amount_selects_the_choice_that_includes_it(void **)
{
    static const char *const korean[] = {"유실 없음", "한두 건", "수십~수백 건", "RDB처럼 수천 건"};
    static const char *const english[] = {"None at all", "One or two", "Tens to hundreds",
                                          "Thousands, as with RDB"};
    static const struct row rows[] = {{"200건 정도?", 2},
                                      {"한 200건이요", 2},
                                      {"100~200건", 2},
                                      {"몇백 건", 2},
                                      {"about 200 orders", 2},
                                      {"200", 2},
                                      {"0건", 0},
                                      {"1건", 1},
                                      {"2건이요", 1},
                                      {"1", 0},
                                      {"3천 건쯤", 3},
                                      {"1,500", 3},
                                      {"2k?", 3},
                                      {"5건", UNCLEAR},
                                      {"500~2000건", UNCLEAR},
                                      {"200건은 아닐 듯", UNCLEAR},
                                      {"50%", UNCLEAR},
                                      {"30초 정도", UNCLEAR},
                                      {"10시에 나가야 해요", UNRELATED},
                                      {"back in 10 min", UNRELATED},
                                      {"네", UNRELATED}};
    check_choices(korean, COUNT_OF(korean), rows, COUNT_OF(rows));
    check_choices(english, COUNT_OF(english), rows, COUNT_OF(rows));
}

static void particles_endings_and_spacing_do_not_matter(void **)
{
    static const char *const choices[] = {"힙", "GC", "CPU", "스레드 풀"};
    static const struct row rows[] = {{"스레드풀이요", 3},
                                      {"스레드요", 3},
                                      {"저는 스레드 풀일 것 같습니다", 3},
                                      {"힙이요", 0},
                                      {"cpu 같은데요?", 2},
                                      {"GC 때문일 듯", 1},
                                      {"1번", 0},
                                      {"3번으로 할게요", 2},
                                      {"2번이 맞는 듯", 1},
                                      {"4번 스레드 풀", 3},
                                      {"1번 말고 2번", 1},
                                      {"CPU 아니고 힙", 0},
                                      {"B요", 1},
                                      {"ㅠ", 1},
                                      {"1번 CPU", UNCLEAR},
                                      {"힙이나 GC요", UNCLEAR},
                                      {"1번 아니면 2번", UNCLEAR},
                                      {"CPU는 아닐 듯", UNCLEAR},
                                      {"2번은 아닌 것 같아요", UNCLEAR},
                                      {"CPU 말고요", UNCLEAR},
                                      {"not CPU", UNCLEAR},
                                      {"a or b", UNCLEAR},
                                      {"GC가 뭐예요?", UNRELATED},
                                      {"힙합 좋아요", UNRELATED},
                                      {"5번", UNRELATED},
                                      {"", UNRELATED}};
    check_choices(choices, COUNT_OF(choices), rows, COUNT_OF(rows));
}

static void a_distinctive_word_or_stem_names_a_choice(void **)
{
    static const char *const race[] = {"같은 연결에서 성공", "새 연결에서 성공", "실패"};
    static const struct row race_rows[] = {{"실패할 것 같아요", 2},
                                           {"실패할것같은데요", 2},
                                           {"실패합니다", 2},
                                           {"새 연결이요", 1},
                                           {"같은연결에서 성공할 듯", 0},
                                           {"성공할 것 같은데요", UNCLEAR},
                                           {"실패 안 할 것 같아요", UNCLEAR},
                                           {"실패하지 않아요", UNCLEAR},
                                           {"실패안할듯", UNCLEAR},
                                           {"새 연결에서 실패", UNCLEAR}};
    static const char *const limit[] = {"60,000명 모두", "GC 때문에 약 2,000명",
                                        "8,192명, 나머지는 응답 없음", "8,192명, 나머지는 거절됨"};
    static const struct row limit_rows[] = {{"거절될 것 같아요", 3},  {"응답 없을 듯", 2},
                                            {"2000명이요", 1},        {"8192명", UNCLEAR},
                                            {"모두 실패요", UNCLEAR}, {"응답할 듯", UNCLEAR}};
    static const char *const heap[] = {"약 3 GB", "약 1 GB", "약 100 MB", "약 10 MB"};
    static const struct row heap_rows[] = {{"3 GB요", 0}, {"1gb", 1}, {"10MB 정도", 3}, {"3", 2}};
    static const char *const english[] = {"It succeeds on a new connection", "It fails"};
    static const struct row english_rows[] = {
        {"I think it will fail", 1}, {"new connection", 0}, {"it won't fail", UNCLEAR}};
    check_choices(race, COUNT_OF(race), race_rows, COUNT_OF(race_rows));
    check_choices(limit, COUNT_OF(limit), limit_rows, COUNT_OF(limit_rows));
    check_choices(heap, COUNT_OF(heap), heap_rows, COUNT_OF(heap_rows));
    check_choices(english, COUNT_OF(english), english_rows, COUNT_OF(english_rows));
}

static void components_are_read_completely_or_not_at_all(void **)
{
    static const char *const names[] = {"lb", "chat-1", "chat-2", "cache", "cache-2"};
    static const struct row rows[] = {{"lb랑 cache요", 9},
                                      {"LB하고 cache-2입니다", 17},
                                      {"1번", 1},
                                      {"4번도요", 8},
                                      {"1번이랑4번", 9},
                                      {"1,4", 9},
                                      {"cache, 2", 10},
                                      {"chat1과 chat2", 6},
                                      {"로드 밸런서랑 캐시요", 9},
                                      {"lb and cache", 9},
                                      {"lb랑 채팅 서버요", UNCLEAR},
                                      {"lb 빼고 전부", UNCLEAR},
                                      {"cache는 아닐 듯", UNCLEAR},
                                      {"lb나 cache", UNCLEAR},
                                      {"1번이랑 7번", UNCLEAR},
                                      {"잘 모르겠어요", UNRELATED}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        int64_t bits = 0;
        enum chat_match match = chat_match_components(rows[i].message, names, 5, &bits);
        int actual = match == CHAT_UNCLEAR ? UNCLEAR : UNRELATED;
        actual = match == CHAT_MATCH ? (int)bits : actual;
        if (actual != rows[i].expected)
            fail_msg("%s: %d instead of %d", rows[i].message, actual, rows[i].expected);
    }
}

static void small_talk_is_distinguished_from_sentences(void **)
{
    assert_true(chat_is_pleasantry("넵 다음 가시죠"));
    assert_true(chat_is_pleasantry("수고하셨습니다~"));
    assert_true(chat_is_pleasantry("ok, let's move on"));
    assert_false(chat_is_pleasantry("다음 배포 전에 save 설정을 확인하겠습니다"));
    assert_true(chat_is_addition("cache도요"));
    assert_false(chat_is_addition("저도 4번이요"));
    assert_true(chat_is_negated("4만은 아닐 듯"));
    assert_false(chat_is_negated("2만 말고 3만으로"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_amount_selects_the_choice_that_includes_it),
        cmocka_unit_test(particles_endings_and_spacing_do_not_matter),
        cmocka_unit_test(a_distinctive_word_or_stem_names_a_choice),
        cmocka_unit_test(components_are_read_completely_or_not_at_all),
        cmocka_unit_test(small_talk_is_distinguished_from_sentences)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
