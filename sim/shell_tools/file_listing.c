/* Implements ls. */
#include "sim/balancer/nginx_package.h"
#include "sim/engine/minmax.h"
#include "sim/redis/replication/repl.h"
#include "sim/shell_tools/file_size.h"
#include "sim/shell_tools/internal.h"

struct listed_file {
    struct tree_entry entry;
    char name[FILE_PATH_BYTES]; /* This is "" for no file. */
    struct file_size size;
};

/* A listing has no memory for its rows, so each pass over the files finds the next row. */
struct listing {
    const struct shell_run *run;
    struct file_tree tree;
    const struct shell_options *options;
    const char *directory; /* NULL lists the operands. */
    struct listed_file last, next;
    uint64_t total_bytes, links_width, user_width, group_width, size_width;
};

static struct label listing_format_size(const struct listing *listing, uint64_t bytes,
                                        uint64_t unit)
{
    struct label size;
    if (listing->options->values['h'])
        shell_append_size(&TEXT(size.string), 0, bytes, true, "");
    else
        text_add_u64(&TEXT(size.string), bytes / unit);
    return size;
}

static bool listing_precedes(const struct listing *listing, const struct listed_file *a,
                             const struct listed_file *b)
{
    const char *const *flags = listing->options->values;
    int order = strcmp(a->name, b->name);
    if (flags['S'] && a->size.bytes != b->size.bytes)
        order = a->size.bytes > b->size.bytes ? -1 : 1;
    else if (flags['t'] && a->size.modified_ns != b->size.modified_ns)
        order = a->size.modified_ns > b->size.modified_ns ? -1 : 1;
    return flags['r'] ? order > 0 : order < 0;
}

static void count_subdirectory(void *user, const struct tree_entry *entry)
{
    *(unsigned *)user += tree_entry_is_directory(entry);
}

static unsigned listing_count_links(const struct listing *listing, const struct tree_entry *entry)
{
    unsigned links = 2;
    if (!tree_entry_is_directory(entry))
        return 1;
    file_tree_visit(listing->tree, entry->path, count_subdirectory, &links);
    return links;
}

static void listing_consider(struct listing *listing, const struct tree_entry *entry,
                             const char *name)
{
    struct listed_file file = {.entry = *entry};
    text_add(&TEXT(file.name), name);
    file.size = file_size_of(listing->run, entry);
    listing->total_bytes += file.size.allocated;
    if (listing->last.name[0] == 0 && listing_count_links(listing, entry) >= 10)
        listing->links_width = 2;
    listing->user_width =
        max_u64(listing->user_width, strlen(file_tree_user_name(entry->attributes.user, false)));
    listing->group_width =
        max_u64(listing->group_width, strlen(file_tree_user_name(entry->attributes.group, true)));
    listing->size_width = max_u64(listing->size_width,
                                  strlen(listing_format_size(listing, file.size.bytes, 1).string));
    if ((listing->last.name[0] == 0 || listing_precedes(listing, &listing->last, &file)) &&
        (listing->next.name[0] == 0 || listing_precedes(listing, &file, &listing->next)))
        listing->next = file;
}

static void listing_visit(void *user, const struct tree_entry *entry)
{
    struct listing *listing = user;
    const char *const *flags = listing->options->values;
    if (tree_entry_name(entry)[0] != '.' || flags['a'] || flags['A'])
        listing_consider(listing, entry, tree_entry_name(entry));
}

static struct tree_entry listing_find_operand(const struct listing *listing, unsigned index)
{
    return file_size_find(listing->run, listing->options->operands[index]);
}

static void listing_advance(struct listing *listing)
{
    const struct shell_options *options = listing->options;
    listing->last = listing->next;
    listing->next.name[0] = 0;
    if (listing->directory == NULL) {
        for (unsigned i = 0; i < options->operand_count; i++) {
            const struct tree_entry entry = listing_find_operand(listing, i);
            if (entry.source != TREE_NONE &&
                (options->values['d'] || !tree_entry_is_directory(&entry)))
                listing_consider(listing, &entry, options->operands[i]);
        }
        return;
    }
    for (const char *dots = ".."; options->values['a'] && *dots != 0; dots++) {
        const struct tree_entry entry = file_tree_find(listing->tree, listing->directory, dots);
        listing_consider(listing, &entry, dots);
    }
    file_tree_visit(listing->tree, listing->directory, listing_visit, listing);
}

static void listing_append_details(const struct listing *listing, const struct listed_file *file)
{
    const struct file_attributes attributes = file->entry.attributes;
    char mode[] = "-rwxrwxrwx";
    if (tree_entry_is_directory(&file->entry))
        mode[0] = 'd';
    if (attributes.format == DATA_LINK)
        mode[0] = 'l';
    for (unsigned i = 1; i <= 9; i++) {
        const bool is_set = (attributes.mode & 01000u >> i) != 0;
        if (i % 3 == 0 && (attributes.mode & 010000u >> i / 3) != 0)
            mode[i] = (i == 9 ? "Tt" : "Ss")[is_set];
        else if (!is_set)
            mode[i] = '-';
    }
    text_printf(listing->run->text, "%s %*u %-*s %-*s %*s", mode, (int)listing->links_width,
                listing_count_links(listing, &file->entry), (int)listing->user_width,
                file_tree_user_name(attributes.user, false), (int)listing->group_width,
                file_tree_user_name(attributes.group, true), (int)listing->size_width,
                listing_format_size(listing, file->size.bytes, 1).string);

    /* ls shows the year of a file that is older than six months, or from the future. */
    const int64_t age_ns = (int64_t)listing->run->world->now_ns - file->size.modified_ns;
    const bool is_recent = age_ns >= 0 && age_ns < 365 * CALENDAR_DAY_NS / 2;
    shell_append_date(listing->run->text, is_recent ? " %b %e %H:%M " : " %b %e  %Y ",
                      (uint64_t)file->size.modified_ns);
}

static void listing_append_rows(const struct listing *empty, const char *directory)
{
    struct listing listing = *empty;
    struct text *text = listing.run->text;
    const char *const *flags = listing.options->values;
    listing.directory = directory;
    listing_advance(&listing);
    if (flags['l'] && directory != NULL)
        text_printf(text, "total %s\n",
                    listing_format_size(&listing, listing.total_bytes, 1024).string);
    for (; listing.next.name[0] != 0 && !text->cut; listing_advance(&listing)) {
        if (flags['l'])
            listing_append_details(&listing, &listing.next);
        text_add(text, listing.next.name);
        if (flags['F'] && tree_entry_is_directory(&listing.next.entry))
            text_add_char(text, '/');
        if (flags['l'] && listing.next.entry.attributes.format == DATA_LINK) {
            text_add(text, " -> ");
            nginx_package_read_link(listing.tree.world, listing.tree.machine,
                                    listing.next.entry.path, text);
        }
        text_add_char(text, '\n');
    }
}

static void listing_append_directory(const struct listing *listing, const char *path,
                                     const char *name)
{
    struct text *text = listing->run->text;
    const bool is_recursive = listing->options->values['R'] != NULL;
    if (is_recursive || listing->options->operand_count > 1)
        text_printf(text, "%s%s:\n", text->used != 0 ? "\n" : "", name);
    listing_append_rows(listing, path);
    for (struct tree_entry child = {0};
         is_recursive && !text->cut && file_tree_next(listing->tree, path, &child);) {
        char child_name[FILE_PATH_BYTES];
        file_tree_join(&TEXT(child_name), name, tree_entry_name(&child));
        if (tree_entry_is_directory(&child))
            listing_append_directory(listing, child.path, child_name);
    }
}

static void listing_report_missing(const struct listing *listing)
{
    for (unsigned i = 0; i < listing->options->operand_count; i++) {
        if (listing_find_operand(listing, i).source != TREE_NONE)
            continue;
        text_printf(listing->run->text, "%s: cannot access '%s': No such file or directory\n",
                    command_word(listing->run->words, 0), listing->options->operands[i]);
        error_exit(listing->run->error, 2);
    }
}

bool shell_ls(const struct shell_run *run)
{
    struct shell_options options;
    const struct listing listing = {
        .run = run, .tree = {run->world, run->machine}, .options = &options};
    if (!shell_parse_options(run->words, "lhaAtrS1RdF",
                             "reverse=r human-readable=h all=a recursive=R color=1", &options))
        return false;
    if (options.operand_count == 1 && descriptors_list(run, &options))
        return true;
    if (options.operand_count == 0) { /* `tell MACHINE ls` lists the data files. */
        const bool has_only_redis = store_next_on_machine(run->world, run->machine, 0) != 0 &&
                                    !file_tree_has_other_data(listing.tree);
        options.operands[options.operand_count++] = has_only_redis ? "/var/lib/redis" : "/var/lib";
    }
    listing_report_missing(&listing);
    listing_append_rows(&listing, NULL);
    for (unsigned i = 0; i < options.operand_count && !options.values['d']; i++) {
        const struct tree_entry entry = listing_find_operand(&listing, i);
        if (tree_entry_is_directory(&entry))
            listing_append_directory(&listing, entry.path, options.operands[i]);
    }
    return true;
}
