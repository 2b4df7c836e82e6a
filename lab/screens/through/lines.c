/* The plug without a screen: waits for connections, signals and typed lines at once. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/batch/batch.h"
#include "lab/screens/through/run.h"
#include "lab/through/typed.h"

struct input {
    char line[256];
    size_t used; /* above the line's size: it is too long */
};

static volatile sig_atomic_t signals_pipe = -1; /* its end for writing */

static void on_signal(int number)
{
    int error = errno;
    unsigned char byte = (unsigned char)number;
    (void)!write(signals_pipe, &byte, 1);
    errno = error;
}

/* Each signal's number can be read there as a byte, until the program ends. */
static int signals_open(void)
{
    static const int ending[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE};
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
    int ends[2];
    if (pipe(ends) != 0)
        return -1;
    fcntl(ends[1], F_SETFL, O_NONBLOCK);
    signals_pipe = ends[1];
    sigemptyset(&action.sa_mask);
    for (size_t i = 0; i < sizeof ending / sizeof *ending; i++)
        sigaction(ending[i], &action, NULL);
    return ends[0];
}

/* The end of a file or of /dev/null only means that there are no more commands. */
static bool ends_with_input(void)
{
    struct stat about;
    return isatty(STDIN_FILENO) || (fstat(STDIN_FILENO, &about) == 0 &&
                                    (S_ISFIFO(about.st_mode) || S_ISSOCK(about.st_mode)));
}

/* False: `quit`. */
static bool input_take(struct input *input, char byte, struct through *through,
                       enum language language)
{
    size_t used = input->used++;
    if (used < sizeof input->line)
        input->line[used] = (char)(byte == '\n' ? '\0' : byte);
    if (byte != '\n')
        return true;
    input->used = 0;
    if (used < sizeof input->line)
        return through_typed(through, input->line, language, stdout);
    puts(language == LANGUAGE_KO ? "명령이 너무 깁니다." : "This line is too long for a command.");
    return true;
}

int through_run_lines(struct through *through, enum language language)
{
    enum { PLUG, SIGNALS, INPUT, COUNT };
    struct pollfd wait[COUNT] = {[PLUG] = {through_descriptor(through), POLLIN, 0},
                                 [SIGNALS] = {signals_open(), POLLIN, 0},
                                 [INPUT] = {STDIN_FILENO, POLLIN, 0}};
    struct input input = {0};
    bool goes_on = true, ends = ends_with_input();
    through_greet(through, language, stdout);
    if (isatty(STDIN_FILENO))
        puts(language == LANGUAGE_KO
                 ? "명령: cut, freeze, slow, lose, kill, mend, status, help, quit"
                 : "Type cut, freeze, slow, lose, kill, mend, status, help or quit.");
    while (goes_on) {
        char bytes[512];
        fflush(stdout);
        if (poll(wait, COUNT, -1) < 0)
            continue;
        if (wait[SIGNALS].revents && read(wait[SIGNALS].fd, bytes, 1) > 0)
            return 128 + bytes[0];
        through_turn(through);
        if (!wait[INPUT].revents)
            continue;
        ssize_t count = read(STDIN_FILENO, bytes, sizeof bytes);
        for (ssize_t i = 0; i < count && goes_on; i++)
            goes_on = input_take(&input, bytes[i], through, language);
        if (count <= 0) {
            goes_on = input_take(&input, '\n', through, language) && !ends;
            wait[INPUT].fd = -1;
        }
    }
    return batch_flush(0, language);
}
