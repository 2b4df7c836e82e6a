/*
 * Determines which choices a chat message names, and distinguishes answers from the conversation
 * around them.
 */
#ifndef LAB_BASE_PASTE_CHOICES_H
#define LAB_BASE_PASTE_CHOICES_H

#include "lab/base/paste/chat.h"

#define CHAT_MAX_CHOICES 16

enum chat_match {
    CHAT_NO_MATCH, /* The message is about something else. */
    CHAT_MATCH,
    /* The message is negated, fits several choices, or has words that may change its meaning. */
    CHAT_UNCLEAR
};

/* Finds the one choice that a message names by its number, its letter, its text or a distinctive
 * word. Korean particles, endings and spacing do not matter. `index` counts from 0. */
enum chat_match chat_match_choice(const char *message, const char *const *choices, unsigned count,
                                  unsigned *index);
/* Finds all components that a message names by name or number, as one bit for each. */
enum chat_match chat_match_components(const char *message, const char *const *names, unsigned count,
                                      int64_t *bits);

/* These read a guess at a loss that has no number: "전부 날아갈 듯요", "none". They return false
 * for "none is left" and "all are safe", which mean the opposite. */
bool chat_means_all(const char *message);
bool chat_means_none(const char *message);

/* Returns whether the message adds to an earlier one: "4번도요", "and cache too". */
bool chat_is_addition(const char *message);
/* Returns whether the message begins by retracting an earlier one: "정정", "actually". */
bool chat_is_correction(const char *message);
/* Returns whether the message denies what follows its last correction: "4만은 아닐 듯". */
bool chat_is_negated(const char *message);
/* Returns whether the message only agrees or moves the call along: "넵 다음 가시죠". */
bool chat_is_pleasantry(const char *message);
/* Returns whether the message stops in the middle of a sentence. */
bool chat_is_unfinished(const char *message);

#endif
