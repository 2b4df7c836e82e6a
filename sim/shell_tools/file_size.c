/* Measures the entries of the directory tree, and implements du. */
#include "sim/shell_tools/file_size.h"

#include "sim/balancer/nginx_package.h"
#include "sim/redis/cluster_view.h"
#include "sim/shell_tools/config_files.h"

#define FILE_BLOCK_BYTES 4096u

struct file_size file_size_of(const struct shell_run *run, const struct tree_entry *entry)
{
    uint64_t bytes = 0, modified_ns = booted_ns(run->world, run->machine);
    if (entry->source == TREE_DISK) {
        bytes = file_at(run->world, entry->id)->length;
        modified_ns = file_at(run->world, entry->id)->modified_ns;
    } else if (entry->source == TREE_FILLER) {
        bytes = machine_state_of(run->world, run->machine)->disk_filled;
    } else if (entry->source == TREE_ACCESS_LOG) {
        bytes = shell_append_access_log(run->world, entry->id, NULL, &modified_ns);
    } else if (entry->source == TREE_LOG) {
        bytes = shell_append_log(run->world, entry->id, NULL, &modified_ns);
    } else if (!tree_entry_is_directory(entry)) {
        char contents[CONFIG_TEXT_BYTES];
        struct text text = TEXT_CLEARED(contents);
        struct shell_run reader = *run;
        reader.text = &text;
        if (entry->source == TREE_CONFIG)
            modified_ns = config_files_read(run->world, entry->id, &text);
        else if (entry->attributes.format == DATA_LINK)
            nginx_package_read_link(run->world, run->machine, entry->path, &text);
        else if (entry->source == TREE_GENERATED)
            config_files_open(run->world, run->machine, entry->path, &text);
        else if (entry->source == TREE_NODES)
            cluster_append_nodes_file(&text, run->world, entry->id);
        else
            shell_append_system_file(&reader, entry->path);
        bytes = text.used + (entry->source == TREE_DEBIAN ? entry->id : 0);
    }

    if (tree_entry_is_directory(entry))
        bytes = FILE_BLOCK_BYTES;
    if (entry->attributes.format == DATA_LINK) /* A short target is stored in the inode. */
        return (struct file_size){bytes, 0, (int64_t)modified_ns};
    const uint64_t blocks = (bytes + FILE_BLOCK_BYTES - 1) / FILE_BLOCK_BYTES;
    return (struct file_size){bytes, blocks * FILE_BLOCK_BYTES, (int64_t)modified_ns};
}

struct file_size file_tree_measure(struct file_tree tree, const struct tree_entry *entry)
{
    /* A run has a mutable world, although measuring only reads it. */
    const union {
        const struct world *constant;
        struct world *mutable;
    } world = {tree.world};
    const struct shell_run run = {.world = world.mutable, .machine = tree.machine};
    return file_size_of(&run, entry);
}

struct tree_entry file_size_find(const struct shell_run *run, const char *path)
{
    const struct file_tree tree = {run->world, run->machine};
    const struct tree_entry entry = file_tree_find_link(tree, run->directory, path);
    if (entry.source == TREE_NONE && file_tree_contains("/var/lib", entry.path) &&
        !file_tree_contains("/var/lib/redis", entry.path) && file_tree_has_other_data(tree))
        return file_tree_find(tree, "/", "/var/lib");
    return entry;
}

/* --- du --------------------------------------------------------------------------------------- */

struct du_walk {
    const struct shell_run *run;
    struct shell_options options;
    uint64_t max_depth;
};

static void du_append_row(const struct du_walk *du, uint64_t bytes, const char *name)
{
    if (du->options.values['h'])
        shell_append_size(du->run->text, 0, bytes, true, "");
    else if (du->options.values['m'])
        text_add_u64(du->run->text, (bytes + MIB - 1) / MIB);
    else
        text_add_u64(du->run->text, bytes / 1024);
    text_printf(du->run->text, "\t%s\n", name);
}

/* Prints the rows of an entry, which follow those of its children, and returns its total. */
static uint64_t du_visit(const struct du_walk *du, const struct tree_entry *entry, const char *name,
                         uint64_t depth)
{
    const struct file_tree tree = {du->run->world, du->run->machine};
    const bool is_directory = tree_entry_is_directory(entry);
    uint64_t total = file_size_of(du->run, entry).allocated;
    for (struct tree_entry child = {0};
         is_directory && file_tree_next(tree, entry->path, &child);) {
        char child_name[2 * FILE_PATH_BYTES];
        file_tree_join(&TEXT(child_name), name, tree_entry_name(&child));
        total += du_visit(du, &child, child_name, depth + 1);
    }

    if (depth <= du->max_depth && (depth == 0 || is_directory || du->options.values['a']))
        du_append_row(du, total, name);
    return total;
}

bool shell_du(const struct shell_run *run)
{
    struct du_walk du = {.run = run, .max_depth = UINT64_MAX};
    struct shell_options *options = &du.options;
    if (!shell_parse_options(run->words, "shackmxd:",
                             "max-depth=d summarize=s human-readable=h all=a total=c", options) ||
        !shell_parse_number(options->values['d'], UINT32_MAX, &du.max_depth))
        return false;
    if (options->values['s'] && options->values['d'] && du.max_depth != 0) {
        text_printf(run->text,
                    "du: warning: summarizing conflicts with --max-depth=%s\n"
                    "Try 'du --help' for more information.\n",
                    options->values['d']);
        return error_exit(run->error, 1);
    }
    if (options->values['s'])
        du.max_depth = 0;
    if (options->operand_count == 0)
        options->operands[options->operand_count++] = ".";

    uint64_t total = 0;
    for (unsigned i = 0; i < options->operand_count; i++) {
        const struct tree_entry entry = file_size_find(run, options->operands[i]);
        if (entry.source != TREE_NONE) {
            total += du_visit(&du, &entry, options->operands[i], 0);
            continue;
        }
        text_printf(run->text, "du: cannot access '%s': No such file or directory\n",
                    options->operands[i]);
        error_exit(run->error, 1);
    }
    if (options->values['c'])
        du_append_row(&du, total, "total");
    return true;
}
