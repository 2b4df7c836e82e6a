#include "lab/tools/import/project/compose/volumes.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/common/project.h"
#include "sim/engine/ascii.h"

/* Describes where each image keeps its data. The first of `variables` that is set overrides the
 * directory. */
static const struct image_layout {
    const char *repositories, *directory, *variables;
    const char *volume;     /* The image's VOLUME, if a mount above it would be hidden. */
    bool writes_to_workdir; /* The server writes to the directory in which it starts. */
} image_layouts[] = {
    {"redis valkey/valkey valkey/valkey-bundle", "/data", "", "", true},
    {"redis/redis-stack redis/redis-stack-server", "/data", "REDIS_DATA_DIR", "", false},
    {"bitnami/redis bitnami/redis-cluster", "/bitnami/redis/data", "REDIS_DATA_DIR", "", false},
    {"bitnami/valkey bitnami/valkey-cluster", "/bitnami/valkey/data", "VALKEY_DATA_DIR", "", false},
    {"mysql mariadb mysql/mysql-server", "/var/lib/mysql", "", "/var/lib/mysql", false},
    {"bitnami/mysql", "/bitnami/mysql/data", "", "", false},
    {"bitnami/mariadb", "/bitnami/mariadb/data", "", "", false},
    {"postgres postgis/postgis pgvector/pgvector timescale/timescaledb", NULL, "PGDATA", "", false},
    {"bitnami/postgresql", "/bitnami/postgresql/data", "POSTGRESQL_DATA_DIR PGDATA", "", false},
    {"mongo", "/data/db", "", "/data/db", false},
    {"rabbitmq", "/var/lib/rabbitmq/mnesia", "RABBITMQ_MNESIA_DIR RABBITMQ_MNESIA_BASE", "",
     false}};

struct data_directory {
    char path[DATA_DIRECTORY_BYTES]; /* "" if unknown. */
    const char *image_volume;        /* "" if there is none. */
};

/* --- mounts --- */

/* Resolves a path against a folder, and removes the slash at its end. */
static void path_normalize(char out[DATA_DIRECTORY_BYTES], const char *folder, const char *path)
{
    char full_path[2 * DATA_DIRECTORY_BYTES];
    snprintf(full_path, sizeof full_path, "%s/%s/", path[0] == '/' ? "" : folder, path);
    char *joined = path_join("/", full_path);
    snprintf(out, DATA_DIRECTORY_BYTES, "%.*s", (int)strlen(joined) - 1, joined);
    free(joined);
}

void volume_mount_add(struct compose_service *service, const char *target, enum volume_type type,
                      struct source_line source)
{
    struct volume_mount *mount = ARRAY_PUSH(service->volumes, service->volume_count);
    *mount = (struct volume_mount){.type = type, .source = source};
    path_normalize(mount->target, "", target);
}

static struct source_line yaml_value_locate(const struct compose *compose, yaml_value value)
{
    return (struct source_line){document_of(compose, value)->path, yaml_line(compose->yaml, value)};
}

/* Reads [SOURCE:]TARGET[:OPTIONS], or a map with `type`, `source` and `target`. */
static void volume_entry_read(const struct compose *compose, struct compose_service *service,
                              yaml_value entry)
{
    const struct yaml *yaml = compose->yaml;
    const char *text = yaml_text(yaml, entry),
               *type = yaml_text(yaml, yaml_at(yaml, entry, "type")),
               *long_source = yaml_text(yaml, yaml_at(yaml, entry, "source")),
               *long_target = yaml_text(yaml, yaml_at(yaml, entry, "target"));
    char source[DATA_DIRECTORY_BYTES], target[DATA_DIRECTORY_BYTES];
    bool has_source = yaml_at(yaml, entry, "source") != 0;
    text_add(&TEXT_CLEARED(source), long_source ? long_source : "");
    text_add(&TEXT_CLEARED(target), long_target ? long_target : "");
    if (text) {
        const char *colon = strchr(text, ':');
        /* A Windows path has a colon after its drive letter. */
        if (colon == text + 1 && text[0] != '.' && strstr(colon + 1, ":/"))
            colon = strstr(colon + 1, ":/");
        has_source = colon != NULL;
        const char *start = colon ? colon + 1 : text;
        text_add_bytes(&TEXT_CLEARED(source), text, colon ? (size_t)(colon - text) : 0);
        text_add_bytes(&TEXT_CLEARED(target), start, strcspn(start, ":"));
    }
    yaml_value named_volume =
        yaml_at(yaml, yaml_at(yaml, document_of(compose, entry)->root, "volumes"), source);
    const char *file_system = yaml_text(yaml, yaml_path(yaml, named_volume, "driver_opts.type"));
    const bool is_tmpfs =
        (type && strcmp(type, "tmpfs") == 0) || (file_system && strcmp(file_system, "tmpfs") == 0);
    volume_mount_add(service, target,
                     is_tmpfs     ? VOLUME_TMPFS
                     : has_source ? VOLUME_PERSISTENT
                                  : VOLUME_ANONYMOUS,
                     yaml_value_locate(compose, entry));
}

void compose_volumes_read(const struct compose *compose, struct compose_service *service)
{
    const struct yaml *yaml = compose->yaml;
    const char *workdir = yaml_text(yaml, compose_at(compose, service, "working_dir"));
    service->working_directory = workdir ? workdir : "";
    if (compose_at(compose, service, "volumes_from"))
        volume_mount_add(service, "", VOLUME_PERSISTENT, service->source);
    for (uint32_t level = compose_levels(compose, service, "volumes"); level-- > 0;)
        for (yaml_value i = yaml_first(yaml, yaml_at(yaml, service->levels[level], "volumes")); i;
             i = yaml_next(yaml, i))
            volume_entry_read(compose, service, i);
    for (uint32_t level = compose_levels(compose, service, "tmpfs"); level-- > 0;) {
        const yaml_value tmpfs = yaml_at(yaml, service->levels[level], "tmpfs");
        for (yaml_value i = yaml_is_list(yaml, tmpfs) ? yaml_first(yaml, tmpfs) : tmpfs; i;
             i = i == tmpfs ? 0 : yaml_next(yaml, i)) {
            char target[DATA_DIRECTORY_BYTES];
            const char *text = yaml_text(yaml, i);
            if (!text || text[0] != '/')
                continue;
            text_add_bytes(&TEXT_CLEARED(target), text, strcspn(text, ":"));
            volume_mount_add(service, target, VOLUME_TMPFS, yaml_value_locate(compose, i));
        }
    }
}

/* --- the data directory --- */

/* Finds the layout by the image's name without its registry and tag. */
static const struct image_layout *image_layout_find(const char *image)
{
    char repository[128];
    const char *slash = strchr(image, '/'), *library = strstr(image, "library/");
    if (library)
        image = library + strlen("library/");
    else if (slash && strcspn(image, ".:") < (size_t)(slash - image))
        image = slash + 1;
    const bool is_legacy = strncmp(image, "bitnamilegacy/", 14) == 0;
    image += is_legacy ? 14 : 0;
    snprintf(repository, sizeof repository, "%s%.*s", is_legacy ? "bitnami/" : "",
             (int)strcspn(image, ":@"), image);
    for (size_t i = 0; repository[0] && i < sizeof image_layouts / sizeof *image_layouts; i++)
        if (word_listed(repository, image_layouts[i].repositories))
            return &image_layouts[i];
    return NULL;
}

static bool has_mount_at(const struct compose_service *service, const char *target)
{
    for (uint32_t i = 0; i < service->volume_count; i++)
        if (strcmp(service->volumes[i].target, target) == 0)
            return true;
    return false;
}

/* PostgreSQL 18 moved the directory and the VOLUME.  If the tag names no version, the image may
 * have been pulled before or after that, so the mounts decide. */
static struct data_directory postgres_data_directory_find(const struct compose_service *service,
                                                          const char *image)
{
    enum { FIRST_VERSIONED_DIR_MAJOR = 18 };
    struct data_directory directory = {"/var/lib/postgresql/data", "/var/lib/postgresql/data"};
    const char *name = path_base(image), *tag = name + strcspn(name, ":@"),
               *suffix = strstr(tag, "pg");
    unsigned long version = *tag != ':' ? 0 : strtoul(suffix ? suffix + 2 : tag + 1, NULL, 10);
    if (version == 0 ? has_mount_at(service, directory.path) : version < FIRST_VERSIONED_DIR_MAJOR)
        return directory;
    snprintf(directory.path, sizeof directory.path, "/var/lib/postgresql/%lu/docker",
             version ? version : FIRST_VERSIONED_DIR_MAJOR);
    directory.image_volume = "/var/lib/postgresql";
    return directory;
}

static struct data_directory data_directory_find(const struct compose_service *service)
{
    const char *image = service->base[0] ? service->base : service->image;
    const struct image_layout *layout = image_layout_find(image);
    struct data_directory directory = {.image_volume = layout ? layout->volume : ""};
    char name[32], workdir[DATA_DIRECTORY_BYTES] = "", dbpath[DATA_DIRECTORY_BYTES];
    if (layout && layout->directory)
        text_add(&TEXT(directory.path), layout->directory);
    else if (layout)
        directory = postgres_data_directory_find(service, image);
    const char *configured_path = service->data_directory[0] ? service->data_directory : NULL,
               *option = strstr(service->command, "--dbpath");
    if (option && sscanf(option, "--dbpath%*[= ]" ASCII_SCAN_WORD(255), dbpath) == 1)
        configured_path = dbpath;
    for (const char *names = layout ? layout->variables : "";
         !configured_path && text_list_next(&names, name, sizeof name);)
        configured_path = variables_find(&service->environment, name);
    if (layout && layout->writes_to_workdir) {
        path_normalize(workdir, directory.path, service->working_directory);
        configured_path = configured_path ? configured_path : ".";
    }
    /* A value from a Secret is empty, and one that a shell fills in still has its `$`. */
    if (configured_path && ((configured_path[0] != '/' && !workdir[0]) || !configured_path[0] ||
                            strchr(configured_path, '$')))
        directory.path[0] = 0;
    else if (configured_path)
        path_normalize(directory.path, workdir, configured_path);
    return directory;
}

/* --- the volume --- */

static bool folder_contains_path(const char *folder, const char *path)
{
    const size_t bytes = strlen(folder);
    return bytes > 0 && strncmp(path, folder, bytes) == 0 && (!path[bytes] || path[bytes] == '/');
}

/* If the directory is unknown, any persistent volume without another evident purpose is assumed
 * to hold the data. */
static struct volume_mount data_volume_guess(const struct compose_service *service)
{
    struct volume_mount found = {.source = service->source};
    for (uint32_t i = 0; i < service->volume_count; i++) {
        const struct volume_mount *mount = &service->volumes[i];
        if (import_has(mount->target, "initdb|/etc/|.conf|.cnf|.sql|.sh|/var/log|/backup|/scripts|"
                                      ".lua|mysql-files|/usr/share/|/run/|/certs|/secrets"))
            continue;
        if (mount->type == VOLUME_PERSISTENT)
            return *mount;
        if (import_has(mount->target, "/var/lib/|/data|/bitnami"))
            found = *mount;
    }
    return found;
}

struct volume_mount data_volume_find(const struct compose_service *service,
                                     bool has_unread_settings)
{
    const struct data_directory directory = data_directory_find(service);
    if (!directory.path[0])
        return data_volume_guess(service);
    /* The deepest mount hides those above it. */
    struct volume_mount found = {.source = service->source};
    for (uint32_t i = 0; i < service->volume_count; i++)
        if (folder_contains_path(service->volumes[i].target, directory.path) &&
            strlen(service->volumes[i].target) >= strlen(found.target))
            found = service->volumes[i];
    if (found.type == VOLUME_NONE && (has_unread_settings || has_mount_at(service, "")) &&
        data_volume_guess(service).type == VOLUME_PERSISTENT)
        return data_volume_guess(service);
    const bool is_in_image_volume = folder_contains_path(directory.image_volume, directory.path);
    if (found.type != VOLUME_NONE &&
        !(is_in_image_volume && strlen(found.target) < strlen(directory.image_volume)))
        return found;
    found.type = found.type == VOLUME_NONE ? VOLUME_NONE : VOLUME_IN_IMAGE;
    text_add(&TEXT_CLEARED(found.target),
             is_in_image_volume ? directory.image_volume : directory.path);
    return found;
}
