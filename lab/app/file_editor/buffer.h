/* The text of a file that is being edited, with a cursor and undo. Offsets count bytes. */
#ifndef LAB_APP_FILE_EDITOR_BUFFER_H
#define LAB_APP_FILE_EDITOR_BUFFER_H

#include "lab/tui/canvas/grapheme.h"
#include "sim/machine/text_file.h"

#define EDIT_BUFFER_UNDO_MAX 32

struct edit_version {
    char text[TEXT_FILE_BYTES_MAX]; /* The NUL takes the place of the file's last newline. */
    size_t cursor;
};

struct edit_buffer {
    struct edit_version now, history[EDIT_BUFFER_UNDO_MAX];
    unsigned history_count;
    bool extends_change; /* The next change is undone together with the previous one. */
    bool has_overflowed; /* A change was refused because of its size. The caller resets this. */
};

void edit_version_load(struct edit_version *version, const char *file);
size_t edit_version_line_start(const struct edit_version *version, size_t offset);
size_t edit_version_line_end(const struct edit_version *version, size_t offset);
/* Returns the first offset at which the texts differ, or their length. */
size_t edit_version_find_difference(const struct edit_version *version,
                                    const struct edit_version *other);
/* Returns whether `other` lacks the line that starts at this offset. */
bool edit_version_adds_line(const struct edit_version *version, const struct edit_version *other,
                            size_t start);
/* Reads one character and returns the offset after it. A tab is a blank of four cells. */
size_t edit_version_read(const struct edit_version *version, size_t offset,
                         struct grapheme *grapheme);
size_t edit_version_next(const struct edit_version *version, size_t offset);
size_t edit_version_previous(const struct edit_version *version, size_t offset);
/* Returns the offset that is so many cells further right, or the end of the line. */
size_t edit_version_skip_cells(const struct edit_version *version, size_t offset, int cells);

/* Leaves the cursor after the new text, which must not point into the buffer. */
void edit_buffer_replace(struct edit_buffer *buffer, size_t start, size_t end, const char *text);
void edit_buffer_insert(struct edit_buffer *buffer, const char *text);
void edit_buffer_break_line(struct edit_buffer *buffer); /* The new line keeps the indentation. */
/* Removes the cursor's line, and appends it with its newline to `removed`. */
void edit_buffer_cut_line(struct edit_buffer *buffer, struct text *removed);
void edit_buffer_move_lines(struct edit_buffer *buffer, int lines);
bool edit_buffer_find(struct edit_buffer *buffer, const char *pattern); /* ^ anchors the text. */
void edit_buffer_undo(struct edit_buffer *buffer);

#endif
