/*
 * Declares the screen that lists the findings of `outage FOLDER`, on top of a sandbox with the
 * project's world.
 */
#ifndef LAB_TOOLS_REVIEW_SCREEN_SCREEN_H
#define LAB_TOOLS_REVIEW_SCREEN_SCREEN_H

#include "lab/app/model/screens.h"
#include "lab/tools/review/review.h"

struct project_view {
    struct review *review; /* NULL unless a project is open. */
    char *folder;
    char name[NAME_BYTES]; /* This is not a path, so nothing can be saved into the project. */
    uint32_t cursor;
    uint32_t
        replay_finding; /* The finding to replay after the search, counted from 1, or 0 for none. */
    bool is_search_done; /* The findings are complete. */
    bool is_replay;      /* The sandbox has a finding's script instead of the plain world. */
    bool is_switching;   /* The world is being replaced by another one of the same review. */
};

extern const struct screen project_screen;

static inline struct project_view *project_view_of(const struct model *model)
{
    return screen_state(model, &project_screen);
}

/* Opens the project and starts the search.  `finding` counts from 1, and 0 stays on the list.
 * Returns false after printing the errors, or with the reason in model->message. */
bool project_view_open(struct model *model, const char *folder, uint32_t finding);

void project_view_draw(const struct model *model, struct canvas *canvas);
/* Appends a finding as styled text.  `is_full` adds the fixes that are not recommended. */
void project_view_describe(struct text *to, const struct model *model,
                           const struct review_finding *finding, bool is_full);

#endif
