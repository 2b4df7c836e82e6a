/*
 * The settings that files give to one part, by the names that its kind has for them.  The kind's
 * own table judges each value.
 */
#ifndef LAB_IMPORT_COMMON_COMPONENT_SETTINGS_H
#define LAB_IMPORT_COMMON_COMPONENT_SETTINGS_H

#include "lab/import/common/expand.h"
#include "lab/import/common/plan.h"

struct given {
    struct import *import;
    struct plan *plan;
    enum kind_id kind;
    struct variables values;  /* by the parameters' names; the caller frees them */
    char primary[128];        /* a database: the host that it copies; "": none */
    char standbys[256];       /* synchronous_standby_names, as written */
    char data_directory[256]; /* The value of datadir or data_directory, or "". */
};

/* False: the kind has no such number, choice or switch, or it cannot have this value. */
bool given_try(struct given *given, const char *name, const char *value);
/* The same; a comment at the line says why it is not taken. */
void given_take(struct given *given, uint32_t line, const char *name, const char *value);
/* Writes " max_connections=200 fsync=off" to the world; of one name the last counts. */
void given_put(const struct given *given);

/* Lines NAME = VALUE, as postgresql.conf, my.cnf, pgbouncer.ini and rabbitmq.conf have them.
 * `sections` are those that count, as "mysqld|server"; NULL: the file has none. */
typedef void given_taker(struct given *given, uint32_t line, const char *name, const char *value);
void given_lines(struct given *given, const char *text, const char *sections, given_taker *take);

/* --- database_conf.c -------------------------------------------------------------------------- */

/* One setting of a database, and all of its file. */
void database_take(struct given *given, uint32_t line, const char *written, const char *value);
void database_text_take(struct given *given, const char *text);
void bouncer_text_take(struct given *given, const char *text);
/* The host in host=db, -h db or SOURCE_HOST='db', from `text` on; "": none. */
void database_host_read(const char *text, char host[128]);
/* Splits synchronous_standby_names: "ANY 2 " or "" into `count`; returns the list of names in it.
 */
const char *database_standbys(char *words, char count[32]);

#endif
