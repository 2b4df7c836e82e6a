/* Internal declarations for parsing an incident, shared by the files in lab/modes/on_call/rules. */
#ifndef LAB_MODES_ON_CALL_RULES_READING_H
#define LAB_MODES_ON_CALL_RULES_READING_H

#include "lab/modes/on_call/rules/incident.h"

extern const struct lesson_form incident_form; /* The headings, indexed by enum incident_section. */

/* The files of an incident, as text. */
struct incident_files {
    char *world, *text[LANGUAGES];
};

void incident_files_release(struct incident_files *files);

/* Reads the files from a folder or a sealed file. On failure, returns false and writes
 * "FILE:LINE:COLUMN: ..." to `error_text`. */
bool incident_files_read(const char *path, struct incident_files *files, enum language language,
                         struct text *error_text);

/* Parses the files without taking ownership of them. `path` is that of the folder or the sealed
 * file. */
struct incident *incident_read(const char *path, const struct incident_files *files,
                               enum language language, struct text *error_text);

/* Parses world.lab into goals, signs, command delays, secrets, mitigations and the learner's
 * script (world.c). */
bool incident_world_read(struct incident *incident, enum language language,
                         struct text *error_text);

/* Writes "FILE:LINE:COLUMN: ..." and returns false. */
bool incident_fail(struct text *error_text, const char *path, const struct command *command,
                   const struct error *error, enum language language);

/* Grows an array by one zeroed item. Aborts if allocation fails. */
void *incident_grow(void *array, uint32_t count, size_t item_bytes);

#endif
