/* Reads a container's volumeMounts and classifies the pod volumes that they refer to. */
#include "lab/tools/import/project/kubernetes/pod_volumes.h"

#include <string.h>

static yaml_value find_item_by_name(const struct yaml *yaml, yaml_value list, const char *name_path,
                                    const char *name)
{
    for (yaml_value item = yaml_first(yaml, list); item; item = yaml_next(yaml, item)) {
        const char *item_name = yaml_text(yaml, yaml_path(yaml, item, name_path));
        if (item_name && strcmp(item_name, name) == 0)
            return item;
    }
    return 0;
}

void pod_volumes_read(const struct yaml *yaml, yaml_value workload, yaml_value container,
                      struct compose_service *service)
{
    const yaml_value claims = yaml_path(yaml, workload, "spec.volumeClaimTemplates"),
                     volumes = yaml_path(yaml, workload, "spec.template.spec.volumes");
    const char *workdir = yaml_text(yaml, yaml_at(yaml, container, "workingDir"));
    service->working_directory = workdir ? workdir : "";
    for (yaml_value mount = yaml_first(yaml, yaml_at(yaml, container, "volumeMounts")); mount;
         mount = yaml_next(yaml, mount)) {
        const char *name = yaml_text(yaml, yaml_at(yaml, mount, "name")),
                   *target = yaml_text(yaml, yaml_at(yaml, mount, "mountPath"));
        if (!name || !target)
            continue;
        /* A volumeClaimTemplate replaces a volume of the same name.  A name that neither defines
         * must come from a patch, so it counts as persistent too. */
        const yaml_value volume = find_item_by_name(yaml, claims, "metadata.name", name)
                                      ? 0
                                      : find_item_by_name(yaml, volumes, "name", name);
        if (yaml_at(yaml, volume, "configMap") || yaml_at(yaml, volume, "secret") ||
            yaml_at(yaml, volume, "projected") || yaml_at(yaml, volume, "downwardAPI"))
            continue;
        /* A volume that has only a name is an emptyDir. */
        const bool is_temporary =
            volume && (yaml_at(yaml, volume, "emptyDir") || yaml_at(yaml, volume, "ephemeral") ||
                       !yaml_next(yaml, yaml_first(yaml, volume)));
        volume_mount_add(service, target, is_temporary ? VOLUME_EMPTY_DIR : VOLUME_PERSISTENT,
                         (struct source_line){service->source.file,
                                              yaml_line(yaml, is_temporary ? volume : mount)});
    }
}
