/*
 * The screen of an app outside: what it said, the keys that it was told OK for, and the plug.
 *
 * The first fault of a session asks for a guess before it is carried out: how many of those keys
 * will be lost?  Until then the screen does not show what is on the disk.
 */
#ifndef LAB_SCREENS_SERVE_SERVING_H
#define LAB_SCREENS_SERVE_SERVING_H

#include "lab/app/model/model.h"
#include "lab/app/building/panel.h"

#define SERVING_KEYS 200u

enum serving_stage {
    SERVING_WAITS,  /* no app said anything yet */
    SERVING_RUNS,   /* before a fault */
    SERVING_BROKEN, /* what the app asks does not answer */
    SERVING_BACK    /* it does again: what is gone? */
};

uint32_t serving_app(const struct model *model);             /* the component; 0: there is none */
const struct part *serving_store(const struct model *model); /* that it asks; NULL none */
enum serving_stage serving_stage(const struct model *model);

/* Its keys: lost ones first, then those at risk. */
struct served_keys {
    struct external_app_key rows[SERVING_KEYS];
    uint32_t count; /* of rows */
    struct external_app_key_counts counts;
};
void serving_keys(const struct model *model, struct served_keys *keys);
uint32_t serving_at_stake(const struct model *model); /* keys that a fault could take now */

/* Shows the screen when the part is an app outside. */
bool serving_open(struct model *model, const struct part *part);
void serving_show(struct model *model, uint64_t unused);
void serving_step(struct model *model, int by);
void serving_begin(struct model *model); /* the ports are open */
void serving_reset(struct model *model); /* its world is closed */

/* A fault asks for the guess first: true, and the line waits for it. */
bool serving_guards(struct model *model, const char *line);
void serving_did(struct model *model, const char *line); /* it was carried out */

/* "serve": ports are to be opened; false: another line. */
bool serving_asked(struct model *model, const char *line);

/* The digits repeat the run with another setting. */
bool serving_offers_again(const struct model *model);
/* What can be done now, with its digit. */
unsigned serving_panel(const struct model *model, struct panel_row rows[PANEL_MAX]);

#endif
