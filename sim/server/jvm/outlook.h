/* Says how far a server's memory can grow while its connections and its load stay as they are. */
#ifndef SIM_SERVER_JVM_OUTLOOK_H
#define SIM_SERVER_JVM_OUTLOOK_H

#include "sim/engine/world.h"

/* Returns the resident size at which the heap levels off, with `added_live` more bytes in use. */
uint64_t outlook_heap_bytes(const struct world *world, uint32_t server, uint64_t added_live);
/* Returns the bytes in the windows of all zlib streams. */
uint64_t outlook_window_bytes(const struct world *world, uint32_t server);
/* Returns the native memory once each stream has carried `percent` of its traffic so far. */
uint64_t outlook_native_bytes(const struct world *world, uint32_t server, uint64_t percent);

#endif
