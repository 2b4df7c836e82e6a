/* Implements `outage checklist`, which prints the blocks that answers and lessons refer to. */
#include <string.h>

#include "lab/advice/advice.h"
#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/main/subcommands.h"
#include "lab/session/language/language.h"

static bool checklist_read_option(void *format, const struct manual_row *option, const char *)
{
    *(int *)format = (unsigned char)option->letter;
    return true;
}

static void checklist_print_list(enum language language)
{
    char folder[CONTENT_PATH_BYTES] = "";
    uint32_t count;
    if (!advice_append_folder(&TEXT(folder)))
        return;

    char **names = folder_names(folder, &count);
    for (uint32_t i = 0; i < count; i++) {
        struct advice advice = {0};
        names[i][strcspn(names[i], ".")] = 0;
        advice_add_blocks(&advice, names[i], &(struct error){0});

        /* The first steps may belong to a required checklist. */
        if (advice.count && advice.steps[advice.count - 1].checklist_number)
            printf("%-24s %s\n", names[i],
                   advice.steps[advice.count - 1].checklist.title[language]);
        advice_release(&advice);
    }
    folder_names_free(names, count);
}

static void checklist_print_steps(const struct advice *advice, int format, enum language language)
{
    if (format == 'j') {
        struct json json = {.file = stdout};
        json_open(&json, NULL, '{');
        advice_write_json(&json, advice, language);
        json_close(&json, '}');
    } else if (format == 'm') {
        advice_write_markdown(stdout, advice, language);
    } else {
        advice_write_text(stdout, advice, "", language);
    }
}

static int checklist_count_values(char **words, int max_count)
{
    int count = 0;
    while (count < max_count && strchr(words[count], '='))
        count++;
    return count;
}

/* The first word names the block, and each of the others is PARAMETER=VALUE. */
static bool checklist_add(struct advice *advice, char **words, int value_count, struct error *error)
{
    if (advice_has_block(advice, words[0]))
        return true;
    if (!value_count)
        return advice_add_blocks(advice, words[0], error);

    char line[2 * COMMAND_BYTES];
    struct text text = TEXT_CLEARED(line);
    struct command reference;
    for (int i = 0; i <= value_count; i++) {
        command_of(&reference, words[i], (const char *)NULL);
        language_join(&text, &reference);
        text_add_char(&text, ' ');
    }
    return language_split(&reference, line, 0, error) &&
           advice_add_block(advice, &reference, error);
}

int checklist_command(int argc, char **argv, enum language language)
{
    int format = 0;
    const int first = batch_options(
        "checklist", argc, argv, &(struct option_taker){language, checklist_read_option, &format});
    if (!first)
        return STATUS_WRONG;
    if (first == argc && format)
        return batch_usage("", "checklist", language);
    if (first == argc) {
        checklist_print_list(language);
        return batch_flush(STATUS_HELD, language);
    }

    struct advice advice = {0};
    for (int i = first; i < argc; i++) {
        struct error error = {0};
        const int value_count = checklist_count_values(argv + i + 1, argc - i - 1);
        if (checklist_add(&advice, argv + i, value_count, &error)) {
            i += value_count;
            continue;
        }
        advice_release(&advice);
        if (error.id == ERROR_BLOCK_UNKNOWN)
            error_set(&error, ERROR_CHECKLIST_UNKNOWN, 0, argv[i]);
        batch_error("outage", NULL, &error, language);
        return STATUS_WRONG;
    }

    checklist_print_steps(&advice, format, language);
    advice_release(&advice);
    return batch_flush(STATUS_HELD, language);
}
