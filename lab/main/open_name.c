/*
 * Implements `outage NAME`, which opens the named item in the lab or passes it to the subcommand
 * that prints it.
 */
#include <stdlib.h>

#include "lab/main/modes.h"
#include "lab/main/open.h"
#include "lab/main/subcommands.h"

int open_name_command(const char *name, unsigned item, const struct launcher *launcher)
{
    struct lab_options options = launcher->options;
    options.file = name;
    options.item = item;

    enum shelf shelf = SHELVES;
    char *path = options.plain && name ? open_resolve_path(name, &shelf) : NULL;
    const struct mode *mode = path ? modes_find_by_path(path, shelf) : NULL;

    struct mode_target target = {.name = name, .path = path};
    struct launcher linked = *launcher;
    struct address address;
    if (name && address_is_link(name)) {
        address_read(name, &address);
        target.address = &address;
        if (address.language_told)
            linked.options.language = address.language;
    }

    int status;
    if (mode && mode->run_plain)
        status = mode->run_plain(&target, &linked);
    else
        status = launcher->run(&options);
    free(path);
    return status;
}
