/* Tests the lines that make an answer a chart of limits, and a tour's bars that quote it. */
#include "lab/course/experiment/tour.h"
#include "tests/unit/fixtures/explore_fixture.h"

/* The server accepts 20 users, and 40 after its only change. */
#define SMALL_CHAT                                                                                 \
    "machine chat-1\n"                                                                             \
    "machine users-1\n"                                                                            \
    "add server chat on chat-1 stack=stomp maxConnections=20\n"                                    \
    "add client crowd on users-1 to=chat op=ws connections=30 send=1/s room=2\n"                   \
    "control setup \"Setup\"\n"                                                                    \
    "value plain \"Plain\"\n"                                                                      \
    "value tuned \"Tuned\"\n"                                                                      \
    "control cap \"Cap\" when=setup:tuned relieves=connections\n"                                  \
    "value low \"20\"\n"                                                                           \
    "value high \"40\" set chat maxConnections=40\n"                                               \
    "measure crowd.connections \"Users\"\n"                                                        \
    "tradeoffs question \"How many?\"\n"                                                           \
    "tradeoffs conditions \"30 users\"\n"                                                          \
    "tradeoffs option plain \"Plain\" setup=plain\n"                                               \
    "tradeoffs suits \"Few\"\n"                                                                    \
    "tradeoffs option tuned \"Tuned\" setup=tuned\n"                                               \
    "tradeoffs suits \"More\"\n"                                                                   \
    "tradeoffs block for=cap tomcat-connections connections=40\n"                                  \
    "tradeoffs column limit crowd.connections \"Limit\" capacity\n"                                \
    "tradeoffs answer \"It holds {plain:limit}.\"\n"

#define CHART_AND_STOP SMALL_CHAT "tradeoffs chart tuned\ntour start grow\ntour stop \"Go.\"\n"

static void a_wrong_line_is_refused_with_its_reason(void **)
{
    static const char *const cases[][2] = {
        {SMALL_CHAT "tradeoffs chart plain\n", "relieves="},
        {SMALL_CHAT "tradeoffs chart absent\n", "listed option"},
        {SMALL_CHAT "tradeoffs limit cpu \"CPU\" \"It is busy.\"\n", "tradeoffs chart"},
        {SMALL_CHAT "tradeoffs chart tuned\ntradeoffs limit disk \"Disk\" \"Full.\"\n", "bursts"},
        {SMALL_CHAT "tradeoffs chart tuned\ntradeoffs raise cap \"-Xmx\" \"More.\"\n", "`-Xmx`"},
        {SMALL_CHAT "tour start grow\ntour bar given 5 \"Early\"\n", "tour stop"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char error[LINE_BYTES] = "";
        assert_null(experiment_parse("chat.lab", cases[i][0], SIZE_MAX, LANGUAGE_EN, &TEXT(error)));
        if (!strstr(error, cases[i][1]))
            fail_msg("\"%s\" lacks \"%s\"", error, cases[i][1]);
    }
}

static void count_mistake(void *user, const struct error *, const struct experiment_plan *)
{
    ++*(int *)user;
}

static int count_tour_mistakes(const char *source)
{
    char error[LINE_BYTES] = "";
    int count = 0;
    struct experiment *experiment =
        experiment_parse("chat.lab", source, SIZE_MAX, LANGUAGE_EN, &TEXT(error));
    assert_string_equal(error, "");
    tour_check_figures(experiment, &experiment->tours[0], count_mistake, &count);
    experiment_free(experiment);
    return count;
}

static void a_tours_bar_must_be_a_limit_of_the_answer(void **)
{
    assert_int_equal(count_tour_mistakes(CHART_AND_STOP "tour bar connections 20 \"Cap\"\n"), 0);
    assert_int_equal(count_tour_mistakes(CHART_AND_STOP "tour bar given 999 \"Guess\"\n"), 0);
    assert_int_equal(count_tour_mistakes(CHART_AND_STOP "tour bar connections 21 \"Cap\"\n"), 1);
    assert_int_equal(count_tour_mistakes(CHART_AND_STOP "tour bar cpu 20 \"CPU\"\n"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_wrong_line_is_refused_with_its_reason),
        cmocka_unit_test(a_tours_bar_must_be_a_limit_of_the_answer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
