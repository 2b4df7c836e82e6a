/* What systemctl and journalctl share. */
#ifndef SIM_SHELL_TOOLS_SERVICES_H
#define SIM_SHELL_TOOLS_SERVICES_H

#include "sim/engine/component_log.h"
#include "sim/engine/unit_events.h"
#include "sim/shell_tools/internal.h"
#include "sim/shell_tools/programs.h"

/* --- unit_files.c ----------------------------------------------------------------------------- */

#define REDIS_DESCRIPTION   "Advanced key-value store"
#define SYSTEMD_SOFT_NOFILE 1024u
#define UNIT_PATH_BYTES     (NAME_BYTES + 32)

bool service_is_packaged_redis(const struct world *world, uint32_t id);
bool service_is_packaged_nginx(const struct world *world, uint32_t id);
void service_append_exec_start(struct text *text, const struct world *world, uint32_t id);
void service_append_unit_path(struct text *text, const struct world *world, uint32_t id);
void service_append_unit_file(struct text *text, const struct world *world, uint32_t id);
/* Returns the process whose unit file has this absolute path, or 0. */
uint32_t service_find_unit_file(const struct world *world, uint32_t machine, const char *path);
uint32_t service_find_unit(const struct shell_run *run, const char *name);
/* Returns the machine's first nginx, which has the unit and paths of Debian's package, or 0. */
uint32_t service_find_nginx(const struct world *world, uint32_t machine);
/* Returns the description suffix that systemd prints after a unit's name. */
const char *service_description_suffix(const struct world *world, uint32_t id);

/* --- unit_messages.c -------------------------------------------------------------------------- */

/* Returns the result of the exit in events[index], such as "oom-kill", or NULL for a success. */
const char *unit_exit_result(const struct unit_event *events, uint32_t index);
/* Appends systemd's lines, without a prefix, for an event of unit_events_read. */
void unit_append_messages(struct text *text, const struct world *world, uint32_t id,
                          uint32_t index);
enum log_severity unit_event_severity(const struct unit_event *event);

/* --- journalctl.c ----------------------------------------------------------------------------- */

/* Appends the end of the unit's journal, as `systemctl status` shows it. */
void journal_append_status_lines(const struct shell_run *run, uint32_t unit, uint64_t max_lines);

#endif
