/*
 * Addresses: what stands behind the `#` of a link.  `#connections`, `#9&lang=ko`,
 * `#run=LETTERS&embed`.  An address is a stranger's text, and never names a path.
 */
#ifndef LAB_BASE_PATHS_ADDRESS_H
#define LAB_BASE_PATHS_ADDRESS_H

#include "lab/base/paths/content_paths.h"

#define ADDRESS_NAME_BYTES 128
#define ADDRESS_LIST_BYTES 336 /* It holds `meeting=` and four lessons with their acts. */

struct address {
    char name[ADDRESS_NAME_BYTES]; /* without percent signs, in small letters; "" none */
    const char *run;               /* its letters, within the word that was read; NULL none */
    size_t run_bytes;
    bool meets;                           /* `meeting=`: a guest opens ... */
    char lessons[ADDRESS_LIST_BYTES];     /* ... these, as LESSON or LESSON:ACT, with commas */
    char explore[2 * ADDRESS_LIST_BYTES]; /* `explore=`: a name, then settings and faults, with
                                             commas */
    char compare[32];                     /* `compare=`: the setting that is selected there */
    char version[24];                     /* `v=` of the lab that made it; "" not told */
    uint64_t seed;                        /* `seed=` of an incident; 0: its own */
    char step[12], list[12];        /* `step=` of a lesson, or `list=` for a menu; "" if absent */
    uint32_t part, question, round; /* They count from 1, and are 0 if absent. */
    uint32_t stop;                  /* `stop=` of Explore's tour, from 1; 0 if absent */
    bool embed;
    bool language_told;
    enum language language;
};

/* It begins with `#`, or is a whole URL; and no file is called so. */
bool address_is(const char *word);
/* Appends the first address in pasted text, from its `#` on. Returns false if there is none. */
bool address_extract(struct text *to, const char *pasted, size_t bytes);
/* Parts that it does not know are passed over: sites add their own to a link. */
void address_read(const char *word, struct address *address);
/* The next byte of percent-encoded text; moves *at, which stands before `end`. */
char address_byte(const char **at, const char *end);

/* The lesson, world or incident of its name.  The caller frees the path; NULL: none. */
char *address_place(const struct address *address, enum shelf *shelf);
/* Adds the name that is nearest to the word, if one is near (names.c). */
void places_nearest(const char *word, struct text *name);

#endif
