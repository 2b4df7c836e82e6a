/* The plug by words: `cut db`, `slow 250ms`, `mend`, `status`. */
#ifndef LAB_SERVE_PROXY_COMMANDS_H
#define LAB_SERVE_PROXY_COMMANDS_H

#include <stdio.h>

#include "lab/serve/proxy/fault_proxy.h"

/* Says for each server where the app has to connect. */
void through_greet(const struct through *through, enum language language, FILE *to);
/* Carries out a line, which it cuts into words, and answers.  False: it was `quit`. */
bool through_typed(struct through *through, char *line, enum language language, FILE *to);

#endif
