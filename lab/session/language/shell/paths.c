/* Lists the files of a simulated machine, for `find` and glob patterns. */
#include "lab/session/language/shell/internal.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/machine/machine.h"
#include "sim/redis/store.h"

#define PATH_BYTES  (NAME_BYTES + 128)
#define PATHS_BYTES 8192

static void path_add(struct text *text, const char *path, const char *name)
{
    TEXT_TEMPLATE(text, path, name);
    text_add_char(text, '\n');
}

/* Writes one path per line. Directories end with a slash. */
static void paths_add(struct text *text, const struct job *job)
{
    const struct world *world = job->world;
    uint32_t redis = 0; /* The first Redis server, whose log is in /var/log/redis. */
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (!redis && component_at(world, id)->machine == job->machine)
            redis = id;
    text_clear(text);
    text_add(text, "/etc/\n/etc/hosts\n/etc/os-release\n");
    text_add(text, redis ? "/etc/redis/\n" : "");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (component_at(world, id)->machine == job->machine &&
            parameter_text(world, id, STORE_CONFIG_FILE)[0] == '/')
            path_add(text, "{0}", parameter_text(world, id, STORE_CONFIG_FILE));
    text_add(text, redis ? "/var/\n/var/lib/\n/var/lib/redis/\n" : "/var/\n/var/lib/\n");
    for (uint32_t file = 0; (file = file_next(world, job->machine, file)) != 0;)
        path_add(text, redis ? "/var/lib/redis/{0}" : "/var/lib/{0}", file_at(world, file)->name);
    text_add(text, "/var/log/\n");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == job->machine &&
            component_kind(world, id)->process && id != redis)
            path_add(text, "/var/log/{0}.log", component_at(world, id)->name);
    text_add(text, redis ? "/var/log/redis/\n/var/log/redis/redis-server.log\n" : "");
}

static bool path_next(const char **at, char path[PATH_BYTES], bool *folder)
{
    size_t bytes = strcspn(*at, "\n");
    if (!bytes || !(*at)[bytes])
        return false;
    *folder = (*at)[bytes - 1] == '/';
    snprintf(path, PATH_BYTES, "%.*s", (int)(bytes - *folder), *at);
    *at += bytes + 1;
    return true;
}

bool glob_append(struct command *words, const struct job *job, const char *word)
{
    char paths[PATHS_BYTES], path[PATH_BYTES];
    bool folder, found = false;
    if (!job->machine || *word != '/' || !strpbrk(word, "*?") ||
        word_listed(job_word(job, 0), "redis-cli curl ls du"))
        return false;
    paths_add(&TEXT(paths), job);
    for (const char *at = paths; path_next(&at, path, &folder);)
        if (!folder && fnmatch(word, path, FNM_PATHNAME) == 0)
            found = word_append(words, path, false) || found;
    return found;
}

/* --- find ------------------------------------------------------------------------------------- */

struct search {
    const char *name; /* NULL matches any name. */
    bool any_case;
    char type;
    uint32_t depth;
};

static bool search_read(const struct job *job, unsigned at, struct search *search)
{
    for (; at < job->words.count; at += 2) {
        const char *test = job_word(job, at), *value = job_word(job, at + 1);
        if (word_listed(test, "-name -iname") && *value && !search->name) {
            search->name = value;
            search->any_case = test[1] == 'i';
        } else if (strcmp(test, "-type") == 0 && word_listed(value, "f d")) {
            search->type = *value;
        } else if (strcmp(test, "-maxdepth") != 0 || !word_number(value, &search->depth)) {
            return false;
        }
    }
    return true;
}

static bool is_found(const struct search *search, const char *path, const char *below, bool folder)
{
    uint32_t depth = 0;
    for (; *below; below++)
        depth += *below == '/';
    return depth <= search->depth && (!search->type || folder == (search->type == 'd')) &&
           (!search->name || fnmatch(search->name, strrchr(path, '/') + 1,
                                     search->any_case ? FNM_CASEFOLD : 0) == 0);
}

void run_find(struct job *job)
{
    char paths[PATHS_BYTES], path[PATH_BYTES], lines[sizeof job->shell->said];
    struct text text = TEXT_CLEARED(lines);
    struct search search = {.depth = UINT32_MAX};
    if (!job->machine) {
        run_tool(job);
        return;
    }
    bool named = job->words.count > 1 && job_word(job, 1)[0] != '-', folder;
    bool here = !named || strcmp(job_word(job, 1), ".") == 0;
    const char *root = here ? directory_of(job) : job_word(job, 1);
    size_t bytes = strlen(root);
    bytes -= bytes && root[bytes - 1] == '/';
    bool known = strcmp(root, "/") == 0 || here;
    paths_add(&TEXT(paths), job);
    bool good = search_read(job, 1u + named, &search);
    for (const char *at = paths; good && *root && path_next(&at, path, &folder);) {
        if (strncmp(path, root, bytes) != 0 || (path[bytes] && path[bytes] != '/'))
            continue;
        known = true;
        if (is_found(&search, path, path + bytes, folder))
            path_add(&text, here ? ".{0}" : "{0}", here ? path + bytes : path);
    }
    if (!good || !known) {
        job_reject(job, "`find` searches only /etc, /var/log and /var/lib: {0}",
                   "`find`는 /etc, /var/log, /var/lib만 검색합니다: {0}",
                   "find PATH [-name|-iname PATTERN] [-type f|d] [-maxdepth N]", NULL);
        return;
    }
    shell_filter(job->shell, &text);
    job_print(job, "{0}", lines, NULL);
    job->shell->failed = false;
}
