/* Prints `view: code` as text, for --plain, screen readers and the static pages. */
#ifndef LAB_PICTURES_DATABASE_CODE_H
#define LAB_PICTURES_DATABASE_CODE_H

#include "lab/app/view/picture.h"

#define CODE_TEXT_BYTES 8192

/* Appends the routes as the picture lists them. Appends nothing if the frame has another
 * picture. */
void code_append_routes(struct text *to, const struct frame_context *frame);

#endif
