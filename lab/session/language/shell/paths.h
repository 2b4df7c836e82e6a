/* Declares the shell's functions for paths and file names. */
#ifndef LAB_SESSION_LANGUAGE_SHELL_PATHS_H
#define LAB_SESSION_LANGUAGE_SHELL_PATHS_H

#include "lab/session/language/shell/internal.h"

/* Replaces the text with the absolute form of a path. The job must have a machine. */
void job_resolve_path(const struct job *job, const char *path, struct text *text);
/* Offers the paths that start with the prefix, which may be HOST:PATH. Directories end with `/`. */
void path_complete(const struct shell *shell, const struct world *world, const char *prefix,
                   language_candidate *candidate, void *user);
void run_cd(struct job *job);
/* Appends the simulated time as `date +FORMAT` does. The `+` is optional. */
void job_append_date(const struct job *job, const char *format, struct text *text);

#endif
