/* Tests the origins to which Esc returns, with screens that only record how they were opened. */
#include "tests/unit/fixtures/tiny_experiment.h"

#include "lab/app/model/origin.h"

static const struct words list_label = {{"list", "list"}}, step_label = {{"step", "step"}};
static const struct screen content = {.name = "content"};
static uint64_t reopened_item;

static void reopen_step(struct model *model, uint64_t item)
{
    reopened_item = item;
    model->screen = &content;
}

static void reopen_list(struct model *model, uint64_t item)
{
    reopen_step(model, item + 100);
}

static const struct screen list = {.open = reopen_list, .origin_label = {{"results", "results"}}};

static struct model *open_content(void)
{
    tiny_open_home(LANGUAGE_EN, 80, 24);
    tiny.model->screen = &content;
    return tiny.model;
}

/* Returns the item that has been reopened, or 0 if home stays. */
static uint64_t leave(struct model *model)
{
    reopened_item = 0;
    model->screen = model->screens[0];
    origin_return(model, NULL);
    origin_update(model);
    return reopened_item;
}

static void a_second_visit_replaces_the_first_and_what_followed_it(void **)
{
    struct model *model = open_content();
    origin_push(model, (struct screen_origin){reopen_list, 1, &list_label});
    origin_push(model, (struct screen_origin){reopen_step, 2, &step_label});
    assert_ptr_equal(origin_get_label(model), &step_label);
    origin_push(model, (struct screen_origin){reopen_list, 3, &list_label});
    assert_ptr_equal(origin_get_label(model), &list_label);

    assert_int_equal(leave(model), 103);
    assert_null(origin_get_label(model));
    assert_int_equal(leave(model), 0);
}

static void a_list_that_covered_a_step_returns_to_that_step(void **)
{
    struct model *model = open_content();
    origin_describe_screen(model, (struct screen_origin){reopen_step, 2, &step_label});
    model->screen = &list;
    origin_push_stack(model);
    assert_ptr_equal(origin_get_label(model), &list.origin_label);
    assert_int_equal(leave(model), 100);
    assert_int_equal(leave(model), 2);

    /* The description has been used up. */
    model->screen = &list;
    origin_push_stack(model);
    assert_int_equal(leave(model), 100);
    assert_int_equal(leave(model), 0);
}

static void a_return_waits_for_the_screens_question(void **)
{
    for (int is_cancelled = 0; is_cancelled < 2; is_cancelled++) {
        struct model *model = open_content();
        reopened_item = 0;
        origin_push(model, (struct screen_origin){reopen_step, 2, &step_label});
        model->asking = &list;
        origin_return(model, &content);
        origin_update(model);
        assert_int_equal(reopened_item, 0);

        model->asking = NULL;
        if (is_cancelled)
            origin_update(model);
        model->screen = model->screens[0];
        origin_update(model);
        assert_int_equal(reopened_item, is_cancelled ? 0 : 2);
        assert_null(origin_get_label(model));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_second_visit_replaces_the_first_and_what_followed_it),
        cmocka_unit_test(a_list_that_covered_a_step_returns_to_that_step),
        cmocka_unit_test(a_return_waits_for_the_screens_question)};
    return tiny_run_tests(tests);
}
