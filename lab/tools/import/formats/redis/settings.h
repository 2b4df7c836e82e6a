/*
 * Collects the settings of one Redis server from redis.conf lines. The simulated server itself
 * validates each value.
 */
#ifndef LAB_TOOLS_IMPORT_FORMATS_REDIS_SETTINGS_H
#define LAB_TOOLS_IMPORT_FORMATS_REDIS_SETTINGS_H

#include "lab/tools/import/common/kinds.h"

struct settings;

/* Starts collecting for a server with this name and host. If they are NULL, --name and --on are
 * used, or else `cache` on `redis-1`. The caller keeps ownership of both strings. Reports an
 * error and returns NULL if a name is invalid. */
struct settings *settings_open(struct import *import, const char *name, const char *machine);
void settings_close(struct settings *settings);

/* Marks the input as a complete dump of all settings, rather than a file that someone wrote.
 * Settings that the world does not need are then counted instead of listed. */
void settings_mark_complete_dump(struct settings *settings);

/* Parses all lines of a redis.conf, and of the files that it includes. */
void settings_parse_text(struct settings *settings, const char *text);
/* Like settings_parse_text, but for a text that starts at this line of another file, such as a
 * ConfigMap. */
void settings_parse_inline(struct settings *settings, const char *text, struct source_line start);
/* Parses one line. `bytes` excludes the line ending. */
void settings_parse_line(struct settings *settings, const char *line, size_t bytes,
                         uint32_t number);
/* settings_parse_file parses the file that redis-server is started with. */
struct flag;
void settings_parse_file(struct settings *settings, const struct flag *path);
/* Parses a setting whose name and values are already split, as in CONFIG SET or --name VALUE. */
void settings_parse_words(struct settings *settings, const struct command *words);

/* Call after the last line. Determines which values are defaults, and records the lines that
 * were not imported. */
void settings_end(struct settings *settings);
/* Returns the number of lines whose name Redis knows. */
uint32_t settings_known_count(const struct settings *settings);

/* Writes the settings that differ from a new server's, as in " appendonly=yes maxmemory=1gb".
 * Call after settings_end. */
void settings_print(const struct settings *settings);
/* Returns whether the setting was imported with a value other than the default. */
bool settings_has(const struct settings *settings, const char *name);
/* Returns the value of `dir`, or "" if nothing sets it. */
const char *settings_directory(const struct settings *settings);
/* Returns the only port on which the server listens, or 0 if that is uncertain. */
unsigned long settings_port(const struct settings *settings, unsigned long default_port);
/* Returns the line of a configuration file that sets it, or `fallback` if no such file does. */
struct source_line settings_source(const struct settings *settings, const char *name,
                                   struct source_line fallback);

/* Calls settings_end, and then writes the whole world: the host, the server or the nodes of a
 * cluster, and the client. */
void settings_write_world(struct settings *settings);

/* Returns why the simulated server lacks a setting that Redis has. Returns NULL if Redis has no
 * such setting, or if it is simulated. */
const char *setting_omission_reason(const char *name, enum language language);

#endif
