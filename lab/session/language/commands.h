/*
 * Declares the table of the lab's own commands, which lab/main/catalog.c defines with one row per
 * command. The session uses it for execution, `help` for its listing and the prompt for completion.
 */
#ifndef LAB_SESSION_LANGUAGE_COMMANDS_H
#define LAB_SESSION_LANGUAGE_COMMANDS_H

#include "sim/sim.h"

struct session;
struct call;

enum {
    /* Moves the clock or forks, so it cannot be scheduled or limited to one variant. */
    COMMAND_TIMED = 1,
    /* Changes what happens or what is measured, so a shared run records it. */
    COMMAND_CHANGES = 2,
    COMMAND_LESSON = 4,      /* Allowed only in lessons. */
    COMMAND_HOLDS_TIMED = 8, /* The nested command after `holds` words may be COMMAND_TIMED. */
    COMMAND_FILES = 16,      /* Writes a file on this computer. */
    COMMAND_FOLDER = 32,     /* Writes a whole folder, which the browser build cannot offer. */
    COMMAND_EXPERIMENT = 64  /* Only Explore reads such a line, and a session skips it. */
};

/* What a command's arguments name, for completion at the prompt. */
enum command_completion {
    NAMES_PARTS,
    NAMES_METRICS,
    NAMES_UNTIL, /* `until`, then a metric */
    NAMES_MARKS,
    NAMES_VARIANTS,
    NAMES_WORDS, /* A word from command_words. */
    NAMES_TOPICS
};

struct lab_command {
    const char *name, *usage;
    const char *en, *ko;
    bool (*act)(struct session *session, struct call *call);
    uint32_t flags;
    /* Number of words before a nested command (2 for `at TIME COMMAND`), or 0 if there is none. */
    unsigned holds;
    enum command_completion names;
};
extern const struct lab_command lab_commands[]; /* Terminated by a NULL name. */

/* For commands whose first argument comes from a fixed list, in which each word has its own
 * help. */
typedef void command_word_visitor(void *user, const char *word, const char *help);
struct command_words {
    const char *command;
    void (*visit)(enum language language, command_word_visitor *visitor, void *user);
};
/* Defined in lab/main/catalog.c and terminated by a NULL command. */
extern const struct command_words command_words[];

const struct lab_command *lab_command_find(const char *name); /* Returns NULL if not found. */
/* Returns true if the command writes a file. --plain and `serve --plain` then print the command
 * and its time as well as its output. */
bool lab_command_writes(const char *line);
/* Only the first word is read, because such a line may have more words than a command can. */
bool line_is_of_experiment(const char *line);
/* Returns true if this platform supports the command. */
bool lab_command_is_supported(const struct lab_command *definition);
/* Returns true if the lines are the same command, ignoring spacing and quoting. */
bool lab_same_line(const char *a, const char *b);
/* Returns true for the words that users type to quit a program. */
bool lab_is_quit_command(const char *line);

#endif
