/* How the rules of the types of drills differ. See lab/course/drills/types.h. */
#ifndef LAB_MODES_ON_CALL_RULES_DRILL_BEHAVIOR_H
#define LAB_MODES_ON_CALL_RULES_DRILL_BEHAVIOR_H

#include "lab/modes/on_call/rules/drill/drill.h"

struct drill_rule;

enum drill_ending {
    DRILL_ENDING_RUNBOOK, /* The console reports each verdict's cost, and a pass earns a runbook. */
    DRILL_ENDING_QUESTION, /* The learner names the cause, and the last page reports the cost. */
    DRILL_ENDING_RETROSPECTIVE /* The response is compared with the author's (play/retro.h). */
};

enum drill_argument {
    DRILL_ARGUMENT_NONE,
    DRILL_ARGUMENT_ALL,      /* Optionally the word `all`. */
    DRILL_ARGUMENT_OPTIONAL, /* At most one word. */
    DRILL_ARGUMENT_REQUIRED, /* Exactly one word. */
    DRILL_ARGUMENT_TOPIC     /* Any words, but redis-cli keeps its own `help TOPIC`. */
};

/* One of the engine's own commands. With other arguments, the line goes to the shell. */
struct drill_builtin {
    struct words name, summary; /* One without a summary is not listed. */
    void (*run)(struct drill *drill, const char *argument);
    enum drill_argument argument;
    bool waits;
    bool needs_confirmation; /* From the group's chat, it runs only after Enter. */
};

struct drill_behavior {
    /* A pager, alerts and a judge of responses take the place of the rules in world.lab. Lab
     * commands are allowed, and each command of a line gets its own entry in the transcript. */
    bool has_pager;

    /* The line handler. */
    const struct drill_builtin *builtins;      /* The last has no `run`. */
    void (*run_command)(struct drill *drill);  /* Starts what the shell has translated. */
    void (*print_output)(struct drill *drill); /* Ends DRILL_PRINTING. */
    void (*show_hint)(struct drill *drill);
    uint64_t line_max_ns;

    /* The clock. `advance_world` runs one tick of at most `tick_ns`, or returns false on failure.
     */
    bool (*advance_world)(struct drill *drill);
    uint64_t (*scale_time)(const struct drill *drill, uint64_t elapsed_ns);
    uint64_t tick_ns;
    uint64_t slice_events; /* drill_advance returns after about this many. */

    /* The checklist. */
    uint32_t (*count_steps)(const struct drill *drill);
    struct drill_step (*get_step)(const struct drill *drill, uint32_t index);
    /* Sets the caption's `name` and `is_mistake`. */
    void (*choose_caption)(const struct drill *drill, struct drill_caption *caption);
    /* Decides what the start of a story event or of the test does to the learner's earlier work. */
    void (*begin_event)(struct drill *drill, const struct drill_rule *event);

    /* A line that only reads neither starts the clock nor counts for `undo`. The clock may thus
     * stop while the system is still changing, and `wait` starts it again. */
    bool counts_only_changes;
    /* Work that has not finished this long after the last command no longer runs the clock. */
    uint64_t settle_ns;

    /* The test destroys nothing, so the hints lead on after a failure, instead of offering `undo`.
     */
    bool has_harmless_test;
    /* The first is told of each lab command after a failed test. The second makes the drill
     * untested again, or returns false if only `undo` can do that. */
    void (*record_correction)(struct drill *drill, const char *command, bool is_change);
    bool (*prepare_retest)(struct drill *drill);

    enum drill_ending ending;
    const char *tools; /* For `help`. NULL stands for those of the system's main program. */
    unsigned optional_sections; /* One bit for each enum drill_section that may be empty. */
};

const struct drill_behavior *drill_get_behavior(const struct drill *drill);

#endif
