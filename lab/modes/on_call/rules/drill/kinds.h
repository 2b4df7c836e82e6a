/* What drills know about each kind of program: its files, its facts and its picture. */
#ifndef LAB_MODES_ON_CALL_RULES_DRILL_KINDS_H
#define LAB_MODES_ON_CALL_RULES_DRILL_KINDS_H

#include "lab/modes/on_call/rules/drill/facts.h"

#define DRILL_KIND_FACT_TABLES 3

enum drill_picture { DRILL_PICTURE_REDIS, DRILL_PICTURE_WEB };

struct drill_kind {
    enum kind_id kind; /* KIND_NONE ends the table. */
    enum drill_picture picture;
    const char *tools; /* `help` lists these commands first. */
    const struct drill_fact *facts[DRILL_KIND_FACT_TABLES];

    /* Either function may be NULL. The first returns whether a start would accept the files. */
    bool (*has_valid_files)(struct world *world, uint32_t id);
    bool (*is_busy)(struct world *world, uint32_t id);
};

extern const struct drill_kind drill_kinds[];

/* Returns the first row whose kind the world contains, or Redis's row. */
const struct drill_kind *drill_kinds_find_main(const struct world *world);
/* Returns the first process whose configuration files would fail its start, or 0. */
uint32_t drill_kinds_find_invalid(struct world *world);
/* Returns whether any process is doing work that `wait` should let finish. */
bool drill_kinds_are_busy(struct world *world);

#endif
