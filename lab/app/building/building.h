/*
 * A world that is built while it runs: what one key does, taking it back, starting over with the
 * parts, and keeping them.
 */
#ifndef LAB_APP_BUILDING_H
#define LAB_APP_BUILDING_H

#include "lab/app/model/model.h"
#include "lab/world_edit/save_world.h"
#include "lab/world_edit/repair.h"
#include "lab/world_edit/plan.h"

/* Of a world that is built by keys. */
struct building {
    char *kept; /* its recipe in its file; NULL: not worked out yet */
    struct broken broken;
    char offered[LINE_BYTES]; /* the same line again makes its machine */
    bool made;                /* and it did */
    bool moves;               /* the clock is being put back */
    bool leaves;              /* when it is saved */
};

struct building *building_of(const struct model *model);

/* Carries its lines out, all or none, and shows them.  False with the reason in model->message. */
bool building_do(struct model *model, const struct plan *plan);
void building_undo(struct model *model);
/* Back to 0 s.  What the person built and set stays; in a lesson nothing does. */
void building_start_over(struct model *model);
/* A shared run, or one that went back, may have its first parts still ahead: it goes there. */
void building_find_parts(struct model *model);

/* Parts or settings are others than in the file, or than when they were saved last. */
bool building_is_unsaved(struct model *model);
void building_name(struct model *model, char name[KEEP_NAME_BYTES]); /* to save it as */
/* Says in model->message where it is, or why not. */
bool building_save(struct model *model, const char *name);
/* The program ends without a question.  True: the world was unsaved; model->message says more. */
bool building_rescue(struct model *model);
void building_release(struct model *model);

#endif
