/*
 * Tests the At work step: its code blocks, its layout at every size, and the Markdown that it
 * saves.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"

#include <errno.h>
#include <signal.h>
#include <sys/resource.h>

#include "lab/modes/lesson/steps/work.h"
#include "lab/app/view/code_block.h"

static void open_work(struct lab *lab, uint32_t index)
{
    open_lesson_at_guess(lab, index);
    flow_of(&lab->model)->is_past_tradeoffs = true;
    flow_step(&lab->model, STEP_WORK);
    assert_ptr_equal(lab->model.screen, &work_screen);
}

/* Appends the ASCII characters of a text that are not spaces. */
static void append_without_spaces(struct text *out, const char *text)
{
    for (; *text; text++)
        if (*text > ' ' && *text < 127)
            text_add_char(out, *text);
}

/* Reads the whole page by scrolling one row at a time, and looks for each line of the block. */
static void assert_block_visible(struct lab *lab, const struct block *block)
{
    static char page[16384], code[4096];
    struct text page_text = TEXT(page);
    char row[1024];
    uint32_t max_scroll = view_render(&lab->model, &lab->canvas);
    int top = 3;
    for (lab->model.scroll = 0; lab->model.scroll <= max_scroll; lab->model.scroll++) {
        view_render(&lab->model, &lab->canvas);
        for (int i = top; i < (lab->model.scroll < max_scroll ? top + 1 : lab->canvas.rows); i++) {
            canvas_row(&lab->canvas, i, row, sizeof row);
            append_without_spaces(&page_text, row);
        }
    }
    char *lines = strdup(block->words);
    struct text expected = TEXT_CLEARED(code);
    for (char *rest = lines, *line; (line = strsep(&rest, "\n")) != NULL;) {
        if (strncmp(line, "import ", strlen("import ")) == 0)
            text_clear(&expected);
        else
            append_without_spaces(&expected, line);
        assert_contains(page, code);
    }
    free(lines);
}

static void assert_all_code_visible(struct lab *lab)
{
    for (uint32_t i = 0; work_block(&lab->model, i); i++) {
        type(lab, GROUPED(i + 1));
        assert_block_visible(lab, work_block(&lab->model, i));
    }
}

static void one_block_is_open_and_its_copy_has_the_folded_imports(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    set_size(lab, 120, 80);
    open_work(lab, lesson_numbered(lab, 9));
    assert_shows(lab, "class StompThreads");
    assert_hides(lab, "import org");
    assert_shows(lab, "2 Turn off WebSocket compression");
    assert_hides(lab, "It saves memory");
    type(lab, "y");
    assert_contains(host.copied, "import org");

    type(lab, "2");
    assert_shows(lab, "It saves memory");
    assert_hides(lab, "class StompThreads");
    close_lab(lab);
}

static void no_line_of_any_lesson_is_cut(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    set_size(lab, 40, 33);
    for (uint32_t i = 0; i < home_of(&lab->model)->lesson_count; i++) {
        if (!is_lesson_tested(home_of(&lab->model)->lessons[i]->number))
            continue;
        open_work(lab, i);
        assert_fits_everywhere(lab);
        assert_all_code_visible(lab);
        assert_fits_everywhere(lab);
    }
    close_lab(lab);
}

static void comments_and_values_have_their_colors(void **)
{
    static const struct {
        /* One letter for each character: C is code, M is muted, S is strong, and a dot is plain
         * text. */
        const char *language, *line, *styles;
    } rows[] = {{"sql", "SET a = 2; -- b", "CCC.....S..MMMM"},
                {"properties", "a.b=30 # c", "CCC.SS.MMM"},
                {"sh", "ss -- x#y | wc", "CC..........CC"},
                {"", "x = 1 // y", "....S.MMMM"}};
    static const enum style styles[] = {
        ['.'] = STYLE_TEXT, ['C'] = STYLE_CODE, ['M'] = STYLE_MUTED, ['S'] = STYLE_STRONG};
    struct canvas canvas;
    assert_true(canvas_init(&canvas, 1, 20));
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        canvas_clear(&canvas);
        assert_int_equal(code_draw(&canvas, ui_whole(&canvas), rows[i].language, rows[i].line), 1);
        for (int k = 0; rows[i].line[k]; k++)
            assert_int_equal(canvas.cells[k].style, styles[(int)rows[i].styles[k]]);
    }
    canvas_release(&canvas);
    const struct block bare = {.kind = BLOCK_CODE, .info = (char[]){"sh"}};
    assert_string_equal(code_heading_of(lesson_code_heading(&bare), LANGUAGE_EN).title, "Commands");
}

static void a_block_is_copied_and_enter_opens_the_next_lesson(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    uint32_t index = lesson_numbered(lab, 16);
    open_work(lab, index);
    type(lab, "29");
    assert_shows(lab, "y copy ─");
    type(lab, "y");
    assert_string_equal(host.copied, work_block(&lab->model, 1)->words);
    press(lab, KEY_CODE_ENTER);
    assert_true(home_of(&lab->model)->done[index]);
    assert_ptr_equal(flow_of(&lab->model)->lesson, home_of(&lab->model)->lessons[index + 1]);
    close_lab(lab);
}

static void saving_overwrites_nothing_and_reports_a_full_disk(void **)
{
    struct where location = place_make();
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct rlimit limit;
    open_work(lab, 0);
    assert_true(chdir(location.folder) == 0 && getrlimit(RLIMIT_FSIZE, &limit) == 0);
    signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &(struct rlimit){10, limit.rlim_max});
    type(lab, "w");
    setrlimit(RLIMIT_FSIZE, &limit);
    assert_contains(lab->model.message, strerror(EFBIG));
    assert_int_equal(place_files(&location, "01-plug", false), 0);
    assert_int_equal(fclose(fopen("01-plug-at-work.md", "w")), 0);
    type(lab, "w");
    char *existing = read_whole("01-plug-at-work.md"), *page = read_whole("01-plug-at-work-2.md");
    assert_string_equal(existing, "");
    assert_contains(page, "```sh\n");
    assert_contains(page, work_block(&lab->model, 0)->words);
    assert_null(strpbrk(page, "\x01\x02\x03\x04"));
    free(existing);
    free(page);
    assert_int_equal(chdir("/"), 0);
    close_lab(lab);
    place_remove(&location);
}

static void the_recommended_code_is_ready_to_be_copied(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_lab(language);
        const struct work_state *work = screen_state(&lab->model, &work_screen);
        open_work(lab, lesson_numbered(lab, 19));
        assert_int_equal(work->selected, 1);
        open_work(lab, lesson_numbered(lab, 8));
        assert_int_equal(work->selected, 3);
        close_lab(lab);
    }
}

/* Wherever the page is scrolled to, a heading is followed by its first line. */
static void a_heading_is_never_the_last_row_of_a_phone(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    set_size(lab, 40, 33);
    open_work(lab, 0);
    uint32_t max_scroll = view_render(&lab->model, &lab->canvas), visible_count = 0;
    for (lab->model.scroll = 0; lab->model.scroll <= max_scroll; lab->model.scroll++) {
        if (!shows(lab, "Terms to know"))
            continue;
        assert_shows(lab, work_term(&lab->model, 0)->text);
        visible_count++;
    }
    assert_true(visible_count > 0);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_line_of_any_lesson_is_cut),
        cmocka_unit_test(one_block_is_open_and_its_copy_has_the_folded_imports),
        cmocka_unit_test(the_recommended_code_is_ready_to_be_copied),
        cmocka_unit_test(a_heading_is_never_the_last_row_of_a_phone),
        cmocka_unit_test(comments_and_values_have_their_colors),
        cmocka_unit_test(a_block_is_copied_and_enter_opens_the_next_lesson),
        cmocka_unit_test(saving_overwrites_nothing_and_reports_a_full_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
