/* Recognizes Kubernetes manifests without parsing them. */
#include "lab/tools/import/project/compose/world.h"

bool kubernetes_has_objects(const char *text)
{
    const char *line;
    size_t bytes;
    while ((line = import_line(&text, &bytes)) != NULL)
        if (strncmp(line, "kind:", 5) == 0) {
            char kind[40];
            snprintf(kind, sizeof kind, "%.*s", (int)bytes, line);
            if (import_has_word(kind, "Deployment|StatefulSet|Service|HorizontalPodAutoscaler|"
                                      "ConfigMap|Ingress|List"))
                return true;
        }
    return false;
}

bool kubernetes_is(const struct import *import)
{
    return kubernetes_has_objects(import->text) && !strstr(import->text, "{{ ") &&
           !strstr(import->text, "{{- ");
}
