/*
 * Compares the results of one incident that was played on several computers. Each player shares a
 * result as one line, and the pasted lines form a table.
 */
#ifndef LAB_COURSE_INCIDENT_PLAY_SHARED_RESULTS_H
#define LAB_COURSE_INCIDENT_PLAY_SHARED_RESULTS_H

#include "lab/course/incident/play/on_call.h"
#include "lab/session/share/result_line.h"

#define NIGHTS_MAX     8
#define NIGHT_ROWS_MAX (NIGHTS_MAX + 32)
/* Small enough that the whole result fits into one line of a pasted chat. */
#define NIGHT_DID_BYTES 170

struct night {
    char name[LINE_NAME_BYTES];  /* "" for one of the author's mitigations. */
    char did[LINE_CELL_BYTES];   /* The changes, such as "+0:40 kill web-1; +1:10 start web-2". */
    int64_t of[INCIDENT_LOSSES]; /* The losses since the page. Downtime is in seconds. */
};

struct nights {
    char own[LINE_NAME_BYTES]; /* The player's name, or "" if not entered yet. */
    struct night others[NIGHTS_MAX];
    uint32_t count;
};

struct nights *oncall_nights(struct oncall *oncall);
uint64_t oncall_seed(const struct oncall *oncall);
/* Call the following functions only after the retrospective has finished its runs. */
void night_line_add(struct oncall *oncall, struct text *to);
/* Parses the first result line in the text. If it is rejected, returns false and writes the
 * reason to `error_text`. */
bool night_read(struct oncall *oncall, const char *words, struct night *night, struct text *why);
/* Adds a result, or replaces the one with the same name. Returns false if the table is full. */
bool nights_add(struct oncall *oncall, const struct night *night);
/* Lists the players and the author's mitigations, with the smallest losses first. Returns 0 if
 * no result has been added. */
uint32_t nights_rows(struct oncall *oncall, struct night rows[NIGHT_ROWS_MAX]);
const char *nights_heading(const struct oncall *oncall);
const char *nights_remark(const struct oncall *oncall);
void nights_markdown(struct oncall *oncall, struct text *to);

#endif
