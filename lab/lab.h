/*
 * The lab as a program: the model in a terminal, or as lines.
 */
#ifndef LAB_LAB_H
#define LAB_LAB_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/engine/error.h"

struct explore_request;

struct lab_options {
    const struct explore_request *explore; /* An experiment to open, or NULL. */
    const char *file;    /* a world, a lesson's folder, or an address; NULL: home */
    const char *on_call; /* an incident to be on call for, by its name or file; NULL: none */
    unsigned finding;    /* The finding of a project to replay, from 1, or 0 for the list. */
    unsigned level;      /* The level of a brief, from 1, or 0 to continue where the user was. */
    enum language language;
    bool language_told; /* by --lang or the locale: nobody needs to be asked */
    bool serves;        /* ports for apps outside are open from the beginning */
    uint16_t port;      /* of the first store; 0: any that is free */
    bool plain;         /* a lesson as lines on standard input and output */
    bool ascii;         /* no signs beyond ASCII */
    bool no_mouse;      /* the terminal keeps the mouse for itself */
};

/* From now on --svg charts show the vitals and the parts of their worlds. */
void charts_show_worlds(void);

/* Runs the lab until it is left.  Returns the exit status. */
int lab_main(const struct lab_options *options);

#endif
