/*
 * A server with config-file= or EnvironmentFile= is a Spring Boot application under systemd.  Each
 * new process reads these files once, and their values replace the server's parameters.
 */
#ifndef SIM_SERVER_APP_APP_H
#define SIM_SERVER_APP_APP_H

#include "sim/engine/world.h"

struct app_config;
struct app_settings;

/* --- For tools -------------------------------------------------------------------------------- */

/* These accept a component of any kind.  The others return false unless it has files. */
bool app_has_files(const struct world *world, uint32_t id);
/* Appends the command line of the running process, or of the last one. */
bool app_append_command_line(struct text *text, const struct world *world, uint32_t id);
/* Appends only its JVM options, each after a space. */
void app_append_java_options(struct text *text, const struct world *world, uint32_t id);
/* Appends the unit's EnvironmentFile=, WorkingDirectory= and ExecStart= lines. */
bool app_append_unit_lines(struct text *text, const struct world *world, uint32_t id);
bool app_append_jar_path(struct text *text, const struct world *world, uint32_t id);
/* Appends the paths of the files to a list with commas. */
void app_append_paths(struct text *list, const struct world *world, uint32_t id);
/* Returns the first server with files, which may move it to any port of the machine, or 0. */
uint32_t app_find_on_machine(const struct world *world, uint32_t machine);
/* Returns the server that reads this absolute path, or 0. */
uint32_t app_find_reader(const struct world *world, uint32_t machine, const char *path);

/* Returns the port of any component's process, which the files may have changed. */
uint16_t app_listening_port(const struct world *world, uint32_t id);

/* Reads the files as a start would now, and returns false if they would stop it. */
bool app_read_files(const struct world *world, uint32_t id, struct app_config *config);
/* Returns what the running or last process has read, or NULL if its files stopped it. */
const struct app_settings *app_running_settings(const struct world *world, uint32_t id);

/* A file that is about to be saved. */
struct app_edit {
    uint32_t machine;
    const char *path, *contents;
};
/* Returns false, with an error, if an application reads the file and the lab could not. */
bool app_check_edit(const struct world *world, const struct app_edit *edit, struct error *error);
/* Returns whether this looks like a configuration file of an application that does not read it. */
bool app_ignores_file(const struct world *world, uint32_t machine, const char *path);
/* Appends, with commas, the new or changed settings that have no effect in the lab. */
void app_append_ignored(struct text *list, const struct world *world, const struct app_edit *edit);

/* --- For the server --------------------------------------------------------------------------- */

bool app_check_parameters(const struct world *world, const uint64_t *values, struct error *error);
/* Reads the files for a new process.  Returns false if they will stop it, in which case it exits
 * after app_failure_delay_ns, and app_log_failure says why. */
bool app_start(struct world *world, uint32_t id);
bool app_is_failing(const struct world *world, uint32_t id);
uint64_t app_failure_delay_ns(const struct world *world, uint32_t id);
void app_log_failure(struct world *world, uint32_t id);
/* Logs why the calls of calls_at_start= have failed.  Returns true if the start continues. */
bool app_survives_failed_calls(struct world *world, uint32_t id);
/* Returns the port from the files if it is not the one to which others connect, or else 0. */
uint16_t app_moved_port(const struct world *world, uint32_t id);
void app_removed(struct world *world, uint32_t id);

#endif
