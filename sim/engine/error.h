/*
 * Errors as data: a message in both languages, whose arguments are filled in when it is printed.
 *
 * ERROR_NAME is the address of its message, so each layer can define errors of its own:
 * sim/engine/errors.def has the simulator's, and the lab has a second list.  For the same reason a
 * struct error must never be stored in a world's region.
 */
#ifndef SIM_ENGINE_ERROR_H
#define SIM_ENGINE_ERROR_H

#include "sim/engine/language.h"
#include "sim/engine/text.h"

/* An argument that is printed in the reader's language, such as "whole number". */
struct error_term {
    const char *given; /* NULL ends a table. */
    struct words words;
};

struct error_code {
    struct words message;
    const struct error_term *terms;
    unsigned
        term_mask; /* Bit i is set if argument i is a term, and not a name or the user's input. */
};

#define ERROR_NONE                         ((const struct error_code *)0)
#define ERROR(id, en, ko)                  extern const struct error_code ERROR_##id[1];
#define ERROR_WITH_TERMS(id, mask, en, ko) ERROR(id, en, ko)
#include "sim/engine/errors.def"
#undef ERROR_WITH_TERMS
#undef ERROR

/* Every error of the simulator, for the search.  NULL ends the list. */
extern const struct error_code *const sim_errors[];

struct error {
    const struct error_code *id;
    uint16_t word;          /* which word of the command is wrong, from 0 */
    uint16_t byte;          /* and from which byte of that word on (the value of key=value, say) */
    uint32_t line, column;  /* from 1, filled in by whoever knows the text; 0 unknown */
    char arguments[4][128]; /* The longest usage must fit. */
    /* A command that succeeds may set these for the program that it imitates. A caller that
     * reads them clears them first. */
    uint8_t exit_status;
    bool is_stderr; /* The output is an error message, which bypasses a pipeline. */
    uint64_t
        elapsed_ns; /* How long the program would have waited, although the clock stood still. */
};

/* Records that a program printed an error and exited. Returns true, because the command ran. */
static inline bool error_exit(struct error *error, uint8_t status)
{
    error->exit_status = status;
    error->is_stderr = true;
    return true;
}

/* Fills an error in from one to four arguments, which may be NULL.  Returns false, so that
 * `return error_set(...)` reads well. */
#define error_set(error, id, word, ...)                                                            \
    error_fill(error, id, word, (const char *const[4]){__VA_ARGS__})
bool error_fill(struct error *error, const struct error_code *id, uint16_t word,
                const char *const arguments[4]);

/* The sentence in one language, without the place. */
void error_add(struct text *text, const struct error *error, enum language language);

/* The message with its placeholders.  It is empty for ERROR_NONE. */
const char *error_template(const struct error_code *id, enum language language);

#endif
