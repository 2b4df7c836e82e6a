/*
 * outage: finds the subcommand, and takes the options that may stand anywhere.
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/lab.h"
#include "lab/subcommands/subcommands.h"
#include "lab/tui/term/screen.h"
#include "lab/course/lesson/authoring.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/version.h"
#include "lab/import/import.h"
#include "lab/review/command.h"
#include "lab/course/incident/seal.h"
#include "lab/search/limit/report.h"
#include "lab/search/spof/worst_case.h"
#include "lab/base/paths/address.h"
#include "lab/course/progress/commands.h"

static int version(int argc, char **argv, enum language language);
static int retro(int argc, char **argv, enum language language);
static int run_explore(int argc, char **argv, enum language language);

struct subcommand {
    const char *name;
    int (*run)(int argc, char **argv, enum language language);
};

static const struct subcommand subcommands[] = {
#define COMMAND(function, name, arguments, en, ko) {name, function},
#include "lab/cli/manual.def"
    {"-V", version}, {"--version", version}, {NULL, NULL}};

static bool language_given; /* by --lang: what has a language of its own is in this one */

static int retro(int argc, char **argv, enum language language)
{
    return retro_command(argc, argv, language, language_given);
}

static int version(int argc, char **argv, enum language language)
{
    if (argc > 1)
        return batch_usage(argv[1], "version", language);
    printf("outage %s\n", outage_build);
    return batch_flush(STATUS_HELD, language);
}

/* What the words before any subcommand say. */
struct told {
    enum language language;
    bool language_told;
};

/* As the locale's variables say, in their order; a locale such as C says nothing. */
static struct told language_of_locale(void)
{
    static const char *const names[] = {"LC_ALL", "LC_MESSAGES", "LANG", NULL};
    for (const char *const *name = names; *name; name++) {
        const char *locale = getenv(*name);
        if (!locale || !locale[0])
            continue;
        bool ko = strncmp(locale, "ko", 2) == 0, en = strncmp(locale, "en", 2) == 0;
        return (struct told){ko ? LANGUAGE_KO : LANGUAGE_EN, ko || en};
    }
    return (struct told){LANGUAGE_EN, false};
}

static int run_explore(int argc, char **argv, enum language language)
{
    return explore_command(argc, argv, language,
                           language_given || language_of_locale().language_told);
}

/* Takes --lang and its word out, wherever they stand; false, said why, when it is no language. */
static bool language_take(int *argc, char **argv, struct told *told)
{
    int kept = 1;
    for (int i = 1; i < *argc; i++) {
        const char *words = NULL;
        if (strncmp(argv[i], "--lang=", 7) == 0)
            words = argv[i] + 7;
        else if (strcmp(argv[i], "--lang") == 0)
            words = i + 1 < *argc ? argv[++i] : "";
        bool ko = words && strcmp(words, "ko") == 0;
        if (!words)
            argv[kept++] = argv[i];
        else if (ko || strcmp(words, "en") == 0)
            *told = (struct told){ko ? LANGUAGE_KO : LANGUAGE_EN, language_given = true};
        else if (words[0])
            return batch_misuse(ERROR_NOT_A_CHOICE, words, "ko|en", "", told->language) ==
                   STATUS_HELD;
        else
            return batch_misuse(ERROR_OPTION_VALUE, "--lang", NULL, "", told->language) ==
                   STATUS_HELD;
    }
    argv[kept] = NULL;
    *argc = kept;
    return true;
}

/* Removes --theme and its value, wherever they stand. Returns false after reporting a bad value. */
static bool theme_take(int *argc, char **argv, enum language language)
{
    int kept = 1;
    for (int i = 1; i < *argc; i++) {
        const char *name = NULL;
        if (strncmp(argv[i], "--theme=", 8) == 0)
            name = argv[i] + 8;
        else if (strcmp(argv[i], "--theme") == 0)
            name = i + 1 < *argc ? argv[++i] : "";
        if (!name)
            argv[kept++] = argv[i];
        else if (theme_named(name) != THEME_AUTO)
            screen_set_theme(theme_named(name));
        else if (name[0])
            return batch_misuse(ERROR_NOT_A_CHOICE, name, "dark|light", "", language) ==
                   STATUS_HELD;
        else
            return batch_misuse(ERROR_OPTION_VALUE, "--theme", NULL, "", language) == STATUS_HELD;
    }
    argv[kept] = NULL;
    *argc = kept;
    return true;
}

static bool asks_help(const char *word)
{
    return strcmp(word, "-h") == 0 || strcmp(word, "--help") == 0;
}

static bool asked_help(int argc, char **argv)
{
    for (int i = 2; i < argc; i++)
        if (asks_help(argv[i]))
            return true;
    return false;
}

/* Takes an option without a value out, wherever it stands. */
static bool option_take(int *argc, char **argv, const char *option)
{
    bool found = false;
    int kept = 1;
    for (int i = 1; i < *argc; i++) {
        if (strcmp(argv[i], option) == 0)
            found = true;
        else
            argv[kept++] = argv[i];
    }
    argv[kept] = NULL;
    *argc = kept;
    return found;
}

/* Returns the N of `outage FOLDER N`, or 0 if the words are something else. */
static unsigned finding_of(int argc, char **argv)
{
    bool is_number = argc > 2 && strlen(argv[2]) < 6 && !argv[2][strspn(argv[2], "0123456789")];
    return is_number && (import_is_project(argv[1]) || import_is_deployment(argv[1]))
               ? (unsigned)strtoul(argv[2], NULL, 10)
               : 0;
}

static int lab(int argc, char **argv, struct told told)
{
    enum language language = told.language;
    bool plain = option_take(&argc, argv, "--plain");
    bool ascii = option_take(&argc, argv, "--ascii");
    bool no_mouse = option_take(&argc, argv, "--no-mouse");
    for (int i = 1; i < argc; i++)
        if (argv[i][0] == '-' && argv[i][1])
            return batch_usage(argv[i], "", language);
    if (argc > 1 && !address_is_link(argv[1]) && !content_exists(argv[1]))
        return help_report_unknown(argv + 1, language);
    unsigned finding = finding_of(argc, argv);
    int words = finding > 0 ? 3 : 2;
    if (argc > words)
        return batch_usage(argv[words], "", language);
    if (!plain && !isatty(STDOUT_FILENO))
        return batch_misuse(ERROR_NO_SCREEN, NULL, NULL, "", language);
    if (!plain && !isatty(STDIN_FILENO))
        return batch_misuse(ERROR_NO_KEYS, NULL, NULL, "", language);
    return open_name_command(&(struct lab_options){.file = argc > 1 ? argv[1] : NULL,
                                                   .finding = finding,
                                                   .language = language,
                                                   .language_told = told.language_told,
                                                   .plain = plain,
                                                   .ascii = ascii,
                                                   .no_mouse = no_mouse});
}

int main(int argc, char **argv)
{
    struct told told = language_of_locale();
    signal(SIGPIPE, SIG_DFL); /* who reads no more ends the program quietly, as `yes | head` */
    charts_show_worlds();
    if (!language_take(&argc, argv, &told) || !theme_take(&argc, argv, told.language))
        return STATUS_WRONG;
    if (argc > 1 && asks_help(argv[1]))
        return help_print_page(NULL, told.language);
    for (const struct subcommand *row = subcommands; argc > 1 && row->name; row++)
        if (strcmp(argv[1], row->name) == 0)
            return asked_help(argc, argv) ? help_print_page(argv + 1, told.language)
                                          : row->run(argc - 1, argv + 1, told.language);
    return lab(argc, argv, told);
}
