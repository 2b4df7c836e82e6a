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
    static struct serve_arguments asked;
    int status = serve_parse_arguments(argc, argv, language, &asked);
    if (status)
        return status;
    bool plain = asked.plain || !isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO);
    if (asked.through.count)
        return through_run(&asked.through, asked.port, plain, language);
    if (plain) {
        const struct lab_options home = {
            .plain = true, .language = language, .language_told = true};
        status = served_lines(screens, &asked, language);
        return status == SERVED_HOME ? lab_main(&home) : status;
    }
    return lab_main(&(struct lab_options){.file = asked.path,
                                          .language = language,
                                          .language_told = true,
                                          .serves = true,
                                          .port = asked.port});
}
