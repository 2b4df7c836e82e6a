/*
 * Locates the five categories of content, which are lessons, incidents, worlds, briefs and
 * experiments. Each has bundled items and the user's own.
 *
 * Bundled content is in share/outage beside the folder of the binary, so that an installation can
 * be moved as a whole. In a build folder, share/outage is a link to the checkout. $OUTAGE_DATA
 * takes precedence over that folder, and if neither exists, the built-in files are used. The user's
 * content is in $OUTAGE_LESSONS and similar variables, and in the `shelf_folders` of the current
 * folder and of $XDG_DATA_HOME/outage.
 */
#ifndef LAB_BASE_PATHS_CONTENT_PATHS_H
#define LAB_BASE_PATHS_CONTENT_PATHS_H

#include <stddef.h>
#include <stdint.h>

#include "sim/engine/error.h"

#define CONTENT_PATH_BYTES 4096 /* The buffer size for a path. */

enum shelf { SHELF_LESSONS, SHELF_ON_CALL, SHELF_WORLDS, SHELF_BRIEFS, SHELF_EXPERIMENTS, SHELVES };
/* The folder name of each category, such as "lessons". */
extern const char *const shelf_folders[SHELVES];
/* A world or an experiment is one file, and everything else is a folder. */
bool shelf_has_files(enum shelf category);

/* A content item: the folder of a lesson or an incident (lessons/01-plug), or the file of a
 * world (worlds/one-redis.lab). The folder of a brief needs no number (briefs/shop-sessions). */
struct content {
    char *path;
    uint32_t number; /* The folder's number, unless one of the user's items already uses it. */
    bool own;        /* The item is the user's, rather than bundled. */
    uint8_t topic;   /* The index + 1 into the topics of content_paths_order, or 0 for no topic. */
};

#define MAX_TOPICS        32
#define MAX_TOPIC_ENTRIES 128

/* A word of an `order` file that is not one of the category's items. */
struct topic_entry {
    enum topic_entry_kind {
        TOPIC_STORY,  /* A topic's first `NAME[:ITEM].explore`. */
        TOPIC_TOUR,   /* A later one. */
        TOPIC_ANSWER, /* `NAME[:ITEM].answer` */
        TOPIC_FORMER, /* `was=NAME` */
        TOPIC_DRILL,
        TOPIC_ON_CALL,
        TOPIC_UNKNOWN
    } kind;
    uint32_t topic; /* As in struct content. Only an unknown entry may have none. */
    uint32_t line;
    char name[64], item[32];
};

struct topics {
    char names[MAX_TOPICS][LANGUAGES][64];
    /* The experiment under whose name a topic is stored and linked: that of its `was=`, or else
     * that of its story. It is "" for a group of lessons. */
    char experiments[MAX_TOPICS][64];
    struct topic_entry entries[MAX_TOPIC_ENTRIES];
    uint32_t count, entry_count;
    uint32_t omitted_count, omitted_entry_count; /* These did not fit. */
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

/* Lists all items of a category: the bundled ones by number and name, and then the user's. The
 * caller frees the list. */
struct content *content_paths_list(enum shelf category, uint32_t *count);
/* Sorts such a list by the `order` file in the bundled folder. Each line is `English | Korean:
 * id id ...`, or only ids, which continue the previous topic. Items that the file does not name
 * follow in their original order. `topics` may be NULL; it receives the topics that have at
 * least one item. Experiments follow the topics of the lessons' file. Returns the number of items
 * that are named. */
uint32_t content_paths_order(enum shelf category, struct content *items, uint32_t count,
                             struct topics *topics);
/* Reads the file `book` beside the lessons' `order`. Its lines are `title English | Korean` and
 * `NUMBER English | Korean: id id ...`. A chapter may be empty, and chapters may share a lesson. */
void content_paths_book(const struct content *lessons, uint32_t count, struct book *book);
/* Lists the items in one folder. */
struct content *content_paths_in(const char *folder, enum shelf category, uint32_t *count);
void content_paths_free(struct content *items, uint32_t count);

/* Finds the bundled folder of a category. Returns false if the program's data is missing. */
bool content_paths_home(enum shelf category, char path[CONTENT_PATH_BYTES]);
/* Writes $XDG_DATA_HOME/outage, or else ~/.local/share/outage. Returns false if neither is
 * known. */
bool content_paths_user_data(char path[CONTENT_PATH_BYTES]);

/* Appends the last component of a path. `.` and `..` are resolved first. */
void content_base_name(const char *path, struct text *name);
/* Appends an item's short name: plug for 01-plug, and one-redis for one-redis.lab. */
void content_short_name(const char *path, struct text *word);
/* Appends an id that distinguishes items with the same name: "01-plug" is the bundled lesson,
 * and "01-plug@course" is the one in course/lessons. The id of a file is just its name. */
void content_id(const char *path, struct text *id);

/* --- Lookup by name --------------------------------------------------------------------------- */

/* Returns the path of the category's item that a word names, or NULL. The caller frees it. A
 * lesson is named by 01-plug, plug, 1, its id or an alias such as redis-restart, a world by
 * one-redis or one-redis.lab, and an experiment by spof or spof.explore. The user's items take
 * precedence, except for experiments, because links and lessons refer to those by name. */
char *content_paths_find(enum shelf category, const char *word);
/* Like content_paths_find, but searches lessons, worlds, incidents, briefs and experiments, in
 * this order. */
char *content_paths_look_up(const char *word, enum shelf *category);
/* Appends a name for which content_paths_look_up() returns this item, or its path if other items
 * shadow it. Set `is_reserved` if its plain name means something else to the caller. */
void content_paths_append_unique_name(struct text *to, enum shelf category, const char *path,
                                      bool is_reserved);
/* If the word matches several items, appends a note that says which one it opens and how to open
 * another, and returns true. */
bool content_paths_collision(const char *word, enum language language, struct text *note);

/* Returns whether the word is the path of a file, or of a folder with a world.lab. Such a word
 * is not looked up as a name. */
bool content_is_path(const char *word);
/* Expands a leading `~/` in a typed path to the home folder, as a shell does. */
void content_expand_tilde(const char *word, char path[CONTENT_PATH_BYTES]);
/* Returns whether the word is an existing file or folder, or the name of an item. */
bool content_exists(const char *word);
/* Returns the path of the world file that a word refers to: the file or folder with that path,
 * or else the item with that name. The caller frees it. On failure, returns NULL and sets an
 * error that suggests the most similar name. */
char *content_paths_world(const char *word, struct error *error);

#endif
