/* One key saves the meeting's page: into the folder where the lab runs, or as a download. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "lab/app/home.h"
#include "lab/base/errors.h"
#include "lab/base/files/output_file.h"
#include "lab/course/progress/retro.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/words.h"
#include "lab/tui/term/host.h"

#define COPIES_MOST 100
#define PATH_BYTES  4096

/* "meeting-1.md", and "meeting-1-2.md" where that is taken. */
static void name_take(const struct meeting *meeting, char *to, size_t bytes)
{
    char stem[40];
    snprintf(stem, sizeof stem, word_in(meeting->language, WORD_PAGE_NAME), meeting->number);
    snprintf(to, bytes, "%s.md", stem);
    for (unsigned copy = 2; !host_is_page() && copy < COPIES_MOST && access(to, F_OK) == 0; copy++)
        snprintf(to, bytes, "%s-%u.md", stem, copy);
}

static void runs_remove(const struct retro *retro, const struct meeting *meeting)
{
    char path[PATH_BYTES];
    for (uint32_t i = 0; retro->path && i < meeting->lesson_count; i++) {
        retro_run_name(retro, meeting->lessons[i], true, path, sizeof path);
        unlink(path);
        retro_chart_name(retro, meeting->lessons[i], true, path, sizeof path);
        unlink(path);
    }
}

/* The page and, outside a browser, the runs to replay: all of them or nothing. */
static bool page_write(struct model *model, const struct saved_meeting *saved, const char *name,
                       struct error *error)
{
    char run[PATH_BYTES];
    struct output_file *output =
        host_is_page() ? output_file_open(name, NULL, error) : output_file_new(name, error);
    if (!output)
        return false;
    const struct retro retro = {.file = output->stream,
                                .language = meeting_of(model)->language,
                                .progress = model->progress,
                                .lessons = model->home.lessons,
                                .lesson_count = model->home.lesson_count,
                                .path = host_is_page() ? NULL : name};
    if (retro.path && !retro_runs_write(&retro, saved, run, sizeof run)) {
        error_set(error, ERROR_NO_OUTPUT_FILE, 0, run, strerror(errno), NULL, NULL);
        output_file_drop(output);
        return false;
    }
    retro_write(&retro, saved);
    if (output_file_keep(output, error))
        return true;
    runs_remove(&retro, meeting_of(model));
    return false;
}

static void tell_saved(struct model *model, const char *name)
{
    char path[PATH_BYTES + 80] = "";
    if (host_is_page() || !getcwd(path, PATH_BYTES))
        path[0] = 0;
    size_t used = strlen(path);
    snprintf(path + used, sizeof path - used, "%s%s", used && path[used - 1] != '/' ? "/" : "",
             name);
    model_tell(model, model_say(model, WORD_CALL_WRITTEN), path);
}

void meeting_save(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    char name[sizeof meeting->saved_as];
    struct saved_meeting saved;
    struct error error;
    struct text why = TEXT(model->message);
    if (!host_is_page() && meeting->saved_as[0] && access(meeting->saved_as, F_OK) == 0) {
        tell_saved(model, meeting->saved_as);
        return;
    }
    if (!progress_meeting_find(model->progress, meeting->number, &saved)) {
        model_tell(model, "%s", model_say(model, WORD_NOT_KEPT));
        return;
    }
    for (uint32_t i = 0; i < meeting->lesson_count; i++)
        meeting_read(model, i); /* with their questions */
    name_take(meeting, name, sizeof name);
    if (!page_write(model, &saved, name, &error)) {
        text_clear(&why);
        error_add(&why, &error, model->language);
        return;
    }
    memcpy(meeting->saved_as, name, sizeof name);
    host_file_written(name);
    tell_saved(model, name);
}
