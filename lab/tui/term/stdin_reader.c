/* The line reader of every mode without a screen. Signals arrive as bytes on a pipe. */
#include "lab/tui/term/stdin_reader.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { WATCHED, SIGNALS, INPUT, POLL_FD_COUNT };

static const int exit_signals[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE};
enum { SIGNAL_COUNT = sizeof exit_signals / sizeof *exit_signals };
static struct sigaction saved_actions[SIGNAL_COUNT];
static int caught_count;
static volatile sig_atomic_t signal_pipe = -1;

static void on_signal(int number)
{
    int error = errno;
    unsigned char byte = (unsigned char)number;
    ssize_t written = write(signal_pipe, &byte, 1);
    (void)written;
    errno = error;
}

void stdin_reader_watch(struct stdin_reader *reader, int descriptor, bool with_sigpipe)
{
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
    int pipe_fds[2] = {-1, -1};
    caught_count = pipe(pipe_fds) == 0 ? SIGNAL_COUNT - !with_sigpipe : 0;
    fcntl(pipe_fds[1], F_SETFL, O_NONBLOCK);
    signal_pipe = pipe_fds[1];
    sigemptyset(&action.sa_mask);
    for (int i = 0; i < caught_count; i++)
        sigaction(exit_signals[i], &action, &saved_actions[i]);
    reader->watching = true;
    reader->poll_fds[WATCHED] = (struct pollfd){descriptor, POLLIN, 0};
    reader->poll_fds[SIGNALS] = (struct pollfd){pipe_fds[0], POLLIN, 0};
    reader->poll_fds[INPUT] = (struct pollfd){STDIN_FILENO, POLLIN, 0};
}

void stdin_reader_unwatch(struct stdin_reader *reader, bool restore)
{
    int write_end = signal_pipe;
    for (int i = 0; restore && i < caught_count; i++)
        sigaction(exit_signals[i], &saved_actions[i], NULL);
    signal_pipe = -1;
    close(write_end);
    close(reader->poll_fds[SIGNALS].fd);
}

static bool input_is_stream(void)
{
    struct stat status;
    return isatty(STDIN_FILENO) || (fstat(STDIN_FILENO, &status) == 0 &&
                                    (S_ISFIFO(status.st_mode) || S_ISSOCK(status.st_mode)));
}

/* A watching reader bypasses stdio, because poll cannot see bytes in stdio's buffer. It reads one
 * byte at a time, so the lines after its last one are left for the next reader. */
static enum stdin_status read_byte(struct stdin_reader *reader)
{
    unsigned char raw;
    int byte = !reader->watching ? getchar() : read(STDIN_FILENO, &raw, 1) > 0 ? raw : EOF;
    if (byte == EOF) {
        reader->ended = !reader->watching || input_is_stream();
        reader->poll_fds[INPUT].fd = -1;
        if (reader->length == 0)
            return STDIN_PENDING;
    } else if (byte != '\n') {
        if (reader->length < reader->size)
            reader->line[reader->length++] = (char)byte;
        if (reader->skip_long || reader->length < reader->size - 1)
            return STDIN_PENDING;
    }
    size_t length = reader->length;
    reader->length = 0;
    if (length == reader->size)
        return STDIN_TOO_LONG;
    reader->line[length] = '\0';
    return STDIN_LINE;
}

enum stdin_status stdin_read_line(struct stdin_reader *reader)
{
    struct pollfd *poll_fds = reader->poll_fds;
    unsigned char signal;
    fflush(stdout);
    while (!reader->ended) {
        if (reader->watching && poll(poll_fds, POLL_FD_COUNT, -1) < 0)
            continue;
        if (poll_fds[SIGNALS].revents && read(poll_fds[SIGNALS].fd, &signal, 1) > 0) {
            reader->signal = signal;
            return STDIN_SIGNAL;
        }
        enum stdin_status status =
            !reader->watching || poll_fds[INPUT].revents ? read_byte(reader) : STDIN_PENDING;
        if (status != STDIN_PENDING || poll_fds[WATCHED].revents)
            return status;
    }
    return STDIN_END;
}

void trim_input_line(char *line)
{
    size_t start = strspn(line, " \t"), end = strlen(line);
    while (end > start && (line[end - 1] == ' ' || line[end - 1] == '\r'))
        line[--end] = '\0';
    memmove(line, line + start, end - start + 1);
}

bool stdin_prompt_untrimmed(const char *prompt, char *line, size_t size)
{
    /* A program's own prompt already ends with a blank. */
    printf("%s%s", prompt, *prompt && prompt[strlen(prompt) - 1] == ' ' ? "" : "> ");
    if (stdin_read_line(&(struct stdin_reader){.line = line, .size = size}) != STDIN_LINE) {
        printf("\n");
        return false;
    }
    line[strcspn(line, "\r")] = '\0';
    return true;
}

bool stdin_prompt(const char *prompt, char *line, size_t size)
{
    if (!stdin_prompt_untrimmed(prompt, line, size))
        return false;
    trim_input_line(line);
    return true;
}
