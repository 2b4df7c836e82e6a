/*
 * What the subcommands have in common: reading a file, saying an error, closing the output.
 */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/base/words/printable.h"
#include "lab/base/words/secrets.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/base/files/output_file.h"
#include "lab/session/language/language.h"
#include "lab/session/language/pasted.h"
#include "lab/session/language/script.h"
#include "lab/session/language/text_file.h"
#include "lab/base/paths/content_paths.h"

#define LINE_BYTES 1024

/* An error often quotes a file name. */
static struct error printable_error(const struct error *error)
{
    struct error copy = *error;
    for (size_t i = 0; i < sizeof copy.arguments / sizeof *copy.arguments; i++)
        make_printable(copy.arguments[i]);
    return copy;
}

void batch_error(const char *path, const struct command *command, const struct error *error,
                 enum language language)
{
    char line[LINE_BYTES];
    struct text text = TEXT_CLEARED(line);
    const struct printable name = printable_copy(path);
    const char *file = name.text;
    bool option = strncmp(file, "--", 2) == 0, placed = !option && (command || error->line);
    struct error shown = *error;
    if (placed && !command && shown.id == ERROR_FILE_ZERO_BYTE)
        shown.id = ERROR_ZERO_BYTE; /* The position already names the file and the line. */
    if (option)
        diagnose_paste_error_in_arguments(&shown);
    shown = printable_error(&shown);
    if (placed)
        language_error(&text, file, command, &shown, language);
    else
        error_add(&text, &shown, language);
    if (!placed && strcmp(file, "outage") != 0 && !strstr(line, file))
        fprintf(stderr, "%s%s: ", option ? "outage: " : "", file);
    else if (!placed)
        fputs("outage: ", stderr);
    fprintf(stderr, "%s\n", line);
}

/* "outage run: SENTENCE (see: outage run --help)": no place of a file stands in it. */
static void plain_error(const struct error_code *id, const char *const arguments[3],
                        const struct manual_row *command, enum language language)
{
    char line[LINE_BYTES];
    struct error error;
    error_set(&error, id, 0, arguments[0], arguments[1], arguments[2]);
    diagnose_paste_error_in_arguments(&error);
    error = printable_error(&error);
    error_add(&TEXT_CLEARED(line), &error, language);
    const char *name = command ? command->name : "", *blank = *name ? " " : "";
    fprintf(stderr, "outage%s%s: %s", blank, name, line);
    if (command)
        fprintf(stderr, tr(language, " (see: outage%s%s --help)", " (도움말: outage%s%s --help)"),
                blank, name);
    putc('\n', stderr);
}

int batch_misuse(const struct error_code *id, const char *a, const char *b, const char *command,
                 enum language language)
{
    const char *const arguments[] = {a, b, NULL};
    plain_error(id, arguments, command[0] ? manual_find(command) : NULL, language);
    return STATUS_WRONG;
}

static int option_unknown(const char *word, const struct manual_row *command,
                          enum language language)
{
    char name[64], shown[64];
    const char *dashes = word + strspn(word, "-");
    snprintf(name, sizeof name, "%.*s", (int)strcspn(dashes, "="), dashes);
    const char *best = manual_nearest_option(name, command);
    name_without_value_append(&TEXT_CLEARED(shown), word);
    const char *const arguments[] = {shown, best, NULL};
    plain_error(best ? ERROR_OPTION_NEAR : ERROR_UNKNOWN_OPTION, arguments, command, language);
    return STATUS_WRONG;
}

int batch_usage(const char *word, const char *command, enum language language)
{
    const struct manual_row *row = manual_find(command);
    if (!row)
        row = manual; /* outage itself */
    if (word[0] == '-' && word[1])
        return option_unknown(word, row, language);
    char first[64];
    snprintf(first, sizeof first, "%.*s", (int)strcspn(row->argument, " "), row->argument);
    if (word[0] && strchr(first, '|') && first[0] >= 'a') /* export|import */
        return batch_misuse(ERROR_NOT_A_CHOICE, word, first, command, language);
    if (word[0])
        return batch_misuse(ERROR_WORD_TOO_MANY, word, NULL, command, language);
    const struct manual_row *example = row;
    while (example->type != MANUAL_EXAMPLE)
        example = manual_next(example);
    return batch_misuse(ERROR_WORD_MISSING, first, example->name, command, language);
}

#ifndef __SANITIZE_ADDRESS__ /* a sanitizer's own report says more */
static void on_defect(int number)
{
    static const char words[] = "outage: internal error; the run was aborted\n";
    (void)number;
    output_files_remove();
    (void)!write(STDERR_FILENO, words, sizeof words - 1);
    _exit(STATUS_DEFECT);
}
#endif

void batch_guard(void)
{
#ifndef __SANITIZE_ADDRESS__
    static const int signals[] = {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++)
        signal(signals[i], on_defect);
#endif
}

char *batch_read_file(const char *path, size_t *bytes, enum language language)
{
    struct error error;
    char *script = text_file_read(path, bytes, &error);
    if (!script)
        batch_error(path, NULL, &error, language);
    return script;
}

/* A drill's world has lines that only `outage drill` reads. Returns true after saying so. */
static bool batch_refuse_drill(const char *word, const char *path, const char *script,
                               enum language language)
{
    const char *slash = strrchr(path, '/'), *file = slash ? slash + 1 : path;
    if (strcmp(file, "world.lab") != 0 || !script_runs(script, "login", NULL))
        return false;
    char folder[CONTENT_PATH_BYTES] = ".";
    if (slash)
        snprintf(folder, sizeof folder, "%.*s", (int)(slash - path), path);
    batch_misuse(ERROR_IS_DRILL, strcmp(word, path) == 0 ? folder : word, NULL, "", language);
    return true;
}

char *batch_read(const char *word, size_t *bytes, enum language language)
{
    struct error error;
    if (strcmp(word, "-") == 0)
        return batch_read_file(word, bytes, language);
    char note[2 * CONTENT_PATH_BYTES];
    struct text text = TEXT(note);
    if (content_paths_collision(word, language, &text))
        fprintf(stderr, "outage: %s\n", make_printable(note));
    char *path = content_paths_world(word, &error);
    char *script = path ? batch_read_file(path, bytes, language) : NULL;
    if (!path)
        batch_error(word, NULL, &error, language);
    if (script && batch_refuse_drill(word, path, script, language)) {
        free(script);
        script = NULL;
    }
    free(path);
    return script;
}

int batch_flush(int status, enum language language)
{
    bool failed = ferror(stdout) != 0;
    if (fflush(stdout) == 0 && !failed)
        return status;
    return batch_misuse(ERROR_NOT_WRITTEN, strerror(errno ? errno : EIO), NULL, "", language);
}

void batch_no_traffic(struct text *text, enum language language)
{
    text_add(
        text,
        tr(language,
           "This world has no traffic. Add a client: add client orders on MACHINE to=STORE\n",
           "트래픽이 없습니다. 클라이언트를 추가하세요: add client orders on MACHINE to=STORE\n"));
    if (manual_offers_serve())
        text_add(text, tr(language, "Or connect your own app: outage serve FILE\n",
                          "내 앱을 연결할 수도 있습니다: outage serve FILE\n"));
}
