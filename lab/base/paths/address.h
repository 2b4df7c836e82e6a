/*
 * Parses addresses, which are the fragments after the `#` of a link, such as `#connections`,
 * `#9&lang=ko` or `#run=LETTERS&embed`. An address is untrusted input, and never refers to a file
 * path.
 */
#ifndef LAB_BASE_PATHS_ADDRESS_H
#define LAB_BASE_PATHS_ADDRESS_H

#include "lab/base/paths/content_paths.h"

#define ADDRESS_NAME_BYTES 128
#define ADDRESS_LIST_BYTES 336 /* Large enough for `meeting=` and four lessons with their acts. */

/* This `step=` opens the steps of an answer's recommended option, or a lesson's At work. */
#define ADDRESS_SETTINGS_STEP "settings"

struct address {
    char name[ADDRESS_NAME_BYTES]; /* Percent-decoded and in lower case, or "" if absent. */
    const char *run; /* The encoded run, which points into the parsed string, or NULL if absent. */
    size_t run_bytes;
    bool meets; /* The address has `meeting=`, which a guest opens. */
    /* The meeting's lessons, as a comma-separated list of LESSON or LESSON:ACT. */
    char lessons[ADDRESS_LIST_BYTES];
    /* `explore=`: a comma-separated list of a name, settings and faults. */
    char explore[2 * ADDRESS_LIST_BYTES];
    char drill[48];   /* `drill=`: the name of a drill. */
    char compare[32]; /* `compare=`: the setting that is selected in Explore. */
    char version[24]; /* `v=`: the version that created the link, or "" if absent. */
    uint64_t seed;    /* `seed=` of an incident. 0 selects the incident's own seed. */
    /* `step=` of a lesson, and `list=` for a menu. Each is "" if absent. */
    char step[12], list[12];
    uint32_t part, question, round; /* They count from 1, and are 0 if absent. */
    uint32_t stop; /* `stop=` of the Explore tour, counted from 1, or 0 if absent. */
    char tour[32]; /* `tour=` names a tour other than the first, or is "". */
    /* `level=` of a brief, or 0 if absent, and the comma-separated `changes=` of its design. */
    uint32_t level;
    bool has_changes;
    char changes[ADDRESS_LIST_BYTES];
    bool embed;
    bool language_told;
    enum language language;
};

/* Returns whether the argument starts with `#` or is a full URL, and no file has that name. */
bool address_is_link(const char *argument);
/* Appends the first address in pasted text, from its `#` on. Returns false if there is none. */
bool address_extract(struct text *to, const char *pasted, size_t bytes);
/* Parses an address. Unknown parameters are ignored, because websites add their own to links. */
void address_read(const char *link, struct address *address);
/* Decodes the next byte of percent-encoded text and advances *at, which must be before `end`. */
char address_decode_byte(const char **at, const char *end);

/* Returns the path of the lesson, world or incident that the address names, or NULL. The caller
 * frees it. */
char *address_content_path(const struct address *address, enum shelf *category);
/* Appends the content name that is most similar to the word, if any is similar enough (names.c). */
void content_paths_append_nearest(const char *word, struct text *name);

#endif
