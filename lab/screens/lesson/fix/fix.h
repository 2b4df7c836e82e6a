/* The Fix step: its state, its texts and its drawing. */
#ifndef LAB_SCREENS_LESSON_FIX_FIX_H
#define LAB_SCREENS_LESSON_FIX_FIX_H

#include <string.h>

#include "lab/app/code/editor.h"
#include "lab/app/numbers/figures.h"
#include "lab/screens/lesson/fix/table.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/tui/ui/controls.h"
#include "sim/engine/hash.h"

#define FIX_NUMBERED     9 /* Only so many options have a digit. */
#define FIX_STORED_BYTES (CHANGES_MAX * (LINE_BYTES + 4))

struct fix {
    struct fix_table *table; /* NULL until Fix opens, and again when its system is closed. */
    uint64_t lesson_hash;    /* Of the files from which the table was built. */
    uint32_t selected;
    bool combining;
    bool was_offered; /* Enter chose the selected row, and the learner did not. */
    struct change combination;
    uint32_t hints_shown;
    bool hint_open;              /* The hints are shown in place of the picture. */
    struct key key_after_replay; /* The replay presses it at its end, if it has a letter. */
    uint64_t since_draw_ns;
    struct session *code;  /* The selected row at 0 s, while its code is being edited. */
    uint64_t plain_end_ns; /* When the replay of --plain ended, or TIME_NEVER before that. */
};

extern const struct screen vary_screen, replay_screen;

static inline struct fix *fix_of(const struct model *model)
{
    return screen_state(model, &vary_screen);
}

static inline struct trial *fix_selected(const struct model *model)
{
    return &fix_of(model)->table->trials[fix_of(model)->selected];
}

/* Continues an FNV-1a hash.  Stored progress contains its values, so they must never change. */
static inline uint64_t fix_hash(uint64_t hash, const char *text)
{
    return hash_add_bytes(hash, text, strlen(text));
}

/* --- What Enter does (screen.c) --------------------------------------------------------------- */

struct next_move {
    enum { MOVE_RUN, MOVE_SKIP_AHEAD, MOVE_COMBINE, MOVE_RUN_COMBINATION, MOVE_CONTINUE } kind;
    uint32_t row; /* For MOVE_RUN. */
};
struct next_move fix_next_move(const struct model *model);

/* Selects the row with this change, which is added if it is new, and runs it. */
void fix_run_change(struct model *model, const struct change *change);

/* --- Typed changes (own_change.c) ------------------------------------------------------------- */

void fix_type_change(struct model *model);
void fix_edit_selected(struct model *model);
/* The listener's `guards` and `takes`, for commands that reach the usual prompt. */
bool fix_refuses_command(struct model *model, const char *line);
bool fix_takes_command(struct model *model, const char *line);

/* --- Editing a route (code.c) ----------------------------------------------------------------- */

bool fix_has_code(const struct model *model);
void fix_open_code(struct model *model);
void fix_close_code(struct model *model);
/* Fills in the row that Enter would add, and returns false if there is none. */
bool fix_pending_edit(const struct model *model, struct change *change);
/* Appends typed commands as they are, and edits briefly: "Your edit: unlock after commit". */
void fix_add_own_label(struct text *to, const char *own, enum language language);

/* Edits have numbers as options do. */
static inline uint32_t fix_numbered_rows(const struct model *model)
{
    const struct fix *fix = fix_of(model);
    return fix_has_code(model) && !fix->combining ? fix->table->trial_count - 1
                                                  : fix->table->option_count;
}

/* --- Progress (stored.c) ---------------------------------------------------------------------- */

/* Returns whether a line of flow.changes records tried rows, and so is not a command. */
bool fix_is_record(const char *line);
/* Returns the hash under which a source without a name is stored. */
uint32_t fix_hash_source(const struct fix_table *table, unsigned source);
/* Returns the source that has this hash or had it earlier, or -1.  `text` is the English one. */
int fix_find_source_by_hash(const struct fix_table *table, const struct lesson_text *text,
                            uint32_t hash);
/* Appends the commands of flow.changes, which --plain edits, to an empty text. */
void fix_add_stored_commands(struct text *to, const struct model *model, const char *separator);
/* Runs those commands as one row, and returns that row.  The model must not work in slices. */
const struct trial *fix_run_stored_commands(struct model *model);
/* Builds the table for the open lesson, including the fault that Watch had to inject. */
struct fix_table *fix_table_open(const struct model *model);
void fix_save_rows(struct model *model);
/* Stores the learner's own changes that are new or have just passed, for later attempts. */
void fix_save_own(struct model *model);
/* Queues the rows of the stored attempt, and the learner's own fix from any attempt. */
void fix_restore_rows(struct model *model);

/* --- Texts (texts.c, commentary.c) ------------------------------------------------------------ */

/* A string that lives until the end of the statement, or as long as the variable that holds it. */
struct label {
    char text[512];
};

struct label fix_value(const struct value *value, enum language language);
/* The value of a cell, without a style. */
struct label fix_cell(const struct fix_column *column, const struct trial *trial,
                      const struct measurement *measurement, enum language language);
/* A goal of no pages in several cases shows how many of them paged, not how many passed. */
bool fix_counts_false_alarms(const struct fix_column *column);
enum style fix_cell_style(const struct fix_column *column, const struct trial *trial,
                          const struct measurement *measurement);
struct label fix_heading(const struct model *model, const struct fix_column *column);
/* What a goal requires, such as "under 5 ms".  It is empty for a price. */
struct label fix_limit(const struct model *model, const struct fix_table *table, uint32_t index);
/* "Circuit breaker", and the short name "option 1" or "1 + 3". */
struct label fix_label(const struct model *model, const struct change *change);
struct label fix_short_name(const struct model *model, const struct change *change);
/* "Changes: Circuit breaker + set shop queue=5", which spells out what a label abbreviates. */
struct label fix_change_list(const struct model *model, const struct change *change);
/* The `real` line of an option or of "No change", or else "". */
const char *fix_real(const struct model *model, const struct change *change);
/* The number that a cell shows and the one that its goal requires, in the same unit. */
int64_t fix_amount(const struct fix_column *column, const struct measurement *measurement);
int64_t fix_goal_amount(const struct fix_column *column, const struct measurement *measurement);
struct label fix_capitals(const char *text);

/* Appends the sentence that stands beside a row's verdict.  A change of the learner's that passes
 * has none, and an option has its `why` even before it has run. */
void fix_add_reason(struct text *to, const struct model *model, const struct trial *trial);
/* The longer form for --plain, which has no table with the figures. */
void fix_commentary(struct text *to, const struct model *model, const struct fix_table *table,
                    const struct trial *trial);
/* Appends each goal's scenarios with their results, if there are more than a few. */
void fix_add_case_list(struct text *to, const struct model *model, const struct fix_table *table,
                       const struct trial *trial);

/* --- Copying (markdown.c) --------------------------------------------------------------------- */

void fix_copy_markdown(struct model *model);

/* --- The goal and the hints (task.c) ---------------------------------------------------------- */

void fix_add_goal(struct text *to, const struct model *model);
const char *fix_hint(const struct model *model, uint32_t index); /* NULL after the last one. */
/* Appends the sentences after the goal, the hints that were asked for, and what `h` does next. */
void fix_add_hints(struct text *to, const struct model *model);
/* Draws text that PgUp and PgDn scroll if it is too long. */
void fix_scrolling_text(const struct model *model, struct canvas *canvas, struct rect area,
                        const char *text);

/* --- Drawing (draw.c, draw_table.c) ----------------------------------------------------------- */

void fix_draw(const struct model *model, struct canvas *canvas);
/* The first other goal that a row misses, in red, or else its first price: "p99 1 ms". */
struct label fix_cost(const struct model *model, const struct trial *trial);

/* Where the columns start or end, counted from the table's left edge; 0 for one that is left out.
 */
struct table_layout {
    int option, option_end, real, bar, figure_end, cost;
};
struct table_layout fix_table_layout(const struct model *model, const struct canvas *canvas,
                                     int columns);
void fix_header_draw(const struct model *model, struct canvas *canvas, struct rect line,
                     const struct table_layout *layout);
/* `pitch` is the distance between rows, which is from 1 to TAP_ROWS. */
void fix_rows_draw(const struct model *model, struct canvas *canvas, struct rect area,
                   const struct table_layout *layout, int pitch);

/* --- Replay (replay.c) ------------------------------------------------------------------------ */

void fix_replay(struct model *model);
/* Skips to the end of the selected row's replay, and presses the key there. */
bool fix_press_after_replay(struct model *model, const struct key *key);

#endif
