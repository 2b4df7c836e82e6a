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

static void append_path(struct text *text, const char *path, const char *name)
{
    TEXT_TEMPLATE(text, path, name);
    text_add_char(text, '\n');
}

/* Writes one path per line. Directories end with a slash. */
static void list_paths(struct text *text, const struct job *job)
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
            append_path(text, "{0}", parameter_text(world, id, STORE_CONFIG_FILE));
    text_add(text, redis ? "/var/\n/var/lib/\n/var/lib/redis/\n" : "/var/\n/var/lib/\n");
    for (uint32_t file = 0; (file = file_next(world, job->machine, file)) != 0;)
        append_path(text, redis ? "/var/lib/redis/{0}" : "/var/lib/{0}",
                    file_at(world, file)->name);
    text_add(text, "/var/log/\n");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == job->machine &&
            component_kind(world, id)->process && id != redis)
            append_path(text, "/var/log/{0}.log", component_at(world, id)->name);
    text_add(text, redis ? "/var/log/redis/\n/var/log/redis/redis-server.log\n" : "");
}

static bool path_next(const char **at, char path[PATH_BYTES], bool *is_directory)
{
    size_t bytes = strcspn(*at, "\n");
    if (!bytes || !(*at)[bytes])
        return false;
    *is_directory = (*at)[bytes - 1] == '/';
    snprintf(path, PATH_BYTES, "%.*s", (int)(bytes - *is_directory), *at);
    *at += bytes + 1;
    return true;
}

bool glob_append(struct command *words, const struct job *job, const char *word)
{
    char paths[PATHS_BYTES], path[PATH_BYTES];
    bool is_directory, found = false;
    if (!job->machine || *word != '/' || !strpbrk(word, "*?") ||
        word_listed(job_word(job, 0), "redis-cli curl ls du"))
        return false;
    list_paths(&TEXT(paths), job);
    for (const char *at = paths; path_next(&at, path, &is_directory);)
        if (!is_directory && fnmatch(word, path, FNM_PATHNAME) == 0)
            found = word_append(words, path, false) || found;
    return found;
}

/* --- find ------------------------------------------------------------------------------------- */

struct search {
    const char *name; /* NULL matches any name. */
    bool ignore_case;
    char type;
    uint32_t depth;
};

static bool parse_find_tests(const struct job *job, unsigned at, struct search *search)
{
    for (; at < job->words.count; at += 2) {
        const char *test = job_word(job, at), *value = job_word(job, at + 1);
        if (word_listed(test, "-name -iname") && *value && !search->name) {
            search->name = value;
            search->ignore_case = test[1] == 'i';
        } else if (strcmp(test, "-type") == 0 && word_listed(value, "f d")) {
            search->type = *value;
        } else if (strcmp(test, "-maxdepth") != 0 || !word_parse_number(value, &search->depth)) {
            return false;
        }
    }
    return true;
}

static bool path_matches(const struct search *search, const char *path, const char *relative,
                         bool is_directory)
{
    uint32_t depth = 0;
    for (; *relative; relative++)
        depth += *relative == '/';
    return depth <= search->depth && (!search->type || is_directory == (search->type == 'd')) &&
           (!search->name || fnmatch(search->name, strrchr(path, '/') + 1,
                                     search->ignore_case ? FNM_CASEFOLD : 0) == 0);
}

void run_find(struct job *job)
{
    char paths[PATHS_BYTES], path[PATH_BYTES], lines[sizeof job->shell->output];
    struct text text = TEXT_CLEARED(lines);
    struct search search = {.depth = UINT32_MAX};
    if (!job->machine) {
        run_tool(job);
        return;
    }
    bool has_path = job->words.count > 1 && job_word(job, 1)[0] != '-', is_directory;
    bool is_current_directory = !has_path || strcmp(job_word(job, 1), ".") == 0;
    const char *root = is_current_directory ? job_directory(job) : job_word(job, 1);
    size_t bytes = strlen(root);
    bytes -= bytes && root[bytes - 1] == '/';
    bool root_exists = strcmp(root, "/") == 0 || is_current_directory;
    list_paths(&TEXT(paths), job);
    bool ok = parse_find_tests(job, 1u + has_path, &search);
    for (const char *at = paths; ok && *root && path_next(&at, path, &is_directory);) {
        if (strncmp(path, root, bytes) != 0 || (path[bytes] && path[bytes] != '/'))
            continue;
        root_exists = true;
        if (path_matches(&search, path, path + bytes, is_directory))
            append_path(&text, is_current_directory ? ".{0}" : "{0}",
                        is_current_directory ? path + bytes : path);
    }
    if (!ok || !root_exists) {
        job_reject(job, "`find` searches only /etc, /var/log and /var/lib: {0}",
                   "`find`는 /etc, /var/log, /var/lib만 검색합니다: {0}",
                   "find PATH [-name|-iname PATTERN] [-type f|d] [-maxdepth N]", NULL);
        return;
    }
    shell_filter(job->shell, &text);
    job_print(job, "{0}", lines, NULL);
    job->shell->failed = false;
}
