/* Looks up when a built-in experiment last changed. See changes.h. */
#include "lab/course/experiment/changes.h"

#include <string.h>

#include "lab/version.h"

static const struct {
    const char *name, *version;
} experiment_changes[] = {
#include "lab/course/experiment/changes.def"
};

bool experiment_has_changed_since(const struct experiment *experiment, const char *version)
{
    /* The table may name the next version, but a build must not warn about its own links. */
    if (!experiment->is_built_in || !version[0] || !version_is_older(version, OUTAGE_VERSION))
        return false;

    for (size_t i = 0; i < sizeof experiment_changes / sizeof *experiment_changes; i++)
        if (strcmp(experiment_changes[i].name, experiment->name) == 0)
            return version_is_older(version, experiment_changes[i].version);
    return false;
}
