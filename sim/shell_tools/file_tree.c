/* Enumerates the directory tree of a simulated machine. See file_tree.h. */
#include "sim/shell_tools/file_tree.h"

#include "sim/balancer/nginx_package.h"
#include "sim/redis/cluster_view.h"
#include "sim/server/app/app.h"
#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/internal.h"
#include "sim/shell_tools/services.h"

#define GROUP_UTMP FILE_USERS
#define JAR_BYTES  68214731u

const char *file_tree_user_name(unsigned user, bool is_group)
{
    static const char *const names[] = {"root", "redis", "nobody", [GROUP_UTMP] = "utmp"};
    return is_group && user == FILE_USER_NOBODY ? "nogroup" : names[user];
}

/* --- Paths ------------------------------------------------------------------------------------ */

void file_tree_resolve(struct text *text, const char *directory, const char *path)
{
    const bool is_home = path[0] == '~' && (path[1] == 0 || path[1] == '/');
    text_clear(text);
    if (path[0] != '/')
        file_path_append(text, is_home ? "/root" : directory);
    file_path_append(text, path + is_home);
    if (text->used == 0)
        text_add_char(text, '/');
}

void file_tree_join(struct text *text, const char *directory, const char *name)
{
    const bool needs_slash = directory[0] != 0 && directory[strlen(directory) - 1] != '/';
    text_printf(text, "%s%s%s", directory, needs_slash ? "/" : "", name);
}

bool file_tree_contains(const char *directory, const char *path)
{
    const size_t bytes = strlen(directory);
    return strncmp(path, directory, bytes) == 0 &&
           (bytes == 1 || path[bytes] == 0 || path[bytes] == '/');
}

/* --- Enumeration ------------------------------------------------------------------------------ */

struct tree_walk {
    struct file_tree tree;
    const char *directory;
    tree_visitor *visit;
    void *user;
};

static void walk_emit(const struct tree_walk *walk, const char *path, enum tree_source source,
                      uint32_t id, struct file_attributes attributes)
{
    size_t parent_bytes = (size_t)(strrchr(path, '/') - path);
    if (source == TREE_DISK && attributes.format == DATA_OTHER)
        parent_bytes = strlen("/var/lib");
    const size_t compared = parent_bytes == 0 ? 1 : parent_bytes;
    if (walk->directory != NULL && (path[1] == 0 || strncmp(path, walk->directory, compared) != 0 ||
                                    walk->directory[compared] != 0))
        return;
    struct tree_entry entry = {"", (uint32_t)parent_bytes + 1, source, id, attributes};
    text_add(&TEXT(entry.path), path);
    if (entry.name_offset < sizeof entry.path)
        walk->visit(walk->user, &entry);
}

/* The simulation starts on the first of a month, when logrotate has just emptied the logs. */
static void walk_debian(const struct tree_walk *walk)
{
    static const struct {
        const char *paths;
        uint32_t bytes;
        struct file_attributes attributes;
    } rows[] = {
        {"/ /bin /boot /dev /etc /home /lib /media /mnt /opt /proc /run /sbin /srv /sys /usr /var "
         "/var/backups /var/cache /var/lib /var/local /var/log /var/mail /var/opt /var/spool "
         "/var/log/apt /var/log/journal /etc/systemd /etc/systemd/system /lib/systemd "
         "/lib/systemd/system",
         0,
         {.format = DATA_FOLDER, .mode = 0755}},
        {"/root", 0, {.format = DATA_FOLDER, .mode = 0700}},
        {"/tmp /var/tmp", 0, {.format = DATA_FOLDER, .mode = 01777}},
        {"/etc/hostname /etc/hosts /etc/os-release /var/log/alternatives.log /var/log/dpkg.log",
         0,
         {.mode = 0644}},
        {"/var/log/btmp", 0, {.mode = 0660, .group = GROUP_UTMP}},
        {"/var/log/lastlog", 292, {.mode = 0664, .group = GROUP_UTMP}},
        {"/var/log/wtmp", 2304, {.mode = 0664, .group = GROUP_UTMP}}};
    char path[32];
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        for (const char *list = rows[i].paths; text_list_next(&list, path, sizeof path);)
            walk_emit(walk, path, TREE_DEBIAN, rows[i].bytes, rows[i].attributes);
}

static void walk_implied_directories(const struct tree_walk *walk, uint32_t id)
{
    const struct world *world = walk->tree.world;
    char path[FILE_PATH_BYTES];
    struct text text = TEXT(path);
    store_append_directory(&text, world, id);
    if (store_directory_is_read_only(world, id))
        return;
    if (file_find(world, id, DATA_DIRECTORY) == 0)
        walk_emit(walk, path, TREE_IMPLIED, id, REDIS_DIRECTORY_ATTRIBUTES);
    text_add(&text, "/" AOF_DIRECTORY);
    if (file_find(world, id, AOF_DIRECTORY) == 0 && store_has_aof_files(world, id))
        walk_emit(walk, path, TREE_IMPLIED, id, REDIS_DIRECTORY_ATTRIBUTES);
}

static void walk_processes(const struct tree_walk *walk)
{
    const struct world *world = walk->tree.world;
    struct file_attributes packaged = {DATA_OTHER, 0, 0640, FILE_USER_REDIS, FILE_USER_REDIS};
    bool has_package[2] = {false}; /* The first Redis and Sentinel use the packages' paths. */
    bool has_mysql = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        if (!is_process_on_machine(world, id, walk->tree.machine))
            continue;
        char path[FILE_PATH_BYTES];
        const bool is_store = component_at(world, id)->kind == KIND_STORE;
        if ((is_store || component_at(world, id)->kind == KIND_SENTINEL) &&
            !has_package[is_store]) {
            has_package[is_store] = true;
            text_printf(&TEXT(path), "/var/log/redis/redis-%s.log",
                        is_store ? "server" : "sentinel");
            walk_emit(walk, path, TREE_LOG, id, packaged);
        } else if (component_at(world, id)->kind == KIND_BALANCER &&
                   id == service_find_nginx(world, walk->tree.machine)) {
            const struct file_attributes log = {.mode = 0640};
            walk_emit(walk, "/var/log/nginx", TREE_DEBIAN, 0,
                      (struct file_attributes){.format = DATA_FOLDER, .mode = 0755});
            walk_emit(walk, "/var/log/nginx/access.log", TREE_ACCESS_LOG, id, log);
            walk_emit(walk, "/var/log/nginx/error.log", TREE_LOG, id, log);
        } else if (component_at(world, id)->kind == KIND_MYSQL && !has_mysql) {
            has_mysql = true;
            walk_emit(walk, "/var/log/mysql", TREE_DEBIAN, 0,
                      (struct file_attributes){.format = DATA_FOLDER, .mode = 0750});
            walk_emit(walk, "/var/log/mysql/error.log", TREE_LOG, id,
                      (struct file_attributes){.mode = 0640});
        } else {
            text_printf(&TEXT(path), "/var/log/%s.log", component_at(world, id)->name);
            walk_emit(walk, path, TREE_LOG, id, (struct file_attributes){.mode = 0644});
        }
        if (config_files_path(world, id)[0] == '/' && !config_files_inode(world, id)->is_missing)
            walk_emit(walk, config_files_path(world, id), TREE_CONFIG, id,
                      config_inode_attributes(config_files_inode(world, id)));
        if (app_append_jar_path(&TEXT_CLEARED(path), world, id))
            walk_emit(walk, path, TREE_DEBIAN, JAR_BYTES, (struct file_attributes){.mode = 0644});
        service_append_unit_path(&TEXT_CLEARED(path), world, id);
        walk_emit(walk, path, TREE_DEBIAN, 0, (struct file_attributes){.mode = 0644});
        if (is_store)
            walk_implied_directories(walk, id);
        if (is_cluster_node(world, id)) {
            struct text text = TEXT(path);
            store_append_home(&text, world, id);
            text_add(&text, "/nodes.conf");
            walk_emit(walk, path, TREE_NODES, id, packaged);
        }
    }
    if (!has_package[0] && !has_package[1])
        return;
    packaged = REDIS_DIRECTORY_ATTRIBUTES;
    walk_emit(walk, "/var/log/redis", TREE_DEBIAN, 0, packaged);
    packaged.mode = 02770;
    walk_emit(walk, "/etc/redis", TREE_DEBIAN, 0, packaged);
}

static void walk_nginx_package(const struct tree_walk *walk)
{
    if (!nginx_package_is_generated(walk->tree.world, walk->tree.machine))
        return;
    for (const struct nginx_package_file *row = nginx_package_files; row->path != NULL; row++)
        walk_emit(walk, row->path, TREE_GENERATED, 0, text_file_attributes(row->format));
}

void file_tree_visit(struct file_tree tree, const char *directory, tree_visitor *visit, void *user)
{
    const struct tree_walk walk = {tree, directory, visit, user};
    walk_debian(&walk);
    walk_processes(&walk);
    walk_nginx_package(&walk);
    if (machine_state_of(tree.world, tree.machine)->disk_filled != 0)
        walk_emit(&walk, "/var/log/debug.log.1", TREE_FILLER, 0,
                  (struct file_attributes){.mode = 0640});
    for (uint32_t file = 0; (file = file_next(tree.world, tree.machine, file)) != 0;) {
        char path[FILE_PATH_BYTES];
        if (file_at(tree.world, file)->unlinked != 0)
            continue;
        file_append_path(&TEXT(path), tree.world, file);
        walk_emit(&walk, path, TREE_DISK, file, data_file_attributes(tree.world, file));
    }
}

static void keep_same_path(void *user, const struct tree_entry *entry)
{
    struct tree_entry *found = user;
    if (str_equals(entry->path, found->path))
        *found = *entry;
}

struct tree_entry file_tree_find_link(struct file_tree tree, const char *directory,
                                      const char *path)
{
    struct tree_entry found = {0};
    file_tree_resolve(&TEXT(found.path), directory, path);
    if (path[0] != 0)
        file_tree_visit(tree, NULL, keep_same_path, &found);
    return found;
}

struct tree_entry file_tree_follow(struct file_tree tree, const struct tree_entry *entry)
{
    if (entry->attributes.format != DATA_LINK)
        return *entry;

    char target[FILE_PATH_BYTES];
    nginx_package_follow(tree.world, tree.machine, entry->path, &TEXT(target));
    struct tree_entry found = file_tree_find_link(tree, "/", target);
    if (found.attributes.format ==
        DATA_LINK) /* A loop leads to no file, and none can be created. */
        found = (struct tree_entry){.path = "/proc/loop"};
    return found;
}

struct tree_entry file_tree_find(struct file_tree tree, const char *directory, const char *path)
{
    const struct tree_entry entry = file_tree_find_link(tree, directory, path);
    return file_tree_follow(tree, &entry);
}

struct tree_successor {
    const char *after;
    struct tree_entry next;
};

static void keep_successor(void *user, const struct tree_entry *entry)
{
    struct tree_successor *search = user;
    if (strcmp(entry->path, search->after) > 0 &&
        (search->next.source == TREE_NONE || strcmp(entry->path, search->next.path) < 0))
        search->next = *entry;
}

bool file_tree_next(struct file_tree tree, const char *directory, struct tree_entry *entry)
{
    struct tree_successor search = {.after = entry->path};
    file_tree_visit(tree, directory, keep_successor, &search);
    *entry = search.next;
    return entry->source != TREE_NONE;
}

bool file_tree_has_other_data(struct file_tree tree)
{
    for (uint32_t file = 0; (file = file_next(tree.world, tree.machine, file)) != 0;)
        if (data_file_attributes(tree.world, file).format == DATA_OTHER)
            return true;
    return false;
}
