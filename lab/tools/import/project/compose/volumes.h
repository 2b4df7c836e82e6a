/* Finds the volume, if any, that holds the data directory of a container. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_VOLUMES_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_VOLUMES_H

#include "lab/tools/import/common/facts.h"

#define DATA_DIRECTORY_BYTES 256

enum volume_type {
    VOLUME_NONE,       /* The data is in the container's own file system. */
    VOLUME_PERSISTENT, /* A named volume, a bind mount, a PersistentVolumeClaim or the like. */
    VOLUME_ANONYMOUS,
    VOLUME_IN_IMAGE,  /* The anonymous volume of the image's VOLUME hides a mount above it. */
    VOLUME_EMPTY_DIR, /* Survives a restart of the container, but not the deletion of its pod. */
    VOLUME_TMPFS
};

struct volume_mount {
    char target[DATA_DIRECTORY_BYTES]; /* Has no trailing slash, and is "" if unknown. */
    enum volume_type type;
    struct source_line source;
};

struct compose;
struct compose_service;

/* A later mount replaces an earlier one with the same target. */
void volume_mount_add(struct compose_service *service, const char *target, enum volume_type type,
                      struct source_line source);
/* Adds the mounts of `volumes`, `volumes_from` and `tmpfs`. */
void compose_volumes_read(const struct compose *compose, struct compose_service *service);
/* Returns the mount that holds the data, once the service's settings have been read.  Its target is
 * where a persistent volume belongs.  With `has_unread_settings`, the data may be elsewhere. */
struct volume_mount data_volume_find(const struct compose_service *service,
                                     bool has_unread_settings);

#endif
