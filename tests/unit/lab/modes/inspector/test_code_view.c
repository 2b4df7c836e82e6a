/* Tests the code view, WRONG in the status bar, and editing a route with the keyboard. */
/* Tier: ci, costly, slow. */
#include "lab/pictures/picture.h"
#include "tests/unit/fixtures/fix_fixture.h"
#include "tests/unit/fixtures/inspector_fixture.h"
#include "tests/unit/fixtures/live_fixture.h"

enum { COUPONS_LESSON = 19, REDIS_LOCK_LESSON = 20, STALE_CACHE_LESSON = 22, OUTBOX_LESSON = 23 };

#define SHOP                                                                                       \
    "machine phones\nmachine app-1\nmachine db-1\n"                                                \
    "add mysql db on db-1\nadd store cache on db-1\nadd kafka broker on db-1\n"                    \
    "add table likes on db rows=1 value=7\nadd table posts on db rows=50\n"                        \
    "add server shop on app-1 stack=tomcat\n"

static void press_times(struct lab *lab, enum key_code code, int times)
{
    while (times-- > 0)
        press(lab, code);
}

static void assert_fits_everywhere(struct lab *lab)
{
    static const int sizes[][2] = {{40, 33}, {80, 23}, {200, 60}, {120, 40}};
    for (int language = 0; language < LANGUAGES; language++) {
        model_set_language(&lab->model, (enum language) !lab->model.language);
        for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
            page_resize(lab, sizes[i][0], sizes[i][1]);
            page_assert_nothing_cut(lab);
        }
    }
}

static void the_coupon_lesson_can_be_fixed_with_keys_alone(void **)
{
    struct lab *lab = open_fix(COUPONS_LESSON, 120, 40);
    assert_row(lab, "update coupons 1", " lost updates");
    type(lab, "e");
    press_times(lab, KEY_CODE_DOWN, 6);
    press(lab, KEY_CODE_ENTER);
    press_times(lab, KEY_CODE_UP, 9); /* The `unlock` line cannot move above its own `lock`. */
    assert_shows(lab, "edit issue move unlock before select");
    press_times(lab, KEY_CODE_DOWN, 5);
    assert_shows(lab, "edit issue move unlock after commit");
    assert_shows(lab, "7 ╰│ commit");
    assert_row(lab, "Unlock after the commit", "?"); /* The edit equals this option. */
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    assert_row(lab, "Unlock after the commit", "×"); /* Each server has its own lock. */
    assert_row(lab, "│ ┃ update coupons 1", "200 → 100 lost updates");
    assert_shows(lab, "╰ ┃ commit");

    type(lab, "e");
    assert_shows(lab, "8  ╰ unlock coupon");
    type(lab, "u");
    assert_shows(lab, "7 │╰ unlock coupon");
    press_times(lab, KEY_CODE_UP, 2);
    type(lab, "e");
    assert_fits_everywhere(lab);
    run_option(lab, 1);
    press(lab, KEY_CODE_ENTER);
    assert_row(lab, "Your edit: changed = update", "✓");
    close_lab(lab);
}

static bool is_bold(struct lab *lab, const char *text)
{
    struct key position = page_find(lab, text);
    const struct cell *cell =
        &lab->canvas.cells[position.row * lab->canvas.columns + position.column];
    return cell->bold || cell->style == STYLE_STRONG;
}

static void fix_shows_the_resulting_code_and_its_locks(void **)
{
    struct lab *lab = open_fix(COUPONS_LESSON, 120, 40);
    assert_shows(lab, "│ ┃ unlock coupon");
    assert_shows(lab, "╰   commit"); /* The lock ends too early. */
    run_option(lab, 1);
    assert_hides(lab, "edit issue");
    assert_shows(lab, "╭   begin");
    assert_shows(lab, "│ ┃ n = select coupons 1 for update");
    assert_shows(lab, "╰ ┃ commit"); /* A row lock lasts until the commit. */
    assert_true(is_bold(lab, "n = select"));
    assert_false(is_bold(lab, "insert issued"));
    assert_row(lab, "issued 300", "→ 100");
    close_lab(lab);
}

static void fix_compares_each_line_with_its_own_count(void **)
{
    struct lab *lab = open_fix(STALE_CACHE_LESSON, 120, 40);
    run_option(lab, 1);
    assert_row(lab, "price = get cache", "→");
    assert_row(lab, "price = select", "  2 stale reads");
    close_lab(lab);
}

static void fix_drops_the_notes_of_a_removed_lock(void **)
{
    struct lab *lab = open_fix(REDIS_LOCK_LESSON, 120, 40);
    assert_shows(lab, "┃ holds the lock");
    run_option(lab, 2);
    assert_shows(lab, "┃ row lock");
    assert_hides(lab, "lock overlaps");
    close_lab(lab);
}

static void fix_counts_duplicate_events_once(void **)
{
    struct lab *lab = open_fix(OUTBOX_LESSON, 120, 40);
    run_option(lab, 1);
    assert_row(lab, "insert emails key", " duplicates");
    assert_hides(lab, " duplicates ─");
    close_lab(lab);
}

static void before_the_guess_a_synchronized_method_hides_its_unlock(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    open_lesson_at_guess(lab, lesson_numbered(lab, COUPONS_LESSON));
    skip_to_question(lab, 2);
    assert_shows(lab, "│  @Transactional");
    assert_shows(lab, "│  synchronized issue() {");
    assert_row(lab, "n = SELECT stock", "findById");
    assert_null(strchr(page_row(lab, page_find(lab, "n = SELECT stock").row), '?'));
    assert_hides(lab, "unlock");
    assert_hides(lab, "proxy commits");
    assert_fits_everywhere(lab);
    open_lesson_at_guess(lab, lesson_numbered(lab, COUPONS_LESSON + 1)); /* Its lock is explicit. */
    assert_row(lab, "DEL ", "unlock");
    close_lab(lab);
}

static struct lab *open_code(const char *script)
{
    struct lab *lab = open_script(LANGUAGE_EN, script);
    page_resize(lab, 120, 40);
    inspect(lab, "shop", INSPECT_CODE);
    return lab;
}

static void a_lookup_without_an_index_is_not_called_find_by_id(void **)
{
    struct lab *lab = open_code(SHOP "add table logs on db rows=10 index=no\n"
                                     "route read \"select logs 1; select likes 1\"\n"
                                     "set shop route=read\n");
    assert_row(lab, "select logs 1", "findBy...");
    assert_row(lab, "select likes 1", "findById");
    close_lab(lab);
}

static void a_spring_label_appears_only_where_it_applies(void **)
{
    static const char *const labels[][2] = {{"n = get redis likes:1", "@Cacheable"},
                                            {"set redis likes:1 = 5", "cache put"},
                                            {"delete redis likes:2", "@CacheEvict"},
                                            {"get redis likes:3", "RedisTemplate"},
                                            {"get redis feed:1", "RedisTemplate"},
                                            {"set redis feed:1 = 5", "RedisTemplate"},
                                            {"delete redis feed:2", "RedisTemplate"},
                                            {"update likes 1 = 2", "setter, flush"},
                                            {"update likes 1 = 3 where value == n", "@Version"},
                                            {"update likes 1 = 4 where value == 0", "@Modifying"},
                                            {"update likes 1 = 5 where value < n", "@Modifying"},
                                            {"changed = update likes 1 = 6", "@Modifying"},
                                            {"delete likes 1 where value > 9", "@Modifying"}};
    char script[2048];
    struct text text = TEXT(script);
    text_add(&text, SHOP "machine redis-1\nadd store redis on redis-1\nroute mixed\n");
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        text_printf(&text, "    %s\n", labels[i][0]);
    text_add(&text, "set shop route=mixed\n");
    struct lab *lab = open_code(script);
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        assert_row(lab, labels[i][0], labels[i][1]);
    close_lab(lab);
}

/* Whatever a list offers must be a command that the system accepts. */
static void every_offered_choice_applies(void **)
{
    struct lab *lab = open_code(
        SHOP "route like \"begin; lock likes:key; n = select likes 1; page = select posts limit 5; "
             "for p in page select posts p; update likes 1 = n - 1; insert posts id; "
             "set cache likes:1 = n; delete cache likes:1; commit; unlock likes:key; "
             "publish broker posts:id\"\nset shop route=like\n");
    unsigned applied = 0;
    for (uint32_t line = 0; line < 12; line++)
        for (enum code_mode mode = CODE_REPLACING; mode <= CODE_BREAKING; mode++) {
            struct code_choices choices;
            code_editor_of(&lab->model)->line = line;
            struct code_subject subject = code_subject(&lab->model);
            code_choices_build(&choices, &subject, mode);
            for (uint32_t i = 0; i < choices.count && choices.items[i].commands[0];
                 i++, applied++) {
                code_editor_of(&lab->model)->line = line;
                type(lab, (char[]){"eaf"[mode - CODE_REPLACING], (char)('1' + i), 0});
                press(lab, KEY_CODE_ENTER);
                if (code_editor_of(&lab->model)->mode != CODE_BROWSING)
                    fail_msg("%s%s", choices.items[i].commands, lab->model.message);
                type(lab, "u");
            }
        }
    assert_in_range(applied, 90, 130);
    assert_shows(lab, "12    publish broker posts:id");
    press(lab, KEY_CODE_ENTER);
    run(lab, "route like \"sleep 1ms; work 1ms\""); /* The line that was picked up is gone. */
    assert_shows(lab, "2 work 1ms");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(code_editor_of(&lab->model)->mode, CODE_BROWSING);
    close_lab(lab);
}

static void a_typed_line_is_checked_and_applies_while_running(void **)
{
    struct lab *lab = open_code(SHOP "route like \"n = select likes 1; update likes 1 = n + 1\"\n"
                                     "add client users on phones to=shop route=like rate=300/s\n");
    run(lab, "run 2s");
    assert_row(lab, "update likes 1 = n + 1", " lost updates");
    press(lab, KEY_CODE_DOWN);
    type(lab, "e4");
    press(lab, KEY_CODE_ENTER);
    type(lab, " nonsense");
    press(lab, KEY_CODE_ENTER);
    assert_non_null(lab->model.asking);
    assert_shows(lab, "nonsense");
    press_times(lab, KEY_CODE_BACKSPACE, (int)strlen("n + 1 nonsense"));
    type(lab, "value + 1");
    press(lab, KEY_CODE_ENTER);
    run(lab, "run 1s");
    int64_t lost = lab->model.look.status.values[STATUS_LOST];
    run(lab, "run 1s");
    assert_true(lost > 0);
    assert_int_equal(lab->model.look.status.values[STATUS_LOST], lost);
    assert_row(lab, "update likes 1 = value + 1", "@Modifying");
    press(lab, KEY_CODE_DELETE);
    assert_shows(lab, "edit like remove update");
    type(lab, "R");
    assert_shows(lab, "n = select likes 1");
    close_lab(lab);
}

static void the_first_edit_of_shorthand_writes_a_route(void **)
{
    struct lab *lab = open_code(SHOP "set shop calls=db calls_op=update calls_keys=20\n"
                                     "add client users on phones to=shop rate=50/s\n");
    assert_shows(lab, "random(20) = value + 1");
    type(lab, "a");
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(component_find(model_world(&lab->model), "handler"), 0);
    type(lab, "a1");
    press(lab, KEY_CODE_ENTER);
    run(lab, "run 1s");
    assert_shows(lab, "shop: handler");
    assert_row(lab, "2 sleep 20ms", "20.0 ms");
    static const char *const others[] = {
        "add server other on app-1 calls=db cache=cache single_flight=yes in_transaction=5ms",
        "add server other on app-1 calls=db calls_op=transfer table=accounts",
        "add server other on app-1 calls=cache,shop",
        "add worker other on app-1 from=broker calls=db"};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        run(lab, others[i]);
        inspect(lab, "other", INSPECT_CODE);
        type(lab, "a1");
        press(lab, KEY_CODE_ENTER);
        if (!shows(lab, "other: handler-"))
            fail_msg("%s: %s", others[i], lab->model.message);
        run(lab, "remove other");
    }
    assert_int_equal(lab->model.look.status.values[STATUS_FAILURES], 0);
    close_lab(lab);
}

/* Draws the picture alone, and returns whether one of its rows has both texts. */
static bool picture_has(struct lab *lab, const char *first, const char *second)
{
    static struct frame_context frame;
    char row[1024];
    bool found = false;
    frame_context_init(&frame, &lab->model);
    frame_context_init_comparison(&frame);
    canvas_resize(&lab->canvas, picture_code.rows(&frame, 114), 114);
    canvas_clear(&lab->canvas);
    picture_code.draw(&frame, 0, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        found |= strstr(row, first) && strstr(strstr(row, first), second);
    }
    return found;
}

static void routes_servers_and_variants_share_the_picture(void **)
{
    struct lab *lab = open_script(
        LANGUAGE_EN, SHOP
        "add server shop-2 on app-1 stack=tomcat\nadd balancer lb on app-1 to=shop,shop-2\n"
        "route read \"n = get cache likes:1; if n != nil return; n = select likes 1; "
        "set cache likes:1 = n\"\nroute unused \"sleep 1s\"\n"
        "route list \"begin; page = select posts limit 30; for p in page select posts p; commit\"\n"
        "add client users on phones to=lb route=read:50%,list:50% rate=20/s\n");
    run(lab, "run 1s");
    assert_true(picture_has(lab, "shop, shop-2: read", "shop, shop-2: list"));
    assert_true(picture_has(lab, "select posts p", "x30"));
    assert_true(picture_has(lab, "likes:1 = 7", ""));
    assert_false(picture_has(lab, "sleep", ""));
    run(lab, "variant plain");
    run(lab, "variant batch edit list replace 3 \"select posts page\"");
    assert_true(picture_has(lab, "- for p in page", ""));
    assert_true(picture_has(lab, "+ select posts page", ""));
    close_lab(lab);
}

static void a_line_after_an_inserted_line_has_its_own_number(void **)
{
    struct lab *lab = open_script(LANGUAGE_EN, SHOP "route read \"select likes 1; work 1ms\"\n"
                                                    "set shop route=read\n");
    run(lab, "variant plain");
    run(lab, "variant slow edit read add \"sleep 1s\" after 1");
    assert_true(picture_has(lab, "2 + sleep 1s", ""));
    assert_true(picture_has(lab, "3   work 1ms", ""));
    close_lab(lab);
}

static void the_collision_tab_appears_and_steps_through_pairs(void **)
{
    struct lab *lab = open_code(SHOP "route like \"n = select likes 1; update likes 1 = n + 1\"\n"
                                     "add client users on phones to=shop route=like rate=300/s\n");
    assert_hides(lab, "Collision");
    run(lab, "run 2s");
    type(lab, "]");
    assert_tab(lab, INSPECT_COLLISION);
    assert_shows(lab, "(1/16)");
    assert_shows(lab, "× overwrites A's update");
    press(lab, KEY_CODE_LEFT);
    assert_shows(lab, "(16/16)");
    assert_fits_everywhere(lab);
    close_lab(lab);
}

/* Returns a bit for each height of the screen at which the Collision tab shows the assignment. */
static uint32_t heights_showing_assignment(const char *variable)
{
    char script[1024], assignment[32];
    uint32_t heights = 0;
    text_printf(&TEXT(assignment), "%s = 5", variable);
    text_printf(&TEXT(script),
                SHOP "route like \"n = select likes 1; sleep 1ms; sleep 2ms; sleep 3ms; sleep 4ms; "
                     "sleep 5ms; sleep 6ms; sleep 7ms; sleep 8ms; %s; update likes 1 = n + 1\"\n"
                     "add client users on phones to=shop route=like rate=300/s\n",
                assignment);
    struct lab *lab = open_code(script);
    run(lab, "run 1s");
    type(lab, "]");
    assert_tab(lab, INSPECT_COLLISION);
    for (int i = 0; i < 32; i++) {
        page_resize(lab, 80, 23 + i);
        heights |= (uint32_t)shows(lab, assignment) << i;
    }
    close_lab(lab);
    return heights;
}

static void a_variable_named_like_a_step_is_omitted_like_any_other(void **)
{
    const uint32_t heights = heights_showing_assignment("amount");
    assert_in_range(heights, 1, UINT32_MAX - 1); /* Only the taller screens have room for it. */
    assert_int_equal(heights_showing_assignment("locked"), heights);
    assert_int_equal(heights_showing_assignment("publisher"), heights);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_coupon_lesson_can_be_fixed_with_keys_alone),
        cmocka_unit_test(the_collision_tab_appears_and_steps_through_pairs),
        cmocka_unit_test(a_variable_named_like_a_step_is_omitted_like_any_other),
        cmocka_unit_test(fix_shows_the_resulting_code_and_its_locks),
        cmocka_unit_test(fix_compares_each_line_with_its_own_count),
        cmocka_unit_test(fix_drops_the_notes_of_a_removed_lock),
        cmocka_unit_test(fix_counts_duplicate_events_once),
        cmocka_unit_test(before_the_guess_a_synchronized_method_hides_its_unlock),
        cmocka_unit_test(a_lookup_without_an_index_is_not_called_find_by_id),
        cmocka_unit_test(a_spring_label_appears_only_where_it_applies),
        cmocka_unit_test(every_offered_choice_applies),
        cmocka_unit_test(a_typed_line_is_checked_and_applies_while_running),
        cmocka_unit_test(the_first_edit_of_shorthand_writes_a_route),
        cmocka_unit_test(a_line_after_an_inserted_line_has_its_own_number),
        cmocka_unit_test(routes_servers_and_variants_share_the_picture)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
