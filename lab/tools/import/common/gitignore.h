/* The rules of the .gitignore files along the path to a folder, as gitignore(5) describes them. */
#ifndef LAB_TOOLS_IMPORT_COMMON_GITIGNORE_H
#define LAB_TOOLS_IMPORT_COMMON_GITIGNORE_H

#include <stddef.h>
#include <stdint.h>

struct gitignore {
    struct gitignore_rule *rules; /* The last one that matches decides. */
    uint32_t count;
    uint64_t work; /* The total cost of matching so far. */
};

/* Adds the rules of the folder's .gitignore, if it has one.  The folder's path is empty or ends
 * with a slash, and every path that is matched while its rules exist must start with it. */
void gitignore_load_folder_rules(struct gitignore *ignore, const char *folder);
/* Removes all but the first `count` rules. */
void gitignore_truncate_rules(struct gitignore *ignore, uint32_t count);
/* Whether the rules ignore this path itself.  The caller checks the folders above it. */
bool gitignore_matches(struct gitignore *ignore, const char *path, bool is_folder);
/* Whether matching has taken too long.  From then on, no path is ignored. */
bool gitignore_is_over_work_limit(const struct gitignore *ignore);

#endif
