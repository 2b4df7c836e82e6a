/* Chooses between a lesson's current and earlier world. See earlier_world.h. */
#include "lab/cli/earlier_world.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/paths/content_paths.h"
#include "lab/base/words/printable.h"
#include "lab/base/words/words.h"
#include "lab/session/language/chain.h"
#include "lab/session/language/script.h"
#include "lab/session/language/text_file.h"

#define EARLIER_VERSION    "0.8.0"
#define OPTIONS_WITH_NAMES "set print with raise until vary metric"

struct world_choice {
    char *current, *earlier;       /* The two scripts. */
    char removed_name[NAME_BYTES]; /* A name in the options that only the earlier world has. */
    /* The space-separated names that the options' own commands create. */
    char added_names[COMMAND_BYTES];
    bool needs_current;
};

/* Frees `path`, which may be NULL. */
static char *read_world_quietly(char *path)
{
    char *script = path ? text_file_read(path, &(size_t){0}, &(struct error){0}) : NULL;
    free(path);
    return script;
}

static bool world_declares_name(const char *script, const char *name)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = script}; script_next(&cursor, &line);)
        if (strcmp(command_get_declared_name(&line.command), name) == 0)
            return true;
    return false;
}

/* The names are separated as in `a,b`, `a~b` or `ring:users`. */
static void classify_listed_names(struct world_choice *choice, const char *names, size_t bytes)
{
    for (size_t start = 0, length; start < bytes; start += length + 1) {
        char name[NAME_BYTES] = "";
        length = strcspn(names + start, ",~:/|.=@");
        text_add_bytes(&TEXT(name), names + start, length);
        if (!length || word_listed(name, choice->added_names))
            continue;
        bool is_current = world_declares_name(choice->current, name);
        bool is_earlier = world_declares_name(choice->earlier, name);
        choice->needs_current |= is_current && !is_earlier;
        if (is_earlier && !is_current)
            memcpy(choice->removed_name, name, sizeof name);
    }
}

static void classify_names_in_command(struct world_choice *choice, const struct command *command)
{
    for (unsigned i = 0; i < command->count; i++) {
        const char *word = command_word(command, i), *value = strchr(word, '=');
        size_t owner_bytes = strcspn(word, ".=");
        const char *setting = word[owner_bytes] == '.' ? word + owner_bytes + 1 : word;
        char key[NAME_BYTES] = "";
        text_add_bytes(&TEXT(key), setting, strcspn(setting, "=@"));
        if (word[owner_bytes] != '=')
            classify_listed_names(choice, word, owner_bytes);
        if (value && word_listed(key, "to calls"))
            classify_listed_names(choice, value + 1, strlen(value + 1));
        /* The rest is free text, in which `a` may be a key or a variable. */
        if (i > 0 && word_listed(command_word(command, i - 1), "tell route edit"))
            return;
    }
}

static void collect_added_name(struct world_choice *choice, const struct command *command)
{
    const char *name = command_get_declared_name(command);
    size_t used = strlen(choice->added_names);
    struct text names = {choice->added_names, sizeof choice->added_names, used, false};
    if (name[0])
        text_printf(&names, "%s%s", used ? " " : "", name);
}

static void visit_option_values(struct world_choice *choice, int argc, char **argv,
                                const struct option *options,
                                void (*visit)(struct world_choice *, const struct command *))
{
    struct command line, command;
    optind = 0;
    for (int index = 0; getopt_long(argc, argv, ":", options, &index) != -1;) {
        if (!word_listed(options[index].name, OPTIONS_WITH_NAMES))
            continue;
        const char *timed_command = optarg[0] == '@' ? strchr(optarg, '=') : NULL;
        if (!language_split(&line, timed_command ? timed_command + 1 : optarg, 0,
                            &(struct error){0}))
            continue;
        for (struct command_chain chain = {.line = &line}; command_chain_next(&chain, &command);)
            visit(choice, &command);
    }
}

void earlier_world_substitute(int argc, char **argv, int file_index, const struct option *options,
                              enum language language)
{
    static char earlier_name[CONTENT_PATH_BYTES];
    text_printf(&TEXT_CLEARED(earlier_name), "%s@" EARLIER_VERSION, argv[file_index]);
    struct world_choice choice = {0};
    choice.earlier = read_world_quietly(content_paths_find_versioned_world(earlier_name));
    choice.current =
        choice.earlier
            ? read_world_quietly(content_paths_world(argv[file_index], &(struct error){0}))
            : NULL;
    if (choice.current) {
        visit_option_values(&choice, argc, argv, options, collect_added_name);
        visit_option_values(&choice, argc, argv, options, classify_names_in_command);
    }
    free(choice.current);
    free(choice.earlier);
    if (!choice.removed_name[0] || choice.needs_current)
        return;
    fprintf(stderr,
            tr(language, "outage: this lesson no longer has `%s`, so its earlier world runs: %s\n",
               "outage: 현재 강의에는 없는 이름(`%s`)이므로 이전 시나리오를 실행합니다: %s\n"),
            choice.removed_name, PRINTABLE(earlier_name));
    argv[file_index] = earlier_name;
}
