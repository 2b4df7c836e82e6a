/* The same night on several machines: the line that tells one, and the table of all. */
#ifndef LAB_COURSE_INCIDENT_PLAY_SHARED_RESULTS_H
#define LAB_COURSE_INCIDENT_PLAY_SHARED_RESULTS_H

#include "lab/course/incident/play/on_call.h"
#include "lab/session/share/result_line.h"

#define NIGHTS_MOST     8
#define NIGHT_ROWS_MOST (NIGHTS_MOST + 32)
#define NIGHT_DID_BYTES 170 /* with all else it fits into one line of a pasted chat */

struct night {
    char name[LINE_NAME_BYTES];  /* "": one of the author's ways */
    char did[LINE_CELL_BYTES];   /* "+0:40 kill web-1; +1:10 start web-2" */
    int64_t of[INCIDENT_LOSSES]; /* since the page; dark in seconds */
};

struct nights {
    char own[LINE_NAME_BYTES]; /* "": not given yet */
    struct night others[NIGHTS_MOST];
    uint32_t count;
};

struct nights *oncall_nights(struct oncall *oncall);
uint64_t oncall_seed(const struct oncall *oncall);
/* These need the ways counted. */
void night_line_add(struct oncall *oncall, struct text *to);
/* The first such line in the words.  False with the sentence that says why it is not taken. */
bool night_read(struct oncall *oncall, const char *words, struct night *night, struct text *why);
/* A name that is there gets the new night.  False: there is no room. */
bool nights_take(struct oncall *oncall, const struct night *night);
/* People and ways, the cheapest first; 0: no line was taken. */
uint32_t nights_rows(struct oncall *oncall, struct night rows[NIGHT_ROWS_MOST]);
const char *nights_heading(const struct oncall *oncall);
const char *nights_remark(const struct oncall *oncall);
void nights_markdown(struct oncall *oncall, struct text *to);

#endif
