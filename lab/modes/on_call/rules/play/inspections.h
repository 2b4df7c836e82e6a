/* Adds what the commands of an advanced incident could see to the evidence, and draws it. */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_INSPECTIONS_H
#define LAB_MODES_ON_CALL_RULES_PLAY_INSPECTIONS_H

#include "lab/modes/on_call/rules/picture.h"
#include "lab/modes/on_call/rules/play/on_call.h"
#include "sim/reachability.h"

/* Call this after an inspection has answered, or a change has taken effect. */
void inspections_record_command(struct oncall *oncall, const struct command *command);
/* Records that a command could not connect to a host or a process. */
void inspections_record_failure(struct oncall *oncall, uint32_t id,
                                enum reachability_status status);

/* --- inspections_picture.c -----------------------------------------------------------------------
 */

void inspections_describe_picture(struct oncall *oncall, struct incident_picture *picture);

#endif
