/* Tests that the pictures of a chat name its servers and its broker by their jobs. */
#include "tests/unit/fixtures/explore_picture.h"

static const char chat[] =
    "network latency=0.5ms\nmachine app-1\nadd server a on app-1 stack=netty websocket=yes\n"
    "add server b on app-1 stack=netty websocket=yes\nadd balancer lb on app-1 to=a,b\n"
    "add client users on app-1 to=lb op=ws connections=12 room=6 send=1/s retry=unlimited "
    "retry_delay=1s";
#define SHARED_BUS "\nset a bus=hub\nset b bus=hub"

static void a_combined_server_loses_its_users_in_a_restart(void **)
{
    open_run("chat-roles", chat, "add store hub on app-1" SHARED_BUS "\nat 2s restart a after 9s");
    run_until(12000);
    draw_picture_at_all_sizes();
    expect_text("WebSockets + chat logic");
    expect_text("a 0 users, restarted");
    expect_text("b 12 users");
    assert_text_count(0, "message servers");
}

static void connection_servers_keep_their_users(void **)
{
    open_run("chat-roles", chat,
             "add store hub on app-1\nadd server logic on app-1 publish=hub\n"
             "set a subscribe=hub calls=logic\nset b subscribe=hub calls=logic\nat 2s stop logic");
    run_until(3000);
    draw_picture_at_all_sizes();

    for (int columns = 38; columns < 120; columns += 20) {
        draw_picture(columns, picture_chat_roles.measure(&shown.frame, columns).compact);
        expect_text("connection servers");
        expect_text("message servers");
        expect_text("logic DOWN");
        assert_text_count(2, "6 users");
    }
}

static void each_broker_is_drawn_between_the_servers(void **)
{
    static const char *const brokers[][2] = {
        {"add store hub on app-1" SHARED_BUS, "Redis"},
        {"add rabbitmq hub on app-1 startup=0s" SHARED_BUS, "RabbitMQ"},
        {"add kafka hub on app-1 startup=0s" SHARED_BUS, "Kafka"}};
    for (size_t i = 0; i < sizeof brokers / sizeof *brokers; i++) {
        open_run("phones", chat, brokers[i][0]);
        run_until(6000);
        expect_component(78, 5, "hub");
        expect_text(brokers[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_combined_server_loses_its_users_in_a_restart),
        cmocka_unit_test(connection_servers_keep_their_users),
        cmocka_unit_test(each_broker_is_drawn_between_the_servers)};
    return cmocka_run_group_tests(tests, NULL, close_run);
}
