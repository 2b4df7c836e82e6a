/*
 * Parses a subcommand's options with getopt_long, using an option list built from the manual's
 * rows.
 */
#include <getopt.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/words/words.h"
#include "lab/cli/batch.h"
#include "lab/cli/earlier_world.h"
#include "lab/cli/manual.h"

#define OPTIONS_MOST 40
/* Option values start above all characters, so optopt is a letter only if a short option was
 * typed. */
#define FIRST 256

static void list_make(const struct manual_row *command, struct option *list)
{
    unsigned count = 0;
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_OPTION && count < OPTIONS_MOST)
            list[count++] =
                (struct option){row->name, row->argument ? required_argument : no_argument, NULL,
                                FIRST + (int)(row - command)};
    list[count] = (struct option){NULL, 0, NULL, 0};
}

/* Reports the option that getopt rejected. A long option is a whole argv element, but in `-xy`
 * only one letter is wrong. */
static int option_wrong(int what, char **argv, const char *command, enum language language)
{
    const char *word = argv[optind - 1];
    const char one[] = {'-', (char)optopt, '\0'};
    if (what == ':')
        batch_misuse(ERROR_OPTION_VALUE, word, NULL, command, language);
    else
        batch_usage(optopt && optopt < FIRST ? one : word, command, language);
    return 0;
}

/* Checks the number of positional arguments against the syntax. "FILE [TO]" allows one or two,
 * and "[FILE]..." allows any number. */
static bool words_fit(const char *arguments, char **words, int count, const char **wrong)
{
    int least = 0, most = 0;
    while (*arguments) {
        size_t bytes = strcspn(arguments, " ");
        least += arguments[0] != '[';
        most = arguments[bytes - 1] == '.' ? INT_MAX : most + 1;
        arguments += bytes + strspn(arguments + bytes, " ");
    }
    *wrong = count > most ? words[most] : "";
    return count >= least && count <= most;
}

int batch_options(const char *command, int argc, char **argv, const struct option_taker *taker)
{
    struct option list[OPTIONS_MOST + 1];
    const struct manual_row *row = manual_find(command);
    const char *wrong;
    int number;
    list_make(row, list);
    opterr = optind = 0;
    while ((number = getopt_long(argc, argv, ":", list, NULL)) != -1) {
        if (number < FIRST)
            return option_wrong(number, argv, command, taker->language);
        if (!taker->take(taker->user, row + number - FIRST, optarg))
            return 0;
    }
    int first = optind;
    if (!words_fit(row->argument, argv + first, argc - first, &wrong)) {
        batch_usage(wrong, command, taker->language);
        return 0;
    }
    if (word_listed(command, "run spof limit"))
        earlier_world_substitute(argc, argv, first, list, taker->language);
    return first;
}
