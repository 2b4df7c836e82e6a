/*
 * Holds the registered script engine, and identifies scripts by their SHA-1.
 */
#include "sim/redis/script_engine.h"

#include "sim/engine/checksum.h"

static const struct script_engine *registered_engine;

void script_engine_set(const struct script_engine *engine)
{
    registered_engine = engine;
}

const struct script_engine *script_engine(void)
{
    return registered_engine;
}

void sha1_hex(const char *data, uint32_t bytes, char hex[SHA1_HEX_BYTES + 1])
{
    struct checksum checksum = checksum_begin(CHECKSUM_SHA1);
    checksum_update(&checksum, data, bytes);
    checksum_finish(&checksum, hex);
}
