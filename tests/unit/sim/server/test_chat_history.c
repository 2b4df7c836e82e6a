/* Tests reliable chat one rule at a time: stored messages, catch-up requests and resends. */
/* Tier: first, chat. */
#include "tests/unit/fixtures/server_fixture.h"

#include "sim/client/delivery_report.h"
#include "sim/client/client.h"
#include "sim/monitor/exporter.h"
#include "sim/sql/history.h"

#define INSERT "insert messages id catch duplicate-key return repeated"
#define SELECT "select messages limit 100"

static void say_with(struct world *world, const char *format, const char *argument)
{
    char line[400];
    text_printf(&TEXT(line), format, argument);
    plain_say(world, line);
}

/* `talker` has seat 1 on the server `a`, and `phone_settings` has seat 2 on `b`.  Both are
 * connected. */
static struct world *chat_open(const char *send_route, const char *sync_route,
                               const char *phone_settings)
{
    static const char *const machines[] = {"talker-1", "phone-1", "chat-1",
                                           "chat-2",   "db-1",    "redis-1"};
    static const char *const server_settings = "websocket=yes bus=hub route=send history=messages "
                                               "history_route=sync";
    struct world *world = plain_open();
    for (size_t i = 0; i < sizeof machines / sizeof *machines; i++)
        say_with(world, "machine %s", machines[i]);
    plain_say(world, "add postgres db on db-1");
    plain_say(world, "add table messages on db");
    plain_say(world, "add table notes on db");
    plain_say(world, "add store hub on redis-1");
    say_with(world, "route send \"%s\"", send_route);
    say_with(world, "route sync \"%s\"", sync_route);
    say_with(world, "add server a on chat-1 %s", server_settings);
    say_with(world, "add server b on chat-2 %s", server_settings);
    plain_say(world, "add client talker on talker-1 to=a op=ws connections=1 room=2 send=0/s "
                     "timeout=1s retry=unlimited retry_delay=100ms");
    say_with(world,
             "add client phone on phone-1 to=b op=ws join=talker connections=1 send=0/s "
             "retry=unlimited retry_delay=100ms %s",
             phone_settings);
    run_more_ms(world, 1000);
    return world;
}

static void close_chat(struct world *world)
{
    plain_check(world);
    plain_close(world);
}

/* Returns 100 ms after the talker has sent exactly this many more messages. */
static void send_messages(struct world *world, int64_t count)
{
    const int64_t sent = plain_metric(world, "talker.sent") + count;
    plain_say(world, "set talker send=50/s");
    for (int64_t ms = 0; ms < 100 * count && plain_metric(world, "talker.sent") < sent; ms++)
        run_more_ms(world, 1);
    plain_say(world, "set talker send=0/s");
    run_more_ms(world, 100);
    same(world, "talker.sent", sent);
}

/* The phone's process is down while the messages are sent. */
static void send_while_phone_offline(struct world *world, int64_t count)
{
    plain_say(world, "kill phone");
    send_messages(world, count);
}

static void run_and_wait(struct world *world, const char *line)
{
    plain_say(world, line);
    run_more_ms(world, 2000);
}

static struct history_receipt phone_receipt(const struct world *world, uint64_t message_number)
{
    return history_receipt_of(world, component_find(world, "talker"), message_number, 2);
}

static struct history_gap phone_gap(const struct world *world)
{
    return history_gap_of(world, component_find(world, "talker"), 2);
}

/* --- Catching up ------------------------------------------------------------------------------ */

static void a_full_page_is_followed_by_another_request(void **)
{
    static const int64_t rows[][2] = {{99, 1}, {100, 2}, {250, 3}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct world *world = chat_open(INSERT, SELECT, "catch_up=reconnect");
        run_and_wait(world, "set talker timeout=1min"); /* No recovery is late. */
        send_messages(world, 5); /* The phone keeps these IDs across its restart. */
        send_while_phone_offline(world, rows[i][0]);
        same(world, "talker.missed", rows[i][0]);
        run_and_wait(world, "start phone");
        same(world, "sync.runs", 1 + rows[i][1]);
        same(world, "b.deliveries", 5 + rows[i][0]);
        same(world, "talker.recovered", rows[i][0]);
        same(world, "talker.missed", 0);
        same(world, "talker.duplicated", 0);
        same(world, "talker.availability", 100 * PERCENT_ONE);
        close_chat(world);
    }
}

static void only_a_later_message_reveals_a_gap(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap");
    plain_say(world, "kill hub");
    send_messages(world, 3);
    run_and_wait(world, "start hub");
    run_more_ms(world, 30000);
    same(world, "talker.missed", 6);
    assert_false(phone_receipt(world, 1).is_displayed);
    send_messages(world, 1);
    same(world, "talker.missed", 3); /* The talker does not catch up. */
    same(world, "talker.out_of_order", 3);
    assert_true(phone_receipt(world, 1).recovered);
    assert_int_equal(phone_receipt(world, 1).recovered_by, HISTORY_CATCH_UP);
    assert_false(phone_receipt(world, 4).recovered);
    assert_int_equal(phone_receipt(world, 4).id, 4);
    assert_int_equal(history_gap_of(world, component_find(world, "talker"), 1).missing, 3);
    assert_int_equal(phone_gap(world).missing, 0);
    close_chat(world);
}

static void one_request_is_open_at_a_time(void **)
{
    struct world *world = chat_open(INSERT, "sleep 500ms", "catch_up=gap");
    plain_say(world, "kill hub");
    send_messages(world, 3);
    run_and_wait(world, "start hub");
    send_messages(world, 10);
    run_more_ms(world, 5000);
    same(world, "sync.runs", 2);
    same(world, "talker.recovered", 3);
    close_chat(world);
}

static void a_failed_route_closes_the_connection(void **)
{
    struct world *world = chat_open(INSERT, "throw broken", "catch_up=gap");
    between(world, "sync.runs", 5, 11);
    between(world, "phone.retries", 5, 11);
    plain_say(world, "set phone retry=0");
    run_more_ms(world, 1000);
    same(world, "phone.gave_up", 1);
    close_chat(world);
}

static void a_page_that_does_not_fit_closes_the_connection(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap");
    plain_say(world, "set talker value=10KB");
    plain_say(world, "set chat-2 tcp_wmem=64KB");
    send_while_phone_offline(world, 20);
    run_and_wait(world, "start phone");
    same(world, "talker.recovered", 0);
    between(world, "b.closed_slow", 5, 20);
    run_and_wait(world, "set b send_buffer=1MB");
    same(world, "talker.recovered", 20);
    close_chat(world);
}

static void without_a_route_the_page_is_empty_and_closes_the_gap(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap");
    plain_say(world, "set b history_route=\"\"");
    send_while_phone_offline(world, 3);
    run_and_wait(world, "start phone");
    send_messages(world, 1);
    same(world, "talker.missed", 3);
    same(world, "phone.connections", 1);
    assert_int_equal(phone_gap(world).missing, 0);
    close_chat(world);
}

static void deleted_rows_are_skipped_and_keep_their_ids(void **)
{
    struct world *world = chat_open(
        INSERT "; n = incr hub sent; if n > 2 return; delete messages id", SELECT, "catch_up=gap");
    send_while_phone_offline(world, 5);
    run_and_wait(world, "start phone");
    same(world, "talker.recovered", 3);
    same(world, "talker.missed", 2);
    assert_int_equal(phone_gap(world).highest, 5);
    assert_int_equal(phone_gap(world).missing, 0);
    same(world, "sync.runs", 2);
    close_chat(world);
}

static void the_ids_of_lost_rows_are_not_reused(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap");
    send_while_phone_offline(world, 2);
    plain_say(world, "set db synchronous_commit=off wal_writer_delay=10000");
    run_more_ms(world, 1000);
    send_messages(world, 3);
    plain_say(world, "power-cut db-1");
    plain_say(world, "power-on db-1");
    plain_say(world, "start db if-needed");
    run_more_ms(world, 30000);
    same(world, "messages.rows", 2);
    send_messages(world, 1);
    run_and_wait(world, "start phone");
    same(world, "talker.recovered", 3);
    assert_false(phone_receipt(world, 3).is_displayed);
    assert_int_equal(phone_receipt(world, 6).id, 6);
    close_chat(world);
}

static void a_late_original_is_not_counted_as_recovered(void **)
{
    struct world *world = chat_open(INSERT "; sleep 5s", SELECT, "catch_up=reconnect");
    send_messages(world, 1);
    run_and_wait(world, "restart phone");
    same(world, "talker.recovered", 1);
    same(world, "talker.missed", 0);
    same(world, "talker.deliveries", 1);
    run_more_ms(world, 5000);
    same(world, "talker.recovered", 0);
    same(world, "talker.deliveries", 2);
    same(world, "talker.duplicated", 0);
    close_chat(world);
}

static void routes_get_the_room_and_the_member(void **)
{
    struct world *world = chat_open("n = key * 100; insert notes id = n + user",
                                    "n = key * 10000; insert notes id = n + user", "");
    plain_say(world, "set talker room=1");
    send_messages(world, 1);
    same(world, "notes.sum", 101);
    plain_say(world, "set phone catch_up=gap");
    run_and_wait(world, "restart phone");
    same(world, "notes.sum", 101 + 20002);
    close_chat(world);
}

/* --- Resending -------------------------------------------------------------------------------- */

static void the_next_message_waits_for_the_acknowledgment(void **)
{
    struct world *world = chat_open("throw broken", SELECT, "");
    plain_say(world, "set talker resend=yes send=100/s");
    run_more_ms(world, 5500);
    same(world, "talker.sent", 1);
    same(world, "talker.resends", 5);
    assert_int_equal(client_unacknowledged(world, component_find(world, "talker")), 1);
    same(world, "talker.missed", 2);
    plain_say(world, "pause talker for 10s");
    run_more_ms(world, 10400);
    same(world, "talker.resends", 5);
    plain_say(world, "route send \"" INSERT "\"");
    run_more_ms(world, 1110);
    same(world, "talker.resends", 6);
    same(world, "talker.recovered", 2);
    assert_int_equal(phone_receipt(world, 1).recovered_by, HISTORY_RESEND);
    between(world, "talker.sent", 90, 105); /* No burst makes up for the wait. */
    close_chat(world);
}

static void resends_back_off_and_start_over_on_a_new_connection(void **)
{
    struct world *world = chat_open("throw broken", SELECT, "");
    plain_say(world, "set talker resend=yes resend_delay=4s resend_delay_max=16s");
    send_messages(world, 1);
    static const uint32_t waits_ms[] = {4000, 8000, 16000, 16000};
    for (int64_t i = 0; i < 4; i++) {
        run_more_ms(world, waits_ms[i] - 200);
        same(world, "talker.resends", i);
        run_more_ms(world, 200);
        same(world, "talker.resends", i + 1);
    }

    run_and_wait(world, "restart a");
    same(world, "talker.resends", 5);
    run_more_ms(world, 4000);
    same(world, "talker.resends", 6);
    close_chat(world);
}

static void jitter_only_lengthens_the_wait(void **)
{
    struct world *world = chat_open("throw broken", SELECT, "");
    plain_say(world, "set talker resend=yes resend_delay=100ms resend_jitter=50%");
    send_messages(world, 1);
    run_more_ms(world, 25000);
    between(world, "talker.resends", 194, 207); /* The mean wait is 125 ms. */
    close_chat(world);
}

static void an_acknowledgment_after_a_failed_publish_reveals_the_gap(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "");
    plain_say(world, "set a ack_after=publish redis_client=lettuce redis_timeout=2s");
    plain_say(world, "set talker catch_up=gap catch_up_on_ack=yes");
    send_messages(world, 3);
    assert_int_equal(deliveries_of(world, component_find(world, "talker")).recoveries_undone, 0);
    same(world, "talker.recovered", 0);

    plain_say(world, "pause hub");
    plain_say(world, "set phone send=1/s");
    run_more_ms(world, 3000);
    plain_say(world, "set phone send=0/s");
    send_messages(world, 1);
    run_more_ms(world, 1800);
    same(world, "talker.recovered", 0);
    same(world, "phone.recovered", 0);
    run_more_ms(world, 300);
    same(world, "talker.recovered", 1);
    same(world, "phone.recovered", 3);
    close_chat(world);
}

static void the_interval_finds_a_gap_in_a_quiet_room(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap catch_up_interval=30s");
    plain_say(world, "kill hub");
    send_messages(world, 1);
    run_more_ms(world, 28000);
    assert_false(phone_receipt(world, 1).is_displayed);
    run_more_ms(world, 2000);
    assert_true(phone_receipt(world, 1).is_displayed);
    close_chat(world);
}

static void a_failed_fetch_can_keep_the_connection(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap catch_up_interval=2s");
    plain_say(world, "set b history_failure=reply");
    plain_say(world, "route sync \"throw broken\"");
    plain_say(world, "kill hub");
    send_messages(world, 1);
    run_more_ms(world, 5000);
    same(world, "phone.disconnects", 0);
    assert_false(phone_receipt(world, 1).is_displayed);
    run_and_wait(world, "route sync \"" SELECT "\"");
    assert_true(phone_receipt(world, 1).is_displayed);
    close_chat(world);
}

static void a_named_return_acknowledges_without_a_broadcast(void **)
{
    struct world *world = chat_open("return blocked", SELECT, "");
    plain_say(world, "set talker resend=yes");
    send_messages(world, 5);
    run_more_ms(world, 3000);
    same(world, "talker.resends", 0);
    same(world, "talker.missed", 10);
    close_chat(world);
}

static void a_message_without_a_row_cannot_be_deduplicated(void **)
{
    struct world *world = chat_open("sleep 1500ms", SELECT, "catch_up=gap");
    plain_say(world, "set talker resend=yes");
    send_messages(world, 1);
    run_more_ms(world, 5000);
    same(world, "talker.resends", 1);
    same(world, "talker.deliveries", 2);
    same(world, "talker.duplicated", 2);
    assert_int_equal(phone_receipt(world, 1).id, 0);
    assert_int_equal(phone_receipt(world, 1).duplicates, 1);
    close_chat(world);
}

/* --- Settings and metrics --------------------------------------------------------------------- */

static void wrong_targets_are_errors(void **)
{
    static const char *const rows[][2] = {
        {"set a history=hub", "requires a table"},
        {"set a history=nowhere", "nowhere"},
        {"set a history=notes", "b already has history=messages"},
        {"add server c on chat-1 history=notes", "a already has history=messages"},
        {"set a history_route=messages", "route"},
        {"remove messages", "a still uses messages"},
        {"remove sync", "a still uses sync"},
    };
    struct world *world = chat_open("work 1ms", "work 1ms", "");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char message[512];
        const struct error error = plain_try(world, rows[i][0]);
        assert_true(error.id != ERROR_NONE);
        error_add(&TEXT(message), &error, LANGUAGE_EN);
        if (strstr(message, rows[i][1]) == NULL)
            fail_msg("%s: %s", rows[i][0], message);
    }
    plain_say(world, "set a history=\"\" history_route=\"\"");
    plain_say(world, "set b history=notes");
    plain_say(world, "remove messages");
    close_chat(world);
}

static int64_t exported_value(struct world *world, const char *name)
{
    struct exported_value values[EXPORTED_VALUES_MAX];
    const uint32_t id = component_find(world, "talker");
    const uint32_t count = exporter_values(world, id, values);
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(component_kind(world, id)->metrics[values[i].metric].name, name) == 0)
            return (int64_t)values[i].value;
    return -1;
}

static void the_exported_counter_keeps_first_misses(void **)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap");
    plain_say(world, "add monitor prom on db-1");
    send_while_phone_offline(world, 7);
    run_and_wait(world, "start phone");
    same(world, "talker.missed", 0);
    assert_int_equal(exported_value(world, "missed"), 7);
    assert_int_equal(exported_value(world, "recovered"), 7);
    char report[1024];
    deliveries_report(world, &TEXT(report), LANGUAGE_EN);
    assert_non_null(strstr(report, "7  recovered"));
    run_and_wait(world, "restart talker");
    assert_int_equal(exported_value(world, "missed"), 0);
    close_chat(world);
}

/* Returns how much memory 2,000 messages take. */
static uint64_t growth_bytes(const char *connections)
{
    struct world *world = chat_open(INSERT, SELECT, "catch_up=gap");
    plain_say(world, "set talker room=1000");
    say_with(world, "set phone connections=%s", connections);
    run_more_ms(world, 2000);
    send_messages(world, 100);
    const uint64_t before = region_used(&world->region);
    send_messages(world, 2000);
    const uint64_t after = region_used(&world->region);
    close_chat(world);
    return after - before;
}

static void a_delivery_takes_less_than_a_byte(void **)
{
    assert_true(growth_bytes("101") < growth_bytes("1") + 100 * 2000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_full_page_is_followed_by_another_request),
        cmocka_unit_test(only_a_later_message_reveals_a_gap),
        cmocka_unit_test(one_request_is_open_at_a_time),
        cmocka_unit_test(a_failed_route_closes_the_connection),
        cmocka_unit_test(a_page_that_does_not_fit_closes_the_connection),
        cmocka_unit_test(without_a_route_the_page_is_empty_and_closes_the_gap),
        cmocka_unit_test(deleted_rows_are_skipped_and_keep_their_ids),
        cmocka_unit_test(the_ids_of_lost_rows_are_not_reused),
        cmocka_unit_test(a_late_original_is_not_counted_as_recovered),
        cmocka_unit_test(routes_get_the_room_and_the_member),
        cmocka_unit_test(the_next_message_waits_for_the_acknowledgment),
        cmocka_unit_test(resends_back_off_and_start_over_on_a_new_connection),
        cmocka_unit_test(jitter_only_lengthens_the_wait),
        cmocka_unit_test(an_acknowledgment_after_a_failed_publish_reveals_the_gap),
        cmocka_unit_test(the_interval_finds_a_gap_in_a_quiet_room),
        cmocka_unit_test(a_failed_fetch_can_keep_the_connection),
        cmocka_unit_test(a_named_return_acknowledges_without_a_broadcast),
        cmocka_unit_test(a_message_without_a_row_cannot_be_deduplicated),
        cmocka_unit_test(wrong_targets_are_errors),
        cmocka_unit_test(the_exported_counter_keeps_first_misses),
        cmocka_unit_test(a_delivery_takes_less_than_a_byte),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
