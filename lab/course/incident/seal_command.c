/*
 * Implements `outage seal`, which packs an incident folder or a world into one shareable text, and
 * `outage open`, which unpacks it.
 */
#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/base/words/printable.h"
#include "lab/course/incident/seal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/cli/batch.h"
#include "lab/base/files/output_file.h"
#include "lab/course/incident/authoring.h"
#include "lab/course/lesson/reading.h"
#include "lab/base/paths/content_paths.h"

#define PATH_BYTES 4096
#define SEEDS      2 /* The number of seeds to check before sealing. `outage check` tries more. */

static int fail(const char *path, const struct error_code *id, const char *a,
                enum language language)
{
    struct error error;
    error_set(&error, id, 0, path, a);
    batch_error(path, NULL, &error, language);
    return STATUS_WRONG;
}

/* Creates a file, but never overwrites an existing one. */
static struct output_file *file_new(const char *path, enum language language)
{
    struct error error;
    struct output_file *file = output_file_new(path, &error);
    if (!file)
        batch_error(path, NULL, &error, language);
    return file;
}

static bool file_end(struct output_file *file, const char *path, enum language language)
{
    struct error error;
    if (output_file_commit(file, &error))
        return true;
    batch_error(path, NULL, &error, language);
    return false;
}

/* Appends the base name of a path without its extension, such as error-pages for
 * a/error-pages.txt. */
static void name_of(const char *path, struct text *name)
{
    char last[256] = "";
    struct text whole = TEXT(last);
    content_base_name(path, &whole);
    const char *dot = strrchr(last, '.');
    text_add_bytes(name, last, dot && dot > last ? (size_t)(dot - last) : whole.used);
}

/* --- Sealing ---------------------------------------------------------------------------------- */

/* Loads a world that has no texts, and generates texts that contain only its title. */
static bool load_bare_world(const char *path, struct incident_files *files, enum language language)
{
    char title[200] = "", words[400];
    struct command command;
    struct error error;
    bool has_alert = false;
    files->world = reading_file(path, NULL, &error);
    if (!files->world) {
        batch_error(path, NULL, &error, language);
        return false;
    }
    for (const char *at = files->world; *at; at += strcspn(at, "\n"), at += *at == '\n') {
        char line[COMMAND_BYTES];
        snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
        if (!language_split(&command, line, 0, &error))
            continue;
        has_alert = has_alert || strcmp(command_word(&command, 0), "alert") == 0;
        if (strcmp(command_word(&command, 0), "world") == 0)
            snprintf(title, sizeof title, "%s", command_word(&command, 1));
    }
    if (!has_alert)
        return fail(path, ERROR_SEAL_NO_ALERT, NULL, language) == STATUS_HELD;
    snprintf(words, sizeof words, "---\nid: world\ntitle: %s\n---\n", title[0] ? title : "?");
    for (unsigned i = 0; i < LANGUAGES; i++)
        files->text[i] = strdup(words);
    return true;
}

static void report_line(void *user, const char *line)
{
    (void)user;
    fprintf(stderr, "%s\n", PRINTABLE(line));
}

static bool seal_files(const char *path, struct incident_files *files, enum language language)
{
    char why[1024];
    struct text reason = TEXT(why);
    memset(files, 0, sizeof *files);
    if (file_type_of(path) != FILE_TYPE_FOLDER)
        return load_bare_world(path, files, language);
    if (incident_check(path, SEEDS, language, report_line, NULL) != 0)
        return false;
    return incident_files_read(path, files, language, &reason);
}

int seal_command(int argc, char **argv, enum language language)
{
    char to[300], why[1024];
    struct text name = TEXT_CLEARED(to), reason = TEXT(why);
    struct incident_files files;
    if (argc < 2 || argc > 3)
        return batch_usage(argc > 3 ? argv[3] : "", "seal", language);
    char *content_path =
        content_is_path(argv[1]) ? NULL : content_paths_named(SHELF_ON_CALL, argv[1]);
    const char *from = content_path ? content_path : argv[1];
    name_of(from, &name);
    text_add(&name, ".txt");
    const char *path = argc == 3 ? argv[2] : to;
    struct incident *incident = NULL;
    if (seal_files(from, &files, language) &&
        !(incident = incident_read(from, &files, language, &reason)))
        report_line(NULL, why);
    bool printed = strcmp(path, "-") == 0, sealed = incident && printed;
    struct output_file *file = incident && !printed ? file_new(path, language) : NULL;
    if (sealed)
        seal_write(stdout, incident, &files);
    if (file) {
        seal_write(file->stream, incident, &files);
        sealed = file_end(file, path, language);
    }
    if (sealed && !printed)
        puts(PRINTABLE(path));
    incident_close(incident);
    incident_files_release(&files);
    free(content_path);
    return sealed ? batch_flush(STATUS_HELD, language) : STATUS_WRONG;
}

/* --- Opening ---------------------------------------------------------------------------------- */

static bool file_make(const char *folder, const char *name, const char *words,
                      enum language language)
{
    char path[PATH_BYTES];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    struct output_file *file = file_new(path, language);
    if (!file)
        return false;
    fputs(words, file->stream);
    if (!file_end(file, path, language))
        return false;
    puts(PRINTABLE(path));
    return true;
}

/* Removes a partially extracted incident. */
static void remove_partial_folder(const char *folder)
{
    static const char *const names[] = {"world.lab", "en.md", "ko.md"};
    char path[PATH_BYTES];
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        snprintf(path, sizeof path, "%s/%s", folder, names[i]);
        unlink(path);
    }
    rmdir(folder);
}

int open_command(int argc, char **argv, enum language language)
{
    char to[300] = "";
    struct text name = TEXT(to);
    struct incident_files files;
    size_t bytes = 0;
    if (argc < 2 || argc > 3)
        return batch_usage(argc > 3 ? argv[3] : "", "open", language);
    struct error error;
    char *sealed = reading_file(argv[1], &bytes, &error);
    if (!sealed) {
        batch_error(argv[1], NULL, &error, language);
        return STATUS_WRONG;
    }
    const struct error_code *wrong = seal_read(sealed, bytes, &files);
    free(sealed);
    if (wrong != ERROR_NONE)
        return fail(argv[1], wrong, NULL, language);
    name_of(argv[1], &name);
    const char *folder = argc == 3 ? argv[2] : to;
    bool made = mkdir(folder, 0777) == 0;
    if (!made)
        fail(folder, ERROR_NO_OUTPUT_FILE, strerror(errno), language);
    else if (!file_make(folder, "world.lab", files.world, language) ||
             !file_make(folder, "en.md", files.text[LANGUAGE_EN], language) ||
             !file_make(folder, "ko.md", files.text[LANGUAGE_KO], language)) {
        remove_partial_folder(folder);
        made = false;
    }
    incident_files_release(&files);
    return made ? batch_flush(STATUS_HELD, language) : STATUS_WRONG;
}
