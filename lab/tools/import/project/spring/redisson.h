/*
 * Imports Redisson's replica reads, and its retries, which make a call take longer than its
 * timeout.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_REDISSON_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_REDISSON_H

#include "lab/tools/import/project/spring/runtime.h"

bool uses_redisson(const struct compose_service *service);
/* Records FACT_REDISSON_RETRIES if the service's Redis calls go through Redisson.  `source` is the
 * evidence for these calls. */
void redisson_retries_find(struct compose *compose, const struct compose_service *service,
                           struct source_line source);
/* Adds readMode, for an app that reaches Redis through Sentinels or a cluster. */
void redisson_read_mode_import(struct compose *compose, const struct compose_service *service,
                               struct component_settings *settings);

#endif
