/* Turns signals into bytes on a pipe, and tells what standard input is.  See unattended.h. */
#include "lab/tui/term/unattended.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

static const int ending[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE};
enum { ENDING = sizeof ending / sizeof *ending };
static struct sigaction before[ENDING];
static int caught;                              /* so many of `ending` */
static volatile sig_atomic_t signals_pipe = -1; /* its end for writing */

bool ends_with_input(void)
{
    struct stat about;
    return isatty(STDIN_FILENO) || (fstat(STDIN_FILENO, &about) == 0 &&
                                    (S_ISFIFO(about.st_mode) || S_ISSOCK(about.st_mode)));
}

static void on_signal(int number)
{
    int error = errno;
    unsigned char byte = (unsigned char)number;
    ssize_t written = write(signals_pipe, &byte, 1);
    (void)written;
    errno = error;
}

int signals_open(bool with_sigpipe)
{
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
    int ends[2];
    if (pipe(ends) != 0)
        return -1;
    fcntl(ends[1], F_SETFL, O_NONBLOCK);
    signals_pipe = ends[1];
    sigemptyset(&action.sa_mask);
    caught = with_sigpipe ? ENDING : ENDING - 1;
    for (int i = 0; i < caught; i++)
        sigaction(ending[i], &action, &before[i]);
    return ends[0];
}

void signals_close(int descriptor, bool restore)
{
    int end = signals_pipe;
    if (descriptor < 0)
        return;
    for (int i = 0; restore && i < caught; i++)
        sigaction(ending[i], &before[i], NULL);
    signals_pipe = -1;
    close(end);
    close(descriptor);
}
