/*
 * Reserves memory, and reports how much is available under the limits of the machine, the container
 * and the shell.
 */
#ifndef LAB_BASE_FILES_MEMORY_H
#define LAB_BASE_FILES_MEMORY_H

#include <stdint.h>

/* Returns the bytes of address space that can still be reserved (ulimit -v), or UINT64_MAX if
 * there is no limit. */
uint64_t memory_address_space_left(void);

/* Reserves zeroed address space for one region (sim/engine/region.h). It uses physical memory
 * only where it is written. Returns NULL on failure. */
void *memory_reserve(uint64_t bytes);
void memory_release(void *region, uint64_t bytes);
/* Advises the kernel to back this part of a region with huge pages. */
void memory_prefer_large_pages(void *from, uint64_t bytes);

/* Returns whether malloc can provide this much. Only the web page can tell in advance. */
bool memory_has_room_for(uint64_t bytes);

/* Returns whether memory is so low that the kernel will soon kill a process. Sets `used_bytes`
 * to the memory that this process uses. */
bool memory_is_low(uint64_t *used_bytes);

#endif
