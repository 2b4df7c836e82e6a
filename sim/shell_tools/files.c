/*
 * Implements the file tools ls, du, cat, tail and grep. Each component's log is /var/log/NAME.log.
 */
#include "sim/shell_tools/internal.h"

#include "sim/redis/store.h"

/* Appends a size and returns its width without padding. */
static unsigned size_add(struct text *text, unsigned width, uint64_t bytes, bool human)
{
    char words[24];
    struct text size = TEXT(words);
    if (human)
        shell_size(&size, 0, bytes, true, "");
    else
        text_add_u64(&size, bytes);
    text_printf(text, "%*s", (int)width, words);
    return (unsigned)size.used;
}

enum content { NO_FILES, DATA_FILES, LOGS, REDIS_LOG, REDIS_CONF };
struct directory {
    enum content content;
    const char *folders; /* Entries that always exist, separated by spaces. */
    bool dots;           /* Whether to list . and .. */
};

/* A directory entry. */
struct listed {
    uint32_t position; /* Position from 1, or 0 for no entry. */
    uint32_t source;   /* The component or file, or 0 for a name from `fixed_names`. */
    char name[NAME_BYTES + 48];
    uint64_t bytes, modified_ns;
    const char *mode; /* Mode, links and owners, or NULL for the defaults. */
};

/* Debian's own files in /var/log. The simulation starts on the first of a month, when logrotate
 * has just emptied the logs. The two files with login records are binary. */
static const struct debian_log {
    const char *name, *mode;
    uint64_t bytes;
} debian_logs[] = {{"alternatives.log", "-rw-r--r-- 1 root root ", 0},
                   {"btmp", "-rw-rw---- 1 root utmp ", 0},
                   {"dpkg.log", "-rw-r--r-- 1 root root ", 0},
                   {"lastlog", "-rw-rw-r-- 1 root utmp ", 292},
                   {"wtmp", "-rw-rw-r-- 1 root utmp ", 2304}};
#define DEBIAN_LOGS "alternatives.log apt btmp dpkg.log journal lastlog wtmp"

static const struct debian_log *debian_log_find(const char *name)
{
    for (size_t i = 0; i < sizeof debian_logs / sizeof *debian_logs; i++)
        if (is_word(debian_logs[i].name, name))
            return &debian_logs[i];
    return NULL;
}

static bool folder_next(const struct shell_run *run, const struct directory *directory,
                        struct listed *file)
{
    char all[160];
    const char *list = all;
    SAY(&TEXT(all), "{}{}", W(directory->dots ? ". .. " : ""), W(directory->folders));
    for (uint32_t i = 0; i < file->position; i++)
        if (!text_list_next(&list, file->name, sizeof file->name))
            return false;
    const struct debian_log *log = debian_log_find(file->name);
    file->bytes = log != NULL ? log->bytes : 4096;
    file->mode = log != NULL ? log->mode : NULL;
    file->modified_ns = booted_ns(run->world, run->machine);
    return true;
}

static bool redis_file_next(const struct shell_run *run, enum content content, struct listed *file)
{
    if (file->source != 0 || (file->source = shell_service(run->world, run->machine, "redis")) == 0)
        return false;
    if (content == REDIS_LOG) {
        text_add(&TEXT(file->name), "redis-server.log");
        file->bytes = shell_log_add(run->world, file->source, NULL, &file->modified_ns);
        return true;
    }
    const char *path = parameter_text(run->world, file->source, STORE_CONFIG_FILE);
    char lines[4096];
    struct text text = TEXT(lines);
    struct command cat;
    if (strncmp(path, "/etc/redis/", 11) != 0)
        return false;
    command_of(&cat, "cat", path, NULL);
    store_tell_machine(run->world, run->machine, &cat, &text);
    text_add(&TEXT(file->name), path + 11);
    file->bytes = text.used;
    file->modified_ns = component_at(run->world, file->source)->began_ns;
    return true;
}

static bool directory_next_entry(const struct shell_run *run, const struct directory *directory,
                                 struct listed *file)
{
    const struct world *world = run->world;
    file->position++;
    file->mode = NULL;
    if (file->source == 0 && folder_next(run, directory, file))
        return true;
    if (directory->content == REDIS_LOG || directory->content == REDIS_CONF)
        return redis_file_next(run, directory->content, file);
    if (directory->content == DATA_FILES) {
        if ((file->source = file_next(world, run->machine, file->source)) == 0)
            return false;
        text_add(&TEXT(file->name), file_at(world, file->source)->name);
        file->bytes = file_at(world, file->source)->length;
        file->modified_ns = file_at(world, file->source)->modified_ns;
        return true;
    }
    while (directory->content == LOGS &&
           (file->source = component_next(world, file->source, KIND_NONE)) != 0)
        /* The log of this Redis is in the subdirectory redis. */
        if (is_process_on_machine(world, file->source, run->machine) &&
            file->source != shell_service(world, run->machine, "redis")) {
            SAY(&TEXT(file->name), "{}.log", W(component_at(world, file->source)->name));
            file->bytes = shell_log_add(world, file->source, NULL, &file->modified_ns);
            return true;
        }
    return false;
}

static bool directory_entry_precedes(const struct listed *a, const struct listed *b,
                                     const struct shell_options *options)
{
    int names = strcmp(a->name, b->name);
    bool before = options->of['S'] && a->bytes != b->bytes ? a->bytes > b->bytes
                  : options->of['t'] && a->modified_ns != b->modified_ns
                      ? a->modified_ns > b->modified_ns
                  : names != 0 ? names < 0
                               : a->position < b->position;
    return a->position != b->position && before != (options->of['r'] != NULL);
}

/* Returns the directory's size in bytes, with each file rounded up to 4 KiB blocks. *width grows
 * to the width of the longest size. */
static uint64_t directory_disk_usage(const struct shell_run *run, const struct directory *directory,
                                     bool human, unsigned *width)
{
    uint64_t total = 0;
    for (struct listed file = {0}; directory_next_entry(run, directory, &file);) {
        char nothing[1];
        unsigned columns = size_add(&TEXT(nothing), 0, file.bytes, human);
        *width = columns > *width ? columns : *width;
        total += (file.bytes + 4095) / 4096 * 4096;
    }
    return total;
}

static void directory_add(const struct shell_run *run, const struct directory *directory,
                          const struct shell_options *options)
{
    bool human = options->of['h'] != NULL;
    unsigned width = 1;
    uint64_t total = directory_disk_usage(run, directory, human, &width);
    if (options->of['l']) {
        text_add(run->text, "total ");
        size_add(run->text, 0, human ? total : total / 1024, human);
        text_add_char(run->text, '\n');
    }
    for (struct listed last = {0}; !run->text->cut;) {
        struct listed best = {0};
        for (struct listed file = {0}; directory_next_entry(run, directory, &file);)
            if ((last.position == 0 || directory_entry_precedes(&last, &file, options)) &&
                (best.position == 0 || directory_entry_precedes(&file, &best, options)))
                best = file;
        if (best.position == 0)
            return;
        if (options->of['l']) {
            text_add(run->text, best.mode != NULL  ? best.mode
                                : best.source != 0 ? "-rw-r--r-- 1 root root "
                                                   : "drwxr-xr-x 2 root root ");
            size_add(run->text, width, best.bytes, human);
            shell_date(run->text, " %b %e %H:%M ", best.modified_ns);
        }
        SAY(run->text, "{}\n", W(best.name));
        last = best;
    }
}

bool shell_du(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_options_read(run->words, "sh", "", &options) || options.count != 1 ||
        strchr(options.rest[0], '*'))
        return false;
    bool logs = strncmp(options.rest[0], "/var/log", 8) == 0, human = options.of['h'] != NULL;
    if (!logs && strncmp(options.rest[0], "/var/lib", 8) != 0)
        return false;
    unsigned width = 0;
    uint64_t bytes =
        4096 +
        (logs ? directory_disk_usage(run, &(struct directory){LOGS, "", false}, human, &width) +
                    directory_disk_usage(run, &(struct directory){REDIS_LOG, "", false}, human,
                                         &width)
              : state_of(run->world, run->machine)->disk_used);
    size_add(run->text, 0, human ? bytes : bytes / 1024, human);
    SAY(run->text, "\t{}\n", W(options.rest[0]));
    return true;
}

bool shell_ls(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_options_read(run->words, "lhaAtrS1", "reverse=r human-readable=h all=a", &options) ||
        options.count > 1)
        return false;
    const char *requested = options.count == 1 ? options.rest[0] : "/var/lib";
    size_t bytes = strlen(requested);
    bool redis = shell_service(run->world, run->machine, "redis") != 0;
    struct directory directory = {NO_FILES, "", options.of['a'] != NULL};
    char path[COMMAND_BYTES];
    text_add_bytes(&TEXT(path), requested, bytes - (bytes > 1 && requested[bytes - 1] == '/'));
    if (is_word(path, "/")) {
        directory.folders =
            "bin boot dev etc home lib media mnt opt proc root run sbin srv sys tmp usr var";
    } else if (is_word(path, "/var")) {
        directory.folders = "backups cache lib local log mail opt spool tmp";
    } else if (is_word(path, "/var/log")) {
        directory.content = LOGS;
        directory.folders = redis ? DEBIAN_LOGS " redis" : DEBIAN_LOGS;
    } else if (redis && (is_word(path, "/var/log/redis") || is_word(path, "/etc/redis"))) {
        directory.content = path[1] == 'v' ? REDIS_LOG : REDIS_CONF;
    } else if (strncmp(path, "/var/lib", 8) == 0) {
        directory.content = DATA_FILES;
    } else {
        return false;
    }
    directory_add(run, &directory, &options);
    return true;
}

/* The prefixes of Debian's unit and log file names. */
static const char *const packages[KIND_COUNT] = {
    [KIND_STORE] = "redis",       [KIND_SENTINEL] = "redis-sentinel",
    [KIND_BALANCER] = "haproxy",  [KIND_RABBITMQ] = "rabbit",
    [KIND_KAFKA] = "kafka",       [KIND_MONITOR] = "prometheus",
    [KIND_POSTGRES] = "postgres", [KIND_MYSQL] = "mysql",
    [KIND_MARIADB] = "mariadb",   [KIND_PGBOUNCER] = "pgbouncer"};

uint32_t shell_service(const struct world *world, uint32_t machine, const char *name)
{
    char bare[NAME_BYTES];
    text_add_bytes(&TEXT(bare), name, strcspn(name, "."));
    uint32_t id = component_find(world, bare);
    if (id != 0)
        return is_process_on_machine(world, id, machine) ? id : 0;
    while ((id = component_next(world, id, KIND_NONE)) != 0) {
        unsigned kind = component_at(world, id)->kind;
        if (is_process_on_machine(world, id, machine) && packages[kind] &&
            strncmp(bare, packages[kind], strlen(packages[kind])) == 0 &&
            (kind == KIND_SENTINEL) == (strstr(bare, "sentinel") != NULL))
            return id;
    }
    return 0;
}

/* Appends the contents of a file. Nothing is appended unless the result is FILE_FOUND. */
static enum found content_add(const struct shell_run *run, const char *path)
{
    const char *base = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    uint32_t id = strstr(base, ".log") ? shell_service(run->world, run->machine, base) : 0;
    size_t from = run->text->used;
    struct command cat;
    if (id != 0) {
        uint64_t modified_ns;
        shell_log_add(run->world, id, run->text, &modified_ns);
        return FILE_ADDED;
    }
    const char *below = strncmp(path, "/var/log/", 9) == 0 ? path + 9 : path;
    const struct debian_log *log = debian_log_find(below);
    if (log != NULL)
        return log->bytes == 0 ? FILE_ADDED : FILE_NOT_SIMULATED;
    if (shell_among(below, "apt journal") || strncmp(below, "apt/", 4) == 0 ||
        strncmp(below, "journal/", 8) == 0)
        return FILE_NOT_SIMULATED;
    command_of(&cat, "cat", path, NULL);
    store_tell_machine(run->world, run->machine, &cat, run->text);
    if (strncmp(run->text->at + from, "cat: ", 5) != 0)
        return FILE_ADDED;
    run->text->at[run->text->used = from] = 0;
    return shell_system_file(run, path);
}

bool shell_cat(const struct shell_run *run)
{
    const char *path = command_word(run->words, 1);
    enum found found = run->words->count == 2 ? content_add(run, path) : FILE_NOT_SIMULATED;
    if (found == FILE_MISSING)
        SAY(run->text, "cat: {}: No such file or directory\n", W(path));
    return found != FILE_NOT_SIMULATED;
}

bool shell_grep(const struct shell_run *run)
{
    struct text *text = run->text;
    const char *pattern = command_word(run->words, 1), *path = command_word(run->words, 2);
    size_t kept = text->used;
    if (run->words->count != 3)
        return false;
    enum found found = content_add(run, path);
    if (found == FILE_MISSING)
        SAY(text, "grep: {}: No such file or directory\n", W(path));
    if (found != FILE_ADDED)
        return found == FILE_MISSING;
    for (char *line = text->at + kept, *end; (end = strchr(line, '\n')) != NULL; line = end + 1) {
        *end = 0;
        if (strstr(line, pattern) == NULL)
            continue;
        *end = '\n';
        memmove(text->at + kept, line, (size_t)(end + 1 - line));
        kept += (size_t)(end + 1 - line);
    }
    text->at[text->used = kept] = 0;
    return true;
}

/* With -f, tail prints the current contents and exits. */
bool shell_tail(const struct shell_run *run)
{
    struct text *text = run->text;
    struct shell_options options;
    const char *first = command_word(run->words, 1);
    uint64_t lines = 10;
    size_t from = text->used;
    if (!shell_options_read(run->words, "fFn:0123456789", "follow=f lines=n", &options) ||
        options.count != 1 || !shell_number(options.of['n'], UINT32_MAX, &lines))
        return false;
    /* The short form, as in tail -20f. */
    if (first[0] == '-' && first[1] >= '0' && first[1] <= '9')
        for (lines = 0; *++first >= '0' && *first <= '9' && lines < UINT32_MAX;)
            lines = lines * 10 + (uint64_t)(*first - '0');
    enum found found = content_add(run, options.rest[0]);
    if (found == FILE_MISSING)
        SAY(text, "tail: cannot open '{}' for reading: No such file or directory\n",
            W(options.rest[0]));
    if (found != FILE_ADDED)
        return found == FILE_MISSING;
    size_t at = text->used;
    while (at > from && (text->at[at - 1] != '\n' || lines-- > 0))
        at--;
    memmove(text->at + from, text->at + at, text->used - at + 1);
    text->used -= at - from;
    return true;
}
