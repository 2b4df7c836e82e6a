/*
 * What the tools that change files share.
 *
 * A refused command is not recorded in the session's log, so it must change nothing. Each tool
 * therefore runs twice, and its dry run only looks for reasons to refuse. An error that the real
 * tool would print is no refusal: it sets the exit status, and the tool continues.
 */
#ifndef SIM_SHELL_TOOLS_FILE_CHANGE_H
#define SIM_SHELL_TOOLS_FILE_CHANGE_H

#include "sim/shell_tools/file_tree.h"
#include "sim/shell_tools/internal.h"

#define NO_SUCH_FILE      "No such file or directory"
#define NOT_A_DIRECTORY   "Not a directory"
#define PERMISSION_DENIED "Permission denied"
#define SHELL_UMASK       022u

struct file_change {
    const struct shell_run *run;
    struct shell_options options;
    bool is_dry_run;
    bool is_recursive;
    uint32_t planned_files; /* The files that the dry run would have created so far. */
};

struct file_operand {
    struct file_tree tree;
    struct tree_entry entry;
    char name[FILE_PATH_BYTES]; /* The path as the user wrote it, for messages. */
};

/* Parses the options, and calls `apply` for the dry run and then for the real one. */
bool file_change_run(const struct shell_run *run, const char *letters, unsigned min_operands,
                     void (*apply)(struct file_change *change));
/* Prints "TOOL: message" and sets the exit status. This and the next function return false. */
bool file_change_fail(struct file_change *change, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
bool file_change_refuse(struct file_change *change, const struct error_code *id, const char *path);

struct file_operand file_change_find(struct file_change *change, uint32_t machine,
                                     const char *directory, const char *name);
struct file_operand file_change_operand(struct file_change *change, unsigned index);
struct file_operand file_operand_child(const struct file_operand *directory, const char *name);
/* Replaces a symbolic link with its target.  The functions above return the link itself. */
void file_change_follow(struct file_change *change, struct file_operand *file);
/* Returns true if the last component of the name is `.` or `..`. */
bool file_operand_is_dots(const struct file_operand *file);

/* These refuse the command and return false unless the entry may be read or removed. */
bool file_change_check_data(struct file_change *change, const struct file_operand *file);
bool file_change_check_removable(struct file_change *change, const struct file_operand *file);
/* Returns true if the user may reach the entry and has this access to it. */
bool file_change_permits(const struct file_change *change, const struct file_operand *file,
                         unsigned access);
/* Returns why the user cannot add or remove this name in its directory, or NULL. */
const char *file_change_parent_error(const struct file_change *change,
                                     const struct file_operand *file);
/* Refuses the command and returns false unless a file of this format may be put there. */
bool file_change_check_target(struct file_change *change, const struct file_operand *target,
                              enum data_format format);
/* Counts the files that shell commands have created or changed. */
uint32_t file_change_count_user_files(struct file_tree tree);
/* Checks the target, and creates it for the user unless it exists or this is the dry run. */
bool file_change_open(struct file_change *change, struct file_operand *target,
                      enum data_format format, unsigned mode);

/* Applies an octal or symbolic mode. Returns "mode" if it is invalid, and otherwise NULL. */
const char *chmod_edit(const char *word, struct file_attributes *attributes);

#endif
