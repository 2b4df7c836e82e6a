/* Reads the files of On call content. Advanced incidents and drills share all but the syntax. */
#ifndef LAB_MODES_ON_CALL_RULES_READING_H
#define LAB_MODES_ON_CALL_RULES_READING_H

#include "lab/modes/on_call/rules/incident.h"

extern const struct lesson_form incident_form; /* The headings, indexed by enum incident_section. */

/* The files of an incident, as text. */
struct incident_files {
    char *world, *text[LANGUAGES];
};

enum { INCIDENT_FILES = 1 + LANGUAGES };
extern const char *const incident_file_names[INCIDENT_FILES];
char **incident_file_at(struct incident_files *files, unsigned index);
void incident_files_release(struct incident_files *files);

/* Reads the files from a folder or a sealed file. On failure, returns false and writes
 * "FILE:LINE:COLUMN: ..." to `error_text`. */
bool incident_files_read(const char *path, struct incident_files *files, enum language language,
                         struct text *error_text);

/* Returns an incident that has only the path and the source of its world. */
struct incident *incident_new(const char *path, const char *world);

/* Parses the files without taking ownership of them. `path` is that of the folder or the sealed
 * file. */
struct incident *incident_read(const char *path, const struct incident_files *files,
                               enum language language, struct text *error_text);

/* The first member of each format's parser. */
struct world_reader {
    struct command command; /* The current line, once `read_line` has split it. */
    struct error error;
    size_t offset;       /* Where the line starts in the source. */
    uint32_t line_count; /* A route block has several lines of text. */
    bool (*read_line)(struct world_reader *reader, char *line, uint32_t number);
    bool (*finish)(struct world_reader *reader); /* Checks the file as a whole. */
};
/* Passes each line of world.lab to the reader. On failure, writes "FILE:LINE:COLUMN: ...". */
bool incident_read_lines(const struct incident *incident, struct world_reader *reader,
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
