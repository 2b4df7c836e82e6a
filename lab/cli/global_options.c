/* Parses the global options. See global_options.h. */
#include "lab/cli/global_options.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/tui/term/screen.h"

enum global_option {
    GLOBAL_LANG,
    GLOBAL_THEME,
    GLOBAL_PLAIN,
    GLOBAL_ASCII,
    GLOBAL_NO_MOUSE,
    GLOBAL_OPTION_COUNT
};

static const struct {
    const char *name;
    const char *choices; /* NULL if the option takes no value. */
} global_option_rows[GLOBAL_OPTION_COUNT] = {[GLOBAL_LANG] = {"lang", "ko|en"},
                                             [GLOBAL_THEME] = {"theme", "dark|light"},
                                             [GLOBAL_PLAIN] = {"plain", NULL},
                                             [GLOBAL_ASCII] = {"ascii", NULL},
                                             [GLOBAL_NO_MOUSE] = {"no-mouse", NULL}};

/* Returns GLOBAL_OPTION_COUNT if no global option has this name. */
static enum global_option global_options_find(const char *name, size_t bytes)
{
    enum global_option option = 0;
    while (option < GLOBAL_OPTION_COUNT &&
           (strlen(global_option_rows[option].name) != bytes ||
            strncmp(global_option_rows[option].name, name, bytes) != 0))
        option++;
    return option;
}

bool global_options_contain(const char *name)
{
    return global_options_find(name, strlen(name)) != GLOBAL_OPTION_COUNT;
}

/* Like getopt, this accepts a prefix that only one of the subcommand's own options has. */
static enum global_option global_options_find_abbreviated(const char *prefix,
                                                          const struct manual_row *command)
{
    enum global_option found = GLOBAL_OPTION_COUNT;
    for (const struct manual_row *row = command; row; row = manual_next(row)) {
        if (row->type != MANUAL_OPTION || strncmp(row->name, prefix, strlen(prefix)) != 0)
            continue;
        if (row->argument && global_options_contain(row->name))
            continue; /* --t has always meant the subcommand's own option, and never --theme. */
        if (found != GLOBAL_OPTION_COUNT || !global_options_contain(row->name))
            return GLOBAL_OPTION_COUNT;
        found = global_options_find(row->name, strlen(row->name));
    }
    return found;
}

/* `command` is the subcommand before this argument, or NULL. */
static enum global_option global_options_match(const char *argument,
                                               const struct manual_row *command)
{
    if (strncmp(argument, "--", 2) != 0 || !argument[2])
        return GLOBAL_OPTION_COUNT;

    const char *name = argument + 2;
    const size_t bytes = strcspn(name, "=");
    const enum global_option option = global_options_find(name, bytes);
    if (option == GLOBAL_OPTION_COUNT)
        return global_options_find_abbreviated(name, command);
    if (name[bytes] && !global_option_rows[option].choices)
        return GLOBAL_OPTION_COUNT;
    return option;
}

/* The first variable that is set decides, and a locale such as C chooses no language. */
static void global_options_read_locale(struct lab_options *options)
{
    static const char *const names[] = {"LC_ALL", "LC_MESSAGES", "LANG", NULL};
    options->language = LANGUAGE_EN;
    for (const char *const *name = names; *name; name++) {
        const char *locale = getenv(*name);
        if (!locale || !locale[0])
            continue;
        if (strncmp(locale, "ko", 2) == 0)
            options->language = LANGUAGE_KO;
        options->language_told = options->language == LANGUAGE_KO || strncmp(locale, "en", 2) == 0;
        return;
    }
}

/* Returns false if the value is none of the option's choices. */
static bool global_options_apply(struct lab_options *options, enum global_option option,
                                 const char *value)
{
    switch (option) {
    case GLOBAL_LANG:
        if (strcmp(value, "ko") == 0)
            options->language = LANGUAGE_KO;
        else if (strcmp(value, "en") == 0)
            options->language = LANGUAGE_EN;
        else
            return false;
        options->language_told = options->language_given = true;
        break;
    case GLOBAL_THEME:
        if (theme_named(value) == THEME_AUTO)
            return false;
        screen_set_theme(theme_named(value));
        break;
    case GLOBAL_PLAIN:
        options->plain = true;
        break;
    case GLOBAL_ASCII:
        options->ascii = true;
        break;
    case GLOBAL_NO_MOUSE:
        options->no_mouse = true;
        break;
    case GLOBAL_OPTION_COUNT:
        break;
    }
    return true;
}

static void global_options_report_value(enum global_option option, const char *value,
                                        enum language language)
{
    char name[32] = "";
    text_printf(&TEXT(name), "--%s", global_option_rows[option].name);
    if (value[0])
        batch_misuse(ERROR_NOT_A_CHOICE, value, global_option_rows[option].choices, "", language);
    else
        batch_misuse(ERROR_OPTION_VALUE, name, NULL, "", language);
}

bool global_options_take(int *argc, char **argv, struct lab_options *options)
{
    enum global_option bad_option = GLOBAL_OPTION_COUNT;
    const char *bad_value = "";
    int kept = 1;
    global_options_read_locale(options);

    for (int i = 1; i < *argc; i++) {
        const struct manual_row *command = kept > 1 ? manual_find(argv[1]) : NULL;
        const enum global_option option = global_options_match(argv[i], command);
        if (option == GLOBAL_OPTION_COUNT) {
            argv[kept++] = argv[i];
            continue;
        }

        const char *value = "", *equals = strchr(argv[i], '=');
        if (equals)
            value = equals + 1;
        else if (global_option_rows[option].choices && i + 1 < *argc)
            value = argv[++i];
        if (!global_options_apply(options, option, value) && bad_option == GLOBAL_OPTION_COUNT) {
            bad_option = option;
            bad_value = value;
        }
    }
    argv[kept] = NULL;
    *argc = kept;

    /* The report waits until now, because a later --lang chooses its language. */
    if (bad_option != GLOBAL_OPTION_COUNT)
        global_options_report_value(bad_option, bad_value, options->language);
    return bad_option == GLOBAL_OPTION_COUNT;
}
