/*
 * The files of one compose project: the compose file, those that it includes or extends, and others
 * beside them.
 */
#ifndef LAB_IMPORT_PROJECT_COMPOSE_DOCUMENTS_H
#define LAB_IMPORT_PROJECT_COMPOSE_DOCUMENTS_H

#include "lab/import/common/expand.h"
#include "lab/import/common/yaml.h"

struct compose;
struct compose_service;

struct compose_document {
    yaml_value root;             /* its values have numbers from here on */
    char *path;                  /* as errors name it */
    char *folder;                /* where its relative paths begin: "" or up to a slash */
    uint32_t depth;              /* how many files it stands in */
    bool is_top;                 /* The user named it, and it overrides those before it. */
    bool is_included;            /* its services are in the world; else others only extend them */
    struct variables *variables; /* for its ${NAME} */
};

/* Reads the Compose files, whose first has this text, and all that they include.  NULL gives one
 * empty document.  False: import_wrong said why. */
bool documents_open(struct compose *compose, const char *text);
void documents_close(struct compose *compose);

/* Under `services`; the oldest files have them at the top. */
yaml_value document_services(const struct compose *compose, yaml_value root);

/* The file that this value stands in. */
const struct compose_document *document_of(const struct compose *compose, yaml_value value);

/* Comments and errors name the file of this value from now on; returns the one before, for
 * document_leave. */
const char *document_enter(const struct compose *compose, yaml_value value);
void document_leave(const struct compose *compose, const char *before);

/* The service that this one extends, in whichever file; 0: none, and where it names one a comment
 * says why. */
yaml_value document_base(struct compose *compose, yaml_value service, const char *name);

/* A path that the file of `value` names, when it does not lead out of that file's folder, or of the
 * project if there is one: to be freed.  NULL: it does. */
char *document_path(const struct compose *compose, yaml_value value, const char *named);

/* A comment: the file that `value` asks for is not there. */
void document_missing(const struct compose *compose, yaml_value value, const char *name,
                      const char *path);

/* Reads a file that `value` names; the caller frees the text.  NULL: there is no such file, which a
 * comment says unless `silent`, or import_wrong reported an error. */
char *document_text(const struct compose *compose, yaml_value value, const char *name,
                    const char *path, bool silent);

#endif
