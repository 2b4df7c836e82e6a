/* Removes the markup around pasted questions. See questions.h. */
#include "lab/base/paste/questions.h"

#include <string.h>

#include "sim/engine/text.h"

#define ELLIPSIS "..."

/* Returns the length of a marker such as "- ", "[x] " or "1. ", but not of the number of "4 GB". */
static size_t marker_length(const char *text)
{
    static const char *const markers[] = {"[ ]", "[x]", "[X]", "[]", "•", "◦",
                                          "▪",   "·",   "☐",   "☑",  "✅"};
    size_t number = strspn(text, "Q0123456789");
    for (size_t i = 0; i < sizeof markers / sizeof *markers; i++)
        if (strncmp(text, markers[i], strlen(markers[i])) == 0)
            return strlen(markers[i]);
    if (number && (text[number] == '.' || text[number] == ')') && text[number + 1] == ' ')
        return number + 2;
    return strspn(text, "-*+#>: ");
}

/* Returns the cell of a table's row that has a question mark, or else the longest one. */
static char *pick_table_cell(char *row)
{
    char *best = row + strlen(row), *rest = NULL;
    for (char *cell = strtok_r(row, "|", &rest); cell; cell = strtok_r(NULL, "|", &rest))
        if (!strchr(best, '?') && (strchr(cell, '?') || strlen(cell) > strlen(best)))
            best = cell;
    return best;
}

static void remove_bold_marks(char *text)
{
    while ((text = strstr(text, "**")) != NULL)
        memmove(text, text + 2, strlen(text + 2) + 1);
}

static void end_at_last_sentence(char text[CHAT_TEXT_BYTES])
{
    size_t end = strlen(text);
    while (end > 1 && !(text[end - 1] == ' ' && strchr(".?!", text[end - 2])))
        end--;
    if (end > 1) {
        text[end - 1] = 0;
        return;
    }
    end = strnlen(text, CHAT_TEXT_BYTES - sizeof ELLIPSIS);
    while (end && ((unsigned char)text[end] & 0xc0) == 0x80)
        end--;
    memcpy(text + end, ELLIPSIS, sizeof ELLIPSIS);
}

void chat_line_tidy_question(struct chat_line *line)
{
    char *text = line->text[0] == '|' ? pick_table_cell(line->text) : line->text;
    remove_bold_marks(text);
    for (size_t marker; (marker = marker_length(text)) > 0;)
        text += marker;
    size_t length = strlen(text);
    while (length && (text[length - 1] == ' ' || text[length - 1] == '|'))
        length--;
    memmove(line->text, text, length);
    line->text[length] = 0;
    if (line->truncated)
        end_at_last_sentence(line->text);
    line->truncated = false;
}

void chat_line_move_name_into_text(struct chat_line *line)
{
    char joined[CHAT_TEXT_BYTES] = "";
    struct text text = TEXT(joined);
    text_add(&text, line->name);
    text_add(&text, ": ");
    text_add(&text, line->text);
    memcpy(line->text, joined, sizeof joined);
    line->truncated |= text.cut;
    line->name[0] = 0;
}

void chat_line_append(struct chat_line *line, const char *text)
{
    size_t used = strlen(line->text), length = strlen(text);
    if (used + 1 + length >= sizeof line->text)
        return;
    line->text[used] = ' ';
    memcpy(line->text + used + 1, text, length + 1);
}
