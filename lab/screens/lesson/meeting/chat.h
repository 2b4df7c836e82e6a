/*
 * What the fields of a lesson and a meeting make of a pasted chat.
 */
#ifndef LAB_SCREENS_LESSON_MEETING_CHAT_H
#define LAB_SCREENS_LESSON_MEETING_CHAT_H

#include "lab/app/chat_step.h"

extern const struct chat_reader guesses_reader, sentences_reader, names_reader;

#endif
