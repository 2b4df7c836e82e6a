/* `outage new KIND NAME` copies a skeleton under a name that is still free. */
#include "lab/base/errors.h"
#include "lab/base/words/printable.h"
#include "lab/main/subcommands.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/base/files/program.h"
#include "lab/base/paths/drill_paths.h"
#include "lab/cli/batch.h"
#include "lab/course/lesson/reading.h"
#include "lab/main/modes.h"

#define PATH_BYTES   4096
#define NAME_LENGTH  31
#define FIRST_NUMBER 101 /* Lower numbers are reserved for built-in lessons and incidents. */

/* NULL ends each list. */
static const char *const skeleton_files[SHELVES][6] = {
    [SHELF_LESSONS] = {"world.lab", "ko.md", "en.md", "faq.yaml"},
    [SHELF_ON_CALL] = {"world.lab", "ko.md", "en.md"},
    [SHELF_BRIEFS] = {"world.lab", "ko.md", "en.md", "pass-1.lab", "fail-1.lab"}};

struct making {
    enum language language;
    const struct mode *kind;
    const char *name;
    char parent[PATH_BYTES]; /* the folder of lessons, or of incidents */
    bool parent_made;        /* it was not there */
    char folder[PATH_BYTES]; /* of the new one */
    unsigned made;           /* files so far: taken away again when one fails */
};

static bool makes_drill(const struct making *making)
{
    return making->kind == &drill_mode;
}

static const char *get_skeleton_file(const struct making *making, unsigned index)
{
    return skeleton_files[making->kind->shelf][index];
}

static bool fail(const struct making *making, const char *path, const struct error_code *id,
                 const char *a, const char *b)
{
    char words[512];
    struct error error;
    error_set(&error, id, 0, a, b);
    error_add(&TEXT_CLEARED(words), &error, making->language);
    if (path)
        fprintf(stderr, "outage: %s: %s\n", PRINTABLE(path), PRINTABLE(words));
    else
        fprintf(stderr, "outage: %s\n", PRINTABLE(words));
    return false;
}

/* What the system refused, and the way out. */
static bool fail_system(const struct making *making, const char *path, int reason)
{
    bool full = reason == ENOSPC || reason == EDQUOT;
    bool closed = reason == EACCES || reason == EPERM || reason == EROFS;
    return fail(making, path,
                full     ? ERROR_NEW_FULL
                : closed ? ERROR_NEW_CLOSED
                         : ERROR_NEW_FAILED,
                strerror(reason), NULL);
}

/* --- the skeleton ----------------------------------------------------------------------------- */

static void skeleton_path(const struct making *making, const char *file, char path[PATH_BYTES])
{
    char home[PATH_BYTES];
    bool found = content_paths_home(making->kind->shelf, home);
    snprintf(path, PATH_BYTES, "%.*s%s/skeleton/%s", PATH_BYTES - 64,
             found ? home : shelf_folders[making->kind->shelf],
             makes_drill(making) ? DRILLS_SUBFOLDER : "", file);
}

/* Its id becomes the new name; all else is as it was. */
static bool skeleton_write(FILE *file, const char *words, const char *name)
{
    static const char id[] = "\nid: skeleton\n";
    const char *at = strstr(words, id);
    if (at) {
        fwrite(words, 1, (size_t)(at - words), file);
        fprintf(file, "\nid: %s\n", name);
        words = at + strlen(id);
    }
    fputs(words, file);
    return fflush(file) == 0 && !ferror(file);
}

/* --- writing ---------------------------------------------------------------------------------- */

static bool file_make(struct making *making, const char *name, const char *to)
{
    char from[PATH_BYTES];
    struct error error;
    skeleton_path(making, name, from);
    char *words = reading_file(from, NULL, &error);
    if (!words)
        return fail(making, from, ERROR_NEW_SKELETON, NULL, NULL);
    int descriptor = open(to, O_WRONLY | O_CREAT | O_EXCL, 0666);
    int reason = errno;
    FILE *file = descriptor >= 0 ? fdopen(descriptor, "w") : NULL;
    if (file) {
        making->made++;
        errno = 0;
        bool written = skeleton_write(file, words, making->name);
        reason = errno;
        if (fclose(file) == 0 && written)
            reason = 0;
        else if (!reason)
            reason = errno ? errno : EIO;
    } else if (descriptor >= 0) {
        reason = errno;
        close(descriptor);
    }
    free(words);
    return (file && !reason) || fail_system(making, to, reason);
}

/* Half a lesson is none: what was made goes away again. */
static void folder_unmake(const struct making *making)
{
    char path[PATH_BYTES + 16];
    for (unsigned i = 0; i < making->made; i++) {
        snprintf(path, sizeof path, "%s/%s", making->folder, get_skeleton_file(making, i));
        unlink(path);
    }
    rmdir(making->folder);
}

static bool folder_make(struct making *making)
{
    if (mkdir(making->folder, 0777) != 0)
        return fail_system(making, making->folder, errno);
    for (unsigned i = 0; get_skeleton_file(making, i); i++) {
        char path[PATH_BYTES + 16];
        snprintf(path, sizeof path, "%s/%s", making->folder, get_skeleton_file(making, i));
        if (!file_make(making, get_skeleton_file(making, i), path)) {
            folder_unmake(making);
            return false;
        }
    }
    return true;
}

/* A world or an experiment is a single file, whose path is in `folder`. */
static bool world_make(struct making *making)
{
    if (file_make(making, tr(making->language, "en.lab", "ko.lab"), making->folder))
        return true;
    if (making->made)
        unlink(making->folder);
    return false;
}

/* --- which folder ----------------------------------------------------------------------------- */

static bool is_name(const char *words)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789-";
    return words[0] >= 'a' && words[0] <= 'z' && !words[strspn(words, letters)] &&
           strlen(words) <= NAME_LENGTH;
}

/* Goes through places: the largest number, and the one that has the name already. */
static void look_through(const struct making *making, struct content *places, uint32_t count,
                         long *last, char there[PATH_BYTES])
{
    for (uint32_t i = 0; i < count; i++) {
        const char *folder = strrchr(places[i].path, '/') + 1;
        long number = strtol(folder, NULL, 10);
        char name[PATH_BYTES] = "";
        content_short_name(places[i].path, &TEXT(name));
        if (strcmp(name, making->name) == 0 && !there[0])
            snprintf(there, PATH_BYTES, "%s", folder);
        *last = number > *last ? number : *last;
    }
    content_paths_free(places, count);
}

/* The next number; false when the name is taken.  In the user's own folder it is the next one of
 * all, so that each number and name opens one lesson. */
static bool folder_choose(struct making *making, bool elsewhere)
{
    uint32_t count;
    long last = FIRST_NUMBER - 1;
    char there[PATH_BYTES] = "";
    /* A drill's folder is named like a brief's. */
    enum shelf naming = makes_drill(making) ? SHELF_BRIEFS : making->kind->shelf;
    struct content *places = content_paths_in(making->parent, naming, &count);
    look_through(making, places, count, &last, there);
    if (!elsewhere) {
        places = makes_drill(making) ? content_paths_list_drills(&count)
                                     : content_paths_list(naming, &count);
        look_through(making, places, count, &last, there);
    }
    enum shelf shelf;
    bool is_file = shelf_has_files(making->kind->shelf);
    char *other =
        !is_file || elsewhere || there[0] ? NULL : content_paths_look_up(making->name, &shelf);
    /* A lesson of this name would hide the file, but an experiment hides nothing. */
    if (other && shelf != SHELF_EXPERIMENTS)
        content_base_name(other, &TEXT(there));
    free(other);
    bool numbered = naming != SHELF_BRIEFS && !is_file;
    if (naming == SHELF_BRIEFS && strcmp(making->name, "skeleton") == 0) /* no list has it */
        strcpy(there, "skeleton");
    if (there[0])
        return fail(making, making->parent, ERROR_NEW_TAKEN, making->name, there);
    char number[24] = "";
    if (numbered)
        snprintf(number, sizeof number, "%02ld-", last + 1);
    int length = snprintf(making->folder, sizeof making->folder, "%s/%s%s%s", making->parent,
                          number, making->name, is_file ? ".lab" : "");
    return length < (int)sizeof making->folder || fail_system(making, making->parent, ENAMETOOLONG);
}

/* A folder that was named is there; the usual one is made. */
static bool parent_check(struct making *making, bool elsewhere)
{
    struct stat about;
    if (stat(making->parent, &about) == 0 && S_ISDIR(about.st_mode))
        return true;
    if (elsewhere)
        return fail(making, making->parent, ERROR_NEW_FOLDER, NULL, NULL);
    making->parent_made = mkdir(making->parent, 0777) == 0;
    return making->parent_made || fail_system(making, making->parent, errno);
}

/* A word as a shell reads it back. */
static void put_word(const char *word)
{
    char quoted[4 * PATH_BYTES];
    shell_word_append(&TEXT_CLEARED(quoted), word);
    fputs(quoted, stdout);
}

static void put_line(const char *subcommand, const char *folder)
{
    fputs("    ", stdout);
    put_word(program_invoked_name());
    printf(" %s", subcommand);
    put_word(folder);
    putchar('\n');
}

/* What was made, and what to type next. */
static void report(const struct making *making)
{
    bool is_file = shelf_has_files(making->kind->shelf);
    if (is_file)
        puts(PRINTABLE(making->folder));
    for (unsigned i = 0; get_skeleton_file(making, i); i++)
        printf("%s/%s\n", PRINTABLE(making->folder), get_skeleton_file(making, i));
    puts(tr(making->language, "Next:", "다음 단계:"));
    put_line(making->kind == &sandbox_mode ? "run " : "check ", making->folder);
    if (making->kind == &explore_mode)
        put_line("explore ", making->folder);
    else if (makes_drill(making))
        put_line("drill ", making->folder);
    else
        put_line(making->kind->shelf == SHELF_BRIEFS ? "brief " : "", making->folder);
}

int authoring_new(int argc, char **argv, enum language language)
{
    struct making making = {.language = language};
    const char *in = NULL;
    char command[32];
    making.kind = argc > 1 ? modes_find_by_name(argv[1]) : NULL;
    if (!making.kind)
        return batch_usage(argc < 2 ? "" : argv[1], "new", language);
    snprintf(command, sizeof command, "new %s", making.kind->name);
    for (int i = 2; i < argc; i++) {
        bool folder = strcmp(argv[i], "--in") == 0;
        if (folder ? i + 1 == argc || in : argv[i][0] == '-' || making.name)
            return batch_usage(argv[i], command, language);
        if (folder)
            in = argv[++i];
        else
            making.name = argv[i];
    }
    if (!making.name)
        return batch_usage("", command, language);
    if (!is_name(making.name)) {
        fail(&making, NULL, ERROR_BAD_NAME, making.name, NULL);
        return STATUS_WRONG;
    }
    const char *parent = in ? in : shelf_folders[making.kind->shelf];
    size_t bytes = strlen(parent);
    while (bytes > 1 && parent[bytes - 1] == '/')
        bytes--;
    snprintf(making.parent, sizeof making.parent, "%.*s", (int)bytes, parent);
    if (!parent_check(&making, in != NULL))
        return STATUS_WRONG;
    if (!in && makes_drill(&making)) {
        snprintf(making.parent, sizeof making.parent, "%s" DRILLS_SUBFOLDER, parent);
        if (!parent_check(&making, false))
            return STATUS_WRONG;
    }
    if (!folder_choose(&making, in != NULL) ||
        !(shelf_has_files(making.kind->shelf) ? world_make(&making) : folder_make(&making))) {
        if (making.parent_made)
            rmdir(making.parent);
        return STATUS_WRONG;
    }
    report(&making);
    char note[2 * PATH_BYTES];
    if (content_paths_collision(making.name, language, &TEXT(note)))
        fprintf(stderr, "outage: %s\n", note);
    return batch_flush(STATUS_HELD, language);
}
