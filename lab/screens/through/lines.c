/* The plug without a screen: waits for connections, signals and typed lines at once. */
#include <poll.h>
#include <unistd.h>

#include "lab/cli/batch.h"
#include "lab/screens/through/run.h"
#include "lab/tui/term/unattended.h"
#include "lab/serve/proxy/typed.h"

struct input {
    char line[256];
    size_t used; /* above the line's size: it is too long */
};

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
                                 [SIGNALS] = {signals_open(true), POLLIN, 0},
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
