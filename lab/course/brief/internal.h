/* Internal declarations shared by the files in lab/course/brief. */
#ifndef LAB_COURSE_BRIEF_INTERNAL_H
#define LAB_COURSE_BRIEF_INTERNAL_H

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/course/brief/brief.h"
#include "lab/course/lesson/reading.h"

/* The destination for an error message. */
struct message_writer {
    struct text *to;
    enum language language;
    const char *file; /* If NULL, messages give only the line number. */
};

/* Appends the English or the Korean message, with up to four strings for {0} to {3}. Always
 * returns false. */
#define WRITE_MESSAGE(saying, en, ko, ...)                                                         \
    brief_write_message(saying, en, ko, (const char *const[4]){__VA_ARGS__})
bool brief_write_message(const struct message_writer *writer, const char *en, const char *ko,
                         const char *const arguments[4]);
/* Appends the "FILE:LINE:1: " prefix. */
void brief_write_location(const struct message_writer *writer, uint32_t line);
void brief_money_add(struct text *to, const struct brief *brief, uint64_t amount,
                     enum language language);

char *brief_strdup(const char *string); /* Aborts if allocation fails. */
static inline bool word_is(const struct command *command, unsigned i, const char *word)
{
    return strcmp(command_word(command, i), word) == 0;
}
/* Returns the index of the command's first word after any `at`, `after` or `every` prefixes. It
 * is 0 if the command is not scheduled. */
unsigned brief_skip_schedule_words(const struct command *command);

/* The state for parsing a brief's `lab` code fences, passed as reading->more->user
 * (lab_blocks.c). The English file is read first. */
struct fence_state {
    struct brief *brief;
    enum language language;
    uint32_t trial_count, requirement_count; /* The numbers read so far in this language. */
    bool has_cheaper;
};
bool brief_parse_fence(struct reading *reader, unsigned heading, const char *info, char *lines,
                       uint32_t line);

/* --- Designs (design.c) ----------------------------------------------------------------------- */

struct design {
    /* The lines that build the system. Other lines are blanked, which preserves line numbers. */
    char *script;
    struct session *session;
    struct world *world; /* The built world. */
    bool has_seed;       /* The design has a `seed` line. */
    uint64_t seed;       /* The seed of world.lab, set by design_validate. */
    uint32_t ignored_line;
};

/* Builds a design. `is_brief_world` is true for the brief's own world.lab. Call design_close
 * even on failure. */
bool design_open(struct design *design, const struct brief *brief, const char *text,
                 bool is_brief_world, const struct message_writer *writer);
void design_close(struct design *design);
/* Builds a learner's design and checks it against the brief's constraints (fixed_constraints.c). */
bool design_validate(struct design *design, const struct brief *brief, const char *text,
                     const struct message_writer *writer);

/* Computes the cost of the design's hosts, and whether it is within the budget (cost.c). */
bool design_cost(const struct brief *brief, const struct world *world, struct brief_result *result,
                 const struct message_writer *writer);

/* Fills result->client_error (messages.c). */
void design_find_startup_error(const struct world *world, struct brief_result *result);

/* The brief's world and the design's world, which are being compared. */
struct world_comparison {
    const struct brief *brief;
    const struct world *given, *design;
    const struct message_writer *writer;
};
/* Returns whether `id` is a component that the brief provides, or a host that runs one,
 * regardless of the host's name. */
bool design_is_given(const struct brief *brief, const struct world *world, uint32_t id);
/* Returns whether `yours` allows a design to change this setting of a component in world.lab. */
bool brief_allows_setting(const struct brief *brief, const char *component, const char *key);
/* Gets the value that one of the component's choices (stack=, op=) presets for this parameter.
 * Returns false if no choice does. */
bool design_preset(const struct world *world, uint32_t id, unsigned parameter, uint64_t *value);
#define SETTING_BYTES 200
const char *design_format_setting(char to[SETTING_BYTES], const struct world *world, uint32_t id,
                                  unsigned parameter);
/* Reports that a setting differs from the `given` value that the brief requires. Always returns
 * false. */
bool design_report_mismatch(const struct world_comparison *comparison, uint32_t id,
                            unsigned parameter, const char *given);
/* Checks that none of the learner's components is faster, or does less work, than those in
 * world.lab (performance_constraints.c). */
bool design_check_performance(const struct world_comparison *comparison);

/* --- A single run (run.c) --------------------------------------------------------------------- */

struct running_trial;
/* Returns the design's script followed by the trial's commands. The caller frees it. */
char *run_script(const struct brief *brief, const char *design, const struct brief_run *run);
/* Starts a run, which updates `run` and the findings of its trial's requirements. Returns NULL
 * if the design is rejected. */
struct running_trial *run_open(const struct brief *brief, const char *design, uint64_t seed,
                               struct brief_run *run, struct brief_finding *findings,
                               const struct message_writer *writer);
enum brief_step run_step(struct running_trial *trial, uint64_t budget,
                         const struct message_writer *writer);
void run_close(struct running_trial *trial);
/* Returns whether value `a` is worse than `b` for this requirement. */
bool requirement_value_is_worse(const struct brief_requirement *requirement, int64_t a, int64_t b);

/* Fills in `causes` for a requirement whose findings have been combined. */
void brief_explain_failure(const struct brief *brief, struct brief_result *result,
                           uint32_t requirement);

#endif
