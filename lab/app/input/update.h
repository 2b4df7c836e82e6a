/* How the model changes: by a key, by time, by another size of the terminal. */
#ifndef LAB_APP_UPDATE_H
#define LAB_APP_UPDATE_H

#include "lab/app/model/model.h"

#define ROWS_NEEDED    23 /* 24 less the status line of tmux */
#define COLUMNS_NEEDED 80
#define PHONE_ROWS     28 /* Screens with SHOWS_PHONE also work from this size. */
#define PHONE_COLUMNS  40

bool update_is_too_small(const struct model *model);        /* for the open screen */
bool update_can_leave_too_small(const struct model *model); /* Home would fit. */
void update_key(struct model *model, const struct key *key);
/* Follows up on any change of the screen: it stores the position on the learning path, and warns if
 * work cannot be saved. update_key and update_time end with it. */
void update_finish(struct model *model);
/* Returns true if the key's effect can depend on what was rendered last. Rendering is expensive, so
 * the other keys of a burst are handled without it. */
bool update_needs_layout(struct model *model, const struct key *key);
/* Returns NULL if no field is open, or if the open one holds no text. */
struct field *update_open_field(struct model *model);
void update_type(struct model *model, struct field *field, const struct key *key);
void update_size(struct model *model, int rows, int columns);

/* Something moves; a second that goes by is seen. */
bool update_wants_frames(const struct model *model);
bool update_wants_ticks(const struct model *model);
/* A frame: wall time went by; then slices of work, while this says true. */
void update_time(struct model *model, uint64_t elapsed_ns);
bool update_work(struct model *model);

#endif
