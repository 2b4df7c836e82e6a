/* Checks that every part of a link is either used or reported, on the screen and with --plain. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/main_path_fixture.h"

#include "lab/modes/explore/explore.h"

#define UNUSED "Part of the link was not used: "

static void the_screen_reports_what_it_did_not_use(void **)
{
    static const char *const rows[][2] = {
        {"#grow-a-chat&changes=sockets", UNUSED "`changes=sockets`."},
        {"#grow-a-chat&level=0", UNUSED "`level=0`."},
        {"#grow-a-chat&level=-1&changes=", UNUSED "`level=-1`, `changes=`."},
        {"#grow-a-chat&level=4294967297", UNUSED "`level=4294967297`."},
        {"#grow-a-chat&level=1&level=2", UNUSED "`level=1`."},
        {"#grow-a-chat&lvl=2&extra", UNUSED "`lvl=2`, `extra`."},
        {"#grow-a-chat&amp;level=2", "The link's `&amp;` was read as `&`."},
        {"#grow-a-chat&level=3&changes=twin,second,cpu",
         "This level cannot use these changes of the link: `twin`, `cpu`"},
        {"#grow-a-chat&level=2.&v=0.14.0&utm_source=x&fbclid=1?gclid=2", ""},
        {"#shop-sessions&level=2", UNUSED "`level=2`."},
        {"#1&step=nowhere&lang=fr", UNUSED "`step=nowhere`, `lang=fr`."},
        {"#1&step=fix", UNUSED "`step=fix`."},
        {"#1&step=guess", ""},
        {"#explore=persistence&step=why&tour=none&stop=99",
         UNUSED "`step=why`, `tour=none`, `stop=99`."},
        {"#explore=persistence&step=try&tour=story&stop=1", ""},
        {"#9&drill=aof&seed=3", UNUSED "`9`, `seed=3`."},
        {"#list=nothing", UNUSED "`list=nothing`."},
        {"#list=briefs", ""}};

    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        model_home(&lab->model);
        lab->model.slices = true;
        lab->model.message[0] = 0;
        location_go(&lab->model, rows[i][0]);
        if (strcmp(lab->model.message, rows[i][1]) != 0)
            fail_msg("%s gives: %s", rows[i][0], lab->model.message);
    }
    close_lab(lab);
}

static void plain_mode_opens_a_level_and_reports_the_rest(void **)
{
    static const char *const rows[][2] = {
        {"'#grow-a-chat&level=3&changes=bus,twin'", "level=3&changes=bus,twin&v="},
        {"'#grow-a-chat&level=2&lang=ko'", "레벨 2/6"},
        {"'#grow-a-chat&changes=bus'", UNUSED "`changes=bus`."},
        {"'#shop-sessions&level=2'", UNUSED "`level=2`."},
        {"'#level=3'", UNUSED "`level=3`."}};
    static char output[32768];
    struct where place = place_make();

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char arguments[LINE_BYTES] = "";
        text_printf(&TEXT(arguments), "--lang en --plain %s <<END\ny\nEND", rows[i][0]);
        assert_int_equal(place_outage(&place, arguments, output, sizeof output), 0);
        if (!strstr(output, rows[i][1]))
            fail_msg("%s gives: %s", rows[i][0], output);
    }
    place_remove(&place);
}

static void plain_mode_gives_an_incident_the_seed_of_its_link(void **)
{
    static const char *const links[] = {"#01-error-pages", "#01-error-pages&seed=7"};
    static char outputs[2][32768];
    struct where place = place_make();

    for (size_t i = 0; i < 2; i++) {
        char arguments[LINE_BYTES] = "";
        text_printf(&TEXT(arguments), "--lang en --plain '%s' </dev/null", links[i]);
        place_outage(&place, arguments, outputs[i], sizeof outputs[i]);
        assert_null(strstr(outputs[i], UNUSED));
    }
    assert_string_not_equal(outputs[0], outputs[1]);
    place_remove(&place);
}

#define OLDER   "This link is from version 0.15.0, so results may differ."
#define GONE    OLDER "\nThis version does not have "
#define REMOVED "#explore=spof,servers=two,caches=asks,2@6s&v=0.15.0"

static void assert_older_links_open(struct lab *lab)
{
    static const char *const rows[][2] = {
        {"#explore=keep-alive&v=0.15.0", OLDER},
        {"#explore=commit,r@10.9s&v=0.15.0", OLDER},
        {"#explore=keep-alive&v=" OUTAGE_VERSION, ""},
        {"#explore=keep-alive", ""},
        {"#explore=persistence,question=size,data=2GB&step=tradeoffs&v=0.15.0", OLDER},
        {"#explore=persistence,question=gone&step=tradeoffs&v=0.15.0", GONE "`question=gone`."},
        {"#explore=websocket,a@5s,@9s&v=0.15.0", GONE "`a@5s`."},
        {"#explore=websocket,stack=netty&compare=limit&v=0.15.0",
         GONE "`stack=netty`, `compare=limit`."},
        {REMOVED, GONE "`caches=asks`."}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        model_home(&lab->model);
        lab->model.slices = true;
        lab->model.message[0] = 0;
        location_go(&lab->model, rows[i][0]);
        assert_string_equal(lab->model.screen->name, "experiment");
        assert_string_equal(lab->model.message, rows[i][1]);
    }

    /* The last link keeps its other setting and its fault. */
    const struct explore *explore = explore_get_state(&lab->model);
    const int servers = experiment_find_control(explore->experiment, "servers");
    assert_int_equal(explore->position.plan.values[servers],
                     experiment_find_value(&explore->experiment->controls[servers], "two"));
    assert_int_equal(explore->position.plan.fault_count, 1);
    assert_shows(lab, "so results may differ.");
    assert_shows(lab, "caches=asks");
}

static void an_older_link_opens_without_the_parts_that_are_gone(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_older_links_open(lab);
    host.is_page = true;
    assert_older_links_open(lab);
    host.is_page = false;

    model_home(&lab->model);
    location_go(&lab->model, "#explore=spof,caches=asks&v=" OUTAGE_VERSION);
    assert_non_null(strstr(lab->model.message, "Invalid link"));
    close_lab(lab);
}

static void plain_mode_names_the_parts_that_are_gone_in_korean(void **)
{
    static char output[32768];
    struct where place = place_make();
    assert_int_equal(
        place_outage(&place, "--lang ko --plain '" REMOVED "' </dev/null", output, sizeof output),
        0);
    assert_non_null(strstr(output, "0.15.0 버전에서 만든 링크이므로"));
    assert_non_null(strstr(output, "현재 버전에 없어 제외한 부분: `caches=asks`."));
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_screen_reports_what_it_did_not_use),
        cmocka_unit_test(an_older_link_opens_without_the_parts_that_are_gone),
        cmocka_unit_test(plain_mode_names_the_parts_that_are_gone_in_korean),
        cmocka_unit_test(plain_mode_opens_a_level_and_reports_the_rest),
        cmocka_unit_test(plain_mode_gives_an_incident_the_seed_of_its_link)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
