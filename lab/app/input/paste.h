/*
 * Handles a paste, which is never treated as key presses. The prompt runs it line by line, a screen
 * that reads chats parses it (paste_preview.h), a text field inserts it, and other screens ignore
 * it.
 */
#ifndef LAB_APP_PASTE_H
#define LAB_APP_PASTE_H

#include "lab/app/model/model.h"

/* Text that was pasted. */
struct paste {
    char lines[PASTE_BYTES]; /* These commands have not run yet. */
    uint32_t used;
    bool at_prompt; /* The last paste went to the prompt, and no key was pressed since. */
};

struct paste *paste_of(const struct model *model);

/* Takes a KEY_CODE_PASTE event. At the prompt it queues the lines and runs the first one. */
void paste_receive(struct model *model, const struct key *key);
/* Runs the next queued line. Returns false if there is none, or if it must wait for a run. */
bool paste_run_line(struct model *model);
void paste_drop(struct model *model);

#endif
