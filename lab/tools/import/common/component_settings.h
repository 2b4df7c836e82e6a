/*
 * Collects the settings that configuration files give to one component, under the parameter names
 * of its kind. Each value is validated against that kind's parameter table.
 */
#ifndef LAB_TOOLS_IMPORT_COMMON_COMPONENT_SETTINGS_H
#define LAB_TOOLS_IMPORT_COMMON_COMPONENT_SETTINGS_H

#include "lab/tools/import/common/expand.h"
#include "lab/tools/import/common/plan.h"

struct component_settings {
    struct import *import;
    struct plan *plan;
    enum kind_id kind;
    struct variables values;  /* Keyed by parameter name. The caller frees them. */
    char primary[128];        /* For a database, the host that it replicates from, or "". */
    char standbys[256];       /* synchronous_standby_names, as written. */
    char data_directory[256]; /* The value of datadir or data_directory, or "". */
    char port[16];            /* A database's `port` as written, or "". */
};

/* Stores a setting. Returns false if the kind has no such numeric, choice or boolean parameter,
 * or if the value is invalid. */
bool component_settings_try(struct component_settings *settings, const char *name,
                            const char *value);
/* Like component_settings_try, but records a remark for the line if the setting is rejected. */
void component_settings_import(struct component_settings *settings, uint32_t line, const char *name,
                               const char *value);
/* Writes the settings to the world, as in " max_connections=200 fsync=off". If a name occurs
 * twice, the last value is used. */
void component_settings_write(const struct component_settings *settings);

/* component_settings_parse parses NAME = VALUE lines, as in postgresql.conf, my.cnf, pgbouncer.ini
 * and rabbitmq.conf. `sections` lists the sections to read, such as "mysqld|server", or is NULL if
 * the format has no sections. */
typedef void component_setting_handler(struct component_settings *component_settings, uint32_t line,
                                       const char *name, const char *value);
void component_settings_parse(struct component_settings *settings, const char *text,
                              const char *sections, component_setting_handler *handler);

/* --- formats/database/conf.c ------------------------------------------------------------------ */

/* These import a single database setting, and a whole configuration file. */
void database_import_setting(struct component_settings *settings, uint32_t line,
                             const char *raw_name, const char *value);
void database_import_text(struct component_settings *settings, const char *text);
void bouncer_import_text(struct component_settings *settings, const char *text);
/* Extracts the host from host=db, -h db or SOURCE_HOST='db' in `text`, or writes "" if there is
 * none. */
void database_host_read(const char *text, char host[128]);
/* Splits synchronous_standby_names. Writes its prefix, such as "ANY 2 " or "", to `count`, and
 * returns the list of names within `text`. */
const char *database_standbys(char *text, char count[32]);

#endif
