/* Checks the search.yaml files for `outage check`. */
#ifndef LAB_MODES_SEARCH_INDEX_TERMS_CHECK_H
#define LAB_MODES_SEARCH_INDEX_TERMS_CHECK_H

#include <stdint.h>

#include "sim/engine/language.h"

/* `content` is a lesson's or a drill's folder, an experiment's file, or the folder of the shared
 * file. Reports each mistake, and returns their number. */
uint32_t search_terms_check(const char *content, enum language language,
                            void (*report)(void *user, const char *line), void *user);

#endif
