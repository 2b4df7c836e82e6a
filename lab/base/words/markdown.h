/*
 * Writes text so that a CommonMark or GitHub parser returns the same text.
 *
 * People paste Markdown into chats that do not render it, so a character is escaped only where it
 * would be markup.  Control characters and invalid UTF-8 become `?`.
 */
#ifndef LAB_BASE_WORDS_MARKDOWN_H
#define LAB_BASE_WORDS_MARKDOWN_H

#include <stdio.h>

#include "sim/engine/text.h"

/* Where the text goes.  The first four must get all of the user's text on their line or in their
 * cell in one call, because a lone `*`, `_`, `~`, `[` or `<` is not escaped there. */
enum markdown_context {
    MARKDOWN_BLOCK,     /* A paragraph, or all that follows the marker of a list item or a quote. */
    MARKDOWN_LINE_END,  /* The rest of a line that starts with the program's own words. */
    MARKDOWN_HEADING,   /* All that follows the `#` signs. */
    MARKDOWN_CELL,      /* A cell of a table. */
    MARKDOWN_INLINE,    /* Any part of a line but its start, including the text of a link. */
    MARKDOWN_CODE_SPAN, /* The backticks are added.  A line break becomes a space. */
    MARKDOWN_FILE_NAME, /* The destination of a link to a file in the same folder. */
    MARKDOWN_URL,       /* An autolink.  Anything that is not a URL becomes a code span. */

    /* Add these to one of the first five contexts to keep the author's formatting. */
    MARKDOWN_MARKS = 0x10,     /* \x01..\x02 is bold and \x03..\x04 is code, as in parsed prose. */
    MARKDOWN_BACKTICKS = 0x20, /* Text between backticks is code, as in a title or a question. */
};

void markdown_escape(struct text *to, const char *string, unsigned context);
void markdown_write(FILE *file, const char *string, unsigned context);

/* Writes a fenced code block and its final newline.  `language` is omitted unless it is a name. */
void markdown_write_fence(FILE *file, const char *language, const char *code);

#endif
