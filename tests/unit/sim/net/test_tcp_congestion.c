/*
 * Tests the arithmetic of CUBIC, HyStart and the RTO by direct calls, because a recording of a real
 * kernel cannot time ACKs exactly enough. The windows were computed with Linux's bictcp_update and
 * tcp_cong_avoid_ai for HZ=1000 and an RTT of 100 ms.
 */
/* Tier: first, tcp. */
#include "tests/unit/fixtures/tcp_fixture.h"

static struct tcp_end *sender;
static struct tcp_flight *flight;

static void open_sender(uint32_t cwnd, uint32_t ssthresh)
{
    connect_first();
    sender = &tcp_at(world, connection)->ends[0];
    flight = tcp_flight_need(world, sender);
    flight->cwnd_limited = true;
    sender->cwnd = cwnd;
    sender->ssthresh = ssthresh;
}

/* --- CUBIC ------------------------------------------------------------------------------------ */

static uint32_t lose_segment(void)
{
    sender->cwnd = sender->ssthresh = tcp_cubic_ssthresh(world, sender);
    return sender->cwnd;
}

struct ack_train {
    unsigned acks, segments_per_ack, gap_ms;
};

static const struct ack_train one_second = {500, 2, 2}, one_ack = {1, 1, 1};

/* Repeats the train, and lists cwnd after each repetition. */
static const char *windows_after(unsigned repetitions, struct ack_train train)
{
    static char windows[100];
    struct text text = TEXT(windows);
    for (unsigned i = 0; i < repetitions; i++) {
        for (unsigned ack = 0; ack < train.acks; ack++) {
            world->now_ns += train.gap_ms * MS_NS;
            tcp_cubic_acked(world, sender, train.segments_per_ack);
        }
        text_printf(&text, "%s%u", i > 0 ? " " : "", sender->cwnd);
    }
    return windows;
}

static void the_window_levels_off_where_the_loss_was(void **)
{
    open_sender(100, 100);
    assert_int_equal(lose_segment(), 70);
    assert_string_equal(windows_after(10, one_second), "87 97 100 100 100 103 109 121 143 174");
    assert_int_equal(lose_segment(), 121);
    assert_string_equal(windows_after(2, one_second), "146 162");
    /* This loss comes below the last one, so fast convergence aims at 85% of 162. */
    assert_int_equal(lose_segment(), 113);
    assert_string_equal(windows_after(8, one_second), "127 135 137 137 137 141 148 163");
}

static void a_small_window_follows_the_curve_too(void **)
{
    open_sender(10, 10);
    lose_segment();
    assert_string_equal(windows_after(12, (struct ack_train){5, 1, 100}),
                        "8 9 9 10 10 10 11 12 13 16 18 21");
}

static void a_window_above_the_last_loss_starts_a_new_curve(void **)
{
    open_sender(100, 100);
    lose_segment();
    windows_after(1, one_ack);
    lose_segment();
    sender->cwnd = 90;
    assert_string_equal(windows_after(5, one_second), "95 101 106 115 139");
}

static void frequent_acks_grow_the_window_as_fast_as_reno(void **)
{
    open_sender(20, 20);
    lose_segment();
    assert_string_equal(windows_after(8, (struct ack_train){100, 3, 1}), "22 28 33 38 42 45 49 52");
    lose_segment();
    assert_string_equal(windows_after(6, (struct ack_train){20, 3, 1}), "38 38 39 39 39 40");
}

static void without_a_loss_an_increase_takes_2_to_20_acks(void **)
{
    open_sender(50, 50);
    assert_string_equal(windows_after(8, (struct ack_train){100, 1, 10}),
                        "55 60 65 71 86 111 145 193");
    assert_string_equal(windows_after(2, (struct ack_train){1, 10, 200000}), "198 203");
}

static void only_a_loss_changes_the_rate_within_a_millisecond(void **)
{
    open_sender(100, 100);
    lose_segment();
    windows_after(1, one_ack);
    pass_ms(3000);
    assert_string_equal(windows_after(4, (struct ack_train){20, 1, 0}), "80 90 100 110");
    lose_segment();
    assert_string_equal(windows_after(2, (struct ack_train){40, 1, 0}), "78 80");
}

static void restart_after(uint64_t idle_ms)
{
    sender->sent_ms = time_ms(world);
    pass_ms(idle_ms);
    tcp_idle_restart(world, connection, 0);
}

/* See cubictcp_cwnd_event. The windows are those of a_small_window_follows_the_curve_too. */
static void the_curve_pauses_while_the_sender_is_idle(void **)
{
    const struct ack_train train = {5, 1, 100};
    open_sender(10, 10);
    lose_segment();
    restart_after(5000);
    assert_string_equal(windows_after(4, train), "8 9 9 10");
    restart_after(5000);
    assert_string_equal(windows_after(8, train), "10 10 11 12 13 16 18 21");
}

/* The curve begins with an ACK, which is later than the last data that was sent. */
static void the_curve_never_starts_in_the_future(void **)
{
    open_sender(10, 10);
    lose_segment();
    windows_after(1, one_ack);
    tcp_idle_restart(world, connection, 0);
    assert_string_equal(windows_after(1, (struct ack_train){4, 1, 10}), "7");
}

/* See tcp_cwnd_restart. The RTO is 300 ms. */
static void an_idle_sender_remembers_three_quarters_of_its_window(void **)
{
    static const struct {
        unsigned idle_ms, cwnd, ssthresh;
    } cases[] = {{300, 100, 20}, {301, 50, 75}, {600, 50, 75}, {601, 25, 75}, {1201, 10, 75}};
    open_sender(100, 20);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        sender->cwnd = 100;
        restart_after(cases[i].idle_ms);
        assert_int_equal(sender->cwnd, cases[i].cwnd);
        assert_int_equal(sender->ssthresh, cases[i].ssthresh);
    }
}

/* --- HyStart (hystart_update) ----------------------------------------------------------------- */

static void begin_round(void)
{
    sender->ssthresh = TCP_SSTHRESH_INFINITE;
    sender->snd_una = sender->snd_nxt = ++sender->snd_end;
}

/* Returns which of 40 ACKs ends slow start, or 0. */
static unsigned ack_that_ends_slow_start(uint32_t gap_us, uint32_t rtt_us)
{
    for (unsigned ack = 1; ack <= 40; ack++) {
        world->now_ns += gap_us * US_NS;
        tcp_hystart(world, sender, flight, rtt_us);
        if (sender->ssthresh == sender->cwnd)
            return ack;
    }
    return 0;
}

static void an_ack_train_of_half_an_rtt_ends_slow_start(void **)
{
    open_sender(15, 0);
    begin_round();
    assert_int_equal(ack_that_ends_slow_start(2000, 100000), 0);
    sender->cwnd = 16;
    begin_round();
    assert_int_equal(ack_that_ends_slow_start(2001, 100000), 0);
    begin_round();
    assert_int_equal(ack_that_ends_slow_start(2000, 100000), 27); /* It is 52 ms after the first. */
    sender->cwnd = 17;
    assert_int_equal(ack_that_ends_slow_start(2000, 100000), 0);
}

/* The threshold is an eighth of the lowest RTT, between 4 and 16 ms. */
static void a_longer_rtt_ends_slow_start_after_eight_samples(void **)
{
    static const struct {
        uint32_t min_us, limit_us;
    } cases[] = {{10000, 14000}, {100000, 112500}, {200000, 216000}};
    open_sender(16, 0);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        flight->rtt_least_us = cases[i].min_us;
        begin_round();
        tcp_hystart(world, sender, flight, cases[i].limit_us + 1);
        tcp_hystart(world, sender, flight, cases[i].limit_us);
        assert_int_equal(ack_that_ends_slow_start(3000, cases[i].limit_us + 1), 0);
        begin_round();
        assert_int_equal(ack_that_ends_slow_start(3000, cases[i].limit_us + 1), 9);
    }
}

/* The second round has 20 segments, and its ACKs are 30 ms late. */
static void a_transfer_leaves_slow_start_when_the_path_slows_down(void **)
{
    connect_first();
    ask(200 * TCP_MSS_BYTES);
    pass_ms(75);
    link_set(world, left, right, LINK_LATENCY, T + 30 * MS_NS, false);
    pass_ms(1000);
    assert_in_range(tcp_at(world, connection)->ends[0].ssthresh, 20 + 8, 60);
}

/* --- The RTO (tcp_rtt_estimator) -------------------------------------------------------------- */

static uint64_t rto_us_after(uint64_t rtt_us)
{
    tcp_rtt_sample(sender, flight, rtt_us * US_NS);
    return tcp_rto(sender) / US_NS;
}

/* Each sum is the smoothed RTT plus the variance term. */
static void the_variance_rises_at_once_and_falls_once_per_round(void **)
{
    open_sender(10, 0);
    assert_int_equal(rto_us_after(900000), 200000 + 950000);
    assert_int_equal(rto_us_after(200000), 200000 + 950000);
    begin_round();
    assert_int_equal(rto_us_after(200000), 200000 + 950000);
    begin_round(); /* The deviation falls to 400,782, and the variance by a quarter of the gap. */
    assert_int_equal(rto_us_after(200000), 200000 + 812696);
    assert_int_equal(rto_us_after(40000), 180000 + 812696);
    assert_int_equal(sender->mdev, 400782 + (160000 - 400782 / 4) / 8);
    assert_int_equal(flight->rtt_least_us, 40000);
    assert_int_equal(rto_us_after(200000000), 120000000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TCP_TEST(the_window_levels_off_where_the_loss_was),
        TCP_TEST(a_small_window_follows_the_curve_too),
        TCP_TEST(a_window_above_the_last_loss_starts_a_new_curve),
        TCP_TEST(frequent_acks_grow_the_window_as_fast_as_reno),
        TCP_TEST(without_a_loss_an_increase_takes_2_to_20_acks),
        TCP_TEST(only_a_loss_changes_the_rate_within_a_millisecond),
        TCP_TEST(the_curve_pauses_while_the_sender_is_idle),
        TCP_TEST(the_curve_never_starts_in_the_future),
        TCP_TEST(an_idle_sender_remembers_three_quarters_of_its_window),
        TCP_TEST(an_ack_train_of_half_an_rtt_ends_slow_start),
        TCP_TEST(a_longer_rtt_ends_slow_start_after_eight_samples),
        TCP_TEST(a_transfer_leaves_slow_start_when_the_path_slows_down),
        TCP_TEST(the_variance_rises_at_once_and_falls_once_per_round),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
