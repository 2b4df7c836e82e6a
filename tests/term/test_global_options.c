/* Tries each global option before and after every subcommand that opens a screen. */
#include "tests/term/screen_fixture.h"

#include <netinet/in.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { LIGHT_BACKGROUND = 231, COMMAND_WORDS_MAX = 4 };

/* The fault proxy's target is a port of this test. */
static char proxy_target[40];

static const struct screen_command {
    const char *words[COMMAND_WORDS_MAX];
    const char *screen_text, *korean_text, *plain_text; /* Each is shown once it has started. */
} commands[] = {
    {{NULL}, "? help", "? 도움말", "Redis persistence"},
    {{"one-redis"}, "? help", "? 도움말", "Redis"},
    {{"explore", "persistence"}, "? help", "? 도움말", "Redis persistence"},
    {{"brief", "grow-a-chat"}, "? help", "? 도움말", "Launch day"},
    {{"drill", "aof"}, "Turn on the AOF", "AOF 켜기", "Goal: Lose no orders."},
    {{"on-call", "site-down"}, "The site shows 502", "502가", "You are root on web-1"},
    {{"on-call", "1"}, "? help", "? 도움말", "You have been paged."},
    {{"serve"}, "? help", "? 도움말", "redis-cli -p"},
    {{"serve", "--through", proxy_target}, "? help", "? 도움말", "127.0.0.1"},
};

static bool has_cell(struct vt *vt, bool (*matches)(const struct vt_cell *cell))
{
    for (int row = 0; row < vt_rows(vt); row++) {
        for (int column = 0; column < vt_columns(vt); column++) {
            const struct vt_cell cell = vt_cell(vt, row, column);
            if (matches(&cell))
                return true;
        }
    }
    return false;
}

static bool is_hangul(const struct vt_cell *cell)
{
    return strcmp(cell->text, "가") >= 0 && strcmp(cell->text, "힣") <= 0;
}

/* Home offers Korean in Hangul, also with --ascii. */
static bool is_symbol(const struct vt_cell *cell)
{
    return (unsigned char)cell->text[0] >= 0x80 && !is_hangul(cell);
}

static bool is_light(const struct vt_cell *cell)
{
    return cell->background == LIGHT_BACKGROUND;
}

enum effect { KOREAN = 1, LIGHT = 2, ASCII = 4, NO_MOUSE = 8, PLAIN = 16 };

struct global_option {
    const char *words[3];
    enum effect effect;
};

static const struct global_option no_option = {{NULL}, 0}, plain_option = {{"--plain"}, PLAIN};
static const struct global_option screen_options[] = {{{"--lang", "ko"}, KOREAN},
                                                      {{"--theme", "light"}, LIGHT},
                                                      {{"--ascii"}, ASCII},
                                                      {{"--no-mouse"}, NO_MOUSE}};

/* Every other effect must be absent, so that none passes by default or through another option. */
static void check_effects(struct vt *vt, const struct screen_command *command, unsigned effects)
{
    if (effects & PLAIN) {
        vt_wait_for(vt, command->plain_text);
        assert_false(vt_is_on_alternate_screen(vt));
        return;
    }

    vt_wait_for(vt, effects & KOREAN ? command->korean_text : command->screen_text);
    assert_true(vt_is_on_alternate_screen(vt));
    assert_int_equal(vt_has(vt, command->screen_text), !(effects & KOREAN));
    assert_int_equal(!has_cell(vt, is_light), !(effects & LIGHT));
    assert_int_equal(has_cell(vt, is_symbol), !(effects & ASCII));
    assert_int_equal(vt_reports_mouse(vt), !(effects & NO_MOUSE));
}

static void try_options(const struct global_option *before, const struct screen_command *command,
                        const struct global_option *after)
{
    const char *const *parts[] = {before->words, command->words, after->words};
    const unsigned effects = before->effect | after->effect;
    const char *arguments[2 * COMMAND_WORDS_MAX] = {NULL};
    unsigned count = 0;
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        for (const char *const *word = parts[i]; *word; word++)
            arguments[count++] = *word;
    for (unsigned i = 0; i < count; i++)
        print_message("%s%s", arguments[i], i + 1 < count ? " " : "\n");

    /* Plain text must not scroll out of view before it is looked for. */
    const int rows = effects & PLAIN ? 200 : 40;
    const char *environment[] = {"LANG=en_US.UTF-8", "LC_ALL", "COLORFGBG=15;0", NULL};
    struct vt *vt = vt_start(OUTAGE_PROGRAM, &(struct vt_options){.rows = rows,
                                                                  .columns = 120,
                                                                  .arguments = arguments,
                                                                  .environment = environment});
    check_effects(vt, command, effects);
    vt_signal(vt, SIGKILL);
    vt_stop(vt);
}

static void each_option_works_in_both_positions(void **)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t bytes = sizeof address;
    const int listener = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(listener, (struct sockaddr *)&address, bytes), 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&address, &bytes), 0);
    snprintf(proxy_target, sizeof proxy_target, "db=127.0.0.1:%u", ntohs(address.sin_port));

    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        const size_t count = sizeof screen_options / sizeof *screen_options;
        try_options(&no_option, &commands[i], &no_option);
        try_options(&plain_option, &commands[i], &no_option);
        try_options(&no_option, &commands[i], &plain_option);
        for (size_t k = 0; k < count; k++)
            try_options(&screen_options[k], &commands[i], &screen_options[(k + 1) % count]);
    }
    close(listener);
}

static void an_option_keeps_its_abbreviations(void **)
{
    try_options(&no_option, &commands[2], &(struct global_option){{"--as"}, ASCII});
    try_options(&no_option, &commands[3], &(struct global_option){{"--p"}, PLAIN});
}

static void the_table_has_every_subcommand_that_opens_a_screen(void **)
{
    static const char *const names[] = {
#define SCREEN_COMMAND(function, name, arguments, en, ko) name,
#include "lab/cli/manual.def"
    };

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        bool is_tried = false;
        for (size_t k = 0; k < sizeof commands / sizeof *commands; k++)
            is_tried |= commands[k].words[0] && strcmp(commands[k].words[0], names[i]) == 0;
        if (!is_tried)
            fail_msg("`outage %s` is not tried", names[i]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_option_works_in_both_positions),
        cmocka_unit_test(an_option_keeps_its_abbreviations),
        cmocka_unit_test(the_table_has_every_subcommand_that_opens_a_screen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
