/*
 * The editor that `nano`, `vi` and `vim` open on a screen. It is a front end to the shell's line
 * editor (shell/editor.h): it hands over its text and submits `w` or `q!` to the console, so a save
 * is judged, replayed and undone like any other command.
 */
#ifndef LAB_APP_FILE_EDITOR_EDITOR_H
#define LAB_APP_FILE_EDITOR_EDITOR_H

#include "lab/app/file_editor/buffer.h"
#include "lab/app/model/screens.h"
#include "lab/tui/ui/text.h"

#define FILE_EDITOR_ROWS_MAX 128

/* The console in which the editor runs. */
struct file_editor_console {
    struct session *(*get_session)(const struct model *model);
    void (*submit)(struct model *model, const char *line); /* It then calls file_editor_sync. */
    void (*hint)(struct model *model);                     /* May be NULL. */
    bool draws_editor; /* Otherwise the editor covers the console's screen. */
};

enum file_editor_mode {
    FILE_EDITOR_INSERT,
    FILE_EDITOR_NORMAL,  /* vi reads letters as commands. */
    FILE_EDITOR_COMMAND, /* vi's `:` */
    FILE_EDITOR_SEARCH,
    FILE_EDITOR_CONFIRM, /* The user is leaving with unsaved changes. */
    FILE_EDITOR_NAME,    /* After a typed `y`, nano asks to confirm the file name. */
    FILE_EDITOR_REVIEW   /* A hint has made an edit, which Enter saves. */
};

struct file_editor {
    const struct file_editor_console *console;
    const struct screen *console_field; /* It opens again when the editor closes. */
    struct edit_buffer buffer;
    struct edit_version saved;
    char path[LINE_BYTES], host[NAME_BYTES];
    enum file_editor_mode mode;
    bool is_vi;
    uint32_t operator_letter, count;  /* The unfinished command of vi, as in `2d`. */
    uint32_t previous_control;        /* The previous key's letter if it had Ctrl, or 0. */
    struct field prompt, line, query; /* `line` copies the cursor's line, for touch screens. */
    char clipboard[TEXT_FILE_BYTES_MAX + 1];
    char hint[1024]; /* The console sets this and the next member. */
    bool offers_edit;

    /* Drawing records these for scrolling and clicks. */
    int first_row;
    struct rect text_area;
    uint16_t row_offsets[FILE_EDITOR_ROWS_MAX];
};

struct file_editor *file_editor_of(const struct model *model);
bool file_editor_is_open(const struct model *model);
bool file_editor_is_modified(const struct model *model);
/* Opens or closes the editor to follow the console's shell. */
void file_editor_sync(struct model *model, const struct file_editor_console *console);
/* Gives the keys back to the console until the next file_editor_sync. */
void file_editor_hide(struct model *model);
/* Replaces the text with a hint's version of the file, for the user to review. */
void file_editor_propose(struct model *model, const char *file);
/* Submits `w`, `wq` or `q!`. */
void file_editor_submit(struct model *model, const char *command);
void file_editor_reset_mode(struct file_editor *editor);
void file_editor_open_prompt(struct file_editor *editor, enum file_editor_mode mode);
bool file_editor_has_prompt(const struct model *model);
void file_editor_find_next(struct model *model);
/* Returns the open prompt, or else a copy of the cursor's line. */
struct field *file_editor_get_field(const struct model *model);

/* --- keys.c ----------------------------------------------------------------------------------- */

extern const struct screen file_editor_field;
void file_editor_paste(struct model *model, const struct key *key);
/* Returns false if the click is neither in the text nor on a button for a command of vi. */
bool file_editor_click(struct model *model, const struct key *key, struct spot spot);

/* --- vi.c ------------------------------------------------------------------------------------- */

void file_editor_press_vi_key(struct model *model, uint32_t letter);
void file_editor_run_vi_command(struct model *model, const char *command);

#endif
