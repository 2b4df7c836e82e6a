/*
 * Implements the guest's side of a meeting link: the guest guesses in their own lab and sends one
 * line to the chat.
 */
#ifndef LAB_MODES_MEETING_GUEST_H
#define LAB_MODES_MEETING_GUEST_H

#include "lab/app/model/screens.h"

extern const struct screen guest_screen;

/* Opens the lessons of a link: "01-plug:restart,03-log". On failure, the message says why. */
bool guest_open(struct model *model, const char *lessons);
bool guest_is_shown(const struct model *model);
/* Appends the address of the guest's current question and round. Returns false for a non-guest. */
bool guest_address_add(struct text *out, const struct model *model);
/* Asks the open question in that round, and keeps the guess and the line for the chat. */
void guest_switch_round(struct model *model, uint32_t round);
/* Returns to a lesson of the link and a question in it, both numbered from 1, if the guest's
 * name is known. */
void guest_resume(struct model *model, uint32_t lesson_number, uint32_t question, uint32_t round);
/* Stores what the guest is typing if it has changed. */
void invited_keep_draft(struct model *model);

struct agenda;
/* Removes the subjects before `first` and the tours without a guess. It updates only the ids and
 * the acts, which are all that a link has. */
void guest_keep_guessed_subjects(struct agenda *agenda, const struct model *model, uint32_t first);

#endif
