/* Reads memory usage and limits on Linux. See memory.h. */
#include "lab/base/files/memory_system.h"

#include <stdio.h>
#include <unistd.h>

#define MIN_AVAILABLE_BYTES ((uint64_t)128 << 20) /* Free memory to leave for other processes. */

/* Returns a column of /proc/self/statm in bytes. Column 0 is the virtual size, and column 1 is
 * the resident set size. */
static uint64_t read_statm_bytes(unsigned column)
{
    unsigned long pages[2] = {0, 0};
    FILE *file = fopen("/proc/self/statm", "r");
    if (!file)
        return 0;
    if (fscanf(file, "%lu %lu", &pages[0], &pages[1]) != 2)
        pages[column] = 0;
    fclose(file);
    return (uint64_t)pages[column] * (uint64_t)sysconf(_SC_PAGESIZE);
}

uint64_t memory_address_space_used(void)
{
    return read_statm_bytes(0);
}

/* Returns the number in a one-line file, or UINT64_MAX if the file is missing or has no number,
 * such as `max`. */
static uint64_t read_number_file(const char *path)
{
    unsigned long long number;
    FILE *file = fopen(path, "r");
    if (!file)
        return UINT64_MAX;
    bool parsed = fscanf(file, "%llu", &number) == 1;
    fclose(file);
    return parsed ? number : UINT64_MAX;
}

/* Returns the container's memory limit from cgroup v2, or else from cgroup v1. */
static uint64_t container_memory_limit(void)
{
    uint64_t limit = read_number_file("/sys/fs/cgroup/memory.max");
    return limit != UINT64_MAX ? limit
                               : read_number_file("/sys/fs/cgroup/memory/memory.limit_in_bytes");
}

/* Returns the machine's available memory, including free swap, or UINT64_MAX if it is unknown. */
static uint64_t system_available_bytes(void)
{
    char line[128];
    unsigned long long kilobytes, available_kb = 0;
    FILE *file = fopen("/proc/meminfo", "r");
    if (!file)
        return UINT64_MAX;
    while (fgets(line, sizeof line, file))
        if (sscanf(line, "MemAvailable: %llu", &kilobytes) == 1 ||
            sscanf(line, "SwapFree: %llu", &kilobytes) == 1)
            available_kb += kilobytes;
    fclose(file);
    return available_kb ? available_kb * 1024 : UINT64_MAX;
}

bool memory_is_low(uint64_t *used_bytes)
{
    uint64_t limit = container_memory_limit();
    *used_bytes = read_statm_bytes(1);
    return (limit != UINT64_MAX && *used_bytes > limit - limit / 16) ||
           system_available_bytes() < MIN_AVAILABLE_BYTES;
}
