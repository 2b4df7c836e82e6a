/* Files of a machine: ls, cat, tail and grep.  Each part's log is /var/log/NAME.log. */
#include "sim/tools/inside.h"

#include "sim/store/store.h"

static bool file_before(const struct world *world, uint32_t a, uint32_t b)
{
    int order = strcmp(file_at(world, a)->name, file_at(world, b)->name);
    return order != 0 ? order < 0 : a < b;
}

/* The file behind `last` by name; 0 ends. */
static uint32_t next_file(const struct world *world, uint32_t machine, uint32_t last)
{
    uint32_t best = 0;
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;)
        if ((last == 0 || file_before(world, last, file)) &&
            (best == 0 || file_before(world, file, best)))
            best = file;
    return best;
}

/* Returns how many columns it takes by itself. */
static unsigned size_add(struct text *text, unsigned width, uint64_t bytes, bool human)
{
    char words[24];
    struct text size = TEXT(words);
    if (human)
        shell_size(&size, 0, bytes, true, "");
    else
        text_add_u64(&size, bytes);
    for (size_t i = size.used; i < width; i++)
        text_add_char(text, ' ');
    text_add(text, words);
    return (unsigned)size.used;
}

/* All files of the machine as one directory; blocks are 4 KiB. */
static void long_list(const struct world *world, uint32_t machine, bool human, struct text *text)
{
    uint64_t total = 0;
    unsigned width = 1;
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;) {
        char nothing[1];
        unsigned columns = size_add(&TEXT(nothing), 0, file_at(world, file)->length, human);
        width = columns > width ? columns : width;
        total += (file_at(world, file)->length + 4095) / 4096 * 4096;
    }
    text_add(text, "total ");
    size_add(text, 0, human ? total : total / 1024, human);
    text_add_char(text, '\n');
    for (uint32_t file = 0; !text->cut && (file = next_file(world, machine, file)) != 0;) {
        text_add(text, "-rw-r--r-- 1 root root ");
        size_add(text, width, file_at(world, file)->length, human);
        shell_date(text, " %b %e %H:%M ", file_at(world, file)->modified_ns);
        SAY(text, "{}\n", W(file_at(world, file)->name));
    }
}

static uint64_t log_bytes(const struct world *world, uint32_t id, uint64_t *modified_ns)
{
    struct log_line line;
    uint64_t bytes = 0;
    *modified_ns = 0;
    for (uint32_t i = 0; component_log_line(world, id, i, &line); i++) {
        bytes += (sizeof "00:00.000  " + strlen(line.words)) * (line.again + 1);
        uint64_t at_ns = line.again ? line.last_ns : line.time_ns;
        *modified_ns = at_ns > *modified_ns ? at_ns : *modified_ns;
    }
    return bytes;
}

/* In blocks of 4 KiB. */
static uint64_t logs_room(const struct shell_run *run)
{
    uint64_t bytes = 0, modified_ns;
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;)
        if (lives_on(run->world, id, run->machine))
            bytes += (log_bytes(run->world, id, &modified_ns) + 4095) / 4096 * 4096;
    return bytes;
}

static void logs_list(const struct shell_run *run, bool at_length, bool human)
{
    uint64_t modified_ns;
    if (at_length) {
        text_add(run->text, "total ");
        size_add(run->text, 0, logs_room(run) / (human ? 1 : 1024), human);
        text_add_char(run->text, '\n');
    }
    for (uint32_t id = 0; (id = component_next(run->world, id, KIND_NONE)) != 0;) {
        if (!lives_on(run->world, id, run->machine))
            continue;
        if (at_length) {
            text_add(run->text, "-rw-r--r-- 1 root root ");
            size_add(run->text, 5, log_bytes(run->world, id, &modified_ns), human);
            shell_date(run->text, " %b %e %H:%M ", modified_ns);
        }
        SAY(run->text, "{}.log\n", W(component_at(run->world, id)->name));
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
    uint64_t bytes = 4096 + (logs ? logs_room(run) : state_of(run->world, run->machine)->disk_used);
    size_add(run->text, 0, human ? bytes : bytes / 1024, human);
    SAY(run->text, "\t{}\n", W(options.rest[0]));
    return true;
}

bool shell_ls(const struct shell_run *run)
{
    const struct world *world = run->world;
    struct shell_options options;
    if (!shell_options_read(run->words, "lhatr", "", &options) || options.count > 1)
        return false;
    if (options.count == 1 && strncmp(options.rest[0], "/var/log", 8) == 0) {
        logs_list(run, options.of['l'] != NULL, options.of['h'] != NULL);
    } else if (options.count == 1 && strncmp(options.rest[0], "/var/lib", 8) != 0) {
        return false;
    } else if (options.of['l']) {
        long_list(world, run->machine, options.of['h'] != NULL, run->text);
    } else {
        for (uint32_t file = 0; (file = next_file(world, run->machine, file)) != 0;)
            SAY(run->text, "{}\n", W(file_at(world, file)->name));
    }
    return true;
}

/* Debian's names of units and logs begin with these. */
static const char *const packages[KIND_COUNT] = {
    [KIND_STORE] = "redis",       [KIND_SENTINEL] = "redis-sentinel",
    [KIND_BALANCER] = "haproxy",  [KIND_RABBITMQ] = "rabbit",
    [KIND_KAFKA] = "kafka",       [KIND_MONITOR] = "prometheus",
    [KIND_POSTGRES] = "postgres", [KIND_MYSQL] = "mysql",
    [KIND_MARIADB] = "mariadb",   [KIND_PGBOUNCER] = "pgbouncer"};

uint32_t shell_service(const struct world *world, uint32_t machine, const char *name)
{
    char bare[NAME_BYTES];
    struct text text = TEXT(bare);
    text_add_bytes(&text, name, strcspn(name, "."));
    uint32_t id = component_find(world, bare);
    if (id != 0)
        return lives_on(world, id, machine) ? id : 0;
    while ((id = component_next(world, id, KIND_NONE)) != 0) {
        unsigned kind = component_at(world, id)->kind;
        if (lives_on(world, id, machine) && packages[kind] &&
            strncmp(bare, packages[kind], strlen(packages[kind])) == 0 &&
            (kind == KIND_SENTINEL) == (strstr(bare, "sentinel") != NULL))
            return id;
    }
    return 0;
}

/* All of a log or of a redis.conf.  False: there is no such file, and nothing was added. */
static bool content_add(const struct shell_run *run, const char *path)
{
    const char *base = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    uint32_t id = strstr(base, ".log") ? shell_service(run->world, run->machine, base) : 0;
    size_t from = run->text->used;
    struct command cat;
    if (id != 0) {
        component_log_add(run->world, id, run->text, COMPONENT_LOG_LINES);
        return true;
    }
    if (is_word(path, "/proc/loadavg")) {
        shell_loadavg(run);
        return true;
    }
    if (is_word(path, "/etc/os-release")) {
        text_add(
            run->text,
            "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nNAME=\"Debian GNU/Linux\"\n"
            "VERSION_ID=\"12\"\nVERSION=\"12 (bookworm)\"\nVERSION_CODENAME=bookworm\nID=debian\n");
        return true;
    }
    command_of(&cat, "cat", path, NULL);
    store_tell_machine(run->world, run->machine, &cat, run->text);
    if (strncmp(run->text->at + from, "cat: ", 5) != 0)
        return true;
    run->text->at[run->text->used = from] = 0;
    return false;
}

bool shell_cat(const struct shell_run *run)
{
    const char *path = command_word(run->words, 1);
    if (run->words->count == 2 && !content_add(run, path))
        SAY(run->text, "cat: {}: No such file or directory\n", W(path));
    return run->words->count == 2;
}

bool shell_grep(const struct shell_run *run)
{
    struct text *text = run->text;
    const char *part = command_word(run->words, 1), *path = command_word(run->words, 2);
    size_t kept = text->used;
    if (run->words->count != 3)
        return false;
    if (!content_add(run, path)) {
        SAY(text, "grep: {}: No such file or directory\n", W(path));
        return true;
    }
    for (char *line = text->at + kept, *end; (end = strchr(line, '\n')) != NULL; line = end + 1) {
        *end = 0;
        if (strstr(line, part) == NULL)
            continue;
        *end = '\n';
        memmove(text->at + kept, line, (size_t)(end + 1 - line));
        kept += (size_t)(end + 1 - line);
    }
    text->at[text->used = kept] = 0;
    return true;
}

/* -f ends with what is there. */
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
    if (first[0] == '-' && first[1] >= '0' && first[1] <= '9') /* tail -20f */
        for (lines = 0; *++first >= '0' && *first <= '9' && lines < UINT32_MAX;)
            lines = lines * 10 + (uint64_t)(*first - '0');
    if (!content_add(run, options.rest[0])) {
        SAY(text, "tail: cannot open '{}' for reading: No such file or directory\n",
            W(options.rest[0]));
        return true;
    }
    size_t at = text->used;
    while (at > from && (text->at[at - 1] != '\n' || lines-- > 0))
        at--;
    memmove(text->at + from, text->at + at, text->used - at + 1);
    text->used -= at - from;
    return true;
}
