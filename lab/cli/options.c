/*
 * Parses a subcommand's options with getopt_long, using an option list built from the manual's
 * rows.
 */
#include <getopt.h>
#include <limits.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/cli/global_options.h"
#include "lab/cli/manual.h"

#define MAX_OPTIONS 40
/* Option values start above all characters, so optopt is a letter only if a short option was
 * typed. */
#define FIRST_OPTION_VALUE 256

static void build_getopt_list(const struct manual_row *command, struct option *list)
{
    unsigned count = 0;
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_OPTION && !global_options_contain(row->name) && count < MAX_OPTIONS)
            list[count++] =
                (struct option){row->name, row->argument ? required_argument : no_argument, NULL,
                                FIRST_OPTION_VALUE + (int)(row - command)};
    list[count] = (struct option){NULL, 0, NULL, 0};
}

/* Reports the option that getopt rejected. A long option is a whole argv element, but in `-xy`
 * only one letter is wrong. */
static int report_bad_option(int getopt_result, char **argv, const char *command,
                             enum language language)
{
    const char *word = argv[optind - 1];
    const char short_option[] = {'-', (char)optopt, '\0'};
    if (getopt_result == ':')
        batch_misuse(ERROR_OPTION_VALUE, word, NULL, command, language);
    else
        batch_usage(optopt && optopt < FIRST_OPTION_VALUE ? short_option : word, command, language);
    return 0;
}

/* Checks the number of positional arguments against the syntax. "FILE [TO]" allows one or two,
 * and "[FILE]..." allows any number. */
static bool argument_count_fits(const char *arguments, char **positional, int count,
                                const char **extra_argument)
{
    int min_count = 0, max_count = 0;
    while (*arguments) {
        size_t bytes = strcspn(arguments, " ");
        min_count += arguments[0] != '[';
        max_count = arguments[bytes - 1] == '.' ? INT_MAX : max_count + 1;
        arguments += bytes + strspn(arguments + bytes, " ");
    }
    *extra_argument = count > max_count ? positional[max_count] : "";
    return count >= min_count && count <= max_count;
}

int batch_options(const char *command, int argc, char **argv, const struct option_taker *handler)
{
    struct option list[MAX_OPTIONS + 1];
    const struct manual_row *row = manual_find(command);
    const char *extra_argument;
    int number;
    build_getopt_list(row, list);
    opterr = optind = 0;
    while ((number = getopt_long(argc, argv, ":", list, NULL)) != -1) {
        if (number < FIRST_OPTION_VALUE)
            return report_bad_option(number, argv, command, handler->language);
        if (!handler->handle(handler->user, row + number - FIRST_OPTION_VALUE, optarg))
            return 0;
    }
    int first = optind;
    if (!argument_count_fits(row->argument, argv + first, argc - first, &extra_argument)) {
        batch_usage(extra_argument, command, handler->language);
        return 0;
    }
    return first;
}
