/* Internal declarations shared by the files in lab/course/brief. */
#ifndef LAB_COURSE_BRIEF_INTERNAL_H
#define LAB_COURSE_BRIEF_INTERNAL_H

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/course/brief/brief.h"
#include "lab/course/lesson/reading.h"

/* The destination for an error message. */
struct saying {
    struct text *to;
    enum language language;
    const char *file; /* If NULL, messages give only the line number. */
};

/* Appends the English or the Korean message, with up to four strings for {0} to {3}. Always
 * returns false. */
#define SAY(saying, en, ko, ...) brief_say(saying, en, ko, (const char *const[4]){__VA_ARGS__})
bool brief_say(const struct saying *saying, const char *en, const char *ko,
               const char *const arguments[4]);
/* Appends the "FILE:LINE:1: " prefix. */
void brief_say_line(const struct saying *saying, uint32_t line);
void brief_money_add(struct text *to, const struct brief *brief, uint64_t amount,
                     enum language language);

char *brief_copy(const char *words); /* Aborts if allocation fails. */
static inline bool word_is(const struct command *command, unsigned i, const char *word)
{
    return strcmp(command_word(command, i), word) == 0;
}
/* Returns the index of the command's first word after any `at`, `after` or `every` prefixes. It
 * is 0 if the command is not scheduled. */
unsigned brief_skip_schedule_words(const struct command *command);

/* The state for parsing a brief's `lab` code fences, passed as reading->more->user
 * (lab_blocks.c). The English file is read first. */
struct fences {
    struct brief *brief;
    enum language which;
    uint32_t trials, needs; /* The numbers read so far in this language. */
    bool cheaper;
};
bool brief_fence(struct reading *reading, unsigned heading, const char *info, char *lines,
                 uint32_t line);

/* --- Designs (design.c) ----------------------------------------------------------------------- */

struct design {
    /* The lines that build the system. Other lines are blanked, which preserves line numbers. */
    char *script;
    struct session *session;
    struct world *world; /* The built world. */
    bool seeded;         /* The design has a `seed` line. */
    uint64_t seed;       /* The seed of world.lab, set by design_validate. */
    uint32_t left_out;
};

/* Builds a design. `is_brief_world` is true for the brief's own world.lab. Call design_close
 * even on failure. */
bool design_open(struct design *design, const struct brief *brief, const char *text, bool own,
                 const struct saying *saying);
void design_close(struct design *design);
/* Builds a learner's design and checks it against the brief's constraints (fixed_constraints.c). */
bool design_admit(struct design *design, const struct brief *brief, const char *text,
                  const struct saying *saying);

/* Computes the cost of the design's hosts, and whether it is within the budget (cost.c). */
bool design_cost(const struct brief *brief, const struct world *world, struct brief_result *result,
                 const struct saying *saying);

/* Fills result->client_error (messages.c). */
void design_find_startup_error(const struct world *world, struct brief_result *result);

/* The brief's world and the design's world, which are being compared. */
struct comparing {
    const struct brief *brief;
    const struct world *given, *design;
    const struct saying *saying;
};
/* Returns whether `id` is a component that the brief provides, or a host that runs one,
 * regardless of the host's name. */
bool design_is_given(const struct brief *brief, const struct world *world, uint32_t id);
/* Returns whether `yours` allows a design to change this setting of a component in world.lab. */
bool brief_allows_setting(const struct brief *brief, const char *part, const char *key);
/* Gets the value that one of the component's choices (stack=, op=) presets for this parameter.
 * Returns false if no choice does. */
bool design_preset(const struct world *world, uint32_t id, unsigned parameter, uint64_t *value);
#define SETTING_BYTES 200
const char *design_setting(char to[SETTING_BYTES], const struct world *world, uint32_t id,
                           unsigned parameter);
/* Reports that a setting differs from the `given` value that the brief requires. Always returns
 * false. */
bool design_report_mismatch(const struct comparing *both, uint32_t id, unsigned parameter,
                            const char *given);
/* Checks that none of the learner's components is faster, or does less work, than those in
 * world.lab (performance_constraints.c). */
bool design_check_performance(const struct comparing *both);

/* --- A single run (run.c) --------------------------------------------------------------------- */

struct running_trial;
/* Returns the design's script followed by the trial's commands. The caller frees it. */
char *run_script(const struct brief *brief, const char *design, const struct brief_run *run);
/* Starts a run, which updates `run` and the findings of its trial's requirements. Returns NULL
 * if the design is rejected. */
struct running_trial *run_open(const struct brief *brief, const char *design, uint64_t seed,
                               struct brief_run *run, struct brief_finding *findings,
                               const struct saying *saying);
enum brief_step run_step(struct running_trial *trial, uint64_t budget, const struct saying *saying);
void run_close(struct running_trial *trial);
/* Returns whether value `a` is worse than `b` for this requirement. */
bool need_is_worse(const struct brief_need *need, int64_t a, int64_t b);

#endif
