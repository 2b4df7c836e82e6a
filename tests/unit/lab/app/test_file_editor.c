/* Edits files with nano and vi in the consoles, and presses random keys in both. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/phone_fixture.h"

#include "lab/app/file_editor/editor.h"
#include "lab/modes/on_call/drill/advanced/advanced.h"
#include "lab/modes/on_call/drill/screen.h"
#include "sim/shell_tools/config_files.h"

#define REDIS_CONF  "/etc/redis/redis.conf"
#define NOTES       "/tmp/notes"
#define ESC         "\033"
#define CTRL_F      "\006"
#define CTRL_G      "\007"
#define CTRL_K      "\013"
#define CTRL_O      "\017"
#define CTRL_U      "\025"
#define CTRL_X      "\030"
#define CTRL_Y      "\031"
#define DOWN        ESC "[B"
#define CLEAR_LINE  ESC "[3;6~"
#define PASTE(text) ESC "[200~" text ESC "[201~"

static void receive_key(void *lab, const struct key *key)
{
    update_key(&((struct lab *)lab)->model, key);
}

/* Sends what a terminal would, and lets the console finish. */
static void send_bytes(struct lab *lab, const char *bytes)
{
    struct keys keys = {0};
    keys_feed(&keys, bytes, strlen(bytes), receive_key, lab);
    keys_flush(&keys, receive_key, lab);
    const struct drill *drill = drill_view_of(&lab->model)->drill;
    while (drill && drill_busy(drill))
        update_time(&lab->model, SECOND_NS / 4);
}

static struct lab *open_drill(const char *name)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(drill_screen_open(&lab->model, name));
    return lab;
}

static const char *read_saved(struct lab *lab, const char *path)
{
    static char text[CONFIG_TEXT_BYTES];
    const struct drill *drill = drill_view_of(&lab->model)->drill;
    const struct world *world = drill ? drill_world(drill) : model_world(&lab->model);
    const char *host = drill ? oncall_host(drill_console(drill)) : "spare";
    config_files_open(world, component_find(world, host), path, &TEXT_CLEARED(text));
    return text;
}

static void keys_change_the_file(void **)
{
    static const char *const cases[][3] = {
        {"nano", "x" CTRL_O "\r" CTRL_X, "xone two\n  가나\nend\n"},
        {"nano", "x" CTRL_X "n", "one two\n  가나\nend\n"},
        {"nano", CTRL_F "나\r\177\r다" CTRL_X "y\r", "one two\n  \n  다나\nend\n"},
        {"nano", CTRL_K CTRL_K CTRL_U CTRL_U CTRL_Y "x" CTRL_X "y\r", "one two\n  가나\nxend\n"},
        {"nano", PASTE(" a \"$b\" \\n\r 'c' #\r") CTRL_X "y\r",
         " a \"$b\" \\n\n 'c' #\none two\n  가나\nend\n"},
        {"nano",
         ESC "f" ESC "f" ESC "\177"
             "2" ESC "b" ESC "b"
             "1" ESC "x" CTRL_X "y\r",
         "1one 2\n  가나\nend\n"},
        {"nano", "x" DOWN "y" ESC "u" CTRL_X "y\r", "xone two\n  가나\nend\n"},
        {"vi",
         "A" ESC "\177"
         "2" ESC ":wq\r",
         "one 2\n  가나\nend\n"},
        {"vi", DOWN CLEAR_LINE "dd" CTRL_X "y\r", "one two\ndd\nend\n"},
        {"vi", "jddx:wq\r", "one two\nnd\n"},
        {"vi", "ㅓㅇㅇ:ㅈㅂ\r", "one two\nend\n"},
        {"vi", "a1" ESC "i2" ESC "Go3" ESC ":w\r:q\r", "o21ne two\n  가나\nend\n3\n"},
        {"vim", "/two\rcwsix" ESC "ddu$x:wq\r", "one si\n  가나\nend\n"},
        {"vi +2", "yyp:3\r9ddZZ", "one two\n  가나\n"},
        {"vi", "dd:q\rx:q!\r", "one two\n  가나\nend\n"}};
    struct lab *lab = open_drill("aof");
    send_bytes(lab, "nano " NOTES "\r" PASTE("one two\r  가나\rend") CTRL_X "y\r");
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        send_bytes(lab, cases[i][0]);
        send_bytes(lab, " " NOTES "\r");
        send_bytes(lab, cases[i][1]);
        assert_string_equal(read_saved(lab, NOTES), cases[i][2]);
        assert_false(file_editor_is_open(&lab->model));
        send_bytes(lab, "undo\r");
    }
    close_lab(lab);
}

static void alt_edits_a_line_by_words_and_is_no_action(void **)
{
    struct lab *lab = open_drill("aof");
    send_bytes(lab, "cat 가나 /etc/redis.conf" ESC "\177" ESC "b"
                    "x" ESC "[1;3D" ESC "[1;5D" ESC "\177" ESC "f"
                    "y" ESC "." ESC "\r");
    assert_string_equal(lab->model.field.text, "cat etcy/xredis.");
    send_bytes(lab, ESC);
    send_bytes(lab, ESC "\177" ESC "?" ESC "q");
    assert_ptr_equal(lab->model.screen, &drill_screen);
    assert_int_equal(lab->model.overlay, OVERLAY_NONE);
    assert_string_equal(lab->model.field.text, "");

    send_bytes(lab, ESC);
    send_bytes(lab, ESC "s" ESC "c" ESC "\r");
    assert_ptr_equal(lab->model.screen, PLACE_HOME);
    close_lab(lab);
}

static void a_refused_save_keeps_the_text(void **)
{
    struct lab *lab = open_drill("aof");
    send_bytes(lab, "nano " REDIS_CONF "\rrequirepass secret\r" CTRL_X "y\r");
    assert_non_null(strstr(lab->model.message, "requirepass"));
    assert_shows(lab, "1+ requirepass secret");
    assert_shows(lab, "not saved");
    close_lab(lab);
}

static void a_list_continues_after_the_editor_but_a_paste_does_not(void **)
{
    struct lab *lab = open_drill("aof");
    send_bytes(lab, PASTE("sudo vi " NOTES " && echo b >> " NOTES "\recho c >> " NOTES "\r"));
    send_bytes(lab, "ia" ESC ":wq\r");
    assert_string_equal(read_saved(lab, NOTES), "a\nb\n");
    close_lab(lab);
}

static void a_file_of_the_largest_size_is_saved(void **)
{
    struct lab *lab = open_drill("aof");
    send_bytes(lab, "nano " NOTES "\r");
    for (unsigned i = 0; i < TEXT_FILE_BYTES_MAX / 20; i++)
        send_bytes(lab, "a \"line\" of 한글.\r");
    assert_shows(lab, "limited to 8,000 bytes");
    send_bytes(lab, CTRL_X "y\r");
    assert_false(file_editor_is_open(&lab->model));
    assert_int_equal(strlen(read_saved(lab, NOTES)), TEXT_FILE_BYTES_MAX);
    close_lab(lab);
}

static void a_hint_makes_the_edit_and_a_finger_saves_it(void **)
{
    static const char site[] = "/etc/nginx/sites-enabled/default";
    struct lab *lab = open_drill("upgrade");
    send_bytes(lab, "nano /etc/nginx/nginx.conf\r" CTRL_G);
    assert_shows(lab, "no edit to show");
    send_bytes(lab, CTRL_X);

    page_resize(lab, PHONE_COLUMNS, 42);
    send_bytes(lab, "vi /etc/nginx/sites-enabled/default\r");
    page_click_on(lab, "listen 80");
    assert_string_equal(file_editor_get_field(&lab->model)->text, "    listen 80;");
    tap(lab, spot_key("Ctrl-G"));
    assert_shows(lab, "Hint: ");
    tap(lab, spot_key("Ctrl-G"));
    assert_shows(lab, "8+         proxy_http_version");
    assert_null(strstr(read_saved(lab, site), "$http_upgrade"));
    tap(lab, spot_key("Enter"));
    assert_non_null(strstr(read_saved(lab, site), "$http_upgrade"));
    close_lab(lab);
}

static void the_sandbox_has_the_editor(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    open_sandbox(lab);
    send_bytes(lab, ":machine spare\r:ssh spare vi " NOTES "\riq?" ESC);
    assert_shows(lab, "1+ q?");
    page_click_on(lab, ":wq");
    assert_string_equal(read_saved(lab, NOTES), "q?\n");
    assert_false(file_editor_is_open(&lab->model));
    close_lab(lab);
}

static void on_call_saves_a_file_without_a_question(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(advanced_open(&lab->model, "2", 1));
    for (int i = 0; i < 1000 && !shows(lab, "You have been paged."); i++)
        page_wait(lab, SECOND_NS);
    send_bytes(lab, "\rssh host-2 nano " REDIS_CONF "\r# note\r");
    page_wait(lab, 2 * SECOND_NS);

    send_bytes(lab, CTRL_X "y\r");
    page_wait(lab, 2 * SECOND_NS);
    send_bytes(lab, "ssh host-2 grep -n note " REDIS_CONF "\r");
    page_wait(lab, 4 * SECOND_NS);
    assert_shows(lab, "1:# note");
    close_lab(lab);
}

static void on_call_takes_indented_and_empty_lines_of_a_here_document(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(advanced_open(&lab->model, "2", 1));
    for (int i = 0; i < 1000 && !shows(lab, "You have been paged."); i++)
        page_wait(lab, SECOND_NS);
    send_bytes(lab, "\rcat <<EOF | grep -n b\ra\r\r b\r");
    assert_shows(lab, "grep -n b");
    send_bytes(lab, "EOF\r");
    page_wait(lab, 4 * SECOND_NS);
    assert_shows(lab, "3: b");
    close_lab(lab);
}

static void line_commands_edit_without_a_screen(void **)
{
    static const char *const lines[] = {"vi /tmp/notes", "0a a", "1a b", "2a c", "9d", "0d",
                                        "2c   'B' # &&", "1d",   "q",    ":wq"};
    struct lab *lab = open_drill("aof");
    struct drill *drill = drill_view_of(&lab->model)->drill;
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        drill_submit_line(drill, lines[i]);
        drill_advance_until_ready(drill);
        assert_int_equal(drill_was_refused(drill), word_listed(lines[i], "9d 0d q"));
    }
    assert_string_equal(read_saved(lab, NOTES), "  'B' # &&\nc\n");
    close_lab(lab);
}

static void send_random_input(struct lab *lab, unsigned *seed)
{
    static const char *const inputs[] = {"\r",
                                         "\t",
                                         "\177",
                                         ESC "[A",
                                         DOWN,
                                         ESC "[C",
                                         ESC "[D",
                                         ESC "[3~",
                                         ESC "[5~",
                                         ESC "[6~",
                                         ESC "[H",
                                         ESC "[F",
                                         CLEAR_LINE,
                                         ESC,
                                         ESC,
                                         "i",
                                         "o",
                                         "dd",
                                         "x",
                                         "p",
                                         "cw",
                                         "한",
                                         "ㅇ",
                                         "😀",
                                         "\u0301",
                                         "\u1112\u1161",
                                         "\u200d",
                                         "\xff",
                                         PASTE("# 한글 주석\r\tsave \"\"\r")};
    char letter[2] = "", long_paste[3000];
    const int kind = rand_r(seed) % 100, value = rand_r(seed);
    if (kind < 55) {
        send_bytes(lab, inputs[(size_t)value % (sizeof inputs / sizeof *inputs)]);
    } else if (kind < 95) {
        letter[0] = (char)(1 + value % 126);
        send_bytes(lab, letter);
    } else if (kind < 99) {
        page_click(lab, value % (lab->model.rows - 4), value / 64 % lab->model.columns);
    } else {
        struct text text = TEXT(long_paste);
        while (text.used < sizeof long_paste - 10)
            text_add(&text, value % 2 ? "가a" : "# 줄\n");
        receive_key(lab,
                    &(struct key){.code = KEY_CODE_PASTE, .text = text.at, .length = text.used});
    }
}

static void undo_restores_the_file_after_random_input(void **)
{
    static const int sizes[][2] = {{80, 24}, {120, 40}, {PHONE_COLUMNS, PHONE_ROWS}};
    struct lab *lab = open_drill("aof");
    const struct file_editor *editor = file_editor_of(&lab->model);
    char *original = strdup(read_saved(lab, REDIS_CONF));
    unsigned saved_count = 0;
    for (unsigned run = 0; run < 30; run++) {
        unsigned seed = run;
        page_resize(lab, sizes[run % 3][0], sizes[run % 3][1]);
        send_bytes(lab, run % 2 ? "vi " REDIS_CONF "\r" : "nano " REDIS_CONF "\r");
        const struct edit_version opened = editor->buffer.now;
        for (int i = 0; i < 300 && file_editor_is_open(&lab->model); i++) {
            send_random_input(lab, &seed);
            assert_true(editor->buffer.now.cursor <= strlen(editor->buffer.now.text));
            assert_int_not_equal(editor->buffer.now.text[editor->buffer.now.cursor] & 0xc0, 0x80);
        }

        if (file_editor_is_open(&lab->model)) {
            file_editor_submit(&lab->model, "w");
            for (int i = 0; i < EDIT_BUFFER_UNDO_MAX; i++)
                send_bytes(lab, CTRL_Y);
            assert_string_equal(editor->buffer.now.text, opened.text);
            file_editor_submit(&lab->model, "q!");
        }
        saved_count += strcmp(read_saved(lab, REDIS_CONF), original) != 0;
        send_bytes(lab, CTRL_U "undo\r");
        assert_string_equal(read_saved(lab, REDIS_CONF), original);
    }
    assert_true(saved_count >= 10);
    free(original);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_change_the_file),
        cmocka_unit_test(alt_edits_a_line_by_words_and_is_no_action),
        cmocka_unit_test(a_refused_save_keeps_the_text),
        cmocka_unit_test(a_list_continues_after_the_editor_but_a_paste_does_not),
        cmocka_unit_test(a_file_of_the_largest_size_is_saved),
        cmocka_unit_test(a_hint_makes_the_edit_and_a_finger_saves_it),
        cmocka_unit_test(the_sandbox_has_the_editor),
        cmocka_unit_test(on_call_saves_a_file_without_a_question),
        cmocka_unit_test(on_call_takes_indented_and_empty_lines_of_a_here_document),
        cmocka_unit_test(line_commands_edit_without_a_screen),
        cmocka_unit_test(undo_restores_the_file_after_random_input)};
    return cmocka_run_group_tests(tests, use_shipped_lessons, NULL);
}
