/* Implements `outage serve`, choosing between the screen, plain-text mode and the fault proxy. */
#include "lab/subcommands/subcommands.h"

#include <unistd.h>

#include "lab/lab.h"
#include "lab/screens.h"
#include "lab/screens/serve/lines.h"
#include "lab/screens/fault_proxy/run.h"
#include "lab/serve/serve.h"

int lab_serve_command(int argc, char **argv, enum language language)
{
    static struct serve_arguments arguments;
    int status = serve_parse_arguments(argc, argv, language, &arguments);
    if (status)
        return status;
    bool plain = arguments.plain || !isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO);
    if (arguments.through.count)
        return fault_proxy_run(&arguments.through, arguments.port, plain, language);
    if (plain) {
        const struct lab_options home = {
            .plain = true, .language = language, .language_told = true};
        status = serve_plain(screens, &arguments, language);
        return status == SERVED_HOME ? lab_main(&home) : status;
    }
    return lab_main(&(struct lab_options){.file = arguments.path,
                                          .language = language,
                                          .language_told = true,
                                          .serves = true,
                                          .port = arguments.port});
}
