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

/* A world behind real ports: on the screen, or as lines. */
int lab_serve_command(int argc, char **argv, enum language language);

/* Lessons, worlds and incidents, a line each: its kind, its name, its title. */
int list_command(int argc, char **argv, enum language language);

void list_briefs(enum language language); /* the same of the briefs alone */

/* A design brief: on the screen, as lines, or with a design in its trials. */
int brief_command(int argc, char **argv, enum language language);

/* Appends search results, and returns false if there are none.  `lessons_only` lists just the
 * lessons that are about the words, to follow a help page. */
bool look_up(const char *words, bool lessons_only, struct text *to, enum language language);

/* An experiment: on the screen, as lines, or as a table. Without a name it lists them. */
int explore_command(int argc, char **argv, enum language language, bool language_told);

/* The on-call mode: without a name it lists the incidents. */
int on_call_command(int argc, char **argv, enum language language);

#endif
