/* Looks up what the model uses for a server's unset parameters, so that no comment misstates it. */
#ifndef LAB_TOOLS_IMPORT_COMMON_SERVER_DEFAULTS_H
#define LAB_TOOLS_IMPORT_COMMON_SERVER_DEFAULTS_H

#include "lab/tools/import/common/kinds.h"

/* In all of these, `stack` is the value of stack=, or NULL if the server has none. */
uint64_t server_defaults_get(const char *stack, const char *parameter);
/* Appends the value as a user would type it. */
void server_defaults_append(struct text *text, const char *stack, const char *parameter);
/* Returns the default of a host's parameter. */
uint64_t server_defaults_get_host(const char *parameter);

/* Records that the world has a server whose CPU time per request is the default. */
void server_defaults_record(struct import *import, const char *stack);
/* Adds the assumptions about the CPU of the recorded servers. */
void server_defaults_assume(struct import *import);

#endif
