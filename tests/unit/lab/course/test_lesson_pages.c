/* A text that does not fit on the smallest screen is found, with its line; the lessons have none
 * (`outage check` holds them to it). */
#include "tests/unit/fixtures/lesson_folder.h"

struct complaint {
    unsigned count;
    char words[200];
};

static void found_one(void *user, const char *line)
{
    struct complaint *found = user;
    found->count++;
    snprintf(found->words, sizeof found->words, "%s", line);
}

static struct complaint check(const struct folder *folder)
{
    struct complaint found = {0};
    lesson_check(folder->lesson, 0, LANGUAGE_EN, found_one, &found);
    return found;
}

static void a_long_text_is_found_where_it_does_not_fit(void **state)
{
    (void)state;
    static const struct {
        const char *in, *after;
    } places[] = {
        {"## watch\n\n", "## watch\n\n"},
        {"## vary\n\n", "## vary\n\n"},
    };
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        struct folder folder = folder_open();
        char words[3000];
        struct text text = TEXT(words);
        assert_int_equal(check(&folder).count, 0);
        text_add(&text, places[i].after);
        for (int letter = 'a'; letter <= 'z'; letter++) {
            text_add(&text, "Much too long is what sentence ");
            text_add_char(&text, (char)letter);
            text_add(&text, " says. ");
        }
        text_add(&text, "\n\n");
        folder_change_both(&folder, places[i].in, words);
        struct complaint found = check(&folder);
        assert_true(found.count >= 2); /* in both languages, and what it leaves no room for */
        assert_non_null(strstr(found.words, "80x23"));
        folder_close(&folder);
    }
}

/* A brief may be as long as it likes: it scrolls. */
static void what_can_be_scrolled_is_not_cut(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    folder_change_both(&folder, "## try\n\n",
                       "One more.\n\nAnd one more.\n\nAnd another.\n\nStill one.\n\nAnd the "
                       "last.\n\n## try\n\n");
    assert_int_equal(check(&folder).count, 0);
    folder_close(&folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_long_text_is_found_where_it_does_not_fit),
        cmocka_unit_test(what_can_be_scrolled_is_not_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
