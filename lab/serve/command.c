/* Parses the command-line arguments of `outage serve`. */
#include <stdio.h>
#include <stdlib.h>

#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/serve/serve.h"

/* Parses a port number. On failure, prints the reason to standard error and returns false. */
static bool port_read(const char *words, uint16_t *port, enum language language)
{
    char *end;
    unsigned long number = strtoul(words, &end, 10);
    if (words[0] >= '0' && words[0] <= '9' && *end == '\0' && number > 0 && number <= UINT16_MAX) {
        *port = (uint16_t)number;
        return true;
    }
    batch_misuse(ERROR_BAD_PORT, words, NULL, "", language);
    return false;
}

/* Returns true for TARGET_OK. Otherwise prints the error to standard error and returns false. */
static bool target_is_fine(enum target_error error, enum language language)
{
    if (error != TARGET_OK)
        fprintf(stderr, "outage: --through: %s\n", target_error_words(error, language));
    return error == TARGET_OK;
}

struct reading {
    struct serve_asked *asked;
    enum language language;
};

static bool option_take(void *user, const struct manual_row *option, const char *value)
{
    const struct reading *reading = user;
    if (option->letter == 'p')
        return port_read(value, &reading->asked->port, reading->language);
    if (option->letter == 't')
        return target_is_fine(targets_add(&reading->asked->through, value), reading->language);
    return reading->asked->plain = true;
}

int serve_read(int argc, char **argv, enum language language, struct serve_asked *asked)
{
    struct reading reading = {asked, language};
    *asked = (struct serve_asked){0};
    if (serve_missing(language)) {
        fprintf(stderr, "outage: %s\n", serve_missing(language));
        return STATUS_WRONG;
    }
    int file =
        batch_options("serve", argc, argv, &(struct option_taker){language, option_take, &reading});
    if (!file)
        return STATUS_WRONG;
    if (asked->through.count) {
        enum target_error error =
            file < argc ? TARGET_WITH_FILE : targets_check_ports(&asked->through, asked->port);
        return target_is_fine(error, language) ? 0 : STATUS_WRONG;
    }
    if (file < argc)
        snprintf(asked->path, sizeof asked->path, "%s", argv[file]);
    else
        serve_world_path(asked->path, sizeof asked->path);
    return 0;
}
