/* Parses text pasted from a video call's chat into messages and their authors. It does no I/O. */
#ifndef LAB_BASE_PASTE_CHAT_H
#define LAB_BASE_PASTE_CHAT_H

#include <stddef.h>
#include <stdint.h>

#define CHAT_LINES      200
#define CHAT_NAME_BYTES 64
#define CHAT_TEXT_BYTES 400
#define CHAT_RAW_BYTES  2048 /* Enough for a whole text in decomposed Hangul, plus its header. */
#define CHAT_ROSTER     16

/* One line of a message. Both strings are valid UTF-8, with Hangul composed (NFC) and control
 * characters removed. */
struct chat_line {
    char name[CHAT_NAME_BYTES]; /* The author as the chat shows it, or "" if there is none. */
    char text[CHAT_TEXT_BYTES]; /* Never empty. */
    uint64_t hash;              /* A hash of the author, the time and the text. */
    bool has_timestamp;         /* The chat program included a timestamp. */
    bool truncated;             /* The line was truncated to fit `text`. */
    bool shares_line;           /* It followed another question in the same line. */
    bool is_from_app;           /* The chat program wrote it, as it does for a reaction. */
    bool is_question;           /* It is set only with `splits_questions`. */
};

struct chat {
    struct chat_line lines[CHAT_LINES];
    uint32_t count;
    uint32_t notices; /* The number of date, "joined" and "left" lines, which are not in `lines`. */
    bool too_many;    /* The input had more than CHAT_LINES lines. */
    bool splits_questions; /* The caller sets this to put each question on a separate line. */
    bool is_document;      /* The text was a page of notes, and `lines` has only its questions. */
    bool has_only_topics;  /* The document asks nothing, so `lines` has its list items instead. */
    /* The first people whom a document lists, or who wrote a message with a timestamp. */
    char roster[CHAT_ROSTER][CHAT_NAME_BYTES];
    uint32_t roster_count;
};

/* Parses arbitrary bytes. The form `name text`, and a name alone on a line, are recognized only
 * for the given `names`. With `splits_questions`, only questions count towards CHAT_LINES. The time
 * is linear in `count`. */
void chat_read(struct chat *chat, const char *bytes, size_t count, const char *const *names,
               uint32_t name_count);
void chat_add_message(struct chat *chat, const char *name, const char *text);
void chat_add_to_roster(struct chat *chat, const char *name); /* It skips "" and repeated names. */
/* Reads and normalizes one line, and returns the start of the next line. */
const char *chat_read_normalized_line(const char *at, const char *end, char line[CHAT_RAW_BYTES]);
/* Returns false if the text was truncated. It never splits a UTF-8 character. */
bool chat_copy_bounded(char *to, size_t size, const char *from, size_t bytes);
/* Returns whether input that arrived in one burst, without paste markers, looks like a pasted
 * chat rather than typing. */
bool chat_is_pasted(const char *bytes, size_t count);

bool chat_is_small_talk(const char *text); /* For example, "ㅋㅋ", "ok" or a smiley. */
/* Returns 2 if the names are not empty and are equal apart from ASCII case and spaces, 1 if both
 * have at least 3 bytes and one contains the other (김민수, 민수), and 0 otherwise. */
int chat_name_similarity(const char *name, const char *other);

/* chat_extract_answer finds the answer in a message: "한 4만?" gives "4만", and "about 2s" gives
 * "2s". The `is_answer` callback decides whether a span of words is an answer. Returns false
 * unless the message has exactly one answer. */
typedef bool chat_answer_predicate(void *user, const char *words);
bool chat_extract_answer(const char *text, chat_answer_predicate *is_answer, void *user,
                         char to[CHAT_TEXT_BYTES]);
/* Returns the 0-based index of the one of `count` choices that the text names, or -1. Accepted
 * forms include "b", "B요", "2번", "(b)" and "ㅠ" (the b key with Korean input on). */
int chat_parse_choice(const char *text, int count);
/* Returns true if the writer keeps an earlier guess: "same", "그대로요". */
bool chat_keeps_guess(const char *text);

#endif
