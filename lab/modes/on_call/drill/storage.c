/* Saves the unfinished work of a listed drill with the learner's progress, and restores it. */
#include "lab/modes/on_call/drill/screen.h"

#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/course/path/path.h"

static struct saved_result drill_storage_make_key(const struct drill *drill)
{
    struct saved_result key = {.topic = "drill-work", .name = "journal"};
    text_add(&TEXT(key.subject), drill_about(drill)->id);
    return key;
}

static bool drill_storage_write(struct model *model, const char *journal)
{
    const struct saved_result key = drill_storage_make_key(drill_view_of(model)->drill);
    return path_store_result_text(model, &key, journal);
}

static bool drill_storage_has_work(const struct drill *drill)
{
    return drill_can_undo(drill) && drill_verdict(drill) != DRILL_PASSED;
}

/* Returns 0 if there is nothing to keep, so that a passed drill starts afresh. */
static size_t drill_storage_count_bytes(const struct drill *drill)
{
    if (!drill_storage_has_work(drill))
        return 0;
    return drill_journal_get(drill)->used;
}

void drill_storage_save(struct model *model)
{
    struct drill_view *view = drill_view_of(model);
    const struct text *journal = drill_journal_get(view->drill);
    const size_t bytes = drill_storage_count_bytes(view->drill);
    if (view->index < 0 || bytes == view->saved_bytes)
        return;

    view->saved_bytes = bytes;
    if (bytes)
        view->is_saved = !journal->cut && drill_storage_write(model, journal->at);
    else
        drill_storage_write(model, "");
}

void drill_storage_restore(struct model *model)
{
    struct drill_view *view = drill_view_of(model);
    if (view->index < 0)
        return;

    struct saved_result key = drill_storage_make_key(view->drill);
    char *journal = xcalloc(DRILL_JOURNAL_BYTES, 1);
    if (progress_result_find(model->progress, &key, journal, DRILL_JOURNAL_BYTES))
        drill_journal_replay(view->drill, journal);
    free(journal);

    view->saved_bytes = drill_journal_get(view->drill)->used;
    view->is_saved = drill_storage_has_work(view->drill);
    if (view->is_saved)
        model_tell(model, "%s",
                   tr(model->language, "Restored. Type undo all to start over.",
                      "작업을 복원했습니다. 처음부터 하려면 undo all을 입력하세요."));
}

bool drill_storage_has_unsaved_work(const struct model *model)
{
    const struct drill_view *view = drill_view_of(model);
    return drill_storage_has_work(view->drill) && !view->is_saved;
}
