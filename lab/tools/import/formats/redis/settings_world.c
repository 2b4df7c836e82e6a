/*
 * Generates a world from one Redis server's settings. The world has a single server, or six nodes
 * if cluster mode is enabled.
 */
#include <string.h>

#include "lab/tools/import/formats/redis/settings_internal.h"

#define CLUSTER_NODES 6u

/* Returns the length of a name without its numeric suffix, such as the "-1" of redis-1, so that
 * the other nodes can be numbered after the same stem. */
static int name_stem_length(const char *name)
{
    size_t bytes = strlen(name), end = bytes;
    while (end > 0 && name[end - 1] >= '0' && name[end - 1] <= '9')
        end--;
    return (int)(end > 1 && end < bytes && name[end - 1] == '-' ? end - 1 : bytes);
}

/* Writes a whole cluster, because all nodes share the same configuration file and a single node
 * cannot serve requests. */
static void print_redis_cluster(const struct settings *settings)
{
    struct import *import = settings->import;
    const char *name = settings->name, *machine = settings->machine;
    char target[4 * NAME_BYTES];
    int stem = name_stem_length(name), machine_stem = name_stem_length(machine);
    fputs(tr(import->language,
             "# This is a cluster node's configuration, so the world has three masters, each "
             "with a replica\n",
             "# 클러스터 노드의 설정이므로 마스터 3대와 레플리카 3대로 구성합니다.\n"),
          import->world);
    for (unsigned number = 1; number <= CLUSTER_NODES; number++) {
        fprintf(import->world, "machine %.*s-%u\n", machine_stem, machine, number);
        fprintf(import->world, "add store %.*s-%u on %.*s-%u", stem, name, number, machine_stem,
                machine, number);
        settings_print(settings);
        fputc('\n', import->world);
    }
    fputs("cluster create ", import->world);
    for (unsigned number = 1; number <= CLUSTER_NODES; number++)
        fprintf(import->world, "%s%.*s-%u",
                number == 1   ? ""
                : number == 4 ? " replicas="
                              : ",",
                stem, name, number);
    fputc('\n', import->world);
    snprintf(target, sizeof target, "via=%.*s-1,%.*s-2,%.*s-3", stem, name, stem, name, stem, name);
    import_client(import, target);
}

static void print_standalone_redis(const struct settings *settings)
{
    struct import *import = settings->import;
    char target[NAME_BYTES + 4];
    fprintf(import->world, "machine %s\nadd store %s on %s", settings->machine, settings->name,
            settings->machine);
    settings_print(settings);
    fputc('\n', import->world);
    snprintf(target, sizeof target, "to=%s", settings->name);
    import_client(import, target);
}

void settings_write_world(struct settings *settings)
{
    settings_end(settings);
    if (settings_has(settings, "cluster-enabled"))
        print_redis_cluster(settings);
    else
        print_standalone_redis(settings);
}
