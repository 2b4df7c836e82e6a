/* Declares the state, texts and drawing functions of a lesson's Fix step. */
#ifndef LAB_MODES_LESSON_FIX_FIX_H
#define LAB_MODES_LESSON_FIX_FIX_H

#include <string.h>

#include "lab/app/code/editor.h"
#include "lab/app/numbers/figures.h"
#include "lab/app/view/fix_list.h"
#include "lab/modes/lesson/fix/table.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/steps/charts.h"
#include "lab/tui/ui/controls.h"
#include "sim/engine/hash.h"

#define FIX_MAX_NUMBERED  9  /* The maximum number of options that have a digit key. */
#define FIX_LABEL_COLUMNS 28 /* Authors may use this width, and typed changes are cut to it. */
#define FIX_STORED_BYTES  (CHANGES_MAX * (LINE_BYTES + 4))

struct fix {
    /* NULL until the Fix step opens, and again after its system is closed. */
    struct fix_table *table;
    uint64_t lesson_hash; /* The hash of the lesson files from which the table was built. */
    uint32_t selected;
    bool is_combining;
    bool leads_to_answer; /* The lesson's answer comes before At work. */
    bool has_chosen;      /* The learner has run a fix, so every option gets its result. */
    bool has_seen_best;
    struct change combination;
    uint32_t hints_shown;
    bool is_hint_open; /* The hints are shown in place of the picture. */
    /* A key to press when the replay ends. It is unset if its letter is 0. */
    struct key key_after_replay;
    uint64_t since_draw_ns;
    struct session
        *code_session;     /* The selected row's session at 0 s, while its code is being edited. */
    uint64_t plain_end_ns; /* When the replay of --plain ended, or TIME_NEVER before that. */
};

extern const struct screen fix_screen, replay_screen;

static inline struct fix *fix_of(const struct model *model)
{
    return screen_state(model, &fix_screen);
}

static inline struct trial *fix_selected(const struct model *model)
{
    return &fix_of(model)->table->trials[fix_of(model)->selected];
}

static inline bool fix_is_choosing(const struct fix *fix)
{
    return !fix->has_chosen && !fix->is_combining && table_has_untried_option(fix->table);
}

/* Continues an FNV-1a hash.  Stored progress contains its values, so they must never change. */
static inline uint64_t fix_hash(uint64_t hash, const char *text)
{
    return hash_add_bytes(hash, text, strlen(text));
}

/* --- What Enter does (screen.c) --------------------------------------------------------------- */

enum fix_action {
    FIX_SELECT_FIRST,
    FIX_RUN,
    FIX_SKIP_AHEAD,
    FIX_RUN_COMBINATION,
    FIX_SHOW_BEST,
    FIX_CONTINUE
};
enum fix_action fix_next_action(const struct model *model);

/* Selects and runs the row with this change, adding the row first if it is new. */
void fix_run_change(struct model *model, const struct change *change);

/* --- Typed changes (own_change.c) ------------------------------------------------------------- */

/* Appends to the typed commands of a change. Returns false if they become too long. */
bool fix_append_commands(struct change *change, const char *commands);
void fix_type_change(struct model *model);
void fix_edit_selected(struct model *model);
/* The listener's `guards` and `takes` callbacks, for commands that reach the normal prompt. */
bool fix_reject_command(struct model *model, const char *line);
bool fix_handle_command(struct model *model, const char *line);

/* --- Editing a route (code.c) ----------------------------------------------------------------- */

bool fix_has_code(const struct model *model);
void fix_open_code(struct model *model);
void fix_close_code(struct model *model);
/* Fills in the change of the row that Enter would add. Returns false if there is none. */
bool fix_pending_edit(const struct model *model, struct change *change);
/* Appends typed commands verbatim, and code edits as a summary: "Your edit: unlock after
 * commit". */
void fix_add_custom_label(struct text *out, const char *commands, enum language language);

/* --- Progress (stored.c) ---------------------------------------------------------------------- */

/* Returns whether a line of flow.changes records tried rows, and so is not a command. */
bool fix_is_record(const char *line);
/* Returns the hash under which a source without a name is stored. */
uint32_t fix_hash_source(const struct fix_table *table, unsigned source);
/* Returns the source whose current or former hash is `hash`, or -1. `text` must be the English
 * lesson text. */
int fix_find_source_by_hash(const struct fix_table *table, const struct lesson_text *text,
                            uint32_t hash);
/* Appends the commands of flow.changes, which --plain edits, to an empty text. */
void fix_add_stored_commands(struct text *out, const struct model *model, const char *separator);
/* Runs the stored commands as one row and returns that row. The model must not work in time
 * slices. */
const struct trial *fix_run_stored_commands(struct model *model);
/* Builds the table for the open lesson, including the fault that Watch had to inject. */
struct fix_table *fix_table_open(const struct model *model);
void fix_save_rows(struct model *model);
/* Stores the learner's own changes that are new or have just passed, for later attempts. */
void fix_save_custom_changes(struct model *model);
/* Queues the rows of the stored attempt, and the learner's own fix from any attempt. */
void fix_restore_rows(struct model *model);

/* --- Texts (texts.c, commentary.c) ------------------------------------------------------------ */

/* A string that lives until the end of the statement, or as long as the variable that holds it. */
struct label {
    char text[512];
};

struct row_verdict {
    enum fix_grade grade;
    const char *word; /* Such as "pass". It is "" unless the row has finished. */
};

struct row_verdict fix_get_verdict(const struct trial *trial, bool is_best, enum language language);
/* Capitalizes the first word, unless it is a percentile, a name or a setting. */
struct label fix_capitalize(const char *styled);
struct label fix_value(const struct value *value, enum language language);
/* Formats the value of a cell, without a style. */
struct label fix_cell(const struct fix_column *column, const struct trial *trial,
                      const struct measurement *measurement, enum language language);
/* Returns true if the goal is that nobody is paged. With several scenarios, its cell then shows
 * how many of them paged, not how many passed. */
bool fix_counts_false_alarms(const struct fix_column *column);
enum style fix_cell_style(const struct fix_column *column, const struct trial *trial,
                          const struct measurement *measurement);
struct label fix_heading(const struct model *model, const struct fix_column *column);
/* Formats what a goal requires, such as "under 5 ms". The result is empty for a cost column. */
struct label fix_limit(const struct model *model, const struct fix_table *table, uint32_t index);
/* Formats the goal's operator with this limit. */
struct label fix_comparison(const struct goal *goal, const char *limit, enum language language);
/* Returns a change's label, such as "Circuit breaker" or "Options 1 + 3". */
struct label fix_label(const struct model *model, const struct change *change);
/* Lists in full the changes that a label abbreviates: "Changes: Circuit breaker + set shop
 * queue=5". */
struct label fix_change_list(const struct model *model, const struct change *change);
/* Returns the `config` line of an option or of "No change", or else "". */
const char *fix_config_text(const struct model *model, const struct change *change);
/* These return the number that a cell shows and the one that its goal requires, in the same
 * unit. */
int64_t fix_amount(const struct fix_column *column, const struct measurement *measurement);
int64_t fix_goal_amount(const struct fix_column *column, const struct measurement *measurement);

/* Appends the sentence shown beside a row's verdict. A learner's own change has no sentence if
 * it passes. An option shows its `why` text even before it has run. */
void fix_add_reason(struct text *out, const struct model *model, const struct trial *trial);
/* Appends the sentence that says why a row's shortcut is no fix (shortcut_texts.c). */
void fix_add_shortcut(struct text *out, const struct model *model, const struct trial *trial);
/* Appends the explanation for --plain, which also lists what the screen's picture would show. */
void fix_commentary(struct text *out, const struct model *model, const struct fix_table *table,
                    const struct trial *trial);

/* --- The table as text (printed.c) ------------------------------------------------------------ */

/* Appends "No change" and the first `option_count` options, which must have run. */
void fix_append_table(struct text *out, const struct model *model, uint32_t option_count);
void fix_copy_markdown(struct model *model);

/* --- The goal and the hints (task.c) ---------------------------------------------------------- */

void fix_add_goal(struct text *out, const struct model *model);
const char *fix_hint(const struct model *model, uint32_t index); /* NULL after the last one. */
/* Appends the sentences that follow the goal, the hints revealed so far, and what `h` does next. */
void fix_add_hints(struct text *out, const struct model *model);
/* Draws text that PgUp and PgDn scroll if it is too long. */
void fix_draw_scrolling_text(const struct model *model, struct canvas *canvas, struct rect area,
                             const char *text);

/* --- Drawing (draw.c, draw_table.c) ----------------------------------------------------------- */

void fix_draw(const struct model *model, struct canvas *canvas);
/* Formats the first secondary goal that a row misses, in red, or else its first cost: "p99 1
 * ms". */
struct label fix_cost(const struct model *model, const struct trial *trial);

void fix_draw_table(const struct model *model, struct canvas *canvas, struct rect area);

/* --- Charts (cards.c) ------------------------------------------------------------------------- */

/* A panel, and what it points to. */
struct fix_cards {
    struct panel panel;
    struct lesson_series series[PANEL_RUNS];
    struct label goal_title;
};

/* Chooses the card that shows the first goal over time. Returns false if no card can. The chart
 * lasts until the next call. */
bool fix_choose_chart(struct panel_chart *to, const struct model *model);
/* `frame` has the picture of `shown`. Returns false if the lesson needs no cards, because its run
 * is too short or its picture has a time axis. */
bool fix_make_cards(struct fix_cards *cards, struct frame_context *frame,
                    const struct trial *shown);

/* --- Replay (replay.c) ------------------------------------------------------------------------ */

void fix_replay(struct model *model);
/* Opens the replay one step before or after the moment that the table's picture shows. */
void fix_step_time(struct model *model, int by);
/* Opens the replay at this time, if the selected row has a result. */
void fix_seek(struct model *model, uint64_t time_ns);
/* Skips to the end of the selected row's replay, and presses the key there. */
bool fix_press_after_replay(struct model *model, const struct key *key);

#endif
