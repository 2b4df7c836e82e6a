/*
 * The fallback for a file that no format accepts. It identifies the file's type if possible, and
 * reports an error.
 */
#include "lab/base/errors.h"
#include "lab/tools/import/common/project.h"

bool unknown_is(const struct import *)
{
    return true;
}

void unknown_import(struct import *import)
{
    static const struct {
        const char *names, *contents, *description;
    } known[] = {{"Dockerfile|Containerfile", "\nFROM |\nENTRYPOINT ", "Dockerfile"},
                 {"build.gradle|settings.gradle", "plugins {", "Gradle"},
                 {"pom.xml", "<artifactId>", "Maven"},
                 {"k6", "k6/http|http_req_duration", "k6"},
                 {"puma.rb", "RAILS_MAX_THREADS\") {", "Puma"},
                 {"database.yml", "adapter: ", "Rails database.yml"},
                 {"access.log", " HTTP/1.1\" ", "access log"}};
    const char *name = path_base(import->file);
    if (import_has(name, "values.y|Chart.y") ||
        import_has(import->text, "{{ .Values|{{- |replicaCount:")) {
        import_reject(import, 1, ERROR_IMPORT_HELM, NULL);
        return;
    }
    for (size_t i = 0; i < sizeof known / sizeof *known; i++)
        if (import_has(name, known[i].names) || import_has(import->text, known[i].contents)) {
            import_reject(import, 1, ERROR_IMPORT_UNREAD, known[i].description);
            return;
        }
    import_reject(import, 1, ERROR_IMPORT_UNKNOWN, NULL);
}
