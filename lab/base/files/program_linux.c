/* Implements program.h for Linux. */
#include "lab/base/files/program.h"

#include <errno.h>
#include <sched.h>
#include <stdio.h>
#include <unistd.h>

void program_path(char *path, size_t bytes)
{
    ssize_t length = readlink("/proc/self/exe", path, bytes - 1);
    path[length > 0 ? length : 0] = 0;
}

const char *program_invoked_name(void)
{
    return program_invocation_name;
}

/* Returns the CPU quota in cores from cgroup v2, or else from cgroup v1. Returns UINT32_MAX if
 * there is no quota. */
static uint32_t quota_cores(void)
{
    long quota = -1, period = 100000;
    FILE *file = fopen("/sys/fs/cgroup/cpu.max", "r");
    if (file) {
        if (fscanf(file, "%ld %ld", &quota, &period) < 1) /* The value "max" means no quota. */
            quota = -1;
        fclose(file);
    } else if ((file = fopen("/sys/fs/cgroup/cpu/cpu.cfs_quota_us", "r")) != NULL) {
        if (fscanf(file, "%ld", &quota) != 1)
            quota = -1;
        fclose(file);
    }
    return quota > 0 && period > 0 ? (uint32_t)((quota + period - 1) / period) : UINT32_MAX;
}

uint32_t program_cores(void)
{
    cpu_set_t set;
    long online = sysconf(_SC_NPROCESSORS_ONLN);
    uint32_t quota = quota_cores(), cores = online > 0 ? (uint32_t)online : 1;
    /* This fails if there are too many CPUs for cpu_set_t. */
    if (sched_getaffinity(0, sizeof set, &set) == 0)
        cores = (uint32_t)CPU_COUNT(&set);
    return quota < cores ? quota : cores;
}
