/* The same night on several machines: its link, your line, and the table of pasted ones. */
#ifndef LAB_SCREENS_ON_CALL_NIGHTS_H
#define LAB_SCREENS_ON_CALL_NIGHTS_H

#include "lab/app/actions.h"

struct sheet;

extern const struct action night_link_keys[], night_line_keys[];
extern const struct chat_reader night_reader;

bool nights_write(const struct model *model, struct sheet *sheet); /* false: no line was pasted */

#endif
