/* Parses the front matter and the sections of a drill's en.md and ko.md. */
#ifndef LAB_COURSE_DRILLS_SECTIONS_H
#define LAB_COURSE_DRILLS_SECTIONS_H

#include "lab/course/drills/listing.h"
#include "lab/course/lesson/lesson.h"

enum drill_section {
    DRILL_SECTION_GOAL,
    DRILL_SECTION_SERVICE,
    DRILL_SECTION_STEPS,
    DRILL_SECTION_CAPTIONS,
    DRILL_SECTION_HINTS,
    DRILL_SECTION_RUNBOOK,
    DRILL_SECTION_ANSWERS,
    DRILL_SECTION_ENDING,
    DRILL_SECTIONS
};
extern const struct lesson_form drill_form;

/* These two also serve the advanced incidents, whose texts only have other headings. */
bool content_folder_has_heading(const char *folder, const char *heading);
/* Returns how many texts were parsed before a failure, for which it writes "FILE:LINE:COLUMN: ...".
 * The caller releases all texts. */
unsigned content_parse_texts(struct lesson_text texts[LANGUAGES], const struct lesson_form *form,
                             const char *folder, char *const sources[LANGUAGES],
                             enum language language, struct text *error_text);

void drill_text_path(struct text *path, const char *folder, enum language language);
/* Parses the folder's two sources into `texts`, and describes the drill in `about`. A drill with
 * the section `answers` is an incident. The caller releases the texts, also after a failure. */
bool drill_read_texts(struct lesson_text texts[LANGUAGES], struct drill_listing *about,
                      const char *folder, char *const sources[LANGUAGES], enum language language,
                      struct text *error_text);
/* Does the same for the folder's own files, and gives no reason for a failure (listing.c). */
bool drill_read_folder_texts(struct lesson_text texts[LANGUAGES], struct drill_listing *about,
                             const char *folder);

#endif
