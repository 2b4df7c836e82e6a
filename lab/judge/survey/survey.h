/*
 * Strikes every role of a system with the ordinary events, in one run for each cell of its table.
 *
 *     struct survey *survey = survey_open(script, &options, &error);
 *     while (survey_step(survey))             or survey_run, in threads
 *         draw(survey_get_table(survey));
 *     survey_close(survey);
 */
#ifndef LAB_JUDGE_SURVEY_SURVEY_H
#define LAB_JUDGE_SURVEY_SURVEY_H

#include "lab/judge/survey/strikes.h"
#include "lab/judge/survey/table.h"
#include "lab/session/session.h"

/* A zeroed struct has the defaults. */
struct survey_options {
    enum language language;
    uint64_t seed_offset;
    /* No fault strikes at the real load before this time, by which a first backlog has drained. */
    uint64_t min_warm_up_ns;
    /* This screens: a cell in which nothing can fill up runs at about 10 requests/s, and is marked
     * `is_projected`. A user may see such a cell only as an estimate. */
    bool is_light;
    bool is_all_light; /* With `is_light`, every other cell runs at that load too. */
};

/* Lists the cells, without running any. The script's own faults are left out. Returns nullptr and
 * sets `error` if the system cannot be built or has no client with a steady load. */
struct survey *survey_open(const char *script, const struct survey_options *options,
                           struct error *error);
/* Changes that option, before any cell has run. */
void survey_set_min_warm_up(struct survey *survey, uint64_t min_warm_up_ns);
/* Works for one frame's time on every core. Returns false once the table is complete. */
bool survey_step(struct survey *survey);
/* Completes the table with this many threads, or one per core for 0. */
void survey_run(struct survey *survey, unsigned jobs);
const struct survey_table *survey_get_table(const struct survey *survey);
/* Returns the script without its own faults and `run` lines. */
const char *survey_get_system(const struct survey *survey);
/* Returns that system as it is built, before any event. It lives as long as the survey. */
const struct world *survey_get_world(const struct survey *survey);
/* Returns the index of the cell that stands for this event striking the named process or host, or
 * UINT32_MAX. A process also stands for its host. */
uint32_t survey_find_cell(const struct survey *survey, const char *name, enum survey_event event);
/* Returns a world file that plays a cell of the system's table. The caller frees it. */
char *survey_write_world(const char *system, const struct survey_table *table,
                         const struct survey_cell *cell);
void survey_close(struct survey *survey);

/* A search with its own runner instead runs the cells that it chooses. Runs of different cells may
 * step in parallel, but opening and finishing must be serialized. A result depends neither on the
 * order nor on which other cells run. Every run must be closed before its survey. */
struct survey_cell_run *survey_cell_run_open(struct survey *survey, uint32_t cell_index);
/* Simulates about `max_events` events, and returns true once the cell's result is final. */
bool survey_cell_run_step(struct survey_cell_run *run, uint64_t max_events);
/* Gets the commands of a run whose result is final. Returns false if the system failed before. */
bool survey_cell_run_get_strike(const struct survey_cell_run *run, struct survey_strike *strike);
/* Stores a final result in the survey's table, and frees the run in any case. */
void survey_cell_run_close(struct survey_cell_run *run);
/* Copies those done cells of another table of the same system and seed that this survey would run
 * at the same load. */
void survey_adopt(struct survey *survey, const struct survey_table *other);
/* Frees the warm worlds, which a later run builds again. No run may be open. */
void survey_release_runs(struct survey *survey);

#endif
