/*
 * Helpers shared by the pictures of Redis: the client's wire, the servers' roles, and styled
 * numbers.
 */
#ifndef LAB_PICTURES_REDIS_REDIS_H
#define LAB_PICTURES_REDIS_REDIS_H

#include "lab/pictures/picture.h"
#include "lab/tui/ui/diagram.h"

/* Formats a string in the frame's language. It is valid as long as the frame is. */
#define LOCALIZED(frame, en, ko, ...)                                                              \
    frame_context_print(frame, tr((frame)->model->language, en, ko), __VA_ARGS__)

const char *redis_number(struct frame_context *frame, enum style style, int64_t number);
/* Formats an amount such as "1,480 orders", with only the number in the style. */
const char *redis_amount(struct frame_context *frame, enum style style, int64_t number);
/* Returns the unit for the legend of a box's dots. */
const char *redis_dot_unit(struct frame_context *frame);

/* Returns the first master of the scenario, even if it has since been replaced, or NULL if there
 * is none. */
const struct part *redis_first_master(const struct look *snapshot);
bool redis_has_role(const struct look *snapshot, const struct part *server, const char *role);
/* Whether a running cluster node replies CLUSTERDOWN.  It is false while a question hides that. */
bool redis_is_cluster_down(const struct look *snapshot, const struct part *server);
/* Whether it has reached `maxmemory` and evicts nothing, so that it rejects writes. */
bool redis_is_out_of_memory(const struct look *snapshot, const struct part *server);
/* Whether its disk holds the data of `dataset=`, which no client's writes include. */
bool redis_has_dataset_on_disk(const struct look *snapshot, const struct part *server);

/* The client may be NULL. */
struct ui_wire redis_request_wire(struct frame_context *frame, unsigned side,
                                  const struct part *client, const struct part *server);

/* Draws a row of boxes that keep their `columns` as their numbers change.  If they do not fit that
 * way, it is laid out by ui_chain(). */
void redis_draw_row(struct canvas *canvas, struct ui_node *nodes, int count);

#endif
