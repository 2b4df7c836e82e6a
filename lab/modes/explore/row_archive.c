/* Stores and finds the rows of experiments that may have been closed. See row_archive.h. */
#include "lab/modes/explore/row_archive.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/model/state.h"
#include "lab/base/files/alloc.h"
#include "lab/session/language/script_system.h"
#include "sim/engine/hash.h"

struct row_archive *row_archive_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct row_archive)};
    return model_state(model, &type);
}

uint64_t row_archive_make_key(const struct experiment *experiment)
{
    char *world = script_system_expand(experiment->world);
    uint64_t key = hash_add_bytes(experiment->content_hash, world, strlen(world));
    free(world);

    /* Only a user's own experiment measures stalled requests. */
    key = hash_add_bytes(key, &experiment->is_built_in, sizeof experiment->is_built_in);
    return hash_add_bytes(key, &experiment->seed, sizeof experiment->seed);
}

static struct archived_row *row_archive_find_entry(const struct explore_rows *rows,
                                                   const struct experiment_plan *plan)
{
    for (int i = 0; rows->archive && i < ROW_ARCHIVE_ROWS; i++) {
        struct archived_row *entry = &rows->archive->entries[i];
        if (entry->row && entry->key == rows->archive_key &&
            plan_equals(rows->experiment, &entry->row->plan, plan))
            return entry;
    }
    return NULL;
}

const struct explore_row *row_archive_find(const struct explore_rows *rows,
                                           const struct experiment_plan *plan)
{
    const struct archived_row *entry = row_archive_find_entry(rows, plan);
    return entry ? entry->row : NULL;
}

void row_archive_store(const struct explore_rows *rows, const struct explore_row *row)
{
    struct row_archive *archive = rows->archive;
    assert(row->state == EXPLORE_ROW_DONE || row->state == EXPLORE_ROW_QUEUED);
    /* A run that lacked memory may succeed the next time. */
    if (!archive || row->result.error.id)
        return;

    struct archived_row *entry = row_archive_find_entry(rows, &row->plan);
    if (!entry) {
        entry = &archive->entries[archive->next_entry];
        archive->next_entry = (archive->next_entry + 1) % ROW_ARCHIVE_ROWS;
    }
    if (!entry->row)
        entry->row = xcalloc(1, sizeof *entry->row);

    entry->key = rows->archive_key;
    *entry->row = *row;
}

void row_archive_clear(struct row_archive *archive)
{
    for (int i = 0; i < ROW_ARCHIVE_ROWS; i++)
        free(archive->entries[i].row);
    memset(archive, 0, sizeof *archive);
}
