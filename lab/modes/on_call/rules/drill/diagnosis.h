/*
 * A drill whose texts have the section `answers` is an incident, and hides its cause. Its captions
 * report only symptoms, its checklist is the method of diagnosis, and it ends with a question.
 *
 * These functions apply only to such drills.
 */
#ifndef LAB_MODES_ON_CALL_RULES_DRILL_DIAGNOSIS_H
#define LAB_MODES_ON_CALL_RULES_DRILL_DIAGNOSIS_H

#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/rules/picture.h"

#define DIAGNOSIS_ANSWERS_MAX 4

uint32_t diagnosis_count_method_steps(const struct drill *drill);
/* A step is done once a command has looked there. No step is ever the current one. */
struct drill_step diagnosis_get_method_step(const struct drill *drill, uint32_t index);
/* The users' box shows the present symptom, and the other boxes what commands have found. */
void diagnosis_describe_picture(const struct drill *drill, struct incident_picture *picture);

struct diagnosis_answer {
    char choice[DRILL_TEXT_BYTES], feedback[DRILL_TEXT_BYTES];
    bool is_right;
};
uint32_t diagnosis_count_answers(const struct drill *drill);
/* The incident's ID decides the order, so it is the same in every run and language. */
void diagnosis_get_answer(const struct drill *drill, uint32_t index,
                          struct diagnosis_answer *answer);
/* Returns whether Enter would show a hint that names the cause, so that the question is due. */
bool diagnosis_next_hint_reveals_cause(const struct drill *drill);
void diagnosis_print_feedback(struct drill *drill, uint32_t index); /* It goes to the console. */

enum diagnosis_part {
    DIAGNOSIS_CAUSE,
    DIAGNOSIS_EVIDENCE, /* Commands after "$ ", and lines of their output. It has no markup. */
    DIAGNOSIS_COST,
    DIAGNOSIS_TAKEAWAY,
    DIAGNOSIS_PARTS
};
extern const struct diagnosis_part_type {
    const char *item; /* Its name in the section `ending`, or NULL for the code fence. */
    struct words heading;
} diagnosis_part_types[DIAGNOSIS_PARTS];
/* Appends a part of the last page. The cost includes the remarks. */
void diagnosis_append_part(struct text *to, const struct drill *drill, enum diagnosis_part part);

#endif
