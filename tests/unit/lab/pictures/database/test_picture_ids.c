/* Tests `view: ids` and the inserts that it draws. */
#include "tests/unit/fixtures/status_fixture.h"

#include "lab/pictures/picture.h"

#define ORDERS "add mysql db on c; add table orders on db;"
#define SHARDS ORDERS "add mysql west on b; add table others on west"
#define BUYERS "add server shop on b; add client users on a to=shop route=order arrival=constant "

static struct model model;
static struct frame_context frame;
static struct sampled_world run;
static char screen[16384];

static const struct look_ids *ids_at(uint64_t ms)
{
    sampled_run_until(&run, ms);
    look_take(&model.look, run.world, NULL, NULL);
    frame = (struct frame_context){.model = &model, .looks = {&model.look}, .sides = 1};
    return &model.look.ids;
}

static void world_start(const char *setup, const char *route, const char *buyers)
{
    sampled_run_commands(&run, setup);
    plain_say(run.world, route);
    sampled_run_commands(&run, buyers);
}

static int close_world(void **)
{
    look_release(&model.look);
    sampled_close(&run);
    run = (struct sampled_world){0};
    model.language = LANGUAGE_EN;
    return 0;
}

/* Leaves the text in `screen`, and fails if anything is cut. */
static void draw(int columns, int rows)
{
    struct canvas canvas;
    struct text text = TEXT(screen);
    assert_true(canvas_init(&canvas, rows, columns));
    frame_context_rewind(&frame, 0);
    picture_ids.draw(&frame, 0, &canvas);
    for (int row = 0; row < rows; row++) {
        char line[1024];
        canvas_row(&canvas, row, line, sizeof line);
        text_printf(&text, "%s\n", line);
    }
    for (int i = 0; i < rows * columns; i++)
        if (canvas.cells[i].flaw)
            fail_msg("cut at %dx%d:\n%s", columns, rows, screen);
    canvas_release(&canvas);
}

static void draw_every_size(void)
{
    for (int language = 0; language < LANGUAGES; language++) {
        model.language = (enum language)language;
        for (int columns = 8; columns <= 200; columns += 6)
            for (int rows = 1; rows <= 12; rows++)
                draw(columns, rows);
    }
}

static void a_counter_that_goes_back_shows_its_duplicates(void **)
{
    world_start(ORDERS "add store redis on c", "route order \"n = incr redis id; insert orders n\"",
                BUYERS "rate=10/s count=50 start=50ms");
    assert_int_equal(ids_at(3000)->counts[ID_IN_ORDER], 30);
    sampled_run_commands(&run, "tell redis SET id 18");
    const struct look_ids *ids = ids_at(6000);
    assert_int_equal(ids->counts[ID_DUPLICATE], 12);
    assert_int_equal(ids->counts[ID_IN_ORDER], 38);
    assert_int_equal(ids->counts[ID_OUT_OF_ORDER], 0);
    draw(80, 9);
    assert_non_null(strstr(screen, "× duplicates 12"));
    assert_non_null(strstr(screen, "××"));
    assert_non_null(strstr(screen, "╌╌"));
    frame.unanswered = true;
    draw(80, 9);
    assert_null(strstr(screen, "duplicates"));
}

static void shards_share_one_order(void **)
{
    world_start(
        SHARDS,
        "route order \"n = id + 100; if id <= 5 insert orders n; if id > 5 insert others id\"",
        BUYERS "rate=10/s count=12");
    const struct look_ids *ids = ids_at(2000);
    assert_int_equal(ids->source_count, 2);
    assert_int_equal(ids->counts[ID_IN_ORDER], 5);
    assert_int_equal(ids->counts[ID_OUT_OF_ORDER], 7);
    draw(80, 9);
    assert_non_null(strstr(screen, "west"));
    assert_non_null(strstr(screen, " 105 "));
    assert_non_null(strstr(screen, "↓11 ↓12"));
}

static void an_id_that_another_database_has_is_a_duplicate(void **)
{
    world_start(SHARDS, "route order \"if id <= 5 insert orders; if id > 5 insert others\"",
                BUYERS "rate=10/s count=12");
    const struct look_ids *ids = ids_at(2000);
    assert_int_equal(ids->counts[ID_DUPLICATE], 5);
    assert_int_equal(ids->counts[ID_IN_ORDER], 7);
    draw(80, 9);
    assert_non_null(strstr(screen, "!4 !5  6  7"));
    assert_null(strstr(screen, "shared counter"));
}

static void a_shared_counter_is_drawn_with_its_state(void **)
{
    world_start(SHARDS "; add store redis on c",
                "route order \"n = incr redis id; if id <= 5 insert orders n; "
                "if id > 5 insert others n\"",
                BUYERS "rate=10/s");
    ids_at(1000);
    draw(114, 9);
    assert_non_null(strstr(screen, "shared counter"));
    assert_null(strstr(screen, "DOWN"));
    sampled_run_commands(&run, "kill redis");
    ids_at(2000);
    draw(114, 9);
    assert_non_null(strstr(screen, "DOWN"));
    draw(38, 4);
    assert_non_null(strstr(screen, "redis DOWN"));
    draw_every_size();
}

static void snowflake_ids_are_split_into_their_fields(void **)
{
    world_start(SHARDS,
                "route order \"n = id * 4194304; n = n + 12290; if id == 1 insert orders n; "
                "if id > 1 insert others n\"",
                BUYERS "rate=10/s count=2");
    ids_at(1000);
    draw(80, 9);
    assert_non_null(strstr(screen, " 1-3-2"));
    assert_non_null(strstr(screen, " 2-3-2"));
    draw_every_size();
}

static void requests_that_fail_before_their_insert_are_on_the_axis(void **)
{
    world_start(ORDERS, "route order \"if id > 30 throw refused-id; insert orders\"",
                BUYERS "rate=10/s count=37");
    ids_at(5000);
    status_history_copy(&model.look.tracks.status, &run.history);
    draw(80, 9);
    assert_non_null(strstr(screen, "━ failed 7"));
    assert_non_null(strstr(screen, "─━━━"));
    draw_every_size();
}

static void a_long_run_shows_its_latest_inserts_without_counts(void **)
{
    world_start(ORDERS, "route order \"insert orders 1\"", BUYERS "rate=1000/s count=9000");
    const struct look_ids *ids = ids_at(10000);
    assert_int_equal(ids->counts[ID_DUPLICATE], 8192);
    assert_in_range(ids->start_ns / MS_NS, 790, 830);
    draw(80, 9);
    assert_non_null(strstr(screen, "duplicates"));
    assert_null(strstr(screen, "8,192"));
}

static void extreme_keys_fit_every_size(void **)
{
    world_start(
        ORDERS,
        "route order \"n = random(9000000000000000000); if id > 20 n = 0 - n; insert orders n\"",
        BUYERS "rate=20/s");
    assert_true(ids_at(2000)->counts[ID_OUT_OF_ORDER] >= 19);
    draw_every_size();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_counter_that_goes_back_shows_its_duplicates, close_world),
        cmocka_unit_test_teardown(shards_share_one_order, close_world),
        cmocka_unit_test_teardown(an_id_that_another_database_has_is_a_duplicate, close_world),
        cmocka_unit_test_teardown(a_shared_counter_is_drawn_with_its_state, close_world),
        cmocka_unit_test_teardown(snowflake_ids_are_split_into_their_fields, close_world),
        cmocka_unit_test_teardown(requests_that_fail_before_their_insert_are_on_the_axis,
                                  close_world),
        cmocka_unit_test_teardown(a_long_run_shows_its_latest_inserts_without_counts, close_world),
        cmocka_unit_test_teardown(extreme_keys_fit_every_size, close_world),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
