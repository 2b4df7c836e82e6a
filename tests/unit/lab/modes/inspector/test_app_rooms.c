/*
 * Tests the screen of a chat room: which members received a message, the path that it took, and why
 * the others did not receive it.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/inspector_fixture.h"

#include "lab/app/history/rooms.h"

#define BASE_WORLD                                                                                 \
    "seed 11\nnetwork latency=0.5ms\nmachine users-1\nmachine edge-1\nmachine redis-1\n"           \
    "add store hub on redis-1 save=\"\" appendonly=no\n"
#define SERVER(name, more)                                                                         \
    "machine chat-" name "\nadd server " name " on chat-" name " stack=netty websocket=yes " more  \
    "\n"
#define USERS(to)                                                                                  \
    "add balancer lb on edge-1 to=" to "\n"                                                        \
    "add client users on users-1 to=lb op=ws connections=100 connect_rate=1000/s room=10 "         \
    "send=0/s retry=unlimited retry_delay=100ms\nat 1s set users send=0.2/s\n"
#define TWO(a, b) BASE_WORLD SERVER("a", a) SERVER("b", b) USERS("a,b")

/* Pauses at 4 s with the first room on the screen. */
static struct lab *open_room(const char *script)
{
    struct lab *lab = open_script(LANGUAGE_EN, script);
    run(lab, "run 4s");
    inspect(lab, "users", INSPECT_DELIVERY);
    assert_true(room_of(&lab->model)->count > 1);
    return lab;
}

static const struct room_message *selected_message(const struct lab *lab)
{
    return room_message_at(room_of(&lab->model), room_chosen(room_of(&lab->model)));
}

static uint32_t count_in_state(const struct lab *lab, enum room_state state)
{
    const struct room *room = room_of(&lab->model);
    const struct room_reader *members = room_readers(room, room_chosen(room));
    uint32_t count = 0;
    for (uint32_t i = 0; i < room->seats.count; i++)
        count += room_state(selected_message(lab), &members[i]) == state;
    return count;
}

static uint32_t component_id_of(const struct lab *lab, const char *name)
{
    return look_part(&lab->model.look, name)->id;
}

/* Runs until a member of the room sends the next message, and then for another 100 ms. */
static void run_to_next_message(struct lab *lab)
{
    uint64_t last = selected_message(lab)->number;
    for (int i = 0; i < 100 && selected_message(lab)->number == last; i++)
        run(lab, "run 100ms");
    assert_int_not_equal(selected_message(lab)->number, last);
}

static void go_to(struct lab *lab, uint64_t number)
{
    while (selected_message(lab)->number > number)
        press(lab, KEY_CODE_LEFT);
    assert_int_equal(selected_message(lab)->number, number);
}

static void one_server_delivers_to_all_members(void **)
{
    struct lab *lab = open_room(BASE_WORLD SERVER("a", "") USERS("a"));
    assert_int_equal(selected_message(lab)->got, 10);
    assert_int_equal(selected_message(lab)->by, component_id_of(lab, "a"));
    assert_shows(lab, "10 of 10 received it");
    assert_hides(lab, "missed");
    assert_hides(lab, "bus=");
    close_lab(lab);
}

static void without_a_bus_half_of_the_room_misses_the_message(void **)
{
    struct lab *lab = open_room(TWO("", ""));
    assert_int_equal(count_in_state(lab, ROOM_GOT), 5);
    assert_int_equal(count_in_state(lab, ROOM_NEVER), 5);
    assert_shows(lab, "× missed");
    assert_shows(lab, "has no message bus to reach");
    close_lab(lab);
}

static void a_bus_delivers_the_message_to_the_other_server(void **)
{
    struct lab *lab = open_room(TWO("bus=hub", "bus=hub"));
    const struct room_message *message = selected_message(lab);
    assert_int_equal(count_in_state(lab, ROOM_GOT), 10);
    assert_int_equal(message->bus, component_id_of(lab, "hub"));
    assert_int_equal(message->subscribers, 2);
    assert_int_equal(message->hop_count, 1);
    assert_true(message->ended);
    assert_true(message->sent_ns < message->hops[0].time_ns);
    assert_true(message->hops[0].time_ns < message->published_ns);
    close_lab(lab);
}

/* The server that lacks the bus is named, whichever server the sender uses. */
static void the_server_without_the_bus_is_named(void **)
{
    struct lab *lab = open_room(TWO("bus=hub", ""));
    bool from_a = false, from_b = false;
    for (int i = 0; i < 40 && !(from_a && from_b); i++, run_to_next_message(lab)) {
        bool a = selected_message(lab)->by == component_id_of(lab, "a");
        assert_int_equal(count_in_state(lab, ROOM_NEVER), 5);
        assert_shows(lab,
                     a ? "b has no message bus to subscribe" : "b has no message bus to reach");
        from_a = from_a || a;
        from_b = from_b || !a;
    }
    assert_true(from_a && from_b);
    close_lab(lab);
}

/* A message is not shown as missed until that is certain, because the server first waits for its
 * bus. */
static void without_redis_no_member_receives_the_message(void **)
{
    struct lab *lab = open_room(TWO("bus=hub", "bus=hub"));
    run(lab, "power-cut redis-1");
    run_to_next_message(lab);
    assert_int_equal(count_in_state(lab, ROOM_NOT_YET), 10);
    assert_hides(lab, "missed");
    uint64_t number = selected_message(lab)->number;
    run(lab, "run 3s");
    go_to(lab, number);
    assert_int_equal(count_in_state(lab, ROOM_NEVER), 10);
    assert_shows(lab, "timed out while publishing the message");
    close_lab(lab);
}

static void a_paused_server_delays_the_message_without_losing_it(void **)
{
    struct lab *lab = open_room(TWO("bus=hub", "bus=hub"));
    run(lab, "pause b for 2s");
    do
        run_to_next_message(lab);
    while (selected_message(lab)->by != component_id_of(lab, "a"));
    uint64_t number = selected_message(lab)->number;
    assert_int_equal(count_in_state(lab, ROOM_GOT), 5);
    assert_int_equal(count_in_state(lab, ROOM_NOT_YET), 5);
    assert_shows(lab, "is pending because b is frozen");
    run(lab, "run 3s");
    go_to(lab, number);
    assert_int_equal(count_in_state(lab, ROOM_GOT), 10);
    assert_shows(lab, "was late because b was frozen");
    close_lab(lab);
}

static void a_message_server_appears_in_the_path(void **)
{
    struct lab *lab = open_room(BASE_WORLD SERVER("msg", "publish=hub") SERVER(
        "a", "subscribe=hub calls=msg") SERVER("b", "subscribe=hub calls=msg") USERS("a,b"));
    const struct room_message *message = selected_message(lab);
    assert_int_equal(count_in_state(lab, ROOM_GOT), 10);
    assert_int_equal(message->hop_count, 2);
    assert_int_equal(message->hops[0].from, message->by);
    assert_int_equal(message->hops[0].to, component_id_of(lab, "msg"));
    assert_int_equal(message->hops[1].to, component_id_of(lab, "hub"));
    close_lab(lab);
}

/* Each server has its own heading. */
static void four_servers_fit_on_the_screen(void **)
{
    struct lab *lab = open_room(BASE_WORLD SERVER("a", "bus=hub") SERVER("b", "bus=hub")
                                    SERVER("c", "bus=hub") SERVER("d", "") USERS("a,b,c,d"));
    while (selected_message(lab)->by == component_id_of(lab, "d"))
        run_to_next_message(lab);
    assert_int_equal(selected_message(lab)->server_count, 4);
    assert_shows(lab, "Server d ");
    assert_shows(lab, "d has no message bus to subscribe");
    close_lab(lab);
}

static void arrow_keys_select_messages_and_rooms(void **)
{
    struct lab *lab = open_room(TWO("bus=hub", "bus=hub"));
    uint64_t newest = selected_message(lab)->number;
    press(lab, KEY_CODE_LEFT);
    assert_true(selected_message(lab)->number < newest);
    press(lab, KEY_CODE_RIGHT);
    assert_int_equal(selected_message(lab)->number, newest);
    uint64_t last = newest;
    for (press(lab, KEY_CODE_LEFT); selected_message(lab)->number != last;
         press(lab, KEY_CODE_LEFT))
        last = selected_message(lab)->number;
    assert_true(selected_message(lab)->sent_ns < 4 * SECOND_NS); /* the room's first message */

    press(lab, KEY_CODE_DOWN);
    assert_int_equal(room_of(&lab->model)->seats.first, 11);
    assert_shows(lab, "Room 2 of 10");
    press(lab, KEY_CODE_UP);
    assert_int_equal(room_of(&lab->model)->seats.first, 1);
    close_lab(lab);
}

/* A phone on its own network link joins a room of other users, and the last packet to it is
 * lost. */
static void a_lost_packet_is_reported(void **)
{
    struct lab *lab = open_room(BASE_WORLD SERVER("a", "") "machine phone-1\n" USERS(
        "a") "set users connections=95\n"
             "add client phone on phone-1 to=a join=users op=ws "
             "connections=1 send=0/s\n");
    press(lab, KEY_CODE_ESCAPE);
    inspect(lab, "phone", INSPECT_DELIVERY);
    assert_int_equal(room_of(&lab->model)->seats.first, 91);
    assert_int_equal(room_of(&lab->model)->seats.count, 6);
    run(lab, "drop-next chat-a -> phone-1 data 1");
    run_to_next_message(lab);
    uint64_t number = selected_message(lab)->number;
    run(lab, "run 1s");
    go_to(lab, number);
    assert_shows(lab, "User 96: The message was late because a packet was retransmitted.");
    close_lab(lab);
}

/* The message has reached the users' machine, but they do not read it. */
static void members_that_do_not_read_are_distinguished(void **)
{
    struct lab *lab = open_room(BASE_WORLD SERVER("a", "") USERS("a"));
    run(lab, "stall users 3");
    run_to_next_message(lab);
    assert_int_equal(count_in_state(lab, ROOM_NOT_YET), 3);
    assert_shows(lab, "Users 1, 2, 3: The message arrived, but the app has not read it yet.");
    close_lab(lab);
}

/* The list of recipients would reveal the answer to the question. */
static void a_guess_hides_the_other_server(void **)
{
    static const char *const hidden[] = {"users.missed", NULL};
    struct lab *lab = open_room(TWO("", ""));
    assert_shows(lab, "× missed");
    session_hide(lab->model.session, hidden);
    model_look(&lab->model);
    assert_shows(lab, "This tab is hidden");
    assert_hides(lab, "missed");
    assert_hides(lab, "bus=");
    assert_hides(lab, "of 10   ");
    assert_hides(lab, "5/10");
    close_lab(lab);
    lab = open_room(BASE_WORLD SERVER("a", "") USERS("a"));
    session_hide(lab->model.session, hidden);
    model_look(&lab->model);
    assert_hides(lab, "10 of 10");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_server_delivers_to_all_members),
        cmocka_unit_test(without_a_bus_half_of_the_room_misses_the_message),
        cmocka_unit_test(a_bus_delivers_the_message_to_the_other_server),
        cmocka_unit_test(the_server_without_the_bus_is_named),
        cmocka_unit_test(without_redis_no_member_receives_the_message),
        cmocka_unit_test(a_paused_server_delays_the_message_without_losing_it),
        cmocka_unit_test(a_message_server_appears_in_the_path),
        cmocka_unit_test(four_servers_fit_on_the_screen),
        cmocka_unit_test(arrow_keys_select_messages_and_rooms),
        cmocka_unit_test(a_lost_packet_is_reported),
        cmocka_unit_test(members_that_do_not_read_are_distinguished),
        cmocka_unit_test(a_guess_hides_the_other_server),

    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
