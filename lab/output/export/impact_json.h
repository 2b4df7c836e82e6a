/* Writes the summary of what users suffered as JSON. */
#ifndef LAB_OUTPUT_EXPORT_IMPACT_JSON_H
#define LAB_OUTPUT_EXPORT_IMPACT_JSON_H

#include "lab/output/export/json.h"
#include "lab/session/snapshot/impact.h"

/* Adds `lost`, `failed`, `logged_out`, `slow`, `wrong`, `downtime_s` and `recovers` to the open
 * object. If the system does not recover, `downtime_s` is the downtime until the end of the run. */
void impact_json_write(struct json *json, const struct impact *impact);

#endif
