/*
 * Text copied from a call's chat, read into who wrote what.  Pure: it knows no screen and no file.
 */
#ifndef LAB_BASE_PASTE_CHAT_H
#define LAB_BASE_PASTE_CHAT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define CHAT_LINES      200
#define CHAT_NAME_BYTES 64
#define CHAT_TEXT_BYTES 400

/* One line of a message.  Both texts are valid UTF-8, Hangul composed, without control signs. */
struct chat_line {
    char name[CHAT_NAME_BYTES]; /* as the chat has it; "": the line has no writer */
    char text[CHAT_TEXT_BYTES]; /* never empty */
    uint64_t mark;              /* the same for the same writer, time and text */
    bool timed;                 /* the chat program gave its time */
    bool cut;                   /* it was longer than `text` */
    bool shares_line;           /* It followed another question in the same line. */
};

struct chat {
    struct chat_line lines[CHAT_LINES];
    uint32_t count;
    uint32_t notices;      /* dates, "joined", "left": not among the lines */
    bool too_many;         /* more lines followed */
    bool splits_questions; /* The caller sets it to give each question a line of its own. */
};

/* Any bytes.  `name text` and a name on a line of its own count only for `names`. */
void chat_read(struct chat *chat, const char *bytes, size_t count, const char *const *names,
               uint32_t name_count);
/* Bytes that came at once, unmarked: nobody types this, it is a pasted chat. */
bool chat_is_pasted(const char *bytes, size_t count);

bool chat_is_small_talk(const char *text); /* "ㅋㅋ", "ok", a smiley */
/* 2: the same name but for case and blanks; 1: one is part of the other (김민수, 민수); else 0. */
int chat_names_alike(const char *one, const char *other);

/* The answer in what somebody wrote: "한 4만?" gives "4만", "about 2 s" gives "2 s".  `reads` says
 * whether some words are an answer.  False: there is none, or there are two. */
typedef bool chat_reads(void *user, const char *words);
bool chat_answer(const char *text, chat_reads *reads, void *user, char to[CHAT_TEXT_BYTES]);
/* One of `count` choices, from 0: "b", "B요", "2번", "(b)", "ㅠ" (b with Korean input).  -1: none.
 */
int chat_choice(const char *text, int count);
/* Returns true if the writer keeps an earlier guess: "same", "그대로요". */
bool chat_keeps_guess(const char *text);

#endif
