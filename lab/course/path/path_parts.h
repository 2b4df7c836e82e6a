/*
 * A topic as the learner sees it: one numbered list of parts.
 *
 * Each step of the topic (path.h) is a part, except that a story's tour and its answer share one.
 */
#ifndef LAB_COURSE_PATH_PATH_PARTS_H
#define LAB_COURSE_PATH_PATH_PARTS_H

#include "lab/course/path/path.h"

struct path_part {
    uint32_t step;      /* path_open() resumes the part, and path_open_afresh() starts it. */
    struct words title; /* Its question or its job. The model owns the texts. */
    uint32_t minutes;
    bool is_done, is_started, is_due, used_hints; /* As in struct path_step_info. */
};

struct path_parts {
    struct path_part items[PATH_TOPIC_STEPS];
    int count, done_count;
    int next; /* The index of the part to do next, or -1 if all of them are done. */
};

struct path_parts path_list_parts(const struct model *model, const struct path_topic *topic);
/* Describes the part that contains the step. A level and an incident are parts of their own. */
struct path_part path_describe_part(const struct model *model, uint32_t step);
/* Returns the first step of the part that contains this step. */
uint32_t path_get_part_step(uint32_t step);
/* Returns whether the step is in a topic's part that is done, and is not being played again. */
bool path_is_part_finished(const struct model *model, uint32_t step);
/* Returns whether this is a group of built-in lessons, which home lists under "More topics". */
bool path_is_further_topic(const struct model *model, const struct path_topic *topic);

/* Appends what opens the step on the home of --plain, such as `aof drill`. */
void path_append_part_word(struct text *to, const struct model *model, uint32_t step);
/* Returns the `part` line of the lesson's header, or else its title. */
const char *path_get_lesson_title(const struct model *model, uint32_t lesson,
                                  enum language language);

#endif
