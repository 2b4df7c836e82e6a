/* Tests how an answer and its notes are laid out at several sizes. */
#include "tests/unit/fixtures/tiny_answer.h"

#define WORDS_39 "words that only take up room on screens"

static struct tradeoffs *get_table(void)
{
    return tiny.explore->experiment->tradeoffs;
}

/* Returns a word of this many letters. */
static const char *make_word(int letters)
{
    static char word[128];
    memset(word, 'w', sizeof word - 1);
    return word + sizeof word - 1 - letters;
}

/* Returns the first letter or digit of each row of a body of this height, or a dot. */
static const char *outline_body(int rows)
{
    struct canvas canvas;
    struct text outline = TEXT_CLEARED(tiny.text);
    assert_true(canvas_init(&canvas, tiny.model->rows, tiny.model->columns));
    tradeoffs_draw(tiny.model, &canvas, (struct rect){0, 1, rows, canvas.columns - 2}, NULL);
    tiny_append_outline(&outline, &canvas, rows);
    canvas_release(&canvas);
    return tiny.text;
}

static void a_terminal_shows_the_use_case_and_the_note_of_the_cursor(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL);
    answer_fill();
    tiny_send_keys("Up Up");
    tiny_assert_screen("answer-80x24");
    tiny_send_keys("->");
    assert_hides(tiny.lab, "Acked:");
    tiny_send_keys("e Tab 1 6");
    model_set_language(tiny.model, LANGUAGE_KO);
    tiny_assert_screen("answer-typing-80x24-ko");
}

static void a_large_screen_shows_only_the_selected_use_case(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL, .columns = 120, .rows = 40);
    answer_fill();
    assert_shows(tiny.lab, "Suits: Orders");
    assert_hides(tiny.lab, "Caches");
    tiny_assert_screen("answer-120x40");
}

static void a_capacity_has_its_cause_and_no_cursor(void **)
{
    answer_open(ANSWER_CHAT);
    const int column = tiny_find_column("Your load");
    assert_hides(tiny.lab, "(");
    answer_set_search(0, 500, 510, true);
    answer_set_search(1, 1500, 0, false);
    tiny_send_keys("->");
    tiny_assert_screen("answer-capacity-80x24");
    assert_int_equal(tiny_find_column("Your load"), column);
    page_resize(tiny.lab, 90, 24);
    assert_hides(tiny.lab, "Each row adds to the last");
    answer_open(ANSWER_BARE "tradeoffs cumulative\n");
    assert_shows(tiny.lab, "Each row adds to the last");
}

static void a_phone_shows_each_finished_limit_below_its_verdict(void **)
{
    answer_open(ANSWER_CHAT, .columns = 44, .rows = 40);
    answer_set_search(0, 500, 510, true);
    answer_set_search(1, 1500, 0, false);
    assert_shows(tiny.lab, "limit 500");
    assert_hides(tiny.lab, "limit 1,500");
    answer_set_search(1, 1500, 0, true);
    assert_int_equal(tiny_find_row("limit 1,500+"), tiny_find_row("✓ keeps up") + 1);
}

static void a_phone_shows_one_column_at_a_time(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL, .columns = 44, .rows = 30, .language = LANGUAGE_KO);
    answer_fill();
    tiny_assert_screen("answer-44x30-ko");
    page_click_on(tiny.lab, "1/2");
    assert_shows(tiny.lab, "300");
    page_click_on(tiny.lab, "2/2");
    assert_shows(tiny.lab, "× 20");
    tiny_send_keys("e");
    assert_shows(tiny.lab, "기본값으로");
    get_table()->column_count = 1;
    assert_hides(tiny.lab, "1/1");
}

static void a_long_label_moves_the_figure_and_the_note_down(void **)
{
    answer_open(ANSWER_BARE, .columns = 44, .rows = 30);
    answer_fill();
    assert_int_equal(tiny_find_style("Which disk?"), STYLE_STRONG);
    const int top = tiny_find_row("● No disk");
    /* The list has 38 columns, of which the figure and its gap take 6. */
    get_table()->options[0].label.in[0] = make_word(32);
    assert_int_equal(tiny_find_row("× 20"), top);
    get_table()->options[0].label.in[0] = make_word(33);
    assert_int_equal(tiny_find_row("every order  × 20"), top + 1);
    get_table()->options[0].label.in[0] = WORDS_39;
    get_table()->columns[0].notes[0].text.in[0] = make_word(32);
    assert_int_equal(tiny_find_row("w  × 20"), top + 2);
    get_table()->columns[0].notes[0].text.in[0] = make_word(33);
    assert_int_equal(tiny_find_row("www"), top + 3);
    assert_int_equal(tiny_find_row("RDB"), top + 4);
}

static void a_crowded_grid_wraps_its_headings_and_then_becomes_a_list(void **)
{
    answer_open(ANSWER_BARE);
    answer_fill();
    /* Of 78 columns, the margin takes 1, the gaps 6, "the crash" 9 and "Acked" 8. */
    get_table()->options[1].label.in[0] = make_word(54);
    get_table()->options[1].use_case.in[0] = make_word(70);
    assert_int_equal(tiny_find_row("Acked"), tiny_find_row("One crash") + 2);
    get_table()->options[1].label.in[0] = make_word(55);
    assert_int_equal(tiny_find_row("Acked"), tiny_find_row("One crash") + 3);
    get_table()->options[1].label.in[0] = make_word(56);
    assert_int_equal(tiny_find_row("○ w"), tiny_find_row("● No disk") + 2);
    assert_int_equal(tiny_find_row("○ AOF"), tiny_find_row("○ w") + 1);
}

static void a_column_is_as_wide_as_its_longest_word_or_figure(void **)
{
    answer_open(ANSWER_BARE);
    answer_fill();
    const int column = tiny_find_column("! 5");
    get_table()->columns[1].measure.label.in[0] = "Acknowledged";
    assert_int_equal(tiny_find_column("! 5"), column - 4);
    answer_set_cell(0, 1, 1000000000000);
    assert_int_equal(tiny_find_column("! 5"), column - 9);
}

static void the_note_names_the_recommendation_if_its_row_has_no_room(void **)
{
    answer_open(ANSWER_FULL);
    answer_fill();
    assert_shows(tiny.lab, "AOF  Recommended");
    get_table()->options[2].label.in[0] = make_word(50);
    assert_shows(tiny.lab, "Recommended for: Orders");
    tiny_send_keys("Up");
    assert_shows(tiny.lab, "Suits: Sessions");
}

static void a_short_terminal_gives_up_blank_rows_before_it_scrolls(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL);
    answer_fill();
    assert_string_equal(outline_body(24), "WU...U1.OLt.NRA.AS..W..E");
    assert_string_equal(outline_body(23), "WU...U1.OLt.NRA.AS..W.E");
    assert_string_equal(outline_body(22), "WU...U1.OLt.NRA.AS..WE");
    assert_string_equal(outline_body(21), "WU...U1.OLt.NRAAS..WE");
    assert_string_equal(outline_body(18), "WU.U1OLtNRAAS..W.E");
    assert_string_equal(outline_body(17), "WU.U1OLtNRAAS..WE");
    assert_string_equal(outline_body(16), "WU.U1OLtNRAAS.WE");
    /* The box gives up its border last. */
    assert_string_equal(outline_body(15), "WU.U1OLtNRAS.WE");
    assert_string_equal(outline_body(13), "WU.U1OLtNR.WE");
    tiny_send_keys("Down");
    assert_string_equal(outline_body(13), ".U1OLtNRAS.WE");
    get_table()->conditions.in[0] = NULL;
    assert_string_equal(outline_body(17), "WU.U1.LtNRAAS..WE");
    answer_open(ANSWER_BARE);
    assert_string_equal(outline_body(15), "WI.OLt.NRA.NS.E");
    assert_string_equal(outline_body(14), "WI.OLt.NRANS.E");
}

static void a_large_screen_first_gives_up_the_rows_between_options(void **)
{
    answer_open(ANSWER_FULL, .columns = 120, .rows = 40);
    answer_fill();
    assert_string_equal(outline_body(25), "W.U..O.Lt..N.R.A.AS..W.E.");
    assert_string_equal(outline_body(21), "W.U..O.Lt.NRAAS..W.E.");
    assert_string_equal(outline_body(17), "WU.OLtNRAAS..W.E.");
}

static void departures_appear_only_in_the_notes(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_BARE);
    assert_non_null(get_table()->departures[0]);
    free(get_table()->departures[0]);
    get_table()->departures[0] = strdup("Changed: no replica");
    assert_text_has(answer_make_report()->conditions, "One crash · Changed: no replica");
    assert_hides(tiny.lab, "Changed");
    tiny_send_keys("i");
    assert_shows(tiny.lab, "no replica");
}

static void fields_move_closer_and_then_wrap(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_BARE, .columns = 44, .rows = 30);
    struct script_field *field = &tiny.explore->experiment->fields.items[0];
    text_add(&TEXT_CLEARED(field->labels[0]), make_word(22));
    assert_shows(tiny.lab, "w RAM       Interval");
    text_add(&TEXT_CLEARED(field->labels[0]), make_word(23));
    assert_int_equal(tiny_find_row("Interval"), tiny_find_row("RAM") + 3);
    assert_int_equal(tiny_find_column("Interval"), 1);
    text_add(&TEXT_CLEARED(field->labels[0]), "N");
    field->value = 1000000;
    assert_shows(tiny.lab, "1,000,000      4 GiB");
}

static void a_phone_scrolls_with_a_button_or_with_the_cursor(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL, .columns = 44, .rows = 28);
    get_table()->question.in[0] = "Which disk?\n2\n3\n4\n5\n6\n7\n8\n9";
    answer_fill();
    assert_hides(tiny.lab, "● AOF");
    tiny_send_keys("Down");
    assert_int_equal(tiny_find_row("● AOF"), 20);
    tiny_send_keys("Home");
    assert_shows(tiny.lab, "Which disk?");
    page_click_on(tiny.lab, "↓");
    assert_shows(tiny.lab, "Suits: Orders");
    page_click_on(tiny.lab, "↑");
    assert_shows(tiny.lab, "Which disk?");
    tiny_send_keys("e");
    assert_hides(tiny.lab, "↓");
}

static void a_terminal_scrolls_a_long_answer(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL);
    get_table()->question.in[0] = "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\nLast line";
    tiny_send_keys("e");
    assert_shows(tiny.lab, "Users online");
    assert_int_equal(tiny.lab->canvas.cursor_row, tiny_find_row("Users online") + 1);
    tiny_send_keys("Esc");
    press(tiny.lab, KEY_CODE_PAGE_UP);
    tiny.lab->model.scroll_most = 0; /* The hint must not depend on the previous frame. */
    assert_shows(tiny.lab, "PgDn scroll");
    assert_shows(tiny.lab, "┃");
    press(tiny.lab, KEY_CODE_PAGE_DOWN);
    assert_int_equal(tiny_find_row("Last line"), 8);
    tiny_send_keys("PgUp");
    assert_int_equal(tiny_find_row("Last line"), 16);
}

static void the_title_of_the_next_step_gives_way_to_the_other_buttons(void **)
{
    static const struct words next = {{"Next lesson", "다음 강의"}};
    answer_open(ANSWER_BARE);
    struct tradeoffs_view *view = &tiny.explore->tradeoffs;
    view->has_cursor = false;
    view->next.short_label = &next;
    text_add(&TEXT_CLEARED(view->next.label[0]), "w");
    const int room = 1 + 79 - (tiny_find_column("Checklist") + (int)strlen("Checklist "));
    text_add(&TEXT_CLEARED(view->next.label[0]), make_word(room));
    assert_int_equal(tiny_find_row("www"), tiny_find_row("Checklist"));
    text_add(&TEXT_CLEARED(view->next.label[0]), make_word(room + 1));
    assert_shows(tiny.lab, "Enter  Next lesson");
    static const struct words long_next = {{WORDS_39, WORDS_39}};
    view->next.short_label = &long_next;
    tiny_send_keys("Down");
    assert_shows(tiny.lab, "Watch this run");
    assert_hides(tiny.lab, "words");
}

static void the_notes_show_numbered_blocks_and_then_the_caveats(void **)
{
    answer_open(ANSWER_OPTIONS
                "tradeoffs block cap\n" ANSWER_COLUMNS ANSWER_ADVICE
                "tradeoffs caveat \"No backup is copied to another region at all.\"\n");
    answer_fill();
    tiny_send_keys("i 2");
    tiny_assert_screen("answer-notes-80x24");
    const int distance = tiny_find_row("In a shell") - tiny_find_row("In the file");
    page_resize(tiny.lab, 120, 40);
    assert_int_equal(tiny_find_row("In a shell") - tiny_find_row("In the file"), distance + 1);
    page_resize(tiny.lab, 44, 50);
    assert_hides(tiny.lab, "↑");
    page_resize(tiny.lab, 40, 28);
    model_set_language(tiny.model, LANGUAGE_KO);
    tiny_assert_screen("answer-notes-40x28-ko");
    page_click_on(tiny.lab, "↓");
    assert_shows(tiny.lab, "at all.");
    page_click_on(tiny.lab, "↑");
    assert_int_equal(tiny.model->scroll, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_terminal_shows_the_use_case_and_the_note_of_the_cursor),
        cmocka_unit_test(a_large_screen_shows_only_the_selected_use_case),
        cmocka_unit_test(a_capacity_has_its_cause_and_no_cursor),
        cmocka_unit_test(a_phone_shows_each_finished_limit_below_its_verdict),
        cmocka_unit_test(a_phone_shows_one_column_at_a_time),
        cmocka_unit_test(a_long_label_moves_the_figure_and_the_note_down),
        cmocka_unit_test(a_crowded_grid_wraps_its_headings_and_then_becomes_a_list),
        cmocka_unit_test(a_column_is_as_wide_as_its_longest_word_or_figure),
        cmocka_unit_test(the_note_names_the_recommendation_if_its_row_has_no_room),
        cmocka_unit_test(a_short_terminal_gives_up_blank_rows_before_it_scrolls),
        cmocka_unit_test(a_large_screen_first_gives_up_the_rows_between_options),
        cmocka_unit_test(departures_appear_only_in_the_notes),
        cmocka_unit_test(fields_move_closer_and_then_wrap),
        cmocka_unit_test(a_phone_scrolls_with_a_button_or_with_the_cursor),
        cmocka_unit_test(a_terminal_scrolls_a_long_answer),
        cmocka_unit_test(the_title_of_the_next_step_gives_way_to_the_other_buttons),
        cmocka_unit_test(the_notes_show_numbered_blocks_and_then_the_caveats),
    };
    return tiny_run_tests(tests);
}
