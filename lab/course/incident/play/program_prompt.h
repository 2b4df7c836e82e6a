/* The prompt of a program that reads the on-call console's next line. */
#ifndef LAB_COURSE_INCIDENT_PLAY_PROGRAM_PROMPT_H
#define LAB_COURSE_INCIDENT_PLAY_PROGRAM_PROMPT_H

struct oncall;

/* Returns redis-cli's prompt or a program's question, or "" if the shell reads the line. */
const char *oncall_program_prompt(const struct oncall *oncall);

#endif
