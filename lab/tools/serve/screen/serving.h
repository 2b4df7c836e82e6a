/*
 * Holds the logic of the screen for the user's real app: its commands, its acknowledged keys, and
 * fault injection.
 *
 * Before the first fault of a session is injected, the user is asked to guess how many of those
 * keys will be lost. Until then, the screen does not show what is on disk.
 */
#ifndef LAB_TOOLS_SERVE_SCREEN_SERVING_H
#define LAB_TOOLS_SERVE_SCREEN_SERVING_H

#include "lab/app/model/model.h"
#include "lab/app/building/panel.h"

#define SERVING_KEYS 200u

enum serving_stage {
    SERVING_WAITING,  /* No app has sent a command yet. */
    SERVING_RUNNING,  /* The app is running, and no result of a fault is pending. */
    SERVING_DOWN,     /* The Redis that the app uses is not responding. */
    SERVING_RECOVERED /* Redis responds again, and the lost keys are shown. */
};

/* Returns the app's component ID, or 0 if there is none. */
uint32_t serving_app(const struct model *model);
/* Returns the Redis that the app uses, or NULL. */
const struct part *serving_redis(const struct model *model);
enum serving_stage serving_stage(const struct model *model);

/* The app's keys: first the lost keys, then those at risk. */
struct served_keys {
    struct external_app_key rows[SERVING_KEYS];
    uint32_t count; /* The number of entries in `rows`. */
    struct external_app_key_counts counts;
};
void serving_keys(const struct model *model, struct served_keys *keys);
/* Returns the number of keys that a fault could affect now. */
uint32_t serving_key_count(const struct model *model);

/* Shows the screen if the component is the user's app, and returns whether it is. */
bool serving_open(struct model *model, const struct part *component);
void serving_show(struct model *model, uint64_t unused);
void serving_step(struct model *model, int delta);
void serving_begin(struct model *model); /* Called when the ports have been opened. */
void serving_reset(struct model *model); /* Called when the world is closed. */

/* Returns true if the line is a fault that has to wait for the guess, and opens the guess field. */
bool serving_intercept_fault(struct model *model, const char *line);
void serving_after_command(struct model *model,
                           const char *line); /* Called after a command has run. */

/* Handles the `serve` command, which requests that the ports be opened. Returns false for any
 * other line. */
bool serving_handle_command(struct model *model, const char *line);

/* Returns whether the digit keys offer a rerun with another setting. */
bool serving_can_rerun(const struct model *model);
/* Fills in the actions that the digit keys run now, and returns their number. */
unsigned serving_panel(const struct model *model, struct panel_row rows[PANEL_MAX]);

#endif
