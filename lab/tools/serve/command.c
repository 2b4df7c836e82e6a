/* Parses the command-line arguments of `outage serve`. */
#include <stdio.h>
#include <stdlib.h>

#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/tools/serve/serve.h"

/* Parses a port number. On failure, prints the reason to standard error and returns false. */
static bool port_read(const char *text, uint16_t *port, enum language language)
{
    char *end;
    unsigned long number = strtoul(text, &end, 10);
    if (text[0] >= '0' && text[0] <= '9' && *end == '\0' && number > 0 && number <= UINT16_MAX) {
        *port = (uint16_t)number;
        return true;
    }
    batch_misuse(ERROR_BAD_PORT, text, NULL, "", language);
    return false;
}

/* Returns true for TARGET_OK. Otherwise prints the error to standard error and returns false. */
static bool check_target_error(enum target_error error, enum language language)
{
    if (error != TARGET_OK)
        fprintf(stderr, "outage: --through: %s\n", target_error_message(error, language));
    return error == TARGET_OK;
}

struct option_context {
    struct serve_arguments *arguments;
    enum language language;
};

static bool apply_serve_option(void *user, const struct manual_row *option, const char *value)
{
    const struct option_context *option_context = user;
    if (option->letter == 'p')
        return port_read(value, &option_context->arguments->port, option_context->language);
    return check_target_error(targets_add(&option_context->arguments->through, value),
                              option_context->language);
}

int serve_parse_arguments(int argc, char **argv, enum language language,
                          struct serve_arguments *arguments)
{
    struct option_context option_context = {arguments, language};
    *arguments = (struct serve_arguments){0};
    int file = batch_options("serve", argc, argv,
                             &(struct option_taker){language, apply_serve_option, &option_context});
    if (!file)
        return STATUS_WRONG;
    if (arguments->through.count) {
        enum target_error error = file < argc
                                      ? TARGET_WITH_FILE
                                      : targets_check_ports(&arguments->through, arguments->port);
        return check_target_error(error, language) ? 0 : STATUS_WRONG;
    }
    if (file < argc)
        snprintf(arguments->path, sizeof arguments->path, "%s", argv[file]);
    else
        serve_world_path(arguments->path, sizeof arguments->path);
    return 0;
}
