/*
 * The settings of one store, as lines of redis.conf give them.  The store itself judges each value.
 */
#ifndef LAB_IMPORT_SETTINGS_H
#define LAB_IMPORT_SETTINGS_H

#include "lab/import/common/kinds.h"

struct settings;

/* A store of this name on a machine; NULL: as --name and --on say, or cache on redis-1.  Both stay
 * the caller's.  NULL, and import_wrong was called, when they are no names. */
struct settings *settings_open(struct import *import, const char *name, const char *machine);
void settings_close(struct settings *settings);

/* They are not what somebody wrote but all that there are: what the world does not need is counted,
 * not listed. */
void settings_are_all(struct settings *settings);

/* All lines of a redis.conf, and those of the files that it includes. */
void settings_take_text(struct settings *settings, const char *text);
/* The same for a text that begins at this line of another file, such as a ConfigMap. */
void settings_take_inline(struct settings *settings, const char *text, struct source_line place);
/* One line of it: `bytes` without its end. */
void settings_take(struct settings *settings, const char *line, size_t bytes, uint32_t number);
/* The file that redis-server is started with. */
struct flag;
void settings_take_file(struct settings *settings, const struct flag *path);
/* The name of a setting and its values, split already: as CONFIG SET or --name VALUE say them. */
void settings_take_words(struct settings *settings, const struct command *words);

/* After the last line: finds out what is the default, and tells import_left what is not in the
 * world. */
void settings_end(struct settings *settings);
/* How many lines have a name that Redis knows. */
uint32_t settings_known(const struct settings *settings);

/* After settings_end: " appendonly=yes maxmemory=1gb", what differs from a new store. */
void settings_print(const struct settings *settings);
/* Is this setting in the world, with another value than the default? */
bool settings_has(const struct settings *settings, const char *name);
/* Returns the value of `dir`, or "" if nothing sets it. */
const char *settings_directory(const struct settings *settings);
/* The line of a configuration file that sets it, or `otherwise` if no such file does. */
struct source_line settings_source(const struct settings *settings, const char *name,
                                   struct source_line otherwise);

/* settings_end, then the whole world: the machine, the store or the nodes of a cluster, and the
 * client. */
void settings_world(struct settings *settings);

/* Why a store here has no setting of this name, though Redis has; NULL: Redis has none, or the
 * store has it. */
const char *setting_reason(const char *name, enum language language);

#endif
