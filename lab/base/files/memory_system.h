/* Inside of memory.h: what memory_linux.c and memory_mac.c have besides memory_is_short. */
#ifndef LAB_BASE_FILES_MEMORY_SYSTEM_H
#define LAB_BASE_FILES_MEMORY_SYSTEM_H

#include "lab/base/files/memory.h"

/* Bytes of addresses that this program has reserved; 0: unknown. */
uint64_t memory_addresses_taken(void);

#endif
