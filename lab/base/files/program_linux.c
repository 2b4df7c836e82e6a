/* This program on Linux.  See program.h. */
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

const char *program_called(void)
{
    return program_invocation_name;
}

/* The quota of the control group, as version 2 and version 1 of the kernel's interface write it. */
static uint32_t quota_cores(void)
{
    long quota = -1, period = 100000;
    FILE *file = fopen("/sys/fs/cgroup/cpu.max", "r");
    if (file) {
        if (fscanf(file, "%ld %ld", &quota, &period) < 1) /* "max" is no number */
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
    if (sched_getaffinity(0, sizeof set, &set) == 0) /* it fails when there are too many */
        cores = (uint32_t)CPU_COUNT(&set);
    return quota < cores ? quota : cores;
}
