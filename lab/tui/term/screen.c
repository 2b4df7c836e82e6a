/* The terminal through ncurses. It keeps its own grid, and adds only the cells that changed. */
#include "lab/tui/term/screen.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/base64.h"
#include "lab/tui/term/screen_host.h"

#include <curses.h>
#include <errno.h>
#include <fcntl.h>
#include <langinfo.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

#include "lab/tui/canvas/grapheme.h"
#include "lab/tui/term/crash.h"
#include "lab/tui/term/color_pairs.h"
#include "lab/tui/term/probe.h"

static struct {
    SCREEN *curses; /* NULL: closed */
    FILE *input, *output;
    struct termios before;
    struct canvas shown; /* what the terminal shows */
    bool send_all, ascii, suspended, mouse, lent;
    uint64_t wide;    /* signs that are not one cell wide here, as in grapheme_signs */
    char typed[4096]; /* while the terminal was asked; from typed_from on not read yet */
    size_t typed_count, typed_from;
    struct palette palette;
} screen;

bool screen_set_locale(void)
{
    if (setlocale(LC_CTYPE, "") && strcmp(nl_langinfo(CODESET), "UTF-8") == 0)
        return true;
    if (!setlocale(LC_CTYPE, "C.UTF-8"))
        setlocale(LC_CTYPE, "en_US.UTF-8"); /* macOS before 15 */
    return false;
}

static int count_colors(bool no_color)
{
    const char *wish = getenv("NO_COLOR");
    if (no_color || (wish && *wish) || !has_colors() || start_color() != OK)
        return 0;
    /* A direct-color terminal has indexes only for the first eight. */
    return COLORS == 256 ? 256 : COLORS >= 16 && COLORS < 256 ? 16 : 8;
}

static const char *capability(const char *name)
{
    const char *value = tigetstr(name);
    return value && value != (const char *)-1 ? value : "";
}

static bool uses_csi(void)
{
    return strncmp(capability("cup"), "\033[", 2) == 0;
}

/* Synchronized output (mode 2026) lets a terminal show a frame whole instead of as it arrives. */
static void mark_frame(bool begin)
{
    if (!uses_csi())
        return;
    fputs(begin ? "\033[?2026h" : "\033[?2026l", screen.output);
    fflush(screen.output);
}

/* Bracketed paste: text that is pasted comes between two marks, so that it is no row of keys.  A
 * terminal whose description does not name it gets it when its own sequences begin with CSI: those
 * leave out a private mode that they do not know (ECMA-48). */
static const char *paste_marks(bool on)
{
    const char *own = capability(on ? "BE" : "BD");
    if (*own || !uses_csi())
        return own;
    return on ? "\033[?2004h" : "\033[?2004l";
}

/* Buttons and the wheel (mode 1000) and motion with a button down (mode 1002) are reported as
 * decimal numbers (mode 1006). */
static const char *mouse_reports(bool on)
{
    if (!screen.mouse)
        return "";
    return on ? "\033[?1000h\033[?1002h\033[?1006h" : "\033[?1002l\033[?1000l\033[?1006l";
}

static void ask_for_reports(bool on)
{
    fputs(paste_marks(on), screen.output);
    fputs(mouse_reports(on && !screen.lent), screen.output);
    fflush(screen.output);
}

static void add_sequence(char *bytes, size_t room, size_t *length, const char *value)
{
    while (*value && *length < room) {
        if (strncmp(value, "$<", 2) == 0 && strchr(value, '>'))
            value = strchr(value, '>') + 1; /* a delay for terminals of metal */
        else
            bytes[(*length)++] = *value++;
    }
}

/* The bytes that leave the screen, for the day on which curses cannot be asked. */
static void guard_against_crashes(void)
{
    static const char *const names[] = {"sgr0", "rmkx", "cnorm", "rmcup"};
    char bytes[256];
    size_t length = 0;
    add_sequence(bytes, sizeof bytes, &length, paste_marks(false));
    add_sequence(bytes, sizeof bytes, &length, mouse_reports(false));
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        add_sequence(bytes, sizeof bytes, &length, capability(names[i]));
    crash_guard(fileno(screen.input), &screen.before, bytes, length);
}

/* Two own opens of the terminal: non-blocking is a property of the open file, which fd 1 shares
 * with the shell. */
static bool open_terminal(void)
{
    const char *name = ttyname(STDOUT_FILENO);
    /* After `su` the device is another user's; the controlling terminal opens all the same. */
    if (!name || access(name, R_OK | W_OK) != 0)
        name = "/dev/tty";
    int input = open(name, O_RDWR | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    int output = open(name, O_WRONLY | O_CLOEXEC | O_NOCTTY);
    screen.input = input < 0 ? NULL : fdopen(input, "r");
    screen.output = output < 0 ? NULL : fdopen(output, "w");
    return screen.input && screen.output && tcgetattr(input, &screen.before) == 0;
}

static void close_terminal(void)
{
    if (screen.input)
        fclose(screen.input);
    if (screen.output)
        fclose(screen.output);
    screen.input = NULL;
    screen.output = NULL;
}

/* Keys one by one, unseen; Ctrl-C and Ctrl-Z stay signals; Ctrl-S does not freeze the lab, Ctrl-V
 * is a key. */
static void set_modes(void)
{
    struct termios modes;
    cbreak();
    noecho();
    nonl();
    if (tcgetattr(fileno(screen.input), &modes) == 0) {
        modes.c_iflag &= ~(tcflag_t)IXON;
        modes.c_lflag &= ~(tcflag_t)IEXTEN;
        tcsetattr(fileno(screen.input), TCSADRAIN, &modes);
    }
    def_prog_mode();
    typeahead(-1); /* or refresh() stops half way while keys wait */
    curs_set(0);
}

/* Asks the terminal for the width of the glyphs and, unless it is known, for its background. */
static void probe(const struct screen_options *options, bool locale_is_utf8)
{
    const uint64_t frames = ((uint64_t)1 << GRAPHEME_FRAME_SIGNS) - 1;
    struct probe probe = {.asks_color =
                              screen.palette.theme == THEME_AUTO && screen.palette.colors >= 16,
                          .typed = screen.typed,
                          .typed_bytes = sizeof screen.typed};
    bool answers =
        !options->ascii && probe_terminal(fileno(screen.input), fileno(screen.output), &probe);
    screen.ascii = options->ascii || (answers ? (probe.wide & frames) != 0 : !locale_is_utf8);
    screen.wide = probe.wide;
    for (unsigned i = 0; i < GRAPHEME_SIGNS; i++) /* Half of a large digit would be unreadable. */
        if (probe.wide >> i & 1 && strstr("━┃┏┓┗┛┣┫┻╸╺╹╻", grapheme_signs[i].sign))
            screen.ascii = true;
    screen.typed_from = 0;
    screen.typed_count = probe.typed_count;
    if (screen.palette.theme == THEME_AUTO)
        screen.palette.theme = theme_of_color(probe.color);
    if (screen.palette.theme == THEME_AUTO)
        screen.palette.theme = theme_of_colorfgbg(getenv("COLORFGBG"));
}

static enum screen_error start_curses(void)
{
    if (!open_terminal())
        return SCREEN_CANNOT_OPEN;
    screen.curses = newterm(NULL, screen.output, screen.input);
    if (!screen.curses)
        return SCREEN_UNKNOWN_TERM;
    if (!*capability("cup"))
        return SCREEN_DUMB_TERM;
    return canvas_init(&screen.shown, LINES, COLS) ? SCREEN_OPENED : SCREEN_CANNOT_OPEN;
}

/* Each frame takes and frees a canvas for each box: glibc would give that memory back to the kernel
 * eight times a second. */
static void keep_freed_memory(void)
{
#ifdef __GLIBC__
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
    mallopt(M_TRIM_THRESHOLD, 8 << 20);
#endif
}

enum screen_error screen_open(const struct screen_options *options)
{
    keep_freed_memory();
    static bool at_exit;
    if (!isatty(STDOUT_FILENO))
        return SCREEN_NO_TERMINAL;
    bool locale_is_utf8 = screen_set_locale();
    enum screen_error error = start_curses();
    if (error != SCREEN_OPENED) {
        screen_close();
        return error;
    }
    if (!at_exit)
        atexit(screen_close);
    at_exit = true;
    screen.mouse = !options->no_mouse && strncmp(capability("kmous"), "\033[", 2) == 0;
    guard_against_crashes();
    set_modes();
    ask_for_reports(true);
    screen.palette.colors = count_colors(options->no_color);
    if (screen.palette.colors)
        use_default_colors();
    screen_fit();
    refresh();
    probe(options, locale_is_utf8);
    screen_set_theme(screen.palette.theme);
    return SCREEN_OPENED;
}

void screen_error_text(enum screen_error error, enum language language, char *to, size_t bytes)
{
    static const char *const sentences[][2] = {
        [SCREEN_OPENED] = {"", ""},
        [SCREEN_NO_TERMINAL] =
            {"stdout is not a terminal; `outage run` works without one",
             "표준 출력이 터미널이 아닙니다. 터미널 없이 실행하려면 `outage run`을 쓰세요"},
        [SCREEN_UNKNOWN_TERM] =
            {"unknown terminal type '%s'; try TERM=xterm-256color",
             "알 수 없는 터미널 종류입니다: '%s'. TERM=xterm-256color로 실행해 보세요"},
        [SCREEN_DUMB_TERM] =
            {"the terminal '%s' cannot move the cursor; try TERM=xterm-256color, or outage --plain",
             "'%s' 터미널은 커서 이동을 지원하지 않습니다. TERM=xterm-256color로 실행하거나 outage "
             "--plain을 사용하세요"},
        [SCREEN_CANNOT_OPEN] =
            {"cannot open the terminal device; `outage run` works without one",
             "터미널 장치를 열 수 없습니다. 터미널 없이 실행하려면 `outage run`을 사용하세요"},
    };
    const char *sentence = sentences[error][language == LANGUAGE_KO];
    const char *place = strstr(sentence, "%s");
    const char *term = getenv("TERM");
    if (place)
        snprintf(to, bytes, "%.*s%.64s%s", (int)(place - sentence), sentence, term ? term : "",
                 place + 2);
    else
        snprintf(to, bytes, "%s", sentence);
}

static void leave_curses(void)
{
    ask_for_reports(false);
    endwin();
}

void screen_close(void)
{
    if (screen.curses) {
        if (!isendwin())
            leave_curses();
        delscreen(screen.curses);
        /* Unread keys were typed for the lab, not for the shell. */
        tcsetattr(fileno(screen.input), TCSAFLUSH, &screen.before);
    }
    screen.curses = NULL;
    screen.suspended = false;
    crash_release();
    close_terminal();
    canvas_release(&screen.shown);
}

bool screen_is_ascii(void)
{
    return screen.ascii;
}

bool screen_is_flat(void)
{
    return screen.palette.colors < 256;
}

void screen_set_theme(enum theme theme)
{
    screen.palette.theme = theme;
    screen.send_all = true;
    if (screen.curses)
        color_pairs_reset(screen.palette);
}

enum theme screen_theme(void)
{
    return screen.palette.theme == THEME_LIGHT ? THEME_LIGHT : THEME_DARK;
}

void screen_lend_mouse(bool lent)
{
    if (!screen.output || lent == screen.lent)
        return;
    screen.lent = lent;
    fputs(mouse_reports(!lent), screen.output);
    fflush(screen.output);
}

void screen_copy(const char *text)
{
    if (!screen.output)
        return;
    const size_t bytes = strlen(text);
    char *encoded =
        base64_encode(xmalloc(BASE64_ENCODED_BYTES(bytes)), text, bytes, BASE64_STANDARD);
    fprintf(screen.output, "\033]52;c;%s\a", encoded);
    fflush(screen.output);
    free(encoded);
}

bool screen_has_mouse(void)
{
    return screen.mouse;
}

void screen_size(int *rows, int *columns)
{
    *rows = LINES;
    *columns = COLS;
}

/* What belongs at a place of the terminal: the canvas, and blanks beyond it or where a wide sign is
 * cut. */
static const struct cell *cell_for(const struct canvas *canvas, int row, int column)
{
    static const struct cell blank = {.bytes = " ", .width = 1, .background = STYLE_BASE};
    if (row >= canvas->rows || column >= canvas->columns)
        return &blank;
    const struct cell *cell = canvas->cells + (size_t)row * (size_t)canvas->columns + column;
    return column + cell->width > screen.shown.columns ? &blank : cell;
}

static bool show_row(const struct canvas *canvas, int row)
{
    bool changed = false;
    struct cell *shown = screen.shown.cells + (size_t)row * (size_t)screen.shown.columns;
    for (int column = 0; column < screen.shown.columns; column++) {
        const struct cell *cell = cell_for(canvas, row, column);
        if (memcmp(&shown[column], cell, sizeof *cell) == 0)
            continue;
        shown[column] = *cell;
        changed = true;
        if (cell->width > 0)
            color_pairs_draw(row, column, cell, screen.wide);
    }
    return changed;
}

static bool row_is_shown(const struct canvas *canvas, int row)
{
    size_t columns = (size_t)canvas->columns;
    return canvas->columns == screen.shown.columns && row < canvas->rows &&
           memcmp(screen.shown.cells + (size_t)row * columns, canvas->cells + (size_t)row * columns,
                  columns * sizeof(struct cell)) == 0;
}

static bool show_cursor(const struct canvas *canvas)
{
    bool same = screen.shown.cursor_row == canvas->cursor_row &&
                screen.shown.cursor_column == canvas->cursor_column;
    screen.shown.cursor_row = canvas->cursor_row;
    screen.shown.cursor_column = canvas->cursor_column;
    bool visible = canvas->cursor_row >= 0 && canvas->cursor_column >= 0;
    if (!same)
        curs_set(visible ? 1 : 0);
    if (visible)
        move(canvas->cursor_row, canvas->cursor_column);
    return !same;
}

void screen_show(const struct canvas *canvas)
{
    if (!screen.curses || screen.suspended)
        return;
    if (screen.shown.rows != LINES || screen.shown.columns != COLS) {
        if (!canvas_resize(&screen.shown, LINES, COLS))
            return;
        screen.send_all = true;
    }
    bool changed = screen.send_all;
    if (screen.send_all) {
        canvas_clear(&screen.shown);
        clear(); /* and the next refresh sends everything */
    }
    screen.send_all = false;
    for (int row = 0; row < screen.shown.rows; row++)
        if (!row_is_shown(canvas, row))
            changed = show_row(canvas, row) || changed;
    if (show_cursor(canvas) || changed) {
        mark_frame(true);
        refresh();
        mark_frame(false);
    }
}

void screen_redraw(void)
{
    screen.send_all = true;
}

int screen_descriptor(void)
{
    return screen.input ? fileno(screen.input) : -1;
}

int screen_read(char *to, size_t bytes)
{
    size_t waiting = screen.typed_count - screen.typed_from;
    if (waiting > 0) {
        size_t count = waiting < bytes ? waiting : bytes;
        memcpy(to, screen.typed + screen.typed_from, count);
        screen.typed_from += count;
        return (int)count;
    }
    ssize_t count = read(fileno(screen.input), to, bytes);
    if (count > 0)
        return (int)count;
    return count < 0 && (errno == EAGAIN || errno == EINTR) ? 0 : -1;
}

bool screen_fit(void)
{
    struct winsize size;
    if (ioctl(fileno(screen.output), TIOCGWINSZ, &size) != 0 || size.ws_row == 0 ||
        size.ws_col == 0 || (size.ws_row == LINES && size.ws_col == COLS))
        return false;
    resizeterm(size.ws_row, size.ws_col);
    return true;
}

void screen_suspend(void)
{
    if (!screen.curses || screen.suspended)
        return;
    leave_curses();
    screen.suspended = true;
}

void screen_resume(void)
{
    if (!screen.curses)
        return;
    reset_prog_mode(); /* the shell may have changed the modes even when this was not asked to
                          suspend */
    ask_for_reports(true);
    screen.suspended = false;
    screen_fit();
    screen_redraw();
}
