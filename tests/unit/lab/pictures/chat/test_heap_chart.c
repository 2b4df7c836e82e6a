/* The heap's picture shows garbage between collections, and marks only the full ones. */
#include "tests/unit/fixtures/explore_picture.h"

static const char chat[] =
    "machine chat-1 cores=2\nmachine users-1\n"
    "add server chat on chat-1 stack=tomcat heap=100MiB base_heap=20MiB alloc=1MiB gc=serial\n"
    "add client crowd on users-1 to=chat op=http rate=10/s arrival=constant\n";

static void young_collections_make_teeth_without_marks(void **)
{
    open_run("heap", chat, "");
    run_until(20000);
    draw_picture_at_all_sizes();
    expect_text("heap: 100 MiB");
    expect_text("garbage");
    draw_picture(78, 11);
    expect_text("╌╌╌  ╌ maximum");
    assert_true(read_metric("chat.gc_count") >= 7);
    assert_text_count(0, "▼");
}

static void each_full_collection_of_the_last_20_s_has_a_mark(void **)
{
    open_run("heap", chat, "set chat base_heap=70MiB\nat 30s set crowd rate=0/s");
    run_until(10000);
    const int64_t earlier = read_metric("chat.gc_full_count");
    run_until(30000);
    draw_picture_at_all_sizes();
    draw_picture(114, 12);
    expect_text("full GC: 24 ms pause");
    /* The legend has one more mark. */
    assert_text_count((int)(read_metric("chat.gc_full_count") - earlier) + 1, "▼");
    draw_picture(38, 7);
    expect_text("▼ full GC");

    run_until(51000);
    draw_picture(114, 12);
    assert_text_count(0, "▼");
}

static void a_full_heap_is_named(void **)
{
    open_run("heap", chat, "at 1s set chat base_heap=99MiB");
    run_until(3000);
    draw_picture_at_all_sizes();
    expect_text("OutOfMemoryError");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(young_collections_make_teeth_without_marks),
        cmocka_unit_test(each_full_collection_of_the_last_20_s_has_a_mark),
        cmocka_unit_test(a_full_heap_is_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
