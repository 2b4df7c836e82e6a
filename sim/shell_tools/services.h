/* What systemctl and journalctl share. */
#ifndef SIM_SHELL_TOOLS_SERVICES_H
#define SIM_SHELL_TOOLS_SERVICES_H

#include "sim/shell_tools/internal.h"

const char *service_unit_name(const struct world *world, uint32_t id);
uint32_t service_find_unit(const struct shell_run *run, const char *name);
/* Returns the machine's first nginx, which has the unit and paths of Debian's package, or 0. */
uint32_t service_find_nginx(const struct world *world, uint32_t machine);
/* Returns the description suffix that systemd prints after a unit's name. */
const char *service_description_suffix(const struct world *world, uint32_t id);

struct journal_filter {
    uint64_t since_ns;
    bool warnings_only; /* -p warning or higher. A service's own output has priority info. */
};
/* Appends the last lines of one component, or of all components on the machine if `unit` is 0.
 * Returns their number. */
size_t shell_append_journal(const struct shell_run *run, uint32_t unit, uint64_t max_lines,
                            struct journal_filter journal_filter);

#endif
