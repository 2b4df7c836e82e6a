/* Implements program.h for macOS. */
#include "lab/base/files/program.h"

#include <crt_externs.h>
#include <limits.h>
#include <mach-o/dyld.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* dyld returns the path that started the program, which may be a symbolic link in Homebrew's bin
 * folder. */
void program_path(char *path, size_t bytes)
{
    char launch_path[2 * PATH_MAX], real[PATH_MAX];
    uint32_t size = sizeof launch_path;
    if (_NSGetExecutablePath(launch_path, &size) != 0 || !realpath(launch_path, real))
        real[0] = 0;
    snprintf(path, bytes, "%s", real);
}

/* getprogname() omits the folder, and `play` alone is not a runnable command. */
const char *program_invoked_name(void)
{
    return (*_NSGetArgv())[0];
}

uint32_t program_cores(void)
{
    long online = sysconf(_SC_NPROCESSORS_ONLN);
    return online > 0 ? (uint32_t)online : 1;
}
