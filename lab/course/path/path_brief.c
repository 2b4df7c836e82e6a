/* The design brief that follows the topics. See path.h. */
#include <stdlib.h>

#include "lab/base/paths/content_paths.h"
#include "lab/course/path/path.h"
#include "lab/progress/progress.h"

struct path_brief {
    bool has_searched, exists; /* Home asks in every frame, so the folders are listed only once. */
    bool is_passed;            /* This also holds when progress is not stored. */
};

static const struct state_type path_brief_type = {sizeof(struct path_brief)};

bool path_has_brief(const struct model *model)
{
    struct path_brief *brief = model_state(model, &path_brief_type);
    if (brief->has_searched)
        return brief->exists;

    char *folder = content_paths_find(SHELF_BRIEFS, PATH_BRIEF_ID);
    brief->has_searched = true;
    brief->exists = folder != NULL;
    free(folder);
    return brief->exists;
}

bool path_has_passed_brief(const struct model *model)
{
    const struct path_brief *brief = model_state(model, &path_brief_type);
    struct saved_design design;
    return brief->is_passed || progress_design_find(model->progress, PATH_BRIEF_ID,
                                                    DESIGN_CHEAPEST_PASSED, &design, NULL);
}

struct path_link path_make_link_after_brief(const struct model *model)
{
    return path_make_link(model, PATH_BRIEF_STEP, path_find_next(model, PATH_BRIEF_STEP));
}

void path_continue_after_brief(struct model *model)
{
    struct path_brief *brief = model_state(model, &path_brief_type);
    brief->is_passed = true;
    path_open(model, path_find_next(model, PATH_BRIEF_STEP));
}
