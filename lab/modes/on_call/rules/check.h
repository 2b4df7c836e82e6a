/* The parts of `outage check` that advanced incidents and drills share, and the former's checks. */
#ifndef LAB_MODES_ON_CALL_RULES_CHECK_H
#define LAB_MODES_ON_CALL_RULES_CHECK_H

#include "lab/course/lesson/check.h"
#include "lab/modes/on_call/rules/incident.h"

struct incident_check {
    struct check check; /* Reports and counts failures. */
    const struct incident *incident;
};

/* Returns the error location for a line of world.lab. */
struct spot incident_spot(const struct incident_check *check, uint32_t line, const char *word);

/* Reports a problem at a line of world.lab, or at a line of one of the texts. */
void incident_fail_world(struct incident_check *check, uint32_t line, const char *word,
                         const struct error_code *id, const char *a, const char *b);
void incident_fail_text(struct incident_check *check, enum language language, uint32_t line,
                        const char *word, const struct error_code *id, const char *a,
                        const char *b);
/* Returns the line of a section's heading, or that of the title if the section is missing. */
uint32_t incident_section_line(const struct lesson_text *text, unsigned section);
/* Checks both texts' encoding, links and `id`, and that no section is empty unless it has a bit in
 * `optional_sections`. */
void incident_check_form(struct incident_check *check, const struct lesson_form *form,
                         const char *id, unsigned optional_sections);

/* Checks that both texts are complete, have the same numbers, and do not reveal the cause
 * (check_texts.c). */
void incident_check_texts(struct incident_check *check);
/* Checks world.lab without running it (check_world.c). */
void incident_check_world(struct incident_check *check);
/* Runs the incident with one seed, and checks the page, the signs and the mitigations
 * (check_runs.c). Seed 0 selects the world's own. */
void incident_check_run(struct incident_check *check, uint64_t seed);

#endif
