/*
 * A one-line result that a user posts to a chat in reply to a link, and that another user pastes
 * into their own lab. For example:
 *
 * outage guess | Minsu | 01-plug | lost | round 1 | 40000 | v0.5.0 | seed 7 | check 3fa2
 *
 * The line is found anywhere in pasted text, so the chat's own format does not matter. The checksum
 * detects a truncated or edited line, but it is not a signature. It ignores whitespace, which
 * wrapping changes, and the characters that chats treat as Markdown.
 */
#ifndef LAB_SESSION_SHARE_RESULT_LINE_H
#define LAB_SESSION_SHARE_RESULT_LINE_H

#include "lab/session/session.h"

#define RESULT_LINE_BYTES 1200
#define LINE_NAME_BYTES   48
#define LINE_CELLS        6
#define LINE_CELL_BYTES   400

enum result_line_kind { LINE_GUESS, LINE_INCIDENT };

struct result_line {
    enum result_line_kind kind;
    /* False if truncated or corrupt, in which case only `kind` and possibly `name` are valid. */
    bool is_intact;
    char name[LINE_NAME_BYTES];
    char subject[LINE_NAME_BYTES];           /* The lesson or incident. */
    char cells[LINE_CELLS][LINE_CELL_BYTES]; /* Fields specific to the kind, terminated by "". */
    char version[24];
    uint64_t seed;
};

/* Appends the line with this lab's version. A `|` or a control character in a cell becomes a
 * space. */
void result_line_append(struct text *to, const struct result_line *line, enum language language);
/* Parses the next result line from *at and advances *at past it. Returns its start, or NULL if
 * there are no more. */
const char *result_line_next(const char **at, struct result_line *line);
/* Returns a copy of pasted text in which result lines that were wrapped, as in a mouse
 * selection, are joined again. The caller frees it. Returns NULL if the text contains no result
 * line. */
char *result_lines_unwrap(const char *bytes, size_t count);
/* Returns true if the line is intact and matches this version, kind, subject and seed. Otherwise
 * appends a sentence about the mismatch to `why`. */
bool result_line_matches(const struct result_line *line, enum result_line_kind kind,
                         const char *subject, uint64_t seed, enum language language,
                         struct text *why);

#endif
