/*
 * Variables of a compose file: those of its .env, of the shell, of a container.
 */
#ifndef LAB_IMPORT_COMMON_EXPAND_H
#define LAB_IMPORT_COMMON_EXPAND_H

#include <stdbool.h>
#include <stdint.h>

struct variable {
    char *name, *value;
    bool read;        /* of a container: it came into the world, or has a comment */
    const char *file; /* Where it is set, or NULL if that is unknown. */
    uint32_t line;
};

struct variables {
    struct variable *rows; /* of one name the last counts */
    uint32_t count;
    const struct variables *outer; /* what these have counts before all rows; NULL: none */
    bool shell;                    /* and what the shell of this computer has before both */
    bool keep_unknown;             /* ${NAME} of an unset variable stays in the text */
    void (*from_shell)(void *user, const char *name, const char *value); /* told of each use */
    void (*missing)(void *user, const char *name); /* Called for a ${NAME:?} that is not set. */
    void *user;
};

void variables_add(struct variables *variables, const char *name, const char *value);
/* The lines of a .env file (the format of the compose specification). */
void variables_read(struct variables *variables, const char *text);
const char *variables_find(const struct variables *variables, const char *name); /* NULL: unset */
void variables_free(struct variables *variables);

/* ${NAME:-otherwise} and the like with their values; to be freed.  NULL: the text has no $. */
char *variables_expand(const struct variables *variables, const char *text);

#endif
