/* Reads a JDBC URL as the drivers of MySQL, MariaDB and PostgreSQL do. */
#ifndef SIM_POOL_JDBC_URL_H
#define SIM_POOL_JDBC_URL_H

#include "sim/net/resolver.h"
#include "sim/net/sql.h"

#define JDBC_URL_BYTES 256

enum jdbc_url_status {
    JDBC_URL_OK,
    JDBC_URL_NO_DRIVER,  /* The scheme is none of the three. */
    JDBC_URL_MALFORMED,  /* The driver rejects the URL each time that it connects. */
    JDBC_URL_BAD_PORT,   /* The same, because the port is not a number. */
    JDBC_URL_UNSUPPORTED /* It has several hosts, an IPv6 address, a user, or no database. */
};

struct jdbc_url {
    enum jdbc_url_status status;
    enum sql_dialect dialect;
    uint32_t port;
    char host[JDBC_URL_BYTES], database[JDBC_URL_BYTES];
    char port_text[JDBC_URL_BYTES]; /* This is set only for JDBC_URL_BAD_PORT. */
    const char *options; /* The text after the question mark, inside the given URL, or "". */
};

void jdbc_url_parse(const char *text, struct jdbc_url *url);
const char *jdbc_url_driver(enum sql_dialect dialect); /* Returns the name of its Java class. */

/* A process of another protocol never completes the login, so it resolves like an unused IP. */
struct resolution jdbc_url_resolve(const struct world *world, uint32_t from,
                                   const struct jdbc_url *url);
/* A simulated server has one database, which is called `app` and also has its client's name. */
bool jdbc_url_database_exists(const struct world *world, uint32_t from, const struct jdbc_url *url);

#endif
