/*
 * The kinds of files that `outage import` takes.  Each is one file in formats/ or project/ with two
 * functions: does a text look like it, and the world that it makes.
 *
 * To add a kind: a row in kinds.def and its file.
 */
#ifndef LAB_IMPORT_COMMON_KINDS_H
#define LAB_IMPORT_COMMON_KINDS_H

#include <stdio.h>

#include "lab/import/common/facts.h"

/* What is imported, and what becomes of it. */
struct import {
    const char *file; /* as errors name it; "-" is standard input */
    const char *text; /* UTF-8 without a byte-order mark; ends with a NUL and has none before it */
    size_t bytes;
    const char *name, *machine;  /* as --name and --on say; NULL: the kind chooses */
    struct variables more_files; /* Its names are further Compose files or manifests. */
    const char *profile;         /* --profile, or NULL. */
    struct project
        *project; /* The folder that is reviewed, or NULL.  Nothing outside it is read. */
    struct variables allowed; /* Without a project, the real paths that import_allow has added. */
    unsigned skipped_links;   /* Counts the times that import_skips_link has returned true. */
    bool one_host;
    const char *component; /* The subject of import_fact. */
    struct facts facts;
    uint32_t source_files; /* The Java and Kotlin files that were searched. */
    bool is_typed;         /* the text is a command line, typed behind `outage import` */
    bool with_client;      /* --with-client: the world has a client, not only a comment */
    enum language language;
    FILE *world; /* the lines of the world; shown when the kind is done and nothing was wrong */
    char **world_text; /* what `world` has got, after an fflush */
    unsigned wrong;    /* counts import_wrong */
    unsigned clients;  /* counts import_client */
};

struct import_kind {
    const char *name;                        /* as --as says it */
    bool (*is)(const struct import *import); /* by content alone; the first row that says yes */
    void (*import)(struct import *import);   /* writes to import->world */
};

#define KIND(name, function)                                                                       \
    bool function##_is(const struct import *import);                                               \
    void function##_import(struct import *import);
#include "lab/import/common/kinds.def"

/* Whether the text has a Kubernetes object of a kind that is read, or a Compose service without an
 * image. */
bool kubernetes_has_objects(const char *text);
bool compose_is_overlay(const char *text);

/* --- for the kinds ---------------------------------------------------------------------------- */

/* One line of standard error: FILE:LINE:COLUMN: what is wrong; what would be right.  Nothing of the
 * world is shown then, and the status is 2; a kind goes on, to name all that is wrong.  The column
 * counts characters from 1. */
void import_wrong(struct import *import, uint32_t line, uint32_t column, const struct error *error);

/* The same for a whole line, with an error that has one argument at most. */
void import_refuse(struct import *import, uint32_t line, const struct error_code *id,
                   const char *what);

/* The file has nothing that a world could have; `example` would be something. */
void import_empty(struct import *import, const char *example);

/* A line that is not in the world, with the reason in the import's language. */
void import_left(struct import *import, uint32_t line, const char *name, const char *reason);

/* A line that is in the world with another value than it has, and why. */
void import_changed(struct import *import, uint32_t line, const char *name, const char *reason);

/* Another file's text may name a device, or a pipe that never ends: is it a plain file, and
 * inside the project if there is one? */
bool import_is_file(struct import *import, const char *path);
/* Allows the import to read a path that the user has named, and anything in its folder. */
void import_allow(struct import *import, const char *path);
/* Returns true, and adds a note, if a symbolic link leads the path out of the allowed folders. */
bool import_skips_link(struct import *import, const char *path);
/* Is it text, in lines of a reasonable length?  False: import_wrong was called.  Bytes of an older
 * encoding become `?`: they stand in comments. */
bool import_text_good(struct import *import, char *text, size_t bytes);

/* The next line of a text, without its end (LF, CR LF); NULL: there is none.  `at` begins as
 * import->text. */
const char *import_line(const char **at, size_t *bytes);
/* Returns the number of the line that `at` points into, counted from 1. */
uint32_t import_line_number(const char *text, const char *at);

/* Has the text one of the words of "a|b|c" in it?  Case does not count. */
bool import_has(const char *text, const char *words);
/* The same, where no letter may touch the word. */
bool import_has_word(const char *text, const char *words);

/* Is it a word that another program fills in: $NAME, ${NAME:-1gb}, {{ name }}?  `initial` gets what
 * it is without that, "" when the word does not say. */
bool import_placeholder(const char *word, char initial[64]);

/* Writes a legal name of the world that is like `from`: Cache_DB becomes cache-db; `otherwise` is
 * taken when nothing is left of it.  Names of one world must differ: `number` above 1 adds -2. */
void import_name(char name[32], const char *from, const char *otherwise, unsigned number);

/* The client that writes to what was imported: `target` is "to=cache" or "via=a,b".  Lines of the
 * world with --with-client, or when a person at a terminal says so; else comments. */
void import_client(struct import *import, const char *target);
/* Any other client, on a machine of its own: `words` are its parameters. */
void import_client_as(struct import *import, const char *name, const char *machine,
                      const char *words);

#endif
