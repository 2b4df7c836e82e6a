/*
 * Tests on random pairs of routes that the search agrees with the keys. Each execution order that
 * the search reports can be played with the keys and gives the same result, and the search finds
 * each order that is played with the keys.
 * Usage: test_stepper_random [COUNT [FIRST_SEED]]
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/race_fixture.h"

#define WRAPPER_COUNT       5
#define MAX_FOUND           4096
#define MAX_REPLAYED        60
#define WALKS_PER_WORLD     15
#define DEFAULT_WORLD_COUNT 8

static unsigned world_count = DEFAULT_WORLD_COUNT, first_seed = 1;
static unsigned outcomes_seen[ORDER_ERROR + 1];

struct found_order {
    char order[ORDER_BYTES];
    enum order_outcome outcome;
    uint64_t signature;
};

static void append_route(struct text *script, struct dice *rng, char name)
{
    static const char *const lines[] = {"n = select t %d",
                                        "n = select t %d for update",
                                        "n = select t %d for share",
                                        "update t %d = value - 1",
                                        "update t %d = n - 1",
                                        "update t %d = n - 1",
                                        "insert log %d catch duplicate-key return",
                                        "incr redis k:%d",
                                        "if n < 100 return low-%d"};
    static const char *const wrappers[WRAPPER_COUNT][2] = {
        {"begin; ", "; commit"},
        {"begin; ", "; commit"},
        {"begin retry=1; ", "; commit"},
        {"lock x; ", "; unlock x"},
        {"lock x in redis lease=3s; ", "; unlock x"}};
    const char *const *wrapper = wrappers[draw(rng, WRAPPER_COUNT)];
    text_printf(script, "route %c \"%s", name, wrapper[0]);
    /* A read and then a write are the shortest code that can race or deadlock. */
    for (unsigned i = 0; i < 2; i++) {
        text_add(script, i ? "; " : "");
        unsigned line = i ? 3 + draw(rng, draw(rng, 2) ? 3 : 6) : draw(rng, 3);
        text_printf(script, lines[line], draw(rng, 4) ? 1 : 2);
    }
    text_printf(script, "%s\"\n", wrapper[1]);
}

static void make_random_file(struct text *script, struct dice *rng)
{
    static const char *const levels[] = {"read-committed", "repeatable-read", "serializable"};
    static const char *const moves[] = {"", "", "action x \"Crash A\" during=A kill shop\n",
                                        "action w \"Wait\" if=\"redis.keys > 0\" wait=3s\n"};
    text_add(script, draw(rng, 2) ? RACE_WORLD("mysql") : RACE_WORLD("postgres"));
    text_printf(script, "set db transaction_isolation=%s\n", levels[draw(rng, 3)]);
    struct dice rng_copy = *rng; /* Two requests of the same code collide most often. */
    append_route(script, rng, 'a');
    append_route(script, draw(rng, 2) ? &rng_copy : rng, 'b');
    text_printf(script, "request A shop a\nrequest B %s b\n", draw(rng, 2) ? "shop" : "other");
    text_printf(script, "invariant t.lost_updates == 0\ninvariant t.sum > 198\n%s",
                moves[draw(rng, 4)]);
}

static unsigned find_all_execution_orders(const struct race_file *file, struct found_order *found)
{
    struct order_search *search = order_search_open(&file->race, MAX_FOUND);
    unsigned count = 0;
    for (const struct race_run *run; (run = order_search_play_next(search)); count++) {
        found[count] =
            (struct found_order){.outcome = run->outcome, .signature = race_hash_order(run)};
        memcpy(found[count].order, run->order, ORDER_BYTES);
        outcomes_seen[run->outcome]++;
    }
    assert_true(order_search_get_counts(search)->is_complete);
    order_search_close(search);
    return count;
}

static void press_move(struct lab *lab, char letter)
{
    if (race_get_request_index(letter) == RACE_NO_SIDE)
        type(lab, (const char[]){letter, 0});
    else
        press(lab, letter == 'a' ? KEY_CODE_LEFT : KEY_CODE_RIGHT);
}

static void assert_same_result(struct lab *lab, const struct found_order *found)
{
    const struct race_run *run = &explore_get_state(&lab->model)->stepper->run;
    assert_string_equal(run->order, found->order);
    assert_int_equal(run->outcome, found->outcome);
    assert_int_equal(race_hash_order(run), found->signature);
}

/* The keys include impossible moves and undo, which must leave no trace. */
static void play_random_order_with_keys(struct lab *lab, struct dice *rng,
                                        const struct found_order *found, unsigned count)
{
    const struct race_run *run = &explore_get_state(&lab->model)->stepper->run;
    unsigned index = 0;
    for (type(lab, "R"); run->outcome == ORDER_UNFINISHED;)
        if (draw(rng, 8) == 0 && run->move_count)
            type(lab, "u");
        else
            press_move(lab, "ababxw"[draw(rng, 6)]);
    while (index < count && strcmp(found[index].order, run->order) != 0)
        index++;
    assert_true(index < count);
    assert_same_result(lab, &found[index]);
}

static void assert_table_counts(struct lab *lab, const struct found_order *found, unsigned count)
{
    unsigned totals[ORDER_ERROR + 1] = {0};
    for (unsigned i = 0; i < count; i++) {
        unsigned first = 0;
        while (found[first].signature != found[i].signature)
            first++;
        totals[found[i].outcome] += first == i;
    }
    wait_for_result(lab);
    const struct order_counts *counts =
        &stepper_find_row(explore_get_state(&lab->model), 0)->counts;
    assert_int_equal(counts->violations, totals[ORDER_VIOLATION]);
    assert_int_equal(counts->deadlocks, totals[ORDER_DEADLOCK]);
    assert_int_equal(counts->orders, totals[ORDER_SAFE] + totals[ORDER_VIOLATION] +
                                         totals[ORDER_DEADLOCK] + totals[ORDER_INCONCLUSIVE]);
}

static void the_search_and_the_keys_agree(void **)
{
    static struct found_order found[MAX_FOUND];
    for (unsigned seed = first_seed; seed < first_seed + world_count; seed++) {
        struct dice rng = {seed};
        char text[2048] = "";
        make_random_file(&TEXT(text), &rng);
        struct race_file *file = open_race_file(text);
        struct lab *lab = open_experiment_text(text, 80, 24);
        unsigned count = find_all_execution_orders(file, found);
        print_message("seed %u: %u orders\n", seed, count);
        /* Each key draws a screen, so a short run replays only a sample of a large search. */
        unsigned stride = world_count > DEFAULT_WORLD_COUNT ? 1 : 1 + count / MAX_REPLAYED;
        for (unsigned i = 0; i < count; i += stride) {
            type(lab, "R");
            for (const char *move = found[i].order; *move; move++)
                press_move(lab, *move);
            assert_same_result(lab, &found[i]);
        }
        for (int i = 0; i < WALKS_PER_WORLD; i++)
            play_random_order_with_keys(lab, &rng, found, count);
        assert_table_counts(lab, found, count);
        page_assert_nothing_cut(lab);
        close_lab(lab);
        close_race_file(file);
    }
    print_message("%u safe, %u broken, %u deadlocks\n", outcomes_seen[ORDER_SAFE],
                  outcomes_seen[ORDER_VIOLATION], outcomes_seen[ORDER_DEADLOCK]);
    assert_true(outcomes_seen[ORDER_SAFE] && outcomes_seen[ORDER_VIOLATION] &&
                outcomes_seen[ORDER_DEADLOCK]);
}

int main(int argc, char **argv)
{
    world_count = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : world_count;
    first_seed = argc > 2 ? (unsigned)strtoul(argv[2], NULL, 10) : first_seed;
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_search_and_the_keys_agree)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
