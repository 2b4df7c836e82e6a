/* The layout of a system: exact pictures of small ones, and what holds for any.
 *
 * test_map [SYSTEMS]: so many random ones.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "lab/tui/graph/map.h"
#include "tests/unit/fixtures/dice.h"

static unsigned systems = 500;

/* --- building --------------------------------------------------------------------------------- */

static uint16_t add(struct map_graph *graph, uint32_t kind, struct map_part part)
{
    part.kind = kind;
    part.columns = part.columns ? part.columns : 8;
    graph->parts[graph->part_count] = part;
    return (uint16_t)graph->part_count++;
}

static void call(struct map_graph *graph, uint16_t from, uint16_t to, bool passes)
{
    graph->calls[graph->call_count++] = (struct map_call){from, to, passes, .flows = passes};
}

enum { USERS, BALANCERS, SERVERS, STORES, REFEREES };

/* A balancer, two servers, a store with a copy. */
static void chat(struct map_graph *graph, bool first_dead)
{
    memset(graph, 0, sizeof *graph);
    uint16_t cache = add(graph, STORES, (struct map_part){.family = 1});
    add(graph, STORES, (struct map_part){.family = 1});
    uint16_t one = add(graph, SERVERS, (struct map_part){.silent = first_dead, .kept = first_dead});
    uint16_t two = add(graph, SERVERS, (struct map_part){0});
    uint16_t lb = add(graph, BALANCERS, (struct map_part){0});
    uint16_t users = add(graph, USERS, (struct map_part){.user = true});
    call(graph, users, lb, true);
    call(graph, lb, one, !first_dead);
    call(graph, lb, two, true);
    call(graph, one, cache, true);
    call(graph, two, cache, true);
}

/* --- pictures --------------------------------------------------------------------------------- */

static char picture[MAP_ROWS][MAP_COLUMNS + 1];

static void put(int row, int column, char sign)
{
    assert_in_range(row, 0, MAP_ROWS - 1);
    assert_in_range(column, 0, MAP_COLUMNS - 1);
    picture[row][column] = sign;
}

static void rule(int row, int column, int columns)
{
    for (int i = 0; i < columns; i++)
        put(row, column + i, i == 0 || i == columns - 1 ? '+' : '-');
}

static char sign_of(unsigned cell)
{
    bool along = (cell & (MAP_LEFT | MAP_RIGHT)) != 0, upright = (cell & (MAP_UP | MAP_DOWN)) != 0;
    if (cell & (MAP_BROKEN | MAP_ARROW))
        return cell & MAP_BROKEN ? 'x' : '>';
    if (along && upright)
        return '+';
    return upright ? '|' : '-';
}

/* The letter of a part is its number; of several that are folded, all of them. */
static void paint(const struct map *map)
{
    memset(picture, ' ', sizeof picture);
    for (int row = 0; row < MAP_ROWS; row++)
        for (int column = 0; column < MAP_COLUMNS; column++)
            if (map->lines[row][column])
                put(row, column, sign_of(map->lines[row][column]));
    for (uint32_t i = 0; i < map->item_count; i++) {
        const struct map_item *item = &map->items[i];
        bool box = item->shape == MAP_BOX || item->shape == MAP_NEXT;
        if (box)
            rule(item->row, item->column, item->columns);
        for (int row = 1; row <= item->rows && box; row++) {
            put(item->row + row, item->column, '|');
            put(item->row + row, item->column + item->columns - 1, '|');
        }
        if (item->ends)
            rule(item->row + item->rows + 1, item->column, item->columns);
        for (int k = 0; k < item->count; k++)
            put(item->row, item->column + (box ? 2 : 0) + k,
                (char)('a' + map->parts[item->first + k] % 26));
    }
    for (int row = 0; row < MAP_ROWS; row++) {
        int end = MAP_COLUMNS;
        while (end > 0 && picture[row][end - 1] == ' ')
            end--;
        picture[row][end] = 0;
    }
}

static void assert_picture(const struct map *map, const char *const *rows)
{
    paint(map);
    for (int row = 0; row < map->rows; row++)
        if (!rows[row] || strcmp(picture[row], rows[row]) != 0) {
            for (int i = 0; i < map->rows; i++)
                print_message("\"%s\",\n", picture[i]);
            fail_msg("row %d is otherwise", row);
        }
    assert_null(rows[map->rows]);
}

static void a_chat_is_drawn(void **state)
{
    (void)state;
    struct map_graph graph;
    struct map map;
    chat(&graph, false);
    map_lay(&map, &graph, &(struct map_area){.rows = 5, .columns = 64, .detail = 3});
    static const char *const alive[] = {
        "+-f---------+     +-e---------+     +-c--------+    +-a--------+",
        "|           |---->|           |-+-->|          |-+->|          |",
        "+-----------+     +-----------+ |   +-d--------+ |  +-b--------+",
        "                                +-->|          |-+  |          |",
        "                                    +----------+    +----------+",
        NULL};
    assert_picture(&map, alive);
}

/* It keeps its place, nothing leaves it, and what leads to it is broken. */
static void a_dead_server_has_no_line(void **state)
{
    (void)state;
    struct map_graph graph;
    struct map map;
    chat(&graph, true);
    map_lay(&map, &graph, &(struct map_area){.rows = 5, .columns = 64, .detail = 3});
    static const char *const dead[] = {
        "+-f---------+     +-e---------+     +-c--------+    +-a--------+",
        "|           |---->|           |-+--x|          | +->|          |",
        "+-----------+     +-----------+ |   +-d--------+ |  +-b--------+",
        "                                +-->|          |-+  |          |",
        "                                    +----------+    +----------+",
        NULL};
    assert_picture(&map, dead);
}

/* One of two ways is cut: the mark stands at the caller, since the other still arrives. */
static void a_cut_line_is_marked_at_its_caller(void **state)
{
    (void)state;
    struct map_graph graph;
    struct map map;
    chat(&graph, false);
    graph.calls[4].passes = false;
    map_lay(&map, &graph, &(struct map_area){.rows = 5, .columns = 64, .detail = 3});
    static const char *const cut[] = {
        "+-f---------+     +-e---------+     +-c--------+    +-a--------+",
        "|           |---->|           |-+-->|          |-+->|          |",
        "+-----------+     +-----------+ |   +-d--------+ |  +-b--------+",
        "                                +-->|          |x+  |          |",
        "                                    +----------+    +----------+",
        NULL};
    assert_picture(&map, cut);
    assert_int_equal(map.calls[3], MAP_BY_LINE);
    assert_int_equal(map.calls[4], MAP_BY_CUT);
}

/* Of two lines that would run into each other one is told by words. */
static void lines_do_not_merge(void **state)
{
    (void)state;
    struct map_graph graph = {0};
    struct map map;
    uint16_t a = add(&graph, SERVERS, (struct map_part){0});
    uint16_t b = add(&graph, STORES, (struct map_part){0});
    uint16_t one = add(&graph, USERS, (struct map_part){.user = true});
    uint16_t two = add(&graph, USERS, (struct map_part){.user = true});
    uint16_t both = add(&graph, USERS, (struct map_part){.user = true});
    uint16_t c = add(&graph, BALANCERS, (struct map_part){0});
    call(&graph, one, b, true);
    call(&graph, two, a, true);
    call(&graph, both, c, true);
    call(&graph, a, c, true); /* all of them are one lane */
    call(&graph, b, c, true);
    map_lay(&map, &graph, &(struct map_area){.rows = 9, .columns = 64, .detail = 1});
    static const char *const crossing[] = {
        "+-c--------------+      +-a-------------+      +-f-------------+",
        "|                |  +-->|               |--+-->|               |",
        "+----------------+  |   +---------------+  |   +---------------+",
        "+-d--------------+  |   +-b-------------+  |",
        "|                |--+   |               |--+",
        "+----------------+      +---------------+",
        "+-e--------------+",
        "|                |",
        "+----------------+",
        NULL};
    assert_picture(&map, crossing);
    assert_int_equal(map.calls[0], MAP_BY_WORDS);
    assert_int_equal(map.calls[2], MAP_BY_WORDS); /* it jumps over a column */
}

/* With a row too few the copies go into one box, then more; what is kept stays alone. */
static void what_is_alike_is_folded_first(void **state)
{
    (void)state;
    struct map_graph graph;
    struct map map;
    chat(&graph, false);
    for (int i = 0; i < 2; i++)
        call(&graph, 4, add(&graph, SERVERS, (struct map_part){0}), true);
    graph.parts[3].kept = true;
    map_lay(&map, &graph, &(struct map_area){.rows = 5, .columns = 64, .detail = 3});
    static const char *const folded[] = {
        "+-f---------+     +-e---------+     +-cgh------+    +-a--------+",
        "|           |---->|           |-+-->|          |-+->|          |",
        "+-----------+     +-----------+ |   +-d--------+ |  +-b--------+",
        "                                +-->|          |-+  |          |",
        "                                    +----------+    +----------+",
        NULL};
    assert_picture(&map, folded);
    assert_int_equal(map.left_out, 0);
}

/* --- what holds for any ----------------------------------------------------------------------- */

/* Mostly from kind to kind, as systems are; sometimes from anywhere to anywhere. */
static void graph_draw(struct map_graph *graph, struct dice *dice)
{
    static const uint32_t sizes[] = {3, 6, 12, 24, 60, MAP_PARTS};
    uint32_t count = 1 + draw(dice, sizes[draw(dice, 6)]), kinds = 2 + draw(dice, 6);
    memset(graph, 0, sizeof *graph);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t kind = draw(dice, kinds);
        bool silent = draw(dice, 20) == 0;
        struct map_part part = {.columns = 6 + (int)draw(dice, 8),
                                .user = kind == 0,
                                .referee = kind > 0 && draw(dice, 12) == 0,
                                .silent = silent,
                                .kept = silent || draw(dice, 20) == 0};
        if (!part.user && !part.referee && draw(dice, 4) == 0)
            part.family = 1 + draw(dice, 1 + count / 4);
        add(graph, kind, part);
    }
    uint32_t chosen = draw(dice, count);
    graph->parts[chosen].chosen = graph->parts[chosen].kept = true;
    for (uint32_t i = draw(dice, 2 * count + 1); i > 0; i--) {
        uint16_t from = (uint16_t)draw(dice, count), to = (uint16_t)draw(dice, count);
        const struct map_part *a = &graph->parts[from], *b = &graph->parts[to];
        bool along = b->kind == a->kind + 1 || draw(dice, 10) == 0;
        if (from != to && along && !a->referee && !b->referee && !b->user)
            call(graph, from, to, !b->silent && draw(dice, 10) != 0);
    }
}

static int height_of(const struct map_item *item)
{
    return 1 + item->rows + item->ends;
}

static void assert_apart(const struct map *map, int rows, int columns)
{
    static char taken[MAP_ROWS][MAP_COLUMNS];
    memset(taken, 0, sizeof taken);
    assert_true(map->rows <= rows);
    for (uint32_t i = 0; i < map->item_count; i++) {
        const struct map_item *item = &map->items[i];
        assert_true(item->row >= 0 && item->column >= 0 && item->columns > 0);
        assert_true(item->row + height_of(item) <= map->rows);
        assert_true(item->column + item->columns <= columns);
        for (int row = item->row; row < item->row + height_of(item); row++)
            for (int column = item->column; column < item->column + item->columns; column++) {
                if (taken[row][column]++)
                    fail_msg("two parts at %d, %d", row, column);
                if (map->lines[row][column])
                    fail_msg("a line through a part at %d, %d", row, column);
            }
    }
    for (int row = 0; row < MAP_ROWS; row++)
        for (int column = 0; column < MAP_COLUMNS; column++)
            if (map->lines[row][column] && (row >= map->rows || column >= columns))
                fail_msg("a line outside at %d, %d", row, column);
}

static const struct map_item *item_of(const struct map *map, uint32_t part)
{
    const struct map_item *found = NULL;
    for (uint32_t i = 0; i < map->item_count; i++)
        for (uint32_t k = 0; k < map->items[i].count; k++)
            if (map->parts[map->items[i].first + k] == part) {
                assert_null(found); /* it stands there once */
                found = &map->items[i];
            }
    return found;
}

static void assert_all_told(const struct map *map, const struct map_graph *graph)
{
    uint32_t drawn = 0;
    for (uint32_t i = 0; i < graph->part_count; i++) {
        const struct map_part *part = &graph->parts[i];
        const struct map_item *item = item_of(map, i);
        drawn += item != NULL;
        if (part->chosen && (!item || (item->count > 1 && item->shape != MAP_REFEREES)))
            fail_msg("part %u is folded", i);
    }
    assert_int_equal(drawn + map->left_out, graph->part_count);
}

static int port_of(const struct map_item *item)
{
    return item->row + 1;
}

/* From the caller to the right, along the trunk, and to the right again to what is called. */
static void assert_line(const struct map *map, const struct map_item *from,
                        const struct map_item *to)
{
    int row = port_of(from), column = from->column + from->columns, end = to->column - 1;
    while (column < end && (row == port_of(to) || !(map->lines[row][column] & (MAP_UP | MAP_DOWN))))
        column++;
    for (int step = row < port_of(to) ? 1 : -1; row != port_of(to); row += step)
        assert_true(map->lines[row][column] != 0);
    assert_true(column == end || (map->lines[row][column] & MAP_RIGHT));
    for (column++; column < end; column++)
        assert_true(map->lines[row][column] & MAP_RIGHT);
    assert_true(map->lines[row][end] & (MAP_ARROW | MAP_BROKEN));
}

static void assert_calls(const struct map *map, const struct map_graph *graph)
{
    for (uint32_t i = 0; i < graph->call_count; i++) {
        const struct map_call *call = &graph->calls[i];
        const struct map_item *from = item_of(map, call->from), *to = item_of(map, call->to);
        if (map->calls[i] == MAP_NOT_TOLD)
            assert_true(!from || !to || from->shape == MAP_LANE || graph->parts[call->from].silent);
        else if (map->calls[i] != MAP_BY_WORDS)
            assert_line(map, from, to);
        if (map->calls[i] == MAP_BY_LINE && call->passes)
            assert_true(map->lines[port_of(to)][to->column - 1] & MAP_ARROW);
    }
}

static void any_system_is_drawn_whole(void **state)
{
    (void)state;
    static const int sizes[][2] = {{16, 78}, {18, 78}, {20, 98}, {30, 118}, {50, 198}};
    struct dice dice = {7};
    unsigned drawn = 0; /* boxes may have no room */
    for (unsigned i = 0; i < systems; i++) {
        static struct map_graph graph;
        static struct map map;
        const int *size = sizes[draw(&dice, 5)];
        graph_draw(&graph, &dice);
        const struct map_area area = {.rows = 5 + (int)draw(&dice, (uint32_t)size[0]),
                                      .columns = size[1],
                                      .detail = 1 + (int)draw(&dice, 4)};
        map_lay(&map, &graph, &area);
        if (map.narrow)
            continue;
        drawn++;
        assert_apart(&map, area.rows, size[1]);
        assert_all_told(&map, &graph);
        assert_calls(&map, &graph);
    }
    assert_true(drawn > systems / 2);
}

int main(int count, char **words)
{
    if (count > 1)
        systems = (unsigned)strtoul(words[1], NULL, 10);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_chat_is_drawn),
        cmocka_unit_test(a_dead_server_has_no_line),
        cmocka_unit_test(a_cut_line_is_marked_at_its_caller),
        cmocka_unit_test(lines_do_not_merge),
        cmocka_unit_test(what_is_alike_is_folded_first),
        cmocka_unit_test(any_system_is_drawn_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
