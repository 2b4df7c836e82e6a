/*
 * Collects the settings that configuration files give to one component, under the parameter names
 * of its kind. Each value is validated against that kind's parameter table.
 */
#ifndef LAB_IMPORT_COMMON_COMPONENT_SETTINGS_H
#define LAB_IMPORT_COMMON_COMPONENT_SETTINGS_H

#include "lab/import/common/expand.h"
#include "lab/import/common/plan.h"

struct given {
    struct import *import;
    struct plan *plan;
    enum kind_id kind;
    struct variables values;  /* Keyed by parameter name. The caller frees them. */
    char primary[128];        /* For a database, the host that it replicates from, or "". */
    char standbys[256];       /* synchronous_standby_names, as written. */
    char data_directory[256]; /* The value of datadir or data_directory, or "". */
};

/* Stores a setting. Returns false if the kind has no such numeric, choice or boolean parameter,
 * or if the value is invalid. */
bool given_try(struct given *given, const char *name, const char *value);
/* Like given_try, but records a remark for the line if the setting is rejected. */
void given_import_setting(struct given *given, uint32_t line, const char *name, const char *value);
/* Writes the settings to the world, as in " max_connections=200 fsync=off". If a name occurs
 * twice, the last value is used. */
void given_write_settings(const struct given *given);

/* given_lines parses NAME = VALUE lines, as in postgresql.conf, my.cnf, pgbouncer.ini and
 * rabbitmq.conf. `sections` lists the sections to read, such as "mysqld|server", or is NULL if
 * the format has no sections. */
typedef void given_setting_handler(struct given *given, uint32_t line, const char *name,
                                   const char *value);
void given_lines(struct given *given, const char *text, const char *sections,
                 given_setting_handler *take);

/* --- formats/database/conf.c ------------------------------------------------------------------ */

/* These import a single database setting, and a whole configuration file. */
void database_import_setting(struct given *given, uint32_t line, const char *written,
                             const char *value);
void database_import_text(struct given *given, const char *text);
void bouncer_import_text(struct given *given, const char *text);
/* Extracts the host from host=db, -h db or SOURCE_HOST='db' in `text`, or writes "" if there is
 * none. */
void database_host_read(const char *text, char host[128]);
/* Splits synchronous_standby_names. Writes its prefix, such as "ANY 2 " or "", to `count`, and
 * returns the list of names within `text`. */
const char *database_standbys(char *words, char count[32]);

#endif
