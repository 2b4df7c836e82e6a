/*
 * Where lessons, incidents, worlds, briefs and experiments are: the program's own, and beside them
 * those of its user.
 *
 * The program's own are in share/outage beside the folder of its binary, so that an installed
 * program can be moved as a whole; in a build folder share/outage is a link to the checkout.
 * $OUTAGE_DATA takes precedence over that folder, and without either the built-in files are used.
 * The user's own are in $OUTAGE_LESSONS and the like, and in the `shelf_folders` of the current
 * folder and of $XDG_DATA_HOME/outage.
 */
#ifndef LAB_BASE_PATHS_CONTENT_PATHS_H
#define LAB_BASE_PATHS_CONTENT_PATHS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/engine/error.h"

#define PLACE_BYTES 4096 /* of a path */

enum shelf { SHELF_LESSONS, SHELF_ON_CALL, SHELF_WORLDS, SHELF_BRIEFS, SHELF_EXPERIMENTS, SHELVES };
extern const char *const shelf_folders[SHELVES]; /* "lessons", ... */
/* A world or an experiment is one file, and everything else is a folder. */
bool shelf_has_files(enum shelf shelf);

/* A lesson or an incident by its folder (lessons/01-plug), or a world by its file
 * (worlds/one-redis.lab).  The folder of a brief needs no number (briefs/shop-sessions). */
struct content {
    char *path;
    uint32_t number; /* The folder's number, unless one of the user's places has taken it. */
    bool own;        /* the user's, not the program's */
    uint8_t topic;   /* index + 1 into the topics of content_paths_order; 0: none */
};

#define MAX_TOPICS 32
struct topics {
    char names[MAX_TOPICS][LANGUAGES][64];
    uint32_t count;
};

#define MAX_CHAPTERS        32
#define MAX_CHAPTER_LESSONS 16
struct chapter {
    uint32_t number, count;
    char name[LANGUAGES][64];
    uint32_t
        lessons[MAX_CHAPTER_LESSONS]; /* Indexes into the list that content_paths_book was given. */
};

struct book {
    char title[LANGUAGES][96];
    struct chapter chapters[MAX_CHAPTERS];
    uint32_t count; /* 0 if there is no book. */
};

/* All of a shelf: the program's own by number and name, then the user's.  The caller frees. */
struct content *content_paths_list(enum shelf shelf, uint32_t *count);
/* Sorts such a list by the file `order` in the program's own folder. A line is `English | Korean:
 * id id ...`, or ids that join the topic above. Places that it does not name follow unchanged.
 * `topics` may be NULL; it receives the topics that have a place. Returns how many places the file
 * names. */
uint32_t content_paths_order(enum shelf shelf, struct content *places, uint32_t count,
                             struct topics *topics);
/* Reads the file `book` beside the lessons' `order`. Its lines are `title English | Korean` and
 * `NUMBER English | Korean: id id ...`. A chapter may be empty, and chapters may share a lesson. */
void content_paths_book(const struct content *lessons, uint32_t count, struct book *book);
/* Returns the new name of a built-in file that was renamed, or NULL. The old file is not listed. */
const char *content_paths_new_name(const char *name);
/* Those of one folder. */
struct content *content_paths_in(const char *folder, enum shelf shelf, uint32_t *count);
void content_paths_free(struct content *places, uint32_t count);

/* The program's own folder of a shelf.  False: the program is there without its data. */
bool content_paths_home(enum shelf shelf, char path[PLACE_BYTES]);
/* $XDG_DATA_HOME/outage, or ~/.local/share/outage; false when neither is known. */
bool content_paths_user_data(char path[PLACE_BYTES]);

/* The last name of a path, also of `.` */
void place_name(const char *path, struct text *name);
/* The word by which it is called: plug of 01-plug, one-redis of one-redis.lab. */
void place_word(const char *path, struct text *word);
/* What tells a place from all others, also where two have one name: "01-plug" is the program's own,
 * "01-plug@course" is in course/lessons.  A file has its name alone. */
void place_id(const char *path, struct text *id);

/* --- by name ---------------------------------------------------------------------------------- */

/* The place of a shelf that a word names: 01-plug, plug, 1, or its id; one-redis or one-redis.lab.
 * An experiment is spof or spof.explore. The user's own first, except among experiments, which
 * links and lessons name.  The caller frees the path; NULL: none is called so. */
char *content_paths_named(enum shelf shelf, const char *word);
/* The same of all shelves: lessons, worlds, incidents, briefs and experiments, in this order. */
char *content_paths_look_up(const char *word, enum shelf *shelf);
/* Appends a name for which content_paths_look_up() returns this place, or its path if others hide
 * it. With `is_reserved`, its plain name means something else to the caller. */
void content_paths_append_unique_name(struct text *to, enum shelf shelf, const char *path,
                                      bool is_reserved);
/* If the word names several places, appends a sentence that says which one it opens and how to open
 * another, and returns true. */
bool content_paths_collision(const char *word, enum language language, struct text *note);

/* The word is a file, or the folder of a lesson or an incident: then it is no name. */
bool place_is_path(const char *word);
/* What a person typed into a field: `~/my.lab` is below the home folder, as in a shell. */
void place_typed(const char *word, char path[PLACE_BYTES]);
/* The word is a file, a folder, or a name. */
bool place_is_known(const char *word);
/* The file of the world that a word means: the file or folder of that name, else a place.  The
 * caller frees; NULL with an error that names the nearest place. */
char *content_paths_world(const char *word, struct error *error);
/* `rate-limit@0.8.0` is the file world-0.8.0.lab beside that lesson's world.lab. Returns that path,
 * which the caller frees, or NULL. */
char *content_paths_find_versioned_world(const char *word);

#endif
