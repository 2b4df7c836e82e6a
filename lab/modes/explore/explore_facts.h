/*
 * Writes, as JSON, the data that another program needs to replay a stepper's execution orders on
 * real servers.
 */
#ifndef LAB_MODES_EXPLORE_EXPLORE_FACTS_H
#define LAB_MODES_EXPLORE_EXPLORE_FACTS_H

#include "lab/course/experiment/races/race.h"
#include "lab/output/export/json.h"

/* Writes `tables`, the declarations of the tables that the two routes name, and `code`, the steps
 * of each request. */
void explore_write_tables_and_code(struct json *json, const struct race_run *run);
/* Writes the committed rows of those tables, and the Redis keys that the routes name. */
void explore_write_data(struct json *json, const char *name, const struct race_run *run);
void explore_write_integer(struct json *json, const char *name, int64_t number);

#endif
