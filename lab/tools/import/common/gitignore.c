/* Parses .gitignore files and matches paths against their rules. */
#include "lab/tools/import/common/gitignore.h"

#include <assert.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/plan.h"
#include "lab/tools/import/common/project.h"

#define WORK_MAX      5000000U /* One unit is about one comparison of two short names. */
#define SEGMENT_BYTES 1024

struct gitignore_rule {
    char *pattern;       /* It has no `!`, and no slash at either end. */
    size_t folder_bytes; /* The length of the path of its file's folder. */
    bool is_negated, is_for_folders;
    bool is_anchored; /* It matches the path from that folder, and not a name at any depth. */
};

static void gitignore_parse_rule(struct gitignore *ignore, size_t folder_bytes, const char *line,
                                 size_t bytes)
{
    struct gitignore_rule rule = {.folder_bytes = folder_bytes, .is_negated = line[0] == '!'};
    while (bytes > 0 && line[bytes - 1] == ' ' && (bytes == 1 || line[bytes - 2] != '\\'))
        bytes--;
    if (bytes == 0 || line[0] == '#')
        return;
    const char *start = line + rule.is_negated, *end = line + bytes;
    rule.is_for_folders = end > start && end[-1] == '/';
    end -= rule.is_for_folders;
    rule.is_anchored = memchr(start, '/', (size_t)(end - start)) != NULL;
    start += start < end && *start == '/';
    assert(start <= end);
    if (start == end)
        return;
    rule.pattern = xstrndup(start, (size_t)(end - start));
    *ARRAY_PUSH(ignore->rules, ignore->count) = rule;
}

void gitignore_load_folder_rules(struct gitignore *ignore, const char *folder)
{
    char *path = path_join(folder, ".gitignore");
    struct stat status;
    /* Git does not follow a .gitignore that is a symbolic link. */
    char *text = !gitignore_is_over_work_limit(ignore) && lstat(path, &status) == 0 &&
                         S_ISREG(status.st_mode) && status.st_size <= PROJECT_FILE_BYTES_MAX
                     ? project_read(path)
                     : NULL;
    const char *rest = text, *line;
    size_t bytes;
    while (text && (line = import_line(&rest, &bytes)) != NULL) {
        ignore->work += 1 + bytes / 64;
        gitignore_parse_rule(ignore, strlen(folder), line, bytes);
    }
    free(text);
    free(path);
}

void gitignore_truncate_rules(struct gitignore *ignore, uint32_t count)
{
    assert(count <= ignore->count);
    while (ignore->count > count)
        free(ignore->rules[--ignore->count].pattern);
    if (count == 0) {
        free(ignore->rules);
        ignore->rules = NULL;
    }
}

bool gitignore_is_over_work_limit(const struct gitignore *ignore)
{
    return ignore->work > WORK_MAX;
}

static const char *skip_path_segment(const char *path)
{
    path += strcspn(path, "/");
    return path + (*path == '/');
}

/* Compares the first segments of a pattern and a path. */
static bool segment_matches_glob(struct gitignore *ignore, const char *pattern, const char *path)
{
    char glob[SEGMENT_BYTES], name[SEGMENT_BYTES];
    const size_t glob_bytes = strcspn(pattern, "/"), name_bytes = strcspn(path, "/");
    ignore->work += 1 + glob_bytes * name_bytes / 64;
    if (glob_bytes >= sizeof glob || name_bytes >= sizeof name)
        return false;
    memcpy(glob, pattern, glob_bytes);
    memcpy(name, path, name_bytes);
    glob[glob_bytes] = name[name_bytes] = 0;
    return fnmatch(glob, name, 0) == 0;
}

/* `**` stands for any number of segments, but for at least one at the pattern's end.  A mismatch
 * returns only to the last `**`, so the time is never exponential. */
static bool path_matches_pattern(struct gitignore *ignore, const char *pattern, const char *path)
{
    const char *retry_pattern = NULL, *retry_path = NULL;
    while (*path && !gitignore_is_over_work_limit(ignore)) {
        ignore->work++;
        if (strcmp(pattern, "**") == 0)
            return true;
        if (strncmp(pattern, "**/", 3) == 0) {
            retry_pattern = pattern += 3;
            retry_path = path;
        } else if (*pattern && segment_matches_glob(ignore, pattern, path)) {
            pattern = skip_path_segment(pattern);
            path = skip_path_segment(path);
        } else if (retry_pattern) {
            pattern = retry_pattern;
            path = retry_path = skip_path_segment(retry_path);
        } else {
            return false;
        }
    }
    return !*path && !*pattern;
}

bool gitignore_matches(struct gitignore *ignore, const char *path, bool is_folder)
{
    const char *name = path_base(path);
    for (uint32_t i = ignore->count; i-- > 0 && !gitignore_is_over_work_limit(ignore);) {
        const struct gitignore_rule *rule = &ignore->rules[i];
        assert(path + rule->folder_bytes <= name);
        ignore->work++;
        if ((is_folder || !rule->is_for_folders) &&
            path_matches_pattern(ignore, rule->pattern,
                                 rule->is_anchored ? path + rule->folder_bytes : name))
            return !rule->is_negated;
    }
    return false;
}
