/*
 * The arguments of `redis-cli --cluster`.
 *
 * A lab command takes no time, so the tool returns where the real one waits: at the question of
 * `create`, and while a new replica joins. The same arguments with --resume run the remainder.
 */
#ifndef SIM_SHELL_TOOLS_CLUSTER_CLI_H
#define SIM_SHELL_TOOLS_CLUSTER_CLI_H

#include "sim/engine/command.h"

/* The strings point into the parsed command. */
struct cluster_cli_options {
    const char *subcommand;
    const char *master_id, *unknown_option; /* NULL if there is none. */
    unsigned first, count;                  /* The subcommand's operands among the words. */
    uint64_t replicas;
    bool yes, as_replica, only_masters, only_replicas, resumes;
};

/* Returns false if the words are not a call of redis-cli with --cluster. */
bool cluster_cli_parse(const struct command *words, struct cluster_cli_options *options);

struct shell_run;
bool cluster_cli_run(const struct shell_run *run, const struct cluster_cli_options *options);

#endif
