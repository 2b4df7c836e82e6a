/* Implements `outage serve`, choosing between the screen, plain-text mode and the fault proxy. */
#include "lab/tools/serve/screen/command.h"

#include "lab/tools/serve/screen/lines.h"
#include "lab/tools/serve/screen/proxy/run.h"
#include "lab/tools/serve/serve.h"

int lab_serve_command(int argc, char **argv, const struct launcher *launcher)
{
    static struct serve_arguments arguments;
    struct lab_options options = launcher_get_options(launcher);
    int status = serve_parse_arguments(argc, argv, options.language, &arguments);
    if (status)
        return status;

    if (arguments.through.count)
        return fault_proxy_run(&arguments.through, arguments.port, &options);
    if (options.plain) {
        status = serve_plain(launcher->screens, &arguments, options.language);
        return status == SERVED_HOME ? launcher->run(&options) : status;
    }

    options.file = arguments.path;
    options.serves = true;
    options.port = arguments.port;
    return launcher->run(&options);
}
