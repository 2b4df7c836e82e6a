/* Resolves, matches and completes the paths of a simulated machine, and runs its file commands. */
#include "lab/session/language/shell/paths.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/engine/minmax.h"
#include "sim/redis/store.h"
#include "sim/shell_tools/file_tree.h"

#define GLOB_STEPS_MAX      500 /* Each `*` followed by `..` multiplies the directories to read. */
#define DOWNLOAD_TIMEOUT_NS (30 * SECOND_NS)

static struct file_tree job_tree(const struct job *job)
{
    return (struct file_tree){job->world, job->machine};
}

void job_resolve_path(const struct job *job, const char *path, struct text *text)
{
    file_tree_resolve(text, job_directory(job), path);
}

bool job_has_file(const struct job *job, const char *path)
{
    return job->machine &&
           file_tree_find(job_tree(job), job_directory(job), path).source != TREE_NONE;
}

void run_cd(struct job *job)
{
    struct shell *shell = job->shell;
    const char *to = job->words.count > 1 ? job_word(job, 1) : "~";
    const struct tree_entry entry = file_tree_find(job_tree(job), job_directory(job), to);
    if (!tree_entry_is_directory(&entry)) {
        job_print(job, "bash: cd: {0}: {1}", to,
                  entry.source == TREE_NONE ? "No such file or directory" : "Not a directory");
        return;
    }
    if (!shell->host[0] || strcmp(shell->host, job_name(job, job->machine)) == 0) {
        text_add(&TEXT(shell->directory), entry.path);
    } else {
        text_add(&TEXT(shell->remote_directory), entry.path);
        shell->remote_machine = shell->rest[0] ? job->machine : 0;
    }
    job_print(job, "", NULL, NULL);
}

/* --- File commands ---------------------------------------------------------------------------- */

/* The lab command must carry the directory, because the session's log replays it without a shell.
 */
static bool job_add_directory(struct job *job)
{
    char word[FILE_PATH_BYTES];
    text_printf(&TEXT(word), "--cwd=%s", job_directory(job));
    return strcmp(job_directory(job), "/root") == 0 || command_append(&job->words, word, false);
}

void job_add_default_path(struct job *job)
{
    bool has_path = false;
    if (!job->machine || !word_listed(job_word(job, 0), "ls du cat tail grep"))
        return;
    for (unsigned i = 1; i < job->words.count; i++)
        has_path =
            has_path ||
            (job_word(job, i)[0] != '-' &&
             !(job_word(job, 0)[0] == 'd' && word_listed(job_word(job, i - 1), "-d --max-depth")));
    /* A database's dumps have no simulated directory, so `ls` shows them in an empty home. */
    const bool shows_data = strcmp(job_directory(job), "/root") == 0 &&
                            file_tree_has_other_data(job_tree(job)) &&
                            !file_tree_next(job_tree(job), "/root", &(struct tree_entry){0});
    if (!has_path && !shows_data && word_listed(job_word(job, 0), "ls du"))
        command_append(&job->words, ".", false);
    job_add_directory(job);
}

void run_file_tool(struct job *job)
{
    char user[NAME_BYTES + 8];
    text_printf(&TEXT(user), "--as=%s", job->user);
    if (job->user[0] && !word_listed(job->user, "redis nobody"))
        job_print(job, "sudo: unknown user {0}", job->user, NULL);
    else if (job->machine && (!job_add_directory(job) ||
                              (job->user[0] && !command_append(&job->words, user, false))))
        job_reject(job, "The line is too long", "명령이 너무 깁니다", NULL, NULL);
    else
        run_tool(job);
}

static void download_transfer(struct job *job)
{
    job_wait(job, store_can_fork, job->subject, DOWNLOAD_TIMEOUT_NS, NULL);
    run_file_tool(job);
}

static void download_wait_for_child(struct job *job)
{
    job_wait(job, store_can_fork, job->subject, DOWNLOAD_TIMEOUT_NS, download_transfer);
    job_print(job, "", NULL, NULL);
}

/* The server treats redis-cli as a replica, so it first waits for more replicas to arrive. */
void run_redis_rdb(struct job *job)
{
    const char *host = NULL;
    uint32_t port = 0;
    for (unsigned at = 1; at < job->words.count; at++) {
        if (strcmp(job_word(job, at), "-h") == 0)
            host = job_word(job, ++at);
        else if (strcmp(job_word(job, at), "-p") == 0)
            word_parse_number(job_word(job, ++at), &port);
    }
    const uint32_t id = job->machine ? redis_cli_connect(job, host, port) : 0;
    if (job->machine && !id)
        return;
    if (!id || component_at(job->world, id)->kind != KIND_STORE) {
        run_file_tool(job);
        return;
    }
    const uint64_t delay_ns = parameter_get(job->world, id, STORE_REPL_DISKLESS_SYNC) *
                              parameter_get(job->world, id, STORE_REPL_DISKLESS_SYNC_DELAY) *
                              SECOND_NS;
    job_wait(job, NULL, id, min_u64(delay_ns, DOWNLOAD_TIMEOUT_NS), download_wait_for_child);
    job_print(job, "", NULL, NULL);
}

/* --- Globs and completion --------------------------------------------------------------------- */

struct glob {
    struct file_tree tree;
    const char *directory;
    size_t host_bytes; /* The length of the HOST: that starts an operand of scp. */
    struct command *words;
    uint32_t steps;
};

static struct glob glob_begin(const struct job *job, const char *word)
{
    struct glob glob = {.tree = job_tree(job), .directory = job_directory(job)};
    char login[NAME_BYTES];
    const size_t bytes = strcspn(word, ":/");
    snprintf(login, sizeof login, "%.*s", (int)bytes, word);
    const uint32_t id = job_find(job, strchr(login, '@') ? strchr(login, '@') + 1 : login);
    if (word[bytes] != ':' || !id || bytes >= sizeof login)
        return glob;
    glob.tree.machine = component_at(job->world, id)->machine;
    glob.directory = "/root";
    glob.host_bytes = bytes + 1;
    return glob;
}

/* `matched` is the expansion of the pattern before `rest`. Returns false beyond a limit. */
static bool glob_expand(struct glob *glob, const char *matched, const char *rest)
{
    char path[FILE_PATH_BYTES], pattern[FILE_PATH_BYTES];
    struct text text = TEXT(path);
    size_t literal = strcspn(rest, "*?[");
    while (rest[literal] && literal > 0 && rest[literal - 1] != '/')
        literal--;
    text_printf(&text, "%s%.*s", matched, (int)literal, rest);
    rest += literal;
    const char *local = path + glob->host_bytes;
    const struct tree_entry parent =
        file_tree_find(glob->tree, glob->directory, *local ? local : ".");
    if (text.cut || ++glob->steps > GLOB_STEPS_MAX)
        return false;
    if (!*rest)
        return parent.source == TREE_NONE ||
               (path[text.used - 1] == '/' && !tree_entry_is_directory(&parent)) ||
               command_append(glob->words, path, false);
    const size_t bytes = strcspn(rest, "/"), used = text.used;
    snprintf(pattern, sizeof pattern, "%.*s", (int)bytes, rest);
    for (struct tree_entry entry = {0}; file_tree_next(glob->tree, parent.path, &entry);
         glob->steps++) {
        text.used = used;
        text_add(&text, tree_entry_name(&entry));
        if (fnmatch(pattern, tree_entry_name(&entry), FNM_PERIOD) == 0 &&
            !glob_expand(glob, path, rest + bytes))
            return false;
    }
    return true;
}

bool glob_append(struct command *words, const struct job *job, const char *word)
{
    char host[FILE_PATH_BYTES];
    if (!job->machine || !strpbrk(word, "*?[") || word_listed(job_word(job, 0), "redis-cli curl"))
        return false;
    const unsigned count = words->count;
    struct glob glob = glob_begin(job, word);
    glob.words = words;
    snprintf(host, sizeof host, "%.*s", (int)glob.host_bytes, word);
    /* A command must not act on only some of the matches, so the line is made too long to run. */
    if (!glob_expand(&glob, host, word + glob.host_bytes))
        while (command_append(words, "", false))
            continue;
    return words->count > count;
}

void path_complete(const struct shell *shell, const struct world *world, const char *prefix,
                   language_candidate *candidate, void *user)
{
    struct shell login = *shell;
    struct job job = {
        .shell = &login, .world = world, .machine = component_find(world, shell->host)};
    char word[FILE_PATH_BYTES];
    if (!job.machine || component_at(world, job.machine)->kind != KIND_MACHINE)
        return;
    const struct glob glob = glob_begin(&job, prefix);
    const char *local = prefix + glob.host_bytes,
               *name = strrchr(local, '/') ? strrchr(local, '/') + 1 : local;
    text_printf(&TEXT(word), "%.*s.", (int)(name - local), local);
    const struct tree_entry parent = file_tree_find(glob.tree, glob.directory, word);
    for (struct tree_entry entry = {0}; file_tree_next(glob.tree, parent.path, &entry);) {
        text_printf(&TEXT(word), "%.*s%s%s", (int)(name - prefix), prefix, tree_entry_name(&entry),
                    tree_entry_is_directory(&entry) ? "/" : "");
        if (strncmp(word, prefix, strlen(prefix)) == 0)
            candidate(user, word, "");
    }
}
