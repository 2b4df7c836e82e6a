/* Maps Redis's data files to paths, and checks the server's access to them. See data_files.h. */
#include "sim/redis/persistence/data_files.h"

#include <string.h>

#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/server_log.h"
#include "sim/redis/store_state.h"

/* --- Paths ------------------------------------------------------------------------------------ */

uint32_t store_next_on_machine(const struct world *world, uint32_t machine, uint32_t id)
{
    do
        id = component_next(world, id, KIND_STORE);
    while (id != 0 && component_at(world, id)->machine != machine);
    return id;
}

void store_append_home(struct text *text, const struct world *world, uint32_t id)
{
    text_add(text, "/var/lib/redis");
    if (store_next_on_machine(world, component_at(world, id)->machine, 0) != id)
        text_printf(text, "-%s", component_at(world, id)->name);
}

void store_append_directory(struct text *text, const struct world *world, uint32_t id)
{
    if (store_at(world, id)->directory != 0)
        text_add(text, string_at(world, store_at(world, id)->directory));
    else
        store_append_home(text, world, id);
}

/* Appends the directory without a final slash, which is nothing for the root. */
static void store_append_path_prefix(struct text *text, const struct world *world, uint32_t id)
{
    if (strcmp(string_at(world, store_at(world, id)->directory), "/") != 0)
        store_append_directory(text, world, id);
}

const char *store_dump_name(const struct world *world, uint32_t id)
{
    const ref name = store_at(world, id)->dump_name;
    return name != 0 ? string_at(world, name) : "dump.rdb";
}

bool store_directory_is_read_only(const struct world *world, uint32_t id)
{
    const ref directory = store_at(world, id)->directory;
    if (directory == 0)
        return false;

    char home[FILE_PATH_BYTES];
    struct text text = TEXT(home);
    store_append_home(&text, world, id);
    text_add_char(&text, '/');
    return strncmp(string_at(world, directory), home, text.used) != 0;
}

static bool belongs_to_redis(const struct world *world, const struct file *file)
{
    return file->owner != 0 && component_at(world, file->owner)->kind == KIND_STORE;
}

bool store_has_aof_files(const struct world *world, uint32_t id)
{
    const uint32_t machine = component_at(world, id)->machine;
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;)
        if (file_at(world, file)->owner == id && strstr(file_at(world, file)->name, AOF_NAME))
            return true;
    return false;
}

static void keep_directory(struct world *world, uint32_t id, const char *name)
{
    const uint32_t file = file_find(world, id, name) == 0 ? file_add(world, id, name) : 0;
    if (file != 0)
        file_at(world, file)->attributes = REDIS_DIRECTORY_ATTRIBUTES;
}

void store_keep_directories(struct world *world, uint32_t id)
{
    if (store_at(world, id)->directory == 0)
        keep_directory(world, id, DATA_DIRECTORY);
    if (store_has_aof_files(world, id))
        keep_directory(world, id, AOF_DIRECTORY);
}

void file_append_path(struct text *text, const struct world *world, uint32_t file)
{
    const struct file *inode = file_at(world, file);
    if (inode->path != 0) {
        text_add(text, string_at(world, inode->path));
    } else if (!belongs_to_redis(world, inode)) {
        text_printf(text, "/var/lib/%s", inode->name);
    } else {
        store_append_path_prefix(text, world, inode->owner);
        if (strstr(inode->name, AOF_NAME))
            text_add(text, "/" AOF_DIRECTORY);
        if (strcmp(inode->name, "dump.rdb") == 0)
            text_printf(text, "/%s", store_dump_name(world, inode->owner));
        else if (strcmp(inode->name, DATA_DIRECTORY) != 0)
            text_printf(text, "/%s", inode->name);
    }
}

/* What a path means to Redis. */
struct data_path {
    uint32_t redis;          /* The server whose directory contains it, or 0. */
    const char *name;        /* The name by which that server opens it, or "". */
    enum data_format format; /* The format that the server expects there. */
};

static enum data_format aof_name_format(const char *name)
{
    if (strcmp(name, AOF_NAME) == 0)
        return DATA_RDB;
    if (strcmp(name, MANIFEST_NAME) == 0)
        return DATA_MANIFEST;
    if (strncmp(name, AOF_NAME ".", sizeof AOF_NAME) != 0 ||
        strlen(name) >= sizeof((struct file *)0)->name)
        return DATA_OTHER;
    const char *suffix = name + sizeof AOF_NAME + strspn(name + sizeof AOF_NAME, "0123456789");
    if (strcmp(suffix, ".base.rdb") == 0)
        return DATA_RDB;
    if (strcmp(suffix, ".base.aof") == 0)
        return DATA_AOF_BASE;
    return strcmp(suffix, ".incr.aof") == 0 ? DATA_AOF_INCR : DATA_OTHER;
}

static struct data_path data_path_parse(const struct world *world, uint32_t machine,
                                        const char *path)
{
    for (uint32_t id = 0; (id = store_next_on_machine(world, machine, id)) != 0;) {
        char directory[FILE_PATH_BYTES];
        store_append_path_prefix(&TEXT_CLEARED(directory), world, id);
        const size_t bytes = strlen(directory);
        if (strcmp(path, directory) == 0)
            return (struct data_path){id, DATA_DIRECTORY, DATA_FOLDER};
        if (strncmp(path, directory, bytes) != 0 || path[bytes] != '/')
            continue;
        const char *name = path + bytes + 1;
        if (strcmp(name, store_dump_name(world, id)) == 0)
            return (struct data_path){id, "dump.rdb", DATA_RDB};
        if (strcmp(name, AOF_DIRECTORY) == 0)
            return (struct data_path){id, name, DATA_FOLDER};
        const bool is_aof = strncmp(name, AOF_DIRECTORY "/", sizeof AOF_DIRECTORY) == 0;
        if (!is_aof && bytes == 0)
            continue; /* A server that runs in the root does not own the whole disk. */
        if (!is_aof)
            return (struct data_path){id, "", strcmp(name, AOF_NAME) == 0 ? DATA_RDB : DATA_OTHER};
        name += sizeof AOF_DIRECTORY;
        const enum data_format format = aof_name_format(name);
        return (struct data_path){id, format == DATA_OTHER ? "" : name, format};
    }
    return (struct data_path){0, "", DATA_OTHER};
}

bool data_path_accepts(const struct world *world, uint32_t machine, const char *path,
                       enum data_format format)
{
    const enum data_format expected = data_path_parse(world, machine, path).format;
    /* Redis recognizes a snapshot in a base file by its first bytes, whatever its name is. */
    return expected == DATA_OTHER || expected == format ||
           (expected == DATA_AOF_BASE && format == DATA_RDB);
}

/* --- Owners and modes ------------------------------------------------------------------------- */

/* Debian's unit has the umask 007. Redis creates snapshots with 0666, and other files with 0644. */
struct file_attributes data_file_attributes(const struct world *world, uint32_t file)
{
    const struct file *inode = file_at(world, file);
    if (inode->attributes.format != DATA_OTHER)
        return inode->attributes;
    if (!belongs_to_redis(world, inode))
        return (struct file_attributes){.mode = 0644};
    struct file_attributes attributes = {DATA_RDB, (uint16_t)ledger_member(world, inode->owner),
                                         0640, FILE_USER_REDIS, FILE_USER_REDIS};
    if (strstr(inode->name, ".manifest"))
        attributes.format = DATA_MANIFEST;
    else if (strstr(inode->name, ".incr"))
        attributes.format = DATA_AOF_INCR;
    else
        attributes.mode = 0660;
    if (strstr(inode->name, ".base.aof") ||
        (strstr(inode->name, "rewriteaof") &&
         parameter_get(world, inode->owner, STORE_AOF_USE_RDB_PREAMBLE) == 0))
        attributes.format = DATA_AOF_BASE;
    return attributes;
}

bool redis_may_access(const struct world *world, uint32_t file, unsigned access)
{
    return file_attributes_permit(data_file_attributes(world, file), FILE_USER_REDIS, access);
}

bool store_may_use_directory(const struct world *world, uint32_t id, const char *name,
                             unsigned access)
{
    const uint32_t parent = file_find(world, id, DATA_DIRECTORY);
    if ((access & FILE_WRITE) != 0 && store_directory_is_read_only(world, id))
        return false;
    if (parent == 0)
        return true;
    /* A missing directory is created in its parent. */
    const uint32_t directory = file_find(world, id, name);
    return redis_may_access(world, parent, FILE_SEARCH) &&
           redis_may_access(world, directory != 0 ? directory : parent, access | FILE_SEARCH);
}

bool store_check_temp_file(struct world *world, uint32_t id, const char *name)
{
    char directory[FILE_PATH_BYTES];
    if (store_may_use_directory(world, id, DATA_DIRECTORY, FILE_WRITE))
        return true;
    store_append_directory(&TEXT(directory), world, id);
    redis_log_warning(world, id,
                      "Failed opening the temp RDB file %s (in server root dir %s) for saving: "
                      "%s",
                      name, directory,
                      store_directory_is_read_only(world, id) ? "Read-only file system"
                                                              : "Permission denied");
    return false;
}

/* --- Changes while Redis runs ----------------------------------------------------------------- */

uint32_t data_file_find_writer(const struct world *world, uint32_t file)
{
    uint32_t id = 0;
    do
        id = store_next_on_machine(world, file_at(world, file)->machine, id);
    while (id != 0 && store_at(world, id)->aof.file != file);
    return id;
}

bool data_file_is_busy(const struct world *world, uint32_t file)
{
    const struct file *inode = file_at(world, file);
    if (!belongs_to_redis(world, inode) || inode->name[0] == 0)
        return false;
    const struct store *store = store_at(world, inode->owner);
    if (store->loading != LOADING_NO || store->busy == BUSY_OPEN || store->busy == BUSY_SWITCH)
        return true;
    return strncmp(inode->name, "temp", 4) == 0 &&
           (child_active(world, inode->owner) || store->children[1].file == file ||
            store->save_file == file || store->repl.transfer.file == file ||
            store->aof.file == file);
}

bool data_file_may_move(const struct world *world, uint32_t file, const char *path)
{
    const uint32_t writer = data_file_find_writer(world, file);
    const struct data_path target = data_path_parse(world, file_at(world, file)->machine, path);
    if (writer == 0 || target.redis == 0)
        return true;
    const struct label name = aof_incr_name(store_at(world, writer)->manifest[MANIFEST_LAST]);
    return target.redis == writer && (target.name[0] == 0 || strcmp(target.name, name.string) == 0);
}

static void note_changed_file(struct world *world, const struct file *file)
{
    if (belongs_to_redis(world, file) && file->name[0] != 0)
        store_at(world, file->owner)->files_changed = 1;
}

static void drop_file_name(struct world *world, uint32_t file)
{
    struct file *inode = file_at(world, file);
    inode->attributes = data_file_attributes(world, file);
    if (inode->path != 0)
        string_give(world, inode->path);
    inode->path = 0;
    memset(inode->name, 0, sizeof inode->name);
}

void data_file_link(struct world *world, uint32_t file, const char *path)
{
    struct file *inode = file_at(world, file);
    const struct data_path target = data_path_parse(world, inode->machine, path);
    note_changed_file(world, inode);
    drop_file_name(world, file);
    inode->owner = target.redis;
    text_add(&TEXT(inode->name), target.name);
    if (target.name[0] == 0)
        inode->path = string_take(world, path);
    note_changed_file(world, inode);
}

/* Turns the files that the server opens by name into ordinary files at the same paths. An orphaned
 * child may still be writing a temporary file, which therefore stays with the server. */
static void store_release_files(struct world *world, uint32_t id)
{
    store_keep_directories(world, id);
    for (uint32_t file = 0;
         (file = file_next(world, component_at(world, id)->machine, file)) != 0;) {
        struct file *inode = file_at(world, file);
        if (inode->owner != id || inode->name[0] == 0 || strncmp(inode->name, "temp", 4) == 0)
            continue;

        char path[FILE_PATH_BYTES];
        file_append_path(&TEXT(path), world, file);
        drop_file_name(world, file);
        inode->path = string_take(world, path);
    }
}

void store_set_data_paths(struct world *world, uint32_t id, const char *directory,
                          const char *dump_name)
{
    struct store *store = store_at(world, id);
    const uint32_t machine = component_at(world, id)->machine;
    char path[FILE_PATH_BYTES];
    store_append_directory(&TEXT(path), world, id);
    if (strcmp(path, directory) == 0 && strcmp(store_dump_name(world, id), dump_name) == 0)
        return;

    store_release_files(world, id);
    string_give(world, store->directory);
    string_give(world, store->dump_name);
    store_append_home(&TEXT(path), world, id);
    store->directory = strcmp(path, directory) == 0 ? 0 : string_take(world, directory);
    store->dump_name = string_take(world, dump_name);
    store->files_changed = 1;

    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;) {
        const struct file *inode = file_at(world, file);
        text_add(&TEXT(path), string_at(world, inode->path));
        if (inode->path != 0 && data_path_parse(world, machine, path).redis == id &&
            data_path_accepts(world, machine, path, (enum data_format)inode->attributes.format))
            data_file_link(world, file, path);
    }
}

void data_file_unlink(struct world *world, uint32_t file)
{
    const uint32_t writer = data_file_find_writer(world, file);
    note_changed_file(world, file_at(world, file));
    if (writer == 0) {
        file_remove(world, file);
        return;
    }
    drop_file_name(world, file);
    file_at(world, file)->owner = writer;
    file_at(world, file)->unlinked = 1;
}

void store_close_unlinked(struct world *world, uint32_t id)
{
    const uint32_t machine = component_at(world, id)->machine;
    for (uint32_t file = file_next(world, machine, 0), next; file != 0; file = next) {
        next = file_next(world, machine, file);
        if (file_at(world, file)->unlinked != 0 && data_file_find_writer(world, file) == 0)
            file_remove(world, file);
    }
}

void data_file_overwritten(struct world *world, uint32_t file)
{
    const uint32_t writer = data_file_find_writer(world, file);
    note_changed_file(world, file_at(world, file));
    if (writer == 0)
        return;
    /* The server's next commands do not continue the commands that the file now ends with. */
    struct vector *buffered = &store_at(world, writer)->aof_runs;
    if (buffered->count != 0)
        ((struct aof_segment *)vector_at(&world->region, buffered, 0))->joins = 0;
    aof_break(world, writer);
}

/* --- Snapshots -------------------------------------------------------------------------------- */

bool store_can_fork(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return !child_active(world, id) && !rewrite_runs(world, id) && store->save_file == 0 &&
           store->exiting == 0 && !component_at(world, id)->paused;
}

struct snapshot_summary file_snapshot_summary(const struct world *world, uint32_t file)
{
    if (file == 0 || data_file_attributes(world, file).format != DATA_RDB)
        return (struct snapshot_summary){0};
    const struct file *inode = file_at(world, file);
    if (inode->length < inode->mark[SNAPSHOT_BYTES] || inode->damage.count != 0)
        return (struct snapshot_summary){0};
    return (struct snapshot_summary){file, inode->mark[SNAPSHOT_KEYS]};
}

struct snapshot_summary store_dump_summary(const struct world *world, uint32_t id)
{
    return file_snapshot_summary(world, file_find(world, id, "dump.rdb"));
}

struct snapshot_summary machine_best_snapshot(const struct world *world, uint32_t machine)
{
    struct snapshot_summary best = {0};
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;) {
        const struct snapshot_summary candidate = file_snapshot_summary(world, file);
        if (best.file == 0 || candidate.keys > best.keys)
            best = candidate;
    }
    return best;
}
