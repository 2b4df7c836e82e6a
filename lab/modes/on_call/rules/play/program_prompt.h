/* The prompt of a program that reads the on-call console's next line. */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_PROGRAM_PROMPT_H
#define LAB_MODES_ON_CALL_RULES_PLAY_PROGRAM_PROMPT_H

#include <stdint.h>

struct oncall;

/* Returns the session whose shell reads the lines, for the editor. */
struct session *oncall_shell_session(const struct oncall *oncall);
/* Returns redis-cli's prompt or a program's question, or "" if the shell reads the line. */
const char *oncall_program_prompt(const struct oncall *oncall);
/* Returns true while the lines so far do not form a whole command. */
bool oncall_is_command_incomplete(const struct oncall *oncall);
/* Hides the entries so far from the console. The timeline keeps them. */
void oncall_clear_screen(struct oncall *oncall);
uint32_t oncall_first_visible_entry(const struct oncall *oncall);

#endif
