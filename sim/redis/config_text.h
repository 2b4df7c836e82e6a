/* The text of redis.conf and sentinel.conf: how Redis reads it, rejects it and rewrites it. */
#ifndef SIM_REDIS_CONFIG_TEXT_H
#define SIM_REDIS_CONFIG_TEXT_H

#include "sim/engine/world.h"

#define CONFIG_EDIT_BYTES_MAX 4096u /* An edit may not grow a file beyond this size. */
#define CONFIG_TEXT_BYTES     8192u /* This leaves room for the lines that a rewrite adds. */

/* A position in a file. Start with only `next` set. */
struct config_line {
    const char *next;
    const char *at; /* The line has `bytes` bytes, without its newline. */
    size_t bytes;
    uint32_t number;
    const char *error;    /* Redis's message if it cannot tell the directive, or NULL. */
    struct command words; /* A comment, a blank line and a line with an error have none. */
};
bool config_line_next(struct config_line *line);
/* Returns whether word `index` is one of the space-separated names, ignoring case. */
bool config_line_is(const struct config_line *line, unsigned index, const char *names);
/* Appends the words from `first` on, separated by spaces. */
void config_line_join(struct text *text, const struct config_line *line, unsigned first);

/* The result of reading a file. Start with zeros. */
struct config_check {
    char error[200];   /* Why Redis would not start, or "". */
    char line[200];    /* The line with that error. */
    uint32_t number;   /* Its number, or 0 if no single line is wrong. */
    char refused[100]; /* A line that Redis accepts but the simulator cannot follow, or "". */
};
/* Both keep only the first line. A NULL message is no error. */
void config_check_fail(struct config_check *check, const struct config_line *line,
                       const char *message);
void config_check_refuse(struct config_check *check, const struct config_line *line);
/* Checks a directive that is not a parameter, and so must describe what is simulated anyway. */
void config_check_fixed(struct config_check *check, const struct config_line *line);
/* Logs the error as a starting process does. Returns false if there is one. */
bool config_check_report(struct world *world, uint32_t id, const struct config_check *check);

/* Returns the value of a setting that cannot be changed here, or NULL. */
const char *config_fixed_value(const char *name);

#define CONFIG_OPTIONS_MAX 64u
struct config_rewriter {
    const struct world *world;
    uint32_t id;
    const bool *selected; /* The options to rewrite, or NULL for all. */
    unsigned option_count;
    int (*find_option)(const struct config_line *line); /* Returns -1 to keep the line. */
    /* Appends line `index` of an option with its newline, or nothing if it has no such line.
     * `is_new` means that the file has no line to replace, so a default is left out. */
    void (*append)(const struct config_rewriter *rewriter, struct text *text, unsigned option,
                   uint32_t index, bool is_new);
};
/* Follows rewriteConfig: comments stay, an option's lines are replaced in place, its surplus
 * lines are removed, and new lines go to the end. */
void config_text_rewrite(struct text *text, const char *old,
                         const struct config_rewriter *rewriter);

#endif
