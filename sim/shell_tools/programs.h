/* Names the real program that a component stands for. */
#ifndef SIM_SHELL_TOOLS_PROGRAMS_H
#define SIM_SHELL_TOOLS_PROGRAMS_H

#include "sim/engine/world.h"

/* Returns the process name, such as nginx or java. A custom app has its component's name. */
const char *shell_program_name(const struct world *world, uint32_t id);
/* Returns the name of its systemd unit, without ".service". */
const char *service_unit_name(const struct world *world, uint32_t id);
/* The servers shop-1 and shop-2 are instances of one app, so each is `shop` on its own host. */
bool shell_is_instance_of(const struct component *server, const char *app);
void shell_append_command_line(struct text *text, const struct world *world, uint32_t id);
void shell_append_jar(struct text *text, const struct world *world, uint32_t id, bool with_path);
/* Appends each of the JVM's options after a space. */
void shell_append_java_options(struct text *text, const struct world *world, uint32_t id);
bool shell_is_java_app(const struct world *world, uint32_t id);
bool shell_is_node_app(const struct world *world, uint32_t id);
/* Returns the last exit status plus 1, or 0 after a signal, as the real program reports it. */
unsigned shell_exited(const struct world *world, uint32_t id);

/* Returns whether a worker of a running nginx on the machine has this PID. */
bool shell_is_worker_pid(const struct world *world, uint32_t machine, uint32_t pid);

#endif
