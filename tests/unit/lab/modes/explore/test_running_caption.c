/* Tests that a caption of a running system stays until it can have been read. */
#include "tests/unit/fixtures/tiny_experiment.h"

#define TWENTY_WORDS "a b c d e f g h i j k l m n o p q r s t."
#define TICK_NS      (100 * MS_NS)
#define LONG_SHOP    TINY_WORLD TINY_DISK TINY_CRASH "measure orders.lost \"Lost\"\nsettle 20s\n"
#define TWO_PHASES                                                                                 \
    "phase after=x if=\"orders.failed < 5\" \"" TWENTY_WORDS "\"\n"                                \
    "phase after=x \"{orders.failed} failed.\"\n"                                                  \
    "headline after=x \"Done.\"\n"

/* Offers one letter's caption every half second, and returns the letters that were on screen. */
static const char *show_offers(const char *offers, struct caption_offer offer)
{
    static char shown[64];
    struct caption_hold hold = {0};
    memset(shown, 0, sizeof shown);
    offer.reading_ns = 3 * SECOND_NS;
    for (size_t i = 0; offers[i]; i++) {
        offer.wording = (uint64_t)offers[i];
        offer.now_ns = i * 500 * MS_NS;
        caption_hold_offer(&hold, &offer);
        shown[i] = '-';
        if (hold.wording)
            shown[i] = (char)hold.wording;
    }
    return shown;
}

/* Plays until the caption no longer has this text, and returns the wall-clock time in ms. */
static uint64_t play_while_caption_has(const char *text)
{
    uint64_t played_ns = 0;
    for (; strstr(tiny_caption(), text); played_ns += TICK_NS) {
        assert_true(played_ns < 20 * SECOND_NS);
        update_time(tiny.model, TICK_NS);
        finish_frame(tiny.lab);
    }
    return played_ns / MS_NS;
}

static void reading_takes_at_least_three_seconds(void **)
{
    assert_int_equal(caption_hold_compute_reading_ns("Down. ", false), 3 * SECOND_NS);
    assert_int_equal(caption_hold_compute_reading_ns(TWENTY_WORDS, false), 6 * SECOND_NS);
    assert_int_equal(caption_hold_compute_reading_ns(TWENTY_WORDS, true), 8 * SECOND_NS);
}

static void other_figures_do_not_make_another_caption(void **)
{
    assert_int_equal(caption_hold_hash_wording("9 wait."),
                     caption_hold_hash_wording("1,000 wait."));
    assert_int_not_equal(caption_hold_hash_wording("9 wait."),
                         caption_hold_hash_wording("9 fail."));
}

static void captions_never_alternate(void **)
{
    const struct caption_offer free_play = {0};
    assert_string_equal(show_offers("aabbaabbaabbaabbaabb", free_play), "aaaaaaabbbbbbbbbbbbb");
    assert_string_equal(show_offers("aaaaaaaabaaa", free_play), "aaaaaaaaaaaa");
    assert_string_equal(show_offers("abbbbbbbbbbbaaaaaaaa", free_play), "aaaaaabbbbbbbb----aa");
}

static void an_outdated_caption_disappears_if_no_other_may_follow(void **)
{
    assert_string_equal(show_offers("aaaaaaabbbbb", (struct caption_offer){.awaits_result = true,
                                                                           .must_be_first = true}),
                        "aaaaaaaaa---");
    assert_string_equal(
        show_offers("aaaaaaaaaaaaaaaaaaaabbbbb", (struct caption_offer){.awaits_result = true}),
        "aaaaaaaaaaaaaaaaaaaaaa---");
}

static void the_clock_stays_in_a_phase_until_its_caption_is_read(void **)
{
    tiny_open(TINY_SHOP TWO_PHASES);
    tiny_press("x");
    for (int i = 0; i < 59; i++) {
        update_time(tiny.model, TICK_NS);
        finish_frame(tiny.lab);
        assert_string_equal(tiny_caption(), TWENTY_WORDS);
        assert_true(tiny.player->shown_ns < 2500 * MS_NS);
    }

    /* The run is short, so its second phase gets no caption. */
    assert_in_range(play_while_caption_has(TWENTY_WORDS), 100, 1600);
    play_while_caption_has("Running...");
    assert_string_equal(tiny_caption(), "Done.");
}

static void a_long_run_has_a_second_caption_with_current_figures(void **)
{
    tiny_open(LONG_SHOP TWO_PHASES);
    tiny_press("x");
    assert_in_range(play_while_caption_has(TWENTY_WORDS), 6000, 7500);
    play_while_caption_has("Running...");
    assert_in_range(play_while_caption_has(" failed."), 3000, 5000);
    assert_string_equal(tiny_caption(), "Done.");
}

static void a_pause_shows_the_caption_of_its_own_frame(void **)
{
    tiny_open(TINY_SHOP TWO_PHASES);
    tiny_press("x");
    tiny_seek(3000);
    assert_string_equal(tiny_caption(), "10 failed.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reading_takes_at_least_three_seconds),
        cmocka_unit_test(other_figures_do_not_make_another_caption),
        cmocka_unit_test(captions_never_alternate),
        cmocka_unit_test(an_outdated_caption_disappears_if_no_other_may_follow),
        cmocka_unit_test(the_clock_stays_in_a_phase_until_its_caption_is_read),
        cmocka_unit_test(a_long_run_has_a_second_caption_with_current_figures),
        cmocka_unit_test(a_pause_shows_the_caption_of_its_own_frame),
    };
    return tiny_run_tests(tests);
}
