/* Raises configured connection limits to their ceilings. See connection_limit.h. */
#include "lab/tools/limit/screen/connection_limit.h"

#include <stdint.h>
#include <string.h>

#include "sim/engine/text.h"
#include "sim/engine/value.h"

/* Tomcat turns its limit off with -1.  The other programs have no such value, so they get what fits
 * into Linux's default maximum of 1,048,576 open files; HAProxy needs two for each connection.
 * A database's max_connections is absent, because each of its connections costs a process or a
 * thread, and lifting the limit would be bad advice. */
static const struct ceiling {
    const char *key, *value;
} ceilings[] = {{"maxConnections", "unlimited"}, {"nofile", "1048576"},
                {"maxconn", "500000"},           {"worker_connections", "1000000"},
                {"maxclients", "1000000"},       {"max_client_conn", "1000000"}};

static uint64_t parse_connection_limit(const char *text)
{
    uint64_t count;
    struct error error;
    return value_parse(text, UNIT_COUNT, "unlimited=max", &count, &error) ? count : UINT64_MAX;
}

bool raise_connection_limits(struct limit_changes *changes)
{
    bool lifted = false;
    for (uint32_t i = 0; i < changes->count; i++)
        for (size_t k = 0; k < sizeof ceilings / sizeof *ceilings; k++) {
            struct limit_change *change = &changes->list[i];
            if (strcmp(change->key, ceilings[k].key) != 0 ||
                parse_connection_limit(change->value) >= parse_connection_limit(ceilings[k].value))
                continue;
            text_add(&TEXT_CLEARED(change->value), ceilings[k].value);
            lifted = true;
        }
    return lifted;
}
