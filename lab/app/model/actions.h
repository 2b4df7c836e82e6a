/*
 * A key is a row in the table of a screen: keys, key line and help come from the same rows.
 */
#ifndef LAB_APP_ACTIONS_H
#define LAB_APP_ACTIONS_H

#include "lab/app/model/model.h"

/* Where a key is listed. */
enum listing { AS_IN_ROW, ON_LINE, IF_ROOM, IN_HELP, UNLISTED };

/* The heading under which help lists a key. The first is the screen's own. */
enum key_group {
    KEYS_SCREEN,
    KEYS_BREAK,
    KEYS_BUILD,
    KEYS_TIME,
    KEYS_ANALYZE,
    KEYS_MEETING,
    KEYS_GENERAL,
    KEY_GROUPS
};

struct action {
    /* As the key line says it: "q", "Space", "Shift Tab", "Ctrl-L", "<-"; "1-8" is eight keys. */
    const char *label;
    enum listing line;
    const char *words[LANGUAGES];
    /* One of them is there.  `act` may say false: not now; the key goes on to the next row or to
     * the open field. */
    bool (*act)(struct model *model, const struct key *key);
    void (*call)(struct model *model);
    void (*step)(struct model *model, int by);
    int by;
    char second;          /* a letter that does the same; 0 none */
    bool only_scrolls;    /* The key is listed only if some content is out of view. */
    unsigned on;          /* of a screen's `offers`: on screens that show one of these */
    enum key_group group; /* On a row with `also`, this applies to the rows that have none. */
    /* Replaces the label if the row also describes an UNLISTED one: "←→", "+ -". May be NULL. */
    const char *shown;
    /* Each may be NULL.  The key exists now; it has something to do, and is listed; other words,
     * on a screen that scrolls so far (NULL: the row's); another listing. */
    bool (*here)(const struct model *model);
    bool (*useful)(const struct model *model);
    const char *(*says)(const struct model *model, uint32_t scroll_most);
    enum listing (*listed)(const struct model *model);
    /* In place of all that: the rows of another table.  A `line` beside it holds for those of
     * them that are on the key line, and UNLISTED holds for all. */
    const struct action *also;
    /* Returns the table to use instead of `also`, for keys that a file defines. May be NULL. */
    const struct action *(*also_listed_by)(const struct model *model);
};

const char *action_words(const struct model *model, const struct action *action,
                         uint32_t scroll_most);

/* Returns the label by which a table of actions names the key, or NULL. */
const char *key_label(const struct key *key);
struct key action_key(const struct action *action); /* the first one that it takes */
bool action_takes(const struct action *action, const struct key *key);

#endif
