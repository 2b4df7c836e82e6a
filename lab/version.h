/*
 * Two versions.  That of the results is in shared runs: equal versions give equal bytes.  That of
 * the build names the commit, for --version.
 */
#ifndef LAB_VERSION_H
#define LAB_VERSION_H

#include <stdlib.h>

#ifndef OUTAGE_VERSION /* of the results */
#error "build with CMake: it sets OUTAGE_VERSION"
#endif

extern const char outage_build[]; /* setup/version.cmake writes its file; only the program has it */

/* Compares two versions such as "0.9.1" and "0.10.0". A missing part counts as 0. */
static inline bool version_is_older(const char *version, const char *other)
{
    for (unsigned part = 0; part < 3; part++) {
        char *end, *other_end;
        unsigned long number = strtoul(version, &end, 10);
        unsigned long other_number = strtoul(other, &other_end, 10);
        if (number != other_number)
            return number < other_number;

        version = end + (*end == '.');
        other = other_end + (*other_end == '.');
    }
    return false;
}

#endif
