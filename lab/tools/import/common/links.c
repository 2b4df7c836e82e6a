/*
 * Restricts an import to the allowed folders, so that a symbolic link in someone else's project
 * cannot lead it to the user's other files.
 */
#include <string.h>
#include <sys/stat.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/project.h"

static void allow_real_path(struct import *import, const char *path)
{
    char *real = realpath(path[0] ? path : ".", NULL);
    if (real)
        variables_add(&import->allowed, real, "");
    free(real);
}

void import_allow(struct import *import, const char *path)
{
    char *folder = xstrndup(path, (size_t)(path_base(path) - path));
    allow_real_path(import, folder);
    allow_real_path(import, path);
    free(folder);
}

static bool is_allowed(const struct import *import, const char *path)
{
    if (import->project)
        return import->project->root && path_is_below(import->project->root, path);
    for (uint32_t i = 0; i < import->allowed.count; i++)
        if (path_is_below(import->allowed.rows[i].name, path))
            return true;
    return false;
}

/* Whether the last component of the path is a link from an allowed folder to somewhere else. */
static bool leads_outside(const struct import *import, const char *path)
{
    struct stat status;
    if (lstat(path, &status) != 0 || !S_ISLNK(status.st_mode) || stat(path, &status) != 0)
        return false;
    char *folder = xstrndup(path, (size_t)(path_base(path) - path));
    bool is_outside = is_allowed(import, folder) && !is_allowed(import, path);
    free(folder);
    return is_outside;
}

bool import_skips_link(struct import *import, const char *path)
{
    bool skips = false;
    for (size_t bytes = 0; path[bytes] && !skips;) {
        bytes += 1 + strcspn(path + bytes + 1, "/");
        char *prefix = xstrndup(path, bytes);
        skips = leads_outside(import, prefix);
        if (skips)
            import_note(import,
                        tr(import->language, "%s is a symbolic link that leads out of the folder.",
                           "%s: 폴더 밖을 가리키는 심볼릭 링크입니다."),
                        import_short_path(import, prefix));
        free(prefix);
    }
    import->skipped_links += skips;
    return skips;
}
