/* Declares the fault proxy's text commands, such as `cut db`, `slow 250ms`, `mend` and `status`. */
#ifndef LAB_TOOLS_SERVE_PROXY_COMMANDS_H
#define LAB_TOOLS_SERVE_PROXY_COMMANDS_H

#include <stdio.h>

#include "lab/tools/serve/proxy/fault_proxy.h"

/* Prints, for each server, the address that the app must connect to. */
void proxy_print_addresses(const struct proxy *proxy, enum language language, FILE *to);
/* Executes one command and prints the response. `line` is modified by tokenizing. Returns false
 * for `quit`. */
bool proxy_run_command(struct proxy *proxy, char *line, enum language language, FILE *to);

#endif
