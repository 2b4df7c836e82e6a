/* Boxes share out a screen: on random screens of all sizes none covers another one, none leaves the
 * box around it, and ranks go in their order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "lab/tui/widgets/boxes.h"
#include "tests/unit/fixtures/dice.h"

#define SCREENS 4000

static bool seen(const struct area *area)
{
    return area->size[0] > 0 && area->size[1] > 0;
}

static bool apart(const struct area *a, const struct area *b)
{
    for (int way = 0; way < 2; way++)
        if (a->at[way] + a->size[way] <= b->at[way] || b->at[way] + b->size[way] <= a->at[way])
            return true;
    return false;
}

static bool is_around(const struct box *boxes, int outer, int inner)
{
    while (inner > 0 && inner != outer)
        inner = boxes[inner].in;
    return inner == outer;
}

static int random_boxes(struct dice *dice, struct box boxes[BOXES_MOST])
{
    int count = 2 + (int)draw(dice, BOXES_MOST - 2);
    for (int i = 0; i < count; i++)
        boxes[i] =
            (struct box){.in = i ? (int)draw(dice, (uint32_t)i) : 0,
                         .across = draw(dice, 2) == 1,
                         .gap = (int)draw(dice, 3),
                         .rank = (int)draw(dice, 4),
                         .rows = {(int)draw(dice, 9), (int)draw(dice, 15), (int)draw(dice, 4)},
                         .columns = {(int)draw(dice, 40), (int)draw(dice, 60), (int)draw(dice, 4)}};
    return count;
}

static void test_none_covers_another(void **state)
{
    struct dice dice = {7};
    struct box boxes[BOXES_MOST];
    struct area areas[BOXES_MOST];
    (void)state;
    for (int screen = 0; screen < SCREENS; screen++) {
        int count = random_boxes(&dice, boxes);
        int rows = 1 + (int)draw(&dice, 70), columns = 1 + (int)draw(&dice, 250);
        boxes_lay(boxes, count, rows, columns, areas);
        for (int i = 1; i < count; i++) {
            const struct area *around = &areas[boxes[i].in];
            if (!seen(&areas[i]))
                continue;
            for (int way = 0; way < 2; way++) {
                assert_true(areas[i].at[way] >= around->at[way]);
                assert_true(areas[i].at[way] + areas[i].size[way] <=
                            around->at[way] + around->size[way]);
            }
            for (int j = i + 1; j < count; j++)
                assert_true(!seen(&areas[j]) || is_around(boxes, i, j) ||
                            apart(&areas[i], &areas[j]));
        }
    }
}

/* 10 rows for 4 + 4 that are always there and two of 2 that may go: the first rank stays. */
static void test_the_highest_rank_goes_first(void **state)
{
    const struct box boxes[] = {{0},
                                {.rows = {4, 0, 0}},
                                {.rank = 2, .rows = {2, 0, 0}},
                                {.rank = 1, .rows = {2, 0, 0}},
                                {.rows = {4, 0, 0}}};
    struct area areas[5];
    (void)state;
    boxes_lay(boxes, 5, 10, 20, areas);
    assert_false(seen(&areas[2]));
    assert_int_equal(areas[3].size[0], 2);
    assert_int_equal(areas[3].at[0], 4);
    assert_int_equal(areas[4].at[0], 6);
    boxes_lay(boxes, 5, 12, 20, areas);
    assert_int_equal(areas[2].size[0], 2);
}

/* What is left after the wishes goes by weight: 20 rows, 2 wished, 18 as 1 to 2. */
static void test_the_rest_goes_by_weight(void **state)
{
    const struct box boxes[] = {{0}, {.rows = {1, 2, 0}}, {.rows = {0, 0, 1}}, {.rows = {0, 0, 2}}};
    struct area areas[4];
    (void)state;
    boxes_lay(boxes, 4, 20, 5, areas);
    assert_int_equal(areas[1].size[0], 2);
    assert_int_equal(areas[2].size[0], 6);
    assert_int_equal(areas[3].size[0], 12);
    assert_int_equal(areas[3].at[0], 8);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_none_covers_another),
                                       cmocka_unit_test(test_the_highest_rank_goes_first),
                                       cmocka_unit_test(test_the_rest_goes_by_weight)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
