/*
 * Replaces the {ROLE} placeholders of an action. A set of roles has a bit for each `action-role`
 * line that currently fills its role.
 */
#ifndef LAB_COURSE_EXPERIMENT_ROLES_H
#define LAB_COURSE_EXPERIMENT_ROLES_H

#include "lab/course/experiment/experiment.h"

#define ROLES_DEFAULT 0 /* Each role is filled by its last `action-role` line. */

void roles_append_label(struct text *to, const struct experiment *experiment, uint32_t roles,
                        const struct words *label, enum language language);
/* In commands, {ROLE} is the component and {ROLE.host} is its host. Other braces are left
 * unchanged. */
void roles_append_commands(struct text *to, const struct experiment *experiment, uint32_t roles,
                           const char *line);

#endif
