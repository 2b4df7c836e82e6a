/*
 * On call: the list of incidents, the phone, the prompt, the retrospective.
 *
 * The call itself is lab/course/incident/play/call.h.  Here stand the keys, what is typed, and
 * which screen shows which stage of it.
 */
#ifndef LAB_SCREENS_ON_CALL_ON_CALL_H
#define LAB_SCREENS_ON_CALL_ON_CALL_H

#include "lab/app/model.h"

/* Opens an incident by its number, its name or a file; false with the reason in model->message. */
bool on_call_open(struct model *model, const char *name);
bool on_call_open_at(struct model *model, uint32_t at); /* of the list; false: it has none */
void on_call_again(struct model *model, int64_t failed);
/* The names of the last meeting, unless a group is known. */
void on_call_group_find(struct model *model);
bool on_call_open_night(struct model *model, const char *name, uint64_t seed); /* 0: its own */
void on_call_list(struct model *model);  /* shows the incidents */
void on_call_close(struct model *model); /* ends the open call; nothing of it is kept */
void on_call_step(struct model *model, int by);
void on_call_language(struct model *model);

/* Shows the screen of the stage that the call has come to. */
void on_call_follow(struct model *model);

/* Time passes for the player, or the ways are counted: frames are wanted. */
bool on_call_moves(const struct model *model);
void on_call_time(struct model *model, uint64_t elapsed_ns);
/* One slice of work; true while more is to be done for this frame. */
bool on_call_work(struct model *model);

#endif
