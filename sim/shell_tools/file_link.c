/* Implements ln -s and unlink, with which Debian's nginx enables and disables a site. */
#include "sim/shell_tools/file_change.h"

static const struct error_code link_unsupported = {
    .message = {{"`{0}`: only links to text files, such as nginx's sites, are simulated",
                 "`{0}`: nginx 사이트 같은 텍스트 파일의 링크만 지원합니다"}}};

/* The target may be missing, and a relative one starts at the link's directory. */
static bool link_check_target(struct file_change *change, const struct file_operand *link,
                              const char *target)
{
    const struct file_operand parent = file_operand_child(link, "..");
    const struct tree_entry entry = file_tree_find_link(link->tree, parent.entry.path, target);
    const unsigned format = entry.attributes.format;
    if (strlen(target) > FILE_TREE_PATH_MAX)
        return file_change_refuse(change, ERROR_PATH_LIMIT, target);
    if (entry.source != TREE_NONE && format != DATA_TEXT && format != DATA_LINK)
        return file_change_refuse(change, &link_unsupported, target);
    return true;
}

static void link_create(struct file_change *change, struct file_operand *link, const char *target)
{
    struct world *world = change->run->world;
    const bool exists = link->entry.source != TREE_NONE;
    const char *reason = file_change_parent_error(change, link);
    if (exists && (!change->options.values['f'] || tree_entry_is_directory(&link->entry)))
        reason = "File exists";
    if (target[0] == 0)
        reason = NO_SUCH_FILE;
    if (reason != NULL) {
        file_change_fail(change, "failed to create symbolic link '%s': %s", link->name, reason);
        return;
    }
    if (exists && link->entry.attributes.format != DATA_LINK &&
        str_equals(file_tree_find(link->tree, change->run->directory, target).path,
                   link->entry.path)) {
        file_change_fail(change, "'%s' and '%s' are the same file", target, link->name);
        return;
    }

    if (!link_check_target(change, link, target) ||
        !file_change_open(change, link, DATA_LINK, 0777) || change->is_dry_run)
        return;
    const enum file_error error = text_file_write(world, link->entry.id, target);
    if (error != FILE_OK) {
        if (!exists)
            data_file_unlink(world, link->entry.id);
        file_change_fail(change, "failed to create symbolic link '%s': %s", link->name,
                         file_strerror(error));
        return;
    }

    file_at(world, link->entry.id)->attributes = text_file_attributes(DATA_LINK);
    if (change->options.values['v'])
        text_printf(change->run->text, "'%s' -> '%s'\n", link->name, target);
}

static void ln_apply(struct file_change *change)
{
    const struct shell_run *run = change->run;
    unsigned targets = change->options.operand_count;
    const char *last = ".";
    if (!change->options.values['s']) {
        error_set(run->error, ERROR_TOOL_WORDS, 0, "ln", "-s [-fv] TARGET LINK");
        return;
    }
    if (targets > 1)
        last = change->options.operands[--targets];

    const struct file_operand place = file_change_find(change, run->machine, run->directory, last);
    const bool is_directory = tree_entry_is_directory(&place.entry);
    if (targets > 1 && !is_directory) {
        file_change_fail(change, "target '%s': " NOT_A_DIRECTORY, last);
        return;
    }

    for (unsigned i = 0; i < targets; i++) {
        const char *target = change->options.operands[i], *slash = strrchr(target, '/');
        struct file_operand link = place;
        if (is_directory)
            link = file_operand_child(&place, slash != NULL ? slash + 1 : target);
        link_create(change, &link, target);
    }
}

bool shell_ln(const struct shell_run *run)
{
    return file_change_run(run, "sfnv", 1, ln_apply);
}

static void unlink_apply(struct file_change *change)
{
    if (change->options.operand_count > 1) {
        file_change_fail(change, "extra operand '%s'", change->options.operands[1]);
        return;
    }

    const struct file_operand file = file_change_operand(change, 0);
    const char *reason = file_change_parent_error(change, &file);
    if (file.entry.source == TREE_NONE)
        reason = NO_SUCH_FILE;
    else if (tree_entry_is_directory(&file.entry))
        reason = "Is a directory";

    if (reason != NULL)
        file_change_fail(change, "cannot unlink '%s': %s", file.name, reason);
    else if (file_change_check_removable(change, &file) && !change->is_dry_run)
        data_file_unlink(change->run->world, file.entry.id);
}

bool shell_unlink(const struct shell_run *run)
{
    return file_change_run(run, "", 1, unlink_apply);
}
