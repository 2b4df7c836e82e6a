/* Reads memory usage and memory pressure on macOS. See memory.h. */
#include "lab/base/files/memory_system.h"

#include <mach/mach.h>
#include <sys/sysctl.h>

#define PRESSURE_CRITICAL 4 /* The value of DISPATCH_MEMORYPRESSURE_CRITICAL. */

/* Returns a zeroed struct on failure. */
static task_vm_info_data_t read_vm_info(void)
{
    task_vm_info_data_t info = {0};
    mach_msg_type_number_t count = TASK_VM_INFO_COUNT;
    if (task_info(mach_task_self(), TASK_VM_INFO, (task_info_t)&info, &count) != KERN_SUCCESS)
        return (task_vm_info_data_t){0};
    return info;
}

uint64_t memory_address_space_used(void)
{
    return read_vm_info().virtual_size;
}

/* macOS compresses memory and adds swap files, so the number of free pages is meaningless.
 * Memory pressure may be temporary and caused by another process, so it counts only if this
 * process uses more than a quarter of the machine's memory. */
bool memory_is_low(uint64_t *used_bytes)
{
    uint32_t pressure = 0;
    uint64_t total = 0;
    size_t pressure_bytes = sizeof pressure, total_bytes = sizeof total;
    *used_bytes = read_vm_info().phys_footprint;
    sysctlbyname("kern.memorystatus_vm_pressure_level", &pressure, &pressure_bytes, NULL, 0);
    sysctlbyname("hw.memsize", &total, &total_bytes, NULL, 0);
    return pressure == PRESSURE_CRITICAL && *used_bytes > total / 4;
}
