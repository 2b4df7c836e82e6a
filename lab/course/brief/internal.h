/* What the files of lab/course/brief share. */
#ifndef LAB_COURSE_BRIEF_INTERNAL_H
#define LAB_COURSE_BRIEF_INTERNAL_H

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/course/brief/brief.h"
#include "lab/course/lesson/reading.h"

/* Where a refusal goes. */
struct saying {
    struct text *to;
    enum language language;
    const char *file; /* NULL: lines are named without it */
};

/* Adds one of two sentences, with up to four strings for {0} to {3}.  It is false. */
#define SAY(saying, en, ko, ...) brief_say(saying, en, ko, (const char *const[4]){__VA_ARGS__})
bool brief_say(const struct saying *saying, const char *en, const char *ko,
               const char *const arguments[4]);
void brief_say_line(const struct saying *saying, uint32_t line); /* "FILE:LINE: " */
void brief_money_add(struct text *to, const struct brief *brief, uint64_t amount,
                     enum language language);

char *brief_copy(const char *words); /* aborts when memory is gone */
static inline bool word_is(const struct command *command, unsigned i, const char *word)
{
    return strcmp(command_word(command, i), word) == 0;
}
/* Where the command begins that `at`, `after` and `every` hold; 0: it is not scheduled. */
unsigned brief_scheduled(const struct command *command);

/* A `lab` fence of a brief; reading->more->user is a fences (lab_blocks.c).  English is read first.
 */
struct fences {
    struct brief *brief;
    enum language which;
    uint32_t trials, needs; /* so far in this language */
    bool cheaper;
};
bool brief_fence(struct reading *reading, unsigned heading, const char *info, char *lines,
                 uint32_t line);

/* --- a design (design.c) ---------------------------------------------------------------------- */

struct design {
    char *script; /* the lines that build, each in its place; the others are empty */
    struct session *session;
    struct world *world; /* as it is built */
    bool seeded;         /* it has a seed line */
    uint64_t seed;       /* of world.lab, once it is admitted */
    uint32_t left_out;
};

/* Builds it; `own`: it is the brief's world.lab.  design_close in both cases. */
bool design_open(struct design *design, const struct brief *brief, const char *text, bool own,
                 const struct saying *saying);
void design_close(struct design *design);
/* The same of a learner's, which is held against what is given (fixed_constraints.c). */
bool design_admit(struct design *design, const struct brief *brief, const char *text,
                  const struct saying *saying);

/* What its machines cost, and whether that is within the budget (cost.c). */
bool design_cost(const struct brief *brief, const struct world *world, struct brief_result *result,
                 const struct saying *saying);

/* Fills result->unfit (messages.c). */
void design_unfit(const struct world *world, struct brief_result *result);

/* The two worlds that are compared. */
struct comparing {
    const struct brief *brief;
    const struct world *given, *design;
    const struct saying *saying;
};
/* A given part, or a machine that one stands on, whatever it is called. */
bool design_is_given(const struct brief *brief, const struct world *world, uint32_t id);
/* Does `yours` name this setting of a part of world.lab? */
bool brief_leaves(const struct brief *brief, const char *part, const char *key);
/* What a choice of the part (stack=, op=) sets this parameter to; false: none does. */
bool design_preset(const struct world *world, uint32_t id, unsigned parameter, uint64_t *value);
#define SETTING_BYTES 200
const char *design_setting(char to[SETTING_BYTES], const struct world *world, uint32_t id,
                           unsigned parameter);
/* "NAME.KEY is given: 1000, not 100" */
bool design_differs(const struct comparing *both, uint32_t id, unsigned parameter,
                    const char *given);
/* No part of the learner's is faster, or does less work, than the given ones
 * (performance_constraints.c). */
bool design_speeds(const struct comparing *both);

/* --- one run (run.c) -------------------------------------------------------------------------- */

struct running_trial;
/* The design's lines and the trial's.  The caller frees. */
char *run_script(const struct brief *brief, const char *design, const struct brief_run *run);
/* It writes to `run`, and to the findings of its trial's needs.  NULL: it was refused. */
struct running_trial *run_open(const struct brief *brief, const char *design, uint64_t seed,
                               struct brief_run *run, struct brief_finding *findings,
                               const struct saying *saying);
enum brief_step run_step(struct running_trial *trial, uint64_t budget, const struct saying *saying);
void run_close(struct running_trial *trial);
/* Is `a` farther than `b` from what the need asks for? */
bool need_is_worse(const struct brief_need *need, int64_t a, int64_t b);

#endif
