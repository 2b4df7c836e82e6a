/*
 * Writes a meeting to the progress file while it runs, and reads it back at the next start. Without
 * a progress file these functions do nothing, and the meeting continues.
 */
#ifndef LAB_MODES_MEETING_STORAGE_H
#define LAB_MODES_MEETING_STORAGE_H

#include "lab/app/model/model.h"

void store_start(struct model *model);
void store_agenda(struct model *model);
/* Stores the plan of the next meeting, whose link may already have been sent. */
void store_plan(struct model *model);
void store_recaps(struct model *model);
/* Stores a comparison of the current lesson. */
void meeting_save_comparison(struct model *model, uint32_t index);
void meeting_save_numbers(struct model *model, uint32_t position, uint32_t answer,
                          const struct saved_attempt *attempt);
void meeting_save_conclusions(struct model *model, uint32_t position, uint32_t answer,
                              const struct saved_attempt *attempt);
/* Stores that the summary needs every table of the current topic. */
void meeting_save_due_count(struct model *model);
void meeting_save_stage(struct model *model);
void meeting_save_discussions(struct model *model);
void store_finish(struct model *model);
/* Records the time since the meeting's last change as a pause, if it was long. */
void store_pause(struct model *model);
void meeting_save_takeaway(struct model *model, uint32_t person);
bool store_note(struct model *model, const char *text);
void store_run(struct model *model);
/* A stored guess is final, so a guess is a draft while it can still be changed. */
void meeting_save_draft(struct model *model, uint32_t person);
/* These run while the user types. They do not report a failure, because the next key would clear
 * the message, so the next regular store reports it instead. */
void meeting_save_draft_quietly(struct model *model, uint32_t person);
void meeting_save_takeaway_quietly(struct model *model, uint32_t person);

void load_unfinished(struct model *model);
/* Loads the last meeting as if it were at its last moment. Returns false if there is none. */
bool load_finished(struct model *model);
void load_plan(struct model *model);
/* Loads the last meeting's participants and the lessons played so far. */
void load_history(struct model *model);
/* Loads this meeting's attempt of the open lesson. Returns false if there is none yet. */
bool load_attempt(struct model *model);
/* Finds this meeting's attempt at a position of the agenda. */
bool find_attempt(const struct model *model, uint32_t position, struct saved_attempt *out);
void load_drafts(struct model *model);

#endif
