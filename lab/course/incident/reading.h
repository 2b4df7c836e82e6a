/*
 * Inside of reading an incident: what the files of lab/course/incident share.
 */
#ifndef LAB_COURSE_INCIDENT_READING_H
#define LAB_COURSE_INCIDENT_READING_H

#include "lab/course/incident/incident.h"

extern const struct lesson_form incident_form; /* its headings, by enum incident_part */

/* The files of an incident, as text. */
struct incident_files {
    char *world, *text[LANGUAGES];
};

void incident_files_release(struct incident_files *files);

/* The files of a folder or a sealed file.  False with "FILE:LINE:COLUMN: ..." in `why`. */
bool incident_files_read(const char *path, struct incident_files *files, enum language language,
                         struct text *why);

/* Reads them; `path` is the folder's, or the sealed file's.  Takes nothing over. */
struct incident *incident_read(const char *path, const struct incident_files *files,
                               enum language language, struct text *why);

/* The world's lines: goals, signs, prices, secrets, ways, and the learner's script (world.c). */
bool incident_world_read(struct incident *incident, enum language language, struct text *why);

/* Writes "FILE:LINE:COLUMN: ..." and returns false. */
bool incident_fail(struct text *why, const char *path, const struct command *command,
                   const struct error *error, enum language language);

/* A larger array for one item more, zeroed; aborts when memory is gone. */
void *incident_grow(void *array, uint32_t count, size_t item_bytes);

#endif
