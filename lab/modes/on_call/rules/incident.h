/*
 * An incident is a real outage, recreated as a world for which the learner is on call.
 *
 * It is stored in on-call/NN-name/{world.lab,ko.md,en.md}, or in a sealed file (seal.h). The
 * learner's script is the world up to its first `variant`: a period of normal operation, `mark
 * fault`, the fault, and a `run` that ends when the page fires. The rest defines the mitigations,
 * each of which is a variant with its commands. The texts describe them under `## ways`.
 */
#ifndef LAB_MODES_ON_CALL_RULES_INCIDENT_H
#define LAB_MODES_ON_CALL_RULES_INCIDENT_H

#include "lab/course/lesson/lesson.h"
#include "lab/session/session.h"

/* The sections of the texts, in order. Each is stored in text[language].blocks[section]. */
enum incident_section {
    INCIDENT_PAGE,    /* A paragraph on the user impact, which the title sums up in one sentence. */
    INCIDENT_SERVICE, /* The components of the service and its normal behavior. */
    INCIDENT_HINTS,   /* A list of three questions. */
    /* A list of "NAME: sentence" items, which are parsed into struct incident_mitigation. */
    INCIDENT_MITIGATIONS,
    INCIDENT_CAUSE,
    INCIDENT_CHANGED, /* The changes that the real team made. */
    INCIDENT_SOURCES,
    INCIDENT_SECTIONS
};

#define INCIDENT_HINT_COUNT 3

/* The kinds of loss that a mitigation incurs, counted from a given instant. */
enum incident_loss {
    INCIDENT_LOST, /* Acknowledged writes that were lost. */
    /* Requests that were refused or timed out, and failed connection attempts of clients with
     * persistent connections. */
    INCIDENT_FAILED,
    INCIDENT_DOWNTIME, /* Downtime in ns, during which fewer than half of the requests succeeded. */
    INCIDENT_LOSSES
};
#define INCIDENT_GOALS 32
struct incident_losses {
    int64_t totals[INCIDENT_LOSSES];
    uint32_t unmet_goals;         /* A bit for each goal whose condition is false at the end. */
    uint32_t unmet_lasting_goals; /* The same for the lasting goals. */
    uint64_t defects;             /* What is not back to normal at the end (scorecard.h). */
};

/* A goal is a limit on a loss or a condition. `goal world.acked_lost <= 500` counts only the
 * losses after the page. `goal redis-2.master_link_status == up` must be true when the
 * mitigation or the incident ends. */
struct incident_goal {
    char *condition;              /* NULL if the goal limits a loss. */
    char *description[LANGUAGES]; /* The description of the condition, or NULL. */
    enum incident_loss loss;
    int64_t max;
    uint32_t index; /* Its bit in incident_losses.unmet_goals. */
    uint32_t line;  /* The line in world.lab. */
};

/* A diagnostic clue. `sign "DOWN" tell lb-1 show stat` means that the command's output contains
 * this word when the page fires. */
struct incident_sign {
    char *word, *command;
    uint32_t line;
};

/* A command delay. `takes 15min power-on` means that a command starting with these words takes
 * effect after this time. */
struct incident_delay {
    struct command prefix;
    uint64_t time_ns;
    uint32_t line;
};

/* One command of a mitigation, and its time relative to the mitigation's start. */
struct incident_step {
    struct command command;
    uint64_t after_ns;
};

struct incident_mitigation {
    char name[32];
    char *description[LANGUAGES]; /* Its description, or NULL if that language's text has none. */
    bool is_correct;              /* The author claims that it meets every goal. */
    struct incident_step *steps;  /* A mitigation without commands just waits. */
    uint32_t step_count;
    uint32_t line; /* The line of its `variant`. */
};

struct incident {
    char id[48];   /* The base name of its path, such as "01-error-pages". */
    uint64_t seed; /* The seed in world.lab. */
    char *path;    /* The path of the world in error messages. */
    char *world;   /* The full text of world.lab, for `outage run`. */
    /* The learner's script: the world up to the first `variant`, without comments, expects and
     * author-only lines. Line numbers are preserved. */
    char *script;
    struct lesson_text text[LANGUAGES];
    char *hints[LANGUAGES][INCIDENT_HINT_COUNT]; /* NULL if fewer hints were written. */
    struct incident_goal *goals;
    uint32_t goal_count;
    /* `goal api-c3.requests > 0 lasting` is not needed to pass. It tells a repair from mere relief,
     * and its description says what is left to do. */
    struct incident_goal *lasting_goals;
    uint32_t lasting_goal_count;
    /* The metric for each kind of loss, such as world.acked_lost. */
    char loss_metrics[INCIDENT_LOSSES][72];
    /* With `goal ... in-all`, writes that were lost before the page also count. */
    bool counts_earlier_losses;
    struct incident_sign *signs;
    uint32_t sign_count;
    struct incident_delay *delays;
    uint32_t delay_count;
    char **secrets; /* Words that must not appear in the texts shown before the cause. */
    uint32_t secret_count;
    struct incident_mitigation *mitigations;
    uint32_t mitigation_count;
    /* The lines of `mark fault` and of the `run` that ends with the page, or 0 if absent. */
    uint32_t fault_line, page_line;
    uint64_t investigation_ns; /* The investigation time between the page and the author's first
                                  command. */
    uint64_t length_ns;        /* How long a mitigation is simulated from that command on. */
};

/* Opens a folder or a sealed file. On failure, returns NULL and writes "FILE:LINE:COLUMN: ..."
 * to `error_text`. */
struct incident *incident_open(const char *path, enum language language, struct text *error_text);
void incident_close(struct incident *incident);

/* Returns whether the folder contains an incident, which is recognized by a `## page` heading in
 * either text. */
bool incident_is_folder(const char *path);

/* Returns how long a command takes to apply. The world's `takes` lines have priority. The
 * defaults are 3 min for adding or resizing a host, adding a component or editing a route, 10
 * min for an app release, 15 min for powering on a host, and 0 for everything else. */
uint64_t incident_command_delay(const struct incident *incident, const struct world *world,
                                const struct command *command);

/* Appends a goal as a sentence, such as "At most 500 failed requests". */
void incident_goal_add(struct text *to, const struct incident_goal *goal, enum language language);
/* Returns whether the goal is a condition on this metric. */
bool incident_goal_uses_metric(const struct incident_goal *goal, const char *metric);

/* --- Measuring losses ------------------------------------------------------------------------- */

/* Measures the losses so far, and which conditions are met. The losses since an instant are the
 * difference between two measurements. */
void incident_measure_losses(const struct incident *incident, struct session *session,
                             struct incident_losses *losses);
/* Measures the baseline from which losses are counted. With `in-all`, the baseline has no lost
 * writes, because the mitigation decides which of them are recovered. */
void incident_measure_baseline(const struct incident *incident, struct session *session,
                               struct incident_losses *losses);
void incident_losses_subtract(struct incident_losses *losses, const struct incident_losses *before);

/* The result of one of the author's mitigations in a trial, which runs all of them from the same
 * instant. */
struct incident_trial_result {
    const struct incident_mitigation *mitigation;
    bool done;      /* False while the mitigation is waiting for its turn or still running. */
    bool goals_met; /* Every goal was met. */
    struct incident_losses losses; /* The losses since the start of the trial. */
    uint64_t all_defects;          /* Includes those that the trial accepts. */
    uint32_t error_line; /* The line in world.lab of its first command that failed, or 0. */
    struct error error;
};
struct incident_trial;

/* `from` is at the page. It is copied, so the caller may continue or close it. Each mitigation
 * starts after the author's investigation time, and runs for length_ns, or for the author's
 * duration if that is 0. A command takes as long as it would for the player, and later commands
 * wait for it. */
struct incident_trial *incident_trial_open(const struct incident *incident,
                                           const struct session *from, uint64_t length_ns,
                                           enum language language, struct error *error);
/* Makes the trial determine only which mitigations meet their goals. A mitigation that is not
 * marked as correct stops as soon as it has irreversibly missed a goal, and its result has the
 * losses up to that point. */
void incident_trial_verdicts_only(struct incident_trial *trial);
/* Returns the losses before the first command of every mitigation, once the first has started. */
struct incident_losses incident_trial_investigation_losses(const struct incident_trial *trial);
/* Returns the defects that a correct mitigation leaves, which count against no response. */
uint64_t incident_trial_accepted_defects(const struct incident_trial *trial);
/* Advances by about `budget` events, or to the end if that is 0. Returns false when every
 * mitigation is done. */
bool incident_trial_advance(struct incident_trial *trial, uint64_t budget);
unsigned incident_trial_percent(const struct incident_trial *trial);
const struct incident_trial_result *incident_trial_get_result(const struct incident_trial *trial,
                                                              uint32_t mitigation);
/* May be called at any time, and aborts the mitigation that is running. */
void incident_trial_close(struct incident_trial *trial);

#endif
