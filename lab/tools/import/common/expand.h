/*
 * The variables of a Compose file, which come from its .env file, the shell or a container's
 * environment.
 */
#ifndef LAB_TOOLS_IMPORT_COMMON_EXPAND_H
#define LAB_TOOLS_IMPORT_COMMON_EXPAND_H

#include <stdint.h>

struct variable {
    char *name, *value;
    bool is_consumed; /* For a container's variable: it was imported into the world, or has a
                         remark. */
    const char *file; /* Where it is set, or NULL if that is unknown. */
    uint32_t line;
};

struct variables {
    struct variable *rows; /* If a name occurs twice, the last row is used. */
    uint32_t count;
    const struct variables *outer; /* Variables that take precedence over `rows`, or NULL. */
    bool uses_shell;               /* The process environment takes precedence over both. */
    bool keep_unknown;             /* ${NAME} is left in the text if the variable is unset. */
    /* Called whenever a value comes from the process environment. */
    void (*on_shell_value)(void *user, const char *name, const char *value);
    void (*on_missing)(void *user, const char *name); /* Called for a ${NAME:?} that is not set. */
    void *user;
};

void variables_add(struct variables *variables, const char *name, const char *value);
/* Parses a .env file in the format of the Compose specification. */
void variables_read(struct variables *variables, const char *text);
/* Returns NULL if unset. */
const char *variables_find(const struct variables *variables, const char *name);
void variables_free(struct variables *variables);

/* Expands ${NAME:-default} and similar forms. The caller frees the result. Returns NULL if the
 * text contains no $. */
char *variables_expand(const struct variables *variables, const char *text);

#endif
