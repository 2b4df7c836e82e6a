/* Writes the JSON of `outage explore --tradeoffs`, and checks the table's claims. */
#ifndef LAB_MODES_EXPLORE_TRADEOFFS_JSON_H
#define LAB_MODES_EXPLORE_TRADEOFFS_JSON_H

#include "lab/modes/explore/tradeoffs/cells.h"
#include "lab/output/export/json.h"

/* Both need a complete report. `name` may be NULL. */
void explore_write_tradeoffs_json(struct json *json, const char *name,
                                  const struct tradeoffs_report *report, bool has_scripts);
/* Prints each claim that does not hold to standard error, and returns true if there is none. */
bool explore_verify_tradeoffs_claims(const struct tradeoffs_report *report);

#endif
