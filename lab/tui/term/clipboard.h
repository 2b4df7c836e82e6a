/* Copies text through a program, for terminals that ignore OSC 52. */
#ifndef LAB_TUI_TERM_CLIPBOARD_H
#define LAB_TUI_TERM_CLIPBOARD_H

/* Writes `text` to the standard input of a shell command. Returns false if the command fails. */
bool clipboard_copy_with(const char *command, const char *text);

#endif
