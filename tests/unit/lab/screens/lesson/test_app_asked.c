/* A question is never open without its words, in any lesson: the brief does not ask, and what opens
 * a question shows it whole. */
#include "lab/screens/lesson/words.h"
#include "tests/unit/fixtures/lab_fixture.h"

#define SCREEN_BYTES 16384

/* Signs without blanks and marks: so a text that is wrapped is found again. */
static void add_signs(char *to, size_t *used, const char *text)
{
    for (; *text; text++)
        if ((unsigned char)*text > ' ' && !strchr("`*", *text) && *used + 1 < SCREEN_BYTES)
            to[(*used)++] = *text;
    to[*used] = 0;
}

static void assert_screen_has(struct lab *lab, const char *words)
{
    static char screen[SCREEN_BYTES], wanted[SCREEN_BYTES];
    size_t used = 0, wanted_used = 0;
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        add_signs(screen, &used, row);
    }
    add_signs(wanted, &wanted_used, words);
    if (!strstr(screen, wanted))
        assert_shows(lab, words); /* prints the screen */
}

static void assert_asked_in_words(struct lab *lab)
{
    const struct question *question = flow_question(&lab->model);
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    assert_non_null(question);
    assert_screen_has(lab, question->words);
    for (int i = 0; i < LESSON_CHOICES && question->choices[i]; i++)
        assert_screen_has(lab, question->choices[i]);
}

static struct lab *open_at(enum language language, uint32_t lesson)
{
    struct lab *lab = open_lab(language);
    lab->model.screen = PLACE_HOME;
    flow_open(&lab->model, lesson_numbered(lab, lesson + 1));
    assert_int_equal(lab->model.screen, PLACE_BRIEF);
    return lab;
}

/* One who only reads, for longer than it takes to the lesson's own fault, then plays. */
static void walk(struct lab *lab)
{
    uint64_t halt_ns = lab->model.drive.halt_ns;
    pass(lab, 5 * SECOND_NS);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    assert_int_equal(lab->model.screen, PLACE_BRIEF);
    assert_true(now_ns(lab) <= halt_ns);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_TRY);
    pass(lab, SECOND_NS);
    assert_int_equal(lab->model.asking, FIELD_NONE); /* there is time to try something */
    /* Where no question guards a fault of the file, what is tried goes on for ever. */
    drive_rush(&lab->model, halt_ns == TIME_NEVER ? now_ns(lab) + 60 * SECOND_NS : TIME_NEVER);
    pass_all(lab);
    if (halt_ns != TIME_NEVER) { /* no field opens under the fingers of one who plays */
        assert_int_equal(lab->model.asking, FIELD_NONE);
        assert_screen_has(lab, model_say(&lab->model, WORD_HALTED));
        press(lab, KEY_CODE_ENTER);
        assert_asked_in_words(lab);
    }
    for (uint32_t act = 0; act < flow_acts(&lab->model); act++) {
        flow_of(&lab->model)->act = act;
        flow_step(&lab->model, STEP_PREDICT);
        assert_asked_in_words(lab);
    }
}

/* Every lesson in both languages. */
static void each_lesson(void (*look)(struct lab *lab))
{
    for (int language = 0; language < LANGUAGES; language++) {
        uint32_t count = 1;
        for (uint32_t i = 0; i < count; i++) {
            struct lab *lab = open_at((enum language)language, i);
            count = lab->model.home.lesson_count;
            print_message("%s\n", flow_of(&lab->model)->lesson->id);
            look(lab);
            close_lab(lab);
        }
        assert_true(count >= 10);
    }
}

static void every_lesson_asks_in_words(void **state)
{
    (void)state;
    each_lesson(walk);
}

static void the_fault_by_hand_asks_where_there_is_room(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 0);
    type(lab, ":power-cut redis-1");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_TRY);
    assert_asked_in_words(lab);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, " ");
    pass(lab, SECOND_NS);
    type(lab, "i");
    assert_int_not_equal(lab->model.screen, PLACE_TRY);
    type(lab, ":power-cut redis-1");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_TRY);
    assert_asked_in_words(lab);
    close_lab(lab);
}

static void the_clock_waits_for_a_line_that_is_being_typed(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 0);
    press(lab, KEY_CODE_ENTER);
    type(lab, ":kill ");
    pass(lab, 100 * SECOND_NS);
    assert_false(drive_moving(&lab->model.drive));
    assert_int_equal(lab->model.asking, FIELD_COMMAND);
    type(lab, "cache");
    assert_shows(lab, ": kill cache");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, " ");
    pass(lab, SECOND_NS);
    assert_shows(lab, "From here on your guess comes first.");
    close_lab(lab);
}

/* `h` says nothing of another act: what helps there misleads here. */
static void look_at_hints(struct lab *lab)
{
    char before[sizeof lab->model.message] = "";
    for (uint32_t act = 0; act < flow_acts(&lab->model); act++) {
        flow_of(&lab->model)->act = act;
        flow_step(&lab->model, STEP_PREDICT);
        type(lab, "h");
        assert_string_not_equal(lab->model.message, "");
        assert_string_not_equal(lab->model.message, before);
        snprintf(before, sizeof before, "%s", lab->model.message);
    }
}

static void a_hint_belongs_to_its_question(void **state)
{
    (void)state;
    each_lesson(look_at_hints);
}

static void assert_paragraphs(struct lab *lab, enum lesson_step step, enum block_kind until)
{
    const struct lesson_text *text = flow_text(&lab->model);
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        if (block->kind == until)
            return;
        if ((block->kind == BLOCK_PARAGRAPH || block->kind == BLOCK_ITEM) &&
            !strchr(block->words, '{'))
            assert_screen_has(lab, block->words);
    }
}

static void look_at_pages(struct lab *lab)
{
    assert_true(canvas_resize(&lab->canvas, 23, 80));
    flow_step(&lab->model, STEP_VARY);
    assert_paragraphs(lab, STEP_VARY, BLOCK_GOAL);
    flow_step(&lab->model, STEP_WORK);
    assert_paragraphs(lab, STEP_WORK, BLOCK_WORLD);
}

static void task_and_work_stand_whole_on_the_smallest_screen(void **state)
{
    (void)state;
    each_lesson(look_at_pages);
}

static void an_act_may_have_a_view_of_its_own(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 6);
    assert_string_equal(flow_of(&lab->model)->lesson->id, "07-handshake");
    assert_string_equal(flow_view(&lab->model), "ladder");
    flow_of(&lab->model)->step = STEP_WATCH;
    flow_of(&lab->model)->act = 2;
    assert_string_equal(flow_view(&lab->model), "ports");
    flow_of(&lab->model)->act = 3;
    assert_string_equal(flow_view(&lab->model), "connections");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_lesson_asks_in_words),
        cmocka_unit_test(the_fault_by_hand_asks_where_there_is_room),
        cmocka_unit_test(the_clock_waits_for_a_line_that_is_being_typed),
        cmocka_unit_test(a_hint_belongs_to_its_question),
        cmocka_unit_test(task_and_work_stand_whole_on_the_smallest_screen),
        cmocka_unit_test(an_act_may_have_a_view_of_its_own),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
