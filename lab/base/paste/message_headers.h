/* Parses the headers that chat programs put before a message, which give its author and time. */
#ifndef LAB_BASE_PASTE_MESSAGE_HEADERS_H
#define LAB_BASE_PASTE_MESSAGE_HEADERS_H

#include "lab/base/paste/chat.h"

enum head_kind {
    HEAD_NONE,   /* Only message text. */
    HEAD_NOTICE, /* A date, or a notice from the chat program. */
    HEAD_TIME,   /* A time alone, which starts another message by the same author. */
    HEAD_NAME,   /* An author without a time. */
    HEAD_TIMED   /* An author and a time. */
};

/* A parsed header. Its pointers refer to the input line. */
struct head {
    enum head_kind kind;
    const char *name, *name_end;
    const char *clock, *clock_end; /* The time of day, such as "3:25". */
    bool half_day;                 /* The time has AM or PM. */
    const char *text;              /* The message text, or "" if it follows on the next lines. */
};

/* `line` must have only single spaces, and none at either end. */
struct head head_read(const char *line, const char *const *names, uint32_t name_count);
bool head_may_be_name(const char *from, const char *end);

#endif
