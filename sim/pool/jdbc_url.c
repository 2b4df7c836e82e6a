/* See jdbc_url.h. */
#include "sim/pool/jdbc_url.h"

#include <string.h>

#include "sim/engine/ascii.h"

static const struct {
    const char *scheme, *driver;
    uint16_t port;
} jdbc_drivers[SQL_DIALECTS] = {
    [SQL_POSTGRES] = {"jdbc:postgresql:", "org.postgresql.Driver", 5432},
    [SQL_MYSQL] = {"jdbc:mysql:", "com.mysql.cj.jdbc.Driver", 3306},
    [SQL_MARIADB] = {"jdbc:mariadb:", "org.mariadb.jdbc.Driver", 3306}};

const char *jdbc_url_driver(enum sql_dialect dialect)
{
    return jdbc_drivers[dialect].driver;
}

/* Reads what follows the two slashes.  The drivers' default host is localhost. */
static enum jdbc_url_status jdbc_url_parse_address(const char *at, struct jdbc_url *url)
{
    const char *end = at + strcspn(at, "/?");
    if (at + strcspn(at, ",[(@") < end)
        return JDBC_URL_UNSUPPORTED;

    const size_t host_bytes = strcspn(at, ":/?");
    text_add_bytes(&TEXT(url->host), at, host_bytes);
    if (host_bytes == 0)
        text_add(&TEXT(url->host), "localhost");

    const char *port = at + host_bytes + 1;
    if (port < end)
        url->port = 0;
    for (at = port; at < end; at++) {
        if (!ascii_is_digit(*at)) {
            text_add_bytes(&TEXT(url->port_text), port, (size_t)(end - port));
            return JDBC_URL_BAD_PORT;
        }
        url->port = url->port * 10 + (uint32_t)(*at - '0');
        if (url->port > UINT16_MAX)
            return JDBC_URL_MALFORMED;
    }

    const char *database = end + (*end == '/');
    const size_t database_bytes = strcspn(database, "?");
    text_add_bytes(&TEXT(url->database), database, database_bytes);
    if (database[database_bytes] == '?')
        url->options = database + database_bytes + 1;
    if (database_bytes == 0 || url->port == 0)
        return JDBC_URL_UNSUPPORTED;
    return JDBC_URL_OK;
}

void jdbc_url_parse(const char *text, struct jdbc_url *url)
{
    *url = (struct jdbc_url){.status = JDBC_URL_NO_DRIVER, .options = ""};
    for (unsigned dialect = 0; dialect < SQL_DIALECTS; dialect++) {
        const size_t bytes = strlen(jdbc_drivers[dialect].scheme);
        if (strncmp(text, jdbc_drivers[dialect].scheme, bytes) != 0)
            continue;

        url->dialect = (enum sql_dialect)dialect;
        url->port = jdbc_drivers[dialect].port;
        url->status = JDBC_URL_MALFORMED;
        if (strncmp(text + bytes, "//", 2) == 0)
            url->status = jdbc_url_parse_address(text + bytes + 2, url);
    }
}

struct resolution jdbc_url_resolve(const struct world *world, uint32_t from,
                                   const struct jdbc_url *url)
{
    const struct resolution address = resolver_resolve(world, from, url->host, url->port);
    if (address.kind != RESOLVED_PROCESS)
        return address;

    if (sql_is_spoken(component_at(world, address.component)->kind) &&
        (sql_dialect_of(world, address.component) == SQL_POSTGRES) ==
            (url->dialect == SQL_POSTGRES))
        return address;
    return (struct resolution){RESOLVED_UNUSED_IP, 0};
}

bool jdbc_url_database_exists(const struct world *world, uint32_t from, const struct jdbc_url *url)
{
    return strcmp(url->database, "app") == 0 ||
           strcmp(url->database, component_at(world, from)->name) == 0;
}
