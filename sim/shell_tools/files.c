/*
 * Implements the file tools ls, du, cat, tail and grep. Each component's log is /var/log/NAME.log.
 */
#include "sim/shell_tools/internal.h"

#include "sim/redis/store.h"

/* Appends a size and returns its width without padding. */
static unsigned append_size(struct text *text, unsigned width, uint64_t bytes, bool human)
{
    char buffer[24];
    struct text size = TEXT(buffer);
    if (human)
        shell_append_size(&size, 0, bytes, true, "");
    else
        text_add_u64(&size, bytes);
    text_printf(text, "%*s", (int)width, buffer);
    return (unsigned)size.used;
}

enum directory_content { NO_FILES, DATA_FILES, LOGS, REDIS_LOG, REDIS_CONF };
struct directory {
    enum directory_content directory_content;
    const char *fixed_names; /* Entries that always exist, separated by spaces. */
    bool show_dots;          /* Whether to list . and .. */
};

/* A directory entry. */
struct directory_entry {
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
        if (str_equals(debian_logs[i].name, name))
            return &debian_logs[i];
    return NULL;
}

static bool next_fixed_entry(const struct shell_run *run, const struct directory *directory,
                             struct directory_entry *file)
{
    char names[160];
    const char *list = names;
    SAY(&TEXT(names), "{}{}", W(directory->show_dots ? ". .. " : ""), W(directory->fixed_names));
    for (uint32_t i = 0; i < file->position; i++)
        if (!text_list_next(&list, file->name, sizeof file->name))
            return false;
    const struct debian_log *log = debian_log_find(file->name);
    file->bytes = log != NULL ? log->bytes : 4096;
    file->mode = log != NULL ? log->mode : NULL;
    file->modified_ns = booted_ns(run->world, run->machine);
    return true;
}

static bool next_redis_file(const struct shell_run *run, enum directory_content directory_content,
                            struct directory_entry *file)
{
    if (file->source != 0 ||
        (file->source = shell_find_service(run->world, run->machine, "redis")) == 0)
        return false;
    if (directory_content == REDIS_LOG) {
        text_add(&TEXT(file->name), "redis-server.log");
        file->bytes = shell_append_log(run->world, file->source, NULL, &file->modified_ns);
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
                                 struct directory_entry *file)
{
    const struct world *world = run->world;
    file->position++;
    file->mode = NULL;
    if (file->source == 0 && next_fixed_entry(run, directory, file))
        return true;
    if (directory->directory_content == REDIS_LOG || directory->directory_content == REDIS_CONF)
        return next_redis_file(run, directory->directory_content, file);
    if (directory->directory_content == DATA_FILES) {
        if ((file->source = file_next(world, run->machine, file->source)) == 0)
            return false;
        text_add(&TEXT(file->name), file_at(world, file->source)->name);
        file->bytes = file_at(world, file->source)->length;
        file->modified_ns = file_at(world, file->source)->modified_ns;
        return true;
    }
    while (directory->directory_content == LOGS &&
           (file->source = component_next(world, file->source, KIND_NONE)) != 0)
        /* The log of this Redis is in the subdirectory redis. */
        if (is_process_on_machine(world, file->source, run->machine) &&
            file->source != shell_find_service(world, run->machine, "redis")) {
            SAY(&TEXT(file->name), "{}.log", W(component_at(world, file->source)->name));
            file->bytes = shell_append_log(world, file->source, NULL, &file->modified_ns);
            return true;
        }
    return false;
}

static bool directory_entry_precedes(const struct directory_entry *a,
                                     const struct directory_entry *b,
                                     const struct shell_options *options)
{
    int name_order = strcmp(a->name, b->name);
    bool before = options->values['S'] && a->bytes != b->bytes ? a->bytes > b->bytes
                  : options->values['t'] && a->modified_ns != b->modified_ns
                      ? a->modified_ns > b->modified_ns
                  : name_order != 0 ? name_order < 0
                                    : a->position < b->position;
    return a->position != b->position && before != (options->values['r'] != NULL);
}

/* Returns the directory's size in bytes, with each file rounded up to 4 KiB blocks. *width grows
 * to the width of the longest size. */
static uint64_t directory_disk_usage(const struct shell_run *run, const struct directory *directory,
                                     bool human, unsigned *width)
{
    uint64_t total = 0;
    for (struct directory_entry file = {0}; directory_next_entry(run, directory, &file);) {
        char discarded[1];
        unsigned columns = append_size(&TEXT(discarded), 0, file.bytes, human);
        *width = columns > *width ? columns : *width;
        total += (file.bytes + 4095) / 4096 * 4096;
    }
    return total;
}

static void directory_add(const struct shell_run *run, const struct directory *directory,
                          const struct shell_options *options)
{
    bool human = options->values['h'] != NULL;
    unsigned width = 1;
    uint64_t total = directory_disk_usage(run, directory, human, &width);
    if (options->values['l']) {
        text_add(run->text, "total ");
        append_size(run->text, 0, human ? total : total / 1024, human);
        text_add_char(run->text, '\n');
    }
    for (struct directory_entry last = {0}; !run->text->cut;) {
        struct directory_entry next = {0};
        for (struct directory_entry file = {0}; directory_next_entry(run, directory, &file);)
            if ((last.position == 0 || directory_entry_precedes(&last, &file, options)) &&
                (next.position == 0 || directory_entry_precedes(&file, &next, options)))
                next = file;
        if (next.position == 0)
            return;
        if (options->values['l']) {
            text_add(run->text, next.mode != NULL  ? next.mode
                                : next.source != 0 ? "-rw-r--r-- 1 root root "
                                                   : "drwxr-xr-x 2 root root ");
            append_size(run->text, width, next.bytes, human);
            shell_append_date(run->text, " %b %e %H:%M ", next.modified_ns);
        }
        SAY(run->text, "{}\n", W(next.name));
        last = next;
    }
}

bool shell_du(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "sh", "", &options) || options.operand_count != 1 ||
        strchr(options.operands[0], '*'))
        return false;
    bool is_logs = strncmp(options.operands[0], "/var/log", 8) == 0,
         human = options.values['h'] != NULL;
    if (!is_logs && strncmp(options.operands[0], "/var/lib", 8) != 0)
        return false;
    unsigned width = 0;
    uint64_t bytes =
        4096 +
        (is_logs ? directory_disk_usage(run, &(struct directory){LOGS, "", false}, human, &width) +
                       directory_disk_usage(run, &(struct directory){REDIS_LOG, "", false}, human,
                                            &width)
                 : machine_state_of(run->world, run->machine)->disk_used);
    append_size(run->text, 0, human ? bytes : bytes / 1024, human);
    SAY(run->text, "\t{}\n", W(options.operands[0]));
    return true;
}

bool shell_ls(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "lhaAtrS1", "reverse=r human-readable=h all=a",
                             &options) ||
        options.operand_count > 1)
        return false;
    const char *requested = options.operand_count == 1 ? options.operands[0] : "/var/lib";
    size_t bytes = strlen(requested);
    bool has_redis = shell_find_service(run->world, run->machine, "redis") != 0;
    struct directory directory = {NO_FILES, "", options.values['a'] != NULL};
    char path[COMMAND_BYTES];
    text_add_bytes(&TEXT(path), requested, bytes - (bytes > 1 && requested[bytes - 1] == '/'));
    if (str_equals(path, "/")) {
        directory.fixed_names =
            "bin boot dev etc home lib media mnt opt proc root run sbin srv sys tmp usr var";
    } else if (str_equals(path, "/var")) {
        directory.fixed_names = "backups cache lib local log mail opt spool tmp";
    } else if (str_equals(path, "/var/log")) {
        directory.directory_content = LOGS;
        directory.fixed_names = has_redis ? DEBIAN_LOGS " redis" : DEBIAN_LOGS;
    } else if (has_redis &&
               (str_equals(path, "/var/log/redis") || str_equals(path, "/etc/redis"))) {
        directory.directory_content = path[1] == 'v' ? REDIS_LOG : REDIS_CONF;
    } else if (strncmp(path, "/var/lib", 8) == 0) {
        directory.directory_content = DATA_FILES;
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

uint32_t shell_find_service(const struct world *world, uint32_t machine, const char *name)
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
static enum file_lookup append_file(const struct shell_run *run, const char *path)
{
    const char *base = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    uint32_t id = strstr(base, ".log") ? shell_find_service(run->world, run->machine, base) : 0;
    size_t from = run->text->used;
    struct command cat;
    if (id != 0) {
        uint64_t modified_ns;
        shell_append_log(run->world, id, run->text, &modified_ns);
        return FILE_FOUND;
    }
    const char *relative = strncmp(path, "/var/log/", 9) == 0 ? path + 9 : path;
    const struct debian_log *log = debian_log_find(relative);
    if (log != NULL)
        return log->bytes == 0 ? FILE_FOUND : FILE_NOT_SIMULATED;
    if (shell_is_one_of(relative, "apt journal") || strncmp(relative, "apt/", 4) == 0 ||
        strncmp(relative, "journal/", 8) == 0)
        return FILE_NOT_SIMULATED;
    command_of(&cat, "cat", path, NULL);
    store_tell_machine(run->world, run->machine, &cat, run->text);
    if (strncmp(run->text->at + from, "cat: ", 5) != 0)
        return FILE_FOUND;
    run->text->at[run->text->used = from] = 0;
    return shell_append_system_file(run, path);
}

bool shell_cat(const struct shell_run *run)
{
    const char *path = command_word(run->words, 1);
    enum file_lookup result = run->words->count == 2 ? append_file(run, path) : FILE_NOT_SIMULATED;
    if (result == FILE_MISSING)
        SAY(run->text, "cat: {}: No such file or directory\n", W(path));
    return result != FILE_NOT_SIMULATED;
}

bool shell_grep(const struct shell_run *run)
{
    struct text *text = run->text;
    const char *pattern = command_word(run->words, 1), *path = command_word(run->words, 2);
    size_t output_end = text->used;
    if (run->words->count != 3)
        return false;
    enum file_lookup result = append_file(run, path);
    if (result == FILE_MISSING)
        SAY(text, "grep: {}: No such file or directory\n", W(path));
    if (result != FILE_FOUND)
        return result == FILE_MISSING;
    for (char *line = text->at + output_end, *end; (end = strchr(line, '\n')) != NULL;
         line = end + 1) {
        *end = 0;
        if (strstr(line, pattern) == NULL)
            continue;
        *end = '\n';
        memmove(text->at + output_end, line, (size_t)(end + 1 - line));
        output_end += (size_t)(end + 1 - line);
    }
    text->at[text->used = output_end] = 0;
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
    if (!shell_parse_options(run->words, "fFn:0123456789", "follow=f lines=n", &options) ||
        options.operand_count != 1 || !shell_parse_number(options.values['n'], UINT32_MAX, &lines))
        return false;
    /* The short form, as in tail -20f. */
    if (first[0] == '-' && first[1] >= '0' && first[1] <= '9')
        for (lines = 0; *++first >= '0' && *first <= '9' && lines < UINT32_MAX;)
            lines = lines * 10 + (uint64_t)(*first - '0');
    enum file_lookup result = append_file(run, options.operands[0]);
    if (result == FILE_MISSING)
        SAY(text, "tail: cannot open '{}' for reading: No such file or directory\n",
            W(options.operands[0]));
    if (result != FILE_FOUND)
        return result == FILE_MISSING;
    size_t at = text->used;
    while (at > from && (text->at[at - 1] != '\n' || lines-- > 0))
        at--;
    memmove(text->at + from, text->at + at, text->used - at + 1);
    text->used -= at - from;
    return true;
}
