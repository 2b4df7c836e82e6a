/* Implements rm, mkdir, chown and chmod, and the checks that they share with the copying tools. */
#include "sim/shell_tools/file_change.h"

#include "sim/balancer/nginx_package.h"
#include "sim/shell_tools/config_files.h"

static const struct error_code nginx_directory_fixed = {
    .message = {
        {"removing or moving nginx's directory itself is not simulated; use `{0}/*`",
         "nginx 디렉터리 자체의 삭제와 이동은 지원하지 않습니다. `{0}/*` 형식을 사용하세요"}}};

/* --- Shared checks ---------------------------------------------------------------------------- */

bool file_change_run(const struct shell_run *run, const char *letters, unsigned min_operands,
                     void (*apply)(struct file_change *change))
{
    struct file_change change = {.run = run, .is_dry_run = true};
    if (!shell_parse_options(run->words, letters,
                             "recursive=R force=f verbose=v archive=a parents=p preserve=p "
                             "no-clobber=n rdb=O date=d symbolic=s",
                             &change.options) ||
        change.options.operand_count < min_operands)
        return false;
    const char *const *flags = change.options.values;
    change.is_recursive = flags['r'] || flags['R'] || flags['a'];
    apply(&change);
    if (run->error->id != ERROR_NONE)
        return false;
    change.is_dry_run = false;
    change.planned_files = 0;
    apply(&change);
    config_files_collect(run->world);
    return true;
}

bool file_change_fail(struct file_change *change, const char *format, ...)
{
    va_list arguments;
    if (change->is_dry_run)
        return false;
    text_printf(change->run->text, "%s: ", command_word(change->run->words, 0));
    va_start(arguments, format);
    text_vprintf(change->run->text, format, arguments);
    va_end(arguments);
    text_add_char(change->run->text, '\n');
    error_exit(change->run->error, 1);
    return false;
}

bool file_change_refuse(struct file_change *change, const struct error_code *id, const char *path)
{
    struct error *error = change->run->error;
    /* The dry run cannot see a conflict that an earlier operand of the same command creates. */
    if (!change->is_dry_run)
        return file_change_fail(change, "'%s': Operation not permitted", path);
    if (error->id != ERROR_NONE)
        return false;
    if (id == ERROR_PATH_LIMIT)
        return error_set(error, id, 0, GROUPED(FILE_TREE_COPIES_MAX), GROUPED(FILE_TREE_PATH_MAX));
    return error_set(error, id, 0, path);
}

struct file_operand file_change_find(struct file_change *change, uint32_t machine,
                                     const char *directory, const char *name)
{
    struct world *world = change->run->world;
    struct file_operand file = {.tree = {world, machine}};
    for (uint32_t id = 0;
         !change->is_dry_run && (id = store_next_on_machine(world, machine, id)) != 0;)
        store_keep_directories(world, id);
    if (strlen(name) >= sizeof file.name)
        file_change_refuse(change, ERROR_PATH_LIMIT, name);
    file_tree_resolve(&TEXT(file.entry.path), directory, name);
    if (!change->is_dry_run && (file_tree_contains(NGINX_DIRECTORY, file.entry.path) ||
                                str_equals(file.entry.path, "/etc")))
        nginx_package_store(world, machine);
    if (!change->is_dry_run)
        config_files_expose(world, machine, file.entry.path);
    file.entry = file_tree_find_link(file.tree, directory, name);
    text_add(&TEXT(file.name), name);
    return file;
}

struct file_operand file_change_operand(struct file_change *change, unsigned index)
{
    return file_change_find(change, change->run->machine, change->run->directory,
                            change->options.operands[index]);
}

struct file_operand file_operand_child(const struct file_operand *directory, const char *name)
{
    char path[2 * FILE_PATH_BYTES];
    file_tree_join(&TEXT(path), directory->entry.path, name);
    struct file_operand child = {directory->tree, file_tree_find_link(directory->tree, "/", path),
                                 ""};
    file_tree_join(&TEXT(child.name), directory->name, name);
    return child;
}

void file_change_follow(struct file_change *change, struct file_operand *file)
{
    if (file->entry.attributes.format != DATA_LINK)
        return;
    const struct tree_entry target = file_tree_follow(file->tree, &file->entry);
    file->entry = file_change_find(change, file->tree.machine, "/", target.path).entry;
}

bool file_operand_is_dots(const struct file_operand *file)
{
    size_t end = strlen(file->name), dots = 0;
    while (end > 0 && file->name[end - 1] == '/')
        end--;
    for (; end > 0 && file->name[end - 1] == '.'; end--)
        dots++;
    return (dots == 1 || dots == 2) && (end == 0 || file->name[end - 1] == '/');
}

bool file_change_check_data(struct file_change *change, const struct file_operand *file)
{
    const struct tree_entry *entry = &file->entry;
    if (change->run->error->id != ERROR_NONE)
        return false;
    if (((entry->source == TREE_IMPLIED || entry->source == TREE_GENERATED ||
          entry->source == TREE_CONFIG) &&
         change->is_dry_run) ||
        (entry->source == TREE_DISK && entry->attributes.format != DATA_OTHER))
        return true;
    if (entry->source == TREE_NODES && change->is_dry_run) {
        char command[32];
        text_printf(&TEXT(command), "%s nodes.conf", command_word(change->run->words, 0));
        return error_set(change->run->error, ERROR_NOT_SIMULATED, 0, command,
                         "cat nodes.conf, redis-cli CLUSTER RESET");
    }
    const bool is_config = str_equals(entry->path, "/etc/redis");
    return file_change_refuse(change, is_config ? ERROR_PATH_CONFIG : ERROR_PATH_FIXED,
                              entry->path);
}

bool file_change_check_removable(struct file_change *change, const struct file_operand *file)
{
    const struct world *world = file->tree.world;
    const struct tree_entry *entry = &file->entry;
    if (!file_change_check_data(change, file))
        return false;
    if (str_equals(entry->path, NGINX_DIRECTORY))
        return file_change_refuse(change, &nginx_directory_fixed, entry->path);
    for (uint32_t id = 0; (id = store_next_on_machine(world, file->tree.machine, id)) != 0;) {
        char directory[FILE_PATH_BYTES], home[FILE_PATH_BYTES];
        store_append_directory(&TEXT(directory), world, id);
        store_append_home(&TEXT(home), world, id);
        if (str_equals(directory, entry->path) || str_equals(home, entry->path))
            return file_change_refuse(change, ERROR_PATH_DATA_DIRECTORY, entry->path);
    }
    if (entry->source == TREE_DISK && data_file_is_busy(world, entry->id))
        return file_change_refuse(change, ERROR_PATH_BUSY, tree_entry_name(entry));
    return true;
}

bool file_change_permits(const struct file_change *change, const struct file_operand *file,
                         unsigned access)
{
    const enum file_user user = change->run->user;
    struct tree_entry entry = file->entry;
    for (; file_attributes_permit(entry.attributes, user, access); access = FILE_SEARCH) {
        if (user == FILE_USER_ROOT || entry.path[1] == 0)
            return true;
        entry = file_tree_find(file->tree, entry.path, "..");
    }
    return false;
}

const char *file_change_parent_error(const struct file_change *change,
                                     const struct file_operand *file)
{
    const struct file_operand parent = file_operand_child(file, "..");
    if (parent.entry.source == TREE_NONE || file->name[0] == 0 ||
        key_listed(parent.entry.path, "/proc /sys"))
        return NO_SUCH_FILE;
    if (!tree_entry_is_directory(&parent.entry))
        return NOT_A_DIRECTORY;
    if (machine_state_of(file->tree.world, file->tree.machine)->disk.fails)
        return "Input/output error";
    return file_change_permits(change, &parent, FILE_WRITE | FILE_SEARCH) ? NULL
                                                                          : PERMISSION_DENIED;
}

bool file_change_check_target(struct file_change *change, const struct file_operand *target,
                              enum data_format format)
{
    const struct tree_entry *entry = &target->entry;
    if (strlen(entry->path) > FILE_TREE_PATH_MAX)
        return file_change_refuse(change, ERROR_PATH_LIMIT, entry->path);
    if (file_tree_contains("/dev", entry->path))
        return file_change_refuse(change, ERROR_PATH_FIXED, entry->path);
    if (format != DATA_TEXT &&
        config_files_find(target->tree.world, target->tree.machine, entry->path) != 0)
        return file_change_refuse(change, ERROR_PATH_FORMAT, strrchr(entry->path, '/') + 1);
    if (!data_path_accepts(target->tree.world, target->tree.machine, entry->path, format))
        return file_change_refuse(change, ERROR_PATH_FORMAT, strrchr(entry->path, '/') + 1);
    return entry->source == TREE_NONE || tree_entry_is_directory(entry) ||
           file_change_check_removable(change, target);
}

uint32_t file_change_count_user_files(struct file_tree tree)
{
    uint32_t count = 0;
    for (uint32_t id = 0; (id = file_next(tree.world, tree.machine, id)) != 0;) {
        const struct file *file = file_at(tree.world, id);
        count += file->path != 0 || file->attributes.format > DATA_FOLDER;
    }
    return count;
}

bool file_change_open(struct file_change *change, struct file_operand *target,
                      enum data_format format, unsigned mode)
{
    struct world *world = change->run->world;
    struct tree_entry *entry = &target->entry;
    const uint8_t user = (uint8_t)change->run->user;
    if (!file_change_check_target(change, target, format))
        return false;
    if (entry->source == TREE_DISK && entry->attributes.format != format &&
        data_file_find_writer(world, entry->id) != 0)
        return file_change_refuse(change, ERROR_PATH_FORMAT, tree_entry_name(entry));
    if (entry->source != TREE_NONE)
        return true;
    if (file_change_count_user_files(target->tree) + change->planned_files >= FILE_TREE_COPIES_MAX)
        return file_change_refuse(change, ERROR_PATH_LIMIT, entry->path);
    if (change->is_dry_run) {
        change->planned_files++;
        return true;
    }
    entry->id = file_add(world, target->tree.machine, "");
    if (entry->id == 0)
        return file_change_fail(change, "'%s': No space left on device", target->name);
    entry->source = TREE_DISK;
    entry->attributes = (struct file_attributes){
        (uint16_t)format, 0, (uint16_t)(mode & 0777 & ~SHELL_UMASK), user, user};
    const struct file_attributes parent = file_operand_child(target, "..").entry.attributes;
    if ((parent.mode & 02000) != 0) /* A setgid directory passes on its group. */
        entry->attributes.group = parent.group;
    file_at(world, entry->id)->attributes = entry->attributes;
    data_file_link(world, entry->id, entry->path);
    return true;
}

/* --- rm and mkdir ----------------------------------------------------------------------------- */

static bool rm_entry(struct file_change *change, const struct file_operand *file)
{
    bool is_empty = true;
    const bool is_filler = file->entry.source == TREE_FILLER;
    if (!is_filler && !file_change_check_removable(change, file))
        return false;
    for (struct tree_entry next = {0}; file_tree_next(file->tree, file->entry.path, &next);) {
        const struct file_operand child = file_operand_child(file, tree_entry_name(&next));
        is_empty = rm_entry(change, &child) && is_empty;
    }
    const char *reason = file_change_parent_error(change, file);
    if (reason != NULL)
        return file_change_fail(change, "cannot remove '%s': %s", file->name, reason);
    if (change->is_dry_run || !is_empty)
        return is_empty;
    if (is_filler)
        disk_free_fill(change->run->world, file->tree.machine);
    else
        data_file_unlink(change->run->world, file->entry.id);
    if (change->options.values['v'])
        text_printf(change->run->text, "removed %s'%s'\n",
                    tree_entry_is_directory(&file->entry) ? "directory " : "", file->name);
    return true;
}

static void rm_apply(struct file_change *change)
{
    for (unsigned i = 0; i < change->options.operand_count; i++) {
        const struct file_operand file = file_change_operand(change, i);
        if (file.entry.source == TREE_NONE) {
            if (!change->options.values['f'])
                file_change_fail(change, "cannot remove '%s': " NO_SUCH_FILE, file.name);
        } else if (tree_entry_is_directory(&file.entry) && !change->is_recursive) {
            file_change_fail(change, "cannot remove '%s': Is a directory", file.name);
        } else if (file_operand_is_dots(&file)) {
            file_change_fail(change, "refusing to remove '.' or '..' directory: skipping '%s'",
                             file.name);
        } else {
            rm_entry(change, &file);
        }
    }
}

bool shell_rm(const struct shell_run *run)
{
    return file_change_run(run, "rRfv", 1, rm_apply);
}

static bool mkdir_entry(struct file_change *change, struct file_operand *directory)
{
    const bool makes_parents = change->options.values['p'] != NULL;
    if (makes_parents && tree_entry_is_directory(&directory->entry))
        return true;
    struct file_operand parent = file_operand_child(directory, "..");
    const bool needs_parent = makes_parents && parent.entry.source == TREE_NONE;
    text_add(&TEXT(parent.name), parent.entry.path);
    if (needs_parent && !mkdir_entry(change, &parent))
        return false;
    const char *reason = needs_parent ? NULL : file_change_parent_error(change, directory);
    if (directory->entry.source != TREE_NONE)
        reason = "File exists";
    if (reason != NULL)
        return file_change_fail(change, "cannot create directory '%s': %s", directory->name,
                                reason);
    return file_change_open(change, directory, DATA_FOLDER, 0777);
}

static void mkdir_apply(struct file_change *change)
{
    for (unsigned i = 0; i < change->options.operand_count; i++) {
        struct file_operand directory = file_change_operand(change, i);
        mkdir_entry(change, &directory);
    }
}

bool shell_mkdir(const struct shell_run *run)
{
    return file_change_run(run, "p", 1, mkdir_apply);
}

/* --- chown and chmod -------------------------------------------------------------------------- */

/* Applies the first operand to the attributes. Returns the invalid part's name, or NULL. */
typedef const char *attribute_editor(const char *word, struct file_attributes *attributes);

bool shell_parse_user(const char *name, bool is_group, uint8_t *user)
{
    for (unsigned i = 0; i < FILE_USERS; i++)
        if (str_equals(name, file_tree_user_name(i, is_group)) || str_equals(name, "0")) {
            *user = (uint8_t)i;
            return true;
        }
    return false;
}

static const char *chown_edit(const char *word, struct file_attributes *attributes)
{
    char user[16];
    const size_t bytes = strcspn(word, ":.");
    text_add_bytes(&TEXT_CLEARED(user), word, bytes);
    if (bytes != 0 && !shell_parse_user(user, false, &attributes->user))
        return "user";
    if (word[bytes] == 0)
        return NULL;
    if (word[bytes + 1] != 0)
        return shell_parse_user(word + bytes + 1, true, &attributes->group) ? NULL : "group";
    if (bytes != 0)
        attributes->group = attributes->user;
    return NULL;
}

/* Consumes any of the letters at *cursor, and returns the union of their bits. */
static unsigned chmod_read_bits(const char **cursor, const char *letters, const unsigned bits[])
{
    unsigned result = 0;
    for (const char *letter; **cursor != 0 && (letter = strchr(letters, **cursor)) != NULL;
         ++*cursor)
        result |= bits[letter - letters];
    return result;
}

/* Applies a clause such as go-w+r. Returns its end, or NULL if it has no operator. */
static const char *chmod_apply_clause(const char *clause, struct file_attributes *attributes)
{
    const unsigned users =
        chmod_read_bits(&clause, "ugoa", (const unsigned[]){0700, 070, 07, 0777});
    const char *end = NULL;
    unsigned mode = attributes->mode;
    for (; strspn(clause, "+-=") != 0; end = clause) {
        const char operation = *clause++;
        const unsigned search = attributes->format == DATA_FOLDER || (mode & 0111) != 0 ? 0111 : 0;
        unsigned bits =
            chmod_read_bits(&clause, "rwxX", (const unsigned[]){0444, 0222, 0111, search});
        bits &= users != 0 ? users : ~SHELL_UMASK;
        if (operation == '=')
            mode &= users != 0 ? ~users : 0;
        mode = operation == '-' ? mode & ~bits : mode | bits;
    }
    attributes->mode = (uint16_t)mode;
    return end;
}

const char *chmod_edit(const char *word, struct file_attributes *attributes)
{
    const size_t digits = strspn(word, "01234567");
    if (digits != 0 && digits <= 4) {
        attributes->mode = 0;
        for (size_t i = 0; i < digits; i++)
            attributes->mode = (uint16_t)(attributes->mode * 8 + *word++ - '0');
    } else {
        while ((word = chmod_apply_clause(word, attributes)) != NULL && *word == ',')
            word++;
    }
    return word != NULL && *word == 0 ? NULL : "mode";
}

static void edit_entry_attributes(struct file_change *change, const struct file_operand *file,
                                  attribute_editor *edit)
{
    const struct file_attributes old = file->entry.attributes;
    if (old.format == DATA_LINK)
        return; /* A link has no permissions of its own. */
    struct file_attributes edited = old;
    const enum file_user user = change->run->user;
    edit(change->options.operands[0], &edited);
    /* Scripts often set the owner that a log or a configuration file already has. */
    if (memcmp(&old, &edited, sizeof old) != 0) {
        if (!file_change_check_data(change, file))
            return;
        if (user != FILE_USER_ROOT && (old.user != user || edited.user != user ||
                                       (edited.group != old.group && edited.group != user)))
            file_change_fail(change, "changing %s of '%s': Operation not permitted",
                             edit == chown_edit ? "ownership" : "permissions", file->name);
        else if (!change->is_dry_run)
            file_at(change->run->world, file->entry.id)->attributes = edited;
    }
    for (struct tree_entry next = {0};
         change->is_recursive && file_tree_next(file->tree, file->entry.path, &next);) {
        const struct file_operand child = file_operand_child(file, tree_entry_name(&next));
        if (strlen(child.entry.path) > strlen(file->entry.path))
            edit_entry_attributes(change, &child, edit);
    }
}

static void attributes_apply(struct file_change *change)
{
    attribute_editor *edit =
        str_equals(command_word(change->run->words, 0), "chown") ? chown_edit : chmod_edit;
    const char *invalid = edit(change->options.operands[0], &(struct file_attributes){0});
    if (invalid != NULL) {
        file_change_fail(change, "invalid %s: '%s'", invalid, change->options.operands[0]);
        return;
    }
    for (unsigned i = 1; i < change->options.operand_count; i++) {
        struct file_operand file = file_change_operand(change, i);
        file_change_follow(change, &file);
        if (file.entry.source == TREE_NONE)
            file_change_fail(change, "cannot access '%s': " NO_SUCH_FILE, file.name);
        else
            edit_entry_attributes(change, &file, edit);
    }
}

bool shell_chown(const struct shell_run *run)
{
    return file_change_run(run, "Rf", 2, attributes_apply);
}

bool shell_chmod(const struct shell_run *run)
{
    return file_change_run(run, "Rf", 2, attributes_apply);
}
