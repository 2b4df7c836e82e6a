/* Reserves address space with mmap, and reports the address space limit. */
#include "lab/base/files/memory.h"

#include <stddef.h>
#include <sys/mman.h>
#include <sys/resource.h>

#include "lab/base/files/memory_system.h"

uint64_t memory_address_space_left(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
        return UINT64_MAX;
    uint64_t used_bytes = memory_address_space_used();
    return limit.rlim_cur > used_bytes ? limit.rlim_cur - used_bytes : 0;
}

void *memory_reserve(uint64_t bytes)
{
    if (bytes != (size_t)bytes)
        return NULL;
    void *memory = mmap(NULL, (size_t)bytes, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    return memory == MAP_FAILED ? NULL : memory;
}

void memory_release(void *region, uint64_t bytes)
{
    munmap(region, (size_t)bytes);
}

void memory_prefer_large_pages(void *from, uint64_t bytes)
{
#ifdef MADV_HUGEPAGE
    const uint64_t page = (uint64_t)2 << 20;
    uint64_t skipped = -(uintptr_t)from % page;
    if (bytes >= skipped + page)
        (void)madvise((char *)from + skipped, (size_t)((bytes - skipped) / page * page),
                      MADV_HUGEPAGE);
#else
    (void)from;
    (void)bytes;
#endif
}

bool memory_has_room_for(uint64_t)
{
    return true;
}
