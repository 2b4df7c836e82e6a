/* Runs `outage serve --through`, the fault proxy, either on its screen or in plain line mode. */
#ifndef LAB_TOOLS_SERVE_SCREEN_PROXY_RUN_H
#define LAB_TOOLS_SERVE_SCREEN_PROXY_RUN_H

#include "lab/cli/launch.h"
#include "lab/tools/serve/proxy/fault_proxy.h"

/* Runs until the user quits, and returns the exit status. If `port` is 0, the proxy chooses one. */
int fault_proxy_run(const struct targets *targets, uint16_t port,
                    const struct lab_options *options);

#endif
