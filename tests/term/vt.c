/* forkpty and libvterm: the terminal's two ends. */
#include "tests/term/vt.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include <vterm.h>

enum { PATIENCE_MS = 20000, REST_MS = 100, LIFE_S = 1500 };

struct vt {
    bool mouse; /* the program has asked for its reports */
    VTerm *term;
    VTermScreen *screen;
    int descriptor; /* of the terminal's own end; -1: hung up */
    pid_t child;
    int rows, columns;
    enum vt_answers answers;
    const char *wide;
    bool alternate, cursor_visible, ended;
    char *sending; /* what the program has not taken yet */
    size_t sending_count;
    size_t bytes;
    bool in_frame;      /* The program has begun a synchronized update and not yet ended it. */
    size_t mark_length; /* This much of a frame's mark has arrived. */
};

static int64_t now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* How long the program had nothing to do: what it computed, and what it waited for a processor on a
 * busy machine, does not count. */
static int64_t idle_ms(const struct vt *vt)
{
    char path[64];
    long long ran_ns = 0, waited_ns = 0;
    snprintf(path, sizeof path, "/proc/%d/schedstat", (int)vt->child);
    FILE *file = fopen(path, "r");
    if (file != NULL) {
        if (fscanf(file, "%lld %lld", &ran_ns, &waited_ns) != 2)
            ran_ns = waited_ns = 0;
        fclose(file);
    }
    return now_ms() - (ran_ns + waited_ns) / 1000000;
}

static void queue(struct vt *vt, const char *bytes, size_t count)
{
    char *grown = realloc(vt->sending, vt->sending_count + count);
    assert_non_null(grown);
    vt->sending = grown;
    memcpy(vt->sending + vt->sending_count, bytes, count);
    vt->sending_count += count;
}

static bool says_wide(struct vt *vt, int row)
{
    return vt->answers == VT_ANSWERS_WIDE ||
           (vt->wide && strstr(vt->wide, vt_cell(vt, row, 0).text));
}

/* libvterm's answers, bent to what another terminal would say. */
static void on_output(const char *bytes, size_t count, void *user)
{
    struct vt *vt = user;
    char answer[64];
    unsigned row, column;
    if (count >= sizeof answer)
        return;
    memcpy(answer, bytes, count);
    answer[count] = '\0';
    if (sscanf(answer, "\033[%u;%uR", &row, &column) == 2) {
        if (vt->answers == VT_SILENT)
            return;
        if (says_wide(vt, (int)row - 1))
            count =
                (size_t)snprintf(answer, sizeof answer, "\033[%u;%uR", row, 2 * (column - 1) + 1);
    }
    queue(vt, answer, count);
}

static int on_property(VTermProp property, VTermValue *value, void *user)
{
    struct vt *vt = user;
    if (property == VTERM_PROP_MOUSE)
        vt->mouse = value->number != VTERM_PROP_MOUSE_NONE;
    if (property == VTERM_PROP_ALTSCREEN)
        vt->alternate = value->boolean;
    if (property == VTERM_PROP_CURSORVISIBLE)
        vt->cursor_visible = value->boolean;
    return 1;
}

static void start_terminal(struct vt *vt)
{
    static VTermScreenCallbacks callbacks = {.settermprop = on_property};
    vt->term = vterm_new(vt->rows, vt->columns);
    assert_non_null(vt->term);
    vterm_set_utf8(vt->term, 1);
    vterm_output_set_callback(vt->term, on_output, vt);
    vt->screen = vterm_obtain_screen(vt->term);
    vterm_screen_enable_altscreen(vt->screen, 1);
    vterm_screen_set_callbacks(vt->screen, &callbacks, vt);
    vterm_screen_reset(vt->screen, 1);
}

static _Noreturn void become(const char *program, const struct vt_options *options)
{
    const char *arguments[16] = {program};
    setenv("TERM", options->term ? options->term : "xterm-256color", 1);
    setenv("LC_ALL", options->locale ? options->locale : "C.UTF-8", 1);
    /* A late report would change what is drawn. */
    if (options->answers == VT_ANSWERS_WIDE || options->wide)
        setenv("OUTAGE_PROBE_MS", "600000", 1);
    for (int i = 0; i < 4; i++)
        unsetenv((const char *[]){"LINES", "COLUMNS", "NO_COLOR", "COLORFGBG"}[i]);
    for (size_t i = 0; options->environment && options->environment[i]; i++) {
        char *variable = strdup(options->environment[i]);
        if (strchr(variable, '='))
            putenv(variable);
        else
            unsetenv(variable);
    }
    for (size_t i = 0; options->arguments && options->arguments[i] && i + 2 < 16; i++)
        arguments[i + 1] = options->arguments[i];
    alarm(LIFE_S); /* whatever happens to the test */
    execv(program, (char *const *)arguments);
    _exit(127);
}

struct vt *vt_start(const char *program, const struct vt_options *options)
{
    static const struct vt_options plain = {.rows = 0};
    options = options ? options : &plain;
    struct vt *vt = calloc(1, sizeof *vt);
    assert_non_null(vt);
    vt->rows = options->rows ? options->rows : 24;
    vt->columns = options->columns ? options->columns : 80;
    vt->answers = options->answers;
    vt->wide = options->wide;
    struct winsize size = {.ws_row = (unsigned short)vt->rows,
                           .ws_col = (unsigned short)vt->columns};
    start_terminal(vt);
    vt->child = forkpty(&vt->descriptor, NULL, NULL, &size);
    assert_true(vt->child >= 0);
    if (vt->child == 0)
        become(program, options);
    fcntl(vt->descriptor, F_SETFL, O_NONBLOCK);
    return vt;
}

static void send_some(struct vt *vt)
{
    ssize_t count = write(vt->descriptor, vt->sending, vt->sending_count);
    if (count <= 0)
        return;
    vt->sending_count -= (size_t)count;
    memmove(vt->sending, vt->sending + count, vt->sending_count);
}

/* libvterm does not know synchronized output, so the marks are found here. */
static void follow_frames(struct vt *vt, const char *bytes, size_t count)
{
    static const char mark[] = "\033[?2026";
    for (size_t i = 0; i < count; i++) {
        if (vt->mark_length == sizeof mark - 1)
            vt->in_frame = bytes[i] == 'h';
        vt->mark_length = bytes[i] && bytes[i] == mark[vt->mark_length] ? vt->mark_length + 1
                                                                        : bytes[i] == mark[0];
    }
}

/* Moves bytes both ways for at most that long; false when nothing came or the program is gone. */
static bool pump(struct vt *vt, int patience_ms)
{
    struct pollfd end = {.fd = vt->descriptor, .events = POLLIN};
    if (vt->sending_count > 0)
        end.events |= POLLOUT;
    if (vt->ended || vt->descriptor < 0 || poll(&end, 1, patience_ms) <= 0)
        return false;
    if (end.revents & POLLOUT)
        send_some(vt);
    if (!(end.revents & (POLLIN | POLLHUP | POLLERR)))
        return true;
    char bytes[4096];
    ssize_t count = read(vt->descriptor, bytes, sizeof bytes);
    if (count < 0 && errno == EAGAIN)
        return true;
    vt->ended = count <= 0; /* EIO on Linux when the last program has closed its side */
    if (count > 0) {
        vterm_input_write(vt->term, bytes, (size_t)count);
        vterm_screen_flush_damage(vt->screen);
        vt->bytes += (size_t)count;
        follow_frames(vt, bytes, (size_t)count);
    }
    return !vt->ended;
}

static size_t encode(char *to, uint32_t point)
{
    if (point < 0x80) {
        to[0] = (char)point;
        return 1;
    }
    size_t size = point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    static const unsigned char first[5] = {0, 0, 0xc0, 0xe0, 0xf0};
    for (size_t i = size - 1; i > 0; i--, point >>= 6)
        to[i] = (char)(0x80 | (point & 0x3f));
    to[0] = (char)(first[size] | point);
    return size;
}

struct vt_cell vt_cell(struct vt *vt, int row, int column)
{
    struct vt_cell cell = {0};
    VTermScreenCell seen;
    assert_true(vterm_screen_get_cell(vt->screen, (VTermPos){.row = row, .col = column}, &seen));
    cell.bold = seen.attrs.bold;
    cell.underline = seen.attrs.underline != 0;
    cell.reverse = seen.attrs.reverse;
    cell.color = seen.fg.type == VTERM_COLOR_INDEXED ? seen.fg.indexed.idx : -1;
    cell.background = seen.bg.type == VTERM_COLOR_INDEXED ? seen.bg.indexed.idx : -1;
    if (seen.chars[0] == (uint32_t)-1)
        return cell;
    cell.width = seen.width;
    size_t length = 0;
    for (int i = 0; i < VTERM_MAX_CHARS_PER_CELL && seen.chars[i]; i++)
        length += encode(cell.text + length, seen.chars[i]);
    if (length == 0)
        cell.text[0] = ' ';
    return cell;
}

int vt_rows(struct vt *vt)
{
    return vt->rows;
}

int vt_columns(struct vt *vt)
{
    return vt->columns;
}

void vt_wait_until(struct vt *vt, bool (*reached)(struct vt *vt, const void *what),
                   const void *what, const char *said)
{
    int64_t deadline_ms = idle_ms(vt) + PATIENCE_MS;
    while ((vt->in_frame && !vt->ended) || !reached(vt, what)) {
        if (!pump(vt, 50) && (vt->ended || idle_ms(vt) > deadline_ms)) {
            vt_print(vt, stderr);
            fail_msg("%s while waiting for: %s", vt->ended ? "the program ended" : "nothing came",
                     said);
        }
    }
}

static bool is_on_screen(struct vt *vt, const void *alternate)
{
    return vt->alternate == *(const bool *)alternate;
}

void vt_wait_for_screen(struct vt *vt, bool alternate)
{
    vt_wait_until(vt, is_on_screen, &alternate,
                  alternate ? "the other screen" : "the first screen");
}

bool vt_is_on_alternate_screen(struct vt *vt)
{
    return is_on_screen(vt, &(bool){true});
}

bool vt_reports_mouse(struct vt *vt)
{
    return vt->mouse;
}

static bool is_cursor_at(struct vt *vt, const void *place)
{
    const VTermPos *wanted = place;
    VTermPos position;
    vterm_state_get_cursorpos(vterm_obtain_state(vt->term), &position);
    return vt->cursor_visible && vterm_pos_cmp(position, *wanted) == 0;
}

void vt_wait_for_cursor(struct vt *vt, int row, int column)
{
    char said[64];
    snprintf(said, sizeof said, "the cursor at row %d, column %d", row, column);
    vt_wait_until(vt, is_cursor_at, &(VTermPos){.row = row, .col = column}, said);
}

bool vt_cursor_is_visible(struct vt *vt)
{
    return vt->cursor_visible;
}

void vt_send(struct vt *vt, const char *keys)
{
    queue(vt, keys, strlen(keys));
    send_some(vt);
}

void vt_paste(struct vt *vt, const char *text)
{
    vterm_keyboard_start_paste(vt->term);
    queue(vt, text, strlen(text));
    vterm_keyboard_end_paste(vt->term);
    send_some(vt);
}

void vt_click(struct vt *vt, int row, int column)
{
    if (!vt->mouse) /* older libraries report it unasked */
        return;
    vterm_mouse_move(vt->term, row, column, VTERM_MOD_NONE);
    vterm_mouse_button(vt->term, 1, true, VTERM_MOD_NONE);
    vterm_mouse_button(vt->term, 1, false, VTERM_MOD_NONE);
    send_some(vt);
}

void vt_move_mouse(struct vt *vt, int row, int column, bool is_down)
{
    vterm_mouse_move(vt->term, row, column, VTERM_MOD_NONE);
    vterm_mouse_button(vt->term, 1, is_down, VTERM_MOD_NONE);
    send_some(vt);
}

void vt_wheel(struct vt *vt, int notches)
{
    for (int i = 0; vt->mouse && i < abs(notches); i++)
        vterm_mouse_button(vt->term, notches < 0 ? 4 : 5, true, VTERM_MOD_NONE);
    send_some(vt);
}

void vt_resize(struct vt *vt, int rows, int columns)
{
    struct winsize size = {.ws_row = (unsigned short)rows, .ws_col = (unsigned short)columns};
    vt->rows = rows;
    vt->columns = columns;
    vterm_set_size(vt->term, rows, columns); /* before the program can draw in the new size */
    assert_int_equal(ioctl(vt->descriptor, TIOCSWINSZ, &size), 0);
}

void vt_signal(struct vt *vt, int signal_number)
{
    assert_int_equal(kill(vt->child, signal_number), 0);
}

void vt_hang_up(struct vt *vt)
{
    close(vt->descriptor);
    vt->descriptor = -1;
}

/* A number after a word in a file of /proc. */
static long process_number(struct vt *vt, const char *word)
{
    char path[64], text[4096];
    snprintf(path, sizeof path, "/proc/%d/status", (int)vt->child);
    FILE *from = fopen(path, "r");
    assert_non_null(from);
    text[fread(text, 1, sizeof text - 1, from)] = '\0';
    fclose(from);
    const char *at = strstr(text, word);
    assert_non_null(at);
    return strtol(at + strlen(word), NULL, 10);
}

long vt_resident_kb(struct vt *vt)
{
    return process_number(vt, "VmRSS:");
}

long vt_wakeups(struct vt *vt)
{
    return process_number(vt, "\nvoluntary_ctxt_switches:");
}

void vt_rest(struct vt *vt)
{
    int64_t quiet_ms = idle_ms(vt);
    while (!vt->ended && vt->descriptor >= 0 && idle_ms(vt) - quiet_ms < REST_MS)
        if (pump(vt, REST_MS))
            quiet_ms = idle_ms(vt);
}

size_t vt_bytes(struct vt *vt)
{
    return vt->bytes;
}

int vt_stop(struct vt *vt)
{
    int status = 0;
    int64_t deadline_ms = idle_ms(vt) + PATIENCE_MS;
    while (vt->descriptor >= 0 && !vt->ended && idle_ms(vt) < deadline_ms)
        pump(vt, 50);
    bool alive = vt->descriptor >= 0 && !vt->ended;
    if (alive) {
        vt_print(vt, stderr);
        kill(vt->child, SIGKILL);
    }
    waitpid(vt->child, &status, 0); /* after a hang-up bounded by the alarm */
    if (vt->descriptor >= 0)
        close(vt->descriptor);
    vterm_free(vt->term);
    free(vt->sending);
    free(vt);
    if (alive)
        fail_msg("the program did not end");
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}
