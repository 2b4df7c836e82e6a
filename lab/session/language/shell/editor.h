/*
 * The program behind `nano`, `vi` and `vim`. It reads commands in the manner of ed, which is how
 * --plain edits a file. A screen replaces its text instead (lab/app/file_editor).
 */
#ifndef LAB_SESSION_LANGUAGE_SHELL_EDITOR_H
#define LAB_SESSION_LANGUAGE_SHELL_EDITOR_H

#include "sim/machine/text_file.h"

#define SHELL_EDITOR_PROMPT "edit (h = help)> "

struct job;
struct shell;

struct shell_editor {
    char host[NAME_BYTES], path[256], text[TEXT_FILE_BYTES_MAX + 1];
    uint32_t first_line; /* From +LINE, or 0. */
    bool is_open, is_vi, is_modified;
    bool is_saving, closes_after_saving;
    bool is_on_screen; /* A screen has loaded the text. */
    bool is_preview;   /* This shell only records what a command would write. */
};

bool shell_is_editing(const struct shell *shell);
/* Returns true if all that the command does is to change one file. `result` then has the file's
 * host, path and new text. The world is not changed. */
bool shell_preview_edit(const struct world *world, const char *host, const char *command,
                        struct shell_editor *result);

/* The rest is for the shell itself. */
void shell_editor_read_line(struct job *job, const char *line);
/* Takes the result of a save. Returns true if the editor stays open. */
bool shell_editor_finish_command(struct shell *shell);
void shell_editor_record_preview(struct job *job, const char *name, const char *old,
                                 const struct text *edited);

#endif
