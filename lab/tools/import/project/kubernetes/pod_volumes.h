/* Reads the volumes of a pod that could hold its container's data. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_KUBERNETES_POD_VOLUMES_H
#define LAB_TOOLS_IMPORT_PROJECT_KUBERNETES_POD_VOLUMES_H

#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/common/yaml.h"

/* Adds the container's volumeMounts to the service.  `workload` is the root of its manifest. */
void pod_volumes_read(const struct yaml *yaml, yaml_value workload, yaml_value container,
                      struct compose_service *service);

#endif
