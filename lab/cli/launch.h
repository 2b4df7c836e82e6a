/* What a command line asks the lab to open, and how a subcommand starts it. */
#ifndef LAB_CLI_LAUNCH_H
#define LAB_CLI_LAUNCH_H

#include <stdint.h>

#include "sim/engine/error.h"

struct model;
struct screen;

struct lab_options {
    /* The global options (global_options.h). */
    enum language language;
    bool language_told;  /* --lang or the locale has chosen it, so nobody needs to be asked. */
    bool language_given; /* --lang has chosen it, so it also overrides a stored language. */
    bool plain;          /* Lines on standard input and output replace the screen. */
    bool ascii;
    bool no_mouse;

    const char *file; /* A path, a name or an address. NULL opens home. */
    unsigned item;    /* A project's finding or a brief's level, from 1, or 0 for none. */
    /* Replaces `file` unless it is NULL. It returns false with the reason in the message. */
    bool (*open)(struct model *model, const void *request);
    const void *request;

    bool serves;   /* The ports for the user's app are open from the start. */
    uint16_t port; /* The first store's port. 0 chooses a free one. */
};

/* main passes this to each subcommand that opens a screen, so that no mode depends on main. */
struct launcher {
    struct lab_options options; /* Only the global options are set. */
    const struct screen *const *screens;
    /* Runs the lab until the user leaves it, and returns the exit status. */
    int (*run)(const struct lab_options *options);
};

/* Returns the global options for a subcommand that falls back to --plain without a terminal. */
struct lab_options launcher_get_options(const struct launcher *launcher);

#endif
