/* The line mode of drills and incidents. */
#ifndef LAB_MODES_ON_CALL_DRILL_PLAIN_H
#define LAB_MODES_ON_CALL_DRILL_PLAIN_H

#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/rules/drill/record.h"

struct drill_player {
    struct drill *drill;
    enum language language;
    bool is_interactive, has_quit;
    struct json json; /* Its file is NULL unless JSON is written. */
    const char *variant;
    uint32_t line_count;
    /* These record what has been printed. */
    uint32_t entry_count, done_steps, verdict_count;
    const char *caption;
    enum drill_verdict verdict;
    char figures[400]; /* The values of an advanced incident's graphs. */
};

/* Plays the variant, or standard input if that is NULL. Returns whether the drill has passed. */
bool plain_drill_run(struct drill *drill, enum language language, const char *variant,
                     bool is_json);
void plain_drill_print_clock(uint64_t time_ns);

/* --- advanced/plain.c ------------------------------------------------------------------------- */

/* Plays an advanced incident, and returns the exit status. A seed of 0 selects its own. */
int plain_incident_run(const char *name, uint64_t seed, enum language language);
/* These form its row in the table of plain.c. */
void plain_incident_begin(struct drill_player *player);
void plain_incident_print_state(struct drill_player *player);
void plain_incident_print_status(struct drill_player *player);
bool plain_incident_end(struct drill_player *player);

#endif
