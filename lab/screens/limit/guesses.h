/* What people guess the limit to be, and who is nearest. */
#ifndef LAB_SCREENS_LIMIT_GUESSES_H
#define LAB_SCREENS_LIMIT_GUESSES_H

#include "lab/base/paste/chat.h"
#include "lab/course/progress/progress.h"

#define LIMIT_GUESSES_MOST 5 /* their names have room below the axis */

struct limit_guesses {
    struct bet {
        char name[SAVED_NAME_BYTES];  /* "": a letter.  It stays for the next round */
        char writer[CHAT_NAME_BYTES]; /* the whole name in the chat; "": it was typed */
        int64_t number;
    } at[LIMIT_GUESSES_MOST];
    uint32_t count;
};

enum limit_guesses_read { LIMIT_GUESSES_READ, LIMIT_GUESSES_NO_NUMBER, LIMIT_GUESSES_TOO_MANY };

/* Adds "40k", "민수 6만" or "Ann 4k, Bo 60k": all of it, or nothing. */
enum limit_guesses_read limit_guesses_add(struct limit_guesses *bets, const char *words);
bool limit_guesses_number(const char *words, int64_t *number); /* "40k", "500/s" */
/* A guess from the chat.  It replaces that writer's earlier one.  False: all places are taken. */
bool limit_guesses_put(struct limit_guesses *bets, const char *writer, int64_t number);
const char *limit_guesses_name(const struct limit_guesses *bets, uint32_t who);
/* On a logarithmic axis: half the limit is as far off as twice the limit. */
bool limit_guesses_is_nearest(const struct limit_guesses *bets, uint32_t who, uint64_t limit);

#endif
