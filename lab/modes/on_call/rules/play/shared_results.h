/*
 * Compares the results of one incident that was played on several computers. Each player shares a
 * result as one line, and the pasted lines form a table.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_SHARED_RESULTS_H
#define LAB_MODES_ON_CALL_RULES_PLAY_SHARED_RESULTS_H

#include "lab/modes/on_call/rules/play/on_call.h"
#include "lab/session/share/result_line.h"

#define SHARED_RESULTS_MAX 8
#define SHARED_ROWS_MAX    (SHARED_RESULTS_MAX + 32)
/* Small enough that the whole result fits into one line of a pasted chat. */
#define SHARED_CHANGES_BYTES 170

struct shared_result {
    char name[LINE_NAME_BYTES];    /* "" for one of the author's mitigations. */
    char changes[LINE_CELL_BYTES]; /* The changes, such as "+0:40 kill web-1; +1:10 start web-2". */
    int64_t losses[INCIDENT_LOSSES]; /* The losses since the page. Downtime is in seconds. */
    bool missed_goal;
};

struct shared_results {
    char player_name[LINE_NAME_BYTES]; /* The player's name, or "" if not entered yet. */
    struct shared_result others[SHARED_RESULTS_MAX];
    uint32_t count;
};

struct shared_results *oncall_shared_results(struct oncall *oncall);
uint64_t oncall_seed(const struct oncall *oncall);
/* Call the following functions only after the retrospective has finished its runs. */
void shared_result_line_add(struct oncall *oncall, struct text *to);
/* Parses the first result line in the text. If it is rejected, returns false and writes the
 * reason to `error_text`. */
bool shared_result_parse(struct oncall *oncall, const char *text, struct shared_result *result,
                         struct text *error_text);
/* Adds a result, or replaces the one with the same name. Returns false if the table is full. */
bool shared_results_add(struct oncall *oncall, const struct shared_result *result);
/* Lists the players and the author's mitigations, with the best result first. Returns 0 if
 * no result has been added. */
uint32_t shared_results_list_rows(struct oncall *oncall,
                                  struct shared_result rows[SHARED_ROWS_MAX]);

#endif
