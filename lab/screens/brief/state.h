/*
 * Holds the state of the open brief and its design. The design is a script. Each change is merged
 * into it and the system restarts, so what runs on the screen is exactly what the trials get.
 */
#ifndef LAB_SCREENS_BRIEF_STATE_H
#define LAB_SCREENS_BRIEF_STATE_H

#include "lab/app/menus/menu.h"
#include "lab/course/brief/brief.h"
#include "lab/output/price/price.h"
#include "lab/screens/brief/screen.h"
#include "lab/tui/ui/controls.h"

#define DESIGN_MAX_UNDO   64
#define MAX_LISTED_BRIEFS 64

struct design {
    struct brief *brief; /* NULL if no brief is open. */
    char *text;
    char *undo_stack[DESIGN_MAX_UNDO]; /* The texts that undo returns to, the newest last. */
    uint32_t undo_count;
    /* The cheaper reference design, once it has been opened. It does not count as the user's. */
    char *reference_text;
    char *saved_text; /* The text as it was last saved to a file. */
    char saved_path[CONTENT_PATH_BYTES];
    bool is_reopening; /* The session is closed only in order to restart it. */
    bool was_changed;  /* The command at the prompt has changed the design. */

    struct brief_result result;
    bool is_verified; /* `result` belongs to this text. */
    /* The selected requirement. 0 is the budget, and the brief's requirements follow. */
    uint32_t cursor;
    bool is_replaying; /* The session is replaying the trial `replayed_run`. */
    uint32_t replayed_run;
    uint32_t hint; /* The last hint that was opened, counted from 1. */
    bool shows_hint;
    bool shows_review; /* The overlay shows the review text that follows a pass, instead of the
                          brief. */
};

struct listed_brief {
    char folder[LINE_BYTES], title[LANGUAGES][120], question[LANGUAGES][240];
    char intro[LANGUAGES][800], requirements[LANGUAGES][1000];
    uint32_t minutes;
    uint64_t budget, best_cost; /* In won if `is_in_won` is set, and otherwise in cents. */
    bool is_in_won, is_started, has_passed;
};

struct briefs {
    struct listed_brief entries[MAX_LISTED_BRIEFS];
    uint32_t count, cursor;
};

static inline struct design *design_of(const struct model *model)
{
    return screen_state(model, &design_screen);
}

static inline struct briefs *briefs_of(const struct model *model)
{
    return screen_state(model, &briefs_screen);
}

/* --- design.c --------------------------------------------------------------------------------- */
bool design_show(struct model *model, const char *script); /* Opens the script as the session. */
void design_restart(struct model *model);
bool design_apply_plan(struct model *model, const struct plan *source_plan);
bool design_has_routes(const struct model *model);
void design_undo(struct model *model);
void design_open_reference(struct model *model);
void design_save(struct model *model);
bool design_is_reference(const struct design *design);
/* Returns NULL past the last hint. */
const char *design_hint(const struct model *model, uint32_t index);
/* Returns the cost of the hosts on the screen, excluding those that the brief provides. */
struct cost design_monthly_cost(const struct model *model);
extern const struct listener design_listener;

/* --- storage.c, which keeps designs in the progress file -------------------------------------- */
/* The caller frees the result. */
char *stored_design_load(const struct model *model, const struct brief *brief);
void stored_design_read_status(const struct model *model, const struct brief *brief,
                               struct listed_brief *entry);
void stored_design_save(struct model *model, bool passed);

/* --- trials.c --------------------------------------------------------------------------------- */
enum requirement_verdict { NOT_VERIFIED, PASSES, FAILS };
enum requirement_verdict trials_verdict(const struct model *model, uint32_t requirement);
/* The action that Enter performs. */
enum design_step { DESIGN_VERIFY, DESIGN_REPLAY, DESIGN_NEXT_FAILURE, DESIGN_EDIT, DESIGN_REVIEW };
enum design_step trials_next_step(const struct model *model);
void trials_begin(struct model *model);
void trials_select_failure(struct model *model);
void trials_replay(struct model *model);
struct trial_event {
    int64_t at_ns;
    const struct verb *verb;
    bool is_recovery;
};
/* Reads the next `at TIME VERB ...` of a trial's lines, and advances `lines` past it. */
bool trials_next_event(const char **lines, struct trial_event *event);
bool trials_are_running(const struct model *model);

/* --- draw.c, requirements.c and card.c -------------------------------------------------------- */
struct frame_context;
void view_design(const struct model *model, struct canvas *canvas);
void view_reading(const struct model *model, struct canvas *canvas);
const char *design_amount(struct frame_context *frame, uint64_t amount);
const char *requirements_score(struct frame_context *frame);
int requirements_columns(const struct model *model);
/* With `is_side_column`, draws a narrow column beside the system. Otherwise each requirement has
 * one wide row. */
void requirements_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       bool is_side_column);
/* Takes its rows from the bottom of `body`. */
void design_card_draw(struct frame_context *frame, struct canvas *canvas, struct rect *body);

#endif
