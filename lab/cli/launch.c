/* Prepares the options with which a subcommand starts the lab. See launch.h. */
#include "lab/cli/launch.h"

#include <unistd.h>

struct lab_options launcher_get_options(const struct launcher *launcher)
{
    struct lab_options options = launcher->options;
    if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
        options.plain = true;

    /* A script's output must not depend on the language that was once chosen on a screen. */
    if (options.plain)
        options.language_told = true;
    return options;
}
