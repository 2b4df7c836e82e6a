/* `outage serve --through` as a program: on its screen, or as lines. */
#ifndef LAB_SCREENS_FAULT_PROXY_RUN_H
#define LAB_SCREENS_FAULT_PROXY_RUN_H

#include "lab/serve/proxy/fault_proxy.h"

/* Runs until it is left; returns the exit status.  `port` 0: the plug chooses. */
int through_run(const struct targets *targets, uint16_t port, bool plain, enum language language);

#endif
