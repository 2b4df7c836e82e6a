/* Implements program.h for the web page. */
#include "lab/base/files/program.h"

void program_path(char *path, size_t)
{
    path[0] = 0;
}

const char *program_invoked_name(void)
{
    return "outage";
}

uint32_t program_cores(void)
{
    return 1;
}
