/* A route that is being defined.  Parsing and checking a draft never change the world. */
#ifndef SIM_ROUTE_DRAFT_H
#define SIM_ROUTE_DRAFT_H

#include "sim/route/route.h"

#define DRAFT_LINE_BYTES 256
#define BLANKS           " \t\r"

#define ROUTE_ERROR(name, en, ko) static const struct error_code name[1] = {{.message = {{en, ko}}}}
extern const struct error_code ROUTE_CALLS_ITSELF[1], NOT_A_ROUTE[1];

struct draft_line {
    char text[DRAFT_LINE_BYTES]; /* Empty for a closing line that the compiler appended. */
    uint16_t argument, byte;     /* The command's argument and byte at which the text starts. */
    bool is_from_command;        /* If false, errors point at `argument` as a whole. */
    uint8_t step_offset, handler_offset; /* Offsets into the text. */
    struct route_line_stats stats;
};

struct draft {
    const struct world *world;
    struct error *error;
    const char *name;
    uint32_t id; /* The route's component, or 0 for a new route. */
    unsigned count;
    struct draft_line lines[ROUTE_LINES_MAX];
    struct route_definition definition;
    /* Names not yet in the world's name table, each ending with NUL. They get the next ids, in
     * order. */
    char names[ROUTE_LINES_MAX * DRAFT_LINE_BYTES];
};

/* Inserts the lines of `source` before the line `at`. `argument` is the index of `source` in the
 * command. */
bool draft_insert(struct draft *draft, unsigned at, const char *source, uint16_t argument);
bool draft_parse(struct draft *draft);
const char *draft_name(const struct draft *draft, name_id name);
/* Sets the position of the current error to an offset in a line. Returns false. */
bool draft_fail(const struct draft *draft, unsigned line, size_t offset);

/* Parses the lines, pairs transactions and locks, appends missing closing lines and checks calls.
 */
bool draft_compile(struct draft *draft);

bool call_reaches(const struct world *world, const struct route_step *step, uint32_t route);
/* Returns whether the call can end with this failure. A call without a route may reach any
 * route. */
bool call_may_throw(const struct world *world, const struct route_step *call, name_id error);

/* Returns the outcome's index in `outcomes`, or `outcome_count` if the route does not have it. */
unsigned route_outcome_find(const struct route *route, name_id outcome);
/* Adds the outcome if necessary.  Returns false if the route has no room for it. */
bool route_outcome_add(struct route *route, name_id outcome, bool is_thrown);

#endif
