/*
 * The internal interface that memory_linux.c and memory_mac.c implement, in addition to
 * memory_is_low.
 */
#ifndef LAB_BASE_FILES_MEMORY_SYSTEM_H
#define LAB_BASE_FILES_MEMORY_SYSTEM_H

#include "lab/base/files/memory.h"

/* Returns the bytes of address space that this process has reserved, or 0 if unknown. */
uint64_t memory_address_space_used(void);

#endif
