/*
 * Declares fields, which are the numbers that a script lets its user choose. For example, after
 * `field ram "RAM" 4GiB 1GiB..64GiB`, a script can say `add server chat on chat-1 heap=${ram / 4}`.
 *
 * Each ${EXPRESSION} is replaced before the script is read, so a field works in any command. A
 * script without `field` lines is never changed. Spring's placeholders in quoted text, such as
 * ${REDIS_HOST}, are kept, and a backslash before the dollar sign keeps any other.
 */
#ifndef LAB_SESSION_LANGUAGE_SCRIPT_FIELDS_H
#define LAB_SESSION_LANGUAGE_SCRIPT_FIELDS_H

#include "lab/base/words/amount.h"
#include "lab/session/language/language.h"

#define SCRIPT_FIELDS_MAX        6
#define SCRIPT_FIELD_LABEL_BYTES 96
#define SCRIPT_FIELD_VALUE_BYTES 48
#define SCRIPT_FIELD_USAGE       "field NAME \"LABEL\" [ko=\"LABEL\"] DEFAULT MIN..MAX"

/* A number in bytes and nanoseconds, with the powers of these two units. */
struct quantity {
    double number;
    int bytes, time;
};

struct script_field {
    char name[NAME_BYTES];
    char labels[LANGUAGES][SCRIPT_FIELD_LABEL_BYTES];
    const struct amount_unit *unit; /* The unit of the default, or NULL for a count. */
    bool is_per_second;
    int64_t value, default_value, min, max; /* In bytes or nanoseconds, if there is a unit. */
};

struct script_fields {
    struct script_field items[SCRIPT_FIELDS_MAX];
    int count;
};

/* --- Fields (script_fields.c) ----------------------------------------------------------------- */

/* Gives each field its default. The errors of this function and the next have a line. */
bool script_fields_read(struct script_fields *fields, const char *script, size_t bytes,
                        struct error *error);
/* Returns the script for the present values, which the caller frees, or NULL. */
char *script_fields_expand(const struct script_fields *fields, const char *script, size_t bytes,
                           struct error *error);
/* Returns the field's index, or -1. */
int script_fields_find(const struct script_fields *fields, const char *name, size_t bytes);
bool script_fields_are_default(const struct script_fields *fields);
/* Appends `NAME=VALUE` for each field that has been changed, after a `separator`. */
void script_fields_append_changes(struct text *to, const struct script_fields *fields,
                                  char separator);
/* Reads that list back. Returns false if a field is unknown, or if its value is refused. */
bool script_fields_parse_changes(struct script_fields *fields, const char *changes, char separator);

struct quantity script_field_get_quantity(const struct script_field *field, int64_t value);
/* Appends the value for a reader: "30,000", "8 GiB". script_field_parse() accepts it again. */
void script_field_append_value(struct text *to, const struct script_field *field,
                               enum language language);

/* --- Typed values (script_field_value.c) ------------------------------------------------------ */

/* Sets the value from typed text. The error names the field in that language, and the cause. */
bool script_field_parse(struct script_field *field, const char *text, enum language language,
                        struct error *error);
/* Reads a value in the field's unit, without checking its range. */
bool script_field_read_value(const struct script_field *field, const char *text, int64_t *value);

/* --- Expressions (script_expression.c) -------------------------------------------------------- */

/* Returns false unless the text is an expression with a value. `*uses_field` may be NULL. */
bool script_expression_evaluate(const struct script_fields *fields, const char *text, size_t bytes,
                                struct quantity *result, bool *uses_field);
/* The first function formats for commands, and the second for readers. Both round a count down. */
void quantity_append_exact(struct text *to, struct quantity quantity);
void quantity_append_readable(struct text *to, struct quantity quantity, enum language language);

#endif
