/*
 * Implements `outage NAME`, which opens the named item in the lab or passes it to the subcommand
 * that prints it.
 */
#include <stdio.h>
#include <stdlib.h>

#include "lab/app/open/open.h"
#include "lab/course/brief/brief.h"
#include "lab/course/incident/drill/drill.h"
#include "lab/lab.h"
#include "lab/open.h"
#include "lab/review/report.h"
#include "lab/subcommands/subcommands.h"

static int print_review(const char *folder, enum language language)
{
    struct review *review =
        review_open(&(struct review_options){.language = language, .folder = folder});
    if (!review)
        return 2;
    review_run(review, NULL, NULL);
    review_write_text(review, stdout, false);
    review_close(review);
    return 0;
}

int open_name_command(const struct lab_options *options)
{
    /* With --plain, incidents, drills, briefs and projects have line modes of their own. */
    char *path = options->plain && options->file ? open_resolve_path(options->file) : NULL;
    char *arguments[] = {"on-call", path, "--plain", NULL};
    int status;
    /* A drill stores a pass only if it is opened by its name. */
    char *drill_arguments[] = {"drill", (char *)options->file, "--plain", NULL};
    if (path && incident_is_folder(path))
        status = on_call_command(3, arguments, options->language);
    else if (path && drill_is_folder(path))
        status = drill_command(3, drill_arguments, options->language);
    else if (path && brief_is_folder(path))
        status = brief_command(3, arguments, options->language);
    else if (path && open_is_project(path))
        status = print_review(path, options->language);
    else
        status = lab_main(options);
    free(path);
    return status;
}
