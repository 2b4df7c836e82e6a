/* Writes an export folder through a staging subfolder, and replaces an earlier export. */
#include "lab/base/files/export_folder.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/base/errors.h"

#define README           "README.txt"
#define STAGING_FOLDER   ".part"
#define MAX_EXPORT_DEPTH 5u
#define PATH_BYTES       4096u
#define README_PREFIX    "outage: " /* The start of the README's first line. */
#define FOLDER_MODE      0777
#define AOF_PREFIX       "appendonly.aof."

static bool set_folder_error(const char *path, int reason, struct error *error)
{
    return error_set(error, ERROR_NO_FOLDER, 1, path, strerror(reason));
}

/* --- Inspecting an existing folder ------------------------------------------------------------ */

static bool is_dots(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/* Returns whether an export could have created this entry: a subfolder within the depth limit,
 * an RDB or AOF file, or the README. */
static bool is_export_entry(const char *path, const char *name, unsigned depth)
{
    struct stat at;
    if (lstat(path, &at) != 0)
        return false;
    if (S_ISDIR(at.st_mode))
        return depth < MAX_EXPORT_DEPTH;
    return S_ISREG(at.st_mode) &&
           (strcmp(name, "dump.rdb") == 0 || strncmp(name, AOF_PREFIX, strlen(AOF_PREFIX)) == 0 ||
            strcmp(name, README) == 0);
}

/* Returns whether the tree contains only export files. If not, `foreign_path` receives the path
 * of the first foreign entry. */
static bool has_only_export_files(const char *path, unsigned depth, char other[PATH_BYTES])
{
    char child_path[PATH_BYTES];
    DIR *folder = opendir(path);
    bool ours = true;
    for (const struct dirent *entry; folder && ours && (entry = readdir(folder));) {
        if (is_dots(entry->d_name))
            continue;
        struct stat at;
        int bytes = snprintf(child_path, sizeof child_path, "%s/%s", path, entry->d_name);
        ours = bytes < (int)sizeof child_path &&
               is_export_entry(child_path, entry->d_name, depth) &&
               (lstat(child_path, &at) != 0 || !S_ISDIR(at.st_mode) ||
                has_only_export_files(child_path, depth + 1, other));
        if (!ours && !other[0])
            memcpy(other, child_path, sizeof child_path);
    }
    if (folder)
        closedir(folder);
    return ours;
}

static bool is_empty(const char *path)
{
    DIR *folder = opendir(path);
    bool empty = true;
    for (const struct dirent *entry; folder && (entry = readdir(folder));)
        empty = empty && is_dots(entry->d_name);
    if (folder)
        closedir(folder);
    return empty;
}

static bool has_readme_prefix(const char *path, const char *readme)
{
    char name[PATH_BYTES], line[sizeof README_PREFIX] = "";
    snprintf(name, sizeof name, "%s%s", path, readme);
    FILE *file = fopen(name, "r");
    bool ours = file && fgets(line, sizeof line, file) && strcmp(line, README_PREFIX) == 0;
    if (file)
        fclose(file);
    return ours;
}

/* Returns whether the folder has the README of a completed or interrupted export. */
static bool has_export_readme(const char *path)
{
    return has_readme_prefix(path, "/" README) ||
           has_readme_prefix(path, "/" STAGING_FOLDER "/" README);
}

bool folder_can_export(const char *path, struct error *error)
{
    char other[PATH_BYTES] = "";
    struct stat at;
    if (stat(path, &at) != 0) {
        if (errno != ENOENT || mkdir(path, FOLDER_MODE) != 0)
            return set_folder_error(path, errno, error);
        rmdir(path);
        return true;
    }
    if (!S_ISDIR(at.st_mode))
        return set_folder_error(path, ENOTDIR, error);
    if (access(path, R_OK | W_OK | X_OK) != 0)
        return set_folder_error(path, errno, error);
    if (is_empty(path))
        return true;
    if (has_export_readme(path) && has_only_export_files(path, 0, other))
        return true;
    return error_set(error, ERROR_FOLDER_TAKEN, 1, path);
}

/* --- Writing ---------------------------------------------------------------------------------- */

static void tree_remove(const char *path)
{
    char child_path[PATH_BYTES];
    DIR *folder = opendir(path);
    for (const struct dirent *entry; folder && (entry = readdir(folder));) {
        if (is_dots(entry->d_name) || snprintf(child_path, sizeof child_path, "%s/%s", path,
                                               entry->d_name) >= (int)sizeof child_path)
            continue;
        if (unlink(child_path) != 0)
            tree_remove(child_path);
    }
    if (folder)
        closedir(folder);
    rmdir(path);
}

bool folder_open(struct folder *folder, const char *path, struct error *error)
{
    *folder = (struct folder){0};
    if (strlen(path) >= sizeof folder->path)
        return set_folder_error(path, ENAMETOOLONG, error);
    if (!folder_can_export(path, error))
        return false;
    strcpy(folder->path, path);
    snprintf(folder->part, sizeof folder->part, "%s/" STAGING_FOLDER, path);
    folder->made = mkdir(path, FOLDER_MODE) == 0;
    tree_remove(folder->part);
    if (mkdir(folder->part, FOLDER_MODE) == 0)
        return true;
    return set_folder_error(path, errno, error);
}

FILE *folder_create_file(const struct folder *folder, const char *path)
{
    char child_path[PATH_BYTES];
    if (snprintf(child_path, sizeof child_path, "%s/%s", folder->part, path) >=
        (int)sizeof child_path) {
        errno = ENAMETOOLONG;
        return NULL;
    }
    for (char *at = child_path + strlen(folder->part) + 1; (at = strchr(at, '/')); *at++ = '/') {
        *at = '\0';
        if (mkdir(child_path, FOLDER_MODE) != 0 && errno != EEXIST)
            return NULL;
    }
    return fopen(child_path, "wb");
}

/* Deletes the files of an earlier export, and moves the contents of `.part` into the folder. */
static bool move_staged_files(const struct folder *folder)
{
    char from[PATH_BYTES], to[PATH_BYTES];
    const struct dirent *entry;
    bool good = true;
    DIR *old = opendir(folder->path);
    while (old && (entry = readdir(old))) {
        snprintf(to, sizeof to, "%s/%s", folder->path, entry->d_name);
        if (!is_dots(entry->d_name) && strcmp(entry->d_name, STAGING_FOLDER) != 0 &&
            unlink(to) != 0)
            tree_remove(to);
    }
    if (old)
        closedir(old);
    DIR *part = opendir(folder->part);
    while (part && good && (entry = readdir(part))) {
        snprintf(from, sizeof from, "%s/%s", folder->part, entry->d_name);
        snprintf(to, sizeof to, "%s/%s", folder->path, entry->d_name);
        good = is_dots(entry->d_name) || rename(from, to) == 0;
    }
    int reason = errno;
    if (part)
        closedir(part);
    errno = reason;
    return old && part && good;
}

bool folder_close(struct folder *folder, bool written, struct error *error)
{
    bool placed = written && move_staged_files(folder);
    int reason = errno;
    tree_remove(folder->part);
    if (!written && folder->made)
        rmdir(folder->path);
    return placed || (written && set_folder_error(folder->path, reason, error));
}
