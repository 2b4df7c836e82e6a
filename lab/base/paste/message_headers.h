/*
 * What chat programs put before a message: its writer and its time, in each program's form.
 */
#ifndef LAB_BASE_PASTE_MESSAGE_HEADERS_H
#define LAB_BASE_PASTE_MESSAGE_HEADERS_H

#include "lab/base/paste/chat.h"

enum head_kind {
    HEAD_NONE,   /* only text */
    HEAD_NOTICE, /* a date, or what the program itself says */
    HEAD_TIME,   /* another message of the same writer */
    HEAD_NAME,   /* a writer, without a time */
    HEAD_TIMED   /* a writer and a time */
};

/* Its pointers are into the line. */
struct head {
    enum head_kind kind;
    const char *name, *name_end;
    const char *clock, *clock_end; /* "3:25" */
    bool half_day;                 /* with AM or PM */
    const char *text;              /* "": it follows on the next lines */
};

/* `line` has single blanks, and none at its ends. */
struct head head_read(const char *line, const char *const *names, uint32_t name_count);
bool head_may_be_name(const char *from, const char *end);

#endif
