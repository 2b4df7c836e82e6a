/*
 * Loads the files of one compose project: the compose file, the files that it includes or extends,
 * and other files that they refer to.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_DOCUMENTS_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_DOCUMENTS_H

#include "lab/tools/import/common/expand.h"
#include "lab/tools/import/common/yaml.h"

struct compose;
struct compose_service;

struct compose_document {
    yaml_value root; /* The document's values are numbered from here. */
    char *path;      /* The path as shown in errors. */
    char *folder;    /* The base for relative paths: "" or a path that ends in a slash. */
    uint32_t depth;  /* The nesting depth of includes. */
    bool is_top;     /* The user named this file, and it overrides the earlier ones. */
    /* Its services are in the world. Otherwise they are only extended by other services. */
    bool is_included;
    struct variables *variables; /* The values for ${NAME} references. */
};

/* Reads the Compose files and everything that they include. `text` is the content of the first
 * file, and NULL gives one empty document. Returns false after reporting an error with
 * import_report_error. */
bool documents_open(struct compose *compose, const char *text);
void documents_close(struct compose *compose);

/* Returns the map under `services`, or the root for the oldest format, which has its services at
 * the top level. */
yaml_value document_services(const struct compose *compose, yaml_value root);

/* Returns the document that contains this value. */
const struct compose_document *document_of(const struct compose *compose, yaml_value value);

/* Makes later comments and errors refer to the file that contains this value. Returns the
 * previous file name, to be passed to document_leave. */
const char *document_enter(const struct compose *compose, yaml_value value);
void document_leave(const struct compose *compose, const char *previous_file);

/* Returns the service that this one extends, which may be in another file, or 0 if there is
 * none. If a base is named but cannot be used, a comment in the world explains why. */
yaml_value document_base(struct compose *compose, yaml_value service, const char *name);

/* Resolves a path named in the file that contains `value`. The caller frees the result. Returns
 * NULL if the path leads out of that file's folder, or out of the project if there is one. */
char *document_path(const struct compose *compose, yaml_value value, const char *relative_path);

/* Writes a comment that the file which `value` refers to is missing. */
void document_report_missing(const struct compose *compose, yaml_value value, const char *name,
                             const char *path);

/* Reads a file that `value` names, and the caller frees the text. Returns NULL if the file is
 * missing, which is noted in a comment unless `silent` is set, or if import_report_error reported
 * an error. */
char *document_text(const struct compose *compose, yaml_value value, const char *name,
                    const char *path, bool silent);

#endif
