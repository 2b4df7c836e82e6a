/* Writes an export folder through a staging subfolder, and replaces an earlier export. */
#include "lab/base/files/folder.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/base/errors.h"

#define README      "README.txt"
#define PART        ".part"
#define DEPTH_MOST  5u
#define PATH_BYTES  4096u
#define OUR_FIRST   "outage: " /* The start of the README's first line. */
#define FOLDER_MODE 0777
#define LOG_PREFIX  "appendonly.aof."

static bool failed(const char *path, int why, struct error *error)
{
    return error_set(error, ERROR_NO_FOLDER, 1, path, strerror(why));
}

/* --- Inspecting an existing folder ------------------------------------------------------------ */

static bool is_dots(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/* Returns whether an export could have created this entry: a subfolder within the depth limit,
 * an RDB or AOF file, or the README. */
static bool is_ours(const char *path, const char *name, unsigned depth)
{
    struct stat at;
    if (lstat(path, &at) != 0)
        return false;
    if (S_ISDIR(at.st_mode))
        return depth < DEPTH_MOST;
    return S_ISREG(at.st_mode) &&
           (strcmp(name, "dump.rdb") == 0 || strncmp(name, LOG_PREFIX, strlen(LOG_PREFIX)) == 0 ||
            strcmp(name, README) == 0);
}

/* Returns whether the tree contains only export files. If not, `other` receives the path of the
 * first foreign entry. */
static bool holds_ours(const char *path, unsigned depth, char other[PATH_BYTES])
{
    char below[PATH_BYTES];
    DIR *folder = opendir(path);
    bool ours = true;
    for (const struct dirent *entry; folder && ours && (entry = readdir(folder));) {
        if (is_dots(entry->d_name))
            continue;
        struct stat at;
        int bytes = snprintf(below, sizeof below, "%s/%s", path, entry->d_name);
        ours =
            bytes < (int)sizeof below && is_ours(below, entry->d_name, depth) &&
            (lstat(below, &at) != 0 || !S_ISDIR(at.st_mode) || holds_ours(below, depth + 1, other));
        if (!ours && !other[0])
            memcpy(other, below, sizeof below);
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

static bool begins_ours(const char *path, const char *readme)
{
    char name[PATH_BYTES], line[sizeof OUR_FIRST] = "";
    snprintf(name, sizeof name, "%s%s", path, readme);
    FILE *file = fopen(name, "r");
    bool ours = file && fgets(line, sizeof line, file) && strcmp(line, OUR_FIRST) == 0;
    if (file)
        fclose(file);
    return ours;
}

/* Returns whether the folder has the README of a completed or interrupted export. */
static bool is_marked(const char *path)
{
    return begins_ours(path, "/" README) || begins_ours(path, "/" PART "/" README);
}

bool folder_is_free(const char *path, struct error *error)
{
    char other[PATH_BYTES] = "";
    struct stat at;
    if (stat(path, &at) != 0) {
        if (errno != ENOENT || mkdir(path, FOLDER_MODE) != 0)
            return failed(path, errno, error);
        rmdir(path);
        return true;
    }
    if (!S_ISDIR(at.st_mode))
        return failed(path, ENOTDIR, error);
    if (access(path, R_OK | W_OK | X_OK) != 0)
        return failed(path, errno, error);
    if (is_empty(path))
        return true;
    if (is_marked(path) && holds_ours(path, 0, other))
        return true;
    return error_set(error, ERROR_FOLDER_TAKEN, 1, path);
}

/* --- Writing ---------------------------------------------------------------------------------- */

static void tree_remove(const char *path)
{
    char below[PATH_BYTES];
    DIR *folder = opendir(path);
    for (const struct dirent *entry; folder && (entry = readdir(folder));) {
        if (is_dots(entry->d_name) ||
            snprintf(below, sizeof below, "%s/%s", path, entry->d_name) >= (int)sizeof below)
            continue;
        if (unlink(below) != 0)
            tree_remove(below);
    }
    if (folder)
        closedir(folder);
    rmdir(path);
}

bool folder_open(struct folder *folder, const char *path, struct error *error)
{
    *folder = (struct folder){0};
    if (strlen(path) >= sizeof folder->path)
        return failed(path, ENAMETOOLONG, error);
    if (!folder_is_free(path, error))
        return false;
    strcpy(folder->path, path);
    snprintf(folder->part, sizeof folder->part, "%s/" PART, path);
    folder->made = mkdir(path, FOLDER_MODE) == 0;
    tree_remove(folder->part);
    if (mkdir(folder->part, FOLDER_MODE) == 0)
        return true;
    return failed(path, errno, error);
}

FILE *folder_file(const struct folder *folder, const char *path)
{
    char below[PATH_BYTES];
    if (snprintf(below, sizeof below, "%s/%s", folder->part, path) >= (int)sizeof below) {
        errno = ENAMETOOLONG;
        return NULL;
    }
    for (char *at = below + strlen(folder->part) + 1; (at = strchr(at, '/')); *at++ = '/') {
        *at = '\0';
        if (mkdir(below, FOLDER_MODE) != 0 && errno != EEXIST)
            return NULL;
    }
    return fopen(below, "wb");
}

/* Deletes the files of an earlier export, and moves the contents of `.part` into the folder. */
static bool take_place(const struct folder *folder)
{
    char from[PATH_BYTES], to[PATH_BYTES];
    const struct dirent *entry;
    bool good = true;
    DIR *old = opendir(folder->path);
    while (old && (entry = readdir(old))) {
        snprintf(to, sizeof to, "%s/%s", folder->path, entry->d_name);
        if (!is_dots(entry->d_name) && strcmp(entry->d_name, PART) != 0 && unlink(to) != 0)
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
    int why = errno;
    if (part)
        closedir(part);
    errno = why;
    return old && part && good;
}

bool folder_close(struct folder *folder, bool written, struct error *error)
{
    bool placed = written && take_place(folder);
    int why = errno;
    tree_remove(folder->part);
    if (!written && folder->made)
        rmdir(folder->path);
    return placed || (written && failed(folder->path, why, error));
}
