/*
 * Implements cp, mv, scp, install and redis-cli --rdb. A copy reaches the target's page cache at
 * once, and writeback then takes the disk's time.
 */
#include "sim/redis/store_state.h"
#include "sim/redis/server_log.h"
#include "sim/server/app/app.h"
#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/file_change.h"

static bool change_is(const struct file_change *change, const char *tool)
{
    return str_equals(command_word(change->run->words, 0), tool);
}

/* Returns why open(2) would not let the user write the target, or NULL. */
static const char *target_open_error(const struct file_change *change,
                                     const struct file_operand *target, bool is_directory)
{
    const size_t bytes = strlen(target->name);
    if (!is_directory && bytes != 0 && target->name[bytes - 1] == '/')
        return NOT_A_DIRECTORY;
    if (target->entry.source == TREE_NONE || change_is(change, "mv"))
        return file_change_parent_error(change, target);
    return file_change_permits(change, target, FILE_WRITE) ? NULL : PERMISSION_DENIED;
}

static bool check_same_type(struct file_change *change, const struct file_operand *from,
                            const struct file_operand *to)
{
    const bool is_directory = tree_entry_is_directory(&from->entry);
    if (to->entry.source == TREE_NONE || tree_entry_is_directory(&to->entry) == is_directory)
        return true;
    if (is_directory)
        return file_change_fail(change, "cannot overwrite non-directory '%s' with directory '%s'",
                                to->name, from->name);
    return file_change_fail(change, "cannot overwrite directory '%s' with non-directory", to->name);
}

/* Refuses the command if it would give a program a file that cannot be simulated. */
static bool transfer_check_config(struct file_change *change, const struct file_operand *from,
                                  const struct file_operand *to)
{
    struct world *world = change->run->world;
    const uint32_t id = config_files_find(world, to->tree.machine, to->entry.path);
    if (!change->is_dry_run ||
        (id == 0 && app_find_reader(world, to->tree.machine, to->entry.path) == 0))
        return true;

    char contents[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(contents);
    config_files_open(world, from->tree.machine, from->entry.path, &text);
    if (id == 0 && text.used > TEXT_FILE_BYTES_MAX)
        return error_set(change->run->error, ERROR_CONFIG_TOO_LARGE, 0,
                         GROUPED(TEXT_FILE_BYTES_MAX));
    if (id == 0)
        return app_check_edit(world, &(struct app_edit){to->tree.machine, to->entry.path, contents},
                              change->run->error);
    return config_files_accepts(world, id, &text, change->run->error);
}

/* --- cp and scp ------------------------------------------------------------------------------- */

/* An existing target keeps its owner and mode unless they are preserved, and scp never preserves
 * the owner. */
static void copy_contents(struct file_change *change, const struct file_operand *from,
                          const struct file_operand *to)
{
    struct world *world = change->run->world;
    const char *const *flags = change->options.values;
    struct file *copy = file_at(world, to->entry.id);
    const bool preserves = flags['a'] || flags['p'], is_scp = change_is(change, "scp");
    const enum file_error error = file_copy(world, to->entry.id, from->entry.id);
    copy->attributes = from->entry.attributes;
    if (preserves)
        copy->modified_ns = file_at(world, from->entry.id)->modified_ns;
    else if (copy->attributes.format != DATA_LINK)
        copy->attributes.mode = to->entry.attributes.mode;
    if (!preserves || is_scp || change->run->user != FILE_USER_ROOT) {
        copy->attributes.user = to->entry.attributes.user;
        copy->attributes.group = to->entry.attributes.group;
    }
    data_file_overwritten(world, to->entry.id);
    if (error != FILE_OK) {
        file_change_fail(change, "error writing '%s': %s", to->name, file_strerror(error));
    } else if (is_scp && !flags['q'] && !tree_entry_is_directory(&from->entry)) {
        static const char *const units[] = {"", "KB", "MB", "GB"};
        uint64_t size = copy->length;
        unsigned unit = 0;
        for (; size >= 10000 && unit < 3; unit++)
            size = (size + 512) / 1024;
        SAY(change->run->text, "{-27} 100% {4}{}\n", W(tree_entry_name(&from->entry)), N(size),
            W(units[unit]));
    } else if (!is_scp && flags['v']) {
        text_printf(change->run->text, "'%s' -> '%s'\n", from->name, to->name);
    }
}

static bool copy_check_access(struct file_change *change, const struct file_operand *from,
                              const struct file_operand *to)
{
    const bool is_directory = tree_entry_is_directory(&from->entry);
    if (machine_state_of(from->tree.world, from->tree.machine)->disk.fails)
        return file_change_fail(change, "error reading '%s': Input/output error", from->name);
    if (!file_change_permits(change, from, FILE_READ))
        return file_change_fail(change, "cannot open '%s' for reading: " PERMISSION_DENIED,
                                from->name);
    const char *reason = target_open_error(change, to, is_directory);
    /* The dry run has not created the parent, but must still check and count the files in it. */
    if (reason == NULL || change->planned_files != 0)
        return true;
    if (change_is(change, "scp"))
        return file_change_fail(change, "%s \"%s\": %s",
                                to->tree.machine == change->run->machine ? "open local"
                                                                         : "dest open",
                                to->name, reason);
    return file_change_fail(change, "cannot create %s '%s': %s",
                            is_directory ? "directory" : "regular file", to->name, reason);
}

static void copy_entry(struct file_change *change, const struct file_operand *from,
                       struct file_operand *to)
{
    const struct file_attributes attributes = from->entry.attributes;
    if (change->options.values['n'] && to->entry.source != TREE_NONE &&
        attributes.format != DATA_FOLDER)
        return;
    if (attributes.format == DATA_LINK && change_is(change, "scp")) {
        struct file_operand target = *from;
        file_change_follow(change, &target);
        if (target.entry.attributes.format == DATA_TEXT)
            copy_entry(change, &target, to);
        return;
    }
    if (attributes.format != DATA_LINK && !change_is(change, "install"))
        file_change_follow(change, to);

    const bool is_config_directory = str_equals(from->entry.path, "/etc/redis");
    if ((!is_config_directory && !file_change_check_data(change, from)) ||
        !transfer_check_config(change, from, to) || !check_same_type(change, from, to) ||
        !copy_check_access(change, from, to) ||
        !file_change_open(change, to, (enum data_format)attributes.format, attributes.mode))
        return;
    if (!change->is_dry_run && to->entry.source == TREE_DISK && !is_config_directory)
        copy_contents(change, from, to);
    for (struct tree_entry next = {0}; file_tree_next(from->tree, from->entry.path, &next);) {
        const struct file_operand child = file_operand_child(from, tree_entry_name(&next));
        struct file_operand target = file_operand_child(to, tree_entry_name(&next));
        copy_entry(change, &child, &target);
    }
}

/* --- mv --------------------------------------------------------------------------------------- */

static bool move_entry(struct file_change *change, const struct file_operand *from,
                       const struct file_operand *to)
{
    struct world *world = change->run->world;
    if (!file_change_check_removable(change, from) || !transfer_check_config(change, from, to) ||
        !file_change_check_target(change, to, (enum data_format)from->entry.attributes.format) ||
        (to->entry.source != TREE_NONE && !file_change_check_removable(change, to)))
        return false;
    if (from->entry.source == TREE_DISK &&
        !data_file_may_move(world, from->entry.id, to->entry.path))
        return file_change_refuse(change, ERROR_PATH_BUSY, tree_entry_name(&from->entry));
    if (!change->is_dry_run) {
        if (to->entry.source != TREE_NONE)
            data_file_unlink(world, to->entry.id);
        data_file_link(world, from->entry.id, to->entry.path);
    }
    for (struct tree_entry next = {0}; file_tree_next(from->tree, from->entry.path, &next);) {
        const struct file_operand child = file_operand_child(from, tree_entry_name(&next));
        const struct file_operand target = file_operand_child(to, tree_entry_name(&next));
        move_entry(change, &child, &target);
    }
    return true;
}

static void move_operand(struct file_change *change, const struct file_operand *from,
                         const struct file_operand *to)
{
    if ((change->options.values['n'] && to->entry.source != TREE_NONE) ||
        !check_same_type(change, from, to))
        return;
    const char *reason = target_open_error(change, to, tree_entry_is_directory(&from->entry));
    if (reason == NULL)
        reason = file_change_parent_error(change, from);
    if (file_operand_is_dots(from))
        reason = "Device or resource busy";
    else if (reason == NULL && file_tree_next(to->tree, to->entry.path, &(struct tree_entry){0}))
        reason = "Directory not empty";
    if (reason != NULL)
        file_change_fail(change, "cannot move '%s' to '%s': %s", from->name, to->name, reason);
    else if (move_entry(change, from, to) && !change->is_dry_run && change->options.values['v'])
        text_printf(change->run->text, "renamed '%s' -> '%s'\n", from->name, to->name);
}

/* --- install ---------------------------------------------------------------------------------- */

/* Unlike cp, install replaces the target with a new file, and -b keeps the old one as TARGET~. */
static void install_operand(struct file_change *change, const struct file_operand *from,
                            struct file_operand *to)
{
    const char *const *flags = change->options.values;
    const uint8_t user = (uint8_t)change->run->user;
    struct file_attributes attributes = from->entry.attributes;
    attributes.user = attributes.group = user;
    attributes.mode = flags['m'] ? 0 : 0755;
    if (flags['o'] && !shell_parse_user(flags['o'], false, &attributes.user)) {
        file_change_fail(change, "invalid user '%s'", flags['o']);
        return;
    }
    if (flags['g'] && !shell_parse_user(flags['g'], true, &attributes.group)) {
        file_change_fail(change, "invalid group '%s'", flags['g']);
        return;
    }
    if (flags['m'] && chmod_edit(flags['m'], &attributes) != NULL) {
        file_change_fail(change, "invalid mode '%s'", flags['m']);
        return;
    }
    if (!check_same_type(change, from, to) || !copy_check_access(change, from, to))
        return;

    if (flags['b'] && to->entry.source != TREE_NONE) {
        char name[FILE_PATH_BYTES + 1];
        text_printf(&TEXT(name), "%s~", to->entry.path);
        if (str_equals(name, from->entry.path)) {
            file_change_fail(change, "backing up '%s' might destroy source;  '%s' not copied",
                             to->name, from->name);
            return;
        }
        const struct file_operand backup = file_change_find(change, to->tree.machine, "/", name);
        if (!check_same_type(change, to, &backup) || !move_entry(change, to, &backup))
            return;
    } else if (!change->is_dry_run && to->entry.source == TREE_DISK) {
        data_file_unlink(change->run->world, to->entry.id);
    }

    to->entry = file_tree_find_link(to->tree, "/", to->entry.path);
    copy_entry(change, from, to);
    if (!change->is_dry_run && to->entry.source == TREE_DISK)
        file_at(change->run->world, to->entry.id)->attributes = attributes;
}

/* --- Operands --------------------------------------------------------------------------------- */

/* Looks up an operand, which for scp may be [USER@]HOST:PATH. Returns false if ssh fails. */
static bool transfer_find(struct file_change *change, unsigned index, struct file_operand *file)
{
    const struct shell_run *run = change->run;
    const char *word = change->options.operands[index], *colon = word + strcspn(word, ":/");
    if (*colon != ':' || colon == word || !change_is(change, "scp")) {
        *file = file_change_operand(change, index);
        return true;
    }
    char login[NAME_BYTES];
    struct probe probe = probe_begin(run);
    struct shell_host host;
    uint32_t listener;
    text_add_bytes(&TEXT(login), word, (size_t)(colon - word));
    const char *name = strchr(login, '@') ? strchr(login, '@') + 1 : login;
    const bool is_known = probe_resolve(run->world, run->machine, name, &host);
    const enum probe_result result =
        is_known ? probe_connect(&probe, run->machine, &host, 22, TIME_NEVER, &listener)
                 : PROBE_REFUSED;
    if (result == PROBE_OPEN) {
        *file = file_change_find(change, host.machine, "/root", colon[1] != 0 ? colon + 1 : ".");
        return true;
    }
    if (change->is_dry_run)
        return false;
    if (is_known)
        SAY(run->text, "ssh: connect to host {} port 22: {}\n", W(name), W(probe_strerror(result)));
    else
        SAY(run->text, "ssh: Could not resolve hostname {}: Name or service not known\n", W(name));
    return file_change_fail(change, "Connection closed");
}

static bool transfer_check_source(struct file_change *change, const struct file_operand *from)
{
    const bool is_scp = change_is(change, "scp"),
               is_local = from->tree.machine == change->run->machine;
    if (from->entry.source == TREE_NONE) {
        if (!is_scp)
            return file_change_fail(change, "cannot stat '%s': " NO_SUCH_FILE, from->name);
        return file_change_fail(change, is_local ? "stat local \"%s\": %s" : "%s: %s", from->name,
                                NO_SUCH_FILE);
    }
    if (!tree_entry_is_directory(&from->entry) || change->is_recursive || change_is(change, "mv"))
        return true;
    if (!is_scp)
        return file_change_fail(change, "-r not specified; omitting directory '%s'", from->name);
    return file_change_fail(change,
                            is_local ? "local \"%s\" is not a regular file"
                                     : "download %s/: not a regular file",
                            from->name);
}

/* mv and a recursive cp handle a link itself, and install replaces a link at its target. */
static void transfer_follow_links(struct file_change *change, struct file_operand *from,
                                  struct file_operand *to)
{
    if (change_is(change, "mv"))
        return;
    if (!change->is_recursive)
        file_change_follow(change, from);
    if (from->entry.attributes.format != DATA_LINK && !change_is(change, "install"))
        file_change_follow(change, to);
}

static void transfer_apply(struct file_change *change)
{
    const unsigned sources = change->options.operand_count - 1;
    const bool is_move = change_is(change, "mv");
    struct file_operand target, from;
    if (!transfer_find(change, sources, &target))
        return;
    const bool is_directory =
        tree_entry_is_directory(&target.entry) && !change->options.values['T'];
    if (sources > 1 && !is_directory) {
        file_change_fail(change, "target '%s': %s", target.name,
                         target.entry.source == TREE_NONE ? NO_SUCH_FILE : NOT_A_DIRECTORY);
        return;
    }
    for (unsigned i = 0; i < sources; i++) {
        if (!transfer_find(change, i, &from))
            continue;
        struct file_operand to = target;
        if (is_directory)
            to = file_operand_child(
                &target, file_operand_is_dots(&from) ? "." : tree_entry_name(&from.entry));
        transfer_follow_links(change, &from, &to);
        if (!transfer_check_source(change, &from))
            continue;

        const bool is_inside = from.tree.machine == to.tree.machine &&
                               file_tree_contains(from.entry.path, to.entry.path);
        if (is_inside && str_equals(from.entry.path, to.entry.path))
            file_change_fail(change, "'%s' and '%s' are the same file", from.name, to.name);
        else if (is_inside && tree_entry_is_directory(&from.entry))
            file_change_fail(change,
                             is_move ? "cannot move '%s' to a subdirectory of itself, '%s'"
                                     : "cannot copy a directory, '%s', into itself, '%s'",
                             from.name, to.name);
        else if (is_move)
            move_operand(change, &from, &to);
        else if (change_is(change, "install"))
            install_operand(change, &from, &to);
        else
            copy_entry(change, &from, &to);
    }
}

bool shell_cp(const struct shell_run *run)
{
    return file_change_run(run, "arRpnfvT", 2, transfer_apply);
}

bool shell_install(const struct shell_run *run)
{
    return file_change_run(run, "bvTo:g:m:", 2, transfer_apply);
}

bool shell_mv(const struct shell_run *run)
{
    return file_change_run(run, "nfvT", 2, transfer_apply);
}

bool shell_scp(const struct shell_run *run)
{
    return file_change_run(run, "rpqvC3Oo:i:", 2, transfer_apply);
}

/* --- redis-cli --rdb -------------------------------------------------------------------------- */

/* Returns the server if it would accept SYNC. Otherwise appends the error and returns 0. */
static uint32_t download_connect(const struct file_change *change, struct text *text)
{
    const struct shell_run *run = change->run;
    const char *const *flags = change->options.values,
                      *name = flags['h'] ? flags['h'] : "127.0.0.1";
    struct probe probe = probe_begin(run);
    struct shell_host host;
    uint64_t port = 6379;
    uint32_t id = 0;
    const bool is_known = shell_parse_number(flags['p'], 65535, &port) &&
                          probe_resolve(run->world, run->machine, name, &host);
    const enum probe_result result =
        is_known ? probe_connect(&probe, run->machine, &host, port, TIME_NEVER, &id)
                 : PROBE_REFUSED;
    if (result != PROBE_OPEN) {
        SAY(text, "Could not connect to Redis at {}:{}: {}\n", W(name), N(port),
            W(is_known ? probe_strerror(result) : "Name or service not known"));
        return 0;
    }
    text_add(text, "sending REPLCONF capa eof\nsending REPLCONF rdb-only 1\n");
    const char *refusal = NULL;
    if (id == 0 || component_at(run->world, id)->kind != KIND_STORE)
        refusal = "ERR unknown command 'SYNC', with args beginning with: ";
    else if (store_at(run->world, id)->loading != LOADING_NO)
        refusal = "LOADING Redis is loading the dataset in memory";
    else if (repl_of(run->world, id)->master != 0 &&
             repl_of(run->world, id)->state != LINK_CONNECTED)
        refusal = "NOMASTERLINK Can't SYNC while not connected with my master";
    if (refusal == NULL)
        return id;
    text_printf(text, "SYNC with master failed: -%s\n", refusal);
    return 0;
}

/* The server forks as it does for a replica, so a backup costs it the same CPU time and memory. */
static bool download_snapshot(const struct shell_run *run, uint32_t id,
                              const struct file_operand *to)
{
    struct world *world = run->world;
    const bool is_diskless = parameter_get(world, id, STORE_REPL_DISKLESS_SYNC) != 0;
    const struct child *child = &store_at(world, id)->children[0];
    const uint64_t bytes = rdb_file_bytes(world, id);
    struct file *copy = file_at(world, to->entry.id);
    uint64_t written;
    redis_log_notice(world, id, "Starting BGSAVE for SYNC with target: %s",
                     is_diskless ? "replicas sockets" : "disk");
    if (!(is_diskless ? child_fork(world, id, CHILD_SOCKET, bytes) : rdb_background(world, id))) {
        text_add(run->text,
                 "SYNC with master failed: -ERR BGSAVE failed, replication can't continue\n");
        return false;
    }
    copy->attributes = to->entry.attributes;
    copy->attributes.format = DATA_RDB;
    copy->attributes.source = (uint16_t)ledger_member(world, id);
    file_truncate(world, to->entry.id, 0);
    snapshot_describe(world, id, to->entry.id, child->position, child->keys, bytes);
    const enum file_error error = file_append(world, to->entry.id, bytes, &written);
    data_file_overwritten(world, to->entry.id);
    loop_next(world, id);
    if (is_diskless)
        SAY(run->text,
            "SYNC sent to master, writing bytes of bulk transfer until EOF marker to '{}'\n",
            W(to->name));
    else
        SAY(run->text, "SYNC sent to master, writing {} bytes to '{}'\n", N(bytes), W(to->name));
    if (error != FILE_OK)
        text_printf(run->text, "Error writing data to file: %s\n", file_strerror(error));
    else
        SAY(run->text,
            is_diskless ? "Transfer finished with success after {} bytes\n"
                        : "Transfer finished with success.\n",
            N(bytes));
    return error == FILE_OK;
}

static bool download_run(struct file_change *change, struct text *text)
{
    const struct shell_run *run = change->run;
    const char *path = change->options.values['O'];
    if (path == NULL || str_equals(path, "-"))
        return error_set(run->error, ERROR_TOOL_WORDS, 0, "redis-cli", "[-h HOST] --rdb FILE");
    const uint32_t id = download_connect(change, text);
    if (id == 0)
        return false;
    if (!store_can_fork(run->world, id))
        return file_change_refuse(change, ERROR_PATH_BUSY, "BGSAVE");
    struct file_operand to = file_change_find(change, run->machine, run->directory, path);
    const char *reason = tree_entry_is_directory(&to.entry) ? "Is a directory"
                                                            : target_open_error(change, &to, false);
    if (reason != NULL) {
        text_printf(text, "Error opening '%s': %s\n", path, reason);
        return false;
    }
    return file_change_open(change, &to, DATA_RDB, 0644) &&
           (change->is_dry_run || download_snapshot(run, id, &to));
}

static void download_apply(struct file_change *change)
{
    char discarded[1];
    if (change->is_dry_run)
        download_run(change, &TEXT(discarded));
    else if (!download_run(change, change->run->text))
        error_exit(change->run->error, 1);
}

bool shell_redis_rdb(const struct shell_run *run)
{
    return file_change_run(run, "ch:p:O:", 0, download_apply);
}
