/*
 * The memory of a page: 4 GiB of addresses, which grow at their end and are never given back.
 */
#include "lab/base/files/memory.h"

#include <unistd.h>

#include "sim/engine/region.h"

#define ALL_BYTES  ((uint64_t)4 << 30)
#define LEFT_BYTES ((uint64_t)320 << 20) /* by the regions to malloc: checkpoints take most */
#define LAST_BYTES ((uint64_t)32 << 20)  /* with less, malloc fails soon */
#define STEP_BYTES ((uint64_t)64 << 10)  /* that WebAssembly's memory grows in */
/* More than there are: a session shares them among the most worlds that it can have, and hardly one
 * has more than half of those. */
#define PROMISED_BYTES ((uint64_t)4600 << 20)

/* A region that was released: zero but for this, which stands at its start. */
struct spare {
    struct spare *next;
    uint64_t bytes;
};
static struct spare *spares;

static uint64_t taken_now(void)
{
    return (uintptr_t)sbrk(0);
}

uint64_t memory_addresses(void)
{
    return PROMISED_BYTES;
}

static void *spare_take(uint64_t bytes)
{
    for (struct spare **link = &spares; *link; link = &(*link)->next) {
        struct spare *spare = *link;
        if (spare->bytes == bytes) {
            *link = spare->next;
            return memset(spare, 0, sizeof *spare);
        }
    }
    return NULL;
}

/* New addresses are zero and cost nothing yet; calloc and mmap would write to them all. */
void *memory_reserve(uint64_t bytes)
{
    void *spare = spare_take(bytes);
    if (spare)
        return spare;
    if (bytes > INTPTR_MAX - 2 * STEP_BYTES || taken_now() + bytes > ALL_BYTES - LEFT_BYTES)
        return NULL;
    char *fresh = sbrk((intptr_t)((bytes / STEP_BYTES + 2) * STEP_BYTES));
    if ((intptr_t)fresh == -1)
        return NULL;
    return fresh + (size_t)(STEP_BYTES - (uintptr_t)fresh % STEP_BYTES);
}

void memory_release(void *region, uint64_t bytes)
{
    static const struct region_span nothing[REGION_SPANS];
    struct spare *spare = region;
    region_clear_beyond(region, nothing);
    *spare = (struct spare){spares, bytes};
    spares = spare;
}

void memory_prefer_large_pages(void *from, uint64_t bytes)
{
    (void)from;
    (void)bytes;
}

bool memory_is_short(uint64_t *taken)
{
    *taken = taken_now();
    return *taken > ALL_BYTES - LAST_BYTES;
}
