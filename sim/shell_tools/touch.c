/* Implements touch, with which a world also gives its files earlier dates. */
#include "sim/shell_tools/file_change.h"

static void touch_entry(struct file_change *change, struct file_operand *file, int64_t time_ns)
{
    const bool is_new = file->entry.source == TREE_NONE;
    const char *reason = NULL;
    if (is_new)
        reason = file_change_parent_error(change, file);
    else if (!file_change_permits(change, file, FILE_WRITE))
        reason = PERMISSION_DENIED;
    if (reason != NULL) {
        file_change_fail(change, "cannot touch '%s': %s", file->name, reason);
        return;
    }

    if (is_new ? !file_change_open(change, file, DATA_TEXT, 0666)
               : !file_change_check_data(change, file))
        return;
    if (!change->is_dry_run)
        file_at(change->run->world, file->entry.id)->modified_ns = (uint64_t)time_ns;
}

static void touch_apply(struct file_change *change)
{
    const char *date = change->options.values['d'];
    int64_t time_ns;
    if (!calendar_parse(date != NULL ? date : "now", change->run->world->now_ns, false, &time_ns)) {
        file_change_fail(change, "invalid date format '%s'", date);
        return;
    }

    for (unsigned i = 0; i < change->options.operand_count; i++) {
        struct file_operand file = file_change_operand(change, i);
        touch_entry(change, &file, time_ns);
    }
}

bool shell_touch(const struct shell_run *run)
{
    return file_change_run(run, "md:", 1, touch_apply);
}
