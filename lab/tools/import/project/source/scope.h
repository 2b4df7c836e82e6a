/* Finds the methods of one Java or Kotlin file, and where its variables get their values. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SOURCE_SCOPE_H
#define LAB_TOOLS_IMPORT_PROJECT_SOURCE_SCOPE_H

#include "lab/tools/import/project/source/tokens.h"

/* A method that is being read, and the call that supplies its arguments. All numbers are tokens. */
struct source_scope {
    const struct source_file *file;
    uint32_t name, body, end; /* `body` is 0 if `name` declares no method. */
    uint32_t call;
    const struct source_scope *caller;
};

/* Returns the token after an expression. In Kotlin, a new line can end it too. */
uint32_t scope_expression_end(const struct source_file *file, uint32_t from);
struct source_scope scope_method_at(const struct source_file *file, uint32_t name);
/* Returns the innermost method whose body contains the token. Its `body` is 0 if there is none. */
struct source_scope scope_around(const struct source_file *file, uint32_t token);
/* Returns the method of this file that the token calls. Its `body` is 0 if there is none. */
struct source_scope scope_find_callee(const struct source_scope *caller, uint32_t call);
/* Returns the token of one of these annotations in the method's own declaration, or 0. */
uint32_t scope_find_annotation(const struct source_scope *method, const char *annotations);
/* Copies the first string between the bracket and its match, if there is one. */
void scope_copy_string(const struct source_file *file, uint32_t open, struct text *to);
/* Copies the string of this annotation from the declaration of a variable. */
void scope_copy_annotation(const struct source_scope *scope, uint32_t variable,
                           const char *annotation, struct text *to);
/* Returns the first token of the only value that is assigned to the variable, or 0. */
uint32_t scope_find_assignment(const struct source_scope *scope, uint32_t variable);
/* If the variable is a parameter, returns the first token of the caller's argument, or else 0. */
uint32_t scope_find_argument(const struct source_scope *scope, uint32_t variable);

#endif
