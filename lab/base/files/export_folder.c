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

static bool is_dot_entry(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/* Returns whether an export could have created this entry: a subfolder within the depth limit,
 * an RDB or AOF file, or the README. */
static bool is_export_entry(const char *path, const char *name, unsigned depth)
{
    struct stat status;
    if (lstat(path, &status) != 0)
        return false;
    if (S_ISDIR(status.st_mode))
        return depth < MAX_EXPORT_DEPTH;
    return S_ISREG(status.st_mode) &&
           (strcmp(name, "dump.rdb") == 0 || strncmp(name, AOF_PREFIX, strlen(AOF_PREFIX)) == 0 ||
            strcmp(name, README) == 0);
}

/* Returns whether the tree contains only export files. If not, `foreign_path` receives the path
 * of the first foreign entry. */
static bool has_only_export_files(const char *path, unsigned depth, char foreign_path[PATH_BYTES])
{
    char child_path[PATH_BYTES];
    DIR *folder = opendir(path);
    bool is_export = true;
    for (const struct dirent *entry; folder && is_export && (entry = readdir(folder));) {
        if (is_dot_entry(entry->d_name))
            continue;
        struct stat status;
        int bytes = snprintf(child_path, sizeof child_path, "%s/%s", path, entry->d_name);
        is_export = bytes < (int)sizeof child_path &&
                    is_export_entry(child_path, entry->d_name, depth) &&
                    (lstat(child_path, &status) != 0 || !S_ISDIR(status.st_mode) ||
                     has_only_export_files(child_path, depth + 1, foreign_path));
        if (!is_export && !foreign_path[0])
            memcpy(foreign_path, child_path, sizeof child_path);
    }
    if (folder)
        closedir(folder);
    return is_export;
}

static bool is_empty(const char *path)
{
    DIR *folder = opendir(path);
    bool empty = true;
    for (const struct dirent *entry; folder && (entry = readdir(folder));)
        empty = empty && is_dot_entry(entry->d_name);
    if (folder)
        closedir(folder);
    return empty;
}

static bool has_readme_prefix(const char *path, const char *readme)
{
    char name[PATH_BYTES], line[sizeof README_PREFIX] = "";
    snprintf(name, sizeof name, "%s%s", path, readme);
    FILE *file = fopen(name, "r");
    bool is_export = file && fgets(line, sizeof line, file) && strcmp(line, README_PREFIX) == 0;
    if (file)
        fclose(file);
    return is_export;
}

/* Returns whether the folder has the README of a completed or interrupted export. */
static bool has_export_readme(const char *path)
{
    return has_readme_prefix(path, "/" README) ||
           has_readme_prefix(path, "/" STAGING_FOLDER "/" README);
}

bool folder_can_export(const char *path, struct error *error)
{
    char foreign_path[PATH_BYTES] = "";
    struct stat status;
    if (stat(path, &status) != 0) {
        if (errno != ENOENT || mkdir(path, FOLDER_MODE) != 0)
            return set_folder_error(path, errno, error);
        rmdir(path);
        return true;
    }
    if (!S_ISDIR(status.st_mode))
        return set_folder_error(path, ENOTDIR, error);
    if (access(path, R_OK | W_OK | X_OK) != 0)
        return set_folder_error(path, errno, error);
    if (is_empty(path))
        return true;
    if (has_export_readme(path) && has_only_export_files(path, 0, foreign_path))
        return true;
    return error_set(error, ERROR_FOLDER_TAKEN, 1, path);
}

/* --- Writing ---------------------------------------------------------------------------------- */

static void remove_tree(const char *path)
{
    char child_path[PATH_BYTES];
    DIR *folder = opendir(path);
    for (const struct dirent *entry; folder && (entry = readdir(folder));) {
        if (is_dot_entry(entry->d_name) || snprintf(child_path, sizeof child_path, "%s/%s", path,
                                                    entry->d_name) >= (int)sizeof child_path)
            continue;
        if (unlink(child_path) != 0)
            remove_tree(child_path);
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
    snprintf(folder->staging_path, sizeof folder->staging_path, "%s/" STAGING_FOLDER, path);
    folder->created = mkdir(path, FOLDER_MODE) == 0;
    remove_tree(folder->staging_path);
    if (mkdir(folder->staging_path, FOLDER_MODE) == 0)
        return true;
    return set_folder_error(path, errno, error);
}

FILE *folder_create_file(const struct folder *folder, const char *path)
{
    char child_path[PATH_BYTES];
    if (snprintf(child_path, sizeof child_path, "%s/%s", folder->staging_path, path) >=
        (int)sizeof child_path) {
        errno = ENAMETOOLONG;
        return NULL;
    }
    for (char *at = child_path + strlen(folder->staging_path) + 1; (at = strchr(at, '/'));
         *at++ = '/') {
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
    bool ok = true;
    DIR *destination = opendir(folder->path);
    while (destination && (entry = readdir(destination))) {
        snprintf(to, sizeof to, "%s/%s", folder->path, entry->d_name);
        if (!is_dot_entry(entry->d_name) && strcmp(entry->d_name, STAGING_FOLDER) != 0 &&
            unlink(to) != 0)
            remove_tree(to);
    }
    if (destination)
        closedir(destination);
    DIR *staging = opendir(folder->staging_path);
    while (staging && ok && (entry = readdir(staging))) {
        snprintf(from, sizeof from, "%s/%s", folder->staging_path, entry->d_name);
        snprintf(to, sizeof to, "%s/%s", folder->path, entry->d_name);
        ok = is_dot_entry(entry->d_name) || rename(from, to) == 0;
    }
    int reason = errno;
    if (staging)
        closedir(staging);
    errno = reason;
    return destination && staging && ok;
}

bool folder_close(struct folder *folder, bool written, struct error *error)
{
    bool moved = written && move_staged_files(folder);
    int reason = errno;
    remove_tree(folder->staging_path);
    if (!written && folder->created)
        rmdir(folder->path);
    return moved || (written && set_folder_error(folder->path, reason, error));
}
