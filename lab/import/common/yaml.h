/*
 * A YAML document as a tree: aliases and merge keys (<<) are followed, and every value knows its
 * place.  libyaml reads it.
 */
#ifndef LAB_IMPORT_COMMON_YAML_H
#define LAB_IMPORT_COMMON_YAML_H

#include "lab/import/common/kinds.h"

struct yaml;
typedef uint32_t yaml_value; /* 0: there is none; it stays right until yaml_close */

/* Reads a text.  yaml_next leads from the root of one of its documents to the next.  NULL, and
 * import_wrong was called: it is no YAML, or more deeply nested, or larger with all its aliases,
 * than any such file. */
struct yaml *yaml_open(struct import *import, const char *text);
void yaml_close(struct yaml *yaml);

yaml_value yaml_root(const struct yaml *yaml);

/* Reads the document of another text into the same tree, behind all that is there; *root is 0 when
 * it is empty.  False: import_wrong was called. */
bool yaml_add(struct yaml *yaml, const char *text, yaml_value *root);

/* The value behind a key; of a merged map where the map itself has none. */
yaml_value yaml_at(const struct yaml *yaml, yaml_value map, const char *key);

/* The value behind keys with dots between them, such as "spec.replicas". */
yaml_value yaml_path(const struct yaml *yaml, yaml_value map, const char *path);
/* A number, a word, "": NULL for a list, a map and nothing. */
const char *yaml_text(const struct yaml *yaml, yaml_value value);
bool yaml_is_list(const struct yaml *yaml, yaml_value value);
bool yaml_is_map(const struct yaml *yaml, yaml_value value);
/* Compose's tags, which say how a value merges with that of an earlier file. */
enum yaml_merge { YAML_MERGES, YAML_OVERRIDES, YAML_RESETS };
enum yaml_merge yaml_merge_of(const struct yaml *yaml, yaml_value value);

/* What is in a list, or a map's own values: the first, then the one behind `item`. */
yaml_value yaml_first(const struct yaml *yaml, yaml_value parent);
yaml_value yaml_next(const struct yaml *yaml, yaml_value item);
const char *yaml_key(const struct yaml *yaml, yaml_value item); /* of a map's value; else NULL */

uint32_t yaml_line(const struct yaml *yaml,
                   yaml_value value); /* from 1; of a map's value its key's */
uint32_t yaml_column(const struct yaml *yaml, yaml_value value);

/* Each text from `first` on that is no key becomes what `change` makes of it: a string to be freed,
 * or NULL for the same. */
void yaml_change(struct yaml *yaml, yaml_value first,
                 char *(*change)(void *user, const char *text, uint32_t line), void *user);

#endif
