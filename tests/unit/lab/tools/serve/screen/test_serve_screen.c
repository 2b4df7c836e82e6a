/*
 * Tests the screen of `outage serve`: the guess before the first fault, and the Redis keys that the
 * fault loses.
 */
/* Tier: ci, serve. */
#include "sim/net/redis_string.h"
#include "tests/unit/fixtures/lab_fixture.h"
#include "lab/app/commands/command.h"

static const char single_redis_world[] =
    "seed 7\nmachine redis-1\nadd store cache on redis-1 save=\"60 1000\"\nmachine laptop\n"
    "add guest app on laptop\n";

static void run(struct lab *lab, const char *line)
{
    assert_true(model_command(&lab->model, line));
    pass_all(lab);
}

static void send_input(struct lab *lab, struct external_app_input input)
{
    assert_true(session_input(lab->model.session, &input));
}

/* Sends a request from the app and waits for its response, if there is one. */
static void send_from_app(struct lab *lab, const char *first, ...)
{
    char packed[400], *end = packed;
    va_list list;
    uint32_t wire_bytes = 4;
    va_start(list, first);
    for (const char *word = first; word; word = va_arg(list, const char *)) {
        end = string_pack(end, string_of(word));
        wire_bytes += (uint32_t)strlen(word) + 9;
    }
    va_end(list);
    send_input(lab, (struct external_app_input){.kind = EXTERNAL_APP_SEND,
                                                .number = 1,
                                                .packed_args = packed,
                                                .bytes = (uint32_t)(end - packed),
                                                .wire_bytes = wire_bytes});
    run(lab, "run 10ms");
}

static struct lab *open_served(enum language language)
{
    struct lab *lab = open_lab(language);
    assert_true(
        model_open_script(&lab->model, "app.lab", single_redis_world, strlen(single_redis_world)));
    model_show(&lab->model, PLACE_WORLD);
    run(lab, "run 1s");
    uint32_t redis = component_find(model_world(&lab->model), "cache");
    send_input(lab, (struct external_app_input){
                        .kind = EXTERNAL_APP_EXPOSE_PORT, .to = redis, .port = 16379});
    lab->model.ports_open = true;
    select_part(lab, "app");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_SERVED);
    assert_shows(lab, "redis-cli -p 16379");
    lab->model.ports_open = false;
    send_input(lab,
               (struct external_app_input){.kind = EXTERNAL_APP_CONNECT, .number = 1, .to = redis});
    return lab;
}

static void the_first_fault_waits_for_a_guess(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "CLIENT", "SETNAME", "shop", NULL);
    send_from_app(lab, "SET", "order:1", "tea", NULL);
    send_from_app(lab, "SET", "order:2", "coffee", NULL);
    send_from_app(lab, "RPUSH", "cart:8", "tea", "milk", NULL);
    assert_shows(lab, "shop");
    assert_shows(lab, "1 connection");
    assert_shows(lab, "● ● ● ·");
    assert_shows(lab, "SET order:1 tea");
    assert_hides(lab, "not yet");
    assert_hides(lab, "at risk");
    assert_shows(lab, "last latency");
    type(lab, "p");
    assert_shows(lab, "acknowledged 3 keys. How many");
    assert_shows(lab, "runs with save \"60 1000\" and appendonly no");
    assert_true(
        component_at(model_world(&lab->model), component_find(model_world(&lab->model), "redis-1"))
            ->up);
    type(lab, "9");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "from 0 to 3");
    type(lab, "0"); /* The invalid guess was cleared. */
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "NO POWER");
    assert_shows(lab, "memory wiped");
    assert_shows(lab, "3 writes");
    assert_hides(lab, "3 keys");
    send_from_app(lab, "GET", "order:1", NULL);
    run(lab, "run 2s");
    assert_shows(lab, "waiting for 2");
    type(lab, "r");
    pass_all(lab);
    run(lab, "run 1s");
    assert_shows(lab, "× lost");
    assert_shows(lab, "coffee");
    assert_shows(lab, "Too low");
    assert_shows(lab, "You guessed 0. Keys lost: 3 of 3.");
    send_from_app(lab, "SET", "order:3", "cake", NULL);
    assert_shows(lab, "Keys lost: 3 of 3.");
    press(lab, KEY_CODE_ESCAPE);
    assert_hides(lab, "× lost");
    close_lab(lab);
}

/* A large terminal has room to show the keys at risk, which would reveal the answer. */
static void the_picture_waits_for_the_guess_too(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    update_size(&lab->model, 40, 120);
    send_from_app(lab, "MSET", "a", "1", "b", "2", NULL);
    assert_shows(lab, "2 keys");
    assert_hides(lab, "would lose");
    serving_of(&lab->model)->guessed = true;
    assert_shows(lab, "would lose the latest value of 2 keys");
    close_lab(lab);
}

/* A user who had logged out is logged in again. */
static void a_deleted_key_reappears_after_a_power_cut(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "MSET", "cart", "tea", "session:ann", "x7", NULL);
    send_from_app(lab, "SAVE", NULL);
    send_from_app(lab, "DEL", "session:ann", NULL);
    type(lab, "p");
    assert_shows(lab, "acknowledged 1 key. How many");
    type(lab, "1");
    press(lab, KEY_CODE_ENTER);
    run(lab, "run 1s");
    type(lab, "r");
    pass_all(lab);
    run(lab, "run 1s");
    assert_shows(lab, "1 key that your app had deleted reappeared");
    assert_shows(lab, "deleted → x7");
    assert_shows(lab, "× back");
    assert_shows(lab, "You guessed 1. Keys lost: 0 of 1.");
    close_lab(lab);
}

/* Keys that the app flushes itself are not lost. */
static void a_flush_by_the_app_loses_no_key(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "MSET", "a", "1", "b", "2", NULL);
    send_from_app(lab, "FLUSHALL", NULL);
    send_from_app(lab, "SET", "c", "3", NULL);
    type(lab, "z");
    assert_shows(lab, "acknowledged 1 key. How many");
    close_lab(lab);
}

/* A key that is not on disk yet has not been lost. */
static void a_pause_loses_no_key(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "MSET", "a", "1", "b", "2", NULL);
    send_from_app(lab, "SET", "c", "3", NULL);
    type(lab, "z0");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "FROZEN");
    assert_hides(lab, "memory wiped");
    type(lab, "r");
    run(lab, "run 1s");
    assert_shows(lab, "all acknowledged keys intact");
    assert_shows(lab, "Right");
    assert_hides(lab, "reverted");
    press(lab, KEY_CODE_ESCAPE);
    assert_hides(lab, "You guessed");
    close_lab(lab);
}

static void cut_and_restore_power(struct lab *lab)
{
    type(lab, "p");
    if (lab->model.asking == FIELD_FAULT_GUESS) {
        type(lab, "1");
        press(lab, KEY_CODE_ENTER);
    }
    run(lab, "run 1s");
    run(lab, "power-on redis-1");
    run(lab, "run 1s");
    uint32_t redis = component_find(model_world(&lab->model), "cache");
    send_input(lab,
               (struct external_app_input){.kind = EXTERNAL_APP_CONNECT, .number = 1, .to = redis});
}

static void each_fault_has_its_own_losses(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "SET", "order:1", "ann", NULL);
    cut_and_restore_power(lab);
    send_from_app(lab, "MSET", "order:1", "bob", "order:2", "eve", NULL);
    assert_shows(lab, "ann");
    assert_shows(lab, "× lost, rewritten");
    assert_shows(lab, "excludes 2 keys that your app wrote after the fault");
    assert_shows(lab, " 1 key  ");
    assert_shows(lab, "You guessed 1. Keys lost: 1 of 1.");
    press(lab, KEY_CODE_ESCAPE);
    assert_hides(lab, "× lost");
    assert_shows(lab, " 1 key  ");
    run(lab, "pause cache");
    run(lab, "run 1s");
    run(lab, "resume cache");
    run(lab, "run 1s");
    assert_hides(lab, "You guessed");
    assert_shows(lab, "all acknowledged keys intact");
    assert_shows(lab, "Keys lost: 0 of 2.");
    close_lab(lab);
}

static void a_fault_before_the_first_write_has_no_result(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    type(lab, "p");
    assert_shows(lab, "cache is not serving your app");
    run(lab, "power-on redis-1");
    run(lab, "run 1s");
    uint32_t redis = component_find(model_world(&lab->model), "cache");
    send_input(lab,
               (struct external_app_input){.kind = EXTERNAL_APP_CONNECT, .number = 1, .to = redis});
    send_from_app(lab, "MSET", "a", "1", "b", "2", NULL);
    assert_shows(lab, "2 keys");
    assert_hides(lab, "keys intact");
    assert_hides(lab, "Keys lost");
    type(lab, "p");
    assert_shows(lab, "acknowledged 2 keys. How many");
    close_lab(lab);
}

static void only_other_settings_are_offered(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    run(lab, "set cache appendonly=yes");
    send_from_app(lab, "SET", "a", "1", NULL);
    cut_and_restore_power(lab);
    assert_hides(lab, "with AOF  ");
    assert_shows(lab, "Rerun with AOF + appendfsync always");
    run(lab, "set cache appendfsync=always");
    assert_hides(lab, "Rerun");
    assert_shows(lab, "Continue");
    close_lab(lab);
}

static void unsupported_commands_are_named(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "CLIENT", "MAINT_NOTIFICATIONS", "ON", NULL);
    send_from_app(lab, "AUTH", "secret", NULL);
    assert_shows(lab, "0 errors");
    assert_shows(lab, "This Redis has no password");
    send_from_app(lab, "NOSUCH", NULL);
    assert_hides(lab, "not simulated");
    send_from_app(lab, "function", "load", "x", NULL);
    send_from_app(lab, "ACL", "WHOAMI", NULL);
    send_from_app(lab, "FUNCTION", "LOAD", "y", NULL);
    /* This time it is not sent at connect. */
    send_from_app(lab, "CLIENT", "MAINT_NOTIFICATIONS", "ON", NULL);
    assert_shows(lab, "not simulated: FUNCTION LOAD, ACL WHOAMI");
    assert_shows(lab, "5 errors");
    run(lab, "fill-disk redis-1");
    assert_shows(lab, "The disk on redis-1 is full");
    close_lab(lab);
}

static void half_open_connections_are_counted(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "SUBSCRIBE", "chat", NULL);
    serving_of(&lab->model)->deaf = (struct serve_half_open){
        .subscribers = 4, .keepalive_on = 3, .keepalive_unknown = 1, .timer_ns = 27500 * MS_NS};
    assert_shows(lab, "4 idle connections have been half-open");
    assert_shows(lab, "28 s");
    assert_shows(lab, "container");
    close_lab(lab);
}

static void a_blocking_pop_is_not_reported_as_a_missing_response(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "BLPOP", "jobs", "5", NULL);
    run(lab, "run 3s");
    assert_hides(lab, "no response");
    run(lab, "run 3s");
    assert_shows(lab, "(nil)");
    run(lab, "pause cache");
    send_from_app(lab, "GET", "a", NULL);
    run(lab, "run 2s");
    assert_shows(lab, "waiting for 2");
    close_lab(lab);
}

static void enter_reruns_with_the_aof(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "SET", "a", "1", NULL);
    run(lab, "run 3s");
    cut_and_restore_power(lab);
    assert_shows(lab, "Keys lost: 1 of 1.");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, "Keys lost: 0 of 1.");
    assert_hides(lab, "You guessed");
    close_lab(lab);
}

/* Some control characters are style marks inside the widgets, and would swallow the next byte. */
static void control_characters_from_an_app_are_not_interpreted(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "SET", "k\016H%s", "\001tea", NULL);
    send_from_app(lab, "GET", "k\016H%s", NULL);
    assert_shows(lab, "H%s");
    assert_shows(lab, "tea");
    type(lab, "P");
    assert_hides(lab, "tea");
    close_lab(lab);
}

static void assert_nothing_is_cut(struct lab *lab)
{
    static const int sizes[][2] = {{23, 80}, {31, 97}, {40, 120}, {60, 200}};
    for (unsigned i = 0; i < 2 * sizeof sizes / sizeof *sizes; i++) {
        lab->model.language = i % 2 ? LANGUAGE_EN : LANGUAGE_KO;
        assert_true(canvas_resize(&lab->canvas, sizes[i / 2][0], sizes[i / 2][1]));
        update_size(&lab->model, sizes[i / 2][0], sizes[i / 2][1]);
        assert_shows(lab, "SET order:1");
        for (int cell = 0; cell < lab->canvas.rows * lab->canvas.columns; cell++)
            assert_int_equal(lab->canvas.cells[cell].flaw, 0);
    }
}

static void every_state_fits_every_size(void **)
{
    struct lab *lab = open_served(LANGUAGE_EN);
    send_from_app(lab, "SET", "order:1", "tea", NULL);
    assert_nothing_is_cut(lab);
    type(lab, "p0");
    assert_nothing_is_cut(lab);
    press(lab, KEY_CODE_ENTER);
    run(lab, "run 1s");
    assert_nothing_is_cut(lab);
    type(lab, "r");
    run(lab, "run 1s");
    assert_nothing_is_cut(lab);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_fault_waits_for_a_guess),
        cmocka_unit_test(the_picture_waits_for_the_guess_too),
        cmocka_unit_test(enter_reruns_with_the_aof),
        cmocka_unit_test(control_characters_from_an_app_are_not_interpreted),
        cmocka_unit_test(every_state_fits_every_size),
        cmocka_unit_test(a_deleted_key_reappears_after_a_power_cut),
        cmocka_unit_test(a_flush_by_the_app_loses_no_key),
        cmocka_unit_test(a_pause_loses_no_key),
        cmocka_unit_test(each_fault_has_its_own_losses),
        cmocka_unit_test(a_fault_before_the_first_write_has_no_result),
        cmocka_unit_test(only_other_settings_are_offered),
        cmocka_unit_test(unsupported_commands_are_named),
        cmocka_unit_test(a_blocking_pop_is_not_reported_as_a_missing_response),
        cmocka_unit_test(half_open_connections_are_counted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
