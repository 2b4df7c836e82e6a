/* Tells the user when work cannot be saved, for every screen alike. */
#ifndef LAB_APP_OPEN_SAVE_WARNING_H
#define LAB_APP_OPEN_SAVE_WARNING_H

#include "lab/app/model/model.h"

/* Shows a problem with the progress file, unless the user has already been told about it. */
void save_warning_report(struct model *model);
/* Does the same after each update. When a screen that stores work has just opened, it also tests
 * the file and repeats a known problem, so that nobody learns of it after the work is done. */
void save_warning_update(struct model *model);
void save_warning_reset(struct model *model); /* The screen is being left. */

#endif
