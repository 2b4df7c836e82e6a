/* Redisson's retries, which make a Redis call last much longer than its timeout. */
#ifndef LAB_IMPORT_SPRING_REDISSON_H
#define LAB_IMPORT_SPRING_REDISSON_H

#include "lab/import/spring/runtime.h"

bool uses_redisson(const struct compose_service *service);
/* Records FACT_REDISSON_RETRIES if the service's Redis calls go through Redisson.  `source` is the
 * evidence for these calls. */
void redisson_retries_find(struct compose *compose, const struct compose_service *service,
                           struct source_line source);

#endif
