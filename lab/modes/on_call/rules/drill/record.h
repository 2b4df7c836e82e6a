/* Gives access to a drill's variants, and records runs as JSON. */
#ifndef LAB_MODES_ON_CALL_RULES_DRILL_RECORD_H
#define LAB_MODES_ON_CALL_RULES_DRILL_RECORD_H

#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/output/export/json.h"

bool drill_has_variant(const struct drill *drill, const char *variant);
/* Gets a typed line, with its placeholders filled in now. Returns false after the last one. */
bool drill_variant_line(const struct drill *drill, const char *variant, uint32_t index,
                        struct text *line);
void drill_write_variants(struct json *json, const struct drill *drill);

/* Runs a line to its end, and adds it and the actions that it caused to the open array. */
void drill_record_line(struct json *json, struct drill *drill, const char *line);
void drill_write_result(struct json *json, const struct drill *drill);

#endif
