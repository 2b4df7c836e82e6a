/*
 * Represents a Spring Boot application's properties as its "Externalized Configuration" defines
 * them: several files and documents, profiles, relaxed binding and ${placeholders}.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_PROPERTIES_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_PROPERTIES_H

#include "lab/tools/import/common/kinds.h"

#define PROPERTY_VALUE_BYTES 1024
#define PROFILES_BYTES       512

/* A higher rank overrides a lower one.  A profile's file outranks all files without a profile. */
enum property_rank {
    /* In each of these three locations, a .properties file ranks one higher than a YAML file. */
    RANK_OTHER_FOLDER = 0,
    RANK_CLASSPATH = 2,
    RANK_CONFIG_FOLDER = 4,
    RANK_IMPORTED = 6,
    RANK_PROFILE,
    RANK_MOUNTED = 10000,
    RANK_ENVIRONMENT,
    RANK_SYSTEM_PROPERTY,
    RANK_JSON,
    RANK_ARGUMENT
};

struct property {
    char *key;  /* Lower case, with letters and digits only, so that all spellings are equal. */
    char *name; /* The name as written. */
    char *value;
    struct source_line source;
    uint32_t document;
    uint32_t rank, root; /* Copied from its document, under the current profiles. */
};

struct property_document {
    char *file_profile; /* The P of application-P.yml, or "". */
    char *condition;    /* spring.config.activate.on-profile, or NULL. */
    uint32_t rank;
    uint32_t root; /* The document whose imports led to this one, or else its own index. */
};

struct properties {
    struct property *rows;
    struct property_document *documents;
    const struct property **active; /* The effective property for each key, sorted by key. */
    uint32_t count, document_count, active_count;
    char profiles[PROFILES_BYTES]; /* The active profiles, with their groups and includes. */
};

/* Adds a .yml or .properties text. `name` is its file name, and `start` is the location of its
 * first line, whose path must outlive the properties. Invalid YAML is reported with
 * import_report_error. */
void properties_load(struct properties *properties, struct import *import, const char *name,
                     struct source_line start, const char *text, enum property_rank rank);
/* Starts a new document. Later calls to properties_add append to it. */
void properties_begin(struct properties *properties, const char *file_profile,
                      enum property_rank rank);
void properties_add(struct properties *properties, const char *name, const char *value,
                    struct source_line source);
/* Selects the documents of these profiles, and of their groups and includes. */
void properties_activate(struct properties *properties, const char *profiles);
/* Selects the documents again after more have been loaded. */
void properties_select(struct properties *properties);
bool properties_is_active(const struct properties *properties,
                          const struct property_document *document);
/* Evaluates a profile condition, such as that of @Profile. An empty condition always matches. */
bool properties_condition_matches(const struct properties *properties, const char *condition);
/* Ranks the documents from `first` on just above the document that imports them. */
void properties_nest(struct properties *properties, uint32_t first, uint32_t importer);
/* Returns true if any file or document is specific to this profile. */
bool properties_have_profile(const struct properties *properties, const char *profile);
/* Looks up an active property in any spelling, or returns NULL. */
const struct property *properties_find(const struct properties *properties, const char *name);
/* Looks up one of Spring Boot's pool settings under a prefix of the app's own. */
const struct property *properties_find_pool_setting(const struct properties *properties,
                                                    const char *prefix, const char *name);
/* Resolves the property's placeholders into `value` and returns it. An unresolved placeholder
 * becomes "${}", and a NULL property gives "". */
const char *properties_value(const struct properties *properties, const struct property *property,
                             char value[PROPERTY_VALUE_BYTES]);
void properties_free(struct properties *properties);

/* Parses 2000, 2s or PT2S, where a plain number is in milliseconds.  Returns false for anything
 * else. */
bool spring_duration_parse(const char *value, uint64_t *duration_ns);

/* Records the property that sets the timeout of calls to `target`, and how its value is written. */
void spring_timeout_key_add(struct import *import, const char *target, struct source_line source,
                            const char *key);

#endif
