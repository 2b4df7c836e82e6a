/* Loads the questions that home's lessons and experiments answer. */
#ifndef LAB_COURSE_PATH_HOME_FAQ_H
#define LAB_COURSE_PATH_HOME_FAQ_H

#include "lab/course/faq/faq.h"

struct model;

/* The first call reads every file, and leaves out those with an error. The experiments' entries
 * come first. They stay valid until home is released. */
const struct faq *home_get_faq(const struct model *model);
void home_release_faq(struct model *model);

#endif
