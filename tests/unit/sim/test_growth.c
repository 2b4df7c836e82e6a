/*
 * Tests that a world's memory grows with its activity, not with its activity times the number of
 * components.
 */
#include "tests/unit/fixtures/session_fixture.h"

/* Returns the live arena bytes after running this many Redis servers, each with its own client. */
static uint64_t arena_bytes_for_servers(unsigned server_count)
{
    char script[16384];
    struct text text = TEXT(script);
    struct error error;
    text_clear(&text);
    text_add(&text, "seed 3\n");
    for (unsigned i = 0; i < server_count; i++) {
        char lines[160];
        snprintf(lines, sizeof lines,
                 "machine m%u\nadd store s%u on m%u\n"
                 "add client c%u on m%u to=s%u op=set rate=200/s arrival=constant\n",
                 i, i, i, i, i, i);
        text_add(&text, lines);
    }
    text_add(&text, "run 20s\n");
    const struct session_options options = {.language = LANGUAGE_EN};
    struct session *session = session_open(script, text.used, &options, &error);
    assert_non_null(session);
    session_finish(session, TIME_NEVER);
    uint64_t bytes = session_variant(session, 0)->world->region.arena_live;
    session_close(session);
    return bytes;
}

static void memory_grows_with_the_writes(void **)
{
    uint64_t small_bytes = arena_bytes_for_servers(10), large_bytes = arena_bytes_for_servers(40);
    /* Four times the writes must take less than eight times the memory. Up to 16 servers share a
     * chunk of rows. */
    assert_true(large_bytes < 8 * small_bytes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(memory_grows_with_the_writes)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
