/*
 * The way back of a link: one line that a lab prints for a chat, and another lab reads there.
 *
 *     outage guess | Minsu | 01-plug | lost | round 1 | 40000 | v0.5.0 | seed 7 | check 3fa2
 *
 * It is found wherever it stands in pasted text, so the chat's own form does not matter.  The check
 * notices a line that was cut or edited; it is no signature.  It leaves out blanks, which wrapping
 * changes, and the signs that chats take for Markdown.
 */
#ifndef LAB_SESSION_SHARE_RESULT_LINE_H
#define LAB_SESSION_SHARE_RESULT_LINE_H

#include "lab/session/session.h"

#define LINE_FOR_CHAT_BYTES 1200
#define LINE_NAME_BYTES     48
#define LINE_CELLS          6
#define LINE_CELL_BYTES     400

enum line_kind { LINE_GUESS, LINE_NIGHT };

struct result_line {
    enum line_kind kind;
    bool whole; /* false: cut or damaged; only `kind`, and perhaps `name`, are known */
    char name[LINE_NAME_BYTES];
    char subject[LINE_NAME_BYTES];           /* the lesson or incident */
    char cells[LINE_CELLS][LINE_CELL_BYTES]; /* the kind's own; "" ends them */
    char version[24];
    uint64_t seed;
};

/* With this lab's version.  A bar or a control character in a cell becomes a blank. */
void result_line_add(struct text *to, const struct result_line *line, enum language language);
/* The next line from *at on, which moves behind it.  Returns where it begins; NULL: none is left.
 */
const char *result_line_next(const char **at, struct result_line *line);
/* A copy of pasted bytes in which such lines are not wrapped, as the mouse selects them.  The
 * caller frees.  NULL: they hold no such line. */
char *link_lines_joined(const char *bytes, size_t count);
/* Is it a whole line of this version, kind, subject and seed?  Else adds the sentence that says
 * what is otherwise. */
bool result_line_fits(const struct result_line *line, enum line_kind kind, const char *subject,
                      uint64_t seed, enum language language, struct text *why);

#endif
