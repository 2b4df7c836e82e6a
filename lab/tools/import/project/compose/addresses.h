/* Decides whether an address in a container's configuration can reach its target. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_ADDRESSES_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_ADDRESSES_H

#include "lab/tools/import/project/compose/file.h"

#define REDIS_DEFAULT_PORT    6379UL
#define MYSQL_DEFAULT_PORT    3306UL
#define POSTGRES_DEFAULT_PORT 5432UL

bool host_is_loopback(const char *host);
/* Returns true if a script or a template engine fills in the word at startup. */
bool is_template_word(const char *word);
/* Returns true for an unmodified official or Bitnami image in a Compose file, because only the
 * defaults of those images are known. */
bool compose_runs_stock_image(const struct compose *compose, const struct compose_service *service);
/* Returns true if the host is a loopback address that leads only to the service's own container. */
bool compose_is_own_container(const struct compose *compose, const struct compose_service *service,
                              const char *host);
/* Returns true if the Redis or database certainly does not listen on the port. Call it after the
 * service is generated. A port of 0 is unknown, so it is never wrong. */
bool compose_is_wrong_port(const struct compose *compose, const struct compose_service *service,
                           unsigned long port);
/* Returns the port of "HOST PORT" if the service named HOST does not listen on it, or else 0. */
unsigned long compose_wrong_redis_port(const struct compose *compose, const char *address);
/* Returns true, and records an assumption, if the proxy cannot reach a backend at HOST[:PORT].
 * `is_own_port` means that the proxy itself listens on that port. */
bool compose_report_unreachable_backend(const struct compose *compose,
                                        const struct compose_service *proxy, const char *text,
                                        bool is_own_port);

#endif
