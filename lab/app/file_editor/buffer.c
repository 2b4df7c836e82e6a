/* Moves through the text of a file and changes it. See buffer.h. */
#include "lab/app/file_editor/buffer.h"

#include <string.h>

#define EDIT_TAB_CELLS 4

void edit_version_load(struct edit_version *version, const char *file)
{
    size_t bytes = strlen(file);
    if (bytes && file[bytes - 1] == '\n')
        bytes--;
    text_add_bytes(&TEXT_CLEARED(version->text), file, bytes);
    version->cursor = 0;
}

size_t edit_version_line_start(const struct edit_version *version, size_t offset)
{
    while (offset && version->text[offset - 1] != '\n')
        offset--;
    return offset;
}

size_t edit_version_line_end(const struct edit_version *version, size_t offset)
{
    return offset + strcspn(version->text + offset, "\n");
}

size_t edit_version_find_difference(const struct edit_version *version,
                                    const struct edit_version *other)
{
    size_t offset = 0;
    while (version->text[offset] && version->text[offset] == other->text[offset])
        offset++;
    return offset;
}

static int edit_count_equal_lines(const char *text, const char *end, const char *line)
{
    const size_t bytes = strcspn(line, "\n");
    int count = 0;
    for (; text <= end; text += strcspn(text, "\n") + 1)
        count += strcspn(text, "\n") == bytes && memcmp(text, line, bytes) == 0;
    return count;
}

bool edit_version_adds_line(const struct edit_version *version, const struct edit_version *other,
                            size_t start)
{
    const char *line = version->text + start;
    const char *end = strchr(line, 0), *other_end = strchr(other->text, 0);
    const char *changed =
        version->text +
        edit_version_line_start(version, edit_version_find_difference(version, other));

    /* If a line has become more frequent, its first copies in the changed part are the new ones. */
    const int surplus = edit_count_equal_lines(version->text, end, line) -
                        edit_count_equal_lines(other->text, other_end, line);
    return line >= changed && edit_count_equal_lines(changed, line, line) <= surplus;
}

size_t edit_version_read(const struct edit_version *version, size_t offset,
                         struct grapheme *grapheme)
{
    const char *at = version->text + offset;
    *grapheme = (struct grapheme){" ", 1};
    if (*at == '\t')
        grapheme->width = EDIT_TAB_CELLS;
    if ((unsigned char)*at < ' ')
        return offset + (*at != 0);
    return (size_t)(grapheme_next(at, grapheme) - version->text);
}

size_t edit_version_next(const struct edit_version *version, size_t offset)
{
    struct grapheme grapheme;
    return edit_version_read(version, offset, &grapheme);
}

size_t edit_version_previous(const struct edit_version *version, size_t offset)
{
    if (!offset)
        return 0;
    size_t previous = edit_version_line_start(version, offset - 1);
    for (size_t next = previous; next < offset; next = edit_version_next(version, next))
        previous = next;
    return previous;
}

size_t edit_version_skip_cells(const struct edit_version *version, size_t offset, int cells)
{
    const size_t end = edit_version_line_end(version, offset);
    while (offset < end) {
        struct grapheme grapheme;
        const size_t next = edit_version_read(version, offset, &grapheme);
        cells -= grapheme.width;
        if (cells < 0)
            break;
        offset = next;
    }
    return offset;
}

/* The oldest version always stays, so that undo can restore the file as it was opened. */
static void edit_buffer_remember(struct edit_buffer *buffer)
{
    if (buffer->history_count == EDIT_BUFFER_UNDO_MAX) {
        buffer->history_count--;
        memmove(buffer->history + 1, buffer->history + 2,
                (buffer->history_count - 1) * sizeof *buffer->history);
    }
    buffer->history[buffer->history_count++] = buffer->now;
}

void edit_buffer_replace(struct edit_buffer *buffer, size_t start, size_t end, const char *text)
{
    struct edit_version *now = &buffer->now;
    const size_t bytes = strlen(text), tail_bytes = strlen(now->text + end) + 1;
    if (start == end && !bytes)
        return;
    if (start + bytes + tail_bytes > sizeof now->text) {
        buffer->has_overflowed = true;
        return;
    }

    if (!buffer->extends_change)
        edit_buffer_remember(buffer);
    buffer->extends_change = true;

    memmove(now->text + start + bytes, now->text + end, tail_bytes);
    for (now->cursor = start; *text; text++)
        now->text[now->cursor++] = *text;
}

void edit_buffer_insert(struct edit_buffer *buffer, const char *text)
{
    edit_buffer_replace(buffer, buffer->now.cursor, buffer->now.cursor, text);
}

void edit_buffer_break_line(struct edit_buffer *buffer)
{
    const struct edit_version *now = &buffer->now;
    char inserted[80];
    struct text text = TEXT(inserted);
    text_add_char(&text, '\n');
    for (size_t i = edit_version_line_start(now, now->cursor);
         i < now->cursor && strchr(" \t", now->text[i]); i++)
        text_add_char(&text, now->text[i]);
    if (now->cursor && now->text[now->cursor - 1] == '{')
        text_add_repeated(&text, ' ', EDIT_TAB_CELLS);
    edit_buffer_insert(buffer, inserted);
}

void edit_buffer_cut_line(struct edit_buffer *buffer, struct text *removed)
{
    struct edit_version *now = &buffer->now;
    size_t start = edit_version_line_start(now, now->cursor);
    size_t end = edit_version_line_end(now, start);
    text_add_bytes(removed, now->text + start, end - start);
    text_add_char(removed, '\n');

    if (now->text[end])
        end++;
    else if (start)
        start--;
    edit_buffer_replace(buffer, start, end, "");
    now->cursor = edit_version_line_start(now, start);
}

void edit_buffer_move_lines(struct edit_buffer *buffer, int lines)
{
    struct edit_version *now = &buffer->now;
    struct grapheme grapheme;
    size_t start = edit_version_line_start(now, now->cursor);
    int cells = 0;
    for (size_t offset = start; offset < now->cursor; cells += grapheme.width)
        offset = edit_version_read(now, offset, &grapheme);

    for (; lines < 0 && start; lines++)
        start = edit_version_line_start(now, start - 1);
    for (; lines > 0 && now->text[edit_version_line_end(now, start)]; lines--)
        start = edit_version_line_end(now, start) + 1;
    now->cursor = edit_version_skip_cells(now, start, cells);
    buffer->extends_change = false;
}

bool edit_buffer_find(struct edit_buffer *buffer, const char *pattern)
{
    struct edit_version *now = &buffer->now;
    const size_t bytes = strlen(now->text);
    const bool is_anchored = *pattern == '^';
    pattern += is_anchored;
    for (size_t i = 1; *pattern && i <= bytes; i++) {
        const size_t offset = (now->cursor + i) % bytes;
        if (is_anchored && offset && now->text[offset - 1] != '\n')
            continue;
        if (strncmp(now->text + offset, pattern, strlen(pattern)) == 0) {
            now->cursor = offset;
            return true;
        }
    }
    return false;
}

void edit_buffer_undo(struct edit_buffer *buffer)
{
    if (buffer->history_count)
        buffer->now = buffer->history[--buffer->history_count];
    buffer->extends_change = false;
}
