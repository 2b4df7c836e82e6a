/*
 * The lab's own commands.  lab/commands.c holds them, one row a command: the session carries them
 * out, help lists them, the prompt completes them.
 */
#ifndef LAB_SESSION_LANGUAGE_COMMANDS_H
#define LAB_SESSION_LANGUAGE_COMMANDS_H

#include "sim/sim.h"

struct session;
struct call;

enum {
    COMMAND_TIMED = 1, /* moves the clock or forks: cannot be scheduled or be for one variant */
    /* Changes what happens or what is measured: enters the log of a shared run. */
    COMMAND_CHANGES = 2,
    COMMAND_LESSON = 4,      /* stands in lessons only */
    COMMAND_HOLDS_TIMED = 8, /* the command after `holds` words may be a timed one */
    COMMAND_FILES = 16,      /* a file of this computer */
    COMMAND_FOLDER = 32,     /* a whole folder, which a page cannot hand out */
    COMMAND_EXPERIMENT = 64  /* Only Explore reads such a line, and a session passes over it. */
};

/* What the words behind a command name: the prompt completes them. */
enum command_names {
    NAMES_PARTS,
    NAMES_METRICS,
    NAMES_UNTIL, /* `until`, then a metric */
    NAMES_MARKS,
    NAMES_VARIANTS,
    NAMES_WORDS, /* a word of command_words */
    NAMES_TOPICS
};

struct lab_command {
    const char *name, *usage;
    const char *en, *ko;
    bool (*act)(struct session *session, struct call *call);
    uint32_t flags;
    unsigned holds; /* words before the command that it holds: at TIME COMMAND has 2; 0: none */
    enum command_names names;
};
extern const struct lab_command lab_commands[]; /* ends with a NULL name */

/* Commands whose first word is one of a list; each word has its help. */
typedef void command_word_visitor(void *user, const char *word, const char *help);
struct command_words {
    const char *command;
    void (*visit)(enum language language, command_word_visitor *visitor, void *user);
};
extern const struct command_words command_words[]; /* of lab/catalog.c; ends with a NULL command */

const struct lab_command *lab_command_find(const char *name); /* NULL: there is none */
/* Does this command write a file?  --plain and `serve --plain` then print the command and its time,
 * too, not only its answer. */
bool lab_command_writes(const char *line);
/* Only the first word is read, because such a line may have more words than a command can. */
bool line_is_of_experiment(const char *line);
bool lab_command_works(const struct lab_command *row); /* where the program runs */
/* The same command, however it is spaced and quoted. */
bool lab_same_line(const char *a, const char *b);
/* What people type to get out of a program. */
bool lab_word_leaves(const char *line);

#endif
