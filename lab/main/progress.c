/* outage progress and outage retro: reading the words, opening the file, writing the output. */
#include "lab/main/progress.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/output_file.h"
#include "lab/base/words/printable.h"
#include "lab/tui/term/wall_clock.h"
#include "lab/base/paths/content_paths.h"
#include "lab/progress/progress.h"
#include "lab/modes/meeting/summary/retro.h"
#include "lab/course/experiment/topic_lesson.h"

#define WORDS_BYTES 10000

/* Where a command writes: standard output, or a file that is not there yet.  A page that was edited
 * is not written over. */
struct output {
    struct output_file *file; /* NULL: standard output */
    FILE *stream;
};

static bool output_open(struct output *output, const char *path, enum language language)
{
    struct error error;
    *output = (struct output){.stream = stdout};
    if (!path || strcmp(path, "-") == 0)
        return true;
    output->file = output_file_new(path, &error);
    if (output->file)
        output->stream = output->file->stream;
    else
        batch_error("outage", NULL, &error, language);
    return output->file != NULL;
}

/* The status, or that of a file that could not be written.  What failed before leaves none. */
static int output_close(struct output *output, int status, enum language language)
{
    struct error error;
    if (!output->file)
        return batch_flush(status, language);
    if (status == STATUS_WRONG) {
        output_file_discard(output->file);
        return status;
    }
    if (output_file_commit(output->file, &error))
        return status;
    batch_error("outage", NULL, &error, language);
    return STATUS_WRONG;
}

/* --- progress --------------------------------------------------------------------------------- */

static bool line_put(void *user, const char *line)
{
    return fputs(line, user) >= 0 && putc('\n', user) != EOF;
}

/* Opened to be looked at: that nothing new would be kept is no matter here.  False when it cannot
 * be. */
static bool look(struct progress *progress, enum language language)
{
    if (progress_takes(progress) || !progress_reads(progress))
        progress_print_words(progress, language);
    return progress_reads(progress);
}

static int export_to(const char *path, enum language language)
{
    struct progress *progress = progress_open_existing(NULL, wall_ms());
    struct output output;
    int status = STATUS_WRONG;
    if (look(progress, language) && output_open(&output, path, language)) {
        /* A write error stays in the stream, and closing the output reports it. */
        bool is_read = progress_export(progress, line_put, output.stream) || ferror(output.stream);
        if (!is_read)
            progress_print_words(progress, language);
        status = output_close(&output, is_read ? STATUS_HELD : STATUS_WRONG, language);
    }
    progress_close(progress);
    return status;
}

static int import_from(const char *path, enum language language)
{
    char line[WORDS_BYTES];
    struct text why = TEXT(line);
    uint32_t added = 0;
    size_t bytes = 0;
    char *text = batch_read_file(path, &bytes, language);
    struct progress *progress = text ? progress_open(NULL, wall_ms()) : NULL;
    bool told = progress_print_words(progress, language);
    bool taken = progress && progress_import(progress, text, bytes, &added, language, &why);
    if (taken) {
        printf(retro_say(language, RETRO_ADDED), added);
        putchar('\n');
    } else if (progress && why.used) {
        bool place = line[0] >= '0' && line[0] <= '9';
        fprintf(stderr, "%s:%s%s\n", PRINTABLE(place ? path : "outage"), place ? "" : " ", line);
    } else if (progress && !told) {
        batch_usage("import", "progress", language);
    }
    progress_close(progress);
    free(text);
    return taken ? batch_flush(STATUS_HELD, language) : STATUS_WRONG;
}

int progress_command(int argc, char **argv, enum language language)
{
    bool out = argc >= 2 && strcmp(argv[1], "export") == 0;
    bool in = argc >= 2 && strcmp(argv[1], "import") == 0;
    if (out && argc <= 3 && !(argc == 3 && argv[2][0] == '-' && argv[2][1]))
        return export_to(argc == 3 ? argv[2] : NULL, language);
    if (in && argc == 3 && !(argv[2][0] == '-' && argv[2][1]))
        return import_from(argv[2], language);
    const char *wrong = argc < 2      ? ""
                        : !in && !out ? argv[1]
                        : out         ? argv[argc > 3 ? 3 : 2]
                        : argc > 3    ? argv[3]
                        : argc == 3   ? argv[2]
                                      : "";
    return batch_usage(wrong,
                       out  ? "progress export"
                       : in ? "progress import"
                            : "progress",
                       language);
}

/* --- retro ------------------------------------------------------------------------------------ */

static void append_topic_lessons(struct lesson **lessons, uint32_t *count)
{
    uint32_t file_count = 0;
    char ignored[1];
    struct content *files = content_paths_list(SHELF_EXPERIMENTS, &file_count);
    const uint32_t max_count = *count + TOPIC_LESSONS_MAX;
    for (uint32_t i = 0; i < file_count; i++) {
        struct experiment *experiment =
            experiment_open_listed(files[i].path, LANGUAGE_EN, &TEXT(ignored));
        for (int k = 0; experiment && k < experiment->tour_count && *count < max_count; k++) {
            lessons[*count] =
                topic_lesson_make(experiment, &experiment->tours[k], experiment->title);
            *count += lessons[*count] != NULL;
        }
        experiment_free(experiment);
    }
    content_paths_free(files, file_count);
}

static struct lesson **lessons_read(uint32_t *count)
{
    uint32_t listed = 0;
    char why[1024];
    struct content *list = content_paths_list(SHELF_LESSONS, &listed);
    struct lesson **lessons = calloc(listed + TOPIC_LESSONS_MAX, sizeof *lessons);
    *count = 0;
    for (uint32_t i = 0; lessons && i < listed; i++) {
        struct text text = TEXT(why);
        lessons[*count] = lesson_open(list[i].path, LANGUAGE_EN, &text);
        *count += lessons[*count] != NULL;
    }
    content_paths_free(list, listed);
    if (lessons)
        append_topic_lessons(lessons, count);
    return lessons;
}

/* The page and, beside it, the runs to replay: all of them or nothing. */
static int page_to(struct progress *progress, const struct saved_meeting *meeting, const char *path,
                   enum language language, bool told)
{
    struct saved_agenda agenda;
    struct error error;
    struct output output;
    char run[4096 + 64];
    struct retro retro = {.language = language, .progress = progress};
    retro.path = path && strcmp(path, "-") != 0 ? path : NULL;
    if (!told && progress_agenda_find(progress, meeting->started_ms, &agenda))
        retro.language = agenda.language;
    if (!output_open(&output, path, language))
        return STATUS_WRONG;
    retro.file = output.stream;
    if (retro.path && !retro_runs_write(&retro, meeting, run, sizeof run)) {
        error_set(&error, ERROR_NO_OUTPUT_FILE, 0, run, strerror(errno));
        batch_error("outage", NULL, &error, language);
        return output_close(&output, STATUS_WRONG, language);
    }
    retro.lessons = lessons_read(&retro.lesson_count);
    if (!retro.lessons)
        retro.lesson_count = 0;
    retro_write(&retro, meeting);
    for (uint32_t i = 0; i < retro.lesson_count; i++)
        lesson_close(retro.lessons[i]);
    free(retro.lessons);
    return output_close(&output, STATUS_HELD, language);
}

static int retro_of(const char *path, uint32_t number, enum language language, bool told)
{
    struct saved_meeting meeting;
    struct progress *progress = progress_open_existing(NULL, wall_ms());
    int status = look(progress, language) ? STATUS_FAILED : STATUS_WRONG;
    uint32_t count = progress_meetings(progress);
    if (progress_meeting_find(progress, number, &meeting)) {
        status = page_to(progress, &meeting, path, language, told);
    } else if (status == STATUS_FAILED) {
        fputs("outage: ", stderr);
        if (count)
            fprintf(stderr, retro_say(language, RETRO_NO_SUCH_MEETING), number, count);
        else
            fputs(retro_say(language, RETRO_NO_MEETING), stderr);
        putc('\n', stderr);
    }
    progress_close(progress);
    return status;
}

/* A whole number from 1; 0 when it is none. */
static uint32_t read_session(const char *words)
{
    char *end;
    unsigned long number = words[0] >= '1' && words[0] <= '9' ? strtoul(words, &end, 10) : 0;
    return number && !*end && number <= INT32_MAX ? (uint32_t)number : 0;
}

int retro_command(int argc, char **argv, enum language language, bool told)
{
    const char *path = NULL;
    uint32_t number = 0;
    for (int i = 1; i < argc; i++) {
        const char *word = argv[i], *session = NULL;
        if (strncmp(word, "--session=", 10) == 0)
            session = word + 10;
        else if (strcmp(word, "--session") == 0)
            session = i + 1 < argc ? argv[++i] : "";
        if (session)
            number = read_session(session);
        if ((session && !number) || (!session && (path || (word[0] == '-' && word[1]))))
            return batch_usage(session && *session ? session : word, "retro", language);
        if (!session)
            path = word;
    }
    return retro_of(path, number, language, told);
}
