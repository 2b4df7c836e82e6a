/* The date that the simulated hosts show. */
#ifndef SIM_MACHINE_CALENDAR_H
#define SIM_MACHINE_CALENDAR_H

#include "sim/engine/world.h"

#define CALENDAR_START_S 1767225600 /* This is midnight on January 1, 2026. */

/* Returns the Unix time at which the run began. Real applications bring the real date. */
static inline uint64_t calendar_start_s(const struct world *world)
{
    return world->date_ms != 0 ? world->date_ms / 1000 : CALENDAR_START_S;
}

#define CALENDAR_DAY_NS (86400 * (int64_t)SECOND_NS)

/* Formats a simulated time with these fields of strftime(3): %a %b %d %e %m %H %M %S %Y. A file
 * may be older than the run, so the time may be negative, back to 1970. */
void calendar_append(struct text *text, const char *format, int64_t time_ns);
/* Parses "2026-01-01 00:04:30", either half of it, "10 min ago", "-1h", "now", "today" or
 * "yesterday". systemd starts the last two at midnight, whereas coreutils keep the time of day. */
bool calendar_parse(const char *value, uint64_t now_ns, bool is_systemd, int64_t *time_ns);

#endif
