/* Tests the list of choices and the question box on a screen of their own. */
#include "tests/unit/fixtures/phone_fixture.h"

#include "lab/app/view/choice_list_draw.h"
#include "lab/app/view/question_box.h"

static struct choice_list list;
static unsigned checked_mask, confirm_count;
static int area_rows;

static void describe_row(const struct model *, int index, struct choice_row *row)
{
    struct text label = TEXT(row->label);
    text_printf(&label, "Row %c", 'A' + index);
    if (index == 1)
        text_add(&label, " has a label that is too long for one line of a phone");
    text_add(&TEXT(row->tag), "$5");
    row->is_checked = checked_mask >> index & 1;
}

static void select_row(struct model *, int index)
{
    assert_int_not_equal(index, list.selected);
    list.selected = index;
}

static void toggle_row(struct model *, int index)
{
    checked_mask ^= 1u << index;
}

static void confirm_row(struct model *)
{
    confirm_count++;
}

static bool get_choices(const struct model *, struct choice_list *to)
{
    *to = list;
    return true;
}

static void draw_list(const struct model *model, struct canvas *canvas)
{
    choice_list_draw(model, canvas, (struct rect){1, 1, area_rows, canvas->columns - 2}, &list);
}

static struct lab *open_list(int count, int columns, int rows)
{
    static const struct screen screen = {.name = "list",
                                         .shows = SHOWS_PHONE,
                                         .draw = draw_list,
                                         .keys = choice_list_keys,
                                         .choices = get_choices};
    struct lab *lab = page_open(LANGUAGE_EN, columns, PHONE_ROWS);
    list = (struct choice_list){.count = count,
                                .selected = CHOICE_NONE,
                                .describe = describe_row,
                                .select = select_row,
                                .confirm = confirm_row};
    checked_mask = confirm_count = 0;
    area_rows = rows;
    model_show(&lab->model, &screen);
    return lab;
}

static void the_selection_stays_within_the_list(void **)
{
    struct lab *lab = open_list(3, 80, 10);
    type(lab, "4");
    assert_int_equal(list.selected, CHOICE_NONE);
    type(lab, "kk");
    assert_int_equal(list.selected, 0);
    type(lab, "jjj ");
    assert_int_equal(list.selected, 2);
    press(lab, KEY_CODE_HOME);
    assert_int_equal(list.selected, 0);

    list.has_baseline = true;
    type(lab, "13");
    assert_int_equal(list.selected, 1);
    assert_shows(lab, "1 Row B");
    assert_int_equal(confirm_count, 0);
    close_lab(lab);
}

static void a_click_selects_toggles_or_confirms_as_the_list_says(void **)
{
    struct lab *lab = open_list(3, 80, 10);
    page_click_on(lab, "Row C");
    assert_int_equal(list.selected, 2);
    assert_int_equal(confirm_count, 0);

    list.click_confirms = true;
    page_click_on(lab, "Row A");
    assert_int_equal(list.selected, 0);
    assert_int_equal(confirm_count, 1);

    list.click_confirms = false;
    list.toggle = toggle_row;
    page_click_on(lab, "Row C");
    assert_shows(lab, "3 [✓] Row C");
    assert_int_equal(confirm_count, 1);

    /* This click was aimed at a row that a key has since removed. */
    choice_list_click(&lab->model, choice_list_make_spot(3));
    assert_int_equal(checked_mask, 1u << 2);
    close_lab(lab);
}

static void the_selected_row_is_visible_in_any_area(void **)
{
    struct lab *lab = open_list(12, 80, 0);
    for (int columns = PHONE_COLUMNS; columns <= 80; columns += 40)
        for (area_rows = 1; area_rows < PHONE_ROWS - 2; area_rows++)
            for (list.selected = 0; list.selected < list.count; list.selected++) {
                char label[8];
                text_printf(&TEXT(label), "Row %c", 'A' + list.selected);
                page_resize(lab, columns, PHONE_ROWS);
                assert_shows(lab, label);
                assert_true(canvas_is_blank(&lab->canvas, 0, 0));
                assert_true(canvas_is_blank(&lab->canvas, 1 + area_rows, 0));
            }

    area_rows = 6;
    list.selected = 6;
    assert_shows(lab, "↑ 4 more   ↓ 3 more");
    close_lab(lab);
}

static void a_finger_reaches_every_row_and_turns_pages_without_confirming(void **)
{
    struct lab *lab = open_list(12, PHONE_COLUMNS, 14);
    list.click_confirms = true;
    page_assert_nothing_cut(lab);

    for (int i = 0; i < list.count; i++) {
        if (find_target(lab, choice_list_make_spot(i)) < 0)
            tap(lab, choice_list_make_page_spot(i));
        const int cell = assert_target(lab, choice_list_make_spot(i));
        tap(lab, choice_list_make_spot(i));

        assert_int_equal(list.selected, i);
        assert_int_equal(confirm_count, i + 1);
        assert_int_equal(find_target(lab, choice_list_make_spot(i)), cell);
    }
    close_lab(lab);
}

static void a_question_cuts_its_picture_before_its_choices(void **)
{
    struct lab *lab = open_list(4, PHONE_COLUMNS, 0);
    const struct question_box box = {.question = "Which row is it?",
                                     .compact_picture_rows = 12,
                                     .full_picture_rows = 16,
                                     .choices = &list};
    canvas_clear(&lab->canvas);
    const struct rect picture =
        question_box_draw(&lab->model, &lab->canvas, page_body(&lab->canvas), &box).picture;

    assert_in_range(picture.rows, 1, box.compact_picture_rows - 1);
    for (int i = 0; i < list.count; i++)
        assert_true(assert_target(lab, choice_list_make_spot(i)) / PHONE_COLUMNS >=
                    picture.row + picture.rows);
    close_lab(lab);
}

static void the_result_line_has_one_form_for_each_verdict(void **)
{
    static const struct {
        struct guess_result result;
        const char *line;
    } cases[] = {{{GUESS_PENDING, "A", "B", NULL}, "Your guess: A"},
                 {{GUESS_RIGHT, "A", NULL, NULL}, "✓ You guessed right: A"},
                 {{GUESS_WRONG, "A", "B", "Why."}, "× Your guess: A   ✓ Answer: B\nWhy."},
                 {{GUESS_WRONG, "A", NULL, NULL}, "× Not the answer: A"},
                 {{GUESS_SKIPPED, NULL, "B", NULL}, "✓ Answer: B"}};
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char styled[200] = "", plain[200];
        guess_result_append(&TEXT(styled), &lab->model, &cases[i].result);
        ui_unstyled(plain, sizeof plain, styled);
        assert_string_equal(plain, cases[i].line);
    }
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_selection_stays_within_the_list),
        cmocka_unit_test(a_click_selects_toggles_or_confirms_as_the_list_says),
        cmocka_unit_test(the_selected_row_is_visible_in_any_area),
        cmocka_unit_test(a_finger_reaches_every_row_and_turns_pages_without_confirming),
        cmocka_unit_test(a_question_cuts_its_picture_before_its_choices),
        cmocka_unit_test(the_result_line_has_one_form_for_each_verdict),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
